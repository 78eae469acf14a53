//! A company's side of buying: the quote requests that it can answer, its standing offers and
//! quotes, and who chose them.

pub mod background;
mod board_sync;
mod boards;
pub(crate) mod choices;
pub(crate) mod offers;
mod outbox;
pub(crate) mod quote_requests;
pub(crate) mod routes;
