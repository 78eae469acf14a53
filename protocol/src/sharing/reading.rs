//! Reads and lists what a peer lends to us.
//!
//! Reading a stored copy works offline. Every read checks that the selector is not revoked, that
//! the grant has not expired, and that the lease holds. Once the lease or the grant has run out,
//! reads are refused but the keys are retained.

mod cache;
mod choice;
pub(crate) mod events;
pub(crate) mod overlap;
pub(crate) mod whole_grants;

use std::collections::BTreeMap;

use allod_crypto::SecretKey;
pub use cache::ReadCache;
use choice::{Candidate, Choice, ReadRequest, find_denial};

use crate::{
    model::{
        answer::SOURCE_COMPUTED,
        codec::Coded,
        id::{GrantId, Pseudonym, Scoped},
        path::{FieldPath, Kind, RecordPath, Selector},
        purpose::Purpose,
        refusal::Refusal,
        relay::ComputedAnswer,
        sorting::CompactSort,
        time::Timestamp,
        value::Value,
    },
    peer::{
        case::Case,
        entry_handler::Authorized,
        incarnation,
        log::{self, KnownHead},
        relationship::Relationship,
    },
    sharing::{
        cell::{HeldCell, open_cell},
        field_keys::load_field_key,
        grant::Grant,
        holding::ReadableRow,
    },
    step::{
        command::{FieldView, Listing, Mode, Page, PeerState, RecordView},
        store::{StoreFault, StoreResult},
        table::Key,
        tx::{Misbehaviour, StepResult, Tx},
    },
    wire::body::{CellContent, Served, ServedPayload},
};

/// The current time for reads from a peer. It is our wall clock, but never earlier than the peer's
/// newest head plus the time since it arrived (`peer_now`).
#[must_use]
pub(crate) fn relationship_now(
    wall: Timestamp,
    head: Option<KnownHead>,
    peer_now: Option<Timestamp>,
) -> Timestamp {
    let signed = head.map_or(wall, |head| head.at);
    wall.max(signed).max(peer_now.unwrap_or(wall))
}

/// The result of a read.
pub enum ReadOutcome {
    /// The value was read from our stored copy.
    Value {
        /// The value, with its origin.
        view: Box<FieldView>,
        /// The grant that allows the read.
        grant: GrantId,
        /// The index of the selector in that grant.
        selector: u16,
    },
    /// The grant allows no copy: a live read is needed.
    Live {
        /// The grant that allows the read.
        grant: Box<Grant>,
        /// The index of the selector in that grant.
        selector: u16,
        /// The record's pseudonym, if the selector is a column.
        record: Option<Pseudonym>,
    },
}

impl ReadOutcome {
    /// The grant that allows the read.
    pub(crate) fn grant(&self) -> GrantId {
        match self {
            Self::Value { grant, .. } => *grant,
            Self::Live { grant, .. } => grant.id,
        }
    }
}

/// Reads one field that a peer lends us, from our stored copy. If the grant allows no copy, the
/// result says which live read is needed.
///
/// `purpose` limits the read to grants for that purpose. `peer_now` is our estimate of the peer's
/// clock.
///
/// # Errors
/// `StepError::Refused` with the most informative reason.
pub fn read(
    tx: &Tx<'_>,
    relationship: &Relationship,
    path: &FieldPath,
    purpose: Option<&Purpose>,
    peer_now: Option<Timestamp>,
) -> StepResult<ReadOutcome> {
    read_under(tx, relationship, path, purpose, None, peer_now)
}

/// Like [`read`]. If `only` is set, no other grant is looked at.
pub(crate) fn read_under(
    tx: &Tx<'_>,
    relationship: &Relationship,
    path: &FieldPath,
    purpose: Option<&Purpose>,
    only: Option<GrantId>,
    peer_now: Option<Timestamp>,
) -> StepResult<ReadOutcome> {
    let peer = &relationship.petname;
    match relationship.state {
        PeerState::Frozen => return Err(relationship.frozen_refusal().into()),
        PeerState::Pending => return Err(Refusal::PeerPending { peer: peer.clone() }.into()),
        // The backup may hold values that were revoked and confirmed as purged since.
        PeerState::Restored if incarnation::awaits_peer(tx, relationship)? => {
            return Err(Refusal::LentNotHeard { peer: peer.clone() }.into());
        }
        PeerState::Paired | PeerState::Restored | PeerState::Closed => {}
    }

    let their_log = log::load_peer(tx, relationship)?;
    let now = relationship_now(tx.wall(), their_log.head, peer_now);
    let mut found = find_candidates(tx, relationship, path)?;
    found.retain(|(grant, ..)| only.is_none_or(|id| id == grant.id));
    let candidates = found.iter().map(|(grant, index, record)| Candidate {
        grant,
        scoped: grant.scoped(),
        index: *index,
        record: *record,
    });

    let question = ReadRequest {
        peer,
        path,
        purpose,
        now,
        head: their_log.head,
    };
    match question.choose(tx, candidates)? {
        Choice::Stored(position, stored) => {
            let (grant, index, record) = &found[position];
            let cell = HeldCell::decode(&stored)?;
            let content = open_held_cell(tx, relationship, grant, *index, *record, &cell)?;
            let view = lent_field_view(
                peer,
                grant.shown_id.to_string(),
                path.to_string(),
                content,
                cell.version,
            );

            Ok(ReadOutcome::Value {
                view: Box::new(view),
                grant: grant.id,
                selector: *index,
            })
        }
        Choice::Live(position) => {
            let (grant, selector, record) = found[position].clone();
            Ok(ReadOutcome::Live {
                grant: Box::new(grant),
                selector,
                record,
            })
        }
    }
}

