//! Tests of cancelling a contract, and of the notices of a move.

use std::fs;

use allod_harness::{Engine, Node, World, http::Http};
use jiff::{Timestamp, ToSpan, civil::Date, tz::TimeZone};
use serde_json::{Value, json};

use crate::household::letters::{has, tenant};

fn today() -> Date {
    Timestamp::now()
        .to_zoned_datetime(TimeZone::system())
        .date()
}

fn months_ago(months: i32) -> Date {
    today()
        .saturating_sub(3.days())
        .saturating_sub(months.months())
}

/// A tenant with a year of payments, the last of them three days ago.
pub fn household(world: &World) -> Node {
    let ana = tenant(world);
    let mut rows = "Date;Libellé;Montant\n".to_owned();
    for day in (0..12).map(months_ago) {
        for row in [
            "VIR PERMANENT SCI LES TILLEULS LOYER;-700,00",
            "PRLV SEPA EDF;-68,00",
            "PRLV SEPA SFR;-19,99",
            "PRLV SEPA MAIF;-31,00",
            "PRLV SEPA MAIF;-12,50",
            "CB MCDONALDS;-9,80",
            "VIR SEPA RECU /DE VERRERIE MOREL SAS /MOTIF SALAIRE;2100,00",
        ] {
            rows += &format!("{day};{row}\n");
        }
    }

    fs::write(world.directory().join("bank.csv"), rows).unwrap();
    ana.run(&format!("import {}/bank.csv", world.directory().display()));
    ana
}

fn letter(written: &Value) -> String {
    written["letter"]["proceeding"]["steps"][0]["letter"].to_string()
}

fn page_of(node: &Node) -> Http {
    Http::from_login_link(node.run("open")["url"].as_str().unwrap())
}

