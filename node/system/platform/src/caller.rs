//! Finds out which user of this computer is at the other end of a connection.
//!
//! Another user may read the command line of a browser, and with it the one-time link. So the page
//! refuses other users before it looks at what they send. A caller whom the system does not name is
//! refused too.

#[cfg_attr(target_os = "linux", path = "caller/linux.rs")]
#[cfg_attr(target_os = "macos", path = "caller/macos.rs")]
#[cfg_attr(windows, path = "caller/windows.rs")]
mod system;
#[cfg(not(target_os = "macos"))]
mod table;

use std::{
    io::{self, Read, Write},
    net::{Ipv4Addr, TcpListener},
};

use tokio::net::TcpStream;

/// Whether the caller is the user who runs the node. On Linux root passes too, who can read the
/// home anyway.
pub async fn is_owner(stream: &TcpStream) -> bool {
    let Ok(remote) = stream.peer_addr() else {
        return false;
    };
    let Ok(local) = stream.local_addr() else {
        return false;
    };
    tokio::task::spawn_blocking(move || system::is_owner(remote, local))
        .await
        .unwrap_or(false)
}

/// Tests whether the system can identify a caller, which Linux can't without `/proc`. It blocks.
///
/// # Errors
/// If there is no loopback connection to test it with.
pub fn can_identify_callers() -> io::Result<bool> {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
    let call = std::net::TcpStream::connect(listener.local_addr()?)?;
    Ok(system::is_owner(call.local_addr()?, call.peer_addr()?))
}

/// Answers 403 without waiting, so that another user can't keep connections open.
pub fn refuse(stream: TcpStream) {
    if let Ok(mut stream) = stream.into_std() {
        // Closing with unread bytes would reset the connection before the caller reads the answer.
        let _ = stream.read(&mut [0; 4_096]);
        let _ = stream
            .write(b"HTTP/1.1 403 Forbidden\r\ncontent-length: 0\r\nconnection: close\r\n\r\n");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn our_own_call_is_let_in_and_one_that_the_system_does_not_know_is_not() {
        assert!(can_identify_callers().unwrap());
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        assert!(!system::is_owner(
            (Ipv4Addr::LOCALHOST, 9).into(),
            listener.local_addr().unwrap()
        ));
    }
}
