//! The section of Settings for daily backups, and their news.

use std::time::Duration;

use allod_api::{BACKUP_KEEP_DAYS, BACKUP_RECENT_DAYS, BackupsJson, ScheduleBackups, ShowBackups, StopBackups};
use allod_client::ClientError;
use allod_formats::time_text;
use allod_protocol::model::time::Timestamp;
use axum::Router;
use maud::{Markup, html};

use crate::framework::{Field, FormData, Item, Locale, Page, PageContext, PageResult, Rank, Reader, go, post, time};

const HERE: &str = "/settings#copies";
/// A disk that is only sometimes plugged in is no news for this many days.
const QUIET_DAYS: u32 = 3;

pub fn routes() -> Router<Page> {
    Router::new().route("/settings/copies", post(set)).route("/settings/copies/stop", post(stop))
}

fn problem(locale: &Locale, backups: &BackupsJson) -> Option<Markup> {
    let (folder, why) = (backups.folder.as_ref()?, backups.problem.as_ref()?);
    Some(locale.say(msg!("node-backup-folder", folder, why = why.clone())))
}

fn restored(locale: &Locale, backups: &BackupsJson) -> Option<Markup> {
    Some(locale.say(msg!("backups-restored", folder = backups.before_restore.as_ref()?)))
}

pub fn setting(context: &PageContext, backups: &BackupsJson) -> Markup {
    let locale = &context.locale;
    let choose = html! {
        form.opened method="post" action=(context.to("/settings/copies")) {
            (Field::text("folder", locale.say("backups-page-which"), backups.folder.as_deref().unwrap_or_default()))
            (locale.submit("backups-page-do"))
        }
    };
    let days = backups.keep.unwrap_or(BACKUP_KEEP_DAYS);
    html! {
        @if let Some(restored) = restored(locale, backups) { p.late { (restored) } }
        @if backups.holds_lent { p { (locale.say("backups-lent")) } }
        @if let Some(folder) = &backups.folder {
            p { (locale.say(msg!("backups-daily", folder, days))) }
            @if let Some(problem) = problem(locale, backups) { p.late { (problem) } }
            @if backups.same_disk { p.soft { (locale.say("backups-same-disk")) } }
            details { summary { (locale.say("backups-page-change")) } (choose) }
        } @else {
            p { (locale.say(msg!("backups-page-offer", days))) }
            details { summary.button.second { (locale.say("backups-page-choose")) } (choose) }
        }
        @if backups.folder.is_some() || backups.before_restore.is_some() {
            form method="post" action=(context.to("/settings/copies/stop")) {
                button.plain { (locale.say("backups-page-stop")) }
            }
        }
    }
}

async fn set(context: PageContext, sent: FormData) -> PageResult {
    let Some(typed) = sent.some("folder") else { return Ok(go(HERE)) };
    let folder = allod_platform::shell::typed_path(typed);
    let keep = context.call(ShowBackups::new()).await?.keep;
    let chosen = context.try_call(ScheduleBackups { folder: folder.display().to_string(), keep }).await;
    chosen.map_err(|error| context.refused("/settings", &error))?;
    Ok(context.done("/settings", context.locale.say("backups-page-saved")))
}

/// Takes the folder that was typed during setup, if one was, and says what became of it.
pub async fn begin(context: &PageContext, typed: Option<&str>) -> Markup {
    let Some(folder) = typed.map(allod_platform::shell::typed_path) else { return Markup::default() };
    let locale = &context.locale;
    match context.try_call(ScheduleBackups::new(folder.display().to_string())).await {
        Ok(backups) => html! {
            " " (locale.say("backups-page-saved"))
            @if backups.same_disk { " " (locale.say("backups-same-disk")) }
        },
        Err(error) => html! {
            " " span.late { (context.refusal(&error).unwrap_or_default()) " " (locale.say("backups-first-failed")) }
        },
    }
}

/// Today's note that there is no recent backup. A company's database has backups of its own.
pub async fn reminder(context: &PageContext) -> Markup {
    let backups = context.try_call(ShowBackups::new()).await.ok();
    let last = backups.filter(|_| !context.page.host().is_of_shard()).map(|backups| time(&backups.last));
    let said = match last {
        Some(None) => context.locale.say("backups-today-none"),
        Some(Some(at)) if is_older(at, BACKUP_RECENT_DAYS) => {
            context.locale.say(msg!("backups-today-old", day = context.locale.date(at)))
        }
        _ => return Markup::default(),
    };
    html! { p.note { (said) " " (context.locale.link(HERE, "backups-today-link")) } }
}

async fn stop(context: PageContext) -> PageResult {
    context.call(StopBackups::new()).await?;
    Ok(context.tell("/settings", context.locale.say("backups-stopped")))
}

/// Says until when the daily backups may hold what is removed now.
pub async fn holding(context: &PageContext) -> Option<Markup> {
    let backups = context.try_call(ShowBackups::new()).await.ok()?;
    let day = context.locale.date(time(&backups.holds_until)?);
    Some(html! { li { span { (context.locale.say(msg!("backups-hold", day))) } } })
}

/// Returns a news item if the daily backups have failed for some days, or were ended by a restore.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (backups, locale) = (reader.call(ShowBackups::new()).await?, &reader.locale);
    let is_old = time(&backups.last).is_none_or(|at| is_older(at, QUIET_DAYS));
    let item = |why| Item::new(Rank::Waits, locale.say("backups-page-failing"), HERE.to_owned(), why);
    Ok(Vec::from_iter(problem(locale, &backups).filter(|_| is_old).or_else(|| restored(locale, &backups)).map(item)))
}

fn is_older(at: Timestamp, days: u32) -> bool {
    time_text::now().since(at) > Duration::from_secs(86_400) * days
}
