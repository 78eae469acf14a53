//! Lists the newest log entries by reading each log backwards.
//!
//! A peer decides how long its log is, and can make ours grow too. The screens from which a grant
//! is revoked therefore read only the end of a log.

use std::collections::{BTreeMap, BinaryHeap};

use crate::{
    dispatch::kinds,
    model::{id::LogId, lookup::PeerLookup, time::Timestamp},
    peer::{incarnation, log, relationship::Relationship},
    step::{
        command::{EntryView, Listing},
        store::StoreResult,
        table::{EntryPart, Key},
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::body::WireBody,
};

/// The message ids of routine entries that nodes exchange automatically. Lending one column can
/// cause thousands of them. Cells that carry a change of address are not routine.
const ROUTINE: [&str; 6] = [
    "log-keys",
    "log-cells",
    "log-purged-cells",
    "log-served",
    "log-profile",
    "log-rekey",
];

/// How much of the end of a side's log is read. Each entry counts as [`ENTRY_BYTES`] plus its body,
/// so this is about 300 usual entries, or two of the largest reports of use.
const TAIL_BYTES: usize = 64 * 1_024;
const ENTRY_BYTES: usize = 128;

/// Lists the entries of one relationship or of all, newest first, without routine ones.
#[derive(Debug)]
pub struct ListLatestEntries {
    /// The name or id of the one peer whose entries to list.
    pub peer: Option<String>,
    /// How many of the newest entries to leave out.
    pub skip: usize,
    /// The most entries to list.
    pub limit: usize,
}

impl Task for ListLatestEntries {
    type Output = Listing<EntryView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let peer = self.peer.as_deref().map(PeerLookup::from);
        let relationships = Relationship::look_up_or_all(tx, peer.as_ref())?;
        Ok(Listing {
            items: list_latest(tx, &relationships, self.skip, self.limit, usize::MAX)?,
            next: None,
        })
    }
}

/// Like [`ListLatestEntries`], but it reads at most 64 KiB of what each side has written, and so
/// may miss older entries.
#[derive(Debug)]
pub struct ListRecentEntries {
    /// The name or id of the one peer whose entries to list.
    pub peer: Option<String>,
    /// The most entries to list.
    pub limit: usize,
}

impl Task for ListRecentEntries {
    type Output = Listing<EntryView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let peer = self.peer.as_deref().map(PeerLookup::from);
        let relationships = Relationship::look_up_or_all(tx, peer.as_ref())?;
        Ok(Listing {
            items: list_latest(tx, &relationships, 0, self.limit, TAIL_BYTES)?,
            next: None,
        })
    }
}

/// One log of a relationship.
struct LogRef<'a> {
    relationship: &'a Relationship,
    id: LogId,
    is_ours: bool,
    /// The sequence after its last entry.
    next: u64,
}

/// The logs of a relationship, oldest first.
fn list_logs<'a>(tx: &Tx<'_>, relationship: &'a Relationship) -> StoreResult<Vec<LogRef<'a>>> {
    let mut logs = Vec::new();
    for former in incarnation::former_logs(tx, relationship)? {
        logs.push(LogRef {
            relationship,
            id: former.log,
            is_ours: former.is_ours,
            next: former.next_sequence,
        });
    }

    let ours = log::load_own(tx, relationship)?;
    logs.push(LogRef {
        relationship,
        id: ours.log,
        is_ours: true,
        next: ours.next_sequence,
    });
    let theirs = log::load_peer(tx, relationship)?;
    logs.push(LogRef {
        relationship,
        id: theirs.log,
        is_ours: false,
        next: theirs.next_sequence,
    });
    Ok(logs)
}

