//! Screens that pair two nodes: one side scans the other's code, and both confirm the same six words.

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
use serde_json::json;

use super::{
    routes::{InvitedJson, PAIRING_DEADLINE, PairingJson},
    through_markets::NOT_AGREED,
};
use crate::{
    api::json::{PeerJson, Text},
    client::{self, Body, ClientError, Url},
    features::node::routes::StatusJson,
    page::{
        Choice, Field, LINES, Locale, Page, PageContext, Sent, Shown, Tab, Trouble, back, bdi, company_path,
        company_places, document::bare, get, go, locked, post, time,
    },
};

/// How many of this node's codes can be shown at once.
const CODES_MAX: usize = 8;

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/connect", get(choose).post(read))
        .route("/connect/show", post(show))
        .route("/connect/{id}/stop", post(stop))
        .route("/connect/frame", routing::post(camera))
        .route("/connect/{id}", get(stage))
        .route("/connect/{id}/code", get(shown))
        .route("/connect/{id}/words", post(words))
        .route("/link", routing::get(link))
        .layer(DefaultBodyLimit::max(qr::PICTURE_SIZE_MAX_BYTES))
}

async fn choose(context: PageContext, given: Sent) -> Shown {
    choose_page(&context, given.exact("text").trim_start_matches("web+allod:"), given.some("moved"), None).await
}

/// Renders the fields for entering the other side's code.
fn code_fields(locale: &Locale, typed: &str) -> Markup {
    html! {
        div.field data-camera=(locale.text("page-connect-camera", []))
            data-failed=(locale.text("page-connect-no-camera", []))
        {
            label for="photo" { (locale.word("page-connect-picture")) }
            input type="file" id="photo" name="photo" accept="image/*" capture="environment";
        }
        div.field {
            label for="text" { (locale.word("page-connect-text")) }
            input.code id="text" name="text" placeholder="ALLOD:" autocomplete="off" spellcheck="false" value=(typed);
        }
    }
}

/// Offers the companies that are unreachable. The list is the same for any code, so an inviter cannot steer the choice.
async fn missed(context: &PageContext, typed: &str) -> Result<Markup, Trouble> {
    let mut missed = context.items(&Url::new("/v1/peers")).await?;
    missed.retain(PeerJson::is_missed);
    let link = |peer| {
        Url::new("/connect").with("moved", peer).with_some("text", Some(typed).filter(|typed| !typed.is_empty()))
    };
    Ok(html! {
        @if !missed.is_empty() {
            div.note {
                p {
                    b { (context.locale.word("page-relocated-which")) }
                    " "
                    (context.locale.word("page-relocated-which-how"))
                }
                @for one in missed.iter().take(LINES) {
                    p {
                        a href=(link(&one.peer).as_str()) { (context.locale.about("page-relocated-choose", &one.peer)) }
                    }
                }
            }
        }
    })
}

/// Asks for the new code of a known company, and explains what using it reveals.
async fn moved_page(context: &PageContext, peer: &str, typed: &str, wrong: Option<String>) -> Shown {
    let known = context.peer(peer).await?;
    let (locale, peer) = (&context.locale, &known.peer);
    let content = html! {
        (back(&company_path(peer), bdi(peer)))
        div.top {
            h1 { (locale.about("page-relocated-title", peer)) } p.lead { (locale.about("page-relocated-lead", peer)) }
        }
        @if let Some(wrong) = &wrong {
            div.note.bad role="alert" { p { b { (wrong) } } p { (locale.about("page-relocated-new-code", peer)) } }
        }
        ul.terms {
            li { span { (locale.about("page-relocated-proof", peer)) } }
            li { span { (locale.about("page-relocated-shows", peer)) } }
        }
        form.part method="post" enctype="multipart/form-data" action=(context.to("/connect")) data-still {
            input type="hidden" name="moved" value=(peer);
            (code_fields(locale, typed))
            div.actions {
                button { span { (locale.about("page-relocated-do", peer)) } }
                a href=(company_path(peer)) { (locale.word("page-later")) }
            }
        }
    };
    let status = if wrong.is_some() { StatusCode::BAD_REQUEST } else { StatusCode::OK };
    let title = locale.text("page-relocated-title", [("peer", peer.into())]);
    Ok((status, context.question(Tab::Companies, &title, &content)).into_response())
}

