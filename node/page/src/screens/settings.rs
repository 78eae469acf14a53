//! The Settings screens (status, passphrase, language, backup and export) and the unlock screen.

use allod_api::{
    ChangePassphrase, CheckJson, DownloadBackup, ExportPageJson, ExportRecords, ListDevices, Lock,
    NodeReach, RunDoctor, Secret, ShowMarketBackup, ShowStatus, Unlock, Url, VaultState,
};
use allod_client::ClientError;
use allod_formats::{
    export::{ExportFormat, ExportWriter},
    time_text,
};
use allod_messages::{Facts, Lang};
use allod_protocol::model::refusal::Code;
use axum::{
    body::Body,
    http::{StatusCode, header::CONTENT_LENGTH},
    response::{IntoResponse, Response},
    routing,
};
use maud::{Markup, Render, html};
use serde_json::json;

use crate::{
    framework::{
        Field, FormData, PageContext, PageResult, ReplaceableScreen, Routes, Section, Tab,
        context::MaybeLockedContext, document::bare_screen, parse_choice, parts::*, redirect,
        timestamp_of, warning_span,
    },
    market_backup,
    recovery::words_field,
};

pub fn routes() -> Routes {
    Routes::new()
        .get("/settings", settings)
        .get("/settings/check", check)
        .post("/settings/copy", copy)
        .get("/settings/everything", everything)
        .post("/settings/passphrase", passphrase)
        .post("/settings/words", words)
        .post("/settings/language", language)
        .post("/lock", lock)
        .route("/open", routing::get(ask_first).post(open))
}

