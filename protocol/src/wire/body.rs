//! Bodies and payloads of log entries (`docs/protocol/core.md` §9.3).
//!
//! A body is retained, and a payload is dropped once it has arrived. Values and field keys are only
//! in payloads. On the wire a body is `{kind, time, acknowledgement, bytes}`. The bytes are decoded
//! by kind, so that an unknown kind can be stored and shown.

use allod_crypto::{
    Aad,
    xwing::{CIPHERTEXT_BYTES, PUBLIC_BYTES},
};
use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr};

pub use super::statement::{Resumed, StatedGrant};
use crate::{
    model::{
        codec::Coded,
        id::{AskId, GrantId, LogId, Pseudonym, RouteId},
        limits::{
            ADDRESS_MAX_BYTES, ADDRESSES_MAX, CELLS_PER_ENTRY_MAX, ENTRY_MAX_BYTES, EPOCH_MAX,
            PETNAME_MAX_BYTES, SELECTORS_MAX, TEXT_MAX_BYTES,
        },
        path::Selector,
        purpose::Purpose,
        time::Timestamp,
        value::Value,
    },
    wire::{
        doubt::Doubt,
        extras::WithinLimits,
        header::{Acknowledged, Hash},
        kind::EntryKind,
    },
};

/// The part of an entry that is retained, with its content still encoded.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WireBody {
    /// The number of the entry's kind.
    pub kind: u16,
    /// When it was written, by the writer's clock.
    pub at: Timestamp,
    /// How far the writer had verified our log.
    pub acknowledged: Acknowledged,
    /// The version, the fields and the extras, which are decoded by kind.
    #[serde(with = "serde_bytes")]
    pub bytes: Vec<u8>,
}

impl Coded for WireBody {
    const MAX_BYTES: usize = ENTRY_MAX_BYTES;
}

impl WireBody {
    /// The body, if it is a readable one of this kind.
    #[must_use]
    pub fn decode_as<T: EntryKind>(&self) -> Option<T> {
        if self.kind != T::KIND {
            return None;
        }
        let (body, _extras) = T::decode_body(&self.bytes).ok()?;
        Some(body)
    }
}

/// Who runs a node. The node declares this itself.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    Hash,
    serde::Serialize,
    serde::Deserialize,
    EnumString,
    IntoStaticStr,
)]
#[strum(serialize_all = "snake_case")]
pub enum NodeKind {
    /// A person.
    Person,
    /// A company.
    Company,
    /// A person's own assistant, which borrows as a company does.
    Agent,
}

impl NodeKind {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// How a grant passes on what it covers.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    Hash,
    serde::Serialize,
    serde::Deserialize,
    EnumString,
    IntoStaticStr,
)]
#[strum(serialize_all = "snake_case")]
pub enum Mode {
    /// This version and later ones.
    Follow,
    /// The version at the time of lending.
    Once,
    /// The other side keeps nothing, and each read is live.
    Reference,
    /// This version and later ones become the other side's own records. Only a company gives.
    Give,
}

impl Mode {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// The case that a word names.
    #[must_use]
    pub fn parse(word: &str) -> Option<Self> {
        word.parse().ok()
    }

    /// The mode in which these selectors are lent unless another is named: `once` if all are
    /// computed answers.
    pub fn default_for<'s>(selectors: impl IntoIterator<Item = &'s Selector>) -> Self {
        let mut selectors = selectors.into_iter().peekable();
        let has_any = selectors.peek().is_some();
        if has_any && selectors.all(|selector| selector.kind().is_computed()) {
            Self::Once
        } else {
            Self::Follow
        }
    }

    /// Whether the holder gets a copy, which it may read only under a lease.
    #[must_use]
    pub const fn is_leased(self) -> bool {
        matches!(self, Self::Follow | Self::Once)
    }

    /// Whether later versions are delivered too.
    #[must_use]
    pub const fn delivers_updates(self) -> bool {
        matches!(self, Self::Follow | Self::Give)
    }
}

