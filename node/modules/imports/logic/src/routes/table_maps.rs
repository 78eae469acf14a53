//! Remembers a person's map of a table, which says what its columns mean, for the next table of
//! that shape. It is forgotten when an import that used it is undone.

use allod_api::table::{TableMap, Understood};
use allod_formats::import::TableMaps;
use allod_handlers::server::{Api, Reply};
use allod_runtime::{computer::blocking, failure::Failure};

/// Records that `import` used a map for tables of this `shape`. If the map came with the request
/// (`is_from_request`), it is also stored for the next such table. It does nothing if the columns
/// were only guessed.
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
