//! Reads and writes the file of column maps in a home.

use std::{
    io,
    path::Path,
    sync::{Mutex, PoisonError},
};

use allod_platform::home::replace_file;

use super::{TableMap, TableMaps, layout_of_shape};

const FILE: &str = "tables.toml";
/// The key of the imports in that file. No shape can equal it.
const IMPORTS: &str = "imports";
/// How many recent imports are remembered for each layout. Undoing one of them forgets its map.
const IMPORTS_MAX: usize = 50;

impl TableMaps {
    /// Loads a home's maps. An unreadable file counts as empty, so the user is asked again.
    #[must_use]
    pub fn load(home: &Path) -> Self {
        let text = std::fs::read_to_string(home.join(FILE)).unwrap_or_default();
        let mut keys: toml::Table = toml::from_str(&text).unwrap_or_default();
        let imports = keys
            .remove(IMPORTS)
            .and_then(|imports| imports.try_into().ok())
            .unwrap_or_default();
        Self {
            maps: keys.try_into().unwrap_or_default(),
            imports,
        }
    }

    /// Stores a map for the next table of this shape, until `import` is undone. Without a map, it
    /// records that this import used the stored one.
    ///
    /// # Errors
    /// If the file of maps can't be replaced.
    pub fn remember(
        home: &Path,
        shape: &str,
        map: Option<TableMap>,
        import: Option<&str>,
    ) -> io::Result<()> {
        Self::update(home, |stored| {
            if let Some(map) = map {
                stored.maps.insert(
                    shape.to_owned(),
                    TableMap {
                        signs: map.signs,
                        ..TableMap::default()
                    },
                );

                // The next file may have more lines above its header.
                let header = map.header.filter(|line| *line == 0);
                stored.maps.insert(
                    layout_of_shape(shape).to_owned(),
                    TableMap {
                        signs: None,
                        header,
                        ..map
                    },
                );
            }

            let imports = stored
                .imports
                .entry(layout_of_shape(shape).to_owned())
                .or_default();
            if let Some(import) =
                import.filter(|import| imports.iter().all(|known| known != import))
            {
                imports.insert(0, import.to_owned());
                imports.truncate(IMPORTS_MAX);
            }
        })
    }

    /// Forgets the maps by which an import was read, so that a wrong answer can be given again.
    ///
    /// # Errors
    /// If the file of maps can't be replaced.
    pub fn forget(home: &Path, import: &str) -> io::Result<()> {
        Self::update(home, |Self { maps, imports }| {
            maps.retain(|shape, map| match imports.get(layout_of_shape(shape)) {
                Some(imports) => imports.iter().all(|known| known != import),
                // A map without a list of imports can't be traced to one. It is forgotten if it
                // gives the order of day and month, but no decimal separator or column.
                None => map.days.is_none() || map.decimal.is_some() || !map.columns.is_empty(),
            });
            imports.retain(|layout, _| maps.contains_key(layout));
        })
    }

    /// Loads the maps, applies `change`, and writes them back if they differ.
    fn update(home: &Path, change: impl FnOnce(&mut Self)) -> io::Result<()> {
        static ONE_AT_A_TIME: Mutex<()> = Mutex::new(());
        let _guard = ONE_AT_A_TIME.lock().unwrap_or_else(PoisonError::into_inner);
        let before = Self::load(home);
        let mut changed = before.clone();
        change(&mut changed);
        if changed == before {
            return Ok(());
        }

        let mut keys = toml::Table::try_from(&changed.maps).map_err(io::Error::other)?;
        keys.insert(
            IMPORTS.to_owned(),
            toml::Value::try_from(&changed.imports).map_err(io::Error::other)?,
        );
        replace_file(&home.join(FILE), keys.to_string().as_bytes())
    }
}
