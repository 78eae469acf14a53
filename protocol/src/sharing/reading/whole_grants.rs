//! Reads whole grants, for a company's screens and systems. The checks are those of a single read.

use std::collections::{BTreeMap, BTreeSet};

use super::{is_in_force, is_listable, is_readable, open_held_cell, overlap, relationship_now};
use crate::{
    model::{
        id::{GrantId, Pseudonym, RelationshipId},
        limits::NAME_MAX_BYTES,
        path::{RecordId, RecordPath, Selector},
        postal,
        purpose::Purpose,
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{
        case::Case,
        log::{self, KnownHead},
        relationship::Relationship,
    },
    sharing::{cell::HeldCell, grant::Grant, purges, recipients},
    step::{
        command::{HeldGrantView, Mode, Usage},
        store::StoreResult,
        table::{Key, Table},
        tx::{Tx, id_prefixes},
    },
};

/// Cells that are fetched at once. Each may be as large as a value.
const CELLS_AT_ONCE: usize = 64;
/// People whose rows are fetched together.
pub(crate) const PREFETCH_BATCH: usize = 50;
/// The fields of `contact/me` that say whom a parcel is for. A later loan need not lend them again.
const ADDRESSEE_FIELDS: [&str; 6] = [
    "name",
    "given_name",
    "family_name",
    "organisation",
    "phone",
    "email",
];

/// Limits how many bytes are read of one customer, since the customer alone decides how much is
/// lent.
#[derive(Default)]
pub(crate) struct ReadBudget {
    pub(crate) spent_bytes: usize,
    pub(crate) is_exhausted: bool,
    /// Whether the first few values are enough.
    pub(crate) is_preview: bool,
}

impl ReadBudget {
    /// The most that is read of one person, as it is stored: about 150,000 short values.
    pub(crate) const MAX_BYTES: usize = 16 << 20;
    const SMALL_BYTES: usize = 64 << 10;

    fn limit_bytes(&self) -> usize {
        if self.is_preview {
            Self::SMALL_BYTES
        } else {
            Self::MAX_BYTES
        }
    }
}

/// Prefetches from a remote store the rows for reading the first [`PREFETCH_BATCH`] of these
/// customers, and starts fetching those of the next batches in the background.
///
/// A customer's grants say where the cells are. So the customers' own rows are always fetched one
/// round before their cells.
pub(crate) fn prefetch(tx: &Tx<'_>, people: &[RelationshipId], usage: &Usage) -> StoreResult<()> {
    const GRANT_TABLES: [Table; 2] = [Table::Cells, Table::FieldKeys];
    let mut person_tables = vec![
        Table::ChosenNames,
        Table::Relationships,
        Table::TheirLogs,
        Table::Grants,
    ];
    if *usage == Usage::Retained {
        person_tables.push(Table::Uses);
    }

    let mut batches = people.chunks(PREFETCH_BATCH);
    let current = batches.next().unwrap_or_default();
    let next = batches.next().unwrap_or_default();
    let later = batches.next().unwrap_or_default();
    if !tx.is_remote() || *usage == Usage::NoValues {
        return tx.prefetch(person_tables, current.iter().copied());
    }

    tx.prefetch(person_tables.clone(), current.iter().chain(next).copied())?;
    tx.prefetch(GRANT_TABLES, first_grant_ids(tx, current)?)?;
    if !next.is_empty() {
        let mut ahead = id_prefixes(GRANT_TABLES, first_grant_ids(tx, next)?);
        ahead.extend(id_prefixes(person_tables, later.iter().copied()));
        tx.fetch_ahead(ahead);
    }
    Ok(())
}

/// The scoped ids of the first few grants of each of these people.
fn first_grant_ids(tx: &Tx<'_>, people: &[RelationshipId]) -> StoreResult<Vec<[u8; 16]>> {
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

/// Loads the grants from a peer that may be read now, oldest first, for `purposes` if those are
/// set. Each comes with a view that has no values yet, and with the indexes of the selectors to
/// read from it, since an overlapping grant may supply the others. Those whose lease has run out
/// are added to `lapsed`.
pub(crate) fn readable_grants(
    tx: &Tx<'_>,
    peer: &Relationship,
    purposes: Option<&[Purpose]>,
    peer_now: Option<Timestamp>,
    lapsed: &mut Vec<HeldGrantView>,
) -> StoreResult<Vec<(Grant, HeldGrantView, Vec<u16>)>> {
    if !is_listable(tx, peer)? {
        return Ok(Vec::new());
    }

    let head = log::load_peer(tx, peer)?.head;
    let now = relationship_now(tx.wall(), head, peer_now);
    let mut views = Vec::new();
    for grant in Grant::load_open_with(tx, peer.id)? {
        let has_purpose = purposes.is_none_or(|purposes| purposes.contains(&grant.purpose));
        if !has_purpose || !grant.is_open_to_reads() {
            continue;
        }

        let head_times = head.map(|head| (head.at, head.until));
        let view = empty_view(&grant, head);
        if is_readable(&grant, now, head) {
            views.push((grant, view));
        } else if grant.lapses_at(now, head_times).is_some_and(|at| at < now) {
            lapsed.push(view);
        }
    }

    views.sort_by_key(|(grant, _)| grant.order);
    let grants: Vec<_> = views.iter().map(|(grant, _)| grant).collect();
    let current = overlap::current_selectors(&grants);
    Ok(views
        .into_iter()
        .zip(current)
        .map(|((grant, view), indexes)| (grant, view, indexes))
        .collect())
}

/// Like one item of [`readable_grants`], for the loan of an order. `None` if it may not be read now.
pub(crate) fn readable_order_loan(
    tx: &Tx<'_>,
    peer: &Relationship,
    grant: &Grant,
    peer_now: Option<Timestamp>,
) -> StoreResult<Option<(Grant, HeldGrantView, Vec<u16>)>> {
    let head = log::load_peer(tx, peer)?.head;
    let now = relationship_now(tx.wall(), head, peer_now);
    if !is_listable(tx, peer)? || !is_in_force(grant, now, head) {
        return Ok(None);
    }
    Ok(Some((
        grant.clone(),
        empty_view(grant, head),
        grant.live_indexes(),
    )))
}

/// The view of a grant that has no values yet. `head` is its lender's newest.
fn empty_view(grant: &Grant, head: Option<KnownHead>) -> HeldGrantView {
    let head_times = head.map(|head| (head.at, head.until));
    let readable_until = grant.readable_until(head_times);
    HeldGrantView {
        grant: grant.shown_id.to_full_string(),
        purpose: grant.purpose.clone(),
        mode: grant.mode,
        as_of: (grant.mode == Mode::Once).then_some(grant.not_before),
        ends: grant.not_after,
        readable_until: readable_until
            .or(grant.not_after)
            .filter(|until| *until != Timestamp::NEVER),
        selectors: grant.selectors_at(&grant.live_indexes()),
        records: Vec::new(),
    }
}

/// Describes the grants from a peer that are not known to have ended, whether or not they may be
/// read now. It leaves out grants from which the peer has removed a value that one of our systems
/// may still have.
pub(crate) fn views_without_values(
    tx: &Tx<'_>,
    peer: &Relationship,
    purposes: Option<&[Purpose]>,
) -> StoreResult<Vec<HeldGrantView>> {
    let mut grants = Grant::load_open_with(tx, peer.id)?;
    grants.retain(|grant| {
        grant.is_open_to_reads() && grant.not_after.is_none_or(|end| tx.wall() < end)
    });

    // A system that retained such a grant's copy would confirm the removal of a value that it still
    // has.
    let outdated = purges::grants_with_pending_removals(tx, peer.id)?;
    grants.retain(|grant| {
        purposes.is_none_or(|purposes| purposes.contains(&grant.purpose))
            && !outdated.contains(&grant.id)
    });
    let views = grants.iter().map(|grant| HeldGrantView {
        grant: grant.shown_id.to_full_string(),
        purpose: grant.purpose.clone(),
        mode: grant.mode,
        as_of: None,
        ends: grant.not_after,
        readable_until: None,
        selectors: grant.selectors_at(&grant.live_indexes()),
        records: Vec::new(),
    });
    Ok(views.collect())
}

/// Narrows what [`readable_grants`] returned to what may be passed to the recipient of this name.
pub(crate) fn narrow_to_recipient(
    tx: &Tx<'_>,
    views: Vec<(Grant, HeldGrantView, Vec<u16>)>,
    name: &str,
) -> StoreResult<Vec<(Grant, HeldGrantView, Vec<u16>)>> {
    let mut naming = Vec::new();
    for (grant, view, _) in views {
        let Some(recipient) = grant.recipient(name).cloned() else {
            continue;
        };
        // The name may stand for somebody else by now, whom the lender never accepted.
        let listed = recipients::load_for_purpose(tx, grant.purpose.as_str())?;
        if listed
            .iter()
            .all(|current| current.name != name || current.site == recipient.site)
        {
            naming.push((grant, view, recipient));
        }
    }

    // A later grant that does not name the recipient hides nothing from it.
    let grants: Vec<_> = naming.iter().map(|(grant, ..)| grant).collect();
    let current = overlap::current_selectors(&grants);
    let mut narrowed = Vec::new();
    for ((grant, view, recipient), mut indexes) in naming.into_iter().zip(current) {
        indexes.retain(|index| recipient.selectors.contains(grant.selector(*index)));
        let view = HeldGrantView {
            selectors: grant.selectors_at(&indexes),
            ..view
        };
        narrowed.push((grant, view, indexes));
    }
    Ok(narrowed)
}

/// The one of these grants whose id begins with `id`.
pub(crate) fn find_by_id<'r>(
    readable: &'r [(Grant, HeldGrantView, Vec<u16>)],
    id: &str,
) -> Result<&'r Grant, Refusal> {
    let mut fitting = readable
        .iter()
        .filter(|(_, view, _)| view.grant.starts_with(id));
    match (fitting.next(), fitting.next()) {
        (Some((grant, ..)), None) if id.len() > GrantId::PREFIX.len() => Ok(grant),
        _ => Err(Refusal::NoReadableGrant {
            id: id.chars().take(NAME_MAX_BYTES).collect(),
        }),
    }
}

