//! Lending: asks, grants, delivery and reading of values, and revocation (docs/PROTOCOL.md §10).

pub mod agent;
pub mod agreement;
pub mod ask;
pub mod cell;
pub mod clauses;
pub(crate) mod delivery;
pub(crate) mod expiry;
pub mod feed;
pub(crate) mod field_keys;
pub mod flight;
pub mod gift;
pub(crate) mod give_back;
pub mod grant;
pub(crate) mod grant_case;
pub(crate) mod grant_entries;
pub(crate) mod grant_history;
pub(crate) mod holding;
pub mod lending;
pub(crate) mod live_read;
pub mod reading;
pub(crate) mod reassign;
pub(crate) mod revocation;
pub(crate) mod suspended;
pub mod systems;
pub mod terms;
pub mod usage;
