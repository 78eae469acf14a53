//! Routes that set, show and remove a company's mirror.

use std::time::Duration;

use allod_api::{
    Items, ListSystems, MirrorJson, MirrorRemovedJson, MirrorState, RemoveMirror, SetMirror,
    ShowMirror, SystemJson,
};
use allod_app::{
    server::{Api, Reply, Routes},
    shards::OtherShards,
};
use allod_core::doctor::Check;
use allod_protocol::{
    model::refusal::Refusal,
    sharing::{mirror::DatabaseUrl, systems::MIRROR},
};
use itertools::Itertools;

/// How often, and with which pause, a removal asks the other shards whether they have emptied their
/// rows.
const LEAVING_LOOKS: u32 = 10;
const LEAVING_PAUSE: Duration = Duration::from_millis(500);

pub fn routes() -> Routes {
    routes!("mirror", [show_mirror, set_mirror, remove_mirror])
}

/// The mirror's line in `doctor`, if there is a mirror.
pub async fn examine(api: &Api) -> Option<Check> {
    if !api.is_company() {
        return None;
    }

    let status = super::check(api).await.ok()??;
    Some(match status.fault {
        Some(fault) => Check::problem("mirror", "mirror-down")
            .with_text("fault", fault)
            .with_text("sqlstate", status.sqlstate.unwrap_or_default()),
        _ if status.state == MirrorState::Unreviewed => {
            Check::problem("mirror", "mirror-state-unreviewed")
        }
        _ if status.locked > 0 => {
            Check::problem("mirror", "mirror-locked").with_number("count", status.locked)
        }
        _ => Check::passed("mirror", "mirror-answers"),
    })
}

async fn checked(api: &Api, others: &OtherShards) -> Reply<MirrorJson> {
    let ours = super::check(api).await?.ok_or(Refusal::NoMirror {})?;
    let theirs = others.call_each(|_| Some(ShowMirror::new())).await;
    Ok(theirs
        .into_iter()
        .map(|(_, part)| part)
        .fold(ours, MirrorJson::merge))
}

/// Gives the other shards some seconds to leave the mirror, and returns those that are not known to
/// have.
async fn still_leaving(others: &OtherShards) -> Vec<u8> {
    let mut leaving = Vec::new();
    for _ in 0..LEAVING_LOOKS {
        let listed = others.call_each(|_| Some(ListSystems::new())).await;
        let has_it =
            |systems: &Items<SystemJson>| systems.items.iter().any(|one| one.system == MIRROR);
        leaving = listed
            .iter()
            .filter(|(_, systems)| has_it(systems))
            .map(|(shard, _)| *shard)
            .collect();
        if leaving.is_empty() {
            break;
        }
        tokio::time::sleep(LEAVING_PAUSE).await;
    }

    leaving
        .into_iter()
        .chain(others.missing())
        .sorted()
        .dedup()
        .collect()
}

async fn show_mirror(api: Api, others: OtherShards, _: ShowMirror) -> Reply<MirrorJson> {
    checked(&api, &others).await
}

async fn set_mirror(api: Api, others: OtherShards, request: SetMirror) -> Reply<MirrorJson> {
    let url = DatabaseUrl(request.url);
    let are_gone = request.copies_are_gone;
    let left = api
        .run_to_completion(|api| async move { super::set(&api, url, are_gone).await })
        .await?;
    Ok(MirrorJson {
        left_copies: left.then_some(true),
        ..checked(&api, &others).await?
    })
}

async fn remove_mirror(
    api: Api,
    others: OtherShards,
    request: RemoveMirror,
) -> Reply<MirrorRemovedJson> {
    let left_copies = api
        .run_to_completion(|api| async move { super::remove(&api, request.copies_are_gone).await })
        .await?;
    Ok(MirrorRemovedJson {
        removed: true,
        left_copies,
        waiting: still_leaving(&others).await,
    })
}
