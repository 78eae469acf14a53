//! Offers a running node to the portable handlers, as their [`System`].

use std::sync::Arc;

use allod_handlers::server::{Api, Host, Logic};
use allod_protocol::{
    model::time::Now,
    peer::platform::Platform,
    step::command::{Answer, AnyCommand, AnyOutput},
};
use allod_runtime::{
    failure::Failure,
    system::{BoxFuture, Environment, System},
};
use axum::http::Extensions;

use crate::node::Node;

/// Makes the state that a node's handlers share. `extensions` holds what the crates above this one
/// add to it.
#[must_use]
pub fn build_api(
    node: Arc<Node>,
    environment: &'static dyn Environment,
    modules: Vec<&'static Logic>,
    mut extensions: Extensions,
) -> Api {
    extensions.insert(Arc::clone(&node));
    Api::new(Host {
        platform: Platform::Computer,
        kind: node.settings.kind,
        about: allod_data_folder::backup::backup_metadata(&node.settings),
        name: node.settings.name.clone(),
        home: node.home.clone(),
        shard: node.shard.as_ref().map(|shard| shard.number()),
        event_buffer: Arc::clone(&node.event_buffer),
        relays: node.relays.clone(),
        stopping: node.stopping(),
        modules,
        extensions,
        system: Arc::new(NodeSystem { node, environment }),
    })
}

struct NodeSystem {
    node: Arc<Node>,
    environment: &'static dyn Environment,
}

impl System for NodeSystem {
    fn run_erased(&self, command: AnyCommand) -> BoxFuture<'_, Result<Answer<AnyOutput>, Failure>> {
        Box::pin(self.node.engine.run_erased(command))
    }

    fn now(&self) -> Now {
        self.node.clock.now()
    }

    fn environment(&self) -> &'static dyn Environment {
        self.environment
    }
}
