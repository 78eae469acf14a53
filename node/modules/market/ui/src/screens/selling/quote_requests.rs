//! A company's screens of the open quote requests, and of answering one.

use std::time::Duration;

use allod_api::{
    ListReceivedQuoteRequests, MakeQuote, OwnOfferJson, QuoteInput, ReceivedQuoteRequestJson,
    ReceivedQuoteRequestsJson, ShowReceivedQuoteRequest, Url,
};
use allod_client::ClientError;
use allod_messages::{HtmlExt, customers::name};
use allod_page::{
    computer::filled_form::{FilledForm, Mistake},
    framework::{
        Choice, Field, FormData, LINES_PER_PAGE, PageContext, PageError, PageResult, Select, bdi,
        customer_names::link, parts::*,
    },
    terms,
};
use allod_protocol::model::{refusal::Code, relay::Category};
use axum::response::Response;
use maud::{Html, ToHtml, html};
use serde_json::Value;
use strum::IntoEnumIterator;

use super::{
    QUOTE_REQUESTS_PATH, category_of,
    draft::{self, Rest},
    form::{self, OfferForm},
    load_offer, load_selling, next_page_link, offer_path, reach_card, render_offers, render_top,
};
use crate::{
    screens::{OFFERS_TAB, category_name},
    wording::selling,
};

const FILTERS: [&str; 3] = ["category", "area", "from"];

fn quote_request_path(quote_request: &str) -> Url {
    Url::new(QUOTE_REQUESTS_PATH).segment(quote_request)
}

pub async fn show_list(context: PageContext, asked: FormData) -> PageResult {
    let selling = load_selling(&context).await?;
    let [category, area, from] = FILTERS.map(|name| asked.non_empty(name));
    let request = ListReceivedQuoteRequests::new()
        .category(category)
        .area(area)
        .from(from)
        .newest(true)
        .offline(true)
        .limit(LINES_PER_PAGE)
        .after(asked.non_empty("after"));
    let page = context
        .call_or_redirect(request, QUOTE_REQUESTS_PATH)
        .await?;

    let is_filtered = FILTERS.iter().any(|name| asked.has(name));
    let filtered_path = FILTERS
        .iter()
        .fold(Url::new(QUOTE_REQUESTS_PATH), |url, name| {
            url.with_optional_param(name, asked.non_empty(name))
        });
    let list = Card::with_count("offers-place-quote-requests", page.found)
        .padded(html! { @if page.found > 1 || is_filtered { (render_filters(&asked)) } })
        .part(render_quote_requests(&page.items));

    context
        .screen(OFFERS_TAB, "offers-place-quote-requests")
        .show(html! {
            (render_top(QUOTE_REQUESTS_PATH))
            (render_gaps(&page))
            (list)
            (next_page_link(filtered_path, page.next))
            @if page.found == 0 && !is_filtered { (reach_card(&selling)) }
        })
}

/// Says why some quote requests may be missing from the list.
fn render_gaps(page: &ReceivedQuoteRequestsJson) -> Html {
    let text = html! {
        @for relay in &page.behind { (msg!("offers-behind", relay)) " " }
        @if page.cut { (say("offers-cut")) }
    };
    html! { @if !text.is_empty() { (Notice::new(Icon::Clock, text)) } }
}

fn render_filters(asked: &FormData) -> Html {
    let select = |name: &'static str, label: &'static str| {
        Select::new(name, label)
            .option("", "offers-filter-any")
            .selected(asked.value(name))
    };
    let sources = [
        ("customers", "offers-from-customers"),
        ("markets", "offers-from-markets"),
    ];
    let categories = Category::iter()
        .map(Category::as_str)
        .map(|word| (word, category_name(word).to_html()));

    html! {
        form.inline action=(QUOTE_REQUESTS_PATH) {
            (select("from", "offers-column-from").options(sources))
            (select("category", "quote-requests-column-category").options(categories))
            (Field::text("area", "offers-filter-area", asked.value("area")))
            (secondary_button("label-filter"))
        }
    }
}

fn render_quote_requests(quote_requests: &[ReceivedQuoteRequestJson]) -> Html {
    if quote_requests.is_empty() {
        return empty_state(Icon::Message, "offers-quote-requests-none", Html::default());
    }

    Table::new("offers-place-quote-requests", "offers-column-quote-request")
        .column("offers-column-from")
        .column("offers-column-tells")
        .column("quote-requests-last-day")
        .state_column("page-status")
        .lines(quote_requests.iter().map(quote_request_line))
        .to_html()
}

