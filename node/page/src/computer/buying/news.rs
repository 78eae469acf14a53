//! News for Today: offers that the user has not looked at, and a choice that failed. No market is asked for it.

use allod_api::{CompareOffers, ListWishes};
use allod_client::ClientError;
use itertools::Itertools;

use super::{
    parts::{card_id, path, seller, standing},
    visits,
};
use crate::framework::{Item, Rank, Reader, parts::*};

pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let mut news = Vec::new();
    let wishes = reader.items(ListWishes::new()).await?;
    for wish in wishes.iter().filter(|wish| wish.is_open()) {
        let (link, text) = (path(&wish.intent), &wish.text);
        if wish.choice.as_ref().is_some_and(|choice| !choice.is_cancelled()) {
            let item = Item::new(Rank::Waits, msg!("wishes-page-news-failed", text), link, standing(wish));
            news.push(item.notice("wishes-page-notice-failed", "wishes-page-notice-line"));
            continue;
        }
        let comparison = reader.call(CompareOffers::new(&wish.intent).offline(true)).await?;
        let unseen = visits::unseen(reader.page(), comparison);
        if unseen.is_empty() {
            continue;
        }
        let sellers = unseen.iter().map(seller).sorted().dedup().collect_vec();
        let title = msg!("wishes-page-news", count = unseen.iter().map(card_id).unique().count(), text);
        let line = locale().about_all("wishes-page-news-from", &sellers);
        let item = |rank| Item::new(rank, title, link, line).end(locale().until(wish.until.known()));
        // The user waits for a quote. A standing offer is no reason to disturb them.
        news.push(if unseen.iter().any(|offer| offer.quote) {
            item(Rank::Waits).notice("wishes-page-notice", "wishes-page-notice-line")
        } else {
            item(Rank::Dearer)
        });
    }
    Ok(news)
}
