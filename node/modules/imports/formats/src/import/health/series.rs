//! The samples of one day, measure and source, and the `health` record that holds them.
//!
//! The field `samples` has three numbers for each sample, each as the difference to that of the
//! sample before, in zigzag LEB128: its start in seconds since 1970, its length in seconds, and its
//! value. The value is steps, grams, tenths of a beat a minute, or HealthKit's number for a stage
//! of sleep.
//!
//! Reading never panics, since the bytes may come from a hostile child, or from an edited record.

use std::{cmp::Reverse, collections::BTreeMap, ops::Range};

use allod_api::HEALTH_KIND;
use allod_protocol::model::{
    limits::VALUE_MAX_BYTES,
    path::FieldName,
    value::{self, Decimal, Moment, Scalar, Value},
};
use jiff::{Span, civil::Date};
use serde::{Deserialize, Serialize};
use strum::{EnumIter, IntoEnumIterator};

use crate::import::{
    ImportItem, Position, Reason, Skipped, digest::Digest, limits::LABEL_MAX_BYTES, value_too_large,
};

pub(super) const DAY_SECONDS: i64 = 86_400;
const SECOND_MICROS: i64 = 1_000_000;
/// The stage of lying awake, which does not count as sleep.
pub(super) const AWAKE: u32 = 2;
const EPOCH: Date = jiff::civil::date(1970, 1, 1);
/// The days from 1900 to 2199, which are those that the sums know.
const DAY_RANGE: Range<i32> = -25_567..84_006;
/// The longest sample. Some apps write one for a whole day, which has 25 hours when clocks go back.
const SAMPLE_MAX_SECONDS: u32 = 25 * 3_600;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, EnumIter)]
pub(super) enum Measure {
    Steps,
    Sleep,
    InBed,
    Weight,
    Pulse,
}

impl Measure {
    /// Its name in a record.
    const fn name(self) -> &'static str {
        match self {
            Self::Steps => "steps",
            Self::Sleep => "sleep",
            Self::InBed => "in_bed",
            Self::Weight => "weight",
            Self::Pulse => "pulse",
        }
    }

    const fn unit(self) -> &'static str {
        match self {
            Self::Steps => "steps",
            Self::Sleep | Self::InBed => "h",
            Self::Weight => "kg",
            Self::Pulse => "bpm",
        }
    }
}

/// The type of device that a source is. Where two measured the same time, the earlier variant wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Device {
    Watch,
    Phone,
    Other,
}

impl Device {
    /// Detects the type of device from a source's name, a model, or the field `device` of a record.
    #[must_use]
    pub fn from_name(name: &str) -> Self {
        let name = name.to_lowercase();
        let has_word = |wanted| {
            name.split(|letter: char| !letter.is_alphanumeric())
                .any(|word| word == wanted)
        };
        if has_word("watch") {
            Self::Watch
        } else if has_word("iphone") || has_word("phone") {
            Self::Phone
        } else {
            Self::Other
        }
    }

    const fn as_str(self) -> &'static str {
        match self {
            Self::Watch => "watch",
            Self::Phone => "phone",
            Self::Other => "other",
        }
    }
}

/// One measurement. `start` is in seconds since 1970.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Sample {
    pub(super) start: i64,
    pub(super) seconds: u32,
    pub(super) value: u32,
}

impl Sample {
    /// Returns the sample if it starts between 1900 and 2199 and lasts at most 25 hours. That keeps
    /// all sums far from overflowing.
    pub(super) fn checked(self) -> Option<Self> {
        let times = i64::from(DAY_RANGE.start + 2) * DAY_SECONDS
            ..i64::from(DAY_RANGE.end - 2) * DAY_SECONDS;
        (times.contains(&self.start) && self.seconds <= SAMPLE_MAX_SECONDS).then_some(self)
    }

    /// The time that the sample covers, in seconds since 1970. A sample of one instant is given one
    /// second, so that it can overlap with others.
    pub(super) fn interval(self) -> Range<i64> {
        self.start..self.start + i64::from(self.seconds.max(1))
    }

