//! Storage and parsing of invitations (`docs/PROTOCOL.md` §5).

use allod_crypto::pairing::{Invitation, InvitationError};
use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, id::InvitationId, refusal::Refusal, time::Timestamp},
    step::{store::StoreFault, table::Key, tx::Tx},
    wire::extras::Account,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum InvitationState {
    Open,
    Used,
    Cancelled,
}

#[derive(Serialize, Deserialize)]
pub(super) struct InvitationRow {
    pub(super) state: InvitationState,
    pub(super) expires: Timestamp,
    #[serde(with = "serde_bytes")]
    pub(super) raw: Vec<u8>,
    /// Empty once the invitation is used or cancelled.
    #[serde(with = "serde_bytes")]
    pub(super) secrets: Vec<u8>,
    pub(super) account: Option<Account>,
}

impl Coded for InvitationRow {}

impl Drop for InvitationRow {
    fn drop(&mut self) {
        use zeroize::Zeroize;
        self.raw.zeroize();
        self.secrets.zeroize();
    }
}

/// Parses an invitation.
///
/// # Errors
/// A refusal that says whether the text is no invitation, cut short, damaged, or from a newer version.
pub fn read_invitation(text: &str) -> Result<Invitation, Refusal> {
    Invitation::find(text).map_err(|error| match error {
        InvitationError::NotAnInvitation { begins } => Refusal::NotAnInvitation { begins },
        InvitationError::CutShort => Refusal::InvitationCut {},
        InvitationError::Damaged => Refusal::InvitationDamaged {},
        InvitationError::Newer { version } => Refusal::InvitationNewer { version: u64::from(version) },
        InvitationError::TooLong => Refusal::NotAnInvitation { begins: text.trim().chars().take(12).collect() },
    })
}

/// Cancels an unused invitation. Returns whether it was open.
pub(super) fn cancel(tx: &mut Tx<'_>, id: InvitationId) -> Result<bool, StoreFault> {
    let key = Key::invitation(id);
    let Some(mut row) = tx.get::<InvitationRow>(&key)?.filter(|row| row.state == InvitationState::Open) else {
        return Ok(false);
    };
    row.state = InvitationState::Cancelled;
    row.secrets.clear();
    tx.put(&key, &row);
    Ok(true)
}
