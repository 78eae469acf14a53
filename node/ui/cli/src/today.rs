//! The command `today`, which shows what waits for the user, the most urgent first.

use allod_api::{
    AskJson, AskWay, BreachJson, ListAsks, ListBreaches, ListPeers, ListRights, ListThreads,
    ListUndeliveredRevocations, ListUpgradeNotes, PeerJson, RequestJson, ShowBackups, ShowCheckout,
    ShowCustomerNews, ShowPeer, ShowStatus, StatusJson, ThreadJson, UndeliveredPeerJson,
    UpgradeNoteJson,
};
use allod_protocol::{model::refusal::Code, step::command::NodeKind};
use serde::Serialize;
use utoipa::ToSchema;

use crate::{
    asks, breaches,
    daily_backups::print_relay_backup,
    node,
    peers::{descriptions::print_undelivered_revocation, doubts::print_doubts},
    rights::row::request_row,
    terminal::{
        CliError, CliResult, PagingArgs, Row, Session,
        arguments::NoArgs,
        formatting::print_with_hint,
        row::print_table,
        screen::{end_if_json, print, print_message},
    },
    threads,
};

#[derive(Serialize, ToSchema)]
pub struct TodayJson {
    #[serde(flatten)]
    pub warnings: WarningsJson,
    #[serde(flatten)]
    pub waiting: WaitingJson,
}

#[derive(Default, Serialize, ToSchema)]
pub struct WarningsJson {
    /// The peers with a doubt about their identity or ours. A company gets the first three.
    doubted: Vec<PeerJson>,
    undelivered_revocations: Vec<UndeliveredPeerJson>,
    breaches: Vec<BreachJson>,
    /// What an upgrade could not bring over.
    upgrade_notes: Vec<UpgradeNoteJson>,
}

#[derive(Default, Serialize, ToSchema)]
pub struct WaitingJson {
    requests: Vec<AskJson>,
    letters: Vec<RequestJson>,
    messages: Vec<ThreadJson>,
}

/// The id of a heading, and the rows below it.
pub type Section = (&'static str, Vec<Row>);

impl WaitingJson {
    #[must_use]
    pub fn sections(&self) -> [Section; 3] {
        [
            ("today-requests", rows(&self.requests, asks::summary_row)),
            ("today-letters", rows(&self.letters, request_row)),
            ("today-messages", rows(&self.messages, threads::thread_row)),
        ]
    }
}

pub async fn today(session: &Session, _: NoArgs) -> CliResult {
    let status = session.call(ShowStatus::new().brief(true)).await?;
    let today = fetch(session, &status).await?;
    end_if_json(&today)?;

    let has_warned = print_warnings(session, &status, &today.warnings).await?;
    print_sections(today.waiting.sections(), has_warned)
}

/// Prints what is wrong, and returns whether anything is.
pub async fn print_warnings(
    session: &Session,
    status: &StatusJson,
    today: &WarningsJson,
) -> CliResult<bool> {
    node::print_if_outdated(status)?;

    for peer in &today.doubted {
        print_doubts(&peer.peer, &peer.doubts)?;
    }
    for item in &today.undelivered_revocations {
        print_undelivered_revocation(
            &item.peer,
            Some(&item.undelivered),
            None,
            &item.failed_paths,
        )?;
    }
    today.breaches.iter().try_for_each(breaches::print_breach)?;
    for note in &today.upgrade_notes {
        print_with_hint(msg!(
            &note.id,
            peer = note.peer.as_deref().unwrap_or_default()
        ))?;
    }
    let has_backup_problem = print_backup_problem(session).await?;
    let needs_upload = status.kind == NodeKind::Company && print_checkout_problem(session).await?;
    Ok(has_backup_problem
        || needs_upload
        || !today.doubted.is_empty()
        || !today.undelivered_revocations.is_empty()
        || !today.upgrade_notes.is_empty()
        || !today.breaches.is_empty())
}

/// Prints each section that has rows, or that nothing waits.
pub fn print_sections(sections: impl IntoIterator<Item = Section>, has_printed: bool) -> CliResult {
    let mut is_first = !has_printed;
    for (heading, rows) in sections {
        if rows.is_empty() {
            continue;
        }
        if !is_first {
            print("")?;
        }
        is_first = false;
        print_message(heading)?;
        print_table(rows, |row| row)?;
    }

    if is_first {
        print_with_hint("today-nothing")?;
    }
    Ok(())
}

pub fn rows<T>(items: &[T], to_row: fn(&T) -> Row) -> Vec<Row> {
    items.iter().map(to_row).collect()
}

pub async fn fetch(session: &Session, status: &StatusJson) -> CliResult<TodayJson> {
    let all = PagingArgs::default();
    let open_asks = ListAsks::new().direction(AskWay::In).open(true);
    let mut warnings = WarningsJson {
        undelivered_revocations: session.call(ListUndeliveredRevocations::new()).await?.items,
        upgrade_notes: session.call(ListUpgradeNotes::new()).await?.items,
        ..WarningsJson::default()
    };
    let mut waiting = WaitingJson {
        requests: session.paged_listing(open_asks, &all).fetch_all().await?,
        ..WaitingJson::default()
    };

    if status.kind == NodeKind::Company {
        let letters = ListRights::new().waiting(true);
        waiting.letters = session.paged_listing(letters, &all).fetch_all().await?;
        let messages = ListThreads::new().awaiting(true);
        waiting.messages = session.paged_listing(messages, &all).fetch_all().await?;

        // A node without the shop's module has no such news.
        let news = match session.call(ShowCustomerNews::new().so_far(true)).await {
            Err(CliError::Failed(failure)) if failure.code == Code::NotFound => None,
            news => Some(news?),
        };
        for id in news.into_iter().flat_map(|news| news.doubted) {
            warnings
                .doubted
                .push(session.call(ShowPeer::new(id)).await?);
        }
    } else {
        warnings.doubted = session.call(ListPeers::new()).await?.items;
        warnings.doubted.retain(|peer| !peer.doubts.is_empty());
        warnings.breaches = session.call(ListBreaches::new()).await?.items;
        warnings.breaches.retain(|breach| !breach.done);
    }
    Ok(TodayJson { warnings, waiting })
}

/// Says why automatic backups fail. Returns whether they do.
async fn print_backup_problem(session: &Session) -> CliResult<bool> {
    let backups = session.call(ShowBackups::new()).await?;
    let failing_at_relay = backups.relay.as_ref().filter(|backup| !backup.is_healthy());
    if let Some(backup) = failing_at_relay {
        print_relay_backup(backup)?;
    }

    let (Some(why), Some(folder)) = (&backups.problem, &backups.folder) else {
        return Ok(failing_at_relay.is_some());
    };
    print_message(msg!("node-backup-folder", why, folder))?;
    Ok(true)
}

/// Asks for the upload of a web checkout's files, if the website lacks them. Returns whether it does.
async fn print_checkout_problem(session: &Session) -> CliResult<bool> {
    // Most companies have no checkout, which is a refusal.
    let checkout = session.call(ShowCheckout::new().unchecked(true)).await;
    let needs_upload = checkout.is_ok_and(|checkout| checkout.needs_upload);
    if needs_upload {
        print_message("checkout-upload-again")?;
    }
    Ok(needs_upload)
}
