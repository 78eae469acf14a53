//! Connections between programs on this computer, in which each end can tell which user the other is.

use std::{
    fs, io,
    os::unix::fs::{MetadataExt, PermissionsExt},
    path::{Path, PathBuf},
};

use tokio::net::{UnixListener, UnixStream};

use crate::home::if_found;

/// The longest path of a Unix socket, which is the size of the kernel's `sun_path` without the final zero.
pub const PATH_MAX_BYTES: usize = 107;

/// One end of a connection.
pub type Stream = UnixStream;

/// A bound socket. Its file is removed when this is dropped.
#[derive(Debug)]
pub struct Listener {
    listener: UnixListener,
    path: PathBuf,
    /// The device and inode of its file, since another socket may take over the path.
    file: Option<(u64, u64)>,
}

impl Listener {
    /// Binds a socket for its owner alone, in place of any file at this path. The directory must be private.
    pub fn bind(path: &Path) -> io::Result<Self> {
        if_found(fs::remove_file(path))?;
        let listener = UnixListener::bind(path)?;
        // Until the mode is set, the home's own mode keeps others out.
        fs::set_permissions(path, fs::Permissions::from_mode(0o600))?;
        Ok(Self { listener, file: file_at(path), path: path.to_owned() })
    }

    /// Binds a socket that has a name and no file. Every user can reach it, or take the name first.
    pub fn bind_named(name: &str) -> io::Result<Self> {
        let path = named(name);
        Ok(Self { listener: UnixListener::bind(&path)?, path, file: None })
    }

    /// Waits for the next caller. No caller is lost if the future is dropped.
    pub async fn accept(&self) -> io::Result<Stream> {
        Ok(self.listener.accept().await?.0)
    }

    /// The path at which it was bound.
    #[must_use]
    pub fn path(&self) -> &Path {
        &self.path
    }
}

impl Drop for Listener {
    fn drop(&mut self) {
        // A leftover file does no harm, since the next start replaces it.
        if self.file.is_some() && self.file == file_at(&self.path) {
            let _ = fs::remove_file(&self.path);
        }
    }
}

/// Connects to the socket at this path. The error is `WouldBlock` while the listener's backlog is full.
pub async fn connect(path: &Path) -> io::Result<Stream> {
    UnixStream::connect(path).await
}

/// Connects to the socket that [`Listener::bind_named`] bound.
pub async fn connect_named(name: &str) -> io::Result<Stream> {
    connect(&named(name)).await
}

/// Whether a program accepts connections at this path. It blocks while the listener's backlog is full.
#[must_use]
pub fn is_listening(path: &Path) -> bool {
    std::os::unix::net::UnixStream::connect(path).is_ok()
}

/// The user at the other end, to be compared with [`crate::home::own_user`].
#[must_use]
pub fn peer_user(stream: &Stream) -> Option<u32> {
    stream.peer_cred().ok().map(|peer| peer.uid())
}

/// An address in Linux's abstract namespace.
fn named(name: &str) -> PathBuf {
    format!("\0{name}").into()
}

/// The device and inode at a path, without following links.
fn file_at(path: &Path) -> Option<(u64, u64)> {
    fs::symlink_metadata(path).ok().map(|metadata| (metadata.dev(), metadata.ino()))
}