/// Finds the grants from a peer that name this path, including ended ones. If the record's id is a
/// pseudonym, grants of the path's column count too. Each comes with the selector's index and, for
/// a column, the pseudonym.
fn find_candidates(
    tx: &Tx<'_>,
    relationship: &Relationship,
    path: &FieldPath,
) -> StoreResult<Vec<(Grant, u16, Option<Pseudonym>)>> {
    let mut selectors = vec![(Selector::Field(path.clone()), None)];
    if let Some(record) = parse_pseudonym(path.record.id.as_str()) {
        let column = Selector::Column {
            kind: path.record.kind.clone(),
            field: path.field.clone(),
        };
        selectors.push((column, Some(record)));
    }

    let mut found = Vec::new();
    for (selector, record) in selectors {
        let tag = tx.selector_tag(&selector);
        for (key, ReadableRow(index)) in tx.scan_all(&Key::readable_by(relationship.id, tag))? {
            let id = GrantId::from_bytes(key.third_id());
            if let Some(grant) = Grant::find(tx, relationship.id, id)?
                && grant.is_open_to_reads()
            {
                found.push((grant, index, record));
            }
        }
    }
    Ok(found)
}

/// Parses the full text of a pseudonym.
#[must_use]
pub fn parse_pseudonym(text: &str) -> Option<Pseudonym> {
    const ID_LETTERS: usize = 26;

    // A prefix does not identify a record.
    if text.len() != Pseudonym::PREFIX.len() + ID_LETTERS {
        return None;
    }
    let bytes = Pseudonym::parse_prefix(text)?;
    Some(Pseudonym::from_bytes(bytes.try_into().ok()?))
}

/// The value of a stored cell, even if it may not be read now. It is for external checks, and
/// ordinary reads use [`read`].
pub fn stored_value(
    tx: &Tx<'_>,
    grant: &Grant,
    index: u16,
    record: Option<Pseudonym>,
) -> StoreResult<Option<Value>> {
    let Some(stored) = tx.get_raw(&Key::cell(grant.scoped(), index, record))? else {
        return Ok(None);
    };

    let cell = HeldCell::decode(&stored)?;
    if load_field_key(tx, grant.scoped(), index, cell.epoch)?.is_none() {
        return Ok(None);
    }

    let relationship = Relationship::load(tx, grant.relationship)?;
    let content = open_held_cell(tx, &relationship, grant, index, record, &cell)?;
    Ok(Some(content.value))
}

/// Decrypts a stored cell. A cell that does not open means that the store is damaged.
fn open_held_cell(
    tx: &Tx<'_>,
    relationship: &Relationship,
    grant: &Grant,
    index: u16,
    record: Option<Pseudonym>,
    cell: &HeldCell<'_>,
) -> StoreResult<CellContent> {
    let damaged = || StoreFault::damaged("a cell that was held does not open");
    let key = load_field_key(tx, grant.scoped(), index, cell.epoch)?.ok_or_else(damaged)?;
    let binding = grant.cell_binding(relationship, index, record, cell.recency());
    open_cell(&key, &binding, cell.sealed).ok_or_else(damaged)
}

/// The view of a value that `peer` lends under the grant with the shown id `grant`.
fn lent_field_view(
    peer: &str,
    grant: String,
    path: String,
    content: CellContent,
    version: u64,
) -> FieldView {
    let at = Timestamp::from_millis(content.at_s.saturating_mul(1_000));
    let source = match ComputedAnswer::parse(&path) {
        Some(_) => SOURCE_COMPUTED.to_owned(),
        None => ["peer:", peer].concat(),
    };
    let view = FieldView::new(path, content.value, version, at, source);
    FieldView {
        peer: Some(peer.to_owned()),
        grant: Some(grant),
        ..view
    }
}

