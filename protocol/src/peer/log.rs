//! Appends to our signed log, and verifies the peer's (`docs/protocol/core.md` §9).
//!
//! A log is a chain of signed headers. Appending derives the body and payload keys from the chain
//! value, and replaces that value in the same commit. An entry becomes [`VerifiedEntry`] only after
//! its signature, hashes, order and seal are checked. If two different headers have the same log
//! and sequence, both are kept and the relationship is frozen.

pub mod acknowledgement;
pub(crate) mod pruned;

use allod_crypto::{
    ChainValue, CryptoRng, Domain, Padding, SecretKey, Zeroizing, open, seal, sha256,
};
use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::{LogId, Scoped},
        limits::CLOCK_AHEAD_MAX,
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{budget, capabilities, relationship::Relationship},
    step::{
        secret::StoredKey,
        store::{StoreFault, StoreResult},
        table::{EntryPart, Key},
        tx::{Misbehaviour, StepResult, Tx},
    },
    wire::{
        body::{WireBody, entry_aad},
        extras::{Automatic, Extras},
        header::{Acknowledged, ENTRY_DOMAIN, Hash, Header, LogHead, SignedHead, WireEntry},
        kind::{Draft, EntryKind},
        session::LogOffer,
    },
};

/// The position of our log to one peer.
#[derive(Debug, Serialize, Deserialize)]
pub struct OwnLog {
    /// Its id.
    pub log: LogId,
    /// The sequence of the next entry.
    pub next_sequence: u64,
    /// The hash of its newest header, or zeros if it is empty.
    #[serde(deserialize_with = "crate::model::codec::array")]
    pub last_hash: Hash,
    /// The ratchet from which the next entry's keys are derived.
    chain: StoredKey,
    /// The peer has verified everything up to here, durably.
    pub acknowledged: u64,
}

/// The position of a peer's log to us.
#[derive(Debug, Serialize, Deserialize)]
pub struct PeerLog {
    /// Its id.
    pub log: LogId,
    /// The sequence of the next entry that we can accept.
    pub next_sequence: u64,
    /// The hash of the newest header that we verified, or zeros if there is none.
    #[serde(deserialize_with = "crate::model::codec::array")]
    pub last_hash: Hash,
    /// The ratchet from which the next entry's keys are derived.
    chain: StoredKey,
    /// The newest head that we rely on. It never goes back.
    pub head: Option<KnownHead>,
    /// When we last heard from the peer, by our clock.
    pub last_seen: Option<Timestamp>,
    /// The log of ours and the sequence that the peer's newest entry acknowledges. Later entries
    /// must not acknowledge less.
    receipt: Option<(LogId, u64)>,
    /// The bytes of its entries that count towards the size limit of a peer's log.
    pub size_bytes: u64,
}

impl OwnLog {
    /// Whether it has entries that the peer has not acknowledged.
    pub(crate) fn has_unacknowledged(&self) -> bool {
        self.acknowledged + 1 < self.next_sequence
    }

    /// The sequence in our current log that the peer must acknowledge for this entry of ours to
    /// count as delivered. That is the entry's own, unless a restore has ended its log. Then it is
    /// 1, since the first entry of the new log states all that is still open.
    pub(crate) fn current_sequence_of(&self, (log, sequence): (LogId, u64)) -> u64 {
        if log == self.log { sequence } else { 1 }
    }

    /// Whether the peer has acknowledged an entry of ours, given by its log and sequence. For an
    /// entry of a log that a restore ended, it has to acknowledge the first entry of the current
    /// log.
    pub(crate) fn is_acknowledged(&self, entry: (LogId, u64)) -> bool {
        self.current_sequence_of(entry) <= self.acknowledged
    }

    /// Replaces the secret chain value with random bytes, in the copy of the row that goes into a
    /// backup.
    pub(crate) fn scramble_chain(&mut self, rng: &mut dyn CryptoRng) {
        self.chain = StoredKey::random(rng);
    }
}

impl PeerLog {
    /// The last contact, from which the peer's lease is counted.
    ///
    /// A clock of ours that was behind at that contact made no lease shorter, so the time of the
    /// peer's head counts too.
    pub(crate) fn last_contact(&self) -> Option<Timestamp> {
        self.last_seen.max(self.head.map(|head| head.at))
    }

