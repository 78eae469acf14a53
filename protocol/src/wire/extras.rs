//! Extras, the numbered parts that extend a body without a new version (`docs/protocol/core.md`
//! §9.6).
//!
//! A reader skips an unknown odd number. An unknown even number makes the body unreadable, so a
//! part that must not be ignored takes an even one. The list runs to the end of the body, and an
//! empty list takes no bytes.

use std::{collections::BTreeMap, time::Duration};

use allod_crypto::{Role, SigningIdentity, VerifyKey, sha256, xwing};
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use serde_bytes::ByteBuf;

use crate::{
    model::{
        codec,
        codec::DecodeError,
        id::{GrantId, LogId},
        limits::{
            CAPABILITY_KINDS_MAX, CLAUSES_MAX, DEVICE_GRANTS_MAX_BYTES, DOMAIN_MAX_BYTES,
            EXTRAS_MAX, FIELDS_PER_RECORD_MAX, LANGUAGES_MAX, LEASE_MAX, NAME_MAX_BYTES,
            ORDER_NUMBER_MAX_BYTES, PART_GROUND_MAX_BYTES, PART_KINDS_MAX, PARTS_MAX,
            PEER_MAILBOXES_MAX, RECIPIENT_SELECTORS_MAX, RECIPIENTS_MAX, RELAYS_MAX, SELECTORS_MAX,
            SHORT_NUMBERS, SHORT_TEXT_MAX_BYTES, SWEEPS_NAMED_MAX, SYSTEMS_MAX, TEXT_MAX_BYTES,
        },
        path::{FieldName, Kind},
        refusal::Refusal,
        relay::MailboxAddress,
        time::Timestamp,
    },
    wire::{header::Hash, session::LogOffer, sweep::Sweep},
};

/// A body or an extra, with the limits and version that its reader checks.
pub trait WithinLimits: Serialize + DeserializeOwned {
    /// Whether a reader accepts it.
    fn is_within_limits(&self) -> bool;

    /// The lowest version of its kind that can express this body. A new case of an enum belongs to
    /// a new version.
    fn version(&self) -> u16 {
        1
    }

    /// The newest version of the kind that this program reads.
    fn newest_version() -> u16 {
        1
    }
}

/// One kind of extra.
pub trait Extra: WithinLimits {
    /// Its number, which means the same on every kind of entry.
    const NUMBER: u16;
}

