//! Reads Amazon's order history, with one record for each item.
//!
//! Orders are not transactions, since the bank's file already counts them.
//!
//! The test files follow descriptions of this format. No real export has been tried.

use allod_protocol::model::value::Date;

use super::{
    Encoded, Format, Hints, ImportError,
    cell_parsing::{Numbers, instant},
    csv::{
        self,
        entries::{Entries, Entry},
    },
    field_name,
};

pub(super) fn recognises(text: &str) -> bool {
    let titles: Vec<_> = text
        .lines()
        .next()
        .unwrap_or_default()
        .split(',')
        .map(field_name)
        .collect();
    ["order_id", "order_date", "asin"]
        .iter()
        .all(|wanted| titles.iter().any(|title| title == wanted))
}

pub(super) fn read(bytes: &[u8], _: &Hints<'_>) -> Result<Encoded, ImportError> {
    let mut entries = Entries::of(bytes, "order", &["number", "asin"]);
    let (titles, rows) = csv::titled_rows(bytes, &mut entries);
    for (line, cells) in rows {
        let mut entry = Entry::on(line);
        entry.text("seller", "Amazon");
        for (title, cell) in titles.iter().zip(&cells) {
            if matches!(cell, "Not Available" | "Not Applicable") {
                continue;
            }

            let number = Numbers::with_point('.')
                .amount(cell.trim_matches('\''))
                .map(|amount| amount.signed());
            let day = cell.get(..10).and_then(Date::parse);
            match title.as_str() {
                "order_id" => entry.text("number", cell),
                "order_date" if day.is_some() => entry.day("date", day).moment("at", instant(cell)),
                "product_name" => entry.text("title", cell),
                "order_status" => entry.text("status", cell),
                "quantity" | "original_quantity" if number.is_some() => {
                    entry.number("quantity", number)
                }
                "total_amount" | "total_owed" if number.is_some() => entry.number("amount", number),
                other => entry.text(other, cell),
            };
        }
        entries.push(entry)?;
    }
    entries.finish(Format::Amazon)
}