#[test]
fn a_lease_is_ended_only_on_paper_and_an_unchecked_law_is_not_cited() {
    let world = World::new(Engine::Sled);
    let ana = tenant(&world);
    let here = world.directory().display();
    let cancel = |more: &str| {
        format!("letter write Perrin cancel --number 'Flat 7' --to {here} --yes {more}")
    };
    has(
        &ana.expect_refusal(&cancel("")).message,
        &["what kind of contract"],
    );
    let written = ana.run(&cancel("--kind tenancy --reason 'zone tendue'"));
    has(
        &letter(&written),
        &[
            "Article 15",
            "one month",
            "zone tendue",
            "Flat 7",
            "23 rue du Moulin",
        ],
    );
    assert!(!letter(&written).contains("privacy@"));
    let [file] = &written["files"].as_array().unwrap()[..] else {
        panic!("{written}")
    };
    assert!(
        file.as_str()
            .unwrap()
            .ends_with(&format!("/perrin-{}-cancel.pdf", today())),
        "{file}"
    );

    let id = written["request"].as_str().unwrap();
    let screen = page_of(&ana).get(&format!("/requests/{id}")).body;
    assert!(
        screen.contains("By registered post") && !screen.contains(r#"value="email""#),
        "{screen}"
    );
    for way in ["", "--by email", "--by button"] {
        has(
            &ana.expect_refusal(&format!("letter sent {id} {way}"))
                .message,
            &["must be on paper"],
        );
    }
    ana.run(&format!("letter sent {id} --by hand --on 2025-01-31"));
    let shown = ana
        .run_text(&format!("letter show {id}"))
        .expect_success()
        .stdout_text();
    assert!(
        shown
            .lines()
            .any(|line| line.starts_with("Likely end date:") && line.ends_with(" 2025-02-28")),
        "{shown}"
    );

    ana.run("set contact/me/country=Italy");
    let unchecked = ana
        .run_text(&cancel("--kind tenancy"))
        .expect_success()
        .stderr;
    assert!(
        unchecked.contains("hasn’t checked the law") && !unchecked.contains("Article"),
        "{unchecked}"
    );
}

#[test]
fn a_cancelled_contract_stops_renewing_and_a_later_payment_is_reported() {
    let world = World::new(Engine::Sled);
    let mut ana = household(&world);
    let here = world.directory().display();
    let cancelled = |ana: &Node| {
        let all = ana
            .items("contract list")
            .into_iter()
            .filter(|one| !one["cancelled"].is_null());
        all.map(|one| one["value"].clone()).collect::<Vec<_>>()
    };
    ana.run("company add SFR --email dpo@sfr.example");
    let phone = format!("letter write SFR cancel --kind phone --to {here} --yes");
    has(
        &ana.run_text(&format!("{phone} --number 77-1")).stderr,
        &["a cancel button there", "--contract-email"],
    );
    ana.run("company add SFR --contract-email clients@sfr.example");
    ana.run(&format!("{phone} --number 77-1"));
    let again = ana.run(&phone);
    has(&letter(&again), &["77-1", "L224-39", "clients@sfr.example"]);
    let mut page = page_of(&ana);
    has(
        &page.get("/").body,
        &["To do <span class=\"tag\">1</span>", "2 letters to send"],
    );
    assert!(cancelled(&ana).is_empty(), "a draft ends nothing");

    let id = again["request"].as_str().unwrap();
    has(
        &page.get(&format!("/requests/{id}/sent?by=email")).body,
        &["mailto:clients@sfr.example?subject="],
    );
    ana.run(&format!(
        "letter sent {id} --by email --on {}",
        months_ago(1)
    ));
    assert_eq!(cancelled(&ana), ["19.99"]);
    has(&page.get("/").body, &["after you cancelled"]);
    let company = page.get("/companies/SFR").body;
    has(&company, &["Cancelled", "<h2>Requests</h2>"]);
    assert!(!company.contains("Cancel contract"));
    ana.run(&format!("letter ends {id} {}", months_ago(-1)));
    let today = page.get("/").body;
    assert!(
        today.contains("Cancelled") && !today.contains("after you cancelled"),
        "{today}"
    );
    ana.run(&format!("letter withdraw {id}"));

    let insurance = "letter write MAIF cancel --kind insurance --by insurer";
    has(
        &ana.expect_refusal(insurance).message,
        &["several contracts"],
    );
    assert_eq!(
        ana.run(&format!("{insurance} --price 12,50"))["state"],
        "cancelled"
    );
    ana.kill_and_restart();
    assert_eq!(cancelled(&ana), ["12.5"]);
}

#[test]
fn a_move_begins_with_the_contracts_and_gives_a_supplier_the_day_and_the_number() {
    let world = World::new(Engine::Sled);
    let ana = household(&world);
    let listed = ana.items("letter moving");
    let roles: Vec<&Value> = listed.iter().map(|one| &one["role"]).take(5).collect();
    assert_eq!(roles, ["bank", "employer", "insurer", "energy", "public"]);
    assert!(
        json!(listed).to_string().contains("Ameli") && !json!(listed).to_string().contains("onald")
    );

    ana.run("company add EDF --contract-email clients@edf.example");
    has(
        &ana.expect_refusal("letter write EDF rectify address --yes")
            .message,
        &["your moving date"],
    );
    let mut page = page_of(&ana);
    let form = "street=8+rue+des+Glycines&postcode=69003&city=Lyon&country=FR";
    has(
        &page.submit("/move", "/move", form).body,
        &["Enter your moving date", r#"value="69003""#],
    );
    page.submit("/move", "/move", &format!("{form}&on=2031-03-15"));
    has(
        &page.get("/move").body,
        &[
            "Write letter",
            "Add recipient",
            "on=2031-03-15&amp;notice=yes",
        ],
    );
    page.submit(
        "/move",
        "/requests/notice",
        "who=EDF&right=rectify&number=4-2",
    );
    let id = ana.items("letter list")[0]["request"]
        .as_str()
        .unwrap()
        .to_owned();
    let notice = letter(&ana.run(&format!("letter show {id}")));
    has(
        &notice,
        &[
            "15 March 2031",
            "4-2",
            "8 rue des Glycines",
            "23 rue du Moulin",
            "end the supply",
        ],
    );
    assert!(!notice.contains("GDPR"), "{notice}");
}

#[test]
fn a_public_list_that_is_gone_is_offered_again_and_gives_no_address_for_a_contract() {
    let world = World::new(Engine::Sled);
    let ana = tenant(&world);
    let here = world.directory().display();
    let companies =
        json!([{ "name": "Sonora", "email": "info@sonora.example", "relevant-countries": ["fr"] }]);
    let list = json!({ "date": "2024-01-04T00:00:00.000Z", "companies": companies.to_string() });
    fs::write(world.directory().join("list"), list.to_string()).unwrap();
    ana.run(&format!("company update --from {here}/list"));
    ana.run("company add Sonora --email info@sonora.example");
    let cancel = format!("letter write Sonora cancel --kind other --number 7 --to {here} --yes");
    has(
        &ana.expect_refusal(&cancel).message,
        &["no address for Sonora"],
    );

    let mut page = page_of(&ana);
    assert!(!page.get("/").body.contains("Public list of companies"));
    fs::remove_file(ana.home.join("public-companies.json")).unwrap();
    has(
        &page.get("/").body,
        &["Public list of companies", "download it again"],
    );
    has(
        &page.get("/companies/search").body,
        &[
            "Download<span class=\"unseen\"> datenanfragen.de",
            "Download<span class=\"unseen\"> CNIL",
        ],
    );
}
