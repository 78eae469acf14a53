//! The section of Settings for daily backups, and their news.

use std::time::Duration;

use allod_api::{
    BACKUP_KEEP_DAYS, BACKUP_RECENT_DAYS, BackupsJson, ScheduleBackups, ShowBackups, StopBackups,
    Text,
};
use allod_client::ClientError;
use allod_formats::time_text;
use allod_messages::Message;
use allod_platform::shell::resolve_typed_path;
use allod_protocol::model::time::Timestamp;
use maud::{Markup, Render, html};

use crate::framework::{
    Field, FormData, NewsContext, NewsItem, PageContext, PageResult, Rank, Routes, parts::*,
    redirect, timestamp_of,
};

const HERE: &str = "/settings#copies";
/// A disk that is only sometimes plugged in is no news for this many days.
const QUIET_DAYS: u32 = 3;

pub fn routes() -> Routes {
    Routes::new()
        .post("/settings/copies", set)
        .post("/settings/copies/stop", stop)
}

fn problem(backups: &BackupsJson) -> Option<Message> {
    let folder = backups.folder.as_ref()?;
    let why = backups.problem.as_ref()?;
    Some(msg!("node-backup-folder", folder, why = why.clone()))
}

fn restored(backups: &BackupsJson) -> Option<Message> {
    Some(msg!(
        "backups-restored",
        folder = backups.before_restore.as_ref()?
    ))
}

pub fn setting(context: &PageContext, backups: &BackupsJson) -> Markup {
    let field = Field::text("folder", "backups-page-which", backups.folder.as_text()).render();
    let days = backups.keep.unwrap_or(BACKUP_KEEP_DAYS);
    html! {
        @if let Some(restored) = restored(backups) { (warning_line(restored)) }
        @if backups.holds_lent { (paragraph("backups-lent")) }
        @if let Some(folder) = &backups.folder {
            p { (msg!("backups-daily", folder, days)) }
            @if let Some(problem) = problem(backups) { (warning_line(problem)) }
            @if backups.same_disk { (muted_paragraph("backups-same-disk")) }
            (context.folded_form("backups-page-change", "/settings/copies", "backups-page-do", field))
        } @else {
            p { (msg!("backups-page-offer", days)) }
            (context.drawer_form("backups-page-choose", "/settings/copies", "backups-page-do", field))
        }
        @if backups.folder.is_some() || backups.before_restore.is_some() {
            (context.post_button("", "plain", "/settings/copies/stop", "backups-page-stop"))
        }
    }
}

async fn set(context: PageContext, sent: FormData) -> PageResult {
    let Some(typed) = sent.non_empty("folder") else {
        return Ok(redirect(HERE));
    };
    let folder = resolve_typed_path(typed).display().to_string();
    let keep = context.call(ShowBackups::new()).await?.keep;
    context
        .call_or_redirect(ScheduleBackups { folder, keep }, "/settings")
        .await?;
    Ok(context.redirect_with_success("/settings", "backups-page-saved"))
}

/// Takes the folder that was typed during setup, if one was, and says what became of it.
pub async fn begin(context: &PageContext, typed: Option<&str>) -> Markup {
    let Some(folder) = typed.map(resolve_typed_path) else {
        return Markup::default();
    };
    match context
        .try_call(ScheduleBackups::new(folder.display().to_string()))
        .await
    {
        Ok(backups) => html! {
            " " (say("backups-page-saved"))
            @if backups.same_disk { " " (say("backups-same-disk")) }
        },
        Err(error) => html! {
            " " span.late { (context.refusal_text(&error).unwrap_or_default()) " " (say("backups-first-failed")) }
        },
    }
}

/// Today's note that there is no recent backup. A company's database has backups of its own, and a
/// demo needs none.
pub async fn reminder(context: &PageContext) -> Markup {
    if context.page.host().is_demo() {
        return Markup::default();
    }

    let backups = context.try_call(ShowBackups::new()).await.ok();
    let is_at_market = |backups: &BackupsJson| {
        backups
            .market
            .as_ref()
            .is_some_and(|kept| kept.is_healthy())
    };
    let last = backups
        .filter(|backups| !context.page.host().is_shard() && !is_at_market(backups))
        .map(|backups| timestamp_of(&backups.last));

    let said = match last {
        Some(None) => say("backups-today-none"),
        Some(Some(at)) if is_older(at, BACKUP_RECENT_DAYS) => {
            say(msg!("backups-today-old", day = at))
        }
        _ => return Markup::default(),
    };
    reminder_note(said)
}

pub fn reminder_note(said: Markup) -> Markup {
    html! { p.note { (said) " " (link_to(HERE, "backups-today-link")) } }
}

async fn stop(context: PageContext) -> PageResult {
    context.call(StopBackups::new()).await?;
    Ok(context.redirect_with_message("/settings", "backups-stopped"))
}

/// Says until when the daily backups may hold what is removed now.
pub async fn holding(context: &PageContext) -> Option<Markup> {
    let backups = context.try_call(ShowBackups::new()).await.ok()?;
    Some(term_item(msg!(
        "backups-hold",
        day = timestamp_of(&backups.holds_until)?
    )))
}

/// Returns a news item if the daily backups have failed for some days, or were ended by a restore.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let backups = reader.call(ShowBackups::new()).await?;
    let is_old = timestamp_of(&backups.last).is_none_or(|at| is_older(at, QUIET_DAYS));
    let item =
        |why| NewsItem::new(Rank::Waits, "backups-page-failing", HERE, why).without_done_button();
    let lasting = if is_old { problem(&backups) } else { None };
    let why = lasting.or_else(|| restored(&backups));
    Ok(Vec::from_iter(why.map(item)))
}

fn is_older(at: Timestamp, days: u32) -> bool {
    time_text::now().since(at) > Duration::from_secs(86_400) * days
}
