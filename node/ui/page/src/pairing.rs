//! Screens that pair two nodes: one side scans the other's code, and both confirm the same six
//! words.
//!
//! A person who scans a counter code, or the invitation of a company that she knows, compares no
//! words. She goes from [`scan`] through one sheet to her [`receipt`].

pub mod checkout;
pub mod receipt;
mod request_sheet;

pub mod scan;

use std::time::Duration;

use allod_api::{
    AcceptInvitation, ConfirmPairing, ConfirmRequest, ErrorId, Invite, InvitedJson, LetOthersReach,
    ListDevices, ListRelays, ListUnreachable, NodeReach, PAIRING_DEADLINE, PairingJson,
    PairingState, PeerJson, RELAYS_NOT_AGREED, RenamePeer, ReportMove, ShowPairing, ShowPeer, Text,
    Url,
};
use allod_client::{ClientError, parse_answer};
use allod_protocol::{
    model::refusal::Code,
    peer::pairing::invitation::{Scanned, parse_scanned},
};
use allod_qr::PICTURE_SIZE_MAX_BYTES;
use axum::{
    body::Bytes,
    extract::{Multipart, State},
    http::{StatusCode, Uri},
    response::{IntoResponse, Response},
    routing,
};
use maud::{Html, ToHtml, html};

use self::scan::Source;
use crate::{
    domain::{self, identity},
    framework::{
        Choice, Field, FormData, LINES_PER_PAGE, Locale, Page, PageContext, PageError, PageResult,
        Routes, Section, Tab, Topic, bdi, company_path, customer_names::petname_text,
        customer_path, document::bare_screen, get, labelled_control, locked, parts::*, redirect,
        warning_span,
    },
    other_devices::DEVICES,
    peers::undelivered_revocations::moved_path,
    relays::{self, relay_name},
};

/// How many of this node's codes can be shown at once.
const CODES_MAX: usize = 8;
/// How long a screen waits for what may not come soon.
const BRIEFLY: Duration = Duration::from_millis(400);
/// The pause between two looks for the request that may follow a pairing.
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
        .merge([receipt::routes, request_sheet::routes])
        .route("/connect", get(connect).post(read_code))
        .post("/connect/show", invite)
        .post("/connect/{id}/stop", stop)
        .route("/connect/frame", routing::post(read_camera_frame))
        .get("/connect/{id}", show_stage)
        .get("/connect/{id}/code", show_code)
        .post("/connect/{id}/words", answer_words)
        .route("/link", routing::get(link))
        .body_limit(PICTURE_SIZE_MAX_BYTES)
}

async fn connect(context: PageContext, query: FormData) -> PageResult {
    let typed = query.untrimmed("text").trim_start_matches("web+allod:");
    // She has already said, at the shop, that she wants to use Allod.
    if checkout::is_from_checkout(typed) && !context.is_company() {
        return scan::open(&context, typed, Source::Link, &[]).await;
    }

    match query.non_empty("moved") {
        Some(peer) => show_reconnect_screen(&context, peer, typed, None).await,
        None => show_connect_screen(&context, typed, None).await,
    }
}

/// Renders the fields for entering the other side's code.
pub fn code_fields(typed: &str) -> Html {
    let photo =
        html! { input type="file" id="photo" name="photo" accept="image/*" capture="environment"; };
    let text = html! {
        input id="text" name="text" placeholder="ALLOD:" autocomplete="off" spellcheck="false" value=(typed);
    };

    html! {
        div.stack data-camera=(say_text("page-connect-camera")) data-failed=(say_text("page-connect-no-camera")) {
            (labelled_control("photo", &say("page-connect-picture"), photo))
        }
        (labelled_control("text", &say("page-connect-text"), text))
    }
}

/// Renders why a code or a pairing has failed.
fn render_failure(text: impl Phrase) -> Html {
    html! { div role="alert" { (Notice::warning(text)) } }
}

