//! The route `/v1/limits`, which collects the limits that were reached from the engine, markets, mail and the index.

use std::time::Duration;

use allod_core::{daemon::doctor::Check, failure::Failure};
use allod_protocol::{
    model::{limit::Limit, refusal::Fact},
    step::command,
};
use axum::Json;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    api::{Api, Items, Reply, Routes, routes},
    features::{documents::keeping, records::search::is_index_over_budget},
    shards::Others,
};

/// How long a mail's file that found no room is reported.
const REFUSED_FILE_SHOWN_FOR: Duration = Duration::from_secs(7 * 86_400);

pub fn routes() -> Routes {
    routes!("node", [limits_reached])
}

/// A limit of this node that was reached lately.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct LimitJson {
    /// `peer-budget`, `peer-log`, `market-share`, `counter`, `sessions`, `market`, `mail` or `search`.
    pub limit: String,
    /// The peer that reached it, or the market that has it. Empty for the others.
    pub name: String,
}

impl LimitJson {
    /// The id of the message that explains it.
    pub fn message(&self) -> &'static str {
        match Limit::parse(&self.limit) {
            Some(Limit::PeerBudget) => "limit-peer-budget",
            Some(Limit::PeerLog) => "limit-peer-log",
            Some(Limit::MarketShare) => "limit-market-share",
            Some(Limit::Counter) => "limit-counter",
            Some(Limit::Sessions) => "limit-sessions",
            None if self.limit == "market" => "limit-market",
            None if self.limit == "mail" => "limit-mail",
            None => "limit-search",
        }
    }
}

async fn reached(api: &Api) -> Result<Vec<LimitJson>, Failure> {
    let one = |limit: &str, name: String| LimitJson { limit: limit.to_owned(), name };
    let (of_peers, _) = api.run(command::LimitsReached {}).await?;
    let mut all = Vec::from_iter(of_peers.into_iter().map(|it| one(it.limit.as_str(), it.peer.unwrap_or_default())));
    all.extend(api.node().limited_markets().await.into_iter().map(|market| one("market", market.to_string())));
    let now = api.node().clock().now().wall;
    let is_mail_refused = keeping::last_refused(api).is_some_and(|at| now.since(at) < REFUSED_FILE_SHOWN_FOR);
    all.extend(is_mail_refused.then(|| one("mail", String::new())));
    all.extend(is_index_over_budget(api).then(|| one("search", String::new())));
    Ok(all)
}

/// The limits that others have made this node, or another shard, reach since it started.
#[utoipa::path(get, path = "/v1/limits", responses((status = 200, body = Items<LimitJson>)))]
async fn limits_reached(api: Api, others: Others) -> Reply<Items<LimitJson>> {
    let mut all = Items::<LimitJson>::all(reached(&api).await?);
    for theirs in others.repeat::<Items<LimitJson>>().await.into_iter().flat_map(|(_, listed)| listed.items) {
        if all.items.iter().all(|ours| (&ours.limit, &ours.name) != (&theirs.limit, &theirs.name)) {
            all.items.push(theirs);
        }
    }
    Ok(Json(all))
}

/// One failed check for each limit that was reached.
pub async fn examine(api: &Api) -> Vec<Check> {
    let check = |one: LimitJson| Check {
        name: "limits",
        ok: false,
        id: one.message(),
        facts: vec![("name", Fact::Text(one.name))],
    };
    reached(api).await.unwrap_or_default().into_iter().map(check).collect()
}
