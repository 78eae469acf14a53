//! Reads the header `Idempotency-Key` of a program's call, for the gateway and for the router of
//! shards.

use allod_api::{GatewayDone, Operation};
use allod_app::server::{bad_parameter, input::BufferedBody};
use allod_core::failure::Failure;
use allod_crypto::sha256;
use allod_protocol::{
    model::{audit::Actor, refusal::Refusal},
    sharing::idempotency::IdempotentCall,
};
use axum::http::{header::AUTHORIZATION, request::Parts};
use itertools::Itertools;

pub const HEADER: &str = "Idempotency-Key";
pub const KEY_MAX_BYTES: usize = 255;

/// Whether the header means anything to this call. A read is always made anew. Confirming the feed
/// twice does no harm, and must never wait for room, since people wait for it.
pub fn counts_for(method: &str, path: &str) -> bool {
    !matches!(method, "GET" | "HEAD") && path != GatewayDone::ROUTE.path
}

/// Whether a call has the header, and it counts.
pub fn is_given(head: &Parts) -> bool {
    head.headers.contains_key(HEADER) && counts_for(head.method.as_str(), head.uri.path())
}

/// The digests by which the store knows a call. The API key's secret goes into both, and is stored
/// nowhere, so the store can't be used to guess a request.
pub fn claim(head: &Parts) -> Result<IdempotentCall, Failure> {
    let given = head
        .headers
        .get_all(HEADER)
        .iter()
        .exactly_one()
        .ok()
        .and_then(|value| value.to_str().ok());

    // The draft writes it in quotation marks, and most programs don't.
    let name = given.map(|text| {
        text.strip_prefix('"')
            .and_then(|rest| rest.strip_suffix('"'))
            .unwrap_or(text)
    });
    let name = name.filter(|name| (1..=KEY_MAX_BYTES).contains(&name.len()));
    let name = name.ok_or_else(|| {
        bad_parameter(HEADER, "must be given once, with 1 to 255 ASCII characters")
    })?;
    let secret = head
        .headers
        .get(AUTHORIZATION)
        .and_then(|value| value.to_str().ok()?.split_once(' '));
    let (actor, (_, secret)) = head
        .extensions
        .get::<Actor>()
        .zip(secret)
        .ok_or(Refusal::Unauthorized {})?;

    let named = sha256(&[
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
    let request = sha256(&[b"allod/request/1", &named, line.as_bytes(), body]);
    Ok(IdempotentCall {
        key: actor.id,
        id: first_half(named),
        request,
    })
}

/// The claim under which the first shard notes which shard got a call. It fits any request of that
/// name.
pub fn of_shard(claim: IdempotentCall) -> IdempotentCall {
    IdempotentCall {
        id: first_half(sha256(&[b"allod/call-shard/1", &claim.id])),
        request: [0; 32],
        ..claim
    }
}

fn first_half(digest: [u8; 32]) -> [u8; 16] {
    std::array::from_fn(|place| digest[place])
}
