//! What a person must know because Allod runs in her phone's browser: whom she trusts, and what can
//! be lost.

use allod_api::{GrantJson, PeerJson, RelayBackupState, ShowRelayBackup};
use allod_messages::delivery::Progress;
use allod_protocol::step::command::{Delivery, GrantState};
use allod_runtime::http_client::host_of;
use allod_text::sender_names;
use itertools::Itertools;
use maud::{Html, html};

use crate::{
    framework::{PageContext, PageError, bdi, parts::*},
    relay_backup,
};

/// Says who can change the app.
pub fn trust(context: &PageContext) -> Html {
    let row = Row::new(bdi(&context.phone().browser().host))
        .icon(Icon::Phone)
        .line("phone-trust");
    card(rows([row]))
}

/// Warns if the app comes from the domain of one of these URLs, addresses or names.
pub fn shared_domain(context: &PageContext, others: &[String]) -> Html {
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
    other.is_some_and(|other| sender_names::is_same_domain(&other, host))
}

/// Offers a backup while a loan to this company is in none.
pub async fn on_receipt(context: &PageContext, peer: &PeerJson) -> Result<Html, PageError> {
    let mut loans = context.load_given_grants(Some(&peer.id)).await?;
    loans.retain(|loan| loan.state == GrantState::Active);
    backup_notice(context, &loans).await
}

/// Offers a backup if one of these loans is in none.
async fn backup_notice(context: &PageContext, loans: &[GrantJson]) -> Result<Html, PageError> {
    let has_no_relay_backup =
        context.call(ShowRelayBackup::new()).await?.state == RelayBackupState::Off;
    let has_loan_to_lose = loans
        .iter()
        .any(|loan| Some(loan.from.0) > context.phone().last_backup_at());

    Ok(html! {
        @if has_no_relay_backup && has_loan_to_lose {
            (Notice::new(Icon::Upload, "phone-no-backup")
                .title("phone-no-backup-title")
                .link(relay_backup::HERE, "label-back-up"))
        }
    })
}

/// Says which loans are not sent yet, and offers a backup once there is something to lose.
pub async fn on_today(context: &PageContext) -> Result<Html, PageError> {
    let mut loans = context.load_given_grants(None).await?;
    loans.retain(|loan| loan.state == GrantState::Active);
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
            .is_some_and(|it| !it.is_doubted && !it.has_paused_us)
    });

    Ok(html! {
        @if !unsent.is_empty() {
            div #undelivered { (Notice::new(Icon::Clock, locale().say_about_peers("delivery-offline", &unsent))) }
        } @else {
            (backup_notice(context, &loans).await?)
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shop_or_a_relay_below_the_apps_registered_domain_is_noticed() {
        for other in [
            "https://relay.shop.example",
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
