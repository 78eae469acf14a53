//! Prints a command's output, with the answer on stdout and everything else on stderr.
//!
//! A process has one stdout and one reader, so it has one `Screen`, which [`init`] makes before a
//! command starts. It knows the form (JSON or text), the language, the terminal's width, and
//! whether colour is allowed. It also knows whether the user asked for output that a screen reader
//! can follow (`ALLOD_ACCESSIBLE`, `ACCESSIBLE`, `TERM=dumb`). That has no boxes and no redraws,
//! and shows tables as `name: value` lines.
//!
//! A closed pipe does not end a command by itself, since exit code 0 must mean that the command was
//! done. A command that only shows something, or whose output must be seen, calls
//! [`require_stdout_open`].

use std::{
    fmt::Display,
    io::{self, IsTerminal, Write},
    sync::{
        LazyLock, OnceLock,
        atomic::{AtomicBool, Ordering},
    },
};

use allod_api::{MaybeTime, Text, Word};
use allod_messages::{Facts, Lang, Message, Messages, locale::Locale, plain, purpose_id};
use allod_platform::terminal;
use allod_protocol::model::{id::abbreviate_ids, purpose::Purpose};
use allod_text::{time_text, untrusted::plain_json};
use comfy_table::{
    Attribute, Cell, CellAlignment, ColumnConstraint, ContentArrangement, Table as Drawn, Width,
    presets,
};
use itertools::{Itertools, izip};
use jiff::tz::TimeZone;
use serde::Serialize;
use serde_json::Value;
use unicode_width::UnicodeWidthStr;

use super::{
    error::{CliError, CliResult},
    response::{Answer, parse, to_json},
};

/// Blanks between two columns.
const COLUMN_GAP: u16 = 2;
/// The widest cell to which a column is padded in a pipe.
const PADDED_WIDTH_MAX: usize = 80;

/// Whether stdout is for a program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OutputFormat {
    Json,
    Text,
}

static SCREEN: OnceLock<Screen> = OnceLock::new();

/// How the output looks.
struct Screen {
    format: OutputFormat,
    messages: &'static Messages,
    layout: Layout,
    colour: bool,
    /// The terminal's width. It is `None` for a pipe or a file, which is never wrapped.
    columns: Option<u16>,
    zone: TimeZone,
    /// Whether stdout was closed from the start, or its reader has gone.
    is_stdout_closed: AtomicBool,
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
    /// One for each column.
    alignments: Vec<CellAlignment>,
}

impl Table {
    /// Creates a table. Each row must have a cell for each header. All texts are stripped of
    /// control characters, which could move the cursor.
    #[must_use]
    pub fn new(headers: Vec<String>, rows: Vec<Vec<String>>) -> Self {
        let sanitize = |cells: Vec<String>| cells.iter().map(|cell| plain(cell)).collect();
        Self {
            alignments: vec![CellAlignment::Left; headers.len()],
            headers: sanitize(headers),
            rows: rows.into_iter().map(sanitize).collect(),
        }
    }

    /// Aligns the column with this index to the right.
    pub fn align_right(&mut self, column: usize) {
        self.alignments[column] = CellAlignment::Right;
    }

    /// Whether there are no rows.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.rows.is_empty()
    }

    /// For each column, the width of its longest word.
    fn widest_words(&self) -> Vec<usize> {
        self.measure_columns(|cell| {
            cell.split(' ')
                .map(UnicodeWidthStr::width)
                .max()
                .unwrap_or_default()
        })
    }

    /// For each column, the largest size of its header and its cells.
    fn measure_columns(&self, measure: fn(&str) -> usize) -> Vec<usize> {
        let largest = |column: usize| {
            self.lines()
                .map(|line| measure(&line[column]))
                .fold(0, usize::max)
        };
        (0..self.headers.len()).map(largest).collect()
    }

    /// The headers, and then the rows.
    fn lines(&self) -> impl Iterator<Item = &Vec<String>> {
        std::iter::once(&self.headers).chain(&self.rows)
    }

    /// The narrowest terminal in which no word is cut.
    fn width_min(&self) -> usize {
        self.widest_words()
            .iter()
            .map(|width| width + usize::from(COLUMN_GAP))
            .sum::<usize>()
            .saturating_sub(COLUMN_GAP.into())
    }

    fn without_empty_columns(mut self) -> Self {
        for column in (0..self.headers.len()).rev() {
            if self.rows.iter().all(|row| row[column].is_empty()) {
                self.headers.remove(column);
                self.alignments.remove(column);
                for row in &mut self.rows {
                    row.remove(column);
                }
            }
        }
        self
    }
}

