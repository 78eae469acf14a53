//! What one peer may make us store over the life of a relationship (`docs/PROTOCOL.md` §18).
//!
//! Ended cases stay stored and are loaded together, so a limit on the open ones would not be
//! enough. An entry beyond its budget stays in the log and has no effect. Nothing that ends a grant
//! is ever charged.

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        limit::Limit,
        limits::{
            BUDGET_GROWTH, CUSTOMER_LOG_BYTES, PEER_BUDGET_BYTES, PEER_LOG_BYTES, PHONE_LOG_BYTES,
        },
        path::Selector,
    },
    peer::{
        about,
        platform::Platform,
        relationship::{Relationship, terms_since_pairing},
    },
    step::{
        store::StoreResult,
        table::Key,
        tx::{Note, Tx},
    },
};

/// What a row counts beside its texts, and what each of its selectors counts beside its own.
pub(crate) const ROW_BYTES: u64 = 512;
pub(crate) const SELECTOR_BYTES: u64 = 128;

/// The separate budgets of one relationship.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Budget {
    TheirGrants,
    /// Our own grants, counted as the peer counts them, so that we never make one that it would
    /// ignore.
    OurGrants,
    Asks,
    Requests,
    SpareKeys,
    UseReports,
    Messages,
}

#[derive(Default, Serialize, Deserialize)]
struct SpentRow([u64; 7]);

impl Coded for SpentRow {}

impl Budget {
    /// Counts these bytes if they fit, and returns the new total. Otherwise the limit is reported.
    pub(crate) fn charge(
        self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        bytes: u64,
    ) -> StoreResult<Option<u64>> {
        let key = Key::budgets(peer.id);
        let mut row: SpentRow = tx.get(&key)?.unwrap_or_default();
        let total = row.0[self as usize].saturating_add(bytes);

        // The holder allows one period more than the lender uses, since their clocks differ.
        let periods = terms_since_pairing(tx, peer) + u128::from(self == Self::TheirGrants);
        if total > grown(PEER_BUDGET_BYTES, periods) {
            tx.note(Note::Reached(Limit::PeerBudget, Some(peer.id)));
            return Ok(None);
        }

        row.0[self as usize] = total;
        tx.put(&key, &row);
        Ok(Some(total))
    }
}

/// What a case with these selectors and texts counts.
pub(crate) fn weight<'s>(selectors: impl IntoIterator<Item = &'s Selector>, texts: &[&str]) -> u64 {
    let selectors = selectors
        .into_iter()
        .map(|selector| SELECTOR_BYTES + selector.text().len() as u64);
    ROW_BYTES
        + selectors
            .chain(texts.iter().map(|text| text.len() as u64))
            .sum::<u64>()
}

/// The size that this peer's log may have now.
pub(crate) fn log_max_bytes(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<u64> {
    let first = if about::is_companys(tx)? {
        CUSTOMER_LOG_BYTES
    } else if Platform::of(tx)? == Platform::Phone {
        PHONE_LOG_BYTES
    } else {
        PEER_LOG_BYTES
    };
    Ok(grown(first, terms_since_pairing(tx, peer)))
}

/// What a peer's new log counts from the start, given the size of its former one.
///
/// A phone still holds the former log, so a peer must not get its whole limit again by claiming a
/// restore. It gets enough room to resend what is open.
pub(crate) fn carried_over_bytes(
    tx: &Tx<'_>,
    peer: &Relationship,
    former_bytes: u64,
) -> StoreResult<u64> {
    if Platform::of(tx)? != Platform::Phone {
        return Ok(0);
    }
    Ok(former_bytes.min(log_max_bytes(tx, peer)? - PHONE_LOG_BYTES / BUDGET_GROWTH))
}

fn grown(first: u64, periods: u128) -> u64 {
    first.saturating_add(
        (first / BUDGET_GROWTH).saturating_mul(periods.try_into().unwrap_or(u64::MAX)),
    )
}
