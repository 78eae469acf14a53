//! Gives the libraries of the crates in `node` the features that they have in the program. It has
//! no code, and `allod-engine-features` says why it exists.
//!
//! Its manifest lists those of the program's libraries that turn on a feature of another.
