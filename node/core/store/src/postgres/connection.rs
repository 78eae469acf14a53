//! One connection to a database, which records the warnings that a commit can end with.

use std::{
    future::poll_fn,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
    time::Duration,
};

use tokio::{
    sync::watch,
    task::{JoinHandle, JoinSet},
    time::timeout,
};
use tokio_postgres::{AsyncMessage, Client, Config};
use tokio_postgres_rustls::MakeRustlsConnect;

use super::{fault::Fault, target::DatabaseTarget};

/// How long a host may stay silent before the next one is tried beside it.
const HEAD_START: Duration = Duration::from_secs(1);

/// How long a statement may take before its server is asked whether it still lets anybody in.
const HANG_CHECK_INTERVAL: Duration = Duration::from_secs(3);

/// An open connection, which is closed on drop.
pub struct Connection {
    pub client: Client,
    pub warnings: Warnings,
    /// The same host, if the URL names others too.
    probe: Option<Probe>,
    task: JoinHandle<()>,
    /// Carries no value, and disconnects when the connection ends.
    open: watch::Receiver<()>,
}

/// How to connect to a host once more, to find out whether it hangs.
#[derive(Clone)]
struct Probe {
    host: Config,
    tls: MakeRustlsConnect,
    connect_timeout: Duration,
}

/// Whether the server has warned about replication. A commit that is cancelled while it waits for
/// its replica succeeds, with only this warning.
#[derive(Clone, Default)]
pub struct Warnings(Arc<AtomicBool>);

impl Warnings {
    /// Fails if a warning came since the last call.
    ///
    /// # Errors
    /// [`Fault::Unreplicated`], since the warning means that a commit may be missing on the
    /// replica.
    pub fn require_none(&self) -> Result<(), Fault> {
        if self.0.swap(false, Ordering::SeqCst) {
            Err(Fault::Unreplicated)
        } else {
            Ok(())
        }
    }
}

impl Connection {
    /// Connects to the first host that lets us in. The current runtime drives the connection.
    ///
    /// # Errors
    /// If no host can be reached, verified and logged in to in time. [`Fault::Encoding`] if the
    /// database does not use UTF-8.
    pub async fn open(target: &DatabaseTarget) -> Result<Self, Fault> {
        let tls = MakeRustlsConnect::new(target.tls_config()?);
        let connect_timeout = target.connect_timeout();
        let hosts = target.host_configs();
        let has_other_hosts = hosts.len() > 1;

        let (host, (client, mut connection)) = first_to_connect(hosts, |host| {
            let tls = tls.clone();
            async move {
                let connecting = timeout(connect_timeout, host.connect(tls));
                let connected = connecting.await.map_err(|_| Fault::Silent)??;
                Ok((host, connected))
            }
        })
        .await?;
        if connection.parameter("server_encoding") != Some("UTF8") {
            return Err(Fault::Encoding);
        }

        let (open_sender, open) = watch::channel(());
        let warnings = Warnings::default();
        let task_warnings = warnings.clone();
        let task = tokio::spawn(async move {
            let _open_sender = open_sender;
            while let Some(Ok(message)) = poll_fn(|context| connection.poll_message(context)).await
            {
                if is_replication_warning(&message) {
                    task_warnings.0.store(true, Ordering::SeqCst);
                }
            }
        });

        let probe = Probe {
            host,
            tls,
            connect_timeout,
        };
        Ok(Self {
            client,
            warnings,
            probe: has_other_hosts.then_some(probe),
            task,
            open,
        })
    }

    /// Returns once this host hangs, if there are others to turn to. Await it beside a statement
    /// that may be slow.
    pub fn wait_until_hung(&self) -> impl Future<Output = ()> + use<> {
        let probe = self.probe.clone();
        async move {
            let Some(probe) = probe else {
                return std::future::pending().await;
            };
            loop {
                tokio::time::sleep(HANG_CHECK_INTERVAL).await;
                let connecting = probe.host.connect(probe.tls.clone());
                if timeout(probe.connect_timeout, connecting).await.is_err() {
                    return;
                }
            }
        }
    }

    /// Returns when the connection has ended.
    pub async fn closed(&mut self) {
        let _ = self.open.changed().await;
    }
}

/// Tries the hosts in order, and returns the first connection. Each is tried as soon as the one
/// before it has failed, or has had its [`HEAD_START`].
async fn first_to_connect<T, F>(
    hosts: Vec<Config>,
    connect: impl Fn(Config) -> F,
) -> Result<T, Fault>
where
    T: Send + 'static,
    F: Future<Output = Result<T, Fault>> + Send + 'static,
{
    let mut hosts = hosts.into_iter();
    let mut attempts = JoinSet::new();
    let mut fault = Fault::Lost;
    loop {
        if let Some(host) = hosts.next() {
            attempts.spawn(connect(host));
        }

        let Ok(finished) = timeout(HEAD_START, attempts.join_next()).await else {
            continue;
        };
        match finished {
            None => return Err(fault),
            Some(Ok(Ok(connected))) => return Ok(connected),
            // A wrong password says more than a host that is down.
            Some(Ok(Err(error))) if matches!(fault, Fault::Lost | Fault::Silent) => fault = error,
            Some(_) => {}
        }
    }
}

/// Whether the server warns that it stopped waiting for its synchronous replica. Other warnings,
/// such as those of a wraparound, come with every commit and say nothing about it.
fn is_replication_warning(message: &AsyncMessage) -> bool {
    matches!(message, AsyncMessage::Notice(notice) if notice.routine() == Some("SyncRepWaitForLSN"))
}
impl Drop for Connection {
    fn drop(&mut self) {
        self.task.abort();
    }
}
