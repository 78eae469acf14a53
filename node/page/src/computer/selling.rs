//! A company's screens for its offers: the list, one offer, writing, changing and withdrawing.

mod draft;
mod form;
pub(crate) mod news;
mod wishes;

use allod_api::{
    ListOwnOffers, OfferDelivery, OwnOfferJson, PublishOffer, SellingJson, ShowOwnOffer, ShowSelling, Url,
    WithdrawOffer,
};
use allod_messages::{
    answers,
    customers::{labels, purpose_name, when},
    selling, things,
};
use allod_protocol::model::market::{Category, ComputedAnswer};
use axum::{
    Router,
    http::StatusCode,
    response::{IntoResponse, Response},
};
use maud::{Markup, html};
use serde_json::Value;

use self::{
    draft::{BadHours, Rest},
    form::{Form, Wrong},
};
use crate::{
    computer::customers::link,
    framework::{
        Choice, FormData, LINES, Locale, Page, PageContext, PageError, PageResult, Tab, back, bdi, frame::local, get,
        get_post, go, nothing_there, post, time,
    },
};

const OFFERS: &str = "/shop/offers";
const WISHES: &str = "/shop/wishes";
const ALL: &str = "/shop/all-offers";

pub fn routes() -> Router<Page> {
    Router::new()
        .route(OFFERS, get(standing))
        .route(ALL, get(all))
        .route("/shop/offers/new", get_post(new, add))
        .route("/shop/offers/{id}", get(one))
        .route("/shop/offers/{id}/change", get_post(edit, change))
        .route("/shop/offers/{id}/withdraw", get_post(ask_to_withdraw, withdraw))
        .route(WISHES, get(wishes::list))
        .route("/shop/wishes/{id}", get_post(wishes::one, wishes::answer))
        .route("/shop/wishes/{id}/reuse", post(wishes::reuse))
}

fn places(locale: &Locale, here: &str) -> Markup {
    let all = [(OFFERS, "offers-place-standing"), (WISHES, "offers-place-wishes"), (ALL, "offers-place-all")];
    local(locale, "offers-place", here, &all)
}

fn path(offer: &str) -> String {
    Url::new(OFFERS).part(offer).as_str().to_owned()
}

async fn selling(context: &PageContext) -> Result<SellingJson, PageError> {
    if context.is_company() { context.call(ShowSelling::new()).await } else { Err(go("/").into()) }
}

async fn fetch(context: &PageContext, id: &str) -> Result<OwnOfferJson, PageError> {
    context.call(ShowOwnOffer::new(id)).await
}

fn category_of(offer: &OwnOfferJson) -> Category {
    offer.file["category"].as_str().and_then(Category::parse).unwrap_or(Category::Other)
}

fn strings(list: &Value) -> Vec<String> {
    list.as_array().into_iter().flatten().filter_map(Value::as_str).map(str::to_owned).collect()
}

async fn standing(context: PageContext) -> PageResult {
    let (selling, locale) = (selling(&context).await?, &context.locale);
    let content = html! {
        div.top {
            h1 { (locale.say(msg!("offers-title", count = selling.standing.len()))) }
            (places(locale, OFFERS))
            p.lead { (locale.say("offers-lead")) }
            div.actions { a.button href="/shop/offers/new" { (locale.say("offers-write")) } }
        }
        ul.ledger { @for offer in selling.standing.iter().rev() { (row(locale, offer)) } }
        section.part {
            h2 { (locale.say("offers-reach")) }
            p { (locale.say(msg!("offers-reach-followers", count = selling.followers))) }
            (markets(locale, &selling))
        }
    };
    Ok(context.screen(Tab::Offers, &locale.text("offers-place"), &content))
}

/// Says at which markets the company sells, or what it needs for that.
fn markets(locale: &Locale, selling: &SellingJson) -> Markup {
    let names = Vec::from_iter(selling.markets.iter().map(|market| bdi(market)));
    html! {
        @if selling.has_domain && !names.is_empty() {
            p { (locale.say(msg!("offers-reach-markets", markets = locale.list(&names)))) }
        } @else {
            p { (locale.say("offers-reach-needs")) }
            ol.terms {
                li { (locale.link("/shop/domain", "offers-reach-domain")) }
                li { (locale.link("/settings/markets", "offers-reach-market")) }
            }
        }
    }
}

