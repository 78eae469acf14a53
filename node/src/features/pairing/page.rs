//! Connecting: a code of theirs or of ours, six words on both screens, and a yes on both sides.

use allod_formats::qr;
use allod_platform::sandbox::Stopped;
use axum::{
    Router,
    body::Bytes,
    extract::{DefaultBodyLimit, Multipart, State},
    http::{StatusCode, Uri},
    response::{IntoResponse, Response},
    routing,
};
use maud::{Markup, PreEscaped, html};
use serde::Deserialize;
use serde_json::{Value, json};

use super::routes::MOVED_DEADLINE;
use crate::{
    client::{ANSWER_DEADLINE, Body, ClientError, Url},
    features::peers::routes::PeerJson,
    page::{
        Choice, Field, Guest, LINES, Page, Room, Sent, Shown, Speech, Trouble, back, bdi, company_path, company_places,
        document::bare, get, go, items, locked, number, post, text, texts, time,
    },
};

/// Codes of ours that can be shown at once.
const CODES_MAX: usize = 8;

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/connect", get(choose).post(read))
        .route("/connect/show", post(show))
        .route("/connect/stop", post(stop))
        .route("/connect/frame", routing::post(camera))
        .route("/connect/{id}", get(stage))
        .route("/connect/{id}/code", get(shown))
        .route("/connect/{id}/words", post(words))
        .route("/link", routing::get(link))
        .layer(DefaultBodyLimit::max(qr::PICTURE_SIZE_MAX_BYTES))
}

async fn choose(guest: Guest, given: Sent) -> Shown {
    // A locked node refuses this, so the passphrase is asked for before a code is scanned.
    guest.get(&Url::new("/v1/invitations")).await?;
    choose_page(&guest, given.exact("text").trim_start_matches("web+allod:"), given.some("moved"), None).await
}

/// The fields for a code of theirs.
fn code_fields(speech: &Speech, typed: &str) -> Markup {
    html! {
        div.field data-camera=(speech.text("page-connect-camera", [])) data-failed=(speech.text("page-connect-no-camera", [])) { label for="photo" { (speech.word("page-connect-picture")) } input type="file" id="photo" name="photo" accept="image/*" capture="environment"; }
        div.field { label for="text" { (speech.word("page-connect-text")) } input.code id="text" name="text" placeholder="ALLOD:" autocomplete="off" spellcheck="false" value=(typed); }
    }
}

/// Offers the companies that are not reached. The list is the same whatever code was given, so that no inviter steers the choice.
async fn missed(guest: &Guest, typed: &str) -> Result<Markup, Trouble> {
    let peers = guest.get(&Url::new("/v1/peers")).await?;
    let missed: Vec<PeerJson> =
        items(&peers).iter().flat_map(PeerJson::deserialize).filter(PeerJson::is_missed).collect();
    let link = |peer| {
        Url::new("/connect").with("moved", peer).with_some("text", Some(typed).filter(|typed| !typed.is_empty()))
    };
    Ok(html! {
        @if !missed.is_empty() { div.note {
            p { b { (guest.speech.word("page-relocated-which")) } " " (guest.speech.word("page-relocated-which-how")) }
            @for one in missed.iter().take(LINES) {
                p { a href=(link(&one.peer).as_str()) { (guest.speech.about("page-relocated-choose", &one.peer)) } }
            }
        } }
    })
}

/// Asks for the new code of a company that the person knows, and says what using it shows.
async fn moved_page(guest: &Guest, peer: &str, typed: &str, wrong: Option<String>) -> Shown {
    let known = guest.peer(peer).await?;
    let (speech, peer) = (&guest.speech, text(&known["peer"]));
    let content = html! {
        (back(&company_path(peer), bdi(peer)))
        div.top { h1 { (speech.about("page-relocated-title", peer)) } p.lead { (speech.about("page-relocated-lead", peer)) } }
        @if let Some(wrong) = &wrong { div.note.bad role="alert" { p { b { (wrong) } } p { (speech.word("page-connect-new-code")) } } }
        ul.terms {
            li { span { (speech.about("page-relocated-proof", peer)) } }
            li { span { (speech.about("page-relocated-shows", peer)) } }
        }
        form.part method="post" enctype="multipart/form-data" action=(guest.to("/connect")) data-still {
            input type="hidden" name="moved" value=(peer);
            (code_fields(speech, typed))
            div.actions { button { span { (speech.about("page-relocated-do", peer)) } } a href=(company_path(peer)) { (speech.word("page-later")) } }
        }
    };
    let status = if wrong.is_some() { StatusCode::BAD_REQUEST } else { StatusCode::OK };
    let title = speech.text("page-relocated-title", [("peer", peer.into())]);
    Ok((status, guest.question(Room::Companies, &title, &content)).into_response())
}

