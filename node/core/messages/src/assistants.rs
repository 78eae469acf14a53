//! The texts for assistants, and for setting them up.

pub mod denied;
pub mod setup;
pub mod text;
