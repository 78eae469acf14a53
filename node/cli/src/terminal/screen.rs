//! Prints a command's output, with the answer on stdout and everything else on stderr.
//!
//! A [`Screen`] knows the form (JSON or text), the language, the terminal's width, and whether colour is allowed. It
//! also knows whether the user asked for output that a screen reader can follow (`ALLOD_ACCESSIBLE`, `ACCESSIBLE`,
//! `TERM=dumb`). That has no boxes and no redraws, and shows tables as `name: value` lines.
//!
//! A closed pipe does not end a command by itself, since exit code 0 must mean that the command was done. A command
//! that only shows something, or whose output must be seen, calls [`Screen::still_read`].

use std::{
    fmt::Display,
    io::{self, IsTerminal, Write},
    sync::atomic::{AtomicBool, Ordering},
};

use allod_api::{MaybeTime, Text};
use allod_formats::time_text;
use allod_messages::{Lang, Message, Messages, locale::Locale, plain};
use allod_platform::terminal;
use allod_protocol::model::{id::abridged, purpose::Purpose, time::Timestamp};
use comfy_table::{Attribute, Cell, ColumnConstraint, ContentArrangement, Table as Drawn, Width, presets};
use jiff::tz::TimeZone;
use serde::Serialize;
use serde_json::Value;
use unicode_width::UnicodeWidthStr;

use super::{
    answers::{Answer, read, to_json},
    error::{CliError, Done},
    joined::Joined,
};

/// Blanks between two columns.
const GAP: u16 = 2;
/// The widest cell to which a column is padded in a pipe.
const PADDED_MAX: usize = 80;

/// Whether stdout is for a program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    Json,
    Text,
}

/// How the output looks.
pub struct Screen {
    form: Form,
    messages: &'static Messages,
    layout: Layout,
    colour: bool,
    /// The terminal's width. It is `None` for a pipe or a file, which is never wrapped.
    columns: Option<u16>,
    zone: TimeZone,
    /// Whether stdout was closed from the start, or its reader has gone.
    is_unread: AtomicBool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Layout {
    Columns,
    Lines,
}

/// Rows under named columns. A column in which every cell is empty is not shown.
#[derive(Debug, Default)]
pub struct Table {
    headers: Vec<String>,
    rows: Vec<Vec<String>>,
}

impl Table {
    /// A table whose columns are not known beforehand. Each row has a cell for each header.
    /// All texts are stripped of what could move a cursor.
    #[must_use]
    pub fn of(headers: Vec<String>, rows: Vec<Vec<String>>) -> Self {
        let stripped = |cells: Vec<String>| cells.iter().map(|cell| plain(cell)).collect();
        Self { headers: stripped(headers), rows: rows.into_iter().map(stripped).collect() }
    }

    /// Whether there are no rows.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.rows.is_empty()
    }

    fn widest_words(&self) -> Vec<usize> {
        let widest = |cell: &String| cell.split(' ').map(UnicodeWidthStr::width).max().unwrap_or_default();
        let cells = |column: usize| self.rows.iter().map(move |row| &row[column]);
        (0..self.headers.len())
            .map(|column| cells(column).chain([&self.headers[column]]).map(widest).max().unwrap_or_default())
            .collect()
    }

    /// The narrowest terminal in which no word is cut.
    fn width_min(&self) -> usize {
        self.widest_words().iter().map(|width| width + usize::from(GAP)).sum::<usize>().saturating_sub(GAP.into())
    }

    fn without_empty_columns(mut self) -> Self {
        let kept: Vec<bool> =
            (0..self.headers.len()).map(|column| self.rows.iter().any(|row| !row[column].is_empty())).collect();
        for cells in self.rows.iter_mut().chain([&mut self.headers]) {
            let mut columns = kept.iter();
            cells.retain(|_| columns.next().copied().unwrap_or(true));
        }
        self
    }
}

impl Screen {
    /// Configures the output from the environment and the terminal.
    #[must_use]
    pub fn of_environment(form: Form, lang: Lang) -> Self {
        let named = |name: &str| std::env::var_os(name).is_some_and(|value| !value.is_empty() && value != "0");
        let dumb = std::env::var_os("TERM").is_some_and(|term| term == "dumb");
        let columns =
            terminal_size::terminal_size_of(io::stdout()).map(|(terminal_size::Width(columns), _)| columns.max(20));
        Self {
            form,
            messages: Messages::of(lang),
            layout: if named("ALLOD_ACCESSIBLE") || named("ACCESSIBLE") || dumb {
                Layout::Lines
            } else {
                Layout::Columns
            },
            colour: io::stdout().is_terminal() && !named("NO_COLOR") && !dumb,
            columns,
            zone: TimeZone::system(),
            is_unread: terminal::began_without_stdout().into(),
        }
    }

