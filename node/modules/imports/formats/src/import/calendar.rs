//! Reads iCalendar files (RFC 5545), and makes an event of each `VEVENT`.
//!
//! A series is one record with its rule, and each exception is one more. Events with the same `UID`
//! and `RECURRENCE-ID` are versions of one event, and only the newest is taken.
//!
//! calcard's parser is not used here, because it gives no line numbers for the parts that are
//! skipped.

mod zones;

use std::collections::HashMap;

use allod_api::file_format::Format;
use allod_protocol::model::value::Moment;
use allod_text::names::derive_field_name;
use calcard::common::timezone::Tz;
use jiff::{civil::DateTime, tz::TimeZone};

use self::zones::Zones;
use super::{
    EncodedImport, Hints, ImportError, Reason,
    cell_parsing::parse_compact_date,
    csv::entries::{Entries, Entry},
    limits::RECORDS_MAX,
    text::decode,
};

/// One unfolded line: `NAME;PARAMETERS:VALUE`.
struct Property<'l> {
    name: String,
    parameters: &'l str,
    value: &'l str,
}

/// A `VEVENT`, with what is read from it but not stored.
struct Event {
    entry: Entry,
    /// The `DTSTAMP`. It is not stored, since it changes with every export.
    stamp: String,
    /// The `RECURRENCE-ID` as a moment, since two versions may write it in different zones.
    occurrence: Option<Moment>,
    /// Whether it begins in a zone that only its file may know.
    has_own_zone: bool,
}

pub(super) fn recognises(text: &str) -> bool {
    text.get(..15)
        .is_some_and(|start| start.eq_ignore_ascii_case("BEGIN:VCALENDAR"))
}

/// Reads an iCalendar file into `event` records. Tasks, journal entries, unfinished events and
/// older versions of an event are reported as skipped.
pub(super) fn read(bytes: &[u8], _: &Hints<'_>) -> Result<EncodedImport, ImportError> {
    let mut entries = Entries::new(bytes, "event", &["title", "from"]);
    // The current event, and the nesting depth inside it (alarms are nested).
    let mut open: Option<(Event, usize)> = None;
    let lines = unfold_lines(bytes);
    let mut events = Vec::new();
    let zones = Zones::parse(&lines);

    for (line, text) in lines {
        let Some(property) = Property::parse(&text) else {
            entries.skip(line, Reason::NoColon {});
            continue;
        };
        let value = property.value.trim().to_uppercase();
        match (property.name.as_str(), value.as_str(), &mut open) {
            ("BEGIN", "VEVENT", _) => {
                let event = Event {
                    entry: Entry::at_line(line),
                    stamp: String::new(),
                    occurrence: None,
                    has_own_zone: false,
                };
                if let Some((unended, _)) = open.replace((event, 0)) {
                    entries.skip(unended.entry.line(), Reason::CutOff {});
                }
            }
            ("END", "VEVENT", _) if events.len() == RECORDS_MAX => {
                return Err(ImportError::TooManyRecords);
            }
            ("END", "VEVENT", _) => events.extend(open.take().map(|(event, _)| event)),
            ("BEGIN", what @ ("VTODO" | "VJOURNAL" | "VFREEBUSY"), None) => {
                let what = what.to_owned();
                entries.skip(line, Reason::OtherThing { what });
            }
            ("BEGIN", _, Some((_, depth))) => *depth += 1,
            ("END", _, Some((_, depth))) => *depth = depth.saturating_sub(1),
            ("TRIGGER", _, Some((event, 1))) => {
                event.entry.add_text("reminder", property.value);
            }
            ("DTSTAMP", stamp, Some((event, 0))) => stamp.clone_into(&mut event.stamp),
            (name, _, Some((event, 0))) => {
                if name == "RECURRENCE-ID" {
                    event.occurrence = property.moment(&zones);
                }
                event.has_own_zone |= name == "DTSTART" && property.known_zone().is_none();
                if let Err(reason) = property.add_to(&mut event.entry, &zones) {
                    entries.skip(line, reason);
                }
            }
            _ => {}
        }
    }

    if let Some((unended, _)) = open {
        entries.skip(unended.entry.line(), Reason::CutOff {});
    }

    push_newest(events, &mut entries)?;
    entries.finish(Format::Calendar)
}

