//! The Settings screens: status, passphrase, language, backup and export.

use std::time::Duration;

use allod_api::{
    AuditAttempt, BACKUP_RECENT_DAYS, CheckJson, DownloadBackup, ExportPageJson, ExportRecords,
    ListDevices, NodeReach, RelayBackupJson, RunDoctor, ShowRelayBackup, ShowStatus, StatusJson,
    Url,
};
use allod_client::ClientError;
use allod_export::records::{ExportFormat, ExportWriter};
use allod_messages::{Facts, Lang};
use allod_protocol::model::time::Timestamp;
use allod_text::time_text;
use axum::{
    body::Body,
    http::{StatusCode, header::CONTENT_LENGTH},
    response::{IntoResponse, Response},
};
use maud::{Html, ToHtml, html};
use serde_json::json;

use crate::{
    devices,
    framework::{
        Field, FormData, PageContext, PageError, PageResult, ReplaceableScreen, Routes, Section,
        Tab, Topic, parse_choice, parts::*, redirect, timestamp_of,
    },
    recovery::{SHEET, words_field},
    relay_backup, relays, relocation,
};

/// The exports that every device offers: each one's query, and the id of its name.
const EXPORTS: [(&str, &str); 2] = [
    ("json", "page-files-export"),
    ("vcard", "page-export-contacts"),
];
/// The further exports of a person's computer.
const HOUSEHOLD_EXPORTS: [(&str, &str); 3] = [
    ("ics", "page-export-events"),
    ("csv&kind=transaction", "page-export-payments"),
    ("csv&kind=consumption", "page-export-energy"),
];

pub fn routes() -> Routes {
    Routes::new()
        .get("/settings", show_settings)
        .get("/settings/check", run_checks)
        .post("/settings/copy", download_backup)
        .get("/settings/everything", download_export)
        .post("/settings/language", set_language)
}

async fn show_settings(context: PageContext) -> PageResult {
    let status = context
        .call(ShowStatus::new().brief(context.is_company()))
        .await?;
    let (last_local_backup, daily_backups) = context.page.device().backups(&context).await?;
    let at_relay = context.call(ShowRelayBackup::new()).await?;
    let last_backup = last_local_backup.max(timestamp_of(&at_relay.last));

    let left = html! {
        (render_backups(&context, last_backup, &at_relay, daily_backups).await?)
        (render_unlocking(&context).await?)
    };
    let right = html! {
        (render_this_device(&context, &status).await?)
        (context.section(Section::Settings).await?)
        @if !context.is_company() { (devices::setting()) }
        (relocation::setting(&context))
        (relays::setting(if context.is_phone() { "phone" } else { status.reach.as_str() }))
    };

    context
        .screen(Tab::Settings, "page-place-settings")
        .show(html! {
            (headline("page-place-settings"))
            @if let Some(notice) = find_notice(&context, &status) { (notice) }
            (even_sides(left, right))
        })
}

/// Returns the notice about what is most wrong with the node, if anything is.
fn find_notice(context: &PageContext, status: &StatusJson) -> Option<Notice> {
    // A problem with a peer is shown under Companies instead.
    let problem = status
        .last_problem
        .as_ref()
        .filter(|problem| problem.peer.is_none());
    if let Some(text) = problem.and_then(|problem| locale().terminal_line(&problem.id)) {
        return Some(Notice::warning(text.to_html()).link("/settings/check", "page-check"));
    }
    if context.is_company() && status.reach == NodeReach::None {
        return Some(Notice::warning("page-relays-needed-shop"));
    }
    None
}

async fn render_backups(
    context: &PageContext,
    last_backup: Option<Timestamp>,
    at_relay: &RelayBackupJson,
    daily_backups: Html,
) -> Result<Card, PageError> {
    let recent = Duration::from_hours(24) * BACKUP_RECENT_DAYS;
    let is_overdue =
        !at_relay.is_healthy() && last_backup.is_none_or(|at| time_text::now().since(at) >= recent);
    // A phone's backup is of no use without its words, so that button first leads to them.
    let needs_words = context
        .page
        .host()
        .phone()
        .is_some_and(|phone| !phone.has_sheet());
    let download = html! {
        form method="post" action=(context.form_action("/settings/copy")) data-download {
            button.quiet { (say(if needs_words { "page-copy-words-first" } else { "page-copy-do" })) }
        }
    };

    let when = last_backup.map_or_else(
        || say("page-copy-never"),
        |at| locale().moment(at).to_html(),
    );
    let mut last = Row::new("page-settings-copied").line(when);
    if is_overdue {
        last = last.tag(Tone::Bad, "page-copy-needed");
    }
    let mut list = vec![last.action(download).to_html(), daily_backups];
    if offers_relay_backup(context, at_relay).await? {
        let title = || say("page-settings-at-relay");
        let row = Row::new(title())
            .line(relay_backup::live_state(at_relay))
            .action(row_link(relay_backup::HERE, "page-open", title()));
        list.push(row.to_html());
    }

    Ok(Card::new("page-copy-title")
        .id("copies")
        .link(Topic::Backups.path(), "page-help")
        .part(rows(list))
        .part(render_exports(context).await?))
}

