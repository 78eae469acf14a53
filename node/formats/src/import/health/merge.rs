//! Joins the records of an export with the stored ones, and makes each day's `steps` and `sleep`
//! from all sources.
//!
//! No sample is ever removed, so exports can come in any order. Apple writes all times in the zone
//! in which the export was made, so a later one may date a known sample a day earlier or later. It
//! then stays on its first day.

use std::collections::{BTreeMap, BTreeSet};

use allod_api::HEALTH_KIND;
use allod_platform::sandbox::Stopped;

use super::series::{Measure, Sample, Series, Total, date_of_day, dated_record, integer_value};
use crate::import::{ImportItem, Records, Skipped};

/// All series by measure, day and source.
struct SeriesIndex(BTreeMap<(Measure, i32), BTreeMap<String, Series>>);

/// Merges the `health` records that were read from an export with the `stored` series. Returns the
/// records to import in place of `imported`, including each affected day's `steps` and `sleep`, and
/// the series that were too large to store.
///
/// # Errors
/// [`Stopped::Crashed`] if one of `imported` is not a record that the reader makes.
pub fn merge(imported: Records, stored: Vec<Series>) -> Result<(Records, Vec<Skipped>), Stopped> {
    let mut known = SeriesIndex(BTreeMap::new());
    for series in stored {
        known.insert(series);
    }

    let mut records = Records::default();
    let mut skipped = Vec::new();
    let mut step_days = BTreeSet::new();
    let mut sleep_days = BTreeSet::new();
    for item in imported.iter() {
        let mut series = series_of(&item).ok_or(Stopped::Crashed)?;
        let samples = Sample::decode_all(&series.samples).ok_or(Stopped::Crashed)?;
        // A sample around midnight covers time of the next day.
        let around = series.day - 1..=series.day + 1;
        match series.measure {
            Measure::Steps => step_days.extend(around),
            Measure::Sleep | Measure::InBed => sleep_days.extend(around),
            Measure::Weight | Measure::Pulse => {}
        }

        let samples = known.merge_samples(&mut series, samples);
        if !samples.is_empty() {
            match series.to_record(samples) {
                Ok(item) => {
                    known.insert(series_of(&item).ok_or(Stopped::Crashed)?);
                    records.push(&item);
                }
                Err(skip) => skipped.push(skip),
            }
        }
    }

    for day in step_days {
        let Some(total) = known.total(Measure::Steps, day) else {
            continue;
        };
        records.push(&dated_record(
            &format!("steps/{}", date_of_day(day)),
            day,
            vec![("count", integer_value(total.steps()))],
        ));
    }

    for day in sleep_days {
        let mut fields = Vec::new();
        for (name, measure) in [
            ("hours_asleep", Measure::Sleep),
            ("hours_in_bed", Measure::InBed),
        ] {
            if let Some(total) = known.total(measure, day)
                && !total.is_zero()
            {
                fields.push((name, total.hours()));
            }
        }
        if !fields.is_empty() {
            records.push(&dated_record(
                &format!("sleep/{}", date_of_day(day)),
                day,
                fields,
            ));
        }
    }
    Ok((records, skipped))
}

/// Parses an imported record as a series. Returns `None` unless it is a valid `health` record.
fn series_of(item: &ImportItem) -> Option<Series> {
    if item.record.kind.as_str() != HEALTH_KIND {
        return None;
    }
    let field = |wanted: &str| {
        item.fields
            .iter()
            .find(|(name, _)| name.as_str() == wanted)
            .map(|(_, value)| value)
    };
    Series::from_record(item.record.id.as_str(), field)
}

impl SeriesIndex {
    fn insert(&mut self, series: Series) {
        self.0
            .entry((series.measure, series.day))
            .or_default()
            .insert(series.source.clone(), series);
    }

    /// Returns the new `samples` of `series` together with the known ones of the same day and
    /// source. Samples that are already known under the day before or after are dropped. If the day
    /// is known, `series` keeps the stored offset from UTC, and gets the better of the two device
    /// types.
    fn merge_samples(&self, series: &mut Series, mut samples: Vec<Sample>) -> Vec<Sample> {
        let series_on = |day| self.0.get(&(series.measure, day))?.get(&series.source);
        let same_day = series_on(series.day);
        let neighbours = [series_on(series.day - 1), series_on(series.day + 1)];
        for other in neighbours.into_iter().flatten() {
            let others = Sample::decode_all(&other.samples).unwrap_or_default();
            // Most days have nothing in common, which their first and last samples show.
            if let (Some(first), Some(last)) = (others.first(), others.last()) {
                samples.retain(|sample| {
                    !(first..=last).contains(&sample) || others.binary_search(sample).is_err()
                });
            }
        }

        if let Some(same) = same_day {
            samples.extend(Sample::decode_all(&same.samples).unwrap_or_default());
            series.offset = same.offset.clone();
            series.device = same.device.min(series.device);
        }
        samples
    }

    /// Adds up a day's steps or time over all sources, so that no second is counted twice. Where
    /// sources overlap, the watch wins, then the phone, then the others by name. Returns `None` if
    /// the day has no samples.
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

        let own_times = || {
            sources
                .values()
                .flatten()
                .filter(|(_, its_day)| *its_day == day)
                .map(|(sample, _)| sample.interval())
        };
        let start = own_times().map(|time| time.start).min()?;
        let end = own_times().map(|time| time.end).max()?;
        let mut total = Total::new(measure);
        for mut samples in sources.into_values() {
            samples.retain(|(sample, _)| sample.start < end && sample.interval().end > start);
            total.add_source(samples, day);
        }
        Some(total)
    }
}
