//! Implements [`Case`] for grants, which covers their expiry and their resumption after a restore.

use allod_crypto::SecretKey;

use crate::{
    model::{
        id::{GrantId, RelationshipId},
        limits::EPOCH_MAX,
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{
        case::{Case, CaseTable},
        log,
        relationship::{PeerRef, Relationship},
    },
    sharing::{
        delivery, expiry,
        field_keys::{encode_keys, rotate_keys},
        flight, give_back,
        grant::{Ended, Grant},
        holding,
        revocation::revoke_as,
    },
    step::{
        command::{Direction, Mode, PeerState, PurgeState},
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
    wire::extras::Automatic,
    wire::{
        body::Revoked,
        statement::{ASK_CASE, GRANT_CASE, OpenCase},
    },
};

impl Case for Grant {
    type Id = GrantId;
    const TYPE: u16 = GRANT_CASE;
    const OUTLIVES_RELATIONSHIP: bool = true;
    const DEADLINE_CAN_CHANGE: bool = false;

    fn key_prefix(shelf: CaseTable) -> Key {
        Key::table([Table::Grants, Table::EndedGrants, Table::GrantIds][shelf as usize])
    }

    fn key(&self) -> (RelationshipId, GrantId) {
        (self.relationship, self.id)
    }

    fn set_shown_id(&mut self, id: GrantId) {
        self.shown_id = id;
    }

    fn is_ours(&self) -> bool {
        self.direction == Direction::Given
    }

    fn is_over(&self) -> bool {
        self.ended.is_some()
    }

    fn not_found(id: &str) -> Refusal {
        Refusal::NoSuchGrant { id: id.to_owned() }
    }

    fn is_settled(&self) -> bool {
        self.is_over() && (self.purge != PurgeState::Awaited || self.is_purge_lost())
    }

    fn needs_session(&self) -> bool {
        match self.mode {
            Mode::Give => false,
            Mode::Once => self.is_ours(),
            Mode::Follow | Mode::Reference => true,
        }
    }

    fn deadline(&self) -> Option<Timestamp> {
        self.not_after
    }

    /// Handles the grant's expiry by our clock. The lender ends the grant at once. The holder drops
    /// its copy only once the lender has signed a head at or after the end.
    fn on_deadline(mut self, peer: &Relationship, tx: &mut Tx<'_>) -> StepResult<()> {
        let Some(end) = self.not_after else {
            return Ok(());
        };

        if self.is_ours() {
            expiry::expire(tx, peer, &mut self, end)?;
            // An older holder keeps its keys until it gets a head dated after the end.
            tx.note_has_news(peer.id);
        } else if log::load_peer(tx, peer)?
            .head
            .is_some_and(|head| head.at >= end)
        {
            let ended = Ended::Expired { at: end };
            holding::drop_all(tx, peer, &mut self, ended)?;
        } else {
            // Our clock alone cannot end it for good. The lender's next head confirms the end.
            tx.put(&Key::overdue(peer.id, end, self.id), &PeerRef(peer.id));
        }
        Ok(())
    }

    /// Returns the state that we list for the grant after a restore: the index and key epoch of
    /// each unrevoked selector.
    fn stated_state(&self) -> Vec<(u16, u32)> {
        let epoch = |index: u16| self.selectors[usize::from(index)].epoch.min(EPOCH_MAX);
        self.live_indexes()
            .into_iter()
            .map(|index| (index, epoch(index)))
            .collect()
    }

    /// Returns the ask that a grant of ours answers, so that it is listed with the grant after a
    /// restore. A restored asker then keeps the ask open until the grant reaches it again.
    fn implied_case(&self) -> Option<OpenCase> {
        if !self.is_ours() {
            return None;
        }
        let ask = self.ask?;
        Some(OpenCase {
            case: ASK_CASE,
            id: ask.into(),
            mine: false,
            state: Vec::new(),
        })
    }

    /// Brings the grant in line with the peer after either side was restored. `theirs` is what the
    /// peer lists of the grant, or `None` if it does not list it as open.
    fn reconcile(
        mut self,
        theirs: Option<&OpenCase>,
        peer: &Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        let listed = theirs.map_or(&[][..], |open| &open.state);
        match (self.direction, self.is_over()) {
            (Direction::Held, false) => Ok(holding::resume_after_restore(
                tx,
                peer,
                &mut self,
                listed,
                tx.wall(),
            )?),
            (Direction::Held, true) if theirs.is_some() => give_back::resend(tx, peer, &self),
            (Direction::Held, true) => Ok(()),
            (Direction::Given, false) => {
                resume_lending(tx, peer, &mut self, listed)?;
                request_purge_again(tx, peer, &mut self, listed)
            }
            (Direction::Given, true) => request_purge_again(tx, peer, &mut self, listed),
        }
    }

    fn agrees_with(&self, theirs: &Self) -> bool {
        (self.to_body(), self.extras()) == (theirs.to_body(), theirs.extras())
            && self.live_indexes() == theirs.live_indexes()
    }
}

/// Continues a grant of ours after either side was restored. If our relationship is restored or
/// closed, it revokes the selectors that the holder does not list. Otherwise it resends the values,
/// and the grant too if the holder has lost it.
///
/// `listed` holds the selectors and epochs that the holder lists. It is empty if the holder does
/// not know the grant.
fn resume_lending(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    listed: &[(u16, u32)],
) -> StepResult<()> {
    for (index, epoch) in listed {
        if let Some(lent) = grant.selectors.get_mut(usize::from(*index)) {
            lent.epoch = lent.epoch.max((*epoch).min(EPOCH_MAX));
        }
    }

    if matches!(relationship.state, PeerState::Restored | PeerState::Closed) {
        // A selector that the holder does not list was revoked after the backup, or never arrived.
        let gone = unlisted(grant.live_indexes(), listed);
        if !gone.is_empty() {
            revoke_as(tx, relationship, grant, &gone, Some(Automatic::RESTORE))?;
            grant.lost.extend(gone);
        }
    } else {
        if listed.is_empty() {
            resend_grant(tx, relationship, grant)?;
        }
        resend_values(tx, relationship, grant)?;
    }

    grant.save(tx);
    Ok(())
}

/// Repeats the revocation of ended selectors that the holder does not list. A holder that dropped
/// them confirms it again, and one that only lost them stays silent.
fn request_purge_again(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    listed: &[(u16, u32)],
) -> StepResult<()> {
    let selectors = unlisted(grant.awaiting_purge(), listed);
    if grant.purge == PurgeState::Awaited && !selectors.is_empty() {
        grant.lost.extend(&selectors);
        grant.save(tx);
        let body = Revoked {
            grant: grant.id,
            selectors,
        };
        log::append_repeat(tx, relationship, &body)?;
    }
    Ok(())
}

/// Returns the selector indexes that are missing from `listed`, the pairs of index and epoch that
/// the peer lists after a restore.
fn unlisted(mut indexes: Vec<u16>, listed: &[(u16, u32)]) -> Vec<u16> {
    indexes.retain(|index| listed.iter().all(|(other, _)| other != index));
    indexes
}

/// Resends a grant that the holder lost. Its keys are placeholders, and the real ones follow.
fn resend_grant(tx: &mut Tx<'_>, relationship: &Relationship, grant: &mut Grant) -> StepResult<()> {
    if !grant.is_active(tx.wall()) {
        return Ok(());
    }

    let payload = (grant.mode != Mode::Reference).then(|| {
        let keys = grant
            .selectors
            .iter()
            .map(|_| *SecretKey::random(tx.rng).expose())
            .collect();
        encode_keys(keys)
    });
    let body = grant.to_body();
    let keys = payload.as_ref().map(|payload| payload.as_slice());
    let sequence = log::append_with_extras(tx, relationship, &body, &grant.extras(), keys)?;
    if payload.is_some() {
        flight::mark_in_flight(tx, relationship, grant, sequence)?;
    }

    let live = grant.live_indexes();
    let indexes = (0..).take(grant.selectors.len());
    let selectors: Vec<u16> = indexes.filter(|index| !live.contains(index)).collect();
    if !selectors.is_empty() {
        let body = Revoked {
            grant: grant.id,
            selectors,
        };
        log::append_repeat(tx, relationship, &body)?;
    }

    grant.save(tx);
    Ok(())
}

/// Gives a grant fresh keys and marks all its values as due. The holder drops its cells under older
/// keys.
pub(crate) fn resend_values(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
) -> StepResult<()> {
    if grant.mode == Mode::Reference || !grant.is_active(tx.wall()) {
        return Ok(());
    }
    let indexes = rotate_keys(tx, relationship, grant)?;
    grant.backfill.clear();
    for index in indexes {
        delivery::mark_all_due(tx, grant, index);
    }
    grant.save(tx);
    Ok(())
}
