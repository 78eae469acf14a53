//! The table of all types of cases, and what is done for each of them: deadlines, the restore, and
//! the end of a relationship.

use std::{marker::PhantomData, time::Duration};

use crate::{
    model::{id::RelationshipId, time::Timestamp},
    peer::{
        capabilities::unless_too_old, case::Case, log, pairing::erase_unconfirmed,
        relationship::Relationship,
    },
    sharing::recalls,
    step::{
        command::PeerState,
        deadline::{Deadline, OFFER, WISH},
        store::StoreResult,
        table::{Key, Table},
        tx::{Note, StepResult, Tx},
    },
    wire::{
        body::Resumed,
        statement::{GRANT, Open},
    },
};

macro_rules! cases {
    ($($case:ty,)*) => {
        const CASES: &[(u16, &dyn CaseType)] = &[$( (<$case>::TYPE, &PhantomData::<$case>), )*];

        $( impl crate::peer::case::Listed for $case {} )*

        #[deny(unreachable_patterns, reason = "two cases with the same TYPE would share their rows")]
        const _: fn(u16) = |number| match number {
            $( <$case>::TYPE => (), )*
            _ => (),
        };
    };
}

cases! {
    crate::sharing::ask::Ask,
    crate::sharing::grant::Grant,
    crate::exchanges::rights::Request,
    crate::exchanges::rights::Parcel,
    crate::sharing::terms::Proposal,
    crate::exchanges::offers::PeerWish,
    crate::exchanges::offers::Following,
}

/// Deadlines that one step looks at.
const AT_ONCE: usize = 64;

/// One side's store, and its id of a relationship.
pub type OneSide<'a, 'tx> = (&'a Tx<'tx>, RelationshipId);

/// Acts on the deadlines that have passed. Returns the next one.
pub(crate) fn meet_deadlines(tx: &mut Tx<'_>) -> StepResult<Option<Timestamp>> {
    let time = |key: &Key| Timestamp::from_millis(key.number(1));
    for (key, row) in tx.scan::<Deadline>(&Key::table(Table::Ends), None, AT_ONCE)? {
        if time(&key) > tx.wall() {
            break;
        }

        match Relationship::find(tx, row.relationship)? {
            Some(peer) if peer.state == PeerState::Pending => pairing_is_due(tx, &peer, row)?,
            Some(peer) => {
                // Older homes stored the deadlines of grants without a type.
                if let Some((_, of)) = CASES.iter().find(|(case, _)| *case == row.case.max(GRANT)) {
                    of.wake(tx, &peer, key.sixteen(9))?;
                }
            }
            None if row.case == WISH => tx.note(Note::Wish(key.sixteen(9).into())),
            None if row.case == OFFER => crate::exchanges::offers::wake(tx, key.sixteen(9).into())?,
            None => {}
        }
        tx.delete(&key);
    }

    Ok(tx
        .scan_raw(&Key::table(Table::Ends), None, 1)?
        .first()
        .map(|(key, _)| time(key)))
}

/// Erases a pairing that nobody confirmed. If our person did, the peer is redialled after 1, 2, 4,
/// … up to 1,024 minutes.
fn pairing_is_due(tx: &mut Tx<'_>, peer: &Relationship, row: Deadline) -> StoreResult<()> {
    if !erase_unconfirmed(tx, peer, tx.now)? {
        tx.touch(peer.id);
        let again = tx
            .wall()
            .after(Duration::from_secs(60 << row.tries.min(10)));
        Deadline {
            tries: row.tries.saturating_add(1),
            ..row
        }
        .set(tx, again, peer.id);
    }
    Ok(())
}

