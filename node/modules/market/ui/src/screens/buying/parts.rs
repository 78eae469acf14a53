//! What the screens for buying share: their addresses, the state of a quote request, and the names
//! of sellers.

use allod_api::{
    ChoiceJson, ChoiceState, CompareOffers, ComparedJson, ComparisonJson, OfferSource,
    QuoteRequestJson, RelayUseJson, Text, Url,
};
use allod_messages::{Message, plain};
use allod_page::{
    computer::filled_form::{Mistake, capitalised_tag},
    framework::{FormData, PageContext, PageError, call_with_index, parts::*},
};
use allod_text::sender_names::registered_domain;
use maud::{Html, html};

use crate::wording::buying;

/// The screen of a quote request.
pub fn quote_request_path(id: &str) -> Url {
    Url::new("/buy").segment(id)
}

pub fn action_path(quote_request: &QuoteRequestJson, action: &'static str) -> Url {
    quote_request_path(&quote_request.quote_request).literal_segment(action)
}

/// Loads the offers that are here already. It contacts no relay.
pub async fn load_offers(context: &PageContext, id: &str) -> Result<ComparisonJson, PageError> {
    call_with_index(context, CompareOffers::new(id).offline(true)).await
}

/// An id that an offer shares with those that say the same.
pub fn card_id(offer: &ComparedJson) -> String {
    offer.same_as.as_ref().unwrap_or(&offer.offer).clone()
}

/// The quote request's last choice, if it failed and the user did not cancel it.
pub fn failed_choice(quote_request: &QuoteRequestJson) -> Option<&ChoiceJson> {
    let choice = quote_request.choice.as_ref();
    choice.filter(|choice| choice.state == ChoiceState::Failed && !choice.is_cancelled())
}

/// A tag that says how far the quote request has gone, or how it ended.
pub fn state_tag(quote_request: &QuoteRequestJson) -> Html {
    let (tone, id) = if quote_request.is_waiting() {
        (Tone::Ask, "label-waiting")
    } else if quote_request.chosen().is_some() {
        (Tone::Good, "quote-requests-state-chosen")
    } else if !quote_request.is_open() {
        (Tone::Plain, "quote-requests-state-closed")
    } else if failed_choice(quote_request).is_some() {
        (Tone::Bad, "quote-requests-page-state-failed")
    } else if !quote_request.relays.is_empty() {
        (Tone::Ask, "quote-requests-state-published")
    } else if !quote_request.waits_for.is_empty() {
        (Tone::Ask, "label-waiting")
    } else if !quote_request.sent_to.is_empty() {
        (Tone::Ask, "quote-requests-page-state-sent")
    } else {
        (Tone::Plain, "quote-requests-state-private")
    };
    capitalised_tag(tone, id)
}

/// The companies that the quote request was sent to, and the markets that list it while it is open.
pub fn render_recipients(quote_request: &QuoteRequestJson) -> Html {
    html! {
        @if !quote_request.sent_to.is_empty() { p { (join_short_names(&quote_request.sent_to)) } }
        @if quote_request.is_open() && !quote_request.relays.is_empty() {
            p { (msg!("quote-requests-page-public", relays = join_relays(&quote_request.relays))) }
        }
    }
}

/// Says which markets may still list a quote request that has ended.
pub fn still_listed_message(quote_request: &QuoteRequestJson) -> Option<Message> {
    if quote_request.is_open() || quote_request.is_waiting() || quote_request.relays.is_empty() {
        return None;
    }
    Some(msg!(
        "quote-requests-closing",
        relays = join_relays(&quote_request.relays)
    ))
}

/// Lists relays by their hosts.
pub fn join_relays<'m>(urls: impl IntoIterator<Item = &'m String>) -> Html {
    join_all_names(
        urls.into_iter()
            .map(|url| url.trim_start_matches("https://")),
    )
}

/// One sentence for each relay that has a problem.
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
pub fn join_sentences(sentences: &[Message]) -> Html {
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
        .ok_or_else(|| Mistake::at("currency", "quote-requests-page-currency-wrong"))
}

/// Passes these values on to the next step.
pub fn pass_on(typed: &FormData, names: &[&str]) -> Html {
    html! { @for name in names { @for value in typed.values(name) { (hidden_field(name, value)) } } }
}
