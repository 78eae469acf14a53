//! Detects lines in a table that are not records: totals, units, repeated headers and comments.

use allod_protocol::model::value::Type;
use csv::StringRecord;

use super::{
    super::{Reason, words::WORDS},
    columns::DAYS,
    header::{is_remark, is_value},
    rows::filled,
    table::Table,
};

impl Table<'_> {
    /// The reason to skip this row, if any. `day` is its date, and `is_first` marks the row right
    /// below the header.
    pub(super) fn aside(
        &self,
        cells: &StringRecord,
        day: Option<&str>,
        is_first: bool,
    ) -> Option<Reason> {
        let columns = &self.columns;
        let mut non_empty = cells.iter().filter(|cell| !cell.trim().is_empty());
        let first = non_empty.next().unwrap_or_default().trim();
        let further_cells = non_empty.count();
        if is_remark(cells) {
            return Some(Reason::Remark {});
        }
        if self.is_header_again(cells) {
            return Some(Reason::HeaderAgain {});
        }

        if filled(cells) > columns.len() {
            return Some(Reason::OtherWidth {
                cells: filled(cells) as u64,
                columns: columns.len() as u64,
            });
        }

        let states = || self.states.iter().filter_map(|state| cells.get(*state));
        if states().any(|cell| WORDS.cells.is_undone(cell)) {
            return Some(Reason::Undone {});
        }
        if states().any(|cell| WORDS.cells.is_memo(cell)) {
            return Some(Reason::Remark {});
        }

        let is_pending = states().any(|cell| WORDS.cells.is_pending(cell));
        let identifier = self.identifier.and_then(|column| cells.get(column));
        if is_pending && identifier.is_none_or(|id| id.trim().is_empty()) {
            return Some(Reason::Pending {});
        }

        let date_column = self.when?;
        let amount_count = self.money.as_ref().map(|money| money.cells(cells).count());
        if day.is_some() {
            let best_text = self.texts_that_tell(cells).next();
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
            .any(|(column, cell)| column.numbers.amount(cell).is_some());
        if is_first && !has_number && !cells.iter().any(is_value) {
            return Some(Reason::Units {});
        }

        match amount_count {
            Some(0) => Some(Reason::NoDay {}),
            Some(_) if self.texts(cells).next().is_none() => Some(Reason::Total {}),
            Some(_) if date.trim().is_empty() && !self.has_other_day(cells) => {
                Some(Reason::NoDay {})
            }
            None if further_cells == 0 => Some(Reason::NoDay {}),
            _ => None,
        }
    }

    fn has_other_day(&self, cells: &StringRecord) -> bool {
        DAYS.iter()
            .filter_map(|field| self.columns.of(field))
            .any(|column| self.day(cells, column).is_some())
    }

    fn is_header_again(&self, cells: &StringRecord) -> bool {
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
    fn texts_that_tell<'r>(&'r self, cells: &'r StringRecord) -> impl Iterator<Item = &'r str> {
        self.told_by
            .iter()
            .filter_map(|column| cells.get(*column))
            .filter(|cell| !cell.trim().is_empty())
    }

    /// The cells that are neither days nor amounts.
    fn texts<'r>(&'r self, cells: &'r StringRecord) -> impl Iterator<Item = &'r str> {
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
                    .filter(|cell| !cell.is_empty() && !self.takes(index))
            })
    }
}