/// Offers the companies that are unreachable. The list is the same for any code, so an inviter
/// cannot steer the choice.
async fn render_unreachable(context: &PageContext, typed: &str) -> Result<Html, PageError> {
    // A company has too many customers to list those that it can't reach.
    if context.is_company() {
        return Ok(Html::default());
    }

    let request = ListUnreachable::new().limit(LINES_PER_PAGE);
    let unreachable = context.list_first_page(request).await?;
    let code = Some(typed).filter(|typed| !typed.is_empty());
    let row = |company: &PeerJson| {
        let name = &company.peer;
        let path = moved_path(name).with_optional_param("text", code);
        Row::new(bdi(name))
            .badge(letter_badge(name))
            .action(row_link(path, "page-relocated-choose", bdi(name)))
    };
    let list = rows(unreachable.iter().map(row));
    Ok(Card::new("page-relocated-which").part(list).to_html())
}

/// Asks for the new code of a known company, and says what using it reveals.
async fn show_reconnect_screen(
    context: &PageContext,
    peer: &str,
    typed: &str,
    mistake: Option<String>,
) -> PageResult {
    let peer = &context.load_peer(peer).await?.peer;
    let title = msg!("page-relocated-title", peer);
    let line = say_about("page-relocated-shows", peer);

    context
        .sheet(&title)
        .bad_request_if(mistake.is_some())
        .show(html! {
            (heading(title, "page-relocated-lead"))
            @if let Some(mistake) = &mistake { (render_failure(mistake.to_html())) }
            (context.upload_form("/connect", html! {
                (hidden_field("moved", peer))
                (code_fields(typed))
                (confirm_or_leave(line,  "page-relocated-choose", company_path(peer)))
            }))
        })
}

async fn show_connect_screen(
    context: &PageContext,
    typed: &str,
    mistake: Option<String>,
) -> PageResult {
    let their_code = Card::new("page-connect-theirs").padded(context.upload_form(
        "/connect",
        html! { (code_fields(typed)) (submit("page-go-on")) },
    ));
    let our_code = Card::new("page-connect-ours")
        .hint("page-connect-ours-how")
        .part(show_form(context, Aim::Company).await?);
    let other_ways = html! {
        (render_unreachable(context, typed).await?)
        (our_code)
    };

    context
        .screen(Tab::Companies, "page-connect-title")
        .bad_request_if(mistake.is_some())
        .show(html! {
            (back_link(companies_path(context), "page-place-companies"))
            (heading("page-connect-title", "page-connect-lead"))
            @if let Some(mistake) = &mistake { (render_failure(mistake.to_html())) }
            (even_sides(their_code.to_html(), other_ways))
        })
}

/// The list of those that the user is connected with.
fn companies_path(context: &PageContext) -> &'static str {
    if context.is_company() {
        "/customers"
    } else {
        "/companies"
    }
}