    /// Replaces the secret chain value with random bytes, in the copy of the row that goes into a
    /// backup.
    pub(crate) fn scramble_chain(&mut self, rng: &mut dyn CryptoRng) {
        self.chain = StoredKey::random(rng);
    }
}

/// A head that was verified, with all entries up to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KnownHead {
    /// The sequence of the log's newest entry at that time.
    pub sequence: u64,
    /// When it was signed, by its writer's clock.
    pub at: Timestamp,
    /// Until when we may rely on it.
    pub until: Timestamp,
}

impl KnownHead {
    /// Whether this head was signed after `other`. It compares sequences first, since a longer log
    /// was signed later, whatever its writer's clock showed.
    fn is_newer_than(self, other: Self) -> bool {
        (self.sequence, self.at, self.until) > (other.sequence, other.at, other.until)
    }
}

impl Coded for OwnLog {}
impl Coded for PeerLog {}

/// The key of one entry's body, which is stored so that the body can be read again.
#[derive(Debug, Serialize, Deserialize)]
struct BodyKey(StoredKey);

impl Coded for BodyKey {}

/// A peer's entry whose signature, chain, hashes and seal were verified by [`receive`].
#[derive(Debug)]
pub struct VerifiedEntry {
    sequence: u64,
    body: WireBody,
    payload: Option<Zeroizing<Vec<u8>>>,
}

impl VerifiedEntry {
    /// Its sequence in the log.
    #[must_use]
    pub fn sequence(&self) -> u64 {
        self.sequence
    }

    /// Its body, not yet decoded by kind.
    #[must_use]
    pub fn body(&self) -> &WireBody {
        &self.body
    }

    /// Its payload, if that came with it.
    #[must_use]
    pub fn payload(&self) -> Option<&Zeroizing<Vec<u8>>> {
        self.payload.as_ref()
    }

    pub(crate) fn take_payload(&mut self) -> Option<Zeroizing<Vec<u8>>> {
        self.payload.take()
    }
}

/// What became of an entry that came in.
#[derive(Debug)]
pub enum EntryReceived {
    /// It is new, and was stored.
    New(Box<VerifiedEntry>),
    /// We already have it.
    Known,
    /// Entries before it are missing.
    TooEarly,
    /// It contradicts what the same writer signed before. Both are kept.
    Fork,
}

/// Makes the rows of both logs of a new relationship.
pub fn create_both(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    own_chain: StoredKey,
    peer_chain: StoredKey,
) {
    let own = OwnLog {
        log: relationship.my_first_log,
        next_sequence: 1,
        last_hash: [0; 32],
        chain: own_chain,
        acknowledged: 0,
    };
    tx.put(&Key::own_log(relationship.id), &own);

    let peer_log = PeerLog {
        log: relationship.their_first_log,
        next_sequence: 1,
        last_hash: [0; 32],
        chain: peer_chain,
        size_bytes: 0,
        head: None,
        last_seen: None,
        receipt: None,
    };
    tx.put(&Key::their_log(relationship.id), &peer_log);
}

/// Begins a new log of ours, and returns its first chain value. The former log is kept unchanged.
pub fn begin_own_log(tx: &mut Tx<'_>, relationship: &Relationship) -> StoredKey {
    let log = LogId::random(tx.rng);
    let chain = StoredKey::from_key(&SecretKey::random(tx.rng));
    let own = OwnLog {
        log,
        next_sequence: 1,
        last_hash: [0; 32],
        chain: chain.duplicate(),
        acknowledged: 0,
    };
    tx.put(&Key::own_log(relationship.id), &own);
    chain
}

/// Switches to the new, empty log that a restored peer has offered, with this id and first chain
/// value.
pub(crate) fn begin_peer_log(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    log: LogId,
    chain: &[u8; 32],
) -> StoreResult<()> {
    let former = load_peer(tx, relationship)?;
    let last_seen = former.last_seen;
    let size_bytes = budget::carried_over_bytes(tx, relationship, former.size_bytes)?;
    let chain = StoredKey::from_bytes(chain);
    let peer_log = PeerLog {
        log,
        next_sequence: 1,
        last_hash: [0; 32],
        chain,
        head: None,
        last_seen,
        receipt: None,
        size_bytes,
    };
    tx.put(&Key::their_log(relationship.id), &peer_log);
    Ok(())
}

