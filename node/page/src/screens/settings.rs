//! The Settings screens (status, passphrase, language, backup and export) and the unlock screen.

use allod_api::{
    ChangePassphrase, CheckJson, DownloadBackup, ExportPageJson, ExportRecords, Lock, NodeReach, RunDoctor, Secret,
    ShowStatus, Unlock, Url, VaultState,
};
use allod_client::ClientError;
use allod_formats::{
    export::{Document, ExportFormat},
    time_text,
};
use allod_messages::{Facts, Lang};
use allod_protocol::model::refusal::Code;
use axum::{
    Router,
    body::Body,
    http::StatusCode,
    response::{IntoResponse, Response},
    routing,
};
use maud::{Markup, html};
use serde::Deserialize;
use serde_json::json;

use crate::framework::{
    Field, FormData, Handover, Page, PageContext, PageResult, Section, Tab, back, context::Sleeper, document::bare,
    get, go, late, post,
};

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/settings", get(settings))
        .route("/settings/check", get(check))
        .route("/settings/copy", post(copy))
        .route("/settings/everything", get(everything))
        .route("/settings/passphrase", post(passphrase))
        .route("/settings/words", post(words))
        .route("/settings/language", post(language))
        .route("/lock", post(lock))
        .route("/open", routing::get(ask_first).post(open))
}

