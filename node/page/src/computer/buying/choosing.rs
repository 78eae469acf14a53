//! The question before a choice, with all that the company would learn.

use allod_api::{ChoicePreviewJson, ChoiceRequest, ChooseOffer, PreviewChoice, Url};
use allod_client::ClientError;
use allod_messages::{
    answers, buying, terms,
    things::{Thing, of_fields, purpose, selector_label},
};
use allod_protocol::model::market::ComputedAnswer;
use maud::{Markup, html};

use super::{
    card::{criterion, origin, price},
    parts::{self, path, seller},
};
use crate::{
    framework::{
        Field, FormData, Locale, PageContext, PageError, PageResult, Tab, back, bdi, go, lent_row, marked, mention_own,
        texts,
    },
    terms::numbered,
};

fn request(id: &str, sent: &FormData) -> ChoiceRequest {
    ChoiceRequest { wish: Some(id.to_owned()), terms: sent.some("terms").map(str::to_owned), only: None, digest: None }
}

fn here(id: &str, sent: &FormData) -> Url {
    path(id).word("choose").with("offer", sent.one("offer")).with_some("terms", sent.some("terms"))
}

/// Leads back to the wish with the reason, in which things and terms have their names in place of their codes.
fn refused(context: &PageContext, id: &str, mut error: ClientError) -> PageError {
    let (locale, lang) = (&context.locale, context.locale.lang());
    if let ClientError::Answered(error) = &mut error {
        let is_about_terms = error.id == "trade-offer-against-terms";
        for (fact, value) in &mut error.facts {
            let name = match (fact.as_str(), value.as_str()) {
                ("answer", Some(path)) => ComputedAnswer::parse(path).map(|answer| answers::label(lang, answer)),
                ("path", Some(path)) => Some(selector_label(locale, path)),
                ("name", Some(code)) if is_about_terms => Some(terms::title(code, lang)),
                _ => None,
            };
            if let Some(name) = name {
                *value = locale.text(msg!("wishes-quoted", text = name)).into();
            }
        }
    }
    context.refused(path(id).as_str(), &error)
}

pub async fn question(context: PageContext, id: String, wanted: FormData) -> PageResult {
    let home = path(&id);
    let preview = context.try_call(PreviewChoice::new(wanted.one("offer"), request(&id, &wanted))).await;
    let preview = preview.map_err(|error| refused(&context, &id, error))?;
    let (locale, offer, from) = (&context.locale, &preview.offer, seller(&preview.offer));
    let content = html! {
        (back(home.as_str(), locale.say("wishes-page-back")))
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
                    h2 { (locale.say("wishes-page-their-terms")) }
                    p { b { (locale.about("wishes-page-their-terms-how", from)) } }
                } @else {
                    h2 { (locale.say("wishes-page-row-terms")) }
                }
                (numbered(locale, &preview.clauses))
            }
        }
        section.note {
            h2 { (locale.say("page-ask-cannot-undo")) }
            @if let Some(site) = &preview.site { p { (locale.say(msg!("wishes-asks-site", site))) } }
            @if !preview.markets.is_empty() {
                @let markets = parts::markets(locale, &preview.markets);
                p { (locale.say(msg!("wishes-asks-markets", markets))) }
            }
            @for one in &preview.watched {
                @let peer = marked(bdi(one.peer.as_deref().unwrap_or_default()));
                p { b { (locale.say(msg!("wishes-watched", market = &one.market, peer))) } }
            }
            @if !offer.asks.is_empty() { p { (locale.about("wishes-page-may-remember", from)) } }
            p { (locale.say("wishes-page-choice-closes")) }
        }
        form.part #choose method="post" action=(context.to(path(&id).word("choose").as_str())) {
            @for name in ["offer", "terms"] { input type="hidden" name=(name) value=(wanted.one(name)); }
            input type="hidden" name="digest" value=(preview.digest);
            @if !preview.delicate.is_empty() {
                @for path in offer.asks.iter().filter(|path| !preview.delicate.contains(path)) {
                    input type="hidden" name="only" value=(path);
                }
            }
            p { (locale.say("wishes-waits")) }
            p { (locale.say("wishes-page-outside")) }
            div.actions {
                @if preview.missing.is_empty() { button { span { (locale.about("wishes-page-choose-yes", from)) } } }
                a.button.second href=(home.as_str()) { (locale.say("wishes-page-back")) }
            }
        }
    };
    Ok(context.question(Tab::Buy, &locale.text(msg!("wishes-page-choose-title", peer = from)), &content))
}

