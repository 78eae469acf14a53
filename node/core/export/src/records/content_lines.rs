//! Writes contacts as vCard 3.0 (RFC 2426) and events as iCalendar (RFC 5545).
//!
//! Both consist of the same content lines. Each field goes back into the property that the importer
//! took it from. A field without a property becomes `X-NAME`.

use std::collections::{BTreeMap, BTreeSet};

use allod_text::address::VCARD_PARTS;
use calcard::common::timezone::Tz;
use itertools::Itertools;
use jiff::{Timestamp, tz::TimeZone};
use serde_json::Value as Json;

use super::field_texts;

/// A longer line is folded.
const LINE_MAX_BYTES: usize = 75;

/// Each vCard property, with the field name that carries its label and the fields that are its
/// parts.
const CARD_PROPERTIES: [(&str, &str, &[&str]); 19] = [
    ("ADR", "address", &VCARD_PARTS),
    ("ORG", "organisation", &["organisation", "department"]),
    ("EMAIL", "email", &["email"]),
    ("TEL", "phone", &["phone"]),
    ("URL", "url", &["url"]),
    ("NOTE", "note", &["note"]),
    ("TITLE", "title", &["title"]),
    ("ROLE", "role", &["role"]),
    ("NICKNAME", "nickname", &["nickname"]),
    ("GENDER", "gender", &["gender"]),
    ("LANG", "language", &["language"]),
    ("BDAY", "birthday", &["birthday"]),
    ("BDAY", "birthday", &["birthday_text"]),
    ("ANNIVERSARY", "anniversary", &["anniversary"]),
    ("REV", "revised", &["revised"]),
    ("CATEGORIES", "categories", &["categories"]),
    ("IMPP", "impp", &["impp"]),
    ("PHOTO;VALUE=uri", "photo", &["photo_url"]),
    ("UID", "uid", &["uid"]),
];
const NAME_PARTS: [&str; 5] = [
    "family_name",
    "given_name",
    "additional_names",
    "name_prefix",
    "name_suffix",
];
/// Labels that vCard has as types. Any other is written as address books write it, in `X-ABLabel`.
const STANDARD_TYPES: [&str; 10] = [
    "home", "work", "cell", "fax", "pager", "pref", "text", "video", "postal", "parcel",
];

/// The fields of an event that are written without escapes, since their values have a syntax.
const UNESCAPED_FIELDS: [&str; 12] = [
    "repeats",
    "duration",
    "status",
    "class",
    "transp",
    "sequence",
    "created",
    "last_modified",
    "url",
    "categories",
    "organizer",
    "attendee",
];

/// One record while it is written.
struct Component {
    /// The fields that are not written yet. A list has several texts.
    pending: BTreeMap<String, Vec<String>>,
    written: String,
}

/// Writes a contact as a vCard.
pub(super) fn to_vcard(record: &Json) -> String {
    let mut card = Component::begin("VCARD", record);
    card.write_line("VERSION", "3.0");
    card.pending
        .retain(|name, _| !matches!(name.as_str(), "vcard_version" | "prodid"));

    let parts = NAME_PARTS.map(|part| card.take_escaped(part));
    let [family_name, given_name, ..] = &parts;
    let mut full_name = card.take_escaped("name");
    if full_name.trim().is_empty() {
        full_name = format!("{given_name} {family_name}");
    }
    card.write_line("FN", full_name.trim());
    card.write_line("N", &parts.join(";"));

    let mut groups = 0;
    for (property, label_field, parts) in CARD_PROPERTIES {
        for suffix in card.suffixes(parts) {
            let values: Vec<String> = parts
                .iter()
                .map(|part| card.take_escaped(&format!("{part}{suffix}")))
                .collect();
            let label = card.take(&format!("{label_field}{suffix}.label"));
            let (types, custom_labels): (Vec<&str>, Vec<&str>) = label
                .split_terminator(", ")
                .partition(|word| STANDARD_TYPES.contains(word));
            let mut head = if types.is_empty() {
                property.into()
            } else {
                format!("{property};TYPE={}", types.join(","))
            };

            if !custom_labels.is_empty() {
                groups += 1;
                head = format!("item{groups}.{head}");
                card.write_line(
                    &format!("item{groups}.X-ABLabel"),
                    &escape(&custom_labels.join(", ")),
                );
            }
            card.write_line(&head, &values.join(";"));
        }
    }

    if record["fields"]["photo"]["type"] == "bytes" {
        let photo = card.take("photo");
        let media_type = card.take("photo.media_type");
        let format = media_type
            .strip_prefix("image/")
            .map(|format| format!(";TYPE={}", to_token(format)));
        card.write_line(
            &format!("PHOTO;ENCODING=b{}", format.unwrap_or_default()),
            &photo,
        );
    }
    card.finish("VCARD")
}

