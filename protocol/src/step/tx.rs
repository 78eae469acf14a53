//! The transaction of one step, with its reads, pending writes and effects.
//!
//! Rows are sealed only here, each under the key of its bucket. The row's store key is the AAD, so
//! that no row opens in another's place. A refused step is dropped whole and writes nothing.

pub(crate) mod packs;
mod scans;

use std::{
    cell::{Cell, OnceCell, RefCell},
    collections::{BTreeMap, BTreeSet},
    rc::Rc,
};

use allod_crypto::{Domain, KeyedHmac, Padding, Vault, Zeroizing, open, seal_with_prefix};
use rand_core::CryptoRng;

use self::packs::OpenPacks;
use crate::{
    model::{
        audit::PendingAudit,
        codec::Coded,
        id::{AskId, GrantId, InvitationId, Pseudonym, RelationshipId, Scoped},
        limit::Limit,
        limits::LIGHT_ROWS_BYTES,
        parcel_code::ParcelCode,
        path::{FieldName, Kind, RecordPath, Selector},
        refusal::Refusal,
        relay::QuoteRequestId,
        time::{Now, Timestamp},
        value::Value,
    },
    step::{
        answer::{AnyOutput, FieldView, RecordRemoval, Ticket, WatchEvent, WrittenField},
        effect::Effect,
        pack::Plaintext,
        store::{Batch, Overlay, StoreFault, StoreResult, View},
        table::{Key, Sealing, Table},
    },
    wire::body::Served,
};

pub(crate) use self::scans::id_prefixes;

/// The result of a step, or of a part of one.
pub type StepResult<T> = Result<T, StepError>;

/// Why a step failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StepError {
    /// Our caller asked for something that cannot be done.
    Refused(Refusal),
    /// The other node broke the protocol: what it sent is dropped, and its link closed.
    Misbehaved(Misbehaviour),
    /// The store cannot be relied on: the process stops.
    Fault(StoreFault),
}

impl StepError {
    /// Converts the error of a step that no caller caused. A refusal then means that the store is
    /// damaged.
    #[must_use]
    pub(crate) fn into_fault(self) -> StoreFault {
        match self {
            Self::Fault(fault) => fault,
            Self::Refused(_) | Self::Misbehaved(_) => {
                StoreFault::damaged("what is stored is refused")
            }
        }
    }
}

/// A protocol violation by another node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Misbehaviour {
    /// A message is malformed or not canonical.
    Malformed,
    /// A signature, seal or hash does not verify.
    Forged,
    /// The sender is not allowed to do this.
    NotAllowed,
}

impl From<Refusal> for StepError {
    fn from(refusal: Refusal) -> Self {
        Self::Refused(refusal)
    }
}

impl From<StoreFault> for StepError {
    fn from(fault: StoreFault) -> Self {
        Self::Fault(fault)
    }
}

impl From<Misbehaviour> for StepError {
    fn from(misbehaviour: Misbehaviour) -> Self {
        Self::Misbehaved(misbehaviour)
    }
}

/// A change that a step reports to the engine, because it affects the engine's state in memory.
#[derive(Debug)]
pub enum Note {
    /// Something is due at this time.
    Deadline(Timestamp),
    /// The peer asked for something.
    AskReceived(RelationshipId, AskId),
    /// The peer confirmed the pairing.
    PairingConfirmed(RelationshipId),
    /// The peer sent a new profile.
    ProfileReceived(RelationshipId),
    /// The key of its hints may have changed.
    Rekeyed(RelationshipId),
    /// We expect to believe a node that claims to be this peer, so that node is to be dialled.
    ClaimantExpected(RelationshipId),
    /// The profile that we announce to peers has changed.
    ProfileChanged,
    /// A relay of ours was added, changed or removed.
    RelaysChanged,
    /// The relationship or a grant of ours has ended, and the peer is to be dialled until it has
    /// our entries.
    Ended(RelationshipId),
    /// The recall for this peer has changed, or the routes that it can take.
    RecallChanged(RelationshipId),
    /// One of our limits was reached, by this peer if it is known.
    LimitReached(Limit, Option<RelationshipId>),
    /// Something may be due for this quote request.
    QuoteRequestDue(QuoteRequestId),
    /// This customer has checked in with this invitation.
    InvitationClaimed(InvitationId, RelationshipId),
    /// This invitation was made, used or cancelled, so its card is to be filed anew.
    InvitationChanged(InvitationId),
    /// Something that the cards of our codes say has changed.
    CardsChanged,
    /// A choice no longer wants this invitation.
    InvitationDropped(InvitationId),
    /// The peer answered a live read. The value has no path yet, and a forged one counts only if a
    /// read waits for it.
    Served {
        /// The lender.
        peer: RelationshipId,
        /// Its answer.
        body: Served,
        /// When it answered, by its own clock.
        at: Timestamp,
        /// The opened value, if the answer has one.
        value: Option<Box<StepResult<FieldView>>>,
    },
}