async fn settings(context: PageContext) -> PageResult {
    let status = context
        .call(ShowStatus::new().brief(context.is_company()))
        .await?;
    let (copied, automatic_backups) = context.page.features().backups(&context).await?;
    let kept = context.call(ShowMarketBackup::new()).await?;
    let copied = copied.max(timestamp_of(&kept.last));
    let days =
        copied.map(|at| time_text::now().as_millis().saturating_sub(at.as_millis()) / 86_400_000);
    let is_old =
        !kept.is_healthy() && days.is_none_or(|days| days >= allod_api::BACKUP_RECENT_DAYS.into());
    let began = time_text::now().before(std::time::Duration::from_secs(status.uptime_s));
    let is_out_of_reach = context.is_company() && status.reach == NodeReach::None;
    let (online, paired) = status
        .peers
        .map_or((0, 0), |peers| (peers.online, peers.paired));
    let problem = status
        .last_problem
        // A problem with a peer is shown under Companies instead.
        .filter(|problem| problem.peer.is_none())
        .and_then(|problem| locale().terminal_line(&problem.id));

    let reach = match status.outside.and_then(|outside| outside.reached) {
        _ if !context.is_company() => say(msg!("page-settings-online", online, count = paired)),
        _ if is_out_of_reach => say("page-no"),
        Some(at) => say(msg!("page-settings-reached", at)),
        None => say("page-settings-not-reached"),
    };
    let has_devices = !context.is_company()
        && !context
            .list_first_page(ListDevices::new())
            .await?
            .is_empty();
    let reached = if has_devices {
        "devices-page-reached"
    } else {
        "page-settings-companies"
    };
    let copied = copied.map_or_else(|| say("page-never"), |at| locale().moment(at).render());

    context.screen(Tab::Settings, "page-place-settings").show(html! {
        div.top {
            h1 {
                @if problem.is_some() {
                    (msg!("page-checked-title", count = 1_u64))
                } @else if is_out_of_reach {
                    (say("page-settings-out-of-reach"))
                } @else {
                    (say(if is_old { "page-settings-copy-first" } else { "page-settings-well" }))
                }
            }
            @if is_out_of_reach { (lead_line("page-markets-needed-shop")) }
            @if is_old {
                @match days {
                    Some(count) => (lead_line(msg!("page-copy-days", count))),
                    None => (lead_line("page-copy-never")),
                }
                @if context.is_phone() {
                    (action_row_to(market_backup::HERE, "page-copy-do"))
                } @else {
                    form.actions method="post" action=(context.form_action("/settings/copy")) data-download {
                        (main_button("page-copy-do"))
                    }
                }
            }
        }
        section.part {
            (subheading("page-settings-doing"))
            ul.ledger {
                (status_row("page-settings-runs", success_text(locale().since(began).render()), false))
                (status_row(reached, reach, is_out_of_reach))
                (status_row("page-settings-copied", copied, is_old))
                @if let Some(problem) = problem { li { p.late { (problem) } } }
            }
            @if context.is_company() { (link_line("/settings/reach", "page-settings-reach")) }
            (link_line("/settings/check", if context.is_phone() { "phone-check" } else { "page-settings-check" }))
        }
        (context.section(Section::Settings).await?)
        @if !context.is_company() { (crate::devices::setting()) }
        (crate::markets::setting(if context.is_phone() { "phone" } else { status.reach.as_str() }))
        section.part {
            (subheading("page-settings-in"))
            ul.ledger {
                @if context.is_phone() {
                    @if context.page.host().has_passphrase() {
                        (setting("page-passphrase", "phone-passphrase-what", removal_form(&context)))
                    }
                } @else if !context.page.host().is_shard() {
                    (setting("page-passphrase", "page-passphrase-what", passphrase_form(&context)))
                }
                @let words_what = if context.is_phone() { "phone-words-why" } else { "page-words-what" };
                (setting("page-words-word", words_what, words_form(&context).await))
                @if context.page.host().has_passphrase() { (context.section(Section::Unlocking).await?) }
                @if context.can_lock() {
                    @let button = context.post_button("", "second", "/lock", "page-lock-now");
                    @let what = if context.is_phone() { "phone-lock-what" } else { "page-lock-what" };
                    (setting("page-lock", what, button))
                }
            }
        }
        (context.part_form("/settings/language", html! {
            fieldset {
                (legend("page-first-language-word"))
                div.choices {
                    @for (lang, name) in [(Lang::English, "English"), (Lang::French, "Français")] {
                        div.choice {
                            input type="radio" name="lang" id=(lang.as_str()) value=(lang.as_str())
                                checked[lang == locale().lang()];
                            label for=(lang.as_str()) lang=(lang.as_str()) { (name) }
                        }
                    }
                }
            }
            (secondary_submit("page-language-use"))
        }))
        section.part #copies {
            (subheading("page-copy-title"))
            (paragraph("page-copy-what"))
            (context.one_shard_note("page-shards-copy"))
            form method="post" action=(context.form_action("/settings/copy")) data-download {
                button.plain { (say(if context.is_phone() { "market-backup-file" } else { "page-copy-do" })) }
            }
            (automatic_backups)
            @if !context.is_company() {
                (market_backup::state(&kept))
                (link_line(market_backup::HERE, "market-backup-title"))
            }
        }
        section.part {
            (subheading("page-leaving"))
            (paragraph("page-leaving-what"))
            (context.one_shard_note("page-shards-copy"))
            (context.section(Section::Exports).await?)
            @for (wanted, id) in [
                ("json", "page-files-export"),
                ("vcard", "page-export-contacts"),
                ("ics", "page-export-events"),
                ("csv&kind=transaction", "page-export-payments"),
                ("csv&kind=consumption", "page-export-energy"),
            ].into_iter().take(if context.is_company() || context.is_phone() { 2 } else { usize::MAX }) {
                p { a href={ "/settings/everything?format=" (wanted) } { (say(id)) } }
            }
        }
    })
}

fn status_row(label: impl Phrase, value: Markup, is_late: bool) -> Markup {
    html! { li { div.row { span { (label.markup()) } span.end.late[is_late] { (value) } } } }
}

/// An entry of a list in Settings.
pub fn setting(title: impl Phrase, explanation: impl Phrase, control: Markup) -> Markup {
    html! { li { h3 { (title.markup()) } (paragraph(explanation)) (control) } }
}

fn passphrase_form(context: &PageContext) -> Markup {
    let is_protected = context.page.host().has_passphrase();
    let fields = html! {
        @if is_protected { (Field::passphrase("old", "page-passphrase-now")) }
        (Field::new_passphrase("page-passphrase-new", false))
    };
    let action = if is_protected {
        "page-change-it"
    } else {
        "page-passphrase-set"
    };
    context.folded_form(action, "/settings/passphrase", action, fields)
}

