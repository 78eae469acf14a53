//! The control API: HTTP/1.1 and JSON over the Unix socket of the home. The command line is one client of it, and has no other door.
//!
//! A handler reads a request strictly, turns it into one [`Command`], waits for the engine's answer and shows it; it decides nothing.
//! What each route takes and answers stands in the OpenAPI document that is made from the handlers themselves.

use std::{collections::BTreeSet, sync::Arc};

use allod_protocol::command::{Answer, Command};
use axum::{
    Router,
    extract::State,
    http::Uri,
    response::{IntoResponse, Response},
};
use tokio::sync::{Semaphore, watch::Receiver};
use utoipa::openapi::{InfoBuilder, OpenApiBuilder};
use utoipa_axum::{router::OpenApiRouter, routes};

use crate::{
    daemon::{
        Node,
        failure::{Failure, NodeRefusal},
        limits::{BACKUPS_MAX, WATCHERS_MAX},
    },
    index::Index,
    nouns::{self, events::routes::Ring, pairing::routes::Shown, records::search},
};

pub mod document;
pub mod errors;
pub mod input;
pub mod reply;
pub mod server;

/// What handlers share.
#[derive(Clone)]
pub struct Api(Arc<Shared>);

struct Shared {
    node: Arc<Node>,
    shown: Shown,
    watchers: Arc<Semaphore>,
    backups: Arc<Semaphore>,
    index: tokio::sync::Mutex<Option<Index>>,
    /// Apart from the index, so that a write does not wait while that is filled.
    stale: tokio::sync::Mutex<BTreeSet<String>>,
    document: String,
}

impl Api {
    pub(crate) fn new(node: Arc<Node>, document: String) -> Self {
        Self(Arc::new(Shared {
            node,
            shown: Shown::default(),
            watchers: Arc::new(Semaphore::new(WATCHERS_MAX)),
            backups: Arc::new(Semaphore::new(BACKUPS_MAX)),
            index: tokio::sync::Mutex::default(),
            stale: tokio::sync::Mutex::default(),
            document,
        }))
    }

    pub(crate) async fn ask(&self, command: Command) -> Result<Answer, Failure> {
        self.0.node.door().ask(command).await
    }

    pub(crate) fn node(&self) -> &Arc<Node> {
        &self.0.node
    }

    pub(crate) fn shown(&self) -> &Shown {
        &self.0.shown
    }

    pub(crate) fn watchers(&self) -> Arc<Semaphore> {
        Arc::clone(&self.0.watchers)
    }

    pub(crate) fn backups(&self) -> Arc<Semaphore> {
        Arc::clone(&self.0.backups)
    }

    /// What is found by its words; none while the node is locked.
    pub(crate) fn index(&self) -> &tokio::sync::Mutex<Option<Index>> {
        &self.0.index
    }

    /// A record was written or removed: the index looks at it again before it answers.
    pub(crate) async fn changed(&self, records: impl IntoIterator<Item = String>) {
        self.0.stale.lock().await.extend(records);
    }

    /// Takes the records that changed since the index read them.
    pub async fn take_stale(&self) -> BTreeSet<String> {
        std::mem::take(&mut *self.0.stale.lock().await)
    }

    pub(crate) fn ring(&self) -> Arc<Ring> {
        self.0.node.ring()
    }

    pub(crate) fn stopping(&self) -> Receiver<bool> {
        self.0.node.stopping()
    }
}

fn with_routes() -> OpenApiRouter<Api> {
    let info = InfoBuilder::new()
        .title("Allod's control API")
        .version(env!("CARGO_PKG_VERSION"))
        .description(Some("HTTP/1.1 over the Unix socket `control.sock` in the node's home. Times are RFC 3339, UTC."))
        .build();
    OpenApiRouter::with_openapi(OpenApiBuilder::new().info(info).build())
        .merge(nouns::routes())
        .routes(routes!(this_document))
}

/// The OpenAPI document of all routes.
#[must_use]
pub fn openapi() -> serde_json::Value {
    document::completed(&with_routes().into_openapi())
}

