//! Calls the control API of a node in the same process, where no other program can send or
//! intercept a request.

use std::sync::{Arc, Weak};

use allod_platform::scheduler::Scheduler;
use axum_core::{extract::Request, response::Response};
use futures::future::BoxFuture;
use tokio::sync::{oneshot, watch};

use crate::{ClientError, PendingAnswer, Transport, broken};

/// The transport to a node in the same process. It does not keep that node alive.
pub struct Direct(Weak<InProcessServer>);

struct InProcessServer {
    scheduler: &'static dyn Scheduler,
    handler: Box<dyn Fn(Request) -> BoxFuture<'static, Response> + Send + Sync>,
}

impl Direct {
    /// Passes requests to `handler` until `stopping` becomes true. Later ones fail with
    /// [`ClientError::NotRunning`].
    pub fn new(
        scheduler: &'static dyn Scheduler,
        mut stopping: watch::Receiver<bool>,
        handler: impl Fn(Request) -> BoxFuture<'static, Response> + Send + Sync + 'static,
    ) -> Self {
        let server = Arc::new(InProcessServer {
            scheduler,
            handler: Box::new(handler),
        });
        let direct = Self(Arc::downgrade(&server));

        // This task holds the only strong reference.
        scheduler.spawn(Box::pin(async move {
            let _ = stopping.wait_for(|is_stopping| *is_stopping).await;
            drop(server);
        }));
        direct
    }
}

impl Transport for Direct {
    fn send(&self, request: Request) -> PendingAnswer<'_, Response> {
        let Some(server) = self.0.upgrade() else {
            return Box::pin(async { Err(ClientError::NotRunning) });
        };

        let answer = (server.handler)(request);
        let (mut caller, response) = oneshot::channel();

        // In a task of its own, a handler runs beside its caller, and a panic breaks only this
        // request.
        server.scheduler.spawn(Box::pin(async move {
            tokio::select! {
                biased;
                response = answer => drop(caller.send(response)),
                () = caller.closed() => {}
            }
        }));

        Box::pin(async {
            response
                .await
                .map_err(|_| broken("connection closed before message completed"))
        })
    }
}

#[cfg(test)]
mod tests {
    use std::{future::pending, time::Duration};

    use allod_api::ShowStatus;
    use allod_platform::scheduler::Tokio;
    use tokio::{sync::mpsc, time::timeout};

    use super::*;
    use crate::Client;

    #[tokio::test]
    async fn a_handler_that_panics_breaks_only_its_request() {
        let (_stop, stopping) = watch::channel(false);
        let client = Client::with_transport(
            &Tokio,
            Direct::new(&Tokio, stopping, |_| Box::pin(async { panic!("a bug") })),
        );
        for _ in 0..2 {
            assert!(matches!(
                client.call(ShowStatus::new()).await,
                Err(ClientError::Broken(_))
            ));
        }
    }

    #[tokio::test]
    async fn neither_an_abandoned_request_nor_the_client_keeps_a_stopped_node_alive() {
        let (stop, stopping) = watch::channel(false);
        let (node, mut dropped) = mpsc::channel::<()>(1);
        let direct = Direct::new(&Tokio, stopping, move |_| {
            let node = node.clone();
            Box::pin(async move {
                let _node = node;
                pending().await
            })
        });
        let client = Client::with_transport(&Tokio, direct);
        assert!(matches!(
            client.call_within(ShowStatus::new(), Duration::ZERO).await,
            Err(ClientError::TimedOut(_))
        ));

        stop.send_replace(true);
        assert_eq!(
            timeout(Duration::from_secs(20), dropped.recv()).await,
            Ok(None)
        );
        assert!(matches!(
            client.call(ShowStatus::new()).await,
            Err(ClientError::NotRunning)
        ));
    }
}
