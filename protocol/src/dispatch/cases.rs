//! The table of all types of cases, and what is done for each of them: deadlines, the restore, and
//! the end of a relationship.

use std::{marker::PhantomData, time::Duration};

use crate::{
    model::{id::RelationshipId, time::Timestamp},
    peer::{
        capabilities::ignore_peer_too_old, case::Case, log, pairing::erase_unconfirmed,
        relationship::Relationship,
    },
    sharing::recalls,
    step::{
        command::PeerState,
        deadline::{Deadline, LOAN_CHECK, OFFER, QUOTE_REQUEST},
        store::StoreResult,
        table::{Key, Table},
        tx::{Note, StepResult, Tx},
    },
    wire::{
        body::Resumed,
        statement::{GRANT_CASE, OpenCase},
    },
};

macro_rules! cases {
    ($($case:ty,)*) => {
        const CASES: &[(u16, &dyn CaseType)] = &[$( (<$case>::TYPE, &PhantomData::<$case>), )*];

        $( impl crate::peer::case::Registered for $case {} )*

#[deny(
            unreachable_patterns,
            reason = "two cases with the same TYPE would share their rows"
        )]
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
    crate::exchanges::offers::PeerQuoteRequest,
    crate::exchanges::offers::Following,
}

/// Deadlines that one step looks at.
const DEADLINES_PER_STEP: usize = 64;

/// One side's store, and its id of a relationship.
pub type OneSide<'a, 'tx> = (&'a Tx<'tx>, RelationshipId);

/// Acts on up to [`DEADLINES_PER_STEP`] deadlines that have passed, and deletes them. Returns the
/// time of the earliest deadline that is left, which may have passed too.
pub(crate) fn run_due_deadlines(tx: &mut Tx<'_>) -> StepResult<Option<Timestamp>> {
    let due_at = |key: &Key| key.deadline_at();
    for (key, row) in
        tx.scan::<Deadline>(&Key::table(Table::Deadlines), None, DEADLINES_PER_STEP)?
    {
        if due_at(&key) > tx.wall() {
            break;
        }

        match Relationship::find(tx, row.relationship)? {
            _ if row.case == LOAN_CHECK => tx.note_loans_changed(row.relationship, None),
            Some(peer) if peer.state == PeerState::Pending => {
                handle_pairing_deadline(tx, &peer, row)?
            }
            Some(peer) => {
                // A grant's deadline may be stored without a type, which reads as 0.
                if let Some((_, case_type)) = CASES
                    .iter()
                    .find(|(case, _)| *case == row.case.max(GRANT_CASE))
                {
                    case_type.handle_deadline(tx, &peer, key.deadline_case_id())?;
                }
            }
            // The deadlines of quote requests and offers belong to no relationship.
            None if row.case == QUOTE_REQUEST => {
                tx.note(Note::QuoteRequestDue(key.deadline_case_id().into()))
            }
            None if row.case == OFFER => {
                crate::exchanges::offers::handle_deadline(tx, key.deadline_case_id().into())?
            }
            None => {}
        }
        tx.delete(&key);
    }

    let next = tx.scan_raw(&Key::table(Table::Deadlines), None, 1)?;
    Ok(next.first().map(|(key, _)| due_at(key)))
}

/// Handles the deadline of a pending pairing, and erases the pairing if it has expired. One that
/// our person confirmed lives longer. Its peer is dialled again, and the deadline is postponed by
/// 1, 2, 4, … up to 1,024 minutes.
fn handle_pairing_deadline(tx: &mut Tx<'_>, peer: &Relationship, row: Deadline) -> StoreResult<()> {
    if !erase_unconfirmed(tx, peer, tx.now)? {
        tx.note_has_news(peer.id);
        let retry_at = tx
            .wall()
            .after(Duration::from_secs(60 << row.tries.min(10)));
        Deadline {
            tries: row.tries.saturating_add(1),
            ..row
        }
        .schedule(tx, retry_at, peer.id);
    }
    Ok(())
}