/// A change that a step makes to our own records. The keys of its writes are blinded, so they don't
/// show it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RecordChange {
    /// This record was written or removed, or its given values began to count as our own.
    Record(RecordPath),
    /// We said yes or no to all that this giver gave of this kind.
    Gift(RelationshipId, Kind),
}

/// A cell of a grant that we hold, which a step has written or deleted.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ChangedCell {
    pub(crate) grant: Scoped<GrantId>,
    /// The index of its selector in the grant.
    pub(crate) selector: u16,
    /// The record's pseudonym, if the selector is a column.
    pub(crate) record: Option<Pseudonym>,
}

/// The transaction of one step. Reads see its own pending writes. The engine creates one for each
/// event, and [`Tx::finish`] turns it into the writes and effects for the driver.
pub struct Tx<'a> {
    view: &'a dyn View,
    vault: &'a Vault,
    /// The random source of this step.
    pub rng: &'a mut dyn CryptoRng,
    /// Both clocks, as of this step.
    pub now: Now,
    batch: Batch,
    effects: Vec<Effect>,
    peers_with_news: BTreeSet<RelationshipId>,
    erased: Vec<RelationshipId>,
    started_job: bool,
    notes: Vec<Note>,
    /// Fields of ours that a peer's entry changed. Their followers are notified at the end of the
    /// step.
    pub(crate) received_fields: Vec<WrittenField>,
    /// When the engine was started. What a peer wrote before that has waited for us.
    pub(crate) started_at: Timestamp,
    /// The customers whose check-ins in this step have waited for us, and when each tapped.
    pub(crate) late_check_ins: Vec<(RelationshipId, Timestamp)>,
    /// What a task removed of our records. The engine notifies their followers and shreds the old
    /// bytes.
    pub(crate) removed_records: Vec<RecordRemoval>,
    /// The grants for which a task made something due. The engine sends it.
    pub(crate) due_grants: BTreeSet<(RelationshipId, GrantId)>,
    /// What it changed of our records, for the search index and for watchers.
    pub(crate) changed_records: Vec<RecordChange>,
    /// Whether its command only notes routine work, and so calls for no new backup.
    pub(crate) is_routine: bool,
    /// The lenders whose loans to us are looked at for watchers, each with its changed cells.
    pub(crate) changed_loans: BTreeMap<RelationshipId, Vec<ChangedCell>>,
    /// Who gave its command, and what they did.
    pub(crate) audit: PendingAudit,
    /// Plaintext of committed rows that this step read.
    committed_cache: PlaintextCache,
    /// Plaintext of rows that this step wrote.
    written_cache: PlaintextCache,
    packs: OpenPacks,
    /// The vault's index key, prepared at the first tag.
    index_hmac: OnceCell<KeyedHmac>,
    heavy_bytes: Cell<usize>,
    /// Caches whether this is a company's home, which is checked for every record that is sent.
    pub(crate) is_company_cache: OnceCell<bool>,
}

/// A cache of decrypted rows, since a step reads the same few repeatedly. It is wiped when the step
/// ends.
#[derive(Default)]
struct PlaintextCache(RefCell<BTreeMap<Vec<u8>, Plaintext>>);

impl PlaintextCache {
    /// A long step caches only its first rows.
    const ROWS_MAX: usize = 32;

    fn get(&self, key: &Key) -> Option<Plaintext> {
        self.0.borrow().get(key.as_bytes()).cloned()
    }

