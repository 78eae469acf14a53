//! The route `/v1/watch`, which streams the node's events as server-sent events.

use std::{convert::Infallible, sync::Arc};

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

use crate::api::{Api, Parameters, Routes, routes};

pub fn routes() -> Routes {
    routes!("watch", [watch_all])
}

/// Each watcher that wants an event for each field holds a clone of this.
#[derive(Default)]
struct FieldWatchers(Arc<()>);

/// Whether anybody wants an event for each field of a large import.
pub fn are_fields_watched(api: &Api) -> bool {
    Arc::strong_count(&api.kept::<FieldWatchers>().0) > 1
}

/// Events as they happen, from now on, or after the one whose id stands in `Last-Event-ID`.
#[utoipa::path(get, path = "/v1/watch",
    responses((status = 200, content_type = "text/event-stream", body = String,
            description = "`id:`, `event:` and `data:`. The data is a JSON object: `event`, `at`, and `peer`, \
                `grant`, `ask`, `id`, `selectors` and `path` where they say something. The event `missed` has a \
                `count` of those that are no longer kept, if that is known")),
    params(("Last-Event-ID" = Option<String>, Header, description = "The id of the last event that was seen"),
        ("coarse" = Option<bool>, Query,
            description = "A large import may send `missed` instead of an event for each field, and is then faster")))]
async fn watch_all(
    api: Api,
    parameters: Parameters,
    headers: HeaderMap,
) -> Result<Sse<impl Stream<Item = Result<Event, Infallible>>>, crate::api::ApiError> {
    let seat = api.watchers().try_acquire_owned();
    let seat = seat.map_err(|_| NodeRefusal::TooManyWatchers { most: WATCHERS_MAX as u64 })?;
    let last_id = headers.get("last-event-id").and_then(|id| id.to_str().ok());
    let watcher = Watcher::new(api.event_buffer(), last_id, api.stopping(), seat);
    let wish = (!parameters.flag("coarse")?).then(|| Arc::clone(&api.kept::<FieldWatchers>().0));
    let events = stream::unfold((watcher, wish), |(mut watcher, wish)| async move {
        let next = watcher.next().await?;
        let event = next.id.into_iter().fold(Event::default(), Event::id).event(next.event).data(next.data);
        Some((Ok(event), (watcher, wish)))
    });
    Ok(Sse::new(events).keep_alive(KeepAlive::new().interval(WATCH_KEEP_ALIVE)))
}
