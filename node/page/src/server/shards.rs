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
    shards::{OnShard, SHARD_PREFIX, address_on_shard, is_single_shard_screen},
};

/// The shards of a company. The page outlives its node, so this must not keep a shard alive.
pub trait Shards: Send + Sync {
    /// The number of this node's shard and of all shards, or `None` once the node is gone.
    fn numbers(&self) -> Option<(u8, Vec<u8>)>;
}

/// Serves these screens below each shard's prefix too.
pub(super) fn with_shard_prefixes(screens: Router, page: Page) -> Router {
    Router::new()
        .fallback_service(screens)
        .layer(middleware::from_fn_with_state(page, handle_shard_prefix))
}

/// Removes a shard's prefix from a request before it is routed, and adds it to a redirect.
async fn handle_shard_prefix(
    State(page): State<Page>,
    mut request: Request,
    next: Next,
) -> Response {
    let Some((shard, uri)) = split_shard_prefix(request.uri()) else {
        return next.run(request).await;
    };
    let shards = page.server().shards.get();
    if shards.and_then(|shards| shards.numbers()).is_none() {
        return next.run(request).await;
    }

    *request.uri_mut() = uri;
    request.extensions_mut().insert(OnShard(shard));
    let mut response = next.run(request).await;

    if let Some(location) = response.headers().get(LOCATION)
        && let Ok(location) = location.to_str()
        && let Ok(prefixed) = address_on_shard(Some(shard), location).parse()
    {
        response.headers_mut().insert(LOCATION, prefixed);
    }
    response
}

/// Splits `/shard/N/…` into the shard and the rest, if the rest is a screen of one shard.
fn split_shard_prefix(uri: &Uri) -> Option<(u8, Uri)> {
    let rest = uri.path_and_query()?.as_str().strip_prefix(SHARD_PREFIX)?;
    let (shard, address) = rest.split_at(rest.find('/')?);
    if !is_single_shard_screen(address) {
        return None;
    }
    Some((shard.parse().ok()?, address.parse().ok()?))
}
