//! What two Allod nodes say to each other, and the machine that says it.
//!
//! No clock, no dice, no disk and no network live here: all are handed in. Start at [`path`] and [`value`] for what is kept, at
//! [`command`] for what can be wanted, at [`store`] for what is asked of a disk.

pub mod about;
pub mod address;
pub mod agreement;
mod alike;
pub mod ask;
mod backlog;
pub mod case;
pub mod cases;
pub mod cell;
pub mod codec;
pub mod command;
pub mod concern;
mod deadline;
pub mod delivery;
pub mod dialler;
pub mod door;
pub mod doubts;
pub mod effect;
pub mod engine;
pub mod event;
mod field_keys;
pub mod flight;
pub mod gift;
pub mod give_back;
pub mod grant;
mod grant_case;
mod grant_entries;
mod happening;
pub mod hints;
pub mod holding;
pub mod id;
pub mod incarnation;
pub mod job;
pub mod kinds;
pub mod lending;
pub mod limits;
mod live_read;
pub mod log;
#[cfg(test)]
mod made_up;
pub mod pairing;
pub mod path;
mod peer_entries;
pub mod petname;
pub mod promise;
pub mod purpose;
pub mod reading;
mod reassign;
pub mod record;
pub mod refusal;
pub mod rekey;
pub mod relationship;
pub mod rescope;
pub mod restore;
#[cfg(test)]
mod rig;
pub mod rights;
pub mod said;
pub mod schema;
pub mod secret;
pub mod session;
pub mod shown;
pub mod speaks;
pub mod store;
mod suspended;
pub mod table;
pub mod task;
pub mod time;
pub mod tx;
pub mod usage;
pub mod value;
pub mod view;
pub mod vocabulary;
pub mod wire;
