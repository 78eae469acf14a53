//! One connection to a database, which notes the warnings that a commit can end with.

use std::{
    future::poll_fn,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
};

use tokio::{sync::watch, task::JoinHandle, time::timeout};
use tokio_postgres::{AsyncMessage, Client};
use tokio_postgres_rustls::MakeRustlsConnect;

use super::{fault::Fault, target::Target};

/// An open connection, which is closed on drop.
pub struct Connection {
    pub client: Client,
    pub warnings: Warnings,
    task: JoinHandle<()>,
    /// Carries no value, and disconnects when the connection ends.
    open: watch::Receiver<()>,
}

/// Whether the server has warned. A commit that is cancelled while it waits for its replica succeeds, with only that.
#[derive(Clone, Default)]
pub struct Warnings(Arc<AtomicBool>);

impl Warnings {
    /// Fails if a warning came since the last call.
    pub fn confirm_none(&self) -> Result<(), Fault> {
        if self.0.swap(false, Ordering::SeqCst) { Err(Fault::Unreplicated) } else { Ok(()) }
    }
}

impl Connection {
    /// Connects. The current runtime drives the connection.
    pub async fn open(target: &Target) -> Result<Self, Fault> {
        let connecting = target.config.connect(MakeRustlsConnect::new(target.tls()?));
        let (client, mut connection) =
            timeout(target.connect_within(), connecting).await.map_err(|_| Fault::Silent)??;
        if connection.parameter("server_encoding") != Some("UTF8") {
            return Err(Fault::Encoding);
        }
        let ((is_open, open), warnings) = (watch::channel(()), Warnings::default());
        let warned = warnings.clone();
        let task = tokio::spawn(async move {
            let _is_open = is_open;
            while let Some(Ok(message)) = poll_fn(|context| connection.poll_message(context)).await {
                // Other warnings, such as those of a wraparound, come with every commit and say nothing about it.
                if matches!(message, AsyncMessage::Notice(notice) if notice.routine() == Some("SyncRepWaitForLSN")) {
                    warned.0.store(true, Ordering::SeqCst);
                }
            }
        });
        Ok(Self { client, warnings, task, open })
    }

    /// Returns when the connection has ended.
    pub async fn closed(&mut self) {
        let _ = self.open.changed().await;
    }
}

impl Drop for Connection {
    fn drop(&mut self) {
        self.task.abort();
    }
}