/// Removes both logs of a relationship that was never confirmed: they hold one entry a side at
/// most.
pub fn erase(tx: &mut Tx<'_>, relationship: &Relationship) -> StoreResult<()> {
    for log in [relationship.my_first_log, relationship.their_first_log] {
        let log = relationship.id.scope(log);
        for (key, _) in tx.scan_raw(&Key::entries_of(log), None, 64)? {
            tx.delete(&key);
        }
        tx.delete(&Key::entry_key(log, 1, EntryPart::Body));
    }

    tx.delete(&Key::capabilities(relationship.id));
    tx.delete(&Key::own_log(relationship.id));
    tx.delete(&Key::their_log(relationship.id));
    Ok(())
}

/// Reads the position of our log.
pub fn load_own(tx: &Tx<'_>, relationship: &Relationship) -> StoreResult<OwnLog> {
    tx.get(&Key::own_log(relationship.id))?
        .ok_or_else(missing_log_fault)
}

/// Reads the position of the peer's log.
pub fn load_peer(tx: &Tx<'_>, relationship: &Relationship) -> StoreResult<PeerLog> {
    tx.get(&Key::their_log(relationship.id))?
        .ok_or_else(missing_log_fault)
}

fn missing_log_fault() -> StoreFault {
    StoreFault::damaged("a log is missing")
}

fn missing_entry_fault() -> StoreFault {
    StoreFault::damaged("an entry is missing")
}

/// The keys of one entry, and the position that its seals bind it to.
struct EntryCipher<'a> {
    /// The hash of the pairing handshake.
    tag: &'a Hash,
    log: LogId,
    sequence: u64,
    previous: Hash,
    body_key: SecretKey,
    payload_key: SecretKey,
}

impl<'a> EntryCipher<'a> {
    /// Advances a log's ratchet by one entry. Returns that entry's cipher and the next chain value.
    fn derive(
        relationship: &'a Relationship,
        log: LogId,
        sequence: u64,
        previous: Hash,
        chain: &StoredKey,
    ) -> (Self, StoredKey) {
        let (next_chain, body_key, payload_key) =
            ChainValue::from_bytes(*chain.bytes()).advance(log.as_bytes(), sequence);
        let cipher = Self {
            tag: &relationship.tag,
            log,
            sequence,
            previous,
            body_key,
            payload_key,
        };
        (cipher, StoredKey::from_bytes(&next_chain.to_bytes()))
    }

    /// The associated data that binds one part of the entry, `body` or `payload`, to its
    /// relationship and its position in the log.
    fn aad(&self, part: &'static [u8]) -> Vec<u8> {
        entry_aad(part, self.tag, self.log, self.sequence, &self.previous)
    }

    fn seal_body(&self, body: &WireBody, rng: &mut dyn CryptoRng) -> Vec<u8> {
        let aad = self.aad(b"body");
        seal(
            &self.body_key,
            Domain::EntryBody,
            &aad,
            &body.encode(),
            Padding::Padme,
            rng,
        )
    }

    fn seal_payload(&self, payload: &[u8], rng: &mut dyn CryptoRng) -> Vec<u8> {
        let aad = self.aad(b"payload");
        seal(
            &self.payload_key,
            Domain::EntryPayload,
            &aad,
            payload,
            Padding::Padme,
            rng,
        )
    }

    fn open_body(&self, header: &Header, sealed: &[u8]) -> Result<WireBody, Misbehaviour> {
        let aad = self.aad(b"body");
        let plain = open(
            &self.body_key,
            Domain::EntryBody,
            &aad,
            sealed,
            Padding::Padme,
        )
        .map_err(|_| Misbehaviour::Forged)?;
        WireBody::decode_under(header, &plain).map_err(|_| Misbehaviour::Malformed)
    }

    fn open_payload(&self, sealed: &[u8]) -> Result<Zeroizing<Vec<u8>>, Misbehaviour> {
        let aad = self.aad(b"payload");
        open(
            &self.payload_key,
            Domain::EntryPayload,
            &aad,
            sealed,
            Padding::Padme,
        )
        .map_err(|_| Misbehaviour::Forged)
    }
}

