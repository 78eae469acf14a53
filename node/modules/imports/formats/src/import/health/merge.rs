//! Joins the records of an export with the stored ones, and makes each day's `steps` and `sleep`
//! from all sources.
//!
//! An export replaces the days from its first one on, so a sample that it lacks is removed. It
//! changes no series that a newer export has written, and one without a date only adds. Apple
//! writes all times in the zone in which the export was made, so a later one may date a known sample
//! a day earlier or later. It then stays on its first day.

use std::collections::{BTreeMap, BTreeSet};

use allod_api::HEALTH_KIND;
use allod_platform::sandbox::Stopped;

use super::series::{Measure, Sample, Series, Total, date_of_day, dated_record, integer_value};
use crate::import::{ImportItem, Records, Skipped};

/// All series by measure, day and source.
struct SeriesIndex(BTreeMap<(Measure, i32), BTreeMap<String, Series>>);

/// The measure, the day and the source of a series.
type SeriesKey = (Measure, i32, String);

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

    let mut reduced = known.drop_removed_samples(&imported);

    let mut step_days = BTreeSet::new();
    let mut sleep_days = BTreeSet::new();
    let mut note_day = |measure: Measure, day: i32| {
        // A sample around midnight covers time of the next day.
        let around = day - 1..=day + 1;
        match measure {
            Measure::Steps => step_days.extend(around),
            Measure::Sleep | Measure::InBed => sleep_days.extend(around),
            Measure::Weight | Measure::Pulse => {}
        }
    };

    let mut records = Records::default();
    let mut skipped = Vec::new();
    for item in imported.iter() {
        let mut series = series_of(&item).ok_or(Stopped::Crashed)?;
        let samples = Sample::decode_all(&series.samples).ok_or(Stopped::Crashed)?;
        note_day(series.measure, series.day);

        let samples = known.merge_samples(&mut series, samples);
        if !samples.is_empty() {
            match series.to_record(samples) {
                Ok(item) => {
                    known.insert(series_of(&item).ok_or(Stopped::Crashed)?);
                    reduced.remove(&(series.measure, series.day, series.source));
                    records.push(&item);
                }
                Err(skip) => skipped.push(skip),
            }
        }
    }

    for (measure, day, source) in reduced {
        note_day(measure, day);
        if let Some(series) = known.get(measure, day, &source) {
            // Fewer samples than were stored fit in a field, so only none at all fail.
            let samples = Sample::decode_all(&series.samples).unwrap_or_default();
            let item = series.to_record(samples);
            records.push(&item.unwrap_or_else(|_| series.to_empty_record()));
        }
    }

    // A day whose samples were all removed gets a record without a figure.
    for day in step_days {
        if !known.has_day(Measure::Steps, day) {
            continue;
        }

        let total = known.total(Measure::Steps, day);
        let count = total.map(|total| ("count", integer_value(total.steps())));
        records.push(&dated_record(
            &format!("steps/{}", date_of_day(day)),
            day,
            Vec::from_iter(count),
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
        if known.has_day(Measure::Sleep, day) || known.has_day(Measure::InBed, day) {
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

    fn get(&self, measure: Measure, day: i32, source: &str) -> Option<&Series> {
        self.0.get(&(measure, day))?.get(source)
    }

    fn has_day(&self, measure: Measure, day: i32) -> bool {
        self.0.contains_key(&(measure, day))
    }

    /// Drops the samples that the `imported` export should have and lacks, since the person has
    /// removed them. Returns the series that have lost samples, or have none.
    fn drop_removed_samples(&mut self, imported: &Records) -> BTreeSet<SeriesKey> {
        let mut reduced = BTreeSet::new();
        let first = imported.iter().next().as_ref().and_then(series_of);
        let Some(exported) = first.and_then(|series| series.exported) else {
            return reduced;
        };
        if self.0.is_empty() {
            return reduced;
        }

        let mut export = Self(BTreeMap::new());
        for series in imported.iter().filter_map(|item| series_of(&item)) {
            export.insert(series);
        }

        // The export of a new phone lacks the days before it, of which nothing was removed.
        let first_day = export.0.keys().map(|(_, day)| *day).min();
        for series in self.0.values_mut().flat_map(BTreeMap::values_mut) {
            if Some(series.day) < first_day || series.exported > Some(exported) {
                continue;
            }

            let mut samples = Sample::decode_all(&series.samples).unwrap_or_default();
            let count_before = samples.len();
            let present = export.samples_around(series);
            samples.retain(|sample| sample.start > exported || present.contains(sample));

            let has_lost_samples = samples.len() < count_before;
            if has_lost_samples {
                series.samples = Sample::encode_all(&samples);
                series.exported = Some(exported);
            }
            if has_lost_samples || samples.is_empty() {
                reduced.insert((series.measure, series.day, series.source.clone()));
            }
        }
        reduced
    }

    /// The samples with the measure and source of `series`, of its day and the two beside it.
    fn samples_around(&self, series: &Series) -> BTreeSet<Sample> {
        (series.day - 1..=series.day + 1)
            .filter_map(|day| self.get(series.measure, day, &series.source))
            .flat_map(|other| Sample::decode_all(&other.samples).unwrap_or_default())
            .collect()
    }

    /// Returns the new `samples` of `series` together with the known ones of the same day and
    /// source. Samples that are already known under the day before or after are dropped. If the day
    /// is known, `series` keeps the stored offset from UTC, and gets the better of the two device
    /// types. It keeps the stored time of export too, unless it brings a new sample.
    fn merge_samples(&self, series: &mut Series, mut samples: Vec<Sample>) -> Vec<Sample> {
        let series_on = |day| self.get(series.measure, day, &series.source);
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
            // What an older export has beyond a newer one was removed in between.
            if series.exported.is_some() && series.exported < same.exported {
                samples.clear();
            }

            let stored = Sample::decode_all(&same.samples).unwrap_or_default();
            samples.retain(|sample| stored.binary_search(sample).is_err());
            if samples.is_empty() || series.exported.is_none() {
                series.exported = same.exported;
            }

            samples.extend(stored);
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