/// Gives each extra its number, and lists the kinds of entry that may carry it.
macro_rules! extras {
    ($( $(#[$only:meta])* $number:literal => $extra:ty, on $kinds:expr; )*) => {
        $( $(#[$only])* impl Extra for $extra { const NUMBER: u16 = $number; } )*

        /// Whether the bytes are a valid extra of this number. `None` if this program knows no such
        /// extra on this kind.
        fn is_valid(kind: u16, number: u16, bytes: &[u8]) -> Option<bool> {
            match number {
                $(
                    $(#[$only])*
                    $number if $kinds.contains(&kind) => Some(parse::<$extra>(bytes).is_some()),
                )*
                _ => None,
            }
        }

        /// The even extras that this program reads on a kind.
        pub(crate) fn known_even_extras(kind: u16) -> Vec<u16> {
            let is_known = |number: u16| is_valid(kind, number, &[]).is_some();
            let all = [$( $(#[$only])* $number, )*].into_iter();
            all.filter(|number| is_even(*number) && is_known(*number)).collect()
        }
    };
}

extras! {
    1 => Speaks, on [1, 21];
    3 => DomainProof, on [1, 2];
    5 => AcceptedTerms, on [1, 2];
    7 => Account, on [2];
    9 => AskTerms, on [5];
    11 => ReadReason, on [12];
    13 => UseNotes, on [14];
    15 => AnswerKey, on [15];
    17 => Outcome, on [16];
    19 => Covered, on [16];
    21 => DownloadedLines, on [14];
    23 => MailboxList, on [1, 2, 21];
    25 => NamedRecipients, on [5, 7];
    27 => PassedTo, on [14];
    29 => RestoreProof, on [21];
    31 => LiveKey, on [1, 2, 21];
    33 => CounterList, on [1, 2, 21];
    35 => LiveProof, on [21];
    37 => SpentSweeps, on [7, 21];
    39 => UndeliveredGrants, on [34];
    41 => CompanyProof, on [1, 2];
    43 => AddressNumber, on [7];
    45 => CardProof, on [1, 2];
    47 => Admission, on [1];
    49 => ForOrder, on [7];
    51 => OrderNumber, on [5, 14];
    55 => ProposedLease, on [5];
    57 => Automatic, on [10, 20, 23];
    59 => RefusalWithdrawn, on [23];
    #[cfg(test)]
    9_000 => made_up::Condition, on made_up::kinds_with_condition();
}

/// The extras of one body, known or not, in encoded form.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Extras(BTreeMap<u16, ByteBuf>);

impl Extras {
    /// A list of this extra alone, or an empty one.
    #[must_use]
    pub fn from_option<T: Extra>(extra: Option<&T>) -> Self {
        match extra {
            Some(extra) => Self::default().with(extra),
            None => Self::default(),
        }
    }

    /// Adds an extra.
    #[must_use]
    pub fn with<T: Extra>(mut self, extra: &T) -> Self {
        let mut bytes = Vec::new();
        codec::encode_into(extra, &mut bytes);
        self.0.insert(T::NUMBER, bytes.into());
        self
    }

    /// Adds an extra, if there is one.
    #[must_use]
    pub fn with_optional<T: Extra>(self, extra: Option<T>) -> Self {
        match extra {
            Some(extra) => self.with(&extra),
            None => self,
        }
    }

    /// Decodes the extras that follow the fields of an entry's body. They are optional parts, in
    /// ascending order of their numbers.
    ///
    /// An unknown even number is [`DecodeError::Unknown`], since the reader must not ignore it. An
    /// unknown odd one is kept and not checked.
    pub(crate) fn decode(kind: u16, mut bytes: &[u8]) -> Result<Self, DecodeError> {
        let mut extras = Self::default();
        while !bytes.is_empty() {
            let (number, content): (u16, ByteBuf) = codec::decode_prefix(&mut bytes)?;
            let is_ascending = extras
                .0
                .last_key_value()
                .is_none_or(|(last, _)| *last < number);
            if extras.0.len() == EXTRAS_MAX || !is_ascending {
                return Err(DecodeError::Malformed);
            }
            extras.0.insert(number, content);
        }

        if extras
            .required_numbers()
            .any(|number| !known_even_extras(kind).contains(&number))
        {
            return Err(DecodeError::Unknown);
        }

        if extras.are_within_limits(kind) {
            Ok(extras)
        } else {
            Err(DecodeError::Malformed)
        }
    }

    /// The extra of a type, if the body has it.
    #[must_use]
    pub fn get<T: Extra>(&self) -> Option<T> {
        parse(self.0.get(&T::NUMBER)?)
    }

    /// The bytes of a body, followed by these extras.
    #[must_use]
    pub fn append_to(&self, mut body: Vec<u8>) -> Vec<u8> {
        for extra in &self.0 {
            codec::encode_into(&extra, &mut body);
        }
        body
    }

    /// Whether each extra that this program knows on this kind is valid.
    pub(crate) fn are_within_limits(&self, kind: u16) -> bool {
        self.0
            .iter()
            .all(|(number, bytes)| is_valid(kind, *number, bytes) != Some(false))
    }

    /// The even numbers among these extras. A reader that does not know one of them must treat the
    /// whole body as unreadable.
    pub(crate) fn required_numbers(&self) -> impl Iterator<Item = u16> {
        self.0.keys().copied().filter(|number| is_even(*number))
    }
}

fn is_even(number: u16) -> bool {
    number & 1 == 0
}

/// Decodes one extra. `None` unless it is canonical, takes all of `bytes`, and is within its
/// limits.
fn parse<T: WithinLimits>(mut bytes: &[u8]) -> Option<T> {
    let extra: T = codec::decode_prefix(&mut bytes).ok()?;
    (bytes.is_empty() && extra.is_within_limits()).then_some(extra)
}

/// An extra that names the writer's last sweeps. If one of these sweeps arrives after the entry, it
/// must not end what the entry lends.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SpentSweeps(pub Vec<Sweep>);

impl WithinLimits for SpentSweeps {
    fn is_within_limits(&self) -> bool {
        (1..=SWEEPS_NAMED_MAX).contains(&self.0.len())
    }
}

/// Says that a grant is the loan of one order at a web shop (`docs/protocol/checkout.md`). The grant
/// says so itself, since a holder that was restored gets it again without its check-in.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ForOrder;

impl WithinLimits for ForOrder {
    fn is_within_limits(&self) -> bool {
        true
    }
}

/// Says that a node has written an end by itself, and why. It changes only how
/// the entry is described, so that no screen says that a person did what her node did.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Automatic(pub u8);

impl Automatic {
    /// Any reason that has no number of its own. A reader takes an unknown number for this one.
    pub const OTHER: Self = Self(0);
    /// The entry repeats an end that has happened before.
    pub const REPEAT: Self = Self(1);
    /// One side has restored a backup.
    pub const RESTORE: Self = Self(2);
}

impl WithinLimits for Automatic {
    fn is_within_limits(&self) -> bool {
        true
    }
}

/// Marks a repeated `GaveBack` whose writer takes gifts of that kind again
/// (`docs/protocol/lending.md` §10.5).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefusalWithdrawn;

impl WithinLimits for RefusalWithdrawn {
    fn is_within_limits(&self) -> bool {
        true
    }
}

/// The lease that an ask proposes, in days (`docs/protocol/core.md` §12).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProposedLease(pub u16);

impl ProposedLease {
    const DAY: Duration = Duration::from_secs(86_400);

    /// Converts a lease to its days.
    ///
    /// # Errors
    /// Unless it is a whole number of days, and at most the longest lease.
    pub fn from_duration(lease: Duration) -> Result<Self, Refusal> {
        let days = u16::try_from(lease.as_secs() / Self::DAY.as_secs()).map(Self);
        days.ok()
            .filter(|days| days.is_within_limits() && days.duration() == lease)
            .ok_or(Refusal::BadProposedLease {
                days: LEASE_MAX.as_secs() / Self::DAY.as_secs(),
            })
    }

    /// The lease itself.
    #[must_use]
    pub fn duration(self) -> Duration {
        Self::DAY * u32::from(self.0)
    }
}

impl WithinLimits for ProposedLease {
    fn is_within_limits(&self) -> bool {
        self.0 > 0 && self.duration() <= LEASE_MAX
    }
}

/// A web shop's number of the order for which it asks, or for which it has used an order's loan
/// (`docs/protocol/checkout.md`).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderNumber(pub String);

impl WithinLimits for OrderNumber {
    fn is_within_limits(&self) -> bool {
        is_order_number(&self.0)
    }
}

pub(crate) fn is_order_number(text: &str) -> bool {
    (1..=ORDER_NUMBER_MAX_BYTES).contains(&text.len())
        && text
            .bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || b"-_./".contains(&byte))
}

/// Which of its lender's addresses a grant lends as `contact/me` (`docs/protocol/lending.md`
/// §10.9). A grant without it has the number 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AddressNumber(pub u32);

impl WithinLimits for AddressNumber {
    fn is_within_limits(&self) -> bool {
        self.0 > 0
    }
}

/// The kinds that a node reads (`docs/protocol/core.md` §9.8). It is an extra on a log's first
/// entry, and an entry of its own after an update.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Speaks {
    /// In ascending order of kind.
    pub kinds: Vec<SupportedKind>,
}

/// One kind that a node reads.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SupportedKind {
    /// The number of the kind.
    pub kind: u16,
    /// It reads this version and all lower ones.
    pub version: u16,
    /// The even extras that it reads on this kind.
    pub extras: Vec<u16>,
}

impl WithinLimits for Speaks {
    fn is_within_limits(&self) -> bool {
        self.kinds.len() <= CAPABILITY_KINDS_MAX
            && self
                .kinds
                .is_sorted_by(|previous, next| previous.kind < next.kind)
            && self
                .kinds
                .iter()
                .all(|supported| supported.extras.len() <= EXTRAS_MAX)
    }
}

/// A domain's key vouches for one side of one relationship. It proves the domain only once the
/// domain's own file names the key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DomainProof {
    /// The domain name, in lower case.
    pub domain: String,
    /// The domain's Ed25519 public key.
    pub key: [u8; 32],
    /// When the proof expires.
    pub until: Timestamp,
    /// The key's signature of [`Self::statement`].
    #[serde(with = "serde_bytes")]
    pub signature: Vec<u8>,
}

impl DomainProof {
    /// The domain-separation string of the signature.
    pub const SIGNATURE_DOMAIN: &'static str = "allod/domain/1";

    /// The bytes that the domain's key signs. `tag` is the hash of the pairing handshake and `role`
    /// the signer's role in it, so the proof holds for only one side of one relationship.
    #[must_use]
    pub fn statement(&self, tag: &Hash, role: Role) -> Vec<u8> {
        [
            self.domain.as_bytes(),
            tag,
            &[role.byte()],
            &self.until.as_millis().to_le_bytes(),
        ]
        .concat()
    }

    /// Whether the proof's own key signed it for the side with this `role`, in the relationship
    /// whose pairing handshake has the hash `tag`. This does not show that the domain names that
    /// key.
    #[must_use]
    pub(crate) fn is_signed_for(&self, tag: &Hash, role: Role) -> bool {
        let key = VerifyKey::from_bytes(self.key);
        is_valid_signature(
            &key,
            Self::SIGNATURE_DOMAIN,
            &self.statement(tag, role),
            &self.signature,
        )
    }
}

/// Verifies a signature whose length is not checked yet.
pub(super) fn is_valid_signature(
    key: &VerifyKey,
    domain: &'static str,
    statement: &[u8],
    signature: &[u8],
) -> bool {
    signature
        .try_into()
        .is_ok_and(|signature| key.verify(domain, statement, signature).is_ok())
}

impl WithinLimits for DomainProof {
    fn is_within_limits(&self) -> bool {
        is_host(&self.domain) && self.signature.len() == 64
    }
}

/// A company's lasting key vouches for one side of one relationship, or for one card.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CompanyProof {
    /// The company's Ed25519 public key.
    pub key: [u8; 32],
    /// The key's signature of [`Self::statement`].
    #[serde(with = "serde_bytes")]
    pub signature: Vec<u8>,
}

impl CompanyProof {
    /// The domain-separation string of the signature.
    pub const SIGNATURE_DOMAIN: &'static str = "allod/company/1";

    /// The bytes that the company's key signs. `tag` is the hash of a pairing's handshake or of a
    /// card, and `role` the company's role in it.
    #[must_use]
    pub fn statement(tag: &Hash, role: Role) -> Vec<u8> {
        [&tag[..], &[role.byte()]].concat()
    }

    /// Whether the proof's own key signed it for this `tag` and `role`.
    #[must_use]
    pub fn is_signed_for(&self, tag: &Hash, role: Role) -> bool {
        is_valid_signature(
            &VerifyKey::from_bytes(self.key),
            Self::SIGNATURE_DOMAIN,
            &Self::statement(tag, role),
            &self.signature,
        )
    }
}

impl WithinLimits for CompanyProof {
    fn is_within_limits(&self) -> bool {
        self.signature.len() == 64
    }
}

/// A company's card key vouches for one side of one relationship, or for one preview. No backup
/// holds that key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CardProof {
    /// The card key, an Ed25519 public key.
    pub key: [u8; 32],
    /// The key's signature of [`CompanyProof::statement`].
    #[serde(with = "serde_bytes")]
    pub signature: Vec<u8>,
}

impl CardProof {
    /// The domain-separation string of the signature.
    pub const SIGNATURE_DOMAIN: &'static str = "allod/card-key/1";

    /// Whether the proof's own key signed it for this `tag` and `role`.
    #[must_use]
    pub fn is_signed_for(&self, tag: &Hash, role: Role) -> bool {
        is_valid_signature(
            &VerifyKey::from_bytes(self.key),
            Self::SIGNATURE_DOMAIN,
            &CompanyProof::statement(tag, role),
            &self.signature,
        )
    }
}

impl WithinLimits for CardProof {
    fn is_within_limits(&self) -> bool {
        self.signature.len() == 64
    }
}

/// What a company draws for a customer who came by an opening. She can choose the relationship's
/// tag, so neither the short number nor the six words may follow from that alone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Admission {
    /// Her short number, from 1000 to 9999.
    pub number: u16,
    /// The company's part of the six words.
    pub salt: [u8; 32],
}

impl WithinLimits for Admission {
    fn is_within_limits(&self) -> bool {
        SHORT_NUMBERS.contains(&self.number)
    }
}

/// The key of one restore vouches for one new log. It counts only once the writer's proven domain
/// names the key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RestoreProof {
    /// The restore's Ed25519 public key.
    pub key: [u8; 32],
    /// The key's signature of [`Self::statement`].
    #[serde(with = "serde_bytes")]
    pub signature: Vec<u8>,
}