/// Appends an entry to our log, and returns its sequence. It is sent after the step is committed.
///
/// # Errors
/// [`Refusal::TooMuchToSay`] if it exceeds the limits, since the peer could never read past it.
pub fn append(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    body: impl Into<Draft>,
    payload: Option<&[u8]>,
) -> StepResult<u64> {
    append_with_extras(tx, relationship, body, &Extras::default(), payload)
}

/// Appends a `Revoked`, `Closed` or `GaveBack` that only repeats an earlier end.
pub(crate) fn append_repeat(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    body: impl Into<Draft>,
) -> StepResult<u64> {
    let extras = Extras::default().with(&Automatic::REPEAT);
    append_with_extras(tx, relationship, body, &extras, None)
}

/// Appends an entry whose body ends with extras.
///
/// # Errors
/// As [`append`]. Both also fail with [`Refusal::PeerTooOld`] if the peer has not announced that it
/// reads such a body.
pub fn append_with_extras(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    body: impl Into<Draft>,
    extras: &Extras,
    payload: Option<&[u8]>,
) -> StepResult<u64> {
    append_draft(tx, relationship, body.into(), extras, payload)
}

/// Seals, signs and stores the next entry of our log. It is not generic, so that it is compiled
/// once for all kinds of bodies.
fn append_draft(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    body: Draft,
    extras: &Extras,
    payload: Option<&[u8]>,
) -> StepResult<u64> {
    if !body.is_within_limits || !extras.are_within_limits(body.kind) {
        return Err(Refusal::TooMuchToSay {}.into());
    }

    if let Some(version) = body.version
        && !capabilities::peer_reads(tx, relationship.id, (body.kind, version), extras)?
    {
        return Err(Refusal::PeerTooOld {
            peer: relationship.petname.clone(),
        }
        .into());
    }

    let own = load_own(tx, relationship)?;
    let peer_log = load_peer(tx, relationship)?;
    let sequence = own.next_sequence;
    let wire_body = WireBody {
        kind: body.kind,
        at: tx.wall(),
        acknowledged: Acknowledged {
            log: peer_log.log,
            sequence: peer_log.next_sequence - 1,
            hash: peer_log.last_hash,
        },
        bytes: extras.append_to(body.bytes),
    };

    let (cipher, next_chain) =
        EntryCipher::derive(relationship, own.log, sequence, own.last_hash, &own.chain);
    let sealed_body = cipher.seal_body(&wire_body, tx.rng);
    let sealed_payload = payload.map(|payload| cipher.seal_payload(payload, tx.rng));

    let header = Header {
        log: own.log,
        sequence,
        previous: own.last_hash,
        body_hash: sha256(&[&sealed_body]),
        body_bytes: length_u32(&sealed_body),
        payload_bytes: sealed_payload.as_deref().map_or(0, length_u32),
        long: None,
    };
    if !header.is_within_limits() {
        return Err(Refusal::TooMuchToSay {}.into());
    }

    let signature = relationship.sign(tx, ENTRY_DOMAIN, &header.to_bytes());
    store_entry(
        tx,
        relationship,
        &header,
        &signature,
        sealed_body,
        &cipher.body_key,
    );

    if let Some(sealed) = sealed_payload {
        tx.put_raw(
            &Key::entry(relationship.id.scope(own.log), sequence, EntryPart::Payload),
            sealed,
        );
    }

    let own = OwnLog {
        next_sequence: sequence + 1,
        last_hash: header.hash(),
        chain: next_chain,
        ..own
    };
    tx.put(&Key::own_log(relationship.id), &own);
    tx.note_has_news(relationship.id);
    Ok(sequence)
}

fn length_u32(bytes: &[u8]) -> u32 {
    u32::try_from(bytes.len()).expect("entries are capped far below 4 GiB")
}

/// Stores an entry's signed header, its sealed body and the body's key.
fn store_entry(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    header: &Header,
    signature: &[u8; 64],
    sealed_body: Vec<u8>,
    body_key: &SecretKey,
) {
    let log = relationship.id.scope(header.log);
    let signed = [header.to_bytes().as_slice(), signature].concat();
    tx.put_raw(&Key::entry(log, header.sequence, EntryPart::Header), signed);
    tx.put_raw(
        &Key::entry(log, header.sequence, EntryPart::Body),
        sealed_body,
    );
    tx.put(
        &Key::entry_key(log, header.sequence, EntryPart::Body),
        &BodyKey(StoredKey::from_key(body_key)),
    );
}