/// Leaves the grant whose id begins with `id`, with all that it lends or lets `recipient` have,
/// even where a later grant overlaps it. Other grants for its purpose keep only the
/// [`ADDRESSEE_FIELDS`] that it lacks.
pub(crate) fn narrow_to_grant(
    readable: &mut Vec<(Grant, HeldGrantView, Vec<u16>)>,
    id: &str,
    recipient: Option<&str>,
) -> Result<(), Refusal> {
    let chosen = find_by_id(readable, id)?.clone();
    let mut own = chosen.live_indexes();
    if let Some(named) = recipient.and_then(|name| chosen.recipient(name)) {
        own.retain(|index| named.selectors.contains(chosen.selector(*index)));
    }
    let own_selectors = chosen.selectors_at(&own);

    let home = postal::home();
    let is_added = |selector: &Selector| {
        matches!(selector, Selector::Field(path) if path.record == home)
            && ADDRESSEE_FIELDS.contains(&selector.field().as_str())
            && !own_selectors.contains(selector)
    };
    readable.retain_mut(|(grant, view, indexes)| {
        if grant.id == chosen.id {
            indexes.clone_from(&own);
        } else {
            indexes.retain(|index| {
                grant.purpose == chosen.purpose && is_added(grant.selector(*index))
            });
        }
        view.selectors = grant.selectors_at(indexes);
        grant.id == chosen.id || !indexes.is_empty()
    });
    Ok(())
}