/// What a node announces about itself.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Profile {
    /// The name that the node gives itself.
    pub name: String,
    /// Who runs it.
    pub kind: NodeKind,
    /// Multiaddrs at which it can be dialled, or none.
    pub addresses: Vec<String>,
    /// The gossip topic, from 0 to 63, on which it listens for this relationship's hints.
    pub hint_topic: u8,
}

/// The first entry of a log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Paired {
    /// The writer's profile at the time of pairing.
    pub profile: Profile,
}

/// A request for fields.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Asked {
    /// The id of the ask.
    pub ask: AskId,
    /// The fields that the asker needs.
    pub required: Vec<Selector>,
    /// The fields that it would also like.
    pub optional: Vec<Selector>,
    /// What it wants them for.
    pub purpose: Purpose,
    /// Why it asks, in its own words.
    pub reason: String,
    /// What the lender gets in return, in the asker's words.
    pub benefit: String,
    /// When the grant is to end, if ever.
    pub until: Option<Timestamp>,
    /// The mode of the grant that it asks for.
    pub mode: Mode,
}

/// How an ask ended without a grant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AskEnd {
    /// The side that was asked said no.
    Declined,
    /// The asker withdrew it.
    Withdrawn,
}

/// The end of an ask without a grant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answered {
    /// The ask that ends.
    pub ask: AskId,
    /// How it ends.
    pub end: AskEnd,
    /// Why, in the writer's words. It may be empty.
    pub reason: String,
}

/// A grant of fields.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Granted {
    /// The id of the grant.
    pub grant: GrantId,
    /// The ask that it answers.
    pub ask: Option<AskId>,
    /// What is lent. Other entries refer to a selector by its index here.
    pub selectors: Vec<Selector>,
    /// What it may be used for.
    pub purpose: Purpose,
    /// How the values are passed on.
    pub mode: Mode,
    /// When the grant starts.
    pub not_before: Timestamp,
    /// When it ends, if ever.
    pub not_after: Option<Timestamp>,
    /// For how many milliseconds after a head it may be read. `None` if it needs no head or allows
    /// no copy.
    pub lease_ms: Option<u64>,
    /// The most live reads per hour, in reference mode.
    pub reads_per_hour: u32,
    /// The hash of the agreement that the grant is made under.
    pub agreement: Hash,
}

/// Which keys a payload brings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeysChanged {
    /// The grant that the keys belong to.
    pub grant: GrantId,
    /// (selector, epoch) of each key in the payload, in its order.
    pub keys: Vec<(u16, u32)>,
}

/// One cell of a `Cells` entry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CellRef {
    /// The index in the grant's selectors.
    pub selector: u16,
    /// The record's pseudonym under a column selector, and `None` under a single field.
    pub record: Option<Pseudonym>,
    /// Which of the selector's keys seals it.
    pub epoch: u32,
    /// The version of the field's value.
    pub version: u64,
    /// The field was removed: there is no cell in the payload.
    pub gone: bool,
}

/// Cells of one grant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cells {
    /// The grant that covers the cells.
    pub grant: GrantId,
    /// Describes the cells in the payload, and the removed fields.
    pub cells: Vec<CellRef>,
}

/// The revocation of some selectors of a grant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Revoked {
    /// The grant.
    pub grant: GrantId,
    /// The indexes of its revoked selectors.
    pub selectors: Vec<u16>,
}

/// What a holder has deleted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Purged {
    /// Keys and cells of these selectors.
    Selectors {
        /// The grant.
        grant: GrantId,
        /// The indexes of the selectors.
        selectors: Vec<u16>,
    },
    /// Cells of removed fields, up to these versions.
    Cells {
        /// The grant.
        grant: GrantId,
        /// The cells that were deleted.
        cells: Vec<CellRef>,
    },
}

