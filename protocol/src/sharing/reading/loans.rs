//! Reads whole loans, for a company's screens and systems. The checks are those of a single read.

use std::collections::BTreeMap;

use super::{choice::why_not, may_be_listed, open_content, overlap, relationship_now};
use crate::{
    model::{
        id::{Pseudonym, RelationshipId},
        path::{RecordId, RecordPath, Selector},
        purpose::Purpose,
        time::Timestamp,
    },
    peer::{case::Case, log, relationship::Relationship},
    sharing::{cell::HeldCell, grant::Grant, recipients, systems},
    step::{
        command::{Direction, LoanView, Mode, Usage},
        store::StoreResult,
        table::{Key, Table},
        tx::{Tx, prefixes},
    },
};

/// Cells that are fetched at once. Each may be as large as a value.
const CELLS_AT_ONCE: usize = 64;
/// People whose rows are fetched together.
pub(crate) const PREFETCHED: usize = 50;

/// How much was read of one person, who alone decides how much is lent.
#[derive(Default)]
pub(crate) struct Budget {
    pub(crate) spent_bytes: usize,
    pub(crate) is_cut: bool,
    /// Whether the beginning is enough.
    pub(crate) is_small: bool,
}

impl Budget {
    /// The most that is read of one person, as it is stored: about 150,000 short values.
    pub(crate) const MAX_BYTES: usize = 16 << 20;
    const SMALL_BYTES: usize = 64 << 10;
}

/// Fetches the rows of the first [`PREFETCHED`] of these people from a remote store, and has those
/// of the next ones fetched while these are read.
///
/// A person's grants say where the cells are. So the people's own rows are always fetched one round
/// before their cells.
pub(crate) fn prefetch(tx: &Tx<'_>, people: &[RelationshipId], usage: &Usage) -> StoreResult<()> {
    const OF_GRANTS: [Table; 2] = [Table::Cells, Table::FieldKeys];
    let mut of_people = vec![
        Table::Chosen,
        Table::Relationships,
        Table::TheirLogs,
        Table::Grants,
    ];
    if *usage == Usage::Kept {
        of_people.push(Table::Uses);
    }

    let mut rounds = people.chunks(PREFETCHED);
    let [now, next, later] = [(); 3].map(|()| rounds.next().unwrap_or_default());
    if !tx.is_remote() || *usage == Usage::NoValues {
        return tx.prefetch(of_people, now.iter().copied());
    }

    tx.prefetch(of_people.clone(), now.iter().chain(next).copied())?;
    tx.prefetch(OF_GRANTS, first_grants(tx, now)?)?;
    if !next.is_empty() {
        let mut ahead = prefixes(OF_GRANTS, first_grants(tx, next)?);
        ahead.extend(prefixes(of_people, later.iter().copied()));
        tx.fetch_ahead(ahead);
    }
    Ok(())
}

/// The scoped ids of the first few grants of each of these people.
fn first_grants(tx: &Tx<'_>, people: &[RelationshipId]) -> StoreResult<Vec<[u8; 16]>> {
    const GRANTS_MAX: usize = 4;
    let mut grants = Vec::new();
    for person in people {
        let rows = tx.scan_raw(&Key::grants_of(*person), None, GRANTS_MAX)?;
        grants.extend(
            rows.iter()
                .map(|(key, _)| *person.scope(key.last_id()).as_bytes()),
        );
    }
    Ok(grants)
}

/// The grants of a peer that may be read now, without their values. Each comes with the selectors
/// whose values count.
pub(crate) fn readable(
    tx: &Tx<'_>,
    peer: &Relationship,
    purposes: Option<&[Purpose]>,
    heard: Option<Timestamp>,
) -> StoreResult<Vec<(Grant, LoanView, Vec<u16>)>> {
    if !may_be_listed(tx, peer)? {
        return Ok(Vec::new());
    }

    let head = log::theirs(tx, peer)?.head;
    let now = relationship_now(tx.wall(), head, heard);
    let mut loans = Vec::new();
    for grant in Grant::open_with(tx, peer.id)? {
        let places = grant.live_selectors();
        let is_wanted = grant.direction == Direction::Held
            && purposes.is_none_or(|some| some.contains(&grant.purpose));
        if !is_wanted
            || places
                .first()
                .is_none_or(|place| why_not(&grant, *place, now, head).is_some())
        {
            continue;
        }

        let readable_until = grant.readable_until(head.map(|head| (head.at, head.until)));
        let loan = LoanView {
            grant: grant.shown.long(),
            purpose: grant.purpose.clone(),
            mode: grant.mode,
            as_of: (grant.mode == Mode::Once).then_some(grant.not_before),
            ends: grant.not_after,
            readable_until: readable_until
                .or(grant.not_after)
                .filter(|until| *until != Timestamp::NEVER),
            selectors: grant.selectors_at(&places),
            records: Vec::new(),
        };
        loans.push((grant, loan));
    }

    let current = overlap::current(&Vec::from_iter(loans.iter().map(|(grant, _)| grant)));
    Ok(loans
        .into_iter()
        .zip(current)
        .map(|((grant, loan), places)| (grant, loan, places))
        .collect())
}

