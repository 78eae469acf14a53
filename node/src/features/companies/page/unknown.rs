//! The screen that asks about the largest unknown payees.

use maud::html;
use serde_json::json;

use super::correct::{done, way_back};
use crate::{
    api::Items,
    client::Url,
    features::{
        companies::{correction::CorrectionJson, unknown::LEAVE},
        corrections::{UNKNOWN_PATH, UnknownJson, category_options, correct_link, unknown_url},
    },
    page::{PageContext, Sent, Shown, Tab, back, bdi},
};

pub async fn ask(context: PageContext) -> Shown {
    let unknown: UnknownJson = context.get(&unknown_url()).await?;
    let (locale, from) = (&context.locale, way_back(&context, "/insights"));
    let (here, options) = (context.here.to_string(), category_options(locale));
    let content = html! {
        (back(&from, locale.word("corrections-back")))
        @if unknown.items.is_empty() {
            div.top { h1 { (locale.word("corrections-unknown-none")) } }
        } @else {
            div.top { h1 { (unknown.title(locale)) } p.lead { (locale.word("corrections-unknown-lead")) } }
            // A list that changed by itself would move the answers that are not saved yet.
            form.stack method="post" action=(context.to(UNKNOWN_PATH)) data-still {
                input type="hidden" name="then" value=(from);
                ul.ledger { @for (place, one) in unknown.items.iter().enumerate() { li {
                    @let amount = locale.money(one.amount.parse().unwrap_or_default(), &one.currency);
                    @let day = one.last.parse().map(|day| locale.date_text(day)).unwrap_or_default();
                    @let paid = [("count", one.payments.into()), ("amount", amount.into()), ("day", day.into())];
                    label.name for={ "payee" (place) } { (bdi(&one.payee)) }
                    p {
                        a href=(Url::new("/payments").with("payee", &one.payee).as_str()) {
                            (locale.say("corrections-unknown-paid", paid))
                        }
                    }
                    div.correct {
                        input type="hidden" name="payee" value=(one.payee);
                        select id={ "payee" (place) } name="category" {
                            option value="" { (locale.text("corrections-choose", [])) }
                            (options)
                            option value=(LEAVE) { (locale.text("corrections-unknown-leave", [])) }
                        }
                        (correct_link(locale, &one.payee, &here))
                    }
                } } }
                div.actions { button { (locale.word("page-save")) } }
            }
        }
        p { a href="/corrections" { (locale.word("corrections-title")) } }
    };
    Ok(context.question(Tab::Data, &locale.text("corrections-unknown-do", []), &content))
}

pub async fn save(context: PageContext, sent: Sent) -> Shown {
    let chosen = sent.all("payee").into_iter().zip(sent.all("category")).filter(|(_, category)| !category.is_empty());
    let answers: Vec<_> = chosen.map(|(payee, category)| json!({ "payee": payee, "category": category })).collect();
    if answers.is_empty() {
        return Ok(context.tell(&sent.then(), context.locale.word("corrections-unchanged")));
    }
    let made: Items<CorrectionJson> = context.post_for(&unknown_url(), json!({ "answers": answers })).await?;
    let said = context.locale.say("corrections-unknown-saved", [("count", made.items.len().into())]);
    Ok(done(&context, &sent.then(), said, &made.items))
}
