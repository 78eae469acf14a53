//! A relationship with one peer: how it begins, the signed log of each side, and what is known
//! about the peer.

pub mod arrival;
pub(crate) mod backlog;
mod before_live_keys;
pub(crate) mod budget;
pub mod capabilities;
pub mod card_key;
pub mod case;
pub mod chosen_labels;
pub mod company_key;
pub(crate) mod concern;
pub mod domain;
pub mod doubts;
pub mod entry_handler;
pub(crate) mod fallback_addresses;
pub(crate) mod home_kind;
pub mod incarnation;
pub(crate) mod lifecycle;
pub(crate) mod locality;
pub mod log;
pub mod mailboxes;
pub mod naming;
pub mod pairing;
pub mod passes;
pub mod petname;
pub mod platform;
pub(crate) mod postings;
pub mod quiet_start;
pub mod relationship;
pub mod relays;
pub mod restore_key;
pub mod routes;
pub mod subject;
pub mod unreviewed;
pub(crate) mod watch_event;
