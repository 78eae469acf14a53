//! The screens on which a phone's app opens: its first visit, and a code that came as a link.
//!
//! The first visit is one screen, since its reader may be standing at a counter. The 24 words come
//! later. Anybody can make a link, so opening one contacts nobody and changes nothing.

use allod_api::{Url, invitation_markets};
use allod_core::{failure::NodeRefusal, own_name::validate_node_name, restore::UnlockedBackup};
use allod_messages::{Lang, fields::as_strs};
use allod_protocol::peer::{pairing::invitation::parse_scanned, platform::Platform};
use axum::{extract::Multipart, http::StatusCode, response::Response};
use maud::{Markup, html};

use super::browser_warnings;
use crate::{
    framework::{
        Field, FormData, Locale, PageContext, PageResult, Routes, document::bare_screen, get,
        parts::*, redirect, set_own_detail_request,
    },
    pairing::{self, Aim},
    recovery::{self, why_failed},
};

/// The largest backup that a phone restores. It keeps all its rows in memory.
const BACKUP_MAX_BYTES: usize = 64 * 1024 * 1024;

pub fn routes() -> Routes {
    Routes::new()
        .get("/scanned", scanned)
        .get_post("/first", welcome, create)
        .post("/first/language", language)
        .route("/first/restore", get(ask_to_restore).post(restore))
        .body_limit(BACKUP_MAX_BYTES)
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
        Ok(markets) => {
            pairing::markets_question(&context, code, Aim::Company, &as_strs(&markets)).await
        }
        Err(why) => pairing::refuse(&context, "", Aim::Company, why).await,
    }
}

async fn welcome(context: PageContext, given: FormData) -> PageResult {
    if !context.page.host().is_first_visit() {
        return Ok(redirect("/"));
    }

    let code = given.non_empty("text");
    let other = lang().pick(Lang::French, Lang::English);
    let markets = code.map(markets_of);
    let name = Field {
        autocomplete: "name",
        ..Field::text("name", "phone-name", given.value("name"))
    };

    let content = html! {
        (heading("phone-welcome", "phone-welcome-line"))
        (context.said_first())
        @if context.phone().browser().is_iphone_tab {
            (Notice::new(Icon::Phone, "phone-home-screen-how").title("phone-home-screen"))
        }
        (context.form("/first", html! {
            (name.render_invalid_if(context.flash.is_some()))
            (browser_warnings::trust(&context))
            @match (code, &markets) {
                (Some(code), Some(Ok(markets))) => {
                    (pairing::named_markets(&context, code, &as_strs(markets)).await?)
                    (submit("page-markets-accept-do"))
                },
                (_, Some(Err(why))) => { (Notice::warning(html! { (why) })) (submit("page-go-on")) },
                _ => (submit("page-go-on")),
            }
        }))
        (link_line("/first/restore", "phone-restore"))
        form method="post" action=(context.form_action("/first/language")) {
            (hidden_field("text", code.unwrap_or_default()))
            button.plain name="lang" value=(other.as_str()) lang=(other.as_str()) {
                (Locale::new(other).say("page-first-language"))
            }
        }
    };
    Ok(bare_screen(StatusCode::OK, "phone-welcome", &content))
}

async fn language(context: PageContext, sent: FormData) -> Response {
    context.page.host().set_lang(sent.lang());
    redirect(Url::new("/first").with_optional_param("text", sent.non_empty("text")))
}

async fn create(mut context: PageContext, sent: FormData) -> PageResult {
    let made = match validate_node_name(sent.value("name")) {
        Ok(name) => context.phone().create_home(name).await.map_err(why_failed),
        Err(_) => Err(failure_text("page-first-name-none")),
    };
    if let Err(why) = made {
        context.flash = Some(why);
        return welcome(context, sent).await;
    }

    context
        .call(set_own_detail_request("name", sent.value("name")))
        .await?;
    match sent.non_empty("text") {
        Some(code) => pairing::accept(&context, code, Aim::Company, &sent.values("market")).await,
        None => Ok(redirect("/")),
    }
}

async fn ask_to_restore(context: PageContext) -> Response {
    if context.page.host().is_first_visit() {
        recovery::restore_screen(&context, Markup::default())
    } else {
        redirect("/")
    }
}

async fn restore(context: PageContext, form: Multipart) -> Response {
    let (sent, files) = FormData::from_multipart(form).await.unwrap_or_default();
    let restoring = async {
        let (backup, path) = recovery::sent_backup(&context, &sent, files).await?;
        let opened =
            UnlockedBackup::new(backup, path, sent.untrimmed("words")).map_err(why_failed)?;
        let at = opened.about.created_at;
        context
            .phone()
            .restore_home(opened)
            .await
            .map(|()| at)
            .map_err(why_failed)
    };

    match restoring.await {
        Ok(at) => context.redirect_with_message(
            "/companies",
            html! { (recovery::restored(at)) " " (say("phone-restored-open")) },
        ),
        Err::<_, Markup>(why) => context.redirect_with_message("/first/restore", why),
    }
}
