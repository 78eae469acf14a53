//! Multicast ports, which several programs listen on at once.

use std::io;

use socket2::Socket;

/// Lets a socket bind a port that other programs have bound too, such as the system's own mDNS.
///
/// # Errors
/// If the system refuses an option.
pub fn share_port(socket: &Socket) -> io::Result<()> {
    #[cfg(unix)]
    socket.set_reuse_port(true)?;
    socket.set_reuse_address(true)
}