/// Looks for a known company at the addresses of a code.
async fn find_moved(guest: &Guest, peer: &str, typed: &str) -> Shown {
    let (url, body) = (Url::new("/v1/peers").part(peer).word("moved"), Body::Json(json!({ "text": typed })));
    let speech = &guest.speech;
    match guest.page.client().call(hyper::Method::POST, &url, body, MOVED_DEADLINE).await {
        Ok(_) => Ok(guest.done(&company_path(peer), speech.about("page-relocated-done", peer))),
        Err(ClientError::Answered(error)) if error["code"] != "locked" => {
            let why = match text(&error["code"]) {
                "usage" | "invalid" => speech.text("page-connect-not-a-code", []),
                _ => guest.reason(&error),
            };
            moved_page(guest, peer, typed, Some(why)).await
        }
        Err(error) => Err(guest.trouble(&error)),
    }
}

async fn choose_page(guest: &Guest, typed: &str, moved: Option<&str>, wrong: Option<String>) -> Shown {
    if let Some(peer) = moved {
        return moved_page(guest, peer, typed, wrong).await;
    }
    let missed = missed(guest, typed).await?;
    let is_reachable = guest.get(&Url::new("/v1/status")).await?["reachable"] == true;
    let speech = &guest.speech;
    let content = html! {
        div.top { h1 { (speech.word("page-connect-title")) } (company_places(speech, "/connect")) p.lead { (speech.word("page-connect-lead")) } }
        @if let Some(wrong) = &wrong { div.note.bad role="alert" { p { b { (wrong) } } p { (speech.word("page-connect-wrong")) } } }
        (missed)
        div.sides.even data-still {
            section.part {
                h2 { (speech.word("page-connect-theirs")) }
                p { (speech.word("page-connect-where")) }
                form.part method="post" enctype="multipart/form-data" action=(guest.to("/connect")) {
                    (code_fields(speech, typed))
                    div.actions { button { (speech.word("page-go-on")) } }
                }
                p.small.soft { (speech.word("page-connect-link")) }
            }
            section.part {
                h2 { (speech.word("page-connect-ours")) }
                p { (speech.word("page-connect-ours-how")) }
                form.part method="post" action=(guest.to("/connect/show")) {
                    @if !is_reachable { (Choice::new("checkbox", "reach", "reach", "yes").required(true).titled(speech.word("page-connect-reach"), speech.word("page-connect-reach-how"))) }
                    div.actions { button.second { (speech.word("page-connect-show")) } }
                }
            }
        }
    };
    let status = if wrong.is_some() { StatusCode::BAD_REQUEST } else { StatusCode::OK };
    Ok((status, guest.screen(Room::Companies, &speech.text("page-connect-title", []), &content)).into_response())
}

/// A picture of a code, or its text.
async fn read(guest: Guest, form: Multipart) -> Shown {
    let (sent, mut files) = Sent::with_files(form).await.unwrap_or_default();
    let Some((name, picture)) = files.pop().filter(|(_, bytes)| !bytes.is_empty()) else {
        return accept(&guest, sent.exact("text"), sent.some("moved")).await;
    };
    let why = match scan(picture).await {
        Ok(Some(found)) => return accept(&guest, &found, sent.some("moved")).await,
        Ok(None) => guest.speech.text("page-connect-no-code", []),
        Err(why) => guest.speech.stopped(&name, why).0,
    };
    choose_page(&guest, sent.exact("text"), sent.some("moved"), Some(why)).await
}

async fn scan(picture: Bytes) -> Result<Option<String>, Stopped> {
    let scanned = tokio::task::spawn_blocking(move || qr::scan(&picture)).await.unwrap_or(Err(Stopped::Crashed));
    scanned.map(Result::ok)
}

