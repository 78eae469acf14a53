//! A record with its values as text, as sums and SQL queries read it.

use std::str::FromStr;

use allod_protocol::{
    model::{limits::LABEL_MAX_BYTES, value::Type},
    sharing::gift::ID_PREFIX,
    step::command::ImportItem,
};

/// The prefix of the source of a value that Allod took from a collected folder by itself. The
/// file's name follows.
pub const COLLECTED_PREFIX: &str = "collected:";

/// A record with its values as text.
#[derive(Default)]
pub struct Row {
    pub id: String,
    /// Where its first field came from.
    pub source: String,
    pub cells: Vec<Cell>,
}

/// One field of a [`Row`].
#[derive(Default)]
pub struct Cell {
    pub field: String,
    pub value_type: Option<Type>,
    pub text: String,
    /// Whether the person typed it, rather than a file or a company.
    pub is_typed: bool,
}

impl Row {
    /// A field's value, or an empty text if the field is missing.
    #[must_use]
    pub fn text(&self, field: &str) -> &str {
        self.cells
            .iter()
            .find(|cell| cell.field == field)
            .map_or("", |cell| &cell.text)
    }

    /// A field's value, cut to the length of a label by [`truncate_label`].
    #[must_use]
    pub fn short_text(&self, field: &str) -> &str {
        truncate_label(self.text(field))
    }

    /// Whether a company gave it, as a gift or in an answer to a rights request.
    #[must_use]
    pub fn is_given(&self) -> bool {
        self.id.starts_with(ID_PREFIX)
    }

    /// Parses a field's text as a `T`. Returns `None` if that fails.
    pub fn parse<T: FromStr>(&self, field: &str) -> Option<T> {
        self.short_text(field).parse().ok()
    }

    /// Whether the user typed this field.
    pub fn is_typed(&self, field: &str) -> bool {
        self.cells
            .iter()
            .any(|cell| cell.is_typed && cell.field == field)
    }
}

impl From<&ImportItem> for Row {
    fn from(item: &ImportItem) -> Self {
        let cells = item.fields.iter().map(|(field, value)| Cell {
            field: field.as_str().to_owned(),
            value_type: Some(value.value_type()),
            text: value.to_string(),
            is_typed: false,
        });
        Self {
            id: item.record.id.to_string(),
            source: String::new(),
            cells: cells.collect(),
        }
    }
}

/// The name of the file that a value with this source was imported or collected from. It is empty
/// for a file without a name.
pub fn file_of_source(source: &str) -> Option<&str> {
    if source == "import" {
        return Some("");
    }
    source
        .strip_prefix("import:")
        .or_else(|| source.strip_prefix(COLLECTED_PREFIX))
        .or_else(|| source.strip_prefix(allod_protocol::record::SOURCE_OWN_EXPORT))
}

/// The folder of an imported file. An answer to a letter is imported as `COMPANY/FILE`.
pub fn import_folder(source: &str) -> Option<&str> {
    let (folder, _file) = file_of_source(source)?.split_once('/')?;
    Some(folder)
}

/// The first [`LABEL_MAX_BYTES`] of a text. Labels are copied, so this bounds the memory for each
/// record.
#[must_use]
pub fn truncate_label(text: &str) -> &str {
    &text[..text.floor_char_boundary(LABEL_MAX_BYTES)]
}
