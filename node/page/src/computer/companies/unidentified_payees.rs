//! The screen that asks about the largest unknown payees.

use allod_api::{AnswerUnknownPayees, LEAVE, ListUnknownPayees, UnknownAnswer};
use maud::html;

use super::correction_forms::{done, way_back};
use crate::{
    computer::{
        corrections::{UNKNOWN_PATH, category_options, correct_link, unknown_title},
        insights::amounts::money,
        tabs::{payee_link, payee_path},
    },
    framework::{FormData, PageContext, PageResult, Tab, parts::*},
};

pub async fn ask(context: PageContext) -> PageResult {
    let unknown = context.call(ListUnknownPayees::new()).await?;
    let from = way_back(&context, "/insights");
    let options = category_options();
    context.question_screen(Tab::Data, "corrections-unknown-do").show(html! {
        (back_link(&from, "corrections-back"))
        @if unknown.items.is_empty() {
            (headline("corrections-unknown-none"))
        } @else {
            (heading(unknown_title(&unknown), "corrections-unknown-lead"))
            // A list that changed by itself would move the answers that are not saved yet.
            form.stack method="post" action=(context.form_action(UNKNOWN_PATH)) data-still {
                (hidden_field("then", from))
                (ledger(unknown.items.iter().enumerate(), |(place, one)| html! {
                    @let amount = money(&one.amount, &one.currency);
                    @let day = one.last.parse().map(|day| locale().date_text(day)).unwrap_or_default();
                    label.name for={ "payee" (place) } { (payee_link(&one.payee)) }
                    @let paid = msg!("corrections-unknown-paid", count = one.payments, amount, day);
                    (link_line(payee_path(&one.payee), paid))
                    div.correct {
                        (hidden_field("payee", &one.payee))
                        select id={ "payee" (place) } name="category" {
                            option value="" { (say_text("corrections-choose")) }
                            (options)
                            option value=(LEAVE) { (say_text("corrections-unknown-leave")) }
                        }
                        (correct_link(&one.payee))
                    }
                }))
                (submit("page-save"))
            }
        }
        (link_line("/corrections", "corrections-title"))
    })
}

pub async fn save(context: PageContext, sent: FormData) -> PageResult {
    let chosen = sent
        .values("payee")
        .into_iter()
        .zip(sent.values("category"))
        .filter(|(_, category)| !category.is_empty());
    let answers: Vec<_> = chosen
        .map(|(payee, category)| UnknownAnswer {
            payee: payee.into(),
            category: category.into(),
        })
        .collect();
    if answers.is_empty() {
        return Ok(context.redirect_with_message(sent.return_path(), "corrections-unchanged"));
    }

    let made = context
        .list_first_page(AnswerUnknownPayees { answers })
        .await?;
    let said = msg!("corrections-unknown-saved", count = made.len());
    Ok(done(&context, &sent.return_path(), said, &made))
}
