//! The rows of tables and the lines of properties, which `row!` makes of typed values.

use allod_api::{Time, Word, Words};
use allod_messages::{Message, plain};

use super::{
    error::CliResult,
    formatting::{safe_list, safe_text},
    screen::{Table, format_local_time, show_table, translate},
};

/// The cells of one row, each with the message id of its column.
pub type Row = Vec<(&'static str, String)>;

/// The columns that hold amounts. They are aligned to the right, so that their digits line up.
const AMOUNT_COLUMNS: [&str; 6] = [
    "column-amount",
    "column-total",
    "column-left-to-pay",
    "column-former-price",
    "column-year-before",
    "column-change",
];

/// A value that a table can show. A missing one gives an empty cell.
pub trait Cell {
    fn to_cell(&self) -> String;
}

/// Implements [`Cell`] for each line of the form `[generics] |name: Type| text;`.
macro_rules! cells {
    ($([$($generics:tt)*] |$value:ident: $type:ty| $text:expr;)+) => {$(
        impl<$($generics)*> Cell for $type {
            fn to_cell(&self) -> String {
                let $value = self;
                $text
            }
        }
    )+};
}

cells! {
    [] |text: str| plain(text);
    [] |text: String| plain(text);
    [] |texts: Vec<String>| safe_list(texts);
    [] |number: u64| number.to_string();
    [] |number: usize| number.to_string();
    [] |time: Time| format_local_time(time);
    [] |message: Message| plain(&translate(message.clone()));
    [T: Words] |word: Word<T>| safe_text(word);
    [T: Cell] |value: Option<T>| value.as_ref().map(T::to_cell).unwrap_or_default();
    [T: Cell + ?Sized] |value: &T| T::to_cell(value);
}

/// Builds a table with one row for each item. An item whose cells are all empty gets no row.
pub fn tabulate<T>(items: impl IntoIterator<Item = T>, to_row: impl Fn(T) -> Row) -> Table {
    table_from_rows(items.into_iter().map(to_row).collect())
}

/// Like [`tabulate`], for rows that are made already.
pub fn table_from_rows(mut rows: Vec<Row>) -> Table {
    rows.retain(|row| row.iter().any(|(_, cell)| !cell.is_empty()));

    let columns: Vec<&str> = match rows.first() {
        Some(row) => row.iter().map(|(column, _)| *column).collect(),
        None => Vec::new(),
    };
    let cells = rows
        .into_iter()
        .map(|row| row.into_iter().map(|(_, cell)| cell).collect())
        .collect();

    let mut table = Table::new(columns.iter().map(translate).collect(), cells);
    for (index, column) in columns.iter().enumerate() {
        if AMOUNT_COLUMNS.contains(column) {
            table.align_right(index);
        }
    }
    table
}

/// Prints items as a table on stdout, unless there are none.
pub fn print_table<T>(items: impl IntoIterator<Item = T>, to_row: impl Fn(T) -> Row) -> CliResult {
    show_table(tabulate(items, to_row))
}
