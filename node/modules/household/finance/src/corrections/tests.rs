//! Tests of corrections, with the statement of an invented person.

use allod_protocol::model::time::Timestamp;
use allod_text::{
    json,
    row::{Cell, Row},
};

use super::*;
use crate::{Books, INCOME, OWN_TRANSFER};

fn row(id: &str, cells: impl IntoIterator<Item = (impl Into<String>, String)>) -> Row {
    let cell = |(field, text): (String, String)| {
        let typed = text.strip_prefix("typed:");
        Cell {
            field,
            value_type: None,
            is_typed: typed.is_some(),
            text: typed.unwrap_or(&text).to_owned(),
        }
    };

    let cells = cells
        .into_iter()
        .map(|(field, text)| cell((field.into(), text)))
        .collect();
    Row {
        id: id.to_owned(),
        source: "import:bank.csv".to_owned(),
        cells,
    }
}

/// A correction of the companies with these names.
fn said(names: &[&str], change: Change) -> Correction {
    let name = names[0].to_owned();
    let keys = names.iter().map(|name| name_key(name)).collect();
    Correction {
        id: String::new(),
        made_at: None,
        displayed_name: name.clone(),
        name,
        keys,
        peers: Vec::new(),
        change,
    }
}

fn merge(into: &str, who: &str) -> Correction {
    said(
        &[into, who],
        Change::Merge(vec![into.to_owned(), who.to_owned()]),
    )
}

fn rename(who: &str, name: &str) -> Correction {
    said(&[who], Change::Rename(name.to_owned()))
}

fn in_order(all: &[Correction]) -> Vec<Correction> {
    let timed = |(one, at): (&Correction, u64)| Correction {
        made_at: Some(Timestamp::from_millis(at)),
        ..one.clone()
    };
    all.iter().zip(1_700_000_000_000..).map(timed).collect()
}

/// Reads lines of `MM-DD;AMOUNT;DESCRIPTION[;CATEGORY]`, whose ids are their numbers. The
/// corrections take the way through their records.
fn books(lines: &str, corrections: &[Correction]) -> Books {
    let each = |kind: &str, visit: &mut dyn FnMut(&Row)| {
        if kind == "transaction" {
            for (at, line) in lines.lines().enumerate() {
                let texts = format!("2026-{}", line.trim())
                    .split(';')
                    .map(str::to_owned)
                    .collect::<Vec<_>>();
                visit(&row(
                    &at.to_string(),
                    ["date", "amount", "description", "category"]
                        .into_iter()
                        .zip(texts),
                ));
            }
        } else if kind == "company" {
            for correction in corrections {
                let text = |value| {
                    json::to_json(&value)
                        .as_str()
                        .map_or(json::to_json(&value).to_string(), str::to_owned)
                };
                visit(&row(
                    "a",
                    correction
                        .to_fields()
                        .into_iter()
                        .map(|(field, value)| (field, text(value))),
                ));
            }
        }
    };
    Books::build("Camille Roussel", jiff::civil::date(2026, 12, 25), each)
}

/// Each payment and refund as `PAYEE CATEGORY AMOUNT`, with `?` after a guess.
fn spending(books: &Books) -> Vec<String> {
    let line = |(paid, amount): (&crate::Payment, Decimal)| {
        let name = &paid.payee.as_ref().unwrap().name;
        let doubt = if paid.is_guessed { "?" } else { "" };
        format!("{name} {}{doubt} {amount}", paid.category)
    };
    books.spending().map(line).collect()
}

#[test]
fn a_payments_own_category_wins_over_its_payees_and_that_over_the_banks() {
    let lines = "03-01;-10;CB ZORVAL 28/02
        03-02;-20;CB ZORVAL 01/03;Restaurants
        03-03;-30;CB ZORVAL 02/03;typed:Restaurants
        03-04;-40;CB ZORVAL 03/03
        03-09;10;AVOIR CB ZORVAL
        03-10;-50;CB ZORVAL QUINEL";
    let single = said(&["Zorval"], Change::Payment("3".into(), "travel"));
    let books = books(
        lines,
        &in_order(&[single, said(&["Zorval"], Change::Category("leisure"))]),
    );

    let expected = [
        "leisure 10",
        "leisure 20",
        "restaurants 30",
        "travel 40",
        "Quinel other? 50",
        "leisure -10",
    ];
    assert_eq!(
        spending(&books),
        expected.map(|rest| format!("Zorval {rest}"))
    );
}

