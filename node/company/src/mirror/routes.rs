//! Routes that set, show and remove a company's mirror.

use std::time::Duration;

use allod_api::{
    ListSystems, MirrorJson, MirrorRemovedJson, MirrorState, RemoveMirror, SetMirror, ShowMirror,
};
use allod_app::{
    server::{Api, Reply, Routes},
    shards::OtherShards,
};
use allod_core::doctor::Check;
use allod_protocol::{
    back_office::{mirror::DatabaseUrl, systems::MIRROR},
    model::refusal::Refusal,
};
use itertools::Itertools;

use super::database::OldCopies;

/// How often, and with which pause, a removal asks the other shards whether they have emptied their
/// rows.
const LEAVING_POLLS: u32 = 10;
const LEAVING_PAUSE: Duration = Duration::from_millis(500);

/// The routes of this module.
pub fn routes() -> Routes {
    routes!("mirror", [show_mirror, set_mirror, remove_mirror])
}

/// The mirror's line in `doctor`, if there is a mirror. A missing URL is reported with the other
/// secrets that a restore left out.
pub async fn check_mirror(api: &Api) -> Option<Check> {
    if !api.is_company() {
        return None;
    }

    let status = super::probe_status(api).await.ok()??;
    if status.state == MirrorState::NeedsUrl {
        return None;
    }

    Some(match status.fault {
        Some(fault) => Check::problem("mirror", "mirror-down")
            .with_text("fault", fault)
            .with_text("sqlstate", status.sqlstate.unwrap_or_default()),
        _ if status.locked > 0 => {
            Check::problem("mirror", "mirror-locked").with_number("count", status.locked)
        }
        _ => Check::passed("mirror", "mirror-answers"),
    })
}

/// Probes the mirror's database, and merges that status with those of the other shards.
async fn company_status(api: &Api, others: &OtherShards) -> Reply<MirrorJson> {
    let local = super::probe_status(api)
        .await?
        .ok_or(Refusal::NoMirror {})?;
    let remote = others.call_each(|_| Some(ShowMirror::new())).await;
    Ok(remote
        .into_iter()
        .map(|(_, part)| part)
        .fold(local, MirrorJson::merge))
}

/// Gives the other shards some seconds to leave the mirror, and returns those that are not known to
/// have.
async fn wait_for_shards_to_leave(others: &OtherShards) -> Vec<u8> {
    let mut leaving = Vec::new();
    for _ in 0..LEAVING_POLLS {
        leaving.clear();
        for (shard, systems) in others.call_each(|_| Some(ListSystems::new())).await {
            if systems.items.iter().any(|entry| entry.system == MIRROR) {
                leaving.push(shard);
            }
        }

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
    company_status(&api, &others).await
}

async fn set_mirror(api: Api, others: OtherShards, request: SetMirror) -> Reply<MirrorJson> {
    let url = DatabaseUrl(request.url);
    let old_copies = OldCopies::from_are_gone(request.copies_are_gone);
    let left_copies = api
        .run_to_completion(|api| async move { super::set_database(&api, url, old_copies).await })
        .await?;

    Ok(MirrorJson {
        left_copies: left_copies.then_some(true),
        ..company_status(&api, &others).await?
    })
}

async fn remove_mirror(
    api: Api,
    others: OtherShards,
    request: RemoveMirror,
) -> Reply<MirrorRemovedJson> {
    let old_copies = OldCopies::from_are_gone(request.copies_are_gone);
    let left_copies = api
        .run_to_completion(|api| async move { super::remove_database(&api, old_copies).await })
        .await?;

    Ok(MirrorRemovedJson {
        removed: true,
        left_copies,
        waiting: wait_for_shards_to_leave(&others).await,
    })
}
