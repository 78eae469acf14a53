//! Unix sockets, for which the kernel tells each end the other's user.

use std::{
    fs, io,
    os::unix::fs::{MetadataExt, PermissionsExt},
    path::{Path, PathBuf},
};

use tokio::net::{UnixListener, UnixStream};

use crate::home::{User, if_found};

/// The longest path of a socket, which is the size of the kernel's `sun_path` without the final
/// zero.
pub const PATH_MAX_BYTES: usize = if cfg!(target_os = "macos") { 103 } else { 107 };

/// One end of a connection.
pub type Stream = UnixStream;
/// A device and an inode.
pub type Identity = (u64, u64);

#[derive(Debug)]
pub struct Listener(UnixListener);

impl Listener {
    pub fn bind(path: &Path) -> io::Result<Self> {
        let listener = UnixListener::bind(path)?;
        // Until the mode is set, the home's own mode keeps others out.
        fs::set_permissions(path, fs::Permissions::from_mode(0o600))?;
        Ok(Self(listener))
    }

    pub fn bind_named(path: &Path) -> io::Result<Self> {
        if cfg!(target_os = "macos") && !is_listening(path) {
            if_found(fs::remove_file(path))?;
        }
        UnixListener::bind(path).map(Self)
    }

    pub async fn accept(&self) -> io::Result<Stream> {
        let (stream, _address) = self.0.accept().await?;
        Ok(stream)
    }
}

pub async fn connect(path: &Path) -> io::Result<Stream> {
    UnixStream::connect(path).await
}

pub use self::connect as connect_named;

pub fn can_bind(path: &Path) -> bool {
    std::os::unix::net::UnixListener::bind(path).is_ok() && fs::remove_file(path).is_ok()
}

pub fn is_listening(path: &Path) -> bool {
    std::os::unix::net::UnixStream::connect(path).is_ok()
}

pub fn peer_user(stream: &Stream) -> Option<User> {
    let peer = stream.peer_cred().ok()?;
    Some(User(peer.uid().to_string()))
}

pub fn server_process(stream: &Stream) -> Option<u32> {
    stream.peer_cred().ok()?.pid()?.try_into().ok()
}

/// An address in Linux's abstract namespace. macOS has none, but a folder for each user's temporary
/// files, whose path takes half of [`PATH_MAX_BYTES`].
pub fn path_for_name(name: &str) -> PathBuf {
    if cfg!(target_os = "macos") {
        let short_name: String = name.chars().take(38).collect();
        std::env::temp_dir().join(short_name)
    } else {
        format!("\0{name}").into()
    }
}

/// The identity of the file at this path. It follows no link.
pub fn identity_at(path: &Path) -> Option<Identity> {
    let metadata = fs::symlink_metadata(path).ok()?;
    Some((metadata.dev(), metadata.ino()))
}