    /// Encodes the field `samples`.
    pub(super) fn encode_all(samples: &[Self]) -> Vec<u8> {
        let mut encoder = Encoder::default();
        for sample in samples {
            encoder.push(*sample);
        }
        encoder.bytes
    }

    /// Decodes the field `samples`. Returns `None` if it is malformed or implausible.
    pub(super) fn decode_all(mut bytes: &[u8]) -> Option<Vec<Self>> {
        let mut samples = Vec::new();
        let mut last = Self::default();
        while !bytes.is_empty() {
            let mut next = |before: i64| before.checked_add(take_varint(&mut bytes)?);
            let start = next(last.start)?;
            let seconds = next(last.seconds.into())?;
            let value = next(last.value.into())?;
            last = Self {
                start,
                seconds: seconds.try_into().ok()?,
                value: value.try_into().ok()?,
            }
            .checked()?;
            samples.push(last);
        }
        Some(samples)
    }
}

/// Encodes samples in any order.
#[derive(Default)]
pub(super) struct Encoder {
    pub(super) bytes: Vec<u8>,
    last: Sample,
}

impl Encoder {
    /// Appends a sample as three zigzag LEB128 numbers: the differences of its start, length and
    /// value from those of the sample before.
    pub(super) fn push(&mut self, sample: Sample) {
        let numbers = |sample: Sample| [sample.start, sample.seconds.into(), sample.value.into()];
        for (number, before) in numbers(sample).into_iter().zip(numbers(self.last)) {
            let difference = number - before;
            let mut zigzag = ((difference << 1) ^ (difference >> 63)).cast_unsigned();
            while zigzag >= 0x80 {
                self.bytes.push(zigzag as u8 | 0x80);
                zigzag >>= 7;
            }
            self.bytes.push(zigzag as u8);
        }
        self.last = sample;
    }
}

/// Takes a signed number in zigzag LEB128 from the front of `from`. It may have up to six bytes,
/// which is enough for any time.
fn take_varint(from: &mut &[u8]) -> Option<i64> {
    let mut zigzag = 0_i64;
    for shift in [0, 7, 14, 21, 28, 35] {
        let byte = *from.split_off_first()?;
        zigzag |= i64::from(byte & 0x7f) << shift;
        if byte < 0x80 {
            return Some((zigzag >> 1) ^ -(zigzag & 1));
        }
    }
    None
}

/// What a `health` record is about, and its samples.
pub struct Series {
    pub(super) measure: Measure,
    /// The days since 1970.
    pub(super) day: i32,
    pub(super) source: String,
    pub(super) device: Device,
    pub(super) offset: String,
    pub(super) samples: Vec<u8>,
    /// When the export that last changed its samples was made, in seconds since 1970.
    pub(super) exported: Option<i64>,
}

impl Series {
    /// A series without samples, for `day` counted from 1970. Returns `None` if the day is not
    /// between 1900 and 2199.
    pub(super) fn new(
        measure: Measure,
        day: i32,
        source: String,
        device: Device,
        offset_minutes: i16,
    ) -> Option<Self> {
        let sign = if offset_minutes < 0 { '-' } else { '+' };
        let minutes = offset_minutes.unsigned_abs();
        let offset = format!("{sign}{:02}:{:02}", minutes / 60, minutes % 60);
        DAY_RANGE.contains(&day).then(|| Self {
            measure,
            day,
            source,
            device,
            offset,
            samples: Vec::new(),
            exported: None,
        })
    }

