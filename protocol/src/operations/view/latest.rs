//! Lists the newest log entries by reading each log backwards.

use std::collections::BinaryHeap;

use crate::{
    dispatch::kinds,
    peer::{incarnation, log, relationship::Relationship},
    step::{
        command::{EntryView, Listing},
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::body::WireBody,
};

/// The message ids of routine entries that nodes exchange automatically. Lending one column can cause thousands of
/// them.
const ROUTINE: [&str; 6] = ["log-keys", "log-cells", "log-purged-cells", "log-served", "log-profile", "log-rekey"];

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
        Ok(Listing { items: latest(tx, &relationships, self.skip, self.limit)?, next: None })
    }
}

pub(super) fn latest(
    tx: &Tx<'_>,
    relationships: &[Relationship],
    mut skip: usize,
    limit: usize,
) -> StepResult<Vec<EntryView>> {
    let mut logs = Vec::new();
    for relationship in relationships {
        let (own, theirs) = (log::own(tx, relationship)?, log::theirs(tx, relationship)?);
        let former = incarnation::former(tx, relationship)?;
        logs.extend(former.iter().map(|former| (relationship, former.log, former.sent, former.next)));
        logs.extend([(relationship, own.log, true, own.next), (relationship, theirs.log, false, theirs.next)]);
    }
    // Each log has its newest unread entry in the heap, and that entry's body in `heads`.
    let (mut heap, mut heads) = (BinaryHeap::new(), Vec::from_iter(logs.iter().map(|_| None)));
    let before = |place: usize, next: u64, head: &mut Option<WireBody>| -> StepResult<_> {
        let (relationship, log, ..) = logs[place];
        *head = log::kept(tx, relationship, log, next - 1)?;
        Ok(head.as_ref().map(|wire| (wire.at, place, next - 1)))
    };
    for (place, (.., next)) in logs.iter().enumerate() {
        heap.extend(before(place, *next, &mut heads[place])?);
    }
    let mut views = Vec::new();
    while views.len() < limit
        && let Some((at, place, sequence)) = heap.pop()
        && let Some(wire) = heads[place].take()
    {
        heap.extend(before(place, sequence, &mut heads[place])?);
        let ((relationship, log, sent, _), body) = (logs[place], kinds::body_of(&wire));
        let view = super::entry(tx, relationship, log, sequence, if sent { "sent" } else { "received" }, at, &body)?;
        match skip {
            _ if ROUTINE.contains(&view.summary.0) => {}
            0 => views.push(view),
            _ => skip -= 1,
        }
    }
    Ok(views)
}