    /// Caches a row's plaintext, or replaces the cached one. A further row is left out once the
    /// cache is full.
    fn insert(&self, key: &Key, plain: Plaintext) {
        let mut rows = self.0.borrow_mut();
        if let Some(former) = rows.get_mut(key.as_bytes()) {
            *former = plain;
        } else if rows.len() < Self::ROWS_MAX {
            rows.insert(key.as_bytes().to_vec(), plain);
        }
    }

    fn remove(&self, key: &Key) {
        self.0.borrow_mut().remove(key.as_bytes());
    }
}

impl<'a> Tx<'a> {
    /// Begins a transaction over the rows of `view`, which are sealed under the keys of `vault`.
    pub fn new(view: &'a dyn View, vault: &'a Vault, rng: &'a mut dyn CryptoRng, now: Now) -> Self {
        Self {
            view,
            vault,
            rng,
            now,
            batch: Batch::new(),
            effects: Vec::new(),
            peers_with_news: BTreeSet::new(),
            received_fields: Vec::new(),
            started_at: Timestamp::default(),
            late_check_ins: Vec::new(),
            removed_records: Vec::new(),
            due_grants: BTreeSet::new(),
            changed_records: Vec::new(),
            is_routine: false,
            changed_loans: BTreeMap::new(),
            audit: PendingAudit::default(),
            erased: Vec::new(),
            started_job: false,
            notes: Vec::new(),
            committed_cache: PlaintextCache::default(),
            written_cache: PlaintextCache::default(),
            packs: OpenPacks::default(),
            index_hmac: OnceCell::new(),
            heavy_bytes: Cell::new(0),
            is_company_cache: OnceCell::new(),
        }
    }

    /// Returns the writes to commit, and the effects to perform afterwards.
    #[must_use]
    pub fn finish(mut self) -> (Batch, Vec<Effect>) {
        self.seal_packs();
        (self.batch, self.effects)
    }

    /// Runs a part of the step. If the part fails, its writes and effects are undone and the step
    /// can continue.
    pub(crate) fn with_savepoint<T>(
        &mut self,
        part: impl FnOnce(&mut Self) -> StepResult<T>,
    ) -> StepResult<T> {
        let batch = self.batch.clone();
        let effect_count = self.effects.len();
        let note_count = self.notes.len();
        let received_count = self.received_fields.len();
        let packs = self.packs.clone();

        let result = part(self);
        if result.is_err() {
            self.packs = packs;
            self.batch = batch;
            self.effects.truncate(effect_count);
            self.notes.truncate(note_count);
            self.received_fields.truncate(received_count);
            self.written_cache = PlaintextCache::default();
        }
        result
    }

    /// Takes the relationships that have something new to send since the last call.
    pub(crate) fn take_peers_with_news(&mut self) -> BTreeSet<RelationshipId> {
        std::mem::take(&mut self.peers_with_news)
    }

    /// Queues a change that affects the engine's state in memory. The engine collects these with
    /// [`Self::take_notes`].
    pub(crate) fn note(&mut self, note: Note) {
        self.notes.push(note);
    }

    /// Takes the changes to the engine's state in memory that were queued since the last call.
    pub fn take_notes(&mut self) -> Vec<Note> {
        std::mem::take(&mut self.notes)
    }

    /// Records that this step changed one of our records, so that the search index is updated and
    /// watchers are notified.
    pub(crate) fn note_record_changed(&mut self, record: &RecordPath) {
        self.changed_records
            .push(RecordChange::Record(record.clone()));
    }

    /// Records that what a peer lends us may have changed, so that watchers are notified. `cell` is
    /// the cell that this step wrote or deleted, if that is the reason.
    pub(crate) fn note_loans_changed(&mut self, lender: RelationshipId, cell: Option<ChangedCell>) {
        self.changed_loans.entry(lender).or_default().extend(cell);
    }

    /// Records that this step stored a background job, so that the engine runs it.
    pub(crate) fn note_job(&mut self) {
        self.started_job = true;
    }

    /// Whether this step stored a job.
    #[must_use]
    pub(crate) fn started_job(&self) -> bool {
        self.started_job
    }

    /// The number of keys and the approximate number of bytes written so far, for checking whether
    /// a part of the step wrote anything.
    #[must_use]
    pub fn write_totals(&self) -> (usize, usize) {
        (self.written_key_count(), self.written_bytes())
    }

