//! A relationship with one peer: how it begins, the signed log of each side, and what is known
//! about the peer.

pub mod about;
pub mod arrival;
pub(crate) mod backlog;
pub mod boxes;
pub(crate) mod budget;
pub mod capabilities;
pub mod case;
pub mod chosen;
pub(crate) mod concern;
pub mod domain;
pub mod doubts;
pub mod entry_handler;
mod home_rule;
pub mod incarnation;
pub mod log;
pub mod markets;
pub mod naming;
pub mod pairing;
pub mod petname;
pub mod platform;
pub(crate) mod postings;
pub mod reach;
pub mod relationship;
pub(crate) mod relationship_life;
pub mod restore_key;
pub(crate) mod unrecognised;
pub(crate) mod unreviewed;
pub(crate) mod watch_event;
pub(crate) mod whereabouts;
