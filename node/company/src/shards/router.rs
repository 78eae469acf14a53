//! Takes each request to the shards that its operation names in its [`Routing`], for the control
//! API and the gateway.
//!
//! The handlers know only their own shard, except for those of the control API that take `Others`.
//! There, a request with the header `allod-shard` is passed to that shard, and its handler gets no
//! others. An answer that leaves a shard out names it in its member `missing`.
//!
//! Any gateway answers for any customer. It passes a call on with the caller's key, after it has
//! checked the scope. A call that another node has passed on is answered here or refused.

use std::sync::Arc;

use allod_api::{
    Route, Routing,
    SellingSubject::{NewOffer, Offer},
};
use allod_app::{
    server::{Api, FromShard, Routes, bad_parameter, internal_failure},
    shards::{CompanyWide, ShardClients},
};
use allod_client::{
    Client, PendingAnswer, Transport,
    shards::{MISSING_HEADER, MissingShards, SHARD_HEADER, format_shards},
};
use allod_core::{computer::COMPUTER, failure::Failure};
use axum::{
    Json,
    extract::{MatchedPath, Request, State},
    http::{HeaderValue, Method, header::CONTENT_LENGTH},
    middleware::{self, Next},
    response::{IntoResponse, Response},
};
use serde_json::{Map, Value};

pub use super::call::Port;
use super::{
    HasShards, Shards, balancing,
    call::{ALONE, Call, Outcome},
    feed, holder, listing, selling,
};
use crate::idempotency_key;

struct ShardRouter {
    api: Api,
    shards: Arc<Shards>,
    port: Port,
    routes: Vec<Route>,
}

/// Puts the choice of a shard in front of these routes. Without PostgreSQL it adds nothing.
pub fn around(mut routes: Routes, api: &Api, port: Port) -> Routes {
    if let Some(shards) = api.shards().cloned() {
        let declared = routes.entries.iter().map(|entry| entry.route).collect();
        let router = Arc::new(ShardRouter {
            api: api.clone(),
            shards,
            port,
            routes: declared,
        });
        routes.router = routes
            .router
            .route_layer(middleware::from_fn_with_state(router, dispatch));
    }
    routes
}

async fn dispatch(
    State(router): State<Arc<ShardRouter>>,
    path: MatchedPath,
    mut request: Request,
    handler: Next,
) -> Outcome {
    // The answers of the shards are read, so they need their bodies.
    let method = if request.method() == Method::HEAD {
        Method::GET
    } else {
        request.method().clone()
    };
    let route = router
        .routes
        .iter()
        .find(|route| route.matches(method.as_str(), path.as_str()));
    let port = router.port;
    let routing = route.map_or(Routing::Own, |route| route.routing);
    let missing = MissingShards::default();
    let other = router.named_shard(&mut request, &missing)?;

    if other.is_none()
        && matches!(
            (port, routing),
            (_, Routing::Node) | (Port::Control, Routing::Own)
        )
    {
        // The request is not kept, so that the handler can free a large body.
        return with_missing(handler.run(request).await, missing).await;
    }

    let (mut head, _) = request.into_parts();
    head.method = method;
    let api = router.api.clone();
    let shards = Arc::clone(&router.shards);
    let call = Call {
        api,
        shards,
        port,
        head,
        handler,
        is_part: false,
        missing,
    };

    let response = match other {
        Some(shard) => call.pass_to(shard).await?,
        None if port == Port::Gateway => at_gateway(&call, routing).await?,
        None => here(&call, routing).await,
    };
    with_missing(response, call.missing).await
}

impl ShardRouter {
    /// The other shard that a caller of the control API names. If it names none at all, the handler
    /// may ask the others.
    fn named_shard(
        &self,
        request: &mut Request,
        missing: &MissingShards,
    ) -> Result<Option<u8>, Failure> {
        if self.port == Port::Gateway || request.extensions().get::<FromShard>().is_some() {
            return Ok(None);
        }

        let Some(named) = request.headers().get(SHARD_HEADER) else {
            request.extensions_mut().insert(CompanyWide {
                missing: missing.clone(),
                clients,
            });
            return Ok(None);
        };

        let shard = named.to_str().ok().and_then(|text| text.parse().ok());
        let shard =
            shard.ok_or_else(|| bad_parameter(SHARD_HEADER, "is not the number of a shard"))?;
        Ok((shard != self.shards.own()).then_some(shard))
    }
}

