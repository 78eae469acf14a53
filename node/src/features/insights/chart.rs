//! Bar charts for the page, each with its figures as a table.
//!
//! Widths are percentages, so that text keeps its size.

use maud::{Markup, html};
use rust_decimal::Decimal;

use super::figures::share;
use crate::page::Locale;

/// Pixels from the top to the axis, and the height of the tallest bar.
const AXIS: usize = 166;
const TALLEST: usize = 140;
/// With more columns than this, only some have a label.
const LABELS_MAX: usize = 6;

/// One period.
pub struct Column {
    /// The label below the bars.
    pub short: String,
    /// The label in the table.
    pub long: String,
    /// One value or a pair. `None` means unknown.
    pub values: Vec<Option<Decimal>>,
}

pub struct Chart<'c> {
    pub caption: String,
    /// The titles of the table's columns.
    pub titles: Vec<String>,
    pub columns: Vec<Column>,
    pub average: Option<Decimal>,
    /// The text below the picture.
    pub note: Option<String>,
    pub written: &'c dyn Fn(Decimal) -> String,
}

impl Chart<'_> {
    pub fn draw(&self, locale: &Locale) -> Markup {
        let cell = |value: &Option<Decimal>| value.map_or_else(|| "–".to_owned(), self.written);
        let rows =
            self.columns.iter().map(|column| (html! { (column.long) }, column.values.iter().map(cell).collect()));
        html! {
            figure.chart { (self.picture()) @if let Some(note) = &self.note { figcaption.soft.small { (note) } } }
            details {
                summary { (locale.word("insights-as-table")) }
                div.opened { (table(&self.caption, &self.titles, rows.collect())) }
            }
        }
    }

    fn picture(&self) -> Markup {
        let top = |column: &Column| column.values.iter().flatten().copied().max().unwrap_or_default();
        let Some((peak, most)) = self.columns.iter().map(top).enumerate().max_by_key(|(_, top)| *top) else {
            return Markup::default();
        };
        let count = self.columns.len();
        let percent = |columns: f64| format!("{:.2}%", columns * 100.0 / count.max(LABELS_MAX) as f64);
        let height = |value| share(value, most.max(Decimal::ZERO), TALLEST).clamp(1, TALLEST);
        // The tallest bar carries its figure, which must stay inside the picture.
        let (anchor, offset) = match peak {
            0 => ("say first", 0.15),
            _ if peak + 1 == count.max(LABELS_MAX) => ("say last", 0.85),
            _ => ("say", 0.5),
        };
        html! {
            svg height="190" role="img" aria-label=(self.caption) {
                @for (place, column) in self.columns.iter().enumerate() {
                    @let width = 0.72 / column.values.len() as f64;
                    @for (side, value) in column.values.iter().enumerate() {
                        @if let Some(value) = *value {
                            rect.bar.now[side == 1 || (column.values.len() == 1 && place + 1 == count)]
                                x=(percent(place as f64 + 0.16 + side as f64 * width)) y=(AXIS - height(value))
                                width=(percent(width - 0.04)) height=(height(value)) rx="2" {}
                        }
                    }
                    @if (count - 1 - place).is_multiple_of(count.div_ceil(LABELS_MAX)) {
                        text x=(percent(place as f64 + 0.5)) y="185" { (column.short) }
                    }
                }
                text class=(anchor) x=(percent(peak as f64 + offset)) y="18" { ((self.written)(most)) }
                @if let Some(y) = self.average.map(|average| AXIS - height(average)) {
                    line.usual x1="0" x2="100%" y1=(y) y2=(y) {}
                }
                line.axis x1="0" x2="100%" y1=(AXIS) y2=(AXIS) {}
            }
        }
    }
}

/// A table whose rows have a name and then figures.
pub fn table(caption: &str, titles: &[String], rows: Vec<(Markup, Vec<String>)>) -> Markup {
    html! {
        table {
            caption { (caption) }
            thead {
                tr { @for (place, title) in titles.iter().enumerate() { th.number[place > 0] scope="col" { (title) } } }
            }
            tbody {
                @for (name, cells) in rows {
                    tr { th scope="row" { (name) } @for cell in cells { td.number { (cell) } } }
                }
            }
        }
    }
}
