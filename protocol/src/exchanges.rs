//! Exchanges besides lending: data subject rights, standing rules, breach notices and key changes.

pub mod breach;
pub(crate) mod peer_entries;
pub(crate) mod rekey;
pub mod rights;
pub mod rules;
