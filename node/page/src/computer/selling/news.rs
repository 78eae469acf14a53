//! What a company's Today and its notifications say of wishes and choices.

use std::time::Duration;

use allod_api::{ListOwnOffers, OwnChoiceJson, OwnOfferJson, SellingJson, ShowSelling};
use allod_client::ClientError;
use allod_formats::time_text::now;
use maud::{Markup, Render, html};

use super::{WISHES, path};
use crate::{
    computer::customers::link,
    framework::{NewsContext, NewsItem, Rank, customer_path, parts::*},
};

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

fn waiting(selling: &SellingJson) -> Option<NewsItem> {
    let title = say_text(msg!("offers-today-wishes", count = selling.unanswered));
    let line = "offers-today-how";
    let item = NewsItem::new(
        Rank::Waits,
        title.render(),
        format!("{WISHES}?from=customers"),
        line,
    )
    .without_done_button();
    (selling.unanswered > 0).then(|| item.notification(title, line))
}

/// An item for each recent choice of an offer, or one for all if they are many.
fn chosen(offer: &OwnOfferJson) -> Vec<NewsItem> {
    let recent = Vec::from_iter(
        offer
            .choices
            .iter()
            .filter(|choice| now().since(choice.at.0) < RECENT),
    );
    let item = |count: usize, newest: &OwnChoiceJson, line: Markup| {
        NewsItem::new(
            Rank::Waits,
            msg!("offers-today-chosen", count, offer = &offer.name),
            path(&offer.offer),
            line,
        )
        .trailing_text(locale().day(&newest.at).render())
        .cause(&newest.who.person)
        .caveat("offers-chosen-next")
        .notification("offers-notice-chosen", "offers-notice-chosen-how")
    };

    if recent.len() > CHOICES_APART {
        return vec![item(
            recent.len(),
            recent[0],
            join_short_list(recent.iter().map(|choice| link(&choice.who))),
        )];
    }

    let one = |choice: &OwnChoiceJson| {
        item(1, choice, link(&choice.who))
            .action(customer_path(&choice.who.person), "offers-today-customer")
    };
    recent.into_iter().map(one).collect()
}

/// What waits for the company, and a section with what does not: the wishes of strangers.
pub async fn today(reader: &NewsContext) -> Result<(Vec<NewsItem>, Option<Markup>), ClientError> {
    let selling = reader.call(ShowSelling::new()).await?;
    let newest = reader
        .list_first_page(ListOwnOffers::new().limit(OFFERS_READ))
        .await?;
    let offers = selling
        .standing
        .iter()
        .chain(newest.iter().filter(|offer| offer.followers.is_none()));
    let section = html! {
        section.part {
            (subheading("offers-place"))
            (link_line(format!("{WISHES}?from=markets"), msg!("offers-today-markets", count = selling.on_boards)))
        }
    };
    Ok((
        offers.flat_map(chosen).chain(waiting(&selling)).collect(),
        (selling.on_boards > 0).then_some(section),
    ))
}
