//! The letter that proposes the user's terms to a company without Allod.

use allod_api::{Url, WriteTermsLetter, company_letter_stem};
use allod_messages::letter_format;
use maud::html;

use crate::{
    computer::companies,
    framework::{FormData, PageContext, PageResult, Tab, parts::*},
};

pub async fn by_letter(context: PageContext, wanted: FormData) -> PageResult {
    let who = wanted.value("who");
    let terms = wanted.value("terms");
    let letter = context
        .call(WriteTermsLetter::new(terms, who).lang(lang().as_str()))
        .await?;
    if let Some(format) = wanted.non_empty("format") {
        return Ok(letter_format::download(
            &letter,
            &company_letter_stem("terms", who),
            format,
            &[],
        ));
    }

    let company = companies::read(&context, who).await?.who;
    let file = |format| {
        Url::new("/terms/letter")
            .with_param("who", who)
            .with_param("terms", terms)
            .with_param("format", format)
    };
    context
        .question_screen(Tab::Companies, "terms-page")
        .show(html! {
            (back_link("/terms", "terms-page"))
            (heading(msg!("terms-page-letter", peer = &company.company), "terms-page-letter-lead"))
            (letter_format::markup(&letter))
            @if company.guessed { p.note { (say_about("letter-guessed", &company.company)) } }
            div.actions {
                (button_to(file("eml"), "terms-page-letter-mail"))
                (secondary_button_to(file("pdf"), "terms-page-letter-print"))
            }
        })
}
