//! The command `today`, which shows what waits for the user, the most urgent first.

use allod_api::{
    AskJson, AskWay, BreachJson, CollectWaitingJson, CollectedStatementJson, ContractJson,
    DocumentJson, GiftJson, INVOICE_KIND, ListAsks, ListBreaches, ListContracts, ListDocuments,
    ListFolders, ListGifts, ListPeers, ListRights, ListThreads, ListUndeliveredRevocations,
    ListUpgradeNotes, PeerJson, RequestJson, ShowBackups, ShowCheckout, ShowCustomerNews, ShowOwed,
    ShowPeer, ShowStatements, ShowStatus, StatementsJson, StatusJson, ThreadJson,
    UndeliveredPeerJson, UpgradeNoteJson,
};
use allod_messages::{
    insights::figures::{CONTRACT_NEAR_DAYS, days_until},
    statements::describe_end,
};
use allod_protocol::step::command::NodeKind;
use serde::Serialize;
use utoipa::ToSchema;

use crate::{
    asks, bills, breaches, collect, gifts, insights, node,
    peers::{descriptions::print_undelivered_revocation, doubts::print_doubts},
    rights,
    terminal::{
        CliResult, PagingArgs, Row, Session,
        arguments::NoArgs,
        formatting::print_with_hint,
        row::print_table,
        screen::{end_if_json, locale, print, print_message, translate},
    },
    threads,
};

#[derive(Default, Serialize, ToSchema)]
pub struct TodayJson {
    /// The peers with a doubt about their identity or ours. A company gets the first three.
    doubted: Vec<PeerJson>,
    undelivered_revocations: Vec<UndeliveredPeerJson>,
    breaches: Vec<BreachJson>,
    /// What an upgrade could not bring over.
    upgrade_notes: Vec<UpgradeNoteJson>,
    /// How far the bank statements go. The bills and contracts hold as of that day.
    statements: StatementsJson,
    /// The collected statements that wait for the person's yes.
    collected_statements: Vec<CollectedStatementJson>,
    /// The files in collected folders that wait until the person imports them.
    waiting_files: Vec<CollectWaitingJson>,
    /// The bills that the person has to pay by hand.
    bills: Vec<DocumentJson>,
    /// The bills that are in no total until the person has looked at them, and the mails and files
    /// that may hold a bill which Allod couldn't read.
    bills_to_check: Vec<DocumentJson>,
    /// The companies that have sent bills, which count once the person has accepted them.
    offered_bills: Vec<GiftJson>,
    requests: Vec<AskJson>,
    letters: Vec<RequestJson>,
    messages: Vec<ThreadJson>,
    contracts: Vec<ContractJson>,
}

