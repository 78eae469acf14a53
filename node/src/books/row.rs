//! A record as the books and queries read it.

use allod_protocol::value::Type;

/// A record with its values in their written form.
#[derive(Default)]
pub struct Row {
    pub id: String,
    /// Where its first field came from.
    pub source: String,
    pub cells: Vec<Cell>,
}

/// One field of a [`Row`].
pub struct Cell {
    pub field: String,
    pub of: Option<Type>,
    pub text: String,
}

impl Row {
    /// A field's value; empty if there is none.
    #[must_use]
    pub fn text(&self, field: &str) -> &str {
        self.cells.iter().find(|cell| cell.field == field).map_or("", |cell| &cell.text)
    }
}
