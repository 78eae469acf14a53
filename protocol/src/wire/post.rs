//! The messages that are posted to a relay's mailboxes and boards (`docs/protocol/offers.md` §24).
//!
//! ```text
//! post = version:u16 = 1 ‖ head ‖ tail
//! ```
//!
//! The head is a [`PostHead`] in the codec. The tail is the sealed bytes of a frame or of a relayed
//! message. For a quote request, a quote and a choice it is zeros up to a fixed size, so that the
//! length shows nothing. [`Post::decode`] checks all that needs no clock and no network: sizes,
//! limits and signatures.

use allod_crypto::{
    Aad, CryptoRng, Domain, Padding, VerifyKey, XWingSecret, Zeroizing, open, seal, sha256, xwing,
};
use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec,
        codec::DecodeError,
        limits::{
            CHOICE_BYTES, NAME_MAX_BYTES, OFFER_ITEMS_MAX, OFFER_LIFETIME_MAX, OFFER_MAX_BYTES,
            OPENING_MAX_BYTES, POST_MAX_BYTES, QUOTE_BYTES, QUOTE_REQUEST_ANSWERS_MAX,
            QUOTE_REQUEST_BYTES, QUOTE_REQUEST_SENTENCE_MAX_BYTES, RELAYS_MAX,
        },
        relay::{
            Area, Category, ComputedAnswer, MailboxAddress, OfferId, QuoteRequestId, truncate_hash,
        },
        time::Timestamp,
        value::Scalar,
    },
    wire::{extras::WithinLimits, header::Hash, offer::Offer},
};

const VERSION: u16 = 1;
/// The longest text among the answers of a quote request, such as `10000 EUR`.
const ANSWER_TEXT_MAX_BYTES: usize = 12;
/// The plaintext of a quote is padded to this, which leaves room for the longest domain around it.
const QUOTE_PLAIN_BYTES: usize = OFFER_MAX_BYTES + 256;
const CHOICE_PLAIN_BYTES: usize = 2_048;

/// One message at a relay.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Post {
    /// A person's quote request, on a board.
    QuoteRequest(QuoteRequest),
    /// A standing offer, on a board.
    Offer(Box<SignedOffer>),
    /// Takes standing offers off their boards.
    Withdrawal(Withdrawal),
    /// An offer for one quote request, in that request's mailbox.
    Quote(Quote),
    /// A sealed [`Choice`], in its seller's mailbox.
    Choice(Envelope),
    /// A part of a live connection between two nodes. A relay does not look inside.
    Frame(Vec<u8>),
    /// What a node leaves for a peer that is away. It replaces the earlier one with the same slot.
    Relayed {
        /// Names what the message replaces.
        slot: [u8; 16],
        /// The sealed message.
        sealed: Vec<u8>,
    },
    /// A new customer's first post to a company. It replaces the earlier one with the same slot.
    Opening {
        /// Names what it replaces.
        slot: [u8; 16],
        /// The encoded [`crate::wire::opening::Opening`]. A relay does not look inside.
        body: Vec<u8>,
    },
}

/// The part of a [`Post`] that is written in the codec.
#[derive(Serialize, Deserialize)]
enum PostHead {
    QuoteRequest(QuoteRequest),
    Offer(Box<SignedOffer>),
    Withdrawal(Withdrawal),
    Quote(Quote),
    Choice(Envelope),
    Frame,
    Relayed { slot: [u8; 16] },
    Opening { slot: [u8; 16] },
}

/// The slot of a post that answers a warning of a rival begins with these bytes. A pass holds one
/// such post beside its recall.
const ANSWER_SLOT_PREFIX: [u8; 4] = [0; 4];

/// The slot in which the writer of `slot` answers a warning of a rival.
#[must_use]
pub fn to_answer_slot(mut slot: [u8; 16]) -> [u8; 16] {
    slot[..ANSWER_SLOT_PREFIX.len()].copy_from_slice(&ANSWER_SLOT_PREFIX);
    slot
}

impl Post {
    /// Whether it is a relayed message in a slot of [`to_answer_slot`].
    #[must_use]
    pub fn answers_warning(&self) -> bool {
        matches!(self, Self::Relayed { slot, .. } if slot.starts_with(&ANSWER_SLOT_PREFIX))
    }