/// Chooses the form and the language of all further output. Only the first call counts.
pub fn init(form: OutputFormat, lang: Lang) {
    SCREEN.get_or_init(|| Screen::from_environment(form, lang));
}

/// Without [`init`], as in a unit test, the output is English text.
fn screen() -> &'static Screen {
    SCREEN.get_or_init(|| Screen::from_environment(OutputFormat::Text, Lang::English))
}

impl Screen {
    /// Configures the output from the environment and the terminal.
    fn from_environment(form: OutputFormat, lang: Lang) -> Self {
        let is_set = |name: &str| {
            std::env::var_os(name).is_some_and(|value| !value.is_empty() && value != "0")
        };
        let is_dumb = std::env::var_os("TERM").is_some_and(|term| term == "dumb");
        let columns = terminal_size::terminal_size_of(io::stdout())
            .map(|(terminal_size::Width(columns), _)| columns.max(20));

        Self {
            format: form,
            messages: Messages::of(lang),
            layout: if is_set("ALLOD_ACCESSIBLE") || is_set("ACCESSIBLE") || is_dumb {
                Layout::Lines
            } else {
                Layout::Columns
            },
            colour: io::stdout().is_terminal() && !is_set("NO_COLOR") && !is_dumb,
            columns,
            zone: TimeZone::system(),
            is_stdout_closed: terminal::began_without_stdout().into(),
        }
    }

    fn render_table(&self, table: Table) -> String {
        let table = table.without_empty_columns();
        match (self.layout, self.columns) {
            (Layout::Lines, _) => self.render_as_lines(&table),
            // Where words would be cut in two, lines read better than columns.
            (_, Some(columns)) if table.width_min() > usize::from(columns) => {
                self.render_as_lines(&table)
            }
            (_, Some(columns)) => self.render_as_columns(table, columns),
            (_, None) => render_unwrapped(&table),
        }
    }

    /// Renders each row as a paragraph of `header: cell` lines.
    fn render_as_lines(&self, table: &Table) -> String {
        let mut paragraphs = Vec::new();
        for row in &table.rows {
            let filled_cells = table
                .headers
                .iter()
                .zip(row)
                .filter(|(_, cell)| !cell.is_empty());
            paragraphs.push(
                filled_cells
                    .map(|(header, cell)| labelled(header, cell))
                    .join("\n"),
            );
        }
        paragraphs.join("\n\n")
    }

    /// Renders a table that is wrapped between words to fit a terminal of this width.
    fn render_as_columns(&self, table: Table, terminal_width: u16) -> String {
        let widest_words = table.widest_words();
        let mut drawn = Drawn::new();
        drawn.load_style(presets::NOTHING);
        drawn
            .set_width(terminal_width)
            .set_content_arrangement(ContentArrangement::Dynamic);
        if self.colour {
            drawn.enforce_styling();
        }

        let header_cell = |header: String| {
            if self.colour {
                Cell::new(header).add_attribute(Attribute::Bold)
            } else {
                Cell::new(header)
            }
        };
        drawn.set_header(table.headers.into_iter().map(header_cell).collect_vec());
        drawn.add_rows(table.rows);
        let count = drawn.column_count();

        for (index, column) in drawn.column_iter_mut().enumerate() {
            let gap = if index + 1 == count { 0 } else { COLUMN_GAP };
            column.set_padding((0, gap));
            column.set_cell_alignment(table.alignments[index]);
            let width_min = u16::try_from(widest_words[index])
                .unwrap_or(u16::MAX)
                .saturating_add(gap);
            column.set_constraint(ColumnConstraint::LowerBoundary(Width::Fixed(width_min)));
        }
        drawn.trim_fmt()
    }
}

/// Whether stdout is for a program.
#[must_use]
pub fn is_json() -> bool {
    screen().format == OutputFormat::Json
}

/// Whether the reader asked for text without boxes and redraws.
#[must_use]
pub fn is_accessible() -> bool {
    screen().layout == Layout::Lines
}

/// Whether colour may be used on stdout.
#[must_use]
pub fn has_colour() -> bool {
    screen().colour
}

/// The reader's language.
#[must_use]
pub fn lang() -> Lang {
    screen().messages.lang()
}

/// The reader's formats of amounts and dates. Its "today" is the day of its first use.
#[must_use]
pub fn locale() -> &'static Locale {
    static LOCALE: LazyLock<Locale> = LazyLock::new(|| Locale::new(lang()));
    &LOCALE
}

/// The reader's time zone.
#[must_use]
pub fn zone() -> &'static TimeZone {
    &screen().zone
}

