//! The caller on macOS, which must be among this user's own connections.

use std::net::SocketAddr;

/// Whether this user owns the socket at `remote` that is connected to `local`.
pub fn is_owner(remote: SocketAddr, local: SocketAddr) -> bool {
    crate::lsof::has_connection(remote, local)
}
