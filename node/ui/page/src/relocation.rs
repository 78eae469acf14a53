//! The screen on which Allod moves to another device. It asks first, and then follows the move.
//!
//! A home that is moving has no other use, so Today and every refused change lead here. [`arrival`]
//! has the form of the new device.

pub mod arrival;

use allod_api::{
    BeginRelocation, CancelRelocation, DownloadRelocation, EraseRelocated, RelocationJson,
    RelocationState, ShowRelocation, Text, Url,
};
use allod_client::ClientError;
use allod_protocol::model::refusal::Code;
use axum::{
    extract::Multipart,
    http::StatusCode,
    response::{IntoResponse, Response},
};
use maud::{Html, ToHtml, html};

use crate::{
    framework::{
        Field, FormData, OpenGrants, PageContext, PageError, PageResult, RELOCATION_PATH as HERE,
        Routes, bdi, get, labelled_control, parts::*, redirect, warning_span,
    },
    pairing::drawn,
    relays::relay_name,
};

const CANCEL: &str = "/settings/move/cancel";
const ERASE: &str = "/settings/move/erase";
const FILE: &str = "/settings/move/file";
/// It answers 204 for as long as the move has the state in its parameter.
const CHANGED: &str = "/settings/move/changed";

pub fn routes() -> Routes {
    Routes::new()
        .route(HERE, get(show).post(begin))
        .get(CHANGED, look_for_change)
        .post(CANCEL, cancel)
        .post(ERASE, erase)
        .post(FILE, download)
}

/// The row in Settings. A shard has nothing to move, and an employee may not.
pub fn setting(context: &PageContext) -> Html {
    if context.page.host().is_shard() || context.employee.is_some() {
        return Html::default();
    }

    let (title, line) = if is_iphone_tab(context) {
        ("relocation-iphone", "relocation-iphone-lead")
    } else {
        ("relocation-setting", "relocation-setting-how")
    };
    let row = Row::new(title)
        .icon(Icon::Upload)
        .line(line)
        .action(row_link(HERE, "page-open", say(title)));
    card(rows([row]))
}

fn is_iphone_tab(context: &PageContext) -> bool {
    let phone = context.page.host().phone();
    phone.is_some_and(|phone| phone.browser().is_iphone_tab)
}

async fn show(context: PageContext) -> PageResult {
    let relocation = context.call(ShowRelocation::new()).await?;
    match relocation.state.known() {
        Some(RelocationState::Off) | None => question(&context, relocation.relay.as_text()),
        Some(RelocationState::Erasing) => context.sheet("relocation-moved").show(html! {
            div #moved data-still { (heading("relocation-moved", "relocation-erasing")) }
        }),
        Some(RelocationState::Arrived) => context.sheet("relocation-moved").show(html! {
            (headline("relocation-moved"))
            (render_repeats(&relocation))
            (context.form(ERASE, html! { (footnote("relocation-erase-line")) (submit("relocation-erase")) }))
        }),
        Some(_) => under_way(&context, &relocation).await,
    }
}

