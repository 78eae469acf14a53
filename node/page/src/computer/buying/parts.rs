//! What the screens for buying share: their addresses, the names of sellers, and forms with their
//! errors.

use allod_api::{
    ChoiceJson, ChoiceState, CompareOffers, ComparedJson, ComparisonJson, MarketUseJson,
    OfferSource, Text, Url, WishJson,
};
use allod_formats::text::registered_domain;
use allod_messages::{buying, plain};
use itertools::chain;
use maud::{Markup, html};

use crate::{
    computer::offer_form::{Mistake, select},
    framework::{
        Field, FormData, PageContext, PageError, as_strs, call_with_index, parts::*,
        say_about_peers, warning_span,
    },
};

/// The screen of a wish.
pub fn path(id: &str) -> Url {
    Url::new("/buy").segment(id)
}

/// The offers that are here already. It contacts no market.
pub async fn offers_here(context: &PageContext, id: &str) -> Result<ComparisonJson, PageError> {
    call_with_index(context, CompareOffers::new(id).offline(true)).await
}

/// An id that an offer shares with those that say the same.
pub fn card_id(offer: &ComparedJson) -> String {
    offer.same_as.as_ref().unwrap_or(&offer.offer).clone()
}

/// The wish's category, and its last day while it is open.
pub fn category_and_end(wish: &WishJson) -> Markup {
    html! {
        (buying::category(lang(), wish.category.as_str()))
        @if wish.is_open() { ", " (locale().until(wish.until.known())) }
    }
}

/// Says who has the wish, or how it ended.
pub fn standing(wish: &WishJson) -> Markup {
    let markets = markets(&wish.markets);
    html! {
        @if let Some(choice) = &wish.choice {
            @let parts = facts!(from = &choice.from, name = &choice.name);
            @if !choice.is_cancelled() {
                @let state = msg!(format!("wishes-chose-{}", choice.state), ..parts);
                span.late[choice.state == ChoiceState::Failed] { (state) } " "
            }
            @if let Some(why) = &choice.because { (msg!(format!("wishes-choice-{why}"), ..parts)) " " }
        }
        @if !wish.is_open() {
            @if wish.chosen().is_none() { (say("wishes-closed")) " " }
            @if !wish.markets.is_empty() && !wish.is_waiting() { (msg!("wishes-closing", markets)) }
        } @else {
            @if !wish.sent_to.is_empty() { (say_about_peers("wishes-page-asked", &as_strs(&wish.sent_to))) " " }
            @if !wish.markets.is_empty() {
                (msg!("wishes-page-public", markets))
            } @else if !wish.waits_for.is_empty() {
                (say("wishes-queued"))
            } @else if wish.sent_to.is_empty() && wish.choice.is_none() {
                (say("wishes-page-private"))
            }
        }
    }
}

pub fn markets<'m>(urls: impl IntoIterator<Item = &'m String>) -> Markup {
    join_all_names(
        urls.into_iter()
            .map(|url| url.trim_start_matches("https://")),
    )
}

/// One sentence for each market that has a problem.
pub fn problems(all: &[MarketUseJson]) -> Markup {
    html! {
        @for one in all {
            @if let Some(problem) = &one.problem {
                @let id = format!("wishes-market-{}", problem.replace('_', "-"));
                p { (msg!(id, market = markets([&one.market]), peer = one.peer.as_text())) }
            }
        }
    }
}

/// The name of an offer's company. A stranger is called by its registered domain, so that
/// `bank.example.thief.example` does not read as the bank's.
pub fn seller(offer: &ComparedJson) -> &str {
    match &offer.peer {
        Some(peer) => peer,
        None if offer.via == OfferSource::Market => {
            registered_domain(&offer.from).unwrap_or(&offer.from)
        }
        None => &offer.from,
    }
}

/// The name of the chosen company, by the same rule.
pub fn chosen_seller(choice: &ChoiceJson) -> &str {
    match &choice.peer {
        Some(peer) => peer,
        None if choice.state == ChoiceState::Noted => &choice.from,
        None => registered_domain(&choice.from).unwrap_or(&choice.from),
    }
}

/// Tells an offer from the others of its company.
pub fn title(offer: &ComparedJson) -> String {
    let from = seller(offer);
    if [from, &offer.from].contains(&offer.name.as_str()) {
        plain(from)
    } else {
        plain(&format!("{from}, {}", offer.name))
    }
}

/// Reads the three letters of a form's currency in either case.
pub fn typed_currency(sent: &FormData) -> Result<String, Mistake> {
    let text = sent.value("currency");
    let is_code = text.len() == 3 && text.bytes().all(|byte| byte.is_ascii_alphabetic());
    is_code
        .then(|| text.to_ascii_uppercase())
        .ok_or_else(|| Mistake::at("currency", "wishes-page-currency-wrong"))
}

/// The currency that a form begins with, where nothing else tells.
pub fn usual_currency(area: &str) -> &'static str {
    match area.get(..2) {
        Some("GB") => "GBP",
        Some("US") => "USD",
        Some("CH") => "CHF",
        Some("CA") => "CAD",
        _ => "EUR",
    }
}

/// A form with what was typed into it.
pub struct Form<'f> {
    pub typed: &'f FormData,
    wrong: String,
}

impl<'f> Form<'f> {
    /// The screen then begins with the mistake.
    pub fn new(context: &mut PageContext, typed: &'f FormData, mistake: Option<Mistake>) -> Self {
        let Some(Mistake { control, said }) = mistake else {
            return Self {
                typed,
                wrong: String::new(),
            };
        };

        context.flash = Some(warning_span(said));
        Self {
            typed,
            wrong: control,
        }
    }

    pub fn text(&self, name: &str, id: &str) -> Markup {
        self.input("text", name, id)
    }

    pub fn input(&self, kind: &str, name: &str, id: &str) -> Markup {
        Field {
            input_type: kind,
            ..Field::text(name, label_with_hint(id, "hint"), self.typed.value(name))
        }
        .render_invalid_if(self.wrong == name)
    }

    /// A list to choose from, of values with their labels. It begins with the empty value, whose
    /// label is `none`.
    pub fn select<'v>(
        &self,
        name: &str,
        id: &str,
        none: impl Title,
        options: impl IntoIterator<Item = (&'v str, String)>,
    ) -> Markup {
        let options = Vec::from_iter(chain([("", none.text())], options));
        select(
            self.typed,
            name,
            label_with_hint(id, "hint"),
            &options,
            self.wrong == name,
        )
    }
}

/// Passes these values on to the next step.
pub fn passed_on(typed: &FormData, names: &[&str]) -> Markup {
    html! { @for name in names { @for value in typed.values(name) { (hidden_field(name, value)) } } }
}
