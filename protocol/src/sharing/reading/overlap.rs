//! Chooses the one grant from which a value is shown, where several grants for one purpose have it.
//!
//! The street of an old grant and the city of a new one are nobody's address. So an address comes
//! from a grant that follows all its lines, or else from the grants that follow some, which are all
//! current, and otherwise whole from the latest in the lender's log.
//!
//! That holds among grants that lend the same address. Lines of different addresses never add up:
//! a reader gets each address under its own grant, or only that of the latest grant.

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    model::{
        id::GrantId,
        path::{FieldPath, RecordId, Selector},
        postal::{self, Line},
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{case::Case, relationship::Relationship},
    sharing::grant::Grant,
    step::{
        command::Mode,
        tx::{StepResult, Tx},
    },
};

/// What has to come from one grant: a kind, a record or all, a field or the whole address, and the
/// number of that address.
type FieldGroup<'a> = (&'a str, Option<&'a RecordId>, Option<&'a str>, u32);

/// A grant's position in its lender's log, and then its start.
type Rank = (u64, Timestamp);

pub(crate) fn is_address_part(path: &FieldPath) -> bool {
    Line::at(path).is_some()
}

/// The number of the address that a reader gets who has room for one. It is that of the latest
/// grant with a line of `contact/me`. Grants that name a postal address come before those with
/// single lines, and grants that have delivered before those that have not.
pub(crate) fn latest_address<'g>(grants: impl Iterator<Item = &'g Grant>) -> u32 {
    let grants: Vec<&Grant> = grants.collect();
    if grants.iter().all(|grant| grant.address_number == 0) {
        return 0;
    }

    let street = Selector::Field(Line::Street.path_in(&postal::home()));
    let rank = |grant: &&Grant| {
        (
            postal::is_in_named_address(&street, grant.live_selectors()),
            grant.delivered_through > 0 || grant.mode == Mode::Reference,
            grant.order,
        )
    };
    grants
        .into_iter()
        .filter(|grant| grant.live_selectors().any(postal::selects_home_line))
        .max_by_key(rank)
        .map_or(0, |grant| grant.address_number)
}

/// Whether the selector at `index` is a line of another address than the one with this number.
pub(crate) fn is_of_other_address(grant: &Grant, index: u16, number: u32) -> bool {
    grant.address_number != number && postal::selects_home_line(grant.selector(index))
}

/// Checks that fields which are read together have lines of one address only. `read` has each field
/// with the grant that it was read under.
///
/// # Errors
/// [`Refusal::MixedAddress`] if two lines come from grants that lend different addresses.
pub(crate) fn require_one_address(
    tx: &Tx<'_>,
    lender: &Relationship,
    read: &[(&FieldPath, GrantId)],
) -> StepResult<()> {
    let mut numbers = BTreeSet::new();
    for (path, id) in mixed_address_parts(read) {
        if postal::is_home_line(path) {
            numbers.extend(Grant::find(tx, lender.id, id)?.map(|grant| grant.address_number));
        }
    }

    if numbers.len() > 1 {
        return Err(Refusal::MixedAddress {
            peer: lender.petname.clone(),
            record: postal::home().to_string(),
        }
        .into());
    }
    Ok(())
}

