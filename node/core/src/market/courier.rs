//! Runs the engine's errands at markets, and turns frames in boxes into ordinary links (`docs/PROTOCOL.md` §28).
//!
//! ```text
//! engine ── orders ──▶ Office ── calls ──▶ one task each ──▶ market
//!        ◀─ events ──         ◀─ outcomes ─┘
//! ```
//!
//! [`Office`] decides everything, without a clock or a network. Its driver passes each call to [`perform`]. Nothing
//! here logs a market, a box or a payload.

mod dials;
mod limits;
mod link;
mod links;
mod office;
mod place;
#[cfg(test)]
mod tests;
mod work;

pub use self::{
    limits::{EVENTS_WAITING, GOODBYE},
    office::Office,
    work::{Call, LinkCommand, Order, Outcome},
};
use super::client::Client;

/// Makes one of the office's calls.
pub async fn perform(client: &Client, call: Call) -> Outcome {
    match call {
        Call::Read { number, boxes, wait } => Outcome::Read { number, mail: client.read(&boxes, wait).await },
        Call::Open(secret) => Outcome::Opened { name: secret.name(), opened: client.open(&secret).await },
        Call::Close(secret) => {
            // A box that stays expires by itself.
            let _ = client.close(&secret).await;
            Outcome::Closed
        }
        Call::Post { to, post, sender } => Outcome::Posted { sender, posted: client.post(to, post).await.map(drop) },
    }
}
