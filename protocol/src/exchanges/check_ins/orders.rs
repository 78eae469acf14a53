//! Check-ins at a web shop's checkout, each of which lends for one order
//! (`docs/protocol/checkout.md`).
//!
//! Her tap makes the loan, and she gets its parcel code once the shop or a relay has it. A loan whose
//! code she did not get in time serves no order, so the engine takes it back.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::{receipt::OwnCheckIn, tap::Loan};
use crate::{
    model::{
        id::RelationshipId,
        limits::LEASE_MAX,
        path::Selector,
        postal::{self, Line},
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{case::Case, pairing::checkout_link::Checkout},
    sharing::{
        ask::{self, Ask},
        grant::{Grant, GrantTerms},
        lending, lent_address,
    },
    step::{
        command::{CheckIn, Delivery, Mode, OrderView, OwnCheckInView},
        store::StoreResult,
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// What a receipt keeps of a checkout.
#[derive(Serialize, Deserialize)]
pub(crate) struct Order {
    pub(super) checkout: Checkout,
    /// Whether she has got the parcel code, so that an order may hold it.
    pub(super) is_code_given: bool,
}

/// Makes the ask of a checkout's preview that of an order at the time `at`: it follows a move, and
/// ends within the longest lease. `None` unless it has only stored fields, with a name and an address.
pub(super) fn to_order_ask(ask: Ask, at: Timestamp) -> Option<Ask> {
    let is_stored_field = |selector: &Selector| {
        matches!(selector, Selector::Field(_)) && !selector.kind().is_computed()
    };
    let selectors: Vec<Selector> = ask.selectors().cloned().collect();
    if !selectors.iter().all(is_stored_field) || !makes_label(&selectors) {
        return None;
    }

    Some(Ask {
        mode: Mode::Follow,
        until: ask::earliest_end(ask.until, Some(LEASE_MAX), at),
        ..ask
    })
}

/// Whether these selectors have the name and the whole address of `contact/me`.
fn makes_label(selectors: &[Selector]) -> bool {
    let street = Selector::Field(Line::Street.path_in(&postal::home()));
    selectors.contains(&Selector::Field(postal::home_name()))
        && postal::is_in_whole_address(&street, selectors)
}

/// Validates the loan of a tap at a checkout. No earlier loan has a part in it.
pub(super) fn plan_loan(tx: &Tx<'_>, ask: Ask, tap: &CheckIn) -> StepResult<Loan> {
    if !makes_label(&tap.lend) {
        return Err(Refusal::CheckoutNeedsAddress {}.into());
    }
    let address = lent_address::resolve(tx, None, None, &tap.lend, tap.address.clone())?;
    ask::require_known_purpose(&ask)?;

    let terms = GrantTerms {
        selectors: tap.lend.clone(),
        purpose: ask.purpose.clone(),
        mode: ask.mode,
        until: tap.until.or(ask.until),
        lease: None,
        ask: Some(ask.id),
        agreement: None,
        address,
    };
    let terms = lending::terms_for_order(tx, terms)?;
    let open = (0..).take(ask.selectors().count()).collect();
    Ok(Loan { ask, open, terms })
}

impl Order {
    /// What the website is to get of this `loan`. `None` until she has got its code, and after its
    /// end.
    pub(super) fn view(&self, tx: &Tx<'_>, loan: &Grant) -> StoreResult<Option<OrderView>> {
        let Some(parcel) = &loan.parcel else {
            return Ok(None);
        };
        if !self.is_code_given || !loan.is_active(tx.wall()) {
            return Ok(None);
        }

        Ok(Some(OrderView {
            code: parcel.code,
            checkout: self.checkout.clone(),
            lines: lent_address::load_lines(tx, &loan.address_record())?,
        }))
    }
}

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
    ended.sort_by_key(|grant| grant.ended_at());
    for grant in ended.into_iter().rev() {
        let count = counts.entry(grant.relationship).or_insert(0);
        *count += 1;
        if *count > ENDED_LISTED_MAX {
            old.insert(grant.shown_id);
        }
    }
    grants.retain(|grant| !old.contains(&grant.shown_id));
}
