//! The address of the phone's app, which a company's codes open: as a step of its setup, and under
//! Settings.

use allod_api::{RemoveApp, SetApp, ShowApp};
use allod_messages::publisher::Proposals;
use axum::http::StatusCode;
use maud::html;

use crate::framework::{
    Field, FormData, PageContext, PageResult, Routes, Tab, document::bare_screen, parts::*,
    warning_span,
};

pub const IN_SETUP: &str = "/first/app";
/// The test with which the setup ends.
pub const AFTER_SETUP: &str = "/first/test";
pub const IN_SETTINGS: &str = "/settings/app";

pub fn routes() -> Routes {
    Routes::new()
        .get_post(IN_SETUP, show_in_setup, save_in_setup)
        .get_post(IN_SETTINGS, show_in_settings, save_in_settings)
}

async fn show_in_setup(context: PageContext) -> PageResult {
    show(&context, IN_SETUP, None).await
}

async fn show_in_settings(context: PageContext) -> PageResult {
    show(&context, IN_SETTINGS, None).await
}

async fn save_in_setup(context: PageContext, sent: FormData) -> PageResult {
    save(context, IN_SETUP, &sent).await
}

async fn save_in_settings(context: PageContext, sent: FormData) -> PageResult {
    save(context, IN_SETTINGS, &sent).await
}

/// `refused` is what a refused form held.
async fn show(context: &PageContext, here: &str, refused: Option<&str>) -> PageResult {
    let current = context.call(ShowApp::new()).await?.url;
    let proposed = Proposals::of_this_build().app.map(|app| app.to_string());
    let known = current.as_deref().or(proposed.as_deref());
    let value = refused.or(known).unwrap_or_default();
    let question = html! {
        (paragraph("app-page-why"))
        (Field::text("url", "app-page-label", value).render_invalid_if(refused.is_some()))
        (footnote("app-page-trust"))
    };

    if here == IN_SETUP {
        let content = html! {
            (context.said_first())
            (heading("app-page-title", msg!("page-first-step", number = 5_u64)))
            (context.form(here, html! { (question) (submit_or("page-save", "/", "page-later")) }))
        };
        return Ok(bare_screen(StatusCode::OK, "app-page-title", &content));
    }

    let form = html! {
        (question)
        div.actions {
            (main_button("page-save"))
            @if current.is_some() { (value_button("remove", "yes", "page-relays-remove")) }
        }
    };
    context
        .screen(Tab::Settings, "app-page-title")
        .bad_request_if(refused.is_some())
        .show(html! {
            (back_link("/settings", "page-place-settings"))
            (headline("app-page-title"))
            div data-still { (card(context.part_form(here, form))) }
        })
}

async fn save(mut context: PageContext, here: &str, sent: &FormData) -> PageResult {
    if sent.has("remove") {
        context.call(RemoveApp::new()).await?;
        return Ok(context.redirect_with_message(here, "app-page-none"));
    }

    let typed = sent.value("url");
    match context.try_call(SetApp::new(typed)).await {
        Ok(_) if here == IN_SETUP => {
            Ok(context.redirect_with_success(AFTER_SETUP, "app-page-saved"))
        }
        Ok(_) => {
            let message = html! { (say("app-page-saved")) " " (say("app-print-again")) };
            Ok(context.redirect_with_success(here, message))
        }
        Err(error) => {
            context.flash = Some(warning_span(context.refusal_text(&error)?));
            show(&context, here, Some(typed)).await
        }
    }
}
