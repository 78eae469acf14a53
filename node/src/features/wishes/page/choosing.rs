//! The question before a choice, with all that the company would learn.

use allod_protocol::model::market::ComputedAnswer;
use maud::{Markup, html};
use serde_json::{Value, json};

use super::{
    card::{criterion, origin, price},
    parts::{self, path, seller},
};
use crate::{
    client::{ClientError, Url},
    features::{
        terms::{self, page::numbered},
        wishes::{
            json::{ChoiceJson, ChoicePreviewJson},
            wording,
        },
    },
    messages::answers,
    page::{
        Field, Locale, PageContext, Sent, Shown, Tab, Trouble, back, bdi, go, lent_row, marked, mention_own, texts,
        things::{Thing, of_fields, purpose, selector_label},
    },
};

fn route(sent: &Sent, step: &'static str) -> Url {
    Url::new("/v1/compared").part(sent.one("offer")).word(step)
}

fn request(id: &str, sent: &Sent) -> Value {
    json!({ "wish": id, "terms": sent.some("terms") })
}

fn here(id: &str, sent: &Sent) -> Url {
    path(id).word("choose").with("offer", sent.one("offer")).with_some("terms", sent.some("terms"))
}

/// Leads back to the wish with the reason, in which things and terms have their names in place of their codes.
fn refused(context: &PageContext, id: &str, mut error: ClientError) -> Trouble {
    let (locale, lang) = (&context.locale, context.locale.lang());
    if let ClientError::Answered(error) = &mut error {
        let is_about_terms = error.id == "trade-offer-against-terms";
        for (fact, value) in &mut error.facts {
            let name = match (fact.as_str(), value.as_str()) {
                ("answer", Some(path)) => ComputedAnswer::parse(path).map(|answer| answers::label(lang, answer)),
                ("path", Some(path)) => Some(selector_label(locale, path)),
                ("name", Some(code)) if is_about_terms => Some(terms::json::title(code, lang)),
                _ => None,
            };
            if let Some(name) = name {
                *value = locale.text("wishes-quoted", [("text", name.into())]).into();
            }
        }
    }
    context.refused(path(id).as_str(), &error)
}

pub async fn question(context: PageContext, id: String, wanted: Sent) -> Shown {
    let home = path(&id);
    let preview = context.try_post_for(&route(&wanted, "preview"), request(&id, &wanted)).await;
    let preview: ChoicePreviewJson = preview.map_err(|error| refused(&context, &id, error))?;
    let (locale, offer, from) = (&context.locale, &preview.offer, seller(&preview.offer));
    let content = html! {
        (back(home.as_str(), locale.word("wishes-page-back")))
        // What she agrees to must not change under her eyes.
        div.top data-still {
            h1 { (locale.about("wishes-page-choose-title", from)) }
            @if offer.name != offer.from { p.lead { q { (bdi(&offer.name)) } } }
            div.tight { (price(locale, offer, false)) }
            div.soft { (origin(locale, offer)) }
        }
        @if !preview.values.is_empty() { (lent(locale, &preview)) }
        @if !preview.missing.is_empty() { (missing(&context, &preview, &here(&id, &wanted))) }
        (learned(locale, &preview))
        @if !preview.clauses.is_empty() {
            section.part {
                @if wanted.some("terms").is_some() {
                    h2 { (locale.word("wishes-page-their-terms")) }
                    p { b { (locale.about("wishes-page-their-terms-how", from)) } }
                } @else {
                    h2 { (locale.word("wishes-page-row-terms")) }
                }
                (numbered(locale, &preview.clauses))
            }
        }
        section.note {
            h2 { (locale.word("page-ask-cannot-undo")) }
            @if let Some(site) = &preview.site { p { (locale.say("wishes-asks-site", [("site", site.into())])) } }
            @if !preview.markets.is_empty() {
                @let markets = parts::markets(locale, &preview.markets);
                p { (locale.say("wishes-asks-markets", [("markets", markets.into())])) }
            }
            @for one in &preview.watched {
                @let peer = marked(bdi(one.peer.as_deref().unwrap_or_default())).into();
                p { b { (locale.say("wishes-watched", [("market", one.market.as_str().into()), ("peer", peer)])) } }
            }
            @if !offer.asks.is_empty() { p { (locale.about("wishes-page-may-remember", from)) } }
            p { (locale.word("wishes-page-choice-closes")) }
        }
        form.part #choose method="post" action=(context.to(path(&id).word("choose").as_str())) {
            @for name in ["offer", "terms"] { input type="hidden" name=(name) value=(wanted.one(name)); }
            input type="hidden" name="digest" value=(preview.digest);
            @if !preview.delicate.is_empty() {
                @for path in offer.asks.iter().filter(|path| !preview.delicate.contains(path)) {
                    input type="hidden" name="only" value=(path);
                }
            }
            p { (locale.word("wishes-waits")) }
            p { (locale.word("wishes-page-outside")) }
            div.actions {
                @if preview.missing.is_empty() { button { span { (locale.about("wishes-page-choose-yes", from)) } } }
                a.button.second href=(home.as_str()) { (locale.word("wishes-page-back")) }
            }
        }
    };
    Ok(context.question(Tab::Buy, &locale.text("wishes-page-choose-title", [("peer", from.into())]), &content))
}