/// Formats a message in the reader's language, with ids in their short form.
#[must_use]
pub fn translate(message: impl Into<Message>) -> String {
    abbreviate_ids(&screen().messages.text(message))
}

/// Formats those of the messages that apply, each with these facts.
#[must_use]
pub fn translate_applicable(messages: &[(&str, bool)], facts: &Facts) -> Vec<String> {
    messages
        .iter()
        .filter(|(_, applies)| *applies)
        .map(|(id, _)| translate(msg!(id, ..facts)))
        .collect()
}

/// What happened and what to try, in the reader's language.
#[must_use]
pub fn translate_with_hint(message: impl Into<Message>) -> (String, String) {
    let (problem, hint) = screen().messages.two_lines(message);
    (abbreviate_ids(&problem), abbreviate_ids(&hint))
}

/// Puts what to try on a line of its own, below what happened.
#[must_use]
pub fn join_with_hint((problem, hint): (String, String)) -> String {
    format!("{problem}\n{}{hint}", translate("label-try"))
}

/// Writes `name: value` with the colon of the reader's language.
#[must_use]
pub fn labelled(name: impl Display, value: impl Display) -> String {
    format!("{name}{}{value}", translate("label-colon"))
}

/// Whether there is such a message.
#[must_use]
pub fn has_message(id: &str) -> bool {
    screen().messages.has(id)
}

/// Translates a word of an answer by the message that `message_id` names. A newer node's word is
/// shown as it is.
#[must_use]
pub fn translate_word<T: Copy>(word: &Word<T>, message_id: fn(T) -> &'static str) -> String {
    match word {
        Word::Known(case) => translate(message_id(*case)),
        Word::Unknown(word) => plain(word),
    }
}

/// Translates a term by the message `FAMILY-TERM`, such as `check-disk`. Without one, it returns
/// the term.
///
/// The id is derived, for sets that no enum lists: any part of a node can add a check to the
/// doctor. A closed set uses [`translate_word`].
#[must_use]
pub fn translate_term(family: &str, word: &(impl Text + ?Sized)) -> String {
    let word = word.as_text();
    let id = format!("{family}-{}", word.replace('_', "-"));
    if word.is_empty() || !has_message(&id) {
        plain(word)
    } else {
        screen().messages.text(&id)
    }
}

/// A purpose in the reader's language; a term that this program does not know is shown as it is.
#[must_use]
pub fn purpose_name(name: &str) -> String {
    let Ok(purpose) = Purpose::parse(name) else {
        return plain(name);
    };
    let translated = screen().messages.find(&purpose_id(purpose.as_str()));
    translated.unwrap_or_else(|| plain(purpose.as_str()))
}

/// Formats the time of an answer for people. A missing one gives an empty text.
#[must_use]
pub fn format_local_time(value: &impl MaybeTime) -> String {
    value
        .timestamp()
        .map(|time| time_text::format_local(time, lang(), zone()))
        .unwrap_or_default()
}

/// Prints one JSON document on a line of stdout, and flushes it.
pub fn print_json(answer: &impl Serialize) -> CliResult {
    print(&plain_json(&to_json(answer)?.to_string()))
}

/// With `--json`, prints the answer and ends the command through [`CliError::Finished`].
///
/// A command that has work left after its output uses [`print_json`] or [`print_json_or_message`].
pub fn end_if_json(answer: &impl Serialize) -> CliResult {
    if !is_json() {
        return Ok(());
    }
    print_json(answer)?;
    Err(CliError::Finished)
}

/// With `--json`, prints the answer and ends the command. Otherwise parses it.
pub fn parse_or_print_json<T: Answer>(answer: &Value) -> CliResult<T> {
    end_if_json(answer)?;
    parse(answer)
}

/// Prints the answer for a program, or one sentence for a person.
pub fn print_json_or_message(answer: &impl Serialize, message: impl Into<Message>) -> CliResult {
    if is_json() {
        print_json(answer)
    } else {
        print_message(message)
    }
}

/// Prints the answer for a program, or lets `show` put it into words. Either way, the command goes
/// on.
pub fn print_json_or_else<T: Answer>(
    answer: &Value,
    show: impl FnOnce(T) -> CliResult,
) -> CliResult {
    if is_json() {
        print_json(answer)
    } else {
        show(parse(answer)?)
    }
}

/// Prints a line on stdout, and flushes it.
pub fn print(line: &str) -> CliResult {
    print_bytes(format!("{line}\n").as_bytes())
}

pub fn print_lines(lines: impl IntoIterator<Item: AsRef<str>>) -> CliResult {
    lines.into_iter().try_for_each(|line| print(line.as_ref()))
}

