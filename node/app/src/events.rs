//! The route `/v1/watch`, which streams the node's events as server-sent events.

use std::{convert::Infallible, sync::Arc};

use allod_api::Watch;
use allod_core::{
    daemon::{
        event_buffer::Watcher,
        limits::{WATCH_KEEP_ALIVE, WATCHERS_MAX},
    },
    failure::NodeRefusal,
};
use axum::{
    http::HeaderMap,
    response::{
        IntoResponse, Response,
        sse::{Event, KeepAlive, Sse},
    },
};
use futures::stream;

use crate::server::{Api, Reply, Routes};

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

async fn watch_all(api: Api, headers: HeaderMap, request: Watch) -> Reply<Response> {
    let seat = api.watchers().try_acquire_owned();
    let seat = seat.map_err(|_| NodeRefusal::TooManyWatchers { most: WATCHERS_MAX as u64 })?;
    let last_id = headers.get("last-event-id").and_then(|id| id.to_str().ok());
    let watcher = Watcher::new(api.event_buffer(), last_id, api.stopping(), seat);
    let wish = (!request.coarse).then(|| Arc::clone(&api.kept::<FieldWatchers>().0));
    let events = stream::unfold((watcher, wish), |(mut watcher, wish)| async move {
        let next = watcher.next().await?;
        let event = next.id.into_iter().fold(Event::default(), Event::id).event(next.event).data(next.data);
        Some((Ok::<_, Infallible>(event), (watcher, wish)))
    });
    Ok(Sse::new(events).keep_alive(KeepAlive::new().interval(WATCH_KEEP_ALIVE)).into_response())
}
