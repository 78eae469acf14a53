//! Takes up a person's relationships when her engine starts: at once, or later if a code has
//! started it.
//!
//! A company that the quiet period covers is not dialled, gets no post, and its mailboxes are not
//! read. That ends when a command or a revocation concerns it, and for all companies when the time
//! is up.

use std::collections::BTreeSet;

use super::EngineState;
use crate::{
    dispatch::cases::wants_contact,
    model::{id::RelationshipId, time::Timestamp},
    peer::{
        case::Case, log, pairing::erase_unconfirmed, quiet_start::StartCause,
        relationship::Relationship,
    },
    sharing::grant::Grant,
    step::{
        command::{NodeKind, PeerState},
        store::StoreResult,
        table::Key,
        tx::{StepResult, Tx},
    },
    wire::extras::Automatic,
};

impl EngineState {
    /// Goes through a person's relationships at the start. It erases those that were not confirmed
    /// in time, and closes those that were restored before the company had answered. It schedules a
    /// dial to the other peers unless they are to be left alone.
    pub(super) fn resume_relationships(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        let mut left_alone = BTreeSet::new();
        for mut relationship in Relationship::load_all(tx)? {
            if erase_unconfirmed(tx, &relationship, tx.now)? {
                continue;
            }
            // A restored log goes on only with the live key of the company's first answer.
            if relationship.state == PeerState::Restored && relationship.opening.is_some() {
                self.close_relationship(tx, &mut relationship, Some(Automatic::RESTORE))?;
            }

            // An upgrade signs nothing, so it leaves the lines of a removed address to this start.
            let mut grants = Grant::load_open_with(tx, relationship.id)?;
            for grant in &mut grants {
                self.revoke_removed_address(tx, &relationship, grant, &[])?;
            }

            if self.settings.started_by == StartCause::Code && can_wait(tx, &relationship, &grants)?
            {
                left_alone.insert(relationship.id);
            } else {
                self.dial_if_wanted(tx, &relationship)?;
            }
        }

        Ok(self.quiet_period.begin(tx, left_alone)?)
    }

    /// Stops leaving this peer alone, and does for it what the start has left out. It does nothing
    /// for any other peer.
    pub(super) fn end_quiet_for(&mut self, tx: &mut Tx<'_>, id: RelationshipId) -> StepResult<()> {
        if !self.quiet_period.release(tx, id)? {
            return Ok(());
        }

        if let Some(mut relationship) = Relationship::find(tx, id)? {
            self.dial_if_wanted(tx, &relationship)?;
            self.resume_mailboxes(tx, &mut relationship)?;
        }
        Ok(())
    }

    /// Ends the quiet start for all peers.
    pub(super) fn end_quiet(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        for id in self.quiet_period.remaining_peers(tx)? {
            self.end_quiet_for(tx, id)?;
        }
        Ok(())
    }

    /// Schedules a dial, unless the relationship rests, or is closed with nothing left to exchange.
    fn dial_if_wanted(&mut self, tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<()> {
        if wants_contact(tx, peer)? && !self.rest_if_idle(tx, peer)? && peer.can_be_dialled() {
            self.dialler.add(peer.id, tx.now.running);
        }
        Ok(())
    }
}

/// Whether contact with a peer can wait. It can't if a revocation is on its way, if a pairing, an
/// opening or a restore is unfinished, or if one of the open `grants` needs it.
fn can_wait(tx: &Tx<'_>, peer: &Relationship, grants: &[Grant]) -> StoreResult<bool> {
    let last_contact = log::load_peer(tx, peer)?.last_contact();
    for grant in grants {
        if needs_contact(tx, grant, last_contact)? {
            return Ok(false);
        }
    }

    Ok(peer.their_profile.kind == NodeKind::Company
        && peer.state == PeerState::Paired
        && peer.opening.is_none()
        && !peer.is_doubted_by_peer()
        && !tx.has(&Key::recalls(peer.id))?)
}

/// Whether we hold a copy whose revocation may be waiting, or lend one that would lapse before its
/// end and whose lease is more than half used.
fn needs_contact(tx: &Tx<'_>, grant: &Grant, last_contact: Option<Timestamp>) -> StoreResult<bool> {
    if !grant.is_ours() {
        return Ok(grant.mode.is_leased());
    }

    let lapse = grant
        .own_lapse(tx, last_contact)?
        .zip(grant.lease_to_renew());
    Ok(lapse.is_some_and(|(lapse, lease)| lapse.since(tx.wall()) < lease / 2))
}
