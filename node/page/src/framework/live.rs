//! Event stream that tells an open page to refresh. It carries no values.

use std::{convert::Infallible, sync::Arc, time::Duration};

use axum::{
    Extension,
    extract::State,
    http::HeaderMap,
    response::{
        IntoResponse, Response,
        sse::{Event, Sse},
    },
    routing::get,
};
use futures::{Stream, StreamExt, future::ready, stream};

use super::{Page, Routes, document::come_in_first, employee::Employee};

/// How often an open page looks at the other shards, whose events do not come here.
const SHARDS_EVERY: Duration = Duration::from_secs(4);
/// By default nginx closes a stream after 60 seconds of silence.
const KEEP_ALIVE_EVERY: Duration = Duration::from_secs(25);

pub fn routes() -> Routes {
    Routes::new().route("/live", get(live))
}

async fn live(
    State(page): State<Page>,
    employee: Option<Extension<Arc<Employee>>>,
    headers: HeaderMap,
) -> Response {
    // The port for employees checks the login itself, before each event.
    let is_employee = employee.is_some();
    if !is_employee && !page.host().is_known(&headers) {
        return come_in_first();
    }
    let Ok(events) = page.0.client.watch(None).await else {
        return axum::http::StatusCode::SERVICE_UNAVAILABLE.into_response();
    };

    let told = stream::unfold(events, |mut events| async move {
        events.next().await.ok()??;
        // One refresh covers all events that arrived together.
        events.clear_buffered();
        Some((news(), events))
    });
    let told = stream::select(
        told.map(Some).chain(stream::once(ready(None))),
        ticks(page.clone()).map(Some),
    );
    let told = stream::select(told, keep_alives(page.clone()).map(Some));
    let told = stream::select(told, locks(&page).map(Some));
    let told = told
        .take_while(|event| ready(event.is_some()))
        .filter_map(ready);
    let told = told.take_while(move |_| ready(is_employee || page.host().is_known(&headers)));
    // Without this header, nginx holds the events back until its buffer is full.
    ([("x-accel-buffering", "no")], Sse::new(told)).into_response()
}

/// Asks for a refresh each time that the node is locked, so that no screen goes on showing what it
/// holds.
fn locks(page: &Page) -> impl Stream<Item = Result<Event, Infallible>> + use<> {
    stream::unfold(page.0.locks.subscribe(), |mut locks| async move {
        locks.changed().await.ok()?;
        Some((news(), locks))
    })
}

/// Comments, which keep a proxy from closing a quiet stream.
fn keep_alives(page: Page) -> impl Stream<Item = Result<Event, Infallible>> {
    stream::unfold(page, |page| async move {
        page.client().environment().sleep(KEEP_ALIVE_EVERY).await;
        Some((Ok(Event::default().comment("")), page))
    })
}

/// Asks for a refresh now and then while the company has other shards. Without PostgreSQL it ends
/// at once.
fn ticks(page: Page) -> impl Stream<Item = Result<Event, Infallible>> {
    stream::unfold(page, |page| async move {
        while page.host().is_of_shard() {
            page.client().environment().sleep(SHARDS_EVERY).await;
            if page.host().several_shards().is_some() {
                return Some((news(), page));
            }
        }
        None
    })
}

fn news() -> Result<Event, Infallible> {
    Ok(Event::default().event("news").data("1"))
}