/// Replaces the chain value from which the keys of our next entries are derived.
pub(crate) fn change_own_chain(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    chain: StoredKey,
) -> StoreResult<()> {
    let own = load_own(tx, relationship)?;
    tx.put(&Key::own_log(relationship.id), &OwnLog { chain, ..own });
    Ok(())
}

/// Replaces the chain value from which the keys of the peer's next entries are derived.
pub(crate) fn change_peer_chain(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    chain: StoredKey,
) -> StoreResult<()> {
    let peer_log = load_peer(tx, relationship)?;
    tx.put(
        &Key::their_log(relationship.id),
        &PeerLog { chain, ..peer_log },
    );
    Ok(())
}

/// Recomputes and stores the current chain value of the peer's log, which no backup holds. It
/// starts from the offer that began the log, and advances once for each entry that we have.
pub(crate) fn recover_peer_chain(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    offer: &LogOffer,
) -> StoreResult<()> {
    let mut chain = ChainValue::from_bytes(offer.chain);
    for sequence in 1..load_peer(tx, relationship)?.next_sequence {
        (chain, _, _) = chain.advance(offer.log.as_bytes(), sequence);
    }
    change_peer_chain(tx, relationship, StoredKey::from_bytes(&chain.to_bytes()))
}

/// Drops the payload of one of our entries, so that it is never sent again.
pub fn drop_payload(tx: &mut Tx<'_>, log: Scoped<LogId>, sequence: u64) {
    tx.delete(&Key::entry(log, sequence, EntryPart::Payload));
}

/// Verifies and stores one entry of the other side.
///
/// # Errors
/// `StepError::Misbehaved` if it does not verify. Nothing of it is stored then.
pub fn receive(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    entry: &WireEntry,
) -> StepResult<EntryReceived> {
    let header = entry
        .verify(&relationship.their_key())
        .ok_or(Misbehaviour::Forged)?;
    let peer_log = load_peer(tx, relationship)?;
    if header.log != peer_log.log {
        return Err(Misbehaviour::NotAllowed.into());
    }

    let log = relationship.id.scope(peer_log.log);
    if header.sequence < peer_log.next_sequence {
        let stored = pruned::header_unless_pruned(tx, log, header.sequence)?;
        if stored.is_none_or(|stored| stored.hash() == header.hash()) {
            return Ok(EntryReceived::Known);
        }
        store_fork_proof(tx, log, header.sequence, entry)?;
        return Ok(EntryReceived::Fork);
    }

    if header.sequence > peer_log.next_sequence {
        return Ok(EntryReceived::TooEarly);
    }

    if header.previous != peer_log.last_hash {
        // It follows a different header than the one that we verified, so its signer has two
        // histories.
        store_fork_proof(tx, log, header.sequence - 1, entry)?;
        return Ok(EntryReceived::Fork);
    }

    let (cipher, next_chain) = EntryCipher::derive(
        relationship,
        peer_log.log,
        header.sequence,
        peer_log.last_hash,
        &peer_log.chain,
    );
    let wire = cipher.open_body(&header, &entry.body)?;
    let receipt = acknowledgement::check_signed(tx, relationship, &peer_log, &wire.acknowledged)?;
    let payload = if entry.payload.is_empty() {
        None
    } else {
        Some(cipher.open_payload(&entry.payload)?)
    };

    let signature: &[u8; 64] = entry
        .signature
        .as_slice()
        .try_into()
        .expect("a verified signature has 64 bytes");
    store_entry(
        tx,
        relationship,
        &header,
        signature,
        entry.body.clone(),
        &cipher.body_key,
    );

    let charged_bytes = budget::ROW_BYTES + entry.size_bytes() as u64;
    let peer_log = PeerLog {
        next_sequence: header.sequence + 1,
        last_hash: header.hash(),
        chain: next_chain,
        receipt,
        size_bytes: peer_log.size_bytes.saturating_add(charged_bytes),
        ..peer_log
    };
    tx.put(&Key::their_log(relationship.id), &peer_log);
    Ok(EntryReceived::New(Box::new(VerifiedEntry {
        sequence: header.sequence,
        body: wire,
        payload,
    })))
}

