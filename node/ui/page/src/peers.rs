//! What the page says of doubts about who restored a backup, and what the person can do about them.

pub(crate) mod claims;
pub(crate) mod undelivered_revocations;

use allod_api::{DoubtJson, PeerJson};
use allod_messages::HtmlExt;
use allod_protocol::step::command::GrantState;
use futures::future::try_join_all;
use maud::{Html, html};

use crate::framework::{
    Field, NewsItem, PageContext, PageError, Rank, Routes, bdi, company_path,
    customer_names::petname_text, customer_path, overview::has_notable_doubts, parts::*,
    revoke_path,
};

/// How many doubted companies Today lists, and how many whose loans are paused.
const ITEMS_PER_KIND: usize = 3;
/// Concurrent requests are limited, because the control socket has other callers too.
const CONCURRENT_REQUESTS_MAX: usize = 10;

pub fn routes() -> Routes {
    claims::routes()
}

/// Renders the tag of a company that is in doubt, for lists.
pub fn doubt_tag(peer: &PeerJson) -> Option<Html> {
    let tone = if has_alarming_doubts(peer) {
        Tone::Bad
    } else {
        Tone::Ask
    };
    has_notable_doubts(peer).then(|| tag(tone, "page-doubt-tag"))
}

/// Renders the sentence of one doubt.
pub fn describe_doubt(peer: &PeerJson, doubt: &DoubtJson) -> Html {
    let id = match doubt.id.as_str() {
        DoubtJson::PAUSED => "page-doubt-paused",
        DoubtJson::BACKUP_WAITS => "page-doubt-backup-waits",
        DoubtJson::RESTORE_WAITS => DoubtJson::RESTORE_WAITS,
        DoubtJson::HOME_RUNS => "page-doubt-home-runs",
        DoubtJson::TWICE => "page-doubt-twice",
        DoubtJson::DECLINED => "page-doubt-declined",
        DoubtJson::APPROVED => "page-claim-accepted",
        DoubtJson::LOANS_ENDED => "page-doubt-loans-ended",
        "doubt-rival" => "page-doubt-rival",
        "doubt-contested" => "page-doubt-contested",
        "doubt-we-are-older" => "page-doubt-we-are-older",
        "doubt-we-are-replaced" => "page-doubt-we-are-replaced",
        "doubt-we-are-contested" => "page-doubt-we-are-contested",
        "doubt-we-have-a-rival" => "page-doubt-we-have-a-rival",
        DoubtJson::WE_ARE_PAUSED => "page-doubt-we-are-paused",
        DoubtJson::WE_NEED_A_YES => "page-doubt-we-need-a-yes",
        DoubtJson::WE_NEED_WORDS => "page-doubt-we-need-words",
        _ => "page-doubt-tag",
    };
    html! {
        (say(msg!(id, peer = petname_text(peer), at = locale().day(&doubt.at))))
        @if doubt.is_objection() { " " (say(msg!("page-doubt-words", words = doubt.words.join(" ")))) }
        @if let Some(check) = &peer.restore_check && doubt.is_claim() {
            " " (msg!("domain-restore-awaited", site = check.site()))
        }
    }
}

/// Renders the sentences of all doubts about a peer.
fn describe_doubts(peer: &PeerJson) -> Html {
    html! { @for doubt in &peer.doubts { (describe_doubt(peer, doubt)) " " } }
}

/// Whether the doubt ends neither with time nor with a yes from either side.
fn is_lasting(doubt: &DoubtJson) -> bool {
    let passing = [DoubtJson::APPROVED, DoubtJson::LOANS_ENDED];
    !doubt.is_claim() && !doubt.is_objection() && !passing.contains(&doubt.id.as_str())
}

/// Where a notice about a peer stands.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Place {
    /// On the peer's own page.
    OwnPage,
    /// On a request or a receipt, where she is in a hurry to lend. A company with a verified site
    /// can't ask for her yes there.
    BesideLoan,
}

/// Returns the notice about a peer's doubts, lost messages or restore, with what the person can do.
pub fn doubt_notice(context: &PageContext, peer: &PeerJson, place: Place) -> Option<Notice> {
    let name = &peer.peer;
    let problems = html! {
        @if let Some(relay) = &peer.lost_mailbox_at { (msg!("relays-lost-peer", peer = name, relay)) " " }
        (describe_doubts(peer))
    };
    if problems.is_empty() {
        let check = peer.restore_check.as_ref()?;
        let at = locale().day(check.confirmed.as_ref()?);
        let text = msg!(
            "domain-restore-confirmed",
            peer = name,
            site = check.site(),
            at
        );
        return Some(Notice::new(Icon::Check, text));
    }

    // Every restore has to be confirmed, so that alone is not red.
    let notice = if has_alarming_doubts(peer) || peer.lost_mailbox_at.is_some() {
        Notice::warning(problems)
    } else {
        Notice::new(Icon::Clock, problems)
    };
    Some(notice.action(render_doubt_actions(context, peer, place)))
}

