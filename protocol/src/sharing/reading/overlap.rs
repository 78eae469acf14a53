//! Chooses the one loan from which a value is shown, where several loans for one purpose have it.
//!
//! The street of an old loan and the city of a new one are nobody's address. So an address comes
//! from the loans that follow changes, which are all current, and otherwise whole from the latest
//! in the lender's log.

use std::collections::BTreeMap;

use crate::{
    model::{
        id::GrantId,
        path::{FieldPath, RecordId, Selector},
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

/// The fields of a contact that make its address.
const ADDRESS: [&str; 7] = [
    "street",
    "address_extra",
    "post_office_box",
    "postcode",
    "city",
    "region",
    "country",
];

/// What has to come from one loan: a kind, a record or all, and a field or the whole address.
type Whole<'a> = (&'a str, Option<&'a RecordId>, Option<&'a str>);

/// A loan's position in its lender's log, and its start for those that an older program stored
/// without one.
type Rank = (u64, Timestamp);

fn is_of_address(kind: &str, field: &str) -> bool {
    matches!(kind, "contact" | "address") && ADDRESS.contains(&field)
}

pub(crate) fn is_address_part(path: &FieldPath) -> bool {
    is_of_address(path.record.kind.as_str(), path.field.as_str())
}

/// The fields among these that make an address together with a field of another loan, each with its
/// own loan.
pub(crate) fn from_several_loans<'p>(
    read: &[(&'p FieldPath, GrantId)],
) -> Vec<(&'p FieldPath, GrantId)> {
    let is_part = |(path, _): &(&FieldPath, GrantId)| is_address_part(path);
    let parts = read.iter().copied().filter(is_part);
    let is_joined = |(path, grant): &(&FieldPath, GrantId)| {
        parts
            .clone()
            .any(|(other, its_grant)| other.record == path.record && its_grant != *grant)
    };
    parts.clone().filter(is_joined).collect()
}

/// Checks that fields which are read together don't make an address that was never the lender's.
///
/// # Errors
/// [`Refusal::MixedAddress`] if a part that was lent once stands beside a part of another loan.
pub(crate) fn require_whole(
    tx: &Tx<'_>,
    lender: &Relationship,
    read: &[(&FieldPath, GrantId)],
) -> StepResult<()> {
    for (path, id) in from_several_loans(read) {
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

fn whole_of(selector: &Selector) -> Whole<'_> {
    let kind = selector.kind().as_str();
    let field = selector.field().as_str();
    let is_address = is_of_address(kind, field);
    let record = if let Selector::Field(path) = selector {
        Some(&path.record.id)
    } else {
        None
    };
    (kind, record, (!is_address).then_some(field))
}

/// For each of these readable loans, the selectors whose values count. A loan without a copy keeps
/// all of its own.
pub(super) fn current(loans: &[&Grant]) -> Vec<Vec<u16>> {
    let mut places = vec![Vec::new(); loans.len()];
    let mut once = BTreeMap::<_, (Rank, usize, Vec<u16>)>::new();
    let mut following = BTreeMap::<_, BTreeMap<&str, (Rank, usize, u16)>>::new();
    for (index, loan) in loans.iter().enumerate() {
        if loan.mode == Mode::Reference || loans.len() == 1 {
            places[index] = loan.live_selectors();
            continue;
        }

        let mut wholes = BTreeMap::<Whole<'_>, Vec<u16>>::new();
        for place in loan.live_selectors() {
            wholes
                .entry(whole_of(loan.selector(place)))
                .or_default()
                .push(place);
        }

        for (whole, parts) in wholes {
            let key = (loan.purpose.as_str(), whole);
            let rank = (loan.order, loan.not_before);
            if loan.mode != Mode::Follow {
                let known = once.entry(key).or_default();
                *known = (rank, index, parts).max(std::mem::take(known));
                continue;
            }

            let fields = following.entry(key).or_default();
            for place in parts {
                let known = fields
                    .entry(loan.selector(place).field().as_str())
                    .or_default();
                *known = (rank, index, place).max(*known);
            }
        }
    }

    for (_, (_, index, parts)) in once
        .into_iter()
        .filter(|(key, _)| !following.contains_key(key))
    {
        places[index].extend(parts);
    }

    for (_, index, place) in following.into_values().flat_map(BTreeMap::into_values) {
        places[index].push(place);
    }

    places.iter_mut().for_each(|places| places.sort_unstable());
    places
}
