//! A company's screens of the open wishes, and of answering one.

use std::time::Duration;

use allod_api::{IntentJson, ListIntents, MakeQuote, OwnOfferJson, QuoteRequest, ShowIntent, Url};
use allod_client::ClientError;
use allod_messages::{customers::name, selling as wording};
use allod_protocol::model::market::Category;
use axum::response::Response;
use maud::{Markup, Render, html};
use serde_json::Value;
use strum::IntoEnumIterator;

use super::{
    WISHES, category_of,
    draft::{self, Rest},
    fetch,
    form::{self, Form},
    markets, more, path, places, selling,
};
use crate::{
    computer::{customers::link, offer_form::Mistake},
    framework::{
        Choice, FormData, LINES_PER_PAGE, PageContext, PageError, PageResult, Select, Tab, bdi,
        parts::*,
    },
    terms,
};

const FILTERS: [&str; 3] = ["category", "area", "from"];

fn here(wish: &str) -> Url {
    Url::new(WISHES).segment(wish)
}

pub async fn list(context: PageContext, asked: FormData) -> PageResult {
    let selling = selling(&context).await?;
    let filtered = FILTERS.iter().fold(Url::new(WISHES), |url, name| {
        url.with_optional_param(name, asked.non_empty(name))
    });
    let [category, area, from] = FILTERS.map(|name| asked.non_empty(name));
    let request = ListIntents::new()
        .category(category)
        .area(area)
        .from(from)
        .newest(true)
        .offline(true);
    let page = context
        .call_or_redirect(
            request
                .limit(LINES_PER_PAGE)
                .after(asked.non_empty("after")),
            WISHES,
        )
        .await?;
    let is_filtered = FILTERS.iter().any(|name| asked.has(name));
    let title = if is_filtered {
        "offers-wishes-found"
    } else {
        "offers-wishes-title"
    };

    context
        .screen(Tab::Offers, "offers-place-wishes")
        .show(html! {
            div.top { h1 { (msg!(title, count = page.found)) } (places(WISHES)) }
            @for market in &page.behind { p.note { (msg!("offers-behind", market)) } }
            @if page.cut { p.note { (say("offers-cut")) } }
            @if page.found > 1 || is_filtered { (filters(&asked)) }
            (ledger(&page.items, row))
            (more(filtered, page.next))
            section.part {
                (subheading("offers-wishes-whence"))
                (paragraph("offers-wishes-whence-how"))
                (markets(&selling))
            }
        })
}

fn filters(asked: &FormData) -> Markup {
    let select = |name| {
        Select::new(name, say(format!("offers-filter-{name}")))
            .option("", "offers-filter-any")
            .selected(asked.value(name))
    };
    let categories = Category::iter().map(|one| {
        (
            one.as_str(),
            wording::category(lang(), one.as_str()).render(),
        )
    });
    let sources = ["customers", "markets"]
        .map(|word| (word, say_text(format!("offers-from-{word}")).render()));

    html! {
        form.filters role="search" action=(WISHES) {
            (select("from").options(sources)) (select("category").options(categories))
            div.field {
                label for="area" { (say("offers-filter-area")) }
                input #area type="text" name="area" maxlength="5" autocomplete="off" value=(asked.value("area"));
            }
            (secondary_button("customers-show"))
        }
    }
}

fn title(wish: &IntentJson) -> Markup {
    say(msg!(
        "offers-wish-title",
        category = wording::category(lang(), &wish.category),
        area = &wish.area
    ))
}

fn until(wish: &IntentJson) -> Markup {
    // It ends with its last day in UTC, which is the next day further east.
    say(msg!(
        "page-until",
        day = locale().date(wish.until.0.before(Duration::from_secs(12 * 3_600)))
    ))
}

fn row(wish: &IntentJson) -> Markup {
    let told = Vec::from_iter(
        wording::shared_answers(lang(), wish)
            .into_iter()
            .map(|(_, value)| value),
    );
    html! {
        (titled_row(link_to(here(&wish.intent), title(wish)), until(wish)))
        @if let Some(says) = &wish.says { p { (quoted(says)) } }
        @if !told.is_empty() { p { (msg!("offers-wish-tells", answers = join_all_names(told))) } }
        p.soft {
            @match &wish.who {
                Some(who) => (msg!("offers-wish-of-customer", who = name(&locale(), who))),
                None => (say("offers-wish-of-stranger")),
            }
        }
        @if !wish.quotes.is_empty() { p { (success_text("offers-wish-answered")) } }
    }
}

/// An open wish. One that is over leads back to the list.
async fn open(context: &PageContext, id: &str) -> Result<(IntentJson, Category), PageError> {
    match context.try_call(ShowIntent::new(id)).await {
        Ok(wish) => {
            let category = Category::parse(&wish.category).unwrap_or(Category::Other);
            Ok((wish, category))
        }
        Err(ClientError::Rejected(error))
            if matches!(error.code.as_str(), "expired" | "not_found") =>
        {
            Err(context
                .redirect_with_message(WISHES, failure_text("offers-wish-gone"))
                .into())
        }
        Err(error) => Err(context.error_screen(&error)),
    }
}

