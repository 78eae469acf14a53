//! Reads the body of a request before it is routed, into memory that is wiped afterwards.

use std::{pin::pin, sync::Arc};

use allod_api::{AddPaperBill, ImportFile, ImportMail, Operation, UploadAttachment, UploadFile};
use allod_runtime::{
    failure::{Failure, NodeRefusal},
    limits::BODY_MAX_BYTES,
};
use axum::{
    Router,
    body::{Body, HttpBody},
    extract::Request,
    http::{header::CONNECTION, request::Parts},
    response::{IntoResponse, Response},
};
use http_body_util::BodyExt;
use tower::ServiceExt;
use zeroize::Zeroizing;

use super::{errors::ApiError, input::BufferedBody};

/// Reads a request's whole body, and passes the request to the router with that body as the
/// extension [`BufferedBody`]. `file_max_bytes` limits the body of an upload.
///
/// `too_slow` makes a timer that ends with the failure for a slow caller. It is started once for
/// the body, and again after each chunk of a file.
pub async fn read_body_and_route<F: Future<Output = Failure>>(
    request: Request,
    router: Router,
    file_max_bytes: usize,
    too_slow: impl Fn() -> F,
) -> Response {
    let (mut parts, body) = request.into_parts();
    let bytes = match read_body(&parts, body, file_max_bytes, too_slow).await {
        Ok(bytes) => bytes,
        // The rest of the body is not read, so the connection must end.
        Err(failure) => return ([(CONNECTION, "close")], ApiError(failure)).into_response(),
    };
    parts.extensions.insert(BufferedBody(Arc::new(bytes)));
    let Ok(response) = router
        .oneshot(Request::from_parts(parts, Body::empty()))
        .await;
    response
}

/// Reads the whole body, within its size and time limits.
async fn read_body<F: Future<Output = Failure>>(
    parts: &Parts,
    mut body: Body,
    file_max_bytes: usize,
    too_slow: impl Fn() -> F,
) -> Result<Zeroizing<Vec<u8>>, Failure> {
    let mut deadline = pin!(too_slow());
    let is_file = is_upload(parts);
    let size_max_bytes = if is_file {
        file_max_bytes
    } else {
        BODY_MAX_BYTES
    };
    let too_large = || {
        Failure::from(NodeRefusal::BodyTooLarge {
            most: size_max_bytes as u64,
        })
    };
    if body.size_hint().lower() > size_max_bytes as u64 {
        return Err(too_large());
    }

    let mut buffer: Zeroizing<Vec<u8>> = Zeroizing::default();
    loop {
        let frame = tokio::select! {
            biased;
            frame = body.frame() => frame,
            failure = &mut deadline => return Err(failure),
        };
        if is_file {
            deadline.set(too_slow());
        }
        let Some(frame) = frame else {
            return Ok(buffer);
        };

        let frame = frame.map_err(|error| NodeRefusal::BadBody {
            why: error.to_string(),
        })?;
        let Ok(data) = frame.into_data() else {
            continue;
        };

        if buffer.len() + data.len() > size_max_bytes {
            return Err(too_large());
        }

        if buffer.capacity() - buffer.len() < data.len() {
            // A vector that grows by itself would leave its old bytes unwiped.
            let mut larger = Zeroizing::new(Vec::with_capacity(2 * buffer.len() + data.len()));
            larger.extend_from_slice(&buffer);
            buffer = larger;
        }
        buffer.extend_from_slice(&data);
    }
}

/// Whether the body of this request is a file.
fn is_upload(parts: &Parts) -> bool {
    let uploads = [
        ImportFile::ROUTE,
        ImportMail::ROUTE,
        UploadFile::ROUTE,
        UploadAttachment::ROUTE,
        AddPaperBill::ROUTE,
    ];
    uploads
        .iter()
        .any(|route| route.matches(parts.method.as_str(), parts.uri.path()))
}
