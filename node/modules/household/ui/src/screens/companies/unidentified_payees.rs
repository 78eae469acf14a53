//! The screen that asks about the largest unknown payees.

use allod_api::{AnswerUnknownPayees, LEAVE, ListUnknownPayees, UnknownAnswer, UnknownPayeeJson};
use allod_page::{
    computer::{
        amounts::money,
        links::{payee_link, payee_path},
    },
    framework::{FormData, PageContext, PageResult, labelled_control, parts::*},
};
use maud::{Html, html};

use super::correction_forms::redirect_with_undo;
use crate::screens::{
    SPENDING_TAB,
    corrections::{UNKNOWN_PATH, category_options},
};

pub(super) async fn categories_screen(context: PageContext) -> PageResult {
    let unknown = context.call(ListUnknownPayees::new()).await?;
    let back = FormData::from_pairs(&[("then", context.query.value_or("back", "/insights"))])
        .return_path();
    let table = Table::new("corrections-unknown-title", "insights-column-company")
        .column("corrections-category")
        .number_column("company-page-paid")
        .lines(
            unknown
                .items
                .iter()
                .enumerate()
                .map(|(index, payee)| payee_line(index, payee)),
        );

    context
        .screen(SPENDING_TAB, "corrections-unknown-title")
        .show(html! {
            (back_link(&back, "page-first-back"))
            (headline("corrections-unknown-title"))
            @if unknown.items.is_empty() {
                (card(empty_state(Icon::Check, "corrections-unknown-none", Html::default())))
            } @else {
                // A list that changed by itself would move the answers that are not saved yet.
                form.stack method="post" action=(context.form_action(UNKNOWN_PATH)) data-still {
                    (hidden_field("then", back))
                    (Card::untitled().part(table).footer(html! {
                        (footnote("corrections-unknown-lead"))
                        (main_button("page-save"))
                    }))
                }
            }
        })
}

fn payee_line(index: usize, payee: &UnknownPayeeJson) -> TableLine {
    let id = format!("payee{index}");
    let select = html! {
        select id=(id) name="category" {
            option value="" { (say_text("corrections-choose")) }
            (category_options())
            option value=(LEAVE) { (say_text("corrections-unknown-leave")) }
        }
    };
    let label = html! { span.unseen { (payee.payee) } };
    let amount = money(&payee.amount, &payee.currency);

    TableLine::new(payee_link(&payee.payee))
        .line(msg!("companies-by-bank", count = payee.payments))
        .cell(
            html! { (hidden_field("payee", &payee.payee)) (labelled_control(&id, &label, select)) },
        )
        .number(link_to(payee_path(&payee.payee), html! { (amount) }))
}

pub(super) async fn save(context: PageContext, sent: FormData) -> PageResult {
    let answers: Vec<_> = sent
        .values("payee")
        .into_iter()
        .zip(sent.values("category"))
        .filter(|(_, category)| !category.is_empty())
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
    let message = msg!("corrections-unknown-saved", count = made.len());
    Ok(redirect_with_undo(
        &context,
        &sent.return_path(),
        message,
        &made,
    ))
}