/// Loads an entry of the peer's current log that [`receive`] verified earlier. The log stores no
/// payload of the peer's, so the caller passes it.
pub(crate) fn reload_verified(
    tx: &Tx<'_>,
    relationship: &Relationship,
    sequence: u64,
    payload: Option<Zeroizing<Vec<u8>>>,
) -> StepResult<VerifiedEntry> {
    let log = load_peer(tx, relationship)?.log;
    let wire = load_body(tx, relationship, log, sequence)?.ok_or_else(missing_entry_fault)?;
    Ok(VerifiedEntry {
        sequence,
        body: wire,
        payload,
    })
}

/// Verifies and opens the first entry of an offered log. Nothing is stored.
pub(crate) fn open_first_entry(
    relationship: &Relationship,
    offer: &LogOffer,
    first: &WireEntry,
) -> Result<WireBody, Misbehaviour> {
    let header = first
        .verify(&relationship.their_key())
        .ok_or(Misbehaviour::Forged)?;
    let chain = StoredKey::from_bytes(&offer.chain);
    let (cipher, _) = EntryCipher::derive(relationship, offer.log, 1, [0; 32], &chain);
    cipher.open_body(&header, &first.body)
}

/// Stores the evidence of a fork: the peer's signed header that we hold at this sequence, and the
/// signed header of a `second` entry that contradicts it.
fn store_fork_proof(
    tx: &mut Tx<'_>,
    log: Scoped<LogId>,
    sequence: u64,
    second: &WireEntry,
) -> StoreResult<()> {
    let first = tx
        .get_raw(&Key::entry(log, sequence, EntryPart::Header))?
        .unwrap_or_default();
    let proof = [first.as_slice(), &second.header, &second.signature].concat();
    tx.put_raw(&Key::fork_proof(log, sequence), proof);
    Ok(())
}

/// Stores the evidence of a fork: the peer's signed header that we hold at this sequence, and a
/// signed head that contradicts it.
fn store_head_fork_proof(
    tx: &mut Tx<'_>,
    log: Scoped<LogId>,
    sequence: u64,
    second: &SignedHead,
) -> StoreResult<()> {
    let first = tx
        .get_raw(&Key::entry(log, sequence, EntryPart::Header))?
        .unwrap_or_default();
    tx.put_raw(
        &Key::fork_proof(log, sequence),
        [first, second.encode()].concat(),
    );
    Ok(())
}

/// Reads the header of a stored entry.
pub fn load_header(tx: &Tx<'_>, log: Scoped<LogId>, sequence: u64) -> StoreResult<Option<Header>> {
    let Some(stored) = tx.get_raw(&Key::entry(log, sequence, EntryPart::Header))? else {
        return Ok(None);
    };
    let (header, _) = Header::from_signed(&stored).ok_or_else(unreadable_header_fault)?;
    Ok(Some(header))
}

fn unreadable_header_fault() -> StoreFault {
    StoreFault::damaged("an entry's header cannot be read")
}

/// Reads one of our entries as it is sent, or one of the peer's as it was received.
pub fn load_wire_entry(
    tx: &Tx<'_>,
    log: Scoped<LogId>,
    sequence: u64,
) -> StoreResult<Option<WireEntry>> {
    let Some(signed) = tx.get_raw(&Key::entry(log, sequence, EntryPart::Header))? else {
        return Ok(None);
    };

    let body = tx
        .get_raw(&Key::entry(log, sequence, EntryPart::Body))?
        .unwrap_or_default();
    let payload = tx
        .get_raw(&Key::entry(log, sequence, EntryPart::Payload))?
        .unwrap_or_default();
    let (header, signature) = signed
        .split_last_chunk::<64>()
        .ok_or_else(unreadable_header_fault)?;
    Ok(Some(WireEntry {
        header: header.to_vec(),
        signature: signature.to_vec(),
        body,
        payload,
    }))
}

