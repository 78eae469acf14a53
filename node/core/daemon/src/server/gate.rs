//! Requires the passphrase on each request to the control socket while an assistant is connected.
//!
//! Nothing is remembered between requests. The check wraps the whole router and lists its
//! exceptions, so a new route is protected by default.

use std::sync::{Arc, atomic::Ordering};

use allod_api::{
    ChangePassphrase, DeclineAsk, Lock, OpenPage, Operation, PASSPHRASE_FILE_HEADER,
    PASSPHRASE_HEADER, RevokeGrant, RevokePeer, Route, ShowStatus, Stop, Unlock,
};
use allod_handlers::server::{ApiError, PassphraseVerified};
use allod_protocol::model::refusal::Refusal;
use allod_runtime::failure::{Failure, NodeRefusal};
use axum::{
    Router,
    body::{Body, HttpBody},
    extract::{MatchedPath, Request, State},
    middleware::{self, Next},
    response::Response,
};
use data_encoding::BASE64;
use futures::StreamExt;
use zeroize::Zeroizing;

use crate::Node;

/// The routes that need no passphrase in a header.
const EXEMPT_ROUTES: [Route; 9] = [
    ShowStatus::ROUTE,
    Stop::ROUTE,
    Lock::ROUTE,
    DeclineAsk::ROUTE,
    RevokeGrant::ROUTE,
    RevokePeer::ROUTE,
    // These two check the passphrase, or the 24 words, in their body.
    Unlock::ROUTE,
    ChangePassphrase::ROUTE,
    // The link leads to the screen that asks for it. A person who starts Allod from a menu has no
    // terminal.
    OpenPage::ROUTE,
];

/// Marks a request from inside the daemon. The page asks for the passphrase itself, in its module
/// `auth`.
#[derive(Clone, Copy)]
pub struct InternalRequest;

/// Puts the check in front of all routes.
pub fn with_passphrase_check(router: Router, node: Arc<Node>) -> Router {
    router.layer(middleware::from_fn_with_state(node, require_passphrase))
}

/// The middleware that guards the control socket while an assistant is connected. It lets through
/// exempt routes, the page's own requests, and requests with the right passphrase in a header.
/// Other requests pass only while no assistant is connected.
async fn require_passphrase(
    State(node): State<Arc<Node>>,
    mut request: Request,
    next: Next,
) -> Result<Response, ApiError> {
    let route = request
        .extensions()
        .get::<MatchedPath>()
        .map_or("", MatchedPath::as_str);
    let method = request.method().as_str();
    if EXEMPT_ROUTES
        .iter()
        .any(|exempt| exempt.matches(method, route))
    {
        let has_passphrase = [Unlock::ROUTE.path, ChangePassphrase::ROUTE.path].contains(&route);
        // An assistant could read a passphrase file, so the node remembers that one was used.
        let from_file = has_passphrase && request.headers().contains_key(PASSPHRASE_FILE_HEADER);
        let response = next.run(request).await;
        if from_file && response.status().is_success() {
            node.gate
                .is_passphrase_from_file
                .store(true, Ordering::Relaxed);
        }
        return Ok(response);
    }

    if let Some(header) = request.headers_mut().remove(PASSPHRASE_HEADER) {
        let typed = BASE64
            .decode(header.as_bytes())
            .ok()
            .and_then(|bytes| String::from_utf8(bytes).ok());
        let typed = Zeroizing::new(typed.ok_or(NodeRefusal::WrongPassphrase {})?);
        node.run_to_completion(|node| async move { node.check_passphrase(typed).await })
            .await?;
        request.extensions_mut().insert(PassphraseVerified);
        return Ok(next.run(request).await);
    }

    if request.extensions().get::<InternalRequest>().is_some() {
        return Ok(next.run(request).await);
    }

    // A request or a stream that began before the first assistant was added ends at that moment.
    let response = tokio::select! {
        biased;
        () = node.gate.wait_until_closed() => return Err(refuse_unproved(&node).await.into()),
        response = next.run(request) => response,
    };
    // A body of known size is complete. Only a stream has to be cut off later.
    if response.body().size_hint().exact().is_some() {
        return Ok(response);
    }

    let closed = async move { node.gate.wait_until_closed().await };
    Ok(response.map(|body| Body::from_stream(body.into_data_stream().take_until(closed))))
}

/// The failure for a request that lacks the passphrase.
async fn refuse_unproved(node: &Node) -> Failure {
    // The command line prompts only if it sees an assistant's folder. Waking the task that keeps
    // the assistants' sockets recreates that folder if somebody deleted it.
    node.gate.agents.send_modify(|_| ());
    match node.engine.store_state().await {
        Some(store) if store.locked => Refusal::Locked {}.into(),
        _ => NodeRefusal::AgentGate {}.into(),
    }
}
