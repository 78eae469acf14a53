//! Extras, the numbered parts that extend a body without a new version (`docs/PROTOCOL.md` §9.6).
//!
//! A reader skips an unknown odd number. An unknown even number makes the body unreadable, so a
//! part that must not be ignored takes an even one. The list runs to the end of the body, and an
//! empty list takes no bytes.

use std::collections::BTreeMap;

use allod_crypto::{Role, SigningIdentity, VerifyKey, sha256, xwing};
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use serde_bytes::ByteBuf;

use crate::{
    model::{
        codec::{self, DecodeError},
        id::{GrantId, LogId},
        limits::{
            CLAUSES_MAX, DEVICE_LOANS_MAX_BYTES, DOMAIN_MAX_BYTES, EXTRAS_MAX,
            FIELDS_PER_RECORD_MAX, LANGUAGES_MAX, MARKETS_MAX, NAME_MAX_BYTES,
            PART_GROUND_MAX_BYTES, PART_KINDS_MAX, PARTS_MAX, PEER_BOXES_MAX,
            RECIPIENT_SELECTORS_MAX, RECIPIENTS_MAX, SELECTORS_MAX, SHORT_TEXT_MAX_BYTES,
            SPOKEN_KINDS_MAX, SYSTEMS_MAX, TEXT_MAX_BYTES,
        },
        market::BoxAddress,
        path::{FieldName, Kind},
        time::Timestamp,
    },
    wire::{header::Hash, recall::SpentSweeps, session::Offer},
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

macro_rules! extras {
    ($( $(#[$only:meta])* $number:literal => $extra:ty, on $kinds:expr; )*) => {
        $( $(#[$only])* impl Extra for $extra { const NUMBER: u16 = $number; } )*

        /// Whether the bytes are a valid extra of this number; none if this program knows no such
        /// extra on this kind.
        fn is_valid(kind: u16, number: u16, bytes: &[u8]) -> Option<bool> {
            match number {
                $( $(#[$only])* $number if $kinds.contains(&kind) => Some(parse::<$extra>(bytes).is_some()), )*
                _ => None,
            }
        }

        /// The even extras that this program reads on a kind.
        pub(crate) fn even_numbers(kind: u16) -> Vec<u16> {
            let all = [$( $(#[$only])* $number, )*].into_iter();
            all.filter(|number| is_even(*number) && is_valid(kind, *number, &[]).is_some()).collect()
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
    23 => BoxList, on [1, 2, 21];
    25 => NamedRecipients, on [5, 7];
    27 => PassedTo, on [14];
    29 => RestoreProof, on [21];
    31 => LiveKey, on [1, 2, 21];
    33 => CounterList, on [1, 2, 21];
    35 => LiveProof, on [21];
    37 => SpentSweeps, on [7, 21];
    39 => UndeliveredLoans, on [34];
    #[cfg(test)]
    9_000 => made_up::Condition, on made_up::kinds_with_condition();
}

/// The extras of one body, known or not, in encoded form.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Extras(BTreeMap<u16, ByteBuf>);

impl Extras {
    /// A list of this extra alone, or an empty one.
    #[must_use]
    pub fn of<T: Extra>(extra: Option<&T>) -> Self {
        extra.map_or_else(Self::default, |extra| Self::default().with(extra))
    }

    /// Adds an extra.
    #[must_use]
    pub fn with<T: Extra>(mut self, extra: &T) -> Self {
        let mut bytes = Vec::new();
        codec::append(extra, &mut bytes);
        self.0.insert(T::NUMBER, bytes.into());
        self
    }

    /// Adds an extra, if there is one.
    #[must_use]
    pub fn with_some<T: Extra>(self, extra: Option<T>) -> Self {
        extra.iter().fold(self, Self::with)
    }

    /// Reads what follows the parts of a body of this kind.
    pub(crate) fn decode(kind: u16, mut bytes: &[u8]) -> Result<Self, DecodeError> {
        let mut extras = Self::default();
        while !bytes.is_empty() {
            let (number, content): (u16, ByteBuf) = codec::take(&mut bytes)?;
            if extras.0.len() == EXTRAS_MAX
                || extras
                    .0
                    .last_key_value()
                    .is_some_and(|(last, _)| *last >= number)
            {
                return Err(DecodeError::Malformed);
            }
            extras.0.insert(number, content);
        }

        if extras
            .even()
            .any(|number| !even_numbers(kind).contains(&number))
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
    pub fn behind(&self, mut body: Vec<u8>) -> Vec<u8> {
        self.0
            .iter()
            .for_each(|extra| codec::append(&extra, &mut body));
        body
    }

    pub(crate) fn are_within_limits(&self, kind: u16) -> bool {
        self.0
            .iter()
            .all(|(number, bytes)| is_valid(kind, *number, bytes) != Some(false))
    }

    /// The numbers that a reader has to know.
    pub(crate) fn even(&self) -> impl Iterator<Item = u16> {
        self.0.keys().copied().filter(|number| is_even(*number))
    }
}

fn is_even(number: u16) -> bool {
    number & 1 == 0
}

fn parse<T: WithinLimits>(mut bytes: &[u8]) -> Option<T> {
    codec::take::<T>(&mut bytes)
        .ok()
        .filter(|extra| bytes.is_empty() && extra.is_within_limits())
}

/// The kinds that a node reads (`docs/PROTOCOL.md` §9.8). It is an extra on a log's first entry,
/// and an entry of its own after an update.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Speaks {
    /// In ascending order of kind.
    pub kinds: Vec<Spoken>,
}

/// One kind that a node reads.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Spoken {
    pub kind: u16,
    /// It reads this version and all lower ones.
    pub version: u16,
    /// The even extras that it reads on this kind.
    pub extras: Vec<u16>,
}

impl WithinLimits for Speaks {
    fn is_within_limits(&self) -> bool {
        self.kinds.len() <= SPOKEN_KINDS_MAX
            && self.kinds.is_sorted_by(|one, next| one.kind < next.kind)
            && self
                .kinds
                .iter()
                .all(|spoken| spoken.extras.len() <= EXTRAS_MAX)
    }
}

/// A domain's key vouches for one side of one relationship. It proves the domain only once the
/// domain's own file names the key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DomainProof {
    pub domain: String,
    pub key: [u8; 32],
    pub until: Timestamp,
    #[serde(with = "serde_bytes")]
    pub signature: Vec<u8>,
}

impl DomainProof {
    /// The domain-separation string of the signature.
    pub const SIGNED_AS: &'static str = "allod/domain/1";

    /// What the domain's key signs.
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

    /// Whether it was signed for this side of this relationship.
    #[must_use]
    pub(crate) fn is_for(&self, tag: &Hash, role: Role) -> bool {
        self.signature.as_slice().try_into().is_ok_and(|signature| {
            VerifyKey::from_bytes(self.key)
                .verify(Self::SIGNED_AS, &self.statement(tag, role), signature)
                .is_ok()
        })
    }
}

impl WithinLimits for DomainProof {
    fn is_within_limits(&self) -> bool {
        is_host(&self.domain) && self.signature.len() == 64
    }
}

/// The key of one restore vouches for one new log. It counts only once the writer's proven domain
/// names the key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RestoreProof {
    pub key: [u8; 32],
    #[serde(with = "serde_bytes")]
    pub signature: Vec<u8>,
}

impl RestoreProof {
    /// The domain-separation string of the signature.
    pub const SIGNED_AS: &'static str = "allod/restore/1";

    /// Signs the offer of one side of a relationship.
    #[must_use]
    pub fn new(signer: &SigningIdentity, tag: &Hash, role: Role, offer: &Offer) -> Self {
        let signature = signer.sign(Self::SIGNED_AS, &Self::statement(tag, role, offer));
        Self {
            key: signer.public().to_bytes(),
            signature: signature.to_vec(),
        }
    }

    /// What the restore's key signs. A later backup holds the signature and the log's id, but not
    /// its chain value.
    #[must_use]
    pub fn statement(tag: &Hash, role: Role, offer: &Offer) -> Vec<u8> {
        [
            tag.as_slice(),
            &[role.byte()],
            offer.log.as_bytes(),
            &sha256(&[&offer.chain]),
        ]
        .concat()
    }

    /// Whether it was signed for this offer of this side of this relationship.
    #[must_use]
    pub(crate) fn is_for(&self, tag: &Hash, role: Role, offer: &Offer) -> bool {
        self.signature.as_slice().try_into().is_ok_and(|signature| {
            VerifyKey::from_bytes(self.key)
                .verify(
                    Self::SIGNED_AS,
                    &Self::statement(tag, role, offer),
                    signature,
                )
                .is_ok()
        })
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
    pub const SIGNED_AS: &'static str = "allod/live/1";

    /// Signs as one side of a relationship. `logs` are the writer's new log and the reader's.
    #[must_use]
    pub fn new(live: &SigningIdentity, tag: &Hash, role: Role, logs: [LogId; 2]) -> Self {
        Self(
            live.sign(Self::SIGNED_AS, &Self::statement(tag, role, logs))
                .to_vec(),
        )
    }

    /// What the live key signs.
    #[must_use]
    pub fn statement(tag: &Hash, role: Role, [writers, readers]: [LogId; 2]) -> Vec<u8> {
        [
            tag.as_slice(),
            &[role.byte()],
            writers.as_bytes(),
            readers.as_bytes(),
        ]
        .concat()
    }

    /// Whether this key signed it for these logs.
    pub(crate) fn is_for(
        &self,
        live: &VerifyKey,
        tag: &Hash,
        role: Role,
        logs: [LogId; 2],
    ) -> bool {
        let statement = Self::statement(tag, role, logs);
        self.0
            .as_slice()
            .try_into()
            .is_ok_and(|signature| live.verify(Self::SIGNED_AS, &statement, signature).is_ok())
    }
}

impl WithinLimits for LiveProof {
    fn is_within_limits(&self) -> bool {
        self.0.len() == 64
    }
}

/// The boxes of a company's counter, in strictly ascending order of market.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CounterList(pub Vec<BoxAddress>);

impl WithinLimits for CounterList {
    fn is_within_limits(&self) -> bool {
        (1..=MARKETS_MAX).contains(&self.0.len())
            && self.0.is_sorted_by(|one, next| one.market < next.market)
    }
}

/// Those of the loans in a device's state that their holders have not received, or whose end they
/// have not.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct UndeliveredLoans(pub Vec<UndeliveredLoan>);

/// One of [`UndeliveredLoans`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UndeliveredLoan {
    pub grant: GrantId,
    /// Whether it is the end of the whole loan that has not arrived.
    pub is_taken_back: bool,
    /// Whether a market keeps it.
    pub is_kept: bool,
}

impl WithinLimits for UndeliveredLoans {
    fn is_within_limits(&self) -> bool {
        // A loan takes more than sixteen bytes of the state.
        (1..=DEVICE_LOANS_MAX_BYTES / 16).contains(&self.0.len())
    }
}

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

/// The boxes at which the writer of a profile can be called by this peer, in strictly ascending
/// order of market.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BoxList(pub Vec<BoxAddress>);

impl WithinLimits for BoxList {
    fn is_within_limits(&self) -> bool {
        (1..=PEER_BOXES_MAX).contains(&self.0.len())
            && self.0.is_sorted_by(|one, next| one.market < next.market)
    }
}

/// The customer's account that an invitation was made for. A person who was handed somebody else's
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

impl WithinLimits for AskTerms {
    fn is_within_limits(&self) -> bool {
        let fits = |Clause { machine, sentences }: &Clause| {
            machine.len() <= TEXT_MAX_BYTES
                && (1..=LANGUAGES_MAX).contains(&sentences.len())
                && sentences.is_sorted_by(|one, next| one.0 < next.0)
                && sentences
                    .iter()
                    .all(|(tag, text)| tag.len() <= NAME_MAX_BYTES && text.len() <= TEXT_MAX_BYTES)
        };
        (1..=CLAUSES_MAX).contains(&self.clauses.len()) && self.clauses.iter().all(fits)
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
        self.0.len() <= SELECTORS_MAX && self.0.is_sorted_by(|one, next| one < next)
    }
}

/// Who else gets some of the fields. On an ask it informs, and only on a grant does it allow
/// anything.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct NamedRecipients(pub Vec<NamedRecipient>);

/// One recipient. Its name and site are the holder's word.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NamedRecipient {
    pub name: String,
    pub site: String,
    /// Indexes of the body's selectors, in ascending order. An ask's required ones come first.
    pub selectors: Vec<u16>,
}

/// A name ends a line of a loan's signed statement, so it must not be able to begin another.
pub(crate) fn is_recipient_name(text: &str) -> bool {
    (1..=NAME_MAX_BYTES).contains(&text.len()) && !text.contains(char::is_control)
}

impl WithinLimits for NamedRecipients {
    fn is_within_limits(&self) -> bool {
        let fits = |NamedRecipient {
                        name,
                        site,
                        selectors,
                    }: &NamedRecipient| {
            is_recipient_name(name)
                && is_host(site)
                && (1..=RECIPIENT_SELECTORS_MAX).contains(&selectors.len())
                && selectors.is_sorted_by(|one, next| one < next)
        };
        (1..=RECIPIENTS_MAX).contains(&self.0.len())
            && self.0.is_sorted_by(|one, next| one.name < next.name)
            && self.0.iter().all(fits)
    }
}

/// The values of all lines of a use report were handed to the recipient of this name.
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

/// Some records of one kind.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    pub kind: Kind,
    /// They are copies of what the person lent.
    pub lent: bool,
    pub records: u32,
    pub fields: Vec<FieldName>,
}

impl WithinLimits for Outcome {
    fn is_within_limits(&self) -> bool {
        self.parts <= PARTS_MAX && Tally::fit(&self.done) && Tally::fit(&self.kept)
    }
}

impl Tally {
    fn fit(list: &[Self]) -> bool {
        list.len() <= SELECTORS_MAX
            && list
                .iter()
                .all(|one| one.fields.len() <= FIELDS_PER_RECORD_MAX)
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
    pub name: String,
    /// How many records of each kind it has in the parcel. [`Outcome`] counts them too.
    pub given: Vec<(Kind, u32)>,
    pub erased: Vec<(Kind, u32)>,
    pub kept: Vec<SystemKeeps>,
}

/// Records of one kind that a system leaves as they are.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SystemKeeps {
    pub kind: Kind,
    pub records: u32,
    pub until: Option<Timestamp>,
    pub ground: String,
}

impl WithinLimits for Covered {
    fn is_within_limits(&self) -> bool {
        let fits = |SystemOutcome {
                        name,
                        given,
                        erased,
                        kept,
                    }: &SystemOutcome| {
            name.len() <= NAME_MAX_BYTES
                && given.len().max(erased.len()).max(kept.len()) <= PART_KINDS_MAX
                && kept
                    .iter()
                    .all(|one| one.ground.len() <= PART_GROUND_MAX_BYTES)
        };
        self.systems.len() <= SYSTEMS_MAX
            && self.systems.iter().all(fits)
            && Tally::fit(&self.given_back)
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
