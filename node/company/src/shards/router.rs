//! Takes each request to the shards that its operation names in its [`Routing`], for the control
//! API and the gateway.
//!
//! The handlers know only their own shard, except for those of the control API that take
//! `OtherShards`. There, a request with the header `allod-shard` is forwarded to that shard, and
//! its handler gets no others. An answer that leaves a shard out names it in its member `missing`.
//!
//! Any gateway answers for any customer. It forwards a call with the caller's key, after it has
//! checked the scope. A call that another node has forwarded is answered here or refused.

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
    Client,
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
    call::{ALONE_HEADER, ShardCall, ShardResult},
    feed, listing, lookup, parcels, selling,
    transport::ShardTransport,
};
use crate::idempotency_key;

/// The state of the layer that chooses shards, for one port.
struct ShardRouter {
    api: Api,
    shards: Arc<Shards>,
    port: Port,
    routes: Vec<Route>,
}

/// Puts the choice of a shard in front of these routes. Without PostgreSQL it adds nothing.
pub fn add_shard_routing(mut routes: Routes, api: &Api, port: Port) -> Routes {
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

/// Answers a request from the shards that its route or its caller names.
async fn dispatch(
    State(router): State<Arc<ShardRouter>>,
    path: MatchedPath,
    mut request: Request,
    handler: Next,
) -> ShardResult {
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
    let named_shard = router.named_shard(&mut request, &missing)?;

    let is_always_local = matches!(
        (port, routing),
        (_, Routing::Node) | (Port::Control, Routing::Own)
    );
    if named_shard.is_none() && is_always_local {
        // The request is not buffered, so that the handler can free a large body.
        return add_missing_shards(handler.run(request).await, missing).await;
    }

    let (mut head, _) = request.into_parts();
    head.method = method;
    let api = router.api.clone();
    let shards = Arc::clone(&router.shards);
    let call = ShardCall {
        api,
        shards,
        port,
        head,
        handler,
        is_part: false,
        missing,
    };

    let is_forwarded = call.head.extensions.get::<FromShard>().is_some();
    let response = match named_shard {
        Some(shard) => call.forward_to(shard).await?,
        None if matches!(routing, Routing::Parcel) && !is_forwarded => {
            parcels::answer(&call).await?
        }
        None if port == Port::Gateway => route_gateway_call(&call, routing).await?,
        None => answer_locally(&call, routing).await,
    };
    add_missing_shards(response, call.missing).await
}

impl ShardRouter {
    /// The other shard that a caller of the control API names. If it names none at all, the request
    /// is marked so that its handler may ask the other shards.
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
                clients: other_shard_clients,
            });
            return Ok(None);
        };

        let shard = named
            .to_str()
            .ok()
            .and_then(|text| text.parse().ok())
            .ok_or_else(|| bad_parameter(SHARD_HEADER, "is not the number of a shard"))?;
        Ok((shard != self.shards.own_shard()).then_some(shard))
    }
}

/// Answers a program's call from the shards that its routing names.
async fn route_gateway_call(call: &ShardCall, routing: Routing) -> ShardResult {
    let own = call.shards.own_shard();
    let is_forwarded = call.head.extensions.get::<FromShard>().is_some();

    // Any shard could make these changes, so all repetitions of one have to meet at the first.
    let suits_any_shard = matches!(
        routing,
        Routing::Emptiest | Routing::Own | Routing::Selling(NewOffer | Offer)
    );
    let needs_first_shard = suits_any_shard && idempotency_key::is_given(&call.head);
    if needs_first_shard {
        if !is_forwarded && !call.shards.is_served_here(0) {
            return Ok(call.send_to_writer(0).await);
        }
        if matches!(routing, Routing::Emptiest) && own == 0 && !asks_one_shard(call) {
            return balancing::invite_once(call).await;
        }
    }

    if !is_forwarded {
        match routing {
            Routing::Customer | Routing::Pairing => {
                if let Some(id) = lookup::parse_path_id(call, routing).await {
                    return lookup::answer_by_id(call, &id).await;
                }
            }
            Routing::Emptiest => return Ok(balancing::invite(call).await),
            Routing::People => return listing::list_people(call).await,
            Routing::Rights => return listing::list_rights(call).await,
            Routing::Feed => return feed::read_merged(call).await,
            Routing::FeedDone => return feed::confirm_merged(call).await,
            Routing::Own | Routing::Node | Routing::Parcel | Routing::Selling(_) => {}
        }
    }

    // The rest is the same on all shards, or the shard that gets it asks the others.
    if is_forwarded || needs_first_shard || call.shards.is_served_here(own) {
        Ok(call.answer_under_lease(answer_locally(call, routing)).await)
    } else {
        let shard = call.shards.reachable().first().copied().unwrap_or(own);
        Ok(call.send_to_writer(shard).await)
    }
}

/// Whether another node wants only this shard's part of the answer.
fn asks_one_shard(call: &ShardCall) -> bool {
    call.head.headers.contains_key(ALONE_HEADER)
}

/// This node's answer, for which it asks the other shards if it is about selling.
async fn answer_locally(call: &ShardCall, routing: Routing) -> Response {
    if let Routing::Selling(subject) = routing
        && !asks_one_shard(call)
        && call.shards.members().len() != 1
    {
        let part = ShardCall {
            is_part: true,
            ..call.clone()
        };
        return selling::answer(&part, subject).await.into_response();
    }
    call.handle_locally().await
}

/// Names the shards that a successful response leaves out, in a header and in its JSON.
async fn add_missing_shards(response: Response, missing: MissingShards) -> ShardResult {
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

    let header =
        HeaderValue::try_from(format_shards(&missing)).map_err(|_| internal_failure("shards"))?;
    parts.headers.remove(CONTENT_LENGTH);
    parts.headers.insert(MISSING_HEADER, header);
    answer.insert("missing".to_owned(), missing.into());
    Ok((parts, Json(answer)).into_response())
}

/// A client for each other shard, which calls with the login of this request.
pub(crate) fn other_shard_clients(api: &Api) -> Result<ShardClients, Failure> {
    let Some(shards) = api.shards() else {
        return Ok(Vec::new());
    };

    let mut clients = Vec::new();
    for shard in shards.numbers()? {
        if shard != shards.own_shard() {
            let transport = ShardTransport {
                shards: Arc::clone(shards),
                shard,
            };
            let client = Client::with_transport(COMPUTER, transport).with_login(api.login());
            clients.push((shard, client));
        }
    }
    Ok(clients)
}
