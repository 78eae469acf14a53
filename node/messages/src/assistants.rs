//! What is said to assistants, and about setting them up.

pub mod denied;
pub mod setup;
pub mod text;
