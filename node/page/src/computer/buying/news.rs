//! News for Today: offers that the user has not looked at, and a choice that failed. No market is asked for it.

use std::collections::HashSet;

use allod_api::{CompareOffers, ListWishes};
use allod_client::ClientError;

use super::{
    parts::{card_id, path, seller, standing},
    visits,
};
use crate::framework::{Item, Rank, Reader};

pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (locale, mut news) = (&reader.locale, Vec::new());
    let wishes = reader.items(ListWishes::new()).await?;
    for wish in wishes.iter().filter(|wish| wish.is_open()) {
        let (link, text) = (path(&wish.intent).as_str().to_owned(), &wish.text);
        let notice = |id| (locale.text(id), locale.text("wishes-page-notice-line"));
        if wish.choice.as_ref().is_some_and(|choice| !choice.is_cancelled()) {
            let (title, line) = notice("wishes-page-notice-failed");
            let failed = locale.say(msg!("wishes-page-news-failed", text));
            news.push(Item::new(Rank::Waits, failed, link, standing(locale, wish)).notice(title, line));
            continue;
        }
        let comparison = reader.call(CompareOffers::new(&wish.intent).offline(true)).await?;
        let unseen = visits::unseen(reader.page(), &comparison);
        let mut sellers = Vec::from_iter(unseen.iter().map(|offer| seller(offer)));
        sellers.sort_unstable();
        sellers.dedup();
        if sellers.is_empty() {
            continue;
        }
        let cards: HashSet<_> = unseen.iter().map(|offer| card_id(offer)).collect();
        let title = locale.say(msg!("wishes-page-news", count = cards.len(), text));
        let line = locale.about_all("wishes-page-news-from", &sellers);
        let item = |rank| Item::new(rank, title, link, line).end(locale.until(wish.until.known()));
        // She waits for what she asked for. A standing offer is no reason to disturb her.
        news.push(if unseen.iter().any(|offer| offer.quote) {
            let (title, line) = notice("wishes-page-notice");
            item(Rank::Waits).notice(title, line)
        } else {
            item(Rank::Dearer)
        });
    }
    Ok(news)
}