/// Builds our statement for a peer: the list of all open cases with it, which both sides exchange
/// after one of them was restored from a backup.
pub(crate) fn build_statement(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Resumed> {
    let mut open = Vec::new();
    for (_, case_type) in CASES {
        open.extend(case_type.list_open((tx, peer))?);
    }
    Ok(Resumed::from_cases(open))
}

/// Acts on the peer's statement, which lists the cases that it knows to be open after either side
/// was restored. Each of our cases is reconciled with that list. Then the choices of offers and the
/// rights requests that the restore may have lost are resent.
pub(crate) fn resume(tx: &mut Tx<'_>, peer: &Relationship, statement: &Resumed) -> StepResult<()> {
    for (_, case_type) in CASES {
        case_type.reconcile(tx, peer, statement)?;
    }
    crate::exchanges::quote_requests::resend_choices(tx, peer)?;
    crate::exchanges::rights::resend_undone(tx, peer)
}

/// Whether we still need to reach a peer. That holds for every relationship that is not closed. A
/// closed one needs contact while the peer lacks entries of ours, a case is not settled, or a
/// recall is not confirmed.
pub(crate) fn wants_contact(tx: &Tx<'_>, relationship: &Relationship) -> StoreResult<bool> {
    if relationship.state != PeerState::Closed {
        return Ok(true);
    }
    // A peer that follows the log of another copy of our home never acknowledges ours.
    let is_ahead =
        log::load_own(tx, relationship)?.has_unacknowledged() && !relationship.is_superseded();
    Ok(is_ahead
        || has_unsettled(tx, relationship.id)?
        || recalls::has_unconfirmed(tx, relationship)?)
}

/// Whether we still expect something from a peer in a case that outlives the relationship, such as
/// the confirmation that it purged a revoked grant.
pub(crate) fn has_unsettled(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<bool> {
    for (_, case_type) in CASES {
        if case_type.has_unsettled((tx, peer))? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Whether a person stays connected to a company for an open case, or for the confirmation of an end.
pub(crate) fn any_needs_session(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<bool> {
    for (_, case_type) in CASES {
        if case_type.any_needs_session((tx, peer))? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Compares the stores of two paired nodes, for tests. Returns the ids of the cases that `ours`
/// began, and that `theirs` lacks or has in a state that does not agree.
pub fn disagreements(ours: OneSide<'_, '_>, theirs: OneSide<'_, '_>) -> StoreResult<Vec<String>> {
    let mut ids = Vec::new();
    for (_, case_type) in CASES {
        ids.extend(case_type.disagreements(ours, theirs)?);
    }
    Ok(ids)
}

/// A type of case as a trait object, so that the types can be listed.
trait CaseType {
    /// Acts on a deadline of the case with this id.
    fn handle_deadline(&self, tx: &mut Tx<'_>, peer: &Relationship, id: [u8; 16])
    -> StepResult<()>;
    /// Lists the open cases of this type, for the statement after a restore.
    fn list_open(&self, side: OneSide<'_, '_>) -> StoreResult<Vec<OpenCase>>;
    /// Reconciles the cases of this type with the peer's statement.
    fn reconcile(
        &self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        statement: &Resumed,
    ) -> StepResult<()>;
    /// Whether a case of this type outlives the relationship and is not settled.
    fn has_unsettled(&self, side: OneSide<'_, '_>) -> StoreResult<bool>;
    /// Whether a case of this type keeps a person connected.
    fn any_needs_session(&self, side: OneSide<'_, '_>) -> StoreResult<bool>;
    /// The ids of our cases of this type that the other side lacks or sees differently.
    fn disagreements(
        &self,
        ours: OneSide<'_, '_>,
        theirs: OneSide<'_, '_>,
    ) -> StoreResult<Vec<String>>;
}

impl<C: Case> CaseType for PhantomData<C> {
    fn handle_deadline(
        &self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        id: [u8; 16],
    ) -> StepResult<()> {
        match C::find(tx, peer.id, id.into())? {
            Some(case)
                if !case.is_over() && case.deadline().is_some_and(|due| due <= tx.wall()) =>
            {
                case.on_deadline(peer, tx)
            }
            // A case that has ended can have a deadline too, which has its own handler.
            Some(case) if case.is_over() => case.on_deadline_after_end(peer, tx),
            _ => Ok(()),
        }
    }

    fn list_open(&self, (tx, peer): OneSide<'_, '_>) -> StoreResult<Vec<OpenCase>> {
        let mut open = Vec::new();
        for case in C::load_open_with(tx, peer)? {
            let (_, id) = case.key();
            open.push(OpenCase {
                case: C::TYPE,
                id: id.into(),
                mine: case.is_ours(),
                state: case.stated_state(),
            });
            // A grant of ours also lists the ask that it answers, which a restored asker still has
            // open.
            open.extend(case.implied_case());
        }
        Ok(open)
    }

    fn reconcile(
        &self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        statement: &Resumed,
    ) -> StepResult<()> {
        for case in C::load_all_with(tx, peer.id)? {
            let (_, id) = case.key();
            // The last argument says whether the statement's writer, the peer, began the case.
            let theirs = statement.find(C::TYPE, &id.into(), !case.is_ours());
            if theirs.is_some() || !case.is_settled() {
                // The peer may have been restored on an older release. That must not stop the rest.
                ignore_peer_too_old(case.reconcile(theirs, peer, tx))?;
            }
        }
        Ok(())
    }

    fn has_unsettled(&self, (tx, peer): OneSide<'_, '_>) -> StoreResult<bool> {
        Ok(C::OUTLIVES_RELATIONSHIP
            && C::load_all_with(tx, peer)?
                .iter()
                .any(|case| !case.is_settled()))
    }

    fn any_needs_session(&self, (tx, peer): OneSide<'_, '_>) -> StoreResult<bool> {
        if C::load_open_with(tx, peer)?.iter().any(C::needs_session) {
            return Ok(true);
        }
        let awaits_confirmation = |case: &C| case.is_over() && !case.is_settled();
        Ok(C::OUTLIVES_RELATIONSHIP && C::load_all_with(tx, peer)?.iter().any(awaits_confirmation))
    }

    fn disagreements(
        &self,
        (our_tx, our_id): OneSide<'_, '_>,
        (their_tx, their_id): OneSide<'_, '_>,
    ) -> StoreResult<Vec<String>> {
        let mut ids = Vec::new();
        for case in C::load_all_with(our_tx, our_id)?
            .iter()
            .filter(|case| case.is_ours())
        {
            let (_, id) = case.key();
            let theirs = C::find(their_tx, their_id, id)?;
            if !theirs.is_some_and(|theirs| case.agrees_with(&theirs)) {
                ids.push(id.to_string());
            }
        }
        Ok(ids)
    }
}
