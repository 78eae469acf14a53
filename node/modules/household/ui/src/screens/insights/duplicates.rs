//! The screen that asks whether two files have brought the same payments.

use allod_api::{AnswerDuplicates, DuplicatesJson, ListDuplicates};
use allod_household_wording::statements::describe_duplicates;
use allod_page::framework::{
    FormData, PageContext, PageResult, call_with_index, parts::*, redirect,
};
use maud::html;

use super::readings::SPENDING_PATH;
use crate::screens::{SPENDING_TAB, statements::DUPLICATES_PATH};

pub(super) async fn show(context: PageContext) -> PageResult {
    let found = call_with_index(&context, ListDuplicates::new())
        .await?
        .items;
    if found.is_empty() {
        return Ok(redirect(SPENDING_PATH));
    }

    context
        .screen(SPENDING_TAB, "duplicates-title")
        .show(html! {
            (back_link(SPENDING_PATH, "insights-place"))
            (headline("duplicates-title"))
            @for duplicates in &found { (render_question(&context, duplicates)) }
        })
}

fn render_question(context: &PageContext, duplicates: &DuplicatesJson) -> Card {
    let answers = html! {
        (hidden_field("id", &duplicates.id))
        (value_button("same", "no", "import-same-no"))
        (value_button("same", "yes", "import-same-yes"))
    };
    Card::new("import-same-ask")
        .padded(paragraph(describe_duplicates(&locale(), duplicates)))
        .footer(context.actions_form(DUPLICATES_PATH, answers))
}

pub(super) async fn answer(context: PageContext, sent: FormData) -> PageResult {
    let are_same = sent.value("same") == "yes";
    context
        .call(AnswerDuplicates::new(sent.value("id")).same(are_same))
        .await?;
    Ok(redirect(DUPLICATES_PATH))
}
