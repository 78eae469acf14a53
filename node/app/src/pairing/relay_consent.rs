//! Requires consent to the relays that an invitation names, and explains why an inviter was not
//! reached.

use allod_api::{
    AcceptedRelayJson, DoneJson, Items, ListAcceptedRelays, RemoveAcceptedRelay, invitation_relays,
};
use allod_core::failure::{Failure, NodeRefusal};
use allod_protocol::{
    model::{address::any_is_open_to_all, codec::Coded, refusal::Refusal, relay::RelayUrl},
    peer::{pairing::invitation::Scanned, platform::Platform, relays::ManageRelays},
    step::table::Key,
};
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

/// Stores that later codes may name the relays of this one to which the caller has `agreed`.
pub async fn accept_relays(api: &Api, scanned: &Scanned, agreed: &[String]) -> Reply<()> {
    let mut relays = scanned.relays_for(api.platform());
    relays.retain(|url| is_among(url, agreed));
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

/// Refuses unless each relay that a scanned invitation or code would make us contact is one of
/// ours, was accepted before, or is among the URLs that the caller has `agreed` to. A phone also
/// refuses a code without any relay, since it can't dial addresses.
pub async fn require_consent(api: &Api, scanned: &Scanned, agreed: &[String]) -> Reply<()> {
    let mut unknown = scanned.relays_for(api.platform());
    if unknown.is_empty() && api.platform() == Platform::Phone {
        return Err(NodeRefusal::CodeNotForPhones {}.into());
    }

    unknown.retain(|url| !is_among(url, agreed));
    if !unknown.is_empty() {
        let ours = api.output(ManageRelays::List).await?;
        let accepted = AcceptedRelays::load(api).await?;
        unknown.retain(|url| ours.iter().all(|relay| relay.url != *url));
        unknown.retain(|url| !accepted.contains(url));
    }
    if unknown.is_empty() {
        return Ok(());
    }

    let urls: Vec<&str> = unknown.iter().map(RelayUrl::as_str).collect();
    Err(NodeRefusal::RelaysNotAgreed {
        relays: urls.join(", "),
    }
    .into())
}

/// Checks the caller's consent to the relays of a scanned invitation or code, as
/// [`require_consent`] does, and then lets the network dial its addresses.
pub async fn allow_dialling(api: &Api, scanned: &Scanned, agreed_relays: &[String]) -> Reply<()> {
    require_consent(api, scanned, agreed_relays).await?;
    if let Some(before_dialling) = api.host.hooks.before_dialling {
        before_dialling(api, scanned.addresses()).await;
    }
    Ok(())
}

/// Makes the failure "the inviter did not answer" more specific. It names the relays that were
/// tried too, or says that a relay is needed because the inviter has no public address. Any other
/// failure is returned unchanged.
pub fn explain_silence(failure: Failure, scanned: &Scanned, platform: Platform) -> Failure {
    let is_code = failure.id == (Refusal::CounterSilent {}).id();
    if !is_code && failure.id != (Refusal::InviterSilent {}).id() {
        return failure;
    }

    let relays = invitation_relays(scanned, platform).join(", ");
    if !relays.is_empty() {
        return if is_code {
            NodeRefusal::CodeSilentAtRelays { relays }.into()
        } else {
            NodeRefusal::SilentAtRelays { relays }.into()
        };
    }

    if any_is_open_to_all(&scanned.addresses()) {
        failure
    } else if is_code {
        NodeRefusal::CodeNeedsRelay {}.into()
    } else {
        NodeRefusal::InviterNeedsRelay {}.into()
    }
}