/// Refuses if the selectors that are to be read have lines of different addresses. A recipient gets
/// one address, and only the company knows for which order.
pub(crate) fn require_single_address(
    readable: &[(Grant, HeldGrantView, Vec<u16>)],
) -> Result<(), Refusal> {
    /// How many grants a refusal names.
    const NAMED_MAX: usize = 8;

    let mut numbers = BTreeSet::new();
    let mut ids = Vec::new();
    for (grant, _, indexes) in readable.iter().rev() {
        if indexes
            .iter()
            .any(|index| postal::selects_home_line(grant.selector(*index)))
        {
            numbers.insert(grant.address_number);
            ids.push(grant.shown_id.to_string());
        }
    }

    if numbers.len() > 1 {
        ids.truncate(NAMED_MAX);
        return Err(Refusal::SeveralAddresses {
            grants: ids.join(", "),
        });
    }
    Ok(())
}

/// Leaves the lines of only the latest address among the selectors that are to be read.
pub(crate) fn narrow_to_latest_address(readable: &mut [(Grant, HeldGrantView, Vec<u16>)]) {
    let with_lines = readable.iter().filter(|(grant, _, indexes)| {
        let mut selectors = indexes.iter().map(|index| grant.selector(*index));
        selectors.any(postal::selects_home_line)
    });
    let number = overlap::latest_address(with_lines.map(|(grant, ..)| grant));

    for (grant, _, indexes) in readable {
        indexes.retain(|index| !overlap::is_of_other_address(grant, *index, number));
    }
}

