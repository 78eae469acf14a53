//! The commands `quote` and `offer`: a person's quote requests, the offers that their node ranks,
//! and the choice of one.

mod lines;
pub mod offer;
mod offer_row;
pub mod quote_request;

use allod_messages::typed;
use allod_protocol::model::value::Type;

use allod_cli::terminal::screen::lang;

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
