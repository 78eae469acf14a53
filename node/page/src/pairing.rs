//! Screens that pair two nodes: one side scans the other's code, and both confirm the same six
//! words.

pub mod retries;

use std::time::Duration;

use allod_api::{
    AcceptInvitation, ConfirmPairing, ConfirmRequest, ErrorBody, Invite, InvitedJson,
    LetOthersReach, ListDevices, ListMarkets, ListPeers, MARKETS_NOT_AGREED, NodeReach,
    PAIRING_DEADLINE, PairingJson, PairingState, PeerJson, RenamePeer, ReportMove, ShowPairing,
    ShowStatus, Text, Url,
};
use allod_client::ClientError;
use allod_formats::qr;
use allod_protocol::{
    model::refusal::Code, peer::pairing::invitation::parse_scanned, step::command::PeerState,
};
use axum::{
    body::Bytes,
    extract::{Multipart, State},
    http::{StatusCode, Uri},
    response::{IntoResponse, Response},
    routing,
};
use maud::{Markup, PreEscaped, html};

use crate::{
    domain::{self, identity},
    framework::{
        Choice, Field, FormData, LINES_PER_PAGE, Locale, Page, PageContext, PageError, PageResult,
        Routes, Section, Tab, back_to_company, bdi, companies_navigation, company_path,
        customer_path, document::bare_screen, get, locked, parts::*, redirect, warning_span,
    },
    peers::undelivered_revocations::moved_path,
};

/// How many of this node's codes can be shown at once.
const CODES_MAX: usize = 8;
/// How long a screen waits for what may not come soon.
const BRIEFLY: Duration = Duration::from_millis(400);
/// How long it waits for the confirmation and for the request that follow a counter code by
/// themselves.
const COUNTER_AWAITED: Duration = Duration::from_secs(5);
/// The pause between two looks for that request.
const LOOK_EVERY: Duration = Duration::from_millis(100);

/// What a code is entered for.
#[derive(Clone, Copy, PartialEq)]
pub enum Aim<'a> {
    Company,
    /// To find the known company of this name at its new addresses.
    Moved(&'a str),
    /// To link a device. Only the form under Devices says so, and never a code or a link.
    Device,
}

impl<'a> Aim<'a> {
    fn of(sent: &'a FormData) -> Self {
        if sent.has("device") {
            Self::Device
        } else {
            sent.non_empty("moved").map_or(Self::Company, Self::Moved)
        }
    }
}

/// The list of devices, to which their pairings lead back.
pub const DEVICES: &str = "/devices";

/// The title and the first screen of a pairing.
fn beginning(is_device: bool) -> (&'static str, &'static str) {
    if is_device {
        ("devices-page-link", DEVICES)
    } else {
        ("page-connect-title", "/connect")
    }
}

pub fn routes() -> Routes {
    Routes::new()
        .route("/connect", get(choose).post(read))
        .post("/connect/show", show)
        .post("/connect/retries", retries::begin)
        .post("/connect/retries/{id}/stop", retries::stop)
        .post("/connect/{id}/stop", stop)
        .route("/connect/frame", routing::post(camera))
        .get("/connect/{id}", stage)
        .get("/connect/{id}/code", shown)
        .post("/connect/{id}/words", words)
        .route("/link", routing::get(link))
        .body_limit(qr::PICTURE_SIZE_MAX_BYTES)
}

async fn choose(context: PageContext, given: FormData) -> PageResult {
    choose_page(
        &context,
        given.untrimmed("text").trim_start_matches("web+allod:"),
        given.non_empty("moved"),
        None,
    )
    .await
}

/// Renders the fields for entering the other side's code.
pub fn code_fields(typed: &str) -> Markup {
    html! {
        div.field data-camera=(say_text("page-connect-camera"))
            data-failed=(say_text("page-connect-no-camera"))
        {
            label for="photo" { (say("page-connect-picture")) }
            input type="file" id="photo" name="photo" accept="image/*" capture="environment";
        }
        div.field {
            label for="text" { (say("page-connect-text")) }
            input.code id="text" name="text" placeholder="ALLOD:" autocomplete="off" spellcheck="false" value=(typed);
        }
    }
}

