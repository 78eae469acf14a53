//! Notes and actions on the page for doubts about who restored a backup.

pub(crate) mod lost_relationship;
pub(crate) mod undelivered_revocations;

use allod_api::{AcceptBackup, DoubtJson, PeerJson};
use allod_protocol::step::command::{GrantState, PeerState};
use maud::{Markup, html};

use crate::framework::{
    Field, PageContext, PageError, PageResult, Routes, company_path, overview::has_notable_doubts,
    parts::*, revoke_path,
};

pub fn routes() -> Routes {
    Routes::new().post("/companies/{peer}/accept-backup", accept_backup)
}

/// The sentence of a company's first doubt, for lists.
pub fn first(peer: &PeerJson) -> Option<Markup> {
    // That her own loans are paused matters more than that the company's are.
    let is_first = has_notable_doubts(peer) || peer.state != PeerState::Restored;
    let doubt = || {
        if !is_first {
            return None;
        }
        peer.doubts.first().map(|doubt| sentence(&peer.peer, doubt))
    };
    lost_relationship::short(peer).or_else(doubt)
}

fn sentence(name: &str, doubt: &DoubtJson) -> Markup {
    say(msg!(
        format!("page-{}", doubt.id),
        peer = name,
        at = locale().day(&doubt.at)
    ))
}

/// A note for each doubt, with what the person can do about it.
pub fn notes(context: &PageContext, peer: &PeerJson) -> Markup {
    let name = &peer.peer;
    let path = |action: &str| format!("{}/{action}", company_path(name));
    let yes = |action| {
        context.post_button(
            "actions",
            "second",
            path(action),
            html! { span { (say_about("page-doubt-yes", name)) } },
        )
    };

    html! {
        (lost_relationship::note(peer))
        @if let Some(market) = &peer.lost_box_at { (untitled_note(msg!("markets-lost-peer", peer = name, market))) }
        @if let Some(check) = peer.restore_check.as_ref().filter(|check| check.confirmed.is_some()) {
            @let at = locale().day(&check.confirmed);
            (untitled_note(msg!("domain-restore-confirmed", peer = name, site = check.site(), at)))
        }
        @for doubt in &peer.doubts {
            div.note {
                p { (sentence(name, doubt)) }
                @if let Some(check) = &peer.restore_check
                    && [DoubtJson::PAUSED, DoubtJson::BACKUP_WAITS].contains(&doubt.id.as_str())
                {
                    (paragraph(msg!("domain-restore-awaited", site = check.site())))
                }
                @match doubt.id.as_str() {
                    DoubtJson::PAUSED => (yes("resume")),
                    DoubtJson::BACKUP_WAITS => (yes("accept-backup")),
                    "doubt-we-are-paused" if context.is_company() => (paragraph("page-doubt-publish")),
                    "doubt-we-are-paused" | "doubt-we-are-connected" | "doubt-we-need-a-yes" => {}
                    _ => {
                        @if peer.needs_sweep() && !context.is_company() {
                            (link_line(revoke_path(name, &[]), "page-take-back-all"))
                        }
                        (link_line(path("end"), "page-doubt-end"))
                    }
                }
            }
        }
    }
}

/// Renders the notes of the first few doubted companies for Today.
pub async fn of_all(context: &PageContext) -> Result<Markup, PageError> {
    const SHOWN: usize = 3;
    let overview = context.load_overview().await?;
    let doubted = overview
        .companies
        .iter()
        .filter(|(_, company)| company.is_doubted);
    let names = Vec::from_iter(doubted.map(|(name, _)| name.as_str()).take(SHOWN));
    let peers = views(context, &names).await?;
    let paused = overview.companies.iter().filter(|(_, company)| {
        !company.is_doubted
            && company
                .grants
                .iter()
                .any(|grant| grant.state == GrantState::Suspended)
    });

    Ok(html! {
        @for peer in &peers { (notes(context, peer)) }
        @for (name, _) in paused.take(SHOWN) {
            div.note {
                p { (say_about("page-company-paused", name)) }
                (link_line(company_path(name), "page-paused-see"))
            }
        }
    })
}

async fn accept_backup(context: PageContext, name: String) -> PageResult {
    context.call(AcceptBackup::new(&name)).await?;
    Ok(context.redirect_with_success(company_path(&name), say_about("page-doubt-accepted", &name)))
}

/// Fetches the current state of these peers.
pub async fn views(context: &PageContext, names: &[&str]) -> Result<Vec<PeerJson>, PageError> {
    /// Concurrent requests are limited, because the control socket has other callers too.
    const AT_ONCE: usize = 10;
    let mut views = Vec::new();
    for some in names.chunks(AT_ONCE) {
        views.extend(
            futures::future::try_join_all(some.iter().map(|name| context.load_peer(name))).await?,
        );
    }
    Ok(views)
}

/// The field for a peer's name. On a company's node it never starts with a name that the peer
/// chose.
pub fn name_field(peer: &PeerJson) -> Markup {
    html! {
        @if let Some(account) = &peer.account {
            p { (msg!("page-company-account", account)) }
        }
        @if peer.self_named {
            (Field::text("chosen", with_hint("page-company-call", "page-company-self-named"), ""))
        } @else {
            (Field::text("name", "page-company-call", &peer.peer))
        }
    }
}
