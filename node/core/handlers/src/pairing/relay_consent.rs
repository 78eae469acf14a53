//! Requires consent to the relays that an invitation names, and explains why an inviter was not
//! reached.

use allod_api::{AcceptedRelayJson, DoneJson, Items, ListAcceptedRelays, RemoveAcceptedRelay};
use allod_protocol::{
    model::{
        address::{any_is_open_to_all, is_loopback},
        codec::Coded,
        refusal::Refusal,
        relay::RelayUrl,
    },
    peer::{pairing::invitation::Scanned, platform::Platform, relays::ManageRelays},
    step::table::Key,
};
use allod_runtime::{
    failed_path::FailedPath,
    failure::{Failure, NodeRefusal},
};
use itertools::Itertools;
use serde::{Deserialize, Serialize};

use crate::server::{Api, Reply, Routes};

/// The most accepted relays. The oldest makes way, and is then asked about again.
const ACCEPTED_MAX: usize = 32;

/// The relays that the person has accepted for later codes, oldest first.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct AcceptedRelays(Vec<RelayUrl>);

impl Coded for AcceptedRelays {}

impl AcceptedRelays {
    /// Changes the stored list in one durable step, and returns it.
    async fn update(
        api: &Api,
        change: impl FnOnce(&mut Vec<RelayUrl>) + Send + Sync + 'static,
    ) -> Reply<Vec<RelayUrl>> {
        api.step(|tx| {
            let key = Key::meta("accepted-relays");
            let before: Self = tx.get(&key)?.unwrap_or_default();
            let mut accepted = before.clone();
            change(&mut accepted.0);
            if accepted != before {
                tx.put(&key, &accepted);
            }
            Ok(accepted.0)
        })
        .await
    }

    async fn load(api: &Api) -> Reply<Vec<RelayUrl>> {
        Self::update(api, |_| ()).await
    }
}

pub fn routes() -> Routes {
    routes!("pairing", [list_accepted_relays, remove_accepted_relay])
}

/// Handles `GET /v1/accepted-relays`.
async fn list_accepted_relays(api: Api, _: ListAcceptedRelays) -> Reply<Items<AcceptedRelayJson>> {
    let accepted = AcceptedRelays::load(&api).await?;
    let item = |url: &RelayUrl| AcceptedRelayJson {
        relay: url.to_string(),
    };
    Ok(accepted.iter().map(item).collect())
}

/// Handles `POST /v1/accepted-relays/remove`.
async fn remove_accepted_relay(api: Api, request: RemoveAcceptedRelay) -> Reply<DoneJson> {
    let relay = RelayUrl::parse(&request.relay).ok_or(NodeRefusal::BadRelay {})?;
    AcceptedRelays::update(&api, move |accepted| accepted.retain(|url| *url != relay)).await?;
    Ok(DoneJson::done())
}

/// Stores that later codes may name these relays.
pub async fn accept_relays(api: &Api, relays: Vec<RelayUrl>) -> Reply<()> {
    if relays.is_empty() {
        return Ok(());
    }

    AcceptedRelays::update(api, move |accepted| {
        accepted.retain(|url| !relays.contains(url));
        accepted.extend(relays);
        accepted.drain(..accepted.len().saturating_sub(ACCEPTED_MAX));
    })
    .await?;
    Ok(())
}

fn is_among(url: &RelayUrl, typed: &[String]) -> bool {
    typed
        .iter()
        .any(|text| RelayUrl::parse(text).as_ref() == Some(url))
}

/// Returns those of these relays that are neither ours nor accepted.
pub async fn find_new(api: &Api, mut relays: Vec<RelayUrl>) -> Reply<Vec<RelayUrl>> {
    if !relays.is_empty() {
        let ours = api.output(ManageRelays::List).await?;
        let accepted = AcceptedRelays::load(api).await?;
        relays.retain(|url| ours.iter().all(|relay| relay.url != *url));
        relays.retain(|url| !accepted.contains(url));
    }
    Ok(relays)
}

/// The refusal that asks for consent to these relays.
pub fn ask_for_consent(relays: &[RelayUrl]) -> Failure {
    let relays = relays.iter().join(", ");
    NodeRefusal::RelaysNotAgreed { relays }.into()
}

