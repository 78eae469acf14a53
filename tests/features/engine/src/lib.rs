//! Gives the engine's libraries the features that they have in the program. It has no code.
//!
//! Cargo turns on only the features that the selected packages ask for. Without this crate,
//! `cargo test -p allod-protocol` would compile its libraries a second time, with fewer features.
//! `crypto`, `protocol` and the simulator depend on it. All other crates use `allod-node-features`,
//! which also brings the network's and the file readers' libraries.
//!
//! `cargo xtask lint` names a feature that is missing here, or one that the program does not have.
//! Both crates can go once cargo's `resolver.feature-unification` is stable.
