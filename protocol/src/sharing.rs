//! Lending: asks, grants, delivery and reading of values, and revocation (`docs/protocol/core.md`
//! §10).

pub mod agent;
pub mod agreement;
pub mod ask;
pub mod ask_everybody;
pub mod cell;
pub mod clauses;
pub(crate) mod delivery;
pub(crate) mod expiry;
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
pub(crate) mod lent_address;
pub(crate) mod live_read;
pub mod lost_mailboxes;
pub mod purges;
pub mod reading;
pub(crate) mod reassign;
pub(crate) mod recalls;
pub mod recipients;
pub(crate) mod revocation;
pub(crate) mod status;
pub mod summary;
pub(crate) mod suspended;
pub(crate) mod sweeps;
pub mod terms;
pub mod usage;
