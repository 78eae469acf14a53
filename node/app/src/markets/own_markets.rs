//! The clients of our markets, which follow each change to the list of markets.

use std::time::Duration;

use allod_core::{
    market::{allowance_proof::AllowanceProof, client::MarketClient},
    system::wait_for_flag,
};
use allod_protocol::{
    model::market::{MarketUrl, NamedBy},
    peer::{
        company_key::SignMarketChallenge,
        markets::{self, ManageMarkets, Market},
    },
    sharing::lost_boxes::GiveUpMarket,
};
use tokio::sync::watch;

use crate::server::{Api, Reply};

/// How long a command waits for markets.
pub const WAIT_MAX: Duration = Duration::from_secs(5);

/// Returns our markets, each with its client. A call's error becomes a `Failure` by
/// `error.to_failure(client.url())`.
///
/// # Errors
/// While the node is locked. Keep no client beyond one round of work, so that locking ends all
/// contact.
pub async fn clients(api: &Api) -> Reply<Vec<(Market, MarketClient)>> {
    let mut clients = Vec::new();
    for market in api.output(ManageMarkets::List).await? {
        let client = api.markets().get(&market.access());
        clients.push((market, client));
    }
    Ok(clients)
}

/// Has a company's client prove its key with each call of today and tomorrow, so that its allowance
/// at that market applies. Returns the key, or `None` for a person, who proves nothing.
///
/// # Errors
/// While the node is locked.
pub async fn prove_company(api: &Api, client: &MarketClient) -> Reply<Option<[u8; 32]>> {
    if !api.is_company() {
        return Ok(None);
    }

    let day = api.now().day();
    let signing = SignMarketChallenge(AllowanceProof::signed_bytes(client.url(), day));
    let mut proofs = Vec::new();
    for (key, signature) in api.output(signing).await? {
        if let Ok(signature) = signature.try_into() {
            proofs.push(AllowanceProof {
                day,
                key,
                signature,
            });
        }
    }

    let key = proofs.first().map(|proof| proof.key);
    client.set_allowance_proofs(proofs);
    Ok(key)
}

/// The client for any market. One that is not ours is contacted only at a public address.
pub async fn client(api: &Api, url: &MarketUrl) -> Reply<MarketClient> {
    let ours = api.output(ManageMarkets::List).await?;
    Ok(api.markets().get(&markets::access_for(&ours, url)))
}

/// Records our boxes at a removed market that does not answer as lost, a page at a time. A peer's
/// revocation may have waited in such a box.
///
/// # Errors
/// While the node is locked, or its store can't be written.
pub async fn give_up(api: &Api, market: &MarketUrl) -> Reply<()> {
    let mut after = None;
    loop {
        after = api
            .output(GiveUpMarket {
                market: market.clone(),
                after,
            })
            .await?;
        if after.is_none() {
            return Ok(());
        }
    }
}

/// Returns a receiver that fires when our list of markets changes, and when the node is locked or
/// unlocked. Call this before [`clients`], so that no change is missed in between.
#[must_use]
pub fn changes(api: &Api) -> watch::Receiver<()> {
    api.markets().subscribe()
}

/// Drops the clients of markets that are no longer ours, and wakes the tasks that call markets.
pub fn apply_market_list(api: &Api, ours: &[Market]) {
    let is_ours = |access: &_| ours.iter().any(|market| market.access() == *access);
    api.markets()
        .retain(|access| access.named_by == NamedBy::Others || is_ours(access));
}

/// Acts on the changes that other shards make to the company's markets. It returns at once without
/// PostgreSQL.
pub async fn follow_shared_markets(api: Api) {
    if api.host.shard.is_none() {
        return;
    }

    let mut shared = api.event_buffer().changes.subscribe_shared_items();
    let mut known = None;
    loop {
        if let Ok(markets) = api.output(ManageMarkets::List).await {
            if known.as_ref() != Some(&markets) {
                apply_market_list(&api, &markets);
            }
            known = Some(markets);
        }

        tokio::select! {
            Ok(()) = shared.changed() => {}
            () = wait_for_flag(api.stopping()) => return,
        }
    }
}
