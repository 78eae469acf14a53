//! Sorts the letters of a page into rows and cells by their positions, since a PDF draws them in
//! any order.

use std::cmp::Reverse;

use pdf_extract::{MediaBox, OutputDev, OutputError, Transform};
use unicode_normalization::UnicodeNormalization;

use crate::import::limits::PAGE_LETTERS_MAX;

/// The distances, as shares of a letter's size, from which on two letters are in different rows,
/// words and cells.
const ROW_GAP: f64 = 0.4;
const WORD_GAP: f64 = 0.15;
const CELL_GAP: f64 = 1.0;
/// A letter that is drawn again within this distance makes bold type.
const OVERPRINT_GAP: f64 = 0.1;

/// Words that stand together.
pub(super) struct Cell {
    pub(super) text: String,
    pub(super) left: f64,
    pub(super) right: f64,
    /// The size of its first letter.
    pub(super) size: f64,
}

/// The cells of one line, from left to right.
pub(super) type Row = Vec<Cell>;

/// The letters of one page.
#[derive(Default)]
pub(super) struct PdfPage(Vec<Letter>);

struct Letter {
    cell: Cell,
    /// The height of its baseline on the page.
    height: f64,
    /// The quarter turns by which it is rotated. Its position is that on a page turned so that it
    /// stands upright.
    turns: u8,
}

impl PdfPage {
    /// The rows from top to bottom. Text that runs another way, as in a margin, comes last.
    pub(super) fn into_rows(mut self) -> Vec<Row> {
        let mut counts = [0_usize; 4];
        for letter in &self.0 {
            counts[usize::from(letter.turns)] += 1;
        }
        let orientation =
            |letter: &Letter| (Reverse(counts[usize::from(letter.turns)]), letter.turns);
        self.0.sort_by(|a, b| {
            orientation(a)
                .cmp(&orientation(b))
                .then(b.height.total_cmp(&a.height))
        });

        let mut lines: Vec<Vec<Letter>> = Vec::new();
        for letter in self.0 {
            let is_level = |first: &Letter| {
                let gap = ROW_GAP * first.cell.size.min(letter.cell.size);
                first.turns == letter.turns && first.height - letter.height <= gap
            };
            match lines.last_mut() {
                Some(line) if is_level(&line[0]) => line.push(letter),
                _ => lines.push(vec![letter]),
            }
        }

        lines
            .into_iter()
            .map(join_into_cells)
            .filter(|row| !row.is_empty())
            .collect()
    }
}

impl OutputDev for PdfPage {
    /// Records one drawn letter with its position, size and rotation. Letters beyond the page's
    /// limit are dropped.
    fn output_character(
        &mut self,
        transform: &Transform,
        width: f64,
        _: f64,
        size: f64,
        text: &str,
    ) -> Result<(), OutputError> {
        let along = transform.m11 * size.signum();
        let across = transform.m12 * size.signum();
        let (turns, left, height) = match (along.abs() >= across.abs(), along >= 0.0, across >= 0.0)
        {
            (true, true, _) => (0, transform.m31, transform.m32),
            (false, _, true) => (1, transform.m32, -transform.m31),
            (true, false, _) => (2, -transform.m31, -transform.m32),
            (false, _, false) => (3, -transform.m32, transform.m31),
        };
        let right = left + width * size.abs() * along.hypot(across);

        // This splits ligatures, and turns the blanks within French numbers into plain ones.
        let text = text.nfkc().filter(|letter| !letter.is_control()).collect();
        let cell = Cell {
            text,
            left,
            right,
            size: size.abs() * transform.m21.hypot(transform.m22),
        };
        if self.0.len() < PAGE_LETTERS_MAX && !cell.text.is_empty() {
            self.0.push(Letter {
                cell,
                height,
                turns,
            });
        }
        Ok(())
    }

    fn begin_page(
        &mut self,
        _: u32,
        _: &MediaBox,
        _: Option<(f64, f64, f64, f64)>,
    ) -> Result<(), OutputError> {
        Ok(())
    }

    fn end_page(&mut self) -> Result<(), OutputError> {
        Ok(())
    }

    fn begin_word(&mut self) -> Result<(), OutputError> {
        Ok(())
    }

    fn end_word(&mut self) -> Result<(), OutputError> {
        Ok(())
    }

    fn end_line(&mut self) -> Result<(), OutputError> {
        Ok(())
    }
}

/// Joins the letters of one line into cells, from left to right. A small gap becomes a blank, and a
/// wide one begins a new cell. A letter that is printed twice to look bold is kept once.
fn join_into_cells(mut line: Vec<Letter>) -> Row {
    line.sort_by(|a, b| a.cell.left.total_cmp(&b.cell.left));
    let mut row = Row::new();
    let mut last_left = f64::NEG_INFINITY;
    let mut after_blank = false;
    for Letter { cell: letter, .. } in line {
        if letter.text.trim().is_empty() {
            // A blank that the next word was printed over separates nothing.
            after_blank |= letter.left - last_left > WORD_GAP * letter.size;
            continue;
        }

        let is_overprinted =
            letter.left - last_left < OVERPRINT_GAP * letter.size && letter.right > letter.left;
        last_left = letter.left;
        match row.last_mut() {
            Some(cell) if is_overprinted && cell.text.ends_with(&letter.text) => {}
            Some(cell) if letter.left - cell.right < CELL_GAP * letter.size => {
                if after_blank || letter.left - cell.right > WORD_GAP * letter.size {
                    cell.text.push(' ');
                }
                cell.text.push_str(&letter.text);
                cell.right = cell.right.max(letter.right);
            }
            _ => row.push(letter),
        }
        after_blank = false;
    }
    row
}

/// The rows of a text whose columns are separated by tabs.
pub(super) fn from_text(text: &str) -> Vec<Row> {
    let cell = |(column, text): (u32, &str)| {
        let left = f64::from(column);
        (!text.is_empty()).then(|| Cell {
            text: text.to_owned(),
            left,
            right: left + 0.5,
            size: 1.0,
        })
    };
    text.lines()
        .map(|line| (0..).zip(line.split('\t')).filter_map(cell).collect())
        .collect()
}

/// A line for each row, with tabs between its cells.
pub(super) fn to_text(rows: &[Row]) -> String {
    let line = |row: &Row| {
        row.iter()
            .map(|cell| cell.text.as_str())
            .collect::<Vec<_>>()
            .join("\t")
    };
    rows.iter().map(line).collect::<Vec<_>>().join("\n")
}
