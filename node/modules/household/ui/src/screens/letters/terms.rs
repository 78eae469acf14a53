//! The letter that proposes the user's terms to a company without Allod.

use allod_api::{Url, WriteTermsLetter, company_letter_stem};
use allod_export::letter_file;
use allod_messages::letter_format;
use allod_page::framework::{FormData, PageContext, PageResult, Tab, bdi, parts::*};
use maud::html;

use crate::screens::companies;

pub async fn by_letter(context: PageContext, wanted: FormData) -> PageResult {
    let who = wanted.value("who");
    let terms = wanted.value("terms");
    let letter = context
        .call(WriteTermsLetter::new(terms, who).lang(lang().as_str()))
        .await?;
    if let Some(format) = wanted.non_empty("format") {
        return Ok(letter_file::download(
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
    let sending = Card::new("letter-sending").padded(html! {
        p.small { (say("terms-page-letter-lead")) }
        @if company.guessed { p.small { (say_about("letter-guessed", &company.company)) } }
        div.actions {
            (button_to(file("eml"), "letter-as-eml"))
            (secondary_button_to(file("pdf"), "letter-as-pdf"))
        }
    });

    context
        .screen(Tab::Companies, "letter-title-request")
        .show(html! {
            (back_link("/terms", "terms-page"))
            div.unprinted { (heading("letter-title-request", bdi(&company.company))) }
            (sides(letter_format::markup(&letter), html! { div.unprinted { (sending) } }))
        })
}