    /// Whether stdout is for a program.
    #[must_use]
    pub fn is_json(&self) -> bool {
        self.form == Form::Json
    }

    /// Whether the reader asked for text without boxes and redraws.
    #[must_use]
    pub fn is_accessible(&self) -> bool {
        self.layout == Layout::Lines
    }

    /// Whether colour may be used on stdout.
    #[must_use]
    pub const fn has_colour(&self) -> bool {
        self.colour
    }

    /// The reader's language.
    #[must_use]
    pub fn lang(&self) -> Lang {
        self.messages.lang()
    }

    /// The reader's formats of amounts and dates.
    #[must_use]
    pub fn locale(&self) -> Locale {
        Locale::new(self.lang())
    }

    /// The reader's time zone.
    #[must_use]
    pub const fn zone(&self) -> &TimeZone {
        &self.zone
    }

    /// Formats a message in the reader's language, with ids in their short form.
    #[must_use]
    pub fn text(&self, message: impl Into<Message>) -> String {
        abridged(&self.messages.text(message))
    }

    /// What happened and what to try, in the reader's language.
    #[must_use]
    pub fn two_lines(&self, message: impl Into<Message>) -> (String, String) {
        let (what, attempt) = self.messages.two_lines(message);
        (abridged(&what), abridged(&attempt))
    }

    /// Writes `name: value` with the colon of the reader's language.
    #[must_use]
    pub fn labelled(&self, name: impl Display, value: impl Display) -> String {
        format!("{name}{}{value}", self.text("label-colon"))
    }

    /// Whether there is such a message.
    #[must_use]
    pub fn has(&self, id: &str) -> bool {
        self.messages.has(id)
    }

    /// Translates a JSON word by the message `FAMILY-WORD`, such as `state-active`. Without one, it returns the word.
    #[must_use]
    pub fn term(&self, family: &str, word: &(impl Text + ?Sized)) -> String {
        let word = word.as_text();
        let id = format!("{family}-{}", word.replace('_', "-"));
        if word.is_empty() || !self.messages.has(&id) { plain(word) } else { self.messages.text(&id) }
    }

    /// A purpose in the reader's language; a term that this program does not know is shown as it is.
    #[must_use]
    pub fn purpose(&self, term: &str) -> String {
        match Purpose::parse(term) {
            Ok(purpose) => self.term("purpose", purpose.as_str()),
            Err(_) => plain(term),
        }
    }

    /// Formats the time of an answer for people. A missing one gives an empty text.
    #[must_use]
    pub fn time(&self, value: &impl MaybeTime) -> String {
        value.timestamp().map(|time| self.moment(time)).unwrap_or_default()
    }

    /// A time for people.
    #[must_use]
    pub fn moment(&self, time: Timestamp) -> String {
        time_text::show(time, self.lang(), &self.zone)
    }

    /// Prints one JSON document on a line of stdout, and flushes it.
    pub fn print_json(&self, answer: &impl Serialize) -> Done {
        self.print(&allod_formats::text::plain_json(&to_json(answer)?.to_string()))
    }

    /// With `--json`, prints the answer and ends the command through [`CliError::JsonPrinted`].
    ///
    /// A command that has work left after its output uses [`Self::print_json`] or [`Self::json_or_say`].
    pub fn end_if_json(&self, answer: &impl Serialize) -> Done {
        if self.is_json() { self.print_json(answer).and(Err(CliError::JsonPrinted)) } else { Ok(()) }
    }

    /// Like [`Self::end_if_json`], and returns the answer in its type, to be put into words.
    pub fn json_or<T: Answer>(&self, answer: &Value) -> Done<T> {
        self.end_if_json(answer)?;
        read(answer)
    }

    /// Prints the answer for a program, or one sentence for a person.
    pub fn json_or_say(&self, answer: &impl Serialize, message: impl Into<Message>) -> Done {
        if self.is_json() { self.print_json(answer) } else { self.say(message) }
    }

    /// Prints a line on stdout, and flushes it.
    pub fn print(&self, line: &str) -> Done {
        self.put(|out| writeln!(out, "{line}"))
    }

    pub fn print_lines(&self, lines: impl IntoIterator<Item: AsRef<str>>) -> Done {
        lines.into_iter().try_for_each(|line| self.print(line.as_ref()))
    }

    /// Writes bytes to stdout, and flushes them.
    pub fn write(&self, bytes: &[u8]) -> Done {
        self.put(|out| out.write_all(bytes))
    }