#[test]
fn a_refund_keeps_its_own_category_and_else_has_that_of_its_purchase() {
    let lines = "03-01;-60;CB ZORVAL 28/02
        03-09;10;AVOIR CB ZORVAL
        03-10;11;AVOIR CB ZORVAL;typed:Restaurants
        03-11;12;AVOIR CB ZORVAL";
    let changes = [
        Change::Category("leisure"),
        Change::Payment("0".into(), "travel"),
        Change::Payment("1".into(), "home"),
    ];
    let books = books(
        lines,
        &in_order(&changes.map(|change| said(&["Zorval"], change))),
    );
    let expected = ["travel 60", "home -10", "restaurants -11", "travel -12"];
    assert_eq!(
        spending(&books),
        expected.map(|rest| format!("Zorval {rest}"))
    );
}

#[test]
fn one_credit_can_be_made_a_refund_or_income() {
    let lines = "03-01;-60;CB ZORVAL 28/02
        03-09;10;AVOIR CB ZORVAL
        03-10;25;VIR SEPA QUINEL
        03-11;26;VIR SEPA QUINEL";
    assert_eq!(
        spending(&books(lines, &[])),
        ["Zorval other? 60", "Zorval other? -10"]
    );

    let changes = [("0", INCOME), ("1", INCOME), ("2", "health")];
    let changes =
        changes.map(|(id, category)| said(&["Zorval"], Change::Payment(id.into(), category)));
    let books = books(lines, &in_order(&changes));
    assert_eq!(spending(&books), ["Zorval other? 60", "Quinel health -25"]);

    let income: Vec<_> = books
        .income
        .iter()
        .map(|one| (&*one.record, one.is_guessed))
        .collect();
    assert_eq!(income, [("1", false), ("3", true)]);
}

#[test]
fn an_own_account_is_neither_spending_nor_income_and_a_category_brings_a_guessed_one_back() {
    let lines = "03-01;-200;VIR SEPA QUINEL
        03-20;70;VIR SEPA QUINEL
        04-01;-90;VIR SEPA CAMILLE ROUSSEL";
    let before = books(lines, &[]);
    assert_eq!(
        (
            before.payments.len(),
            before.income.len(),
            before.excluded.len()
        ),
        (1, 1, 1)
    );

    let corrections = [
        said(&["Quinel"], Change::Category(OWN_TRANSFER)),
        said(&["Camille Roussel"], Change::Category("home")),
    ];
    let after = books(lines, &in_order(&corrections));
    assert_eq!(spending(&after), ["Camille Roussel home 90"]);
    assert_eq!(
        (after.income.len(), after.excluded[0].amount),
        (0, 200.into())
    );
}

#[test]
fn any_one_correction_of_a_chain_can_be_undone() {
    let chain = in_order(&[
        rename("A", "Anna"),
        merge("B", "A"),
        rename("B", "Bea"),
        merge("B", "C"),
    ]);
    let names = |undone: usize| {
        let mut rest = chain.clone();
        rest.retain(|one| one.made_at != chain.get(undone).and_then(|undone| undone.made_at));
        let corrections = Corrections::replay(rest);
        ["A", "B", "C"]
            .map(|name| corrections.display_name(name).to_owned())
            .join(" ")
    };
    assert_eq!(
        [0, 1, 2, 3, 4].map(names),
        [
            "Bea Bea Bea",
            "Anna Bea Bea",
            "B B B",
            "Bea Bea C",
            "Bea Bea Bea"
        ]
    );
}

#[test]
fn a_name_that_comes_back_by_an_undo_merges_nothing() {
    let corrections = Corrections::replay(in_order(&[rename("A", "Shop"), rename("B", "Shop")]));
    assert_eq!(
        [corrections.display_name("A"), corrections.display_name("B")],
        ["Shop", "B"]
    );
}

#[test]
fn what_is_merged_into_a_known_shop_is_guessed_to_be_of_its_category() {
    let books = books(
        "03-01;-10;CB ZORVAL\n03-02;-20;CB LIDL",
        &in_order(&[merge("Lidl", "Zorval")]),
    );
    assert_eq!(
        spending(&books),
        ["Lidl groceries? 10", "Lidl groceries? 20"]
    );
}

#[test]
fn one_of_two_contracts_can_be_denied() {
    let month =
        |month| format!("{month:02}-05;-9;PRLV SEPA ZORVAL\n{month:02}-18;-41;PRLV SEPA ZORVAL\n");
    let prices = |change: Option<Change>| {
        let corrections = Vec::from_iter(change.map(|change| said(&["Zorval"], change)));
        let books = books(
            &(1..=12).map(month).collect::<String>(),
            &in_order(&corrections),
        );
        books
            .contracts
            .iter()
            .map(|one| one.price.to_string())
            .collect::<Vec<_>>()
            .join(" ")
    };

    let changes = [
        None,
        Some(Change::NoContractAtPrice(Decimal::new(85, 1))),
        Some(Change::Contract(false)),
    ];
    assert_eq!(changes.map(prices), ["9 41", "41", ""]);
}
