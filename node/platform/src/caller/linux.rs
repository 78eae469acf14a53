//! The caller on Linux, by the tables in `/proc`.

use std::net::SocketAddr;

use crate::home::own_user;

pub fn is_owner(theirs: SocketAddr, ours: SocketAddr) -> bool {
    super::table::owner("/proc/net/", theirs, ours)
        .is_some_and(|user| user == 0 || user.to_string() == own_user().0)
}
