//! A deterministic simulator that runs whole networks of Allod nodes in one thread.
//!
//! Each node is the daemon's real engine. Its clocks, random source, disk and network are simulated
//! and fixed by one seed, so every failure replays exactly. `docs/SIMULATOR.md` is the guide.
//!
//! - [`World`] holds the [`node`]s, their [`disk`]s, the [`network`], the [`relay`]s and the time.
//! - [`scenario`] adds the methods that scenarios are written in, and [`inspect`] reads a node's
//!   home.
//! - [`simulation`] is one random run, made of [`action`]s, [`fault`]s and [`peer_attack`]s by a
//!   [`malicious_peer`].
//! - [`invariant`], [`listing_check`] and [`index_check`] check the nodes, with [`model`] as the
//!   reference.
//! - [`attacker`] decrypts all that it can of a stolen home or of recorded traffic.
//!
//! A scenario in which Alice lends her city to a shop, and takes it back:
//!
//! ```
//! use allod_protocol::model::refusal::Code;
//! use allod_sim::World;
//!
//! let mut world = World::seeded(1);
//! let (alice, shop) = world.paired("alice", "shop");
//! world.set(alice, "contact/me/city", "Paris");
//!
//! let grant = world.grant(alice, shop, ["contact/me/city"]);
//! world.settle();
//! assert_eq!(world.text(shop, alice, "contact/me/city"), "Paris");
//!
//! world.revoke(alice, &grant);
//! world.settle();
//! assert_eq!(world.refused(shop, alice, "contact/me/city"), Code::Revoked);
//! ```

pub mod absence;
pub mod action;
pub mod attacker;
mod claims;
pub mod connector;
pub mod disk;
pub mod disk_attacker;
pub mod fault;
pub mod index_check;
pub mod inspect;
pub mod invariant;
pub mod listing_check;
pub mod malicious_peer;
pub mod model;
pub mod network;
pub mod node;
pub mod offer_fixtures;
pub mod peer_attack;
pub mod relay;
mod relocation;
pub mod rng;
pub mod scanning;
pub mod scenario;
pub mod signed_heads;
pub mod simulation;
pub mod subjects;
pub mod theft;
pub mod trace;
pub mod world;

pub use world::World;
