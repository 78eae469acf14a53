//! Chooses the rows of a backup that has a size limit, so that nothing that a peer sends can crowd
//! out the rest.
//!
//! Gifts that the person never accepted are always left out. Original files get only the room that
//! all else leaves, the smallest first. If the rest is too large even without them, the largest part
//! of any peer's data is left out too, and then the next, until it fits.
//! Relationships, the positions of their logs, her own grants and all that she typed or imported
//! always stay. So a home that is restored from these rows reconnects and revokes like any other,
//! and its peers resend what is still open.
//!
//! The home itself is not changed: the deletions are made in a transaction that is never committed.

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    exchanges::{
        rights::{Request, rows::AuxiliaryRows},
        threads,
    },
    model::{
        id::{GrantId, RelationshipId},
        sorting::CompactSort,
    },
    peer::{
        backlog::Backlog,
        case::{Case, CaseTable},
        incarnation,
        log::{self, pruned},
        relationship::Relationship,
    },
    record::files,
    sharing::{
        ask::Ask,
        gift::pruning::{self as gifts, GivenRecord},
        grant::{Grant, cancel_expiry},
    },
    step::{
        job::Job,
        store::{Batch, Overlay, StoreResult, View},
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
};

/// What a backup spends on a row beside its key and its value.
const ROW_OVERHEAD_BYTES: usize = 6;
/// The newest entries that stay of a pruned log that is in use. That is about fifty usual ones.
const LOG_TAIL_BYTES: usize = 24 * 1024;
/// A peer's value may have 256 KiB, so a page has 64 MiB at most.
const ROWS_AT_ONCE: usize = 256;

/// The rows of a backup.
#[derive(Debug)]
pub struct Pruned {
    /// What an empty store needs to become the pruned home.
    pub rows: Batch,
    /// The names of the peers of whom more than unaccepted gifts was left out.
    pub peers: BTreeSet<String>,
    /// The original files of this size and more are left out. `None` if all are there.
    pub files_left_out_from_bytes: Option<u64>,
    /// The size of the home without its original files, all of which was read.
    pub read_bytes: usize,
}

/// Which original files a backup gets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Originals {
    /// Those for which there is room.
    ThatFit,
    /// None at all.
    LeftOut,
}

/// What can be left out of one relationship.
#[derive(Clone, Copy)]
enum Part {
    /// The older entries of both logs, since a peer can make us answer, and its reports of uses.
    History,
    /// The messages that it wrote.
    Messages,
    /// The asks that got no grant, and what it lends or is giving.
    Cases,
    /// The values that it gave, also in answer to a request.
    Gifts,
}

/// The rows of this home that fit into `max_bytes`, or `None` if the person's own records do not.
///
/// It reads all that is stored, so its time grows with what peers have sent. It is one step, since
/// a backup is of one moment and the store keeps no snapshot between steps.
///
/// # Errors
/// A fault of the store.
pub fn prune(
    tx: &mut Tx<'_>,
    max_bytes: usize,
    originals: Originals,
) -> StepResult<Option<Pruned>> {
    let (home, _) = tx.snapshot();
    let peers = Relationship::load_all(tx)?;
    let gifts_by_giver = gifts::records_by_giver(tx, &answering_peers(tx)?)?;
    let gifts_of =
        |peer: &Relationship| gifts_by_giver.get(&peer.id).map_or(&[][..], Vec::as_slice);

    let mut writes = dry_run(tx, home, |tx| {
        for record in gifts_by_giver.values().flatten() {
            gifts::drop_unaccepted(tx, record)?;
        }
        Ok(())
    })?;
    let read_bytes = total_bytes(home)?;
    let mut size_bytes = read_bytes.saturating_add_signed(growth_bytes(home, &writes)?);

    // Each part is measured by itself, to leave out those that save the most first.
    let mut parts = Vec::new();
    if size_bytes > max_bytes {
        let view = Overlay::new(home, &writes);
        for peer in &peers {
            for part in [Part::History, Part::Messages, Part::Cases, Part::Gifts] {
                let deletions = dry_run(tx, &view, |tx| part.leave_out(tx, peer, gifts_of(peer)))?;
                parts.push((growth_bytes(&view, &deletions)?, peer, part));
            }
        }
    }
    parts.retain(|(growth, ..)| *growth < 0);
    parts.compact_sort_by_key(|(growth, ..)| *growth);

    let mut shortened = BTreeSet::new();
    for (_, peer, part) in parts {
        if size_bytes <= max_bytes {
            break;
        }

        // Two givers' records can share a pack, so the part is worked out again on top of the
        // earlier ones.
        let view = Overlay::new(home, &writes);
        let deletions = dry_run(tx, &view, |tx| part.leave_out(tx, peer, gifts_of(peer)))?;
        size_bytes = size_bytes.saturating_add_signed(growth_bytes(&view, &deletions)?);
        writes.append(deletions);
        shortened.insert(peer.petname.clone());
    }

    if size_bytes > max_bytes {
        return Ok(None);
    }

    let mut rows = rows_after(home, &writes)?;
    let room_bytes = match originals {
        Originals::ThatFit => max_bytes - size_bytes,
        Originals::LeftOut => 0,
    };
    let files_left_out_from_bytes = add_files(tx, &mut rows, room_bytes)?;
    Ok(Some(Pruned {
        rows,
        peers: shortened,
        files_left_out_from_bytes,
        read_bytes,
    }))
}

