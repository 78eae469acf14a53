//! The screen of the person's computed answers: each value, what it comes from, who has it, and what is missing.

use allod_api::{ComputedAnswerJson, ListComputedAnswers, Time};
use allod_messages::{
    answers,
    letter_format::{long_date, month_name},
    things::ME,
};
use allod_protocol::model::market::ComputedAnswer;
use axum::Router;
use jiff::civil::Date;
use maud::{Markup, html};

use crate::{
    computer::places::data_places,
    framework::{
        Lent, Locale, Page, PageContext, PageResult, Tab, company, get, indexed, marked, mention_own, record_path,
        take_back_path,
    },
};

pub fn routes() -> Router<Page> {
    Router::new().route("/answers", get(all))
}

async fn all(context: PageContext) -> PageResult {
    let listed = indexed(&context, ListComputedAnswers::new()).await?;
    let (lent, locale) = (Lent::all(&context).await?, &context.locale);
    let first: Date = listed.items.first().and_then(|item| item.as_of.parse().ok()).unwrap_or_default();
    let content = html! {
        div.top {
            h1 { (locale.say("answers-page-title")) }
            (data_places(locale, "/answers"))
            p.lead { (locale.say("answers-page-lead")) }
            p { (locale.say(msg!("answers-as-of", day = long_date(first, locale.lang())))) }
        }
        ul.ledger {
            @for item in &listed.items {
                @if let Some(answer) = ComputedAnswer::parse(&item.path) { (one(locale, answer, item, &lent, first)) }
            }
        }
    };
    Ok(context.screen(Tab::Data, &locale.text("answers-page-title"), &content))
}

fn one(locale: &Locale, answer: ComputedAnswer, item: &ComputedAnswerJson, lent: &Lent, first: Date) -> Markup {
    let loans = Vec::from_iter(lent.grants.iter().filter(|grant| grant.selectors.contains(&item.path)));
    let lent_in = |from: Time| locale.local_date(from.0).unwrap_or(first).first_of_month();
    let is_held = item.fixed && loans.iter().any(|grant| lent_in(grant.from) == first);
    html! {
        li {
            div.row {
                h2.name { (answers::label(locale.lang(), answer)) }
                p.end.until { (locale.say(msg!("page-have", count = lent.holders(&item.path).len()))) }
            }
            @if let Some(value) = &item.value {
                @let value = answers::json_value(locale.lang(), answer, value);
                p.yours { @if is_held { (marked(&value)) } @else { (value) } }
                p.small.soft {
                    (locale.say(format!("answers-from-{}", answers::key(answer))))
                    @if item.fixed { " " (locale.say("answers-page-fixed")) }
                    @if item.delicate { " " (locale.say("answers-page-delicate")) }
                }
            } @else {
                (lack(locale, item.missing.as_deref().unwrap_or_default()))
            }
            @for grant in loans {
                @let month = lent_in(grant.from);
                @let month = format!("{} {}", month_name(month, locale.lang()), month.year());
                p.small {
                    (locale.say(msg!("answers-page-holder", peer = company(&grant.peer), month)))
                    " "
                    (locale.link(take_back_path(&grant.peer, std::slice::from_ref(&item.path)), "page-lent-take-back"))
                }
            }
        }
    }
}

/// Says what an answer lacks, with a link to where it is imported.
fn lack(locale: &Locale, missing: &str) -> Markup {
    let (path, link) = match missing {
        "birthday" | "address" => (record_path(ME), "answers-page-fill"),
        _ => ("/import".to_owned(), "answers-page-import"),
    };
    html! {
        p.soft {
            (locale.say(msg!("answers-page-lacks", missing = missing.to_owned()))) " "
            (locale.link(&path, link))
        }
    }
}

/// Says which of the computed answers that were asked for lack their inputs. They can't be typed in.
pub fn not_computed(locale: &Locale, answers: &[&str]) -> Markup {
    html! {
        @if !answers.is_empty() {
            p {
                (locale.say(msg!("answers-ask-missing", things = mention_own(locale, answers)))) " "
                (locale.link("/answers", "answers-ask-see"))
            }
        }
    }
}