/// Whether a doubt shows that two nodes use one name.
fn has_alarming_doubts(peer: &PeerJson) -> bool {
    let contested = [
        DoubtJson::HOME_RUNS,
        DoubtJson::TWICE,
        DoubtJson::WE_NEED_WORDS,
    ];
    peer.doubts
        .iter()
        .any(|doubt| is_lasting(doubt) || contested.contains(&doubt.id.as_str()))
}

fn render_doubt_actions(context: &PageContext, peer: &PeerJson, place: Place) -> Html {
    let name = &peer.peer;
    let may_decide = context.is_owner() && (place == Place::OwnPage || !peer.awaits_domain());
    // While she is not believed, she can always end her loans or start anew.
    let may_leave =
        peer.doubts.iter().any(is_lasting) || (peer.objection().is_some() && !context.is_company());
    html! {
        @if peer.open_claim().is_some() && may_decide {
            (row_link(claims::claim_path(peer), "label-review", bdi(name)))
        }
        @if may_leave {
            @if peer.needs_sweep() && !context.is_company() {
                (row_link(revoke_path(name, &[]), "page-take-back-all", bdi(name)))
            }
            (row_link(company_path(name) + "/end", "page-end-link", bdi(name)))
        }
    }
}

/// Loads Today's items for the first few companies that are in doubt, or whose loans are paused.
pub async fn load_doubt_items(context: &PageContext) -> Result<Vec<NewsItem>, PageError> {
    let overview = context.load_overview().await?;
    let mut doubted = Vec::new();
    let mut paused = Vec::new();
    for (name, company) in &overview.companies {
        if company.is_doubted {
            doubted.push(name.as_str());
        } else if !company.is_restored
            && company
                .grants
                .iter()
                .any(|grant| grant.state == GrantState::Suspended)
        {
            paused.push(name.as_str());
        }
    }
    doubted.truncate(ITEMS_PER_KIND);
    paused.truncate(ITEMS_PER_KIND);

    let mut items = Vec::new();
    for peer in views(context, &doubted).await? {
        items.extend(doubt_item(context, &peer));
    }
    for name in paused {
        items.push(pinned_item(
            bdi(name),
            company_path(name),
            "page-paused-line",
        ));
    }
    Ok(items)
}

/// Returns Today's item for a peer that is in doubt.
pub fn doubt_item(context: &PageContext, peer: &PeerJson) -> Option<NewsItem> {
    if peer.doubts.is_empty() {
        return None;
    }

    let name = &peer.peer;
    let link = if context.is_company() {
        customer_path(&peer.id)
    } else {
        company_path(name)
    };
    let item = pinned_item(bdi(&petname_text(peer)), link, describe_doubts(peer));
    let item = if has_alarming_doubts(peer) {
        item.icon(Icon::Warning)
    } else {
        item.icon(Icon::Clock)
    };
    Some(if peer.open_claim().is_some() {
        item.action(claims::claim_path(peer), "label-review")
    } else {
        item
    })
}

/// Returns an item that can't be hidden. It is due today, so it stands near the top and can't be
/// postponed.
pub fn pinned_item(name: Html, link: String, line: impl Phrase) -> NewsItem {
    NewsItem::new(Rank::Overdue, name, &link, line)
        .action(link, "label-review")
        .deadline(locale().day_ahead(0))
        .without_done_button()
}

/// Fetches the current state of these peers.
pub async fn views(context: &PageContext, names: &[&str]) -> Result<Vec<PeerJson>, PageError> {
    let mut peers = Vec::new();
    for batch in names.chunks(CONCURRENT_REQUESTS_MAX) {
        peers.extend(try_join_all(batch.iter().map(|name| context.load_peer(name))).await?);
    }
    Ok(peers)
}

/// Renders the field for a peer's name. On a company's node it never starts with a name that the
/// peer chose.
pub fn name_field(peer: &PeerJson) -> Html {
    html! {
        @if peer.self_named {
            (Field::text("chosen", "page-company-call", ""))
            (footnote("page-company-self-named"))
        } @else {
            (Field::text("name", "page-company-call", &peer.peer))
        }
        @if let Some(account) = &peer.account { (footnote(msg!("page-company-account", account))) }
    }
}
