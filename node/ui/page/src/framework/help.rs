//! The help page, which holds each caveat that changes no decision.

use maud::{Html, html};
use strum::{EnumIter, IntoEnumIterator};

use super::{PageContext, PageResult, Routes, Tab, parts::*};

pub fn routes() -> Routes {
    Routes::new().get("/help", help)
}

/// A card of the help page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter)]
pub enum Topic {
    Lending,
    Verified,
    Terms,
    WhoSeesWhat,
    Phone,
    Bills,
    Figures,
    Companies,
    Letters,
    Quotes,
    Imports,
    Assistants,
    Customers,
    Selling,
    Backups,
}

impl Topic {
    /// The `id` of its card, and the messages with its title and its text. Each line of the text is
    /// a paragraph.
    const fn anchor_and_messages(self) -> [&'static str; 3] {
        match self {
            Self::Lending => ["lending", "topic-lending", "topic-lending-text"],
            Self::Verified => ["verified", "topic-verified", "topic-verified-text"],
            Self::Terms => ["terms", "topic-terms", "topic-terms-text"],
            Self::WhoSeesWhat => ["app", "topic-app", "topic-app-text"],
            Self::Phone => ["phone", "topic-phone", "topic-phone-text"],
            Self::Bills => ["bills", "topic-bills", "topic-bills-text"],
            Self::Figures => ["figures", "topic-figures", "topic-figures-text"],
            Self::Companies => ["companies", "topic-companies", "topic-companies-text"],
            Self::Letters => ["letters", "topic-letters", "topic-letters-text"],
            Self::Quotes => ["quotes", "topic-quotes", "topic-quotes-text"],
            Self::Imports => ["imports", "topic-imports", "topic-imports-text"],
            Self::Assistants => ["assistants", "topic-assistants", "topic-assistants-text"],
            Self::Customers => ["customers", "topic-customers", "topic-customers-text"],
            Self::Selling => ["selling", "topic-selling", "topic-selling-text"],
            Self::Backups => ["backups", "topic-backups", "topic-backups-text"],
        }
    }

    /// The address of its card.
    pub fn path(self) -> String {
        let [anchor, ..] = self.anchor_and_messages();
        format!("/help#{anchor}")
    }

    /// The message with its title.
    pub const fn title_id(self) -> &'static str {
        let [_, title, _] = self.anchor_and_messages();
        title
    }

    /// Whether this reader has the screens that the topic is about.
    fn concerns(self, context: &PageContext) -> bool {
        let is_person = !context.is_company();
        let is_computer = !context.is_phone();
        match self {
            Self::Verified | Self::Terms | Self::WhoSeesWhat | Self::Backups => true,
            Self::Lending | Self::Letters => is_person,
            Self::Phone => !is_computer,
            Self::Imports => is_computer,
            Self::Bills | Self::Figures | Self::Companies | Self::Quotes | Self::Assistants => {
                is_person && is_computer
            }
            Self::Customers | Self::Selling => !is_person,
        }
    }

    fn card(self) -> Card {
        let [anchor, title, text] = self.anchor_and_messages();
        let paragraphs = html! { @for paragraph in say_text(text).lines() { p { (paragraph) } } };
        Card::new(title).id(anchor).padded(paragraphs)
    }
}

async fn help(context: PageContext) -> PageResult {
    let topics: Vec<Topic> = Topic::iter()
        .filter(|topic| topic.concerns(&context))
        .collect();
    let (left, right) = topics.split_at(topics.len().div_ceil(2));

    context.screen(Tab::Help, "page-help").show(html! {
        (headline("page-help"))
        (even_sides(render_cards(left), render_cards(right)))
    })
}

fn render_cards(topics: &[Topic]) -> Html {
    html! { @for topic in topics { (topic.card()) } }
}
