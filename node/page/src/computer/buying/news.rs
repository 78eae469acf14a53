//! News for Today: offers that the user has not looked at, and what follows a choice. No market is
//! asked for it.

use allod_api::{CompareOffers, ComparedJson, ListWishes, SwitchStage, WishJson};
use allod_client::ClientError;
use itertools::Itertools;
use maud::html;

use super::{
    parts::{card_id, chosen_seller, failed_choice, seller, wish_path},
    visits,
};
use crate::{
    framework::{NewsContext, NewsItem, Rank, bdi, parts::*},
    rights::summary::contract_matter,
};

pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let mut news = Vec::new();
    let wishes = reader.list_first_page(ListWishes::new()).await?;
    for wish in wishes.iter().filter(|wish| wish.is_open()) {
        if let Some(item) = failed_choice_item(wish) {
            news.push(item);
            continue;
        }

        let comparison = reader
            .call(CompareOffers::new(&wish.intent).offline(true))
            .await?;
        let unseen = visits::unseen(reader.page(), comparison);
        if !unseen.is_empty() {
            news.push(new_offers_item(wish, &unseen));
        }
    }

    news.extend(
        wishes
            .iter()
            .filter_map(|wish| next_step_item(reader, wish)),
    );
    Ok(news)
}

fn failed_choice_item(wish: &WishJson) -> Option<NewsItem> {
    let choice = failed_choice(wish)?;
    let item = NewsItem::new(
        Rank::Waits,
        bdi(&wish.text),
        wish_path(&wish.intent),
        "wishes-page-news-failed",
    )
    .icon(Icon::Offer)
    .tag(Tone::Bad, "wishes-page-state-failed")
    .cause(&choice.offer)
    .notification("wishes-page-notice-failed", "wishes-page-notice-line");
    Some(item)
}

fn new_offers_item(wish: &WishJson, unseen: &[ComparedJson]) -> NewsItem {
    let path = wish_path(&wish.intent);
    let sellers = join_short_names(unseen.iter().map(seller).sorted().dedup());
    let count = unseen.iter().map(card_id).unique().count();
    // The user waits for a quote. A standing offer is no reason to disturb them.
    let has_quote = unseen.iter().any(|offer| offer.quote);
    let rank = if has_quote { Rank::Waits } else { Rank::Dearer };

    let item = NewsItem::new(
        rank,
        bdi(&wish.text),
        &path,
        msg!("wishes-page-news", count, sellers),
    )
    .icon(Icon::Offer)
    .deadline(locale().local_date(wish.until.0))
    .tag(
        Tone::Plain,
        msg!("wishes-page-news-until", day = locale().day(&wish.until)),
    )
    .cause(unseen.iter().map(card_id).sorted().join(" "))
    .action(&path, "wishes-page-compare-offers");
    if has_quote {
        item.notification("wishes-page-notice", "wishes-page-notice-line")
    } else {
        item
    }
}

/// What is left to do for a chosen offer. Its menu moves the switch on, so the wish's screen says
/// the same.
fn next_step_item(reader: &NewsContext, wish: &WishJson) -> Option<NewsItem> {
    let choice = wish.chosen()?;
    let switch = wish.switch.as_ref()?;
    let path = wish_path(&wish.intent);
    let seller = bdi(chosen_seller(choice));
    if wish.is_waiting() {
        let item = NewsItem::new(Rank::Ends, seller, path, "wishes-page-news-waiting");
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
                "wishes-switch-news-wait"
            } else {
                "wishes-switch-news-confirm"
            };
            let item = NewsItem::new(Rank::Waits, seller, &path, line);
            (item, SwitchStage::Confirmed, "wishes-switch-is-confirmed")
        }
        SwitchStage::Confirmed => {
            let old = old?;
            let line = if old.guessed {
                "wishes-switch-news-guessed"
            } else {
                "wishes-switch-news-end"
            };
            let item = NewsItem::new(Rank::Waits, bdi(&old.company), &path, line)
                .matter(contract_matter(&old.company));
            (item, SwitchStage::Done, "wishes-switch-is-done")
        }
        SwitchStage::Done | SwitchStage::Dropped => return None,
    };

    let finish = html! {
        form method="post" action=(reader.form_action(wish_path(&wish.intent).literal_segment("switch"))) {
            button name="stage" value=(next_stage.as_str()) { (say(button)) }
        }
    };
    let item = item
        .icon(Icon::Contract)
        .action(&path, "wishes-switch-title")
        .menu_item(finish);
    Some(item.cause(next_stage.as_str()).without_done_button())
}
