//! Connections between programs on this computer, in which each end can tell which user the other
//! is.
//!
//! They are Unix sockets, or named pipes on Windows. There the file at a socket's path holds the
//! name of its pipe.

#[cfg_attr(unix, path = "local_socket/unix.rs")]
#[cfg_attr(windows, path = "local_socket/windows.rs")]
mod system;

use std::{
    io,
    path::{Path, PathBuf},
};

/// Whether a socket can be made at this free path. It leaves none behind.
pub use self::system::can_bind;
/// Connects to the socket at this path. The error is `WouldBlock` while the listener's backlog is
/// full.
pub use self::system::connect;
/// Whether a program accepts connections at this path. It may block while the listener's backlog is
/// full.
pub use self::system::is_listening;
/// The user at the other end, to be compared with [`crate::home::own_user`].
pub use self::system::peer_user;
/// The process that listens at the other end, unless it is hidden from this one.
pub(crate) use self::system::server_process;
#[cfg(windows)]
pub(crate) use self::system::unused_name;
pub use self::system::{PATH_MAX_BYTES, Stream};
use crate::home::if_found;

/// A bound socket. Its file is removed when this is dropped.
#[derive(Debug)]
pub struct Listener {
    listener: system::Listener,
    path: PathBuf,
    /// The identity of its file, since another socket may take over the path.
    file: Option<system::Identity>,
}

impl Listener {
    /// Binds a socket for its owner alone, in place of any file at this path. The directory must be
    /// private.
    pub fn bind(path: &Path) -> io::Result<Self> {
        if_found(std::fs::remove_file(path))?;
        Ok(Self {
            listener: system::Listener::bind(path)?,
            file: system::identity_at(path),
            path: path.to_owned(),
        })
    }

    /// Binds a socket that has a name and lies in no home. Another user may reach it, or take the
    /// name first.
    pub fn bind_named(name: &str) -> io::Result<Self> {
        let path = system::path_for_name(name);
        let listener = system::Listener::bind_named(&path)?;
        // Only on macOS does a named socket have a file, which must be removed again.
        let file = if cfg!(target_os = "macos") {
            system::identity_at(&path)
        } else {
            None
        };
        Ok(Self {
            listener,
            path,
            file,
        })
    }

    /// Waits for the next caller. No caller is lost if the future is dropped.
    pub async fn accept(&self) -> io::Result<Stream> {
        self.listener.accept().await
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
        if self.file.is_some() && self.file == system::identity_at(&self.path) {
            let _ = std::fs::remove_file(&self.path);
        }
    }
}

/// Connects to the socket that [`Listener::bind_named`] bound.
pub async fn connect_named(name: &str) -> io::Result<Stream> {
    system::connect_named(&system::path_for_name(name)).await
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncReadExt, AsyncWriteExt};

    use super::*;
    use crate::home::own_user;

    async fn talk(listener: &Listener, mut client: Stream) {
        let mut server = listener.accept().await.unwrap();
        let mut heard = String::new();
        assert_eq!(
            [peer_user(&server), peer_user(&client)],
            [Some(own_user()), Some(own_user())]
        );
        server.write_all(b"last words").await.unwrap();
        drop(server);
        client.read_to_string(&mut heard).await.unwrap();
        assert_eq!(heard, "last words");
    }

    #[tokio::test]
    async fn both_ends_know_each_other_and_a_socket_that_was_left_behind_answers_nobody() {
        let home = tempfile::tempdir().unwrap();
        let path = home.path().join("control.sock");
        let left = home.path().join("left");
        let listener = Listener::bind(&path).unwrap();
        for _ in 0..2 {
            talk(&listener, connect(&path).await.unwrap()).await;
        }
        assert!(is_listening(&path));

        std::fs::hard_link(&path, &left).unwrap();
        drop(listener);
        assert!(!path.exists());

        // Another test's child may hold the socket between fork and exec.
        while is_listening(&left) {
            tokio::task::yield_now().await;
        }

        let error = connect(&left).await.map(drop).unwrap_err();
        assert!(
            matches!(
                error.kind(),
                io::ErrorKind::NotFound | io::ErrorKind::ConnectionRefused
            ),
            "{error}"
        );
    }

    #[tokio::test]
    async fn a_socket_is_found_by_its_name() {
        let name = format!("allod-test-{}", std::process::id());
        assert!(connect_named(&name).await.is_err());
        let listener = Listener::bind_named(&name).unwrap();
        talk(&listener, connect_named(&name).await.unwrap()).await;
    }
}
