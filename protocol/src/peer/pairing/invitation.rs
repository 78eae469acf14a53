//! Storage and parsing of invitations (`docs/PROTOCOL.md` §5).

use allod_crypto::pairing::{Invitation, InvitationError};
use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, id::RelationshipId, refusal::Refusal, time::Timestamp},
    peer::arrival::PlannedAsk,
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
    pub(super) customer: Option<String>,
    /// Gone once the invitation is used or cancelled.
    pub(super) ask: Option<Box<PlannedAsk>>,
    /// The relationship that it led to.
    pub(super) relationship: Option<RelationshipId>,
}

impl Coded for InvitationRow {}

/// What an invitation says about whoever uses it.
#[derive(Debug, Default)]
pub struct Invitee {
    pub account: Option<String>,
    pub customer: Option<String>,
    pub ask: Option<Box<PlannedAsk>>,
}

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
