//! Reads a list of objects as a table, in which each object is a row and each member a column.
//!
//! So payments in JSON get the types, the questions and the skips of those in CSV.

use std::collections::HashMap;

use allod_api::table::Understood;

use super::{read_text, rows::normalise_line_ends};
use crate::import::{
    Collector, EncodedImport, Hints, ImportError, Notes, Position, RecordIdentity, Skipped,
    budget::BUDGET_EXCEEDED,
    limits::{COLUMNS_MAX, FILE_MAX_BYTES},
};

/// The line of the first row, below those with the separator and the titles.
const FIRST_ROW_LINE: u64 = 3;

/// The objects of one file, in its order.
#[derive(Default)]
pub(in crate::import) struct Objects {
    titles: Vec<String>,
    /// The index of each title. An object may have a name several times, so each has a number.
    columns: HashMap<(String, usize), usize>,
    /// Each object's number in the file, and its cells with their columns.
    rows: Vec<(u64, Vec<(usize, String)>)>,
}

impl Objects {
    /// Adds the object with the number `item`. The names of its members must be normalised. Fails
    /// if the objects have more different names than a table has columns.
    pub(in crate::import) fn push(
        &mut self,
        item: u64,
        members: Vec<(String, String)>,
    ) -> Result<(), ImportError> {
        let mut counts: HashMap<String, usize> = HashMap::new();
        let mut cells = Vec::with_capacity(members.len());
        for (name, text) in members {
            let count = counts.entry(name.clone()).or_default();
            *count += 1;

            let next = self.titles.len();
            let column = *self.columns.entry((name.clone(), *count)).or_insert(next);
            if column == next {
                self.titles.push(name);
            }
            cells.push((column, normalise_line_ends(text.trim()).into_owned()));
        }

        if self.titles.len() > COLUMNS_MAX {
            return Err(ImportError::TooManyColumns {
                columns: self.titles.len(),
            });
        }
        self.rows.push((item, cells));
        Ok(())
    }

    pub(in crate::import) const fn is_empty(&self) -> bool {
        self.rows.is_empty()
    }

    /// Reads the objects as a table, and adds its records to `collected`. `identities` has one for
    /// each object, by which its record is found too. The errors are those of any table.
    pub(in crate::import) fn read(
        self,
        identities: Vec<RecordIdentity>,
        hints: &Hints<'_>,
        collected: Collector,
    ) -> Result<EncodedImport, ImportError> {
        let (text, lines) = self.to_csv()?;
        let items: Vec<u64> = self.rows.into_iter().map(|(item, _)| item).collect();
        let item_on = |line: u64| {
            let index = lines.partition_point(|first| *first <= line);
            items[index.saturating_sub(1)]
        };
        let renumber = |preview: &mut Understood| {
            for row in &mut preview.rows {
                row.line = item_on(row.line);
            }
        };

        let by_line = lines.iter().copied().zip(identities).collect();
        let mut imported = match read_text(&text, by_line, hints, collected) {
            Err(ImportError::Unsure(mut preview)) => {
                renumber(&mut preview);
                return Err(ImportError::Unsure(preview));
            }
            read => read?,
        };

        for Skipped { place, .. } in &mut imported.skipped {
            if let Position::Line(line) = *place {
                *place = Position::Item(item_on(line));
            }
        }
        imported.skipped.sort_by_key(|skipped| match skipped.place {
            Position::Item(item) => item,
            _ => u64::MAX,
        });

        // The file itself has neither titles nor a separator.
        let mut table = imported.notes.table.take();
        if let Some(preview) = &mut table {
            renumber(preview);
        }
        imported.notes = Notes {
            table,
            ..Notes::default()
        };
        Ok(imported)
    }

    /// Writes the table, and returns it with the line on which each row begins. Fails if objects
    /// that share few names make it larger than the largest file.
    fn to_csv(&self) -> Result<(String, Vec<u64>), ImportError> {
        let mut text = format!("sep=,\n{}\n", self.titles.join(","));
        let mut lines = Vec::with_capacity(self.rows.len());
        let mut line = FIRST_ROW_LINE;
        for (_, cells) in &self.rows {
            let mut quoted = vec![String::new(); self.titles.len()];
            for (column, cell) in cells {
                quoted[*column] = format!("\"{}\"", cell.replace('"', "\"\""));
            }

            let row = quoted.join(",") + "\n";
            if text.len() + row.len() > FILE_MAX_BYTES {
                return Err(BUDGET_EXCEEDED);
            }
            lines.push(line);
            line += row.matches('\n').count() as u64;
            text.push_str(&row);
        }
        Ok((text, lines))
    }
}
