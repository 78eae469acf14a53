//! Reads the header `Idempotency-Key` of a program's call.

use allod_api::{GatewayDone, Operation};
use allod_crypto::sha256;
use allod_handlers::server::{Reply, bad_parameter, input::BufferedBody};
use allod_protocol::model::{audit::Actor, refusal::Refusal};
use allod_shop_engine::idempotency::IdempotentCall;
use axum::http::{header::AUTHORIZATION, request::Parts};
use itertools::Itertools;

/// The name of the header.
pub const HEADER: &str = "Idempotency-Key";
/// The longest value of the header.
pub const KEY_MAX_BYTES: usize = 255;

/// Whether the header applies to this call. A read always runs again. Confirming the feed twice
/// does no harm, and must never fail on the quota of stored calls, since purges wait for it.
pub fn applies_to(method: &str, path: &str) -> bool {
    !matches!(method, "GET" | "HEAD") && path != GatewayDone::ROUTE.path
}

/// Whether a call has the header, and it applies.
pub fn is_given(head: &Parts) -> bool {
    head.headers.contains_key(HEADER) && applies_to(head.method.as_str(), head.uri.path())
}

/// Derives the digests by which the store knows a call. The API key's secret goes into both, and is
/// stored nowhere, so the store can't be used to guess a request.
///
/// # Errors
/// If the header is malformed, or the call is not authenticated.
pub fn identify_call(head: &Parts) -> Reply<IdempotentCall> {
    let name = parse_header(head).ok_or_else(|| {
        bad_parameter(HEADER, "must be given once, with 1 to 255 ASCII characters")
    })?;
    let actor = head
        .extensions
        .get::<Actor>()
        .ok_or(Refusal::Unauthorized {})?;
    let (_scheme, secret) = head
        .headers
        .get(AUTHORIZATION)
        .and_then(|value| value.to_str().ok()?.split_once(' '))
        .ok_or(Refusal::Unauthorized {})?;

    let name_digest = sha256(&[
        b"allod/call/1",
        secret.trim().as_bytes(),
        b"\n",
        name.as_bytes(),
    ]);
    let line = format!("{} {}\n", head.method, head.uri.path());
    let body = head
        .extensions
        .get::<BufferedBody>()
        .map(BufferedBody::as_ref)
        .unwrap_or_default();
    let request = sha256(&[b"allod/request/1", &name_digest, line.as_bytes(), body]);

    Ok(IdempotentCall {
        key: actor.id,
        id: first_half(name_digest),
        request,
    })
}

/// The header's value, if it is given exactly once and has an allowed length.
fn parse_header(head: &Parts) -> Option<&str> {
    let value = head.headers.get_all(HEADER).iter().exactly_one().ok()?;
    let text = value.to_str().ok()?;

    // The draft writes it in quotation marks, and most programs don't.
    let unquoted = text
        .strip_prefix('"')
        .and_then(|rest| rest.strip_suffix('"'));
    let name = unquoted.unwrap_or(text);
    (1..=KEY_MAX_BYTES).contains(&name.len()).then_some(name)
}

fn first_half(digest: [u8; 32]) -> [u8; 16] {
    std::array::from_fn(|index| digest[index])
}
