//! The question before a choice, with all that the company would learn.

use allod_protocol::model::market::ComputedAnswer;
use maud::{Markup, html};
use serde_json::{Value, json};

use super::{
    card::{criterion, origin, price},
    parts::{self, path, seller},
};
use crate::{
    client::Url,
    features::{
        terms::page::numbered,
        wishes::json::{ChoiceJson, ChoicePreviewJson},
    },
    page::{
        Choice, Field, Locale, PageContext, Sent, Shown, Tab, back, bdi, go, lent_row, marked, mention_own, texts,
        things::{of_fields, purpose, selector_label},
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

pub async fn question(context: PageContext, id: String, wanted: Sent) -> Shown {
    let home = path(&id);
    let preview = context.try_post_for(&route(&wanted, "preview"), request(&id, &wanted)).await;
    let preview: ChoicePreviewJson = preview.map_err(|error| context.refused(home.as_str(), &error))?;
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
        (learned(locale, &preview))
        @if !preview.missing.is_empty() { (missing(&context, &preview, &here(&id, &wanted))) }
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
            @if !offer.asks.is_empty() { p { (locale.about("page-ask-may-remember", from)) } }
            p { (locale.word("wishes-page-choice-closes")) }
        }
        form.part method="post" action=(context.to(path(&id).word("choose").as_str())) {
            @for name in ["offer", "terms"] { input type="hidden" name=(name) value=(wanted.one(name)); }
            input type="hidden" name="digest" value=(preview.digest);
            @if !preview.delicate.is_empty() && preview.missing.is_empty() {
                @let things = [("things", mention_own(locale, &texts(&preview.delicate)).into())];
                (Choice::new("checkbox", "only", "only", &offer.asks.join(" "))
                    .required(true)
                    .titled(locale.say("wishes-page-delicate", things), locale.word("page-ask-delicate")))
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

fn learned(locale: &Locale, preview: &ChoicePreviewJson) -> Markup {
    let (offer, from) = (&preview.offer, seller(&preview.offer));
    html! {
        section.part {
            @if offer.asks.is_empty() {
                p { (locale.say("wishes-lends-nothing", [("from", from.into())])) }
            } @else {
                @let parts = [("peer", from.into()), ("day", locale.day(&preview.until).into())];
                h2 { (locale.say("wishes-page-goes", parts)) }
                p { (locale.say("page-ask-purpose", [("purpose", purpose(locale, &offer.purpose).into())])) }
            }
            @if !preview.values.is_empty() {
                dl.record {
                    @for thing in of_fields(locale, &preview.values) { (lent_row(&thing.label, &thing.value)) }
                }
            }
            @if let Some(name) = &preview.introduced_as {
                p { (locale.say("wishes-introduced", [("from", from.into()), ("name", marked(bdi(name)).into())])) }
            }
            @if !offer.requires.is_empty() {
                p { (locale.say("wishes-learns-met", [("from", from.into())])) }
                ul.tight { @for one in &offer.requires { li { (marked(criterion(locale, offer, one))) } } }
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
            h2 { (locale.say("wishes-page-missing", things(&all))) }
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
    body["only"] = json!(sent.some("only").map(|paths| Vec::from_iter(paths.split(' '))));
    let chosen = context.try_post_for::<ChoiceJson>(&route(&sent, "accept"), body).await;
    chosen.map_err(|error| context.refused(path(&id).as_str(), &error))?;
    Ok(go(path(&id).as_str()))
}