/// Renders the form that shows our own code, with what that needs.
pub async fn show_form(context: &PageContext, aim: Aim<'_>) -> Result<Html, PageError> {
    let status = context.load_brief_status().await?;
    if context.is_phone() && !status.can_be_reached() {
        let id = if aim == Aim::Device {
            "devices-page-show-there"
        } else {
            "phone-own-code"
        };
        return Ok(html! { div.part { (footnote(relays::suggestion(id))) } });
    }

    let is_device = aim == Aim::Device;
    let needs_relay = if is_device {
        context.list_first_page(ListRelays::new()).await?.is_empty()
    } else {
        status.reach == NodeReach::None
    };
    let fields = html! {
        @if is_device { (hidden_field("device", "yes")) }
        @if needs_relay {
            (footnote(relays::suggestion(if is_device { "devices-relay" } else { "page-relays-needed" })))
        }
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
async fn read_code(context: PageContext, form: Multipart) -> PageResult {
    let (sent, mut files) = FormData::from_multipart(form).await.unwrap_or_default();
    let Some((name, picture)) = files.pop().filter(|(_, bytes)| !bytes.is_empty()) else {
        let relays = sent.values("relay");
        return use_code(&context, sent.untrimmed("text"), &sent, &relays).await;
    };

    let why = match context.page.host().scan_qr_code(picture).await {
        Ok(Some(found)) => return use_code(&context, &found, &sent, &[]).await,
        Ok(None) => say_text("page-connect-no-code"),
        Err(why) => locale().stopped_text(&name, why),
    };
    refuse(&context, sent.untrimmed("text"), Aim::of(&sent), why).await
}

/// Previews a counter code, and for a person also an invitation. An invitation to which she has
/// said yes is accepted.
async fn use_code(
    context: &PageContext,
    code: &str,
    sent: &FormData,
    relays: &[&str],
) -> PageResult {
    let aim = Aim::of(sent);
    let has_preview = !context.is_company() || matches!(parse_scanned(code), Ok(Scanned::Code(_)));
    if aim == Aim::Company && has_preview && !sent.has("connect") {
        scan::open(context, code, Source::Form, relays).await
    } else {
        accept(context, code, aim, relays).await
    }
}

/// Shows the form for a code again, with what was wrong.
pub async fn refuse(context: &PageContext, typed: &str, aim: Aim<'_>, why: String) -> PageResult {
    match aim {
        Aim::Company if checkout::is_from_checkout(typed) => {
            checkout::show_failure(context, bdi(&why), Html::default())
        }
        Aim::Company => show_connect_screen(context, typed, Some(why)).await,
        Aim::Moved(peer) => show_reconnect_screen(context, peer, typed, Some(why)).await,
        Aim::Device => Ok(context.redirect_with_message(DEVICES, warning_span(why))),
    }
}

/// Names the relays of a code that are not ours, and asks before they are contacted.
async fn relays_question(
    context: &PageContext,
    typed: &str,
    aim: Aim<'_>,
    relays: &[&str],
) -> PageResult {
    let title = msg!("page-relays-accept-title", count = relays.len());
    let (_, back_path) = beginning(aim == Aim::Device);
    let form = html! {
        (named_relays(context, typed, relays).await?)
        @if let Aim::Moved(peer) = aim { (hidden_field("moved", peer)) }
        @if aim == Aim::Device { (hidden_field("device", "yes")) }
        @if checkout::is_from_checkout(typed) {
            (decision(Html::default(), checkout::history_button(), main_button("page-go-on")))
            (checkout::other_tab_line())
        } @else {
            (submit_or("page-go-on", back_path, "page-not-now"))
        }
    };
    context
        .sheet(&title)
        .show(html! { (headline(title)) (context.upload_form("/connect", form)) })
}

/// Renders the relays of a code, what they learn, and the hidden fields that agree to them.
async fn named_relays(
    context: &PageContext,
    typed: &str,
    relays: &[&str],
) -> Result<Html, PageError> {
    let addresses = parse_scanned(typed)
        .map(|scanned| scanned.addresses())
        .unwrap_or_default();
    let hosts = Vec::from_iter(
        addresses
            .into_iter()
            .chain(relays.iter().map(|&relay| relay.to_owned())),
    );
    let row = |relay: &&str| {
        Row::new(bdi(relay_name(relay)))
            .icon(Icon::Mail)
            .line("page-relays-accept-lead")
    };
    let all_rows = rows(relays.iter().map(row));
    let more =
        html! { (paragraph("page-relays-accept-more")) p { (help_link(Topic::WhoSeesWhat)) } };

    Ok(html! {
        (Card::untitled().id("relays").part(all_rows).part(fold("page-learn-more", more)))
        (context.section(Section::RelayConsent(&hosts)).await?)
        (hidden_field("text", typed))
        @for relay in relays { (hidden_field("relay", relay)) }
    })
}

/// Pairs with a code, or looks for a company that has moved at its addresses. The person has agreed
/// to these `relays`.
async fn accept(context: &PageContext, typed: &str, aim: Aim<'_>, relays: &[&str]) -> PageResult {
    let client = context.page.client();
    let accepted = if let Aim::Moved(peer) = aim {
        let found = client
            .call_within(
                ReportMove::new(peer, typed).relays(relays),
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
            .relays(relays)
            .device(aim == Aim::Device);
        let begun = client.call_within(request, PAIRING_DEADLINE).await;
        begun.map(|view| redirect(format!("/connect/{}", view.id)))
    };

    let error = match accepted {
        Err(ClientError::Rejected(error)) if error.code != Code::Locked => error,
        other => return other.map_err(|error| context.error_screen(&error)),
    };
    let is_new = !matches!(aim, Aim::Moved(_));
    let why = match (ErrorId::parse(&error.id), error.code.known()) {
        _ if error.id == RELAYS_NOT_AGREED => {
            return relays_question(
                context,
                typed,
                aim,
                &Vec::from_iter(error.fact("relays").split(", ")),
            )
            .await;
        }
        (Some(ErrorId::ConnectedAlready), _) if is_new => {
            return Ok(context.redirect_with_message(
                company_path(error.fact("peer")),
                bdi(&context.error_text(&error)),
            ));
        }
        (Some(ErrorId::InvitationNewer | ErrorId::CodeOlder | ErrorId::NotADevice), _)
            if is_new =>
        {
            context.error_text(&error)
        }
        (Some(ErrorId::NotConnected), _) => context.error_text(&error),
        (_, Some(Code::Usage | Code::Invalid)) => say_text("page-connect-not-a-code"),
        (_, Some(Code::Unreachable))
            if aim == Aim::Company && !error.id.starts_with("node-relays-") =>
        {
            say_text("page-connect-no-answer")
        }
        _ => context.error_text(&error),
    };
    refuse(context, typed, aim, why).await
}

/// Returns the code in a camera frame, if there is one.
async fn read_camera_frame(context: PageContext, picture: Bytes) -> Response {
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
async fn invite(context: PageContext, sent: FormData) -> PageResult {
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
        .call(ConfirmPairing::new(&id, ConfirmRequest::DIFFERENT))
        .await?;
    locked(&context.page.screen_state::<Codes>().0).retain(|code| code.id != id);
    Ok(redirect(beginning(view.device).1))
}

/// The invitations being shown, with their expiry. They are secret while they last, so they stay in
/// memory.
#[derive(Default)]
struct Codes(std::sync::Mutex<Vec<InvitedJson>>);

/// Draws a text as a QR code.
pub fn drawn(text: &str) -> Html {
    let code = allod_qr::Code::new(text);
    code.as_ref().map(render_svg).unwrap_or_default()
}

/// Renders a QR code as a picture inside the page.
pub fn render_svg(code: &allod_qr::Code) -> Html {
    let code = code.to_svg();
    // We drew this SVG ourselves, so it is not escaped. Its XML declaration does not belong in
    // HTML.
    Html::from_already_escaped(
        code.find("<svg")
            .map(|start| code[start..].to_owned())
            .unwrap_or_default(),
    )
}

async fn show_code(context: PageContext, id: String) -> PageResult {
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

    let invitation = invited.link.as_ref().unwrap_or(&invited.invitation);
    let time = locale().time_of_day(invited.expires.0);
    let (title, line) = if invited.device {
        ("devices-page-scan", msg!("devices-page-until", time))
    } else {
        ("page-connect-ours", msg!("page-connect-until", time))
    };
    let has_no_relay =
        parse_scanned(invitation).is_ok_and(|ours| ours.named_mailboxes().is_empty());

    context.sheet(title).show(html! {
        (heading(title, line))
        @if invited.device && has_no_relay { (Notice::warning(relays::suggestion("code-no-phones"))) }
        @if context.is_company() && invited.link.is_none() { (footnote("app-page-none")) }
        div.qr role="img" aria-label=(say_text("page-connect-ours")) data-wait { (drawn(invitation)) }
        (card(fold("page-connect-as-text", html! { p.code { (invitation) } })))
        div.actions {
            (context.post_form(format!("/connect/{id}/stop"), secondary_button("page-stop")))
            (secondary_button_to(format!("/connect/{id}/code"), "page-look-again"))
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
async fn show_stage(context: PageContext, id: String, renamed: FormData) -> PageResult {
    let mut view = poll(&context, &id, PairingState::Open, BRIEFLY).await?;
    let (title, _) = beginning(view.device);
    if view.stage == PairingState::Waiting {
        let later = poll(&context, &id, PairingState::Waiting, BRIEFLY).await?;
        if later.stage != PairingState::Waiting {
            view = later;
        }
    }

    let peer = renamed
        .non_empty("name")
        .unwrap_or_else(|| view.peer.as_text());
    let content = match view.stage.known() {
        Some(PairingState::Comparing) if view.device => render_comparison(
            &context,
            &id,
            &view,
            &context.load_peer(peer).await?,
            &device_name(&context).await?,
        ),
        Some(PairingState::Paired) if view.device => return Ok(redirect(DEVICES)),
        Some(PairingState::Comparing) if view.returning => {
            render_returning(&context, &id, &view, &returning_name(&context, &view).await)
        }
        Some(PairingState::Paired) if view.returning => {
            let known = say_about(
                "page-returning-same",
                &returning_name(&context, &view).await,
            );
            return Ok(context.redirect_with_success(customer_path(view.person.as_text()), known));
        }
        Some(PairingState::Comparing) => {
            let company = domain::checked(&context, view.peer.as_text()).await?;
            html! {
                (render_comparison(&context, &id, &view, &company, view.peer.as_text()))
                (render_unreachable(&context, "").await?)
            }
        }
        Some(PairingState::Waiting) => render_waiting(
            &context,
            say_about("page-waiting-title", peer),
            companies_path(&context),
        ),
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
                    .with_timeout(BRIEFLY, first_ask(&context, peer))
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
            let error = parse_answer(view.error.take().unwrap_or_default())
                .map_err(|error| context.error_screen(&error))?;
            let reason = context.error_text(&error).to_html();
            render_ended(&context, reason, &view)
        }
        _ => render_waiting(&context, "page-connect-calling", "/connect"),
    };
    context.sheet(title).show(content)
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
        context.page.environment().sleep(LOOK_EVERY).await;
    }
}

/// A free name for the other device. Both carry their owner's name, which would not tell them
/// apart.
async fn device_name(context: &PageContext) -> Result<String, PageError> {
    let kind = say_text(if context.is_phone() {
        "devices-page-computer"
    } else {
        "label-phone"
    });
    let devices = context.list_first_page(ListDevices::new()).await?;
    let mut names =
        std::iter::once(kind.clone()).chain((2..).map(|number| format!("{kind} {number}")));
    Ok(names
        .find(|name| devices.iter().all(|device| device.device != *name))
        .unwrap_or_default())
}

/// Asks whether the other side shows the same six words.
fn render_comparison(
    context: &PageContext,
    id: &str,
    view: &PairingJson,
    company: &PeerJson,
    suggested_name: &str,
) -> Html {
    let peer = view.peer.as_text();
    let (header, line) = if view.device {
        (headline("devices-page-words"), "devices-warning")
    } else {
        (
            heading(msg!("page-words-title", peer), identity(company)),
            "page-words-how",
        )
    };
    let may_rename = view.device || (context.is_owner() && !context.is_phone());
    let no = html! { button.second name="same" value="no" formnovalidate { (say("page-words-differ")) } };
    let yes = html! { button name="same" value="yes" { (say("page-words-same")) } };

    html! {
        (header)
        (word_list(&view.words))
        @if let (Some(account), Some(_)) = (&view.account, &view.customer) {
            (Notice::new(Icon::Person, msg!("page-words-account", account)))
        }
        @if view.others_tried > 0 { (render_failure(msg!("page-words-others", count = view.others_tried))) }
        (context.form(format!("/connect/{id}/words"), html! {
            (no_default_button())
            (hidden_field("peer", peer))
            (render_account_choice(view))
            @if may_rename { (Field::text("name", "page-company-call", suggested_name)) }
            (decision(line, no, yes))
        }))
    }
}

/// Renders the box with which she says that the account of an invitation is hers. Only the side
/// that invited has a `customer`, and is not asked.
fn render_account_choice(view: &PairingJson) -> Html {
    let (Some(account), None) = (&view.account, &view.customer) else {
        return Html::default();
    };
    let title = msg!("page-words-own-account", account);
    let risk = msg!("check-in-link-risk", peer = view.peer.as_text());
    Choice::checkbox("account", "account", account)
        .required(true)
        .label_with_title(title, risk)
}

/// What to call the known customer who has used an invitation.
async fn returning_name(context: &PageContext, view: &PairingJson) -> String {
    match context.try_call(ShowPeer::new(view.person.as_text())).await {
        Ok(peer) => petname_text(&peer),
        Err(_) => view.peer.as_text().to_owned(),
    }
}

/// Asks a company whether a known customer's receipt has the same six words.
fn render_returning(context: &PageContext, id: &str, view: &PairingJson, peer: &str) -> Html {
    let yes = html! { button name="same" value="yes" { (say("page-words-same")) } };
    html! {
        (heading(say_about("page-words-title", peer), "page-returning"))
        (word_list(&view.words))
        (context.form(format!("/connect/{id}/words"), html! {
            (no_default_button())
            (decision("page-words-how", value_button("same", "no", "page-words-differ"), yes))
        }))
    }
}

async fn answer_words(context: PageContext, id: String, sent: FormData) -> PageResult {
    let same = sent.value("same") == "yes";
    let account = sent.non_empty("account").map(str::to_owned);
    let answer = context
        .try_call(ConfirmPairing::new(&id, ConfirmRequest { same, account }))
        .await;
    if !same {
        let view = answer.unwrap_or_default();
        let content = render_ended(&context, "page-words-stopped-why", &view);
        return context.sheet(beginning(view.device).0).show(content);
    }

    let view = answer.map_err(|error| context.error_screen(&error))?;
    let known = view.peer.as_text();
    let wanted = sent.value("name");

    // A refused name does not stop the pairing: it can be changed on the company's page.
    let is_renamed = !wanted.is_empty()
        && wanted != known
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

/// Renders a stage at which the other side has to act. The script moves on once it has.
fn render_waiting(context: &PageContext, title: impl Phrase, leave_path: &str) -> Html {
    html! {
        div aria-live="polite" {
            (PageHeader::new(title).badge(icon_badge(Tone::Ask, Icon::Clock)).line("page-waiting-open"))
        }
        div.actions data-wait {
            (secondary_button_to(leave_path, "page-not-now"))
            (button_to(context.current_uri.to_string(), "page-look-again"))
        }
    }
}

/// Renders a pairing that ended without a connection.
fn render_ended(context: &PageContext, reason: impl Phrase, view: &PairingJson) -> Html {
    let (_, first_path) = beginning(view.device);
    let line = if view.device {
        Html::default()
    } else {
        say("page-connect-new-code")
    };
    let leave = secondary_button_to(companies_path(context), "page-not-now");

    html! {
        (heading("page-connect-failed", "page-connect-nothing-lent"))
        (render_failure(reason))
        (decision(line, leave, button_to(first_path, "page-try-again")))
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