/// Writes an event, or returns `None` for one without a day, which a calendar can't hold.
/// `exported` is RFC 3339.
pub(super) fn to_vevent(record: &Json, exported: &str) -> Option<String> {
    let mut event = Component::begin("VEVENT", record);
    let mut uid = event.take_escaped("uid");
    if uid.is_empty() {
        uid = escape(record["record"].as_str().unwrap_or_default());
    }
    event.write_line("UID", &uid);
    let exported_at = exported.parse::<Timestamp>().ok()?;
    event.write_line(
        "DTSTAMP",
        &exported_at.strftime("%Y%m%dT%H%M%SZ").to_string(),
    );
    write_times(&mut event)?;

    for (property, field) in [
        ("SUMMARY", "title"),
        ("LOCATION", "place"),
        ("DESCRIPTION", "description"),
    ] {
        for text in event.take_all(field) {
            event.write_line(property, &escape(&text));
        }
    }
    for field in UNESCAPED_FIELDS {
        let property = if field == "repeats" {
            "RRULE".to_owned()
        } else {
            to_token(field)
        };
        for text in event.take_all(field) {
            event.write_line(&property, &text);
        }
    }

    let reminders = event.take_all("reminder");
    event.write_remaining();
    for trigger in reminders {
        let is_duration = trigger.contains('P');
        let property = if is_duration {
            "TRIGGER"
        } else {
            "TRIGGER;VALUE=DATE-TIME"
        };
        event
            .written
            .push_str("BEGIN:VALARM\r\nACTION:DISPLAY\r\nDESCRIPTION:\r\n");
        event.write_line(property, &trigger);
        event.write_line("END", "VALARM");
    }
    Some(event.finish("VEVENT"))
}

/// Writes an event's start and end, and the dates that change its series (`RECURRENCE-ID`,
/// `EXDATE`, `RDATE`). Returns `None` if the event has no start.
fn write_times(event: &mut Component) -> Option<()> {
    // A series keeps its local hour across daylight saving changes only if it names its zone.
    let name = event
        .take("from.zone")
        .parse::<Tz>()
        .ok()
        .and_then(|zone| zone.name());
    let zone = name.and_then(|name| Some((TimeZone::get(&name).ok()?, format!(";TZID={name}"))));
    // A time is taken from the field of its instant, else from the text of a local time whose zone
    // is unknown, else from the field of its day.
    let mut take_time = |moment: &str, day: &str| {
        let at = event.take(moment);
        let floating = event.take(&format!("{moment}_text"));
        let day = event.take(day);
        match (at.parse::<Timestamp>(), &zone) {
            (Ok(at), Some((zone, _))) => zone.to_datetime(at).strftime("%Y%m%dT%H%M%S").to_string(),
            (Ok(at), None) => at.strftime("%Y%m%dT%H%M%SZ").to_string(),
            (Err(_), _) if floating.is_empty() => day.replace('-', ""),
            (Err(_), _) => floating,
        }
    };
    let start = take_time("from", "date");
    if start.is_empty() {
        return None;
    }
    let mut times = vec![
        ("DTSTART", start),
        ("DTEND", take_time("to", "ends_before")),
    ];

    for (property, field) in [
        ("RECURRENCE-ID", "recurrence_id"),
        ("EXDATE", "exdate"),
        ("RDATE", "rdate"),
    ] {
        for time in event.take_all(field) {
            times.push((property, time));
        }
    }

    for (property, time) in times.iter().filter(|(_, time)| !time.is_empty()) {
        let parameter = match &zone {
            _ if !time.contains('T') => ";VALUE=DATE",
            Some((_, named)) if !time.ends_with('Z') => named,
            _ => "",
        };
        event.write_line(&format!("{property}{parameter}"), time);
    }
    Some(())
}