/// Adds the newest version of each event, and lists the others as skipped.
fn push_newest(mut events: Vec<Event>, entries: &mut Entries) -> Result<(), ImportError> {
    let mut versions = HashMap::<_, Vec<usize>>::new();
    for (index, event) in events.iter().enumerate() {
        let uid = event.entry.get("uid");
        if uid.is_empty() {
            continue;
        }
        // An occurrence whose moment is unknown is compared as it is written.
        let occurrence = event
            .occurrence
            .ok_or_else(|| event.entry.get("recurrence_id"));
        versions.entry((uid, occurrence)).or_default().push(index);
    }

    let mut replaced_by = HashMap::new();
    for ((uid, _), group) in versions {
        let Some(newest) = group
            .iter()
            .copied()
            .max_by_key(|index| events[*index].revision())
        else {
            continue;
        };

        // Some programs give all events the same UID. So among equally new versions, each title is
        // a separate event.
        let revision = events[newest].revision();
        let tied = group
            .iter()
            .copied()
            .filter(|index| events[*index].revision() == revision);
        let newest_by_title: HashMap<String, usize> = tied
            .map(|index| (events[index].entry.get("title"), index))
            .collect();
        for index in group {
            let later = newest_by_title
                .get(&events[index].entry.get("title"))
                .copied()
                .unwrap_or(newest);
            if later != index {
                replaced_by.insert(index, events[later].entry.line());
            }
        }

        let Event {
            entry, occurrence, ..
        } = &mut events[newest];

        // Two exports may name the same occurrence in different zones.
        entry.source_id = (newest_by_title.len() == 1).then(|| match occurrence {
            Some(moment) => ("occurrence".to_owned(), format!("{uid} {moment}")),
            None => (
                "uid".to_owned(),
                format!("{uid} {}", entry.get("recurrence_id")),
            ),
        });
    }

    for (index, event) in events.into_iter().enumerate() {
        let mut entry = event.entry;
        // The moment of such an event depends on how well its zone is understood, so only its day
        // and its title identify it.
        entry.identifying_text = event.has_own_zone.then(|| entry.get("title"));
        match replaced_by.remove(&index) {
            Some(later_line) => entries.skip(entry.line(), Reason::OlderVersion { later_line }),
            None => entries.push(entry)?,
        }
    }
    Ok(())
}

impl Event {
    /// The key that orders the versions of an event, with the newest greatest: its `SEQUENCE`, its
    /// `LAST-MODIFIED` (or else its `DTSTAMP`), and its `DTSTAMP`. Both times are in UTC, so they
    /// sort as text.
    fn revision(&self) -> (u64, String, String) {
        let modified = Some(self.entry.get("last_modified")).filter(|time| !time.is_empty());
        let sequence = self.entry.get("sequence").parse().unwrap_or(0);
        (
            sequence,
            modified.unwrap_or_else(|| self.stamp.clone()),
            self.stamp.clone(),
        )
    }
}

/// Splits a file into content lines, and joins each continuation to its line. Each comes with the
/// number of the line on which it begins. Lines are joined before decoding, since a fold may split
/// a multi-byte character.
fn unfold_lines(bytes: &[u8]) -> Vec<(u64, String)> {
    let (text, encoding) = decode(bytes);
    let bytes = if encoding.is_ascii_compatible() {
        bytes
    } else {
        text.as_bytes()
    };
    let mut lines: Vec<(u64, Vec<u8>)> = Vec::new();
    for (number, line) in (1..).zip(bytes.split(|byte| *byte == b'\n')) {
        match (line.strip_suffix(b"\r").unwrap_or(line), lines.last_mut()) {
            ([], _) => {}
            ([b' ' | b'\t', more @ ..], Some((_, last))) => last.extend(more),
            (line, _) => lines.push((number, line.to_vec())),
        }
    }

    let to_text = |line| {
        String::from_utf8(line)
            .unwrap_or_else(|invalid| encoding.decode(invalid.as_bytes()).0.into_owned())
    };
    lines
        .into_iter()
        .map(|(number, line)| (number, to_text(line)))
        .collect()
}

