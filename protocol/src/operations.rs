//! Operations that span several layers: restores, answers to rights requests, and read-only
//! views.

pub mod addresses;
pub mod backup;
pub mod checks;
pub mod customer_list;
pub mod erasure;
pub(crate) mod feed_updates;
pub mod fulfil;
pub mod held_values;
pub mod older_grants;
pub mod peer_overview;
pub mod pruning;
pub mod push;
pub mod relocation;
pub mod restore;
pub mod review;
pub mod revision;
pub mod roster;
pub mod scan;
pub mod takeover;
pub mod upgraded;
pub mod view;
