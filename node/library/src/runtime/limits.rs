//! The route `/v1/limits`, which collects the limits that were reached from the engine, relays,
//! mail and the index.

use allod_api::{Items, LimitJson, LimitKind, ListLimits};
use allod_daemon::HasNode;
use allod_handlers::{
    index,
    server::{Api, Reply, Routes},
};
use allod_protocol::step::command;
use allod_runtime::{doctor::Check, failure::Failure};
use allod_search::Index;

/// The route that lists the limits that were reached.
pub fn routes() -> Routes {
    routes!("node", [limits_reached])
}

/// The limits that this node has reached.
async fn collect_reached_limits(api: &Api) -> Result<Vec<LimitJson>, Failure> {
    let mut limits = Vec::new();
    let mut add = |limit: LimitKind, name: String| {
        limits.push(LimitJson {
            limit: limit.into(),
            name,
        });
    };

    for reached in api.output(command::LimitsReached {}).await? {
        add(reached.limit.into(), reached.peer.unwrap_or_default());
    }
    for relay in api.node().limited_relays().await {
        add(LimitKind::Relay, relay.to_string());
    }

    for reached in api.hooks(|logic| logic.reached_limit) {
        if let Some(limit) = reached(api) {
            add(limit, String::new());
        }
    }
    if index::peek(api, Index::is_over_budget) == Some(true) {
        add(LimitKind::Search, String::new());
    }
    Ok(limits)
}

async fn limits_reached(api: Api, _: ListLimits) -> Reply<Items<LimitJson>> {
    Ok(Items::single_page(collect_reached_limits(&api).await?))
}

/// One failed check for each limit that was reached.
pub async fn check_limits(api: &Api) -> Vec<Check> {
    let limits = collect_reached_limits(api).await.unwrap_or_default();
    limits
        .into_iter()
        .map(|limit| Check::problem("limits", limit.message_id()).with_text("name", limit.name))
        .collect()
}