pub async fn one(context: PageContext, id: String) -> PageResult {
    answering(&context, &id, None).await
}

/// The wish, and below it the ways to answer. `tried` is a form that was refused.
async fn answering(
    context: &PageContext,
    id: &str,
    tried: Option<(&FormData, &Mistake)>,
) -> PageResult {
    let selling = selling(context).await?;
    let (wish, category) = open(context, id).await?;
    let empty = form::empty(&selling, &say_text("offers-plain-name"));
    let (sent, wrong) = tried.unzip();
    let sent = sent.unwrap_or(&empty);
    let form = Form {
        category,
        sent,
        rest: &Rest::default(),
        wrong,
        is_quote: true,
    };
    let mut quotes = Vec::new();
    for quote in &wish.quotes {
        quotes.push(fetch(context, quote).await?);
    }

    let fitting = Vec::from_iter(
        selling
            .standing
            .iter()
            .filter(|offer| category_of(offer) == category),
    );
    context.question_screen(Tab::Offers, "offers-place-wishes").bad_request_if(wrong.is_some()).show(html! {
        (back_link(WISHES, "offers-place-wishes"))
        div.top data-still { h1 { (title(&wish)) } p.until { (until(&wish)) } }
        (form.alert())
        (details(&wish))
        @if !quotes.is_empty() {
            section.part {
                (subheading("offers-wish-answered"))
                (ledger(&quotes, super::row))
            }
        }
        @if wish.quotes_left == Some(0) {
            p.note { (say("offers-wish-full")) }
        } @else {
            @if !fitting.is_empty() { (reusing(context, &wish, &fitting)) }
            form.stack #answer method="post" action=(context.form_action(here(&wish.intent))) {
                (subheading("offers-answer-title"))
                (form.controls())
                (terms_choice(&wish, sent, "terms"))
                div.part {
                    (paragraph(if wish.who.is_some() { "offers-answer-how" } else { "offers-answer-market-how" }))
                    (submit("offers-answer"))
                }
            }
        }
    })
}

/// All that the wish holds.
fn details(wish: &IntentJson) -> Markup {
    html! {
        div.part {
            dl.record {
                (definition_row("offers-column-from", wish.who.as_ref().map_or_else(|| say("offers-wish-of-stranger"), link)))
                @if let Some(says) = &wish.says { (definition_row("offers-column-says", quoted(says))) }
                @for (label, value) in wording::shared_answers(lang(), wish) { (definition_row(label.render(), bdi(&value))) }
            }
            @if !wish.tells.is_empty() { (muted_paragraph("offers-wish-unproven")) }
        }
        @if let Some(accepts) = wish.accepts_terms {
            section.part {
                (subheading("offers-wish-terms"))
                (terms::numbered(&wish.clauses))
                (paragraph(if accepts { "offers-wish-terms-accepted" } else { "offers-wish-terms-open" }))
            }
        }
    }
}

fn terms_choice(wish: &IntentJson, sent: &FormData, id: &str) -> Markup {
    html! {
        @if wish.accepts_terms == Some(false) {
            (Choice::checkbox("terms", id, "yes").checked(sent.has("terms"))
                .label("offers-take-terms"))
        }
    }
}

fn reusing(context: &PageContext, wish: &IntentJson, fitting: &[&OwnOfferJson]) -> Markup {
    html! {
        form.part #reuse method="post" action=(context.form_action(here(&wish.intent).literal_segment("reuse"))) {
            fieldset {
                (legend("offers-reuse-title"))
                @for offer in fitting {
                    (Choice::radio("offer", &offer.offer, &offer.offer).required(true)
                        .label_with_title(bdi(&offer.name), wording::price(lang(), &offer.file).render()))
                }
            }
            (terms_choice(wish, &FormData::default(), "reused-terms"))
            (secondary_submit("offers-reuse"))
        }
    }
}

pub async fn answer(context: PageContext, id: String, sent: FormData) -> PageResult {
    let (_, category) = open(&context, &id).await?;
    let wrong = match draft::file(category, &sent, Rest::default()) {
        None => form::mistake("hours", ""),
        Some(file) => match send(&context, &id, file.to_json(), &sent).await {
            Ok(done) => return Ok(done),
            Err(error) => form::refused(&context, &error)?,
        },
    };
    answering(&context, &id, Some((&sent, &wrong))).await
}

pub async fn reuse(context: PageContext, id: String, sent: FormData) -> PageResult {
    let offer = fetch(&context, sent.value("offer")).await?;
    send(&context, &id, offer.file, &sent)
        .await
        .map_err(|error| context.redirect_with_refusal(here(&id), &error))
}

async fn send(
    context: &PageContext,
    id: &str,
    file: Value,
    sent: &FormData,
) -> Result<Response, ClientError> {
    let body = QuoteRequest {
        file: Some(file),
        takes_terms: sent.has("terms"),
        ..QuoteRequest::default()
    };
    let quote = context.try_call(MakeQuote::new(id, body)).await?;
    Ok(context.redirect_with_success(path(&quote.offer), "offers-saved"))
}