impl RestoreProof {
    /// The domain-separation string of the signature.
    pub const SIGNATURE_DOMAIN: &'static str = "allod/restore/1";

    /// Signs the announcement of our new log, `offer`, with the key that was generated for this
    /// restore. `tag` is the hash of the pairing handshake, and `role` our role in it.
    #[must_use]
    pub fn new(signer: &SigningIdentity, tag: &Hash, role: Role, offer: &LogOffer) -> Self {
        let signature = signer.sign(Self::SIGNATURE_DOMAIN, &Self::statement(tag, role, offer));
        Self {
            key: signer.public().to_bytes(),
            signature: signature.to_vec(),
        }
    }

    /// The bytes that the restore's key signs: the hash of the pairing handshake (`tag`), the
    /// signer's role, and the new log's id and hashed chain value. A later backup holds the
    /// signature and the id but not the chain value, so its thief can't reuse the proof.
    #[must_use]
    pub fn statement(tag: &Hash, role: Role, offer: &LogOffer) -> Vec<u8> {
        [
            tag.as_slice(),
            &[role.byte()],
            offer.log.as_bytes(),
            &sha256(&[&offer.chain]),
        ]
        .concat()
    }

    /// Whether the proof's own key signed this announcement of a new log, for the side with this
    /// `role` in the relationship whose pairing handshake has the hash `tag`.
    #[must_use]
    pub(crate) fn is_signed_for(&self, tag: &Hash, role: Role, offer: &LogOffer) -> bool {
        let key = VerifyKey::from_bytes(self.key);
        let statement = Self::statement(tag, role, offer);
        is_valid_signature(&key, Self::SIGNATURE_DOMAIN, &statement, &self.signature)
    }
}