/// Looks for a known company at the addresses of a code.
async fn find_moved(context: &PageContext, peer: &str, typed: &str, markets: &[&str]) -> Shown {
    let url = Url::new("/v1/peers").part(peer).word("moved");
    let body = Body::Json(json!({ "text": typed, "markets": markets }));
    let locale = &context.locale;
    match context.page.client().call(hyper::Method::POST, &url, body, PAIRING_DEADLINE).await {
        Ok(_) => Ok(context.done(&company_path(peer), locale.about("page-relocated-done", peer))),
        Err(ClientError::Answered(error)) if error.id == NOT_AGREED => {
            Ok(markets_question(context, typed, Some(peer), error.fact("markets")))
        }
        Err(ClientError::Answered(error)) if error.code != "locked" => {
            let why = match error.code.as_str() {
                "usage" | "invalid" => locale.text("page-connect-not-a-code", []),
                _ => context.reason(&error),
            };
            moved_page(context, peer, typed, Some(why)).await
        }
        Err(error) => Err(context.trouble(&error)),
    }
}

async fn choose_page(context: &PageContext, typed: &str, moved: Option<&str>, wrong: Option<String>) -> Shown {
    if let Some(peer) = moved {
        return moved_page(context, peer, typed, wrong).await;
    }
    // A company has too many customers to list those that it can't reach.
    let missed = if context.is_company() { Markup::default() } else { missed(context, typed).await? };
    let status: StatusJson = context.get(&Url::new("/v1/status").with("brief", "true")).await?;
    let locale = &context.locale;
    let content = html! {
        div.top {
            h1 { (locale.word("page-connect-title")) }
            (company_places(locale, "/connect"))
            p.lead { (locale.word("page-connect-lead")) }
        }
        @if let Some(wrong) = &wrong {
            div.note.bad role="alert" { p { b { (wrong) } } p { (locale.word("page-connect-wrong")) } }
        }
        (missed)
        div.sides.even data-still {
            section.part {
                h2 { (locale.word("page-connect-theirs")) }
                p { (locale.word("page-connect-where")) }
                form.part method="post" enctype="multipart/form-data" action=(context.to("/connect")) {
                    (code_fields(locale, typed))
                    div.actions { button { (locale.word("page-go-on")) } }
                }
                p.small.soft { (locale.word("page-connect-link")) }
            }
            section.part {
                h2 { (locale.word("page-connect-ours")) }
                p { (locale.word("page-connect-ours-how")) }
                form.part method="post" action=(context.to("/connect/show")) {
                    @if status.reach == "none" { p { (crate::features::markets::page::suggestion(locale)) } }
                    @if status.reach == "market" { p.soft { (locale.word("invite-reach-market")) } }
                    @if !status.is_reached() {
                        (Choice::new("checkbox", "reach", "reach", "yes")
                            .required(true)
                            .titled(locale.word("page-connect-reach"), locale.word("page-connect-reach-how")))
                    }
                    div.actions { button.second { (locale.word("page-connect-show")) } }
                }
            }
        }
    };
    let status = if wrong.is_some() { StatusCode::BAD_REQUEST } else { StatusCode::OK };
    Ok((status, context.screen(Tab::Companies, &locale.text("page-connect-title", []), &content)).into_response())
}

/// Accepts a code that was sent as a picture or as text.
async fn read(context: PageContext, form: Multipart) -> Shown {
    let (sent, mut files) = Sent::with_files(form).await.unwrap_or_default();
    let Some((name, picture)) = files.pop().filter(|(_, bytes)| !bytes.is_empty()) else {
        return accept(&context, sent.exact("text"), sent.some("moved"), &sent.all("market")).await;
    };
    let why = match scan(picture).await {
        Ok(Some(found)) => return accept(&context, &found, sent.some("moved"), &[]).await,
        Ok(None) => context.locale.text("page-connect-no-code", []),
        Err(why) => context.locale.stopped(&name, why).0,
    };
    choose_page(&context, sent.exact("text"), sent.some("moved"), Some(why)).await
}

async fn scan(picture: Bytes) -> Result<Option<String>, Stopped> {
    let scanned = tokio::task::spawn_blocking(move || qr::scan(&picture)).await.unwrap_or(Err(Stopped::Crashed));
    scanned.map(Result::ok)
}