/// Asks whether to move, through this relay unless the person names another way.
fn question(context: &PageContext, relay: &str) -> PageResult {
    let (title, lead) = if is_iphone_tab(context) {
        ("relocation-iphone", "relocation-iphone-lead")
    } else {
        ("relocation-question", "relocation-lead")
    };
    let key = html! { input #key type="file" name="key"; };
    let ways = html! {
        div.fields {
            (Field::text("relay", "relocation-relay", relay_name(relay)))
            (labelled_control("key", &say("relocation-key-file"), key))
        }
        (footnote("relocation-key-file-how"))
    };

    let mut way = Card::untitled();
    if !relay.is_empty() {
        way = way.part(facts(fact("relocation-through", bdi(relay_name(relay)))));
    }
    let is_open = relay.is_empty() || context.flash.is_some();
    way = way.part(fold_open_if("relocation-other-way", is_open, ways));

    context.sheet(title).show(html! {
        (back_link("/settings", "page-place-settings"))
        (heading(title, lead))
        (context.upload_form(HERE, html! {
            (way)
            @if context.page.host().has_passphrase() { (Field::passphrase("pass", "page-passphrase")) }
            (confirm_or_leave("relocation-line", "relocation-begin", "/settings"))
        }))
    })
}

async fn begin(mut context: PageContext, form: Multipart) -> PageResult {
    let (sent, files) = FormData::from_multipart(form).await.unwrap_or_default();
    let request = BeginRelocation::new().passphrase(sent.secret("pass"));
    let outcome = match (files.first(), sent.non_empty("relay")) {
        (Some((_, key)), _) => {
            let key = String::from_utf8_lossy(key).into_owned();
            context.try_call(request.key(key)).await
        }
        (None, Some(relay)) => context.try_call(request.relay(relay)).await,
        (None, None) => {
            context.flash = Some(failure_text("relocation-no-way"));
            return question(&context, "");
        }
    };

    context.flash = Some(match outcome {
        Ok(_) => return Ok(redirect(HERE)),
        Err(ClientError::Rejected(error)) if error.code == Code::Locked => {
            failure_text("page-locked-wrong")
        }
        Err(ClientError::Rejected(error)) if error.code != Code::Conflict => {
            warning_span(context.error_text(&error))
        }
        Err(error) => return Err(context.error_screen(&error)),
    });
    question(&context, sent.value("relay"))
}

/// Shows what the new device needs, and the ways out.
async fn under_way(context: &PageContext, relocation: &RelocationJson) -> PageResult {
    let relay = relay_name(relocation.relay.as_text());
    let (title, content) = match (&relocation.code, &relocation.key) {
        _ if relocation.state == RelocationState::Unconfirmed => {
            let why = locale().terminal_line(msg!("node-relocation-undecided", relay));
            let notice = Notice::warning(why.unwrap_or_default().to_html());
            (
                "relocation-staged",
                html! { (headline("relocation-staged")) (notice) },
            )
        }
        (Some(code), _) if is_iphone_tab(context) => {
            ("relocation-iphone", render_iphone_steps(code))
        }
        (Some(code), _) => ("relocation-code-title", render_code(code)),
        (None, Some(key)) => ("relocation-file-title", render_file(context, key)),
        (None, None) => ("relocation-preparing", headline("relocation-preparing")),
    };

    let can_check = [RelocationState::Preparing, RelocationState::Waiting]
        .iter()
        .any(|state| relocation.state == *state);
    let ways_out = if can_check {
        render_loans(context).await?
    } else {
        render_forced_ends(context)
    };

    let changed = Url::new(CHANGED).with_param("state", relocation.state.as_str());
    context.sheet(title).show(html! {
        div.stack #moving data-wait data-refresh=(changed.as_str()) { (content) }
        @if relocation.state == RelocationState::Unreachable {
            (Notice::warning(msg!("relocation-state-unreachable", relay)))
        }
        @if let Some(proxy) = &relocation.proxy { (footnote(msg!("relocation-proxy", proxy))) }
        (render_repeats(relocation))
        (Card::untitled().part(ways_out))
        @if can_check { (context.form(CANCEL, secondary_submit("relocation-cancel"))) }
    })
}

fn render_code(code: &str) -> Html {
    html! {
        (heading("relocation-code-title", "relocation-code-how-page"))
        div.qr role="img" aria-label=(say_text("relocation-code")) { (drawn(code)) }
        (render_copy_field(code))
        (footnote("relocation-code-secret"))
    }
}

fn render_iphone_steps(code: &str) -> Html {
    let step = |number: &str, text: &'static str| Row::new(text).badge(letter_badge(number));
    let steps = rows([
        step("1", "relocation-iphone-copy"),
        step("2", "relocation-iphone-add"),
        step("3", "relocation-iphone-paste"),
    ]);
    html! {
        (headline("relocation-iphone"))
        (card(steps))
        (render_copy_field(code))
        (footnote("relocation-code-secret"))
    }
}

fn render_copy_field(code: &str) -> Html {
    let text = html! { textarea #code readonly rows="3" spellcheck="false" { (code) } };
    html! {
        div.stack data-copy=(say_text("relocation-copy")) data-copied=(say_text("relocation-copied")) {
            (labelled_control("code", &say("relocation-code"), text))
        }
    }
}

fn render_file(context: &PageContext, key: &str) -> Html {
    html! {
        (heading("relocation-file-title", msg!("relocation-file-key", key)))
        form.stack method="post" action=(context.form_action(FILE)) data-download {
            (submit("label-download"))
        }
    }
}

fn render_repeats(relocation: &RelocationJson) -> Html {
    let peers = join_all_names(&relocation.repeat);
    html! {
        @if !relocation.repeat.is_empty() { (Notice::warning(msg!("relocation-repeat", peers))) }
    }
}

/// Lists the companies that hold something. Taking back cancels the move, and need not wait for it.
async fn render_loans(context: &PageContext) -> Result<Html, PageError> {
    if context.is_company() {
        return Ok(Html::default());
    }

    let holdings = OpenGrants::load_all(context).await?.by_company();
    let list = rows(
        holdings
            .iter()
            .map(|holding| Row::new(bdi(&holding.peer)).action(holding.take_back_link())),
    );
    Ok(html! { @if !holdings.is_empty() { (fold("relocation-take-back", list)) } })
}

/// The two ends that rest on the person's word, where no relay can tell which device has the home.
fn render_forced_ends(context: &PageContext) -> Html {
    let form = |summary: &'static str, path: &str, button: &'static str, line: &'static str| {
        let fields = html! { (hidden_field("force", "yes")) (paragraph(line)) };
        context.folded_form(summary, path, button, fields)
    };
    html! {
        (form("relocation-runs-there", ERASE, "relocation-erase", "relocation-erase-line"))
        (form("relocation-never-ran", CANCEL, "relocation-force", "relocation-force-line"))
    }
}

/// Has the script reload the screen once the move has another state. Until then the screen is left
/// alone, so that its code stays selected.
async fn look_for_change(context: PageContext, shown: FormData) -> PageResult {
    let relocation = context.call(ShowRelocation::new()).await?;
    if relocation.state.as_str() == shown.value("state") {
        return Ok(StatusCode::NO_CONTENT.into_response());
    }
    Ok(redirect(HERE))
}

async fn cancel(context: PageContext, sent: FormData) -> Response {
    let request = CancelRelocation::new().force(sent.has("force"));
    match context.try_call(request).await {
        Ok(_) => context.redirect_with_success("/", "relocation-cancelled"),
        Err(ClientError::Rejected(error)) => {
            context.redirect_with_message(HERE, warning_span(context.error_text(&error)))
        }
        Err(error) => context.error_screen(&error).into_response(),
    }
}

async fn erase(context: PageContext, sent: FormData) -> PageResult {
    let request = EraseRelocated::new().force(sent.has("force"));
    context.call_or_redirect(request, HERE).await?;
    Ok(redirect(HERE))
}

async fn download(context: PageContext) -> PageResult {
    let download = context.client.download(DownloadRelocation::new()).await;
    let download = download.map_err(|error| context.error_screen(&error))?;
    Ok(allod_messages::letter_format::attachment(
        "allod.move",
        "application/octet-stream",
        download.into_body(),
    ))
}
