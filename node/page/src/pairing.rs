//! Screens that pair two nodes: one side scans the other's code, and both confirm the same six words.

use allod_api::{
    AcceptInvitation, ConfirmPairing, ConfirmRequest, Invite, InvitedJson, LetOthersReach, ListPeers,
    MARKETS_NOT_AGREED, NodeReach, PAIRING_DEADLINE, PairingJson, PairingState, PeerJson, RenamePeer, ReportMove,
    ShowPairing, ShowStatus, Text, Url,
};
use allod_client::ClientError;
use allod_formats::qr;
use allod_protocol::{model::refusal::Code, step::command::PeerState};
use axum::{
    Router,
    body::Bytes,
    extract::{DefaultBodyLimit, Multipart, State},
    http::{StatusCode, Uri},
    response::{IntoResponse, Response},
    routing,
};
use maud::{Markup, PreEscaped, html};

use crate::framework::{
    Choice, Field, FormData, LINES, Locale, Page, PageContext, PageError, PageResult, Tab, back, bdi, company_path,
    company_places, document::bare, get, go, locked, post,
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

async fn choose(context: PageContext, given: FormData) -> PageResult {
    choose_page(&context, given.exact("text").trim_start_matches("web+allod:"), given.some("moved"), None).await
}

/// Renders the fields for entering the other side's code.
fn code_fields(locale: &Locale, typed: &str) -> Markup {
    html! {
        div.field data-camera=(locale.text("page-connect-camera"))
            data-failed=(locale.text("page-connect-no-camera"))
        {
            label for="photo" { (locale.say("page-connect-picture")) }
            input type="file" id="photo" name="photo" accept="image/*" capture="environment";
        }
        div.field {
            label for="text" { (locale.say("page-connect-text")) }
            input.code id="text" name="text" placeholder="ALLOD:" autocomplete="off" spellcheck="false" value=(typed);
        }
    }
}

/// Offers the companies that are unreachable. The list is the same for any code, so an inviter cannot steer the choice.
async fn missed(context: &PageContext, typed: &str) -> Result<Markup, PageError> {
    let mut missed = context.items(ListPeers::new()).await?;
    missed.retain(PeerJson::is_missed);
    let link = |peer| {
        Url::new("/connect").with("moved", peer).with_some("text", Some(typed).filter(|typed| !typed.is_empty()))
    };
    Ok(html! {
        @if !missed.is_empty() {
            div.note {
                p {
                    b { (context.locale.say("page-relocated-which")) }
                    " "
                    (context.locale.say("page-relocated-which-how"))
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
async fn moved_page(context: &PageContext, peer: &str, typed: &str, wrong: Option<String>) -> PageResult {
    let known = context.peer(peer).await?;
    let (locale, peer) = (&context.locale, &known.peer);
    let content = html! {
        (back(&company_path(peer), bdi(peer)))
        (locale.heading(msg!("page-relocated-title", peer), msg!("page-relocated-lead", peer)))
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
                (locale.link(company_path(peer), "page-later"))
            }
        }
    };
    let status = if wrong.is_some() { StatusCode::BAD_REQUEST } else { StatusCode::OK };
    let title = locale.text(msg!("page-relocated-title", peer));
    Ok((status, context.question(Tab::Companies, &title, &content)).into_response())
}

/// Looks for a known company at the addresses of a code.
async fn find_moved(context: &PageContext, peer: &str, typed: &str, markets: &[&str]) -> PageResult {
    let request = ReportMove::new(peer, typed).markets(markets);
    let locale = &context.locale;
    match context.page.client().call_within(request, PAIRING_DEADLINE).await {
        Ok(_) => Ok(context.done(&company_path(peer), locale.about("page-relocated-done", peer))),
        Err(ClientError::Answered(error)) if error.id == MARKETS_NOT_AGREED => {
            Ok(markets_question(context, typed, Some(peer), error.fact("markets")))
        }
        Err(ClientError::Answered(error)) if error.code != Code::Locked => {
            let why = match error.code.known() {
                Some(Code::Usage | Code::Invalid) => locale.text("page-connect-not-a-code"),
                _ => context.reason(&error),
            };
            moved_page(context, peer, typed, Some(why)).await
        }
        Err(error) => Err(context.trouble(&error)),
    }
}

async fn choose_page(context: &PageContext, typed: &str, moved: Option<&str>, wrong: Option<String>) -> PageResult {
    if let Some(peer) = moved {
        return moved_page(context, peer, typed, wrong).await;
    }
    // A company has too many customers to list those that it can't reach.
    let missed = if context.is_company() { Markup::default() } else { missed(context, typed).await? };
    let status = context.call(ShowStatus::new().brief(true)).await?;
    let locale = &context.locale;
    let content = html! {
        div.top {
            h1 { (locale.say("page-connect-title")) }
            (company_places(locale, "/connect"))
            p.lead { (locale.say("page-connect-lead")) }
        }
        @if let Some(wrong) = &wrong {
            div.note.bad role="alert" { p { b { (wrong) } } p { (locale.say("page-connect-wrong")) } }
        }
        (missed)
        div.sides.even data-still {
            section.part {
                h2 { (locale.say("page-connect-theirs")) }
                p { (locale.say("page-connect-where")) }
                form.part method="post" enctype="multipart/form-data" action=(context.to("/connect")) {
                    (code_fields(locale, typed))
                    (locale.submit("page-go-on"))
                }
                p.small.soft { (locale.say("page-connect-link")) }
            }
            section.part {
                h2 { (locale.say("page-connect-ours")) }
                p { (locale.say("page-connect-ours-how")) }
                form.part method="post" action=(context.to("/connect/show")) {
                    @if status.reach == NodeReach::None { p { (crate::markets::suggestion(locale)) } }
                    @if status.reach == NodeReach::Market { p.soft { (locale.say("invite-reach-market")) } }
                    @if !status.is_reached() {
                        (Choice::new("checkbox", "reach", "reach", "yes")
                            .required(true)
                            .titled(locale.say("page-connect-reach"), locale.say("page-connect-reach-how")))
                    }
                    div.actions { button.second { (locale.say("page-connect-show")) } }
                }
            }
        }
    };
    let status = if wrong.is_some() { StatusCode::BAD_REQUEST } else { StatusCode::OK };
    Ok((status, context.screen(Tab::Companies, &locale.text("page-connect-title"), &content)).into_response())
}

/// Accepts a code that was sent as a picture or as text.
async fn read(context: PageContext, form: Multipart) -> PageResult {
    let (sent, mut files) = FormData::with_files(form).await.unwrap_or_default();
    let Some((name, picture)) = files.pop().filter(|(_, bytes)| !bytes.is_empty()) else {
        return accept(&context, sent.exact("text"), sent.some("moved"), &sent.all("market")).await;
    };
    let why = match context.page.host().scan(picture).await {
        Ok(Some(found)) => return accept(&context, &found, sent.some("moved"), &[]).await,
        Ok(None) => context.locale.text("page-connect-no-code"),
        Err(why) => context.locale.stopped(&name, why).0,
    };
    choose_page(&context, sent.exact("text"), sent.some("moved"), Some(why)).await
}

/// Names the markets of a code that are not ours, and asks before they are contacted.
fn markets_question(context: &PageContext, typed: &str, moved: Option<&str>, named: &str) -> Response {
    let (locale, markets) = (&context.locale, Vec::from_iter(named.split(", ")));
    let title = locale.text(msg!("page-markets-accept-title", count = markets.len()));
    let content = html! {
        (back("/connect", locale.say("page-connect-title")))
        div.top { h1 { (title) } p.lead { (locale.say("page-markets-accept-lead")) } }
        ul.terms { @for market in &markets { li { b { (market) } } } }
        div.note { p { (locale.say("page-markets-sees")) } }
        form.actions method="post" enctype="multipart/form-data" action=(context.to("/connect")) data-still {
            input type="hidden" name="text" value=(typed);
            @if let Some(peer) = moved { input type="hidden" name="moved" value=(peer); }
            @for market in &markets { input type="hidden" name="market" value=(market); }
            button { (locale.say("page-markets-accept-do")) } (locale.link("/connect", "page-stop"))
        }
    };
    context.question(Tab::Companies, &title, &content)
}

/// `markets` are those to which the person has agreed.
async fn accept(context: &PageContext, typed: &str, moved: Option<&str>, markets: &[&str]) -> PageResult {
    if let Some(peer) = moved {
        return find_moved(context, peer, typed, markets).await;
    }
    let request = AcceptInvitation::new(typed).markets(markets);
    let client = context.page.client().clone().speaking(context.locale.lang());
    match client.call_within(request, PAIRING_DEADLINE).await {
        Ok(view) => Ok(go(&format!("/connect/{}", view.id))),
        Err(ClientError::Answered(error)) if error.id == MARKETS_NOT_AGREED => {
            Ok(markets_question(context, typed, None, error.fact("markets")))
        }
        Err(ClientError::Answered(error)) if error.id == "connected-already" => {
            Ok(context.tell(&company_path(error.fact("peer")), bdi(&context.reason(&error))))
        }
        Err(ClientError::Answered(error)) if error.code != Code::Locked => {
            let why = match error.code.known() {
                Some(Code::Usage | Code::Invalid) if error.id != "invitation-newer" => {
                    context.locale.text("page-connect-not-a-code")
                }
                Some(Code::Unreachable) if !error.id.starts_with("node-markets-") => {
                    context.locale.text("page-connect-no-answer")
                }
                _ => context.reason(&error),
            };
            choose_page(context, typed, None, Some(why)).await
        }
        Err(error) => Err(context.trouble(&error)),
    }
}

/// Returns the code in a camera frame, if there is one.
async fn camera(context: PageContext, picture: Bytes) -> Response {
    context.page.host().scan(picture).await.ok().flatten().ok_or(StatusCode::NO_CONTENT).into_response()
}

/// Creates an invitation, and redirects to its code.
async fn show(context: PageContext, sent: FormData) -> PageResult {
    if sent.one("reach") == "yes" {
        context.call(LetOthersReach::new()).await?;
    }
    let invited = context.call(Invite::new()).await?;
    let id = &invited.id;
    let codes = context.page.kept::<Codes>();
    let mut codes = locked(&codes.0);
    codes.truncate(CODES_MAX - 1);
    codes.insert(0, invited.clone());
    Ok(go(&format!("/connect/{id}/code")))
}

/// Cancels an invitation, so that its code stops working once it is no longer shown.
async fn stop(context: PageContext, id: String) -> PageResult {
    context.call(ConfirmPairing::new(&id, ConfirmRequest { same: false })).await?;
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

async fn shown(context: PageContext, id: String) -> PageResult {
    let invited = locked(&context.page.kept::<Codes>().0).iter().find(|code| code.id == id).cloned();
    let Some(invited) = invited else { return Ok(go("/connect")) };
    let view = poll(&context, &id, PairingState::Open).await?;
    if view.stage != PairingState::Open {
        return Ok(go(&format!("/connect/{id}")));
    }
    let (locale, invitation) = (&context.locale, &invited.invitation);
    let content = html! {
        (back("/connect", locale.say("page-connect-title")))
        (locale.heading("page-connect-scan", msg!("page-connect-until", time = locale.clock(invited.expires.0))))
        div.qr role="img" aria-label=(locale.text("page-connect-code")) data-wait { (drawn(invitation)) }
        details { summary { (locale.say("page-connect-as-text")) } p.opened.code { (invitation) } }
        div.actions {
            a.button href={ "/connect/" (id) "/code" } { (locale.say("page-look-again")) }
            form method="post" action=(context.to(&format!("/connect/{id}/stop"))) {
                button.plain { (locale.say("page-stop")) }
            }
        }
    };
    Ok(context.question(Tab::Companies, &locale.text("page-connect-title"), &content))
}

/// Returns a pairing's stage. The long poll is cut short, since a person is waiting for the page.
async fn poll(context: &PageContext, id: &str, seen: PairingState) -> Result<PairingJson, PageError> {
    let request = ShowPairing::new(id).seen(seen);
    let asked = context.within(std::time::Duration::from_millis(400), context.call(request));
    asked.await.unwrap_or_else(|| Ok(PairingJson { stage: seen.into(), ..PairingJson::default() }))
}

/// Shows a pairing's current stage. The query's `name` is the company's new petname, since the pairing only knows the
/// initial one.
async fn stage(context: PageContext, id: String, renamed: FormData) -> PageResult {
    let mut view = poll(&context, &id, PairingState::Open).await?;
    if view.stage == PairingState::Waiting {
        view = match poll(&context, &id, PairingState::Waiting).await? {
            later if later.stage == PairingState::Waiting => view,
            later => later,
        };
    }
    let locale = &context.locale;
    let peer = renamed.some("name").unwrap_or_else(|| view.peer.as_text());
    let content = match view.stage.known() {
        Some(PairingState::Comparing) => {
            let company = crate::domain::checked(&context, view.peer.as_text()).await?;
            html! { (compare(&context, &id, &view, &company)) (missed(&context, "").await?) }
        }
        Some(PairingState::Waiting) if !view.by_code => waiting(locale, &context.here.to_string(), peer),
        Some(PairingState::Paired) => {
            return Ok(context.done(&company_path(peer), locale.about("page-connected", peer)));
        }
        Some(PairingState::Ended) => {
            let error = allod_client::read(view.error.unwrap_or_default()).map_err(|error| context.trouble(&error))?;
            stopped(locale, "page-connect-failed", &html! { b { (context.reason(&error)) } }, view.by_code)
        }
        _ => html! {
            (locale.heading("page-connect-calling", "page-connect-calling-how"))
            div.actions data-wait {
                a.button href=(context.here.to_string()) { (locale.say("page-look-again")) }
                (locale.link("/connect", "page-stop"))
            }
        },
    };
    Ok(context.question(Tab::Companies, &locale.text("page-connect-title"), &content))
}

fn compare(context: &PageContext, id: &str, view: &PairingJson, company: &PeerJson) -> Markup {
    let (locale, peer) = (&context.locale, view.peer.as_text());
    let others = view.others_tried;
    let [yes, no] =
        if view.by_code { ["page-by-code-yes", "page-by-code-no"] } else { ["page-words-same", "page-words-differ"] };
    let identity = crate::domain::identity(locale, company);
    html! {
        (back("/connect", locale.say("page-connect-title")))
        @if view.by_code {
            div.top { h1 { (locale.about("page-by-code-title", peer)) } p.lead { (identity) } }
            div.note { p { (locale.say("page-by-code-sticker")) } }
        } @else {
            (locale.heading(msg!("page-words-title", peer), "page-words-how"))
            @if let Some(account) = &view.account {
                div.note { p { (locale.say(msg!("page-words-account", account))) } }
            }
            ol.words lang="en" { @for word in &view.words { li { (word) } } }
        }
        @if others > 0 {
            div.note.bad role="alert" { p { (locale.say(msg!("page-words-others", count = others))) } }
        }
        form.part method="post" action=(context.to(&format!("/connect/{id}/words"))) {
            input type="hidden" name="peer" value=(peer);
            (Field::text(
                "name",
                html! {
                    (locale.say("page-company-call"))
                    @if !view.by_code { " " span.hint { (identity) } }
                },
                peer,
            ))
            div.actions {
                button name="same" value="yes" { (locale.say(yes)) }
                button.second name="same" value="no" { (locale.say(no)) }
            }
        }
    }
}

async fn words(context: PageContext, id: String, sent: FormData) -> PageResult {
    let same = sent.one("same") == "yes";
    let answer = context.try_call(ConfirmPairing::new(&id, ConfirmRequest { same })).await;
    if !same {
        let locale = &context.locale;
        if answer.is_ok_and(|view| view.by_code) {
            return Ok(go(&format!("/connect/{id}")));
        }
        let content = stopped(locale, "page-words-stopped", &locale.say("page-words-stopped-why"), false);
        return Ok(context.question(Tab::Companies, &locale.text("page-connect-title"), &content));
    }
    let view = answer.map_err(|error| context.trouble(&error))?;
    let (known, wanted) = (view.peer.as_text(), sent.one("name"));
    // A refused name does not stop the pairing: it can be changed on the company's page.
    let is_renamed = wanted != known && context.try_call(RenamePeer::new(known, wanted)).await.is_ok();
    Ok(go(Url::new("/connect").part(&id).with_some("name", is_renamed.then_some(wanted)).as_str()))
}

fn waiting(locale: &Locale, here: &str, peer: &str) -> Markup {
    html! {
        (locale.heading(msg!("page-waiting-title", peer), "page-waiting-how"))
        ol.way aria-live="polite" data-wait {
            li { b { (locale.say("page-waiting-you")) } }
            li.now { b { (locale.about("page-waiting-them", peer)) } span.soft { (locale.say("page-waiting-open")) } }
            li.ahead { b { (locale.say("page-waiting-then")) } span.soft { (locale.say("page-waiting-nothing")) } }
        }
        div.actions {
            a.button href=(here) { (locale.say("page-look-again")) }
            (locale.link("/companies", "page-later"))
        }
    }
}

fn stopped(locale: &Locale, title: &str, why: &Markup, by_code: bool) -> Markup {
    html! {
        div.top { h1 { (locale.say(title)) } }
        @if by_code {
            div.note.bad role="alert" { p { (why) " " (locale.say("page-by-code-nothing-lent")) } }
        } @else {
            div.note.bad role="alert" { p { (why) " " (locale.say("page-connect-nothing-lent")) } }
            p { (locale.say("page-connect-new-code")) }
        }
        div.actions {
            @let again = if by_code { "page-by-code-again" } else { "page-connect-again" };
            a.button href="/connect" { (locale.say(again)) }
            (locale.link("/companies", "page-place-companies"))
        }
    }
}

/// Landing page for a link from a company's web site. The browser sends no cookie from there, so it shows nothing
/// personal and changes nothing. A button leads to the real screen.
async fn link(State(page): State<Page>, uri: Uri) -> Response {
    let (locale, query) = (Locale::new(page.lang()), FormData::of_query(&uri));
    let to = query.exact("to").trim_start_matches("web+allod:");
    let content = html! {
        (locale.heading("page-link-title", "page-connect-lead"))
        form.actions method="get" action="/connect" {
            input type="hidden" name="text" value=(to); button { (locale.say("page-go-on")) }
        }
    };
    bare(&locale, StatusCode::OK, &locale.text("page-link-title"), &content)
}

/// Renders the six words of a company whose code the person scanned, and nothing for any other.
pub fn six_words(locale: &Locale, peer: &PeerJson) -> Markup {
    html! {
        @if peer.by_code && peer.state != PeerState::Closed {
            section.part {
                h2 { (locale.say("page-code-words")) }
                p { (locale.about("page-code-words-how", &peer.peer)) }
                ol.words lang="en" { @for word in &peer.words { li { (word) } } }
            }
        }
    }
}