/// Adds the smallest original files that fit, and returns the size from which they are left out.
/// Files of one size stay or go together, so that this size tells which ones are missing.
fn add_files(tx: &Tx<'_>, rows: &mut Batch, mut room_bytes: usize) -> StoreResult<Option<u64>> {
    let mut stored = files::list(tx)?;
    stored.compact_sort_by_key(|file| file.size_bytes);

    for same_size in stored.chunk_by(|one, other| one.size_bytes == other.size_bytes) {
        let mut added = Batch::new();
        for key in same_size.iter().flat_map(|file| files::row_keys(tx, file)) {
            let Some(value) = tx.get_raw(&key)? else {
                continue;
            };
            let Some(left) = room_bytes.checked_sub(row_bytes(key.as_bytes(), &value)) else {
                return Ok(Some(same_size[0].size_bytes));
            };
            room_bytes = left;
            added.put(key.as_bytes().to_vec(), value);
        }
        rows.append(added);
    }
    Ok(None)
}

impl Part {
    /// Deletes this part of a peer's data. `given` are the records that the peer gave.
    fn leave_out(
        self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        given: &[GivenRecord],
    ) -> StepResult<()> {
        match self {
            Self::History => Ok(drop_history(tx, peer)?),
            Self::Messages => Ok(threads::drop_received(tx, peer.id)?),
            Self::Cases => {
                drop_asks(tx, peer.id)?;
                Ok(drop_held_grants(tx, peer.id)?)
            }
            Self::Gifts => {
                for request in Request::load_all_with(tx, peer.id)? {
                    delete_prefix(tx, &AuxiliaryRows::Arrived.prefix(request.key()))?;
                }
                gifts::drop_all_from(tx, peer.id, given)
            }
        }
    }
}

