//! What a company's code or invitation shows before anybody connects
//! (`docs/protocol/counter-codes.md` §6.5).
//!
//! The company's key signs the name of what was scanned and the scanner's fresh key. So a false
//! code can't pass on the preview of a real one, and nobody can replay one to a scanner.

use allod_crypto::{
    Aad, CryptoRng, Domain, Padding, Role, SecretKey, SigningIdentity, VerifyKey, XWingSecret,
    Zeroizing, open, seal, sha256, xwing,
};
use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::InvitationId,
        limits::{COMPANY_KEYS_MAX, PETNAME_MAX_BYTES, PREVIEW_MAX_BYTES},
        refusal::Refusal,
        time::Timestamp,
    },
    wire::{
        body::Asked,
        counter::FetchRequest,
        extras::{
            AcceptedTerms, Account, AskTerms, CompanyProof, DomainProof, NamedRecipients,
            WithinLimits,
        },
        header::Hash,
        pair::PairAnswer,
    },
};

const SHOWN_DOMAIN: &str = "allod/code/shown/1";

/// What a company tells one scanner of one code or invitation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PreviewBody {
    /// The name of the code or invitation.
    pub scanned: [u8; 16],
    /// The SHA-256 of the scanner's fresh key.
    pub nonce: Hash,
    /// When it was made, by the company's clock.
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
}

/// The ask of a preview.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ShownAsk {
    /// The company asks for nothing.
    Nothing,
    /// The ask is too long for a preview, and comes as an entry after the check-in.
    Follows,
    /// The ask, with the extras that its entry would have.
    Here {
        /// Its body.
        asked: Box<Asked>,
        /// The company's own terms.
        terms: Option<AskTerms>,
        /// Who else would get some of it.
        recipients: Option<NamedRecipients>,
    },
}

impl Coded for PreviewBody {}

impl PreviewBody {
    /// What the proofs of a preview sign, in place of a pairing's tag.
    #[must_use]
    pub fn tag(&self) -> Hash {
        sha256(&[b"allod/preview/1", &self.encode()])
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
            && self.encoded_len() <= PREVIEW_MAX_BYTES
    }
}

/// A preview with the proofs of who made it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SignedPreview {
    /// What is signed.
    pub body: PreviewBody,
    /// A proof by the company's present key, and then one by each former key, newest first.
    pub keys: Vec<CompanyProof>,
    /// A proof by the key of its domain, if it has one.
    pub domain: Option<DomainProof>,
}

impl Coded for SignedPreview {}

impl SignedPreview {
    /// Whether it is within its limits, and each of its proofs verifies.
    #[must_use]
    pub fn is_valid(&self) -> bool {
        let tag = self.body.tag();
        let is_signed = |proof: &CompanyProof| proof.is_signed_for(&tag, Role::Inviter);
        let is_domain_signed = |proof: &DomainProof| {
            proof.is_within_limits() && proof.is_signed_for(&tag, Role::Inviter)
        };
        self.body.is_within_limits()
            && (1..=COMPANY_KEYS_MAX).contains(&self.keys.len())
            && self.keys.iter().all(is_signed)
            && self.domain.as_ref().is_none_or(is_domain_signed)
    }
}

/// One request for a preview, as both sides know it.
pub struct LookRequest<'a> {
    /// The name of the code or invitation.
    pub name: [u8; 16],
    /// The SHA-256 of its raw bytes, which only those know who have seen it.
    pub hash: Hash,
    /// The scanner's fresh X-Wing public key.
    pub receiver: &'a [u8],
}