impl WithinLimits for RestoreProof {
    fn is_within_limits(&self) -> bool {
        self.signature.len() == 64
    }
}

/// The public half of the writer's live key, whose secret half is in no backup.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LiveKey(pub [u8; 32]);

impl WithinLimits for LiveKey {
    fn is_within_limits(&self) -> bool {
        true
    }
}

/// The live key's signature of a log that answers a restore. It shows that its writer was not
/// restored too.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LiveProof(#[serde(with = "serde_bytes")] pub Vec<u8>);

impl LiveProof {
    /// The domain-separation string of the signature.
    pub const SIGNATURE_DOMAIN: &'static str = "allod/live/1";

    /// Signs the two new logs with our `live` key, which is in no backup and so proves that we were
    /// not restored. `logs` are our new log and the peer's. `tag` is the hash of the pairing
    /// handshake, and `role` our role in it.
    #[must_use]
    pub fn new(live: &SigningIdentity, tag: &Hash, role: Role, logs: [LogId; 2]) -> Self {
        let statement = Self::statement(tag, role, logs);
        Self(live.sign(Self::SIGNATURE_DOMAIN, &statement).to_vec())
    }

    /// The bytes that the live key signs: the hash of the pairing handshake (`tag`), the signer's
    /// role in it, and the ids of both new logs.
    #[must_use]
    pub fn statement(tag: &Hash, role: Role, [writer_log, reader_log]: [LogId; 2]) -> Vec<u8> {
        [
            tag.as_slice(),
            &[role.byte()],
            writer_log.as_bytes(),
            reader_log.as_bytes(),
        ]
        .concat()
    }

