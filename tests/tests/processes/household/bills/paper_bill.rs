//! A paper bill, added as a photo and three values.

use std::fs;

use allod_harness::{Engine, Node, World, http::Http};
use allod_tests::sample_bills::pdf;
use serde_json::{Value, json};

use super::day;
use crate::{
    backup::restored,
    household::{
        insights::{bring_statement, enter},
        letters::has,
    },
};

/// It begins as a photo does, which is all that Allod looks at.
const PHOTO: &str = "RIFF1234WEBPVP8 a plumber's bill";

fn only_bill(node: &Node) -> Value {
    let mut bills = node.items("bill list");
    assert_eq!(bills.len(), 1, "{bills:?}");
    bills.remove(0)
}

/// Sends a form with these values and perhaps a file, and returns the screen that answers.
fn send(page: &mut Http, path: &str, values: &[(&str, &str)], file: Option<&str>) -> String {
    let part = |name: &str, more: &str, content: &str| {
        format!(
            "--part\r\nContent-Disposition: form-data; name=\"{name}\"{more}\r\n\r\n{content}\r\n"
        )
    };
    let mut parts = Vec::from_iter(values.iter().map(|(name, value)| part(name, "", value)));
    parts.extend(file.map(|content| part("photo", "; filename=\"IMG_1.webp\"", content)));
    page.submit(path, path, &(parts.concat() + "--part--\r\n"))
        .body
}

#[test]
fn a_paper_bill_is_hers_is_settled_by_a_payment_and_comes_back_from_a_backup() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let mut back = world.uninitialised_node("back");
    let here = world.directory().display();
    let add = |file: &str| {
        let due = day(10);
        format!("bill add {here}/{file} --company 'Plomberie Roux' --amount 84.50 --due {due}")
    };
    fs::write(world.directory().join("photo.html"), PHOTO).unwrap();
    fs::write(world.directory().join("page.jpg"), "<script>").unwrap();

    has(
        &ana.expect_refusal(&add("page.jpg")).message,
        &["isn’t a photo"],
    );
    let added = ana.run(&add("photo.html"));
    assert_eq!(
        json!([
            added["state"],
            added["left"],
            added["standing"],
            added["warnings"]
        ]),
        json!(["due", "84.50", "confirmed", []])
    );
    assert!(ana.items("bill questions").is_empty());
    assert_eq!(ana.expect_refusal(&add("photo.html")).code, "conflict");
    assert_eq!(
        ana.run(&format!("export --to {here}/all.zip"))["originals"],
        1
    );

    bring_statement(
        &world,
        &ana,
        &format!("{};VIR SEPA PLOMBERIE ROUX;-84,50;EUR\n", day(0)),
    );
    assert_eq!(only_bill(&ana)["state"], "paid");

    let backup = world.directory().join("backup");
    ana.run(&format!("backup create {}", backup.display()));
    restored(&back, &backup, &ana.phrase, Engine::Sled).expect_success();
    back.start();
    let bill = only_bill(&back);
    assert_eq!([&bill["state"], &bill["standing"]], ["paid", "confirmed"]);
    let id = bill["document"].as_str().unwrap();
    back.run(&format!("bill save {id} --to {here}/saved"));
    assert_eq!(
        fs::read_to_string(world.directory().join("saved")).unwrap(),
        PHOTO
    );
}

#[test]
fn an_imported_photo_leads_to_a_form_that_keeps_it_through_mistakes() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let mut page = enter(&ana);
    let fingerprint = allod_formats::import::document::fingerprint(PHOTO.as_bytes());
    let picture = format!("/documents/photos/{fingerprint}");

    send(&mut page, "/import", &[], Some(PHOTO));
    assert_eq!(page.get("/import/done").status, 303);
    has(
        &page.get(&format!("/documents/add?held={fingerprint}")).body,
        &[&picture],
    );

    let values = |amount: &'static str| {
        [
            ("held", fingerprint.as_str()),
            ("company", "Plomberie Roux"),
            ("currency", "EUR"),
            ("amount", amount),
        ]
    };
    let kept = [picture.as_str(), r#"value="Plomberie Roux""#];
    let wrong_amount = send(&mut page, "/documents/add", &values("lots"), None);
    has(&wrong_amount, &kept);
    has(&wrong_amount, &["Enter the amount to pay"]);
    let wrong_file = send(
        &mut page,
        "/documents/add",
        &values("84,50"),
        Some("<svg/>"),
    );
    has(&wrong_file, &kept);
    assert!(ana.items("bill list").is_empty());

    send(&mut page, "/documents/add", &values("84,50"), None);
    let bill = only_bill(&ana);
    assert_eq!([&bill["amount"], &bill["state"]], ["84.50", "due"]);
    let screen = bill["document"]
        .as_str()
        .unwrap()
        .replace("document/", "/documents/");
    has(&page.get(&screen).body, &[&picture]);
    assert_eq!(page.get(&picture).body, PHOTO);
}

#[test]
fn a_scan_that_was_imported_becomes_the_bill_and_is_never_shown_in_the_page() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let scan = world.directory().join("scan.pdf");
    fs::write(&scan, pdf(&[])).unwrap();
    ana.run(&format!("import {}", scan.display()));

    ana.run(&format!(
        "bill add {} --company Roux --amount 60",
        scan.display()
    ));
    let bill = only_bill(&ana);
    assert_eq!([&bill["state"], &bill["standing"]], ["due", "confirmed"]);
    let original = bill["original"].as_str().unwrap();
    assert_eq!(
        enter(&ana)
            .get(&format!("/documents/photos/{original}"))
            .status,
        404
    );
}
