//! A preview of how a table was interpreted, with its first rows as written and as they would be
//! imported.

use allod_api::table::{self, ColumnSample, Payment, TableMap, Topic, Understood};
use allod_protocol::model::value::{Decimal, Type};
use allod_text::names::plain_title;

use super::{
    columns::Column,
    drafts::RowDrafts,
    money::AmountColumns,
    table::{PAYMENT_TEXT_FIELDS, Table},
};
use crate::import::{ImportError, field_text};

const ROWS_SHOWN: usize = 5;
/// The most columns in a preview. The widest bank exports have about 50.
const COLUMNS_SHOWN: usize = 100;
const CELL_CHARS_SHOWN: usize = 60;

/// The error that asks the user about an ambiguous date or number in a file that is not a
/// table. `cell` is shown as the example, and the topic's first answer is the guess.
pub(in crate::import) fn ambiguity_error(
    topic: Topic,
    cell: &str,
    user_map: Option<&TableMap>,
) -> ImportError {
    let mut map = TableMap {
        kind: None,
        ..user_map.cloned().unwrap_or_default()
    };
    map.set_answer(topic, topic.answers().first().unwrap_or(&""));
    let holds = if topic == Topic::Days {
        "days"
    } else {
        "numbers"
    }
    .to_owned();

    let column = ColumnSample {
        title: String::new(),
        is_named: false,
        holds,
        cells: vec![shorten(cell)],
        values: Vec::new(),
    };
    let table = Understood {
        unsure: vec![topic],
        map: map.to_text(&[topic]),
        columns: vec![column],
        ..Understood::default()
    };
    ImportError::Unsure(Box::new(table))
}

/// Collapses whitespace, and keeps the first [`CELL_CHARS_SHOWN`] characters.
fn shorten(cell: &str) -> String {
    let words = cell
        .split_whitespace()
        .flat_map(|word| std::iter::once(' ').chain(word.chars()));
    words.skip(1).take(CELL_CHARS_SHOWN).collect()
}

impl Table<'_> {
    /// Builds the preview that shows the user how this table was interpreted, and what is only
    /// guessed.
    pub(super) fn preview(&self, drafts: &RowDrafts) -> Understood {
        let count = if self.amount_reader.is_some() {
            drafts.len()
        } else {
            0
        };
        let are_out: Vec<_> = drafts
            .iter()
            .take(count)
            .map(|row| row.amount.is_some_and(Decimal::is_negative))
            .collect();
        // If the first payments all go one way, the first that goes the other way is shown too.
        let first = &are_out[..count.min(ROWS_SHOWN)];
        let other_way = (first.len()..count).find(|later| !first.contains(&are_out[*later]));
        let paid = are_out.iter().filter(|is_out| **is_out).count() as u64;
        let columns = self.columns.iter().enumerate().take(COLUMNS_SHOWN);

        let mut understood = Understood {
            unsure: self.unsure.iter().copied().collect(),
            remembered: self.is_remembered,
            map: String::new(),
            columns: columns
                .map(|(index, column)| self.column_sample(index, column))
                .collect(),
            rows: (0..first.len())
                .chain(other_way)
                .map(|index| payment_preview(drafts, index))
                .collect(),
            paid,
            received: count as u64 - paid,
            readings: self.sums.clone(),
        };
        understood.map = self.complete_map(&understood).to_text(&understood.unsure);
        understood
    }

    /// Describes the column at `index` for the preview: its title, the sort of its cells, and the
    /// first of them.
    fn column_sample(&self, index: usize, column: &Column) -> ColumnSample {
        let is_unique = self
            .columns
            .iter()
            .filter(|other| other.plain_title == column.plain_title)
            .count()
            == 1;
        let title = shorten(&column.title);
        let holds = match &column.stats {
            seen if seen.filled == 0 => "nothing",
            seen if seen.fits_type(Type::Date) && !seen.may_be_money() => "days",
            seen if seen.fits_type(Type::Decimal) => "numbers",
            seen if seen.are_currencies() => "currencies",
            _ => "text",
        };
        let cells = self
            .sample
            .iter()
            .take(ROWS_SHOWN)
            .map(|row| shorten(row.get(index).unwrap_or_default()));

        ColumnSample {
            is_named: is_unique && !title.is_empty() && plain_title(&title) == column.plain_title,
            title,
            holds: holds.to_owned(),
            cells: cells.collect(),
            values: column.stats.distinct_values().to_vec(),
        }
    }

    /// The user's map together with the detected and guessed answers. Titles replace positions,
    /// which may change.
    fn complete_map(&self, preview: &Understood) -> TableMap {
        let mut map = TableMap {
            kind: Some(self.kind.clone()),
            ..self.map.clone()
        };
        for column in map.columns.values_mut() {
            if let Ok(index) = self.columns.resolve(column) {
                *column = preview.column_reference(index);
            }
        }
        if !self.columns.have_titles() {
            map.header = Some(0);
        }

        if self.kind.as_str() == "consumption" {
            for (topic, index) in [
                (Topic::Date, self.date_column),
                (Topic::Amount, self.columns.index_of("amount")),
            ] {
                if self.unsure.contains(&topic) {
                    map.set_column(
                        &topic.key(),
                        Some(
                            index.map_or(table::Column::NONE, |index| {
                                preview.column_reference(index)
                            }),
                        ),
                    );
                }
            }
        }

        if !self.holds_payments() {
            return map;
        }

        let mut name = |field: &str, index: Option<usize>| {
            let is_unsure = self.unsure.iter().any(|topic| topic.key() == field);
            let column = index
                .map(|index| preview.column_reference(index))
                .or(is_unsure.then_some(table::Column::NONE));
            if column.is_some() {
                map.set_column(field, column);
            }
        };
        name("date", self.date_column);
        let payee = ["counterparty", "description"]
            .into_iter()
            .find(|field| self.filled_column(field).is_some());
        name(
            payee.unwrap_or("counterparty"),
            payee.and_then(|field| self.columns.index_of(field)),
        );
        name("currency", self.columns.index_of("currency"));

        match self.amount_reader.as_ref().map(|money| money.columns) {
            Some(AmountColumns::Single {
                amount,
                direction: way,
            }) => {
                name("amount", Some(amount));
                name("credit", None);
                name("direction", way);
            }
            Some(AmountColumns::Split { debit, credit }) => {
                name("debit", debit);
                name("credit", credit);
            }
            None => name("amount", None),
        }
        map
    }
}

/// The row at `index` as the preview shows a payment.
fn payment_preview(drafts: &RowDrafts, index: usize) -> Payment {
    let (draft, fields) = drafts.with_fields(index);
    let text = |field: &str| field_text(&fields, field).as_deref().map(shorten);
    Payment {
        line: draft.line,
        date: draft.day.unwrap_or_default().to_owned(),
        payee: std::iter::once("counterparty")
            .chain(PAYMENT_TEXT_FIELDS)
            .find_map(text)
            .unwrap_or_default(),
        amount: draft
            .amount
            .map(|amount| amount.to_string())
            .unwrap_or_default(),
        currency: text("currency").unwrap_or_default(),
    }
}
