//! Daily backups: their row in Settings, the choice of their folder, and their news.

use std::time::Duration;

use allod_api::{
    BACKUP_KEEP_DAYS, BACKUP_RECENT_DAYS, BackupsJson, ScheduleBackups, ShowBackups, StopBackups,
};
use allod_client::ClientError;
use allod_messages::Message;
use allod_protocol::model::time::Timestamp;
use allod_text::time_text;
use maud::{Html, ToHtml, html};

use super::folder_choice::{FolderChoice, chosen_folder};
use crate::framework::{
    FormData, NewsContext, NewsItem, PageContext, PageError, PageResult, Rank, Routes, bdi,
    parts::*, redirect, timestamp_of,
};

const IN_SETTINGS: &str = "/settings#copies";
const FOLDER_PATH: &str = "/settings/copies";
const STOP_PATH: &str = "/settings/copies/stop";

pub fn routes() -> Routes {
    Routes::new()
        .get_post(FOLDER_PATH, show_folders, save_folder)
        .post(STOP_PATH, stop)
}

/// Says why the last backup could not be saved.
fn folder_problem(backups: &BackupsJson) -> Option<Message> {
    let folder = backups.folder.as_ref()?;
    let why = backups.problem.as_ref()?;
    Some(msg!("node-backup-folder", folder, why = why.clone()))
}

/// Says that a restore has ended the daily backups.
fn ended_by_restore(backups: &BackupsJson) -> Option<Message> {
    let folder = backups.before_restore.as_ref()?;
    Some(msg!("backups-restored", folder))
}

/// Renders their row in Settings.
pub fn setting(context: &PageContext, backups: &BackupsJson) -> Html {
    let title = || say("backups-page-title");
    let row = Row::new(title());
    let row = match (folder_problem(backups), &backups.folder) {
        (Some(problem), _) => row.line(problem).tag(Tone::Bad, "backups-page-failing"),
        (None, Some(folder)) if backups.same_disk => {
            row.line(bdi(folder)).line("backups-same-disk")
        }
        (None, Some(folder)) => row.line(bdi(folder)),
        (None, None) => {
            row.line(ended_by_restore(backups).map_or_else(|| say("page-settings-off"), say))
        }
    };
    if context.employee.is_some() {
        return row.to_html();
    }

    let mut menu = Menu::new(title());
    if backups.folder.is_some() || backups.before_restore.is_some() {
        menu = menu.item(context.menu_button(STOP_PATH, "backups-page-stop"));
    }
    row.action(row_link(FOLDER_PATH, "backups-page-choose", title()))
        .menu(menu)
        .to_html()
}

/// Renders the choice of the backups' folder, for the screen at `path`.
pub async fn render_folder_choice(
    context: &PageContext,
    path: &'static str,
    leave: Html,
) -> Result<Html, PageError> {
    let backups = context.call(ShowBackups::new()).await?;
    let days = backups.keep.unwrap_or(BACKUP_KEEP_DAYS);
    let line = html! {
        (msg!("backups-page-offer", days))
        @if backups.folder.is_some() { " " (say("backups-page-earlier")) }
        @if backups.holds_lent { " " (say("backups-lent")) }
    };

    let choice = FolderChoice {
        path,
        places: &[],
        line,
        button: "backups-page-do",
        leave,
    };
    Ok(choice.render(context).await)
}

async fn show_folders(context: PageContext) -> PageResult {
    let leave = secondary_button_to(IN_SETTINGS, "page-not-now");
    context.sheet("backups-page-title").show(html! {
        (heading("backups-page-which", "backups-page-where"))
        (render_folder_choice(&context, FOLDER_PATH, leave).await?)
    })
}

async fn save_folder(context: PageContext, sent: FormData) -> PageResult {
    schedule(&context, &sent, FOLDER_PATH, "/settings").await
}

/// Starts daily backups in the chosen folder, and goes on to `next_path`. After a failure it
/// returns to `choice_path`, for another try.
pub async fn schedule(
    context: &PageContext,
    sent: &FormData,
    choice_path: &str,
    next_path: &str,
) -> PageResult {
    let Some(folder) = chosen_folder(sent) else {
        return Ok(redirect(choice_path));
    };

    let request = ScheduleBackups {
        folder: folder.to_owned(),
        keep: context.call(ShowBackups::new()).await?.keep,
    };
    let backups = context.call_or_redirect(request, choice_path).await?;

    let message = html! {
        (success_text("backups-page-saved"))
        @if backups.same_disk { " " (say("backups-same-disk")) }
    };
    Ok(context.redirect_with_message(next_path, message))
}

async fn stop(context: PageContext) -> PageResult {
    context.call(StopBackups::new()).await?;
    Ok(context.redirect_with_message("/settings", "backups-stopped"))
}

/// Renders Today's notice that there is no recent backup. A company's database has backups of its
/// own, and a demo needs none.
pub async fn reminder(context: &PageContext) -> Html {
    let host = context.page.host();
    if host.is_demo() || host.is_shard() {
        return Html::default();
    }
    let Ok(backups) = context.try_call(ShowBackups::new()).await else {
        return Html::default();
    };
    if backups.relay.as_ref().is_some_and(|kept| kept.is_healthy()) {
        return Html::default();
    }

    match timestamp_of(&backups.last) {
        None => reminder_notice(say("backups-today-none")).to_html(),
        Some(day) if is_older(day, BACKUP_RECENT_DAYS) => {
            reminder_notice(say(msg!("backups-today-old", day))).to_html()
        }
        Some(_) => Html::default(),
    }
}

/// Returns a notice that leads to the backups in Settings.
pub fn reminder_notice(text: Html) -> Notice {
    Notice::new(Icon::Lock, text).link(IN_SETTINGS, "label-back-up")
}

/// Says until when the daily backups may hold what is removed now.
pub async fn holding(context: &PageContext) -> Option<Html> {
    let backups = context.try_call(ShowBackups::new()).await.ok()?;
    let day = timestamp_of(&backups.holds_until)?;
    Some(paragraph(msg!("backups-hold", day)))
}

/// Returns a news item if the daily backups can't be saved, or were ended by a restore.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let backups = reader.call(ShowBackups::new()).await?;
    let line = match folder_problem(&backups) {
        Some(problem) => say(problem),
        None if backups.before_restore.is_some() => say("backups-today-restored"),
        None => return Ok(Vec::new()),
    };

    let item = NewsItem::new(Rank::Waits, "backups-page-title", IN_SETTINGS, line)
        .icon(Icon::Warning)
        .tag(Tone::Bad, "backups-page-failing")
        .action(FOLDER_PATH, "backups-page-choose")
        .without_done_button();
    Ok(vec![item])
}

fn is_older(at: Timestamp, days: u32) -> bool {
    time_text::now().since(at) > Duration::from_hours(24) * days
}
