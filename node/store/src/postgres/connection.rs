//! One connection to a database, which notes the warnings that a commit can end with.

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

use super::{fault::Fault, target::Target};

/// How long a host may stay silent before the next one is tried beside it.
const HEAD_START: Duration = Duration::from_secs(1);

/// How long a statement may take before its server is asked whether it still lets anybody in.
const DOUBT_AFTER: Duration = Duration::from_secs(3);

/// An open connection, which is closed on drop.
pub struct Connection {
    pub client: Client,
    pub warnings: Warnings,
    /// How to reach the same host again, if the URL names others too.
    again: Option<(Config, MakeRustlsConnect, Duration)>,
    task: JoinHandle<()>,
    /// Carries no value, and disconnects when the connection ends.
    open: watch::Receiver<()>,
}

/// Whether the server has warned. A commit that is cancelled while it waits for its replica
/// succeeds, with only that.
#[derive(Clone, Default)]
pub struct Warnings(Arc<AtomicBool>);

impl Warnings {
    /// Fails if a warning came since the last call.
    pub fn confirm_none(&self) -> Result<(), Fault> {
        if self.0.swap(false, Ordering::SeqCst) {
            Err(Fault::Unreplicated)
        } else {
            Ok(())
        }
    }
}

impl Connection {
    /// Connects to the first host that lets us in. The current runtime drives the connection.
    pub async fn open(target: &Target) -> Result<Self, Fault> {
        let tls = MakeRustlsConnect::new(target.tls()?);
        let within = target.connect_within();
        let mut hosts = target.hosts().into_iter();
        let mut tries = JoinSet::new();
        let mut fault = Fault::Lost;
        let has_others = hosts.len() > 1;
        let ((client, mut connection), host) = loop {
            if let Some(host) = hosts.next() {
                let tls = tls.clone();
                tries.spawn(async move {
                    Ok((
                        timeout(within, host.connect(tls))
                            .await
                            .map_err(|_| Fault::Silent)??,
                        host,
                    ))
                });
            }
            match timeout(HEAD_START, tries.join_next()).await {
                Ok(Some(Ok(Ok(connected)))) => break connected,
                // A wrong password says more than a host that is down.
                Ok(Some(Ok(Err(why)))) if matches!(fault, Fault::Lost | Fault::Silent) => {
                    fault = why
                }
                Ok(None) => return Err(fault),
                Ok(Some(_)) | Err(_) => {}
            }
        };

        if connection.parameter("server_encoding") != Some("UTF8") {
            return Err(Fault::Encoding);
        }

        let (is_open, open) = watch::channel(());
        let warnings = Warnings::default();
        let warned = warnings.clone();
        let task = tokio::spawn(async move {
            let _is_open = is_open;
            while let Some(Ok(message)) = poll_fn(|context| connection.poll_message(context)).await
            {
                // Other warnings, such as those of a wraparound, come with every commit and say
                // nothing about it.
                if matches!(message, AsyncMessage::Notice(notice) if notice.routine() == Some("SyncRepWaitForLSN"))
                {
                    warned.0.store(true, Ordering::SeqCst);
                }
            }
        });

        Ok(Self {
            client,
            warnings,
            again: has_others.then_some((host, tls, within)),
            task,
            open,
        })
    }

    /// Returns once this host hangs, if there are others to turn to. Await it beside a statement
    /// that may be slow.
    pub fn hung(&self) -> impl Future<Output = ()> + use<> {
        let again = self.again.clone();
        async move {
            let Some((host, tls, within)) = again else {
                return std::future::pending().await;
            };
            loop {
                tokio::time::sleep(DOUBT_AFTER).await;
                if timeout(within, host.connect(tls.clone())).await.is_err() {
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

impl Drop for Connection {
    fn drop(&mut self) {
        self.task.abort();
    }
}
