//! An index in memory of the stored invitations, so that no step has to read them all.
//!
//! It holds no secret. A scanner names its invitation, so finding that needs only the store.

use std::{collections::BTreeSet, time::Duration};

use allod_crypto::pairing::{Invitation, first_message_is_genuine};

use super::invitation::{InvitationRow, InvitationState};
use crate::{
    model::{id::InvitationId, limits::STEP_WRITES_MAX, time::Timestamp},
    step::{
        store::StoreResult,
        table::{Key, Table},
        tx::Tx,
    },
};

/// How long an invitation is kept after it expires. Until then a second use can be told from an
/// unknown secret.
const RETENTION: Duration = Duration::from_secs(3_600);

/// The invitations that the store holds.
#[derive(Default)]
pub(super) struct InvitationIndex {
    /// All of them, by expiry.
    by_expiry: BTreeSet<(Timestamp, InvitationId)>,
    /// Those that nobody used or cancelled, by expiry.
    open: BTreeSet<(Timestamp, InvitationId)>,
}

impl InvitationIndex {
    /// Reads the invitations of an earlier run.
    pub(super) fn load(tx: &Tx<'_>) -> StoreResult<Self> {
        let mut index = Self::default();
        let mut after = None;
        loop {
            let mut page =
                tx.scan::<InvitationRow>(&Key::table(Table::Invitations), after.as_ref(), 1_000)?;
            for (key, row) in &page {
                index.add(key.invitation_id(), row.expires);
                if row.state != InvitationState::Open {
                    index.mark_spent(key.invitation_id(), row.expires);
                }
            }
            let Some((last, _)) = page.pop() else { break };
            after = Some(last);
        }
        Ok(index)
    }

    /// Adds an open invitation.
    pub(super) fn add(&mut self, id: InvitationId, expires: Timestamp) {
        self.by_expiry.insert((expires, id));
        self.open.insert((expires, id));
    }

    /// Notes that an invitation was used or cancelled.
    pub(super) fn mark_spent(&mut self, id: InvitationId, expires: Timestamp) {
        self.open.remove(&(expires, id));
    }

    /// How many invitations can still be used. It drops the expired ones from the set of open
    /// invitations.
    pub(super) fn count_open(&mut self, now: Timestamp) -> usize {
        while self
            .open
            .first()
            .is_some_and(|(expires, _)| *expires <= now)
        {
            self.open.pop_first();
        }
        self.open.len()
    }

    /// When the next invitation is to be deleted.
    pub(super) fn next_deletion_at(&self) -> Option<Timestamp> {
        self.by_expiry
            .first()
            .map(|(expires, _)| expires.after(RETENTION))
    }

    /// Deletes some of the invitations whose time is over.
    pub(super) fn delete_expired(&mut self, tx: &mut Tx<'_>) {
        for _ in 0..STEP_WRITES_MAX / 4 {
            if self.next_deletion_at().is_none_or(|at| at > tx.wall()) {
                break;
            }
            if let Some((expires, id)) = self.by_expiry.pop_first() {
                self.mark_spent(id, expires);
                tx.delete(&Key::invitation(id));
            }
        }
    }
}

/// The invitation that a genuine first message belongs to.
pub(super) type MatchedInvitation = (InvitationId, InvitationRow, Invitation);

/// The id for an invitation with this name: a keyed hash of the name.
pub(super) fn id_for(tx: &Tx<'_>, name: &[u8; 16]) -> InvitationId {
    tx.invitation_tag(name).into()
}

/// The id of the stored invitation of this name. Its last byte may be any, since an earlier version
/// put its shard's number there.
pub(super) fn find_id_by_name(tx: &Tx<'_>, name: &[u8; 16]) -> StoreResult<Option<InvitationId>> {
    let prefix = Key::table(Table::Invitations).join(&tx.invitation_tag(name)[..15]);
    let rows = tx.scan_raw(&prefix, None, 1)?;
    Ok(rows.first().map(|(key, _)| key.invitation_id()))
}

/// Returns the stored invitation of this name, with its row, if the first handshake message `noise`
/// was made by somebody who holds that invitation.
pub(super) fn match_first_message(
    tx: &Tx<'_>,
    name: &[u8; 16],
    noise: &[u8],
) -> StoreResult<Option<MatchedInvitation>> {
    let Some(id) = find_id_by_name(tx, name)? else {
        return Ok(None);
    };
    let Some(row) = tx.get::<InvitationRow>(&Key::invitation(id))? else {
        return Ok(None);
    };
    match Invitation::from_bytes(&row.raw) {
        Ok(invitation) if first_message_is_genuine(&invitation, noise) => {
            Ok(Some((id, row, invitation)))
        }
        _ => Ok(None),
    }
}
