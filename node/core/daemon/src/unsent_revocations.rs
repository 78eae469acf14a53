//! Keeps a person's [`revocation_mark`] true, so that her node can say that a revocation waits
//! while it is locked.
//!
//! A revocation that a relay has stored arrives without her, and does not count. A company has no
//! mark, since the search would read all its customers after each change.

use allod_api::{ForgetPeer, Operation, RemovePath, RevokeGrant, RevokePeer, Route};
use allod_data_folder::{disk_reserve::DiskReserve, revocation_mark};
use allod_handlers::server::Api;
use allod_protocol::{operations::view::ListUndeliveredEnds, step::command::Delivery};
use allod_runtime::computer::blocking;
use axum::{
    Router,
    extract::{MatchedPath, Request, State},
    middleware::{self, Next},
    response::Response,
};
use tokio::{
    sync::Mutex,
    time::{Instant, sleep},
};

use crate::HasNode;

/// The operations whose answer waits for the mark, since she may switch off right after it.
const REVOKING: [Route; 4] = [
    RevokeGrant::ROUTE,
    RevokePeer::ROUTE,
    ForgetPeer::ROUTE,
    RemovePath::ROUTE,
];
/// After an update the task rests this many times as long as it took, so it slows no import.
const REST_FACTOR: u32 = 20;

/// Held during an update, so that an older finding never replaces a newer one.
#[derive(Default)]
struct UpdateLock(Mutex<()>);

/// Updates the mark after each commit that may have changed a delivery, until the node stops.
pub async fn follow_deliveries(api: Api) {
    if api.is_company() {
        return;
    }

    let mut deliveries = api.event_buffer().changes.subscribe_deliveries();
    let following = async {
        loop {
            let began = Instant::now();
            update_mark(&api).await;
            sleep(began.elapsed() * REST_FACTOR).await;
            // This can't fail, since the node owns the sender.
            let _ = deliveries.changed().await;
        }
    };
    api.until_stopped(following).await;
}

/// Updates the mark before the answer of each operation that revokes.
pub fn with_mark_update(router: Router, api: &Api) -> Router {
    if api.is_company() {
        return router;
    }
    router.layer(middleware::from_fn_with_state(
        api.clone(),
        update_after_revoking,
    ))
}

async fn update_after_revoking(State(api): State<Api>, request: Request, next: Next) -> Response {
    let method = request.method().as_str();
    let path = request
        .extensions()
        .get::<MatchedPath>()
        .map_or("", MatchedPath::as_str);
    let revokes = REVOKING.iter().any(|route| route.matches(method, path));

    let response = next.run(request).await;
    if revokes {
        update_mark(&api).await;
    }
    response
}

async fn update_mark(api: &Api) {
    let lock = api.state::<UpdateLock>();
    let _guard = lock.0.lock().await;
    // A locked node leaves the mark as it is.
    let Ok(undelivered) = api.node().engine.output(ListUndeliveredEnds).await else {
        return;
    };

    let now = api.now();
    let waits = undelivered
        .values()
        .any(|ends| ends.delivery == Delivery::Queued && now < ends.readable_until);
    let home = api.node().home.clone();
    if waits == revocation_mark::is_set(&home) {
        return;
    }

    let written = blocking(move || {
        let _inode = DiskReserve::for_home(&home).release_inode();
        Ok(if waits {
            revocation_mark::set(&home)
        } else {
            revocation_mark::clear(&home)
        })
    });
    if let Ok(Err(error)) = written.await {
        tracing::warn!(why = %error, "whether a revocation waits could not be written down");
    }
}