async fn settings(context: PageContext) -> PageResult {
    let status = context.call(ShowStatus::new().brief(context.is_company())).await?;
    let locale = &context.locale;
    let (copied, automatic_backups) = context.page.features().backups(&context).await?;
    let days = copied.map(|at| time_text::now().as_millis().saturating_sub(at.as_millis()) / 86_400_000);
    let is_old = days.is_none_or(|days| days >= allod_api::BACKUP_RECENT_DAYS.into());
    let began = time_text::now().before(std::time::Duration::from_secs(status.uptime_s));
    let is_out_of_reach = context.is_company() && status.reach == NodeReach::None;
    let (online, paired) = status.peers.map_or((0, 0), |peers| (peers.online, peers.paired));
    let problem = status
        .last_problem
        // A problem with a peer is shown under Companies instead.
        .filter(|problem| problem.peer.is_none())
        .and_then(|problem| locale.terminal(&problem.id));
    let content = html! {
        div.top {
            h1 {
                @if problem.is_some() {
                    (locale.say(msg!("page-checked-title", count = 1_u64)))
                } @else if is_out_of_reach {
                    (locale.say("page-settings-out-of-reach"))
                } @else {
                    (locale.say(if is_old { "page-settings-copy-first" } else { "page-settings-well" }))
                }
            }
            @if is_out_of_reach { p.lead { (locale.say("page-markets-needed-shop")) } }
            @if is_old {
                p.lead {
                    @match days {
                        Some(days) => (locale.say(msg!("page-copy-days", count = days))),
                        None => (locale.say("page-copy-never")),
                    }
                }
                form.actions method="post" action=(context.to("/settings/copy")) data-download {
                    button { (locale.say("page-copy-do")) }
                }
            }
        }
        section.part {
            h2 { (locale.say("page-settings-doing")) }
            ul.ledger {
                li {
                    div.row {
                        span { (locale.say("page-settings-runs")) } span.end { span.best { (locale.since(began)) } }
                    }
                }
                li {
                    div.row {
                        span { (locale.say("page-settings-companies")) }
                        span.end {
                            @if context.is_company() {
                                @match (is_out_of_reach, status.reachable) {
                                    (false, _) => (locale.say("page-yes")),
                                    (true, true) => (locale.say("page-settings-nearby-only")),
                                    (true, false) => (locale.say("page-no")),
                                }
                            } @else {
                                (locale.say(msg!("page-settings-online", online, count = paired)))
                            }
                        }
                    }
                }
                li {
                    div.row {
                        span { (locale.say("page-settings-copied")) }
                        span.end.late[is_old] {
                            @match copied { Some(at) => (locale.moment(at)), None => (locale.say("page-never")) }
                        }
                    }
                }
                @if let Some(problem) = problem { li { p.late { (problem) } } }
            }
            p { (locale.link("/settings/check", "page-settings-check")) }
        }
        (context.section(Section::Settings).await?)
        (crate::markets::setting(locale, status.reach.as_str()))
        section.part {
            h2 { (locale.say("page-settings-in")) }
            ul.ledger {
                @if !context.page.host().is_of_shard() {
                    li {
                        h3 { (locale.say("page-passphrase")) } p { (locale.say("page-passphrase-what")) }
                        details { summary { (locale.say("page-change-it")) } (passphrase_form(&context)) }
                    }
                }
                li {
                    h3 { (locale.say("page-words-word")) } p { (locale.say("page-words-what")) }
                    details {
                        summary { (locale.say("page-words-check")) }
                        form.opened method="post" action=(context.to("/settings/words")) {
                            (words_field(&context, "", false)) (locale.submit("page-check"))
                        }
                    }
                }
                @if context.page.host().is_protected() { (context.section(Section::Unlocking).await?) }
                @if !context.page.host().is_of_shard() {
                    li {
                        h3 { (locale.say("page-lock")) }
                        p { (locale.say("page-lock-what")) }
                        form method="post" action=(context.to("/lock")) {
                            button.second { (locale.say("page-lock-now")) }
                        }
                    }
                }
            }
        }
        form.part method="post" action=(context.to("/settings/language")) {
            fieldset {
                legend { (locale.say("page-first-language-word")) }
                div.choices {
                    @for (lang, name) in [(Lang::English, "English"), (Lang::French, "Français")] {
                        div.choice {
                            input type="radio" name="lang" id=(lang.as_str()) value=(lang.as_str())
                                checked[lang == locale.lang()];
                            label for=(lang.as_str()) lang=(lang.as_str()) { (name) }
                        }
                    }
                }
            }
            div.actions { button.second { (locale.say("page-language-use")) } }
        }
        section.part #copies {
            h2 { (locale.say("page-copy-title")) }
            p { (locale.say("page-copy-what")) }
            (context.one_shard_note("page-shards-copy"))
            form method="post" action=(context.to("/settings/copy")) data-download {
                button.plain { (locale.say("page-copy-do")) }
            }
            (automatic_backups)
        }
        section.part {
            h2 { (locale.say("page-leaving")) }
            p { (locale.say("page-leaving-what")) }
            (context.one_shard_note("page-shards-copy"))
            (context.section(Section::Exports).await?)
            @for (wanted, id) in [
                ("json", "page-files-export"),
                ("vcard", "page-export-contacts"),
                ("ics", "page-export-events"),
                ("csv&kind=transaction", "page-export-payments"),
                ("csv&kind=consumption", "page-export-energy"),
            ].into_iter().take(if context.is_company() { 2 } else { usize::MAX }) {
                p { a href={ "/settings/everything?format=" (wanted) } { (locale.say(id)) } }
            }
        }
    };
    Ok(context.screen(Tab::Settings, &locale.text("page-place-settings"), &content))
}

fn passphrase_form(context: &PageContext) -> Markup {
    html! {
        form.opened method="post" action=(context.to("/settings/passphrase")) {
            (Field::passphrase("old", context.locale.say("page-passphrase-now")))
            (Field::new_passphrase(&context.locale, "page-passphrase-new", false))
            (context.locale.submit("page-change-it"))
        }
    }
}

async fn passphrase(context: PageContext, sent: FormData) -> PageResult {
    let new = sent.new_passphrase().map_err(|wrong| context.tell("/settings", late(context.locale.say(wrong))))?;
    let old = Some(sent.exact("old")).filter(|old| !old.is_empty());
    match context.try_call(ChangePassphrase::new().old(old.map(Secret::new)).next(Secret::new(new))).await {
        Ok(_) => Ok(context.done("/settings", context.locale.say("page-passphrase-changed"))),
        Err(ClientError::Answered(error)) => Ok(context.tell("/settings", late(context.reason(&error)))),
        Err(error) => Err(context.trouble(&error)),
    }
}

