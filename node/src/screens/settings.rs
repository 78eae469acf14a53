//! Settings: how Allod is doing, getting in, a copy of everything, leaving; and the locked screen.

use allod_formats::{
    export::{Document, ExportFormat},
    time_text,
};
use axum::{
    Router,
    body::Body,
    http::StatusCode,
    response::{IntoResponse, Response},
    routing,
};
use futures::stream;
use maud::{Markup, html};
use serde::Deserialize;
use serde_json::json;

use crate::{
    client::{ClientError, Url},
    messages::{Facts, Lang},
    page::{
        Field, Guest, Page, Room, Sent, Shown, auth::Sleeper, back, document::bare, get, go, items, late, list, number,
        post, text,
    },
};

/// After so many days a copy is old.
const COPY_OLD_DAYS: u64 = 30;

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

async fn settings(guest: Guest) -> Shown {
    let status = guest.get(&Url::new("/v1/status")).await?;
    let speech = &guest.speech;
    let copied = guest.page.place().copied.clone().and_then(|at| time_text::parse_rfc3339(&at));
    let days = copied.map(|at| time_text::now().as_millis().saturating_sub(at.as_millis()) / 86_400_000);
    let is_old = days.is_none_or(|days| days >= COPY_OLD_DAYS);
    let began = time_text::now().before(std::time::Duration::from_secs(number(&status["uptime_s"])));
    let problem = status["last_problem"]["id"]
        .as_str()
        // A company that is away is named under Companies.
        .filter(|_| status["last_problem"]["peer"].is_null())
        .and_then(|id| speech.terminal(id, &Facts::of_json(&status["last_problem"]["facts"])));
    let content = html! {
        div.top {
            h1 { @if problem.is_some() { (speech.say("page-checked-title", [("count", 1_u64.into())])) } @else { (speech.word(if is_old { "page-settings-copy-first" } else { "page-settings-well" })) } }
            @if is_old {
                p.lead { @match days { Some(days) => (speech.say("page-copy-days", [("count", days.into())])), None => (speech.word("page-copy-never")) } }
                form.actions method="post" action=(guest.to("/settings/copy")) { button { (speech.word("page-copy-do")) } }
            }
        }
        section.part {
            h2 { (speech.word("page-settings-doing")) }
            ul.ledger {
                li { div.row { span { (speech.word("page-settings-runs")) } span.end { span.best { (speech.since(began)) } } } }
                li { div.row { span { (speech.word("page-settings-companies")) } span.end { (speech.say("page-settings-online", [("online", number(&status["peers"]["online"]).into()), ("count", number(&status["peers"]["paired"]).into())])) } } }
                li { div.row { span { (speech.word("page-settings-copied")) } span.end.late[is_old] { @match copied { Some(at) => (speech.moment(at)), None => (speech.word("page-never")) } } } }
                @if let Some(problem) = problem { li { p.late { (problem) } } }
            }
            p { a href="/settings/check" { (speech.word("page-settings-check")) } }
        }
        section.part {
            h2 { (speech.word("page-settings-in")) }
            ul.ledger {
                li {
                    h3 { (speech.word("page-passphrase")) } p { (speech.word("page-passphrase-what")) }
                    details { summary { (speech.word("page-change-it")) } (passphrase_form(&guest)) }
                }
                li {
                    h3 { (speech.word("page-words-word")) } p { (speech.word("page-words-what")) }
                    details {
                        summary { (speech.word("page-words-check")) }
                        form.opened method="post" action=(guest.to("/settings/words")) { (words_field(&guest, "", false)) div.actions { button { (speech.word("page-check")) } } }
                    }
                }
                @if guest.is_protected() { (super::restart::setting(&guest)) }
                li { h3 { (speech.word("page-lock")) } p { (speech.word("page-lock-what")) } form method="post" action=(guest.to("/lock")) { button.second { (speech.word("page-lock-now")) } } }
            }
        }
        form.part method="post" action=(guest.to("/settings/language")) {
            fieldset {
                legend { (speech.word("page-first-language-word")) }
                div.choices {
                    @for (lang, name) in [(Lang::English, "English"), (Lang::French, "Français")] {
                        div.choice { input type="radio" name="lang" id=(lang.as_str()) value=(lang.as_str()) checked[lang == speech.lang()]; label for=(lang.as_str()) lang=(lang.as_str()) { (name) } }
                    }
                }
            }
            div.actions { button.second { (speech.word("page-language-use")) } }
        }
        section.part {
            h2 { (speech.word("page-copy-title")) } p { (speech.word("page-copy-what")) } form method="post" action=(guest.to("/settings/copy")) { button.plain { (speech.word("page-copy-do")) } }
        }
        section.part {
            h2 { (speech.word("page-leaving")) } p { (speech.word("page-leaving-what")) } p { a href="/settings/everything" { (speech.word("page-leaving-do")) } }
            @for (wanted, id) in [("vcard", "page-export-contacts"), ("ics", "page-export-events"), ("csv&kind=transaction", "page-export-payments"), ("csv&kind=consumption", "page-export-energy")] {
                p { a href={ "/settings/everything?format=" (wanted) } { (speech.word(id)) } }
            }
        }
    };
    Ok(guest.screen(Room::Settings, &speech.text("page-place-settings", []), &content))
}

