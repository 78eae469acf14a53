//! All that a relay asks of the world, apart from its own ports and disk.

use std::sync::LazyLock;

use allod_protocol::model::time::Timestamp;
use allod_runtime::{
    computer::COMPUTER,
    domain_file,
    http_client::{Connection, HttpCall, Reach, Route},
};
use axum::http::Request;
use futures::future::BoxFuture;

use crate::limits::{PUSH_LIFE, PUSH_TIMEOUT};

/// The clock and the web.
pub trait Outside: Send + Sync {
    /// The wall clock's time.
    fn now(&self) -> Timestamp;

    /// The keys that a domain's file names, as [`domain_file::fetch_keys`] gives them.
    fn fetch_domain_keys(&self, domain: String) -> BoxFuture<'static, Option<Vec<String>>>;

    /// Sends a push, follows no redirect, and returns the status of the answer, if there is one.
    fn send_push(&self, push: Push) -> BoxFuture<'static, Option<u16>>;
}

/// One request to a push service: a `POST` without a body.
#[derive(Clone)]
pub struct Push {
    /// The URL that the phone's browser gave.
    pub endpoint: String,
    /// The value of the header `Authorization`.
    pub authorization: String,
    /// [`Reach::PublicOnly`], unless the operator has listed a service on this machine.
    pub reach: Reach,
}

/// The wall clock, and HTTPS.
pub struct Internet;

impl Outside for Internet {
    fn now(&self) -> Timestamp {
        allod_text::time_text::now()
    }

    fn fetch_domain_keys(&self, domain: String) -> BoxFuture<'static, Option<Vec<String>>> {
        Box::pin(async move { domain_file::fetch_keys(COMPUTER, &domain).await })
    }

    fn send_push(&self, push: Push) -> BoxFuture<'static, Option<u16>> {
        // The pushes share their connections.
        type Shared = LazyLock<Option<Box<dyn Connection>>>;
        static PUBLIC: Shared = Shared::new(|| COMPUTER.connect(Route::Direct(Reach::PublicOnly)));
        static ANY: Shared = Shared::new(|| COMPUTER.connect(Route::Direct(Reach::Any)));

        Box::pin(async move {
            let connection = match push.reach {
                Reach::PublicOnly => PUBLIC.as_ref()?,
                Reach::Any => ANY.as_ref()?,
            };
            let request = Request::post(push.endpoint)
                .header("authorization", push.authorization)
                .header("ttl", PUSH_LIFE.as_secs())
                .header("urgency", "high")
                .body(Some(Vec::new()));
            let call = HttpCall {
                request: request.ok()?,
                timeout: PUSH_TIMEOUT,
                answer_max_bytes: 1_024,
            };

            let (status, _) = connection.send(call).await.ok()?;
            Some(status)
        })
    }
}
