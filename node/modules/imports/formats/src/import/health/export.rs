//! Streams the XML of an export, and keeps only the samples of the measures that Allod reads.
//!
//! Everything before the root element is skipped unparsed. Some versions of iOS write a document
//! type that is not well-formed, and the entities that one declares are never expanded.

use std::{
    borrow::Cow,
    cmp::Reverse,
    collections::BTreeMap,
    io::{self, BufReader, Read},
};

use jiff::civil::Date;
use quick_xml::{
    Reader,
    escape::unescape,
    events::{BytesStart, Event},
};

use super::{
    Condensed, DaySamples,
    series::{AWAKE, DAY_SECONDS, Device, Encoder, Measure, Sample, day_number},
};
use crate::import::{
    budget::truncate_label,
    limits::{
        HEALTH_BLOCK_BYTES, HEALTH_DAYS_MAX, HEALTH_NAMES_MAX, HEALTH_SAMPLES_MAX, SNIFF_MAX_BYTES,
    },
};

const ROOT: &[u8] = b"<HealthData";
const STEPS: &str = "HKQuantityTypeIdentifierStepCount";
const SLEEP: &str = "HKCategoryTypeIdentifierSleepAnalysis";
const WEIGHT: &str = "HKQuantityTypeIdentifierBodyMass";
const PULSE: &str = "HKQuantityTypeIdentifierHeartRate";
/// The stages of sleep with the numbers that HealthKit gives them.
const STAGES: [(&str, u32); 6] = [
    ("Asleep", 1),
    ("AsleepUnspecified", 1),
    ("Awake", AWAKE),
    ("AsleepCore", 3),
    ("AsleepDeep", 4),
    ("AsleepREM", 5),
];
const GRAMS_PER_UNIT: [(&str, f64); 5] = [
    ("kg", 1_000.0),
    ("g", 1.0),
    ("lb", 453.592_37),
    ("st", 6_350.293_18),
    ("oz", 28.349_523_125),
];
/// Sleep from 18:00 on counts for the next day, as in the Health app. So a night belongs to the day
/// on which it ends.
const EVENING_SECONDS: i64 = 6 * 3_600;

/// The offset of the root element in the beginning of a file.
pub(super) fn find_root(beginning: &[u8]) -> Option<usize> {
    let ends_name = |byte: &u8| byte.is_ascii_whitespace() || matches!(byte, b'>' | b'/');
    memchr::memmem::find_iter(beginning, ROOT)
        .find(|at| beginning.get(at + ROOT.len()).is_some_and(ends_name))
}

/// Only parses an export, and returns the number of its attributes. The benchmark uses it as the
/// lower bound of the reading time. It is in this crate so that it is compiled with the same
/// settings as the reader.
///
/// # Errors
/// If the file can't be read. Malformed XML only ends the count.
pub fn count_attributes(file: &mut dyn Read) -> io::Result<usize> {
    let mut count = 0;
    visit_elements(file, &mut |element, _| {
        count += element.attributes().with_checks(false).flatten().count();
        true
    })?;
    Ok(count)
}