async fn accept(guest: &Guest, typed: &str, moved: Option<&str>) -> Shown {
    if let Some(peer) = moved {
        return find_moved(guest, peer, typed).await;
    }
    match guest.try_post(&Url::new("/v1/accept"), json!({ "text": typed })).await {
        Ok(view) => Ok(go(&format!("/connect/{}", text(&view["id"])))),
        Err(ClientError::Answered(error)) if error["code"] != "locked" => {
            let why = match text(&error["code"]) {
                "usage" | "invalid" => guest.speech.text("page-connect-not-a-code", []),
                "unreachable" => guest.speech.text("page-connect-no-answer", []),
                _ => guest.reason(&error),
            };
            choose_page(guest, typed, None, Some(why)).await
        }
        Err(error) => Err(guest.trouble(&error)),
    }
}

/// A picture of the camera's: the code in it, if there is one.
async fn camera(_guest: Guest, picture: Bytes) -> Response {
    scan(picture).await.ok().flatten().ok_or(StatusCode::NO_CONTENT).into_response()
}

/// Shows a code of ours.
async fn show(guest: Guest, sent: Sent) -> Shown {
    if sent.one("reach") == "yes" {
        guest.post(&Url::new("/v1/reachable"), json!({})).await?;
    }
    let invited = guest.post(&Url::new("/v1/invitations"), json!({})).await?;
    let id = text(&invited["id"]);
    let codes = guest.page.kept::<Codes>();
    let mut codes = locked(&codes.0);
    codes.truncate(CODES_MAX - 1);
    codes.insert(0, invited.clone());
    Ok(go(&format!("/connect/{id}/code")))
}

/// A code that is no longer shown no longer works.
async fn stop(guest: Guest) -> Shown {
    let url = Url::new("/v1/invitations");
    let cancelled = guest.page.client().call(hyper::Method::DELETE, &url, Body::None, ANSWER_DEADLINE).await;
    cancelled.map_err(|error| guest.trouble(&error))?;
    locked(&guest.page.kept::<Codes>().0).clear();
    Ok(go("/connect"))
}

/// Codes of ours that are shown, with their ends. They are secrets while they last, and live in memory.
#[derive(Default)]
struct Codes(std::sync::Mutex<Vec<Value>>);

async fn shown(guest: Guest, id: String) -> Shown {
    let invited = locked(&guest.page.kept::<Codes>().0).iter().find(|code| code["id"] == id).cloned();
    let Some(invited) = invited else { return Ok(go("/connect")) };
    let view = poll(&guest, &id, None).await?;
    if view["stage"] != "open" {
        return Ok(go(&format!("/connect/{id}")));
    }
    let (speech, invitation) = (&guest.speech, text(&invited["invitation"]));
    let code = qr::Code::of(invitation).map(|code| code.svg()).unwrap_or_default();
    // We drew this SVG ourselves, so it is not escaped. Its XML declaration does not belong in HTML.
    let code = code.find("<svg").map(|start| code[start..].to_owned()).unwrap_or_default();
    let until = time(&invited["expires"]).map(|at| speech.clock(at)).unwrap_or_default();
    let content = html! {
        (back("/connect", speech.word("page-connect-title")))
        div.top { h1 { (speech.word("page-connect-scan")) } p.lead { (speech.say("page-connect-until", [("time", until.into())])) } }
        div.qr role="img" aria-label=(speech.text("page-connect-code", [])) data-wait { (PreEscaped(code)) }
        details { summary { (speech.word("page-connect-as-text")) } p.opened.code { (invitation) } }
        div.actions { a.button href={ "/connect/" (id) "/code" } { (speech.word("page-look-again")) } form method="post" action=(guest.to("/connect/stop")) { button.plain { (speech.word("page-stop")) } } }
    };
    Ok(guest.question(Room::Companies, &speech.text("page-connect-title", []), &content))
}

/// How far a pairing is. The long poll is cut short, since a person is waiting for the page.
async fn poll(guest: &Guest, id: &str, seen: Option<&str>) -> Result<Value, Trouble> {
    let url = Url::new("/v1/pairings").part(id).with_some("seen", seen);
    let asked = tokio::time::timeout(std::time::Duration::from_millis(400), guest.get(&url));
    asked.await.unwrap_or_else(|_| Ok(json!({ "stage": seen.unwrap_or("open") })))
}