/// Whether the backup at a relay has a row. A phone has no other automatic backup, and a backup
/// that a relay still holds is always shown.
async fn offers_relay_backup(
    context: &PageContext,
    at_relay: &RelayBackupJson,
) -> Result<bool, PageError> {
    if context.is_company() {
        return Ok(false);
    }

    let is_in_use = at_relay.relay.is_some() || !at_relay.deleting.is_empty();
    Ok(context.is_phone() || is_in_use || context.has_relay_or_company().await?)
}

async fn render_exports(context: &PageContext) -> Result<Html, PageError> {
    let mut exports = EXPORTS.to_vec();
    if !context.is_company() && !context.is_phone() {
        exports.extend(HOUSEHOLD_EXPORTS);
    }

    let mut list = vec![context.section(Section::Exports).await?];
    list.extend(
        exports
            .into_iter()
            .map(|(query, name)| export_row(query, name).to_html()),
    );
    Ok(fold(
        "page-leaving",
        html! { (footnote("page-leaving-what")) (rows(list)) },
    ))
}

/// A row that downloads an export. `query` begins with its format.
pub fn export_row(query: &str, name: &'static str) -> Row {
    Row::plain(link_to(
        format!("/settings/everything?format={query}"),
        name,
    ))
}

async fn render_unlocking(context: &PageContext) -> Result<Card, PageError> {
    let host = context.page.host();
    let mut card = Card::new("page-settings-in");
    if !context.is_phone() && !host.is_shard() {
        card = card.part(render_passphrase_form(context));
    }

    card = card.part(render_words_form(context));
    if host.has_passphrase() {
        card = card.part(context.section(Section::Unlocking).await?);
    }
    Ok(card)
}

fn render_passphrase_form(context: &PageContext) -> Html {
    let has_passphrase = context.page.host().has_passphrase();
    let fields = html! {
        @if has_passphrase { (Field::passphrase("old", "page-passphrase-now")) }
        (Field::new_passphrase("page-passphrase-new", false))
    };
    let summary = if has_passphrase {
        "page-passphrase-change"
    } else {
        "page-passphrase-set"
    };
    context.folded_form(summary, "/settings/passphrase", "page-save", fields)
}

/// Renders the form that checks a computer's 24 words, or the way to a phone's recovery sheet.
fn render_words_form(context: &PageContext) -> Html {
    if context.is_phone() {
        let path = Url::new(SHEET).with_param("then", "/settings");
        let action = row_link(path, "page-open", say("restore-sheet"));
        return rows([Row::new("restore-sheet").action(action)]);
    }

    context.folded_form(
        "page-words-check",
        "/settings/words",
        "page-check",
        words_field("", false),
    )
}

async fn render_this_device(context: &PageContext, status: &StatusJson) -> Result<Card, PageError> {
    let started_at = time_text::now().before(Duration::from_secs(status.uptime_s));
    let running = Row::new("page-settings-runs")
        .line(locale().since(started_at).to_html())
        .action(row_link("/settings/check", "page-check", "Allod"));
    let reach = if context.is_company() {
        render_company_reach(status)
    } else {
        render_peers_online(context, status).await?
    };

    let list = rows([render_language(context), running, reach]);
    Ok(Card::new("page-settings-doing").part(list))
}

fn render_company_reach(status: &StatusJson) -> Row {
    let state = match status.outside.as_ref().and_then(|outside| outside.reached) {
        _ if status.reach == NodeReach::None => say("page-no"),
        Some(at) => say(msg!("page-settings-reached", at)),
        None => say("page-settings-not-reached"),
    };
    let title = || say("page-settings-companies");
    Row::new(title())
        .line(state)
        .action(row_link("/settings/reach", "page-change", title()))
}

async fn render_peers_online(context: &PageContext, status: &StatusJson) -> Result<Row, PageError> {
    let has_devices = !context
        .list_first_page(ListDevices::new())
        .await?
        .is_empty();
    let title = if has_devices {
        "devices-page-reached"
    } else {
        "page-settings-companies"
    };

    let online = status.peers.as_ref().map_or(0, |peers| peers.online);
    let count = status.peers.as_ref().map_or(0, |peers| peers.paired);
    Ok(Row::new(title).end(say(msg!("page-settings-online", online, count))))
}

