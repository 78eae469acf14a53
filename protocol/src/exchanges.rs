//! Exchanges besides lending: data subject rights, standing rules, breach notices and key changes.

pub mod breach;
pub mod peer_entries;
pub mod rekey;
pub mod rights;
pub mod rules;