/// Offers the companies that are unreachable. The list is the same for any code, so an inviter
/// cannot steer the choice.
async fn missed(context: &PageContext, typed: &str) -> Result<Markup, PageError> {
    // A company has too many customers to list those that it can't reach.
    let mut missed = if context.is_company() {
        Vec::new()
    } else {
        context.list_first_page(ListPeers::new()).await?
    };
    missed.retain(PeerJson::is_unreachable_company);
    let link = |peer| {
        moved_path(peer).with_optional_param("text", Some(typed).filter(|typed| !typed.is_empty()))
    };
    Ok(html! {
        @if !missed.is_empty() {
            div.note {
                p { (bold("page-relocated-which")) " " (say("page-relocated-which-how")) }
                @for one in missed.iter().take(LINES_PER_PAGE) {
                    (link_line(link(&one.peer), say_about("page-relocated-choose", &one.peer)))
                }
            }
        }
    })
}

/// Asks for the new code of a known company, and explains what using it reveals.
async fn moved_page(
    context: &PageContext,
    peer: &str,
    typed: &str,
    wrong: Option<String>,
) -> PageResult {
    let peer = &context.load_peer(peer).await?.peer;
    context.question_screen(Tab::Companies, msg!("page-relocated-title", peer)).bad_request_if(wrong.is_some()).show(html! {
        (back_to_company(peer))
        (heading(msg!("page-relocated-title", peer), msg!("page-relocated-lead", peer)))
        @if let Some(wrong) = &wrong {
            div.note.bad role="alert" { p { b { (wrong) } } p { (say_about("page-relocated-new-code", peer)) } }
        }
        ul.terms {
            (term_item(say_about("page-relocated-proof", peer)))
            (term_item(say_about("page-relocated-shows", peer)))
        }
        form.part method="post" enctype="multipart/form-data" action=(context.form_action("/connect")) data-still {
            (hidden_field("moved", peer))
            (code_fields(typed))
            (submit_or(html! { span { (say_about("page-relocated-do", peer)) } }, company_path(peer), "page-later"))
        }
    })
}

async fn choose_page(
    context: &PageContext,
    typed: &str,
    moved: Option<&str>,
    wrong: Option<String>,
) -> PageResult {
    if let Some(peer) = moved {
        return moved_page(context, peer, typed, wrong).await;
    }

    let missed = missed(context, typed).await?;
    context.screen(Tab::Companies, "page-connect-title").bad_request_if(wrong.is_some()).show(html! {
        div.top {
            h1 { (say("page-connect-title")) }
            (companies_navigation("/connect"))
            (lead_line("page-connect-lead"))
        }
        @if let Some(wrong) = &wrong {
            div.note.bad role="alert" { p { b { (wrong) } } (paragraph("page-connect-wrong")) }
        }
        (missed)
        (retries::under_way(context).await?)
        div.sides.even data-still {
            section.part {
                (subheading("page-connect-theirs"))
                (paragraph("page-connect-where"))
                form.part method="post" enctype="multipart/form-data" action=(context.form_action("/connect")) {
                    (code_fields(typed))
                    (submit("page-go-on"))
                }
                @if !context.is_phone() { p.small.soft { (say("page-connect-link")) } }
            }
            section.part {
                (subheading("page-connect-ours"))
                (paragraph("page-connect-ours-how"))
                (show_form(context, Aim::Company).await?)
            }
        }
    })
}

