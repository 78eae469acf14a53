//! Routes that set, show and remove a company's mirror.

use std::time::Duration;

use allod_api::{Items, ListSystems, MirrorJson, MirrorRemovedJson, RemoveMirror, SetMirror, ShowMirror, SystemJson};
use allod_app::{
    server::{Api, Reply, Routes},
    shards::Others,
};
use allod_core::{doctor::Check, failure::Failure};
use allod_daemon::HasNode;
use allod_protocol::{
    model::refusal::{Fact, Refusal},
    sharing::{mirror::DatabaseUrl, systems::MIRROR},
};

use crate::mirror::Mirror;

/// How often, and how far apart, a removal asks the other shards whether they have emptied their rows.
const LEAVING_LOOKS: (u32, Duration) = (10, Duration::from_millis(500));

pub fn routes() -> Routes {
    routes!("mirror", [show_mirror, set_mirror, remove_mirror])
}

/// Starts the mirror's worker.
pub async fn start(api: Api) {
    api.kept::<Mirror>().start(api.node()).await;
}

/// The mirror's line in `doctor`, if there is a mirror.
pub async fn examine(api: &Api) -> Option<Check> {
    if !api.is_company() {
        return None;
    }
    let status = api.kept::<Mirror>().check(api.node()).await.ok()??;
    let (ok, id, facts) = match status.fault {
        Some(fault) => {
            let sqlstate = status.sqlstate.unwrap_or_default();
            (false, "mirror-down", vec![("fault", Fact::Text(fault)), ("sqlstate", Fact::Text(sqlstate))])
        }
        _ if status.locked > 0 => (false, "mirror-locked", vec![("count", Fact::Number(status.locked))]),
        _ => (true, "mirror-answers", Vec::new()),
    };
    Some(Check { name: "mirror", ok, id, facts })
}

async fn checked(api: &Api, others: &Others) -> Result<MirrorJson, Failure> {
    let ours = api.kept::<Mirror>().check(api.node()).await?.ok_or(Refusal::NoMirror {})?;
    let theirs = others.get(|_| Some(ShowMirror::new())).await;
    Ok(theirs.into_iter().map(|(_, part)| part).fold(ours, MirrorJson::and))
}

/// Gives the other shards some seconds to leave the mirror, and returns those that are not known to have.
async fn still_leaving(others: &Others) -> Vec<u8> {
    let (mut leaving, (looks, pause)) = (Vec::new(), LEAVING_LOOKS);
    for _ in 0..looks {
        let listed = others.get(|_| Some(ListSystems::new())).await;
        let has_it = |systems: &Items<SystemJson>| systems.items.iter().any(|one| one.system == MIRROR);
        leaving = listed.iter().filter(|(_, systems)| has_it(systems)).map(|(shard, _)| *shard).collect();
        if leaving.is_empty() {
            break;
        }
        tokio::time::sleep(pause).await;
    }
    leaving.extend(others.missing());
    leaving.sort_unstable();
    leaving.dedup();
    leaving
}

async fn show_mirror(api: Api, others: Others, _: ShowMirror) -> Reply<MirrorJson> {
    checked(&api, &others).await
}

async fn set_mirror(api: Api, others: Others, request: SetMirror) -> Reply<MirrorJson> {
    let (mirror, url, are_gone) = (api.kept::<Mirror>(), DatabaseUrl(request.url), request.copies_are_gone);
    let left = api.to_its_end(|api| async move { mirror.set(&api, url, are_gone).await }).await?;
    Ok(MirrorJson { left_copies: left.then_some(true), ..checked(&api, &others).await? })
}

async fn remove_mirror(api: Api, others: Others, request: RemoveMirror) -> Reply<MirrorRemovedJson> {
    let (mirror, are_gone) = (api.kept::<Mirror>(), request.copies_are_gone);
    let left_copies = api.to_its_end(|api| async move { mirror.remove(&api, are_gone).await }).await?;
    Ok(MirrorRemovedJson { removed: true, left_copies, waiting: still_leaving(&others).await })
}
