//! The screens on which a phone's app opens: its first visit, and a code that came as a link.
//!
//! The first visit is one screen and asks for nothing, since its reader may be standing at a
//! counter. Anybody can make a link, so opening one contacts no market that she has not accepted,
//! and connects her with nobody.

use allod_api::{Url, invitation_markets};
use allod_core::failure::NodeRefusal;
use allod_messages::{Lang, fields::as_strs};
use allod_protocol::peer::{pairing::invitation::parse_scanned, platform::Platform};
use axum::{http::StatusCode, response::Response};
use maud::{Markup, PreEscaped, Render, html};

use super::browser_warnings;
use crate::{
    framework::{
        FormData, Locale, PageContext, PageResult, Routes,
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
};

pub fn routes() -> Routes {
    Routes::new()
        .get("/scanned", scanned)
        .get_post("/first", welcome, create)
        .post("/first/language", language)
}

/// The markets that a code names, or the sentence that says why a phone can't use it.
fn markets_of(code: &str) -> Result<Vec<String>, String> {
    let scanned = parse_scanned(code).map_err(|_| say_text("page-connect-not-a-code"))?;
    let markets = invitation_markets(&scanned, Platform::Phone);
    if markets.is_empty() {
        Err(say_text((NodeRefusal::CodeNotForPhones {}).id()))
    } else {
        Ok(markets)
    }
}

async fn scanned(context: PageContext, given: FormData) -> PageResult {
    let code = given.untrimmed("text");
    if context.page.host().is_first_visit() {
        return Ok(redirect(Url::new("/first").with_param("text", code)));
    }

    // A locked app asks for the passphrase now, and then comes back here with the code.
    context.load_overview().await?;
    match markets_of(code) {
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

    let fields = match code.map(|code| (code, markets_of(code))) {
        Some((code, Ok(markets))) => {
            let host = browser_warnings::host_row(&context).render();
            let cancel = secondary_button_to("/first", "page-not-now");
            html! {
                (pairing::named_markets(&context, code, &as_strs(&markets), host).await?)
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
        @if may_restore { (super::install::moving_in(&context)) }
        (context.form("/first", fields))
        @if may_restore { p.centred { (link_to(RESTORE, "phone-restore")) } }
    };
    Ok(bare_screen(StatusCode::OK, "phone-welcome", &content))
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
        Some(code) => scan::open(&context, code, Source::Link, &sent.values("market")).await,
        None => Ok(redirect("/")),
    }
}
