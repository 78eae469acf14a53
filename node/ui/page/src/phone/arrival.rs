//! Moves a home to a phone that has none.
//!
//! Anybody can make a code that opens an Allod at a host of their choice. As with the 24 words, an
//! app that such a code has opened does not ask for the code of a move.

use axum::{extract::Multipart, http::StatusCode, response::Response};
use maud::{Html, html};

use crate::{
    framework::{
        Confirmation, FormData, PageContext, PageResult, Routes, document::bare_screen, get,
        parts::*, redirect,
    },
    recovery::why_failed,
    relocation::arrival::{self, ArrivalForm, HERE, KEY},
};

/// It finishes or drops a move whose data is here already.
const STAGED: &str = "/first/move/staged";
/// The largest file that a phone reads. It keeps all its rows in memory.
const FILE_MAX_BYTES: usize = 64 * 1024 * 1024;

pub fn routes() -> Routes {
    Routes::new()
        .route(HERE, get(ask).post(move_in))
        .body_limit(FILE_MAX_BYTES)
        .get(KEY, download_key)
        .post(STAGED, decide)
}

/// Renders what the first screen has for somebody who has Allod elsewhere. An iPhone's installed
/// app shares nothing with Safari, so there the field itself is shown.
pub fn on_welcome(context: &PageContext) -> Html {
    if !context.phone().browser().is_iphone_app {
        return Html::default();
    }

    let fields = html! {
        (footnote("relocation-in-safari-how"))
        (ArrivalForm::default().render_code_field())
        (secondary_submit("relocation-in-do"))
    };
    html! { (Card::new("relocation-in-safari").padded(context.upload_form(HERE, fields))) }
}

async fn ask(context: PageContext) -> Response {
    screen(&context, &ArrivalForm::default()).await
}

async fn screen(context: &PageContext, form: &ArrivalForm) -> Response {
    if !context.page.host().is_first_visit() {
        return redirect("/");
    }
    if context.phone().has_staged_home() {
        return staged_screen(context, form);
    }
    if !context.may_ask_for_words() {
        return redirect("/first");
    }

    if !form.wants_key(context) {
        return form.screen(context, None, Html::default());
    }
    match context.phone().move_key().await {
        Ok(key) => form.screen(context, Some(&key), Html::default()),
        Err(failure) => context.redirect_with_message(HERE, why_failed(failure)),
    }
}

/// Shows a home that is stored, and has not been confirmed by its relay.
fn staged_screen(context: &PageContext, form: &ArrivalForm) -> Response {
    let choice = |summary: &'static str, what: &str, button: &'static str, line: &'static str| {
        let fields = html! { (hidden_field(what, "yes")) (paragraph(line)) };
        context.folded_form(summary, STAGED, button, fields)
    };
    let new_code = html! { (form.render_code_field()) (secondary_submit("relocation-in-do")) };
    let ways_out = Card::untitled()
        .part(fold("relocation-code", context.upload_form(HERE, new_code)))
        .part(choice(
            "relocation-staged-gone",
            "force",
            "relocation-staged-force",
            "relocation-force-line",
        ))
        .part(choice(
            "relocation-staged-kept",
            "remove",
            "relocation-staged-remove",
            "relocation-erase-line",
        ));

    let content = html! {
        div #staged data-still { (heading("relocation-staged", "relocation-staged-how")) }
        (context.said_first())
        (context.form(STAGED, submit("relocation-staged-again")))
        (ways_out)
    };
    bare_screen(StatusCode::OK, "relocation-staged", &content)
}

async fn move_in(mut context: PageContext, form: Multipart) -> Response {
    let form = ArrivalForm::read(form).await;
    let outcome = match form.source() {
        Ok(source) => context.phone().move_in(source).await.map_err(why_failed),
        Err(why) => Err(why),
    };

    match outcome {
        Ok(()) => arrived(&context),
        Err(why) => {
            context.flash = Some(why);
            screen(&context, &form).await
        }
    }
}

async fn decide(context: PageContext, sent: FormData) -> Response {
    let phone = context.phone();
    let outcome = if !phone.has_staged_home() {
        return redirect("/");
    } else if sent.has("remove") {
        phone.erase_home("/").await.map(|()| redirect("/"))
    } else {
        let confirmation = if sent.has("force") {
            Confirmation::Owner
        } else {
            Confirmation::Relay
        };
        phone
            .start_staged_home(confirmation)
            .await
            .map(|()| arrived(&context))
    };
    outcome.unwrap_or_else(|failure| context.redirect_with_message(HERE, why_failed(failure)))
}

fn arrived(context: &PageContext) -> Response {
    let message = html! {
        (say("relocation-in-done"))
        @if context.phone().browser().is_iphone_app { " " (say("relocation-in-done-iphone")) }
    };
    context.redirect_with_success("/", message)
}

async fn download_key(context: PageContext) -> PageResult {
    let key = context.phone().move_key().await;
    let key = key.map_err(|failure| context.failure_screen(&failure))?;
    Ok(arrival::key_download(&key))
}
