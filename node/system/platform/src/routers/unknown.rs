//! A system whose routers are not looked up.

use std::net::Ipv4Addr;

#[must_use]
pub fn list() -> Vec<(Ipv4Addr, [u8; 6])> {
    Vec::new()
}
