//! Tests search, lists and look-ups on records that are put by hand.

use allod_protocol::{
    model::{
        time::Timestamp,
        value::{Scalar, Type, Value},
    },
    operations::scan::ScannedField,
};
use serde_json::json;

use super::{
    encoding::TEXT_MAX_BYTES,
    fixtures::{GIVER, field, index_of, record, waiting},
    links::Lookup,
    *,
};

#[test]
fn words_are_found_by_their_beginning_without_accents_and_only_as_they_are_now() {
    let mut index = index_of(&[
        (
            "contact/1",
            &[
                ("name", "Chloé Besson"),
                ("city", "Lyon"),
                ("note", "l’ÉTÉ à ΑΘΗΝΑΣ"),
            ],
        ),
        ("contact/2", &[("city", "Paris")]),
    ]);

    for typed in ["chlo", "CHLOE", "bes chloe\u{301}", "\"chloé*"] {
        assert_eq!(paths(&index, typed), ["contact/1/name"], "{typed}");
    }
    assert_eq!(
        [paths(&index, "ete"), paths(&index, "αθήνας")],
        [["contact/1/note"]; 2]
    );

    for typed in ["hloe", "chloe lyon", "city", "typed", "", "*"] {
        assert!(paths(&index, typed).is_empty(), "{typed}");
    }
    assert_eq!(
        index.search("LYON", None, 1)[0].record_name.as_deref(),
        Some("Chloé Besson")
    );
    assert!(index.search("lyon", Some("note"), 1).is_empty());

    index.upsert(&record("contact/1", &[("city", "Lille")]));
    assert_eq!(
        (paths(&index, "lyon").len(), paths(&index, "lille").len()),
        (0, 1)
    );

    let revision = index.revision("contact");
    index.upsert(&record("contact/1", &[]));
    assert_ne!(index.revision("contact"), revision);
    assert_eq!(
        (paths(&index, "lille").len(), index.kind_counts()),
        (0, vec![("contact".to_owned(), 1)])
    );
    index.upsert(&record("contact/2", &[]));
    assert_eq!((index.kind_counts().len(), index.size_bytes()), (0, 0));
}

#[test]
fn an_amount_and_a_phone_number_are_found_however_they_are_written() {
    let index = index_of(&[
        ("transaction/rent", &[("amount", "-795.6")]),
        ("transaction/sofa", &[("amount", "-1795.6")]),
        ("note/1", &[("text", "Canapé : 1\u{202f}795,60\u{a0}€")]),
        ("contact/1", &[("phone", "06 39 98 70 41")]),
    ]);

    for typed in ["795.60", "795,60", "\u{2212}€795.60", "795,60\u{a0}€"] {
        assert_eq!(
            paths(&index, typed),
            ["transaction/rent/amount", "note/1/text"],
            "{typed}"
        );
    }
    for typed in ["€1,795.60", "1 795,60 €", "1795.6"] {
        assert_eq!(
            paths(&index, typed),
            ["transaction/sofa/amount", "note/1/text"],
            "{typed}"
        );
    }
    assert_eq!(paths(&index, "canape 1795.60"), ["note/1/text"]);
    for typed in ["0639987041", "+33 6 39 98 70 41", "06 39"] {
        assert_eq!(paths(&index, typed), ["contact/1/phone"], "{typed}");
    }

    let number = NumberSearch::parse("795,60 €").unwrap();
    assert!(index.has_number("transaction/rent", &number));
    assert!(!index.has_number("transaction/sofa", &number));
}

#[test]
fn a_word_is_found_wherever_it_lies_in_its_page_and_similar_bytes_are_not() {
    for padding in 0..32 {
        let text = format!("{} MOSKVA Москва \u{11}\u{12}", " ".repeat(padding));
        let index = index_of(&[("note/1", &[("text", &text)])]);
        let found = ["moskva", "МОСКВА", "12"].map(|typed| paths(&index, typed).len());
        assert_eq!(found, [1, 1, 0], "{padding}");
    }
}

#[test]
fn whole_words_come_first_then_short_texts_and_dated_records_newest_first() {
    let index = index_of(&[
        (
            "note/long",
            &[(
                "text",
                "Ask at the desk of Grandval whether the lamp can be returned",
            )],
        ),
        (
            "transaction/old",
            &[("date", "2024-03-01"), ("description", "GRANDVAL")],
        ),
        (
            "transaction/begun",
            &[("date", "2026-12-01"), ("description", "GRANDVALLEE")],
        ),
        (
            "transaction/new",
            &[
                ("date", "2026-11-02"),
                ("description", "CB GRANDVAL MARKET LYON 01/11"),
            ],
        ),
        ("company/it", &[("name", "Grandval SA")]),
    ]);

    let best = [
        "company/it",
        "transaction/new",
        "transaction/old",
        "note/long",
        "transaction/begun",
    ];
    for limit in 0..=best.len() {
        let found = index.search("grandval", None, limit);
        assert_eq!(
            Vec::from_iter(found.iter().map(|one| one.path.rsplit_once('/').unwrap().0)),
            best[..limit]
        );
    }
}

