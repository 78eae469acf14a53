//! The route `/v1/watch`, which streams the node's events as server-sent events.

use std::{convert::Infallible, sync::Arc};

use allod_api::Watch;
use allod_core::{
    event_buffer::Watcher,
    failure::NodeRefusal,
    limits::{WATCH_KEEP_ALIVE, WATCHERS_MAX},
    system::Environment,
};
use axum::{
    http::HeaderMap,
    response::{
        IntoResponse, Response,
        sse::{Event, Sse},
    },
};
use futures::stream;
use tokio::sync::Semaphore;

use crate::server::{Api, Reply, Routes};

pub fn routes() -> Routes {
    routes!("watch", [watch_all])
}

/// Each watcher holds one of these permits.
struct WatcherLimit(Arc<Semaphore>);

impl Default for WatcherLimit {
    fn default() -> Self {
        Self(Arc::new(Semaphore::new(WATCHERS_MAX)))
    }
}

/// Each watcher that wants an event for each field holds a clone of this.
#[derive(Default)]
struct FieldWatchers(Arc<()>);

/// Whether anybody wants an event for each field of a large import.
pub fn are_fields_watched(api: &Api) -> bool {
    Arc::strong_count(&api.state::<FieldWatchers>().0) > 1
}

/// Handles `GET /v1/watch`.
async fn watch_all(api: Api, headers: HeaderMap, request: Watch) -> Reply<Response> {
    let permit = Arc::clone(&api.state::<WatcherLimit>().0).try_acquire_owned();
    let permit = permit.map_err(|_| NodeRefusal::TooManyWatchers {
        most: WATCHERS_MAX as u64,
    })?;

    let last_id = headers.get("last-event-id").and_then(|id| id.to_str().ok());
    let watcher = Watcher::new(api.event_buffer(), last_id, api.stopping(), permit);
    let field_watcher = (!request.coarse).then(|| Arc::clone(&api.state::<FieldWatchers>().0));

    // The stream owns `field_watcher`, so that it counts for as long as the stream lives.
    let environment = api.system().environment();
    let events = stream::unfold(
        (watcher, field_watcher),
        move |(mut watcher, field_watcher)| async move {
            let event = next_event(environment, &mut watcher).await?;
            Some((Ok::<_, Infallible>(event), (watcher, field_watcher)))
        },
    );
    Ok(Sse::new(events).into_response())
}

/// Waits for the next event, or returns a keep-alive if none comes in time. `None` ends the stream.
async fn next_event(environment: &'static dyn Environment, watcher: &mut Watcher) -> Option<Event> {
    let Some(next) = environment.timeout(WATCH_KEEP_ALIVE, watcher.next()).await else {
        return Some(Event::DEFAULT_KEEP_ALIVE);
    };
    let next = next?;

    let mut event = Event::default();
    if let Some(id) = next.id {
        event = event.id(id);
    }
    Some(event.event(next.event).data(next.data))
}