    /// Encodes the post, and pads a quote request, a quote or a choice to its fixed size. It checks
    /// no limits, so [`Self::decode`] may refuse the result.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        let (head, tail): (PostHead, &[u8]) = match self {
            Self::QuoteRequest(quote_request) => {
                (PostHead::QuoteRequest(quote_request.clone()), &[])
            }
            Self::Offer(offer) => (PostHead::Offer(offer.clone()), &[]),
            Self::Withdrawal(withdrawal) => (PostHead::Withdrawal(withdrawal.clone()), &[]),
            Self::Quote(quote) => (PostHead::Quote(quote.clone()), &[]),
            Self::Choice(envelope) => (PostHead::Choice(envelope.clone()), &[]),
            Self::Frame(bytes) => (PostHead::Frame, bytes),
            Self::Relayed { slot, sealed } => (PostHead::Relayed { slot: *slot }, sealed),
            Self::Opening { slot, body } => (PostHead::Opening { slot: *slot }, body),
        };

        let mut bytes = VERSION.to_le_bytes().to_vec();
        codec::encode_into(&head, &mut bytes);
        bytes.extend_from_slice(tail);
        if let Some(size) = self.padded_size()
            && bytes.len() < size
        {
            bytes.resize(size, 0);
        }
        bytes
    }

    /// Reads canonical bytes.
    ///
    /// # Errors
    /// [`DecodeError::Malformed`] also for a broken limit and a signature that does not verify.
    pub fn decode(bytes: &[u8]) -> Result<Self, DecodeError> {
        if bytes.len() > POST_MAX_BYTES {
            return Err(DecodeError::TooLarge);
        }

        let (version, mut tail) = bytes.split_first_chunk().ok_or(DecodeError::Malformed)?;
        match u16::from_le_bytes(*version) {
            VERSION => {}
            0 => return Err(DecodeError::Malformed),
            newer => return Err(DecodeError::Newer(newer)),
        }

        let post = match codec::decode_prefix(&mut tail)? {
            PostHead::Frame => return Ok(Self::Frame(tail.to_vec())),
            PostHead::Relayed { slot } => {
                return Ok(Self::Relayed {
                    slot,
                    sealed: tail.to_vec(),
                });
            }
            PostHead::Opening { slot } if bytes.len() <= OPENING_MAX_BYTES => {
                return Ok(Self::Opening {
                    slot,
                    body: tail.to_vec(),
                });
            }
            PostHead::QuoteRequest(quote_request) if quote_request.is_within_limits() => {
                Self::QuoteRequest(quote_request)
            }
            // An offer on a board has to name an area. One that answers a quote request is sent
            // only inside a quote.
            PostHead::Offer(offer)
                if offer.is_valid()
                    && offer.quote_request.is_none()
                    && !offer.offer.areas.is_empty() =>
            {
                Self::Offer(offer)
            }
            PostHead::Withdrawal(withdrawal) if withdrawal.is_valid() => {
                Self::Withdrawal(withdrawal)
            }
            PostHead::Quote(quote) if quote.is_valid() => Self::Quote(quote),
            PostHead::Choice(envelope) => Self::Choice(envelope),
            _ => return Err(DecodeError::Malformed),
        };

        let has_right_size = match post.padded_size() {
            Some(size) => bytes.len() == size && tail.iter().all(|byte| *byte == 0),
            None => tail.is_empty() && bytes.len() <= OFFER_MAX_BYTES,
        };
        if has_right_size {
            Ok(post)
        } else {
            Err(DecodeError::Malformed)
        }
    }

    /// The hash of a post's bytes. Its first half is the id of the post, and of the quote request
    /// or offer in it.
    #[must_use]
    pub fn hash(bytes: &[u8]) -> Hash {
        sha256(&[b"allod/post/1", bytes])
    }

    /// The id under which every relay lists these bytes.
    #[must_use]
    pub fn id(bytes: &[u8]) -> [u8; 16] {
        truncate_hash(Self::hash(bytes))
    }

    /// The size to which this kind of post is padded, if any.
    fn padded_size(&self) -> Option<usize> {
        match self {
            Self::QuoteRequest(_) => Some(QUOTE_REQUEST_BYTES),
            Self::Quote(_) => Some(QUOTE_BYTES),
            Self::Choice(_) => Some(CHOICE_BYTES),
            Self::Offer(_)
            | Self::Withdrawal(_)
            | Self::Frame(_)
            | Self::Relayed { .. }
            | Self::Opening { .. } => None,
        }
    }
}

