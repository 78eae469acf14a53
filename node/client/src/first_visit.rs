//! The socket by which `allod open` finds a first visit that another process serves.

use std::{path::Path, time::Duration};

use allod_platform::{home::own_user, local_socket};
use tokio::io::AsyncReadExt;

/// How long the node may take to start after its home is made.
pub const START_WITHIN: Duration = Duration::from_secs(60);

/// A link to the visit that another process serves for this home, if there is one.
pub async fn link_to(home: &Path) -> Option<String> {
    let stream = local_socket::connect_named(&socket(home))
        .await
        .ok()
        .filter(is_own)?;
    let mut link = String::new();
    tokio::time::timeout(START_WITHIN, stream.take(1_024).read_to_string(&mut link))
        .await
        .ok()?
        .ok()?;
    Some(link).filter(|link| !link.is_empty())
}

/// An abstract socket, since there is no home yet to put one in. Every user can reach it, so both
/// ends check who the other is.
pub fn socket(home: &Path) -> String {
    let home = std::path::absolute(home).unwrap_or_else(|_| home.to_owned());
    format!(
        "allod-{}",
        data_encoding::HEXLOWER.encode(&allod_crypto::sha256(&[home
            .as_os_str()
            .as_encoded_bytes()]))
    )
}

pub fn is_own(stream: &local_socket::Stream) -> bool {
    local_socket::peer_user(stream) == Some(own_user())
}