    /// Whether the peer's `live` key, which is in no backup, signed these logs: the peer's new one,
    /// then ours. `tag` is the hash of the pairing handshake, and `role` the peer's role in it.
    pub(crate) fn is_signed_for(
        &self,
        live: &VerifyKey,
        tag: &Hash,
        role: Role,
        logs: [LogId; 2],
    ) -> bool {
        let statement = Self::statement(tag, role, logs);
        is_valid_signature(live, Self::SIGNATURE_DOMAIN, &statement, &self.0)
    }
}

impl WithinLimits for LiveProof {
    fn is_within_limits(&self) -> bool {
        self.0.len() == 64
    }
}

/// The mailboxes of a company's counter, in strictly ascending order of relay.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CounterList(pub Vec<MailboxAddress>);

impl WithinLimits for CounterList {
    fn is_within_limits(&self) -> bool {
        (1..=RELAYS_MAX).contains(&self.0.len())
            && self
                .0
                .is_sorted_by(|previous, next| previous.relay < next.relay)
    }
}

/// An extra on the state that a person's device sends to another. It lists the grants whose holders
/// have not received the grant, or its revocation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct UndeliveredGrants(pub Vec<UndeliveredGrant>);

/// One of [`UndeliveredGrants`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UndeliveredGrant {
    /// The grant.
    pub grant: GrantId,
    /// Whether it is the revocation of the whole grant that has not arrived.
    pub is_taken_back: bool,
    /// Whether it waits at a relay.
    pub is_relayed: bool,
}

