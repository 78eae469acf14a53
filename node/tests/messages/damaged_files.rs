//! Tests of importing damaged, ambiguous and hostile files: what is kept, and how the rest is
//! reported.

use std::{collections::HashSet, fs, path::PathBuf};

use allod_api::file_format::Format;
use allod_formats::import::{self, Hints, ImportError, Imported, JsonFault, LooksLike, Reason};
use allod_messages::{Lang, Message};
use allod_protocol::model::{path::Kind, value::Type};
use allod_runtime::failure::Failure;
use proptest::prelude::*;

use crate::{holds, kind, lacks, paths, value};
use Type::{Bytes, Decimal, Integer, Text};

fn skips(imported: &Imported) -> Vec<String> {
    said(imported, Lang::English)
}

fn said(imported: &Imported, lang: Lang) -> Vec<String> {
    let said = imported.skipped.iter().map(|skipped| {
        allod_messages::describe_skipped(lang, skipped.id(), &skipped.facts().into())
    });
    said.map(|(place, why)| format!("{place}: {why}")).collect()
}

fn table(text: &str) -> Imported {
    crate::read_as_written(
        text.as_bytes(),
        Hints::new("x.csv", None, Some(&kind("transaction"))),
    )
    .unwrap()
}

fn cards(text: &[u8]) -> Imported {
    import::read(text, Hints::new("x.vcf", None, None)).unwrap()
}