/// A phone can't set a passphrase, but may have one from an earlier version.
fn removal_form(context: &PageContext) -> Markup {
    let field = html! { (Field::passphrase("old", "page-passphrase-now")) };
    context.folded_form(
        "phone-passphrase-remove",
        "/settings/passphrase",
        "phone-passphrase-remove",
        field,
    )
}

async fn words_form(context: &PageContext) -> Markup {
    if context
        .allow_replacement(ReplaceableScreen::NeedsRecoveryPhrase("/settings"))
        .await
        .is_err()
    {
        return link_line(
            Url::new("/words").with_param("then", "/settings"),
            "phone-words-show",
        );
    }
    context.folded_form(
        "page-words-check",
        "/settings/words",
        "page-check",
        words_field("", false),
    )
}

async fn passphrase(context: PageContext, sent: FormData) -> PageResult {
    let mut request = ChangePassphrase::new().old(sent.secret("old"));
    let mut done = "phone-passphrase-removed";
    if !context.is_phone() {
        let new = sent.new_passphrase().map_err(|wrong| {
            context.redirect_with_message("/settings", warning_span(say(wrong)))
        })?;
        request = request.next(Secret::new(new));
        done = if context.page.host().has_passphrase() {
            "page-passphrase-changed"
        } else {
            "page-passphrase-is-set"
        };
    }

    match context.try_call(request).await {
        Ok(_) => Ok(context.redirect_with_success("/settings", done)),
        Err(ClientError::Rejected(error)) => Ok(
            context.redirect_with_message("/settings", warning_span(context.error_text(&error)))
        ),
        Err(error) => Err(context.error_screen(&error)),
    }
}

/// Checks the 24 words. The node does not keep them, so it can't say which one is wrong.
async fn words(context: PageContext, sent: FormData) -> PageResult {
    match context
        .try_call(Unlock::new().phrase(Secret::new(sent.value("words"))))
        .await
    {
        Ok(_) => Ok(context.redirect_with_success("/settings", "page-words-right")),
        Err(ClientError::Rejected(_)) => {
            Ok(context.redirect_with_message("/settings", failure_text("page-locked-wrong-words")))
        }
        Err(error) => Err(context.error_screen(&error)),
    }
}

async fn language(context: PageContext, sent: FormData) -> PageResult {
    if context.is_company() {
        context
            .call(allod_api::AuditAttempt::new("set_language"))
            .await?;
    }
    context.page.host().set_lang(sent.lang());
    Ok(redirect("/settings"))
}

/// Runs the doctor's checks. They read the whole store, which can take a while.
async fn check(context: PageContext) -> PageResult {
    let checks = context.call(RunDoctor::new()).await?.checks;
    let bad = checks.iter().filter(|check| check.needs_action()).count();
    let gaps = Vec::from_iter(checks.iter().filter(|check| check.is_gap()));
    let said = |check: &CheckJson| {
        locale()
            .terminal_line(msg!(check.id, ..Facts::from_map(&check.facts)))
            .unwrap_or_else(|| check.detail.clone())
    };
    let title = match bad {
        // A phone checks only its logs.
        0 if context.is_phone() => "phone-checked",
        0 if !gaps.is_empty() => "page-checked-but-gaps",
        _ => "page-checked-title",
    };

    context.screen(Tab::Settings, "page-place-settings").show(html! {
        (back_link("/settings", "page-place-settings"))
        div.top data-still { h1 { (msg!(title, count = bad)) } }
        ul.ledger {
            @for check in checks.iter().filter(|check| check.needs_action()) {
                li { p { b { (said(check)) } } }
            }
            @let count = checks.len() - bad - gaps.len();
            @if !context.is_phone() {
                (status_row(msg!("page-checked-others", count), success_text("page-checked-well"), false))
            }
        }
        @if !gaps.is_empty() {
            section.part {
                (subheading("page-checked-gaps"))
                (paragraph("page-checked-gaps-lead"))
                ul.ledger { @for gap in &gaps { li { p { (said(gap)) } } } }
            }
        }
    })
}