/// The grants of a peer that are not known to have ended, whether or not they may be read.
pub(crate) fn withheld(
    tx: &Tx<'_>,
    peer: &Relationship,
    purposes: Option<&[Purpose]>,
) -> StoreResult<Vec<LoanView>> {
    let mut grants = Grant::open_with(tx, peer.id)?;
    grants.retain(|grant| {
        grant.direction == Direction::Held && grant.not_after.is_none_or(|end| tx.wall() < end)
    });

    // A system that kept such a loan's copy would confirm the removal of a value that it still has.
    let outdated = systems::with_removals(tx, peer.id)?;
    grants.retain(|grant| {
        purposes.is_none_or(|some| some.contains(&grant.purpose)) && !outdated.contains(&grant.id)
    });
    let loans = grants.iter().map(|grant| LoanView {
        grant: grant.shown.long(),
        purpose: grant.purpose.clone(),
        mode: grant.mode,
        as_of: None,
        ends: grant.not_after,
        readable_until: None,
        selectors: grant.selectors_at(&grant.live_selectors()),
        records: Vec::new(),
    });
    Ok(loans.collect())
}

/// Narrows what [`readable`] returned to what may be handed to the recipient of this name.
pub(crate) fn for_recipient(
    tx: &Tx<'_>,
    loans: Vec<(Grant, LoanView, Vec<u16>)>,
    name: &str,
) -> StoreResult<Vec<(Grant, LoanView, Vec<u16>)>> {
    let mut naming = Vec::new();
    for (grant, loan, _) in loans {
        let Some(named) = grant.recipient(name).cloned() else {
            continue;
        };
        // The name may stand for somebody else by now, whom the lender never accepted.
        if recipients::ours(tx, grant.purpose.as_str())?
            .iter()
            .all(|now| now.name != name || now.site == named.site)
        {
            naming.push((grant, loan, named));
        }
    }

    // A later loan that does not name the recipient hides nothing from it.
    let current = overlap::current(&Vec::from_iter(naming.iter().map(|(grant, ..)| grant)));
    let mut narrowed = Vec::new();
    for ((grant, loan, named), mut places) in naming.into_iter().zip(current) {
        places.retain(|place| named.selectors.contains(grant.selector(*place)));
        let loan = LoanView {
            selectors: grant.selectors_at(&places),
            ..loan
        };
        narrowed.push((grant, loan, places));
    }
    Ok(narrowed)
}

/// Adds the copies to a loan that [`readable`] returned. Returns the selectors that had any.
pub(crate) fn fill(
    tx: &Tx<'_>,
    peer: &Relationship,
    (grant, current): (&Grant, Vec<u16>),
    loan: &mut LoanView,
    budget: &mut Budget,
) -> StoreResult<Vec<u16>> {
    if grant.mode == Mode::Reference {
        loan.records.clear();
        return Ok(Vec::new());
    }

    let mut records = BTreeMap::<RecordPath, Vec<_>>::new();
    let mut places = Vec::new();
    let scoped = grant.scoped();
    for place in current {
        let selector = grant.selector(place);
        let mut after = None;
        while !budget.is_cut {
            let cells = match selector {
                Selector::Field(_) => {
                    let key = Key::cell(scoped, place, None);
                    Vec::from_iter(tx.get_raw(&key)?.map(|stored| (key, stored)))
                }
                Selector::Column { .. } => {
                    tx.scan_raw(&Key::cells_of(scoped, place), after.as_ref(), CELLS_AT_ONCE)?
                }
            };

            for (key, stored) in &cells {
                let (record, pseudonym) = record_of(selector, key);
                let content =
                    open_content(tx, peer, grant, place, pseudonym, &HeldCell::read(stored)?)?;
                records
                    .entry(record)
                    .or_default()
                    .push((selector.field().clone(), content.value));
                budget.spent_bytes += stored.len();
            }

            if !cells.is_empty() && after.is_none() {
                places.push(place);
            }

            budget.is_cut = budget.spent_bytes
                > if budget.is_small {
                    Budget::SMALL_BYTES
                } else {
                    Budget::MAX_BYTES
                };
            if cells.len() < CELLS_AT_ONCE {
                break;
            }
            after = cells.into_iter().next_back().map(|(key, _)| key);
        }
    }

    loan.records = records.into_iter().collect();
    Ok(places)
}

/// The record that a cell belongs to. A column's records are known by their pseudonyms alone.
fn record_of(selector: &Selector, cell: &Key) -> (RecordPath, Option<Pseudonym>) {
    match selector {
        Selector::Field(path) => (path.record.clone(), None),
        Selector::Column { kind, .. } => {
            let pseudonym = Pseudonym::from_bytes(cell.sixteen(18));
            let id = RecordId::parse(&pseudonym.long()).expect("a pseudonym is a plain id");
            (
                RecordPath {
                    kind: kind.clone(),
                    id,
                },
                Some(pseudonym),
            )
        }
    }
}