/// Renders the language, with a button that changes to the other one.
fn render_language(context: &PageContext) -> Row {
    let (current_name, other, other_name) = match lang() {
        Lang::English => ("English", Lang::French, "Français"),
        Lang::French => ("Français", Lang::English, "English"),
    };
    let code = other.as_str();
    let button = html! { button.quiet name="lang" value=(code) lang=(code) { (other_name) } };

    Row::new("page-first-language-word")
        .line(current_name.to_html())
        .action(context.post_form("/settings/language", button))
}

async fn set_language(context: PageContext, sent: FormData) -> PageResult {
    if context.lists_customers() {
        context.call(AuditAttempt::new("set_language")).await?;
    }
    context.page.host().set_lang(sent.lang());
    Ok(redirect("/settings"))
}

/// Runs the doctor's checks. They read the whole store, which can take a while.
async fn run_checks(context: PageContext) -> PageResult {
    let checks = context.call(RunDoctor::new()).await?.checks;
    let describe = |check: &CheckJson| {
        let line = locale().terminal_line(msg!(check.id, ..Facts::from_map(&check.facts)));
        Row::plain(html! { p.sentence { (line.as_ref().unwrap_or(&check.detail)) } })
    };
    let mut problems = Vec::new();
    for check in checks.iter().filter(|check| check.needs_action()) {
        problems.push(describe(check).badge(icon_badge(Tone::Bad, Icon::Warning)));
    }
    let gaps = Vec::from_iter(checks.iter().filter(|check| check.is_gap()).map(describe));

    let count = checks.len() - problems.len() - gaps.len();
    // A phone checks only its logs.
    let passed = match (context.is_phone(), problems.is_empty()) {
        (true, true) => Some(say("phone-checked")),
        (true, false) => None,
        (false, _) => Some(say(msg!("page-checked-others", count))),
    };
    let passed = passed.map(|text| Row::plain(text).badge(icon_badge(Tone::Good, Icon::Check)));

    context.screen(Tab::Settings, "page-checked-title").show(html! {
        (back_link("/settings", "page-place-settings"))
        div data-still { (headline("page-checked-title")) }
        (card(rows(problems.into_iter().chain(passed))))
        @if !gaps.is_empty() {
            (Card::new("page-checked-gaps").part(rows(gaps)).padded(footnote("page-checked-gaps-lead")))
        }
    })
}

/// Sends a body as a download, named after today and with this extension.
pub fn attached(name: &str, kind: &'static str, body: Body) -> Response {
    let now = time_text::rfc3339(time_text::now());
    allod_messages::letter_format::attachment(&format!("allod-{now:.10}.{name}"), kind, body)
}

/// A backup, which the 24 words open.
async fn download_backup(context: PageContext) -> PageResult {
    context
        .allow_replacement(ReplaceableScreen::NeedsRecoveryPhrase("/settings#copies"))
        .await?;
    let download = context
        .client
        .download(DownloadBackup::new())
        .await
        .map_err(|error| context.error_screen(&error))?;

    // With the length, the browser shows the progress and notices a download that was cut short.
    let length = download
        .header(CONTENT_LENGTH.as_str())
        .map(|length| [(CONTENT_LENGTH, length.to_owned())]);
    Ok((
        length,
        attached("backup", "application/octet-stream", download.into_body()),
    )
        .into_response())
}

/// All records, or those of one kind, as one document for other programs.
async fn download_export(context: PageContext, wanted: FormData) -> PageResult {
    context
        .allow_replacement(ReplaceableScreen::Export(wanted.value("format")))
        .await?;
    let format: ExportFormat = parse_choice(wanted.value_or("format", "json"))
        .map_err(|_| StatusCode::BAD_REQUEST.into_response())?;
    let request = || {
        ExportRecords::new()
            .limit(500)
            .kind(wanted.non_empty("kind").or(format.kind()))
    };
    let ExportPageJson { exported, mut page } = context.call(request()).await?;
    let broken = |_| context.error_screen(&ClientError::Broken(String::new()));
    let mut document =
        ExportWriter::begin(Vec::new(), format, &exported.to_string()).map_err(broken)?;

    loop {
        for record in &page.items {
            document.add(&json!(record)).map_err(broken)?;
        }
        let Some(next) = &page.next else { break };
        page = context.call(request().after(next)).await?.page;
    }

    let (written, _) = document.finish().map_err(broken)?;
    let (extension, media_type) = format.extension_and_media_type();
    Ok(attached(extension, media_type, written.into()))
}
