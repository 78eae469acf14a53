//! Shows a phone's 24 words when they are first needed, and has three of them typed back.

use std::sync::LazyLock;

use allod_api::Url;
use maud::html;
use zeroize::Zeroizing;

use crate::{
    framework::{FormData, PageContext, PageError, PageResult, Routes, parts::*, redirect},
    recovery::{self, three_of_24},
};

/// The numbers of the words that are asked for, while the app is open.
static ASKED: LazyLock<[usize; 3]> = LazyLock::new(three_of_24);

pub fn routes() -> Routes {
    Routes::new()
        .get("/words", show)
        .get_post("/words/check", ask, check)
}

pub async fn unconfirmed(context: &PageContext) -> Result<Option<Zeroizing<String>>, PageError> {
    context
        .phone()
        .unconfirmed_words()
        .await
        .map_err(|failure| context.error_screen(&failure.into()))
}

fn path(screen: &str, context: &PageContext) -> Url {
    Url::new(screen).with_param("then", &context.query.return_path())
}

async fn show(context: PageContext) -> PageResult {
    let Some(words) = unconfirmed(&context).await? else {
        return Ok(redirect(context.query.return_path()));
    };
    context.sheet("page-first-words").show(html! {
        (back_link("/", "page-place-today"))
        (heading("page-first-words", "phone-words-why"))
        (recovery::words_list(&words))
        (action_row_to(path("/words/check", &context), "page-first-words-done"))
    })
}

async fn ask(context: PageContext) -> PageResult {
    let [one, two, three] = *ASKED;
    context.sheet("page-words-word").show(html! {
        (back_link(path("/words", &context), "page-first-words-again"))
        (context.form(path("/words/check", &context), html! {
            (headline(msg!("page-first-check", one, two, three)))
            (recovery::word_fields(&context, *ASKED))
            (submit("page-check"))
        }))
    })
}

async fn check(context: PageContext, sent: FormData) -> PageResult {
    if unconfirmed(&context)
        .await?
        .is_some_and(|words| !recovery::are_right(&words, *ASKED, &sent))
    {
        return Ok(
            context.redirect_with_message(path("/words/check", &context), "page-first-check-wrong")
        );
    }

    context
        .phone()
        .confirm_words()
        .await
        .map_err(|failure| context.error_screen(&failure.into()))?;
    Ok(context.redirect_with_message(context.query.return_path(), "page-first-check-right"))
}