    /// Says that this step's command calls for no new backup. It is for notes that an idle node
    /// writes again and again, such as the time of a check.
    pub const fn mark_routine(&mut self) {
        self.is_routine = true;
    }

    /// The number of keys written so far. A row that is stored in a pack counts as one, and the
    /// pack does not count.
    #[must_use]
    pub fn written_key_count(&self) -> usize {
        self.batch.len() + self.packs.written_rows
    }

    /// The approximate number of bytes written so far.
    #[must_use]
    pub fn written_bytes(&self) -> usize {
        self.batch.size_bytes() + self.packs.written_bytes
    }

    /// A measure of this step's expensive work: the sum of the bytes by which single reads and
    /// writes exceeded [`LIGHT_ROWS_BYTES`]. Callers limit it, because a small entry can cause such
    /// work again and again, once its sender has made the rows large or many.
    pub(crate) fn heavy_bytes(&self) -> usize {
        self.heavy_bytes.get()
    }

    /// Adds the part of one read or write that exceeds [`LIGHT_ROWS_BYTES`] to the step's measure
    /// of expensive work.
    fn count_heavy_bytes(&self, bytes: usize) {
        let excess = bytes.saturating_sub(LIGHT_ROWS_BYTES);
        self.heavy_bytes
            .update(|heavy| heavy.saturating_add(excess));
    }

    /// The wall clock.
    #[must_use]
    pub fn wall(&self) -> Timestamp {
        self.now.wall
    }

    /// The rows and the vault as they were before this step, which together make a backup.
    #[must_use]
    pub fn snapshot(&self) -> (&'a dyn View, &'a Vault) {
        (self.view, self.vault)
    }

