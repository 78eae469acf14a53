//! Applies the statement of open cases that each side sends after a restore.
//!
//! A case that only one side knows either ends or is resent in ordinary entries. A statement can
//! only end things or ask for what is lent anyway, so it does not have to be trusted.

use super::{early_resume, first_entry, giving::ResumeStatus};
use crate::{
    dispatch::cases,
    exchanges::{breach, rights, threads},
    model::id::GrantId,
    peer::{
        capabilities,
        case::Case,
        entry_handler::{AfterEnd, Authorized, EntryHandler, LogMessages},
        log,
        relationship::Relationship,
        watch_event,
    },
    sharing::{
        grant::Grant, grant_case::resend_values, holding, parcels, revocation::revoke_as, sweeps,
    },
    step::{
        command::{EventKind, Mode, PeerState},
        store::StoreResult,
        tx::{StepResult, Tx},
    },
    wire::extras::Automatic,
    wire::{
        body::{Closed, Resumed},
        extras::{CounterList, Extras, MailboxList, SpentSweeps},
        statement::GRANT_CASE,
    },
};

/// Whether, after a restore, our new log has its first entry and the peer's has its statement of
/// open cases.
pub(crate) fn have_both_logs_begun(tx: &Tx<'_>, relationship: &Relationship) -> StoreResult<bool> {
    Ok(load_peer_statement(tx, relationship)?.is_some()
        && log::load_own(tx, relationship)?.next_sequence > 1)
}

/// The statement that the other side's log begins with.
pub(super) fn load_peer_statement(
    tx: &Tx<'_>,
    relationship: &Relationship,
) -> StoreResult<Option<Resumed>> {
    log::load_body_as(tx, relationship, log::load_peer(tx, relationship)?.log, 1)
}

/// Applies the peer's statement: cases that it dropped end here, and grants that it lost are
/// resent. If we are the restored side, nothing is lent until our user resumes.
pub(crate) fn apply_statement(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
    peer_statement: &Resumed,
) -> StepResult<()> {
    let is_restored = relationship.state == PeerState::Restored;
    let is_own_log_empty = log::load_own(tx, relationship)?.next_sequence == 1;

    // Our statement opens our new log, and lists what was open before the peer's statement ended
    // anything.
    if is_own_log_empty {
        let statement = cases::build_statement(tx, relationship.id)?;
        first_entry::write_answer(tx, relationship, &statement)?;
    }
    cases::resume(tx, relationship, peer_statement)?;
    if is_own_log_empty && relationship.state == PeerState::Closed {
        log::append_repeat(tx, relationship, &Closed {})?;
    }
    if is_own_log_empty {
        let erased_through = rights::last_erasure(tx, relationship.id)?;
        threads::resend_lost(tx, relationship, erased_through)?;
        parcels::note_lenders_restore(tx, relationship)?;
        watch_event::emit_for_peer(tx, relationship, EventKind::PeerRestored);
    }
    // A restored peer's first entry acknowledges the last entry of ours in its backup.
    let peer_log = log::load_peer(tx, relationship)?.log;
    if let Some(first) = log::load_body(tx, relationship, peer_log, 1)? {
        let known = (first.acknowledged.log, first.acknowledged.sequence);
        breach::resend_after(tx, relationship, known)?;
    }

    if is_restored && !is_lending_to(tx, relationship)? {
        relationship.state = PeerState::Paired;
        relationship.save(tx);
    }
    if early_resume::take(tx, relationship.id)? && relationship.state == PeerState::Restored {
        resume_grants(tx, relationship)?;
    }
    Ok(())
}

fn is_lending_to(tx: &Tx<'_>, relationship: &Relationship) -> StoreResult<bool> {
    let grants = Grant::load_open_with(tx, relationship.id)?;
    Ok(grants.iter().any(|grant| grant.is_lending(tx.wall())))
}

/// Ends the suspension of a relationship after our restore. Its active grants get fresh keys and
/// all their values are resent, and so are the parcels and messages that were held back. Returns
/// those grants.
pub(crate) fn resume_grants(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
) -> StepResult<Vec<Grant>> {
    relationship.state = PeerState::Paired;
    relationship.save(tx);
    rights::parcel::send_withheld_parts(tx, relationship)?;
    threads::send_unsent(tx, relationship)?;

    let mut resumed_grants = Vec::new();
    for mut grant in Grant::load_open_with(tx, relationship.id)? {
        if grant.is_lending(tx.wall()) {
            resend_values(tx, relationship, &mut grant)?;
            resumed_grants.push(grant);
        }
    }

    watch_event::emit_for_peer(tx, relationship, EventKind::Resumed);
    Ok(resumed_grants)
}

/// Stores the live key and the mailboxes that the peer announced in the first entry of its new log.
fn adopt_new_home(tx: &mut Tx<'_>, peer: &mut Relationship, extras: &Extras) {
    peer.set_their_live(tx, extras.get());
    if let Some(MailboxList(mailboxes)) = extras.get() {
        peer.replace_their_mailboxes(mailboxes, tx.wall());
    }
    if let Some(CounterList(counter)) = extras.get() {
        peer.their_counter = counter;
    }
    peer.save(tx);
}

/// Ends all loans in both directions, because neither side has proved its live key. Either backup
/// may then lack a revocation. Gifts go on, since nobody takes those back. Returns whether a loan
/// of ours ended.
pub(crate) fn end_all_loans(tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<bool> {
    let mut has_own_ended = false;
    for mut grant in Grant::load_open_with(tx, peer.id)? {
        if grant.is_over() || grant.mode == Mode::Give {
            continue;
        }

        let indexes = grant.live_indexes();
        if grant.is_ours() {
            revoke_as(tx, peer, &mut grant, &indexes, Some(Automatic::RESTORE))?;
            has_own_ended = true;
        } else {
            holding::end_selectors(tx, peer, &mut grant, &indexes, tx.wall())?;
        }
    }
    Ok(has_own_ended)
}

impl EntryHandler for Resumed {
    type Row = ();
    const LINES: LogMessages = &[("log-resumed", &[])];
    const AFTER_END: AfterEnd = AfterEnd::UnlessFrozen;

    fn authorize(&self, _: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
        Ok(Some(()))
    }

    /// Applies the first entry of the peer's new log after a restore: takes over its capabilities,
    /// used sweeps, live key and mailboxes, and reconciles the open cases. A restored company then
    /// resumes its grants to this customer, if its review allows that.
    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        capabilities::set_peer_capabilities(tx, peer.id, entry.extras().get().unwrap_or_default())?;
        let SpentSweeps(spent) = entry.extras().get().unwrap_or_default();
        sweeps::mark_spent(tx, peer.id, &spent)?;
        adopt_new_home(tx, peer, entry.extras());
        apply_statement(tx, peer, entry.body())?;
        if ResumeStatus::load(tx, peer)? == ResumeStatus::Ready {
            resume_grants(tx, peer)?;
        }
        Ok(())
    }

    fn concerns_grant(&self, grant: GrantId) -> bool {
        self.open
            .iter()
            .any(|open| open.case == GRANT_CASE && open.id == *grant.as_bytes())
    }
}