/// Streams an export, and calls `visit` with each element and its depth, which is 0 for the root.
/// It stops early if `visit` returns false or the XML is malformed. Returns whether the root
/// element was read to its end.
fn visit_elements(
    file: &mut dyn Read,
    visit: &mut dyn FnMut(&BytesStart<'_>, usize) -> bool,
) -> io::Result<bool> {
    let mut beginning = Vec::new();
    file.take(SNIFF_MAX_BYTES as u64)
        .read_to_end(&mut beginning)?;
    let Some(start) = find_root(&beginning) else {
        return Ok(false);
    };

    let mut reader = Reader::from_reader(BufReader::with_capacity(
        HEALTH_BLOCK_BYTES,
        beginning[start..].chain(file),
    ));
    let mut buffer = Vec::new();
    let mut depth = 0;
    loop {
        buffer.clear();
        match reader.read_event_into(&mut buffer) {
            Ok(Event::Start(element)) if visit(&element, depth) => depth += 1,
            Ok(Event::Empty(element)) if visit(&element, depth) => {}
            Ok(Event::End(_)) => depth = depth.saturating_sub(1),
            Err(quick_xml::Error::Io(error)) if error.kind() != io::ErrorKind::UnexpectedEof => {
                return Err(error.kind().into());
            }
            Ok(Event::Start(_) | Event::Empty(_) | Event::Eof) | Err(_) => return Ok(false),
            Ok(_) => {}
        }

        if depth == 0 {
            return Ok(true);
        }
    }
}

/// What has been read of an export.
#[derive(Default)]
pub(super) struct Export {
    /// The index in `sources` of each name as it is written. `device` can't tell sources apart,
    /// since it holds an address that changes.
    source_indices: BTreeMap<String, usize>,
    sources: Vec<(String, Device)>,
    /// By day, measure and index of the source: the offset from UTC in minutes, and the samples.
    days: BTreeMap<(i32, Measure, usize), (i16, Encoder)>,
    other_entries: u64,
    unreadable: Counts,
    item_count: u64,
    sample_count: usize,
    is_full: bool,
    is_complete: bool,
    /// When it was made, in seconds since 1970.
    exported: Option<i64>,
}

impl Export {
    /// Streams an export. It fails only if reading does: malformed XML ends it early.
    pub(super) fn read(file: &mut dyn Read) -> io::Result<Self> {
        let mut export = Self::default();
        export.is_complete = visit_elements(file, &mut |element, depth| {
            // A record inside a correlation is in the export a second time, outside it.
            if depth == 1 {
                export.add_element(element);
            }
            !export.is_full
        })?;
        Ok(export)
    }

    /// Processes one child element of the root. A `Record` of steps, sleep, weight or pulse is
    /// stored as a sample, or counted as unreadable. Other entries are only counted. Sets `is_full`
    /// once a limit is reached.
    fn add_element(&mut self, element: &BytesStart<'_>) {
        self.item_count += 1;
        match element.name().as_ref() {
            "Record" => {}
            "ExportDate" => {
                self.exported = parse_export_date(element);
                return;
            }
            _ => {
                self.other_entries += 1;
                return;
            }
        }

        let mut record = Record::default();
        for attribute in element
            .attributes()
            .with_checks(false)
            .map_while(Result::ok)
        {
            let Cow::Borrowed(value) = attribute.value else {
                continue;
            };
            match attribute.key.as_ref() {
                "type" if ![STEPS, SLEEP, WEIGHT, PULSE].contains(&value) => {
                    self.other_entries += 1;
                    return;
                }
                "type" => record.type_name = value,
                "sourceName" => record.source = value,
                "device" => record.device = value,
                "unit" => record.unit = value,
                "startDate" => record.start = value,
                "endDate" => record.end = value,
                "value" => record.value = value,
                _ => {}
            }
        }

        match record.parse_sample() {
            Some(sample) => self.is_full = self.store_sample(&record, &sample).is_none(),
            None if record.type_name.is_empty() => self.unreadable.increment("Record"),
            None => self.unreadable.increment(record.type_name),
        }
    }

    /// Appends a sample to the series of its day, measure and source. Returns `None`, and stores
    /// nothing, if the limit on series, samples or sources is reached.
    fn store_sample(&mut self, record: &Record<'_>, dated: &DatedSample) -> Option<()> {
        if self.days.len() == HEALTH_DAYS_MAX || self.sample_count == HEALTH_SAMPLES_MAX {
            return None;
        }

        let source_index = match self.source_indices.get(record.source) {
            Some(source_index) => *source_index,
            None if self.source_indices.len() == HEALTH_NAMES_MAX => return None,
            None => {
                let unescaped = unescape(record.source).unwrap_or(record.source.into());
                let name = truncate_label(unescaped.trim());
                self.sources.push((name.clone(), Device::from_name(&name)));
                *self
                    .source_indices
                    .entry(record.source.to_owned())
                    .or_insert(self.sources.len() - 1)
            }
        };

        let key = (dated.day, dated.measure, source_index);
        let (_, samples) = self.days.entry(key).or_insert_with(|| {
            // People rename their devices, and records of sleep name none. So the model in any
            // record of a source may show whether it is a watch or a phone.
            let model = record
                .device
                .split(", ")
                .find_map(|part| part.strip_prefix("model:"))
                .unwrap_or_default();
            let (_, device) = &mut self.sources[source_index];
            *device = Device::from_name(model).min(*device);
            (dated.offset_minutes, Encoder::default())
        });
        samples.push(dated.sample);
        self.sample_count += 1;
        Some(())
    }

    /// Borrows what was read in the form that is serialised as a condensed export.
    pub(super) fn condensed(&self) -> Condensed<'_> {
        let days = self.days.iter().map(
            |(&(day, measure, source_index), (offset_minutes, samples))| {
                let (source, device) = &self.sources[source_index];
                DaySamples {
                    measure,
                    day,
                    source,
                    device: *device,
                    offset_minutes: *offset_minutes,
                    samples: &samples.bytes,
                }
            },
        );
        Condensed {
            days: days.collect(),
            other_entries: self.other_entries,
            unreadable: self.unreadable.largest_first(),
            stopped_at: (!self.is_complete).then_some((self.item_count.max(1), self.is_full)),
            exported: if self.is_complete {
                self.exported
            } else {
                None
            },
        }
    }
}

/// The number of items in each list of an export.
#[derive(Default)]
struct Counts(BTreeMap<String, u64>);

impl Counts {
    /// Counts one more item of `list`. Once there are too many different lists, new ones are
    /// counted together under `…`.
    fn increment(&mut self, list: &str) {
        match self.0.get_mut(list) {
            Some(count) => *count += 1,
            None => {
                let list = if self.0.len() < HEALTH_NAMES_MAX {
                    truncate_label(list)
                } else {
                    "…".to_owned()
                };
                *self.0.entry(list).or_default() += 1;
            }
        }
    }