fn quote_request_line(quote_request: &ReceivedQuoteRequestJson) -> TableLine {
    let answers = selling::shared_answers(lang(), quote_request);
    let sender = html! {
        @if let Some(who) = &quote_request.who {
            (name(&locale(), who))
        } @else {
            (say("offers-quote-request-of-stranger"))
        }
    };

    TableLine::new(link_to(quote_request_path(&quote_request.quote_request), render_title(quote_request)))
        .line(quote_request.says.as_deref().map(quoted).unwrap_or_default())
        .cell(sender)
        .cell(html! { @for (label, value) in answers { p { (label) (say("label-colon")) (bdi(&value)) } } })
        .cell(last_day(quote_request))
        .cell(state_tag(quote_request))
}

fn render_title(quote_request: &ReceivedQuoteRequestJson) -> Html {
    say(msg!(
        "offers-quote-request-title",
        category = category_name(&quote_request.category),
        area = &quote_request.area
    ))
}

fn last_day(quote_request: &ReceivedQuoteRequestJson) -> String {
    // It ends with its last day in UTC, which is the next day further east.
    locale().date(quote_request.until.0.before(Duration::from_hours(12)))
}

fn state_tag(quote_request: &ReceivedQuoteRequestJson) -> Html {
    if quote_request.quotes.is_empty() {
        tag(Tone::Ask, "offers-quote-request-unanswered")
    } else {
        tag(Tone::Good, "offers-quote-request-answered")
    }
}

/// Loads an open quote request. One that is over leads back to the list.
async fn load_open_quote_request(
    context: &PageContext,
    id: &str,
) -> Result<(ReceivedQuoteRequestJson, Category), PageError> {
    match context.try_call(ShowReceivedQuoteRequest::new(id)).await {
        Ok(quote_request) => {
            let category = Category::parse(&quote_request.category).unwrap_or(Category::Other);
            Ok((quote_request, category))
        }
        Err(ClientError::Rejected(error))
            if matches!(error.code.known(), Some(Code::Expired | Code::NotFound)) =>
        {
            Err(context
                .redirect_with_message(
                    QUOTE_REQUESTS_PATH,
                    failure_text("offers-quote-request-gone"),
                )
                .into())
        }
        Err(error) => Err(context.error_screen(&error)),
    }
}

pub async fn show(context: PageContext, id: String) -> PageResult {
    render_screen(context, &id, None).await
}

/// The quote request, and beside it the form that answers it. `refused` is a form that was turned
/// down.
async fn render_screen(
    mut context: PageContext,
    id: &str,
    refused: Option<(&FormData, Mistake)>,
) -> PageResult {
    let selling = load_selling(&context).await?;
    let (quote_request, category) = load_open_quote_request(&context, id).await?;
    let mut quotes = Vec::new();
    for quote in &quote_request.quotes {
        quotes.push(load_offer(&context, quote).await?);
    }

    let initial = form::initial_values(&selling, &say_text("offers-plain-name"));
    let (typed, mistake) = refused.unzip();
    let form = OfferForm {
        category,
        filled: FilledForm::new(&mut context, typed.unwrap_or(&initial), mistake),
        rest: &Rest::default(),
        is_quote: true,
    };
    let fitting = Vec::from_iter(
        selling
            .standing
            .iter()
            .filter(|offer| category_of(offer) == category),
    );

    context.screen(OFFERS_TAB, "offers-column-quote-request").bad_request_if(form.filled.has_mistake()).show(html! {
        (back_link(QUOTE_REQUESTS_PATH, "offers-place-quote-requests"))
        div data-still { (heading(render_title(&quote_request), state_tag(&quote_request))) }
        @if !quotes.is_empty() { (Card::new("offers-column-quotes").part(render_offers(quotes.iter()))) }
        @if quote_request.quotes_left == Some(0) {
            (details_card(&quote_request).footer(footnote("offers-quote-request-full")))
        } @else {
            (even_sides(
                html! { (details_card(&quote_request)) (render_reuse_form(&context, &quote_request, &fitting)) },
                render_answer_form(&context, &quote_request, &form),
            ))
        }
    })
}