/// What a person wants to buy. It is all that a company learns before it is chosen.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Need {
    /// What it is about.
    pub category: Category,
    /// Where the person is.
    pub area: Area,
    /// The last UTC day on which it is open, in days since 1970. A finer time would tell when it
    /// was written.
    pub last_day: u16,
    /// The computed answers that it reveals, in strictly ascending order. Income is never among
    /// them.
    pub tells: Vec<(ComputedAnswer, Scalar)>,
    /// A sentence in the person's own words. It may be empty.
    pub says: String,
}

impl Need {
    /// When the quote request expires, which is at the end of its last day in UTC.
    #[must_use]
    pub fn until(&self) -> Timestamp {
        Timestamp::from_millis((u64::from(self.last_day) + 1) * 86_400_000)
    }
}

impl WithinLimits for Need {
    fn is_within_limits(&self) -> bool {
        self.tells.len() <= QUOTE_REQUEST_ANSWERS_MAX
            && self
                .tells
                .is_sorted_by(|(answer, _), (next, _)| answer < next)
            && self
                .tells
                .iter()
                .all(|(answer, value)| is_allowed_in_quote_request(*answer, value))
            && self.says.len() <= QUOTE_REQUEST_SENTENCE_MAX_BYTES
            && !self.says.contains(char::is_control)
    }
}

/// Whether a public quote request may reveal this computed answer. The income is never allowed, and
/// the value has to be a boolean, a small integer or a short text.
fn is_allowed_in_quote_request(answer: ComputedAnswer, value: &Scalar) -> bool {
    let is_short = match value {
        Scalar::Boolean(_) => true,
        Scalar::Integer(number) => u16::try_from(*number).is_ok(),
        Scalar::Text(text) => {
            text.len() <= ANSWER_TEXT_MAX_BYTES && !text.contains(char::is_control)
        }
        _ => false,
    };
    answer != ComputedAnswer::IncomeMonthly && is_short
}

/// Where sealed messages for somebody go.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Inbox {
    /// The X-Wing public key that they are sealed to.
    #[serde(with = "serde_bytes")]
    pub receiver: Vec<u8>,
    /// One to three, in strictly ascending order of relay.
    pub mailboxes: Vec<MailboxAddress>,
}

impl WithinLimits for Inbox {
    fn is_within_limits(&self) -> bool {
        self.receiver.len() == xwing::PUBLIC_BYTES
            && (1..=RELAYS_MAX).contains(&self.mailboxes.len())
            && self
                .mailboxes
                .is_sorted_by(|previous, next| previous.relay < next.relay)
    }
}

/// A quote request on a board. Its key and its mailboxes serve it alone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct QuoteRequest {
    /// What the person wants.
    pub need: Need,
    /// Where quotes go.
    pub inbox: Inbox,
}

impl QuoteRequest {
    /// The hash of its post, which a quote signs.
    #[must_use]
    pub fn hash(&self) -> Hash {
        Post::hash(&Post::QuoteRequest(self.clone()).encode())
    }

    /// The id under which relays and sellers know it.
    #[must_use]
    pub fn id(&self) -> QuoteRequestId {
        truncate_hash(self.hash()).into()
    }
}

impl WithinLimits for QuoteRequest {
    fn is_within_limits(&self) -> bool {
        self.need.is_within_limits() && self.inbox.is_within_limits()
    }
}

/// A signature by a domain's key. It proves the domain only once the domain's own file names that
/// key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SellerSignature {
    /// The seller's domain.
    pub domain: String,
    /// The domain's Ed25519 public key.
    pub key: [u8; 32],
    /// The key's signature of [`Self::statement`].
    #[serde(with = "serde_bytes")]
    pub signature: Vec<u8>,
}