async fn at_gateway(call: &Call, routing: Routing) -> Outcome {
    let own = call.shards.own();
    let is_passed_on = call.head.extensions.get::<FromShard>().is_some();
    // Any shard could make these changes, so all repetitions of one have to meet at the first.
    let is_for_any = matches!(
        routing,
        Routing::Emptiest | Routing::Own | Routing::Selling(NewOffer | Offer)
    );
    let is_for_first = is_for_any && idempotency_key::is_given(&call.head);
    match routing {
        _ if is_for_first && !is_passed_on && !call.shards.is_here(0) => {
            return Ok(call.at_writer(0).await);
        }
        Routing::Emptiest if is_for_first && own == 0 && !call.head.headers.contains_key(ALONE) => {
            return balancing::invite_once(call).await;
        }
        _ if is_passed_on => {}
        Routing::Customer | Routing::Pairing => {
            if let Some(id) = holder::id_in(call, routing).await {
                return holder::by_id(call, &id).await;
            }
        }
        Routing::Emptiest => return Ok(balancing::invite(call).await),
        Routing::People => return listing::people(call).await,
        Routing::Rights => return listing::rights(call).await,
        Routing::Feed => return feed::read(call).await,
        Routing::FeedDone => return feed::done(call).await,
        Routing::Own | Routing::Node | Routing::Selling(_) => {}
    }

    // The rest is the same on all shards, or the shard that gets it asks the others.
    Ok(
        if is_passed_on || is_for_first || call.shards.is_here(own) {
            call.under_lease(here(call, routing)).await
        } else {
            call.at_writer(call.shards.up().first().copied().unwrap_or(own))
                .await
        },
    )
}

/// This node's answer, for which it asks the other shards if it is about selling.
async fn here(call: &Call, routing: Routing) -> Response {
    match routing {
        Routing::Selling(subject)
            if !call.head.headers.contains_key(ALONE) && call.shards.members().len() != 1 =>
        {
            selling::answer(
                &Call {
                    is_part: true,
                    ..call.clone()
                },
                subject,
            )
            .await
            .into_response()
        }
        _ => call.handle().await,
    }
}

/// Names the shards that a successful response leaves out, in a header and in its JSON.
async fn with_missing(response: Response, missing: MissingShards) -> Outcome {
    let missing = missing.all();
    if missing.is_empty() || !response.status().is_success() {
        return Ok(response);
    }

    let (mut parts, body) = response.into_parts();
    let bytes = axum::body::to_bytes(body, usize::MAX)
        .await
        .unwrap_or_default();
    let mut answer: Map<String, Value> =
        serde_json::from_slice(&bytes).map_err(|_| internal_failure("shards"))?;
    parts.headers.remove(CONTENT_LENGTH);
    parts.headers.insert(
        MISSING_HEADER,
        HeaderValue::try_from(format_shards(&missing)).map_err(|_| internal_failure("shards"))?,
    );
    answer.insert("missing".to_owned(), missing.into());
    Ok((parts, Json(answer)).into_response())
}

/// The transport to the writer of a shard. It reaches only the routes that concern customers.
struct ToShard(Arc<Shards>, u8);

impl Transport for ToShard {
    fn send(&self, request: Request) -> PendingAnswer<'_, Response> {
        Box::pin(async move { Ok(self.0.control(self.1, request).await?) })
    }
}

fn clients(api: &Api) -> Result<ShardClients, Failure> {
    let Some(shards) = api.shards() else {
        return Ok(Vec::new());
    };

    let others = shards
        .numbers()?
        .into_iter()
        .filter(|shard| *shard != shards.own());
    Ok(others
        .map(|shard| {
            (
                shard,
                Client::with_transport(COMPUTER, ToShard(Arc::clone(shards), shard))
                    .with_login(api.login()),
            )
        })
        .collect())
}
