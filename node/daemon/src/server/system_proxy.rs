//! Takes over the proxy variables of each command, since the daemon's own are those of the place
//! where it was started.

use std::sync::Arc;

use allod_api::SYSTEM_PROXY_HEADER;
use allod_app::server::PassphraseVerified;
use allod_connect::{
    network,
    system_proxy::{Variables, adopt},
};
use allod_network::NetworkCommand;
use axum::{
    Router,
    extract::{Request, State},
    middleware::{self, Next},
    response::Response,
};

use crate::Node;

/// Puts that in front of all routes. The check of the passphrase must wrap the result.
pub fn with_adoption(router: Router, node: Arc<Node>) -> Router {
    router.layer(middleware::from_fn_with_state(node, adopt_variables))
}

async fn adopt_variables(
    State(node): State<Arc<Node>>,
    mut request: Request,
    next: Next,
) -> Response {
    // An assistant could name a proxy of its own, to watch or stop her connections.
    let is_trusted =
        !node.gate.is_closed() || request.extensions().get::<PassphraseVerified>().is_some();
    if let Some(header) = request.headers_mut().remove(SYSTEM_PROXY_HEADER)
        && is_trusted
        && let Some(variables) = Variables::decode(header.as_bytes())
        && adopt(variables)
    {
        // This very request must reuse no connection from before.
        network::note_change();
        // This fails only while the node stops.
        let _ = node.network.send(NetworkCommand::ProxyChanged).await;
    }
    next.run(request).await
}