impl SellerSignature {
    /// The bytes that a seller signs for these parts of a message. `domain` is the seller's DNS
    /// name.
    #[must_use]
    pub fn statement(domain: &str, parts: &impl Serialize) -> Vec<u8> {
        let mut bytes = Vec::new();
        codec::encode_into(&(domain, parts), &mut bytes);
        bytes
    }

    /// Whether the seller's DNS name is well formed, and its key signed that name and `parts`.
    /// `signature_domain` is the domain separator for the kind of message. This does not show that
    /// the key belongs to the name.
    fn has_signed(&self, signature_domain: &'static str, parts: &impl Serialize) -> bool {
        if !crate::model::address::is_domain(&self.domain) {
            return false;
        }
        let Ok(signature) = self.signature.as_slice().try_into() else {
            return false;
        };

        let statement = Self::statement(&self.domain, parts);
        let key = VerifyKey::from_bytes(self.key);
        key.verify(signature_domain, &statement, signature).is_ok()
    }
}

/// An offer of a company that the reader is not connected with.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SignedOffer {
    /// What is offered.
    pub offer: Offer,
    /// Where a choice goes.
    pub inbox: Inbox,
    /// The hash of the quote request that it answers, if it is a quote.
    pub quote_request: Option<Hash>,
    /// Signs `(offer, inbox, quote request)`.
    pub seller: SellerSignature,
}

impl SignedOffer {
    /// The domain-separation string of the signature.
    pub const SIGNATURE_DOMAIN: &'static str = "allod/offer/1";

    /// The hash of the offer's post, by which a person's choice refers to the offer.
    #[must_use]
    pub fn hash(&self) -> Hash {
        Post::hash(&Post::Offer(Box::new(self.clone())).encode())
    }

    /// The id under which relays and people know it.
    #[must_use]
    pub fn id(&self) -> OfferId {
        truncate_hash(self.hash()).into()
    }

    fn is_valid(&self) -> bool {
        self.offer.is_within_limits()
            && self.inbox.is_within_limits()
            && self.seller.has_signed(
                Self::SIGNATURE_DOMAIN,
                &(&self.offer, &self.inbox, &self.quote_request),
            )
    }
}

/// Takes a seller's standing offers of this name off a board, if they were issued at or before
/// `at`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Withdrawal {
    /// The name of the offers.
    pub name: String,
    /// Their category.
    pub category: Category,
    /// The boards that it is for.
    pub countries: Vec<Area>,
    /// When they were withdrawn.
    pub at: Timestamp,
    /// When the last of those offers would have ended. A relay keeps it until then.
    pub until: Timestamp,
    /// Signs `(name, category, countries, at, until)`.
    pub seller: SellerSignature,
}

impl Withdrawal {
    /// The domain-separation string of the signature.
    pub const SIGNATURE_DOMAIN: &'static str = "allod/withdrawal/1";

    fn is_valid(&self) -> bool {
        let parts = (
            &self.name,
            self.category,
            &self.countries,
            self.at,
            self.until,
        );
        self.name.len() <= NAME_MAX_BYTES
            && (1..=OFFER_ITEMS_MAX).contains(&self.countries.len())
            && self.until.since(self.at) <= OFFER_LIFETIME_MAX
            && self.seller.has_signed(Self::SIGNATURE_DOMAIN, &parts)
    }
}

/// A [`SignedOffer`] for one quote request, which only that request's owner can read. A relay sees
/// who quoted, and no price.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quote {
    /// The hash of the quote request that it answers.
    pub quote_request: Hash,
    /// The offer, sealed to the quote request's key.
    pub envelope: Envelope,
    /// Signs `(quote_request, envelope)`.
    pub seller: SellerSignature,
}

impl Quote {
    /// The domain-separation string of the signature.
    pub const SIGNATURE_DOMAIN: &'static str = "allod/quote/1";

    /// Seals an offer so that only the owner of `quote_request` can read it. `None` if the quote
    /// request's key is unusable, or the offer is too long.
    pub fn seal(
        offer: &SignedOffer,
        quote_request: &QuoteRequest,
        rng: &mut dyn CryptoRng,
    ) -> Option<Envelope> {
        Envelope::seal(
            b"quote",
            &quote_request.inbox.receiver,
            offer,
            QUOTE_PLAIN_BYTES,
            rng,
        )
    }