/// Finds the parts of an address that would be mixed from different grants. `read` has each field
/// with the grant that it was read under. The result has the address fields for which another
/// address field of the same record came from another grant.
pub(crate) fn mixed_address_parts<'p>(
    read: &[(&'p FieldPath, GrantId)],
) -> Vec<(&'p FieldPath, GrantId)> {
    let is_part = |(path, _): &(&FieldPath, GrantId)| is_address_part(path);
    let parts = read.iter().copied().filter(is_part);
    let is_mixed = |(path, grant): &(&FieldPath, GrantId)| {
        parts
            .clone()
            .any(|(other, other_grant)| other.record == path.record && other_grant != *grant)
    };
    parts.clone().filter(is_mixed).collect()
}

/// Checks that fields which are read together don't make an address that was never the lender's.
/// `read` has each field with the grant that it was read under.
///
/// # Errors
/// [`Refusal::MixedAddress`] if one part of an address was lent once, and another part comes from
/// another grant.
pub(crate) fn require_consistent_address(
    tx: &Tx<'_>,
    lender: &Relationship,
    read: &[(&FieldPath, GrantId)],
) -> StepResult<()> {
    for (path, id) in mixed_address_parts(read) {
        if Grant::find(tx, lender.id, id)?.is_some_and(|grant| grant.mode == Mode::Once) {
            return Err(Refusal::MixedAddress {
                peer: lender.petname.clone(),
                record: path.record.to_string(),
            }
            .into());
        }
    }
    Ok(())
}

/// Returns the group of fields that a selector belongs to. All address fields of a record form one
/// group, and any other field is a group by itself.
fn group_of(grant: &Grant, index: u16) -> FieldGroup<'_> {
    let selector = grant.selector(index);
    let kind = selector.kind().as_str();
    let field = selector.field().as_str();
    let is_address = Line::of(selector).is_some();
    let record = if let Selector::Field(path) = selector {
        Some(&path.record.id)
    } else {
        None
    };
    let number = if postal::selects_home_line(selector) {
        grant.address_number
    } else {
        0
    };
    (kind, record, (!is_address).then_some(field), number)
}

/// Decides which grant supplies each value where readable grants for one purpose overlap. Returns,
/// for each grant in order, the indexes of the selectors to show from it.
///
/// The latest grant that follows changes wins each field, but one that has delivered a whole
/// address wins its lines. A `once` grant supplies a field or a
/// whole address only if it is the latest, and no following grant has any of it. A grant for live
/// reads retains all its selectors.
pub(super) fn current_selectors(grants: &[&Grant]) -> Vec<Vec<u16>> {
    let mut current = vec![Vec::new(); grants.len()];
    // By purpose and group: the latest `once` grant, with its selectors of that group.
    let mut latest_once = BTreeMap::<_, (Rank, usize, Vec<u16>)>::new();
    // By purpose, group and field: the latest following grant, with its selector.
    let mut latest_following = BTreeMap::<_, BTreeMap<&str, (bool, Rank, usize, u16)>>::new();

    for (position, grant) in grants.iter().enumerate() {
        if grant.mode == Mode::Reference || grants.len() == 1 {
            current[position] = grant.live_indexes();
            continue;
        }

        let rank = (grant.order, grant.not_before);
        for (group, indexes) in group_selectors(grant) {
            let key = (grant.purpose.as_str(), group);
            if grant.mode != Mode::Follow {
                let latest = latest_once.entry(key).or_default();
                *latest = (rank, position, indexes).max(std::mem::take(latest));
                continue;
            }

            let is_whole = indexes.len() == Line::ALL.len() && grant.delivered_through > 0;
            let fields = latest_following.entry(key).or_default();
            for index in indexes {
                let field = grant.selector(index).field().as_str();
                let latest = fields.entry(field).or_default();
                *latest = (is_whole, rank, position, index).max(*latest);
            }
        }
    }

    for (key, (_, position, indexes)) in latest_once {
        if !latest_following.contains_key(&key) {
            current[position].extend(indexes);
        }
    }
    for (_, _, position, index) in latest_following
        .into_values()
        .flat_map(BTreeMap::into_values)
    {
        current[position].push(index);
    }

    for indexes in &mut current {
        indexes.sort_unstable();
    }
    current
}

/// The indexes of a grant's live selectors, by their group.
fn group_selectors(grant: &Grant) -> BTreeMap<FieldGroup<'_>, Vec<u16>> {
    let mut groups = BTreeMap::<_, Vec<_>>::new();
    for index in grant.live_indexes() {
        groups
            .entry(group_of(grant, index))
            .or_default()
            .push(index);
    }
    groups
}
