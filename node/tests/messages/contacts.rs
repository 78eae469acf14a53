//! Tests that realistic contacts and JSON keep their identities in any order, and that no value is
//! lost or invented.

use allod_formats::import::{self, Hints, ImportItem, Imported};
use allod_protocol::model::{
    path::Kind,
    value::{Type, Value},
};

use crate::{holds, paths};
use Type::{Date, Text};

fn cards(bytes: &[u8]) -> Imported {
    import::read(bytes, Hints::new("x.vcf", None, None)).unwrap()
}

fn items(text: &str, kind: &str) -> Imported {
    import::read(
        text.as_bytes(),
        Hints::new("x.json", None, Some(&Kind::parse(kind).unwrap())),
    )
    .unwrap()
}

fn card(body: &str) -> String {
    format!(
        "BEGIN:VCARD\r\nVERSION:3.0\r\n{}\r\nEND:VCARD\r\n",
        body.replace('\n', "\r\n")
    )
}

fn found<'r>(record: &'r ImportItem, field: &str) -> Option<&'r Value> {
    record
        .fields
        .iter()
        .find(|(name, _)| name.as_str() == field)
        .map(|(_, value)| value)
}

fn skips(imported: &Imported) -> Vec<String> {
    let said = imported.skipped.iter().map(|skipped| {
        allod_messages::describe_skipped(
            allod_messages::Lang::English,
            skipped.id(),
            &skipped.facts().into(),
        )
    });
    said.map(|(place, why)| format!("{place}: {why}")).collect()
}

/// Which id goes with which number.
fn numbers(imported: &Imported) -> Vec<(String, String)> {
    let number = |record: &ImportItem| {
        (
            record.record.to_string(),
            found(record, "phone").unwrap().to_string(),
        )
    };
    let mut numbers: Vec<_> = imported.records.iter().map(number).collect();
    numbers.sort();
    numbers
}

#[test]
fn namesakes_keep_their_ids_in_any_order() {
    for ways in [
        ["UID:a-1", "UID:b-2", "UID:c-3"],
        ["EMAIL:a@x.y", "EMAIL:b@x.y", "EMAIL:c@x.y"],
        ["NOTE:a", "NOTE:b", "NOTE:c"],
    ] {
        let one = |at: usize| card(&format!("FN:Jan Novak\nTEL:{at}00\n{}", ways[at]));
        let first = cards((one(0) + &one(1) + &one(2)).as_bytes());
        assert_eq!(first.records.len(), 3);
        for order in [[0, 2, 1], [1, 0, 2], [2, 1, 0]] {
            let other = cards(order.map(one).concat().as_bytes());
            assert_eq!(numbers(&other), numbers(&first), "{order:?}");
        }
    }
}

#[test]
fn a_card_is_known_by_its_uid_and_by_what_stands_beside_the_name() {
    let identity = |body: &str| cards(card(body).as_bytes()).records.remove(0).identity;
    let uid = identity(
        "UID:urn:uuid:C81F0A37-5E92-4D6B-8A44-19B3D7E0F2A5\nFN:Mira Olsen\nEMAIL:Mira@x.y\nTEL:+47 22 11 11 11",
    );
    assert_eq!(
        uid.source_id.as_deref(),
        Some("uid:c81f0a37-5e92-4d6b-8a44-19b3d7e0f2a5")
    );

    let written_otherwise =
        identity("N:Olsen;Mira;;;\nTEL:tel:22111111;ext=2\nTEL:112\nEMAIL:mira@x.y");
    assert_eq!(written_otherwise.source_id, None);
    assert!(
        uid.natural_keys
            .iter()
            .all(|likely| written_otherwise.natural_keys.contains(likely)),
        "{uid:?} {written_otherwise:?}"
    );

    // The same name alone does not identify a person.
    let ana = identity("FN:Ana\nNOTE:a");
    let other = identity("FN:Ana\nNOTE:b");
    assert!(
        ana.natural_keys.len() == 1 && ana.natural_keys != other.natural_keys,
        "{ana:?} {other:?}"
    );
}

#[test]
fn an_identifier_that_all_cards_have_identifies_nobody() {
    let imported = cards(
        (card("UID:0\nFN:Ana\nTEL:1")
            + &card("UID:0\nFN:Bo\nTEL:2")
            + &card("UID:7\nFN:Cy\nTEL:3"))
            .as_bytes(),
    );
    let given: Vec<_> = imported
        .records
        .iter()
        .map(|record| record.identity.source_id.as_deref())
        .collect();
    assert_eq!(given, [None, None, Some("uid:7")]);
}

