//! Tests that values in JSON are typed, asked about and reported as those of a table are.

use allod_api::{
    file_format::Format,
    table::{TableMap, Topic},
};
use allod_formats::import::{self, Hints, ImportError, Imported};
use allod_protocol::model::value::Type::{Date, Decimal, Text};

use crate::{
    holds, kind,
    tables::{column, said},
};

fn read(text: &str, word: &str) -> Result<Imported, ImportError> {
    import::read(text.as_bytes(), Hints::new("x", None, Some(&kind(word))))
}

#[test]
fn payments_in_json_are_those_of_the_same_table() {
    let json = r#"{"items": [
        {"date": "03/04/2026", "merchant": {"name": "Oak, \"Ash\""}, "amount": -1.125},
        {"amount": "-2,50", "date": "23/04/2026", "merchant": {"name": "Elm"}, "note": null}]}"#;
    let table = "date;merchant_name;amount\n03/04/2026;\"Oak, \"\"Ash\"\"\";-1.1250\n23/04/2026;Elm;-2,50\n";
    let [json, table] = [json, table].map(|text| read(text, "transaction").unwrap());

    assert_eq!(json.format, Format::Json);
    assert_eq!(
        column(&json, "date counterparty amount"),
        ["2026-04-03 Oak, \"Ash\" -1.125", "2026-04-23 Elm -2.5"]
    );
    for (one, other) in json.records.iter().zip(&table.records) {
        assert_eq!((&one.record, &one.fields), (&other.record, &other.fields));
    }
}

#[test]
fn a_payment_that_is_left_out_is_named_by_its_item() {
    let json = r#"[{"date": "2026-03-14", "payee": "Oak\r\nBooks", "amount": -3.1},
        {"date": "2026-03-15", "payee": "Elm", "amount": "n/a"}, {"payee": ""},
        {"date": "2026-03-16", "payee": "Ash", "amount": -2.5, "status": "declined"},
        {"date": "2026-03-17", "payee": "Fir", "amount": -1.5}]"#;
    let imported = read(json, "transaction").unwrap();
    assert_eq!(column(&imported, "amount"), ["-3.1", "-1.5"]);

    let said = said(&imported);
    assert_eq!(said.len(), 3, "{said:?}");
    assert_eq!(said[0], "item 2: this has no amount");
    assert!(said[1].starts_with("item 3: "), "{said:?}");
    assert_eq!(said[2], "item 4: this was declined or cancelled");
}

#[test]
fn unclear_payments_are_asked_about_and_the_map_alone_answers() {
    let json = r#"[{"date": "04/03/2026", "payee": "Oak", "amount": 3.1}]"#;
    let Err(ImportError::Unsure(asked)) = read(json, "transaction") else {
        panic!("no question")
    };
    assert_eq!(asked.unsure, [Topic::Days, Topic::Signs]);
    assert_eq!(asked.rows[0].line, 1);

    let map = TableMap::parse(&asked.map).unwrap();
    let hints = Hints {
        map: Some(&map),
        ..Hints::default()
    };
    let imported = import::read(json.as_bytes(), hints).unwrap();
    assert_eq!(column(&imported, "date amount"), ["2026-03-04 -3.1"]);
}

#[test]
fn a_payment_is_also_found_by_the_identity_of_its_object() {
    let json = r#"[{"date": "2026-03-14", "payee": "Oak", "amount": -3.1},
        {"id": 7, "name": "Elm Tree", "date": "2026-03-15", "amount": -2.5},
        {"id": "pay-0001-ab", "date": "2026-03-16", "payee": "Ash", "amount": -1.5}]"#;
    let [payments, objects] = ["transaction", "stamp"].map(|word| read(json, word).unwrap());
    assert_eq!(payments.records.len(), 3);

    for (payment, object) in payments.records.iter().zip(&objects.records) {
        let former = format!("former:{}", object.identity.natural_keys[0]);
        assert!(payment.identity.natural_keys.contains(&former), "{former}");
    }
    assert_eq!(
        payments.records[2].identity.source_id.as_deref(),
        Some("uid:pay-0001-ab")
    );
}

#[test]
fn dates_and_numbers_of_other_kinds_are_typed_or_named() {
    let json =
        r#"[{"date": "03/04/2026", "amount": "8,2"}, {"date": "23/04/2026", "amount": "much"}]"#;
    let readings = read(json, "consumption").unwrap();
    holds(
        &readings.records[0],
        &[("date", Date, "2026-04-03"), ("amount", Decimal, "8.2")],
    );
    holds(&readings.records[1], &[("amount", Text, "much")]);
    assert_eq!(
        said(&readings),
        ["item 2: \"amount\" can’t be read as a number or a date, so it was kept as text"]
    );

    let contacts = read(r#"[{"name": "Ida", "birthday": "23.04.1980"}]"#, "contact").unwrap();
    holds(&contacts.records[0], &[("birthday", Date, "1980-04-23")]);
    assert_eq!(
        contacts.records[0].identity.natural_keys,
        ["birthday:23.04.1980:ida"]
    );
}
