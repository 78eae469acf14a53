//! Column maps. The user describes an unusual table once, and the map applies to all files with the same titles.

use std::{collections::BTreeMap, io, path::Path};

use allod_protocol::path::{FieldName, Kind};
use serde::{Deserialize, Serialize};

use super::super::{
    digest::Digest,
    names::{digits_of, plain_name},
    written::{Days, Numbers},
};
use crate::store::home::replace_file;

/// The file in which a home remembers its maps.
const FILE: &str = "tables.toml";

/// The content of a map file.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TableMap {
    /// The kind of the rows.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kind: Option<Kind>,
    /// Whether `03/04/2026` is in April or in March.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub days: Option<DayOrder>,
    /// The decimal separator.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub decimal: Option<Point>,
    /// The columns of fields; `debit` and `credit` are money out and in, `id` is what identifies a row.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub columns: BTreeMap<FieldName, Column>,
}

/// The order of day and month.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum DayOrder {
    DayFirst,
    MonthFirst,
}

/// A decimal separator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Point {
    #[serde(rename = ".")]
    Dot,
    #[serde(rename = ",")]
    Comma,
}

/// A column, given by its title or by its position counted from 1.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum Column {
    Title(String),
    Position(usize),
}

impl TableMap {
    /// Parses a map file. The error message is in English.
    pub fn parse(text: &str) -> Result<Self, String> {
        toml::from_str(text).map_err(|error| error.message().to_owned())
    }

    pub(in crate::import) fn day_order(&self) -> Option<Days> {
        self.days.map(|order| Days::in_order(order == DayOrder::DayFirst))
    }

    pub(in crate::import) fn point(&self) -> Option<Numbers> {
        self.decimal.map(|point| Numbers::with_point(if point == Point::Dot { '.' } else { ',' }))
    }

    /// The titles that a table must have for it.
    pub(super) fn titles(&self) -> impl Iterator<Item = &str> {
        self.columns.values().filter_map(|column| match column {
            Column::Title(title) => Some(title.as_str()),
            Column::Position(_) => None,
        })
    }
}

/// Normalises a column title. A title without Latin letters becomes a digest, since the column's position may change.
pub(super) fn plain_title(title: &str) -> String {
    plain_name(title, "").unwrap_or_else(|| {
        if title.trim().is_empty() {
            return String::new();
        }
        format!("column_{}", digits_of(title.trim()))
    })
}

/// The digest of a table's titles, regardless of their order.
pub(super) fn shape(plain_titles: &[String]) -> String {
    let mut sorted: Vec<_> = plain_titles.iter().filter(|title| !title.is_empty()).collect();
    sorted.sort();
    Digest::of(sorted).short()
}

/// The maps that a home was given, by the shape of their tables. They hold titles, and no cell.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct TableMaps(BTreeMap<String, TableMap>);

impl TableMaps {
    /// Loads a home's maps. An unreadable file counts as empty, so the user is asked again.
    #[must_use]
    pub fn load(home: &Path) -> Self {
        let text = std::fs::read_to_string(home.join(FILE)).unwrap_or_default();
        toml::from_str(&text).unwrap_or_default()
    }

    /// The map for this shape.
    #[must_use]
    pub fn of(&self, shape: &str) -> Option<&TableMap> {
        self.0.get(shape)
    }

    /// Whether there is none.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Keeps a map for the next table of this shape.
    pub fn remember(&mut self, home: &Path, shape: String, map: TableMap) -> io::Result<()> {
        if self.0.get(&shape) == Some(&map) {
            return Ok(());
        }
        self.0.insert(shape, map);
        self.save(home)
    }

    /// Forgets the maps that only say the order of day and month, so that a wrong answer can be given again after an undo.
    pub fn forget_days(&mut self, home: &Path) -> io::Result<()> {
        let before = self.0.len();
        self.0.retain(|_, map| map.days.is_none() || map.decimal.is_some() || !map.columns.is_empty());
        if self.0.len() == before { Ok(()) } else { self.save(home) }
    }

    fn save(&self, home: &Path) -> io::Result<()> {
        let text = toml::to_string(self).expect("titles and words are TOML");
        replace_file(&home.join(FILE), text.as_bytes())
    }
}
