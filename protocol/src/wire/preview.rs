//! What a company's code or invitation asks for, and the entry by which a person acts on that
//! (`docs/protocol/counter-codes.md` §6.4 and §6.7).
//!
//! The card key signs the name of what was scanned. So a false code can't pass on the preview of a
//! real one, and any of the company's shards can tell that it wrote a preview.

use allod_crypto::sha256;
use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::{AskId, InvitationId},
        limits::{CARD_MAX_BYTES, PETNAME_MAX_BYTES},
        time::Timestamp,
    },
    wire::{
        body::Asked,
        extras::{AcceptedTerms, Account, AskTerms, CardProof, NamedRecipients, WithinLimits},
        header::Hash,
    },
};

/// What a company tells whoever scans one of its codes or invitations.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PreviewBody {
    /// The name of the code or invitation.
    pub scanned: [u8; 16],
    /// When its card was issued, by the company's clock.
    pub at: Timestamp,
    /// What the company calls itself, which proves nothing.
    pub name: String,
    /// The company's id of the invitation. `None` for a code.
    pub invitation: Option<InvitationId>,
    /// The account that the invitation was made for.
    pub account: Option<Account>,
    /// The standard sets of terms that the company accepts.
    pub accepted_terms: AcceptedTerms,
    /// What it asks for.
    pub ask: ShownAsk,
    /// Whether the code is a web shop's checkout code, so that each check-in lends for one order.
    pub checkout: bool,
}

/// The ask of a preview.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ShownAsk {
    /// The company asks for nothing.
    Nothing,
    /// The ask is too long for a card, and comes as an entry after the check-in.
    Follows,
    /// The ask, with the extras that its entry would have.
    Here {
        /// Its body. Each check-in gives it an id of its own.
        asked: Box<Asked>,
        /// How long the grant is to last from the check-in, in milliseconds. The earlier of this
        /// end and the body's counts.
        lasts_ms: Option<u64>,
        /// The company's own terms.
        terms: Option<AskTerms>,
        /// Who else would get some of it.
        recipients: Option<NamedRecipients>,
    },
}

impl Coded for PreviewBody {}

impl PreviewBody {
    /// What the card key signs, in place of a pairing's tag.
    #[must_use]
    pub fn tag(&self) -> Hash {
        sha256(&[b"allod/preview/2", &self.encode()])
    }
}

impl WithinLimits for PreviewBody {
    fn is_within_limits(&self) -> bool {
        let is_ask_valid = match &self.ask {
            ShownAsk::Nothing | ShownAsk::Follows => true,
            ShownAsk::Here {
                asked,
                terms,
                recipients,
                ..
            } => {
                asked.is_within_limits()
                    && terms.as_ref().is_none_or(AskTerms::is_within_limits)
                    && recipients
                        .as_ref()
                        .is_none_or(NamedRecipients::is_within_limits)
            }
        };

        is_ask_valid
            && self.name.len() <= PETNAME_MAX_BYTES
            && self.account.as_ref().is_none_or(Account::is_within_limits)
            && self.accepted_terms.is_within_limits()
            && self.encoded_len() <= CARD_MAX_BYTES
    }
}

/// The body of the entry by which a person tells a company that she has acted on its preview.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckedIn {
    /// The preview that she saw.
    pub preview: PreviewBody,
    /// Its proof by the company's card key.
    pub proof: CardProof,
    /// The id that she has drawn for its ask.
    pub ask: AskId,
    /// The indexes of those selectors of its ask that she is about to answer, required first and in
    /// ascending order. They make an open ask on both sides. None makes no ask.
    pub open: Vec<u16>,
    /// With the preview of an invitation: the nonce to which her opening committed. The six words
    /// of the relationship depend on it.
    pub nonce: Option<[u8; 32]>,
}

impl WithinLimits for CheckedIn {
    fn is_within_limits(&self) -> bool {
        let selector_count = match &self.preview.ask {
            ShownAsk::Here { asked, .. } => asked.required.len() + asked.optional.len(),
            ShownAsk::Nothing | ShownAsk::Follows => 0,
        };

        self.preview.is_within_limits()
            && self.proof.is_within_limits()
            && self.open.is_sorted_by(|previous, next| previous < next)
            && self
                .open
                .iter()
                .all(|index| usize::from(*index) < selector_count)
    }
}