#[test]
fn many_changes_leave_each_record_once_in_its_place_and_no_room_behind() {
    let mut index = Index::new("");
    let mut model = BTreeMap::new();
    for step in 0..6_000_usize {
        let number = step.wrapping_mul(2_654_435_761) % 1_009;
        let path = format!("note/{number}");
        let day = format!("{}-01-01", 1_000 + number);
        let text = format!(
            "word{step} {}",
            "x".repeat(if step % 499 == 0 { 40_000 } else { step % 300 })
        );
        if step % 7 == 0 {
            index.upsert(&record(&path, &[]));
            model.remove(&number);
        } else {
            index.upsert(&record(&path, &[("date", &day), ("text", &text)]));
            model.insert(number, text);
        }
    }

    let newest_first = Vec::from_iter(model.keys().rev().map(|number| format!("note/{number}")));
    let listed = (0..11)
        .flat_map(|page| index.list_records("note", page * 100, 100))
        .map(|(path, _)| path);
    assert_eq!(Vec::from_iter(listed), newest_first);
    assert_eq!(
        paths(&index, "word")[9],
        format!("{}/text", newest_first[9])
    );

    let mut visited = Vec::new();
    index.for_each_row("note", &mut |row| {
        visited.push((row.id.clone(), row.text("text").to_owned()))
    });
    let by_id = BTreeMap::from_iter(
        model
            .iter()
            .map(|(number, text)| (number.to_string(), text.clone())),
    );
    assert_eq!(visited, Vec::from_iter(by_id));
    assert!(
        index.size_bytes()
            < 3 * model
                .values()
                .map(|text| text.len() as u64 + 60)
                .sum::<u64>()
    );
}

#[test]
fn each_type_comes_back_as_it_went_in_and_files_are_left_out() {
    let parsed = |of, text| Value::parse(of, text).unwrap();
    let values = [
        ("amount", parsed(Type::Decimal, "-12.5")),
        ("count", parsed(Type::Integer, "3")),
        ("file", Value::Scalar(Scalar::Bytes(vec![1]))),
        ("is", parsed(Type::Boolean, "true")),
        (
            "tags",
            Value::List(vec![Scalar::Text("a\nb".into()), Scalar::Integer(2)]),
        ),
    ];
    let mut all = record("note/1", &[]);

    for (name, value) in values {
        all.fields.push(ScannedField {
            source: name,
            ..field(name, value)
        });
    }

    let mut index = Index::new("");
    index.upsert(&all);
    let typed = |of: &str, value: Json| json!({ "type": of, "value": value });
    let expected = json!({ "amount": typed("decimal", json!("-12.5")), "count": typed("integer", json!(3)),
        "is": typed("boolean", json!(true)), "tags": typed("list", json!(["a\nb", 2])) });
    assert_eq!(index.fields_json("note/1"), expected);
    assert_eq!(
        index
            .search("b 2", None, 9)
            .pop()
            .map(|found| found.source)
            .as_deref(),
        Some("tags")
    );
}

#[test]
fn unlinked_records_are_looked_up_by_phrase_words_and_phone() {
    let mut index = index_of(&[
        (
            "contact/a",
            &[
                ("name", "Émile Roux"),
                ("postcode", "69003"),
                ("phone", "06 12 34 56 78"),
            ],
        ),
        (
            "contact/b",
            &[
                ("name", "roux, emile"),
                ("customer_number", "17"),
                ("note", "0612345678"),
            ],
        ),
        ("contact/me", &[("name", "Shop")]),
    ]);

    index.upsert(&ScannedRecord {
        is_linked: true,
        ..record(
            "contact/c",
            &[("name", "Emile Roux"), ("customer_number", "9")],
        )
    });
    for lookup in [
        Lookup::Phrase("emile roux"),
        Lookup::Words("69003 Roux"),
        Lookup::Phone("+33612345678"),
    ] {
        assert_eq!(index.find_unlinked(lookup), ["contact/a"]);
    }
    assert_eq!(
        [Lookup::Words("emi rou"), Lookup::Beginnings("emi rou")]
            .map(|one| index.find_unlinked(one).len()),
        [0, 2]
    );
}

#[test]
fn only_what_a_giver_adds_after_the_delivery_is_late() {
    let names = ["number", "total", "iban", "due"].map(|name| (name, "7"));
    let mut invoice = record("invoice/given-1", &names);
    for field in &mut invoice.fields {
        let (millis, source) = match field.name {
            "number" => (1_000, "given:Shop"),
            "total" => (3_000, "given:Shop"),
            "iban" => (900_000, "given:Shop"),
            _ => (900_000, "typed"),
        };
        field.at = Timestamp::from_millis(millis);
        field.source = source;
    }

    let mut index = Index::new("");
    index.upsert(&invoice);
    assert_eq!(
        index.fields_given_after("invoice/given-1", "number"),
        ["iban"]
    );
}

