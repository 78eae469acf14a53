//! A company's screens of the open wishes, and of answering one.

use std::time::Duration;

use allod_api::{IntentJson, ListIntents, MakeQuote, OwnOfferJson, QuoteRequest, ShowIntent, Url};
use allod_client::ClientError;
use allod_messages::{customers::name, selling as wording};
use allod_protocol::model::market::Category;
use axum::{http::StatusCode, response::IntoResponse};
use maud::{Markup, html};
use serde_json::Value;

use super::{
    WISHES, category_of,
    draft::{self, BadHours, Rest},
    fetch,
    form::{Form, Wrong},
    fresh, markets, path, places, selling,
};
use crate::{
    computer::customers::link,
    framework::{Choice, FormData, LINES, Locale, PageContext, PageError, PageResult, Tab, back, bdi, late},
    terms,
};

const FILTERS: [&str; 3] = ["category", "area", "from"];

fn here(wish: &str) -> String {
    Url::new(WISHES).part(wish).as_str().to_owned()
}

pub async fn list(context: PageContext, asked: FormData) -> PageResult {
    let (selling, locale) = (selling(&context).await?, &context.locale);
    let filtered = FILTERS.iter().fold(Url::new(WISHES), |url, name| url.with_some(name, asked.some(name)));
    let [category, area, from] = FILTERS.map(|name| asked.some(name));
    let request = ListIntents::new().category(category).area(area).from(from).newest(true).offline(true);
    let found = context.try_call(request.limit(LINES).after(asked.some("after"))).await;
    let page = found.map_err(|error| context.refused(WISHES, &error))?;
    let is_filtered = FILTERS.iter().any(|name| asked.some(name).is_some());
    let title = if is_filtered { "offers-wishes-found" } else { "offers-wishes-title" };
    let content = html! {
        div.top { h1 { (locale.say(msg!(title, count = page.found))) } (places(locale, WISHES)) }
        @for market in &page.behind { p.note { (locale.say(msg!("offers-behind", market))) } }
        @if page.cut { p.note { (locale.say("offers-cut")) } }
        @if page.found > 1 || is_filtered { (filters(locale, &asked)) }
        ul.ledger { @for wish in &page.items { (row(locale, wish)) } }
        @if let Some(next) = &page.next {
            p { a rel="next" href=(filtered.with("after", next).as_str()) { (locale.say("page-more")) } }
        }
        section.part {
            h2 { (locale.say("offers-wishes-whence")) }
            p { (locale.say("offers-wishes-whence-how")) }
            (markets(locale, &selling))
        }
    };
    Ok(context.screen(Tab::Offers, &locale.text("offers-place-wishes"), &content))
}

fn filters(locale: &Locale, asked: &FormData) -> Markup {
    let select = |name: &str, options: Vec<(&str, String)>| {
        html! {
            div.field {
                label for=(name) { (locale.say(format!("offers-filter-{name}"))) }
                select id=(name) name=(name) {
                    option value="" { (locale.say("offers-filter-any")) }
                    @for (value, text) in options { option value=(value) selected[asked.one(name) == value] { (text) } }
                }
            }
        }
    };
    let categories = Category::ALL.map(|one| (one.as_str(), wording::category(locale.lang(), one.as_str())));
    let sources = ["customers", "markets"].map(|word| (word, locale.text(format!("offers-from-{word}"))));
    html! {
        form.filters role="search" action=(WISHES) {
            (select("from", sources.into())) (select("category", categories.into()))
            div.field {
                label for="area" { (locale.say("offers-filter-area")) }
                input #area type="text" name="area" maxlength="5" autocomplete="off" value=(asked.one("area"));
            }
            button.second { (locale.say("customers-show")) }
        }
    }
}

fn title(locale: &Locale, wish: &IntentJson) -> Markup {
    let category = wording::category(locale.lang(), &wish.category);
    locale.say(msg!("offers-wish-title", category, area = &wish.area))
}

fn until(locale: &Locale, wish: &IntentJson) -> Markup {
    // It ends with its last day in UTC, which is the next day further east.
    locale.say(msg!("page-until", day = locale.date(wish.until.0.before(Duration::from_secs(12 * 3_600)))))
}

fn row(locale: &Locale, wish: &IntentJson) -> Markup {
    let told = Vec::from_iter(wording::tells(locale.lang(), wish).iter().map(|(_, value)| bdi(value)));
    html! {
        li {
            div.row {
                h2.name { a href=(here(&wish.intent)) { (title(locale, wish)) } }
                p.end.until { (until(locale, wish)) }
            }
            @if let Some(says) = &wish.says { p { q { (bdi(says)) } } }
            @if !told.is_empty() { p { (locale.say(msg!("offers-wish-tells", answers = locale.list(&told)))) } }
            p.soft {
                @match &wish.who {
                    Some(who) => (locale.say(msg!("offers-wish-of-customer", who = name(locale, who)))),
                    None => (locale.say("offers-wish-of-stranger")),
                }
            }
            @if !wish.quotes.is_empty() { p { span.best { (locale.say("offers-wish-answered")) } } }
        }
    }
}

/// An open wish. One that is over leads back to the list.
async fn open(context: &PageContext, id: &str) -> Result<(IntentJson, Category), PageError> {
    match context.try_call(ShowIntent::new(id)).await {
        Ok(wish) => {
            let category = Category::parse(&wish.category).unwrap_or(Category::Other);
            Ok((wish, category))
        }
        Err(ClientError::Answered(error)) if matches!(error.code.as_str(), "expired" | "not_found") => {
            Err(context.tell(WISHES, late(context.locale.say("offers-wish-gone"))).into())
        }
        Err(error) => Err(context.trouble(&error)),
    }
}

