//! Gives the whole node to the handlers that only computers run.

use std::sync::Arc;

use allod_handlers::server::Api;

use crate::node::Node;

/// What a daemon's [`Api`] holds beyond a phone's.
pub trait HasNode {
    /// The running node.
    fn node(&self) -> &Arc<Node>;
}

impl HasNode for Api {
    fn node(&self) -> &Arc<Node> {
        self.extension()
            .expect("a daemon's API is made with its node")
    }
}
