//! Event stream that tells an open page to refresh. It carries no values.

use std::{convert::Infallible, sync::Arc, time::Duration};

use axum::{
    Extension,
    extract::State,
    http::{HeaderMap, StatusCode},
    response::{
        IntoResponse, Response,
        sse::{Event, Sse},
    },
    routing::get,
};
use futures::{Stream, StreamExt, future::ready, stream};

use super::{Page, Routes, document::no_session_screen, employee::Employee};

/// An employee's login is checked at each of these, so a removed one's screen soon goes blank. By
/// default nginx closes a stream after 60 seconds of silence.
const KEEP_ALIVE_INTERVAL: Duration = Duration::from_secs(5);

/// The route of the event stream.
pub fn routes() -> Routes {
    Routes::new().route("/live", get(event_stream))
}

/// Streams server-sent events until the node's own events end, or the session needs the passphrase.
async fn event_stream(
    State(page): State<Page>,
    employee: Option<Extension<Arc<Employee>>>,
    headers: HeaderMap,
) -> Response {
    // The port for employees checks the login itself, before each event.
    let is_employee = employee.is_some();
    if !is_employee && !page.host().has_unlocked_session(&headers) {
        return no_session_screen();
    }
    let Ok(node_events) = page.0.client.watch(None).await else {
        return StatusCode::SERVICE_UNAVAILABLE.into_response();
    };

    let changes = stream::unfold(node_events, |mut node_events| async move {
        node_events.next().await.ok()??;
        // One refresh covers all events that arrived together.
        node_events.take_buffered().ok()?;
        Some((refresh_event(), node_events))
    });

    // `None` marks the end of the node's events, which ends the merged stream too.
    let changes = changes.map(Some).chain(stream::once(ready(None)));
    let merged = stream::select(changes, keep_alives(page.clone()).map(Some));
    let merged = stream::select(merged, refreshes_of_page(&page).map(Some));
    let events = merged
        .take_while(|event| ready(event.is_some()))
        .filter_map(ready)
        .take_while(move |_| ready(is_employee || page.host().has_unlocked_session(&headers)))
        .map(Ok::<_, Infallible>);

    // Without this header, nginx holds the events back until its buffer is full.
    ([("x-accel-buffering", "no")], Sse::new(events)).into_response()
}

/// Asks for a refresh after each form, and each time that the node is locked, so that no screen goes
/// on showing personal data.
fn refreshes_of_page(page: &Page) -> impl Stream<Item = Event> + use<> {
    stream::unfold(page.0.refresh_signal.subscribe(), |mut signal| async move {
        signal.changed().await.ok()?;
        Some((refresh_event(), signal))
    })
}

/// Sends empty comments, which keep a proxy from closing a quiet stream.
fn keep_alives(page: Page) -> impl Stream<Item = Event> {
    stream::unfold(page, |page| async move {
        page.environment().sleep(KEEP_ALIVE_INTERVAL).await;
        Some((Event::default().comment(""), page))
    })
}

/// The event on which the script reloads its screen.
fn refresh_event() -> Event {
    Event::default().event("news").data("1")
}
