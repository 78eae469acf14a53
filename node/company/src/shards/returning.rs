//! Lets a known customer use an invitation that another shard made.
//!
//! Her check-in arrives at her own shard, which tells the invitation's. The words are compared
//! there, and [`send_labels`] sends the invitation's labels back.

use allod_api::{AdoptPeerLabels, ClaimPairing, DoneJson, Request};
use allod_app::{
    index::customer_numbers::link_queued,
    server::{Api, Hooks, Reply, Routes, bad_parameter},
};
use allod_client::ClientError;
use allod_protocol::{
    model::{
        id::{InvitationId, RelationshipId},
        refusal::{Code, Refusal},
    },
    peer::{naming::AdoptLabels, relationship::Relationship},
    step::command::{self, EventKind, PairingStage},
};
use futures::{StreamExt, stream};

use super::{HasShards, candidate_shards, no_answer_from, router::other_shard_clients};

/// How many claims are under way at once, so that a shard that does not answer holds up no other.
const CLAIMS_AT_ONCE: usize = 16;

/// The routes of this module.
pub fn routes() -> Routes {
    routes!("pairing", [claim_pairing, adopt_labels])
}

async fn claim_pairing(api: Api, request: ClaimPairing) -> Reply<DoneJson> {
    let id = InvitationId::parse(&request.id).ok_or(Refusal::NoSuchPairing {})?;
    let person = RelationshipId::parse(&request.person)
        .ok_or_else(|| bad_parameter("person", "must be a whole `c-` id"))?;
    api.run(command::ClaimInvitation {
        id,
        person,
        peer: request.peer,
        words: request.words,
    })
    .await?;
    Ok(DoneJson::done())
}

async fn adopt_labels(api: Api, request: AdoptPeerLabels) -> Reply<DoneJson> {
    api.run(AdoptLabels {
        peer: request.name,
        account: request.account,
        customer: request.customer,
    })
    .await?;
    link_queued(&api).await?;
    Ok(DoneJson::done())
}

/// Tells the other shards when a customer of this one has used an invitation of theirs. It runs
/// until the node stops.
pub async fn claim_invitations_forever(api: Api) {
    if api.shards().is_none() {
        return;
    }

    let check_ins = stream::unfold((api.clone(), 0), |(api, after)| async move {
        let (number, event) = api
            .event_buffer()
            .wait_for(EventKind::CheckedIn, after)
            .await;
        Some((event, (api, number)))
    });
    let claiming = check_ins.for_each_concurrent(CLAIMS_AT_ONCE, |event| {
        let api = api.clone();
        async move {
            let invitation = event.id.as_deref().and_then(InvitationId::parse);
            if let (Some(id), Some(peer)) = (invitation, event.peer.clone()) {
                // After a failure the invitation stays open, so she can scan it again.
                let _ = claim(&api, id, peer).await;
            }
        }
    });
    api.until_stopped(claiming).await;
}

/// Claims an invitation for the customer with this petname, if another shard has it.
async fn claim(api: &Api, id: InvitationId, name: String) -> Reply<()> {
    if api.output(command::Pairing { id }).await.is_ok() {
        return Ok(());
    }

    let peer = api.output(command::Peer { name: name.into() }).await?;
    let claim = ClaimPairing {
        id: id.to_full_string(),
        person: peer.id.to_full_string(),
        peer: peer.peer,
        words: peer.receipt_words,
    };
    call_other_shard(api, id.as_bytes(), claim).await
}

/// Adds the hook that runs [`send_labels`] before the words of a pairing are confirmed.
#[must_use]
pub fn with_hooks(hooks: Hooks) -> Hooks {
    Hooks {
        before_confirming: Some(|api, id| Box::pin(send_labels(api, *id))),
        ..hooks
    }
}

/// Gives an invitation's account and customer number to the customer who used it, if she is another
/// shard's. That comes first, so that a pairing never reads as done while she lacks them.
async fn send_labels(api: &Api, id: InvitationId) -> Reply<()> {
    if api.shards().is_none() {
        return Ok(());
    }
    let view = api.output(command::Pairing { id }).await?;
    let is_due = view.is_returning && view.stage == PairingStage::Comparing;
    if !is_due || view.customer.is_none() {
        return Ok(());
    }
    let Some(person) = view.person else {
        return Ok(());
    };
    let is_here = api.step(move |tx| Ok(Relationship::find(tx, person)?.is_some()));
    if is_here.await? {
        return Ok(());
    }

    // Without a customer number, the view repeats the account in its place.
    let has_number = view.customer != view.account;
    let labels = AdoptPeerLabels {
        name: person.to_full_string(),
        customer: if has_number { view.customer } else { None },
        account: view.account,
    };
    call_other_shard(api, person.as_bytes(), labels).await
}

/// Sends a request to the other shard that has this id, if there is one. It goes without a
/// login, since it only completes what the invitation's maker was allowed to begin.
async fn call_other_shard(
    api: &Api,
    id: &[u8; 16],
    request: impl Request<Answer = DoneJson>,
) -> Reply<()> {
    let Some(shards) = api.shards() else {
        return Ok(());
    };

    let candidates = candidate_shards(id, &shards.members());
    let mut clients = other_shard_clients(api)?;
    clients.retain(|(shard, _)| candidates.contains(shard));
    // Shard 0 is the fallback, so it comes last.
    clients.sort_by_key(|(shard, _)| *shard == 0);
    for (shard, client) in clients {
        match client.with_login(None).call(request.to_call()).await {
            Ok(_) => break,
            Err(ClientError::Rejected(error)) if error.code == Code::NotFound => {}
            Err(_) => return Err(no_answer_from(shard)),
        }
    }
    Ok(())
}
