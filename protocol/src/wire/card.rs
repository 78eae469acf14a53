//! A company's card, which tells the scanner of a code all that she needs in order to lend
//! (`docs/protocol/counter-codes.md` §6.4).
//!
//! A [`Card`] is sealed under what was scanned, and travels as a [`FiledCard`]. A relay checks only
//! the signature of that, and learns neither the company's name nor what it asks for.

use allod_crypto::{
    Aad, CryptoRng, Domain, Invitation, Padding, Role, SecretKey, SigningIdentity, VerifyKey, open,
    seal, sha256,
};
use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec,
        codec::Coded,
        limits::{
            ADDRESS_MAX_BYTES, ADDRESSES_MAX, CARD_MAX_BYTES, CARD_TERMS_MAX, COMPANY_KEYS_MAX,
            FILED_CARD_MAX_BYTES, RELAYS_MAX,
        },
        relay::MailboxAddress,
        time::Timestamp,
    },
    wire::{
        extras::{CardProof, CompanyProof, DomainProof, Speaks, WithinLimits, is_valid_signature},
        header::Hash,
        preview::PreviewBody,
    },
};

/// Where a card is filed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct CardAddress {
    /// The key that signs what is filed there: the card key for a code, and [`filing_key`] for an
    /// invitation.
    pub key: [u8; 32],
    /// The name of the code or invitation.
    pub name: [u8; 16],
}

/// What one shard of a company publishes for one code or invitation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Filing {
    /// Where it is filed.
    pub address: CardAddress,
    /// The shard that has issued it. A company without shards is shard 0.
    pub shard: u8,
    /// When it was issued. It replaces what the same shard has issued earlier.
    pub issued: Timestamp,
    /// When a relay drops it.
    pub until: Timestamp,
    /// The card, or why there is none.
    pub content: CardContent,
}

/// The card of a filing, or why there is none.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum CardContent {
    /// The result of [`Card::seal`].
    Sealed(#[serde(with = "serde_bytes")] Vec<u8>),
    /// This shard takes no new customers now.
    Full,
    /// The code is withdrawn, or the invitation is used or cancelled.
    Withdrawn,
}

/// A signed filing, as a relay stores it and as a company answers with it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FiledCard {
    /// What is signed.
    pub filing: Filing,
    /// The signature by the key of its address.
    #[serde(with = "serde_bytes")]
    pub signature: Vec<u8>,
}

impl Coded for FiledCard {
    const MAX_BYTES: usize = FILED_CARD_MAX_BYTES;
}

impl FiledCard {
    /// The domain-separation string of the signature.
    pub const SIGNATURE_DOMAIN: &'static str = "allod/card/filed/1";

    /// Signs a filing with the key of its address.
    #[must_use]
    pub fn sign(filing: Filing, key: &SigningIdentity) -> Self {
        let signature = key.sign(Self::SIGNATURE_DOMAIN, &filing.to_statement());
        Self {
            filing,
            signature: signature.to_vec(),
        }
    }

    /// Decodes a filed card. `None` unless the key of its own address has signed it.
    #[must_use]
    pub fn verify(bytes: &[u8]) -> Option<Self> {
        let filed = Self::decode(bytes).ok()?;
        let is_signed = is_valid_signature(
            &VerifyKey::from_bytes(filed.filing.address.key),
            Self::SIGNATURE_DOMAIN,
            &filed.filing.to_statement(),
            &filed.signature,
        );
        is_signed.then_some(filed)
    }
}

impl Filing {
    /// The bytes that are signed.
    fn to_statement(&self) -> Vec<u8> {
        let mut bytes = Vec::new();
        codec::encode_into(self, &mut bytes);
        bytes
    }
}

/// What a card says.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CardBody {
    /// What the company asks for.
    pub preview: PreviewBody,
    /// The card key's proof of the preview. A check-in returns it.
    pub proof: CardProof,
    /// How a new customer connects. An invitation has none, since its words must be compared.
    pub entrance: Option<Entrance>,
}

impl Coded for CardBody {}

impl CardBody {
    /// What the company's key and its domain's key sign, in place of a pairing's tag.
    #[must_use]
    pub fn tag(&self) -> Hash {
        sha256(&[b"allod/card/1", &self.encode()])
    }
}

/// All that a new customer needs in order to open a relationship with one shard.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entrance {
    /// The encoded [`allod_crypto::pairing::Prekey`].
    #[serde(with = "serde_bytes")]
    pub prekey: Vec<u8>,
    /// The multiaddrs at which the shard can be dialled.
    pub addresses: Vec<String>,
    /// The mailboxes that take openings. No backup holds their secrets.
    pub mailboxes: Vec<MailboxAddress>,
    /// The mailboxes of the shard's counter, which take recalls also after a restore.
    pub counter: Vec<MailboxAddress>,
    /// The kinds of entry that the company reads.
    pub speaks: Speaks,
}