impl<'l> Property<'l> {
    /// Splits a content line into name, parameters and value. Returns `None` if it has no colon
    /// outside quotation marks.
    fn parse(line: &'l str) -> Option<Self> {
        let mut is_quoted = false;
        let (head, value) = line.split_once(|letter| {
            is_quoted ^= letter == '"';
            letter == ':' && !is_quoted
        })?;
        let (name, parameters) = head.split_once(';').unwrap_or((head, ""));
        Some(Self {
            name: name.trim().to_uppercase(),
            parameters,
            value,
        })
    }

    /// Adds the property to an event. A time with an unknown zone is kept as text, and reported as
    /// an error.
    fn add_to(&self, entry: &mut Entry, zones: &Zones) -> Result<(), Reason> {
        let day = parse_compact_date(self.value);
        let is_whole_day = !self.value.contains('T');
        if self.name == "DTSTART" {
            entry.add_date("date", day);
        }

        match self.name.as_str() {
            "DTSTART" if is_whole_day && day.is_some() => entry,
            "DTEND" if is_whole_day && day.is_some() => entry.add_date("ends_before", day),
            "DTSTART" | "DTEND" => {
                let field = if self.name == "DTSTART" { "from" } else { "to" };
                let Some(moment) = self.moment(zones) else {
                    entry.add_text(&format!("{field}_text"), self.value);
                    return Err(Reason::NoZone {});
                };
                entry.add_moment(field, Some(moment)).add_text(
                    &format!("{field}.zone"),
                    self.zone_name().unwrap_or_default(),
                )
            }
            "SUMMARY" => entry.add_text("title", &self.unescaped_value()),
            "LOCATION" => entry.add_text("place", &self.unescaped_value()),
            "RRULE" => entry.add_text("repeats", self.value),
            other => entry.add_text(&derive_field_name(other), &self.unescaped_value()),
        };
        Ok(())
    }

    /// The `TZID`, which may hold a semicolon between its quotation marks.
    fn zone_name(&self) -> Option<&'l str> {
        let mut is_quoted = false;
        let parameters = self.parameters.split(|letter| {
            is_quoted ^= letter == '"';
            letter == ';' && !is_quoted
        });
        let mut named = parameters.filter_map(|parameter| parameter.split_once('='));
        named
            .find(|(name, _)| name.eq_ignore_ascii_case("TZID"))
            .map(|(_, zone)| zone.trim_matches('"').trim())
    }

    /// The time zone of this property's value, if it is UTC or its `TZID` alone identifies it.
    /// calcard knows the zone names of Outlook and others.
    fn known_zone(&self) -> Option<TimeZone> {
        if self.value.trim().ends_with('Z') {
            return Some(TimeZone::UTC);
        }

        // Our own database also knows a name in other capitals.
        let name = self.zone_name()?;
        let standard_name = name.parse::<Tz>().ok().and_then(|zone| zone.name());
        allod_text::time_text::find_zone(&standard_name.unwrap_or(name.into()))
    }

    /// Parses this property's value as an instant, in a well-known zone or in one of the `zones`
    /// that the file defines. Returns `None` if the value is invalid or the zone is unknown.
    fn moment(&self, zones: &Zones) -> Option<Moment> {
        let value = self.value.trim();
        let time = value.trim_end_matches('Z').parse::<DateTime>().ok()?;
        let name = if value.ends_with('Z') {
            ""
        } else {
            self.zone_name().unwrap_or_default()
        };
        let by_name = || self.known_zone()?.to_timestamp(time).ok();
        let by_file = || zones.resolve(name, time);

        // For a name such as `(UTC+01:00) Our office`, calcard only guesses a zone from the offset.
        let moment = if name.starts_with('(') {
            by_file().or_else(by_name)
        } else {
            by_name().or_else(by_file)
        };
        Moment::from_micros(moment?.as_microsecond())
    }

    fn unescaped_value(&self) -> String {
        let unescape = |part: &str| {
            part.replace("\\n", "\n")
                .replace("\\N", "\n")
                .replace("\\,", ",")
                .replace("\\;", ";")
        };
        self.value
            .split("\\\\")
            .map(unescape)
            .collect::<Vec<_>>()
            .join("\\")
    }
}