#[test]
fn a_record_of_an_export_with_more_fields_than_one_has_is_left_out_and_the_others_come_in() {
    let record = |id: &str, count: usize| {
        let fields =
            (0..count).map(|number| format!(r#""f{number}": {{"type": "text", "value": "x"}}"#));
        format!(
            r#"{{"record": "contact/{id}", "fields": {{{}}}}}"#,
            fields.collect::<Vec<_>>().join(",")
        )
    };
    let most = allod_protocol::model::limits::FIELDS_PER_RECORD_MAX;
    let records = [record("full", most), record("over", most + 1)].join(",");
    let export =
        format!(r#"{{"allod": 1, "exported": "2026-11-24T09:10:00Z", "records": [{records}]}}"#);
    let imported = import::read(export.as_bytes(), Hints::new("x.json", None, None)).unwrap();
    assert_eq!(paths(&imported), ["contact/full"]);
    assert!(
        matches!(imported.skipped[0].reason, Reason::TooManyFields { .. }),
        "{:?}",
        imported.skipped
    );
}

#[test]
fn bad_rows_are_named_by_their_line_and_the_others_come_in() {
    let imported = table(
        "Account of Ana\n\ndate;amount;note\n2026-01-01;-1,50;a\n2026-01-02;2\n\n2026-01-03;3;x;extra\n;;\n2026-01-04;-4;y;\n",
    );
    assert_eq!(
        skips(&imported),
        [
            "line 1: this is above the column names",
            "line 5: this has 2 cells but the header has 3; the missing ones were treated as empty",
            "line 7: this has 4 cells but the header has 3"
        ]
    );
    assert_eq!(imported.records.len(), 3);
}

#[test]
fn a_quotation_mark_that_never_closes_costs_one_row() {
    let imported =
        table("date,amount,note\n2026-01-01,1.5,\"a\n2026-01-02,2.5,b\n2026-01-03,3.5,\"c\nd\"\n");
    assert_eq!(
        skips(&imported),
        ["line 2: a quotation mark opens here and is never closed"]
    );

    let notes: Vec<_> = imported
        .records
        .iter()
        .map(|record| value(record, "note").to_string())
        .collect();
    assert_eq!(notes, ["b", "c\nd"]);
}

#[test]
fn many_such_marks_swallow_rows_but_never_in_silence() {
    let good = "2026-01-02,2.5,b\n".repeat(60);
    let imported = table(&format!(
        "date,amount,note\n{good}{}{good}",
        "2026-01-01,1.5,\"a\n".repeat(30)
    ));
    let skipped = skips(&imported);
    assert_eq!(
        skipped[19],
        "line 81: a quotation mark opens here and is never closed"
    );
    assert_eq!(
        skipped[20],
        "line 82: a quotation mark opens here and is never closed; skipped up to line 83"
    );
    assert_eq!((skipped.len(), imported.records.len()), (25, 120));
}

#[test]
fn equal_rows_are_two_records_and_other_files_give_them_the_same_ids() {
    let row = "03/04/2026;1,50;coffee\n";
    let one = table(&format!("date;amount;note\n14/04/2026;2;bus\n{row}{row}"));
    let ids = paths(&one)[1..].to_vec();
    assert_eq!(ids[1], format!("{}-2", ids[0]));
    let longer = table(&format!(
        "\u{feff}\"date\";\"amount\";\"note\"\r\n13/04/2026;2;tea\r\n{row}{row}"
    ));
    assert_eq!(paths(&longer)[1..], ids);
    assert_eq!(value(&longer.records[1], "date").to_string(), "2026-04-03");
}

#[test]
fn an_amount_that_reads_in_two_ways_is_read_as_the_other_columns_say_or_not_at_all() {
    let agreed = table("date;amount;balance\n2026-01-01;1,52;1.234\n");
    holds(
        &agreed.records[0],
        &[("amount", Decimal, "1.52"), ("balance", Decimal, "1234")],
    );
    let contradicted = table("date;net;fee;balance\n2026-01-01;1,52;2.53;1.234\n");
    holds(
        &contradicted.records[0],
        &[("fee", Decimal, "2.53"), ("balance", Text, "1.234")],
    );
}

#[test]
fn a_table_of_contacts_is_named_like_their_cards() {
    let text = b"First Name,Last Name,E-mail 1 - Value,Shoe Size\nAna,Silva,a@x.y,38\nAna,Silva,b@x.y,39\nAna,Silva,a@x.y,38\n";
    let imported =
        import::read(text, Hints::new("google.csv", None, Some(&kind("contact")))).unwrap();
    assert_eq!(
        paths(&imported),
        ["contact/ana-silva", "contact/ana-silva-2"]
    );

    holds(
        &imported.records[0],
        &[("email", Text, "a@x.y"), ("shoe_size", Text, "38")],
    );
    assert_eq!(
        skips(&imported),
        ["line 4: this is the same as an earlier row"]
    );
}

#[test]
fn a_first_line_of_values_is_no_header() {
    let refused = import::read(
        b"2026-01-01;1,50\n2026-01-02;2,50\n",
        Hints::new("x.csv", None, Some(&kind("stamp"))),
    );
    assert_eq!(
        refused,
        Err(ImportError::NoHeader {
            line: 1,
            cell: "2026-01-01".into()
        })
    );
}

#[test]
fn cards_that_are_broken_are_named_by_their_line() {
    let imported = cards(b"BEGIN:VCARD\nFN:Ana\nnonsense\nEND:VCARD\nBEGIN:VCARD\nFN:Cut\nBEGIN:VCARD\nFN:Bo\nEND:VCARD\nBEGIN:VCARD\nFN:End");
    assert_eq!(paths(&imported), ["contact/ana", "contact/bo"]);
    assert_eq!(
        skips(&imported),
        [
            "line 3: this has no colon, so it isn’t a property",
            "line 5: the card that starts here is cut off: it has no END:VCARD",
            "line 10: the card that starts here is cut off: it has no END:VCARD"
        ]
    );
}

#[test]
fn a_birthday_with_an_hour_keeps_it() {
    for (written, field, value_type, read) in [
        ("19771109T000000Z", "birthday", Type::Date, "1977-11-09"),
        ("19771109T093000", "birthday_text", Text, "19771109T093000"),
    ] {
        let imported =
            cards(format!("BEGIN:VCARD\nFN:Ana\nBDAY:{written}\nEND:VCARD\n").as_bytes());
        holds(&imported.records[0], &[(field, value_type, read)]);
    }
}

#[test]
fn a_photo_is_kept_unless_it_is_too_large() {
    let card = |bytes: usize| {
        let digits = data_encoding::BASE64.encode(&vec![0xA5; bytes]);
        cards(
            format!(
                "BEGIN:VCARD\nVERSION:3.0\nFN:Ana\nPHOTO;ENCODING=b;TYPE=JPEG:{digits}\nEND:VCARD\n"
            )
            .as_bytes(),
        )
    };
    let small = card(200_000);
    let large = card(300_000);

    holds(
        &small.records[0],
        &[
            ("photo", Bytes, "(200000 bytes)"),
            ("photo.media_type", Text, "image/jpeg"),
        ],
    );
    assert!(lacks(&large.records[0], "photo") && lacks(&large.records[0], "photo.media_type"));
    assert_eq!(
        skips(&large),
        ["line 4: \"PHOTO\" is over the limit for a value (256 KiB, 1,024 items)"]
    );
}

#[test]
fn encodings_of_whole_files() {
    let text = "BEGIN:VCARD\r\nVERSION:3.0\r\nFN:Zoé\r\nEND:VCARD\r\n";
    let utf_16: Vec<u8> = [0xFEFF]
        .into_iter()
        .chain(text.encode_utf16())
        .flat_map(u16::to_le_bytes)
        .collect();
    for bytes in [
        text.as_bytes().to_vec(),
        [b"\xEF\xBB\xBF", text.as_bytes()].concat(),
        utf_16,
        text.replace("\r\n", "\r").into(),
    ] {
        let imported = cards(&bytes);
        assert_eq!(
            (paths(&imported), imported.skipped),
            (vec!["contact/zoé".to_owned()], vec![])
        );
    }

    let latin_1 = cards(
        b"BEGIN:VCARD\r\nVERSION:2.1\r\nN;CHARSET=ISO-8859-1:M\xFCller;J\xF6rg\r\nEND:VCARD\r\n",
    );
    assert_eq!(paths(&latin_1), ["contact/jörg-müller"]);
}

#[test]
fn properties_that_clash_with_our_names_are_kept_beside_them() {
    let card = b"BEGIN:VCARD\nFN:Ana\nNAME:list\nID:7\nEMAIL:a\nEMAIL_2:x\nEMAIL:b\nPHOTO_URL:u\nPHOTO:http://p\nX-A:1\nX-A_2:2\nX-A:3\nEND:VCARD\n";
    holds(
        &cards(card).records[0],
        &[
            ("name", Text, "Ana"),
            ("vcard-name", Text, "list"),
            ("vcard-id", Text, "7"),
            ("email_2", Text, "b"),
            ("vcard-email_2", Text, "x"),
            ("photo_url", Text, "u"),
            ("photo_url_2", Text, "http://p"),
            ("x-a_2", Text, "2"),
            ("x-a_3", Text, "3"),
        ],
    );
}

#[test]
fn json_keeps_every_digit() {
    let text = br#"{"big":123456789012345678901234567890,"exact":0.1000000000000000055511151231257827,"huge":1e400,"none":null,"mixed":[1,[2]]}
{"big":1}"#;
    let imported = import::read(text, Hints::new("x.ndjson", None, Some(&kind("stamp")))).unwrap();
    assert_eq!(imported.records.len(), 2, "one object a line");

    holds(
        &imported.records[0],
        &[
            ("big", Integer, "123456789012345678901234567890"),
            ("exact", Decimal, "0.1000000000000000055511151231257827"),
            ("huge", Text, "1e+400"),
            ("mixed", Text, "[1,[2]]"),
        ],
    );
    assert!(lacks(&imported.records[0], "none"));
}

#[test]
fn a_postcode_that_json_has_as_a_number_is_a_text() {
    let text = br#"[{"name": "Ana", "postcode": 75011}]"#;
    let imported = import::read(text, Hints::new("x.json", None, Some(&kind("contact")))).unwrap();
    holds(&imported.records[0], &[("postcode", Text, "75011")]);
}

#[test]
fn what_holds_no_record_is_an_error_that_says_why() {
    let refused = |bytes: &[u8], name: &str, format| {
        import::read(bytes, Hints::new(name, format, Some(&kind("stamp")))).unwrap_err()
    };
    assert_eq!(
        refused(b"Dear Ana,\nhello.\n", "x.txt", None),
        ImportError::UnknownFormat {
            looks_like: LooksLike::PlainText
        }
    );
    assert_eq!(
        refused(b"GIF89a", "x.vcf", None),
        ImportError::UnknownFormat {
            looks_like: LooksLike::Picture
        }
    );

    for (bytes, format, looks) in [
        (&b"hello"[..], Format::VCard, LooksLike::NoCards),
        (b"BEGIN:VCARD\nFN:x", Format::VCard, LooksLike::CutCards),
        (b"a;b\n", Format::Csv, LooksLike::NoRows),
        (b"[]", Format::Json, LooksLike::NoObjects),
        (b"[1,2]", Format::Json, LooksLike::NoObjects),
        (b"5", Format::Json, LooksLike::NoObjects),
        (b"", Format::Csv, LooksLike::Empty),
        (
            br#"{"allod":1,"records":[]}"#,
            Format::Json,
            LooksLike::NoRecords,
        ),
    ] {
        let ImportError::NothingFound { looks_like, .. } = refused(bytes, "", Some(format)) else {
            panic!("{looks:?}: {bytes:?}")
        };
        assert_eq!(looks_like, looks);
    }
    assert!(matches!(
        refused(b"[{\"a\":1},{\"b\":", "x.json", None),
        ImportError::Broken {
            line: 1,
            fault: JsonFault::Cut,
            ..
        }
    ));
    assert!(matches!(
        refused(br#"{"allod":2,"records":[]}"#, "", None),
        ImportError::NewerExport { .. }
    ));

    let table = import::read(b"a;b\n1;2\n", Hints::new("x.csv", None, None));
    assert_eq!(
        table,
        Err(ImportError::NeedsKind {
            format: Format::Csv
        })
    );

    let json = import::read(b"{\"a\":1}", Hints::new("x.json", None, None));
    assert_eq!(
        json,
        Err(ImportError::NeedsKind {
            format: Format::Json
        })
    );
}

#[test]
fn broken_json_is_told_by_what_is_wrong_where() {
    for (text, at_line, as_told) in [
        ("[{\"a\":1},\n{\"b\":x}]", 2, JsonFault::Value),
        ("[{\"a\":1} {\"b\":2}]", 1, JsonFault::Separator),
        ("[{\"a\":1},]", 1, JsonFault::TrailingComma),
        ("[{a:1}]", 1, JsonFault::Name),
        ("[{\"a\":01}]", 1, JsonFault::Number),
        ("[{\"a\":\"\\q\"}]", 1, JsonFault::Text),
        ("{\"a\":1}}", 1, JsonFault::Value),
        ("{\"allod\":1,\n\"records\":7}", 2, JsonFault::Records),
    ] {
        let refused = import::read(
            text.as_bytes(),
            Hints::new("x.json", Some(Format::Json), Some(&kind("stamp"))),
        );
        let Err(ImportError::Broken { line, fault, .. }) = refused else {
            panic!("{text}: {refused:?}")
        };
        assert_eq!((line, fault), (at_line, as_told), "{text}");
    }

    let deep = format!("{}{}", "[".repeat(300), "]".repeat(300));
    let refused = import::read(
        deep.as_bytes(),
        Hints::new("x.json", None, Some(&kind("stamp"))),
    );
    assert!(
        matches!(
            refused,
            Err(ImportError::Broken {
                fault: JsonFault::TooDeep,
                ..
            })
        ),
        "{refused:?}"
    );
}

#[test]
fn what_went_wrong_is_said_in_the_language_of_the_reader() {
    let two_lines = |bytes: &[u8], name: &str| {
        let failure = Failure::from(
            import::read(bytes, Hints::new(name, None, Some(&kind("transaction")))).unwrap_err(),
        );
        assert!(failure.id.starts_with("node-import-"));
        [Lang::English, Lang::French].map(|lang| {
            crate::messages(lang).two_lines(Message::new(failure.id, failure.facts.clone().into()))
        })
    };
    let [english, french] = two_lines(b"Dear Ana,\nhello.\n", "x.txt");
    assert_eq!(english.0, "This is plain text, which Allod can’t read.");
    assert_eq!(
        english.1,
        "allod import FILE --format vcard|csv|json, if it is one of these"
    );
    assert_eq!(
        french.0,
        "Le fichier semble être du texte simple. Allod ne sait pas le lire."
    );
    assert_eq!(
        french.1,
        "allod import FICHIER --format vcard|csv|json, si c’en est un"
    );
    let [english, _] = two_lines(b"<CrossIndustryInvoice><ExchangedDocument>", "bill.xml");
    assert_eq!(
        english.0,
        "No records were found in a file with no complete invoice and total."
    );

    let [english, french] = two_lines(b"date;amount;note\nTotal;1,50;\n", "x.csv");
    let skipped = "line 2: this is a total";
    assert_eq!(
        english.0,
        format!("No records can be imported from this file; {skipped}.")
    );
    assert_eq!(
        french.0,
        "Aucune fiche de ce fichier ne peut être importée\u{202f}; \
         ligne 2\u{a0}: est un total."
    );
    let [english, french] = two_lines(b"[]", "x.json");
    assert_eq!(
        english.0,
        "No records were found in JSON with no object that contains a value."
    );
    assert_eq!(
        french.0,
        "Aucune fiche n’a été trouvée dans du JSON sans un seul objet qui contienne une valeur."
    );
}

#[test]
fn a_refusal_names_the_file_and_advises_what_works_for_it() {
    const UNPACK: &str = "unpack it first, and import what was in it";
    const SAVE: &str = "open it in a spreadsheet program, and save it as .xlsx or CSV";
    let tar = [&b"notes.vcf"[..], &[0; 248], b"ustar\0"].concat();

    for (bytes, what, advice) in [
        (&b"\x1f\x8b\x08\0"[..], "a gzip archive", UNPACK),
        (&tar[..], "a tar archive", UNPACK),
        (b"7z\xbc\xaf\x27\x1c\0", "a 7z archive", UNPACK),
        (b"Rar!\x1a\x07\x01\0", "a RAR archive", UNPACK),
        (b"BZh91AY&SY\x01", "a file compressed with bzip2", UNPACK),
        (
            b"<html><TABLE>\n<TR><TD>1,20</TD></TR>\n",
            "a table in HTML",
            SAVE,
        ),
        (
            b"<Workbook xmlns='urn:schemas-microsoft-com:office:spreadsheet'>",
            "a table in HTML or XML",
            SAVE,
        ),
        (b"<html><p>Hello</p>", "XML or HTML", "get it as CSV or PDF"),
        (
            b"{\\rtf1 Hello}",
            "an old office document",
            "open it, and save it",
        ),
        (
            b"SQLite format 3\0",
            "an SQLite database",
            "export its tables",
        ),
        (
            b"\x00\x01\x02\x03\x00",
            "binary data",
            "get the data in a format",
        ),
        (b"", "an empty file", "download or export it again"),
    ] {
        let refused = import::read(bytes, Hints::new("bank.xls", None, None));
        let failure = Failure::from(refused.unwrap_err());
        let [english, french] = [Lang::English, Lang::French].map(|lang| {
            crate::messages(lang).two_lines(Message::new(failure.id, failure.facts.clone().into()))
        });
        assert!(english.0.contains(what), "{english:?}");
        assert!(english.1.starts_with(advice), "{english:?}");
        assert!(!french.1.contains("--format"), "{french:?}");
    }
}

#[test]
fn what_would_fill_the_memory_is_refused() {
    let read = |text: &str, name: &str| {
        import::read(
            text.as_bytes(),
            Hints::new(name, None, Some(&kind("stamp"))),
        )
    };
    let endless = format!("{{\"a\":[{}1]}}", "1,".repeat(5 << 20));
    assert_eq!(
        read(&endless, "x.json"),
        Err(ImportError::ItemTooLarge { item: 1 })
    );
    let many = format!("[{{\"a\":1}},{endless}]");
    assert_eq!(
        read(&many, "x.json"),
        Err(ImportError::ItemTooLarge { item: 2 })
    );
    let wide = format!(
        "{}\n{}\n",
        vec!["a"; 5000].join(","),
        vec!["b"; 5000].join(",")
    );
    assert_eq!(
        read(&wide, "x.csv"),
        Err(ImportError::TooManyColumns { columns: 5000 })
    );
    let rows = format!("a,b\n{}", "1,2\n".repeat(1_000_001));
    assert_eq!(read(&rows, "x.csv"), Err(ImportError::TooManyRecords));
    let bytes = 256 * 1024 * 1024 + 1;
    assert_eq!(
        import::read(&vec![b' '; bytes], Hints::new("", None, None)),
        Err(ImportError::TooLarge { bytes })
    );

    let lines = "X:1\n".repeat(5000);
    let long = format!("CATEGORIES:{}", "a,".repeat(1 << 20));
    let imported = cards(
        format!("BEGIN:VCARD\nFN:a\n{lines}END:VCARD\nBEGIN:VCARD\nFN:b\n{long}\nEND:VCARD\n")
            .as_bytes(),
    );
    assert_eq!(paths(&imported), ["contact/b"]);
    assert_eq!(
        skips(&imported),
        [
            "line 1: the card that starts here has more than 4,096 properties",
            "line 5006: the property is 2,097,163 bytes; the limit is 1,048,576"
        ]
    );
    let short = read(
        &format!("a,b\n{}{}", "1,2\n".repeat(60), "1234567\n".repeat(10_003)),
        "x.csv",
    )
    .unwrap();
    assert_eq!(short.skipped.len(), 10_001);
    assert_eq!(short.skipped[10_000].reason, Reason::More { count: 3 });
    assert_eq!(
        skips(&short)[10_000],
        "further on: 3 more were left out for similar reasons"
    );
}

#[test]
fn a_damaged_export_gives_what_can_be_read() {
    let text = br#"{"allod":1,"records":[
        {"record":"contact/me","fields":{"city":{"type":"text","value":"Paris"},"age":{"type":"number","value":1},"Bad":{"type":"text","value":"x"},"id":{"type":"text","value":"x"}}},
        {"record":"nonsense","fields":{}}, 7]}"#;
    let imported = import::read(text, Hints::new("x.json", None, None)).unwrap();
    assert_eq!(
        (imported.format, paths(&imported)),
        (Format::Allod, vec!["contact/me".to_owned()])
    );
    assert_eq!(imported.records[0].fields.len(), 1);
    assert_eq!(
        skips(&imported),
        [
            "record 1, age: \"number\" isn’t a type",
            "record 1, Bad: \"Bad\" can’t be a name: start with a to z, then use a to z, 0 to 9, _ . -, up to 64 characters",
            "record 1, id: the name \"id\" is reserved",
            "record 2: this has no \"record\" in the form kind/id, or no \"fields\"",
            "record 3: this has no \"record\" in the form kind/id, or no \"fields\""
        ]
    );
    assert_eq!(
        said(&imported, Lang::French)[0],
        "fiche 1, age: «\u{a0}number\u{a0}» n’est pas un type"
    );
}

#[test]
fn of_an_export_only_the_kind_that_is_asked_for_comes_in() {
    let text = br#"{"allod":1,"records":[
        {"record":"contact/me","fields":{"city":{"type":"text","value":"Paris"}}},
        {"record":"transaction/7","fields":{"amount":{"type":"text","value":"42"}}}]}"#;
    let imported = import::read(text, Hints::new("x.json", None, Some(&kind("contact")))).unwrap();
    assert_eq!(paths(&imported), ["contact/me"]);
    assert_eq!(
        skips(&imported),
        ["record 2: its kind is transaction, but you only asked for contact"]
    );
}