    fn put(&self, write: impl FnOnce(&mut dyn Write) -> io::Result<()>) -> Done {
        let mut out = io::stdout().lock();
        match write(&mut out).and_then(|()| out.flush()) {
            Err(error) if error.kind() == io::ErrorKind::BrokenPipe => self.is_unread.store(true, Ordering::Relaxed),
            written => written?,
        }
        Ok(())
    }

    /// Fails with [`CliError::PipeClosed`] if stdout has been closed.
    pub fn still_read(&self) -> Done {
        if self.is_unread.load(Ordering::Relaxed) { Err(CliError::PipeClosed) } else { Ok(()) }
    }

    /// Prints a message on stdout.
    pub fn say(&self, message: impl Into<Message>) -> Done {
        self.print(&self.text(message))
    }

    /// Prints a table on stdout, unless it is empty.
    pub fn table(&self, table: Table) -> Done {
        if table.is_empty() { Ok(()) } else { self.print(&self.draw(table)) }
    }

    /// Prints a line on stderr, and ignores errors.
    pub fn note(&self, line: &str) {
        let mut err = io::stderr().lock();
        let _ = writeln!(err, "{line}");
        let _ = err.flush();
    }

    pub fn note_lines(&self, lines: impl IntoIterator<Item: AsRef<str>>) {
        lines.into_iter().for_each(|line| self.note(line.as_ref()));
    }

    /// Prints a message on stderr, even with `--json`.
    pub fn notice(&self, message: impl Into<Message>) {
        self.note(&self.text(message));
    }

    /// Prints a message on stderr, except with `--json`.
    pub fn remark(&self, message: impl Into<Message>) {
        if !self.is_json() {
            self.notice(message);
        }
    }

    /// Prints how to continue a listing, if it has more items.
    pub fn note_more(&self, cursor: Option<String>) {
        if let Some(cursor) = cursor {
            // A cursor may be an id, and must not be shortened.
            if !self.is_json() {
                self.note(&self.messages.text(msg!("more-follow", cursor)));
            }
        }
    }

    /// Renders a table as text.
    #[must_use]
    pub fn draw(&self, table: Table) -> String {
        let table = table.without_empty_columns();
        match (self.layout, self.columns) {
            (Layout::Lines, _) => self.draw_lines(&table),
            // Where words would be cut in two, lines read better than columns.
            (_, Some(columns)) if table.width_min() > usize::from(columns) => self.draw_lines(&table),
            (_, Some(columns)) => self.draw_columns(table, columns),
            (_, None) => draw_unwrapped(&table),
        }
    }

    fn draw_lines(&self, table: &Table) -> String {
        let colon = self.text("label-colon");
        let rows = table.rows.iter().map(|row| {
            let lines = table.headers.iter().zip(row).filter(|(_, cell)| !cell.is_empty());
            lines.map(|(header, cell)| format!("{header}{colon}{cell}")).joined("\n")
        });
        rows.joined("\n\n")
    }

    fn draw_columns(&self, table: Table, columns: u16) -> String {
        let widest_words = table.widest_words();
        let mut drawn = Drawn::new();
        drawn.load_style(presets::NOTHING);
        drawn.set_width(columns).set_content_arrangement(ContentArrangement::Dynamic);
        if self.colour {
            drawn.enforce_styling();
        }
        let bold = |header: String| {
            if self.colour { Cell::new(header).add_attribute(Attribute::Bold) } else { Cell::new(header) }
        };
        drawn.set_header(table.headers.into_iter().map(bold).collect::<Vec<_>>());
        drawn.add_rows(table.rows);
        let count = drawn.column_count();
        for (place, column) in drawn.column_iter_mut().enumerate() {
            let gap = if place + 1 == count { 0 } else { GAP };
            column.set_padding((0, gap));
            let least = u16::try_from(widest_words[place]).unwrap_or(u16::MAX).saturating_add(gap);
            column.set_constraint(ColumnConstraint::LowerBoundary(Width::Fixed(least)));
        }
        drawn.trim_fmt()
    }

    /// Prints aligned `name: value` lines, and leaves out empty values.
    pub fn properties(&self, properties: &[(&str, String)]) -> Done {
        let shown: Vec<_> = properties
            .iter()
            .filter(|(_, value)| !value.is_empty())
            .map(|(id, value)| (format!("{}{}", self.text(id), self.text("label-colon").trim_end()), plain(value)))
            .collect();
        let width = shown.iter().map(|(name, _)| name.width()).max();
        for (name, value) in shown {
            let gap = match self.layout {
                Layout::Lines => 1,
                Layout::Columns => width.unwrap_or_default() - name.width() + 1,
            };
            self.print(&format!("{name}{}{value}", " ".repeat(gap)))?;
        }
        Ok(())
    }
}