/// Opens the answer to a live read. Nothing of it is stored.
///
/// # Errors
/// `StepError::Misbehaved` if it does not decrypt for the requested selector and record.
pub fn open_served(
    relationship: &Relationship,
    grant: &Grant,
    entry: &Authorized<Served>,
    version: u64,
) -> StepResult<FieldView> {
    let body = entry.body();
    let payload = entry.payload().ok_or(Misbehaviour::Malformed)?;
    let payload = ServedPayload::decode(payload).map_err(|_| Misbehaviour::Malformed)?;
    grant
        .lent_at(body.selector)
        .ok_or(Misbehaviour::Malformed)?;
    // Answers to live reads are bound to the reserved epoch `u32::MAX`.
    let binding = grant.cell_binding(
        relationship,
        body.selector,
        body.record,
        (u32::MAX, version),
    );
    let key = SecretKey::from_bytes(payload.key);
    let content = open_cell(&key, &binding, &payload.cell).ok_or(Misbehaviour::Forged)?;

    let shown_id = grant.shown_id.to_string();
    Ok(lent_field_view(
        &relationship.petname,
        shown_id,
        String::new(),
        content,
        version,
    ))
}

/// Whether the relationship is in a state in which what the peer lends may be listed.
pub(crate) fn is_listable(tx: &Tx<'_>, relationship: &Relationship) -> StoreResult<bool> {
    Ok(match relationship.state {
        PeerState::Paired => true,
        PeerState::Restored => !incarnation::awaits_peer(tx, relationship)?,
        PeerState::Pending | PeerState::Frozen | PeerState::Closed => false,
    })
}

/// Lists a page of the records that a peer lends us, each with the names of the fields that can be
/// read now. `kind`, `only` and `purpose` limit it to one kind, record or purpose. `peer_now` is
/// our estimate of the peer's clock.
pub fn list(
    tx: &Tx<'_>,
    relationship: &Relationship,
    kind: Option<&Kind>,
    only: Option<&RecordPath>,
    purpose: Option<&Purpose>,
    peer_now: Option<Timestamp>,
    page: &Page,
) -> StepResult<Listing<RecordView>> {
    let their_log = log::load_peer(tx, relationship)?;
    let now = relationship_now(tx.wall(), their_log.head, peer_now);

    let mut grants = Vec::new();
    if is_listable(tx, relationship)? {
        grants = Grant::load_open_with(tx, relationship.id)?;
        grants.retain(|grant| {
            purpose.is_none_or(|purpose| *purpose == grant.purpose)
                && is_readable(grant, now, their_log.head)
        });
    }

    let mut records = BTreeMap::new();
    let current = overlap::current_selectors(&grants.iter().collect::<Vec<_>>());
    let address = overlap::latest_address(grants.iter());
    for (grant, mut indexes) in grants.iter().zip(current) {
        indexes.retain(|index| !overlap::is_of_other_address(grant, *index, address));
        let at = grant.last_delivery.unwrap_or(grant.not_before);
        for index in indexes {
            let selector = grant.selector(index);
            if kind.is_some_and(|kind| kind != selector.kind()) {
                continue;
            }
            for id in record_ids(tx, grant, index, only, page)? {
                add_field(&mut records, id, selector, at);
            }
        }
    }

    if let Some(only) = only {
        records.retain(|id, _| *id == only.to_string());
    }

    records
        .values_mut()
        .for_each(|view| view.fields.compact_sort());
    let rest = records
        .into_values()
        .filter(|view| page.after.as_ref().is_none_or(|after| view.id > *after));
    Ok(page.collect(rest, |view| view.id.clone()))
}

/// Whether we hold this grant and may read under it now.
fn is_readable(grant: &Grant, now: Timestamp, head: Option<KnownHead>) -> bool {
    grant.is_open_to_reads() && is_in_force(grant, now, head)
}

/// Whether a grant has neither ended nor lapsed.
fn is_in_force(grant: &Grant, now: Timestamp, head: Option<KnownHead>) -> bool {
    // Expiry and lease apply to the whole grant, so checking one unrevoked selector is enough.
    grant
        .live_indexes()
        .first()
        .is_some_and(|index| find_denial(grant, *index, now, head).is_none())
}

/// Whether the values that we hold under this grant may be used now.
pub(crate) fn may_read_now(
    tx: &Tx<'_>,
    relationship: &Relationship,
    grant: &Grant,
) -> StoreResult<bool> {
    let head = log::load_peer(tx, relationship)?.head;
    let now = relationship_now(tx.wall(), head, None);
    Ok(is_listable(tx, relationship)? && is_readable(grant, now, head))
}

