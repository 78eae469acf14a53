//! Cards, the parts that fill them, and their layout.

use maud::{Markup, Render, html};

use super::{Icon, Phrase, Tone, icon_badge, link_to, tag};

/// A framed section. A line divides each of its parts from the next. It renders as nothing while it
/// has no part.
#[must_use]
#[derive(Default)]
pub struct Card {
    id: Option<&'static str>,
    title: Option<Markup>,
    beside_title: Markup,
    parts: Markup,
    footer: Markup,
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
        Self::new(html! { (title.markup()) " " (tag(Tone::Plain, count.render())) })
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
    pub fn part(mut self, part: impl Render) -> Self {
        part.render_to(&mut self.parts.0);
        self
    }

    /// Adds paragraphs or other loose content, with padding. Empty markup adds nothing.
    pub fn padded(self, content: Markup) -> Self {
        self.part(html! { @if !content.0.is_empty() { div.part { (content) } } })
    }

    /// Sets the row at the card's end, for one line and its actions.
    pub fn footer(self, footer: Markup) -> Self {
        Self { footer, ..self }
    }
}

impl Render for Card {
    fn render(&self) -> Markup {
        if self.parts.0.is_empty() && self.footer.0.is_empty() {
            return Markup::default();
        }

        html! {
            section.card id=[self.id] {
                @if let Some(title) = &self.title { header { h2 { (title) } (self.beside_title) } }
                (self.parts)
                @if !self.footer.0.is_empty() { footer { (self.footer) } }
            }
        }
    }
}

/// A [`Card`] with one part and no title.
pub fn card(part: impl Render) -> Markup {
    Card::untitled().part(part).render()
}

/// A wide column and a narrow one, which stand below each other on a small screen.
pub fn sides(main: Markup, aside: Markup) -> Markup {
    html! { div.sides { div.stack { (main) } div.stack { (aside) } } }
}

/// Works like [`sides`], with columns of the same width.
pub fn even_sides(left: Markup, right: Markup) -> Markup {
    html! { div.sides.even { div.stack { (left) } div.stack { (right) } } }
}

/// A summary list of [`fact`]s, for a card. Without any, it renders as nothing.
pub fn facts(facts: Markup) -> Markup {
    html! { @if !facts.0.is_empty() { dl.facts { (facts) } } }
}

/// A label and its value, in [`facts`].
pub fn fact(label: impl Phrase, value: impl Render) -> Markup {
    html! { div { dt { (label.markup()) } dd { (value) } } }
}

/// A disclosure, for a card. Its content is hidden until its summary is clicked.
pub fn fold(summary: impl Phrase, content: impl Render) -> Markup {
    fold_open_if(summary, false, content)
}

/// A [`fold`] that starts open if its content needs to be seen.
pub fn fold_open_if(summary: impl Phrase, is_open: bool, content: impl Render) -> Markup {
    html! { details.fold open[is_open] { summary { (summary.markup()) } div.part { (content) } } }
}

/// What a card shows while its list is empty: what belongs there, and one way to get it. `action`
/// may be empty.
pub fn empty_state(icon: Icon, text: impl Phrase, action: Markup) -> Markup {
    html! { div.empty { (icon_badge(Tone::Plain, icon)) p { (text.markup()) } (action) } }
}

/// A row of tabs, for the top of a card or of a screen. Each is a path and its text.
pub fn tabs(
    label: &'static str,
    current_path: &str,
    links: impl IntoIterator<Item = (impl AsRef<str>, impl Phrase)>,
) -> Markup {
    html! {
        nav.local aria-label=(super::say_text(label)) {
            @for (path, text) in links {
                (super::nav_link(&path, path.as_ref() == current_path, text.markup()))
            }
        }
    }
}

/// Something to know before going on. A screen has at most one.
#[must_use]
pub struct Notice {
    tone: Tone,
    icon: Icon,
    title: Markup,
    text: Markup,
    action: Markup,
    others: Vec<Self>,
}

impl Notice {
    /// Creates a grey notice.
    pub fn new(icon: Icon, text: impl Phrase) -> Self {
        Self {
            tone: Tone::Plain,
            icon,
            title: Markup::default(),
            text: text.markup(),
            action: Markup::default(),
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
    pub fn action(self, action: Markup) -> Self {
        Self { action, ..self }
    }

    /// Renders these notices as one, with the red ones first. Each keeps its own action.
    pub fn render_joined(notices: impl IntoIterator<Item = Self>) -> Markup {
        let mut notices: Vec<Self> = notices.into_iter().collect();
        notices.sort_by_key(|notice| notice.tone != Tone::Bad);

        let mut notices = notices.into_iter();
        let Some(mut first) = notices.next() else {
            return Markup::default();
        };
        first.others.extend(notices);
        first.render()
    }

    fn render_content(&self) -> Markup {
        html! { (self.icon) p { span.title { (self.title) } (self.text) } (self.action) }
    }
}

impl Render for Notice {
    fn render(&self) -> Markup {
        html! {
            div class=(self.tone.class_of("note")) {
                (self.render_content())
                @for other in &self.others { div.also { (other.render_content()) } }
            }
        }
    }
}

/// The end of a sheet: the one line that could change the decision, then no and yes at the same
/// size. `line` may be empty.
pub fn decision(line: impl Phrase, no: Markup, yes: Markup) -> Markup {
    let line = line.markup();
    html! {
        div.decide {
            @if !line.0.is_empty() { p { (line) } }
            div.actions { (no) (yes) }
        }
    }
}

/// A link to a topic of the help page.
pub fn help_link(topic: crate::framework::help::Topic) -> Markup {
    link_to(topic.path(), topic.title_id())
}
