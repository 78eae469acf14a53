//! What a company's Today and its notifications say of wishes and choices.

use std::{cmp::Reverse, time::Duration};

use allod_api::{ListOwnOffers, SellingJson, ShowSelling};
use allod_client::ClientError;
use allod_formats::time_text::now;
use allod_messages::customers::when;
use maud::{Markup, Render, html};

use super::{WISHES, path};
use crate::{
    computer::customers::link,
    framework::{Item, Rank, Reader, parts::*},
};

/// A choice stays on Today for this long.
const RECENT: Duration = Duration::from_secs(7 * 86_400);
const CHOICES_SHOWN: usize = 5;
/// Choices are looked for among the standing offers, and so many of the newest others.
const OFFERS_READ: usize = 200;

/// The news for the notifications.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    Ok(Vec::from_iter(waiting(&reader.call(ShowSelling::new()).await?)))
}

fn waiting(selling: &SellingJson) -> Option<Item> {
    let (title, line) = (say_text(msg!("offers-today-wishes", count = selling.unanswered)), "offers-today-how");
    let item = Item::new(Rank::Waits, title.render(), format!("{WISHES}?from=customers"), line).lasting();
    (selling.unanswered > 0).then(|| item.notice(title, line))
}

/// What waits for the company, and a section with what does not: choices, and the wishes of strangers.
pub async fn today(reader: &Reader) -> Result<(Option<Item>, Option<Markup>), ClientError> {
    let selling = reader.call(ShowSelling::new()).await?;
    let newest = reader.items(ListOwnOffers::new().limit(OFFERS_READ)).await?;
    let offers = selling.standing.iter().chain(newest.iter().filter(|offer| offer.followers.is_none()));
    let mut choices = Vec::from_iter(offers.flat_map(|offer| offer.choices.iter().map(move |choice| (offer, choice))));
    choices.retain(|(_, choice)| now().since(choice.at.0) < RECENT);
    choices.sort_by_key(|(_, choice)| Reverse(choice.at));
    let section = html! {
        section.part {
            (subheading("offers-place"))
            @if selling.on_boards > 0 {
                (link_line(format!("{WISHES}?from=markets"), msg!("offers-today-markets", count = selling.on_boards)))
            }
            ul.happened {
                @for (offer, choice) in choices.iter().take(CHOICES_SHOWN) {
                    @let (who, offer) = (link(&choice.who), name_link(path(&offer.offer), &offer.name));
                    li { (when(&locale(), choice.at)) p { (msg!("offers-today-chosen", who, offer)) } }
                }
            }
        }
    };
    Ok((waiting(&selling), (selling.on_boards > 0 || !choices.is_empty()).then_some(section)))
}