#[test]
fn the_export_that_is_described_can_be_read() {
    let page = include_str!("../../../docs/EXPORT.md");
    let example = page
        .split("```json\n")
        .nth(1)
        .unwrap()
        .split("```")
        .next()
        .unwrap();
    let imported = import::read(example.as_bytes(), Hints::new("", None, None)).unwrap();
    assert_eq!((imported.format, skips(&imported)), (Format::Allod, vec![]));
    holds(&imported.records[0], &[("city", Text, "Paris")]);
}

fn samples() -> Vec<Vec<u8>> {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../tests/samples");
    let files = ["vcard", "csv", "json"]
        .into_iter()
        .flat_map(|format| fs::read_dir(folder.join(format)).unwrap());
    let mut paths: Vec<_> = files.map(|file| file.unwrap().path()).collect();
    paths.sort();
    paths.iter().map(|path| fs::read(path).unwrap()).collect()
}

/// Checks that any bytes cause no panic, give the same result twice, and yield only valid records.
fn sound(bytes: &[u8], format: Option<Format>) -> Result<(), TestCaseError> {
    ["contact", "transaction"]
        .iter()
        .try_for_each(|word| sound_as(&kind(word), bytes, format))
}

fn sound_as(kind: &Kind, bytes: &[u8], format: Option<Format>) -> Result<(), TestCaseError> {
    let imported = import::read(bytes, Hints::new("", format, Some(kind)));
    prop_assert_eq!(
        &imported,
        &import::read(bytes, Hints::new("", format, Some(kind)))
    );

    let Ok(imported) = imported else {
        return Ok(());
    };
    prop_assert!(!imported.records.is_empty());

    let mut seen = HashSet::new();
    for record in &imported.records {
        prop_assert!(
            imported.format == Format::Allod || seen.insert(record.record.clone()),
            "{} twice",
            record.record
        );

        let names: HashSet<_> = record
            .fields
            .iter()
            .map(|(name, _)| name.as_str())
            .collect();
        prop_assert_eq!(names.len(), record.fields.len(), "a field twice");
        prop_assert!(!names.contains("id"));

        for (_, value) in &record.fields {
            prop_assert!(value.clone().validated().is_ok());
        }
    }
    Ok(())
}

