//! Lets an answer leave only while the node holds its shard's lease.
//!
//! The check wraps a whole router and lists its exceptions, so it also covers what never reaches
//! the engine, such as the search index. A read is cut off when the lease lapses. Any other request
//! may have changed something, so its answer waits until the database is back, and says that the
//! outcome is unknown if another node has taken over.

use allod_api::{
    OpenPage, Operation, Route, RunDoctor, ShowOpenApi, ShowStableOpenApi, ShowStatus, Stop,
};
use allod_handlers::server::ApiError;
use allod_runtime::lease::{Lease, responses::run_under_lease};
use axum::{
    Router,
    extract::{Request, State},
    middleware::{self, Next},
    response::Response,
};

/// The routes that need no lease. They read no row without it.
const EXEMPT_ROUTES: [Route; 6] = [
    ShowStatus::ROUTE,
    Stop::ROUTE,
    OpenPage::ROUTE,
    RunDoctor::ROUTE,
    ShowOpenApi::ROUTE,
    ShowStableOpenApi::ROUTE,
];

/// Puts the check in front of all routes, if the store is in PostgreSQL.
pub fn with_lease_check(router: Router, lease: Lease) -> Router {
    if lease.is_on_shard() {
        router.layer(middleware::from_fn_with_state(lease, require_lease))
    } else {
        router
    }
}

/// The middleware that lets an answer leave only while the node holds its shard's lease, except on
/// exempt routes.
async fn require_lease(
    State(lease): State<Lease>,
    request: Request,
    next: Next,
) -> Result<Response, ApiError> {
    if EXEMPT_ROUTES
        .iter()
        .any(|open| open.path == request.uri().path())
    {
        return Ok(next.run(request).await);
    }
    let method = request.method().clone();
    Ok(run_under_lease(&lease, &method, next.run(request)).await?)
}
