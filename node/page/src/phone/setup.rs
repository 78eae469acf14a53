//! The screens on which a phone's app opens: its first visit, and a code that came as a link.
//!
//! The first visit is one screen and asks for nothing, since its reader may be standing at a
//! counter. Anybody can make a link, so opening one contacts no relay that she has not accepted,
//! and connects her with nobody.

use allod_api::{ShowStatus, Url, invitation_relays};
use allod_core::failure::NodeRefusal;
use allod_messages::{Lang, fields::as_strs};
use allod_protocol::peer::{pairing::invitation::parse_scanned, platform::Platform};
use axum::{http::StatusCode, response::Response};
use maud::{Markup, PreEscaped, Render, html};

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
        self, Aim,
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

/// The relays that a code names, or the sentence that says why a phone can't use it.
fn relays_of(code: &str) -> Result<Vec<String>, String> {
    let scanned = parse_scanned(code).map_err(|_| say_text("page-connect-not-a-code"))?;
    let relays = invitation_relays(&scanned, Platform::Phone);
    if relays.is_empty() {
        Err(say_text((NodeRefusal::CodeNotForPhones {}).id()))
    } else {
        Ok(relays)
    }
}

async fn scanned(context: PageContext, given: FormData) -> PageResult {
    let code = given.untrimmed("text");
    if context.page.host().is_first_visit() {
        return Ok(redirect(Url::new("/first").with_param("text", code)));
    }

    if context.call(ShowStatus::new().brief(true)).await?.moving {
        return Ok(redirect(RELOCATION_PATH));
    }
    match relays_of(code) {
        Ok(_) => scan::open(&context, code, Source::Link, &[]).await,
        Err(why) => pairing::refuse(&context, "", Aim::Company, why).await,
    }
}

async fn welcome(context: PageContext, given: FormData) -> PageResult {
    let code = given.non_empty("text");
    if !context.page.host().is_first_visit() {
        return Ok(match code {
            Some(code) => redirect(Url::new("/scanned").with_param("text", code)),
            None => redirect("/"),
        });
    }

    if context.phone().has_staged_home() {
        return Ok(context.redirect_keeping_message(arrival::HERE));
    }

    let fields = match code.map(|code| (code, relays_of(code))) {
        Some((code, Ok(relays))) => {
            let host = browser_warnings::host_row(&context).render();
            let cancel = secondary_button_to("/first", "page-not-now");
            html! {
                (pairing::named_relays(&context, code, &as_strs(&relays), host).await?)
                (decision("phone-scan-there", cancel, main_button("page-go-on")))
            }
        }
        unusable => html! {
            @if let Some((_, Err(why))) = unusable { (Notice::warning(html! { (why) })) }
            (browser_warnings::trust(&context))
            (submit("page-go-on"))
        },
    };

    // Whoever made a link may also have made this app, and must not be given her 24 words.
    let may_restore = code.is_none() && context.may_ask_for_words();
    let content = html! {
        (render_cover(&context, code))
        (context.said_first())
        @if given.has("moved") { (render_moved(&context)) }
        @if may_restore { (super::arrival::on_welcome(&context)) }
        (context.form("/first", fields))
        @if may_restore {
            p.centred { (link_to(arrival::HERE, "relocation-in")) }
            p.centred { (link_to(RESTORE, "phone-restore")) }
        }
    };
    Ok(bare_screen(StatusCode::OK, "phone-welcome", &content))
}

/// Says that the home which was here has moved away.
fn render_moved(context: &PageContext) -> Markup {
    let text = if context.phone().browser().is_iphone_tab {
        "relocation-gone-iphone"
    } else {
        "relocation-gone"
    };
    html! { div #erased role="status" { (Notice::new(Icon::Check, text)) } }
}

/// Renders the logo, the other language, and what Allod is for.
fn render_cover(context: &PageContext, code: Option<&str>) -> Markup {
    let other = lang().pick(Lang::French, Lang::English);
    let language = html! {
        (hidden_field("text", code.unwrap_or_default()))
        button.plain name="lang" value=(other.as_str()) lang=(other.as_str()) {
            (Locale::new(other).say("phone-language"))
        }
    };
    let details = marked(say("phone-welcome-details"));

    html! {
        div.cover.tall {
            header {
                span.brand { (PreEscaped(LOGO)) span { "Allod" } }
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
    redirect(Url::new("/first").with_optional_param("text", sent.non_empty("text")))
}

async fn create(mut context: PageContext, sent: FormData) -> PageResult {
    // Only her linked devices see this name. A company gets hers as a loan.
    if let Err(failure) = context.phone().create_home(say_text("label-phone")).await {
        context.flash = Some(why_failed(failure));
        return welcome(context, sent).await;
    }

    match sent.non_empty("text") {
        Some(code) => scan::open(&context, code, Source::Link, &sent.values("relay")).await,
        None => Ok(redirect("/")),
    }
}
