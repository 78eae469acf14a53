//! A peer's restore that was in its pause when this home was upgraded from format 2.
//!
//! That program took the restored peer's keys at once, and held values back for the pause. The
//! upgrade freezes the relationship and leaves an empty row, and our person's yes ends both.

use crate::{
    exchanges::{rights, threads},
    peer::relationship::{Freeze, Relationship},
    step::{
        command::PeerState,
        store::StoreResult,
        table::Key,
        tx::{StepResult, Tx},
    },
};

/// Whether the relationship is frozen only for this reason.
///
/// # Errors
/// A fault if the store fails.
pub fn is_waiting(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
    Ok(peer.is_contested()
        && !peer.doubts.has_claim(tx.wall())
        && tx.has(&Key::unconfirmed_restore(peer.id))?)
}

/// Believes the restored peer, which names its live key in its next profile.
pub(super) fn confirm(tx: &mut Tx<'_>, peer: &mut Relationship) -> StepResult<()> {
    tx.delete(&Key::unconfirmed_restore(peer.id));
    if peer.state == PeerState::Frozen {
        peer.state = match peer.frozen {
            Some(Freeze::ContestedWhileRestored) => PeerState::Restored,
            _ => PeerState::Paired,
        };
    }
    peer.frozen = None;
    peer.await_live_key(tx);
    peer.save(tx);

    rights::parcel::send_withheld_parts(tx, peer)?;
    threads::send_unsent(tx, peer)?;
    tx.note_has_news(peer.id);
    Ok(())
}
