//! Sends the ACME library's requests as Allod sends all others, so that they follow the system's
//! proxy and its trusted roots.

use std::{sync::Arc, time::Duration};

use allod_runtime::{
    computer::HttpClient,
    failed_path::FailedPath,
    http_client::{HttpCall, Reach, Route},
    system::BoxFuture,
};
use axum::{
    body::{Body, Bytes, to_bytes},
    http::{Method, Request},
};
use instant_acme::{BodyWrapper, BytesResponse, Error};

const CALL_TIMEOUT: Duration = Duration::from_secs(30);
/// Far more than a chain of certificates.
const ANSWER_MAX_BYTES: u64 = 1 << 20;

pub(super) struct Transport(Arc<HttpClient>);

impl Transport {
    pub(super) fn new() -> Self {
        Self(Arc::new(HttpClient::new(Route::System(Reach::Any))))
    }
}

impl instant_acme::HttpClient for Transport {
    fn request(
        &self,
        request: Request<BodyWrapper<Bytes>>,
    ) -> BoxFuture<'static, Result<BytesResponse, Error>> {
        let client = Arc::clone(&self.0);
        Box::pin(async move {
            let (head, body) = request.into_parts();
            let url = head.uri.to_string();
            let body = to_bytes(Body::new(body), usize::MAX).await;
            let body = body.map_err(|error| Error::Other(error.into()))?;
            let body = (head.method == Method::POST).then(|| body.to_vec());

            let call = HttpCall {
                request: Request::from_parts(head, body),
                timeout: CALL_TIMEOUT,
                answer_max_bytes: ANSWER_MAX_BYTES,
            };
            let response = client.call(call).await.map_err(|_| not_reached(&url))?;
            let (parts, body) = response.into_parts();
            Ok(BytesResponse {
                parts,
                body: Box::new(Bytes::from(body)),
            })
        })
    }
}

fn not_reached(url: &str) -> Error {
    let cause = FailedPath::to_site(url).map(|path| path.error.cause);
    let cause: &str = cause.map_or("unknown", Into::into);
    Error::Other(format!("the authority at {url} was not reached (cause: {cause})").into())
}