/// Renders the form that shows our own code, with what that needs.
pub async fn show_form(context: &PageContext, aim: Aim<'_>) -> Result<Markup, PageError> {
    let status = context.call(ShowStatus::new().brief(true)).await?;
    if context.is_phone() && !status.can_be_reached() {
        let id = if aim == Aim::Device {
            "devices-page-show-there"
        } else {
            "phone-own-code"
        };
        return Ok(html! { p { (crate::markets::suggestion(id)) } });
    }

    let is_device = aim == Aim::Device;
    let needed = if is_device {
        context
            .list_first_page(ListMarkets::new())
            .await?
            .is_empty()
    } else {
        status.reach == NodeReach::None
    };
    let fields = html! {
        @if is_device { (hidden_field("device", "yes")) }
        @if needed {
            p { (crate::markets::suggestion(if is_device { "devices-market" } else { "page-markets-needed" })) }
        }
        @if status.reach == NodeReach::Market { (muted_paragraph("invite-reach-market")) }
        @if !status.can_be_reached() && context.is_owner() {
            (Choice::checkbox("reach", "reach", "yes")
                .required(true)
                .label_with_title("page-connect-reach", "page-connect-reach-how"))
        }
        (secondary_submit("page-connect-show"))
    };
    Ok(context.part_form("/connect/show", fields))
}

/// Accepts a code that was sent as a picture or as text.
async fn read(context: PageContext, form: Multipart) -> PageResult {
    let (sent, mut files) = FormData::from_multipart(form).await.unwrap_or_default();
    let Some((name, picture)) = files.pop().filter(|(_, bytes)| !bytes.is_empty()) else {
        return accept(
            &context,
            sent.untrimmed("text"),
            Aim::of(&sent),
            &sent.values("market"),
        )
        .await;
    };

    let why = match context.page.host().scan_qr_code(picture).await {
        Ok(Some(found)) => return accept(&context, &found, Aim::of(&sent), &[]).await,
        Ok(None) => say_text("page-connect-no-code"),
        Err(why) => locale().stopped_text(&name, why),
    };
    refuse(&context, sent.untrimmed("text"), Aim::of(&sent), why).await
}

/// Shows the form for a code again, with what was wrong.
pub async fn refuse(context: &PageContext, typed: &str, aim: Aim<'_>, why: String) -> PageResult {
    match aim {
        Aim::Company => choose_page(context, typed, None, Some(why)).await,
        Aim::Moved(peer) => moved_page(context, peer, typed, Some(why)).await,
        Aim::Device => Ok(context.redirect_with_message(DEVICES, warning_span(why))),
    }
}

/// Names the markets of a code that are not ours, and asks before they are contacted.
pub async fn markets_question(
    context: &PageContext,
    typed: &str,
    aim: Aim<'_>,
    markets: &[&str],
) -> PageResult {
    let title = msg!("page-markets-accept-title", count = markets.len());
    let (before, back_to) = beginning(aim == Aim::Device);
    context.question_screen(Tab::Companies, &title).show(html! {
        (back_link(back_to, before))
        (headline(title))
        form.stack method="post" enctype="multipart/form-data" action=(context.form_action("/connect")) data-still {
            (named_markets(context, typed, markets).await?)
            @if let Aim::Moved(peer) = aim { (hidden_field("moved", peer)) }
            @if aim == Aim::Device { (hidden_field("device", "yes")) }
            (submit_or("page-markets-accept-do", back_to, "page-stop"))
        }
    })
}

/// Renders the markets of a code, what they learn, and the hidden fields that agree to them.
pub async fn named_markets(
    context: &PageContext,
    typed: &str,
    markets: &[&str],
) -> Result<Markup, PageError> {
    let addresses = parse_scanned(typed)
        .map(|scanned| scanned.addresses())
        .unwrap_or_default();
    let hosts = Vec::from_iter(
        addresses
            .into_iter()
            .chain(markets.iter().map(|&market| market.to_owned())),
    );
    Ok(html! {
        div.part {
            (paragraph(if context.is_phone() { "phone-markets-lead" } else { "page-markets-accept-lead" }))
            ul.terms { @for market in markets { li { b { (market) } } } }
            (untitled_note("page-markets-sees"))
            (context.section(Section::MarketConsent(&hosts)).await?)
            (hidden_field("text", typed))
            @for market in markets { (hidden_field("market", market)) }
        }
    })
}