#[test]
fn somebody_called_me_is_not_the_owner() {
    for text in [
        card("FN:Me\nTEL:0000"),
        card("FN: ME \nTEL:0000"),
        card("N:me\nTEL:0000"),
    ] {
        assert_eq!(paths(&cards(text.as_bytes())), ["contact/me-2"], "{text}");
    }
    assert_eq!(
        paths(&items(r#"[{"name":"Me","phone":"0000"}]"#, "contact")),
        ["contact/me-2"]
    );
}

#[test]
fn a_day_without_a_year_has_none() {
    for (written, text) in [
        ("BDAY;X-APPLE-OMIT-YEAR=1604:1604-02-29", "--02-29"),
        (
            "BDAY;VALUE=date;X-APPLE-OMIT-YEAR=1604;TYPE=pref:16040229",
            "--0229",
        ),
        ("BDAY:--0203", "--0203"),
    ] {
        let imported = cards(card(&format!("FN:Ida\n{written}")).as_bytes());
        holds(&imported.records[0], &[("birthday_text", Text, text)]);
        assert_eq!(found(&imported.records[0], "birthday"), None);
    }

    let with_year = cards(card("FN:Ida\nBDAY;X-APPLE-OMIT-YEAR=1604:1984-02-29").as_bytes());
    holds(&with_year.records[0], &[("birthday", Date, "1984-02-29")]);
}

#[test]
fn folds_are_undone_before_letters_are_read() {
    let folded =
        b"BEGIN:VCARD\r\nVERSION:3.0\r\nFN:Ada\r\nNOTE:Gr\xC3\r\n \xBC\xC3\x9Fe\r\nEND:VCARD\r\n";
    holds(&cards(folded).records[0], &[("note", Text, "Grüße")]);
    let soft = "BEGIN:VCARD\r\nVERSION:2.1\r\nN;quoted-printable:=D0=9B=D1=83=D0=\r\n =B3=D0=B0;=D0=92=\r\n =D0=B5\r\nEND:VCARD\r\n";
    let imported = cards(soft.as_bytes());
    assert_eq!(paths(&imported), ["contact/ве-луга"]);
}

#[test]
fn a_soft_break_at_the_end_does_not_swallow_the_end_of_the_card() {
    let imported =
        cards(b"BEGIN:VCARD\nFN:Ada\nNOTE;QUOTED-PRINTABLE:a=0D=0A=\nEND:VCARD\nBEGIN:VCARD\nFN:Bo\nEND:VCARD\n");
    assert_eq!(
        (paths(&imported), imported.skipped.len()),
        (vec!["contact/ada".to_owned(), "contact/bo".to_owned()], 0)
    );
}

#[test]
fn a_label_belongs_to_its_number() {
    let body = "FN:Ana\nitem1.TEL;type=pref:1\nitem1.X-ABLabel:Boat\nTEL;TYPE=WORK,VOICE;type=FAX:2\nTEL:3\n\
                item2.X-ABDATE:1975-03-01\nitem2.X-ABLabel:_$!<Anniversary>!$_\nX-ABLabel:alone";
    let imported = cards(card(body).as_bytes());
    holds(
        &imported.records[0],
        &[
            ("phone.label", Text, "pref, Boat"),
            ("phone_2.label", Text, "work, fax"),
            ("x-abdate.label", Text, "Anniversary"),
            ("x-ablabel", Text, "alone"),
        ],
    );
    assert_eq!(
        imported.records[0].fields.len(),
        10,
        "{:?}",
        imported.records[0].fields
    );
}

#[test]
fn what_stands_twice_in_an_object_is_kept_twice() {
    let text = r#"[{"name":"Ida","phone":"111","phone":"222","phone":"111","a":{"b":1,"b":2}},{"name":"Ole","phone":"333"}]"#;
    let imported = items(text, "contact");
    holds(
        &imported.records[0],
        &[
            ("phone", Text, "111"),
            ("phone_2", Text, "222"),
            ("a.b_2", Type::Integer, "2"),
        ],
    );
    assert_eq!(found(&imported.records[0], "phone_3"), None);
}

#[test]
fn an_object_that_holds_the_list_is_no_record() {
    for (text, kind, expected) in [
        (
            r#"{"encrypted":false,"folders":[],"items":[{"id":"a1","name":"Library"},{"id":"b2","name":"Railway"}]}"#,
            "login",
            2,
        ),
        (
            r#"{"data":{"total":2,"items":[{"x":1},{"x":2}]}}"#,
            "stamp",
            2,
        ),
        (
            r#"{"vaults":{"p":{"name":"Own","items":[{"x":1}]},"w":{"name":"Work","items":[{"x":2},{"x":3}]}}}"#,
            "login",
            3,
        ),
        (
            r#"{"id":7,"name":"Export","transactions":[{"date":"2026-01-02","amount":-1},{"date":"2026-01-03","amount":-2}]}"#,
            "transaction",
            2,
        ),
        (
            r#"{"id":7,"name":"Chat","messages":[{"id":1,"text":"a"},{"id":2,"text":"b"}]}"#,
            "message",
            2,
        ),
        // These objects are records themselves, although they hold lists.
        (
            r#"{"name":"Ana","phones":[{"type":"home","number":"1"},{"type":"work","number":"2"}]}"#,
            "contact",
            1,
        ),
        (
            r#"{"data":{"name":"Ana","phones":[{"type":"home","number":"1"}]}}"#,
            "contact",
            1,
        ),
        (
            r#"[{"repo":{"id":1},"labels":[{"name":"a"},{"name":"b"}]}]"#,
            "stamp",
            1,
        ),
        (
            r#"{"id":7,"total":3,"lines":[{"what":"a"},{"what":"b"}]}"#,
            "invoice",
            1,
        ),
    ] {
        let imported = items(text, kind);
        assert_eq!(
            (imported.records.len(), skips(&imported)),
            (expected, vec![]),
            "{text}"
        );
    }
}

#[test]
fn a_second_list_is_named() {
    let text = r#"{"folders":[{"id":"f","name":"Trips"}],"items":[{"id":"a1","name":"Library","login":{"username":"ann"}}]}"#;
    let imported = items(text, "login");
    assert_eq!(paths(&imported), ["login/library"]);
    assert_eq!(
        skips(&imported),
        [
            r#"the list "folders": this has 1 item of a different type from "items", whose items were read"#
        ]
    );
}

#[test]
fn a_list_may_be_larger_than_a_record() {
    let note = "x".repeat(100_000);
    let vault: Vec<_> = (0..100)
        .map(|number| format!(r#"{{"id":"{number}","name":"n{number}","note":"{note}"}}"#))
        .collect();
    let imported = items(
        &format!(
            r#"{{"id":"v","name":"vault","logins":[{}]}}"#,
            vault.join(",")
        ),
        "login",
    );
    assert_eq!((imported.records.len(), imported.skipped.len()), (100, 0));
}

#[test]
fn an_item_is_known_by_its_identifier_if_that_is_plainly_one() {
    let identity = |text: &str| items(text, "login").records.remove(0).identity;
    let long = identity(r#"{"id":2048123456789012300,"id_str":"2048123456789012305","name":"a"}"#);
    assert_eq!(long.source_id.as_deref(), Some("uid:2048123456789012305"));

    // Another service counts from 1 too.
    let short = identity(r#"{"id":1,"name":"Library"}"#);
    let other = identity(r#"{"id":1,"name":"Railway"}"#);
    assert!(
        short.source_id.is_none() && short.natural_keys != other.natural_keys,
        "{short:?} {other:?}"
    );
    assert_eq!(
        short,
        identity(r#"{"name":"Library","id":1,"password":"new"}"#)
    );

    let text = r#"[{"x":1},{"x":1},{"x":2}]"#;
    let mut likely: Vec<_> = items(text, "stamp")
        .records
        .into_iter()
        .flat_map(|item| item.identity.natural_keys)
        .collect();
    likely.dedup();
    assert_eq!(likely.len(), 3, "equal items are several");
}

#[test]
fn the_order_of_members_changes_no_value() {
    let read = |text: &str| {
        let mut fields = items(text, "thing").records.remove(0).fields;
        fields.sort_by(|one, other| one.0.cmp(&other.0));
        fields
    };
    assert_eq!(
        read(r#"[{"имя": "Вера", "город": "Тверь", "tags": [{"a": 1, "b": 2}]}]"#),
        read(r#"[{"город": "Тверь", "имя": "Вера", "tags": [{"b": 2, "a": 1}]}]"#)
    );
}
