//! Splits a table into rows with line numbers, and recovers from unclosed quotation marks.

use std::borrow::Cow;

use csv::{ReaderBuilder, StringRecord};

use crate::import::{
    Position, Reason, cell_parsing::is_quoted_after_blank, limits::UNCLOSED_QUOTES_MAX,
};

/// The cell separators, most reliable first. A comma may also be a decimal separator.
pub(super) const SEPARATORS: [char; 4] = [';', '\t', '|', ','];

/// The initial capacity of a row, which is enough for most rows of a bank.
const ROW_BYTES: usize = 256;
const ROW_CELLS: usize = 16;

/// Normalises line ends to `\n`, so that a file has the same lines and values on every system.
pub(super) fn normalise_line_ends(text: &str) -> Cow<'_, str> {
    if !text.contains('\r') {
        return Cow::Borrowed(text);
    }

    let mut plain = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        match line.strip_suffix('\n') {
            Some(line) => {
                plain.push_str(&line.trim_end_matches('\r').replace('\r', "\n"));
                plain.push('\n');
            }
            None => plain.push_str(&line.replace('\r', "\n")),
        }
    }
    Cow::Owned(plain)
}

/// How many cells there are, without the blank ones at the end.
pub(super) fn filled_width(cells: &StringRecord) -> usize {
    cells
        .iter()
        .enumerate()
        .filter(|(_, cell)| !cell.trim().is_empty())
        .last()
        .map_or(0, |(last, _)| last + 1)
}

/// One row, and the line where it begins.
pub(super) struct Row {
    pub(super) cells: StringRecord,
    pub(super) line: u64,
    /// Set if a quotation mark never closes, or closes in the middle of a later cell. Such a row is
    /// skipped.
    pub(super) open_quote: Option<Reason>,
}

impl Row {
    pub(super) const fn position(&self) -> Position {
        Position::Line(self.line)
    }
}

/// The rows of a table.
///
/// An unclosed quotation mark would swallow the following rows into one cell. Its line is returned
/// with [`Row::open_quote`] set, and reading restarts on the next line. After too many restarts,
/// the swallowed lines are returned as one row.
pub(super) struct Rows<'t> {
    reader: csv::Reader<&'t [u8]>,
    text: &'t str,
    separator: char,
    /// Where in `text` the reader began, and on which line.
    start: usize,
    start_line: u64,
    restarts: usize,
}

impl<'t> Rows<'t> {
    pub(super) fn new(text: &'t str, separator: char) -> Self {
        Self {
            reader: new_reader(text, separator),
            text,
            separator,
            start: 0,
            start_line: 1,
            restarts: 0,
        }
    }

    /// Sets the line number of the text's first line, for a text that does not begin its file.
    pub(super) fn starting_on(mut self, line: u64) -> Self {
        self.start_line = line;
        self
    }
}

fn new_reader(text: &str, separator: char) -> csv::Reader<&[u8]> {
    let separator = u8::try_from(separator).expect("separators are ASCII");
    ReaderBuilder::new()
        .has_headers(false)
        .flexible(true)
        .delimiter(separator)
        .from_reader(text.as_bytes())
}

impl Iterator for Rows<'_> {
    type Item = Row;

    fn next(&mut self) -> Option<Row> {
        let mut cells = StringRecord::with_capacity(ROW_BYTES, ROW_CELLS);
        // This can't fail, since the text is UTF-8 in memory and rows may differ in width.
        if !self.reader.read_record(&mut cells).unwrap_or(false) {
            return None;
        }

        let (byte_offset, line) = cells
            .position()
            .map_or((0, 1), |position| (position.byte(), position.line()));
        let text_offset = |byte: u64| self.start + usize::try_from(byte).expect("within the text");
        let start = text_offset(byte_offset);
        let end = text_offset(self.reader.position().byte());

        // The reader includes the preceding blank lines in a row.
        let row = self.text[start..end].trim_start_matches('\n');
        let blank = &self.text[start..end - row.len()];
        let line = self.start_line + line - 1 + blank.matches('\n').count() as u64;
        let row = row.trim_end_matches('\n');

        // Only a row of several lines can have swallowed other rows behind an unclosed quote.
        let first_line_length = match row.find('\n') {
            Some(length) if !closes_its_quotes(row, self.separator) => length,
            _ => {
                return Some(Row {
                    cells: join_quoted_after_blank(cells, self.separator),
                    line,
                    open_quote: None,
                });
            }
        };

        if self.restarts == UNCLOSED_QUOTES_MAX {
            let last_line = line + row.matches('\n').count() as u64;
            return Some(Row {
                cells,
                line,
                open_quote: Some(Reason::OpenQuotes { last_line }),
            });
        }

        self.start = start + blank.len() + first_line_length + 1;
        self.start_line = line + 1;
        self.reader = new_reader(&self.text[self.start..], self.separator);
        self.restarts += 1;
        Some(Row {
            cells,
            line,
            open_quote: Some(Reason::OpenQuote {}),
        })
    }
}

/// Rejoins the parts of a cell such as the second of `a, "b, c"`, which the reader takes for
/// unquoted. The row stays as it is if such a quotation mark never closes.
fn join_quoted_after_blank(cells: StringRecord, separator: char) -> StringRecord {
    let has_odd_quotes = |cell: &str| !cell.matches('"').count().is_multiple_of(2);
    let opens = |cell: &str| is_quoted_after_blank(cell) && has_odd_quotes(cell);
    if !cells.iter().any(opens) {
        return cells;
    }

    let mut joined = StringRecord::new();
    let mut whole = String::new();
    let mut is_open = false;
    for cell in &cells {
        whole.push_str(cell);
        is_open = if is_open {
            !has_odd_quotes(cell)
        } else {
            opens(cell)
        };
        if is_open {
            whole.push(separator);
        } else {
            joined.push_field(&whole);
            whole.clear();
        }
    }
    if is_open { cells } else { joined }
}

/// Whether each quotation mark that opens a cell of this row has a partner at the cell's end.
fn closes_its_quotes(row: &str, separator: char) -> bool {
    let mut chars = row.chars().peekable();
    let mut at_cell_start = true;
    while let Some(letter) = chars.next() {
        if !(at_cell_start && letter == '"') {
            at_cell_start = letter == separator;
            continue;
        }

        loop {
            match (chars.next(), chars.peek()) {
                (None, _) => return false,
                (Some('"'), Some('"')) => {
                    chars.next();
                }
                (Some('"'), next) => {
                    if next.is_some_and(|next| *next != separator && *next != '\n') {
                        return false;
                    }
                    break;
                }
                (Some(_), _) => {}
            }
        }
        at_cell_start = false;
    }
    true
}
