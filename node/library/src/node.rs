//! A node that runs inside the caller's program.

use std::{fmt, path::PathBuf};

use allod_client::{Client, ClientError};
use allod_messages::failure::error_json;
use allod_platform::signals::ShutdownCause;
use allod_runtime::failure::{Failure, NodeRefusal};
use tokio::sync::{oneshot, watch};

use crate::runtime::daemon::Daemon;

/// A running node, which [`Node::builder`] starts.
///
/// It runs on the tokio runtime that started it, and on a few threads of its own. Several nodes
/// can run in one process, each in its own data folder.
///
/// End it with [`Node::stop`]. Dropping it begins the same shutdown, but does not wait for it.
/// Whatever the node has answered is on disk, so nothing is lost even if the process is killed.
pub struct Node {
    folder: PathBuf,
    client: Client,
    /// The node stops when this is dropped.
    running: oneshot::Sender<()>,
    /// How the node has ended, once it has.
    outcome: watch::Receiver<Option<Result<(), Failure>>>,
}

impl Node {
    /// Lets a started daemon run in a task of its own.
    pub(crate) fn run(daemon: Daemon) -> Self {
        let (running, dropped) = oneshot::channel();
        let (report, outcome) = watch::channel(None);
        let node = Self {
            folder: daemon.node().home.clone(),
            client: daemon.client().clone(),
            running,
            outcome,
        };

        tokio::spawn(async move {
            let shutdown = async {
                let _ = dropped.await;
                ShutdownCause::Requested
            };
            let outcome = daemon.run_until(shutdown).await;
            report.send_replace(Some(outcome.map(drop)));
        });
        node
    }

    /// The client that calls this node and watches its events, without a socket.
    ///
    /// It can be cloned and sent to other tasks. Once the node has stopped, its calls fail with
    /// [`ClientError::NotRunning`].
    #[must_use]
    pub fn client(&self) -> &Client {
        &self.client
    }

    /// Stops the node, and returns when its connections and its store are closed. Its data folder
    /// can then be opened again.
    ///
    /// # Errors
    /// The failure that had already ended the node, or that kept it from closing its store.
    pub async fn stop(self) -> Result<(), ClientError> {
        drop(self.running);
        wait_for_outcome(self.outcome).await
    }

    /// Waits until the node ends by itself: because it has failed, or because a caller sent
    /// [`Stop`](crate::api::Stop). A server can wait for this beside its own work.
    ///
    /// # Errors
    /// The failure that ended the node, such as a disk that no longer takes writes.
    pub async fn stopped(&self) -> Result<(), ClientError> {
        wait_for_outcome(self.outcome.clone()).await
    }
}

impl fmt::Debug for Node {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Node")
            .field("folder", &self.folder)
            .finish_non_exhaustive()
    }
}

async fn wait_for_outcome(
    mut outcome: watch::Receiver<Option<Result<(), Failure>>>,
) -> Result<(), ClientError> {
    let reported = outcome.wait_for(Option::is_some).await;
    let outcome = match reported.as_deref() {
        Ok(Some(outcome)) => outcome.clone(),
        Ok(None) | Err(_) => Err(NodeRefusal::Internal {
            what: "the node's task has panicked, or its runtime has ended".to_owned(),
        }
        .into()),
    };
    outcome.map_err(|failure| error_json(&failure).into())
}