    /// A transaction for reading the store as it was before this step.
    pub(crate) fn before_step(&mut self) -> Tx<'_> {
        Tx::new(self.view, self.vault, self.rng, self.now)
    }

    /// Draws from the step's random source.
    pub(crate) fn random_bytes<const N: usize>(&mut self) -> [u8; N] {
        let mut bytes = [0; N];
        self.rng.fill_bytes(&mut bytes);
        bytes
    }

    /// Queues an effect for after the commit.
    pub fn push_effect(&mut self, effect: Effect) {
        self.effects.push(effect);
    }

    /// Takes the effects that are queued so far.
    pub(crate) fn take_effects(&mut self) -> Vec<Effect> {
        std::mem::take(&mut self.effects)
    }

    /// Queues the answer to a command for after the commit. It reports no deliveries to peers.
    pub fn reply(&mut self, ticket: Ticket, output: Result<AnyOutput, Refusal>) {
        self.push_effect(Effect::Reply {
            ticket,
            outcome: output.map(|output| (output, Vec::new())),
        });
    }

    /// Notifies watchers after the commit.
    pub fn notify_watchers(&mut self, event: WatchEvent) {
        self.push_effect(Effect::Notify(event));
    }

    /// Notes that a pending relationship was erased, so that the engine drops it from memory.
    pub fn note_erased(&mut self, relationship: RelationshipId) {
        self.erased.push(relationship);
    }

    /// The relationships that this step erased.
    pub(crate) fn take_erased(&mut self) -> Vec<RelationshipId> {
        std::mem::take(&mut self.erased)
    }

    /// Records that there is something new to send to a peer, so that the engine syncs with it or
    /// dials it.
    pub fn note_has_news(&mut self, relationship: RelationshipId) {
        self.peers_with_news.insert(relationship);
    }

    /// Reads a row.
    ///
    /// # Errors
    /// [`StoreFault`], also if the row does not open.
    pub fn get<T: Coded>(&self, key: &Key) -> StoreResult<Option<T>> {
        let Some(plain) = self.plaintext(key)? else {
            return Ok(None);
        };
        self.count_heavy_bytes(plain.len());
        decode(key.as_bytes(), &plain).map(Some)
    }

    /// A row's plaintext, including this step's writes.
    fn plaintext(&self, key: &Key) -> StoreResult<Option<Plaintext>> {
        match self.batch.written(key.as_bytes()) {
            None => self.committed_plaintext(key),
            Some(None) => Ok(None),
            Some(Some(stored)) => match self.written_cache.get(key) {
                Some(cached) => Ok(Some(cached)),
                None => self.open(key, stored).map(Some),
            },
        }
    }

    /// Reads a row as it was before this step.
    ///
    /// # Errors
    /// [`StoreFault`], also if the row does not open.
    pub fn get_committed<T: Coded>(&self, key: &Key) -> StoreResult<Option<T>> {
        self.committed_plaintext(key)?
            .map(|plain| decode(key.as_bytes(), &plain))
            .transpose()
    }

    /// A row's plaintext as it was before this step.
    fn committed_plaintext(&self, key: &Key) -> StoreResult<Option<Plaintext>> {
        if let Some(plain) = self.committed_cache.get(key) {
            return Ok(Some(plain));
        }
        let Some(stored) = self.view.get(key.as_bytes())? else {
            return Ok(None);
        };

        let plain = self.open(key, &stored)?;
        self.committed_cache.insert(key, Rc::clone(&plain));
        Ok(Some(plain))
    }

    /// Whether this step changed a sealed row's plaintext. Resealing does not.
    pub(crate) fn is_changed(&self, key: &Key) -> StoreResult<bool> {
        Ok(self.plaintext(key)? != self.committed_plaintext(key)?)
    }

    /// The keys that this step writes, each with `true` for a put and `false` for a deletion.
    pub(crate) fn written_keys(&self) -> impl Iterator<Item = (Key, bool)> {
        self.batch
            .writes()
            .map(|(key, value)| (Key::from_stored(key.to_vec()), value.is_some()))
    }

    /// Reads a row that is stored as it is: entries and cells, which are sealed already.
    pub fn get_raw(&self, key: &Key) -> StoreResult<Option<Vec<u8>>> {
        Overlay::new(self.view, &self.batch).get(key.as_bytes())
    }

    /// Whether there is a row.
    pub fn has(&self, key: &Key) -> StoreResult<bool> {
        Ok(self.get_raw(key)?.is_some())
    }

    /// Writes a row.
    pub fn put<T: Coded>(&mut self, key: &Key, row: &T) {
        self.put_encoded(key, Zeroizing::new(row.encode()));
    }

    /// Seals and writes an encoded row, and caches its plaintext for later reads in this step.
    fn put_encoded(&mut self, key: &Key, plain: Zeroizing<Vec<u8>>) {
        self.count_heavy_bytes(plain.len());
        self.seal_and_put(key, &plain);
        self.written_cache.insert(key, Rc::new(plain));
    }

    /// Seals a row under its bucket's key, and adds it to the pending writes. It updates no cache.
    fn seal_and_put(&mut self, key: &Key, plain: &[u8]) {
        let stored = seal_row(self.vault, key.as_bytes(), plain, self.rng);
        self.batch.put(key.as_bytes().to_vec(), stored);
    }

    /// Writes a row without sealing it, for content that is sealed already or empty.
    pub fn put_raw(&mut self, key: &Key, stored: Vec<u8>) {
        self.written_cache.remove(key);
        self.batch.put(key.as_bytes().to_vec(), stored);
    }

    /// Removes a row.
    pub fn delete(&mut self, key: &Key) {
        self.batch.delete(key.as_bytes().to_vec());
    }

    /// Removes all rows under a prefix.
    pub(crate) fn delete_all(&mut self, prefix: &Key) -> StoreResult<()> {
        for key in self.scan_keys(prefix)? {
            self.delete(&key);
        }
        Ok(())
    }

    /// Decrypts the stored bytes of the row with this key.
    fn open(&self, key: &Key, stored: &[u8]) -> StoreResult<Plaintext> {
        open_row(self.vault, key.as_bytes(), stored).map(|(_, plain)| Rc::new(plain))
    }

    /// Reseals a row of any type under its bucket's newest key. Returns `false` if it already uses
    /// that key.
    pub(crate) fn reseal(&mut self, key: &Key, stored: &[u8]) -> StoreResult<bool> {
        let bucket = self.vault.bucket(key.bucket());
        let (generation, plain) = open_row(self.vault, key.as_bytes(), stored)?;
        if generation == bucket.generation() {
            return Ok(false);
        }
        self.seal_and_put(key, &plain);
        Ok(true)
    }

    /// Whether a rotation of this bucket's key is under way, so that the vault holds both its old
    /// and its new key.
    #[must_use]
    pub(crate) fn holds_old_key(&self, bucket: u8) -> bool {
        self.vault.bucket(bucket).previous().is_some()
    }

    /// Signs `bytes` with the Ed25519 key of `seed`, which the vault caches. `domain` is the
    /// signature's domain separator.
    pub(crate) fn sign(&self, seed: &[u8; 32], domain: &'static str, bytes: &[u8]) -> [u8; 64] {
        self.vault.sign(seed, domain, bytes)
    }

    /// A keyed hash of a record's path, which replaces the path in store keys so that they reveal
    /// no names.
    #[must_use]
    pub fn record_tag(&self, record: &RecordPath) -> [u8; 16] {
        // No part holds a zero byte, so that parts cannot run into each other.
        let kind = record.kind.as_str().as_bytes();
        let id = record.id.as_str().as_bytes();
        self.blind(&[b"record", &[0], kind, &[0], id])
    }

    /// A keyed hash of a kind's name, which replaces the name in store keys.
    #[must_use]
    pub fn kind_tag(&self, kind: &Kind) -> [u8; 8] {
        truncate_tag(self.tag(b"kind", kind.as_str()))
    }

    /// A keyed hash of a field's name, which replaces the name in store keys.
    #[must_use]
    pub fn field_tag(&self, field: &FieldName) -> [u8; 8] {
        truncate_tag(self.tag(b"field", field.as_str()))
    }

    /// A keyed hash of a selector, which replaces it in store keys.
    #[must_use]
    pub fn selector_tag(&self, selector: &Selector) -> [u8; 16] {
        self.tag(b"selector", &selector.text())
    }

    /// A keyed hash of a petname, which replaces it in store keys.
    #[must_use]
    pub fn petname_tag(&self, petname: &str) -> [u8; 16] {
        self.tag(b"petname", petname)
    }

    /// A keyed hash, for store keys, of the name by which a scanner refers to an invitation or a
    /// counter code.
    pub(crate) fn invitation_tag(&self, name: &[u8; 16]) -> [u8; 16] {
        self.blind(&[b"invitation", &[0], name])
    }

    /// A keyed hash of a parcel code, which replaces it in store keys.
    pub(crate) fn parcel_tag(&self, code: ParcelCode) -> [u8; 16] {
        self.blind(&[b"parcel", &[0], &code.to_bytes()])
    }

    /// A keyed hash, for store keys, of the reason that a holder gives for reading a lent value.
    pub(crate) fn reason_tag(&self, reason: &str) -> [u8; 16] {
        self.tag(b"reason", reason)
    }

    /// A keyed hash, for store keys, of a purpose or a short number that names a list of customers.
    pub(crate) fn list_tag(&self, name: &str) -> [u8; 8] {
        truncate_tag(self.tag(b"list", name))
    }

    /// A keyed hash, for store keys, of the name of an employee or an API key.
    pub(crate) fn actor_tag(&self, name: &str) -> [u8; 16] {
        self.tag(b"actor", name)
    }

    /// A keyed hash, for store keys, of the kind and name of an outside secret.
    pub(crate) fn outside_secret_tag(&self, name: &str) -> [u8; 16] {
        self.tag(b"outside-secret", name)
    }

    /// A keyed hash, for store keys, of a file's fingerprint, which is its SHA-256 in hex.
    pub(crate) fn file_tag(&self, fingerprint: &str) -> [u8; 16] {
        self.tag(b"file", fingerprint)
    }

    /// The id under which this home writes to its company's mirror. It is derived from the vault's
    /// index key.
    pub fn writer_tag(&self) -> [u8; 16] {
        self.tag(b"mirror", "")
    }

    /// A keyed digest of a value, for comparing only.
    #[must_use]
    pub fn value_tag(&self, value: &Value) -> [u8; 8] {
        let plain = Zeroizing::new(value.encode());
        truncate_tag(self.blind(&[b"value", &[0], &plain]))
    }

    /// A keyed hash, for store keys, of a `text` by which an import recognises a record of this
    /// kind. `within` separates equal identifiers in rows about different people.
    #[must_use]
    pub fn identity_tag(&self, kind: &Kind, within: &[u8], text: &str) -> [u8; 16] {
        let kind = kind.as_str().as_bytes();
        self.blind(&[b"identity", &[0], kind, &[0], within, &[0], text.as_bytes()])
    }

    /// Blinds a text with the vault's index key. `label` keeps the tags of different uses apart.
    fn tag(&self, label: &[u8], text: &str) -> [u8; 16] {
        self.blind(&[label, &[0], text.as_bytes()])
    }

    /// The HMAC of these parts under the vault's index key.
    fn blind(&self, parts: &[&[u8]]) -> [u8; 16] {
        self.index_hmac
            .get_or_init(|| KeyedHmac::new(self.vault.index_key()))
            .hmac16(parts)
    }
}