pub fn attached(name: &str, kind: &'static str, body: Body) -> Response {
    let now = time_text::rfc3339(time_text::now());
    allod_messages::letter_format::attachment(&format!("allod-{now:.10}.{name}"), kind, body)
}

/// A backup, which the 24 words open.
async fn copy(context: PageContext) -> PageResult {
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
async fn everything(context: PageContext, wanted: FormData) -> PageResult {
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

async fn lock(context: PageContext) -> PageResult {
    context.call(Lock::new()).await?;
    Ok(redirect("/open"))
}

async fn ask_first(MaybeLockedContext(context): MaybeLockedContext) -> PageResult {
    if context.page.host().is_first_visit() {
        return Ok(redirect("/first"));
    }
    Ok(ask(&context, "", None).await)
}

/// Asks for the passphrase or the 24 words. The title says whether the node is locked or only the
/// session.
async fn ask(context: &PageContext, words: &str, wrong: Option<&str>) -> Response {
    let status = context.try_call(ShowStatus::new().brief(true)).await;
    let sealed = !status.is_ok_and(|status| status.vault == VaultState::Open);
    let (title, lead) = match (sealed, context.page.host().is_assistant_connected()) {
        (true, _) => ("page-locked-title", "page-locked-lead"),
        (false, true) => ("agent-door", "agent-door-why"),
        (false, false) => ("page-closed-title", "page-closed-lead"),
    };
    let action =
        context.form_action(Url::new("/open").with_param("then", &context.query.return_path()));
    let by_words = !words.is_empty();
    let wrong_pass = if by_words { None } else { wrong };
    let wrong_words = if by_words { wrong } else { None };
    let is_protected = context.page.host().has_passphrase();

    let content = html! {
        (heading(title, lead))
        form.part method="post" action=(action) {
            @if is_protected {
                div.field {
                    label for="pass" { (say("page-passphrase")) }
                    @if let Some(wrong) = wrong_pass { p.late #said { (say(wrong)) } }
                    input #pass type="password" name="pass" autocomplete="current-password" autofocus[!by_words]
                        aria-invalid=[wrong_pass.map(|_| "true")] aria-describedby=[wrong_pass.map(|_| "said")];
                }
            }
            (submit("page-open"))
        }
        @if is_protected {
            details open[by_words] {
                (summary_line("page-forgotten"))
                form.opened method="post" action=(action) {
                    @if let Some(wrong) = wrong_words { p.late #said { (say(wrong)) } }
                    (words_field(words, by_words))
                    @if !context.is_phone() { (Field::new_passphrase("page-passphrase-new", false)) }
                    (secondary_submit("page-open"))
                }
            }
        }
    };
    bare_screen(StatusCode::OK, title, &content)
}

async fn open(MaybeLockedContext(context): MaybeLockedContext, sent: FormData) -> PageResult {
    let words = sent.value("words");
    let (unlock, wrong) = match sent.new_passphrase() {
        _ if words.is_empty() => (
            Unlock::new().passphrase(sent.secret("pass")),
            "page-locked-wrong",
        ),
        Err(wrong) if !context.is_phone() => return Ok(ask(&context, words, Some(wrong)).await),
        _ => (
            Unlock::new().phrase(Secret::new(words)),
            "page-locked-wrong-words",
        ),
    };

    match context.try_call(unlock).await {
        Ok(_) => context.unlock_session(),
        Err(ClientError::Rejected(error))
            if matches!(
                error.code.known(),
                Some(Code::Locked | Code::Invalid | Code::Usage)
            ) =>
        {
            return Ok(ask(&context, words, Some(wrong)).await);
        }
        Err(error) => return Err(context.error_screen(&error)),
    }

    if !words.is_empty() {
        let request = ChangePassphrase::new().phrase(Secret::new(words));
        if context.is_phone() {
            context.call(request).await?;
            context.set_flash(success_text("phone-passphrase-removed"));
        } else {
            context
                .call(request.next(Secret::new(sent.untrimmed("p1"))))
                .await?;
            context.set_flash(success_text("page-passphrase-changed"));
        }
    }
    Ok(redirect(context.query.return_path()))
}
