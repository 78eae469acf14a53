//! The simulator.

pub mod action;
pub mod attack;
pub mod disk;
pub mod evil;
pub mod fault;
pub mod inspect;
pub mod invariant;
pub mod life;
pub mod listing;
pub mod marks;
pub mod mischief;
pub mod model;
pub mod network;
pub mod node;
pub mod rng;
pub mod story;
pub mod trace;
pub mod whose;
pub mod world;

pub use world::World;
