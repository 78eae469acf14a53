//! Shows a company's claimed name and the result of its domain check.

use std::collections::HashSet;

use allod_api::{CheckDomain, DomainJson, DomainState, ListLostDomains, LostDomainJson, PeerJson};
use allod_client::ClientError;
use allod_protocol::peer::petname::strip_badges;
use itertools::Itertools;
use maud::{Html, html};

use crate::framework::{
    NewsContext, NewsItem, PageContext, PageError, PageResult, Rank, Routes, bdi, company_path,
    parts::*, redirect,
};

pub fn routes() -> Routes {
    Routes::new().post("/companies/{peer}/check", check_again)
}

/// Renders a tag with what was checked about a peer, and what it calls itself if that differs from
/// its name here. Every screen with a decision about that peer must show it.
pub fn identity(peer: &PeerJson) -> Html {
    let claimed_name = strip_badges(&peer.calls_itself);
    let check = peer.domain_to_show().and_then(render_check);
    html! {
        @if let Some(check) = check { (check) } @else { (unverified_tag()) }
        @if claimed_name != peer.peer { " " (msg!("page-domain-name", name = &claimed_name)) }
    }
}

/// Whether a peer has proved that a site is its own.
pub fn is_verified(peer: &PeerJson) -> bool {
    peer.domain_to_show()
        .is_some_and(|domain| domain.state == DomainState::Proven)
}

/// Returns those of these names that belong to a person's companies without a verified site. Only
/// the companies that claim a site are read, each of them once.
pub async fn load_unverified(
    context: &PageContext,
    names: Vec<&str>,
) -> Result<HashSet<String>, PageError> {
    let mut unverified = HashSet::new();
    if context.is_company() {
        return Ok(unverified);
    }

    let overview = context.load_overview().await?;
    for name in names.into_iter().unique() {
        let company = overview.companies.get(name);
        let Some(company) = company.filter(|company| !company.is_device) else {
            continue;
        };
        if !company.claims_site || !is_verified(&context.load_peer(name).await?) {
            unverified.insert(name.to_owned());
        }
    }
    Ok(unverified)
}

/// Renders the verified site as a tag. Any other result of a check also gets its sentence.
pub fn render_check(domain: &DomainJson) -> Option<Html> {
    let day = locale().day(&domain.checked);
    let sentence = say(msg!(
        domain.message_id(false)?,
        site = html! { b { (domain.site()) } },
        day
    ));

    Some(match domain.state.known()? {
        DomainState::Proven => {
            let label = html! { span.unseen { (say("page-domain-verified")) " " } };
            tag(
                Tone::Good,
                html! { (Icon::Check) (label) (bdi(&domain.site())) },
            )
        }
        DomainState::Denied | DomainState::Gone => {
            html! { (tag(Tone::Bad, "page-domain-unverified")) " " (failure_text(sentence)) }
        }
        DomainState::Stale | DomainState::Checking | DomainState::Unchecked => sentence,
    })
}

/// Fetches a peer, and waits for the first check of its domain to end.
pub async fn checked(context: &PageContext, name: &str) -> Result<PeerJson, PageError> {
    let peer = context.load_peer(name).await?;
    let is_checking = peer
        .domain
        .as_ref()
        .is_some_and(|domain| domain.state == DomainState::Checking);
    if is_checking {
        context.call(CheckDomain::new(name)).await
    } else {
        Ok(peer)
    }
}

async fn check_again(context: PageContext, name: String) -> PageResult {
    context.call(CheckDomain::new(&name)).await?;
    Ok(redirect(company_path(&name)))
}

/// Returns a news item for each company whose proof is gone.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let lost = reader.list_first_page(ListLostDomains::new()).await?;
    let item = |LostDomainJson { peer, domain }| {
        let path = company_path(&peer);
        let button = reader.post_button(format!("{path}/check"), "page-domain-again");
        let line = msg!("page-domain-line", site = domain.site());

        NewsItem::new(Rank::Waits, bdi(&peer), path, line)
            .icon(Icon::Warning)
            .tag(Tone::Bad, "page-domain-unverified")
            .cause(&domain.name)
            .action_control(button)
            .notification(msg!("page-domain-lost", peer = &peer), "page-domain-notice")
    };
    Ok(lost.into_iter().map(item).collect())
}