/// Pairs with a code, or looks for a company that has moved at its addresses. The person has agreed
/// to these `markets`.
pub async fn accept(
    context: &PageContext,
    typed: &str,
    aim: Aim<'_>,
    markets: &[&str],
) -> PageResult {
    let client = context.page.client();
    let accepted = if let Aim::Moved(peer) = aim {
        let found = client
            .call_within(
                ReportMove::new(peer, typed).markets(markets),
                PAIRING_DEADLINE,
            )
            .await;
        found.map(|_| {
            context
                .redirect_with_success(company_path(peer), say_about("page-relocated-done", peer))
        })
    } else {
        let client = client.clone().with_lang(lang());
        let request = AcceptInvitation::new(typed)
            .markets(markets)
            .device(aim == Aim::Device);
        let begun = client.call_within(request, PAIRING_DEADLINE).await;
        if let Some(silence) = begun.as_ref().ok().and_then(counter_silence)
            && !context.is_company()
        {
            return retries::question(context, typed, markets, bdi(&context.error_text(&silence)));
        }
        begun.map(|view| redirect(format!("/connect/{}", view.id)))
    };

    let error = match accepted {
        Err(ClientError::Rejected(error)) if error.code != Code::Locked => error,
        other => return other.map_err(|error| context.error_screen(&error)),
    };
    let is_new = !matches!(aim, Aim::Moved(_));
    let why = match (error.id.as_str(), error.code.known()) {
        (MARKETS_NOT_AGREED, _) => {
            return markets_question(
                context,
                typed,
                aim,
                &Vec::from_iter(error.fact("markets").split(", ")),
            )
            .await;
        }
        ("connected-already", _) if is_new => {
            return Ok(context.redirect_with_message(
                company_path(error.fact("peer")),
                bdi(&context.error_text(&error)),
            ));
        }
        ("invitation-newer" | "not-a-device", _) if is_new => context.error_text(&error),
        (_, Some(Code::Usage | Code::Invalid)) => say_text("page-connect-not-a-code"),
        (id, Some(Code::Unreachable))
            if aim == Aim::Company && !id.starts_with("node-markets-") =>
        {
            say_text("page-connect-no-answer")
        }
        _ => context.error_text(&error),
    };
    refuse(context, typed, aim, why).await
}

/// Why a counter code led to nobody, if a later try may succeed.
fn counter_silence(view: &PairingJson) -> Option<ErrorBody> {
    let error: ErrorBody = allod_client::parse_answer(view.error.clone()?).ok()?;
    (view.by_code && error.code == Code::Unreachable).then_some(error)
}

/// Returns the code in a camera frame, if there is one.
async fn camera(context: PageContext, picture: Bytes) -> Response {
    context
        .page
        .host()
        .scan_qr_code(picture)
        .await
        .ok()
        .flatten()
        .ok_or(StatusCode::NO_CONTENT)
        .into_response()
}

/// Creates an invitation, and redirects to its code.
async fn show(context: PageContext, sent: FormData) -> PageResult {
    if sent.value("reach") == "yes" && context.is_owner() {
        context.call(LetOthersReach::new()).await?;
    }

    let invited = context
        .call(Invite::new().device(sent.has("device")))
        .await?;
    let screen = format!("/connect/{}/code", invited.id);
    let codes = context.page.screen_state::<Codes>();
    let mut codes = locked(&codes.0);
    codes.truncate(CODES_MAX - 1);
    codes.insert(0, invited);
    Ok(redirect(screen))
}

/// Cancels an invitation, so that its code stops working once it is no longer shown.
async fn stop(context: PageContext, id: String) -> PageResult {
    let view = context
        .call(ConfirmPairing::new(&id, ConfirmRequest { same: false }))
        .await?;
    locked(&context.page.screen_state::<Codes>().0).retain(|code| code.id != id);
    Ok(redirect(beginning(view.device).1))
}

