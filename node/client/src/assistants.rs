//! Finds assistants' sockets, and words what they are denied.

pub mod denied;
pub mod folders;
