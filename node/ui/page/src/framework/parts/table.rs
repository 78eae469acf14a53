//! Tables. On a narrow screen each line becomes a block: the name and the amount, then the rest.

use allod_messages::HtmlExt;
use maud::{Html, Output, ToHtml, html};

use super::{Menu, Phrase, Title, Tone, say};

/// What a column holds, which decides its alignment and its place on a narrow screen.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ColumnKind {
    Text,
    State,
    Number,
}

struct Column {
    head: String,
    kind: ColumnKind,
}

/// A table whose first column names its lines. It belongs in a card, and renders as nothing while
/// it has no line.
#[must_use]
pub struct Table {
    label: String,
    name_head: String,
    columns: Vec<Column>,
    lines: Vec<TableLine>,
    totals: Vec<TableLine>,
}

impl Table {
    /// Creates a table with only its first column. `label` is its name for screen readers.
    pub fn new(label: impl Title, name_head: impl Title) -> Self {
        Self {
            label: label.text(),
            name_head: name_head.text(),
            columns: Vec::new(),
            lines: Vec::new(),
            totals: Vec::new(),
        }
    }

    /// Adds a column of dates or other short texts.
    pub fn column(self, head: impl Title) -> Self {
        self.with_column(head.text(), ColumnKind::Text)
    }

    /// Adds a column of tags.
    pub fn state_column(self, head: impl Title) -> Self {
        self.with_column(head.text(), ColumnKind::State)
    }

    /// Adds a column of numbers. On a narrow screen, the last of these stands beside the name.
    pub fn number_column(self, head: impl Title) -> Self {
        self.with_column(head.text(), ColumnKind::Number)
    }

    fn with_column(mut self, head: String, kind: ColumnKind) -> Self {
        self.columns.push(Column { head, kind });
        self
    }

    /// Adds lines.
    pub fn lines(mut self, lines: impl IntoIterator<Item = TableLine>) -> Self {
        self.lines.extend(lines);
        self
    }

    /// Adds lines of totals, such as one for each currency.
    pub fn totals(mut self, totals: impl IntoIterator<Item = TableLine>) -> Self {
        self.totals.extend(totals);
        self
    }

    fn has_actions(&self) -> bool {
        self.lines.iter().any(|line| !line.actions.is_empty())
    }

    /// The class of the cells of the column with this index.
    fn class_of(&self, index: usize) -> Option<&'static str> {
        let is_number = |column: &Column| column.kind == ColumnKind::Number;
        match self.columns[index].kind {
            ColumnKind::Text => None,
            ColumnKind::State => Some("state"),
            ColumnKind::Number if self.columns[index + 1..].iter().any(is_number) => Some("number"),
            ColumnKind::Number => Some("number main"),
        }
    }

    fn render_line(&self, line: &TableLine, has_actions: bool) -> Html {
        html! {
            tr class=[line.is_suspect.then_some("bad")] {
                th scope="row" {
                    div.who { (line.badge) div { span.name { (line.name) } (line.below) } }
                }
                @for (index, column) in self.columns.iter().enumerate() {
                    td class=[self.class_of(index)] data-label=(column.head) {
                        @if let Some(cell) = line.cells.get(index) { (cell) }
                    }
                }
                @if has_actions { td.controls { (line.actions) } }
            }
        }
    }
}

impl ToHtml for Table {
    fn append_html_to(&self, output: &mut Output) {
        if self.lines.is_empty() {
            return;
        }

        let has_actions = self.has_actions();
        output.push(html! {
            div.table {
                table aria-label=(self.label) {
                    thead {
                        tr {
                            th scope="col" { (self.name_head) }
                            @for (index, column) in self.columns.iter().enumerate() {
                                th scope="col" class=[self.class_of(index)] { (column.head) }
                            }
                            @if has_actions { th scope="col" { span.unseen { (say("page-actions")) } } }
                        }
                    }
                    tbody { @for line in &self.lines { (self.render_line(line, has_actions)) } }
                    @if !self.totals.is_empty() {
                        tfoot { @for total in &self.totals { (self.render_line(total, has_actions)) } }
                    }
                }
            }
        });
    }
}

/// A line of a [`Table`]. Its cells are added in the order of the columns.
#[must_use]
#[derive(Default)]
pub struct TableLine {
    badge: Html,
    name: Html,
    below: Html,
    cells: Vec<Html>,
    actions: Html,
    is_suspect: bool,
}

impl TableLine {
    /// Creates a line with its name, which may be a link.
    pub fn new(name: impl Phrase) -> Self {
        Self {
            name: name.markup(),
            ..Self::default()
        }
    }

    /// Sets the badge before the name.
    pub fn badge(self, badge: Html) -> Self {
        Self { badge, ..self }
    }

    /// Adds a small line below the name. Empty markup adds nothing.
    pub fn line(mut self, line: impl Phrase) -> Self {
        self.below.push(optional_hint(line.markup()));
        self
    }

    /// Adds the next cell, which may be empty.
    pub fn cell(mut self, content: impl ToHtml) -> Self {
        self.cells.push(content.to_html());
        self
    }

    /// Adds the next cell, with a tag.
    pub fn tag(self, tone: Tone, text: impl Phrase) -> Self {
        self.cell(super::tag(tone, text))
    }

    /// Adds the next cell, with a number in bold.
    pub fn number(self, number: impl ToHtml) -> Self {
        self.number_with_hint(number, Html::default())
    }

    /// Adds the next cell, with a number in bold and a few words below it.
    pub fn number_with_hint(self, number: impl ToHtml, hint: impl Phrase) -> Self {
        self.cell(html! { b { (number) } (optional_hint(hint.markup())) })
    }

    /// Adds the line's action: a [`row_link`](super::row_link), or a form with a
    /// [`row_button`](super::row_button).
    pub fn action(mut self, action: Html) -> Self {
        self.actions.push(action);
        self
    }

    /// Adds the menu, which belongs after the action.
    pub fn menu(self, menu: Menu) -> Self {
        self.action(menu.to_html())
    }

    /// Shows the whole line in red, since it is dangerous.
    pub fn suspect(self) -> Self {
        Self {
            is_suspect: true,
            ..self
        }
    }
}

fn optional_hint(hint: Html) -> Html {
    html! { @if !hint.is_empty() { " " span.hint { (hint) } } }
}
