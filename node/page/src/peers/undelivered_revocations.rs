//! The notice, the tag and the news item about a peer that has not heard of a revocation.

use std::time::Duration;

use allod_api::{CopyAccess, ListUntold, PeerJson, ShowPeer, UntoldJson, UntoldPeerJson, Url};
use allod_client::ClientError;
use allod_formats::time_text;
use allod_messages::delivery::Progress;
use allod_protocol::step::command::DeliveryObstacle;
use maud::{Markup, html};

use crate::framework::{
    LINES_PER_PAGE, NewsContext, NewsItem, Rank, bdi, company_path, list_held_details,
    list_own_details, parts::*, timestamp_of,
};

/// How long Today keeps showing it after the peer's time to read has run out.
const SHOWN_AFTER: Duration = Duration::from_secs(30 * 86_400);
/// The screen that asks for the login of a proxy.
const RELAYS_PATH: &str = "/settings/relays";

/// The screen that looks for a peer at the addresses of a new code.
pub fn moved_path(peer: &str) -> Url {
    Url::new("/connect").with_param("moved", peer)
}

/// Renders the tag for lists, if a revocation has not reached the peer.
pub fn state_tag(peer: &PeerJson) -> Option<Markup> {
    peer.untold
        .as_ref()
        .map(|_| tag(Tone::Ask, "label-taking-back"))
}

/// Returns the notice for a company's page, if a revocation has not reached it.
pub fn notice(peer: &PeerJson) -> Option<Notice> {
    let name = &peer.peer;
    let untold = peer.untold.as_ref()?;
    let progress = Progress::from_undelivered(untold).with_peer_state(peer);
    let title_id = if progress.may_go_to_copy() {
        "page-untold-title-copy"
    } else {
        "page-untold-title"
    };

    let text = html! {
        (describe_delivery(peer, untold)) " " (describe_access(untold)) " " (say_about("page-untold-do", name))
    };
    let mut notice = Notice::new(Icon::Clock, text).title(msg!(
        title_id,
        peer = name,
        things = list_revoked_details(untold)
    ));

    let can_only_wait =
        progress.may_go_to_copy() || progress.because == Some(DeliveryObstacle::Paused);
    if progress.waits_for_login() {
        notice = notice.link(RELAYS_PATH, "page-untold-login");
    } else if !can_only_wait {
        notice = notice.link(moved_path(name), "page-untold-new-code");
    }
    Some(notice)
}

/// Returns a news item for each peer that a revocation has not reached.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let all = reader.list_first_page(ListUntold::new()).await?;
    let now = time_text::now();
    let is_recent = |one: &UntoldPeerJson| {
        one.untold
            .readable_until
            .is_none_or(|until| now < until.0.after(SHOWN_AFTER))
    };

    let mut items = Vec::new();
    for UntoldPeerJson { peer, untold } in all.into_iter().filter(is_recent).take(LINES_PER_PAGE) {
        items.push(untold_item(
            &reader.call(ShowPeer::new(&peer)).await?,
            &untold,
        ));
    }
    Ok(items)
}

fn untold_item(peer: &PeerJson, untold: &UntoldJson) -> NewsItem {
    let name = &peer.peer;
    let rank = if copy_access(untold) == CopyAccess::Over {
        Rank::Ends
    } else {
        Rank::Overdue
    };
    let progress = Progress::from_undelivered(untold).with_peer_state(peer);
    let line = html! {
        @if progress.is_unreached() {
            (say("told-keep-open")) " " (describe_access(untold))
        } @else {
            (describe_delivery(peer, untold)) " " (describe_access(untold))
        }
    };

    let path = company_path(name);
    let (action_path, action) = if progress.waits_for_login() {
        (RELAYS_PATH, "page-untold-login")
    } else {
        (path.as_str(), "label-review")
    };
    NewsItem::new(rank, bdi(name), &path, line)
        .icon(Icon::TakeBack)
        .tag(Tone::Ask, "label-taking-back")
        .action(action_path, action)
        .cause(format!("{} {:?}", untold.since, untold.selectors))
        .notification(
            msg!("page-untold-notice", peer = name),
            "page-untold-notice-then",
        )
}

fn copy_access(untold: &UntoldJson) -> CopyAccess {
    CopyAccess::at(time_text::now(), untold.readable_until)
}

/// Lists what was taken back, highlighted while the peer can still read it.
fn list_revoked_details(untold: &UntoldJson) -> Markup {
    if untold.everything {
        say("revoke-anything")
    } else if copy_access(untold) == CopyAccess::Over {
        list_own_details(&untold.selectors)
    } else {
        list_held_details(&untold.selectors)
    }
}

/// Says how far the revocation has come.
fn describe_delivery(peer: &PeerJson, untold: &UntoldJson) -> Markup {
    let progress = Progress::from_undelivered(untold).with_peer_state(peer);
    if progress.is_unreached() {
        let since = locale().since(untold.since.0);
        say(msg!("page-untold-away", peer = &peer.peer, since))
    } else {
        say(progress.revocation_message(&peer.peer))
    }
}

/// Says how long the peer can read its copy.
fn describe_access(untold: &UntoldJson) -> Markup {
    let until = locale().until(timestamp_of(&untold.readable_until));
    let reading = copy_access(untold).as_str().to_owned();
    say(msg!("page-untold-line", until, reading))
}
