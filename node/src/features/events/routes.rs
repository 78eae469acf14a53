//! The route `/v1/watch`, which streams the node's events as server-sent events.

use std::convert::Infallible;

use allod_core::{
    daemon::{
        event_buffer::Watcher,
        limits::{WATCH_KEEP_ALIVE, WATCHERS_MAX},
    },
    failure::NodeRefusal,
};
use axum::{
    http::HeaderMap,
    response::sse::{Event, KeepAlive, Sse},
};
use futures::{Stream, stream};

use crate::api::{Api, Routes, routes};

pub fn routes() -> Routes {
    routes!("watch", [watch_all])
}

/// Events as they happen, from now on, or after the one whose id stands in `Last-Event-ID`.
#[utoipa::path(get, path = "/v1/watch",
    responses((status = 200, content_type = "text/event-stream", body = String,
            description = "`id:`, `event:` and `data:`. The data is a JSON object: `event`, `at`, and `peer`, \
                `grant`, `ask`, `id`, `selectors` and `path` where they say something. The event `missed` has a \
                `count` of those that are no longer kept")),
    params(("Last-Event-ID" = Option<String>, Header, description = "The id of the last event that was seen")))]
async fn watch_all(
    api: Api,
    headers: HeaderMap,
) -> Result<Sse<impl Stream<Item = Result<Event, Infallible>>>, crate::api::ApiError> {
    let seat = api.watchers().try_acquire_owned();
    let seat = seat.map_err(|_| NodeRefusal::TooManyWatchers { most: WATCHERS_MAX as u64 })?;
    let last_id = headers.get("last-event-id").and_then(|id| id.to_str().ok());
    let watcher = Watcher::new(api.event_buffer(), last_id, api.stopping(), seat);
    let events = stream::unfold(watcher, |mut watcher| async move {
        let next = watcher.next().await?;
        let event = next.id.into_iter().fold(Event::default(), Event::id).event(next.event).data(next.data);
        Some((Ok(event), watcher))
    });
    Ok(Sse::new(events).keep_alive(KeepAlive::new().interval(WATCH_KEEP_ALIVE)))
}