impl WithinLimits for UndeliveredGrants {
    fn is_within_limits(&self) -> bool {
        // A grant takes more than sixteen bytes of the state.
        (1..=DEVICE_GRANTS_MAX_BYTES / 16).contains(&self.0.len())
    }
}

/// Whether a text has the length and the characters of a host name in lower case.
pub(crate) fn is_host(text: &str) -> bool {
    (1..=DOMAIN_MAX_BYTES).contains(&text.len())
        && text
            .bytes()
            .all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'.'))
}

/// The codes of the standard sets of terms that a company accepts, such as `SD-BASE-DP`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AcceptedTerms(pub Vec<String>);

impl WithinLimits for AcceptedTerms {
    fn is_within_limits(&self) -> bool {
        self.0.len() <= CLAUSES_MAX && self.0.iter().all(|code| code.len() <= NAME_MAX_BYTES)
    }
}

/// The mailboxes at which the writer of a profile can be called by this peer, in strictly ascending
/// order of relay.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MailboxList(pub Vec<MailboxAddress>);

impl WithinLimits for MailboxList {
    fn is_within_limits(&self) -> bool {
        (1..=PEER_MAILBOXES_MAX).contains(&self.0.len())
            && self
                .0
                .is_sorted_by(|previous, next| previous.relay < next.relay)
    }
}

/// The customer's account that an invitation was made for. A person who was given somebody else's
/// code sees a stranger's account.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Account(pub String);

impl WithinLimits for Account {
    fn is_within_limits(&self) -> bool {
        self.0.len() <= SHORT_TEXT_MAX_BYTES
    }
}