/// All routes, for this node.
pub fn router(node: Arc<Node>) -> Router {
    let (router, openapi) = with_routes().split_for_parts();
    let document = document::completed(&openapi).to_string();
    let api = Api::new(node, document);
    tokio::spawn(search::prepare(api.clone()));
    router.fallback(no_route).method_not_allowed_fallback(no_method).with_state(api)
}

/// This document.
#[utoipa::path(get, path = "/v1/openapi.json", tag = "node", operation_id = "document", responses((status = 200, body = Object)))]
async fn this_document(State(api): State<Api>) -> Response {
    ([("content-type", "application/json")], api.0.document.clone()).into_response()
}

async fn no_route(uri: Uri) -> Failure {
    NodeRefusal::NoRoute { path: shown(&uri) }.into()
}

async fn no_method(uri: Uri) -> Failure {
    NodeRefusal::NoMethod { path: shown(&uri) }.into()
}

fn shown(uri: &Uri) -> String {
    uri.path().chars().take(128).collect()
}

#[cfg(test)]
mod tests;

#[cfg(test)]
mod contract {
    use super::*;

    #[test]
    fn the_document_names_every_route_of_the_contract() {
        let document = openapi();
        let paths = document["paths"].as_object().unwrap();
        let mut routes: Vec<String> = paths
            .iter()
            .flat_map(|(path, methods)| {
                methods.as_object().unwrap().keys().map(move |method| format!("{method} {path}"))
            })
            .collect();
        routes.sort();
        let mut expected = [
            "get /v1/status",
            "post /v1/stop",
            "post /v1/lock",
            "post /v1/unlock",
            "post /v1/passphrase",
            "post /v1/open",
            "get /v1/search",
            "get /v1/kinds",
            "get /v1/kinds/{kind}",
            "get /v1/doctor",
            "get /v1/openapi.json",
            "get /v1/watch",
            "post /v1/set",
            "get /v1/fields",
            "get /v1/records",
            "get /v1/history",
            "post /v1/remove",
            "post /v1/import",
            "get /v1/imports",
            "post /v1/imports/{id}/undo",
            "get /v1/export",
            "get /v1/backup",
            "post /v1/reachable",
            "post /v1/invitations",
            "get /v1/invitations",
            "delete /v1/invitations",
            "post /v1/accept",
            "get /v1/pairings/{id}",
            "post /v1/pairings/{id}/confirm",
            "get /v1/peers",
            "get /v1/peers/{name}",
            "post /v1/peers/{name}/rename",
            "post /v1/sync",
            "post /v1/peers/{name}/forget",
            "post /v1/peers/{name}/resume",
            "post /v1/peers/{name}/accept-backup",
            "post /v1/peers/{name}/revoke",
            "post /v1/asks",
            "get /v1/asks",
            "get /v1/asks/{id}",
            "post /v1/asks/{id}/answer",
            "post /v1/asks/{id}/decline",
            "post /v1/asks/{id}/withdraw",
            "post /v1/grants",
            "get /v1/grants",
            "post /v1/preview",
            "get /v1/grants/{id}",
            "post /v1/grants/{id}/revoke",
            "get /v1/used",
            "get /v1/access",
            "get /v1/log",
            "get /v1/latest",
            "get /v1/changes",
            "get /v1/verify",
        ];
        expected.sort_unstable();
        assert_eq!(routes, expected);
    }

    #[test]
    fn every_operation_has_a_name_of_its_own_and_every_response_a_description() {
        let document = openapi();
        let methods = document["paths"].as_object().unwrap().values().flat_map(|item| item.as_object().unwrap());
        let mut names = std::collections::BTreeSet::new();
        for (_, operation) in methods {
            let name = operation["operationId"].as_str().unwrap();
            assert!(names.insert(name), "{name} stands twice");
            for (status, response) in operation["responses"].as_object().unwrap() {
                assert!(response["description"].is_string(), "{name}, {status}");
            }
        }
    }

    #[test]
    fn every_schema_that_the_document_names_is_in_it() {
        let text = openapi().to_string();
        let document: serde_json::Value = serde_json::from_str(&text).unwrap();
        let schemas = document["components"]["schemas"].as_object().unwrap();
        for reference in text.split("#/components/schemas/").skip(1) {
            let name = reference.split('"').next().unwrap();
            assert!(schemas.contains_key(name), "{name}");
        }
    }
}