pub async fn today(session: &Session, _: NoArgs) -> CliResult {
    let status = session.call(ShowStatus::new().brief(true)).await?;
    let today = fetch(session, &status).await?;
    end_if_json(&today)?;
    node::print_if_outdated(&status)?;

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
    let has_statement_news = print_statements(&today)?;
    for file in &today.waiting_files {
        collect::print_waiting_file(file)?;
    }
    let mut is_first = !has_backup_problem
        && today.waiting_files.is_empty()
        && !needs_upload
        && !has_statement_news
        && today.doubted.is_empty()
        && today.undelivered_revocations.is_empty()
        && today.upgrade_notes.is_empty()
        && today.breaches.is_empty();

    let sections = [
        ("today-bills", rows(&today.bills, bills::summary_row)),
        (
            "today-bills-to-check",
            rows(&today.bills_to_check, bills::summary_row),
        ),
        (
            "today-offered-bills",
            rows(&today.offered_bills, gifts::gift_row),
        ),
        ("today-requests", rows(&today.requests, asks::summary_row)),
        ("today-letters", rows(&today.letters, rights::request_row)),
        ("today-messages", rows(&today.messages, threads::thread_row)),
        (
            "today-contracts",
            rows(&today.contracts, insights::contract_row),
        ),
    ];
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

fn rows<T>(items: &[T], to_row: fn(&T) -> Row) -> Vec<Row> {
    items.iter().map(to_row).collect()
}

async fn fetch(session: &Session, status: &StatusJson) -> CliResult<TodayJson> {
    let all = PagingArgs::default();
    let open_asks = ListAsks::new().direction(AskWay::In).open(true);
    let mut today = TodayJson {
        undelivered_revocations: session.call(ListUndeliveredRevocations::new()).await?.items,
        upgrade_notes: session.call(ListUpgradeNotes::new()).await?.items,
        requests: session.paged_listing(open_asks, &all).fetch_all().await?,
        ..TodayJson::default()
    };

    if status.kind == NodeKind::Company {
        let letters = ListRights::new().waiting(true);
        today.letters = session.paged_listing(letters, &all).fetch_all().await?;
        let messages = ListThreads::new().awaiting(true);
        today.messages = session.paged_listing(messages, &all).fetch_all().await?;
        for id in session
            .call(ShowCustomerNews::new().so_far(true))
            .await?
            .doubted
        {
            today.doubted.push(session.call(ShowPeer::new(id)).await?);
        }
        return Ok(today);
    }

    today.doubted = session.call(ListPeers::new()).await?.items;
    today.doubted.retain(|peer| !peer.doubts.is_empty());
    today.breaches = session.call(ListBreaches::new()).await?.items;
    today.breaches.retain(|breach| !breach.done);
    today.statements = session.call(ShowStatements::new()).await?;
    today.collected_statements = session.call(ShowOwed::new()).await?.statements;
    for folder in session.call(ListFolders::new()).await?.items {
        today.waiting_files.extend(folder.waiting);
    }
    let unpaid = session.call(ListDocuments::new().due(true)).await?.items;
    (today.bills, today.bills_to_check) = unpaid.into_iter().partition(DocumentJson::is_owed);
    today.bills.retain(|bill| !bill.direct_debit);
    let current = session.call(ListDocuments::new().current(true)).await?;
    let unread = current.items.into_iter().filter(DocumentJson::is_unread);
    today.bills_to_check.extend(unread);
    today.offered_bills = session.call(ListGifts::new()).await?.items;
    let is_offered_bill = |gift: &GiftJson| gift.kind == INVOICE_KIND && gift.awaits_decision();
    today.offered_bills.retain(is_offered_bill);
    today.contracts = session.call(ListContracts::new()).await?.items;
    today.contracts.retain(needs_decision_soon);
    Ok(today)
}

/// Says when the statements end if that matters, and asks for a newer one if it is needed. Returns
/// whether it printed anything.
fn print_statements(today: &TodayJson) -> CliResult<bool> {
    let statements = &today.statements;
    let is_end_shown = statements.end().is_some() && (statements.needed || !today.bills.is_empty());
    if is_end_shown {
        print(&format!(
            "{}.",
            translate(describe_end(locale(), statements))
        ))?;
    }

    for statement in &today.collected_statements {
        print_message(msg!(
            "documents-statement-next",
            name = &statement.name,
            id = &statement.id
        ))?;
    }
    if statements.needed {
        print_message("statements-import-next")?;
    }
    if statements.duplicates.is_some() {
        print_message("duplicates-next")?;
    }

    let has_question = statements.duplicates.is_some() || !today.collected_statements.is_empty();
    Ok(is_end_shown || statements.needed || has_question)
}

/// Says why automatic backups fail. Returns whether they do.
async fn print_backup_problem(session: &Session) -> CliResult<bool> {
    let backups = session.call(ShowBackups::new()).await?;
    let failing_at_relay = backups.relay.as_ref().filter(|backup| !backup.is_healthy());
    if let Some(backup) = failing_at_relay {
        crate::daily_backups::print_relay_backup(backup)?;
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

/// Whether the last day for notice is near, or the renewal if that day is unknown.
fn needs_decision_soon(contract: &ContractJson) -> bool {
    let day = contract.notice_by.as_ref().or(contract.renews.as_ref());
    let is_near = |day: &String| (0..=CONTRACT_NEAR_DAYS).contains(&days_until(locale(), day));
    contract.is_running() && day.is_some_and(is_near)
}