impl LookRequest<'_> {
    /// The `nonce` that the preview must have.
    #[must_use]
    pub fn nonce(&self) -> Hash {
        sha256(&[self.receiver])
    }

    /// Answers with a preview that is sealed to the scanner's fresh key. A code's `key` signs the
    /// answer, and an invitation has none. `None` if the scanner's key is unusable.
    pub fn answer(
        &self,
        key: Option<&SigningIdentity>,
        preview: &SignedPreview,
        rng: &mut dyn CryptoRng,
    ) -> Option<PairAnswer> {
        let (ciphertext, shared) = xwing::encapsulate(self.receiver.try_into().ok()?, rng).ok()?;
        let (sealing_key, aad) = self.sealing_key_and_aad(&shared);
        let sealed = seal(
            &sealing_key,
            Domain::PairingMessage,
            &aad,
            &preview.encode(),
            Padding::Padme,
            rng,
        );

        let signed = self.as_fetch().bytes_to_sign(&ciphertext, &sealed);
        let signature = key.map(|key| key.sign(SHOWN_DOMAIN, &signed).to_vec());
        Some(PairAnswer::Shown {
            ciphertext: ciphertext.to_vec(),
            sealed,
            signature: signature.unwrap_or_default(),
        })
    }

    /// Verifies the answer to this request, and returns the preview in it. `key` is that of the
    /// code, or `None` for an invitation. `secret` belongs to [`Self::receiver`].
    ///
    /// # Errors
    /// The reason why there is no preview. An answer that proves nothing is
    /// [`Refusal::CodeNotProved`] for a code, and [`Refusal::PairingFailed`] for an invitation.
    pub fn open_answer(
        &self,
        key: Option<&VerifyKey>,
        secret: XWingSecret,
        answer: &PairAnswer,
    ) -> Result<SignedPreview, Refusal> {
        if let Some(preview) = self.open_preview(key, secret, answer) {
            return Ok(preview);
        }
        Err(match (key, answer) {
            (Some(key), _) => self.as_fetch().refusal_for(key, answer),
            (None, PairAnswer::NoPreview) => Refusal::NoPreview {},
            (None, PairAnswer::Used) => Refusal::InvitationUsed {},
            (None, PairAnswer::Expired) => Refusal::InvitationExpired { seconds: 0 },
            (None, PairAnswer::Busy) => Refusal::CounterBusy {},
            (None, PairAnswer::NoSuchCode) => Refusal::InviterSilent {},
            (None, _) => Refusal::PairingFailed {},
        })
    }

    /// The preview in an answer, if it is genuine and was made for this very request.
    fn open_preview(
        &self,
        key: Option<&VerifyKey>,
        secret: XWingSecret,
        answer: &PairAnswer,
    ) -> Option<SignedPreview> {
        let PairAnswer::Shown {
            ciphertext,
            sealed,
            signature,
        } = answer
        else {
            return None;
        };
        if let Some(key) = key {
            let signed = self.as_fetch().bytes_to_sign(ciphertext, sealed);
            let signature = signature.as_slice().try_into().ok()?;
            key.verify(SHOWN_DOMAIN, &signed, signature).ok()?;
        }

        let ciphertext = ciphertext.as_slice().try_into().ok()?;
        let shared = secret.decapsulate(ciphertext).ok()?;
        let (sealing_key, aad) = self.sealing_key_and_aad(&shared);
        let plain: Zeroizing<Vec<u8>> = open(
            &sealing_key,
            Domain::PairingMessage,
            &aad,
            sealed,
            Padding::Padme,
        )
        .ok()?;

        let preview = SignedPreview::decode(&plain).ok()?;
        let is_for_request = preview.body.scanned == self.name
            && preview.body.nonce == self.nonce()
            && preview.body.invitation.is_some() == key.is_none();
        (is_for_request && preview.is_valid()).then_some(preview)
    }

    /// A code's key signs the same parts of a request as when an invitation is fetched.
    pub(crate) fn as_fetch(&self) -> FetchRequest<'_> {
        FetchRequest {
            code: self.name,
            receiver: self.receiver,
        }
    }

    /// The key and the AAD that seal the preview. The key also depends on what was scanned, since
    /// whoever carries the request sees its name and could repeat it.
    fn sealing_key_and_aad(&self, shared: &SecretKey) -> (SecretKey, Vec<u8>) {
        (
            shared.derive_parts(&[b"allod/preview/seal/1", &self.hash]),
            Aad::new(b"preview").id(&self.name).finish(),
        )
    }
}

/// The body of the entry by which a person tells a company that she has acted on its preview.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckedIn {
    /// The preview that she saw.
    pub preview: PreviewBody,
    /// Its proof by the company's present key.
    pub proof: CompanyProof,
    /// The indexes of those selectors of its ask that she is about to answer, required first and in
    /// ascending order. They make an open ask on both sides. None makes no ask.
    pub open: Vec<u16>,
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
