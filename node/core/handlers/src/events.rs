//! The route `/v1/watch`, which streams the node's events as server-sent events.

use std::{convert::Infallible, sync::Arc};

use allod_api::{EventJson, Watch};
use allod_runtime::{
    event_buffer::Watcher,
    failure::NodeRefusal,
    limits::{WATCH_KEEP_ALIVE, WATCHERS_MAX},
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

use crate::server::{Api, IntoAnswer, Reply, Routes};

pub fn routes() -> Routes {
    routes!("watch", [watch])
}

/// Each watcher holds one of these permits.
struct WatcherLimit(Arc<Semaphore>);

impl Default for WatcherLimit {
    fn default() -> Self {
        Self(Arc::new(Semaphore::new(WATCHERS_MAX)))
    }
}

/// A response that streams events.
struct EventStream(Response);

impl IntoAnswer<EventJson> for EventStream {
    fn respond(self) -> Response {
        self.0
    }
}

/// Handles `GET /v1/watch`.
async fn watch(api: Api, headers: HeaderMap, _: Watch) -> Reply<EventStream> {
    let permit = Arc::clone(&api.state::<WatcherLimit>().0).try_acquire_owned();
    let permit = permit.map_err(|_| NodeRefusal::TooManyWatchers {
        most: WATCHERS_MAX as u64,
    })?;

    let last_id = headers.get("last-event-id").and_then(|id| id.to_str().ok());
    let watcher = Watcher::new(api.event_buffer(), last_id, api.stopping(), permit);
    let events = stream::unfold((api, watcher), |(api, mut watcher)| async move {
        let event = next_event(&api, &mut watcher).await?;
        Some((Ok::<_, Infallible>(event), (api, watcher)))
    });
    Ok(EventStream(Sse::new(events).into_response()))
}

/// Waits for the next event, or returns a keep-alive if none comes in time. `None` ends the stream.
async fn next_event(api: &Api, watcher: &mut Watcher) -> Option<Event> {
    let environment = api.system().environment();
    let next = watcher.next(|| api.now());
    let Some(next) = environment.timeout(WATCH_KEEP_ALIVE, next).await else {
        return Some(Event::DEFAULT_KEEP_ALIVE);
    };
    let next = next?;

    let data = EventJson::from(Arc::unwrap_or_clone(next.event));
    let json = serde_json::to_string(&data).expect("an event is plain data");
    Some(
        Event::default()
            .id(next.id)
            .event(data.event.as_str())
            .data(json),
    )
}
