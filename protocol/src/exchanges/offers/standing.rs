//! Publishes and ends a company's standing offers.

use super::{
    following,
    own::{Ending, OwnOffer, SellerRow},
    posting,
};
use crate::step::{store::StoreResult, tx::Tx};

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
/// followers.
fn save_and_announce(tx: &mut Tx<'_>, own: &OwnOffer) {
    own.save(tx);
    following::schedule_follower_sync(tx);
}
