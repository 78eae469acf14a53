//! Routes that set, show and remove a company's mirror.

use allod_api::{MirrorJson, MirrorRemovedJson, MirrorState, RemoveMirror, SetMirror, ShowMirror};
use allod_handlers::server::{Api, Reply, Routes};
use allod_protocol::model::{database::DatabaseUrl, refusal::Refusal};
use allod_runtime::doctor::Check;

use super::database::OldCopies;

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

/// Probes the mirror's database. It refuses if there is no mirror.
async fn status(api: &Api) -> Reply<MirrorJson> {
    let status = super::probe_status(api).await?;
    Ok(status.ok_or(Refusal::NoMirror {})?)
}

async fn show_mirror(api: Api, _: ShowMirror) -> Reply<MirrorJson> {
    status(&api).await
}

async fn set_mirror(api: Api, request: SetMirror) -> Reply<MirrorJson> {
    let url = DatabaseUrl(request.url);
    let old_copies = OldCopies::from_are_gone(request.copies_are_gone);
    let left_copies = api
        .run_to_completion(|api| async move { super::set_database(&api, url, old_copies).await })
        .await?;

    Ok(MirrorJson {
        left_copies: left_copies.then_some(true),
        ..status(&api).await?
    })
}

async fn remove_mirror(api: Api, request: RemoveMirror) -> Reply<MirrorRemovedJson> {
    let old_copies = OldCopies::from_are_gone(request.copies_are_gone);
    let left_copies = api
        .run_to_completion(|api| async move { super::remove_database(&api, old_copies).await })
        .await?;

    Ok(MirrorRemovedJson {
        removed: true,
        left_copies,
    })
}