/// All that the quote request holds.
fn details_card(quote_request: &ReceivedQuoteRequestJson) -> Card {
    let details = facts(html! {
        (fact(
            "offers-column-from",
            quote_request.who.as_ref().map_or_else(|| say("offers-quote-request-of-stranger"), link),
        ))
        (fact("quote-requests-last-day", last_day(quote_request)))
        @if let Some(says) = &quote_request.says { (fact("offers-column-says", quoted(says))) }
        @for (label, value) in selling::shared_answers(lang(), quote_request) {
            (fact(label.to_html(), html! { (bdi(&value)) " " (tag(Tone::Doubt, "offers-quote-request-unproven")) }))
        }
    });
    let terms = html! {
        @if let Some(is_accepted) = quote_request.accepts_terms {
            @let summary = if is_accepted {
                "offers-quote-request-terms-accepted"
            } else {
                "offers-quote-request-terms-open"
            };
            (fold_open_if(summary, !is_accepted, terms::numbered(&quote_request.clauses)))
        }
    };
    Card::untitled().part(details).part(terms)
}

fn render_answer_form(
    context: &PageContext,
    quote_request: &ReceivedQuoteRequestJson,
    form: &OfferForm<'_>,
) -> Html {
    let answer = context.part_form(
        quote_request_path(&quote_request.quote_request),
        html! {
            (no_default_button())
            (form)
            (render_terms_choice(quote_request, "terms", form.filled.typed.has("terms")))
            (footnote(who_reads_id(quote_request)))
            (submit("offers-answer"))
        },
    );
    Card::new("offers-write")
        .id("answer")
        .part(answer)
        .to_html()
}

/// The message that says who sees an answer to the quote request.
const fn who_reads_id(quote_request: &ReceivedQuoteRequestJson) -> &'static str {
    if quote_request.who.is_some() {
        "offers-answer-how"
    } else {
        "offers-answer-relay-how"
    }
}

fn render_terms_choice(
    quote_request: &ReceivedQuoteRequestJson,
    id: &str,
    is_checked: bool,
) -> Html {
    html! {
        @if quote_request.accepts_terms == Some(false) {
            (Choice::checkbox("terms", id, "yes").checked(is_checked).label("offers-take-terms"))
        }
    }
}

/// The form that answers with one of the company's standing offers.
fn render_reuse_form(
    context: &PageContext,
    quote_request: &ReceivedQuoteRequestJson,
    offers: &[&OwnOfferJson],
) -> Html {
    if offers.is_empty() {
        return Html::default();
    }

    let form = context.part_form(quote_request_path(&quote_request.quote_request).literal_segment("reuse"), html! {
        (no_default_button())
        fieldset {
            legend.unseen { (say("offers-column-offer")) }
            @for offer in offers {
                (Choice::radio("offer", &offer.offer, &offer.offer).required(true)
                    .label_with_title(bdi(&offer.name), selling::price(lang(), &offer.file).to_html()))
            }
        }
        (render_terms_choice(quote_request, "reused-terms", false))
        (footnote(who_reads_id(quote_request)))
        (secondary_submit("offers-answer"))
    });
    Card::new("offers-reuse-title")
        .id("reuse")
        .part(form)
        .to_html()
}

pub async fn answer(context: PageContext, id: String, sent: FormData) -> PageResult {
    let (_, category) = load_open_quote_request(&context, &id).await?;
    let mistake = match draft::file(category, &sent, Rest::default()) {
        None => Mistake::at("hours", "quote-requests-page-hours-wrong"),
        Some(file) => match send_quote(&context, &id, file.to_json(), &sent).await {
            Ok(response) => return Ok(response),
            Err(error) => form::mistake_of_refusal(&context, &error)?,
        },
    };
    render_screen(context, &id, Some((&sent, mistake))).await
}

pub async fn reuse(context: PageContext, id: String, sent: FormData) -> PageResult {
    let offer = load_offer(&context, sent.value("offer")).await?;
    send_quote(&context, &id, offer.file, &sent)
        .await
        .map_err(|error| context.redirect_with_refusal(quote_request_path(&id), &error))
}

async fn send_quote(
    context: &PageContext,
    id: &str,
    file: Value,
    sent: &FormData,
) -> Result<Response, ClientError> {
    let body = QuoteInput {
        file: Some(file),
        takes_terms: sent.has("terms"),
        ..QuoteInput::default()
    };
    let quote = context.try_call(MakeQuote::new(id, body)).await?;
    Ok(context.redirect_with_success(offer_path(&quote.offer), "page-saved"))
}