    /// Each list with its count, the largest first. The names lose a prefix such as
    /// `HKQuantityTypeIdentifier`.
    fn largest_first(&self) -> Vec<(&str, u64)> {
        let named = self
            .0
            .iter()
            .map(|(list, count)| (list.rsplit("TypeIdentifier").next().unwrap_or(list), *count));
        let mut lists: Vec<_> = named.collect();
        lists.sort_by_key(|(_, count)| Reverse(*count));
        lists
    }
}

/// The attributes of a `Record`, as they are written.
#[derive(Default)]
struct Record<'r> {
    type_name: &'r str,
    source: &'r str,
    device: &'r str,
    unit: &'r str,
    start: &'r str,
    end: &'r str,
    value: &'r str,
}

/// A sample with the series that it belongs to.
struct DatedSample {
    measure: Measure,
    /// The days since 1970.
    day: i32,
    /// The offset of its local time from UTC.
    offset_minutes: i16,
    sample: Sample,
}

impl Record<'_> {
    /// Converts the record to a sample with its measure and its local day. The value is stored as
    /// steps, tenths of a beat a minute, grams, or the number of a sleep stage. Returns `None` if
    /// the time, value or unit is unreadable.
    fn parse_sample(&self) -> Option<DatedSample> {
        let (measure, value) = match (self.type_name, self.unit) {
            (STEPS, "count") => (Measure::Steps, self.scaled_value(1.0)?),
            (PULSE, "count/min") => (Measure::Pulse, self.scaled_value(10.0)?),
            (WEIGHT, unit) => {
                let (_, grams) = GRAMS_PER_UNIT.iter().find(|(known, _)| *known == unit)?;
                (Measure::Weight, self.scaled_value(*grams)?)
            }
            (SLEEP, _) => match self.value.strip_prefix("HKCategoryValueSleepAnalysis")? {
                "InBed" => (Measure::InBed, 0),
                stage => {
                    let (_, number) = STAGES.iter().find(|(known, _)| *known == stage)?;
                    (Measure::Sleep, *number)
                }
            },
            _ => return None,
        };

        let (start, offset_minutes) = parse_time(self.start)?;
        let end = if self.end == self.start {
            start
        } else {
            parse_time(self.end)?.0
        };

        let sample = Sample {
            start,
            seconds: (end - start).try_into().ok()?,
            value,
        }
        .checked()?;
        let shift = if self.type_name == SLEEP {
            EVENING_SECONDS
        } else {
            0
        };
        let day = (start + i64::from(offset_minutes) * 60 + shift).div_euclid(DAY_SECONDS);
        Some(DatedSample {
            measure,
            day: day.try_into().ok()?,
            offset_minutes,
            sample,
        })
    }

    /// The record's value times `factor`, rounded. Returns `None` if it is not a number, or out of
    /// range.
    fn scaled_value(&self, factor: f64) -> Option<u32> {
        let value = (self.value.parse::<f64>().ok()? * factor).round();
        (0.0..=u32::MAX.into())
            .contains(&value)
            .then_some(value as u32)
    }
}

/// The time that the element `ExportDate` gives, in seconds since 1970.
fn parse_export_date(element: &BytesStart<'_>) -> Option<i64> {
    let attribute = element
        .attributes()
        .with_checks(false)
        .map_while(Result::ok)
        .find(|attribute| matches!(attribute.key.as_ref(), "value"))?;
    let (seconds, _) = parse_time(&attribute.value)?;
    Some(seconds)
}

/// Reads a time such as `2026-03-02 08:00:00 +0100` as seconds since 1970, with its offset in
/// minutes.
fn parse_time(text: &str) -> Option<(i64, i16)> {
    let text: &[u8; 25] = text.as_bytes().try_into().ok()?;
    let two_digits = |index: usize, max: i8| {
        let tens = text[index].wrapping_sub(b'0');
        let ones = text[index + 1].wrapping_sub(b'0');
        if tens >= 10 || ones >= 10 {
            return None;
        }
        let number = (tens * 10 + ones).cast_signed();
        (number <= max).then_some(number)
    };
    let sign = match [
        text[4], text[7], text[10], text[13], text[16], text[19], text[20],
    ] {
        [b'-', b'-', b' ', b':', b':', b' ', b'+'] => 1,
        [b'-', b'-', b' ', b':', b':', b' ', b'-'] => -1,
        _ => return None,
    };

    let year = i16::from(two_digits(0, 99)?) * 100 + i16::from(two_digits(2, 99)?);
    let day = day_number(Date::new(year, two_digits(5, 12)?, two_digits(8, 31)?).ok()?);
    let hour = i64::from(two_digits(11, 23)?);
    let minute = i64::from(two_digits(14, 59)?);
    let second = i64::from(two_digits(17, 60)?);
    let offset_minutes =
        sign * (i16::from(two_digits(21, 18)?) * 60 + i16::from(two_digits(23, 59)?));

    let utc_minutes = hour * 60 + minute - i64::from(offset_minutes);
    Some((
        i64::from(day) * DAY_SECONDS + utc_minutes * 60 + second,
        offset_minutes,
    ))
}
