//! What a company's Today and its notifications say of quote requests and choices.

use std::time::Duration;

use allod_api::{ListOwnOffers, OwnChoiceJson, OwnOfferJson, SellingJson, ShowSelling};
use allod_client::ClientError;
use allod_messages::customers::name;
use allod_page::framework::{NewsContext, NewsItem, Rank, bdi, customer_path, parts::*};
use allod_text::time_text::now;
use maud::{Html, ToHtml};

use super::{QUOTE_REQUESTS_PATH, offer_path};

/// A choice stays on Today for this long, unless it is marked as done.
const RECENT: Duration = Duration::from_secs(30 * 86_400);
/// More choices of one offer than this share one item.
const CHOICES_APART: usize = 5;
/// Choices are looked for among the standing offers, and so many of the newest others.
const OFFERS_READ: usize = 200;

/// The news for the notifications.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    Ok(today(reader).await?.0)
}

fn unanswered_item(selling: &SellingJson) -> Option<NewsItem> {
    if selling.unanswered == 0 {
        return None;
    }

    let path = format!("{QUOTE_REQUESTS_PATH}?from=customers");
    let line = say_text(msg!(
        "offers-today-quote-requests",
        count = selling.unanswered
    ));
    let item = NewsItem::new(
        Rank::Waits,
        "offers-place-quote-requests",
        &path,
        line.to_html(),
    )
    .icon(Icon::Offer)
    .action(&path, "label-reply")
    .cause(selling.unanswered)
    .without_done_button()
    .notification("offers-place-quote-requests", line);
    Some(item)
}

/// An item for each recent choice of an offer, or one for all if they are many.
fn choice_items(offer: &OwnOfferJson) -> Vec<NewsItem> {
    let recent = Vec::from_iter(
        offer
            .choices
            .iter()
            .filter(|choice| now().since(choice.at.0) < RECENT),
    );
    let item = |name: Html, line: Html, newest: &OwnChoiceJson| {
        NewsItem::new(Rank::Waits, name, offer_path(&offer.offer), line)
            .icon(Icon::Offer)
            .tag(Tone::Plain, locale().day(&newest.at).to_html())
            .cause(&newest.who.person)
            .notification("offers-notice-chosen", "offers-notice-chosen-how")
    };

    if recent.len() > CHOICES_APART {
        let line = say(msg!("offers-today-chosen-many", count = recent.len()));
        return vec![item(bdi(&offer.name), line, recent[0])];
    }

    let single_item = |choice: &OwnChoiceJson| {
        let line = say(msg!("offers-today-chosen", offer = &offer.name));
        item(name(&locale(), &choice.who), line, choice)
            .action(customer_path(&choice.who.person), "offers-today-customer")
    };
    recent.into_iter().map(single_item).collect()
}

/// What waits for the company, and a card with what does not: the quote requests of strangers.
pub async fn today(reader: &NewsContext) -> Result<(Vec<NewsItem>, Option<Html>), ClientError> {
    let selling = reader.call(ShowSelling::new()).await?;
    let newest = reader
        .list_first_page(ListOwnOffers::new().limit(OFFERS_READ))
        .await?;
    let offers = selling
        .standing
        .iter()
        .chain(newest.iter().filter(|offer| offer.followers.is_none()));
    let items = offers
        .flat_map(choice_items)
        .chain(unanswered_item(&selling))
        .collect();
    Ok((items, render_relay_card(selling.on_boards)))
}

fn render_relay_card(quote_request_count: usize) -> Option<Html> {
    if quote_request_count == 0 {
        return None;
    }

    let link = link_to(
        format!("{QUOTE_REQUESTS_PATH}?from=markets"),
        "offers-today-relays",
    );
    let row = Row::new(link).tag(Tone::Plain, quote_request_count.to_html());
    Some(card(rows([row])))
}