/// `name` is the one that the person gave the company. A pairing only knows the one that it began with.
async fn stage(guest: Guest, id: String, renamed: Sent) -> Shown {
    let mut view = poll(&guest, &id, None).await?;
    if view["stage"] == "waiting" {
        view = match poll(&guest, &id, Some("waiting")).await? {
            later if later["stage"] == "waiting" => view,
            later => later,
        };
    }
    let speech = &guest.speech;
    let peer = renamed.some("name").unwrap_or_else(|| text(&view["peer"]));
    let content = match text(&view["stage"]) {
        "comparing" => {
            let company = crate::features::domain::page::checked(&guest, text(&view["peer"])).await?;
            html! { (compare(&guest, &id, &view, &company)) (missed(&guest, "").await?) }
        }
        "waiting" => waiting(speech, &guest.here.to_string(), peer),
        "paired" => return Ok(guest.done(&company_path(peer), speech.about("page-connected", peer))),
        "ended" => stopped(speech, "page-connect-failed", &html! { b { (guest.reason(&view["error"])) } }),
        _ => html! {
            div.top { h1 { (speech.word("page-connect-calling")) } p.lead { (speech.word("page-connect-calling-how")) } }
            div.actions data-wait { a.button href={ "/connect/" (id) } { (speech.word("page-look-again")) } a href="/connect" { (speech.word("page-stop")) } }
        },
    };
    Ok(guest.question(Room::Companies, &speech.text("page-connect-title", []), &content))
}

fn compare(guest: &Guest, id: &str, view: &Value, company: &Value) -> Markup {
    let (speech, peer) = (&guest.speech, text(&view["peer"]));
    let others = number(&view["others_tried"]);
    html! {
        (back("/connect", speech.word("page-connect-title")))
        div.top { h1 { (speech.about("page-words-title", peer)) } p.lead { (speech.word("page-words-how")) } }
        @if let Some(account) = view["account"].as_str() { div.note { p { (speech.say("page-words-account", [("account", account.into())])) } } }
        ol.words lang="en" { @for word in texts(&view["words"]) { li { (word) } } }
        @if others > 0 { div.note.bad role="alert" { p { (speech.say("page-words-others", [("count", others.into())])) } } }
        form.part method="post" action=(guest.to(&format!("/connect/{id}/words"))) {
            input type="hidden" name="peer" value=(peer);
            (Field::text("name", html! { (speech.word("page-company-call")) " " span.hint { (crate::features::domain::page::identity(speech, company)) } }, peer))
            div.actions { button name="same" value="yes" { (speech.word("page-words-same")) } button.second name="same" value="no" { (speech.word("page-words-differ")) } }
        }
    }
}

async fn words(guest: Guest, id: String, sent: Sent) -> Shown {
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
    // A refused name does not stop the pairing: it can be changed on the company's page.
    let rename = Url::new("/v1/peers").part(known).word("rename");
    let is_renamed = wanted != known && guest.try_post(&rename, json!({ "to": wanted })).await.is_ok();
    Ok(go(Url::new("/connect").part(&id).with_some("name", is_renamed.then_some(wanted)).as_str()))
}

fn waiting(speech: &Speech, here: &str, peer: &str) -> Markup {
    html! {
        div.top { h1 { (speech.about("page-waiting-title", peer)) } p.lead { (speech.word("page-waiting-how")) } }
        ol.way aria-live="polite" data-wait {
            li { b { (speech.word("page-waiting-you")) } }
            li.now { b { (speech.about("page-waiting-them", peer)) } span.soft { (speech.word("page-waiting-open")) } }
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

/// Where a link of a company's web site lands. The browser sends no cookie along from there: nothing of the person is shown, nothing is
/// changed, and a button leads to the real screen.
async fn link(State(page): State<Page>, uri: Uri) -> Response {
    let (speech, query) = (Speech::new(page.lang()), Sent::of_query(&uri));
    let to = query.exact("to").trim_start_matches("web+allod:");
    let content = html! {
        div.top { h1 { (speech.word("page-link-title")) } p.lead { (speech.word("page-connect-lead")) } }
        form.actions method="get" action="/connect" { input type="hidden" name="text" value=(to); button { (speech.word("page-go-on")) } }
    };
    bare(&speech, StatusCode::OK, &speech.text("page-link-title", []), &content)
}
