//! Cards, the parts that fill them, and their layout.

use allod_messages::HtmlExt;
use allod_protocol::model::sorting::CompactSort;
use maud::{Html, Output, ToHtml, html};

use super::{Icon, Phrase, Tone, icon_badge, link_to, nav_link, say_text, tag};
use crate::framework::help::Topic;

/// A framed section. A line divides each of its parts from the next. It renders as nothing while it
/// has no part.
#[must_use]
#[derive(Default)]
pub struct Card {
    id: Option<&'static str>,
    title: Option<Html>,
    beside_title: Html,
    parts: Html,
    footer: Html,
}

impl Card {
    /// Creates a card with a title, which is a noun.
    pub fn new(title: impl Phrase) -> Self {
        Self {
            title: Some(title.markup()),
            ..Self::default()
        }
    }

    /// Creates a card with a title and the number of its rows.
    pub fn with_count(title: impl Phrase, count: usize) -> Self {
        Self::new(html! { (title.markup()) " " (tag(Tone::Plain, count.to_html())) })
    }

    /// Creates a card without a title.
    pub fn untitled() -> Self {
        Self::default()
    }

    /// Sets the `id` attribute, for links to the card.
    pub fn id(self, id: &'static str) -> Self {
        Self {
            id: Some(id),
            ..self
        }
    }

    /// Sets a link at the end of the title's row, such as "See all".
    pub fn link(self, path: impl AsRef<str>, text: impl Phrase) -> Self {
        Self {
            beside_title: html! { a.aside href=(path.as_ref()) { (text.markup()) } },
            ..self
        }
    }

    /// Sets a few words at the end of the title's row.
    pub fn hint(self, text: impl Phrase) -> Self {
        Self {
            beside_title: html! { span.hint { (text.markup()) } },
            ..self
        }
    }

    /// Adds a part that has its own padding: rows, a table, facts, tabs, a disclosure, an empty
    /// state or a `form.part`. Empty markup adds nothing.
    pub fn part(mut self, part: impl ToHtml) -> Self {
        self.parts.push(part);
        self
    }

    /// Adds paragraphs or other loose content, with padding. Empty markup adds nothing.
    pub fn padded(self, content: Html) -> Self {
        self.part(html! { @if !content.is_empty() { div.part { (content) } } })
    }

    /// Sets the row at the card's end, for one line and its actions.
    pub fn footer(self, footer: Html) -> Self {
        Self { footer, ..self }
    }
}

impl ToHtml for Card {
    fn append_html_to(&self, output: &mut Output) {
        if self.parts.is_empty() && self.footer.is_empty() {
            return;
        }

        output.push(html! {
            section.card id=[self.id] {
                @if let Some(title) = &self.title { header { h2 { (title) } (self.beside_title) } }
                (self.parts)
                @if !self.footer.is_empty() { footer { (self.footer) } }
            }
        });
    }
}

/// A [`Card`] with one part and no title.
pub fn card(part: impl ToHtml) -> Html {
    Card::untitled().part(part).to_html()
}

/// A wide column and a narrow one, which stand below each other on a small screen.
pub fn sides(main: Html, aside: Html) -> Html {
    html! { div.sides { div.stack { (main) } div.stack { (aside) } } }
}

/// Works like [`sides`], with columns of the same width.
pub fn even_sides(left: Html, right: Html) -> Html {
    html! { div.sides.even { div.stack { (left) } div.stack { (right) } } }
}

/// A summary list of [`fact`]s, for a card. Without any, it renders as nothing.
pub fn facts(facts: Html) -> Html {
    html! { @if !facts.is_empty() { dl.facts { (facts) } } }
}

/// A label and its value, in [`facts`].
pub fn fact(label: impl Phrase, value: impl ToHtml) -> Html {
    html! { div { dt { (label.markup()) } dd { (value) } } }
}

/// A disclosure, for a card. Its content is hidden until its summary is clicked.
pub fn fold(summary: impl Phrase, content: impl ToHtml) -> Html {
    fold_open_if(summary, false, content)
}