/// A request for a live read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Read {
    /// The grant that allows the read.
    pub grant: GrantId,
    /// The index in the grant's selectors.
    pub selector: u16,
    /// The record's pseudonym under a column selector, and `None` under a single field.
    pub record: Option<Pseudonym>,
    /// Sixteen random bytes that the answer repeats.
    pub nonce: [u8; 16],
}

/// How a live read was answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ServedOutcome {
    /// The payload holds the one-time key and the cell of this version.
    Value {
        /// The version of the field's value.
        version: u64,
    },
    /// The field has no value.
    Nothing,
    /// The grant does not allow it.
    Refused,
    /// The rate limit is exceeded.
    TooMany {
        /// How many reads were refused since the last such answer.
        refused: u32,
    },
}

/// The answer to a live read. Its payload holds the cell under a one-time key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Served {
    /// The grant that the request named.
    pub grant: GrantId,
    /// The selector that the request named.
    pub selector: u16,
    /// The record that the request named.
    pub record: Option<Pseudonym>,
    /// The request's nonce.
    pub nonce: [u8; 16],
    /// Whether there is a value, or why not.
    pub outcome: ServedOutcome,
}

/// One line of a use report.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UseLine {
    /// The grant under which values were used.
    pub grant: GrantId,
    /// The index in the grant's selectors.
    pub selector: u16,
    /// What they were used for.
    pub purpose: Purpose,
    /// How often they were used.
    pub count: u64,
    /// The time of the first use.
    pub from: Timestamp,
    /// The time of the last use.
    pub to: Timestamp,
}

/// A use report, which says how often values were used.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Used {
    /// The uses, by grant, selector and purpose.
    pub lines: Vec<UseLine>,
}

/// One step of the key rotation to a generation (`docs/protocol/key-changes.md` §7.1). Only the
/// inviter starts and finishes it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Rekey {
    /// The generation whose keys are being agreed.
    pub generation: u32,
    /// This step and its key material.
    pub step: RekeyStep,
}

/// The four steps of a key rotation, in their order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RekeyStep {
    /// The inviter's fresh X-Wing public key, and its route in the new generation.
    Start {
        /// The X-Wing public key.
        #[serde(with = "serde_bytes")]
        public: Vec<u8>,
        /// The inviter's route.
        route: RouteId,
    },
    /// A secret encapsulated to that key, and the scanner's own public key and route.
    Reply {
        /// The X-Wing ciphertext for the inviter.
        #[serde(with = "serde_bytes")]
        ciphertext: Vec<u8>,
        /// The scanner's fresh X-Wing public key.
        #[serde(with = "serde_bytes")]
        public: Vec<u8>,
        /// The scanner's route in the new generation.
        route: RouteId,
    },
    /// A secret encapsulated to the scanner's key. The inviter's later entries take their keys from
    /// the new chain.
    Finish {
        /// The X-Wing ciphertext for the scanner.
        #[serde(with = "serde_bytes")]
        ciphertext: Vec<u8>,
    },
    /// The scanner has the new keys. Its entries after this one take their keys from the new chain.
    Done,
}

/// The end of the relationship. The writer has destroyed all keys that it lent or held.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Closed {}

/// Field keys, as a payload. The body names the selector and epoch of each.
#[derive(Serialize, Deserialize)]
pub struct KeysPayload {
    /// The keys, in the order of [`KeysChanged::keys`].
    pub keys: Vec<[u8; 32]>,
}

/// Sealed cells, as a payload, in the order of the body's cells that are not gone.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CellsPayload {
    /// Each is a sealed [`CellContent`].
    pub cells: Vec<serde_bytes::ByteBuf>,
}

/// One cell under a key that serves this answer only.
#[derive(Serialize, Deserialize)]
pub struct ServedPayload {
    /// The one-time key.
    pub key: [u8; 32],
    /// The sealed [`CellContent`].
    #[serde(with = "serde_bytes")]
    pub cell: Vec<u8>,
}

