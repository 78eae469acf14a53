//! Joins the records of an export with the stored ones, and makes each day's `steps` and `sleep`
//! from all sources.
//!
//! No sample is ever removed, so exports can come in any order. Apple writes all times in the zone
//! in which the export was made, so a later one may date a known sample a day earlier or later. It
//! then stays on its first day.

use std::collections::{BTreeMap, BTreeSet};

use allod_platform::sandbox::Stopped;

use super::series::{KIND, Measure, Sample, Series, Total, date, dated, whole};
use crate::import::{ImportItem, Records, Skipped};

/// All series by measure, day and source.
struct Known(BTreeMap<(Measure, i32), BTreeMap<String, Series>>);

/// Returns the records to import in place of those that were `read`, and what did not fit in them.
///
/// # Errors
/// If one of those is no record that the reader makes.
pub fn merge(read: Records, stored: Vec<Series>) -> Result<(Records, Vec<Skipped>), Stopped> {
    let mut known = Known(BTreeMap::new());
    stored.into_iter().for_each(|series| known.insert(series));
    let mut records = Records::default();
    let mut skipped = Vec::new();
    let mut walked = BTreeSet::new();
    let mut slept = BTreeSet::new();
    for item in read.iter() {
        let mut series = series_of(&item).ok_or(Stopped::Crashed)?;
        let samples = Sample::decode_all(&series.samples).ok_or(Stopped::Crashed)?;
        // A sample around midnight covers time of the next day.
        let around = series.day - 1..=series.day + 1;
        match series.measure {
            Measure::Steps => walked.extend(around),
            Measure::Sleep | Measure::InBed => slept.extend(around),
            Measure::Weight | Measure::Pulse => {}
        }

        let samples = known.join(&mut series, samples);
        if !samples.is_empty() {
            match series.item(samples) {
                Ok(item) => {
                    known.insert(series_of(&item).ok_or(Stopped::Crashed)?);
                    records.push(&item);
                }
                Err(too_large) => skipped.push(too_large),
            }
        }
    }

    for day in walked {
        let Some(total) = known.total(Measure::Steps, day) else {
            continue;
        };
        records.push(&dated(
            &format!("steps/{}", date(day)),
            day,
            vec![("count", whole(total.steps()))],
        ));
    }

    for day in slept {
        let hours = |(name, measure)| {
            Some((
                name,
                known
                    .total(measure, day)
                    .filter(|sum| !sum.is_zero())?
                    .hours(),
            ))
        };

        let measures = [
            ("hours_asleep", Measure::Sleep),
            ("hours_in_bed", Measure::InBed),
        ];
        let fields: Vec<_> = measures.into_iter().filter_map(hours).collect();
        if !fields.is_empty() {
            records.push(&dated(&format!("sleep/{}", date(day)), day, fields));
        }
    }
    Ok((records, skipped))
}

fn series_of(item: &ImportItem) -> Option<Series> {
    if item.record.kind.as_str() != KIND {
        return None;
    }
    let field = |wanted: &str| {
        item.fields
            .iter()
            .find(|(name, _)| name.as_str() == wanted)
            .map(|(_, value)| value)
    };
    Series::of_record(item.record.id.as_str(), field)
}

impl Known {
    fn insert(&mut self, series: Series) {
        self.0
            .entry((series.measure, series.day))
            .or_default()
            .insert(series.source.clone(), series);
    }

    /// Returns the samples that a series has together with the known ones of its day, and without
    /// those that are known under another day.
    fn join(&self, series: &mut Series, mut samples: Vec<Sample>) -> Vec<Sample> {
        let on = |day| self.0.get(&(series.measure, day))?.get(&series.source);
        let [before, same, after] = [series.day - 1, series.day, series.day + 1].map(on);
        for other in [before, after].into_iter().flatten() {
            let others = Sample::decode_all(&other.samples).unwrap_or_default();
            // Most days have nothing in common, which their first and last samples show.
            if let (Some(first), Some(last)) = (others.first(), others.last()) {
                samples.retain(|one| {
                    !(first..=last).contains(&one) || others.binary_search(one).is_err()
                });
            }
        }

        if let Some(same) = same {
            samples.extend(Sample::decode_all(&same.samples).unwrap_or_default());
            series.offset = same.offset.clone();
            series.device = same.device.min(series.device);
        }
        samples
    }

    /// The total of a day that has samples. The watch counts first, then the phone, then the others
    /// by name.
    fn total(&self, measure: Measure, day: i32) -> Option<Total> {
        self.0.get(&(measure, day))?;
        let mut sources: BTreeMap<_, Vec<(Sample, i32)>> = BTreeMap::new();
        for series in self
            .0
            .range((measure, day - 1)..=(measure, day + 1))
            .flat_map(|(_, all)| all.values())
        {
            let samples = Sample::decode_all(&series.samples).unwrap_or_default();
            let dated = samples.into_iter().map(|sample| (sample, series.day));
            sources
                .entry((series.device, &series.source))
                .or_default()
                .extend(dated);
        }

        let own = || {
            sources
                .values()
                .flatten()
                .filter(|(_, its_day)| *its_day == day)
                .map(|(one, _)| one.time())
        };
        let start = own().map(|time| time.start).min()?;
        let end = own().map(|time| time.end).max()?;
        let mut total = Total::of(measure);
        for mut samples in sources.into_values() {
            samples.retain(|(sample, _)| sample.start < end && sample.time().end > start);
            total.add_source(samples, day);
        }
        Some(total)
    }
}