/// A [`fold`] that starts open if its content needs to be seen.
pub fn fold_open_if(summary: impl Phrase, is_open: bool, content: impl ToHtml) -> Html {
    html! { details.fold open[is_open] { summary { (summary.markup()) } div.part { (content) } } }
}

/// What a card shows while its list is empty: what belongs there, and one way to get it. `action`
/// may be empty.
pub fn empty_state(icon: Icon, text: impl Phrase, action: Html) -> Html {
    html! { div.empty { (icon_badge(Tone::Plain, icon)) p { (text.markup()) } (action) } }
}

/// A row of tabs, for the top of a card or of a screen. Each is a path and its text.
pub fn tabs(
    label: &'static str,
    current_path: &str,
    links: impl IntoIterator<Item = (impl AsRef<str>, impl Phrase)>,
) -> Html {
    html! {
        nav.local aria-label=(say_text(label)) {
            @for (path, text) in links {
                (nav_link(&path, path.as_ref() == current_path, text.markup()))
            }
        }
    }
}

/// Something to know before going on. A screen has at most one.
#[must_use]
pub struct Notice {
    tone: Tone,
    icon: Icon,
    title: Html,
    text: Html,
    action: Html,
    others: Vec<Self>,
}

impl Notice {
    /// Creates a grey notice.
    pub fn new(icon: Icon, text: impl Phrase) -> Self {
        Self {
            tone: Tone::Plain,
            icon,
            title: Html::default(),
            text: text.markup(),
            action: Html::default(),
            others: Vec::new(),
        }
    }

    /// Creates a red notice, for what is late, has failed or is dangerous.
    pub fn warning(text: impl Phrase) -> Self {
        Self {
            tone: Tone::Bad,
            ..Self::new(Icon::Warning, text)
        }
    }

    /// Sets a few words in bold above the text.
    pub fn title(self, title: impl Phrase) -> Self {
        Self {
            title: html! { b { (title.markup()) } " " },
            ..self
        }
    }

    /// Sets the action to a link.
    pub fn link(self, path: impl AsRef<str>, text: impl Phrase) -> Self {
        self.action(html! { a.button.quiet href=(path.as_ref()) { (text.markup()) } })
    }

    /// Sets the action to a finished control, such as a form with a button.
    pub fn action(self, action: Html) -> Self {
        Self { action, ..self }
    }

    /// Renders these notices as one, with the red ones first. Each keeps its own action.
    pub fn render_joined(notices: impl IntoIterator<Item = Self>) -> Html {
        let mut notices: Vec<Self> = notices.into_iter().collect();
        notices.compact_sort_by_key(|notice| notice.tone != Tone::Bad);

        let mut notices = notices.into_iter();
        let Some(mut first) = notices.next() else {
            return Html::default();
        };
        first.others.extend(notices);
        first.to_html()
    }

    fn render_content(&self) -> Html {
        html! { (self.icon) p { span.title { (self.title) } (self.text) } (self.action) }
    }
}

impl ToHtml for Notice {
    fn append_html_to(&self, output: &mut Output) {
        output.push(html! {
            div class=(self.tone.class_of("note")) {
                (self.render_content())
                @for other in &self.others { div.also { (other.render_content()) } }
            }
        });
    }
}

/// The end of a sheet: the one line that could change the decision, then no and yes at the same
/// size. `line` may be empty.
pub fn decision(line: impl Phrase, no: Html, yes: Html) -> Html {
    let line = line.markup();
    html! {
        div.decide {
            @if !line.is_empty() { p { (line) } }
            div.actions { (no) (yes) }
        }
    }
}

/// A link to a topic of the help page.
pub fn help_link(topic: Topic) -> Html {
    link_to(topic.path(), topic.title_id())
}

/// A fold around a form, which is a part of the card by itself.
pub fn form_fold(summary: impl Phrase, is_open: bool, form: Html) -> Html {
    html! { details.fold open[is_open] { summary { (summary.markup()) } (form) } }
}
