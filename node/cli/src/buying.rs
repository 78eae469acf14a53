//! The commands `intent` and `offer`: a person's quote requests, the offers that their node ranks,
//! and the choice of one.

mod lines;
mod offer;
mod offer_row;
mod quote_request;

use allod_api::{ChoiceJson, ComparedJson, QuoteRequestJson, QuoteRequestSentJson};
use allod_messages::typed;
use allod_protocol::model::value::Type;

use crate::terminal::{arguments::ActionArgs, help_notes::HelpNotes, screen::lang};

commands! {
    Intent(ActionArgs<quote_request::Action>) => quote_request::quote_request,
        HelpNotes::json::<QuoteRequestJson>()
            .with_option::<QuoteRequestSentJson>("send")
            .example("allod intent add 'Cheaper electricity' --category energy --area FR");
    Offer(offer::OfferArgs) => offer::offer,
        HelpNotes::items::<ComparedJson>().with_option::<ChoiceJson>("accept");
}

/// Converts an amount as people type it, such as `1 234,50 EUR`. Anything else is left for the
/// node to refuse.
fn normalise_amount(text: &str) -> String {
    if let Some((number, currency)) = text.trim().rsplit_once(' ')
        && let Some(number) = typed::normalise(Type::Decimal, number, lang())
    {
        return format!("{number} {currency}");
    }
    text.to_owned()
}