/// Names the markets of a code that are not ours, and asks before they are contacted.
fn markets_question(context: &PageContext, typed: &str, moved: Option<&str>, named: &str) -> Response {
    let (locale, markets) = (&context.locale, Vec::from_iter(named.split(", ")));
    let title = locale.text("page-markets-accept-title", [("count", markets.len().into())]);
    let content = html! {
        (back("/connect", locale.word("page-connect-title")))
        div.top { h1 { (title) } p.lead { (locale.word("page-markets-accept-lead")) } }
        ul.terms { @for market in &markets { li { b { (market) } } } }
        div.note { p { (locale.word("page-markets-sees")) } }
        form.actions method="post" enctype="multipart/form-data" action=(context.to("/connect")) data-still {
            input type="hidden" name="text" value=(typed);
            @if let Some(peer) = moved { input type="hidden" name="moved" value=(peer); }
            @for market in &markets { input type="hidden" name="market" value=(market); }
            button { (locale.word("page-markets-accept-do")) } a href="/connect" { (locale.word("page-stop")) }
        }
    };
    context.question(Tab::Companies, &title, &content)
}

/// `markets` are those to which the person has agreed.
async fn accept(context: &PageContext, typed: &str, moved: Option<&str>, markets: &[&str]) -> Shown {
    if let Some(peer) = moved {
        return find_moved(context, peer, typed, markets).await;
    }
    let (url, body) = (Url::new("/v1/accept"), Body::Json(json!({ "text": typed, "markets": markets })));
    let client = context.page.client().clone().speaking(context.locale.lang());
    match client.call(hyper::Method::POST, &url, body, PAIRING_DEADLINE).await {
        Ok(view) => Ok(go(&format!("/connect/{}", view["id"].as_str().unwrap_or_default()))),
        Err(ClientError::Answered(error)) if error.id == NOT_AGREED => {
            Ok(markets_question(context, typed, None, error.fact("markets")))
        }
        Err(ClientError::Answered(error)) if error.id == "connected-already" => {
            let peer = error.facts.get("peer").and_then(serde_json::Value::as_str).unwrap_or_default();
            Ok(context.tell(&company_path(peer), bdi(&context.reason(&error))))
        }
        Err(ClientError::Answered(error)) if error.code != "locked" => {
            let why = match error.code.as_str() {
                "usage" | "invalid" if error.id != "invitation-newer" => {
                    context.locale.text("page-connect-not-a-code", [])
                }
                "unreachable" if !error.id.starts_with("node-markets-") => {
                    context.locale.text("page-connect-no-answer", [])
                }
                _ => context.reason(&error),
            };
            choose_page(context, typed, None, Some(why)).await
        }
        Err(error) => Err(context.trouble(&error)),
    }
}

/// Returns the code in a camera frame, if there is one.
async fn camera(_context: PageContext, picture: Bytes) -> Response {
    scan(picture).await.ok().flatten().ok_or(StatusCode::NO_CONTENT).into_response()
}

/// Creates an invitation, and redirects to its code.
async fn show(context: PageContext, sent: Sent) -> Shown {
    if sent.one("reach") == "yes" {
        context.post(&Url::new("/v1/reachable"), json!({})).await?;
    }
    let invited: InvitedJson = context.post_for(&Url::new("/v1/invitations"), json!({})).await?;
    let id = &invited.id;
    let codes = context.page.kept::<Codes>();
    let mut codes = locked(&codes.0);
    codes.truncate(CODES_MAX - 1);
    codes.insert(0, invited.clone());
    Ok(go(&format!("/connect/{id}/code")))
}

/// Cancels an invitation, so that its code stops working once it is no longer shown.
async fn stop(context: PageContext, id: String) -> Shown {
    context.post(&Url::new("/v1/pairings").part(&id).word("confirm"), json!({ "same": false })).await?;
    locked(&context.page.kept::<Codes>().0).retain(|code| code.id != id);
    Ok(go("/connect"))
}

/// The invitations being shown, with their expiry. They are secret while they last, so they stay in memory.
#[derive(Default)]
struct Codes(std::sync::Mutex<Vec<InvitedJson>>);

/// Draws a text as a QR code.
pub fn drawn(text: &str) -> Markup {
    let code = qr::Code::of(text).map(|code| code.svg()).unwrap_or_default();
    // We drew this SVG ourselves, so it is not escaped. Its XML declaration does not belong in HTML.
    PreEscaped(code.find("<svg").map(|start| code[start..].to_owned()).unwrap_or_default())
}

