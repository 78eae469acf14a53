//! The section of Settings for daily backups, and their news.

use allod_formats::time_text;
use axum::Router;
use maud::{Markup, html};
use serde_json::json;

use super::{
    folder::DAY,
    routes::{BackupsJson, KEEP_DAYS, RECENT_DAYS},
};
use crate::{
    client::{ClientError, Url},
    page::{Field, Item, Locale, Page, PageContext, Rank, Reader, Sent, Shown, go, post, time},
};

const HERE: &str = "/settings#copies";
/// A disk that is only sometimes plugged in is no news for this many days.
const QUIET_DAYS: u32 = 3;

pub fn routes() -> Router<Page> {
    Router::new().route("/settings/copies", post(set)).route("/settings/copies/stop", post(stop))
}

fn problem(locale: &Locale, backups: &BackupsJson) -> Option<Markup> {
    let (folder, why) = (backups.folder.as_ref()?, backups.problem.as_ref()?);
    Some(locale.say("node-backup-folder", [("folder", folder.into()), ("why", why.clone().into())]))
}

fn restored(locale: &Locale, backups: &BackupsJson) -> Option<Markup> {
    Some(locale.say("backups-restored", [("folder", backups.before_restore.as_ref()?.into())]))
}

pub fn setting(context: &PageContext, backups: &BackupsJson) -> Markup {
    let locale = &context.locale;
    let choose = html! {
        form.opened method="post" action=(context.to("/settings/copies")) {
            (Field::text("folder", locale.word("backups-page-which"), backups.folder.as_deref().unwrap_or_default()))
            div.actions { button { (locale.word("backups-page-do")) } }
        }
    };
    let days = ("days", u64::from(backups.keep.unwrap_or(KEEP_DAYS)).into());
    html! {
        @if let Some(restored) = restored(locale, backups) { p.late { (restored) } }
        @if backups.holds_lent { p { (locale.word("backups-lent")) } }
        @if let Some(folder) = &backups.folder {
            p { (locale.say("backups-daily", [("folder", folder.into()), days])) }
            @if let Some(problem) = problem(locale, backups) { p.late { (problem) } }
            @if backups.same_disk { p.soft { (locale.word("backups-same-disk")) } }
            details { summary { (locale.word("backups-page-change")) } (choose) }
        } @else {
            p { (locale.say("backups-page-offer", [days])) }
            details { summary.button.second { (locale.word("backups-page-choose")) } (choose) }
        }
        @if backups.folder.is_some() || backups.before_restore.is_some() {
            form method="post" action=(context.to("/settings/copies/stop")) {
                button.plain { (locale.word("backups-page-stop")) }
            }
        }
    }
}

async fn set(context: PageContext, sent: Sent) -> Shown {
    let Some(typed) = sent.some("folder") else { return Ok(go(HERE)) };
    let folder = allod_platform::shell::typed_path(typed);
    let url = Url::new("/v1/backups");
    let keep = context.get::<BackupsJson>(&url).await?.keep.unwrap_or(KEEP_DAYS);
    let chosen = context.try_post(&url, json!({ "folder": folder.display().to_string(), "keep": keep })).await;
    chosen.map_err(|error| context.refused("/settings", &error))?;
    Ok(context.done("/settings", context.locale.word("backups-page-saved")))
}

/// Takes the folder that was typed during setup, if one was, and says what became of it.
pub async fn begin(context: &PageContext, typed: Option<&str>) -> Markup {
    let Some(folder) = typed.map(allod_platform::shell::typed_path) else { return Markup::default() };
    let request = json!({ "folder": folder.display().to_string(), "keep": KEEP_DAYS });
    let locale = &context.locale;
    match context.try_post_for::<BackupsJson>(&Url::new("/v1/backups"), request).await {
        Ok(backups) => html! {
            " " (locale.word("backups-page-saved"))
            @if backups.same_disk { " " (locale.word("backups-same-disk")) }
        },
        Err(error) => html! {
            " " span.late { (context.refusal(&error).unwrap_or_default()) " " (locale.word("backups-first-failed")) }
        },
    }
}

/// Today's note that there is no recent backup. A company's database has backups of its own.
pub async fn reminder(context: &PageContext) -> Markup {
    let backups = context.try_get::<BackupsJson>(&Url::new("/v1/backups")).await.ok();
    let last = backups.filter(|_| !context.page.is_of_shard()).map(|backups| backups.last.as_ref().and_then(time));
    let said = match last {
        Some(None) => context.locale.word("backups-today-none"),
        Some(Some(at)) if time_text::now().since(at) > DAY * RECENT_DAYS => {
            context.locale.say("backups-today-old", [("day", context.locale.date(at).into())])
        }
        _ => return Markup::default(),
    };
    html! { p.note { (said) " " a href=(HERE) { (context.locale.word("backups-today-link")) } } }
}

async fn stop(context: PageContext) -> Shown {
    context.post(&Url::new("/v1/backups/stop"), json!({})).await?;
    Ok(context.tell("/settings", context.locale.word("backups-stopped")))
}

/// Says until when the daily backups may hold what is removed now.
pub async fn holding(context: &PageContext) -> Option<Markup> {
    let backups: BackupsJson = context.try_get(&Url::new("/v1/backups")).await.ok()?;
    let day = context.locale.date(time(backups.holds_until.as_ref()?)?);
    Some(context.locale.say("backups-hold", [("day", day.into())]))
}

/// Returns a news item if the daily backups have failed for some days, or were ended by a restore.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (backups, locale) = (reader.get::<BackupsJson>(&Url::new("/v1/backups")).await?, &reader.locale);
    let is_old = backups.last.as_ref().and_then(time).is_none_or(|at| time_text::now().since(at) > DAY * QUIET_DAYS);
    let item = |why| Item::new(Rank::Waits, locale.word("backups-page-failing"), HERE.to_owned(), why);
    Ok(Vec::from_iter(problem(locale, &backups).filter(|_| is_old).or_else(|| restored(locale, &backups)).map(item)))
}