#[test]
fn one_collected_value_shows_in_its_kind_until_it_is_replaced() {
    let fields = [("date", "2026-03-01"), ("amount", "-9")];
    let mut index = index_of(&[("transaction/1", &fields)]);
    assert!(!index.has_collected("transaction"));

    let mut collected = record("transaction/2", &fields);
    collected.fields[1].source = "collected:bank.csv";
    index.upsert(&collected);
    assert!(index.has_collected("transaction"));
    assert!(!index.has_collected("document"));

    index.upsert(&record("transaction/2", &fields));
    assert!(!index.has_collected("transaction"));
}

#[test]
fn a_gift_that_is_removed_gives_its_room_back() {
    let mut index = Index::new("");
    index.upsert(&waiting(record("note/given-1", &[("text", "Chloé")])));
    assert!(index.budgets.bytes() > 0);
    index.upsert(&record("note/given-1", &[]));
    assert_eq!((index.budgets.bytes(), index.gift_counts().len()), (0, 0));
}

#[test]
fn a_little_free_room_does_not_make_a_refill_worth_it() {
    let mut index = Index::new("");
    let long = "x".repeat(1_000);
    let mut paths = Vec::new();
    while !index.is_over_budget() {
        paths.push(format!("note/given-{}", paths.len()));
        index.upsert(&waiting(record(
            &paths[paths.len() - 1],
            &[("text", &long)],
        )));
    }

    for (removed, is_worth_it) in [(10, false), (paths.len() / 2 + 10, true)] {
        paths[..removed]
            .iter()
            .for_each(|path| index.upsert(&record(path, &[])));
        assert_eq!(index.budgets.is_worth_refilling(), is_worth_it);
    }
}

#[test]
fn what_waits_for_a_yes_is_found_but_never_visited_and_takes_bounded_room() {
    let mut index = Index::new("");
    let long = "\u{1}".repeat(TEXT_MAX_BYTES * 2);
    for number in 0..5_000 {
        index.upsert(&waiting(record(
            &format!("note/given-{number}"),
            &[("a", "lamp"), ("b", &long)],
        )));
    }

    index.upsert(&record("note/own", &[("a", "chair")]));
    let mut visited = Vec::new();
    index.for_each_row("note", &mut |row| visited.push(row.id.clone()));
    assert_eq!(
        (visited, paths(&index, "lamp").len()),
        (vec!["own".to_owned()], 10)
    );
    assert_eq!(
        (index.gift_counts(), index.field_text("note/given-0", "a")),
        (vec![(GIVER, "note".to_owned(), 5_000)], None)
    );
    assert!(index.size_bytes() < 2 * budget::BudgetClass::Waiting.max_bytes()[0] as u64);
}

#[test]
fn junk_mail_takes_its_own_room_and_the_next_senders_bill_is_still_found() {
    let mut index = Index::new("");
    let long = "junk ".repeat(13_000);
    let junk = |number: usize| format!("document/{number}");
    for number in 0..500 {
        index.upsert(&record(
            &junk(number),
            &[("title", "offer"), ("text", &long), ("received_at", "2027")],
        ));
    }
    assert!(
        index.is_over_budget()
            && index.size_bytes() < 2 * budget::BudgetClass::Mail.max_bytes()[0] as u64
    );
    assert_eq!(
        index.field_text(&junk(499), "title").as_deref(),
        Some("offer")
    );

    index.upsert(&record(
        "document/bill",
        &[
            ("text", "meter"),
            ("received_at", "2027"),
            ("sender", "ondelle.fr"),
        ],
    ));
    assert_eq!(paths(&index, "meter"), ["document/bill/text"]);
    assert!(!index.budgets.is_worth_refilling());
    (0..450).for_each(|number| index.upsert(&record(&junk(number), &[])));
    assert!(index.budgets.is_worth_refilling());
}

#[test]
fn a_huge_answer_takes_bounded_room_and_its_short_values_still_count() {
    let mut index = Index::new("");
    let long = "a".repeat(250_000);
    for number in 0..300 {
        index.upsert(&record(
            &format!("note/given-{number}"),
            &[("amount", "12"), ("body", &long)],
        ));
    }
    assert!(index.size_bytes() < budget::BudgetClass::Given.max_bytes()[1] as u64);
    assert_eq!(
        index.field_text("note/given-299", "amount").as_deref(),
        Some("12")
    );
}

fn paths(index: &Index, text: &str) -> Vec<String> {
    index
        .search(text, None, 10)
        .into_iter()
        .map(|found| found.path)
        .collect()
}
