//! The socket by which `allod open` finds the setup page that another process serves for a home
//! that does not exist yet.

use std::{path::Path, time::Duration};

use allod_platform::{home::own_user, local_socket};
use tokio::io::AsyncReadExt;

/// How long the node may take to start after its home is made.
pub const START_WITHIN: Duration = Duration::from_secs(60);
/// The longest link that is read from the socket.
const LINK_MAX_BYTES: u64 = 1_024;

/// Fetches the link to the setup page that another process serves for this home, if there is one.
pub async fn fetch_link(home: &Path) -> Option<String> {
    let stream = local_socket::connect_named(&socket_name(home)).await.ok()?;
    if !is_same_user(&stream) {
        return None;
    }

    let mut link = String::new();
    let mut reader = stream.take(LINK_MAX_BYTES);
    let read = tokio::time::timeout(START_WITHIN, reader.read_to_string(&mut link)).await;
    match read {
        Ok(Ok(_)) if !link.is_empty() => Some(link),
        _ => None,
    }
}

/// The name of an abstract socket, since there is no home yet to put one in. Every user can reach
/// it, so both ends check who the other is.
pub fn socket_name(home: &Path) -> String {
    let home = std::path::absolute(home).unwrap_or_else(|_| home.to_owned());
    let digest = allod_crypto::sha256(&[home.as_os_str().as_encoded_bytes()]);
    format!("allod-{}", data_encoding::HEXLOWER.encode(&digest))
}

/// Whether the process at the other end runs as the same user as this one.
pub fn is_same_user(stream: &local_socket::Stream) -> bool {
    local_socket::peer_user(stream) == Some(own_user())
}
