//! Bar charts for the page, each with its figures as a table.
//!
//! Widths are percentages, so that text keeps its size.

use maud::{Markup, Render, html};
use rust_decimal::Decimal;

use super::{figures::share, period::opens};
use crate::{client::Url, page::Locale};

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
        self.draw_linked(locale, &[], &|place| place + 1 == self.columns.len())
    }

    /// Draws a chart whose columns lead to `links`, in their order. The chosen columns are darker.
    pub fn draw_linked(&self, locale: &Locale, links: &[Url], is_chosen: &dyn Fn(usize) -> bool) -> Markup {
        let row = |(place, column): (usize, &Column)| {
            let cell = |value: &Option<Decimal>| match (value.map(self.written), links.get(place)) {
                (Some(figure), Some(link)) => opens(link, figure),
                (figure, _) => figure.as_deref().unwrap_or("–").render(),
            };
            (html! { (column.long) }, column.values.iter().map(cell).collect())
        };
        let rows = self.columns.iter().enumerate().map(row);
        html! {
            figure.chart {
                (self.picture(links, is_chosen))
                @if let Some(note) = &self.note { figcaption.soft.small { (note) } }
            }
            details {
                summary { (locale.word("insights-as-table")) }
                div.opened { (table(&self.caption, &self.titles, rows.collect())) }
            }
        }
    }

    fn picture(&self, links: &[Url], is_chosen: &dyn Fn(usize) -> bool) -> Markup {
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
        let bars = |place: usize, column: &Column| {
            let width = 0.72 / column.values.len() as f64;
            html! {
                @for (side, value) in column.values.iter().enumerate() {
                    @if let Some(value) = *value {
                        rect.bar.now[side == 1 || (column.values.len() == 1 && is_chosen(place))]
                            x=(percent(place as f64 + 0.16 + side as f64 * width)) y=(AXIS - height(value))
                            width=(percent(width - 0.04)) height=(height(value)) rx="2" {}
                    }
                }
            }
        };
        html! {
            svg height="190" role=(if links.is_empty() { "img" } else { "group" }) aria-label=(self.caption) {
                @for (place, column) in self.columns.iter().enumerate() {
                    @if let (Some(link), [Some(value)]) = (links.get(place), &column.values[..]) {
                        a href=(link.as_str()) {
                            title { (column.long) ", " ((self.written)(*value)) }
                            // A low bar would be hard to hit, so its whole column is the link.
                            rect.column x=(percent(place as f64)) width=(percent(1.0)) height="190" rx="4" {}
                            (bars(place, column))
                        }
                    } @else {
                        (bars(place, column))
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
pub fn table(caption: &str, titles: &[String], rows: Vec<(Markup, Vec<impl Render>)>) -> Markup {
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
