//! Exchanges besides lending: data subject rights, standing rules, breach notices, messages,
//! check-ins, quote requests and offers, key changes, and a person's linked devices.

pub mod breach;
pub mod check_ins;
pub mod devices;
pub mod offers;
pub(crate) mod peer_entries;
pub mod quote_requests;
pub(crate) mod rekey;
pub mod rights;
pub mod rules;
pub mod threads;
