//! Charts of bars or points for the page, each with its figures as a table.
//!
//! Widths are percentages, so that text keeps its size.

use std::collections::BTreeMap;

use allod_api::Url;
use allod_messages::figures::{format_month, month_name, months_before, payments_link, share};
use itertools::Itertools;
use jiff::civil::Date;
use maud::{Html, ToHtml, html};
use rust_decimal::Decimal;

use crate::framework::parts::*;

/// Pixels from the top to the axis, and the height of the tallest bar.
const AXIS: usize = 166;
const TALLEST: usize = 140;
/// With more columns than this, only some have a label.
const LABELS_MAX: usize = 6;

/// With more columns than a year has months, each is narrower than its texts.
const MONTHS: usize = 12;
/// The room below the lowest point, for its figure.
const LOWEST_POINT: usize = 30;

/// One period.
pub struct Column {
    /// The label below the bars.
    pub short: String,
    /// The label in the table.
    pub long: String,
    /// One value or a pair. `None` means unknown.
    pub values: Vec<Option<Decimal>>,
}

impl Column {
    /// The month that begins on `first`, with its figure among `periods`.
    pub fn month(first: Date, periods: &BTreeMap<Date, Decimal>) -> Self {
        let short = short_month(first);
        let long = format_month(&locale(), first);
        Self {
            short,
            long,
            values: vec![periods.get(&first).copied()],
        }
    }
}

pub fn short_month(day: Date) -> String {
    month_name(&locale(), "insights-months", day)
}

/// The first days of the twelve months up to `last`, from the first one that has a figure.
pub fn twelve_months(last: Date, periods: &BTreeMap<Date, Decimal>) -> impl Iterator<Item = Date> {
    (0..12)
        .rev()
        .map(move |ago| months_before(last, ago))
        .skip_while(|first| !periods.contains_key(first))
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
    /// Draws the chart and its folded table, as parts of a card.
    pub fn draw(&self) -> Html {
        self.draw_linked(&[], &|place| place + 1 == self.columns.len())
    }

    /// Draws a chart whose columns lead to `links`, in their order. The chosen columns are darker.
    pub fn draw_linked(&self, links: &[Url], is_chosen: &dyn Fn(usize) -> bool) -> Html {
        self.with_table(&self.picture(links, is_chosen), links)
    }

    /// Draws points between the lowest and the highest value, for figures that vary too little for
    /// bars from zero.
    pub fn draw_points(&self) -> Html {
        let known = self
            .columns
            .iter()
            .enumerate()
            .filter_map(|(place, column)| Some(((*column.values.first()?)?, place)));
        let Some((least, most)) = known.clone().minmax().into_option() else {
            return Html::default();
        };

        let y = |value| {
            AXIS - LOWEST_POINT
                - share(
                    value - least.0,
                    most.0 - least.0,
                    TALLEST - LOWEST_POINT - 4,
                )
        };

        let picture = html! {
            svg height="190" role="img" aria-label=(self.caption) {
                @for (value, place) in known {
                    circle.bar.now cx=(self.percent(place as f64 + 0.5)) cy=(y(value)) r="4" {}
                }
                (self.figure(most.1, y(most.0) - 12, most.0))
                @if least.0 < most.0 { (self.figure(least.1, y(least.0) + 22, least.0)) }
                (self.axis())
            }
        };
        self.with_table(&picture, &[])
    }

    fn with_table(&self, picture: &Html, links: &[Url]) -> Html {
        let rows = self.columns.iter().enumerate().map(|(place, column)| {
            let cell = |value: &Option<Decimal>| match (value.map(self.written), links.get(place)) {
                (Some(figure), Some(link)) => payments_link(link, figure),
                (figure, _) => figure.as_deref().unwrap_or("–").to_html(),
            };
            (
                column.long.to_html(),
                column.values.iter().map(cell).collect(),
            )
        });
        html! {
            div.part {
                figure.chart {
                    (picture)
                    @if let Some(note) = &self.note { figcaption.hint { (note) } }
                }
            }
            (fold("insights-as-table", render_table(&self.caption, &self.titles, rows.collect())))
        }
    }

    fn picture(&self, links: &[Url], is_chosen: &dyn Fn(usize) -> bool) -> Html {
        let top = |column: &Column| {
            column
                .values
                .iter()
                .flatten()
                .copied()
                .max()
                .unwrap_or_default()
        };

        let Some((peak, most)) = self
            .columns
            .iter()
            .map(top)
            .enumerate()
            .max_by_key(|(_, top)| *top)
        else {
            return Html::default();
        };

        let percent = |columns| self.percent(columns);
        let height = |value| share(value, most.max(Decimal::ZERO), TALLEST).clamp(1, TALLEST);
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
                }
                (self.figure(peak, 18, most))
                @if let Some(y) = self.average.map(|average| AXIS - height(average)) {
                    line.usual x1="0" x2="100%" y1=(y) y2=(y) {}
                }
                (self.axis())
            }
        }
    }

    /// Writes a column's figure, which must stay inside the picture.
    fn figure(&self, place: usize, y: usize, value: Decimal) -> Html {
        let count = self.columns.len().max(LABELS_MAX);
        let edge = if count > MONTHS {
            count / LABELS_MAX
        } else {
            1
        };
        let (anchor, offset) = match place {
            _ if place < edge => ("say first", 0.15),
            _ if place + edge >= count => ("say last", 0.85),
            _ => ("say", 0.5),
        };
        html! { text class=(anchor) x=(self.percent(place as f64 + offset)) y=(y) { ((self.written)(value)) } }
    }

    fn axis(&self) -> Html {
        let count = self.columns.len();
        let every = count.div_ceil(LABELS_MAX);
        // The label of a narrow column would reach out of the picture, so the last one has none.
        let last = count.saturating_sub(if count > MONTHS { 1 + every / 2 } else { 1 });
        html! {
            @for (place, column) in self.columns.iter().enumerate().take(last + 1) {
                @if (last - place).is_multiple_of(every) {
                    text x=(self.percent(place as f64 + 0.5)) y="185" { (column.short) }
                }
            }
            line.axis x1="0" x2="100%" y1=(AXIS) y2=(AXIS) {}
        }
    }

    fn percent(&self, columns: f64) -> String {
        format!(
            "{:.2}%",
            columns * 100.0 / self.columns.len().max(LABELS_MAX) as f64
        )
    }
}

/// A table whose rows have a name and then figures.
fn render_table(
    caption: impl Title,
    titles: &[String],
    rows: Vec<(Html, Vec<impl ToHtml>)>,
) -> Html {
    let Some((name_title, figure_titles)) = titles.split_first() else {
        return Html::default();
    };

    let lines = rows.into_iter().map(|(name, cells)| {
        cells
            .into_iter()
            .fold(TableLine::new(name), TableLine::cell)
    });
    figure_titles
        .iter()
        .fold(Table::new(caption, name_title), Table::number_column)
        .lines(lines)
        .to_html()
}