async fn shown(context: PageContext, id: String) -> Shown {
    let invited = locked(&context.page.kept::<Codes>().0).iter().find(|code| code.id == id).cloned();
    let Some(invited) = invited else { return Ok(go("/connect")) };
    let view = poll(&context, &id, None).await?;
    if view.stage != "open" {
        return Ok(go(&format!("/connect/{id}")));
    }
    let (locale, invitation) = (&context.locale, &invited.invitation);
    let until = time(&invited.expires).map(|at| locale.clock(at)).unwrap_or_default();
    let content = html! {
        (back("/connect", locale.word("page-connect-title")))
        div.top {
            h1 { (locale.word("page-connect-scan")) }
            p.lead { (locale.say("page-connect-until", [("time", until.into())])) }
        }
        div.qr role="img" aria-label=(locale.text("page-connect-code", [])) data-wait { (drawn(invitation)) }
        details { summary { (locale.word("page-connect-as-text")) } p.opened.code { (invitation) } }
        div.actions {
            a.button href={ "/connect/" (id) "/code" } { (locale.word("page-look-again")) }
            form method="post" action=(context.to(&format!("/connect/{id}/stop"))) {
                button.plain { (locale.word("page-stop")) }
            }
        }
    };
    Ok(context.question(Tab::Companies, &locale.text("page-connect-title", []), &content))
}

/// Returns a pairing's stage. The long poll is cut short, since a person is waiting for the page.
async fn poll(context: &PageContext, id: &str, seen: Option<&str>) -> Result<PairingJson, Trouble> {
    let url = Url::new("/v1/pairings").part(id).with_some("seen", seen);
    let asked = tokio::time::timeout(std::time::Duration::from_millis(400), context.get(&url));
    asked
        .await
        .unwrap_or_else(|_| Ok(PairingJson { stage: seen.unwrap_or("open").to_owned(), ..PairingJson::default() }))
}

/// Shows a pairing's current stage. The query's `name` is the company's new petname, since the pairing only knows the
/// initial one.
async fn stage(context: PageContext, id: String, renamed: Sent) -> Shown {
    let mut view = poll(&context, &id, None).await?;
    if view.stage == "waiting" {
        view = match poll(&context, &id, Some("waiting")).await? {
            later if later.stage == "waiting" => view,
            later => later,
        };
    }
    let locale = &context.locale;
    let peer = renamed.some("name").unwrap_or_else(|| view.peer.as_text());
    let content = match view.stage.as_str() {
        "comparing" => {
            let company = crate::features::domain::page::checked(&context, view.peer.as_text()).await?;
            html! { (compare(&context, &id, &view, &company)) (missed(&context, "").await?) }
        }
        "waiting" if !view.by_code => waiting(locale, &context.here.to_string(), peer),
        "paired" => return Ok(context.done(&company_path(peer), locale.about("page-connected", peer))),
        "ended" => {
            let error = client::read(view.error.unwrap_or_default()).map_err(|error| context.trouble(&error))?;
            stopped(locale, "page-connect-failed", &html! { b { (context.reason(&error)) } }, view.by_code)
        }
        _ => html! {
            div.top {
                h1 { (locale.word("page-connect-calling")) } p.lead { (locale.word("page-connect-calling-how")) }
            }
            div.actions data-wait {
                a.button href=(context.here.to_string()) { (locale.word("page-look-again")) }
                a href="/connect" { (locale.word("page-stop")) }
            }
        },
    };
    Ok(context.question(Tab::Companies, &locale.text("page-connect-title", []), &content))
}

