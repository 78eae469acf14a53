//! An invoice from a shop's program, until the customer has paid it.

use std::fs;

use allod_harness::{Engine, World, eventually};
use data_encoding::BASE64;
use serde_json::json;

use super::{Shop, refusal, text};
use crate::{
    household::{
        bills::{ACCOUNT, day},
        insights::{bring_statement, enter, read},
    },
    today::Today,
};

#[test]
fn an_invoice_is_a_bill_with_its_original_and_a_credit_note_lowers_it() {
    let world = World::new(Engine::Sled);
    let shop = Shop::of(world.home("Cave", "company"));
    let ana = world.person("Ana");
    let call = format!("POST /v1/people/{}/invoices", shop.meets(&ana));
    let key = shop.key("till --scope give");
    let original = [&b"%PDF-1.4\n"[..], &vec![7; (700 << 10) - 9]].concat();
    let mut invoice = json!({
        "number": "2026/0042", "issue_date": day(-2).to_string(), "due_date": day(5).to_string(), "currency": "EUR",
        "lines": [{ "name": "Fleurie", "quantity": "6", "net_amount": "72.00", "vat_rate": "20" }],
        "payment_account": ACCOUNT, "original": BASE64.encode(&original),
    });
    shop.ok(&key, &call, invoice.clone());
    assert_eq!(
        shop.ok(&key, &call, invoice.clone())["deliveries"],
        json!([])
    );
    invoice["note"] = "Changed".into();
    assert_eq!(
        shop.refused(&key, &call, invoice.clone()),
        refusal(409, "node-invoice-exists")
    );
    invoice["total_with_vat"] = "72.00".into();
    assert!(
        shop.call(&key, &call, invoice)
            .body
            .contains("is not the sum of the lines")
    );

    assert!(
        ana.items("bill list").is_empty(),
        "it counts once she accepts it"
    );
    assert!(Today::of(&ana).item("Sent you a bill").contains("Cave"));
    ana.run("data gift accept Cave invoice --yes");
    let bill = eventually("the whole bill", 30, || {
        ana.items("bill list --due")
            .pop()
            .filter(|it| it["vat"].is_string())
    });
    let values = ["company", "reference", "amount", "vat"].map(|name| text(&bill[name]));
    assert_eq!(
        (values.join(" "), &bill["warnings"]),
        (
            "Cave 2026/0042 86.40 14.40".to_owned(),
            &json!(["unknown_account"])
        )
    );
    let id = text(&bill["document"]);
    let saved = world.directory().join("saved.pdf");
    ana.run(&format!("bill save {id} --to {}", saved.display()));
    assert!(fs::read(saved).unwrap() == original);
    assert!(read(&mut enter(&ana), &format!("/documents/{}", &id[8..])).contains("6 × Fleurie"));
    assert!(read(&mut enter(&ana), "/companies/Cave").contains("Bill 2026/0042"));

    let credit = json!({
        "number": "A/7", "issue_date": day(-1).to_string(), "currency": "EUR", "total_with_vat": "-14.40",
        "preceding_invoice": "2026/0042",
    });
    shop.ok(&key, &call, credit);
    // Only she can say that it is paid.
    let marks = json!({ "fields": { "paid_by": "me" } });
    shop.ok(
        &key,
        &(call
            .replace("POST", "PUT")
            .replace("invoices", "records/invoice/2026-0042")),
        marks,
    );
    assert_eq!(ana.items("bill list --due")[0]["left"], "72.00");
    bring_statement(
        &world,
        &ana,
        &format!("{};VIR SEPA Cave 2026/0042;-72,00;EUR\n", day(0)),
    );
    assert_eq!(
        Vec::from_iter(ana.items("bill list").iter().map(|one| text(&one["state"]))),
        ["paid"]
    );
}