fn words_field(context: &PageContext, typed: &str, is_wrong: bool) -> Markup {
    html! {
        div.field {
            label for="words" { (context.locale.say("page-restore-words")) }
            textarea #words name="words" required autocomplete="off" autocapitalize="none" spellcheck="false" lang="en"
                autofocus[is_wrong] aria-describedby=[is_wrong.then_some("said")]
            {
                (typed)
            }
        }
    }
}

/// Checks the 24 words. The node does not keep them, so it can't say which one is wrong.
async fn words(context: PageContext, sent: FormData) -> PageResult {
    context.say_next(match context.try_call(Unlock::new().phrase(Secret::new(sent.one("words")))).await {
        Ok(_) => html! { span.best { (context.locale.say("page-words-right")) } },
        Err(ClientError::Answered(_)) => late(context.locale.say("page-locked-wrong-words")),
        Err(error) => return Err(context.trouble(&error)),
    });
    Ok(go("/settings"))
}

async fn language(context: PageContext, sent: FormData) -> Response {
    context.page.host().speak(if sent.one("lang") == "fr" { Lang::French } else { Lang::English });
    go("/settings")
}

/// Runs the doctor's checks. They read the whole store, which can take a while.
async fn check(context: PageContext) -> PageResult {
    let answer = context.call(RunDoctor::new()).await?;
    let locale = &context.locale;
    let checks = &answer.checks;
    let bad = checks.iter().filter(|check| check.needs_action()).count();
    let gaps = Vec::from_iter(checks.iter().filter(|check| check.is_gap()));
    let said = |check: &CheckJson| {
        locale.terminal(msg!(check.id, ..Facts::of_map(&check.facts))).unwrap_or_else(|| check.detail.clone())
    };
    let title = if bad == 0 && !gaps.is_empty() { "page-checked-but-gaps" } else { "page-checked-title" };
    let content = html! {
        (back("/settings", locale.say("page-place-settings")))
        div.top data-still { h1 { (locale.say(msg!(title, count = bad))) } }
        ul.ledger {
            @for check in checks.iter().filter(|check| check.needs_action()) {
                li { p { b { (said(check)) } } }
            }
            li {
                div.row {
                    span { (locale.say(msg!("page-checked-others", count = checks.len() - bad - gaps.len()))) }
                    span.end { span.best { (locale.say("page-checked-well")) } }
                }
            }
        }
        @if !gaps.is_empty() {
            section.part {
                h2 { (locale.say("page-checked-gaps")) }
                p { (locale.say("page-checked-gaps-lead")) }
                ul.ledger { @for gap in &gaps { li { p { (said(gap)) } } } }
            }
        }
    };
    Ok(context.screen(Tab::Settings, &locale.text("page-place-settings"), &content))
}

pub fn attached(name: &str, kind: &'static str, body: Body) -> Response {
    let day = time_text::rfc3339(time_text::now()).get(..10).unwrap_or_default().to_owned();
    allod_messages::letter_format::attachment(&format!("allod-{day}.{name}"), kind, body)
}

/// A backup, which the 24 words open.
async fn copy(context: PageContext) -> PageResult {
    let download =
        context.page.client().download(DownloadBackup::new()).await.map_err(|error| context.trouble(&error))?;
    Ok(attached("backup", "application/octet-stream", download.into_body()))
}

/// All records, or those of one kind, as one document for other programs.
async fn everything(context: PageContext, wanted: FormData) -> PageResult {
    context.hand_over(Handover::Export(wanted.one("format"))).await?;
    let format = ExportFormat::deserialize(json!(wanted.some("format").unwrap_or("json")));
    let format = format.map_err(|_| StatusCode::BAD_REQUEST.into_response())?;
    let request = || ExportRecords::new().limit(500).kind(wanted.some("kind").or(format.kind()));
    let ExportPageJson { exported, mut page } = context.call(request()).await?;
    let broken = |_| context.trouble(&ClientError::Broken(String::new()));
    let mut document = Document::begin(Vec::new(), format, &exported.to_string()).map_err(broken)?;
    loop {
        for record in &page.items {
            document.add(&json!(record)).map_err(broken)?;
        }
        let Some(next) = &page.next else { break };
        page = context.call(request().after(next)).await?.page;
    }
    let (written, _) = document.end().map_err(broken)?;
    let (extension, media_type) = format.file();
    Ok(attached(extension, media_type, written.into()))
}

