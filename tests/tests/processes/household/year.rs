//! A household's year of bills: tradesmen, direct debits, a price rise and two forgeries.

mod countries;

use std::time::{Duration, SystemTime};

use allod_harness::{Engine, Node, World, mail::MailServer};
use allod_tests::sample_bills::Invoice;
use serde_json::{Value, json};

use crate::{
    household::{
        bills::{ACCOUNT, ANA, OTHER_ACCOUNT, day, invoice, mail},
        insights::{bring_statement, enter, read},
    },
    today::Today,
};

const WATER_ACCOUNT: &str = "GB29NWBK60161331926819";
const SECOND_FORGED_ACCOUNT: &str = "NL91ABNA0417164300";
const FORGED_DOMAIN: &str = "eauvive-regularisation.example";
/// What is left to pay to each company. Without Ondelle's direct debit, it adds up to [`TOTAL`].
const OWED: [(&str, &str); 4] = [
    ("Brunel", "€660.00"),
    ("Eauvive", "€28.40"),
    ("Ondelle", "€34.90"),
    ("Roux", "€148.50"),
];
const TOTAL: &str = "836.90";

fn mailed(domain: &str, bill: &Invoice) -> Vec<u8> {
    mail(&bill.seller, domain, "pass", &bill.factur_x())
}

/// Fills the mail account, and returns the lines of the bank statement.
fn deliver_year(server: &MailServer) -> String {
    let mut mails = Vec::new();
    let mut statement = format!("{};CB BOULANGERIE DU PONT;-4,80;EUR\n", day(-360));
    statement += &format!("{};CB BOULANGERIE DU PONT;-5,20;EUR\n", day(-1));

    // The telephone's price goes up in the tenth month, and its last debit is still to come.
    for month in 0..12 {
        let written = 30 * month - 335;
        let total = if month < 9 { "29.90" } else { "34.90" };
        let days = [day(written), day(written + 10)];
        let bill = Invoice {
            direct_debit: true,
            ..invoice("Ondelle", &format!("T-70{month:02}"), total, days, "")
        };
        mails.push(mailed("ondelle.example", &bill));
        if month < 11 {
            let amount = total.replace('.', ",");
            statement += &format!("{};PRLV SEPA ONDELLE;-{amount};EUR\n", days[1]);
        }
    }

    // The joiner has had a part of his money, and the electrician all of it.
    let days = [day(-47), day(-17)];
    let joiner = invoice("Brunel", "MB-2207", "1800.00", days, ACCOUNT);
    let arrival = SystemTime::now() - Duration::from_secs(47 * 86_400);
    server.put_at(ANA, &mailed("brunel.example", &joiner), arrival);
    statement += &format!("{};VIR SEPA BRUNEL MB-2207;-1140,00;EUR\n", day(-30));
    let electrician = invoice("Vidal", "VE-5531", "192.00", [day(-90), day(-60)], "");
    mails.push(mailed("vidal.example", &electrician));
    statement += &format!("{};VIR SEPA VIDAL VE-5531;-192,00;EUR\n", day(-70));

    // The plumber names no due day, and one of his bills is older than the statements.
    for (number, total, written) in [("PR-2218", "148.50", -20), ("PR-1004", "95.00", -500)] {
        let bill = Invoice::new("Roux", number, &day(written).to_string(), total);
        mails.push(mailed("roux.example", &bill));
    }
    let days = [day(-5), day(9)];
    let water = invoice("Eauvive", "EV-8841", "28.40", days, WATER_ACCOUNT);
    mails.push(mailed("eauvive.example", &water));

    // One forgery comes from a similar domain, and the other from the joiner's own mail account.
    let days = [day(-1), day(1)];
    let imitation = invoice("Eauvive", "X-9912", "318.20", days, OTHER_ACCOUNT);
    mails.push(mailed(FORGED_DOMAIN, &imitation));
    let redirected = invoice("Brunel", "X-2301", "450.00", days, SECOND_FORGED_ACCOUNT);
    mails.push(mailed("brunel.example", &redirected));

    server.put_many(ANA, "INBOX", &mails);
    statement
}

