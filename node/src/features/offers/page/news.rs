//! What a company's Today and its notifications say of wishes and choices.

use std::time::Duration;

use allod_formats::time_text::now;
use maud::{Markup, html};

use super::{WISHES, path};
use crate::{
    client::{ClientError, Url},
    features::{
        customers::wording::link,
        offers::json::{OwnOfferJson, SellingJson},
    },
    page::{Item, Locale, Rank, Reader, bdi, time},
};

/// A choice stays on Today for this long.
const RECENT: Duration = Duration::from_secs(7 * 86_400);
const CHOICES_SHOWN: usize = 5;
/// Choices are looked for among the standing offers, and so many of the newest others.
const OFFERS_READ: &str = "200";

/// The news for the notifications.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    Ok(waiting(&reader.locale, &reader.get(&Url::new("/v1/selling")).await?).into_iter().collect())
}

fn waiting(locale: &Locale, selling: &SellingJson) -> Option<Item> {
    let (title, line) =
        (locale.text("offers-today-wishes", [("count", selling.unanswered.into())]), "offers-today-how");
    let item = Item::new(Rank::Waits, html! { (title) }, format!("{WISHES}?from=customers"), locale.word(line));
    (selling.unanswered > 0).then(|| item.notice(title, locale.text(line, [])))
}

/// What waits for the company, and a section with what does not: choices, and the wishes of strangers.
pub async fn today(reader: &Reader) -> Result<(Option<Item>, Option<Markup>), ClientError> {
    let (selling, locale): (SellingJson, _) = (reader.get(&Url::new("/v1/selling")).await?, &reader.locale);
    let newest: Vec<OwnOfferJson> = reader.items(&Url::new("/v1/offers").with("limit", OFFERS_READ)).await?;
    let offers = selling.standing.iter().chain(newest.iter().filter(|offer| offer.followers.is_none()));
    let mut choices = Vec::from_iter(offers.flat_map(|offer| offer.choices.iter().map(move |choice| (offer, choice))));
    choices.retain(|(_, choice)| time(&choice.at).is_some_and(|at| now().since(at) < RECENT));
    choices.sort_by(|one, other| other.1.at.cmp(&one.1.at));
    let section = html! {
        section.part {
            h2 { (locale.word("offers-place")) }
            @if selling.on_boards > 0 {
                p {
                    a href={ (WISHES) "?from=markets" } {
                        (locale.say("offers-today-markets", [("count", selling.on_boards.into())]))
                    }
                }
            }
            ul.happened {
                @for (offer, choice) in choices.iter().take(CHOICES_SHOWN) {
                    @let chosen = html! { a href=(path(&offer.offer)) { (bdi(&offer.name)) } };
                    @let parts = [("who", link(locale, &choice.who).into()), ("offer", chosen.into())];
                    li { (when(locale, &choice.at)) p { (locale.say("offers-today-chosen", parts)) } }
                }
            }
        }
    };
    Ok((waiting(locale, &selling), (selling.on_boards > 0 || !choices.is_empty()).then_some(section)))
}

pub(super) fn when(locale: &Locale, at: &str) -> Markup {
    html! { time datetime=(at) { (time(at).map(|at| locale.moment(at)).unwrap_or_default()) } }
}
