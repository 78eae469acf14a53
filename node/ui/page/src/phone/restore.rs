//! Restores a phone from its recovery sheet, and empties one so that it can be restored or start
//! again.
//!
//! Anybody can make a code that opens an Allod at a host of their choice. So an app that a code has
//! opened has no form for the 24 words, and no link to one.

use allod_api::{RelayBackupState, SetRelayBackup, ShowRelayBackup, Url};
use allod_crypto::ProtectionKind;
use allod_protocol::model::limits::RELAYS_MAX;
use allod_runtime::restore::UnlockedBackup;
use axum::{extract::Multipart, http::StatusCode, response::Response};
use maud::{Html, html};

use crate::{
    framework::{
        Choice, FormData, Holding, OpenGrants, PageContext, PageResult, Routes, bdi,
        document::bare_screen, get, history::render_marks, parts::*, redirect,
    },
    recovery::{self, RESTORE, SheetForm, why_failed},
    relay_backup, resume,
};

/// The sheet that empties the phone, after saying what would be lost.
pub const START_AGAIN: &str = "/settings/start-again";
/// The largest backup that a phone restores. It keeps all its rows in memory.
const BACKUP_MAX_BYTES: usize = 64 * 1024 * 1024;

pub fn routes() -> Routes {
    Routes::new()
        .route(RESTORE, get(ask_to_restore).post(restore))
        .body_limit(BACKUP_MAX_BYTES)
        .get_post(START_AGAIN, start_again_sheet, start_again)
}

async fn ask_to_restore(context: PageContext) -> Response {
    restore_screen(&context, &SheetForm::default(), true)
}

fn restore_screen(context: &PageContext, form: &SheetForm, keeps_backing_up: bool) -> Response {
    if !context.page.host().is_first_visit() {
        return redirect("/");
    }
    if !context.may_ask_for_words() {
        let content = html! {
            (heading("page-restore-title", "restore-not-after-code"))
            (secondary_action_row_to("/first", "page-first-back"))
        };
        return bare_screen(StatusCode::OK, "page-restore-title", &content);
    }

    let keep_backing_up = Choice::checkbox("renew", "renew", "yes")
        .checked(keeps_backing_up)
        .label_with_title("restore-renew", "restore-renew-how");
    recovery::restore_screen(context, form, html! { div.fields { (keep_backing_up) } })
}

async fn restore(mut context: PageContext, form: Multipart) -> Response {
    let form = SheetForm::read(form).await;
    let keeps_backing_up = form.fields.has("renew");
    match restore_home(&context, &form, keeps_backing_up).await {
        Ok(message) => context.redirect_with_message(resume::HERE, message),
        Err(why) => {
            context.flash = Some(why);
            restore_screen(&context, &form, keeps_backing_up)
        }
    }
}

/// Makes the home from the backup that the form holds or names. Returns the sentences that say so,
/// or the one that says why not.
async fn restore_home(
    context: &PageContext,
    form: &SheetForm,
    keeps_backing_up: bool,
) -> Result<Html, Html> {
    let found = form.find_backup(context).await?;
    let backup =
        UnlockedBackup::new(found.backup, found.origin, &found.sheet.words).map_err(why_failed)?;
    let created_at = backup.about.created_at;
    let had_passphrase = backup.vault.protection() != ProtectionKind::None;
    context
        .phone()
        .restore_home(backup)
        .await
        .map_err(why_failed)?;

    // A file may be older than what a relay stores, so only a relay's own backup replaces that.
    if keeps_backing_up && !found.holders.is_empty() {
        let on_sheet = Vec::from_iter(found.sheet.relays.iter().map(ToString::to_string));
        // If both fail, Today says that the backup is out of date.
        if !back_up_at(context, &on_sheet).await {
            back_up_at(context, &found.holders).await;
        }
    }
    Ok(
        html! { (recovery::restored(created_at)) @if had_passphrase { " " (say("phone-restored-open")) } },
    )
}

/// Makes this phone the one that renews the backup at these relays. Returns whether that worked.
async fn back_up_at(context: &PageContext, relays: &[String]) -> bool {
    let Some((first, others)) = relays[..relays.len().min(RELAYS_MAX)].split_first() else {
        return false;
    };
    let request = SetRelayBackup::new(first).also(others.to_vec());
    context.try_call(request).await.is_ok()
}

/// Renders the card of Settings that leads to a restore or to an empty Allod.
pub fn setting(context: &PageContext) -> Html {
    let mut restore = Row::new("phone-restore");
    if context.may_ask_for_words() {
        let path = Url::new(START_AGAIN).with_param("restore", "yes");
        restore = restore.action(row_link(path, "page-open", say("phone-restore")));
    } else {
        restore = restore.line("restore-not-after-code");
    }

    let start_again =
        Row::new("restore-again").action(row_link(START_AGAIN, "page-open", say("restore-again")));
    card(rows([restore, start_again]))
}

/// Says what would be lost, before the phone is emptied.
async fn start_again_sheet(context: PageContext, query: FormData) -> PageResult {
    let holdings = OpenGrants::load_all(&context).await?.by_company();
    let backup = context.call(ShowRelayBackup::new()).await?;
    let overview = context.load_overview().await?;
    let companies = overview.companies.values();
    let count = companies
        .filter(|company| !company.is_closed && !company.is_device)
        .count();

    // A backup that is being checked or renewed may lack her latest loans, or be missing.
    let is_current = backup.state == RelayBackupState::Current;
    let is_backed_up = is_current && context.phone().has_sheet();
    let mut lost =
        Card::new("restore-again-lost").padded(paragraph(msg!("restore-again-data", count)));
    if backup.relay.is_some() && !is_current {
        lost = lost.padded(paragraph(relay_backup::live_state(&backup)));
    }
    let loans = Card::new("restore-again-loans").part(rows(holdings.iter().map(holding_row)));

    let title = if query.has("restore") {
        "restore-again-restore-title"
    } else {
        "restore-again-title"
    };
    let line = if is_backed_up {
        "restore-again-with-sheet"
    } else {
        "restore-again-for-good"
    };

    context.sheet(title).show(html! {
        (headline(title))
        (lost)
        (loans)
        @if !holdings.is_empty() && !is_backed_up {
            (Notice::warning("restore-again-no-take-back").link(relay_backup::HERE, "label-back-up"))
        }
        (context.form(START_AGAIN, html! {
            (hidden_field("restore", query.value("restore")))
            (confirm_or_leave(line, "restore-again-do", "/settings"))
        }))
    })
}

fn holding_row(holding: &Holding) -> Row {
    let peer = &holding.peer;
    Row::new(bdi(peer))
        .below(render_marks(&holding.selectors))
        .action(holding.take_back_link())
}

async fn start_again(context: PageContext, sent: FormData) -> PageResult {
    let next = if sent.has("restore") { RESTORE } else { "/" };
    context
        .phone()
        .erase_home(next)
        .await
        .map_err(|failure| context.failure_screen(&failure))?;
    Ok(redirect(next))
}