/// Writes bytes to stdout, and flushes them.
pub fn print_bytes(bytes: &[u8]) -> CliResult {
    let mut out = io::stdout().lock();
    match out.write_all(bytes).and_then(|()| out.flush()) {
        Err(error) if error.kind() == io::ErrorKind::BrokenPipe => {
            screen().is_stdout_closed.store(true, Ordering::Relaxed)
        }
        written => written?,
    }
    Ok(())
}

/// Fails with [`CliError::PipeClosed`] if stdout has been closed.
pub fn require_stdout_open() -> CliResult {
    if screen().is_stdout_closed.load(Ordering::Relaxed) {
        Err(CliError::PipeClosed)
    } else {
        Ok(())
    }
}

/// Prints a message on stdout.
pub fn print_message(message: impl Into<Message>) -> CliResult {
    print(&translate(message))
}

/// Prints a message on stdout, below an empty line.
pub fn print_paragraph(message: impl Into<Message>) -> CliResult {
    print(&format!("\n{}", translate(message)))
}

/// Prints those of the notes that apply, below an empty line.
pub fn print_notes(notes: &[(&str, bool)], facts: &Facts) -> CliResult {
    let lines = translate_applicable(notes, facts);
    if lines.is_empty() {
        return Ok(());
    }
    print(&format!("\n{}", lines.join("\n")))
}

/// Renders a table as text.
#[must_use]
pub fn render_table(table: Table) -> String {
    screen().render_table(table)
}

/// Prints a table on stdout, unless it is empty.
pub fn show_table(table: Table) -> CliResult {
    if table.is_empty() {
        Ok(())
    } else {
        print(&render_table(table))
    }
}

/// Prints a line on stderr, and ignores errors.
pub fn eprint_line(line: &str) {
    let _ = writeln!(io::stderr(), "{line}");
}

pub fn eprint_lines(lines: impl IntoIterator<Item: AsRef<str>>) {
    lines
        .into_iter()
        .for_each(|line| eprint_line(line.as_ref()));
}

/// Prints a message on stderr, even with `--json`.
pub fn eprint_message(message: impl Into<Message>) {
    eprint_line(&translate(message));
}

/// Prints a message on stderr, except with `--json`.
pub fn eprint_unless_json(message: impl Into<Message>) {
    if !is_json() {
        eprint_message(message);
    }
}

/// Prints a line on stderr, except with `--json`.
pub fn eprint_line_unless_json(line: &str) {
    if !is_json() {
        eprint_line(line);
    }
}

/// Prints how to continue a listing, if it has more items.
pub fn print_next_page_hint(cursor: Option<String>) {
    if let Some(cursor) = cursor {
        // A cursor may be an id, and must not be shortened.
        eprint_line_unless_json(&screen().messages.text(msg!("more-follow", cursor)));
    }
}

/// Prints aligned `name: value` lines, and leaves out empty values.
pub fn print_properties(properties: &[(&str, String)]) -> CliResult {
    let colon = translate("label-colon");
    let lines = properties
        .iter()
        .filter(|(_, value)| !value.is_empty())
        .map(|(id, value)| (translate(id) + colon.trim_end(), plain(value)))
        .collect_vec();
    let label_width = lines
        .iter()
        .map(|(label, _)| label.width())
        .max()
        .unwrap_or_default();

    for (label, value) in lines {
        let gap = if is_accessible() {
            1
        } else {
            label_width - label.width() + 1
        };
        print(&format!("{label}{}{value}", " ".repeat(gap)))?;
    }
    Ok(())
}

