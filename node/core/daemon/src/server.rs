//! The control socket, and the checks that stand in front of its routes.

pub mod gate;
pub mod lease;
pub mod socket;
pub mod system_proxy;