/// Lets the network dial the addresses of a scanned invitation or code.
///
/// It refuses unless each relay that this would make us contact is one of ours, was accepted
/// before, or is among the URLs that the caller has `agreed` to. A phone also refuses a code
/// without any relay, since it can't dial addresses.
pub async fn allow_dialling(api: &Api, scanned: &Scanned, agreed: &[String]) -> Reply<()> {
    let mut needed = scanned.relays_for(api.platform());
    if needed.is_empty() && api.platform() == Platform::Phone {
        return Err(NodeRefusal::CodeNotForPhones {}.into());
    }

    needed.retain(|url| !is_among(url, agreed));
    let new = find_new(api, needed).await?;
    if !new.is_empty() {
        return Err(ask_for_consent(&new));
    }

    for before_dialling in api.hooks(|logic| logic.before_dialling) {
        before_dialling(api, scanned.addresses()).await;
    }
    Ok(())
}

/// The relays of a code or an invitation, by whether they may be asked for its card.
pub struct CardRelays {
    pub allowed: Vec<RelayUrl>,
    /// Those beside a public address to which the person has not agreed.
    pub withheld: Vec<RelayUrl>,
}

/// Decides which relays are asked for a card, and stores those that the caller has `agreed` to. It
/// refuses as [`allow_dialling`] does, except that a phone opens a counter code like any link.
pub async fn allow_card_fetch(
    api: &Api,
    scanned: &Scanned,
    agreed: &[String],
) -> Reply<CardRelays> {
    let mut allowed = scanned.named_relays();
    let is_link = api.platform() == Platform::Phone && matches!(scanned, Scanned::Code(_));
    if !is_link || allowed.is_empty() {
        allow_dialling(api, scanned, agreed).await?;
    }

    let newly_agreed = allowed.iter().filter(|url| is_among(url, agreed));
    accept_relays(api, newly_agreed.cloned().collect()).await?;

    let mut withheld = Vec::new();
    if !is_link {
        withheld = find_new(api, allowed.clone()).await?;
        allowed.retain(|url| !withheld.contains(url));
    }
    Ok(CardRelays { allowed, withheld })
}

/// Makes the failure "the inviter did not answer" more specific. It names the path that failed, or
/// else the `relays` that were tried too, or says that a relay is needed because the inviter has no
/// public address. Any other failure is returned unchanged.
pub fn explain_silence(failure: Failure, scanned: &Scanned, relays: &[RelayUrl]) -> Failure {
    let is_code = failure.id == (Refusal::CounterSilent {}).id();
    let is_moved = failure.id
        == (Refusal::MovedSilent {
            peer: String::new(),
        })
        .id();
    if !is_code && !is_moved && failure.id != (Refusal::InviterSilent {}).id() {
        return failure;
    }

    let addresses = scanned.addresses();
    let is_public = any_is_open_to_all(&addresses);
    // Silence at a private address says only that a relay is needed.
    if let Some(path) = FailedPath::to_peer(relays, &addresses).into_iter().next()
        && (path.is_on_our_side() || path.is_relay || is_public)
    {
        return path.into();
    }
    if is_moved {
        return failure;
    }

    let relays = relays.iter().join(", ");
    if !relays.is_empty() {
        return if is_code {
            NodeRefusal::CodeSilentAtRelays { relays }.into()
        } else {
            NodeRefusal::SilentAtRelays { relays }.into()
        };
    }

    if is_public {
        return failure;
    }
    explain_private_addresses(&addresses, is_code).into()
}

/// Says from where an invitation or a code works that names neither a public address nor a relay.
fn explain_private_addresses(addresses: &[String], is_code: bool) -> NodeRefusal {
    let is_only_loopback = addresses.iter().all(|address| is_loopback(address));
    match (is_only_loopback, is_code) {
        (true, true) => NodeRefusal::CodeOnlyLoopback {},
        (true, false) => NodeRefusal::InviterOnlyLoopback {},
        (false, true) => NodeRefusal::CodeNeedsRelay {},
        (false, false) => NodeRefusal::InviterNeedsRelay {},
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn loopback_addresses_are_not_said_to_work_on_the_same_network() {
        let addresses = [
            "/ip4/127.0.0.1/tcp/1",
            "/ip6/::1/tcp/1",
            "/ip4/192.168.1.5/tcp/1",
        ]
        .map(str::to_owned);
        let id =
            |addresses, is_code| Failure::from(explain_private_addresses(addresses, is_code)).id;

        assert_eq!(id(&addresses[..2], false), "node-relays-inviter-closed");
        assert_eq!(id(&addresses[..2], true), "node-relays-code-closed");
        assert_eq!(id(&addresses[..], false), "node-relays-inviter-needs");
        assert_eq!(id(&addresses[..], true), "node-relays-code-needs");
    }
}