fn formats() -> impl Strategy<Value = Option<Format>> {
    proptest::option::of(proptest::sample::select(Format::ALL.to_vec()))
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(512))]

    #[test]
    fn arbitrary_bytes_never_make_it_stumble(bytes in proptest::collection::vec(any::<u8>(), 0..400),
        format in formats()) {
        sound(&bytes, format)?;
    }

    #[test]
    fn arbitrary_text_of_each_shape_never_makes_it_stumble(
        cells in "([a-z0-9\",;\t|.\r\n é-]{0,12}[,;\n]){0,30}",
        card in "([A-Z]{1,4}[.;:=,]{1,2}[a-z0-9=\\\\\",;:\r\n é]{0,16}\n){0,20}",
        json in "[{}\\[\\]\":,0-9a-e.+-]{0,60}",
    ) {
        sound(cells.as_bytes(), Some(Format::Csv))?;
        sound(format!("BEGIN:VCARD\nVERSION:2.1\n{card}\nEND:VCARD\n").as_bytes(), None)?;
        sound(format!("BEGIN:VCARD\nVERSION:4.0\n{card}\nEND:VCARD\n").as_bytes(), None)?;
        sound(json.as_bytes(), Some(Format::Json))?;
    }

    #[test]
    fn damaged_samples_never_make_it_stumble(
        which in any::<prop::sample::Index>(),
        damage in proptest::collection::vec((any::<prop::sample::Index>(), any::<u8>(), 0u8..4), 1..8),
    ) {
        let mut bytes = which.get(&samples()).clone();
        for (at, byte, how) in damage {
            let at = at.index(bytes.len() + 1);
            match how {
                0 => bytes.insert(at, byte),
                1 if at < bytes.len() => bytes[at] = byte,
                2 => bytes.truncate(at.max(20)),
                _ => {
                    bytes.drain(at.saturating_sub(usize::from(byte)).max(10).min(at)..at);
                }
            }
        }
        sound(&bytes, None)?;
    }
}