/// The asker's own terms. Skipping them is safe, since only the agreement that a grant names binds
/// anybody.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AskTerms {
    /// Random bytes that make the hash of one text differ between agreements.
    pub salt: [u8; 16],
    /// The clauses, of which there is at least one.
    pub clauses: Vec<Clause>,
}

/// One clause of some terms.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Clause {
    /// Its machine-readable form, which is compared and shown but never evaluated.
    pub machine: String,
    /// (language, sentence), in ascending order of language.
    pub sentences: Vec<(String, String)>,
}

impl Clause {
    fn is_within_limits(&self) -> bool {
        let sentences = &self.sentences;
        self.machine.len() <= TEXT_MAX_BYTES
            && (1..=LANGUAGES_MAX).contains(&sentences.len())
            && sentences.is_sorted_by(|(language, _), (next, _)| language < next)
            && sentences.iter().all(|(language, text)| {
                language.len() <= NAME_MAX_BYTES && text.len() <= TEXT_MAX_BYTES
            })
    }
}

impl WithinLimits for AskTerms {
    fn is_within_limits(&self) -> bool {
        (1..=CLAUSES_MAX).contains(&self.clauses.len())
            && self.clauses.iter().all(Clause::is_within_limits)
    }
}

/// Why a value is read live, such as "order 7".
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReadReason(pub String);

impl WithinLimits for ReadReason {
    fn is_within_limits(&self) -> bool {
        self.0.len() <= SHORT_TEXT_MAX_BYTES
    }
}

/// A note for each line of a use report, in the same order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct UseNotes(pub Vec<UseNote>);

/// What a holder adds to a count.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct UseNote {
    /// Why it was read; empty if no reason was given.
    pub reason: String,
    /// The holder keeps the value in a database of its own, where reads are not counted.
    pub kept: bool,
}

impl WithinLimits for UseNotes {
    fn is_within_limits(&self) -> bool {
        self.0.len() <= SELECTORS_MAX
            && self
                .0
                .iter()
                .all(|note| note.reason.len() <= SHORT_TEXT_MAX_BYTES)
    }
}

/// The lines of a use report whose values went into a file, by their index, in ascending order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DownloadedLines(pub Vec<u16>);

impl WithinLimits for DownloadedLines {
    fn is_within_limits(&self) -> bool {
        self.0.len() <= SELECTORS_MAX && self.0.is_sorted_by(|previous, next| previous < next)
    }
}

/// Who else gets some of the fields. On an ask it informs, and only on a grant does it allow
/// anything.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct NamedRecipients(pub Vec<NamedRecipient>);

/// One recipient. Its name and site are what the holder claims, and are not verified.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NamedRecipient {
    /// The name that is shown to the person.
    pub name: String,
    /// The host name of its website.
    pub site: String,
    /// Indexes of the body's selectors, in ascending order. An ask's required ones come first.
    pub selectors: Vec<u16>,
}

/// Whether a recipient, a third party that gets lent values, may have this name. The name ends a
/// line of a grant's signed statement, so a line break in it could forge another line.
pub(crate) fn is_recipient_name(text: &str) -> bool {
    (1..=NAME_MAX_BYTES).contains(&text.len()) && !text.contains(char::is_control)
}

impl NamedRecipient {
    fn is_within_limits(&self) -> bool {
        is_recipient_name(&self.name)
            && is_host(&self.site)
            && (1..=RECIPIENT_SELECTORS_MAX).contains(&self.selectors.len())
            && self
                .selectors
                .is_sorted_by(|previous, next| previous < next)
    }
}

impl WithinLimits for NamedRecipients {
    fn is_within_limits(&self) -> bool {
        (1..=RECIPIENTS_MAX).contains(&self.0.len())
            && self
                .0
                .is_sorted_by(|previous, next| previous.name < next.name)
            && self.0.iter().all(NamedRecipient::is_within_limits)
    }
}

/// The values of all lines of a use report were passed to the recipient of this name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PassedTo(pub String);

impl WithinLimits for PassedTo {
    fn is_within_limits(&self) -> bool {
        is_recipient_name(&self.0)
    }
}