    /// Decrypts the offer with the quote request's `secret` key. `None` unless the offer is valid,
    /// answers the same quote request as this quote, and has the seller who signed the quote, whom
    /// the relay checked.
    #[must_use]
    pub fn open(&self, secret: XWingSecret) -> Option<SignedOffer> {
        let offer: SignedOffer = self.envelope.open(b"quote", secret, QUOTE_PLAIN_BYTES)?;
        let is_same_seller =
            offer.seller.domain == self.seller.domain && offer.seller.key == self.seller.key;
        (offer.is_valid() && offer.quote_request == Some(self.quote_request) && is_same_seller)
            .then_some(offer)
    }

    fn is_valid(&self) -> bool {
        self.seller.has_signed(
            Self::SIGNATURE_DOMAIN,
            &(&self.quote_request, &self.envelope),
        )
    }
}

/// A person's choice of an offer, with the invitation by which its seller connects with them.
#[derive(Serialize, Deserialize)]
pub struct Choice {
    /// The hash of the chosen offer.
    pub offer: Hash,
    /// The raw bytes of an invitation, which hold its secret.
    #[serde(with = "serde_bytes")]
    pub invitation: Vec<u8>,
}

impl Choice {
    /// Seals it to a seller. `None` if the seller's key is unusable.
    pub fn seal(&self, seller: &Inbox, rng: &mut dyn CryptoRng) -> Option<Envelope> {
        Envelope::seal(b"choice", &seller.receiver, self, CHOICE_PLAIN_BYTES, rng)
    }

    /// Opens a choice with the secret of the seller's inbox. `None` if it is not one.
    #[must_use]
    pub fn open(envelope: &Envelope, secret: XWingSecret) -> Option<Self> {
        envelope.open(b"choice", secret, CHOICE_PLAIN_BYTES)
    }
}

impl Drop for Choice {
    fn drop(&mut self) {
        zeroize::Zeroize::zeroize(&mut self.invitation);
    }
}

/// A value that is padded with zeros to a fixed size, and sealed to an X-Wing key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Envelope {
    /// The X-Wing ciphertext for the receiver.
    #[serde(with = "serde_bytes")]
    pub ciphertext: Vec<u8>,
    /// The padded value, sealed under the encapsulated secret.
    #[serde(with = "serde_bytes")]
    pub sealed: Vec<u8>,
}

impl Envelope {
    /// Pads a value to `size` bytes, and seals it to the X-Wing public key `receiver`. `kind` goes
    /// into the AAD, so that a quote can't pass for a choice. `None` if the key is unusable or the
    /// value is too long.
    fn seal(
        kind: &[u8],
        receiver: &[u8],
        value: &impl Serialize,
        size: usize,
        rng: &mut dyn CryptoRng,
    ) -> Option<Self> {
        let (ciphertext, shared) = xwing::encapsulate(receiver.try_into().ok()?, rng).ok()?;
        let mut plain = Zeroizing::new(Vec::with_capacity(size));
        codec::encode_into(value, &mut plain);
        if plain.len() > size {
            return None;
        }

        plain.resize(size, 0);
        let sealed = seal(
            &shared,
            Domain::RelayMessage,
            &Aad::new(kind).finish(),
            &plain,
            Padding::None,
            rng,
        );

        Some(Self {
            ciphertext: ciphertext.to_vec(),
            sealed,
        })
    }

    /// Decrypts and decodes the value. `None` unless it was sealed to the public key of `secret`
    /// with this `kind`, and padded with zeros to exactly `size` bytes.
    fn open<T: Serialize + for<'a> Deserialize<'a>>(
        &self,
        kind: &[u8],
        secret: XWingSecret,
        size: usize,
    ) -> Option<T> {
        let shared = secret
            .decapsulate(self.ciphertext.as_slice().try_into().ok()?)
            .ok()?;
        let plain = open(
            &shared,
            Domain::RelayMessage,
            &Aad::new(kind).finish(),
            &self.sealed,
            Padding::None,
        )
        .ok()?;

        let mut rest = plain.as_slice();
        let value = codec::decode_prefix(&mut rest).ok()?;
        (plain.len() == size && rest.iter().all(|byte| *byte == 0)).then_some(value)
    }
}
