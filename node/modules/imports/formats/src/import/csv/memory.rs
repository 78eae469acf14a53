//! Remembers column maps by the shape of their tables, so that the user answers only once.
//!
//! A table's layout is a digest of its titles, or of its column types if it has no titles. Two
//! banks may use the same titles with opposite signs. So an answer about signs is stored
//! separately, and applies only to files in which the same sign prevails. The shape of a table of
//! payments is therefore `LAYOUT/plus` or `LAYOUT/minus`.

mod file;

use std::collections::BTreeMap;

use allod_api::table::{Sign, TableMap};
use serde::{Deserialize, Serialize};

use crate::import::digest::Digest;

/// The digest of a table's titles, regardless of their order.
pub(super) fn titles_digest(plain_titles: &[String]) -> String {
    let mut sorted: Vec<_> = plain_titles
        .iter()
        .filter(|title| !title.is_empty())
        .collect();
    sorted.sort();
    Digest::from_parts(sorted).short_hex()
}

/// The layout in a table's shape, which is `LAYOUT`, `LAYOUT/plus` or `LAYOUT/minus`.
fn layout_of_shape(shape: &str) -> &str {
    shape.split_once('/').map_or(shape, |(layout, _)| layout)
}

/// A home's stored maps. They contain titles and the values of a direction column, but no other
/// cell.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TableMaps {
    maps: BTreeMap<String, TableMap>,
    /// The imports that were read by each layout's map.
    imports: BTreeMap<String, Vec<String>>,
}

impl TableMaps {
    /// Whether no map is stored.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.maps.is_empty()
    }

    /// The map that is stored under a key. Under a layout it is the whole map without the signs,
    /// and under `LAYOUT/plus` or `LAYOUT/minus` it holds only the signs.
    pub(super) fn get(&self, shape: &str) -> Option<&TableMap> {
        self.maps.get(shape)
    }

    /// Whether any table of this layout used a plus for money out.
    pub(super) fn has_plus_for_money_out(&self, table_layout: &str) -> bool {
        self.maps.iter().any(|(shape, map)| {
            layout_of_shape(shape) == table_layout && map.signs == Some(Sign::PlusIsOut)
        })
    }
}
