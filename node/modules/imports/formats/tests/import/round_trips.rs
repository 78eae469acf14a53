//! Tests that what is exported comes back whole.

use allod_api::{export_layout::RECORDS_MEMBER, field_to_json, file_format::Format};
use allod_export::records::{ExportFormat, ExportWriter};
use allod_formats::import;
use allod_protocol::model::{
    path::{FieldName, RecordPath},
    value::{Date, Decimal, Moment, Scalar, Type, Value},
};
use serde_json::{Value as Json, json};
use strum::IntoEnumIterator;

fn moment(text: &str) -> Moment {
    Moment::parse(text).unwrap()
}

/// One value of each type, with the cases that other formats lose.
fn values() -> Vec<Value> {
    let scalars = vec![
        Scalar::Text("line\nÉ \"quoted\"".into()),
        Scalar::Integer(i128::MIN),
        Scalar::Decimal(Decimal::parse("-0.00000000000000000001").unwrap()),
        Scalar::Boolean(false),
        Scalar::Date(Date::new(2024, 2, 29).unwrap()),
        Scalar::Instant(moment("2026-11-24T05:45:00.123456Z")),
        Scalar::Bytes(vec![0, 255, 10]),
    ];

    let pairs = scalars
        .iter()
        .cloned()
        .enumerate()
        .map(|(index, scalar)| (format!("k{index}"), scalar))
        .collect();
    let mut values: Vec<_> = scalars.iter().cloned().map(Value::Scalar).collect();
    values.extend([
        Value::List(scalars),
        Value::Map(pairs),
        Value::List(vec![]),
        Value::Map(vec![]),
    ]);
    values
}

fn records() -> Vec<(RecordPath, Vec<(FieldName, Value)>)> {
    let named =
        |(index, value): (usize, Value)| (FieldName::parse(&format!("f{index}")).unwrap(), value);
    vec![
        (
            "contact/zoé-2".parse().unwrap(),
            values().into_iter().enumerate().map(named).collect(),
        ),
        (
            "stamp/a%20b".parse().unwrap(),
            vec![named((0, Value::text("Paris")))],
        ),
    ]
}

fn written(records: &[(RecordPath, Vec<(FieldName, Value)>)]) -> Vec<u8> {
    written_as(ExportFormat::Json, records)
}

fn written_as(format: ExportFormat, records: &[(RecordPath, Vec<(FieldName, Value)>)]) -> Vec<u8> {
    let mut document = ExportWriter::begin(Vec::new(), format, "2026-11-24T06:00:00Z").unwrap();
    for (record, fields) in records {
        let fields: allod_text::json::Members = fields
            .iter()
            .map(|(name, value)| {
                (
                    name.to_string(),
                    field_to_json(value, 3, "2026-11-01T10:00:00Z", "typed"),
                )
            })
            .collect();
        document
            .add(&json!({ "record": record.to_string(), "fields": fields }))
            .unwrap();
    }
    document.finish().unwrap().0
}

#[test]
fn every_type_comes_back_as_it_went() {
    let types: Vec<_> = values().iter().map(Value::value_type).collect();
    assert!(
        Type::iter().all(|value_type| types.contains(&value_type)),
        "a type is missing from this test"
    );

    let imported = import::read(
        &written(&records()),
        import::Hints::new("export.json", None, None),
    )
    .unwrap();
    assert_eq!(
        (imported.format, imported.skipped.len()),
        (Format::Allod, 0)
    );

    for ((record, fields), back) in records().iter().zip(&imported.records) {
        assert_eq!((&back.record, &back.fields), (record, fields));
    }
    assert_eq!(imported.records.len(), records().len());
}

fn read(bytes: &[u8]) -> Vec<(RecordPath, Vec<(FieldName, Value)>)> {
    let records =
        import::read(bytes, import::Hints::new("file", None, None)).map(|read| read.records);
    records
        .unwrap_or_default()
        .into_iter()
        .map(|item| (item.record, item.fields))
        .collect()
}

#[test]
fn real_contacts_and_events_come_back_with_every_field_of_their_schema() {
    assert_round_trips("tests/samples");
}

#[test]
#[ignore = "it needs ../shared: cargo xtask full samples"]
fn shared_samples_come_back_with_every_field_of_their_schema() {
    assert_round_trips("../shared/samples");
}

/// Exports and imports each contact and event below a folder, which is given from the project's
/// root.
fn assert_round_trips(folder: &str) {
    let samples = std::fs::read_dir(format!(
        "{}/../../../../{folder}",
        env!("CARGO_MANIFEST_DIR")
    ))
    .expect(folder);
    let files = samples
        .flat_map(|folder| std::fs::read_dir(folder.unwrap().path()))
        .flatten();
    let files: Vec<_> = files.map(|file| file.unwrap().path()).collect();
    let known = |(record, fields): &(RecordPath, Vec<(FieldName, Value)>)| {
        let schema = allod_protocol::model::schema::Schema::for_kind(&record.kind).unwrap();
        let known = fields
            .iter()
            .filter_map(|(name, value)| Some(format!("{}={value:?}", schema.field(name)?.name)));
        known.collect::<std::collections::BTreeSet<_>>()
    };

    for format in [ExportFormat::Vcard, ExportFormat::Ics] {
        let files = files.iter().filter(|file| {
            file.extension()
                .is_some_and(|end| end == format.extension_and_media_type().0)
        });
        let records: Vec<_> = files
            .flat_map(|file| read(&std::fs::read(file).unwrap()))
            .collect();
        assert!(records.len() > 2, "{format:?}");

        for record in records.chunks(1) {
            let file = written_as(format, record);
            assert!(
                file.split(|byte| *byte == b'\n')
                    .all(|line| line.len() <= 76)
            );
            assert_eq!(
                read(&file).iter().map(known).collect::<Vec<_>>(),
                [known(&record[0])]
            );
        }
    }
}

#[test]
fn a_value_begins_no_property_and_no_formula() {
    let fields = [
        ("date", "2026-01-02"),
        ("note", "=cmd|A0"),
        ("phone", "+33 1"),
        ("url", "x\r\nTEL:2"),
    ];
    let fields = fields.map(|(name, text)| (FieldName::parse(name).unwrap(), Value::text(text)));
    let text = |format| {
        String::from_utf8(written_as(
            format,
            &[("a/b".parse().unwrap(), fields.to_vec())],
        ))
        .unwrap()
    };
    for format in [ExportFormat::Vcard, ExportFormat::Ics] {
        assert!(text(format).contains("TEL:2") && !text(format).contains("\nTEL:2"));
    }

    let table = "\u{feff}id,date,note,phone,url\r\nb,2026-01-02,'=cmd|A0,+33 1,\"x\r\nTEL:2\"\r\n";
    assert_eq!(text(ExportFormat::Csv), table);
}

#[test]
fn the_document_is_the_one_that_is_described() {
    assert_eq!(
        String::from_utf8(written(&records()[1..])).unwrap(),
        concat!(
            r#"{"allod":1,"exported":"2026-11-24T06:00:00Z","records":["#,
            "\n",
            r#"{"record":"stamp/a%20b","fields":{"f0":"#,
            r#"{"type":"text","value":"Paris","version":3,"at":"2026-11-01T10:00:00Z","source":"typed"}}}"#,
            "\n]}\n",
        )
    );
    assert_eq!(
        serde_json::from_slice::<Json>(&written(&[])).unwrap()[RECORDS_MEMBER],
        json!([])
    );
}