    /// Reads a `health` record by its id and its fields. Returns `None` for one that no export
    /// made, such as a gift.
    pub fn from_record<'v>(id: &str, field: impl Fn(&str) -> Option<&'v Value>) -> Option<Self> {
        let text = |name| {
            field(name)
                .map(Value::to_string)
                .filter(|text| text.len() <= LABEL_MAX_BYTES)
        };
        let Value::Scalar(Scalar::Bytes(samples)) = field("samples")? else {
            return None;
        };

        let measure = text("measure")?;
        let day = day_number(text("date")?.parse().ok()?);
        if !DAY_RANGE.contains(&day) {
            return None;
        }

        let exported = match field("exported") {
            Some(Value::Scalar(Scalar::Instant(at))) => Some(at.as_micros() / SECOND_MICROS),
            _ => None,
        };
        let series = Self {
            measure: Measure::iter().find(|known| known.name() == measure)?,
            day,
            source: text("source")?,
            device: Device::from_name(&text("device").unwrap_or_default()),
            offset: text("offset").unwrap_or_default(),
            samples: samples.to_vec(),
            exported,
        };
        (series.id() == id).then_some(series)
    }

    /// The id of the series' record: its date, its measure and a digest of its source. The digest
    /// keeps a lent figure from revealing the name of somebody's watch.
    fn id(&self) -> String {
        format!(
            "{}-{}-{}",
            date_of_day(self.day),
            self.measure.name(),
            Digest::from_parts([&self.source]).short_hex()
        )
    }

    /// Builds the series' `health` record from `samples`, without duplicates, and with their sum or
    /// their mean, minimum and maximum. Returns the reason to skip it if there are no samples, or
    /// if they don't fit in a field.
    pub(super) fn to_record(&self, mut samples: Vec<Sample>) -> Result<ImportItem, Skipped> {
        samples.sort_unstable();
        samples.dedup();
        let encoded = Sample::encode_all(&samples);

        let skipped = |reason| Skipped {
            place: Position::RowOf(format!("{HEALTH_KIND}/{}", self.id())),
            reason,
        };
        if encoded.len() > VALUE_MAX_BYTES - LABEL_MAX_BYTES {
            return Err(skipped(value_too_large("samples")));
        }

        let values = || samples.iter().map(|sample| u64::from(sample.value));
        let (min, max) = values()
            .min()
            .zip(values().max())
            .ok_or_else(|| skipped(Reason::NoValue {}))?;
        let count = samples.len() as u64;
        let mut fields = self.describe(count);

        match self.measure {
            Measure::Weight | Measure::Pulse => {
                // Weight is stored in grams, and the pulse in tenths.
                let scale = if self.measure == Measure::Weight {
                    3
                } else {
                    1
                };
                let mean = (values().sum::<u64>() + count / 2) / count;
                for (name, figure) in [("mean", mean), ("min", min), ("max", max)] {
                    fields.push((name, decimal_value(figure, scale)));
                }
            }
            Measure::Steps | Measure::Sleep | Measure::InBed => {
                let with_days = samples.into_iter().map(|sample| (sample, self.day));
                let mut total = Total::new(self.measure);
                total.add_source(with_days.collect(), self.day);
                let sum = if self.measure == Measure::Steps {
                    decimal_value(total.steps(), 0)
                } else {
                    total.hours()
                };
                fields.push(("sum", sum));
            }
        }

        Ok(self.record_with(fields, encoded))
    }

    /// Builds the record of a series whose samples were all removed. It has no figure, and its time
    /// keeps an older export from bringing the samples back.
    pub(super) fn to_empty_record(&self) -> ImportItem {
        self.record_with(self.describe(0), Vec::new())
    }

    /// The fields of its record other than the figures and the samples.
    fn describe(&self, count: u64) -> Vec<(&'static str, Value)> {
        let mut fields = vec![
            ("offset", Value::text(&self.offset)),
            ("measure", Value::text(self.measure.name())),
            ("source", Value::text(&self.source)),
            ("device", Value::text(self.device.as_str())),
            ("unit", Value::text(self.measure.unit())),
            ("count", integer_value(count)),
        ];

        let micros = self.exported.and_then(|at| at.checked_mul(SECOND_MICROS));
        if let Some(at) = micros.and_then(Moment::from_micros) {
            fields.push(("exported", Value::Scalar(Scalar::Instant(at))));
        }
        fields
    }

    fn record_with(&self, mut fields: Vec<(&str, Value)>, samples: Vec<u8>) -> ImportItem {
        fields.push(("samples", Value::Scalar(Scalar::Bytes(samples))));
        dated_record(&format!("{HEALTH_KIND}/{}", self.id()), self.day, fields)
    }
}