/// What a cell holds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CellContent {
    /// The start of the UTC day on which the owner wrote it, or the time of lending if that is
    /// later, in seconds since 1970.
    pub at_s: u64,
    /// The field's value.
    pub value: Value,
}

impl Coded for KeysPayload {
    const MAX_BYTES: usize = ENTRY_MAX_BYTES;
}
impl Coded for CellsPayload {
    const MAX_BYTES: usize = ENTRY_MAX_BYTES;
}
impl Coded for ServedPayload {
    const MAX_BYTES: usize = ENTRY_MAX_BYTES;
}
impl Coded for CellContent {
    const MAX_BYTES: usize = ENTRY_MAX_BYTES;
}

fn has_at_most(text: &str, max_bytes: usize) -> bool {
    text.len() <= max_bytes
}

/// Whether there are at most [`SELECTORS_MAX`] selectors, and none is repeated.
fn is_valid_selection(selectors: &[Selector]) -> bool {
    selectors.len() <= SELECTORS_MAX
        && selectors
            .iter()
            .enumerate()
            .all(|(index, selector)| !selectors[..index].contains(selector))
}

impl WithinLimits for Profile {
    fn is_within_limits(&self) -> bool {
        // `hint_topic` has to be one of the 64 hint topics.
        has_at_most(&self.name, PETNAME_MAX_BYTES)
            && self.addresses.len() <= ADDRESSES_MAX
            && self
                .addresses
                .iter()
                .all(|address| has_at_most(address, ADDRESS_MAX_BYTES))
            && self.hint_topic < 64
    }
}

impl WithinLimits for Paired {
    fn is_within_limits(&self) -> bool {
        self.profile.is_within_limits()
    }
}

impl WithinLimits for Asked {
    fn is_within_limits(&self) -> bool {
        let all: Vec<_> = self
            .required
            .iter()
            .chain(&self.optional)
            .cloned()
            .collect();
        !all.is_empty()
            && is_valid_selection(&all)
            && self.purpose.is_well_formed()
            && has_at_most(&self.reason, TEXT_MAX_BYTES)
            && has_at_most(&self.benefit, TEXT_MAX_BYTES)
    }
}

impl WithinLimits for Doubt {
    fn is_within_limits(&self) -> bool {
        true
    }
}

impl WithinLimits for Answered {
    fn is_within_limits(&self) -> bool {
        has_at_most(&self.reason, TEXT_MAX_BYTES)
    }
}

impl WithinLimits for Granted {
    fn is_within_limits(&self) -> bool {
        !self.selectors.is_empty()
            && is_valid_selection(&self.selectors)
            && self.purpose.is_well_formed()
    }
}

impl WithinLimits for KeysChanged {
    fn is_within_limits(&self) -> bool {
        (1..=SELECTORS_MAX).contains(&self.keys.len())
            && self.keys.iter().all(|(_, epoch)| *epoch <= EPOCH_MAX)
    }
}

impl WithinLimits for Cells {
    fn is_within_limits(&self) -> bool {
        (1..=CELLS_PER_ENTRY_MAX).contains(&self.cells.len())
    }
}

impl WithinLimits for Revoked {
    fn is_within_limits(&self) -> bool {
        (1..=SELECTORS_MAX).contains(&self.selectors.len())
    }
}

impl WithinLimits for Purged {
    fn is_within_limits(&self) -> bool {
        match self {
            Self::Selectors { selectors, .. } => (1..=SELECTORS_MAX).contains(&selectors.len()),
            Self::Cells { cells, .. } => (1..=CELLS_PER_ENTRY_MAX).contains(&cells.len()),
        }
    }
}

impl WithinLimits for Read {
    fn is_within_limits(&self) -> bool {
        true
    }
}

impl WithinLimits for Served {
    fn is_within_limits(&self) -> bool {
        true
    }
}

