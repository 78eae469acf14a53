//! Ends a node that does not respond, and never another process.
//!
//! The number in the lock file proves nothing: it may be old, or come from a container, and then
//! belongs to a stranger. So a process gets a signal only if the system says that it also listens
//! at the home's socket, as this user. A program that has a node inside it never gets one.

use std::{io, path::Path};

use crate::{
    home::{Holder, SOCKET, own_user},
    local_socket, process,
};

/// A process that runs a home's node and nothing else. Use it at once, since its number passes to
/// another process some time after it has ended.
#[derive(Debug, PartialEq, Eq)]
pub struct ProvenNode(u32);

impl ProvenNode {
    /// The node of this home, if the system confirms which process that is. The process need not
    /// respond.
    pub async fn find(dir: &Path) -> Option<Self> {
        let holder = Holder::find(dir).filter(|holder| holder.is_killable)?;
        let stream = local_socket::connect(&dir.join(SOCKET)).await.ok()?;
        let listener = local_socket::server_process(&stream)?;

        let is_ours = local_socket::peer_user(&stream) == Some(own_user());
        (is_ours && holder.process == Some(listener)).then_some(Self(listener))
    }

    /// Lets it go on, if it was suspended.
    pub fn resume(self) -> io::Result<()> {
        process::resume(self.0)
    }

    /// Ends it at once.
    pub fn kill(self) -> io::Result<()> {
        process::kill(self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        home::{Home, create_directory},
        local_socket::Listener,
    };

    #[tokio::test]
    async fn only_a_holder_that_listens_and_allows_it_may_be_killed() {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("allod");
        create_directory(&dir).unwrap();
        assert_eq!(Holder::find(&dir), None);

        let home = Home::open(&dir).unwrap();
        let listener = Listener::bind(&dir.join(SOCKET)).unwrap();
        let own_number = std::process::id();
        assert_eq!(Holder::find(&dir).unwrap().process, Some(own_number));
        assert_eq!(ProvenNode::find(&dir).await, None);

        home.allow_killing();
        assert_eq!(ProvenNode::find(&dir).await, Some(ProvenNode(own_number)));

        drop(listener);
        assert_eq!(ProvenNode::find(&dir).await, None);
    }

    #[tokio::test]
    #[cfg(unix)]
    async fn a_strangers_number_in_the_lock_file_proves_nothing() {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("allod");
        create_directory(&dir).unwrap();
        let _home = Home::open(&dir).unwrap();
        let _listener = Listener::bind(&dir.join(SOCKET)).unwrap();

        std::fs::write(dir.join(crate::home::LOCK_FILE), "1\nallod\n").unwrap();
        assert_eq!(ProvenNode::find(&dir).await, None);
    }
}