/// Renders a table for a pipe or a file. Nothing is wrapped, and one long cell does not widen the
/// other rows.
fn render_unwrapped(table: &Table) -> String {
    let widths = table.measure_columns(|cell| {
        if cell.width() <= PADDED_WIDTH_MAX {
            cell.width()
        } else {
            0
        }
    });

    let gap = " ".repeat(COLUMN_GAP.into());
    let mut lines = Vec::new();
    for cells in table.lines() {
        let mut line = String::new();
        for (cell, width, alignment) in izip!(cells, &widths, &table.alignments) {
            let padding = " ".repeat(width.saturating_sub(cell.width()));
            if *alignment == CellAlignment::Right {
                line.extend([&padding, cell, &gap].map(String::as_str));
            } else {
                line.extend([cell, &padding, &gap].map(String::as_str));
            }
        }
        lines.push(line.trim_end().to_owned());
    }
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn screen(layout: Layout, columns: Option<u16>) -> Screen {
        let messages = Messages::of(Lang::English);
        Screen {
            format: OutputFormat::Text,
            messages,
            layout,
            colour: false,
            columns,
            zone: TimeZone::UTC,
            is_stdout_closed: false.into(),
        }
    }

    fn table() -> Table {
        let rows = vec![
            vec![
                "b\u{fc}cherei".into(),
                String::new(),
                "contact/me/city, contact/me/street".into(),
            ],
            vec![
                "\u{672c}\u{5c4b}".into(),
                String::new(),
                "contact/me/email\u{1b}[2J\u{202e}".into(),
            ],
        ];
        Table::new(
            ["column-peer", "column-purge", "column-selectors"]
                .map(translate)
                .into(),
            rows,
        )
    }

    #[test]
    fn columns_are_padded_by_width_and_empty_ones_left_out() {
        let screen = screen(Layout::Columns, None);
        let drawn = screen.render_table(table());
        assert_eq!(
            drawn,
            "Who       Details\nb\u{fc}cherei  contact/me/city, contact/me/street\n\
             \u{672c}\u{5c4b}      contact/me/email[2J"
        );
    }

    #[test]
    fn amounts_are_aligned_to_the_right_in_a_pipe_and_on_a_terminal() {
        for columns in [None, Some(80)] {
            let table = crate::terminal::row::tabulate(["€5.00", "€1,265.00"], |amount| {
                row! {
                    "column-purge" => "",
                    "column-amount" => amount,
                    "column-peer" => "shop",
                }
            });
            assert_eq!(
                screen(Layout::Columns, columns).render_table(table),
                "   Amount  Who\n    €5.00  shop\n€1,265.00  shop"
            );
        }
    }

    #[test]
    fn one_long_cell_makes_no_other_line_of_a_pipe_longer() {
        let screen = screen(Layout::Columns, None);
        let rows = vec![
            vec![
                "contact/a".into(),
                "x-label.property ".repeat(200).trim_end().into(),
                "today".into(),
            ],
            vec!["contact/b".into(), "name".into(), "today".into()],
        ];

        let table = Table::new(
            ["column-record", "column-fields", "column-at"]
                .map(translate)
                .into(),
            rows,
        );
        assert!(
            screen
                .render_table(table)
                .ends_with("\ncontact/b  name     today")
        );
    }

    #[test]
    fn words_that_no_catalogue_has_and_texts_of_answers_are_shown_plain() {
        let hostile = "a\u{1b}[2J\u{202e}b\nc";
        let plain = "a[2Jb c";
        assert_eq!(
            (translate_term("peer-state", hostile), purpose_name(hostile)),
            (plain.into(), plain.into())
        );

        let answer = [hostile, hostile].map(str::to_owned);
        assert_eq!(crate::terminal::formatting::safe_text(&answer[0]), plain);
        assert_eq!(
            crate::terminal::formatting::safe_list(&answer),
            format!("{plain}, {plain}")
        );
    }

    #[test]
    fn a_narrow_terminal_wraps_between_words_and_a_narrower_one_gets_lines() {
        let narrow = screen(Layout::Columns, Some(30));
        let drawn = narrow.render_table(table());
        assert!(
            drawn.lines().all(|line| UnicodeWidthStr::width(line) <= 30),
            "{drawn}"
        );
        assert!(
            drawn.contains("contact/me/street") && drawn.contains("contact/me/city,"),
            "{drawn}"
        );

        let narrower = screen(Layout::Columns, Some(20));
        assert!(
            narrower
                .render_table(table())
                .starts_with("Who: b\u{fc}cherei\nDetails: contact/me/city")
        );
    }

    #[test]
    fn a_reader_who_asked_for_it_gets_lines_without_boxes_or_escapes() {
        let accessible = screen(Layout::Lines, Some(200));
        let drawn = accessible.render_table(table());
        assert_eq!(
            drawn,
            "Who: b\u{fc}cherei\nDetails: contact/me/city, contact/me/street\n\n\
             Who: \u{672c}\u{5c4b}\nDetails: contact/me/email[2J"
        );
    }

    #[test]
    fn a_purpose_or_state_of_a_newer_program_is_shown_as_it_is() {
        assert_eq!(purpose_name("DeliveryOfGoods"), "Delivery of goods");
        assert_eq!(purpose_name("TeleportationOfGoods"), "TeleportationOfGoods");
        assert_eq!(translate_term("grant-state", "of_2031"), "of_2031");
        assert_eq!(translate_term("grant-state", ""), "");

        let mode = |word| translate_word(&Word::parse(word), allod_messages::terms::mode_id);
        assert_eq!(mode("once"), translate("mode-once"));
        assert_eq!(mode("of_2031\u{1b}"), "of_2031");
    }
}