/// Decrypts the stored values of a grant's selectors at the indexes `current`, and puts them into a
/// view that [`readable_grants`] returned. It stops when `budget` is exhausted. Returns the indexes
/// of the selectors that had any value.
pub(crate) fn fill_values(
    tx: &Tx<'_>,
    peer: &Relationship,
    (grant, current): (&Grant, Vec<u16>),
    view: &mut HeldGrantView,
    budget: &mut ReadBudget,
) -> StoreResult<Vec<u16>> {
    if grant.mode == Mode::Reference {
        view.records.clear();
        return Ok(Vec::new());
    }

    let mut records = BTreeMap::<RecordPath, Vec<_>>::new();
    let mut indexes = Vec::new();
    for index in current {
        let selector = grant.selector(index);
        let mut after = None;
        while !budget.is_exhausted {
            let cells = next_cells(tx, grant, index, after.as_ref())?;

            for (key, stored) in &cells {
                let (record, pseudonym) = record_of(selector, key);
                let content = open_held_cell(
                    tx,
                    peer,
                    grant,
                    index,
                    pseudonym,
                    &HeldCell::decode(stored)?,
                )?;
                records
                    .entry(record)
                    .or_default()
                    .push((selector.field().clone(), content.value));
                budget.spent_bytes += stored.len();
            }

            if !cells.is_empty() && after.is_none() {
                indexes.push(index);
            }

            budget.is_exhausted = budget.spent_bytes > budget.limit_bytes();
            if cells.len() < CELLS_AT_ONCE {
                break;
            }
            after = cells.into_iter().next_back().map(|(key, _)| key);
        }
    }

    view.records = records.into_iter().collect();
    Ok(indexes)
}

/// Loads the next stored cells of a selector, each with its key.
fn next_cells(
    tx: &Tx<'_>,
    grant: &Grant,
    index: u16,
    after: Option<&Key>,
) -> StoreResult<Vec<(Key, Vec<u8>)>> {
    match grant.selector(index) {
        Selector::Field(_) => {
            let key = Key::cell(grant.scoped(), index, None);
            Ok(tx
                .get_raw(&key)?
                .map(|stored| (key, stored))
                .into_iter()
                .collect())
        }
        Selector::Column { .. } => {
            tx.scan_raw(&Key::cells_of(grant.scoped(), index), after, CELLS_AT_ONCE)
        }
    }
}

/// The record that a cell belongs to. A column's records are known by their pseudonyms alone.
fn record_of(selector: &Selector, cell: &Key) -> (RecordPath, Option<Pseudonym>) {
    match selector {
        Selector::Field(path) => (path.record.clone(), None),
        Selector::Column { kind, .. } => {
            let pseudonym = cell.cell_pseudonym();
            let id =
                RecordId::parse(&pseudonym.to_full_string()).expect("a pseudonym is a plain id");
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
