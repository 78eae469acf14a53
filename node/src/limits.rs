//! The route `/v1/limits`, which collects the limits that were reached from the engine, markets,
//! mail and the index.

use std::time::Duration;

use allod_api::{Items, LimitJson, ListLimits};
use allod_app::{
    index,
    server::{Api, Reply, Routes},
    shards::Others,
};
use allod_core::{doctor::Check, failure::Failure, index::Index};
use allod_daemon::HasNode;
use allod_person::bills::attachments;
use allod_protocol::step::command;

/// How long a mail's file that found no room is reported.
const REFUSED_FILE_SHOWN_FOR: Duration = Duration::from_secs(7 * 86_400);

pub fn routes() -> Routes {
    routes!("node", [limits_reached])
}

async fn reached(api: &Api) -> Result<Vec<LimitJson>, Failure> {
    let one = |limit: &str, name: String| LimitJson {
        limit: limit.to_owned(),
        name,
    };
    let of_peers = api.output(command::LimitsReached {}).await?;
    let mut all = Vec::from_iter(
        of_peers
            .into_iter()
            .map(|it| one(it.limit.as_str(), it.peer.unwrap_or_default())),
    );

    all.extend(
        api.node()
            .limited_markets()
            .await
            .into_iter()
            .map(|market| one("market", market.to_string())),
    );
    let now = api.now();
    let is_mail_refused =
        attachments::last_refused(api).is_some_and(|at| now.since(at) < REFUSED_FILE_SHOWN_FOR);
    if is_mail_refused {
        all.push(one("mail", String::new()));
    }

    let is_over_budget = index::peek(api, Index::is_over_budget) == Some(true);
    if is_over_budget {
        all.push(one("search", String::new()));
    }
    Ok(all)
}

async fn limits_reached(api: Api, others: Others, _: ListLimits) -> Reply<Items<LimitJson>> {
    let mut all = Items::<LimitJson>::all(reached(&api).await?);
    for theirs in others
        .repeat::<Items<LimitJson>>()
        .await
        .into_iter()
        .flat_map(|(_, listed)| listed.items)
    {
        if all
            .items
            .iter()
            .all(|ours| (&ours.limit, &ours.name) != (&theirs.limit, &theirs.name))
        {
            all.items.push(theirs);
        }
    }
    Ok(all)
}

/// One failed check for each limit that was reached.
pub async fn examine(api: &Api) -> Vec<Check> {
    let check = |one: LimitJson| Check::bad("limits", one.message()).text("name", one.name);
    reached(api)
        .await
        .unwrap_or_default()
        .into_iter()
        .map(check)
        .collect()
}
