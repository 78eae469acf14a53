//! Connecting: a code of theirs or of ours, six words on both screens, and a yes on both sides.

use axum::{
    Router,
    extract::{DefaultBodyLimit, Multipart, Path, Query, State},
    http::StatusCode,
    response::{IntoResponse, Redirect, Response},
    routing::{get, post},
};
use maud::{Markup, PreEscaped, html};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::{
    client::{ClientError, Url},
    page::{
        Page,
        document::bare,
        door::Guest,
        frame::{self, Field, Room, Sent, Shown, Trouble, back, company_path},
        json::{number, text, texts, time},
        places::company_places,
        speech::{Speech, bdi},
    },
    qr,
};

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/connect", get(choose).post(read))
        .route("/connect/show", post(show))
        .route("/connect/stop", post(stop))
        .route("/connect/frame", post(camera))
        .route("/connect/{id}", get(stage))
        .route("/connect/{id}/code", get(shown))
        .route("/connect/{id}/words", post(words))
        .route("/link", get(link))
        .layer(DefaultBodyLimit::max(qr::PICTURE_SIZE_MAX_BYTES))
}

#[derive(Default, Deserialize)]
struct Given {
    #[serde(default)]
    text: String,
}

async fn choose(guest: Guest, Query(given): Query<Given>) -> Shown {
    // A locked node refuses this, so the passphrase is asked for before a code is scanned.
    guest.get(&Url::new("/v1/invitations")).await?;
    choose_page(&guest, StatusCode::OK, given.text.trim_start_matches("web+allod:"), None).await
}