fn truncate_tag(tag: [u8; 16]) -> [u8; 8] {
    let (half, _) = tag
        .split_first_chunk::<8>()
        .expect("sixteen bytes hold eight");
    *half
}

/// The padding of the row with this store key. Only tables that hold values are padded, to hide
/// their lengths.
fn padding_for(key: &[u8]) -> Padding {
    match Table::from_key(key).map(Table::sealing) {
        Some(Sealing::Padded) => Padding::Padme,
        _ => Padding::None,
    }
}

/// Seals a row under the newest key of its bucket, with its store `key` as AAD. The result starts
/// with the generation of the bucket's key, so that a reader knows which one to use.
pub fn seal_row(vault: &Vault, key: &[u8], plain: &[u8], rng: &mut dyn CryptoRng) -> Vec<u8> {
    let bucket = vault.bucket(Key::bucket_of(key).unwrap_or(0));
    let generation = bucket.generation().to_le_bytes();
    seal_with_prefix(
        &generation,
        bucket.key(),
        Domain::Row,
        key,
        plain,
        padding_for(key),
        rng,
    )
}

/// Decrypts a stored row without decoding it. Returns the generation of the bucket's key that
/// sealed it, and its plaintext.
pub fn open_row(
    vault: &Vault,
    key: &[u8],
    stored: &[u8],
) -> StoreResult<(u32, Zeroizing<Vec<u8>>)> {
    let damaged = || StoreFault::Damaged {
        detail: format!("a row of table {} does not open", Table::letter(key)),
    };
    let (generation, sealed) = stored.split_first_chunk::<4>().ok_or_else(damaged)?;
    let generation = u32::from_le_bytes(*generation);
    let bucket_number = Key::bucket_of(key).ok_or_else(damaged)?;
    let row_key = vault
        .bucket(bucket_number)
        .key_of(generation)
        .ok_or_else(damaged)?;
    let plain = open(row_key, Domain::Row, key, sealed, padding_for(key)).map_err(|_| damaged())?;
    Ok((generation, plain))
}