/// The ids of the records that can be read under one selector of a grant.
fn record_ids(
    tx: &Tx<'_>,
    grant: &Grant,
    index: u16,
    only: Option<&RecordPath>,
    page: &Page,
) -> StoreResult<Vec<String>> {
    match grant.selector(index) {
        Selector::Field(path) => {
            let is_available =
                grant.mode == Mode::Reference || tx.has(&Key::cell(grant.scoped(), index, None))?;
            if is_available {
                Ok(vec![path.record.to_string()])
            } else {
                Ok(Vec::new())
            }
        }
        Selector::Column { kind, .. } => {
            let pseudonyms = records_in_column(tx, grant.scoped(), index, kind, only, page)?;
            Ok(pseudonyms
                .iter()
                .map(|record| format!("{kind}/{}", record.to_full_string()))
                .collect())
        }
    }
}

/// Adds a selector's field to the view of the record `id`, which is created if necessary.
fn add_field(
    records: &mut BTreeMap<String, RecordView>,
    id: String,
    selector: &Selector,
    at: Timestamp,
) {
    let view = records.entry(id.clone()).or_insert_with(|| RecordView {
        id,
        kind: selector.kind().clone(),
        fields: Vec::new(),
        at,
        about: None,
    });

    let field = selector.field().as_str();
    if !view.fields.iter().any(|known| known == field) {
        view.fields.push(field.to_owned());
    }
    view.at = view.at.max(at);
}

/// Lists the records that have a cell in this column: either `only`, or one page plus one record.
/// It avoids scanning the whole column.
fn records_in_column(
    tx: &Tx<'_>,
    grant: Scoped<GrantId>,
    index: u16,
    kind: &Kind,
    only: Option<&RecordPath>,
    page: &Page,
) -> StoreResult<Vec<Pseudonym>> {
    if let Some(only) = only {
        let Some(record) = parse_pseudonym(only.id.as_str()) else {
            return Ok(Vec::new());
        };
        let is_held = tx.has(&Key::cell(grant, index, Some(record)))?;
        return Ok(if is_held { vec![record] } else { Vec::new() });
    }

    let cursor = page
        .after
        .as_deref()
        .and_then(|after| after.strip_prefix(kind.as_str())?.strip_prefix('/'));
    let after = cursor
        .and_then(parse_pseudonym)
        .map(|record| Key::cell(grant, index, Some(record)));

    // Pseudonyms sort like their written forms. A cursor of another form could fall anywhere among
    // them.
    let limit = if cursor.is_some() && after.is_none() {
        usize::MAX
    } else {
        page.limit.saturating_add(1)
    };
    let rows = tx.scan_raw(&Key::cells_of(grant, index), after.as_ref(), limit)?;
    Ok(rows
        .into_iter()
        .map(|(key, _)| key.cell_pseudonym())
        .collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{engine::fixtures::Ours, peer::relationship::Side};

    #[test]
    fn a_page_or_a_record_of_a_long_column_reads_no_more_than_it_shows() {
        let (mut ours, _) = Ours::with(Side::Scanner, &["one"], PeerState::Paired);
        ours.sees(|tx| {
            let grant = Scoped::from_stored([1; 16]);
            let kind = Kind::parse("transaction").unwrap();
            let records: Vec<Pseudonym> = (0..9)
                .map(|number| Pseudonym::from_bytes([number * 28; 16]))
                .collect();
            for record in &records {
                tx.put_raw(&Key::cell(grant, 0, Some(*record)), vec![0]);
            }

            let named = |id: &str| format!("transaction/{id}");
            let after = |after: Option<String>| {
                records_in_column(tx, grant, 0, &kind, None, &Page { limit: 2, after }).unwrap()
            };
            assert_eq!(after(None), records[..3]);
            assert_eq!(
                after(Some(named(&records[4].to_full_string()))),
                records[5..8]
            );
            assert_eq!(after(Some("contact/me".to_owned())), records[..3]);
            assert_eq!(
                after(Some(named("order-7"))),
                records,
                "where it stands among them is not looked for"
            );

            let one = |id: &str| {
                let only = named(id).parse().unwrap();
                let page = Page {
                    limit: usize::MAX - 1,
                    after: None,
                };
                records_in_column(tx, grant, 0, &kind, Some(&only), &page).unwrap()
            };
            assert_eq!(one(&records[6].to_full_string()), records[6..7]);
            assert!(one("order-7").is_empty());
        });
    }
}
