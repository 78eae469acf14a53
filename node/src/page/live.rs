//! Event stream that tells an open page to refresh. It carries no values.

use std::convert::Infallible;

use axum::{
    Router,
    extract::State,
    http::HeaderMap,
    response::{
        IntoResponse, Response,
        sse::{Event, Sse},
    },
    routing::get,
};
use futures::{StreamExt, future::ready, stream};

use super::{Page, auth, document::come_in_first};

pub fn routes() -> Router<Page> {
    Router::new().route("/live", get(live))
}

async fn live(State(page): State<Page>, headers: HeaderMap) -> Response {
    if !auth::is_known(&page, &headers) {
        return come_in_first(&page);
    }
    let Ok(events) = page.0.client.watch(None).await else {
        return axum::http::StatusCode::SERVICE_UNAVAILABLE.into_response();
    };
    let told = stream::unfold(events, |mut events| async move {
        events.next().await.ok()??;
        // One refresh covers all events that arrived together.
        events.forget_ready();
        Some((Ok::<_, Infallible>(Event::default().event("news").data("1")), events))
    });
    Sse::new(told.take_while(move |_| ready(auth::is_known(&page, &headers)))).into_response()
}
