//! The routers of this machine's networks, by which two networks with one subnet are told apart.

#[cfg_attr(target_os = "linux", path = "routers/linux.rs")]
#[cfg_attr(not(target_os = "linux"), path = "routers/unknown.rs")]
mod system;

/// The IPv4 address and the hardware address of each router that this machine has a route through
/// and has lately heard from. Only Linux tells them, so elsewhere the list is empty.
pub use self::system::list;
