//! Which of her addresses a person lends under a grant (`docs/protocol/lending.md` §10.9).
//!
//! The holder always reads `contact/me`. Each grant fills those lines from one record, which is
//! fixed when the grant is made: another address takes another grant. If the record is removed, those
//! lines are revoked, and the grant names a stand-in. So no later grant takes her home, or a new record
//! of the same name, for the address that this peer had.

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
/// peer, or else her home. So a company that knows only her office does not get her home by
/// default.
///
/// Grants for the same purpose come first, then running ones, then those that are kept up to date,
/// and then the latest. The loans of orders don't count, since each has an address of its own.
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
    let mut earlier = load_earlier(tx, peer)?;
    earlier.retain(|grant| grant.parcel.is_none());
    let closest = earlier.into_iter().max_by_key(rank);
    Ok(closest.map_or_else(postal::home, |grant| grant.address_record()))
}

/// The address of the order about which a shop asks again: that of her loan for this order's
/// `number`, or else the only one to which her orders there have gone. The ask names no parcel code,
/// so otherwise only she knows.
pub(crate) fn of_order(
    tx: &Tx<'_>,
    peer: RelationshipId,
    number: &str,
) -> StoreResult<Option<RecordPath>> {
    let mut orders = load_earlier(tx, peer)?;
    orders.retain(|grant| grant.parcel.is_some());
    if orders.iter().any(|it| it.order_number() == Some(number)) {
        orders.retain(|it| it.order_number() == Some(number));
    }

    let mut addresses = orders.iter().map(Grant::address_record);
    let first = addresses.next();
    Ok(first.filter(|first| addresses.all(|other| other == *first)))
}

/// The number under which its holder knows the address of a `new` grant. Addresses are numbered in
/// the order in which the peer first gets them, so a number does not show which one is her home. An
/// order to a saved address shares its number with no grant, since it has its own recipient.
pub(crate) fn number_for(tx: &Tx<'_>, new: &Grant) -> StoreResult<u32> {
    let stands_alone = |grant: &Grant| grant.parcel.is_some() && grant.address.is_some();
    let mut next = 0;
    for grant in load_earlier(tx, new.relationship)? {
        if grant.address == new.address && !stands_alone(&grant) && !stands_alone(new) {
            return Ok(grant.address_number);
        }
        next = next.max(grant.address_number + 1);
    }
    Ok(next)
}

/// Whether another address can take the place of a grant's: it keeps a line of the home address up
/// to date, and is not an order's.
pub(crate) fn can_be_replaced(grant: &Grant) -> bool {
    matches!(grant.mode, Mode::Follow | Mode::Reference)
        && grant.parcel.is_none()
        && grant.live_selectors().any(postal::selects_home_line)
}

/// Whether a running grant of ours lacks lines of the home address, and is the one to complete: no
/// other grant lends that address whole for its purpose, and no older one lacks lines of it too.
pub(crate) fn needs_completion(tx: &Tx<'_>, grant: &Grant) -> StoreResult<bool> {
    let street = Selector::Field(Line::Street.path_in(&postal::home()));
    let names_address = |grant: &Grant| {
        grant.mode != Mode::Give && postal::is_in_named_address(&street, grant.live_selectors())
    };
    let is_whole = |grant: &Grant| postal::is_in_whole_address(&street, grant.live_selectors());
    if !names_address(grant) || is_whole(grant) {
        return Ok(false);
    }

    let mut alike = Grant::load_open_with(tx, grant.relationship)?;
    alike.retain(|other| {
        other.is_lending(tx.wall())
            && other.parcel.is_none()
            && other.purpose == grant.purpose
            && other.address == grant.address
            && names_address(other)
    });
    let is_older = |other: &Grant| (other.not_before, other.id) < (grant.not_before, grant.id);
    Ok(!alike.iter().any(|other| is_whole(other) || is_older(other)))
}

/// Those of these saved addresses of a person that have no line left.
pub(crate) fn find_removed(tx: &Tx<'_>, records: Vec<RecordPath>) -> StoreResult<Vec<RecordPath>> {
    let mut removed = Vec::new();
    for record in records {
        if !has_any_line(tx, &record)? && !subject::is_company(tx)? {
            removed.push(record);
        }
    }
    Ok(removed)
}

/// The selectors of a grant of ours that end because their address is one of the `removed` records,
/// or a stand-in. An order's loan ends whole.
pub(crate) fn lost_indexes(grant: &Grant, removed: &[RecordPath]) -> Vec<u16> {
    if !grant.is_ours() || !grant.is_revocable() {
        return Vec::new();
    }

    let is_lost = |index: &u16| match grant.followed_selector(*index) {
        Selector::Field(path) => {
            Line::at(&path).is_some()
                && (postal::is_removed(&path.record) || removed.contains(&path.record))
        }
        Selector::Column { .. } => false,
    };
    let mut indexes = grant.live_indexes();
    if grant.parcel.is_none() || !indexes.iter().any(is_lost) {
        indexes.retain(is_lost);
    }
    indexes
}

/// Gives all grants of these removed addresses, ended or not, a stand-in for theirs.
pub(crate) fn detach_removed(tx: &mut Tx<'_>, removed: &[RecordPath]) -> StoreResult<()> {
    for record in removed {
        let stand_in = postal::removed(u64::from_le_bytes(tx.random_bytes()));
        for mut grant in Grant::load_all(tx)? {
            if grant.address.as_ref() == Some(record) {
                grant.address = Some(stand_in.clone());
                grant.save(tx);
            }
        }
    }
    Ok(())
}

/// Refuses to lend a line of `contact/me` from an address that was removed.
pub(crate) fn reject_removed(address: &RecordPath, selector: &Selector) -> Result<(), Refusal> {
    if postal::is_removed(address) && postal::selects_home_line(selector) {
        return Err(Refusal::AddressRemoved {});
    }
    Ok(())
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

/// The lines of an address that have a value.
pub(crate) fn load_lines(tx: &Tx<'_>, record: &RecordPath) -> StoreResult<Vec<(Line, String)>> {
    let mut lines = Vec::new();
    for line in Line::ALL {
        let present = record::current_value(tx, &line.path_in(record))?;
        lines.extend(present.map(|present| (line, present.value.to_string())));
    }
    Ok(lines)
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
