//! News for Today: offers that the user has not looked at, and what follows a choice. No market is
//! asked for it.

use allod_api::{CompareOffers, ListWishes, SwitchStage, WishJson};
use allod_client::ClientError;
use allod_messages::buying;
use itertools::Itertools;
use maud::html;

use super::{
    parts::{card_id, chosen_seller, path, seller, standing},
    switching::how_it_ends,
    visits,
};
use crate::framework::{NewsContext, NewsItem, Rank, parts::*};

pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let mut news = Vec::new();
    let wishes = reader.list_first_page(ListWishes::new()).await?;
    for wish in wishes.iter().filter(|wish| wish.is_open()) {
        let link = path(&wish.intent);
        let text = &wish.text;
        if let Some(choice) = wish.choice.as_ref().filter(|choice| !choice.is_cancelled()) {
            let item = NewsItem::new(
                Rank::Waits,
                msg!("wishes-page-news-failed", text),
                link,
                standing(wish),
            );
            let item = item.cause(&choice.offer);
            news.push(item.notification("wishes-page-notice-failed", "wishes-page-notice-line"));
            continue;
        }

        let comparison = reader
            .call(CompareOffers::new(&wish.intent).offline(true))
            .await?;
        let unseen = visits::unseen(reader.page(), comparison);
        if unseen.is_empty() {
            continue;
        }

        let sellers = unseen.iter().map(seller).sorted().dedup().collect_vec();
        let title = msg!(
            "wishes-page-news",
            count = unseen.iter().map(card_id).unique().count(),
            text
        );
        let line = locale().say_about_peers("wishes-page-news-from", &sellers);
        let item = |rank| {
            NewsItem::new(rank, title, &link, line)
                .trailing_text(locale().until(wish.until.known()))
                .deadline(locale().local_date(wish.until.0))
                .cause(unseen.iter().map(card_id).sorted().join(" "))
                .action(&link, "wishes-page-compare-offers")
        };

        // The user waits for a quote. A standing offer is no reason to disturb them.
        news.push(if unseen.iter().any(|offer| offer.quote) {
            item(Rank::Waits).notification("wishes-page-notice", "wishes-page-notice-line")
        } else {
            item(Rank::Dearer)
        });
    }

    news.extend(wishes.iter().filter_map(|wish| next_step(reader, wish)));
    Ok(news)
}

/// What is left to do for a chosen offer. Its buttons move the switch on, so the wish's screen says
/// the same.
fn next_step(reader: &NewsContext, wish: &WishJson) -> Option<NewsItem> {
    let choice = wish.chosen()?;
    let switch = wish.switch.as_ref()?;
    let link = path(&wish.intent);
    let peer = chosen_seller(choice);
    if wish.is_waiting() {
        let title = say_about("wishes-page-waiting", peer);
        return Some(NewsItem::new(Rank::Ends, title, link, standing(wish)).cause(&choice.offer));
    }

    let old = switch
        .replaces
        .as_ref()
        .filter(|old| old.cancellation.is_none());
    let (title, line, next, button) = match switch.stage.known()? {
        SwitchStage::Chosen => {
            let line = html! {
                (say_about(buying::next_step_id(choice), peer)) @if old.is_some() { " " (say("wishes-switch-wait")) }
            };
            (
                say_about("wishes-switch-confirm", peer),
                line,
                SwitchStage::Confirmed,
                "wishes-switch-is-confirmed",
            )
        }
        SwitchStage::Confirmed => {
            let old = old?;
            let line = html! {
                @if old.guessed { (say("wishes-switch-news-guessed")) " " } (say(how_it_ends(wish, choice, old)))
            };
            (
                say_about("wishes-switch-news-end", &old.company),
                line,
                SwitchStage::Done,
                "wishes-switch-is-done",
            )
        }
        SwitchStage::Done | SwitchStage::Dropped => return None,
    };

    let finish = html! {
        form method="post" action=(reader.form_action(path(&wish.intent).literal_segment("switch"))) {
            button.plain name="stage" value=(next.as_str()) { (say(button)) }
        }
    };
    let item = NewsItem::new(Rank::Waits, title, &link, line)
        .action(&link, "wishes-switch-see")
        .further_actions(finish);
    Some(item.cause(next.as_str()).without_done_button())
}