fn compare(context: &PageContext, id: &str, view: &PairingJson, company: &PeerJson) -> Markup {
    let (locale, peer) = (&context.locale, view.peer.as_text());
    let others = view.others_tried;
    let [yes, no] =
        if view.by_code { ["page-by-code-yes", "page-by-code-no"] } else { ["page-words-same", "page-words-differ"] };
    let identity = crate::features::domain::page::identity(locale, company);
    html! {
        (back("/connect", locale.word("page-connect-title")))
        @if view.by_code {
            div.top { h1 { (locale.about("page-by-code-title", peer)) } p.lead { (identity) } }
            div.note { p { (locale.word("page-by-code-sticker")) } }
        } @else {
            div.top { h1 { (locale.about("page-words-title", peer)) } p.lead { (locale.word("page-words-how")) } }
            @if let Some(account) = &view.account {
                div.note { p { (locale.say("page-words-account", [("account", account.into())])) } }
            }
            ol.words lang="en" { @for word in &view.words { li { (word) } } }
        }
        @if others > 0 {
            div.note.bad role="alert" { p { (locale.say("page-words-others", [("count", others.into())])) } }
        }
        form.part method="post" action=(context.to(&format!("/connect/{id}/words"))) {
            input type="hidden" name="peer" value=(peer);
            (Field::text(
                "name",
                html! {
                    (locale.word("page-company-call"))
                    @if !view.by_code { " " span.hint { (identity) } }
                },
                peer,
            ))
            div.actions {
                button name="same" value="yes" { (locale.word(yes)) }
                button.second name="same" value="no" { (locale.word(no)) }
            }
        }
    }
}

async fn words(context: PageContext, id: String, sent: Sent) -> Shown {
    let same = sent.one("same") == "yes";
    let url = Url::new("/v1/pairings").part(&id).word("confirm");
    let answer = context.try_post_for::<PairingJson>(&url, json!({ "same": same })).await;
    if !same {
        let locale = &context.locale;
        if answer.is_ok_and(|view| view.by_code) {
            return Ok(go(&format!("/connect/{id}")));
        }
        let content = stopped(locale, "page-words-stopped", &locale.word("page-words-stopped-why"), false);
        return Ok(context.question(Tab::Companies, &locale.text("page-connect-title", []), &content));
    }
    let view = answer.map_err(|error| context.trouble(&error))?;
    let (known, wanted) = (view.peer.as_text(), sent.one("name"));
    // A refused name does not stop the pairing: it can be changed on the company's page.
    let rename = Url::new("/v1/peers").part(known).word("rename");
    let is_renamed = wanted != known && context.try_post(&rename, json!({ "to": wanted })).await.is_ok();
    Ok(go(Url::new("/connect").part(&id).with_some("name", is_renamed.then_some(wanted)).as_str()))
}

fn waiting(locale: &Locale, here: &str, peer: &str) -> Markup {
    html! {
        div.top { h1 { (locale.about("page-waiting-title", peer)) } p.lead { (locale.word("page-waiting-how")) } }
        ol.way aria-live="polite" data-wait {
            li { b { (locale.word("page-waiting-you")) } }
            li.now { b { (locale.about("page-waiting-them", peer)) } span.soft { (locale.word("page-waiting-open")) } }
            li.ahead { b { (locale.word("page-waiting-then")) } span.soft { (locale.word("page-waiting-nothing")) } }
        }
        div.actions {
            a.button href=(here) { (locale.word("page-look-again")) }
            a href="/companies" { (locale.word("page-later")) }
        }
    }
}

fn stopped(locale: &Locale, title: &str, why: &Markup, by_code: bool) -> Markup {
    html! {
        div.top { h1 { (locale.word(title)) } }
        @if by_code {
            div.note.bad role="alert" { p { (why) " " (locale.word("page-by-code-nothing-lent")) } }
        } @else {
            div.note.bad role="alert" { p { (why) " " (locale.word("page-connect-nothing-lent")) } }
            p { (locale.word("page-connect-new-code")) }
        }
        div.actions {
            @let again = if by_code { "page-by-code-again" } else { "page-connect-again" };
            a.button href="/connect" { (locale.word(again)) }
            a href="/companies" { (locale.word("page-place-companies")) }
        }
    }
}

/// Landing page for a link from a company's web site. The browser sends no cookie from there, so it shows nothing
/// personal and changes nothing. A button leads to the real screen.
async fn link(State(page): State<Page>, uri: Uri) -> Response {
    let (locale, query) = (Locale::new(page.lang()), Sent::of_query(&uri));
    let to = query.exact("to").trim_start_matches("web+allod:");
    let content = html! {
        div.top { h1 { (locale.word("page-link-title")) } p.lead { (locale.word("page-connect-lead")) } }
        form.actions method="get" action="/connect" {
            input type="hidden" name="text" value=(to); button { (locale.word("page-go-on")) }
        }
    };
    bare(&locale, StatusCode::OK, &locale.text("page-link-title", []), &content)
}
