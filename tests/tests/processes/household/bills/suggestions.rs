//! What letters, the moving checklist and comparisons take from confirmed bills.

use allod_harness::{Engine, Node, World, mail::MailServer};
use allod_tests::sample_bills::pdf;
use serde_json::{Value, json};

use super::{ANA, day, find, mail};
use crate::household::{
    insights::{bring_statement, enter},
    letters::{has, tenant},
};

/// A bill in Ondelle's name from this domain, which prints an address there.
fn bill(domain: &str, reference: &str, customer: &str, kwh: &str, written: i64) -> Vec<u8> {
    let file = pdf(&[
        "Ondelle Energie",
        &format!("Contact : clients@{domain}"),
        &format!("Facture n° {reference}"),
        &format!("Date de facture : {}", day(written).strftime("%d/%m/%Y")),
        &format!("Numéro de client : {customer}"),
        &format!("Votre consommation annuelle : {kwh} kWh"),
        "Total TTC : 79,00 EUR",
    ]);
    mail("Ondelle Energie", domain, "pass", &file)
}

fn task(ana: &Node, company: &str) -> Option<Value> {
    let is_its = |task: &Value| task["company"].as_str().unwrap().contains(company);
    ana.items("letter moving").into_iter().find(is_its)
}

#[test]
fn a_confirmed_bill_fills_in_letters_and_comparisons_and_a_newer_forgery_does_not() {
    let server = MailServer::start(&[ANA]);
    let world = World::new(Engine::Sled);
    let ana = tenant(&world);
    let paid = |month: i64| {
        format!(
            "{};PRLV SEPA ONDELLE ENERGIE;-79,00;EUR\n",
            day(-30 * month)
        )
    };
    bring_statement(&world, &ana, &String::from_iter((1..=6).map(paid)));
    let mails = [
        bill("ondelle.example", "G-1001", "4471902", "3 420", -35),
        bill("relance.example", "X-6001", "6660666", "9 999", -2),
    ];
    server.put_many(ANA, "INBOX", &mails);
    server.connect(&ana, ANA);
    ana.run("mail sync");
    assert_eq!(task(&ana, "Ondelle").unwrap()["suggested"], Value::Null);

    ana.run("bill sender ondelle.example --confirm --yes");
    let document = find(&ana, "G-1001")["document"]
        .as_str()
        .unwrap()
        .replace("document/", "");
    let link = format!("/documents/{document}");
    let supplier = task(&ana, "Ondelle").unwrap();
    let number = &supplier["suggested"]["number"];
    assert_eq!(
        json!([number["value"], number["document"]]),
        json!(["4471902", document])
    );

    // Nobody has seen the recipient yet, so `--yes` does not confirm it.
    ana.run(&format!(
        "letter moving --street '8 rue Haute' --postcode 69003 --city Lyon --on {} --yes",
        day(30)
    ));
    let id = supplier["id"].as_str().unwrap();
    let refusal = ana.expect_refusal(&format!("letter write {id} rectify address --yes"));
    has(&refusal.message, &["a recipient you’ve confirmed"]);

    let mut page = enter(&ana);
    let form = page.get(&format!(
        "/requests/new?who={id}&right=rectify&path=address&notice=yes"
    ));
    has(
        &form.body,
        &[
            r#"value="4471902""#,
            r#"value="clients@ondelle.example""#,
            &link,
        ],
    );
    assert!(!form.body.contains("relance"), "{}", form.body);

    let quote_request = ana.run("quote add Power --category energy")["quote_request"].clone();
    let home = format!("/buy/{}", quote_request.as_str().unwrap());
    let tariff = format!("{home}/tariff");
    page.submit(&tariff, &tariff, "from=Lumen&kwh=0,20&currency=EUR");
    has(&page.get(&home).body, &[r#"value="3420""#, &link]);
    page.submit(&home, &format!("{home}/usage"), "kwh=3000");
    assert!(!page.get(&home).body.contains(&link), "what she typed wins");
}

#[test]
fn the_checklist_lacks_subscriptions_and_ended_contracts_until_she_adds_one() {
    let world = World::new(Engine::Sled);
    let ana = tenant(&world);
    let row =
        |payee: &str, month: i64| format!("{};PRLV SEPA {payee};-19,99;EUR\n", day(-30 * month));
    let mut rows = Vec::from_iter((9..=14).map(|month| row("SFR", month)));
    rows.extend((1..=8).flat_map(|month| [row("SPOTIFY", month), row("ORANGE", month)]));
    bring_statement(&world, &ana, &rows.concat());

    let is_listed = |company| task(&ana, company).is_some();
    assert_eq!(
        ["Orange", "Spotify", "SFR"].map(is_listed),
        [true, false, false]
    );
    ana.run("company note Spotify address");
    assert!(is_listed("Spotify"));
}