/// An extra on a request: a fresh X-Wing public key. A backup from before the request cannot open
/// the answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AnswerKey(#[serde(with = "serde_bytes")] pub Vec<u8>);

impl WithinLimits for AnswerKey {
    fn is_within_limits(&self) -> bool {
        self.0.len() == xwing::PUBLIC_BYTES
    }
}

/// What the company's node did for an answer to a rights request. It is signed and stays as proof,
/// so it holds no value and no record id.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outcome {
    /// How many parts the person can fetch.
    pub parts: u32,
    /// What was given, erased or corrected, depending on the right.
    pub done: Vec<Tally>,
    /// What the request covers and the company left as it is.
    pub kept: Vec<Tally>,
    /// Until when that is kept.
    pub until: Option<Timestamp>,
}

/// A count of records of one kind.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    /// Their kind.
    pub kind: Kind,
    /// They are copies of what the person lent.
    pub lent: bool,
    /// How many there are.
    pub records: u32,
    /// The names of their fields.
    pub fields: Vec<FieldName>,
}

impl WithinLimits for Outcome {
    fn is_within_limits(&self) -> bool {
        self.parts <= PARTS_MAX
            && Tally::are_within_limits(&self.done)
            && Tally::are_within_limits(&self.kept)
    }
}

impl Tally {
    fn are_within_limits(tallies: &[Self]) -> bool {
        tallies.len() <= SELECTORS_MAX
            && tallies
                .iter()
                .all(|tally| tally.fields.len() <= FIELDS_PER_RECORD_MAX)
    }
}

/// What an answer to a rights request says about the company's other systems.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Covered {
    /// The systems that gave a part.
    pub systems: Vec<SystemOutcome>,
    /// The lent copies that an erasure gave back. [`Outcome`] leaves them out, since a system may
    /// have them until `Purged` comes.
    pub given_back: Vec<Tally>,
}

/// One system's part of an answer, without values.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SystemOutcome {
    /// The system's name.
    pub name: String,
    /// How many records of each kind it has in the parcel. [`Outcome`] counts them too.
    pub given: Vec<(Kind, u32)>,
    /// How many records of each kind it erased.
    pub erased: Vec<(Kind, u32)>,
    /// What it retains, and why.
    pub kept: Vec<SystemKeeps>,
}

/// Records of one kind that a system leaves as they are.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SystemKeeps {
    /// Their kind.
    pub kind: Kind,
    /// How many there are.
    pub records: u32,
    /// Until when they are retained.
    pub until: Option<Timestamp>,
    /// The legal ground for retaining them.
    pub ground: String,
}

impl SystemOutcome {
    fn is_within_limits(&self) -> bool {
        self.name.len() <= NAME_MAX_BYTES
            && self.given.len() <= PART_KINDS_MAX
            && self.erased.len() <= PART_KINDS_MAX
            && self.kept.len() <= PART_KINDS_MAX
            && self
                .kept
                .iter()
                .all(|retained| retained.ground.len() <= PART_GROUND_MAX_BYTES)
    }
}

impl WithinLimits for Covered {
    fn is_within_limits(&self) -> bool {
        self.systems.len() <= SYSTEMS_MAX
            && self.systems.iter().all(SystemOutcome::is_within_limits)
            && Tally::are_within_limits(&self.given_back)
    }
}

/// An extra of a fictional later release, for tests.
#[cfg(test)]
pub(crate) mod made_up {
    use std::cell::Cell;

    use super::*;

    thread_local! {
        /// Which release the nodes of this test run at the moment; 0 is the real one.
        pub(crate) static RELEASE: Cell<u16> = const { Cell::new(0) };
    }

    /// The new extra, on profiles and grants.
    #[derive(Debug, Serialize, Deserialize)]
    pub struct Condition;

    impl WithinLimits for Condition {
        fn is_within_limits(&self) -> bool {
            true
        }
    }

    pub(crate) fn kinds_with_condition() -> &'static [u16] {
        if RELEASE.get() == 0 { &[] } else { &[2, 7] }
    }
}
