//! The list of standing offers, which is the same on all shards of a company.
//!
//! A shared item is named after its offer's name, so of two shards that publish one name at once
//! only one succeeds. Each shard updates its own followers, and stores its own choosers.

use serde::{Deserialize, Serialize};

use super::{
    following,
    own::{Ending, OwnOffer, Shop},
    posting,
};
use crate::{
    model::{codec::Coded, market::OfferId},
    sharing::grant::hex,
    step::{
        shared::{self, Sort},
        store::StoreResult,
        tx::{StepResult, Tx},
    },
    wire::offer::Offer,
};

/// A standing offer as shards share it.
#[derive(Serialize, Deserialize)]
struct Definition {
    id: OfferId,
    offer: Offer,
}

impl Coded for Definition {}

/// All shards of a company have the same standing offers.
pub(crate) const SHARED: Sort = Sort {
    word: "offer",
    rank: 70,
    ids: |tx| Ok(OwnOffer::standing(tx)?.iter().map(item).collect()),
    read: |tx, name| {
        let shared = of_item(tx, name)?.map(|own| Definition {
            id: own.id,
            offer: own.offer,
        });
        Ok(shared.map(|shared| shared.encode()))
    },
    adopt,
};

fn item(own: &OwnOffer) -> String {
    hex(own.offer.name.as_bytes())
}

fn of_item(tx: &Tx<'_>, name: &str) -> StoreResult<Option<OwnOffer>> {
    Ok(OwnOffer::standing(tx)?
        .into_iter()
        .find(|own| item(own) == name))
}

/// Applies another shard's version of a standing offer. `None` means that it was withdrawn.
fn adopt(tx: &mut Tx<'_>, name: &str, bytes: Option<&[u8]>) -> StepResult<()> {
    let remote = bytes
        .map(shared::decode::<Definition>)
        .transpose()?
        .filter(|shared| tx.wall() < shared.offer.until);
    match (remote, of_item(tx, name)?) {
        (None, None) => {}
        (None, Some(local)) => take_down(tx, local, Ending::Withdrawn, None).map(drop)?,
        (Some(remote), Some(local)) if remote.id == local.id => {}
        (Some(Definition { id, offer }), former) => {
            let mut own = OwnOffer::adopted(tx, id, offer)?;
            // On a board the later post counts, and the other shard's clock may be behind ours.
            let issued = Shop::issue(tx)?;
            posting::sign_as_issued(tx, &mut own, issued)?;
            put_up(tx, &own, former)?;
        }
    }
    Ok(())
}

/// Stores an offer as a standing one, in the place of `former`.
pub(super) fn put_up(tx: &mut Tx<'_>, own: &OwnOffer, former: Option<OwnOffer>) -> StoreResult<()> {
    if let Some(former) = former {
        take_down(tx, former, Ending::Replaced, Some(own))?;
    }
    Shop::change(tx, |shop| shop.standing.push(own.id))?;
    changed(tx, own);
    Ok(())
}

/// Ends a standing offer, and notifies the boards and followers that have it. `next` is the offer
/// that replaces it.
pub(super) fn take_down(
    tx: &mut Tx<'_>,
    mut own: OwnOffer,
    ending: Ending,
    next: Option<&OwnOffer>,
) -> StoreResult<OwnOffer> {
    own.ended = Some(ending);
    Shop::change(tx, |shop| shop.standing.retain(|id| *id != own.id))?;
    posting::withdraw(tx, &mut own, next)?;
    changed(tx, &own);
    Ok(own)
}

fn changed(tx: &mut Tx<'_>, own: &OwnOffer) {
    own.save(tx);
    following::plan(tx);
    SHARED.changed(tx, &item(own));
}
