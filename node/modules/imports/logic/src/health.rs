//! Joins the records of an Apple Health export with the stored ones, before they are written.

use std::sync::Arc;

use allod_api::{HEALTH_KIND, file_format::Format};
use allod_formats::import::{
    EncodedImport,
    health::{self, Series},
};
use allod_handlers::{
    index::with_index,
    server::{Api, Reply},
};
use allod_platform::process::give_back_memory;
use allod_protocol::{
    model::path::RecordPath,
    operations::scan::{self, ScannedRecord},
    step::tx::{StepResult, Tx},
};
use allod_runtime::{computer::blocking, failure::Failure};
use tokio::sync::{Mutex, OwnedMutexGuard};

/// The records that one step reads, which takes a few milliseconds.
const LOADED_PER_STEP: usize = 250;

/// Lets one export be merged and written at a time, since each would replace the samples that the
/// other has added.
#[derive(Default)]
struct MergeLock(Arc<Mutex<()>>);

/// If `file` is an Apple Health export, replaces its records by their merge with the stored ones.
/// It then returns a guard that keeps other such imports waiting, and which the caller holds until
/// the records are written. Returns `None` for any other file.
pub async fn merge(
    api: &Api,
    name: &str,
    file: &mut EncodedImport,
) -> Reply<Option<OwnedMutexGuard<()>>> {
    if file.format != Format::AppleHealth {
        return Ok(None);
    }

    let guard = Arc::clone(&api.state::<MergeLock>().0).lock_owned().await;
    let stored = load_stored_series(api).await?;

    let imported = std::mem::take(&mut file.records);
    let name = name.to_owned();
    let merged = blocking(move || {
        // The samples were held three times, and the store is about to need memory.
        let merged = health::merge(imported, stored).inspect(|_| give_back_memory());
        merged.map_err(|why| Failure::from_stopped_reader(why, &name))
    });
    let (records, skipped) = merged.await?;

    file.records = records;
    file.skipped.splice(..0, skipped);
    Ok(Some(guard))
}

/// Loads all health records with their samples, in short steps.
async fn load_stored_series(api: &Api) -> Reply<Vec<Series>> {
    let paths = with_index(api, |index| {
        let mut paths = Vec::new();
        index.for_each_row(HEALTH_KIND, &mut |row| {
            paths.extend(format!("{HEALTH_KIND}/{}", row.id).parse::<RecordPath>())
        });
        paths
    });

    let mut loader = SeriesLoader {
        remaining: paths.await?,
        stored: Vec::new(),
    };
    while !loader.remaining.is_empty() {
        loader = api.step(|tx| loader.load_batch(tx)).await?;
    }
    Ok(loader.stored)
}

/// Reads some of the stored records with their samples, which the index does not hold.
struct SeriesLoader {
    remaining: Vec<RecordPath>,
    stored: Vec<Series>,
}

impl SeriesLoader {
    /// Loads one step's worth of records from the end of `remaining` into `stored`. The engine may
    /// visit fewer than were offered, and the others remain.
    fn load_batch(mut self, tx: &mut Tx<'_>) -> StepResult<Self> {
        let start = self.remaining.len().saturating_sub(LOADED_PER_STEP);
        let loaded = scan::visit_records(
            tx,
            &self.remaining[start..],
            &mut |record: &ScannedRecord<'_>| {
                let value_of = |name: &str| {
                    let field = record.fields.iter().find(|field| field.name == name)?;
                    Some(&*field.value)
                };
                self.stored.extend(Series::from_record(record.id, value_of));
            },
        )?;
        self.remaining.drain(start..start + loaded);
        Ok(self)
    }
}