/// The invitations being shown, with their expiry. They are secret while they last, so they stay in
/// memory.
#[derive(Default)]
struct Codes(std::sync::Mutex<Vec<InvitedJson>>);

/// Draws a text as a QR code.
pub fn drawn(text: &str) -> Markup {
    let code = qr::Code::new(text)
        .map(|code| code.to_svg())
        .unwrap_or_default();
    // We drew this SVG ourselves, so it is not escaped. Its XML declaration does not belong in
    // HTML.
    PreEscaped(
        code.find("<svg")
            .map(|start| code[start..].to_owned())
            .unwrap_or_default(),
    )
}

async fn shown(context: PageContext, id: String) -> PageResult {
    let invited = locked(&context.page.screen_state::<Codes>().0)
        .iter()
        .find(|code| code.id == id)
        .cloned();
    let Some(invited) = invited else {
        return Ok(redirect("/connect"));
    };

    let view = poll(&context, &id, PairingState::Open, BRIEFLY).await?;
    if view.stage != PairingState::Open {
        return Ok(redirect(format!("/connect/{id}")));
    }

    let invitation = &invited.invitation;
    let (title, back_to) = beginning(invited.device);
    let time = locale().time_of_day(invited.expires.0);
    let (how, name) = match invited.device {
        true => (
            heading("devices-page-scan", msg!("devices-page-until", time)),
            "devices-page-scan",
        ),
        false => (
            heading("page-connect-scan", msg!("page-connect-until", time)),
            "page-connect-code",
        ),
    };

    context.question_screen(Tab::Companies, title).show(html! {
        (back_link(back_to, title))
        (how)
        @if invited.device && parse_scanned(invitation).is_ok_and(|ours| ours.named_boxes().is_empty()) {
            div.note.bad { p { (crate::markets::suggestion("code-no-phones")) } }
        }
        div.qr role="img" aria-label=(say_text(name)) data-wait { (drawn(invitation)) }
        details { (summary_line("page-connect-as-text")) p.opened.code { (invitation) } }
        div.actions {
            (button_to(format!("/connect/{id}/code"), "page-look-again"))
            (context.post_button("", "plain", format!("/connect/{id}/stop"), "page-stop"))
        }
    })
}

/// Returns a pairing's stage. The long poll is cut short, since a person is waiting for the page.
async fn poll(
    context: &PageContext,
    id: &str,
    seen: PairingState,
    patience: Duration,
) -> Result<PairingJson, PageError> {
    let request = ShowPairing::new(id).seen(seen);
    match context
        .with_timeout(patience, context.call_or_none(request))
        .await
    {
        Some(asked) => asked?.ok_or_else(|| {
            context
                .redirect_with_message("/connect", "page-connect-interrupted")
                .into()
        }),
        None => Ok(PairingJson {
            stage: seen.into(),
            ..PairingJson::default()
        }),
    }
}

