//! Check-ins at a web shop's checkout, each of which lends for one order
//! (`docs/protocol/checkout.md`).
//!
//! Her tap makes the loan, and she gets its parcel code once the shop or a relay has it. A loan whose
//! code she did not get in time serves no order, so the engine takes it back.

use std::collections::{BTreeMap, BTreeSet};

use super::receipt::OwnCheckIn;
use crate::{
    model::{id::RelationshipId, refusal::Refusal, sorting::CompactSort},
    peer::case::Case,
    sharing::grant::Grant,
    step::{
        command::{Delivery, OwnCheckInView},
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// Gives her the parcel code of her latest checkout at a shop, if the shop or a relay has its loan.
/// Its output has no `order` until then. Unless this succeeds within
/// [`crate::model::limits::ORDER_PATIENCE`] of her tap, and before the node stops, the loan is taken
/// back.
///
/// # Errors
/// [`Refusal::CheckoutNotSent`] if that loan has ended.
#[derive(Debug)]
pub struct TakeParcelCode {
    /// The `person` of the check-in.
    pub person: RelationshipId,
    /// The id of its grant, as its `grants` have it.
    pub grant: String,
}

impl Task for TakeParcelCode {
    type Output = OwnCheckInView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<OwnCheckInView> {
        let mut receipt = OwnCheckIn::find(tx, self.person)?.ok_or(Refusal::CheckoutNotSent {})?;
        let loan = receipt.running_order_loan(tx)?;
        if loan.is_none_or(|loan| loan.shown_id.to_string() != self.grant) {
            return Err(Refusal::CheckoutNotSent {}.into());
        }

        if receipt.awaits_code() && receipt.view(tx)?.delivery >= Delivery::Relayed {
            receipt.mark_code_given(tx)?;
        }
        Ok(receipt.view(tx)?)
    }
}

/// How many of her ended orders at one shop a list of grants has.
const ENDED_LISTED_MAX: usize = 3;

/// Leaves out of `grants` our ended loans for orders, except for the latest at each shop. One whose
/// removal is still awaited always stays.
pub(crate) fn drop_old_orders(grants: &mut Vec<Grant>) {
    let mut counts = BTreeMap::new();
    let mut old = BTreeSet::new();
    let mut ended: Vec<&Grant> = grants.iter().collect();
    ended.retain(|grant| grant.is_ours() && grant.parcel.is_some() && grant.is_settled());
    ended.compact_sort_by_key(|grant| grant.ended_at());
    for grant in ended.into_iter().rev() {
        let count = counts.entry(grant.relationship).or_insert(0);
        *count += 1;
        if *count > ENDED_LISTED_MAX {
            old.insert(grant.shown_id);
        }
    }
    grants.retain(|grant| !old.contains(&grant.shown_id));
}
