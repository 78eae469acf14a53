//! The screens on which a phone's app opens: its first visit, and a code that came as a link.
//!
//! A link leads straight to its sheet, also on a first visit, since its reader may be standing at a
//! counter. Anybody can make a link, so opening one stores nothing and connects her with nobody.

use allod_api::invitation_relays;
use allod_messages::Lang;
use allod_protocol::peer::{pairing::invitation::parse_scanned, platform::Platform};
use allod_runtime::failure::NodeRefusal;
use axum::{http::StatusCode, response::Response};
use maud::{Html, html};

use super::browser_warnings;
use crate::{
    framework::{
        FormData, Locale, PageContext, PageResult, RELOCATION_PATH, Routes,
        document::{LOGO, bare_screen},
        marked,
        parts::*,
        redirect,
    },
    pairing::{
        self, Aim, checkout,
        scan::{self, Source},
    },
    recovery::{RESTORE, why_failed},
    relocation::arrival,
};

pub fn routes() -> Routes {
    Routes::new()
        .get("/scanned", scanned)
        .get_post("/first", welcome, create)
        .post("/first/language", language)
}

/// Checks that a phone can use a code. The error is the sentence that says why not.
fn check_code(code: &str) -> Result<(), String> {
    let scanned = parse_scanned(code).map_err(|_| say_text("page-connect-not-a-code"))?;
    if invitation_relays(&scanned, Platform::Phone).is_empty() {
        return Err(say_text((NodeRefusal::CodeNotForPhones {}).id()));
    }
    Ok(())
}

/// The name of a new home. Only her linked devices see it: a company gets her name as a loan.
fn home_name() -> String {
    say_text("label-phone")
}

async fn scanned(context: PageContext, given: FormData) -> PageResult {
    let code = given.untrimmed("text");
    let is_from_checkout = checkout::is_from_checkout(code);
    if is_from_checkout && let Err(why) = check_code(code) {
        return pairing::refuse(&context, code, Aim::Company, why).await;
    }

    if context.page.host().is_first_visit() {
        if context.phone().has_staged_home() {
            return checkout::redirect_or_offer(&context, is_from_checkout, arrival::HERE);
        }
        if let Err(why) = check_code(code) {
            return Ok(show_welcome(
                &context,
                html! { (Notice::warning(html! { (why) })) },
            ));
        }
        if let Err(failure) = context.phone().create_home_for_look(home_name()).await {
            if is_from_checkout {
                return checkout::show_failure(&context, why_failed(failure), Html::default());
            }
            return Ok(context.redirect_with_message("/first", why_failed(failure)));
        }
    }

    if context.load_brief_status().await?.moving {
        return checkout::redirect_or_offer(&context, is_from_checkout, RELOCATION_PATH);
    }
    match check_code(code) {
        Ok(()) => scan::open(&context, code, Source::Link, &[]).await,
        Err(why) => pairing::refuse(&context, "", Aim::Company, why).await,
    }
}

async fn welcome(context: PageContext, given: FormData) -> Response {
    if !context.page.host().is_first_visit() {
        return redirect("/");
    }
    if context.phone().has_staged_home() {
        return context.redirect_keeping_message(arrival::HERE);
    }

    show_welcome(
        &context,
        html! { @if given.has("moved") { (render_moved(&context)) } },
    )
}

fn show_welcome(context: &PageContext, notice: Html) -> Response {
    // Whoever made a link may also have made this app, and must not be given her 24 words.
    let may_restore = context.may_ask_for_words();
    let fields = html! { (browser_warnings::trust(context)) (submit("page-go-on")) };

    let content = html! {
        (render_cover(context))
        (context.said_first())
        (notice)
        @if may_restore { (super::arrival::on_welcome(context)) }
        (context.form("/first", fields))
        @if may_restore {
            p.centred { (link_to(arrival::HERE, "relocation-in")) }
            p.centred { (link_to(RESTORE, "phone-restore")) }
        }
    };
    bare_screen(StatusCode::OK, "phone-welcome", &content)
}

/// Says that the home which was here has moved away.
fn render_moved(context: &PageContext) -> Html {
    let text = if context.phone().browser().is_iphone_tab {
        "relocation-gone-iphone"
    } else {
        "relocation-gone"
    };
    html! { div #erased role="status" { (Notice::new(Icon::Check, text)) } }
}

/// Renders the logo, the other language, and what Allod is for.
fn render_cover(context: &PageContext) -> Html {
    let other = lang().pick(Lang::French, Lang::English);
    let language = html! {
        button.plain name="lang" value=(other.as_str()) lang=(other.as_str()) {
            (Locale::new(other).say("phone-language"))
        }
    };
    let details = marked(say("phone-welcome-details"));

    html! {
        div.cover.tall {
            header {
                span.brand { (Html::from_already_escaped_const(LOGO)) span { "Allod" } }
                (context.post_form("/first/language", language))
            }
            div {
                h1 { (msg!("phone-welcome-lend", details)) " " br; (say("phone-welcome-take-back")) }
                p.soft { (say("phone-welcome-line")) }
            }
        }
    }
}

async fn language(context: PageContext, sent: FormData) -> Response {
    context.page.host().set_lang(sent.lang());
    redirect("/first")
}

async fn create(context: PageContext) -> Response {
    match context.phone().create_home(home_name()).await {
        Ok(()) => redirect("/"),
        Err(failure) => context.redirect_with_message("/first", why_failed(failure)),
    }
}
