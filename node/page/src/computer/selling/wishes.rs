//! A company's screens of the open wishes, and of answering one.

use std::time::Duration;

use allod_api::{
    IntentJson, IntentsJson, ListIntents, MakeQuote, OwnOfferJson, QuoteRequest, ShowIntent, Url,
};
use allod_client::ClientError;
use allod_messages::{customers::name, selling};
use allod_protocol::model::relay::Category;
use axum::response::Response;
use maud::{Markup, Render, html};
use serde_json::Value;
use strum::IntoEnumIterator;

use super::{
    WISHES_PATH, category_of,
    draft::{self, Rest},
    form::{self, OfferForm},
    load_offer, load_selling, next_page_link, offer_path, reach_card, render_offers, render_top,
};
use crate::{
    computer::{
        customers::link,
        offer_form::{FilledForm, Mistake},
    },
    framework::{
        Choice, Field, FormData, LINES_PER_PAGE, PageContext, PageError, PageResult, Select, Tab,
        bdi, parts::*,
    },
    terms,
};

const FILTERS: [&str; 3] = ["category", "area", "from"];

fn wish_path(wish: &str) -> Url {
    Url::new(WISHES_PATH).segment(wish)
}

pub async fn show_list(context: PageContext, asked: FormData) -> PageResult {
    let selling = load_selling(&context).await?;
    let [category, area, from] = FILTERS.map(|name| asked.non_empty(name));
    let request = ListIntents::new()
        .category(category)
        .area(area)
        .from(from)
        .newest(true)
        .offline(true)
        .limit(LINES_PER_PAGE)
        .after(asked.non_empty("after"));
    let page = context.call_or_redirect(request, WISHES_PATH).await?;

    let is_filtered = FILTERS.iter().any(|name| asked.has(name));
    let filtered_path = FILTERS.iter().fold(Url::new(WISHES_PATH), |url, name| {
        url.with_optional_param(name, asked.non_empty(name))
    });
    let list = Card::with_count("offers-place-wishes", page.found)
        .padded(html! { @if page.found > 1 || is_filtered { (render_filters(&asked)) } })
        .part(render_wishes(&page.items));

    context
        .screen(Tab::Offers, "offers-place-wishes")
        .show(html! {
            (render_top(WISHES_PATH))
            (render_gaps(&page))
            (list)
            (next_page_link(filtered_path, page.next))
            @if page.found == 0 && !is_filtered { (reach_card(&selling)) }
        })
}

/// Says why some wishes may be missing from the list.
fn render_gaps(page: &IntentsJson) -> Markup {
    let text = html! {
        @for relay in &page.behind { (msg!("offers-behind", relay)) " " }
        @if page.cut { (say("offers-cut")) }
    };
    html! { @if !text.0.is_empty() { (Notice::new(Icon::Clock, text)) } }
}

fn render_filters(asked: &FormData) -> Markup {
    let select = |name: &'static str, label: &'static str| {
        Select::new(name, label)
            .option("", "offers-filter-any")
            .selected(asked.value(name))
    };
    let sources = [
        ("customers", "offers-from-customers"),
        ("relays", "page-relays-title"),
    ];
    let categories = Category::iter()
        .map(Category::as_str)
        .map(|word| (word, selling::category(lang(), word).render()));

    html! {
        form.inline action=(WISHES_PATH) {
            (select("from", "offers-column-from").options(sources))
            (select("category", "wishes-column-category").options(categories))
            (Field::text("area", "offers-filter-area", asked.value("area")))
            (secondary_button("label-filter"))
        }
    }
}

fn render_wishes(wishes: &[IntentJson]) -> Markup {
    if wishes.is_empty() {
        return empty_state(Icon::Message, "offers-wishes-none", Markup::default());
    }

    Table::new("offers-place-wishes", "offers-column-wish")
        .column("offers-column-from")
        .column("offers-column-tells")
        .column("wishes-last-day")
        .state_column("page-status")
        .lines(wishes.iter().map(wish_line))
        .render()
}

fn wish_line(wish: &IntentJson) -> TableLine {
    let answers = selling::shared_answers(lang(), wish);
    let sender = html! {
        @if let Some(who) = &wish.who { (name(&locale(), who)) } @else { (say("offers-wish-of-stranger")) }
    };

    TableLine::new(link_to(wish_path(&wish.intent), render_title(wish)))
        .line(wish.says.as_deref().map(quoted).unwrap_or_default())
        .cell(sender)
        .cell(html! { @for (label, value) in answers { p { (label) (say("label-colon")) (bdi(&value)) } } })
        .cell(last_day(wish))
        .cell(state_tag(wish))
}

fn render_title(wish: &IntentJson) -> Markup {
    say(msg!(
        "offers-wish-title",
        category = selling::category(lang(), &wish.category),
        area = &wish.area
    ))
}

fn last_day(wish: &IntentJson) -> String {
    // It ends with its last day in UTC, which is the next day further east.
    locale().date(wish.until.0.before(Duration::from_secs(12 * 3_600)))
}

fn state_tag(wish: &IntentJson) -> Markup {
    if wish.quotes.is_empty() {
        tag(Tone::Ask, "offers-wish-unanswered")
    } else {
        tag(Tone::Good, "offers-wish-answered")
    }
}