/// Deletes all but the newest entries of a relationship's logs, with its backlog and its reports of
/// uses.
fn drop_history(tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<()> {
    let own = log::load_own(tx, peer)?;
    let theirs = log::load_peer(tx, peer)?;
    let mut logs = vec![
        (own.log, own.next_sequence, LOG_TAIL_BYTES),
        (theirs.log, theirs.next_sequence, LOG_TAIL_BYTES),
    ];
    for former in incarnation::former_logs(tx, peer)? {
        logs.push((former.log, former.next_sequence, 0));
    }

    for (log, next, tail_bytes) in logs {
        let log = peer.id.scope(log);
        pruned::prune(tx, log, next, tail_bytes)?;

        // One proof of a fork is enough.
        let proofs = tx.scan_keys(&Key::table(Table::ForkProofs).join(log.as_bytes()))?;
        for proof in proofs.iter().skip(1) {
            tx.delete(proof);
        }
    }

    Backlog::load_or_default(tx, peer.id)?.remove(tx, |_| true)?;
    delete_prefix(tx, &Key::use_reports_of(peer.id))
}

/// Deletes a peer's asks that got no grant.
fn drop_asks(tx: &mut Tx<'_>, peer: RelationshipId) -> StoreResult<()> {
    for ask in Ask::load_all_with(tx, peer)? {
        if !ask.is_ours() && ask.grant.is_none() {
            delete_case(tx, &ask, ask.shown_id.into());
        }
    }
    Ok(())
}

/// Deletes the grants that we hold of a peer, with their keys, cells, uses and purges.
fn drop_held_grants(tx: &mut Tx<'_>, peer: RelationshipId) -> StoreResult<()> {
    for grant in Grant::load_all_with(tx, peer)? {
        if grant.is_ours() {
            continue;
        }

        delete_case(tx, &grant, grant.shown_id.into());
        cancel_expiry(tx, &grant);
        crate::sharing::parcels::unregister(tx, &grant);
        for table in [Table::FieldKeys, Table::Cells] {
            delete_prefix(tx, &Key::table(table).join(grant.scoped().as_bytes()))?;
        }
    }

    for table in [Table::Readable, Table::Uses] {
        delete_prefix(tx, &Key::table(table).join(peer.as_bytes()))?;
    }

    for (key, job) in tx.scan_all(&Key::table(Table::Jobs))? {
        if matches!(job, Job::Purge { relationship, .. } if relationship == peer) {
            tx.delete(&key);
        }
    }
    Ok(())
}

/// Deletes a case's row, whether it is open or ended, and the index entry of the id that users see.
fn delete_case<C: Case>(tx: &mut Tx<'_>, case: &C, shown_id: [u8; 16]) {
    let (peer, id) = case.key();
    let id: [u8; 16] = id.into();
    for shelf in [CaseTable::Open, CaseTable::Ended] {
        tx.delete(&C::key_prefix(shelf).join(peer.as_bytes()).join(&id));
    }
    tx.delete(&C::key_prefix(CaseTable::Ids).join(&shown_id));
}

/// Maps each rights request to its peer. The key is the scoped id under which the values of its
/// answer are recorded as a gift.
fn answering_peers(tx: &Tx<'_>) -> StoreResult<BTreeMap<[u8; 16], RelationshipId>> {
    let mut answers = BTreeMap::new();
    for (peer, request) in Request::load_all(tx)?.iter().map(Case::key) {
        let scoped = peer.scope(GrantId::from_bytes(request.into()));
        answers.insert(*scoped.as_bytes(), peer);
    }
    Ok(answers)
}

/// The writes that `work` would make on top of `view`.
fn dry_run(
    tx: &mut Tx<'_>,
    view: &dyn View,
    work: impl FnOnce(&mut Tx<'_>) -> StepResult<()>,
) -> StepResult<Batch> {
    let (_, vault) = tx.snapshot();
    let mut scratch = Tx::new(view, vault, &mut *tx.rng, tx.now);
    work(&mut scratch)?;
    let (writes, _) = scratch.finish();
    Ok(writes)
}

/// Deletes the rows under a prefix, which may be too many to hold in memory.
fn delete_prefix(tx: &mut Tx<'_>, prefix: &Key) -> StoreResult<()> {
    let (view, _) = tx.snapshot();
    for_each_row(view, prefix.as_bytes(), |key, _| {
        tx.delete(&Key::from_stored(key))
    })
}

/// Calls `visit` with the key and the value of each row under a prefix, reading a page at a time.
fn for_each_row(
    view: &dyn View,
    prefix: &[u8],
    mut visit: impl FnMut(Vec<u8>, Vec<u8>),
) -> StoreResult<()> {
    let mut after: Option<Vec<u8>> = None;
    loop {
        let rows = view.scan(prefix, after.as_deref(), ROWS_AT_ONCE)?;
        let Some((last, _)) = rows.last() else {
            return Ok(());
        };
        after = Some(last.clone());
        for (key, value) in rows {
            visit(key, value);
        }
    }
}

/// Visits all rows but those of original files, which may be far too large to read in one step.
fn for_each_row_but_files(
    view: &dyn View,
    mut visit: impl FnMut(Vec<u8>, Vec<u8>),
) -> StoreResult<()> {
    for table in 0..=u8::MAX {
        if table != Table::Files.byte() && table != Table::FileParts.byte() {
            for_each_row(view, &[table], &mut visit)?;
        }
    }
    Ok(())
}

/// The size of a backup without original files.
fn total_bytes(view: &dyn View) -> StoreResult<usize> {
    let mut total = 0;
    for_each_row_but_files(view, |key, value| total += row_bytes(&key, &value))?;
    Ok(total)
}

fn row_bytes(key: &[u8], value: &[u8]) -> usize {
    ROW_OVERHEAD_BYTES + key.len() + value.len()
}

/// How much larger these writes make a backup of `view`.
fn growth_bytes(view: &dyn View, writes: &Batch) -> StoreResult<isize> {
    let mut growth = 0;
    for (key, value) in writes.writes() {
        let new_bytes = value.map_or(0, |value| row_bytes(key, value));
        let old_bytes = view.get(key)?.map_or(0, |old| row_bytes(key, &old));
        growth += new_bytes.cast_signed() - old_bytes.cast_signed();
    }
    Ok(growth)
}

/// The rows of `view` without original files, as they would be after these writes.
fn rows_after(view: &dyn View, writes: &Batch) -> StoreResult<Batch> {
    let mut rows = Batch::new();
    for_each_row_but_files(view, |key, value| {
        if writes.written(&key).is_none() {
            rows.put(key, value);
        }
    })?;
    for (key, value) in writes.writes() {
        if let Some(value) = value {
            rows.put(key.to_vec(), value.to_vec());
        }
    }
    Ok(rows)
}
