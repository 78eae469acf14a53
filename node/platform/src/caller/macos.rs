//! The caller on macOS, which must be among this user's own connections.

use std::net::SocketAddr;

pub fn is_owner(theirs: SocketAddr, ours: SocketAddr) -> bool {
    crate::lsof::has_connection(theirs, ours)
}