fn passphrase_form(guest: &Guest) -> Markup {
    html! {
        form.opened method="post" action=(guest.to("/settings/passphrase")) {
            (Field { name: "old", label: guest.speech.word("page-passphrase-now"), kind: "password", complete: "current-password", value: "" })
            (Field::new_passphrase(&guest.speech, "page-passphrase-new", false))
            div.actions { button { (guest.speech.word("page-change-it")) } }
        }
    }
}

async fn passphrase(guest: Guest, sent: Sent) -> Shown {
    let new = sent.new_passphrase().map_err(|wrong| guest.tell("/settings", late(guest.speech.word(wrong))))?;
    let old = Some(sent.exact("old")).filter(|old| !old.is_empty());
    match guest.try_post(&Url::new("/v1/passphrase"), json!({ "old": old, "new": new })).await {
        Ok(_) => Ok(guest.done("/settings", guest.speech.word("page-passphrase-changed"))),
        Err(ClientError::Answered(error)) => Ok(guest.tell("/settings", late(guest.reason(&error)))),
        Err(error) => Err(guest.trouble(&error)),
    }
}

fn words_field(guest: &Guest, typed: &str, is_wrong: bool) -> Markup {
    html! {
        div.field {
            label for="words" { (guest.speech.word("page-restore-words")) }
            textarea #words name="words" required autocomplete="off" autocapitalize="none" spellcheck="false" lang="en" autofocus[is_wrong] aria-describedby=[is_wrong.then_some("said")] { (typed) }
        }
    }
}

/// The node does not keep the words, so it can only check all of them at once.
async fn words(guest: Guest, sent: Sent) -> Shown {
    guest.say_next(match guest.try_post(&Url::new("/v1/unlock"), json!({ "phrase": sent.one("words") })).await {
        Ok(_) => html! { span.best { (guest.speech.word("page-words-right")) } },
        Err(ClientError::Answered(_)) => late(guest.speech.word("page-locked-wrong-words")),
        Err(error) => return Err(guest.trouble(&error)),
    });
    Ok(go("/settings"))
}

async fn language(guest: Guest, sent: Sent) -> Response {
    guest.page.speak(if sent.one("lang") == "fr" { Lang::French } else { Lang::English });
    go("/settings")
}

/// Reads through everything, which takes a while where there is much.
async fn check(guest: Guest) -> Shown {
    let answer = guest.get(&Url::new("/v1/doctor")).await?;
    let speech = &guest.speech;
    let checks = list(&answer["checks"]);
    let bad = checks.iter().filter(|check| check["ok"] != true).count();
    let content = html! {
        (back("/settings", speech.word("page-place-settings")))
        div.top data-still { h1 { (speech.say("page-checked-title", [("count", bad.into())])) } }
        ul.ledger {
            @for check in checks.iter().filter(|check| check["ok"] != true) {
                li {
                    @let facts = Facts::of_json(&check["facts"]);
                    @let said = check["id"].as_str().and_then(|id| speech.terminal(id, &facts)).unwrap_or_else(|| text(&check["detail"]).to_owned());
                    p { b { (said) } }
                }
            }
            li { div.row { span { (speech.say("page-checked-others", [("count", (checks.len() - bad).into())])) } span.end { span.best { (speech.word("page-checked-well")) } } } }
        }
    };
    Ok(guest.screen(Room::Settings, &speech.text("page-place-settings", []), &content))
}

fn attached(name: &str, kind: &'static str, body: Body) -> Response {
    let day = time_text::rfc3339(time_text::now()).get(..10).unwrap_or_default().to_owned();
    crate::letter::attachment(&format!("allod-{day}.{name}"), kind, body)
}

/// A backup, which the 24 words open.
async fn copy(guest: Guest) -> Shown {
    let download =
        guest.page.client().download(&Url::new("/v1/backup")).await.map_err(|error| guest.trouble(&error))?;
    let pieces = stream::unfold((download, guest.page), |(mut download, page)| async move {
        let Some(piece) = download.next().await.transpose() else {
            page.copied();
            return None;
        };
        Some((piece.map_err(|_| std::io::Error::from(std::io::ErrorKind::UnexpectedEof)), (download, page)))
    });
    Ok(attached("backup", "application/octet-stream", Body::from_stream(pieces)))
}