/// Reads a stored entry's body, and opens it with its stored key.
pub fn load_body(
    tx: &Tx<'_>,
    relationship: &Relationship,
    log: LogId,
    sequence: u64,
) -> StoreResult<Option<WireBody>> {
    let damaged = || StoreFault::damaged("an entry's body does not open");
    let scoped = relationship.id.scope(log);
    let Some(header) = load_header(tx, scoped, sequence)? else {
        return Ok(None);
    };

    let sealed = tx
        .get_raw(&Key::entry(scoped, sequence, EntryPart::Body))?
        .ok_or_else(damaged)?;
    let BodyKey(key) = tx
        .get(&Key::entry_key(scoped, sequence, EntryPart::Body))?
        .ok_or_else(damaged)?;

    let aad = entry_aad(b"body", &relationship.tag, log, sequence, &header.previous);
    let plain = open(&key.key(), Domain::EntryBody, &aad, &sealed, Padding::Padme)
        .map_err(|_| damaged())?;
    let wire = WireBody::decode_under(&header, &plain).map_err(|_| damaged())?;
    Ok(Some(wire))
}

/// Reads and decodes a stored entry's body, if it is of this kind.
pub(crate) fn load_body_as<T: EntryKind>(
    tx: &Tx<'_>,
    peer: &Relationship,
    log: LogId,
    sequence: u64,
) -> StoreResult<Option<T>> {
    Ok(load_body(tx, peer, log, sequence)?.and_then(|wire| wire.decode_as()))
}

/// Signs our log's head, which the peer may rely on until `until`.
pub(crate) fn sign_head(
    tx: &Tx<'_>,
    relationship: &Relationship,
    until: Timestamp,
) -> StoreResult<SignedHead> {
    let own = load_own(tx, relationship)?;
    let head = LogHead {
        log: own.log,
        sequence: own.next_sequence - 1,
        hash: own.last_hash,
        at: tx.wall(),
        until,
    };
    Ok(head.sign_with(|domain, bytes| relationship.sign(tx, domain, bytes)))
}

/// What became of a head that came in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HeadReceived {
    /// We have all entries up to it, and rely on it.
    Accepted,
    /// Entries up to it are still missing, so it is not relied on.
    Ahead,
    /// It is no newer than what we already know.
    Old,
    /// It has the same history, but a lower sequence than the head that we rely on.
    Lower,
    /// It is too far ahead of our clock to be relied on. The entries that came with it still count.
    FromTheFuture,
    /// It contradicts what the same writer signed before.
    Fork,
}

/// Verifies and stores a head, after the entries that came with it. One that is lower than what we
/// know is never relied on.
///
/// # Errors
/// `StepError::Misbehaved` if it is forged or of another log.
pub fn receive_head(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    signed: &SignedHead,
) -> StepResult<HeadReceived> {
    let head = signed
        .verify(&relationship.their_key())
        .ok_or(Misbehaviour::Forged)?;
    let mut peer_log = load_peer(tx, relationship)?;
    if head.log != peer_log.log {
        return Err(Misbehaviour::NotAllowed.into());
    }
    if head.sequence >= peer_log.next_sequence {
        return Ok(HeadReceived::Ahead);
    }

    let our_hash = if head.sequence == 0 {
        [0; 32]
    } else if head.sequence + 1 == peer_log.next_sequence {
        peer_log.last_hash
    } else if let Some(header) =
        pruned::header_unless_pruned(tx, relationship.id.scope(peer_log.log), head.sequence)?
    {
        header.hash()
    } else {
        return Ok(HeadReceived::Old);
    };

    if our_hash != head.hash {
        store_head_fork_proof(
            tx,
            relationship.id.scope(peer_log.log),
            head.sequence,
            signed,
        )?;
        return Ok(HeadReceived::Fork);
    }
    if head.at > tx.wall().after(CLOCK_AHEAD_MAX) {
        return Ok(HeadReceived::FromTheFuture);
    }

    if peer_log
        .head
        .is_some_and(|known| head.sequence < known.sequence)
    {
        return Ok(HeadReceived::Lower);
    }

    let received = KnownHead {
        sequence: head.sequence,
        at: head.at,
        until: head.until,
    };
    // Requests and answers of one session can overtake each other, so a head below what we verified
    // is only stale.
    let is_stale = head.sequence + 1 < peer_log.next_sequence;
    if is_stale
        || peer_log
            .head
            .is_some_and(|known| !received.is_newer_than(known))
    {
        return Ok(HeadReceived::Old);
    }
    peer_log.head = Some(received);

    // This is stored now because a crash skips the end of the session, and the lease shown for the
    // peer depends on it.
    peer_log.last_seen = Some(tx.wall());
    tx.put(&Key::their_log(relationship.id), &peer_log);
    Ok(HeadReceived::Accepted)
}

