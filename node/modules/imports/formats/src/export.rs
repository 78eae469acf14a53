//! Writes exports as JSON, vCard, CSV or iCalendar.
//!
//! The JSON form holds every record with its values, types, versions and sources, and `import`
//! reads it back.
//!
//! ```json
//! {"allod":1,"exported":"2026-11-24T06:00:00Z","records":[
//!  {"record":"contact/me","fields":{
//!   "city":{"type":"text","value":"Paris","version":3,
//!           "at":"2026-11-01T10:00:00Z","source":"typed"}}}
//! ]}
//! ```
//!
//! `docs/EXPORT.md` specifies it. The member `allod` comes first, so that a reader recognises the
//! document before its records. Both [`ExportWriter`] and `import` can then hold one record at a
//! time.

mod content_lines;
mod table;

use std::io::{self, Write};

use allod_api::ACCEPTED_MEMBER;
use serde_json::{Value as Json, json};

/// The member that marks an export; its value is the version.
pub const VERSION_MEMBER: &str = "allod";
/// The version that this node writes and reads.
pub const VERSION: u64 = 1;
/// The member that holds the records.
pub const RECORDS_MEMBER: &str = "records";
/// The folder of an exported archive that holds the originals.
pub const ORIGINALS_FOLDER: &str = "allod.originals";
/// Whether this path, inside an archive or a folder, is that of an exported original.
#[must_use]
pub fn is_original(path: &str) -> bool {
    path.rsplit('/').nth(1) == Some(ORIGINALS_FOLDER)
}

/// The format of an export. Only JSON holds everything.
#[derive(serde::Deserialize, Clone, Copy, Debug, Default, PartialEq, Eq)]
#[serde(rename_all = "lowercase")]
pub enum ExportFormat {
    #[default]
    Json,
    Vcard,
    Csv,
    Ics,
}

impl ExportFormat {
    /// Each format, with the word by which it is chosen.
    pub const ALL: [(&str, Self); 4] = [
        ("json", Self::Json),
        ("vcard", Self::Vcard),
        ("csv", Self::Csv),
        ("ics", Self::Ics),
    ];

    /// The only record kind that this format can hold, if there is one.
    #[must_use]
    pub fn kind(self) -> Option<&'static str> {
        match self {
            Self::Vcard => Some("contact"),
            Self::Ics => Some("event"),
            Self::Json | Self::Csv => None,
        }
    }

    /// Its file extension and media type.
    #[must_use]
    pub fn extension_and_media_type(self) -> (&'static str, &'static str) {
        match self {
            Self::Json => ("json", "application/json"),
            Self::Vcard => ("vcf", "text/vcard"),
            Self::Csv => ("csv", "text/csv"),
            Self::Ics => ("ics", "text/calendar"),
        }
    }
}

/// An export that is being written. Except as CSV, it holds one record at a time and may be larger
/// than memory.
///
/// # Errors
/// Its methods fail only if the output can't be written.
pub struct ExportWriter<W> {
    out: W,
    format: ExportFormat,
    exported_at: String,
    table: table::Table,
    record_count: u64,
    /// The number of records from which unaccepted gifts were left out.
    pub records_with_pending_gifts: u64,
}

impl<W: Write> ExportWriter<W> {
    /// Writes the beginning. `exported` is the time in RFC 3339.
    pub fn begin(mut out: W, format: ExportFormat, exported: &str) -> io::Result<Self> {
        match format {
            ExportFormat::Json => write!(
                out,
                r#"{{"{VERSION_MEMBER}":{VERSION},"exported":{},"{RECORDS_MEMBER}":["#,
                Json::from(exported)
            )?,
            ExportFormat::Ics => {
                out.write_all(b"BEGIN:VCALENDAR\r\nVERSION:2.0\r\nPRODID:-//Allod//Export//EN\r\n")?
            }
            ExportFormat::Vcard | ExportFormat::Csv => {}
        }
        Ok(Self {
            out,
            format,
            exported_at: exported.to_owned(),
            table: table::Table::default(),
            record_count: 0,
            records_with_pending_gifts: 0,
        })
    }