/// Decrypts and decodes one stored row.
///
/// # Errors
/// [`StoreFault::Damaged`] if it does not open or is not of this type.
pub fn unseal<T: Coded>(vault: &Vault, key: &[u8], stored: &[u8]) -> StoreResult<T> {
    let (_, plain) = open_row(vault, key, stored)?;
    decode(key, &plain)
}

/// Decodes a row's plaintext. `key` only serves to name the table if the row is damaged.
fn decode<T: Coded>(key: &[u8], plain: &[u8]) -> StoreResult<T> {
    crate::model::codec::decode_row(plain).map_err(|_| unreadable_row_fault(key))
}

fn unreadable_row_fault(key: &[u8]) -> StoreFault {
    StoreFault::Damaged {
        detail: format!("a row of table {} cannot be read", Table::letter(key)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        engine::fixtures::Ours, peer::relationship::Side, record::Counts, step::answer::PeerState,
    };

    #[test]
    fn a_row_opens_in_its_own_place_alone() {
        let (mut ours, _) = Ours::with(Side::Inviter, &[], PeerState::Paired);
        ours.sees(|tx| {
            let own = Key::meta("own");
            let other = Key::meta("other");
            tx.put(
                &own,
                &Counts {
                    records: 1,
                    fields: 2,
                },
            );
            let stored = tx.get_raw(&own).unwrap().unwrap();
            for (place, opens) in [(own, true), (other, false)] {
                tx.put_raw(&place, stored.clone());
                assert_eq!(tx.get::<Counts>(&place).is_ok(), opens);
            }
        });
    }
}