fn what_for(locale: &Locale, preview: &ChoicePreviewJson) -> Markup {
    html! { p { (locale.say("page-ask-purpose", [("purpose", purpose(locale, &preview.offer.purpose).into())])) } }
}

/// The values that would be lent.
fn lent(locale: &Locale, preview: &ChoicePreviewJson) -> Markup {
    let from = seller(&preview.offer);
    let (delicate, usual): (Vec<_>, Vec<_>) =
        of_fields(locale, &preview.values).into_iter().partition(Thing::is_delicate);
    html! {
        section.part {
            h2 { (locale.say("wishes-page-goes", [("peer", from.into()), ("day", locale.day(&preview.until).into())])) }
            (what_for(locale, preview))
            @if !usual.is_empty() { dl.record { @for thing in &usual { (lent_row(&thing.label, &thing.value)) } } }
            @if !delicate.is_empty() {
                div.asked { @for (place, thing) in delicate.iter().enumerate() { (to_tick(locale, place, thing)) } }
            }
            p {
                @for id in wording::later_changes(&preview.values) { (locale.say(id, [("from", from.into())])) " " }
                (locale.about("wishes-page-take-back", from))
            }
        }
    }
}

/// A delicate value, which is marked only once she ticks it. Its box belongs to the form at the end of the screen.
fn to_tick(locale: &Locale, place: usize, thing: &Thing) -> Markup {
    let paths = texts(&thing.selectors);
    let is_income = paths == [ComputedAnswer::IncomeMonthly.as_str()];
    let why = if is_income { "wishes-page-delicate-income" } else { "wishes-page-delicate" };
    html! {
        div.item {
            input type="checkbox" id={ "only" (place) } form="choose" name="only" value=(paths.join(" ")) required;
            label for={ "only" (place) } {
                span.what { (bdi(&thing.label)) } " " span.value { (marked(&thing.value)) } " "
                span { (locale.say(why, [("things", mention_own(locale, &paths).into())])) }
            }
        }
    }
}

/// What the company learns beside what is lent.
fn learned(locale: &Locale, preview: &ChoicePreviewJson) -> Markup {
    let (offer, from) = (&preview.offer, seller(&preview.offer));
    if !offer.asks.is_empty() && preview.introduced_as.is_none() && offer.requires.is_empty() {
        return Markup::default();
    }
    html! {
        section.part {
            @if offer.asks.is_empty() { p { (locale.say("wishes-lends-nothing", [("from", from.into())])) } }
            @if let Some(name) = &preview.introduced_as {
                p { (locale.say("wishes-introduced", [("from", from.into()), ("name", marked(bdi(name)).into())])) }
            }
            @if !offer.requires.is_empty() {
                p { (locale.say("wishes-learns-met", [("from", from.into())])) }
                ul.tight { @for one in &offer.requires { li { (marked(criterion(locale, offer, one))) } } }
            }
            @for (place, one) in preview.reveals.iter().enumerate() {
                @let parts = [("from", from.into()), ("criterion", criterion(locale, offer, one).into())];
                div.choice {
                    input type="checkbox" id={ "reveals" (place) } form="choose" required;
                    label for={ "reveals" (place) } { (locale.say("wishes-page-reveals", parts)) }
                }
            }
        }
    }
}

/// The form for what is asked for and has no value yet. Saving it lends nothing.
fn missing(context: &PageContext, preview: &ChoicePreviewJson, here: &Url) -> Markup {
    let (locale, all) = (&context.locale, texts(&preview.missing));
    let (computed, typed): (Vec<&str>, Vec<&str>) = all.iter().partition(|path| ComputedAnswer::parse(path).is_some());
    let things = |paths| [("things", mention_own(locale, paths).into())];
    html! {
        section.part {
            @if preview.values.is_empty() {
                @let parts = [("peer", seller(&preview.offer).into()), ("things", mention_own(locale, &all).into())];
                h2 { (locale.say("wishes-page-asks", parts)) }
                (what_for(locale, preview))
            } @else {
                h2 { (locale.say("wishes-page-missing", things(&all))) }
            }
            @if !computed.is_empty() {
                p {
                    (locale.say("answers-ask-missing", things(&computed))) " "
                    a href="/answers" { (locale.word("answers-ask-see")) }
                }
            }
            @if !typed.is_empty() {
                @let action = Url::new("/set/again").with("then", here.as_str());
                form.part method="post" action=(context.to(action.as_str())) {
                    p { (locale.word("wishes-page-missing-how")) }
                    @for path in typed { (Field::text(path, bdi(&selector_label(locale, path)), "")) }
                    div.actions { button { (locale.word("page-save")) } }
                }
            }
        }
    }
}

pub async fn choose(context: PageContext, id: String, sent: Sent) -> Shown {
    let mut body = request(&id, &sent);
    body["digest"] = sent.one("digest").into();
    let only = Vec::from_iter(sent.all("only").into_iter().flat_map(str::split_whitespace));
    body["only"] = json!(Some(only).filter(|only| !only.is_empty()));
    let chosen = context.try_post_for::<ChoiceJson>(&route(&sent, "accept"), body).await;
    chosen.map_err(|error| refused(&context, &id, error))?;
    Ok(go(path(&id).as_str()))
}
