//! Tags, which give a state in up to three words, and the badges that begin a row or a header.

use maud::{Html, html};

use super::{Icon, Phrase};

/// The colour of a tag, a badge or a notice. The words must say what the colour says.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    /// Grey, for an ordinary state.
    #[default]
    Plain,
    /// Green, for what is done or verified.
    Good,
    /// Blue, for what waits for somebody's answer.
    Ask,
    /// Dashed, for what nobody has checked.
    Doubt,
    /// Pale red, for what is late or has failed.
    Bad,
    /// Solid red, for what is dangerous.
    Danger,
}

impl Tone {
    /// Joins the class of a part with that of this tone.
    pub(super) fn class_of(self, part: &str) -> String {
        let tone = match self {
            Self::Plain => return part.to_owned(),
            Self::Good => "good",
            Self::Ask => "ask",
            Self::Doubt => "doubt",
            Self::Bad => "bad",
            Self::Danger => "danger",
        };
        format!("{part} {tone}")
    }
}

/// A state, in up to three words.
pub fn tag(tone: Tone, text: impl Phrase) -> Html {
    html! { span class=(tone.class_of("tag")) { (text.markup()) } }
}

/// The tag of a company that has proved no site, and so may have any name.
pub fn unverified_tag() -> Html {
    tag(Tone::Doubt, "page-domain-unverified")
}

/// An icon on a rounded square.
pub fn icon_badge(tone: Tone, icon: Icon) -> Html {
    html! { span class=(tone.class_of("badge")) { (icon) } }
}

/// A name's initial on a rounded square. Allod shows no logo, since anybody could send one.
pub fn letter_badge(name: &str) -> Html {
    let initial = name.chars().find(|letter| letter.is_alphanumeric());
    let initial: String = initial
        .into_iter()
        .flat_map(char::to_uppercase)
        .take(1)
        .collect();
    html! { span.badge data-letter=(initial) aria-hidden="true" {} }
}

/// The names of the details that a company has, each highlighted.
pub fn marks(labels: impl IntoIterator<Item = impl Phrase>) -> Html {
    html! { span.marks { @for label in labels { mark { (label.markup()) } " " } } }
}