/// All records, or those of one kind, as one document for other programs.
async fn everything(guest: Guest, wanted: Sent) -> Shown {
    let format = ExportFormat::deserialize(json!(wanted.some("format").unwrap_or("json")));
    let format = format.map_err(|_| StatusCode::BAD_REQUEST.into_response())?;
    let url = || Url::new("/v1/export").with("limit", "500").with_some("kind", wanted.some("kind").or(format.kind()));
    let mut page = guest.get(&url()).await?;
    let broken = |_| guest.trouble(&ClientError::Broken(String::new()));
    let mut document = Document::begin(Vec::new(), format, text(&page["exported"])).map_err(broken)?;
    loop {
        for record in items(&page) {
            document.add(record).map_err(broken)?;
        }
        let Some(next) = page["next"].as_str() else { break };
        page = guest.get(&url().with("after", next)).await?;
    }
    let (written, _) = document.end().map_err(broken)?;
    let (extension, media_type) = format.file();
    Ok(attached(extension, media_type, written.into()))
}

async fn lock(guest: Guest) -> Shown {
    guest.post(&Url::new("/v1/lock"), json!({})).await?;
    Ok(go("/open"))
}

impl Guest {
    /// Whether the home has a passphrase. This only chooses what a form shows: the node checks what is sent.
    fn is_protected(&self) -> bool {
        let vault = allod_core::daemon::vault_file::VaultFile::of(self.page.home()).read();
        !vault.is_ok_and(|vault| vault.protection() == allod_crypto::ProtectionKind::None)
    }
}

async fn ask_first(Sleeper(guest): Sleeper) -> Shown {
    if guest.page.first().is_under_way() {
        return Ok(go("/first"));
    }
    Ok(ask(&guest, "", None).await)
}

/// The passphrase, or the 24 words. Locked or only closed: the title says which.
async fn ask(guest: &Guest, words: &str, wrong: Option<&str>) -> Response {
    let speech = &guest.speech;
    let status = guest.try_get(&Url::new("/v1/status")).await.unwrap_or_default();
    let sealed = status["vault"] != "open";
    let (title, lead) = match (sealed, guest.page.door().is_guarded()) {
        (true, _) => ("page-locked-title", "page-locked-lead"),
        (false, true) => ("agent-door", "agent-door-why"),
        (false, false) => ("page-closed-title", "page-closed-lead"),
    };
    let (action, by_words) =
        (guest.to(Url::new("/open").with("then", &guest.query.then()).as_str()), !words.is_empty());
    let wrong_pass = wrong.filter(|_| !by_words);
    let is_protected = guest.is_protected();
    let content = html! {
        div.top { h1 { (speech.word(title)) } p.lead { (speech.word(lead)) } }
        form.part method="post" action=(action) {
            @if is_protected {
                div.field {
                    label for="pass" { (speech.word("page-passphrase")) }
                    @if let Some(wrong) = wrong_pass { p.late #said { (speech.word(wrong)) } }
                    input #pass type="password" name="pass" autocomplete="current-password" autofocus[!by_words] aria-invalid=[wrong_pass.map(|_| "true")] aria-describedby=[wrong_pass.map(|_| "said")];
                }
            }
            div.actions { button { (speech.word("page-open")) } }
        }
        @if is_protected {
            details open[by_words] {
                summary { (speech.word("page-forgotten")) }
                form.opened method="post" action=(action) {
                    @if let Some(wrong) = wrong.filter(|_| by_words) { p.late #said { (speech.word(wrong)) } }
                    (words_field(guest, words, by_words))
                    (Field::new_passphrase(speech, "page-passphrase-new", false))
                    div.actions { button.second { (speech.word("page-open")) } }
                }
            }
        }
    };
    bare(speech, StatusCode::OK, &speech.text(title, []), &content)
}

async fn open(Sleeper(guest): Sleeper, sent: Sent) -> Shown {
    let (pass, words) = (Some(sent.exact("pass")).filter(|pass| !pass.is_empty()), sent.one("words"));
    let (body, wrong) = match sent.new_passphrase() {
        _ if words.is_empty() => (json!({ "passphrase": pass }), "page-locked-wrong"),
        Ok(_) => (json!({ "phrase": words }), "page-locked-wrong-words"),
        Err(wrong) => return Ok(ask(&guest, words, Some(wrong)).await),
    };
    match guest.try_post(&Url::new("/v1/unlock"), body).await {
        Ok(_) => guest.wake(),
        Err(ClientError::Answered(error)) if matches!(text(&error["code"]), "locked" | "invalid" | "usage") => {
            return Ok(ask(&guest, words, Some(wrong)).await);
        }
        Err(error) => return Err(guest.trouble(&error)),
    }
    if !words.is_empty() {
        guest.post(&Url::new("/v1/passphrase"), json!({ "phrase": words, "new": sent.exact("p1") })).await?;
        guest.say_next(html! { span.best { (guest.speech.word("page-passphrase-changed")) } });
    }
    Ok(go(&guest.query.then()))
}
