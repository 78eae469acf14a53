//! The holder's confirmation of a purge, which waits until the company's systems have dropped their
//! copies too.

use serde::{Deserialize, Serialize};

use crate::{
    back_office::systems::{System, have_all_confirmed},
    model::{
        codec::Coded,
        id::{GrantId, RelationshipId},
        time::Timestamp,
    },
    peer::{case::Case, log, relationship::Relationship},
    sharing::grant::Grant,
    step::{
        command::PurgeState,
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::body::Purged,
};

/// Most waiting confirmations that one step looks at. Each costs a signature.
const RELEASED_AT_ONCE: usize = 64;

/// A `Purged` entry that waits until all systems have dropped their copies.
#[derive(Debug, Serialize, Deserialize)]
struct PendingPurge {
    body: Purged,
    since: Timestamp,
}

impl Coded for PendingPurge {}

/// Sends a `Purged` entry to a lender if all our systems have dropped their copies, and otherwise
/// stores it until they have. The step that dropped our own copy must have moved the lender to the
/// end of the feed.
pub(crate) fn confirm_purge(tx: &mut Tx<'_>, peer: &Relationship, body: Purged) -> StepResult<()> {
    if have_all_confirmed(tx, &System::load_all(tx)?, peer.id)? {
        return send_purged(tx, peer, &body);
    }

    let id = tx.random_bytes::<16>();
    let pending = PendingPurge {
        body,
        since: tx.wall(),
    };
    tx.put(&Key::held_purges_of(peer.id).join(&id), &pending);
    Ok(())
}

/// The grants from which a customer has removed values that some system may still have.
pub(crate) fn grants_with_pending_removals(
    tx: &Tx<'_>,
    person: RelationshipId,
) -> StoreResult<Vec<GrantId>> {
    let mut grants = Vec::new();
    for pending in tx.scan_values::<PendingPurge>(&Key::held_purges_of(person))? {
        if let Purged::Cells { grant, .. } = pending.body {
            grants.push(grant);
        }
    }
    Ok(grants)
}

/// Appends a `Purged` entry to our log. If it is about whole selectors, the grant's purge is also
/// marked as complete.
fn send_purged(tx: &mut Tx<'_>, peer: &Relationship, body: &Purged) -> StepResult<()> {
    if let Purged::Selectors { grant, .. } = body
        && let Some(mut grant) = Grant::find(tx, peer.id, *grant)?
    {
        mark_purged(tx, &mut grant);
    }
    log::append(tx, peer, body, None).map(drop)
}

/// Records on the holder's side that a grant's purge is complete.
fn mark_purged(tx: &mut Tx<'_>, grant: &mut Grant) {
    grant.purge = PurgeState::Confirmed;
    grant.purged_at = Some(tx.wall());
    grant.save(tx);
}

/// Looks at one page of the waiting `Purged` entries, and sends those that all systems have
/// confirmed. Returns the cursor of the next page, or `None` after the last.
pub(crate) fn release_step(tx: &mut Tx<'_>, after: Option<Vec<u8>>) -> StepResult<Option<Vec<u8>>> {
    let systems = System::load_all(tx)?;
    let after = after.map(Key::from_stored);
    let rows = tx.scan::<PendingPurge>(
        &Key::table(Table::HeldPurges),
        after.as_ref(),
        RELEASED_AT_ONCE,
    )?;
    for (key, pending) in &rows {
        let person = key.relationship_id();
        if have_all_confirmed(tx, &systems, person)? {
            tx.delete(key);
            if let Some(peer) = Relationship::find(tx, person)? {
                send_purged(tx, &peer, &pending.body)?;
            }
        }
    }

    Ok(rows
        .get(RELEASED_AT_ONCE - 1)
        .map(|(key, _)| key.as_bytes().to_vec()))
}

/// Lists the people whose purge is not confirmed yet, each with the time since when.
#[derive(Debug)]
pub struct ListPendingPurges;

impl Task for ListPendingPurges {
    type Output = Vec<(RelationshipId, Timestamp)>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let rows = tx.scan_all::<PendingPurge>(&Key::table(Table::HeldPurges))?;
        let mut people: Vec<(RelationshipId, Timestamp)> = rows
            .iter()
            .map(|(key, pending)| (key.first_id().into(), pending.since))
            .collect();
        people.sort_unstable();
        people.dedup_by_key(|(person, _)| *person);
        Ok(people)
    }
}