/// Shows a pairing's current stage. The query's `name` is the company's new petname, since the
/// pairing only knows the initial one.
async fn stage(context: PageContext, id: String, renamed: FormData) -> PageResult {
    let mut view = poll(&context, &id, PairingState::Open, BRIEFLY).await?;
    let (title, _) = beginning(view.device);
    let patience = if view.by_code {
        COUNTER_AWAITED
    } else {
        BRIEFLY
    };
    if view.stage == PairingState::Waiting {
        let later = poll(&context, &id, PairingState::Waiting, patience).await?;
        if later.stage != PairingState::Waiting {
            view = later;
        }
    }

    let peer = renamed
        .non_empty("name")
        .unwrap_or_else(|| view.peer.as_text());
    let content = match view.stage.known() {
        Some(PairingState::Comparing) if view.device => compare(
            &context,
            &id,
            &view,
            &context.load_peer(peer).await?,
            &device_name(&context).await?,
        ),
        Some(PairingState::Paired) if view.device => return Ok(redirect(DEVICES)),
        Some(PairingState::Comparing) => {
            let company = domain::checked(&context, view.peer.as_text()).await?;
            html! { (compare(&context, &id, &view, &company, view.peer.as_text())) (missed(&context, "").await?) }
        }
        Some(PairingState::Waiting) if !view.by_code => {
            waiting(&context.current_uri.to_string(), peer, view.device)
        }
        // An employee may open a customer's screen by its id, and not by the address that has the
        // name.
        Some(PairingState::Paired) if !context.is_owner() => {
            let customer = context.load_peer(peer).await?;
            return Ok(context.redirect_with_success(
                customer_path(&customer.id),
                say_about("page-connected", peer),
            ));
        }
        Some(PairingState::Paired) => {
            return Ok(
                match context
                    .with_timeout(patience, first_ask(&context, peer))
                    .await
                {
                    Some(ask) => redirect(Url::new("/asks").segment(&ask?)),
                    None => context.redirect_with_success(
                        company_path(peer),
                        say_about("page-connected", peer),
                    ),
                },
            );
        }
        Some(PairingState::Ended) => {
            let error = allod_client::parse_answer(view.error.take().unwrap_or_default())
                .map_err(|error| context.error_screen(&error))?;
            stopped(
                "page-connect-failed",
                html! { b { (context.error_text(&error)) } },
                &view,
            )
        }
        _ => html! {
            (heading("page-connect-calling", "page-connect-calling-how"))
            div.actions data-wait {
                (button_to(context.current_uri.to_string(), "page-look-again"))
                (link_to("/connect", "page-stop"))
            }
        },
    };
    context.question_screen(Tab::Companies, title).show(content)
}

/// Waits for an open ask of this company, and returns its id.
async fn first_ask(context: &PageContext, peer: &str) -> Result<String, PageError> {
    loop {
        if let Some(ask) = context
            .load_open_asks()
            .await?
            .iter()
            .find(|ask| ask.peer == peer)
        {
            return Ok(ask.ask.clone());
        }
        context.client.environment().sleep(LOOK_EVERY).await;
    }
}

/// A free name for the other device. Both carry their owner's name, which would not tell them
/// apart.
async fn device_name(context: &PageContext) -> Result<String, PageError> {
    let kind = say_text(if context.is_phone() {
        "devices-page-computer"
    } else {
        "devices-page-phone"
    });
    let devices = context.list_first_page(ListDevices::new()).await?;
    let mut names =
        std::iter::once(kind.clone()).chain((2..).map(|number| format!("{kind} {number}")));
    Ok(names
        .find(|name| devices.iter().all(|device| device.device != *name))
        .unwrap_or_default())
}

fn compare(
    context: &PageContext,
    id: &str,
    view: &PairingJson,
    company: &PeerJson,
    suggested: &str,
) -> Markup {
    let peer = view.peer.as_text();
    let others = view.others_tried;
    let [yes, no] = if view.by_code {
        ["page-by-code-yes", "page-by-code-no"]
    } else {
        ["page-words-same", "page-words-differ"]
    };
    let label = if view.by_code {
        say("page-company-call")
    } else {
        with_hint("page-company-call", identity(company))
    };
    let (title, back_to) = beginning(view.device);

    html! {
        (back_link(back_to, title))
        @if view.by_code {
            (heading(msg!("page-by-code-title", peer), identity(company)))
            (untitled_note("page-by-code-sticker"))
        } @else {
            @if view.device {
                (headline("devices-page-words"))
                (untitled_note("devices-warning"))
            } @else {
                (heading(msg!("page-words-title", peer), "page-words-how"))
            }
            @if let Some(account) = &view.account {
                (untitled_note(msg!("page-words-account", account)))
            }
            ol.words lang="en" { @for word in &view.words { li { (word) } } }
        }
        @if others > 0 {
            div.note.bad role="alert" { p { (msg!("page-words-others", count = others)) } }
        }
        (context.part_form(format!("/connect/{id}/words"), html! {
            (hidden_field("peer", peer))
            @if context.is_owner() { (Field::text("name", label, suggested)) } @else { (muted_paragraph(identity(company))) }
            div.actions {
                button name="same" value="yes" { (say(yes)) }
                (value_button("same", "no", no))
            }
        }))
    }
}

