//! The screen of the person's computed answers: each value, what it comes from, who has it, and
//! what is missing.

use allod_api::{ComputedAnswerJson, ListComputedAnswers, Text, Time};
use allod_messages::{
    answers, fields::ME, insights::figures::format_month, letter_format::long_date,
};
use allod_protocol::model::market::ComputedAnswer;
use jiff::civil::Date;
use maud::{Markup, html};

use crate::{
    computer::tabs::data_places,
    framework::{
        OpenGrants, PageContext, PageResult, Routes, Tab, call_with_index, company_page_link,
        list_own_details, marked, parts::*, record_path, revoke_path,
    },
};

pub fn routes() -> Routes {
    Routes::new().get("/answers", all)
}

async fn all(context: PageContext) -> PageResult {
    let items = call_with_index(&context, ListComputedAnswers::new())
        .await?
        .items;
    let lent = OpenGrants::load_all(&context).await?;
    let first: Date = items
        .first()
        .and_then(|item| item.as_of.parse().ok())
        .unwrap_or_default();
    context.screen(Tab::Data, "answers-page-title").show(html! {
        div.top {
            h1 { (say("answers-page-title")) }
            (data_places("/answers"))
            (lead_line("answers-page-lead"))
            p { (msg!("answers-as-of", day = long_date(first, lang()))) }
        }
        ul.ledger {
            @for item in &items {
                @if let Some(answer) = ComputedAnswer::parse(&item.path) { (one(answer, item, &lent, first)) }
            }
        }
    })
}

fn one(
    answer: ComputedAnswer,
    item: &ComputedAnswerJson,
    lent: &OpenGrants,
    first: Date,
) -> Markup {
    let loans = Vec::from_iter(
        lent.grants
            .iter()
            .filter(|grant| grant.selectors.contains(&item.path)),
    );
    let lent_in = |from: Time| {
        locale()
            .local_date(from.0)
            .unwrap_or(first)
            .first_of_month()
    };
    let is_held = item.fixed && loans.iter().any(|grant| lent_in(grant.from) == first);

    html! {
        li {
            (titled_row(answers::label(lang(), answer), msg!("page-have", count = lent.holders(&item.path).len())))
            @if let Some(value) = &item.value {
                @let value = answers::json_value(lang(), answer, value);
                p.yours { @if is_held { (marked(&value)) } @else { (value) } }
                p.small.soft {
                    (say(format!("answers-from-{}", answers::id_suffix(answer))))
                    @if item.fixed { " " (say("answers-page-fixed")) }
                    @if item.delicate { " " (say("answers-page-delicate")) }
                }
            } @else {
                (lack(item.missing.as_text()))
            }
            @for grant in loans {
                @let month = format_month(&locale(), lent_in(grant.from));
                p.small {
                    (msg!("answers-page-holder", peer = company_page_link(&grant.peer), month))
                    " "
                    (link_to(revoke_path(&grant.peer, std::slice::from_ref(&item.path)), "page-lent-take-back"))
                }
            }
        }
    }
}

/// Says what an answer lacks, with a link to where it is imported.
fn lack(missing: &str) -> Markup {
    let (path, link) = match missing {
        "birthday" | "address" => (record_path(ME), "answers-page-fill"),
        _ => ("/import".to_owned(), "answers-page-import"),
    };
    html! {
        p.soft {
            (msg!("answers-page-lacks", missing = missing.to_owned())) " "
            (link_to(path, link))
        }
    }
}

/// Says which of the computed answers that were asked for lack their inputs. They can't be typed
/// in.
pub fn not_computed(answers: &[&str]) -> Markup {
    html! {
        @if !answers.is_empty() {
            p {
                (msg!("answers-ask-missing", things = list_own_details(answers))) " "
                (link_to("/answers", "answers-ask-see"))
            }
        }
    }
}
