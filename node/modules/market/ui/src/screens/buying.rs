//! The tab "Quotes": the list of quote requests, and the way from one of them to a chosen offer.

mod choice_confirmation;
mod comparison;
mod monthly_chart;
mod new_quote_request;
pub(crate) mod news;
mod offer_card;
mod parts;
mod publishing;
pub(crate) mod sources;
mod switching;
mod tariff;
mod usage;
mod visits;

use allod_api::{
    CancelChoice, CloseQuoteRequest, ListQuoteRequests, QuoteRequestJson, ShowQuoteRequest,
};
use allod_page::{
    computer::links::{CONTRACTS_TAB, contracts_tabs},
    framework::{PageContext, PageResult, Routes, bdi, parts::*},
};
use maud::{Html, ToHtml, html};

use self::parts::{quote_request_path, render_recipients, state_tag, still_listed_message};
use crate::screens::category_name;

pub fn routes() -> Routes {
    Routes::new()
        .get("/buy", show_list)
        .get_post(
            "/buy/new",
            new_quote_request::show_form,
            new_quote_request::save,
        )
        .get("/buy/sources", sources::show)
        .get_post("/buy/sources/block", sources::ask_to_block, sources::block)
        .post("/buy/sources/follow", sources::follow)
        .get("/buy/{id}", comparison::show)
        .post("/buy/{id}/hours", usage::save_off_peak_hours)
        .post("/buy/{id}/usage", comparison::save_yearly_kwh)
        .post("/buy/{id}/switch", switching::save)
        .get_post("/buy/{id}/tariff", tariff::show_form, tariff::save)
        .post("/buy/{id}/remove", tariff::remove)
        .get_post(
            "/buy/{id}/tell",
            publishing::show_form,
            publishing::submit_step,
        )
        .get_post(
            "/buy/{id}/choose",
            choice_confirmation::ask,
            choice_confirmation::choose,
        )
        .post("/buy/{id}/cancel", cancel_choice)
        .get_post("/buy/{id}/close", ask_to_close, close)
}

async fn show_list(context: PageContext) -> PageResult {
    let mut quote_requests = context.list_first_page(ListQuoteRequests::new()).await?;
    quote_requests.sort_by_key(|quote_request| !quote_request.is_open());

    let header = PageHeader::new("page-place-buy")
        .action(button_to("/buy/new", "quote-requests-page-new"))
        .menu(Menu::new("page-place-buy").link("/buy/sources", "quote-requests-page-sources"));
    let content = if quote_requests.is_empty() {
        empty_state(Icon::Offer, "quote-requests-page-none", Html::default())
    } else {
        Table::new("page-place-buy", "quote-requests-column-quote-request")
            .column("quote-requests-column-sent")
            .column("quote-requests-last-day")
            .state_column("page-status")
            .lines(
                context
                    .current_page(&quote_requests)
                    .iter()
                    .map(quote_request_line),
            )
            .to_html()
    };

    context.screen(CONTRACTS_TAB, "page-place-buy").show(html! {
        (header)
        (contracts_tabs(&context, "/buy").await?)
        (card(content))
        (context.pager(quote_requests.len()))
    })
}

fn quote_request_line(quote_request: &QuoteRequestJson) -> TableLine {
    TableLine::new(name_link(
        quote_request_path(&quote_request.quote_request),
        &quote_request.text,
    ))
    .badge(icon_badge(Tone::Plain, Icon::Offer))
    .line(category_name(quote_request.category.as_str()).to_html())
    .line(
        still_listed_message(quote_request)
            .map(say)
            .unwrap_or_default(),
    )
    .cell(render_recipients(quote_request))
    .cell(html! { @if quote_request.is_open() { (locale().day(&quote_request.until)) } })
    .cell(state_tag(quote_request))
}

async fn cancel_choice(context: PageContext, id: String) -> PageResult {
    context.call(CancelChoice::new(&id)).await?;
    Ok(context.redirect_with_success(quote_request_path(&id), "quote-requests-cancelled"))
}

async fn ask_to_close(context: PageContext, id: String) -> PageResult {
    let quote_request = context.call(ShowQuoteRequest::new(&id)).await?;
    let is_shared = !quote_request.sent_to.is_empty() || !quote_request.relays.is_empty();
    let consequences = html! {
        (say("quote-requests-page-close-what"))
        @if is_shared { " " (say("quote-requests-page-close-told")) }
        @if quote_request.is_waiting() { " " (bold("quote-requests-page-close-choice")) }
    };
    let no = secondary_button_to(quote_request_path(&id), "page-not-now");
    let buttons = decision(consequences, no, main_button("quote-requests-page-close"));

    context
        .sheet("quote-requests-page-close-title")
        .show(html! {
            (heading("quote-requests-page-close-title", bdi(&quote_request.text)))
            (context.form(quote_request_path(&id).literal_segment("close"), buttons))
        })
}

async fn close(context: PageContext, id: String) -> PageResult {
    context.call(CloseQuoteRequest { id }).await?;
    Ok(context.redirect_with_success("/buy", "quote-requests-closed"))
}
