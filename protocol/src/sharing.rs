//! Lending: asks, grants, delivery and reading of values, and revocation (docs/PROTOCOL.md §10).

pub mod agent;
pub mod agreement;
pub mod ask;
pub mod cell;
pub mod clauses;
pub mod delivery;
pub mod expiry;
pub mod field_keys;
pub mod flight;
pub mod gift;
pub mod give_back;
pub mod grant;
pub mod grant_case;
pub mod grant_entries;
pub mod grant_history;
pub mod holding;
pub mod lending;
pub mod live_read;
pub mod reading;
pub mod reassign;
pub mod suspended;
pub mod terms;
pub mod usage;