/// Lists all open cases with a peer, for the statement after a restore.
pub(crate) fn statement(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Resumed> {
    let open: Result<Vec<_>, _> = CASES.iter().map(|(_, of)| of.open((tx, peer))).collect();
    Ok(Resumed::of(open?.into_iter().flatten()))
}

/// Reconciles each case with the peer's statement.
pub(crate) fn resume(tx: &mut Tx<'_>, peer: &Relationship, said: &Resumed) -> StepResult<()> {
    CASES
        .iter()
        .try_for_each(|(_, of)| of.resume(tx, peer, said))?;
    crate::exchanges::wishes::repeat_choices(tx, peer)?;
    crate::exchanges::rights::repeat_undone(tx, peer)
}

/// Whether a relationship is open, or has something left to exchange.
pub(crate) fn wants_contact(tx: &Tx<'_>, relationship: &Relationship) -> StoreResult<bool> {
    if relationship.state != PeerState::Closed {
        return Ok(true);
    }
    // A peer that takes another copy's log never acknowledges ours.
    let is_ahead = log::own(tx, relationship)?.is_ahead() && !relationship.is_superseded();
    Ok(is_ahead || remain(tx, relationship.id)? || recalls::is_open(tx, relationship)?)
}

/// Whether something remains to be settled after the end of a relationship.
pub(crate) fn remain(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<bool> {
    CASES
        .iter()
        .try_fold(false, |any, (_, of)| Ok(any || of.remains((tx, peer))?))
}

/// The ids of the cases that one side began, and that the other lacks or sees differently.
pub fn disagreements(ours: OneSide<'_, '_>, theirs: OneSide<'_, '_>) -> StoreResult<Vec<String>> {
    let ids: Result<Vec<_>, _> = CASES
        .iter()
        .map(|(_, of)| of.disagreements(ours, theirs))
        .collect();
    Ok(ids?.concat())
}

/// A type of case as a trait object, so that the types can be listed.
trait CaseType {
    fn wake(&self, tx: &mut Tx<'_>, peer: &Relationship, id: [u8; 16]) -> StepResult<()>;
    fn open(&self, side: OneSide<'_, '_>) -> StoreResult<Vec<Open>>;
    fn resume(&self, tx: &mut Tx<'_>, peer: &Relationship, said: &Resumed) -> StepResult<()>;
    fn remains(&self, side: OneSide<'_, '_>) -> StoreResult<bool>;
    fn disagreements(
        &self,
        ours: OneSide<'_, '_>,
        theirs: OneSide<'_, '_>,
    ) -> StoreResult<Vec<String>>;
}

impl<C: Case> CaseType for PhantomData<C> {
    fn wake(&self, tx: &mut Tx<'_>, peer: &Relationship, id: [u8; 16]) -> StepResult<()> {
        match C::find(tx, peer.id, id.into())? {
            Some(case) if !case.is_over() && case.due().is_some_and(|due| due <= tx.wall()) => {
                case.overdue(peer, tx)
            }
            Some(case) if case.is_over() => case.expire(peer, tx),
            _ => Ok(()),
        }
    }

    fn open(&self, (tx, peer): OneSide<'_, '_>) -> StoreResult<Vec<Open>> {
        let mut open = Vec::new();
        for case in C::open_with(tx, peer)? {
            open.push(Open {
                case: C::TYPE,
                id: case.key().1.into(),
                mine: case.is_ours(),
                state: case.state(),
            });
            open.extend(case.implies());
        }
        Ok(open)
    }

    fn resume(&self, tx: &mut Tx<'_>, peer: &Relationship, said: &Resumed) -> StepResult<()> {
        for case in C::with(tx, peer.id)? {
            let theirs = said.find(C::TYPE, &case.key().1.into(), !case.is_ours());
            if theirs.is_some() || !case.is_settled() {
                // The peer may have been restored on an older program. That must not stop the rest.
                unless_too_old(case.resume(theirs, peer, tx))?;
            }
        }
        Ok(())
    }

    fn remains(&self, (tx, peer): OneSide<'_, '_>) -> StoreResult<bool> {
        Ok(C::OUTLIVES && C::with(tx, peer)?.iter().any(|case| !case.is_settled()))
    }

    fn disagreements(
        &self,
        ours: OneSide<'_, '_>,
        theirs: OneSide<'_, '_>,
    ) -> StoreResult<Vec<String>> {
        let mut ids = Vec::new();
        for case in C::with(ours.0, ours.1)?
            .iter()
            .filter(|case| case.is_ours())
        {
            let id = case.key().1;
            if !C::find(theirs.0, theirs.1, id)?.is_some_and(|other| case.agrees_with(&other)) {
                ids.push(id.to_string());
            }
        }
        Ok(ids)
    }
}