    /// Adds a record in the form `{"record","fields"}`. Returns false if the format can't hold the
    /// record, which happens only to an event without a day in iCalendar.
    ///
    /// Only JSON can mark a gift as not accepted. Other formats leave out such a field, since it
    /// would be imported again as one's own. A record that has no other field is not written, but
    /// the result is still true.
    pub fn add(&mut self, record: &Json) -> io::Result<bool> {
        let is_unaccepted = |field: &Json| field[ACCEPTED_MEMBER] == false;
        if let Some(fields) = record["fields"].as_object()
            && self.format != ExportFormat::Json
            && fields.values().any(is_unaccepted)
        {
            self.records_with_pending_gifts += 1;
            let mut accepted = fields.clone();
            accepted.retain(|_, field| !is_unaccepted(field));
            return Ok(accepted.is_empty()
                || self.add(&json!({ "record": record["record"], "fields": accepted }))?);
        }

        match self.format {
            ExportFormat::Json => {
                let comma = if self.record_count == 0 { "" } else { "," };
                write!(
                    self.out,
                    "{comma}\n{}",
                    allod_text::untrusted::plain_json(&record.to_string())
                )?;
            }
            ExportFormat::Vcard => self
                .out
                .write_all(content_lines::to_vcard(record).as_bytes())?,
            ExportFormat::Csv => self.table.add(record),
            ExportFormat::Ics => match content_lines::to_vevent(record, &self.exported_at) {
                Some(event) => self.out.write_all(event.as_bytes())?,
                None => return Ok(false),
            },
        }

        self.record_count += 1;
        Ok(true)
    }

    /// Writes the end, and returns the writer and the number of records.
    pub fn finish(mut self) -> io::Result<(W, u64)> {
        match self.format {
            ExportFormat::Json => self.out.write_all(b"\n]}\n")?,
            ExportFormat::Ics => self.out.write_all(b"END:VCALENDAR\r\n")?,
            ExportFormat::Csv => self.table.write(&mut self.out)?,
            ExportFormat::Vcard => {}
        }
        self.out.flush()?;
        Ok((self.out, self.record_count))
    }
}

/// A field's value as text, or one text for each member of a list or map.
fn field_texts(field: &Json) -> Vec<String> {
    match &field["value"] {
        Json::String(text) => vec![text.clone()],
        Json::Array(members) => members.iter().flat_map(field_texts).collect(),
        Json::Object(members) => members
            .iter()
            .map(|(name, member)| format!("{name}: {}", field_texts(member).concat()))
            .collect(),
        other => vec![other.to_string()],
    }
}

#[cfg(test)]
mod tests {
    use allod_api::field_to_json;
    use allod_api::file_format::Format;
    use allod_protocol::model::value::Value;
    use allod_protocol::model::{
        path::{FieldName, RecordPath},
        value::{Date, Decimal, Moment, Scalar, Type},
    };
    use strum::IntoEnumIterator;

    use super::*;
    use crate::import;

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
        let named = |(index, value): (usize, Value)| {
            (FieldName::parse(&format!("f{index}")).unwrap(), value)
        };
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

    fn written_as(
        format: ExportFormat,
        records: &[(RecordPath, Vec<(FieldName, Value)>)],
    ) -> Vec<u8> {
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
        let samples = std::fs::read_dir(format!("{}/../../../../{folder}", env!("CARGO_MANIFEST_DIR")))
            .expect(folder);
        let files = samples
            .flat_map(|folder| std::fs::read_dir(folder.unwrap().path()))
            .flatten();
        let files: Vec<_> = files.map(|file| file.unwrap().path()).collect();
        let known = |(record, fields): &(RecordPath, Vec<(FieldName, Value)>)| {
            let schema = allod_protocol::model::schema::Schema::for_kind(&record.kind).unwrap();
            let known = fields.iter().filter_map(|(name, value)| {
                Some(format!("{}={value:?}", schema.field(name)?.name))
            });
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
        let fields =
            fields.map(|(name, text)| (FieldName::parse(name).unwrap(), Value::text(text)));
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

        let table =
            "\u{feff}id,date,note,phone,url\r\nb,2026-01-02,'=cmd|A0,+33 1,\"x\r\nTEL:2\"\r\n";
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
}