impl WithinLimits for Entrance {
    fn is_within_limits(&self) -> bool {
        let is_short = |address: &String| address.len() <= ADDRESS_MAX_BYTES;
        let is_list = |list: &[MailboxAddress]| {
            list.len() <= RELAYS_MAX
                && list.is_sorted_by(|previous, next| previous.relay < next.relay)
        };

        self.addresses.len() <= ADDRESSES_MAX
            && self.addresses.iter().all(is_short)
            && is_list(&self.mailboxes)
            && is_list(&self.counter)
            && self.speaks.is_within_limits()
    }
}

/// A company's acceptance of one text of terms, for whoever proposes it while the card is valid
/// (`docs/protocol/terms.md` §32).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CardTerms {
    /// The hash of the text's clauses.
    pub clauses: Hash,
    /// The signature by the company's present key.
    #[serde(with = "serde_bytes")]
    pub signature: Vec<u8>,
    /// The signature by its domain's key. It is empty if the company has no domain.
    #[serde(with = "serde_bytes")]
    pub domain_signature: Vec<u8>,
}

/// A card, with the proofs of who made it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Card {
    /// What the proofs sign.
    pub body: CardBody,
    /// A proof by the company's present key, and then one by each former key, newest first.
    pub keys: Vec<CompanyProof>,
    /// A proof by the key of its domain, if it has one.
    pub domain: Option<DomainProof>,
    /// The terms that it accepts. Each has signatures of its own, which go into receipts.
    pub terms: Vec<CardTerms>,
}

impl Coded for Card {
    const MAX_BYTES: usize = CARD_MAX_BYTES;
}

impl Card {
    /// Seals the card for those who have seen its code or invitation.
    pub fn seal(&self, secret: &CardSecret, rng: &mut dyn CryptoRng) -> Vec<u8> {
        seal(
            &secret.0,
            Domain::PairingMessage,
            &Aad::new(b"card").finish(),
            &self.encode(),
            Padding::Padme,
            rng,
        )
    }

    /// Opens a sealed card. `None` unless it is within its limits, and its proofs verify. The caller
    /// checks that they are by the keys that it expects.
    #[must_use]
    pub fn open(sealed: &[u8], secret: &CardSecret) -> Option<Self> {
        let plain = open(
            &secret.0,
            Domain::PairingMessage,
            &Aad::new(b"card").finish(),
            sealed,
            Padding::Padme,
        )
        .ok()?;
        Self::decode(&plain).ok().filter(Self::is_valid)
    }

    /// The card key, which has signed its preview.
    #[must_use]
    pub fn card_key(&self) -> [u8; 32] {
        self.body.proof.key
    }

    fn is_valid(&self) -> bool {
        let CardBody {
            preview,
            proof,
            entrance,
        } = &self.body;
        let is_within_limits = preview.is_within_limits()
            && entrance.as_ref().is_none_or(Entrance::is_within_limits)
            && (1..=COMPANY_KEYS_MAX).contains(&self.keys.len())
            && self
                .domain
                .as_ref()
                .is_none_or(DomainProof::is_within_limits)
            && self.terms.len() <= CARD_TERMS_MAX;
        if !is_within_limits {
            return false;
        }

        let tag = self.body.tag();
        let is_signed = |proof: &CompanyProof| proof.is_signed_for(&tag, Role::Inviter);
        let is_domain_signed = |proof: &DomainProof| proof.is_signed_for(&tag, Role::Inviter);
        proof.is_signed_for(&preview.tag(), Role::Inviter)
            && self.keys.iter().all(is_signed)
            && self.domain.as_ref().is_none_or(is_domain_signed)
    }
}

/// The key that seals the card of one code or invitation. Whoever has scanned that can derive it.
#[derive(Debug)]
pub struct CardSecret(SecretKey);

impl CardSecret {
    /// That of the counter code with this id.
    #[must_use]
    pub fn of_code(id: &[u8; 16]) -> Self {
        Self(SecretKey::from_bytes(sha256(&[b"allod/card/code/1", id])))
    }

    /// That of an invitation.
    #[must_use]
    pub fn of_invitation(invitation: &Invitation) -> Self {
        Self(invitation.derive(b"allod/card/invitation/1"))
    }
}

/// The key that files an invitation's card. An invitation names no card key, so its secret gives
/// one. Whoever has seen it can replace the card, just as he can use the invitation up.
#[must_use]
pub fn filing_key(invitation: &Invitation) -> SigningIdentity {
    SigningIdentity::from_bytes(invitation.derive(b"allod/card/filing/1").expose())
}