fn text_of(value: &Value) -> &str {
    value.as_str().unwrap()
}

/// Asserts that the API, Today, Bills and each company's page show the same amounts.
#[track_caller]
fn assert_all_screens_agree(ana: &Node) {
    assert_eq!(
        ana.run("bill owed")["total"],
        json!({ "count": 3, "amounts": [{ "amount": TOTAL, "currency": "EUR" }] })
    );

    let figure = format!("To pay€{TOTAL} 3 bills");
    let today = Today::of(ana);
    today.says(&figure, 1);
    today.says("Overdue€660.00 1 bill", 1);
    today.item("Brunel €660.00 left to pay 17 days late");
    today.item("Roux €148.50 left to pay To pay");
    today.item("Eauvive €28.40 left to pay");

    let mut page = enter(ana);
    let list = read(&mut page, "/documents");
    assert!(list.contains(&figure), "{list}");
    for (company, amount) in OWED {
        assert!(list.contains(amount), "{company}: {list}");
        let screen = page.get(&format!("/companies/{company}")).body;
        let (_, bills) = screen.split_once("id=\"documents\"").expect(&screen);
        let (_, total) = bills.split_once("<tfoot>").expect(bills);
        let (total, _) = total.split_once("</tfoot>").expect(total);
        assert!(total.contains(amount), "{company}: {total}");
    }
}

#[test]
fn after_one_answer_for_each_sender_the_total_is_right_and_only_forgeries_are_suspect() {
    let server = MailServer::start(&[ANA]);
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    bring_statement(&world, &ana, &deliver_year(&server));
    server.connect(&ana, ANA);
    ana.run("mail sync");
    assert_eq!(ana.items("bill list").len(), 19);
    assert_eq!(ana.run("bill owed")["total"]["count"], 0);
    Today::of(&ana).says("To payTo check", 1);

    let senders = ana.items("bill questions --all");
    assert_eq!(senders.len(), 6, "{senders:#?}");
    for sender in senders.iter().filter(|one| one["address"] != FORGED_DOMAIN) {
        let id = text_of(&sender["id"]);
        ana.run(&format!("bill sender {id} --confirm --yes"));
    }

    let is_suspect = |bill: &&Value| {
        let warnings = bill["warnings"].to_string();
        warnings.contains("imitation") || warnings.contains("account_changed")
    };
    let bills = ana.items("bill list");
    let suspects = bills.iter().filter(is_suspect);
    let mut suspects = Vec::from_iter(suspects.map(|bill| text_of(&bill["reference"])));
    suspects.sort_unstable();
    assert_eq!(suspects, ["X-2301", "X-9912"]);
    assert_all_screens_agree(&ana);
    let today = Today::of(&ana);
    assert_eq!(today.count_rows_with("Possible scam"), 2);
    today.item("Is one older bill paid?");

    // Neither the answer about the old bill nor that about the forger changes the total.
    enter(&ana).submit("/documents/earlier", "/documents/earlier", "answer=paid");
    ana.run(&format!("bill sender {FORGED_DOMAIN} --scam"));
    assert_all_screens_agree(&ana);
    let today = Today::of(&ana);
    assert!(!today.lists("older bill") && !today.lists(FORGED_DOMAIN));

    // The day that she gives the plumber's bill makes it overdue on every screen.
    let plumber = bills.iter().find(|bill| bill["reference"] == "PR-2218");
    let screen = text_of(&plumber.unwrap()["document"]).replace("document/", "/documents/");
    enter(&ana).submit(
        &screen,
        &format!("{screen}/due"),
        &format!("day={}", day(-2)),
    );
    Today::of(&ana).says("Overdue€808.50 2 bills", 1);
    let list = read(&mut enter(&ana), "/documents");
    assert!(list.contains("Overdue€808.50 2 bills"), "{list}");
}
