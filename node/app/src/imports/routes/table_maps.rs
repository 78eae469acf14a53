//! Remembers a person's map of a table for the next table of that shape, until an import that used
//! it is undone.

use allod_core::{computer::blocking, failure::Failure};
use allod_formats::import::{TableMap, TableMaps, Understood};

use crate::server::{Api, Reply};

/// Records that an import used a map. `is_from_request` means that the map came with the request
/// instead of from memory.
pub(super) async fn remember(
    api: &Api,
    shape: String,
    table: &Understood,
    is_from_request: bool,
    import: Option<String>,
) -> Reply<()> {
    if !is_from_request && !table.remembered {
        return Ok(());
    }

    let home = api.home().to_owned();
    let map = if is_from_request {
        TableMap::parse(&table.map).ok()
    } else {
        None
    };
    blocking(move || {
        TableMaps::remember(&home, &shape, map, import.as_deref())
            .map_err(|error| Failure::io(&home, &error))
    })
    .await
}

/// Forgets the maps that this import used.
pub(super) async fn forget(api: &Api, import: String) -> Reply<()> {
    let home = api.home().to_owned();
    blocking(move || TableMaps::forget(&home, &import).map_err(|error| Failure::io(&home, &error)))
        .await
}