async fn lock(context: PageContext) -> PageResult {
    context.call(Lock::new()).await?;
    Ok(go("/open"))
}

async fn ask_first(Sleeper(context): Sleeper) -> PageResult {
    if context.page.host().is_first_visit() {
        return Ok(go("/first"));
    }
    Ok(ask(&context, "", None).await)
}

/// Asks for the passphrase or the 24 words. The title says whether the node is locked or only the session.
async fn ask(context: &PageContext, words: &str, wrong: Option<&str>) -> Response {
    let locale = &context.locale;
    let status = context.try_call(ShowStatus::new().brief(true)).await;
    let sealed = !status.is_ok_and(|status| status.vault == VaultState::Open);
    let (title, lead) = match (sealed, context.page.host().is_guarded()) {
        (true, _) => ("page-locked-title", "page-locked-lead"),
        (false, true) => ("agent-door", "agent-door-why"),
        (false, false) => ("page-closed-title", "page-closed-lead"),
    };
    let (action, by_words) =
        (context.to(Url::new("/open").with("then", &context.query.then()).as_str()), !words.is_empty());
    let wrong_pass = wrong.filter(|_| !by_words);
    let is_protected = context.page.host().is_protected();
    let content = html! {
        (locale.heading(title, lead))
        form.part method="post" action=(action) {
            @if is_protected {
                div.field {
                    label for="pass" { (locale.say("page-passphrase")) }
                    @if let Some(wrong) = wrong_pass { p.late #said { (locale.say(wrong)) } }
                    input #pass type="password" name="pass" autocomplete="current-password" autofocus[!by_words]
                        aria-invalid=[wrong_pass.map(|_| "true")] aria-describedby=[wrong_pass.map(|_| "said")];
                }
            }
            (locale.submit("page-open"))
        }
        @if is_protected {
            details open[by_words] {
                summary { (locale.say("page-forgotten")) }
                form.opened method="post" action=(action) {
                    @if let Some(wrong) = wrong.filter(|_| by_words) { p.late #said { (locale.say(wrong)) } }
                    (words_field(context, words, by_words))
                    (Field::new_passphrase(locale, "page-passphrase-new", false))
                    div.actions { button.second { (locale.say("page-open")) } }
                }
            }
        }
    };
    bare(locale, StatusCode::OK, &locale.text(title), &content)
}

async fn open(Sleeper(context): Sleeper, sent: FormData) -> PageResult {
    let (pass, words) = (Some(sent.exact("pass")).filter(|pass| !pass.is_empty()), sent.one("words"));
    let (unlock, wrong) = match sent.new_passphrase() {
        _ if words.is_empty() => (Unlock::new().passphrase(pass.map(Secret::new)), "page-locked-wrong"),
        Ok(_) => (Unlock::new().phrase(Secret::new(words)), "page-locked-wrong-words"),
        Err(wrong) => return Ok(ask(&context, words, Some(wrong)).await),
    };
    match context.try_call(unlock).await {
        Ok(_) => context.wake(),
        Err(ClientError::Answered(error))
            if matches!(error.code.known(), Some(Code::Locked | Code::Invalid | Code::Usage)) =>
        {
            return Ok(ask(&context, words, Some(wrong)).await);
        }
        Err(error) => return Err(context.trouble(&error)),
    }
    if !words.is_empty() {
        context.call(ChangePassphrase::new().phrase(Secret::new(words)).next(Secret::new(sent.exact("p1")))).await?;
        context.say_next(html! { span.best { (context.locale.say("page-passphrase-changed")) } });
    }
    Ok(go(&context.query.then()))
}