pub async fn one(context: PageContext, id: String) -> PageResult {
    answering(&context, &id, None).await
}

/// The wish, and below it the ways to answer. `tried` is a form that was refused.
async fn answering(context: &PageContext, id: &str, tried: Option<(&FormData, Wrong)>) -> PageResult {
    let (selling, (wish, category), locale) = (selling(context).await?, open(context, id).await?, &context.locale);
    let empty = fresh(locale, &selling, &locale.text("offers-plain-name"));
    let (sent, wrong) = tried.as_ref().map_or((&empty, None), |(sent, wrong)| (*sent, Some(wrong)));
    let form = Form { locale, category, sent, rest: &Rest::default(), wrong, is_quote: true };
    let mut quotes = Vec::new();
    for quote in &wish.quotes {
        quotes.push(fetch(context, quote).await?);
    }
    let fitting = Vec::from_iter(selling.standing.iter().filter(|offer| category_of(offer) == category));
    let content = html! {
        (back(WISHES, locale.say("offers-place-wishes")))
        div.top data-still { h1 { (title(locale, &wish)) } p.until { (until(locale, &wish)) } }
        (form.alert())
        (details(locale, &wish))
        @if !quotes.is_empty() {
            section.part {
                h2 { (locale.say("offers-wish-answered")) }
                ul.ledger { @for quote in &quotes { (super::row(locale, quote)) } }
            }
        }
        @if wish.quotes_left == Some(0) {
            p.note { (locale.say("offers-wish-full")) }
        } @else {
            @if !fitting.is_empty() { (reusing(context, &wish, &fitting)) }
            form.stack #answer method="post" action=(context.to(&here(&wish.intent))) {
                h2 { (locale.say("offers-answer-title")) }
                (form.controls())
                (terms_choice(locale, &wish, sent, "terms"))
                div.part {
                    @let how = if wish.who.is_some() { "offers-answer-how" } else { "offers-answer-market-how" };
                    p { (locale.say(how)) }
                    (locale.submit("offers-answer"))
                }
            }
        }
    };
    let status = if wrong.is_some() { StatusCode::BAD_REQUEST } else { StatusCode::OK };
    Ok((status, context.question(Tab::Offers, &locale.text("offers-place-wishes"), &content)).into_response())
}

/// All that the wish holds.
fn details(locale: &Locale, wish: &IntentJson) -> Markup {
    html! {
        div.part {
            dl.record {
                div {
                    dt { (locale.say("offers-column-from")) }
                    @let customer = wish.who.as_ref().map(|who| link(locale, who));
                    dd { (customer.unwrap_or_else(|| locale.say("offers-wish-of-stranger"))) }
                }
                @if let Some(says) = &wish.says {
                    div { dt { (locale.say("offers-column-says")) } dd { q { (bdi(says)) } } }
                }
                @for (label, value) in wording::tells(locale.lang(), wish) {
                    div { dt { (label) } dd { (bdi(&value)) } }
                }
            }
            @if !wish.tells.is_empty() { p.soft { (locale.say("offers-wish-unproven")) } }
        }
        @if let Some(accepts) = wish.accepts_terms {
            section.part {
                h2 { (locale.say("offers-wish-terms")) }
                (terms::numbered(locale, &wish.clauses))
                p { (locale.say(if accepts { "offers-wish-terms-accepted" } else { "offers-wish-terms-open" })) }
            }
        }
    }
}

fn terms_choice(locale: &Locale, wish: &IntentJson, sent: &FormData, id: &str) -> Markup {
    html! {
        @if wish.accepts_terms == Some(false) {
            (Choice::new("checkbox", "terms", id, "yes").checked(sent.some("terms").is_some())
                .label(locale.say("offers-take-terms")))
        }
    }
}

fn reusing(context: &PageContext, wish: &IntentJson, fitting: &[&OwnOfferJson]) -> Markup {
    let locale = &context.locale;
    html! {
        form.part #reuse method="post" action=(context.to(&format!("{}/reuse", here(&wish.intent)))) {
            fieldset {
                legend { (locale.say("offers-reuse-title")) }
                @for offer in fitting {
                    (Choice::new("radio", "offer", &offer.offer, &offer.offer).required(true)
                        .titled(bdi(&offer.name), html! { (wording::price(locale.lang(), &offer.file)) }))
                }
            }
            (terms_choice(locale, wish, &FormData::default(), "reused-terms"))
            div.actions { button.second { (locale.say("offers-reuse")) } }
        }
    }
}

pub async fn answer(context: PageContext, id: String, sent: FormData) -> PageResult {
    let (_, category) = open(&context, &id).await?;
    let wrong = match draft::file(&context.locale, category, &sent, &Rest::default()) {
        Err(BadHours) => Wrong::of(&context.locale, "hours", ""),
        Ok(file) => match send(&context, &id, file, &sent).await {
            Ok(done) => return Ok(done),
            Err(error) => Wrong::refused(&context, &error)?,
        },
    };
    answering(&context, &id, Some((&sent, wrong))).await
}

pub async fn reuse(context: PageContext, id: String, sent: FormData) -> PageResult {
    let offer = fetch(&context, sent.one("offer")).await?;
    send(&context, &id, offer.file, &sent).await.map_err(|error| context.refused(&here(&id), &error))
}

async fn send(
    context: &PageContext,
    id: &str,
    file: Value,
    sent: &FormData,
) -> Result<axum::response::Response, ClientError> {
    let body = QuoteRequest { file: Some(file), takes_terms: sent.some("terms").is_some(), ..QuoteRequest::default() };
    let quote = context.try_call(MakeQuote::new(id, body)).await?;
    Ok(context.done(&path(&quote.offer), context.locale.say("offers-saved")))
}