/// Renders a table for a pipe or a file. Nothing is wrapped, and one long cell does not widen the other rows.
fn draw_unwrapped(table: &Table) -> String {
    let rows: Vec<&Vec<String>> = std::iter::once(&table.headers).chain(&table.rows).collect();
    let width = |column: usize| {
        let widths = rows.iter().map(|row| row[column].width());
        widths.filter(|width| *width <= PADDED_MAX).max().unwrap_or_default()
    };
    let widths: Vec<usize> = (0..table.headers.len()).map(width).collect();
    let line = |row: &&Vec<String>| {
        let padded = row.iter().zip(&widths).map(|(cell, width)| {
            let missing = width.saturating_sub(cell.width());
            format!("{cell}{}", " ".repeat(missing + usize::from(GAP)))
        });
        padded.collect::<String>().trim_end().to_owned()
    };
    rows.iter().map(line).joined("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn screen(layout: Layout, columns: Option<u16>) -> Screen {
        let messages = Messages::of(Lang::English);
        Screen {
            form: Form::Text,
            messages,
            layout,
            colour: false,
            columns,
            zone: TimeZone::UTC,
            is_unread: false.into(),
        }
    }

    fn table(screen: &Screen) -> Table {
        let rows = vec![
            vec!["b\u{fc}cherei".into(), String::new(), "contact/me/city, contact/me/street".into()],
            vec!["\u{672c}\u{5c4b}".into(), String::new(), "contact/me/email\u{1b}[2J\u{202e}".into()],
        ];
        Table::of(["column-peer", "column-purge", "column-selectors"].map(|id| screen.text(id)).into(), rows)
    }

    #[test]
    fn columns_are_padded_by_width_and_empty_ones_left_out() {
        let screen = screen(Layout::Columns, None);
        let drawn = screen.draw(table(&screen));
        assert_eq!(
            drawn,
            "Who       Things\nb\u{fc}cherei  contact/me/city, contact/me/street\n\
             \u{672c}\u{5c4b}      contact/me/email[2J"
        );
    }

    #[test]
    fn one_long_cell_makes_no_other_line_of_a_pipe_longer() {
        let screen = screen(Layout::Columns, None);
        let rows = vec![
            vec!["contact/a".into(), "x-label.property ".repeat(200).trim_end().into(), "today".into()],
            vec!["contact/b".into(), "name".into(), "today".into()],
        ];
        let table = Table::of(["column-record", "column-fields", "column-at"].map(|id| screen.text(id)).into(), rows);
        assert!(screen.draw(table).ends_with("\ncontact/b  name    today"));
    }

    #[test]
    fn words_that_no_catalogue_has_and_texts_of_answers_are_shown_plain() {
        let screen = screen(Layout::Columns, None);
        let hostile = "a\u{1b}[2J\u{202e}b\nc";
        let plain = "a[2Jb c";
        assert_eq!((screen.term("peer-state", hostile), screen.purpose(hostile)), (plain.into(), plain.into()));
        let answer = [hostile, hostile].map(str::to_owned);
        assert_eq!(crate::terminal::forms::text(&answer[0]), plain);
        assert_eq!(crate::terminal::forms::texts(&answer), format!("{plain}, {plain}"));
    }

    #[test]
    fn a_narrow_terminal_wraps_between_words_and_a_narrower_one_gets_lines() {
        let narrow = screen(Layout::Columns, Some(30));
        let drawn = narrow.draw(table(&narrow));
        assert!(drawn.lines().all(|line| UnicodeWidthStr::width(line) <= 30), "{drawn}");
        assert!(drawn.contains("contact/me/street") && drawn.contains("contact/me/city,"), "{drawn}");
        let narrower = screen(Layout::Columns, Some(20));
        assert!(narrower.draw(table(&narrower)).starts_with("Who: b\u{fc}cherei\nThings: contact/me/city"));
    }

    #[test]
    fn a_reader_who_asked_for_it_gets_lines_without_boxes_or_escapes() {
        let accessible = screen(Layout::Lines, Some(200));
        let drawn = accessible.draw(table(&accessible));
        assert_eq!(
            drawn,
            "Who: b\u{fc}cherei\nThings: contact/me/city, contact/me/street\n\n\
             Who: \u{672c}\u{5c4b}\nThings: contact/me/email[2J"
        );
    }

    #[test]
    fn a_purpose_or_state_of_a_newer_program_is_shown_as_it_is() {
        let screen = screen(Layout::Columns, None);
        assert_eq!(screen.purpose("DeliveryOfGoods"), "Delivery of goods");
        assert_eq!(screen.purpose("TeleportationOfGoods"), "TeleportationOfGoods");
        assert_eq!(screen.term("grant-state", "of_2031"), "of_2031");
        assert_eq!(screen.term("grant-state", ""), "");
    }
}
