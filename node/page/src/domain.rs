//! Shows a company's claimed name and the result of its domain check.

use allod_api::{CheckDomain, DomainJson, DomainState, ListLostDomains, LostDomainJson, PeerJson};
use allod_client::ClientError;
use allod_formats::time_text;
use allod_protocol::peer::petname::strip_badges;
use maud::{Markup, html};

use crate::framework::{
    NewsContext, NewsItem, PageContext, PageError, PageResult, Rank, Routes, company_path,
    parts::*, redirect,
};

pub fn routes() -> Routes {
    Routes::new().post("/companies/{peer}/check", check)
}

/// Renders what a peer calls itself, and what was checked. Every screen with a decision about that
/// peer must show it.
pub fn identity(peer: &PeerJson) -> Markup {
    let name = strip_badges(&peer.calls_itself);
    match peer.domain_to_show().and_then(sentence) {
        Some(checked) => html! { (msg!("page-domain-name", name = &name)) " " (checked) },
        None => say(msg!("page-calls-itself", name = &name)),
    }
}

fn sentence(domain: &DomainJson) -> Option<Markup> {
    let day = domain
        .checked
        .map(|at| locale().date(at.0))
        .unwrap_or_default();
    let id = domain.message_id(day == locale().date(time_text::now()))?;
    let said = msg!(id, site = html! { b { (domain.site()) } }, day);
    Some(
        html! { span.late[matches!(domain.state.known(), Some(DomainState::Denied | DomainState::Gone))] { (said) } },
    )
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

async fn check(context: PageContext, name: String) -> PageResult {
    context.call(CheckDomain::new(&name)).await?;
    Ok(redirect(company_path(&name)))
}

/// Returns a news item for each company whose proof is gone.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let lost = reader.list_first_page(ListLostDomains::new()).await?;
    let item = |LostDomainJson { peer, domain }| {
        let path = company_path(&peer);
        let again = reader.post_button(format!("{path}/check"), "page-domain-again");
        let title = msg!("page-domain-lost", peer = &peer);
        NewsItem::new(
            Rank::Waits,
            title.clone(),
            path,
            sentence(&domain).unwrap_or_default(),
        )
        .cause(&domain.name)
        .done_label("page-today-ignore")
        .action_control(again)
        .notification(title, "page-domain-notice")
    };
    Ok(lost.into_iter().map(item).collect())
}
