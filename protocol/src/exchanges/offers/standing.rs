//! The list of standing offers, which is the same on all shards of a company.
//!
//! A shared item is named after its offer's name, so of two shards that publish one name at once
//! only one succeeds. Each shard updates its own followers, and stores its own choosers.

use serde::{Deserialize, Serialize};

use super::{
    following,
    own::{Ending, OwnOffer, SellerRow},
    posting,
};
use crate::{
    model::{codec::Coded, relay::OfferId},
    sharing::grant::hex,
    step::{
        shared::{self, SharedKind},
        store::StoreResult,
        tx::{StepResult, Tx},
    },
    wire::offer::Offer,
};

/// A standing offer as shards share it.
#[derive(Serialize, Deserialize)]
struct SharedOffer {
    id: OfferId,
    offer: Offer,
}

impl Coded for SharedOffer {}

/// All shards of a company have the same standing offers.
pub(crate) const SHARED: SharedKind = SharedKind {
    prefix: "offer",
    rank: 70,
    ids: |tx| Ok(OwnOffer::load_standing(tx)?.iter().map(shared_id).collect()),
    read: |tx, name| {
        let shared = find_by_shared_id(tx, name)?.map(|own| SharedOffer {
            id: own.id,
            offer: own.offer,
        });
        Ok(shared.map(|shared| shared.encode()))
    },
    adopt,
};

/// The id under which shards share a standing offer: its name, in hexadecimal.
fn shared_id(own: &OwnOffer) -> String {
    hex(own.offer.name.as_bytes())
}

fn find_by_shared_id(tx: &Tx<'_>, name: &str) -> StoreResult<Option<OwnOffer>> {
    Ok(OwnOffer::load_standing(tx)?
        .into_iter()
        .find(|own| shared_id(own) == name))
}

/// Applies another shard's version of a standing offer. `None` means that it was withdrawn.
fn adopt(tx: &mut Tx<'_>, name: &str, bytes: Option<&[u8]>) -> StepResult<()> {
    let remote = bytes
        .map(shared::decode::<SharedOffer>)
        .transpose()?
        .filter(|shared| tx.wall() < shared.offer.until);
    match (remote, find_by_shared_id(tx, name)?) {
        (None, None) => {}
        (None, Some(local)) => retire(tx, local, Ending::Withdrawn, None).map(drop)?,
        (Some(remote), Some(local)) if remote.id == local.id => {}
        (Some(SharedOffer { id, offer }), former) => {
            let mut own = OwnOffer::adopt(tx, id, offer)?;
            // On a board the later post counts, and the other shard's clock may be behind ours.
            let issued = SellerRow::next_issue_time(tx)?;
            posting::sign_with_issue_time(tx, &mut own, issued)?;
            publish(tx, &own, former)?;
        }
    }
    Ok(())
}

/// Stores an offer as a standing one, in the place of `former`.
pub(super) fn publish(
    tx: &mut Tx<'_>,
    own: &OwnOffer,
    former: Option<OwnOffer>,
) -> StoreResult<()> {
    if let Some(former) = former {
        retire(tx, former, Ending::Replaced, Some(own))?;
    }
    SellerRow::update(tx, |shop| shop.standing.push(own.id))?;
    save_and_announce(tx, own);
    Ok(())
}

/// Ends a standing offer, and notifies the boards and followers that have it. `next` is the offer
/// that replaces it.
pub(super) fn retire(
    tx: &mut Tx<'_>,
    mut own: OwnOffer,
    ending: Ending,
    next: Option<&OwnOffer>,
) -> StoreResult<OwnOffer> {
    own.ended = Some(ending);
    SellerRow::update(tx, |shop| shop.standing.retain(|id| *id != own.id))?;
    posting::withdraw(tx, &mut own, next)?;
    save_and_announce(tx, &own);
    Ok(own)
}

/// Saves a standing offer that was published or ended, and schedules sending that change to our
/// followers and to the other shards.
fn save_and_announce(tx: &mut Tx<'_>, own: &OwnOffer) {
    own.save(tx);
    following::schedule_follower_sync(tx);
    SHARED.note_changed(tx, &shared_id(own));
}
