//! A relationship with one peer: how it begins, the signed log of each side, and what is known about the peer.

pub mod about;
pub mod backlog;
pub mod capabilities;
pub mod case;
pub mod chosen;
pub mod concern;
pub mod domain;
pub mod doubts;
pub mod entry_handler;
pub mod incarnation;
pub mod log;
pub mod naming;
pub mod pairing;
pub mod petname;
pub mod relationship;
pub mod relationship_life;
pub mod watch_event;
pub mod whereabouts;
