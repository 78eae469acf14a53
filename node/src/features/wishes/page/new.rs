//! The form for a new wish. A contract that became dearer fills it in, with `from`, `category` and `currency`.
//! If she is already looking in that category, it leads to that wish instead.

use allod_core::country;
use allod_formats::time_text::now;
use allod_protocol::model::market::{Area, Category};
use maud::html;
use serde_json::{Value, json};

use super::parts::{Form, Mistake, path, typed_currency, typed_price, usual_currency};
use crate::{
    api::json::Text,
    client::Url,
    features::{
        terms::json::{TermsJson, title},
        wishes::{json::WishJson, wording},
    },
    page::{Locale, PageContext, Sent, Shown, Tab, back, go, own_details, time},
};

pub async fn form(context: PageContext, wanted: Sent) -> Shown {
    let wishes: Vec<WishJson> = context.items(&Url::new("/v1/wishes")).await?;
    // A choice of long ago is no answer to a new rise.
    let lasts = |wish: &&WishJson| wish.state != "closed" && time(&wish.until).is_some_and(|until| now() < until);
    if let Some(wish) = wishes.iter().filter(lasts).find(|wish| wish.category == wanted.one("category")) {
        return Ok(context.tell(path(&wish.intent).as_str(), context.locale.word("wishes-page-exists")));
    }
    let mine = own_details(&context).await?;
    let written = mine.iter().find(|field| field.path == "contact/me/country").map_or("", |one| one.value.as_text());
    let area = Area::parse(country::code(written).unwrap_or(written)).map(|area| area.to_string()).unwrap_or_default();
    let from = wanted.one("from");
    let text = wanted.some("from").map(|from| context.locale.text("wishes-page-less-than", [("from", from.into())]));
    let typed = Sent::of(&[
        ("text", text.as_deref().unwrap_or_default()),
        ("category", wanted.one("category")),
        ("from", from),
        ("guessed", from),
        ("area", &area),
        ("currency", wanted.some("currency").unwrap_or(usual_currency(&area))),
    ]);
    screen(context, &typed, None).await
}

async fn screen(mut context: PageContext, typed: &Sent, mistake: Option<Mistake>) -> Shown {
    let sets: Vec<TermsJson> = context.items(&Url::new("/v1/terms")).await?;
    let has_more = mistake.is_some() && ["max", "until", "terms"].iter().any(|name| typed.some(name).is_some());
    let (context, form) = Form::new(&mut context, typed, mistake);
    let (locale, lang) = (&context.locale, context.locale.lang());
    let mut categories = vec![("", locale.text("wishes-page-category-none", []))];
    categories.extend(Category::ALL.map(|one| (one.as_str(), wording::category(lang, one.as_str()))));
    let mut terms = vec![("", locale.text("wishes-page-terms-usual", []))];
    terms.extend(sets.iter().map(|set| (set.terms.as_str(), title(&set.terms, lang))));
    let content = html! {
        (back("/buy", locale.word("page-place-buy")))
        div.top {
            h1 { (locale.word("wishes-page-new-title")) }
            p.lead { (locale.word("wishes-page-new-lead")) }
            @if typed.some("guessed").is_some() { p { (locale.word("wishes-page-guessed")) } }
        }
        form.stack method="post" action=(context.to("/buy/new")) {
            (form.hidden(&["guessed"]))
            div.part {
                (form.text("text", "wishes-page-text"))
                (form.select("category", "wishes-page-category", categories))
                (form.text("area", "wishes-page-area"))
                (form.text("from", "wishes-page-paid-now"))
                details open[has_more] {
                    summary { (locale.word("wishes-page-more")) }
                    div.opened {
                        (form.text("max", "wishes-page-max"))
                        (form.text("currency", "wishes-page-currency"))
                        (form.input("date", "until", "wishes-page-until"))
                        (form.select("terms", "wishes-page-terms", terms))
                    }
                }
                p.soft { (locale.word("wishes-page-new-markets")) }
            }
            div.actions {
                button { (locale.word("wishes-page-keep")) } a href="/buy" { (locale.word("page-not-now")) }
            }
        }
    };
    Ok(context.question(Tab::Buy, &locale.text("wishes-page-new-title", []), &content))
}

fn request(locale: &Locale, sent: &Sent) -> Result<Value, Mistake> {
    let wrong = |name, id| Mistake::of(locale, name, id);
    let text = sent.some("text").ok_or_else(|| wrong("text", "wishes-page-text-wrong"))?;
    let category = sent.some("category").ok_or_else(|| wrong("category", "wishes-page-category-wrong"))?;
    let area = Area::parse(country::code(sent.one("area")).unwrap_or(sent.one("area")));
    let area = area.ok_or_else(|| wrong("area", "wishes-page-area-wrong"))?;
    let most = |typed| {
        let number = typed_price(locale, typed, 2).ok_or_else(|| wrong("max", "wishes-page-amount-wrong"))?;
        let currency = typed_currency(sent.one("currency"));
        Ok(format!("{number} {}", currency.ok_or_else(|| wrong("currency", "wishes-page-currency-wrong"))?))
    };
    let until = |day| locale.end_of_day(day).ok_or_else(|| wrong("until", "wishes-page-until-wrong"));
    let (max, until) = (sent.some("max").map(most).transpose()?, sent.some("until").map(until).transpose()?);
    Ok(json!({
        "text": text, "category": category, "area": area.as_str(), "max": max, "until": until,
        "terms": sent.some("terms"),
    }))
}

pub async fn keep(context: PageContext, sent: Sent) -> Shown {
    let wish: WishJson = match request(&context.locale, &sent) {
        Err(mistake) => return screen(context, &sent, Some(mistake)).await,
        Ok(body) => match context.try_post_for(&Url::new("/v1/wishes"), body).await {
            Ok(wish) => wish,
            Err(error) => {
                let why = context.refusal(&error)?;
                return screen(context, &sent, Some(Mistake::refused(&why))).await;
            }
        },
    };
    let Some(from) = sent.some("from") else { return Ok(go(path(&wish.intent).as_str())) };
    let currency = sent.some("currency").filter(|_| sent.some("guessed").is_some());
    let next = path(&wish.intent).word("tariff").with("current", "yes").with("from", from);
    Ok(context.done(next.with_some("currency", currency).as_str(), context.locale.word("wishes-page-kept")))
}
