//! The clients for our relays, which are kept in step with the list of relays.

use std::time::Duration;

use allod_protocol::{
    model::relay::{NamedBy, RelayUrl},
    peer::{
        company_key::SignRelayChallenge,
        relays::{self, ManageRelays, Relay},
    },
    sharing::lost_mailboxes::GiveUpRelay,
};
use allod_runtime::relay::{allowance_proof::AllowanceProof, client::RelayClient};
use tokio::sync::watch;

use crate::server::{Api, Reply};

/// How long a command waits for relays.
pub const WAIT_MAX: Duration = Duration::from_secs(5);

/// Returns our relays, each with its client. A call's error becomes a `Failure` by
/// `error.to_failure(client.url())`.
///
/// # Errors
/// While the node is locked. Keep no client beyond one round of work, so that locking ends all
/// contact.
pub async fn clients(api: &Api) -> Reply<Vec<(Relay, RelayClient)>> {
    let mut clients = Vec::new();
    for relay in api.output(ManageRelays::List).await? {
        let client = api.relays().get(&relay.access());
        clients.push((relay, client));
    }
    Ok(clients)
}

/// Has a company's client prove its key with each call of today and tomorrow, so that its allowance
/// at that relay applies. Returns the key, or `None` for a person, who proves nothing.
///
/// # Errors
/// While the node is locked.
pub async fn prove_company(api: &Api, client: &RelayClient) -> Reply<Option<[u8; 32]>> {
    if !api.is_company() {
        return Ok(None);
    }

    let day = api.now().day();
    let signing = SignRelayChallenge(AllowanceProof::signed_bytes(client.url(), day));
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

/// The client for any relay. One that is not ours is contacted only at a public address.
pub async fn client(api: &Api, url: &RelayUrl) -> Reply<RelayClient> {
    let ours = api.output(ManageRelays::List).await?;
    Ok(api.relays().get(&relays::access_for(&ours, url)))
}

/// Records our mailboxes at a removed relay that does not answer as lost, a page at a time. A
/// peer's revocation may have waited in such a mailbox.
///
/// # Errors
/// While the node is locked, or its store can't be written.
pub async fn give_up(api: &Api, relay: &RelayUrl) -> Reply<()> {
    let mut after = None;
    loop {
        after = api
            .output(GiveUpRelay {
                relay: relay.clone(),
                after,
            })
            .await?;
        if after.is_none() {
            return Ok(());
        }
    }
}

/// Returns a receiver that fires when our list of relays changes, and when the node is locked or
/// unlocked. Call this before [`clients`], so that no change is missed in between.
#[must_use]
pub fn changes(api: &Api) -> watch::Receiver<()> {
    api.relays().subscribe()
}

/// Drops the clients of relays that are no longer ours, and wakes the tasks that call relays.
pub fn apply_relay_list(api: &Api, ours: &[Relay]) {
    let is_ours = |access: &_| ours.iter().any(|relay| relay.access() == *access);
    api.relays()
        .retain(|access| access.named_by == NamedBy::Others || is_ours(access));
}
