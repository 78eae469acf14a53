//! The one question about each sender, and what its answers do to bills, payments and companies.

use allod_harness::{Engine, Node, World, mail::MailServer, pair, until};
use serde_json::{Value, json};

use super::{ACCOUNT, ANA, OTHER_ACCOUNT, day, find, invoice, mail};
use crate::household::insights::{bring_statement, enter, read};

/// The senders of mail that the list of companies has, each after its company's name.
fn listed_senders(ana: &Node) -> Vec<String> {
    let mut listed = Vec::new();
    for company in ana.items("company list") {
        for sender in company["mail"].as_array().into_iter().flatten() {
            listed.push(format!("{} {}", company["company"], sender["sender"]).replace('"', ""));
        }
    }
    listed.sort();
    listed
}

fn standing(ana: &Node, reference: &str) -> Value {
    let bill = find(ana, reference);
    json!([bill["standing"], bill["company"], bill["state"]])
}

#[test]
fn one_answer_joins_a_company_and_another_removes_a_scam_and_both_can_be_undone() {
    let server = MailServer::start(&[ANA]);
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let bill = |domain: &str, number: &str, total: &str, written: i64, account: &str| {
        let days = [day(written), day(written + 10)];
        let file = invoice("Ondelle SAS", number, total, days, account).factur_x();
        mail("Service", domain, "pass", &file)
    };
    let mails = [
        bill("hydrotel.example", "G-1", "29.90", -40, ACCOUNT),
        bill("hydrotel.example", "G-2", "31.10", -5, ACCOUNT),
        bill("relance.example", "X-1", "249.00", -2, OTHER_ACCOUNT),
    ];
    server.put_many(ANA, "INBOX", &mails);
    let statement = format!(
        "{};PRLV SEPA ONDELLE;-28,00;EUR\n{};PRLV SEPA ONDELLE;-29,90;EUR\n",
        day(-60),
        day(-30)
    );
    bring_statement(&world, &ana, &statement);
    server.connect(&ana, ANA);
    ana.run("mail sync");

    let asked = ana.run("bill sender hydrotel.example");
    assert_eq!(
        json!([asked["company"], asked["payments"], asked["suspect"]]),
        json!(["Ondelle", 1, false])
    );
    assert_eq!(ana.items("bill questions").len(), 2);
    assert!(ana.items("bill list --company Ondelle").is_empty());

    let mut page = enter(&ana);
    let screen = format!("/senders/{}", asked["id"].as_str().unwrap());
    assert!(read(&mut page, &screen).contains("Is hydrotel.example Ondelle?"));
    page.submit(&screen, &screen, "answer=yes");
    assert_eq!(
        standing(&ana, "G-1"),
        json!(["confirmed", "Ondelle", "paid"])
    );
    assert_eq!(ana.items("bill list --company Ondelle").len(), 2);
    assert_eq!(
        listed_senders(&ana),
        ["Ondelle hydrotel.example", "Relance relance.example"]
    );

    let forged = ana.run_text("bill sender relance.example");
    let forged = forged.expect_success().stdout_text();
    assert!(
        forged.contains("Ondelle writes from hydrotel.example"),
        "{forged}"
    );
    ana.run("bill sender relance.example --scam");
    assert_eq!(standing(&ana, "X-1"), json!(["scam", null, "scam"]));
    assert_eq!(listed_senders(&ana), ["Ondelle hydrotel.example"]);
    assert_eq!(ana.items("bill list --due").len(), 1);
    assert!(ana.items("bill questions").is_empty());

    for sender in ["hydrotel.example", "relance.example"] {
        ana.run(&format!("bill sender {sender} --undo"));
    }
    assert_eq!(standing(&ana, "X-1"), json!(["unanswered", null, "due"]));
    assert_eq!(
        listed_senders(&ana),
        ["Hydrotel hydrotel.example", "Relance relance.example"]
    );

    ana.run("bill sender hydrotel.example --company 'Eaux du Val' --yes");
    assert_eq!(
        standing(&ana, "G-2"),
        json!(["confirmed", "Eaux du Val", "due"])
    );
}

#[test]
fn a_peer_that_calls_itself_edf_is_asked_about_and_a_yes_sends_it_no_letters() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let statement = format!(
        "{};PRLV SEPA EDF;-80,00;EUR\n{};PRLV SEPA EDF;-80,00;EUR\n",
        day(-60),
        day(-30)
    );
    bring_statement(&world, &ana, &statement);
    let stranger = world.company("EDF");
    pair(&stranger, &ana);
    stranger.run("set invoice/7/number=F-7 invoice/7/total=249.00 invoice/7/name=EDF --about ana");
    stranger.run(
        "lend ana 'invoice/*/number' 'invoice/*/total' 'invoice/*/name' \
         --purpose care --mode give --yes",
    );
    until("the invoice has come", 60, || {
        ana.items("data list invoice").len() == 1
    });
    ana.run("data gift accept EDF invoice --yes");

    assert_eq!(standing(&ana, "F-7"), json!(["unanswered", null, "due"]));
    assert!(ana.items("bill list --company company/edf").is_empty());
    let found = ana.run_text("data search 249");
    let found = found.expect_success().stdout_text();
    assert!(
        found.contains("Not confirmed") && !found.contains("EDF"),
        "{found}"
    );

    let question = ana.items("bill questions").remove(0);
    let answer = format!("bill sender {}", question["id"].as_str().unwrap());
    ana.run(&format!("{answer} --confirm --yes"));
    assert_eq!(standing(&ana, "F-7"), json!(["confirmed", "EDF", "due"]));
    assert_eq!(ana.items("bill list --company company/edf").len(), 1);
    assert_eq!(ana.run("company show company/edf")["peer"], Value::Null);

    let mut page = enter(&ana);
    assert!(!read(&mut page, "/companies").contains("Scam"));
    ana.run(&format!("{answer} --scam"));
    assert_eq!(standing(&ana, "F-7"), json!(["scam", null, "scam"]));
    let listed = ana.run_text("company list").expect_success().stdout_text();
    assert!(listed.contains("Scam"), "{listed}");
    for screen in ["/companies", "/search?q=EDF"] {
        assert!(read(&mut page, screen).contains("Scam"), "{screen}");
    }
}
