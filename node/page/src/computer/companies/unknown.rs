//! The screen that asks about the largest unknown payees.

use allod_api::{AnswerUnknownPayees, LEAVE, ListUnknownPayees, UnknownAnswer, Url};
use maud::html;

use super::correct::{done, way_back};
use crate::{
    computer::corrections::{UNKNOWN_PATH, category_options, correct_link, unknown_title},
    framework::{FormData, PageContext, PageResult, Tab, back, bdi},
};

pub async fn ask(context: PageContext) -> PageResult {
    let unknown = context.call(ListUnknownPayees::new()).await?;
    let (locale, from) = (&context.locale, way_back(&context, "/insights"));
    let (here, options) = (context.here.to_string(), category_options(locale));
    let content = html! {
        (back(&from, locale.say("corrections-back")))
        @if unknown.items.is_empty() {
            div.top { h1 { (locale.say("corrections-unknown-none")) } }
        } @else {
            div.top { h1 { (unknown_title(locale, &unknown)) } p.lead { (locale.say("corrections-unknown-lead")) } }
            // A list that changed by itself would move the answers that are not saved yet.
            form.stack method="post" action=(context.to(UNKNOWN_PATH)) data-still {
                input type="hidden" name="then" value=(from);
                ul.ledger { @for (place, one) in unknown.items.iter().enumerate() { li {
                    @let amount = locale.money(one.amount.parse().unwrap_or_default(), &one.currency);
                    @let day = one.last.parse().map(|day| locale.date_text(day)).unwrap_or_default();
                    label.name for={ "payee" (place) } { (bdi(&one.payee)) }
                    p {
                        a href=(Url::new("/payments").with("payee", &one.payee).as_str()) {
                            (locale.say(msg!("corrections-unknown-paid", count = one.payments, amount, day)))
                        }
                    }
                    div.correct {
                        input type="hidden" name="payee" value=(one.payee);
                        select id={ "payee" (place) } name="category" {
                            option value="" { (locale.text("corrections-choose")) }
                            (options)
                            option value=(LEAVE) { (locale.text("corrections-unknown-leave")) }
                        }
                        (correct_link(locale, &one.payee, &here))
                    }
                } } }
                (locale.submit("page-save"))
            }
        }
        p { (locale.link("/corrections", "corrections-title")) }
    };
    Ok(context.question(Tab::Data, &locale.text("corrections-unknown-do"), &content))
}

pub async fn save(context: PageContext, sent: FormData) -> PageResult {
    let chosen = sent.all("payee").into_iter().zip(sent.all("category")).filter(|(_, category)| !category.is_empty());
    let answers: Vec<_> =
        chosen.map(|(payee, category)| UnknownAnswer { payee: payee.into(), category: category.into() }).collect();
    if answers.is_empty() {
        return Ok(context.tell(&sent.then(), context.locale.say("corrections-unchanged")));
    }
    let made = context.items(AnswerUnknownPayees { answers }).await?;
    let said = context.locale.say(msg!("corrections-unknown-saved", count = made.len()));
    Ok(done(&context, &sent.then(), said, &made))
}
