//! News for Today: offers that wait for the user's choice, and what follows a choice. No relay is
//! asked for it.

use allod_api::{CompareOffers, ComparedJson, ListQuoteRequests, QuoteRequestJson, SwitchStage};
use allod_client::ClientError;
use allod_page::{
    framework::{NewsContext, NewsItem, Rank, bdi, parts::*},
    rights::summary::contract_matter,
};
use itertools::Itertools;
use maud::html;

use super::parts::{
    action_path, card_id, chosen_seller, failed_choice, quote_request_path, seller,
};

pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let mut news = Vec::new();
    let quote_requests = reader.list_first_page(ListQuoteRequests::new()).await?;
    for quote_request in quote_requests
        .iter()
        .filter(|quote_request| quote_request.is_open())
    {
        if let Some(item) = failed_choice_item(quote_request) {
            news.push(item);
            continue;
        }

        let comparison = reader
            .call(CompareOffers::new(&quote_request.quote_request).offline(true))
            .await?;
        let mut offers = comparison.items;
        offers.retain(|offer| !offer.is_typed());
        if !offers.is_empty() {
            news.push(offers_item(quote_request, &offers));
        }
    }

    news.extend(
        quote_requests
            .iter()
            .filter_map(|quote_request| next_step_item(reader, quote_request)),
    );
    Ok(news)
}

fn failed_choice_item(quote_request: &QuoteRequestJson) -> Option<NewsItem> {
    let choice = failed_choice(quote_request)?;
    let item = NewsItem::new(
        Rank::Waits,
        bdi(&quote_request.text),
        quote_request_path(&quote_request.quote_request),
        "quote-requests-page-news-failed",
    )
    .icon(Icon::Offer)
    .tag(Tone::Bad, "quote-requests-page-state-failed")
    .cause(&choice.offer)
    .notification(
        "quote-requests-page-notice-failed",
        "quote-requests-page-notice-line",
    );
    Some(item)
}

fn offers_item(quote_request: &QuoteRequestJson, offers: &[ComparedJson]) -> NewsItem {
    let path = quote_request_path(&quote_request.quote_request);
    let sellers = join_short_names(offers.iter().map(seller).sorted().dedup());
    let count = offers.iter().map(card_id).unique().count();
    // The user waits for a quote. A standing offer is no reason to disturb them.
    let has_quote = offers.iter().any(|offer| offer.quote);
    let rank = if has_quote { Rank::Waits } else { Rank::Dearer };

    let item = NewsItem::new(
        rank,
        bdi(&quote_request.text),
        &path,
        msg!("quote-requests-page-news", count, sellers),
    )
    .icon(Icon::Offer)
    .deadline(locale().local_date(quote_request.until.0))
    .tag(
        Tone::Plain,
        msg!(
            "quote-requests-page-news-until",
            day = locale().day(&quote_request.until)
        ),
    )
    .cause(offers.iter().map(card_id).sorted().join(" "))
    .action(&path, "quote-requests-page-compare-offers");
    if has_quote {
        item.notification(
            "quote-requests-page-notice",
            "quote-requests-page-notice-line",
        )
    } else {
        item
    }
}

/// What is left to do for a chosen offer. Its menu moves the switch on, so the quote request's
/// screen says the same.
fn next_step_item(reader: &NewsContext, quote_request: &QuoteRequestJson) -> Option<NewsItem> {
    let choice = quote_request.chosen()?;
    let switch = quote_request.switch.as_ref()?;
    let path = quote_request_path(&quote_request.quote_request);
    let seller = bdi(chosen_seller(choice));
    if quote_request.is_waiting() {
        let item = NewsItem::new(Rank::Ends, seller, path, "quote-requests-page-news-waiting");
        return Some(
            item.icon(Icon::Offer)
                .tag(Tone::Ask, "label-waiting")
                .cause(&choice.offer),
        );
    }

    let old = switch
        .replaces
        .as_ref()
        .filter(|old| old.cancellation.is_none());
    let (item, next_stage, button) = match switch.stage.known()? {
        SwitchStage::Chosen => {
            let line = if old.is_some() {
                "quote-requests-switch-news-wait"
            } else {
                "quote-requests-switch-news-confirm"
            };
            let item = NewsItem::new(Rank::Waits, seller, &path, line);
            (
                item,
                SwitchStage::Confirmed,
                "quote-requests-switch-is-confirmed",
            )
        }
        SwitchStage::Confirmed => {
            let old = old?;
            let line = if old.guessed {
                "quote-requests-switch-news-guessed"
            } else {
                "quote-requests-switch-news-end"
            };
            let item = NewsItem::new(Rank::Waits, bdi(&old.company), &path, line)
                .matter(contract_matter(&old.company));
            (item, SwitchStage::Done, "quote-requests-switch-is-done")
        }
        SwitchStage::Done | SwitchStage::Dropped => return None,
    };

    let finish = html! {
        form method="post"
            action=(reader.form_action(action_path(quote_request, "switch"))) {
            button name="stage" value=(next_stage.as_str()) { (say(button)) }
        }
    };
    let item = item
        .icon(Icon::Contract)
        .action(&path, "quote-requests-switch-title")
        .menu_item(finish);
    Some(item.cause(next_stage.as_str()).without_done_button())
}