impl WithinLimits for Used {
    fn is_within_limits(&self) -> bool {
        (1..=SELECTORS_MAX).contains(&self.lines.len())
            && self.lines.iter().all(|line| line.purpose.is_well_formed())
    }
}

impl WithinLimits for Rekey {
    fn is_within_limits(&self) -> bool {
        let is_public = |bytes: &[u8]| bytes.len() == PUBLIC_BYTES;
        let is_ciphertext = |bytes: &[u8]| bytes.len() == CIPHERTEXT_BYTES;
        match &self.step {
            RekeyStep::Start { public, .. } => is_public(public),
            RekeyStep::Reply {
                ciphertext, public, ..
            } => is_ciphertext(ciphertext) && is_public(public),
            RekeyStep::Finish { ciphertext } => is_ciphertext(ciphertext),
            RekeyStep::Done => true,
        }
    }
}

impl WithinLimits for Expired {
    fn is_within_limits(&self) -> bool {
        true
    }
}

impl WithinLimits for GaveBack {
    fn is_within_limits(&self) -> bool {
        true
    }
}

impl WithinLimits for Closed {
    fn is_within_limits(&self) -> bool {
        true
    }
}

/// Everything that a cell's seal binds it to. The receiver builds it from its own copy of the
/// grant.
#[derive(Clone, Debug)]
pub struct CellContext<'a> {
    /// The hash of the pairing handshake, which only the two sides know.
    pub relationship: &'a Hash,
    /// The lender's log.
    pub log: LogId,
    /// The grant under which the cell is sent.
    pub grant: GrantId,
    /// The selector that covers it.
    pub selector: &'a Selector,
    /// The record's pseudonym under a column selector, and `None` under a single field.
    pub record: Option<Pseudonym>,
    /// Which of the selector's keys seals it.
    pub epoch: u32,
    /// The version of the field's value.
    pub version: u64,
    /// The hash of the agreement that the grant is made under.
    pub agreement: &'a Hash,
}

impl CellContext<'_> {
    /// The associated data (AAD) with which a cell is sealed and opened, so that it opens for no
    /// other grant, field or version.
    #[must_use]
    pub fn aad(&self) -> Vec<u8> {
        self.aad_with_selector_text(&self.selector.text_parts().map(str::as_bytes))
    }

    /// Like [`Self::aad`], for a caller that already has the selector's text, in one or more
    /// pieces.
    pub(crate) fn aad_with_selector_text(&self, selector: &[&[u8]]) -> Vec<u8> {
        #[cfg(test)]
        assert_eq!(
            selector.concat(),
            self.selector.text().as_bytes(),
            "it is this selector's"
        );

        let record = self.record.map_or([0; 16], |record| *record.as_bytes());
        Aad::new(b"cell")
            .hash(self.relationship)
            .id(self.log.as_bytes())
            .id(self.grant.as_bytes())
            .joined(selector)
            .id(&record)
            .u32(self.epoch)
            .u64(self.version)
            .hash(self.agreement)
            .finish()
    }
}

/// The AAD that binds an entry's body or payload to its position in a log. `part` names which of
/// the two is sealed, `relationship` is the hash of the pairing handshake, and `previous` the hash
/// of the preceding header.
#[must_use]
pub fn entry_aad(
    part: &'static [u8],
    relationship: &Hash,
    log: LogId,
    sequence: u64,
    previous: &Hash,
) -> Vec<u8> {
    Aad::new(part)
        .hash(relationship)
        .id(log.as_bytes())
        .u64(sequence)
        .hash(previous)
        .finish()
}

/// The holder wants nothing more under this grant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GaveBack {
    /// The grant that is given back.
    pub grant: GrantId,
}

/// The grant's time is over by its lender's clock, and nothing more comes under it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Expired {
    /// The grant that has expired.
    pub grant: GrantId,
}

#[cfg(test)]
mod tests;
