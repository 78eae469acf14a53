//! Which of her addresses a person lends under a grant (`docs/protocol/lending.md` §10.9).
//!
//! The holder always reads `contact/me`. Each grant fills those lines from one record, which is
//! fixed when the grant is made: another address takes another grant. If the record is removed, the
//! grant has no address. It never falls back to her home.

use crate::{
    model::{
        id::RelationshipId,
        path::{RecordPath, Selector},
        postal::{self, ADDRESS_KIND, Line},
        purpose::Purpose,
        refusal::Refusal,
    },
    peer::{case::Case, subject},
    record,
    sharing::{gift, grant::Grant},
    step::{
        command::Mode,
        store::StoreResult,
        tx::{StepResult, Tx},
    },
};

/// The record that a new grant of these selectors lends: the one that she has `chosen`, or else
/// the [`proposed`] one. Without a line of the home address among them, it is the home.
///
/// # Errors
/// [`Refusal::NotAnAddress`] if the chosen record is not one of her addresses, or is empty.
pub(crate) fn resolve(
    tx: &Tx<'_>,
    peer: Option<RelationshipId>,
    purpose: Option<&Purpose>,
    selectors: &[Selector],
    chosen: Option<RecordPath>,
) -> StepResult<RecordPath> {
    if !selectors.iter().any(postal::selects_home_line) {
        return Ok(postal::home());
    }
    match chosen {
        Some(record) => {
            check_choice(tx, &record)?;
            Ok(record)
        }
        None => Ok(proposed(tx, peer, purpose)?),
    }
}

/// The address that a new grant lends unless she chooses one: that of an earlier grant to this
/// peer, or else her home. So a company that knows only her office does not get her home by default.
///
/// Grants for the same purpose come first, then running ones, then those that are kept up to date,
/// and then the latest.
pub(crate) fn proposed(
    tx: &Tx<'_>,
    peer: Option<RelationshipId>,
    purpose: Option<&Purpose>,
) -> StoreResult<RecordPath> {
    let Some(peer) = peer else {
        return Ok(postal::home());
    };

    let rank = |grant: &Grant| {
        (
            purpose == Some(&grant.purpose),
            grant.is_active(tx.wall()),
            grant.mode != Mode::Once,
            grant.not_before,
            grant.granted_in.map(|(_, sequence)| sequence),
        )
    };
    let closest = load_earlier(tx, peer)?.into_iter().max_by_key(rank);
    Ok(closest.map_or_else(postal::home, |grant| grant.address_record()))
}

/// The number under which a peer knows the address in this record. Addresses are numbered in the
/// order in which the peer first gets them, so a number does not show which one is her home.
pub(crate) fn number_for(
    tx: &Tx<'_>,
    peer: RelationshipId,
    record: &RecordPath,
) -> StoreResult<u32> {
    let mut next = 0;
    for grant in load_earlier(tx, peer)? {
        if grant.address_record() == *record {
            return Ok(grant.address_number);
        }
        next = next.max(grant.address_number + 1);
    }
    Ok(next)
}

/// Our grants to a peer, ended or not, that name a line of the home address.
fn load_earlier(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Vec<Grant>> {
    let mut grants = Grant::load_all_with(tx, peer)?;
    grants.retain(|grant| {
        let mut selectors = grant.selectors.iter().map(|lent| &lent.selector);
        grant.is_ours() && selectors.any(postal::selects_home_line)
    });
    Ok(grants)
}

/// Whether any line of the address in this record has a value.
pub(crate) fn has_any_line(tx: &Tx<'_>, record: &RecordPath) -> StoreResult<bool> {
    for line in Line::ALL {
        if record::current_value(tx, &line.path_in(record))?.is_some() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Refuses a record that is neither the home nor an address that a person has saved herself.
fn check_choice(tx: &Tx<'_>, record: &RecordPath) -> StepResult<()> {
    if *record == postal::home() {
        return Ok(());
    }

    let is_own = !subject::is_company(tx)? && !gift::is_given(record);
    if record.kind.as_str() != ADDRESS_KIND || !is_own || !has_any_line(tx, record)? {
        let record = record.to_string();
        return Err(Refusal::NotAnAddress { record }.into());
    }
    Ok(())
}
