//! The question before a choice, with all that the company would learn.

use allod_api::{
    ChoicePreviewJson, ChoiceRequest, ChooseOffer, PreviewChoice, Text, Url, to_texts,
};
use allod_client::ClientError;
use allod_messages::{
    answers, buying,
    fields::{FieldGroup, groups_of_fields, purpose, selector_label},
    terms,
};
use allod_protocol::model::market::ComputedAnswer;
use maud::{Markup, html};

use super::{
    offer_card::{criterion, origin, price},
    parts::{self, path, seller},
};
use crate::{
    computer::answers::not_computed,
    framework::{
        Field, FormData, PageContext, PageError, PageResult, Tab, as_strs, bdi, lent_row,
        list_own_details, marked, parts::*, redirect,
    },
    rights::new_request::hidden,
    terms::numbered,
};

fn request(id: &str, sent: &FormData) -> ChoiceRequest {
    ChoiceRequest {
        wish: Some(id.to_owned()),
        terms: sent.non_empty("terms").map(str::to_owned),
        only: None,
        digest: None,
    }
}

/// Leads back to the wish with the reason, in which things and terms have their names in place of
/// their codes.
fn refused(context: &PageContext, id: &str, mut error: ClientError) -> PageError {
    if let ClientError::Rejected(error) = &mut error {
        let is_about_terms = error.id == "trade-offer-against-terms";
        for (fact, value) in &mut error.facts {
            let name = match (fact.as_str(), value.as_str()) {
                ("answer", Some(path)) => {
                    ComputedAnswer::parse(path).map(|answer| answers::label(lang(), answer))
                }
                ("path", Some(path)) => Some(selector_label(&locale(), path)),
                ("name", Some(code)) if is_about_terms => Some(terms::title(code, lang())),
                _ => None,
            };
            if let Some(name) = name {
                *value = say_text(msg!("wishes-quoted", text = name)).into();
            }
        }
    }
    context.redirect_with_refusal(path(id), &error)
}

pub async fn question(context: PageContext, id: String, wanted: FormData) -> PageResult {
    let preview = context
        .try_call(PreviewChoice::new(
            wanted.value("offer"),
            request(&id, &wanted),
        ))
        .await;
    let preview = preview.map_err(|error| refused(&context, &id, error))?;
    let offer = &preview.offer;
    let from = seller(&preview.offer);
    let here = path(&id)
        .literal_segment("choose")
        .with_param("offer", wanted.value("offer"))
        .with_optional_param("terms", wanted.non_empty("terms"));
    let title = msg!("wishes-page-choose-title", peer = from);

    context.question_screen(Tab::Buy, &title).show(html! {
        (back_link(path(&id), "wishes-page-back"))
        // What the user agrees to must not change while they read it.
        div.top data-still {
            h1 { (title) }
            @if offer.name != offer.from { p.lead { (quoted(&offer.name)) } }
            div.tight { (price(offer, false, None)) }
            div.soft { (origin(offer)) }
        }
        @if !preview.values.is_empty() { (lent(&preview)) }
        @if !preview.missing.is_empty() { (missing(&context, &preview, &here)) }
        (learned(&preview))
        @if !preview.clauses.is_empty() {
            section.part {
                @if wanted.has("terms") {
                    (subheading("wishes-page-their-terms"))
                    (bold_line(say_about("wishes-page-their-terms-how", from)))
                } @else {
                    (subheading("wishes-page-row-terms"))
                }
                (numbered(&preview.clauses))
            }
        }
        section.note {
            (subheading("page-ask-cannot-undo"))
            @if let Some(site) = &preview.site { p { (msg!("wishes-asks-site", site)) } }
            @if !preview.markets.is_empty() {
                p { (msg!("wishes-asks-markets", markets = parts::markets(&preview.markets))) }
            }
            @for one in &preview.watched {
                @let peer = marked(bdi(one.peer.as_text()));
                (bold_line(msg!("wishes-watched", market = &one.market, peer)))
            }
            @if !offer.asks.is_empty() && !offer.is_typed() { p { (say_about("wishes-page-may-remember", from)) } }
            (paragraph("wishes-page-choice-closes"))
        }
        form.part #choose method="post" action=(context.form_action(path(&id).literal_segment("choose"))) {
            (hidden(&wanted, &["offer", "terms"]))
            (hidden_field("digest", &preview.digest))
            @if !preview.delicate.is_empty() {
                @for path in offer.asks.iter().filter(|path| !preview.delicate.contains(path)) {
                    (hidden_field("only", path))
                }
            }
            @if !offer.is_typed() { (paragraph("wishes-waits")) }
            (paragraph("wishes-page-outside"))
            div.actions {
                @if preview.missing.is_empty() { button { span { (say_about("wishes-page-choose-yes", from)) } } }
                (secondary_button_to(path(&id), "wishes-page-back"))
            }
        }
    })
}

