//! News for Today: offers that she has not looked at, and a choice that failed. No market is asked for it.

use std::collections::HashSet;

use super::{
    parts::{card_id, is_open, offline, path, seller, standing},
    visits,
};
use crate::{
    client::{ClientError, Url},
    features::wishes::{
        json::{ComparisonJson, WishJson},
        wording::is_cancelled,
    },
    page::{Item, Rank, Reader, time},
};

pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (locale, mut news) = (&reader.locale, Vec::new());
    let wishes: Vec<WishJson> = reader.items(&Url::new("/v1/wishes")).await?;
    for wish in wishes.iter().filter(|wish| is_open(wish)) {
        let (link, text) = (path(&wish.intent).as_str().to_owned(), || ("text", (&wish.text).into()));
        let notice = |id| (locale.text(id, []), locale.text("wishes-page-notice-line", []));
        if wish.choice.as_ref().is_some_and(|choice| !is_cancelled(choice)) {
            let (title, line) = notice("wishes-page-notice-failed");
            let failed = locale.say("wishes-page-news-failed", [text()]);
            news.push(Item::new(Rank::Waits, failed, link, standing(locale, wish)).notice(title, line));
            continue;
        }
        let comparison: ComparisonJson = reader.get(&offline(&wish.intent)).await?;
        let unseen = visits::unseen(reader.page(), &comparison);
        let mut sellers = Vec::from_iter(unseen.iter().map(|offer| seller(offer)));
        sellers.sort_unstable();
        sellers.dedup();
        if sellers.is_empty() {
            continue;
        }
        let cards: HashSet<_> = unseen.iter().map(|offer| card_id(offer)).collect();
        let title = locale.say("wishes-page-news", [("count", cards.len().into()), text()]);
        let line = locale.about_all("wishes-page-news-from", &sellers);
        let item = |rank| Item::new(rank, title, link, line).end(locale.until(time(&wish.until)));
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
