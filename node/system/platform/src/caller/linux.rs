//! The caller on Linux, by the tables in `/proc`.

use std::net::SocketAddr;

use crate::home::own_user;

/// Whether this user or root owns the socket at `remote` that is connected to `local`.
pub fn is_owner(remote: SocketAddr, local: SocketAddr) -> bool {
    super::table::owner("/proc/net/", remote, local)
        .is_some_and(|user| user == 0 || user.to_string() == own_user().0)
}
