//! Reads Amazon's order history, with one record for each item.
//!
//! Orders are not transactions, since the bank's file already counts them.
//!
//! The test files follow descriptions of this format. No real export has been tried.

use allod_api::file_format::Format;
use allod_protocol::model::value::Date;
use allod_text::names::derive_field_name;

use super::{
    EncodedImport, Hints, ImportError,
    cell_parsing::{NumberFormat, parse_instant},
    csv::{
        self,
        entries::{Entries, Entry},
    },
};

/// Whether the first line of a text has the column titles of Amazon's order history.
pub(super) fn recognises(text: &str) -> bool {
    let titles: Vec<_> = text
        .lines()
        .next()
        .unwrap_or_default()
        .split(',')
        .map(derive_field_name)
        .collect();
    ["order_id", "order_date", "asin"]
        .iter()
        .all(|wanted| titles.iter().any(|title| title == wanted))
}

/// Reads Amazon's order history into one `order` record for each row. A cell with an unknown title,
/// or one that doesn't parse, is kept as text under its title.
pub(super) fn read(bytes: &[u8], _: &Hints<'_>) -> Result<EncodedImport, ImportError> {
    let mut entries = Entries::new(bytes, "order", &["number", "asin"]);
    let (titles, rows) = csv::read_titled_rows(bytes, &mut entries);
    for (line, cells) in rows {
        let mut entry = Entry::at_line(line);
        entry.add_text("seller", "Amazon");
        for (title, cell) in titles.iter().zip(&cells) {
            if matches!(cell, "Not Available" | "Not Applicable") {
                continue;
            }

            let number = NumberFormat::with_point('.')
                .parse_amount(cell.trim_matches('\''))
                .map(|amount| amount.signed());
            let day = cell.get(..10).and_then(Date::parse);
            match title.as_str() {
                "order_id" => entry.add_text("number", cell),
                "order_date" if day.is_some() => entry
                    .add_date("date", day)
                    .add_moment("at", parse_instant(cell)),
                "product_name" => entry.add_text("title", cell),
                "order_status" => entry.add_text("status", cell),
                "quantity" | "original_quantity" if number.is_some() => {
                    entry.add_number("quantity", number)
                }
                "total_amount" | "total_owed" if number.is_some() => {
                    entry.add_number("amount", number)
                }
                other => entry.add_text(other, cell),
            };
        }
        entries.push(entry)?;
    }
    entries.finish(Format::Amazon)
}