async fn words(context: PageContext, id: String, sent: FormData) -> PageResult {
    let same = sent.value("same") == "yes";
    let answer = context
        .try_call(ConfirmPairing::new(&id, ConfirmRequest { same }))
        .await;
    if !same {
        let view = answer.unwrap_or_default();
        if view.by_code {
            return Ok(redirect(format!("/connect/{id}")));
        }
        let content = stopped("page-words-stopped", "page-words-stopped-why", &view);
        return context
            .question_screen(Tab::Companies, beginning(view.device).0)
            .show(content);
    }

    let view = answer.map_err(|error| context.error_screen(&error))?;
    let known = view.peer.as_text();
    let wanted = sent.value("name");

    // A refused name does not stop the pairing: it can be changed on the company's page.
    let is_renamed = wanted != known
        && context
            .try_call(RenamePeer::new(known, wanted))
            .await
            .is_ok();
    Ok(redirect(
        Url::new("/connect")
            .segment(&id)
            .with_optional_param("name", is_renamed.then_some(wanted)),
    ))
}

fn waiting(here: &str, peer: &str, is_device: bool) -> Markup {
    html! {
        (heading(msg!("page-waiting-title", peer), "page-waiting-how"))
        ol.way aria-live="polite" data-wait {
            li { (bold("page-waiting-you")) }
            li.now { b { (say_about("page-waiting-them", peer)) } (muted_text("page-waiting-open")) }
            li.ahead { (bold("page-waiting-then")) @if !is_device { (muted_text("page-waiting-nothing")) } }
        }
        div.actions {
            (button_to(here, "page-look-again"))
            (link_to("/companies", "page-later"))
        }
    }
}

fn stopped(title: impl Phrase, why: impl Phrase, view: &PairingJson) -> Markup {
    let by_code = view.by_code;
    let nothing_lent = if by_code {
        "page-by-code-nothing-lent"
    } else {
        "page-connect-nothing-lent"
    };
    html! {
        (headline(title))
        div.note.bad role="alert" { p { (why.markup()) " " (say(nothing_lent)) } }
        @if !by_code && !view.device { (paragraph("page-connect-new-code")) }
        div.actions {
            (button_to(beginning(view.device).1, if by_code { "page-by-code-again" } else { "page-connect-again" }))
            (link_to("/companies", "page-place-companies"))
        }
    }
}

/// Landing page for a link from a company's web site. The browser sends no cookie from there, so it
/// shows nothing personal and changes nothing. A button leads to the real screen.
async fn link(State(page): State<Page>, uri: Uri) -> Response {
    let query = FormData::from_query(&uri);
    // A company's wording would tell what kind of home this is.
    Locale::new(page.lang()).sync_scope(|| {
        let content = html! {
            (heading("page-link-title", "page-connect-lead"))
            form.actions method="get" action="/connect" {
                (hidden_field("text", query.untrimmed("to").trim_start_matches("web+allod:")))
                (main_button("page-go-on"))
            }
        };
        bare_screen(StatusCode::OK, "page-link-title", &content)
    })
}

/// Renders the six words of a company whose code the person scanned, and nothing for any other.
pub fn six_words(peer: &PeerJson) -> Markup {
    html! {
        @if peer.by_code && peer.state != PeerState::Closed {
            section.part {
                (subheading("page-code-words"))
                p { (say_about("page-code-words-how", &peer.peer)) }
                ol.words lang="en" { @for word in &peer.words { li { (word) } } }
            }
        }
    }
}