async fn choose_page(guest: &Guest, status: StatusCode, typed: &str, wrong: Option<String>) -> Shown {
    let is_reachable = guest.get(&Url::new("/v1/status")).await?["reachable"] == true;
    let speech = &guest.speech;
    let content = html! {
        div.top { h1 { (speech.word("page-connect-title")) } (company_places(speech, "/connect")) p.lead { (speech.word("page-connect-lead")) } }
        @if let Some(wrong) = wrong { div.note.bad role="alert" { p { b { (wrong) } } p { (speech.word("page-connect-wrong")) } } }
        div.sides.even data-still {
            section.part {
                h2 { (speech.word("page-connect-theirs")) }
                p { (speech.word("page-connect-where")) }
                form.part method="post" enctype="multipart/form-data" action=(guest.to("/connect")) {
                    div.field data-camera=(speech.text("page-connect-camera", [])) data-failed=(speech.text("page-connect-no-camera", [])) { label for="photo" { (speech.word("page-connect-picture")) } input type="file" id="photo" name="photo" accept="image/*" capture="environment"; }
                    div.field { label for="text" { (speech.word("page-connect-text")) } input.code id="text" name="text" placeholder="ALLOD:" autocomplete="off" spellcheck="false" value=(typed); }
                    div.actions { button { (speech.word("page-go-on")) } }
                }
                p.small.soft { (speech.word("page-connect-link")) }
            }
            section.part {
                h2 { (speech.word("page-connect-ours")) }
                p { (speech.word("page-connect-ours-how")) }
                form.part method="post" action=(guest.to("/connect/show")) {
                    @if !is_reachable { div.choice { input #reach type="checkbox" name="reach" value="yes" required; label for="reach" { b { (speech.word("page-connect-reach")) } " " span.hint { (speech.word("page-connect-reach-how")) } } } }
                    div.actions { button.second { (speech.word("page-connect-show")) } }
                }
            }
        }
    };
    let mut page = guest.screen(Room::Companies, &speech.text("page-connect-title", []), &content);
    *page.status_mut() = status;
    Ok(page)
}

/// A picture of a code, or its text.
async fn read(guest: Guest, mut form: Multipart) -> Shown {
    let (mut typed, mut picture) = (String::new(), Vec::new());
    while let Ok(Some(field)) = form.next_field().await {
        match field.name() {
            Some("text") => typed = field.text().await.unwrap_or_default(),
            Some("photo") => picture = field.bytes().await.map(Vec::from).unwrap_or_default(),
            _ => {}
        }
    }
    if !picture.is_empty() {
        match tokio::task::spawn_blocking(move || qr::read(&picture)).await {
            Ok(Ok(found)) => typed = found.to_string(),
            _ => {
                let wrong = guest.speech.text("page-connect-no-code", []);
                return choose_page(&guest, StatusCode::BAD_REQUEST, &typed, Some(wrong)).await;
            }
        }
    }
    accept(&guest, &typed).await
}

async fn accept(guest: &Guest, typed: &str) -> Shown {
    // A link of a web site may carry the text, and a mail breaks it into lines.
    let text: String =
        typed.trim_start_matches("web+allod:").chars().filter(|letter| !letter.is_whitespace()).collect();
    match guest.try_post(&Url::new("/v1/accept"), json!({ "text": text })).await {
        Ok(view) => Ok(Redirect::to(&format!("/connect/{}", self::text(&view["id"]))).into_response()),
        Err(ClientError::Answered(error)) if error["code"] != "locked" => {
            let why = match self::text(&error["code"]) {
                "usage" | "invalid" => guest.speech.text("page-connect-not-a-code", []),
                "unreachable" => guest.speech.text("page-connect-no-answer", []),
                _ => guest.reason(&error),
            };
            choose_page(guest, StatusCode::BAD_REQUEST, typed, Some(why)).await
        }
        Err(error) => Err(guest.trouble(&error)),
    }
}

/// A picture of the camera's: the code in it, if there is one.
async fn camera(_guest: Guest, picture: axum::body::Bytes) -> Response {
    match tokio::task::spawn_blocking(move || qr::read(&picture)).await {
        Ok(Ok(found)) => found.to_string().into_response(),
        _ => StatusCode::NO_CONTENT.into_response(),
    }
}

/// Shows a code of ours.
async fn show(guest: Guest, sent: Sent) -> Shown {
    if sent.one("reach") == "yes" {
        guest.post(&Url::new("/v1/reachable"), frame::nothing()).await?;
    }
    let invited = guest.post(&Url::new("/v1/invitations"), json!({})).await?;
    let id = text(&invited["id"]);
    guest.page.kept::<Codes>().keep(id, text(&invited["invitation"]), text(&invited["expires"]));
    Ok(Redirect::to(&format!("/connect/{id}/code")).into_response())
}

/// A code that is no longer shown no longer works.
async fn stop(guest: Guest) -> Shown {
    let cancelled = guest.call(hyper::Method::DELETE, &Url::new("/v1/invitations"), crate::client::Body::None).await;
    cancelled.map_err(|error| guest.trouble(&error))?;
    guest.page.kept::<Codes>().clear();
    Ok(Redirect::to("/connect").into_response())
}

/// Codes of ours that are shown, with their ends. They are secrets while they last, and live in memory.
#[derive(Default)]
pub struct Codes(std::sync::Mutex<std::collections::VecDeque<[String; 3]>>);

impl Codes {
    /// Drops them all.
    pub fn clear(&self) {
        self.0.lock().unwrap_or_else(std::sync::PoisonError::into_inner).clear();
    }

    fn keep(&self, id: &str, invitation: &str, expires: &str) {
        let mut codes = self.0.lock().unwrap_or_else(std::sync::PoisonError::into_inner);
        if codes.len() == 8 {
            codes.pop_front();
        }
        codes.push_back([id, invitation, expires].map(str::to_owned));
    }

    fn find(&self, id: &str) -> Option<[String; 3]> {
        self.0.lock().unwrap_or_else(std::sync::PoisonError::into_inner).iter().find(|code| code[0] == id).cloned()
    }
}

async fn shown(guest: Guest, Path(id): Path<String>) -> Shown {
    let Some([_, invitation, expires]) = guest.page.kept::<Codes>().find(&id) else {
        return Ok(Redirect::to("/connect").into_response());
    };
    let view = poll(&guest, &id, None).await?;
    if view["stage"] != "open" {
        return Ok(Redirect::to(&format!("/connect/{id}")).into_response());
    }
    let speech = &guest.speech;
    let code = qr::Code::of(&invitation).map(|code| code.svg()).unwrap_or_default();
    // The picture is one of ours; what a browser needs in front of it is not part of a page.
    let code = code.find("<svg").map(|start| code[start..].to_owned()).unwrap_or_default();
    let until = time(&json!(expires)).map(|at| speech.clock(at)).unwrap_or_default();
    let content = html! {
        (back("/connect", speech.word("page-connect-title")))
        div.top { h1 { (speech.word("page-connect-scan")) } p.lead { (speech.say("page-connect-until", [("time", until.into())])) } }
        div.qr role="img" aria-label=(speech.text("page-connect-code", [])) data-wait { (PreEscaped(code)) }
        details { summary { (speech.word("page-connect-as-text")) } p.opened.code { (invitation) } }
        div.actions { a.button href={ "/connect/" (id) "/code" } { (speech.word("page-look-again")) } form method="post" action=(guest.to("/connect/stop")) { button.plain { (speech.word("page-stop")) } } }
    };
    Ok(guest.question(Room::Companies, &speech.text("page-connect-title", []), &content))
}

/// How far a pairing is. It is asked for the next stage at most a moment, since a person waits for the page.
async fn poll(guest: &Guest, id: &str, seen: Option<&str>) -> Result<Value, Trouble> {
    let url = Url::new("/v1/pairings").part(id).with_some("seen", seen);
    let asked = tokio::time::timeout(std::time::Duration::from_millis(400), guest.page.client().get(&url));
    match asked.await {
        Ok(view) => view.map_err(|error| guest.trouble(&error)),
        Err(_) => Ok(json!({ "stage": seen.unwrap_or("open") })),
    }
}

/// The name that the person gave the company. A pairing only knows the one that it began with.
#[derive(Deserialize)]
struct Renamed {
    name: Option<String>,
}

async fn stage(guest: Guest, Path(id): Path<String>, Query(renamed): Query<Renamed>) -> Shown {
    let mut view = poll(&guest, &id, None).await?;
    if view["stage"] == "waiting" {
        view = match poll(&guest, &id, Some("waiting")).await? {
            later if later["stage"] == "waiting" => view,
            later => later,
        };
    }
    let speech = &guest.speech;
    let peer = renamed.name.as_deref().unwrap_or_else(|| text(&view["peer"]));
    let title = speech.text("page-connect-title", []);
    Ok(match text(&view["stage"]) {
        "comparing" => {
            let company = crate::nouns::domain::page::checked(&guest, text(&view["peer"])).await?;
            guest.question(Room::Companies, &title, &compare(&guest, &id, &view, &company))
        }
        "waiting" => guest.question(Room::Companies, &title, &waiting(speech, &guest.here.to_string(), peer)),
        "paired" => {
            guest.say_next(html! { span.best { (speech.say("page-connected", [("peer", peer.into())])) } });
            Redirect::to(&company_path(peer)).into_response()
        }
        "ended" => {
            let why = guest.reason(&view["error"]);
            guest.question(Room::Companies, &title, &stopped(speech, "page-connect-failed", &html! { b { (why) } }))
        }
        _ => {
            let content = html! {
                div.top { h1 { (speech.word("page-connect-calling")) } p.lead { (speech.word("page-connect-calling-how")) } }
                div.actions data-wait { a.button href={ "/connect/" (id) } { (speech.word("page-look-again")) } a href="/connect" { (speech.word("page-stop")) } }
            };
            guest.question(Room::Companies, &title, &content)
        }
    })
}

fn compare(guest: &Guest, id: &str, view: &Value, company: &Value) -> Markup {
    let (speech, peer) = (&guest.speech, text(&view["peer"]));
    let others = number(&view["others_tried"]);
    html! {
        (back("/connect", speech.word("page-connect-title")))
        div.top { h1 { (speech.say("page-words-title", [("peer", peer.into())])) } p.lead { (speech.word("page-words-how")) } }
        @if let Some(account) = view["account"].as_str() { div.note { p { (speech.say("page-words-account", [("account", account.into())])) } } }
        ol.words lang="en" { @for word in texts(&view["words"]) { li { (word) } } }
        @if others > 0 { div.note.bad role="alert" { p { (speech.say("page-words-others", [("count", others.into())])) } } }
        form.part method="post" action=(guest.to(&format!("/connect/{id}/words"))) {
            input type="hidden" name="peer" value=(peer);
            (Field { name: "name", label: html! { (speech.word("page-company-call")) " " span.hint { (crate::nouns::domain::page::identity(speech, company)) } }, kind: "text", complete: "off", value: peer })
            div.actions { button name="same" value="yes" { (speech.word("page-words-same")) } button.second name="same" value="no" { (speech.word("page-words-differ")) } }
        }
    }
}

async fn words(guest: Guest, Path(id): Path<String>, sent: Sent) -> Shown {
    let same = sent.one("same") == "yes";
    let url = Url::new("/v1/pairings").part(&id).word("confirm");
    let answer = guest.try_post(&url, json!({ "same": same })).await;
    if !same {
        let speech = &guest.speech;
        let content = stopped(speech, "page-words-stopped", &speech.word("page-words-stopped-why"));
        return Ok(guest.question(Room::Companies, &speech.text("page-connect-title", []), &content));
    }
    let view = answer.map_err(|error| guest.trouble(&error))?;
    let (known, wanted) = (text(&view["peer"]), sent.one("name"));
    // A name that can't be had is no reason not to be connected: it can be changed on the company's page.
    let rename = Url::new("/v1/peers").part(known).word("rename");
    let is_renamed = wanted != known && guest.try_post(&rename, json!({ "to": wanted })).await.is_ok();
    Ok(Redirect::to(Url::new("/connect").part(&id).with_some("name", is_renamed.then_some(wanted)).as_str())
        .into_response())
}

fn waiting(speech: &Speech, here: &str, peer: &str) -> Markup {
    let shown = bdi(peer);
    html! {
        div.top { h1 { (speech.say("page-waiting-title", [("peer", shown.clone().into())])) } p.lead { (speech.word("page-waiting-how")) } }
        ol.way aria-live="polite" data-wait {
            li { b { (speech.word("page-waiting-you")) } }
            li.now { b { (speech.say("page-waiting-them", [("peer", shown.into())])) } span.soft { (speech.word("page-waiting-open")) } }
            li.ahead { b { (speech.word("page-waiting-then")) } span.soft { (speech.word("page-waiting-nothing")) } }
        }
        div.actions { a.button href=(here) { (speech.word("page-look-again")) } a href="/companies" { (speech.word("page-later")) } }
    }
}

fn stopped(speech: &Speech, title: &str, why: &Markup) -> Markup {
    html! {
        div.top { h1 { (speech.word(title)) } }
        div.note.bad role="alert" { p { (why) " " (speech.word("page-connect-nothing-lent")) } }
        p { (speech.word("page-connect-new-code")) }
        div.actions { a.button href="/connect" { (speech.word("page-connect-again")) } a href="/companies" { (speech.word("page-place-companies")) } }
    }
}

#[derive(Deserialize)]
struct Linked {
    #[serde(default)]
    to: String,
}

/// Where a link of a company's web site lands. The browser sends no cookie along from there: nothing of the person is shown, nothing is
/// changed, and a button goes on.
async fn link(State(page): State<Page>, Query(linked): Query<Linked>) -> Response {
    let speech = Speech::new(page.lang());
    let to = linked.to.trim_start_matches("web+allod:");
    let content = html! {
        div.top { h1 { (speech.word("page-link-title")) } p.lead { (speech.word("page-connect-lead")) } }
        form.actions method="get" action="/connect" { input type="hidden" name="text" value=(to); button { (speech.word("page-go-on")) } }
    };
    bare(&speech, StatusCode::OK, &speech.text("page-link-title", []), &content)
}