/// Loads an open wish. One that is over leads back to the list.
async fn load_open_wish(
    context: &PageContext,
    id: &str,
) -> Result<(IntentJson, Category), PageError> {
    match context.try_call(ShowIntent::new(id)).await {
        Ok(wish) => {
            let category = Category::parse(&wish.category).unwrap_or(Category::Other);
            Ok((wish, category))
        }
        Err(ClientError::Rejected(error))
            if matches!(error.code.as_str(), "expired" | "not_found") =>
        {
            Err(context
                .redirect_with_message(WISHES_PATH, failure_text("offers-wish-gone"))
                .into())
        }
        Err(error) => Err(context.error_screen(&error)),
    }
}

pub async fn show(context: PageContext, id: String) -> PageResult {
    render_screen(context, &id, None).await
}

/// The wish, and beside it the form that answers it. `refused` is a form that was turned down.
async fn render_screen(
    mut context: PageContext,
    id: &str,
    refused: Option<(&FormData, Mistake)>,
) -> PageResult {
    let selling = load_selling(&context).await?;
    let (wish, category) = load_open_wish(&context, id).await?;
    let mut quotes = Vec::new();
    for quote in &wish.quotes {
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

    context.screen(Tab::Offers, "offers-column-wish").bad_request_if(form.filled.has_mistake()).show(html! {
        (back_link(WISHES_PATH, "offers-place-wishes"))
        div data-still { (heading(render_title(&wish), state_tag(&wish))) }
        @if !quotes.is_empty() { (Card::new("offers-column-quotes").part(render_offers(quotes.iter()))) }
        @if wish.quotes_left == Some(0) {
            (details_card(&wish).footer(footnote("offers-wish-full")))
        } @else {
            (even_sides(
                html! { (details_card(&wish)) (render_reuse_form(&context, &wish, &fitting)) },
                render_answer_form(&context, &wish, &form),
            ))
        }
    })
}

/// All that the wish holds.
fn details_card(wish: &IntentJson) -> Card {
    let details = facts(html! {
        (fact("offers-column-from", wish.who.as_ref().map_or_else(|| say("offers-wish-of-stranger"), link)))
        (fact("wishes-last-day", last_day(wish)))
        @if let Some(says) = &wish.says { (fact("offers-column-says", quoted(says))) }
        @for (label, value) in selling::shared_answers(lang(), wish) {
            (fact(label.render(), html! { (bdi(&value)) " " (tag(Tone::Doubt, "offers-wish-unproven")) }))
        }
    });
    let terms = html! {
        @if let Some(is_accepted) = wish.accepts_terms {
            @let summary = if is_accepted { "offers-wish-terms-accepted" } else { "offers-wish-terms-open" };
            (fold_open_if(summary, !is_accepted, terms::numbered(&wish.clauses)))
        }
    };
    Card::untitled().part(details).part(terms)
}

fn render_answer_form(context: &PageContext, wish: &IntentJson, form: &OfferForm<'_>) -> Markup {
    let answer = context.part_form(
        wish_path(&wish.intent),
        html! {
            (no_default_button())
            (form)
            (render_terms_choice(wish, "terms", form.filled.typed.has("terms")))
            (footnote(who_reads_id(wish)))
            (submit("offers-answer"))
        },
    );
    Card::new("offers-write").id("answer").part(answer).render()
}

/// The message that says who sees an answer to the wish.
const fn who_reads_id(wish: &IntentJson) -> &'static str {
    if wish.who.is_some() {
        "offers-answer-how"
    } else {
        "offers-answer-relay-how"
    }
}

fn render_terms_choice(wish: &IntentJson, id: &str, is_checked: bool) -> Markup {
    html! {
        @if wish.accepts_terms == Some(false) {
            (Choice::checkbox("terms", id, "yes").checked(is_checked).label("offers-take-terms"))
        }
    }
}

/// The form that answers with one of the company's standing offers.
fn render_reuse_form(context: &PageContext, wish: &IntentJson, offers: &[&OwnOfferJson]) -> Markup {
    if offers.is_empty() {
        return Markup::default();
    }

    let form = context.part_form(wish_path(&wish.intent).literal_segment("reuse"), html! {
        (no_default_button())
        fieldset {
            legend.unseen { (say("offers-column-offer")) }
            @for offer in offers {
                (Choice::radio("offer", &offer.offer, &offer.offer).required(true)
                    .label_with_title(bdi(&offer.name), selling::price(lang(), &offer.file).render()))
            }
        }
        (render_terms_choice(wish, "reused-terms", false))
        (footnote(who_reads_id(wish)))
        (secondary_submit("offers-answer"))
    });
    Card::new("offers-reuse-title")
        .id("reuse")
        .part(form)
        .render()
}

pub async fn answer(context: PageContext, id: String, sent: FormData) -> PageResult {
    let (_, category) = load_open_wish(&context, &id).await?;
    let mistake = match draft::file(category, &sent, Rest::default()) {
        None => Mistake::at("hours", "wishes-page-hours-wrong"),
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
        .map_err(|error| context.redirect_with_refusal(wish_path(&id), &error))
}

async fn send_quote(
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
    Ok(context.redirect_with_success(offer_path(&quote.offer), "page-saved"))
}
