//! Buying: a person's quote requests, the offers for them, which are ranked locally, and the choice
//! of one.

mod boards;
mod choosing;
mod fetching;
mod letter;
pub mod market_sync;
mod publishing;
mod ranking;
pub(crate) mod routes;
mod sellers;
pub(crate) mod switches;
mod views;

use allod_protocol::exchanges::quote_requests::{QuoteRequestState, QuoteRequestView};

fn can_choose(quote_request: &QuoteRequestView) -> bool {
    !matches!(
        quote_request.state,
        QuoteRequestState::Chosen | QuoteRequestState::Closed
    )
}
