//! Reads steps, sleep, weight and pulse from an export of Apple Health.
//!
//! An export's XML may have gigabytes, so it takes three steps:
//!
//! 1. The child that opens files streams it, and [`condense`]s it to about a hundredth.
//! 2. The result is imported like any file. Its reader makes a `health` record for each day,
//!    measure and source.
//! 3. The node [`merge`]s these with the stored ones, and adds each day's `steps` and `sleep`.

mod export;
pub mod merge;
mod series;
#[cfg(test)]
mod tests;

use std::io::{self, Read};

use serde::{Deserialize, Serialize};

#[doc(hidden)]
use allod_api::file_format::Format;

use self::{
    export::Export,
    series::{Measure, Sample},
};
pub use self::{
    export::count_attributes,
    merge::merge,
    series::{Device, Series},
};
use super::{
    Collector, EncodedImport, Hints, ImportError, Notes, Position, Reason, budget::truncate_label,
};

/// How a condensed export begins. It passes only between processes of one program, and is never
/// stored.
const CONDENSED_MAGIC: &[u8] = b"\0Allod: condensed health 1\0";

/// What is kept of an export.
#[derive(Default, Serialize, Deserialize)]
struct Condensed<'c> {
    #[serde(borrow)]
    days: Vec<DaySamples<'c>>,
    /// The number of entries in the export's other lists.
    other_entries: u64,
    /// The number of samples whose time, value or unit is unreadable, by the name of their list.
    unreadable: Vec<(&'c str, u64)>,
    /// The item at which the reading ended too early, and whether that is because the export holds
    /// too much.
    stopped_at: Option<(u64, bool)>,
    /// When the export was made, in seconds since 1970. One that ended too early has no such time,
    /// since what it lacks may not have been removed.
    exported: Option<i64>,
}

/// The samples of one day, measure and source, in the order of the export.
#[derive(Serialize, Deserialize)]
struct DaySamples<'d> {
    measure: Measure,
    day: i32,
    source: &'d str,
    device: Device,
    offset_minutes: i16,
    #[serde(with = "serde_bytes")]
    samples: &'d [u8],
}

pub(super) fn recognises(text: &str) -> bool {
    text.starts_with('<') && export::find_root(text.as_bytes()).is_some()
}

pub(super) fn is_condensed(bytes: &[u8]) -> bool {
    bytes.starts_with(CONDENSED_MAGIC)
}

/// Whether a file that begins like this may be the XML of an export. A document's original is never
/// taken for one.
pub(super) fn may_be_export(beginning: &[u8], name: &str) -> bool {
    !is_condensed(beginning)
        && !allod_api::export_layout::is_original(name)
        && export::find_root(beginning).is_some()
}

/// Whether a member of an archive is an electrocardiogram or a clinic's record, which look like any
/// table or JSON.
pub(super) fn is_medical_record(name: &str) -> bool {
    let inside = name
        .strip_prefix("apple_health_export/")
        .unwrap_or_default();
    inside.starts_with("electrocardiograms/") || inside.starts_with("clinical-records/")
}

/// Streams the XML of an export, and returns a small file with the same records. It fails only if
/// reading does.
pub(super) fn condense(file: &mut dyn Read) -> io::Result<Vec<u8>> {
    let export = Export::read(file)?;
    let mut bytes = CONDENSED_MAGIC.to_vec();
    bincode::serde::encode_into_std_write(
        export.condensed(),
        &mut bytes,
        bincode::config::standard(),
    )
    .map_err(io::Error::other)?;

    // This child stays for the next file, while three other processes hold the samples.
    drop(export);
    allod_platform::process::give_back_memory();
    Ok(bytes)
}

/// Reads the XML of an export of Apple Health, or what [`condense`] made of it, into one `health`
/// record for each day, measure and source. Unreadable samples, other measures and an early end are
/// reported.
pub(super) fn read(bytes: &[u8], _: &Hints<'_>) -> Result<EncodedImport, ImportError> {
    let cut_off = || Condensed {
        stopped_at: Some((1, false)),
        ..Condensed::default()
    };
    let export;
    let condensed = match bytes.strip_prefix(CONDENSED_MAGIC) {
        Some(rest) => bincode::serde::borrow_decode_from_slice(rest, bincode::config::standard())
            .map_or_else(|_| cut_off(), |(condensed, _)| condensed),
        None => {
            export = Export::read(&mut &*bytes);
            export
                .as_ref()
                .map_or_else(|_| cut_off(), Export::condensed)
        }
    };
    let mut collected = Collector::for_file(bytes);
    let exported = condensed.exported;

    if let Some((item, is_full)) = condensed.stopped_at {
        let reason = if is_full {
            Reason::ExportFull {}
        } else {
            Reason::CutOff {}
        };
        collected.skip(Position::Item(item), reason);
    }

    for (list, count) in condensed.unreadable {
        collected.skip(
            Position::List(truncate_label(list)),
            Reason::UnreadableSamples { count },
        );
    }

    for DaySamples {
        measure,
        day,
        source,
        device,
        offset_minutes,
        samples,
    } in condensed.days
    {
        let series = Series::new(measure, day, truncate_label(source), device, offset_minutes);
        let item = series
            .map(|series| Series { exported, ..series })
            .zip(Sample::decode_all(samples))
            .map(|(series, samples)| series.to_record(samples));
        match item {
            Some(Ok(item)) => collected.add_record(item, Position::FurtherOn)?,
            Some(Err(skipped)) => collected.skip(skipped.place, skipped.reason),
            None => collected.skip(Position::FurtherOn, Reason::CutOff {}),
        }
    }

    if condensed.other_entries > 0 {
        collected.skip(
            Position::OtherLists,
            Reason::OtherMeasure {
                count: condensed.other_entries,
            },
        );
    }
    Ok(collected.finish(Format::AppleHealth, Notes::default()))
}
