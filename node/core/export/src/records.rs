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

use allod_api::{
    ACCEPTED_MEMBER,
    export_layout::{RECORDS_MEMBER, VERSION, VERSION_MEMBER},
};
use serde_json::{Value as Json, json};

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
