//! What the screens for buying share: their addresses, the state of a wish, and the names of
//! sellers.

use allod_api::{
    ChoiceJson, ChoiceState, CompareOffers, ComparedJson, ComparisonJson, OfferSource,
    RelayUseJson, Text, Url, WishJson,
};
use allod_formats::text::registered_domain;
use allod_messages::{Message, buying, plain};
use maud::{Markup, html};

use crate::{
    computer::offer_form::{Mistake, capitalised_tag},
    framework::{FormData, PageContext, PageError, call_with_index, parts::*},
};

/// The screen of a wish.
pub fn wish_path(id: &str) -> Url {
    Url::new("/buy").segment(id)
}

/// Loads the offers that are here already. It contacts no market.
pub async fn load_offers(context: &PageContext, id: &str) -> Result<ComparisonJson, PageError> {
    call_with_index(context, CompareOffers::new(id).offline(true)).await
}

/// An id that an offer shares with those that say the same.
pub fn card_id(offer: &ComparedJson) -> String {
    offer.same_as.as_ref().unwrap_or(&offer.offer).clone()
}

/// The wish's last choice, if it failed and the user did not cancel it.
pub fn failed_choice(wish: &WishJson) -> Option<&ChoiceJson> {
    let choice = wish.choice.as_ref();
    choice.filter(|choice| choice.state == ChoiceState::Failed && !choice.is_cancelled())
}

/// A tag that says how far the wish has gone, or how it ended.
pub fn state_tag(wish: &WishJson) -> Markup {
    let (tone, id) = if wish.is_waiting() {
        (Tone::Ask, "label-waiting")
    } else if wish.chosen().is_some() {
        (Tone::Good, "wishes-state-chosen")
    } else if !wish.is_open() {
        (Tone::Plain, "wishes-state-closed")
    } else if failed_choice(wish).is_some() {
        (Tone::Bad, "wishes-page-state-failed")
    } else if !wish.relays.is_empty() {
        (Tone::Ask, "wishes-state-published")
    } else if !wish.waits_for.is_empty() {
        (Tone::Ask, "label-waiting")
    } else if !wish.sent_to.is_empty() {
        (Tone::Ask, "wishes-page-state-sent")
    } else {
        (Tone::Plain, "wishes-state-private")
    };
    capitalised_tag(tone, id)
}

/// The companies that the wish was sent to, and the markets that list it while it is open.
pub fn render_recipients(wish: &WishJson) -> Markup {
    html! {
        @if !wish.sent_to.is_empty() { p { (join_short_names(&wish.sent_to)) } }
        @if wish.is_open() && !wish.relays.is_empty() {
            p { (msg!("wishes-page-public", relays = join_relays(&wish.relays))) }
        }
    }
}

/// Says which markets may still list a wish that has ended.
pub fn still_listed_message(wish: &WishJson) -> Option<Message> {
    if wish.is_open() || wish.is_waiting() || wish.relays.is_empty() {
        return None;
    }
    Some(msg!("wishes-closing", relays = join_relays(&wish.relays)))
}

/// Lists markets by their hosts.
pub fn join_relays<'m>(urls: impl IntoIterator<Item = &'m String>) -> Markup {
    join_all_names(
        urls.into_iter()
            .map(|url| url.trim_start_matches("https://")),
    )
}

/// One sentence for each market that has a problem.
pub fn relay_problems(relays: &[RelayUseJson]) -> Vec<Message> {
    let describe = |usage: &RelayUseJson| {
        let id = buying::relay_problem_id(usage)?;
        Some(msg!(
            id,
            relay = join_relays([&usage.relay]),
            peer = usage.peer.as_text()
        ))
    };
    relays.iter().filter_map(describe).collect()
}

/// Joins sentences into one line.
pub fn join_sentences(sentences: &[Message]) -> Markup {
    html! { @for (index, sentence) in sentences.iter().enumerate() { @if index > 0 { " " } (sentence) } }
}

/// The name of an offer's company. A stranger is called by its registered domain, so that
/// `bank.example.thief.example` does not read as the bank's.
pub fn seller(offer: &ComparedJson) -> &str {
    match &offer.peer {
        Some(peer) => peer,
        None if offer.via == OfferSource::Relay => {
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
pub fn offer_title(offer: &ComparedJson) -> String {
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

/// Passes these values on to the next step.
pub fn pass_on(typed: &FormData, names: &[&str]) -> Markup {
    html! { @for name in names { @for value in typed.values(name) { (hidden_field(name, value)) } } }
}
