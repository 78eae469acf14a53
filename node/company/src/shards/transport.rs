//! Lets a client of the control API call the writer of another shard.

use std::sync::Arc;

use allod_client::{PendingAnswer, Transport};
use allod_messages::failure::error_json;
use axum::{extract::Request, response::Response};

use super::Shards;

/// The transport to the writer of a shard. It reaches only the routes that concern customers.
pub(super) struct ShardTransport {
    pub(super) shards: Arc<Shards>,
    pub(super) shard: u8,
}

impl Transport for ShardTransport {
    fn send(&self, request: Request) -> PendingAnswer<'_, Response> {
        Box::pin(async move {
            let response = self.shards.send_control(self.shard, request).await;
            response.map_err(|failure| error_json(&failure).into())
        })
    }
}
