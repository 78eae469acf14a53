//! Runs the engine's errands at relays, and turns frames in mailboxes into ordinary links
//! (`docs/protocol/reach.md` §28).
//!
//! ```text
//! engine ── orders ──▶ state machine ── calls ────▶ relay
//!        ◀─ events ──                ◀─ outcomes ──
//! ```
//!
//! The state machine decides everything, without a clock or a network, and [`serve`] drives it.
//! Nothing here logs a relay, a mailbox or a payload.

mod dials;
mod filings;
mod limits;
mod link;
mod links;
mod machine;
mod mailboxes;
mod messages;
mod openings;
mod reservations;
mod resting;
mod task;
#[cfg(test)]
mod tests;
mod tracking;

pub use self::{
    limits::{PENDING_EVENTS_MAX, SHUTDOWN_TIMEOUT},
    messages::{LinkCommand, Order},
    task::serve,
};