fn row(locale: &Locale, offer: &OwnOfferJson) -> Markup {
    let lang = locale.lang();
    html! {
        li {
            div.row {
                h2.name { a href=(path(&offer.offer)) { (bdi(&offer.name)) } }
                p.end.until {
                    (selling::state(lang, offer)) @if offer.ended.is_none() { ", " (locale.until(time(&offer.until))) }
                }
            }
            p { (selling::category(lang, category_of(offer).as_str())) " · " (selling::price(lang, &offer.file)) }
            @match (&offer.peer, &offer.intent) {
                (Some(peer), _) => p.soft { (locale.about("offers-for-customer", peer)) },
                (None, Some(_)) => p.soft { (locale.say("offers-for-stranger")) },
                (None, None) => {},
            }
            @if !offer.chosen_by.is_empty() {
                p { span.best { (locale.say(msg!("offers-chosen-count", count = offer.chosen_by.len()))) } }
            }
        }
    }
}

async fn all(context: PageContext, asked: FormData) -> PageResult {
    let request = ListOwnOffers::new().limit(LINES).after(asked.some("after"));
    let (page, locale) = (context.call(request).await?, &context.locale);
    let content = html! {
        div.top {
            h1 { (locale.say(if page.items.is_empty() { "offers-all-none" } else { "offers-all-title" })) }
            (places(locale, ALL))
            p.soft { (locale.say("offers-all-how")) }
        }
        ul.ledger { @for offer in &page.items { (row(locale, offer)) } }
        @if let Some(next) = &page.next {
            p { a rel="next" href=(Url::new(ALL).with("after", next).as_str()) { (locale.say("page-more")) } }
        }
    };
    Ok(context.screen(Tab::Offers, &locale.text("offers-place-all"), &content))
}

async fn one(context: PageContext, id: String) -> PageResult {
    let (offer, locale) = (fetch(&context, &id).await?, &context.locale);
    let (here, is_standing) = (path(&offer.offer), offer.followers.is_some());
    let is_untried = offer.markets.iter().any(|place| place.state == OfferDelivery::Queued && place.problem.is_none());
    let content = html! {
        @if is_standing { (back(OFFERS, locale.say("offers-place-standing"))) }
        @else { (back(ALL, locale.say("offers-place-all"))) }
        div.top {
            h1 { (bdi(&offer.name)) }
            p.lead.sentence { (selling::state(locale.lang(), &offer)) }
            // No event says that a market has taken it, so the screen looks again by itself meanwhile.
            div.tight data-wait[is_untried] { @for line in selling::places(locale.lang(), &offer) { p { (line) } } }
        }
        @if !offer.choices.is_empty() {
            section.part {
                h2 { (locale.say(msg!("offers-chosen-count", count = offer.choices.len()))) }
                ul.happened {
                    @for choice in context.paged(&offer.choices) {
                        li { (when(locale, choice.at)) p { (link(locale, &choice.who)) } }
                    }
                }
                (context.pager(offer.choices.len()))
                p.small.soft { (locale.say("offers-chosen-how")) }
            }
        }
        (content(locale, &offer))
        @if offer.ended.is_none() {
            div.actions {
                @if is_standing { a.button href={ (here) "/change" } { (locale.say("offers-change")) } }
                a href={ (here) "/withdraw" } { (locale.say("offers-withdraw")) }
            }
        }
    };
    Ok(context.screen(Tab::Offers, &offer.name, &content))
}

