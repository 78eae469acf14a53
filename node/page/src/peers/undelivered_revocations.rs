//! Notes and news items about a peer that has not heard of a revocation.

use std::time::Duration;

use allod_api::{CopyAccess, ListUntold, PeerJson, ShowPeer, UntoldJson, UntoldPeerJson, Url};
use allod_client::ClientError;
use allod_formats::time_text;
use allod_messages::delivery::Progress;
use allod_protocol::step::command::DeliveryObstacle;
use maud::{Markup, html};

use crate::framework::{
    LINES_PER_PAGE, NewsContext, NewsItem, Rank, company_path, list_held_details, list_own_details,
    parts::*, timestamp_of,
};

/// How long Today keeps showing it after the peer's time to read has run out.
const SHOWN_AFTER: Duration = Duration::from_secs(30 * 86_400);

fn access(untold: &UntoldJson) -> CopyAccess {
    CopyAccess::at(time_text::now(), untold.readable_until)
}

fn title(peer: &str, untold: &UntoldJson) -> Markup {
    let selectors = &untold.selectors;
    let things = if untold.everything {
        say("revoke-anything")
    } else if access(untold) == CopyAccess::Over {
        list_own_details(selectors)
    } else {
        list_held_details(selectors)
    };
    if Progress::from_undelivered(untold).may_go_to_copy() {
        return say(msg!("page-untold-title-copy", peer, things));
    }
    say(msg!("page-untold-title", peer, things))
}

fn line(view: &PeerJson, untold: &UntoldJson) -> Markup {
    let peer = view.peer.as_str();
    // Such a company is not unreachable, and may have no copy left.
    if view.unrecognised.is_some() {
        return say_about("unrecognised-taken", peer);
    }

    let progress = Progress::from_undelivered(untold).with_peer_state(view);
    let status = if progress.is_unreached() {
        msg!(
            "page-untold-away",
            peer,
            since = locale().since(untold.since.0)
        )
    } else {
        progress.revocation_message(peer, &view.markets)
    };
    let until = locale().until(timestamp_of(&untold.readable_until));
    say(msg!(
        "page-untold-line",
        status = say(status),
        until,
        reading = access(untold).as_str().to_owned()
    ))
}

/// The screen that looks for a peer at the addresses of a new code.
pub fn moved_path(peer: &str) -> Url {
    Url::new("/connect").with_param("moved", peer)
}

/// Renders the sentence for lists, if a revocation has not reached the peer.
pub fn short(peer: &PeerJson) -> Option<Markup> {
    Some(bold(title(&peer.peer, peer.untold.as_ref()?)))
}

/// Renders the note for a company's page, if a revocation has not reached it.
pub fn note(peer: &PeerJson) -> Option<Markup> {
    let name = &peer.peer;
    let untold = peer.untold.as_ref()?;
    let progress = Progress::from_undelivered(untold).with_peer_state(peer);
    let is_wait = progress.may_go_to_copy() || progress.because == Some(DeliveryObstacle::Paused);
    let advice = if is_wait {
        say_about("page-untold-do-wait", name)
    } else if progress.because == Some(DeliveryObstacle::Market) {
        say_about("page-untold-do-market", name)
    } else {
        say_about("page-untold-do", name)
    };

    Some(html! {
        div.note #untold {
            (bold_line(title(name, untold)))
            p { (line(peer, untold)) }
            p { (advice) }
            @if !is_wait { (link_line(moved_path(name), say_about("page-relocated-link", name))) }
        }
    })
}

/// Returns a news item for each peer that a revocation has not reached.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let all = reader.list_first_page(ListUntold::new()).await?;
    let now = time_text::now();
    let is_news = |one: &UntoldPeerJson| {
        one.untold
            .readable_until
            .is_none_or(|until| now < until.0.after(SHOWN_AFTER))
    };
    let mut items = Vec::new();
    for UntoldPeerJson { peer, untold } in all.into_iter().filter(is_news).take(LINES_PER_PAGE) {
        let view = reader.call(ShowPeer::new(&peer)).await?;
        let rank = if access(&untold) == CopyAccess::Over {
            Rank::Ends
        } else {
            Rank::Overdue
        };
        let path = company_path(&peer);
        let item = NewsItem::new(rank, title(&peer, &untold), &path, line(&view, &untold))
            .action(path + "#untold", "page-untold-what")
            .cause(format!("{} {:?}", untold.since, untold.selectors))
            .done_label("page-today-ignore")
            .notification(
                msg!("page-untold-notice", peer = &peer),
                "page-untold-notice-then",
            );
        items.push(item);
    }
    Ok(items)
}