/// The steps or the time of one day, in which each second counts once.
pub(super) struct Total {
    measure: Measure,
    /// The times that samples have covered so far, as start and end. They neither overlap nor
    /// touch.
    covered: BTreeMap<i64, i64>,
    /// Thousandths of a step, or seconds.
    sum: u64,
}

impl Total {
    pub(super) const fn new(measure: Measure) -> Self {
        Self {
            measure,
            covered: BTreeMap::new(),
            sum: 0,
        }
    }

    /// Adds the samples of one source to the total of `day`. Sources must be added best first.
    ///
    /// Each sample comes with its own day, and adds only the share of its time that no earlier
    /// sample has covered. Samples of another day, and those of lying awake, add nothing, but still
    /// cover their time.
    pub(super) fn add_source(&mut self, mut samples: Vec<(Sample, i32)>, day: i32) {
        let has_stages = self.measure == Measure::Sleep;
        let is_awake = |sample: &Sample| has_stages && sample.value == AWAKE;
        // An app that keeps raising a day's total leaves several samples with one start, of which
        // the largest is true.
        samples.sort_unstable_by_key(|(sample, day)| {
            (
                is_awake(sample),
                sample.start,
                Reverse((sample.seconds, sample.value)),
                *day,
            )
        });

        for (sample, its_day) in samples {
            let seconds = self.cover(sample.interval());
            if its_day == day && !is_awake(&sample) {
                self.sum = self.sum.saturating_add(match self.measure {
                    Measure::Steps => {
                        u64::from(sample.value) * 1_000 * seconds / u64::from(sample.seconds.max(1))
                    }
                    _ => seconds,
                });
            }
        }
    }

    /// Covers a time, and returns how many of its seconds were not covered before.
    fn cover(&mut self, time: Range<i64>) -> u64 {
        let mut uncovered = time.end - time.start;
        let mut joined = time.clone();
        while let Some((&start, &end)) = self.covered.range(..=time.end).next_back()
            && end >= time.start
        {
            self.covered.remove(&start);
            uncovered -= end.min(time.end) - start.max(time.start);
            joined = joined.start.min(start)..joined.end.max(end);
        }

        self.covered.insert(joined.start, joined.end);
        uncovered.unsigned_abs()
    }

    pub(super) const fn is_zero(&self) -> bool {
        self.sum == 0
    }

    /// The total in whole steps, rounded.
    pub(super) const fn steps(&self) -> u64 {
        self.sum.saturating_add(500) / 1_000
    }

    /// The total in hours, rounded to hundredths. A hundredth of an hour is 36 seconds.
    pub(super) fn hours(&self) -> Value {
        decimal_value(self.sum.saturating_add(18) / 36, 2)
    }
}

pub(super) fn integer_value(number: u64) -> Value {
    Value::Scalar(Scalar::Integer(number.into()))
}

fn decimal_value(coefficient: u64, scale: u8) -> Value {
    Value::Scalar(Scalar::Decimal(Decimal::new(coefficient.into(), scale)))
}

/// A record with the field `date` and these others.
pub(super) fn dated_record(path: &str, day: i32, fields: Vec<(&str, Value)>) -> ImportItem {
    let day = value::Date::parse(&date_of_day(day).to_string())
        .expect("each of the days has four digits in its year");
    let fields = [("date", Value::Scalar(Scalar::Date(day)))]
        .into_iter()
        .chain(fields);
    let named = fields.map(|(name, value)| {
        (
            FieldName::parse(name).expect("the names are constants"),
            value,
        )
    });
    ImportItem::new(
        path.parse()
            .expect("a kind, a date and plain words are a path"),
        named.collect(),
    )
}

/// The date that lies this many days after 1 January 1970.
pub(super) fn date_of_day(day: i32) -> Date {
    EPOCH.saturating_add(Span::new().days(day))
}

/// The number of days from 1 January 1970 to this date.
pub(super) fn day_number(date: Date) -> i32 {
    (date.duration_since(EPOCH).as_secs() / DAY_SECONDS) as i32
}