impl Component {
    /// Starts the component `name`, such as `VCARD`, with all fields of `record` still to be
    /// written.
    fn begin(name: &str, record: &Json) -> Self {
        let fields = record["fields"].as_object().into_iter().flatten();
        let left = fields
            .map(|(name, field)| (name.clone(), field_texts(field)))
            .collect();
        Self {
            pending: left,
            written: format!("BEGIN:{name}\r\n"),
        }
    }

    /// Removes a field from the pending ones, and returns its texts joined by commas. The result is
    /// empty if the field is missing.
    fn take(&mut self, field: &str) -> String {
        self.pending.remove(field).unwrap_or_default().join(",")
    }

    /// Removes a field from the pending ones, and returns its texts escaped and joined by commas.
    /// The result is empty if the field is missing.
    fn take_escaped(&mut self, field: &str) -> String {
        self.pending
            .remove(field)
            .iter()
            .flatten()
            .map(|text| escape(text))
            .join(",")
    }

    /// Removes `field`, `field_2` and so on from the pending fields, and returns their values in
    /// that order.
    fn take_all(&mut self, field: &str) -> Vec<String> {
        self.suffixes(&[field])
            .iter()
            .map(|number| self.take(&format!("{field}{number}")))
            .collect()
    }

    /// The suffixes with which any of `fields` occurs among the pending fields, in numeric order:
    /// the empty one, `_2`, `_3`.
    fn suffixes(&self, fields: &[&str]) -> Vec<String> {
        let endings = self
            .pending
            .keys()
            .flat_map(|name| fields.iter().filter_map(|field| name.strip_prefix(field)));
        let number = |ending: &str| {
            if ending.is_empty() {
                Some(1)
            } else {
                ending.strip_prefix('_')?.parse().ok()
            }
        };
        let found: BTreeSet<(u32, &str)> = endings
            .filter_map(|ending| Some((number(ending)?, ending)))
            .collect();
        found
            .into_iter()
            .map(|(_, ending)| ending.to_owned())
            .collect()
    }

    /// Writes one folded line. Control characters are dropped, so no value can begin a property of
    /// its own.
    fn write_line(&mut self, head: &str, value: &str) {
        let letters = head.chars().chain([':']).chain(value.chars());
        let mut length = 0;
        for letter in letters.filter(|letter| *letter == '\t' || !letter.is_ascii_control()) {
            if length + letter.len_utf8() > LINE_MAX_BYTES {
                self.written.push_str("\r\n ");
                length = 1;
            }
            self.written.push(letter);
            length += letter.len_utf8();
        }
        self.written.push_str("\r\n");
    }

    /// Writes each pending field as an `X-` property, except the attributes `.property` and
    /// `.zone`, which only describe how another field was written.
    fn write_remaining(&mut self) {
        for (name, texts) in std::mem::take(&mut self.pending) {
            if !name.ends_with(".property") && !name.ends_with(".zone") {
                self.write_line(
                    &format!("X-{}", to_token(&name).trim_start_matches("X-")),
                    &escape(&texts.join(", ")),
                );
            }
        }
    }

    /// Writes the pending fields and the `END` line of the component `name`, and returns its whole
    /// text.
    fn finish(mut self, name: &str) -> String {
        self.write_remaining();
        self.write_line("END", name);
        self.written
    }
}

/// Escapes a text for use as a value in vCard or iCalendar.
fn escape(text: &str) -> String {
    text.replace('\\', "\\\\")
        .replace(';', "\\;")
        .replace(',', "\\,")
        .replace('\n', "\\n")
}

/// Converts a name to the capitals, digits and hyphens that a property's name may have.
fn to_token(name: &str) -> String {
    name.to_ascii_uppercase()
        .replace(|letter: char| !letter.is_ascii_alphanumeric(), "-")
}
