//! Lists the newest log entries by reading each log backwards.
//!
//! A peer decides how long its log is, and can make ours grow too. The screens from which a loan is
//! taken back therefore read only the end of a log.

use std::collections::{BTreeMap, BinaryHeap};

use crate::{
    dispatch::kinds,
    model::id::LogId,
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
/// cause thousands of them.
const ROUTINE: [&str; 6] = [
    "log-keys",
    "log-cells",
    "log-purged-cells",
    "log-served",
    "log-profile",
    "log-rekey",
];

/// The size of the end of what one side has written. An entry counts [`ENTRY_BYTES`] and its body,
/// so the end has about 300 usual entries, or two of the largest reports of use.
const END_BYTES: usize = 64 * 1_024;
const ENTRY_BYTES: usize = 128;

/// Lists the entries of one relationship or of all, newest first, without routine ones.
#[derive(Debug)]
pub struct Latest {
    pub peer: Option<String>,
    pub skip: usize,
    pub limit: usize,
}

impl Task for Latest {
    type Output = Listing<EntryView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let relationships = Relationship::named_or_all(tx, self.peer.as_deref())?;
        Ok(Listing {
            items: latest(tx, &relationships, self.skip, self.limit, usize::MAX)?,
            next: None,
        })
    }
}

/// Like [`Latest`], but it reads at most 64 KiB of what each side has written, and so may miss
/// older entries.
#[derive(Debug)]
pub struct Recent {
    pub peer: Option<String>,
    pub limit: usize,
}

impl Task for Recent {
    type Output = Listing<EntryView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let relationships = Relationship::named_or_all(tx, self.peer.as_deref())?;
        Ok(Listing {
            items: latest(tx, &relationships, 0, self.limit, END_BYTES)?,
            next: None,
        })
    }
}

/// The logs of a relationship, oldest first: each with whether it is ours, and its next sequence.
fn logs_of(tx: &Tx<'_>, relationship: &Relationship) -> StoreResult<Vec<(LogId, bool, u64)>> {
    let own = log::own(tx, relationship)?;
    let theirs = log::theirs(tx, relationship)?;
    let former = incarnation::former(tx, relationship)?;
    let mut logs = Vec::from_iter(
        former
            .iter()
            .map(|former| (former.log, former.sent, former.next)),
    );
    logs.extend([(own.log, true, own.next), (theirs.log, false, theirs.next)]);
    Ok(logs)
}

/// Each log of a relationship with its direction and a first sequence: ours whole, and of the
/// peer's only the end.
pub(super) fn ours_and_their_end(
    tx: &Tx<'_>,
    relationship: &Relationship,
) -> StoreResult<Vec<(LogId, &'static str, u64)>> {
    let mut read_bytes = 0;
    let mut starts = Vec::new();
    for (log, is_ours, next) in logs_of(tx, relationship)?.into_iter().rev() {
        if is_ours {
            starts.push((log, "sent", 1));
            continue;
        }

        let mut first = next;
        while first > 1 && read_bytes < END_BYTES {
            first -= 1;
            let body = tx.get_raw(&Key::entry(
                relationship.id.scope(log),
                first,
                EntryPart::Body,
            ))?;
            read_bytes += ENTRY_BYTES + body.map_or(0, |body| body.len());
        }
        starts.push((log, "received", first));
    }

    starts.reverse();
    Ok(starts)
}

/// It leaves a side of a relationship once it has read `side_max_bytes` of it.
pub(super) fn latest(
    tx: &Tx<'_>,
    relationships: &[Relationship],
    mut skip: usize,
    limit: usize,
    side_max_bytes: usize,
) -> StepResult<Vec<EntryView>> {
    let mut logs = Vec::new();
    for relationship in relationships {
        logs.extend(
            logs_of(tx, relationship)?
                .into_iter()
                .map(|(log, sent, next)| (relationship, log, sent, next)),
        );
    }

    // Each log has its newest unread entry in the heap, and that entry's body in `heads`.
    let mut heap = BinaryHeap::new();
    let mut heads = Vec::from_iter(logs.iter().map(|_| None));
    let before = |place: usize, next: u64, head: &mut Option<WireBody>| -> StepResult<_> {
        let (relationship, log, ..) = logs[place];
        *head = log::kept(tx, relationship, log, next - 1)?;
        Ok(head.as_ref().map(|wire| (wire.at, place, next - 1)))
    };
    for (place, (.., next)) in logs.iter().enumerate() {
        heap.extend(before(place, *next, &mut heads[place])?);
    }

    let mut views = Vec::new();
    let mut read_bytes = BTreeMap::<_, usize>::new();
    while views.len() < limit
        && let Some((_, place, sequence)) = heap.pop()
        && let Some(wire) = heads[place].take()
    {
        let (relationship, log, sent, _) = logs[place];
        let read_bytes = read_bytes.entry((relationship.id, sent)).or_default();
        if *read_bytes >= side_max_bytes {
            continue;
        }
        heap.extend(before(place, sequence, &mut heads[place])?);

        let heavy_before = tx.heavy_bytes();
        let direction = if sent { "sent" } else { "received" };
        let view = super::entry(
            tx,
            relationship,
            log,
            sequence,
            direction,
            &wire,
            &kinds::body_of(&wire),
        )?;
        // A small entry can name large grants.
        *read_bytes += ENTRY_BYTES + wire.bytes.len() + tx.heavy_bytes() - heavy_before;
        match skip {
            _ if ROUTINE.contains(&view.summary.0) => {}
            0 => views.push(view),
            _ => skip -= 1,
        }
    }
    Ok(views)
}
