//! Serves the screens of one shard below `/shard/N`.

use axum::{
    Router,
    extract::{Request, State},
    http::{Uri, header::LOCATION},
    middleware::{self, Next},
    response::Response,
};

use crate::framework::{
    Page,
    shards::{OnShard, PREFIX, is_of_a_shard, on_shard},
};

/// The shards of a company. The page outlives its node, so this must not keep a shard alive.
pub trait Shards: Send + Sync {
    /// The number of this node's shard and of all shards, or `None` once the node is gone.
    fn numbers(&self) -> Option<(u8, Vec<u8>)>;
}

/// Serves these screens below each shard's prefix too.
pub(super) fn around(screens: Router, page: Page) -> Router {
    Router::new()
        .fallback_service(screens)
        .layer(middleware::from_fn_with_state(page, unprefixed))
}

async fn unprefixed(State(page): State<Page>, mut request: Request, next: Next) -> Response {
    let named = request.uri().path_and_query().and_then(|address| {
        let rest = address.as_str().strip_prefix(PREFIX)?;
        let (shard, address) = rest.split_at(rest.find('/')?);
        let shard = shard.parse::<u8>().ok()?;
        let uri = address.parse::<Uri>().ok()?;
        is_of_a_shard(address).then_some((shard, uri))
    });
    let numbers = || page.server().shards.get()?.numbers();
    let (shard, address) = match named {
        Some(named) if numbers().is_some() => named,
        _ => return next.run(request).await,
    };
    *request.uri_mut() = address;
    request.extensions_mut().insert(OnShard(shard));
    let mut response = next.run(request).await;
    let onward = response
        .headers()
        .get(LOCATION)
        .and_then(|address| address.to_str().ok());
    if let Some(Ok(onward)) = onward.map(|address| on_shard(Some(shard), address).parse()) {
        response.headers_mut().insert(LOCATION, onward);
    }
    response
}
