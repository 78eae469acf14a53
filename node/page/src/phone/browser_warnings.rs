//! What a person must know because Allod runs in her phone's browser: whom she trusts, and what can
//! be lost.

use allod_api::{GrantJson, MarketBackupState, PeerJson, ShowMarketBackup};
use allod_core::http_client::host_of;
use allod_formats::{text::registered_domain, time_text};
use allod_messages::delivery::Progress;
use allod_protocol::step::command::{Delivery, GrantState};
use itertools::Itertools;
use maud::{Markup, html};

use crate::{
    framework::{PageContext, PageError, bdi, parts::*, timestamp_of},
    market_backup,
};

/// Says who can change the app.
pub fn trust(context: &PageContext) -> Markup {
    let host = Row::new(bdi(&context.phone().browser().host))
        .badge(icon_badge(Tone::Plain, Icon::Phone))
        .line("phone-trust");
    card(rows([host]))
}

/// Warns if the app comes from the domain of one of these URLs, addresses or names.
pub fn shared_domain(context: &PageContext, others: &[String]) -> Markup {
    let host = context.phone().browser().host;
    html! {
        @if others.iter().any(|other| is_same_domain(&host, other)) {
            (Notice::warning(msg!("phone-shared-domain", host)))
        }
    }
}

fn is_same_domain(host: &str, other: &str) -> bool {
    // An address is written as in `/dns/shop.example/tcp/7001`.
    let other = other.strip_prefix('/').map_or_else(
        || host_of(other),
        |rest| rest.split('/').nth(1).map(Into::into),
    );
    let domain = |host: &str| {
        let host = host
            .trim_matches(['[', ']'])
            .trim_end_matches('.')
            .to_lowercase();
        let is_name = host.parse::<std::net::IpAddr>().is_err();
        match registered_domain(&host) {
            Some(domain) if is_name => domain.to_owned(),
            _ => host,
        }
    };
    other.is_some_and(|other| domain(&other) == domain(host))
}

/// Warns of a shared domain, and says if the means to take back could be lost.
pub async fn before_lending(context: &PageContext, peer: &PeerJson) -> Result<Markup, PageError> {
    let domain = peer.domain.iter().map(|domain| &domain.name);
    let hosts = Vec::from_iter(
        peer.addresses
            .iter()
            .chain(&peer.markets)
            .chain(domain)
            .cloned(),
    );
    let is_safe = context.phone().browser().is_lasting
        || context.call(ShowMarketBackup::new()).await?.is_healthy();
    Ok(html! { (shared_domain(context, &hosts)) @if !is_safe { (footnote("phone-not-lasting")) } })
}

/// Says which loans are not sent yet and by when the app must be opened again, and offers a backup
/// once there is something to lose.
pub async fn on_today(context: &PageContext) -> Result<Markup, PageError> {
    let mut loans = context.load_given_grants(None).await?;
    loans.retain(|loan| loan.state == GrantState::Active);
    let lapses = loans.iter().filter_map(|loan| {
        let is_cut_short = |at: &_| {
            *at > time_text::now() && timestamp_of(&loan.until).is_none_or(|end| *at < end)
        };
        timestamp_of(&loan.lease_until).filter(is_cut_short)
    });
    let has_no_market_backup =
        context.call(ShowMarketBackup::new()).await?.state == MarketBackupState::Off;
    let is_unsent = |loan: &&GrantJson| {
        Progress::from_grants([*loan]).is_some_and(|it| it.delivery == Delivery::Queued)
    };
    let mut unsent = loans
        .iter()
        .filter(is_unsent)
        .map(|loan| loan.peer.as_str())
        .unique()
        .collect_vec();
    // Keeping the app open ends no doubt, and Today has a note about each.
    let overview = context.load_overview().await?;
    unsent.retain(|name| {
        overview
            .companies
            .get(*name)
            .is_some_and(|company| !company.is_doubted)
    });

    let has_loan_to_lose = loans
        .iter()
        .any(|loan| Some(loan.from.0) > context.phone().last_backup_at());
    Ok(html! {
        @if !unsent.is_empty() {
            div #undelivered { (Notice::new(Icon::Clock, locale().say_about_peers("told-offline", &unsent))) }
        } @else if has_no_market_backup && has_loan_to_lose {
            (Notice::new(Icon::Upload, "phone-no-backup")
                .title("phone-no-backup-title")
                .link(market_backup::HERE, "label-back-up"))
        }
        @if let Some(day) = lapses.min() { p.hint #open-by { (msg!("phone-open-by", day)) } }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shop_or_a_market_below_the_apps_registered_domain_is_noticed() {
        for other in [
            "https://market.shop.example",
            "/dns/SHOP.example./tcp/7001",
            "shop.example",
        ] {
            assert!(is_same_domain("app.shop.example", other), "{other}");
        }
        assert!(is_same_domain("192.0.2.1", "/ip4/192.0.2.1/tcp/1"));

        for (host, other) in [
            ("ana.github.io", "shop.github.io"),
            ("10.1.0.1", "/ip4/127.0.0.1/tcp/1"),
            ("a.co.uk", "b.co.uk"),
        ] {
            assert!(!is_same_domain(host, other), "{other}");
        }
    }
}