/// All that an offer says.
fn content(locale: &Locale, offer: &OwnOfferJson) -> Markup {
    let (file, lang) = (&offer.file, locale.lang());
    let line = |id: &str, said: Markup| html! { div { dt { (locale.say(id)) } dd { (said) } } };
    let (asks, terms) = (labels(locale, &strings(&file["asks"])), strings(&file["terms"]));
    let kept = msg!(
        "offers-kept-for",
        purpose = purpose_name(locale, file["purpose"].as_str().unwrap_or_default()),
        span = form::span(locale, file["keeps"].as_str().unwrap_or_default())
    );
    let stated = allod_formats::offer::facts::of(category_of(offer)).iter();
    let criteria = file["requires"].as_array().map(Vec::as_slice).unwrap_or_default();
    html! {
        dl.record {
            (line("offers-column-price", html! { (selling::price(lang, file)) }))
            (line("offers-form-areas", html! { (strings(&file["areas"]).join(", ")) }))
            (line("offers-form-valid", html! { (locale.day(&offer.until)) }))
            @for fact in stated.filter(|fact| !file["facts"][&fact.name].is_null()) {
                div { dt { (fact.label(lang)) } dd { (bdi(&things::read(locale, &file["facts"][&fact.name]))) } }
            }
            (line("offers-who-may", html! {
                @if offer.followers.is_none() { p { (locale.say("offers-only-wisher")) } }
                @else if criteria.is_empty() { (locale.say("offers-no-criteria")) }
                @for one in criteria { p { (criterion(locale, one)) } }
            }))
            (line("offers-you-get", html! {
                @if asks.is_empty() { (locale.say("offers-asks-nothing")) }
                @else { p { (asks.join(", ")) } p.soft { (locale.say(kept)) } }
            }))
            (line("column-agreement", html! {
                @if offer.takes_terms { (locale.say("offers-terms-theirs")) }
                @else if terms.is_empty() { (locale.link("/shop/terms", "offers-terms-none")) }
                @else { (terms.join(", ")) }
            }))
        }
    }
}

fn criterion(locale: &Locale, one: &Value) -> Markup {
    let Some(answer) = one["answer"].as_str().and_then(ComputedAnswer::parse) else { return Markup::default() };
    let bounds = ["min", "max", "is"].into_iter().filter(|bound| !one[bound].is_null()).map(|bound| {
        let value = if bound == "is" { things::read(locale, &one[bound]) } else { things::money(locale, &one[bound]) };
        locale.say(msg!(format!("offers-bound-{bound}"), value))
    });
    let (label, bounds) = (answers::label(locale.lang(), answer), locale.list(&Vec::from_iter(bounds)));
    let unit = format!("offers-unit-{}", answers::key(answer));
    html! {
        (locale.say(msg!("offers-criterion", label, bounds)))
        @if locale.has(&unit) { " " span.hint { (locale.say(&unit)) } }
    }
}

/// A new form, which begins with the currency and the areas of the newest standing offer.
fn fresh(locale: &Locale, selling: &SellingJson, name: &str) -> FormData {
    let last = selling.standing.last().map_or(&Value::Null, |offer| &offer.file);
    form::empty(locale, name, last["price"]["currency"].as_str().unwrap_or("EUR"), &strings(&last["areas"]).join(", "))
}

/// Asks for the category first, since each has a form of its own.
async fn new(context: PageContext, asked: FormData) -> PageResult {
    let (selling, locale) = (selling(&context).await?, &context.locale);
    if let Some(category) = Category::parse(asked.one("category")) {
        return Ok(writing(&context, None, category, &fresh(locale, &selling, ""), None));
    }
    let content = html! {
        (back(OFFERS, locale.say("offers-place-standing")))
        form.part action="/shop/offers/new" {
            fieldset {
                legend { h1 { (locale.say("offers-which-category")) } }
                @for word in Category::ALL.map(Category::as_str) {
                    (Choice::new("radio", "category", word, word).required(true)
                        .label(html! { (selling::category(locale.lang(), word)) }))
                }
            }
            (locale.submit("offers-go-on"))
        }
    };
    Ok(context.question(Tab::Offers, &locale.text("offers-write"), &content))
}