fn what_for(preview: &ChoicePreviewJson) -> Markup {
    paragraph(msg!(
        "page-ask-purpose",
        purpose = purpose(&locale(), &preview.offer.purpose)
    ))
}

/// The values that would be lent.
fn lent(preview: &ChoicePreviewJson) -> Markup {
    let from = seller(&preview.offer);
    let (delicate, usual): (Vec<_>, Vec<_>) = groups_of_fields(&locale(), &preview.values)
        .into_iter()
        .partition(FieldGroup::is_sensitive);
    html! {
        section.part {
            h2 { (msg!("wishes-page-goes", peer = from, day = preview.until)) }
            (what_for(preview))
            @if !usual.is_empty() { dl.record { @for thing in &usual { (lent_row(&thing.label, &thing.value)) } } }
            @if !delicate.is_empty() {
                div.asked { @for (place, thing) in delicate.iter().enumerate() { (to_tick(place, thing)) } }
            }
            p {
                @for id in buying::later_changes_ids(&preview.values) { (msg!(id, from)) " " }
                (say_about("wishes-page-take-back", from))
            }
        }
    }
}

/// A delicate value, which is marked only once the user ticks it. Its box belongs to the form at
/// the end of the screen.
fn to_tick(place: usize, thing: &FieldGroup) -> Markup {
    let id = format!("only{place}");
    let paths = &thing.selectors;
    let is_income = *paths == [ComputedAnswer::IncomeMonthly.as_str()];
    let why = if is_income {
        "wishes-page-delicate-income"
    } else {
        "wishes-page-delicate"
    };
    html! {
        div.item {
            input type="checkbox" id=(id) form="choose" name="only" value=(paths.join(" ")) required;
            label for=(id) {
                span.what { (bdi(&thing.label)) } " " span.value { (marked(&thing.value)) } " "
                span { (msg!(why, things = list_own_details(paths))) }
            }
        }
    }
}

/// What the company learns beside what is lent.
fn learned(preview: &ChoicePreviewJson) -> Markup {
    let offer = &preview.offer;
    let from = seller(&preview.offer);
    if offer.is_typed() {
        return paragraph(msg!("wishes-typed-untold", from));
    }
    if !offer.asks.is_empty() && preview.introduced_as.is_none() && offer.requires.is_empty() {
        return Markup::default();
    }

    html! {
        section.part {
            @if offer.asks.is_empty() { p { (msg!("wishes-lends-nothing", from)) } }
            @if let Some(name) = &preview.introduced_as {
                p { (msg!("wishes-introduced", from, name = marked(bdi(name)))) }
            }
            @if !offer.requires.is_empty() {
                p { (msg!("wishes-learns-met", from)) }
                ul.tight { @for one in &offer.requires { li { (marked(criterion(offer, one))) } } }
            }
            @for (place, one) in preview.reveals.iter().enumerate() {
                @let criterion = criterion(offer, one);
                div.choice {
                    input type="checkbox" id={ "reveals" (place) } form="choose" required;
                    label for={ "reveals" (place) } { (msg!("wishes-page-reveals", from, criterion)) }
                }
            }
        }
    }
}

/// The form for what is asked for and has no value yet. Saving it lends nothing.
fn missing(context: &PageContext, preview: &ChoicePreviewJson, here: &Url) -> Markup {
    let all = as_strs(&preview.missing);
    let (computed, typed): (Vec<&str>, Vec<&str>) = all
        .iter()
        .partition(|path| ComputedAnswer::parse(path).is_some());
    html! {
        section.part {
            @if preview.values.is_empty() {
                h2 { (msg!("wishes-page-asks", peer = seller(&preview.offer), things = list_own_details(&all))) }
                (what_for(preview))
            } @else {
                h2 { (msg!("wishes-page-missing", things = list_own_details(&all))) }
            }
            (not_computed(&computed))
            @if !typed.is_empty() {
                (context.part_form(Url::new("/set/again").with_param("then", here.as_str()), html! {
                    (paragraph("wishes-page-missing-how"))
                    @for path in typed { (Field::text(path, bdi(&selector_label(&locale(), path)), "")) }
                    (submit("page-save"))
                }))
            }
        }
    }
}

pub async fn choose(context: PageContext, id: String, sent: FormData) -> PageResult {
    let only = to_texts(
        sent.values("only")
            .into_iter()
            .flat_map(str::split_whitespace),
    );
    let only = (!only.is_empty()).then_some(only);
    let body = ChoiceRequest {
        only,
        digest: Some(sent.value("digest").into()),
        ..request(&id, &sent)
    };
    let chosen = context
        .try_call(ChooseOffer::new(sent.value("offer"), body))
        .await;
    chosen.map_err(|error| refused(&context, &id, error))?;
    Ok(redirect(path(&id)))
}
