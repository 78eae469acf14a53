//! Detects lines in a table that are not records: totals, units, repeated headers and comments.

use allod_protocol::model::value::Type;
use allod_text::vocabulary::WORDS;
use csv::StringRecord;

use super::{
    columns::DATE_FIELDS,
    header::{is_comment, is_value},
    rows::filled_width,
    table::Table,
};
use crate::import::Reason;

impl Table<'_> {
    /// The reason to skip this row, if any. `day` is its date, and `is_first` marks the row right
    /// below the header.
    pub(super) fn skip_reason(
        &self,
        cells: &StringRecord,
        day: Option<&str>,
        is_first: bool,
    ) -> Option<Reason> {
        let columns = &self.columns;
        let mut non_empty = cells.iter().filter(|cell| !cell.trim().is_empty());
        let first = non_empty.next().unwrap_or_default().trim();
        let further_cells = non_empty.count();
        if is_comment(cells) {
            return Some(Reason::Remark {});
        }
        if self.is_repeated_header(cells) {
            return Some(Reason::HeaderAgain {});
        }

        if filled_width(cells) > columns.len() {
            return Some(Reason::OtherWidth {
                cells: filled_width(cells) as u64,
                columns: columns.len() as u64,
            });
        }

        let states = || {
            self.status_columns
                .iter()
                .filter_map(|state| cells.get(*state))
        };
        if states().any(|cell| WORDS.cells.is_cancelled(cell)) {
            return Some(Reason::Undone {});
        }
        if states().any(|cell| WORDS.cells.is_memo(cell)) {
            return Some(Reason::Remark {});
        }

        let is_pending = states().any(|cell| WORDS.cells.is_pending(cell));
        let identifier = self.identifier_column.and_then(|column| cells.get(column));
        if is_pending && identifier.is_none_or(|id| id.trim().is_empty()) {
            return Some(Reason::Pending {});
        }

        let date_column = self.date_column?;
        let amount_count = self
            .amount_reader
            .as_ref()
            .map(|money| money.amount_cells(cells).count());
        if day.is_some() {
            let best_text = self.identifying_texts(cells).next();
            return match amount_count {
                Some(_) if best_text.is_some_and(|text| WORDS.cells.is_balance(text)) => {
                    Some(Reason::Balance {})
                }
                Some(0) => Some(Reason::NoAmount {}),
                _ => None,
            };
        }

        let date = cells.get(date_column).unwrap_or_default();
        if amount_count.is_some() && WORDS.cells.is_pending(date) {
            return Some(Reason::Pending {});
        }
        if WORDS.cells.begins_total(first) {
            return Some(Reason::Total {});
        }

        let has_number = columns
            .iter()
            .zip(cells)
            .any(|(column, cell)| column.number_format.parse_amount(cell).is_some());
        if is_first && !has_number && !cells.iter().any(is_value) {
            return Some(Reason::Units {});
        }

        match amount_count {
            Some(0) => Some(Reason::NoDay {}),
            Some(_) if self.text_cells(cells).next().is_none() => Some(Reason::Total {}),
            Some(_) if date.trim().is_empty() && !self.has_date_in_any_column(cells) => {
                Some(Reason::NoDay {})
            }
            None if further_cells == 0 => Some(Reason::NoDay {}),
            _ => None,
        }
    }

    fn has_date_in_any_column(&self, cells: &StringRecord) -> bool {
        DATE_FIELDS
            .iter()
            .filter_map(|field| self.columns.index_of(field))
            .any(|column| self.parse_day(cells, column).is_some())
    }

    fn is_repeated_header(&self, cells: &StringRecord) -> bool {
        let titles = || {
            self.columns
                .iter()
                .map(|column| column.title.as_str())
                .filter(|title| !title.is_empty())
        };
        titles().next().is_some()
            && cells
                .iter()
                .map(str::trim)
                .filter(|cell| !cell.is_empty())
                .eq(titles())
    }

    /// The texts that identify a payment, best first.
    fn identifying_texts<'r>(&'r self, cells: &'r StringRecord) -> impl Iterator<Item = &'r str> {
        self.identifying_columns
            .iter()
            .filter_map(|column| cells.get(*column))
            .filter(|cell| !cell.trim().is_empty())
    }

    /// The cells that are neither days nor amounts.
    fn text_cells<'r>(&'r self, cells: &'r StringRecord) -> impl Iterator<Item = &'r str> {
        let columns = self.columns.iter().enumerate();
        columns
            .filter(|(_, column)| {
                column
                    .value_type
                    .is_none_or(|value_type| value_type == Type::Text)
            })
            .filter_map(|(index, _)| {
                cells
                    .get(index)
                    .map(str::trim)
                    .filter(|cell| !cell.is_empty() && !self.is_consumed(index))
            })
    }
}
