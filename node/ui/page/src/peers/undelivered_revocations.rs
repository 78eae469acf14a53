//! The notice, the tag and the news item about a peer that has not heard of a revocation.

use std::time::Duration;

use allod_api::{
    CopyAccess, ListUndeliveredRevocations, PeerJson, ShowPeer, UndeliveredPeerJson,
    UndeliveredRevocationsJson, Url,
};
use allod_client::ClientError;
use allod_messages::{connect, delivery::Progress};
use allod_protocol::step::command::DeliveryObstacle;
use allod_text::time_text;
use maud::{Html, html};

use crate::framework::{
    LINES_PER_PAGE, NewsContext, NewsItem, Rank, bdi, company_path, list_held_details,
    list_own_details, parts::*,
};

/// How long Today keeps showing it after the peer's time to read has run out.
const SHOWN_AFTER: Duration = Duration::from_hours(30 * 24);
/// The screen that adds a relay, and asks for the login of a proxy.
const RELAYS_PATH: &str = "/settings/relays";

/// The screen that looks for a peer at the addresses of a new code.
pub fn moved_path(peer: &str) -> Url {
    Url::new("/connect").with_param("moved", peer)
}

/// Renders the tag for lists, if a revocation has not reached the peer.
pub fn state_tag(peer: &PeerJson) -> Option<Html> {
    peer.undelivered
        .as_ref()
        .map(|_| tag(Tone::Ask, "label-taking-back"))
}

/// Returns the notice for a company's page, if a revocation has not reached it.
pub fn notice(peer: &PeerJson) -> Option<Notice> {
    let name = &peer.peer;
    let undelivered = peer.undelivered.as_ref()?;
    let progress = Progress::from_undelivered(undelivered).with_peer_state(peer);
    let title_id = if progress.may_go_to_copy() {
        "page-undelivered-title-copy"
    } else {
        "page-undelivered-title"
    };

    let is_our_fault = connect::is_our_fault(&peer.failed_paths);
    let text = html! {
        (describe_delivery(peer, undelivered)) (describe_failed_paths(peer))
        " " (describe_access(undelivered)) " " (say_about("page-undelivered-do", name))
    };
    let mut notice = Notice::new(Icon::Clock, text).title(msg!(
        title_id,
        peer = name,
        things = list_revoked_details(undelivered)
    ));

    let can_only_wait = is_our_fault
        || progress.may_go_to_copy()
        || progress.because == Some(DeliveryObstacle::Paused);
    if progress.waits_for_login() {
        notice = notice.link(RELAYS_PATH, "page-undelivered-login");
    } else if let Some(relay) = connect::find_unchecked_relay(&peer.failed_paths) {
        let path = Url::new(RELAYS_PATH).with_param("relay", relay.as_str());
        notice = notice.link(path, "page-connect-add-relay");
    } else if !can_only_wait {
        notice = notice.link(moved_path(name), "page-undelivered-new-code");
    }
    Some(notice)
}

/// Says why the peer's relays and addresses were not reached. Each sentence begins with a space.
pub fn describe_failed_paths(peer: &PeerJson) -> Html {
    html! {
        @for path in connect::worth_naming(&peer.failed_paths) {
            " " (say(connect::failed_path_message(path)))
        }
    }
}

/// Returns a news item for each peer that a revocation has not reached.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let all = reader
        .list_first_page(ListUndeliveredRevocations::new())
        .await?;
    let now = time_text::now();
    let is_recent = |one: &UndeliveredPeerJson| {
        one.undelivered
            .readable_until
            .is_none_or(|until| now < until.0.after(SHOWN_AFTER))
    };

    let mut items = Vec::new();
    for UndeliveredPeerJson {
        peer, undelivered, ..
    } in all.into_iter().filter(is_recent).take(LINES_PER_PAGE)
    {
        items.push(undelivered_item(
            &reader.call(ShowPeer::new(&peer)).await?,
            &undelivered,
        ));
    }
    Ok(items)
}

fn undelivered_item(peer: &PeerJson, undelivered: &UndeliveredRevocationsJson) -> NewsItem {
    let name = &peer.peer;
    let rank = if copy_access(undelivered) == CopyAccess::Over {
        Rank::Ends
    } else {
        Rank::Overdue
    };
    let progress = Progress::from_undelivered(undelivered).with_peer_state(peer);
    let line = html! {
        @if progress.is_unreached() {
            (say("delivery-keep-open"))
        } @else {
            (describe_delivery(peer, undelivered))
        }
        (describe_failed_paths(peer)) " " (describe_access(undelivered))
    };

    let path = company_path(name);
    let (action_path, action) = if progress.waits_for_login() {
        (RELAYS_PATH, "page-undelivered-login")
    } else {
        (path.as_str(), "label-review")
    };
    NewsItem::new(rank, bdi(name), &path, line)
        .icon(Icon::TakeBack)
        .tag(Tone::Ask, "label-taking-back")
        .action(action_path, action)
        .cause(format!("{} {:?}", undelivered.since, undelivered.selectors))
        .notification(
            msg!("page-undelivered-notice", peer = name),
            "page-undelivered-notice-then",
        )
}

fn copy_access(undelivered: &UndeliveredRevocationsJson) -> CopyAccess {
    CopyAccess::at(time_text::now(), undelivered.readable_until)
}

/// Lists what was taken back, highlighted while the peer can still read it.
fn list_revoked_details(undelivered: &UndeliveredRevocationsJson) -> Html {
    if undelivered.everything {
        say("revoke-anything")
    } else if copy_access(undelivered) == CopyAccess::Over {
        list_own_details(&undelivered.selectors)
    } else {
        list_held_details(&undelivered.selectors)
    }
}

/// Says how far the revocation has come.
fn describe_delivery(peer: &PeerJson, undelivered: &UndeliveredRevocationsJson) -> Html {
    let progress = Progress::from_undelivered(undelivered).with_peer_state(peer);
    if progress.is_unreached() {
        let since = locale().since(undelivered.since.0);
        say(msg!("page-undelivered-away", peer = &peer.peer, since))
    } else {
        say(progress.revocation_message(&peer.peer))
    }
}

/// Says how long the peer can read its copy.
fn describe_access(undelivered: &UndeliveredRevocationsJson) -> Html {
    let until = say_until(&undelivered.readable_until);
    let reading = copy_access(undelivered).as_str().to_owned();
    say(msg!("page-undelivered-line", until, reading))
}