/// The form of a standing offer. `former` is the one that it changes.
fn writing(
    context: &PageContext,
    former: Option<&OwnOfferJson>,
    category: Category,
    sent: &FormData,
    wrong: Option<&Wrong>,
) -> Response {
    let locale = &context.locale;
    let form = Form { locale, category, sent, rest: &rest_of(locale, former), wrong, is_quote: false };
    let (title, action) = match former {
        Some(former) => ("offers-change", format!("{}/change", path(&former.offer))),
        None => ("offers-write", "/shop/offers/new".to_owned()),
    };
    let content = html! {
        (back(OFFERS, locale.say("offers-place-standing")))
        div.top { p.soft { (selling::category(locale.lang(), category.as_str())) } h1 { (locale.say(title)) } }
        (form.alert())
        form.stack method="post" action=(context.to(&action)) data-still {
            input type="hidden" name="category" value=(category.as_str());
            (form.controls())
            div.part {
                p { (locale.say(if former.is_some() { "offers-change-how" } else { "offers-publish-how" })) }
                (locale.submit("offers-publish"))
            }
        }
    };
    let status = if wrong.is_some() { StatusCode::BAD_REQUEST } else { StatusCode::OK };
    (status, context.question(Tab::Offers, &locale.text(title), &content)).into_response()
}

fn rest_of(locale: &Locale, former: Option<&OwnOfferJson>) -> Rest {
    former.map(|former| draft::filled(locale, category_of(former), &former.file).1).unwrap_or_default()
}

async fn add(context: PageContext, sent: FormData) -> PageResult {
    let Some(category) = Category::parse(sent.one("category")) else { return Ok(nothing_there(context).await) };
    publish(&context, None, category, &sent).await
}

async fn edit(context: PageContext, id: String) -> PageResult {
    let former = fetch(&context, &id).await?;
    let (sent, _) = draft::filled(&context.locale, category_of(&former), &former.file);
    Ok(writing(&context, Some(&former), category_of(&former), &sent, None))
}

async fn change(context: PageContext, id: String, sent: FormData) -> PageResult {
    let former = fetch(&context, &id).await?;
    publish(&context, Some(&former), category_of(&former), &sent).await
}

async fn publish(
    context: &PageContext,
    former: Option<&OwnOfferJson>,
    category: Category,
    sent: &FormData,
) -> PageResult {
    let (locale, name) = (&context.locale, sent.one("name"));
    let again = |wrong: Wrong| Ok(writing(context, former, category, sent, Some(&wrong)));
    // The same name would replace another offer, which nobody expects of this form.
    let is_renamed = former.is_none_or(|former| former.name != name);
    if is_renamed && selling(context).await?.standing.iter().any(|other| other.name == name) {
        return again(Wrong::at(locale, "name", "offers-wrong-taken"));
    }
    let file = match draft::file(locale, category, sent, &rest_of(locale, former)) {
        Err(BadHours) => return again(Wrong::of(locale, "hours", "")),
        Ok(file) if file["areas"].is_null() => return again(Wrong::of(locale, "areas", "")),
        Ok(file) => file,
    };
    let offer = match context.try_call(PublishOffer::new(file)).await {
        Ok(offer) => offer,
        Err(error) => return again(Wrong::refused(context, &error)?),
    };
    if let Some(former) = former.filter(|former| is_renamed && former.followers.is_some()) {
        context.call(WithdrawOffer::new(&former.offer)).await?;
    }
    Ok(context.done(&path(&offer.offer), locale.say("offers-saved")))
}

async fn ask_to_withdraw(context: PageContext, id: String) -> PageResult {
    let (offer, locale) = (fetch(&context, &id).await?, &context.locale);
    let here = path(&offer.offer);
    let is_strangers = offer.intent.is_some() && offer.peer.is_none();
    let content = html! {
        (back(&here, bdi(&offer.name)))
        div.top {
            h1 { (locale.say(msg!("offers-withdraw-title", name = &offer.name))) }
            p.lead { (locale.say(if is_strangers { "offers-withdraw-quote-how" } else { "offers-withdraw-how" })) }
        }
        (context.confirm(&format!("{here}/withdraw"), &[], locale.say("offers-withdraw"), &here, "offers-keep"))
    };
    Ok(context.question(Tab::Offers, &locale.text("offers-withdraw"), &content))
}

async fn withdraw(context: PageContext, id: String) -> PageResult {
    context.call(WithdrawOffer::new(&id)).await?;
    Ok(context.done(&path(&id), context.locale.say("offers-withdrawn-said")))
}