fn what_for(locale: &Locale, preview: &ChoicePreviewJson) -> Markup {
    html! { p { (locale.say(msg!("page-ask-purpose", purpose = purpose(locale, &preview.offer.purpose)))) } }
}

/// The values that would be lent.
fn lent(locale: &Locale, preview: &ChoicePreviewJson) -> Markup {
    let from = seller(&preview.offer);
    let (delicate, usual): (Vec<_>, Vec<_>) =
        of_fields(locale, &preview.values).into_iter().partition(Thing::is_delicate);
    html! {
        section.part {
            h2 { (locale.say(msg!("wishes-page-goes", peer = from, day = preview.until))) }
            (what_for(locale, preview))
            @if !usual.is_empty() { dl.record { @for thing in &usual { (lent_row(&thing.label, &thing.value)) } } }
            @if !delicate.is_empty() {
                div.asked { @for (place, thing) in delicate.iter().enumerate() { (to_tick(locale, place, thing)) } }
            }
            p {
                @for id in buying::later_changes(&preview.values) { (locale.say(msg!(id, from))) " " }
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
                span { (locale.say(msg!(why, things = mention_own(locale, &paths)))) }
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
            @if offer.asks.is_empty() { p { (locale.say(msg!("wishes-lends-nothing", from))) } }
            @if let Some(name) = &preview.introduced_as {
                p { (locale.say(msg!("wishes-introduced", from, name = marked(bdi(name))))) }
            }
            @if !offer.requires.is_empty() {
                p { (locale.say(msg!("wishes-learns-met", from))) }
                ul.tight { @for one in &offer.requires { li { (marked(criterion(locale, offer, one))) } } }
            }
            @for (place, one) in preview.reveals.iter().enumerate() {
                @let criterion = criterion(locale, offer, one);
                div.choice {
                    input type="checkbox" id={ "reveals" (place) } form="choose" required;
                    label for={ "reveals" (place) } { (locale.say(msg!("wishes-page-reveals", from, criterion))) }
                }
            }
        }
    }
}

/// The form for what is asked for and has no value yet. Saving it lends nothing.
fn missing(context: &PageContext, preview: &ChoicePreviewJson, here: &Url) -> Markup {
    let (locale, all) = (&context.locale, texts(&preview.missing));
    let (computed, typed): (Vec<&str>, Vec<&str>) = all.iter().partition(|path| ComputedAnswer::parse(path).is_some());
    html! {
        section.part {
            @if preview.values.is_empty() {
                @let things = mention_own(locale, &all);
                h2 { (locale.say(msg!("wishes-page-asks", peer = seller(&preview.offer), things))) }
                (what_for(locale, preview))
            } @else {
                h2 { (locale.say(msg!("wishes-page-missing", things = mention_own(locale, &all)))) }
            }
            @if !computed.is_empty() {
                p {
                    (locale.say(msg!("answers-ask-missing", things = mention_own(locale, &computed)))) " "
                    (locale.link("/answers", "answers-ask-see"))
                }
            }
            @if !typed.is_empty() {
                @let action = Url::new("/set/again").with("then", here.as_str());
                form.part method="post" action=(context.to(action.as_str())) {
                    p { (locale.say("wishes-page-missing-how")) }
                    @for path in typed { (Field::text(path, bdi(&selector_label(locale, path)), "")) }
                    (locale.submit("page-save"))
                }
            }
        }
    }
}

pub async fn choose(context: PageContext, id: String, sent: FormData) -> PageResult {
    let mut body = request(&id, &sent);
    body.digest = Some(sent.one("digest").to_owned());
    let only = Vec::from_iter(sent.all("only").into_iter().flat_map(str::split_whitespace).map(str::to_owned));
    body.only = Some(only).filter(|only| !only.is_empty());
    let chosen = context.try_call(ChooseOffer::new(sent.one("offer"), body)).await;
    chosen.map_err(|error| refused(&context, &id, error))?;
    Ok(go(path(&id).as_str()))
}