/// Each log of a relationship with its direction and the sequence from which to read it: all of
/// ours, and of the peer's only the last [`TAIL_BYTES`].
pub(super) fn bounded_log_ranges(
    tx: &Tx<'_>,
    relationship: &Relationship,
) -> StoreResult<Vec<(LogId, &'static str, u64)>> {
    let mut read_bytes = 0;
    let mut starts = Vec::new();
    for LogRef {
        id: log,
        is_ours,
        next,
        ..
    } in list_logs(tx, relationship)?.into_iter().rev()
    {
        if is_ours {
            starts.push((log, "sent", 1));
            continue;
        }

        let mut first = next;
        while first > 1 && read_bytes < TAIL_BYTES {
            first -= 1;
            let key = Key::entry(relationship.id.scope(log), first, EntryPart::Body);
            let body = tx.get_raw(&key)?;
            read_bytes += ENTRY_BYTES + body.map_or(0, |body| body.len());
        }
        starts.push((log, "received", first));
    }

    starts.reverse();
    Ok(starts)
}

/// Merges the logs of these relationships backwards by time, and returns `limit` entries that are
/// not routine, after skipping `skip` such. It stops reading a side of a relationship once it has
/// read `side_max_bytes` of it.
pub(super) fn list_latest(
    tx: &Tx<'_>,
    relationships: &[Relationship],
    mut skip: usize,
    limit: usize,
    side_max_bytes: usize,
) -> StepResult<Vec<EntryView>> {
    let mut logs = Vec::new();
    for relationship in relationships {
        logs.extend(list_logs(tx, relationship)?);
    }

    let mut unread = Unread::default();
    for (index, log) in logs.iter().enumerate() {
        unread.push(tx, index, log, log.next - 1)?;
    }

    let mut views = Vec::new();
    let mut read_bytes = BTreeMap::<_, usize>::new();
    while views.len() < limit
        && let Some((index, sequence, wire)) = unread.pop_newest()
    {
        let log = &logs[index];
        let read_bytes = read_bytes
            .entry((log.relationship.id, log.is_ours))
            .or_default();
        if *read_bytes >= side_max_bytes {
            continue;
        }
        unread.push(tx, index, log, sequence - 1)?;

        let heavy_before = tx.heavy_bytes();
        let direction = if log.is_ours { "sent" } else { "received" };
        let body = kinds::decode_stored(&wire);
        let view = super::entry_view(
            tx,
            log.relationship,
            log.id,
            sequence,
            direction,
            &wire,
            &body,
        )?;
        // A small entry can name large grants.
        *read_bytes += ENTRY_BYTES + wire.bytes.len() + tx.heavy_bytes() - heavy_before;

        let (message_id, facts) = &view.summary;
        let is_change = facts.iter().any(|(name, _)| *name == "changed");
        if ROUTINE.contains(message_id) && !is_change {
            continue;
        }
        if skip > 0 {
            skip -= 1;
        } else {
            views.push(view);
        }
    }
    Ok(views)
}

/// The newest unread entry of each log. A log is named by its index.
#[derive(Default)]
struct Unread {
    /// Each entry's time, log and sequence.
    heap: BinaryHeap<(Timestamp, usize, u64)>,
    bodies: BTreeMap<usize, WireBody>,
}

impl Unread {
    /// Adds the entry at `sequence` of this log to the unread ones, if it is stored. `index`
    /// identifies the log.
    fn push(
        &mut self,
        tx: &Tx<'_>,
        index: usize,
        log: &LogRef<'_>,
        sequence: u64,
    ) -> StoreResult<()> {
        if let Some(body) = log::load_body(tx, log.relationship, log.id, sequence)? {
            self.heap.push((body.at, index, sequence));
            self.bodies.insert(index, body);
        }
        Ok(())
    }

    /// Removes and returns the newest unread entry of all logs, as the log's index, the sequence
    /// and the body.
    fn pop_newest(&mut self) -> Option<(usize, u64, WireBody)> {
        let (_, index, sequence) = self.heap.pop()?;
        Some((index, sequence, self.bodies.remove(&index)?))
    }
}