/// Records that we have just heard from the peer.
pub fn mark_peer_seen(tx: &mut Tx<'_>, relationship: &Relationship) -> StoreResult<()> {
    let mut peer_log = load_peer(tx, relationship)?;
    peer_log.last_seen = Some(tx.wall());
    tx.put(&Key::their_log(relationship.id), &peer_log);
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        dispatch::kinds::Body, engine::fixtures::Ours, exchanges::rekey, model::id::RelationshipId,
        peer::relationship::Side, step::command::PeerState,
    };

    fn logs(ours: &mut Ours, id: RelationshipId) -> (OwnLog, PeerLog) {
        ours.sees(|tx| {
            let relationship = Relationship::load(tx, id).unwrap();
            (
                load_own(tx, &relationship).unwrap(),
                load_peer(tx, &relationship).unwrap(),
            )
        })
    }

    /// The chain value that somebody with a copy of `chain` reaches after these entries.
    fn followed(chain: &StoredKey, log: LogId, entries: std::ops::Range<u64>) -> StoredKey {
        let mut chain = ChainValue::from_bytes(*chain.bytes());
        for sequence in entries {
            chain = chain.advance(log.as_bytes(), sequence).0;
        }
        StoredKey::from_bytes(&chain.to_bytes())
    }

    #[test]
    fn a_holder_can_put_any_value_under_the_lenders_signature_and_so_proves_none() {
        let (mut ours, mut peers) = Ours::with(Side::Scanner, &["one"], PeerState::Paired);
        let peer = &mut peers[0];
        let (_, their) = logs(&mut ours, peer.ours);
        let sequence = peer.writes(
            &Body::Closed(crate::wire::body::Closed {}),
            Some(b"ana@example.org"),
        );
        let mut entry = peer.entries(sequence..=sequence).remove(0);
        let shown = ours.sees(|tx| {
            let relationship = Relationship::load(tx, peer.ours).unwrap();
            let (_, _, key) = ChainValue::from_bytes(*their.chain.bytes())
                .advance(their.log.as_bytes(), sequence);
            let aad = entry_aad(
                b"payload",
                &relationship.tag,
                their.log,
                sequence,
                &their.last_hash,
            );

            entry.payload = seal(
                &key,
                Domain::EntryPayload,
                &aad,
                b"made up",
                Padding::Padme,
                tx.rng,
            );
            receive(tx, &relationship, &entry)
        });

        let Ok(EntryReceived::New(verified)) = shown else {
            panic!("the signature tells the true value: {shown:?}")
        };
        assert_eq!(verified.payload.unwrap().as_slice(), b"made up");
    }

    #[test]
    fn whoever_copied_a_home_follows_its_logs_until_the_keys_change() {
        let (mut ours, mut peers) = Ours::with(Side::Scanner, &["one"], PeerState::Paired);
        let peer = &mut peers[0];
        let (mine, its) = logs(&mut ours, peer.ours);
        for keys_change in [false, true] {
            if keys_change {
                let start = peer.step(|tx, mut relationship| {
                    relationship.rekeyed_at = Timestamp::from_millis(0);
                    rekey::start_if_due(tx, &mut relationship).unwrap();
                    load_own(tx, &relationship).unwrap().next_sequence - 1
                });
                peer.says_entry(&mut ours, start);
                peer.says_entry(&mut ours, start + 1);
            } else {
                let something = Body::Unknown {
                    kind: 999,
                    bytes: vec![1],
                };
                peer.claims(&mut ours, &something, None).unwrap();
                ours.wrote(peer, &something);
            }

            let (mine_now, its_now) = logs(&mut ours, peer.ours);
            let mine_followed = followed(
                &mine.chain,
                mine.log,
                mine.next_sequence..mine_now.next_sequence,
            );
            let its_followed = followed(
                &its.chain,
                its.log,
                its.next_sequence..its_now.next_sequence,
            );
            let follows = (
                mine_now.chain == mine_followed,
                its_now.chain == its_followed,
            );
            assert_eq!(
                follows,
                (!keys_change, !keys_change),
                "(our log, the peer's)"
            );
        }
    }
}
