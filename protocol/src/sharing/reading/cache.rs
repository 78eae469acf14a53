//! The read cache: lenders, their grants, and unwrapped keys. It never holds a value.
//!
//! Every read still checks selector, grant, time and lease, and opens its cell. Each step's writes
//! pass through [`ReadCache::invalidate`] before the next read, so changed grants, keys and heads
//! leave the cache in the step that changes them, and keys are wiped. Misses and refusals fall back
//! to [`super::read`], which gives the reason.

use std::collections::{BTreeSet, HashMap, VecDeque};

use allod_crypto::{Domain, ExtractedKey, SealedKey, SecretKey};

use super::{
    choice::{Candidate, Choice, ReadRequest},
    lent_field_view, parse_pseudonym, relationship_now,
};
use crate::{
    model::{
        id::{GrantId, LogId, Pseudonym, RelationshipId, Scoped},
        limits::READ_CACHE_MAX_BYTES,
        path::FieldPath,
        purpose::Purpose,
        time::Timestamp,
    },
    peer::{
        case::Case,
        log::{self, KnownHead},
        relationship::{PeerRef, Relationship},
    },
    sharing::{
        cell::{HeldCell, decode_content, derive_record_key, open_with_record_key, padding},
        field_keys::load_field_key,
        grant::Grant,
    },
    step::{
        command::{FieldView, PeerState},
        store::{Batch, StoreFault, StoreResult},
        table::{Key, Table},
        tx::{StepError, Tx},
    },
    wire::{
        body::{CellContent, CellContext},
        header::Hash,
    },
};

/// The estimated sizes of one cached peer, and of one selector with its keys.
const PEER_BYTES: usize = 1_024;
const SELECTOR_BYTES: usize = 448;

/// A bounded cache. The peer that was loaded first is evicted first.
#[derive(Default)]
pub struct ReadCache {
    names: HashMap<String, RelationshipId>,
    peers: HashMap<RelationshipId, Lender>,
    grants: HashMap<Scoped<GrantId>, (RelationshipId, GrantId)>,
    order: VecDeque<RelationshipId>,
    size_bytes: usize,
}

/// What is cached of one lender.
struct Lender {
    petname: String,
    state: PeerState,
    /// Whether it has addresses that we could dial.
    dialable: bool,
    tag: Hash,
    log: LogId,
    head: Option<KnownHead>,
    /// Its grants that have not ended.
    grants: Vec<Option<CachedGrant>>,
    /// The selectors by their text, so that a read needs one lookup.
    selectors: HashMap<Box<str>, Vec<CachedSelector>>,
    /// The rows that have changed since they were cached.
    stale: StaleRows,
    size_bytes: usize,
}

#[derive(Default)]
struct StaleRows {
    relationship: bool,
    head: bool,
    grants: BTreeSet<GrantId>,
}

struct CachedGrant {
    grant: Grant,
    scoped: Scoped<GrantId>,
    shown_id: String,
}

struct CachedSelector {
    /// The position of its grant in [`Lender::grants`].
    slot: usize,
    /// Its index in that grant.
    index: u16,
    keys: CachedKeys,
}

#[derive(Default)]
enum CachedKeys {
    #[default]
    None,
    /// The key of a single field's cell, at one version.
    Cell {
        epoch: u32,
        version: u64,
        key: Box<SealedKey>,
    },
    /// A column's keys, one for each epoch that it has cells under.
    Column(Vec<(u32, ExtractedKey)>),
}

/// A cached selector that covers the path of a read.
#[derive(Clone, Copy)]
struct Hit<'a> {
    held: &'a CachedGrant,
    selector: &'a CachedSelector,
    /// The record's pseudonym, if the selector is a column.
    record: Option<Pseudonym>,
}

/// The result of opening a cell whose key exists.
struct Opened {
    /// `None` if the cell does not decrypt.
    content: Option<CellContent>,
    /// The key that was loaded for it, if none was cached.
    new_keys: Option<CachedKeys>,
}

impl<'a> Hit<'a> {
    /// Converts the hit to the form in which [`ReadRequest::choose`] compares grants.
    fn candidate(&self) -> Candidate<'a> {
        Candidate {
            grant: &self.held.grant,
            scoped: self.held.scoped,
            index: self.selector.index,
            record: self.record,
        }
    }

    fn load_key(&self, tx: &Tx<'_>, epoch: u32) -> StoreResult<Option<SecretKey>> {
        load_field_key(tx, self.held.scoped, self.selector.index, epoch)
    }

    /// Opens the cell of a single field. `None` if its key is gone. The associated data is only
    /// computed if no key is cached.
    fn open_field(
        &self,
        tx: &Tx<'_>,
        cell: &HeldCell<'_>,
        aad: impl FnOnce() -> Vec<u8>,
    ) -> StoreResult<Option<Opened>> {
        let open = |key: &SealedKey| decode_content(&key.open(cell.sealed, padding(None)).ok()?);
        if let Some(key) = self.selector.keys.cell_key(cell) {
            return Ok(Some(Opened {
                content: open(key),
                new_keys: None,
            }));
        }

        let Some(field_key) = self.load_key(tx, cell.epoch)? else {
            return Ok(None);
        };
        let key = SealedKey::derive(&field_key, Domain::Cell, &aad(), cell.sealed)
            .ok()
            .map(Box::new);
        Ok(Some(Opened {
            content: key.as_deref().and_then(open),
            new_keys: key.map(|key| CachedKeys::for_cell(cell, key)),
        }))
    }

    /// Opens the cell of one record in a column. `None` if the column's key is gone.
    fn open_in_column(
        &self,
        tx: &Tx<'_>,
        cell: &HeldCell<'_>,
        record: Pseudonym,
        aad: impl Fn() -> Vec<u8>,
    ) -> StoreResult<Option<Opened>> {
        let open = |key: &ExtractedKey| {
            open_with_record_key(
                &derive_record_key(key, record),
                Some(record),
                &aad(),
                cell.sealed,
            )
        };
        if let Some(key) = self.selector.keys.column_key(cell.epoch) {
            return Ok(Some(Opened {
                content: open(key),
                new_keys: None,
            }));
        }

        let Some(field_key) = self.load_key(tx, cell.epoch)? else {
            return Ok(None);
        };
        let key = field_key.extracted();
        Ok(Some(Opened {
            content: open(&key),
            new_keys: Some(CachedKeys::Column(vec![(cell.epoch, key)])),
        }))
    }
}

/// A value that was read, with the grant and selector that allowed it.
pub struct CachedRead {
    /// The value, with its origin.
    pub view: FieldView,
    /// The grant that allowed the read.
    pub grant: GrantId,
    /// The index of the selector in that grant.
    pub selector: u16,
}

/// The result of [`ReadCache::find_peer`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CachedPeer {
    /// The relationship with the peer.
    pub id: RelationshipId,
    /// Whether it is paired and has addresses, so that we can ask it for updates.
    pub can_be_asked: bool,
}

impl ReadCache {
    /// Looks up a peer by petname, and caches it if it fits. On `None` the caller reads from the
    /// store.
    pub fn find_peer(&mut self, tx: &Tx<'_>, petname: &str) -> StoreResult<Option<CachedPeer>> {
        if let Some(id) = self.names.get(petname)
            && let Some(peer) = self.peers.get(id)
            && peer.stale.is_empty()
            && peer.petname == petname
        {
            return Ok(Some(peer.to_cached_peer(*id)));
        }

        // This step's writes may still be dropped, so they must not be cached.
        if tx.write_totals() != (0, 0) {
            return Ok(None);
        }

        let id = match self.names.get(petname) {
            Some(id) => *id,
            None => match tx.get::<PeerRef>(&Key::petname(tx.petname_tag(petname)))? {
                Some(PeerRef(id)) => id,
                None => return Ok(None),
            },
        };
        if !self.reload_stale(tx, id)? && !self.load(tx, id)? {
            return Ok(None);
        }
        let Some(peer) = self.peers.get(&id) else {
            return Ok(None);
        };
        if peer.petname != petname {
            return Ok(None);
        }

        let cached = peer.to_cached_peer(id);
        if !self.names.contains_key(petname) {
            self.names.insert(petname.to_owned(), id);
        }
        Ok(Some(cached))
    }

    /// Reads one field of a cached peer. On `None` the caller reads from the store, which explains
    /// any refusal.
    ///
    /// # Errors
    /// [`StoreFault`] if a readable cell does not decrypt.
    pub fn read(
        &mut self,
        tx: &Tx<'_>,
        id: RelationshipId,
        path: &FieldPath,
        purpose: Option<&Purpose>,
        peer_now: Option<Timestamp>,
    ) -> StoreResult<Option<CachedRead>> {
        let Some(peer) = self.peers.get_mut(&id) else {
            return Ok(None);
        };
        if !matches!(peer.state, PeerState::Paired | PeerState::Closed) {
            return Ok(None);
        }

        let now = relationship_now(tx.wall(), peer.head, peer_now);
        let text = path.text();
        let record = parse_pseudonym(path.record.id.as_str());
        let column_text = record.map(|_| path.column_text());
        let mut hits = peer
            .hits(&text, None)
            .chain(column_text.iter().flat_map(|text| peer.hits(text, record)));

        let candidates = hits.clone().map(|hit| hit.candidate());
        let question = ReadRequest {
            peer: &peer.petname,
            path,
            purpose,
            now,
            head: peer.head,
        };
        let (position, stored) = match question.choose(tx, candidates) {
            Ok(Choice::Stored(position, stored)) => (position, stored),
            // Grants that ended are not cached, and one of them may explain a refusal better.
            Ok(Choice::Live(_)) | Err(StepError::Refused(_)) => return Ok(None),
            Err(error) => return Err(error.into_fault()),
        };

        let hit = hits
            .nth(position)
            .expect("the choice is one of the candidates");
        let cell = HeldCell::decode(&stored)?;
        let selector_text = match column_text.as_deref() {
            Some(column_text) if hit.record.is_some() => column_text,
            _ => &text,
        };
        let aad = || peer.cell_aad(&hit, &cell, selector_text);
        let opened = match hit.record {
            None => hit.open_field(tx, &cell, aad)?,
            Some(record) => hit.open_in_column(tx, &cell, record, aad)?,
        };
        let Some(Opened { content, new_keys }) = opened else {
            return Ok(None);
        };
        let content =
            content.ok_or_else(|| StoreFault::damaged("a cell that was held does not open"))?;

        let slot = hit.selector.slot;
        let index = hit.selector.index;
        let grant = hit.held.grant.id;
        let shown_id = hit.held.shown_id.clone();
        drop(hits);
        if let Some(keys) = new_keys {
            peer.cache_keys(selector_text, slot, index, keys);
        }

        let view = lent_field_view(&peer.petname, shown_id, text, content, cell.version);
        Ok(Some(CachedRead {
            view,
            grant,
            selector: index,
        }))
    }

    /// How many keys are cached.
    #[must_use]
    pub fn key_count(&self) -> usize {
        self.peers
            .values()
            .flat_map(|peer| peer.selectors.values().flatten())
            .map(|selector| selector.keys.count())
            .sum()
    }

    /// Drops or marks as stale all cached names, peers, heads, grants and keys whose rows a step
    /// has written.
    pub fn invalidate(&mut self, writes: &Batch) {
        if self.peers.is_empty() {
            return;
        }
        for (key, _) in writes.writes() {
            let Some(table) = Table::from_key(key) else {
                continue;
            };

            let id_at = |offset| Key::from_stored(key.to_vec()).id_at(offset);
            match table {
                Table::Petnames => self.names.clear(),
                Table::Relationships => {
                    self.update_peer(id_at(0), |peer| peer.stale.relationship = true)
                }
                Table::TheirLogs => self.update_peer(id_at(0), |peer| peer.stale.head = true),
                Table::Grants | Table::EndedGrants => {
                    // The key holds the relationship's id (16 bytes), and then the grant's.
                    let grant = GrantId::from_bytes(id_at(16));
                    self.update_peer(id_at(0), |peer| peer.drop_grant(grant));
                }
                Table::FieldKeys => {
                    if let Some((id, grant)) =
                        self.grants.get(&Scoped::from_stored(id_at(0))).copied()
                    {
                        self.update_peer(*id.as_bytes(), |peer| peer.drop_keys(grant));
                    }
                }
                _ => {}
            }
        }
    }

    /// Changes a cached peer, and keeps the cache's total size correct.
    fn update_peer(&mut self, id: [u8; 16], change: impl FnOnce(&mut Lender)) {
        if let Some(peer) = self.peers.get_mut(&RelationshipId::from_bytes(id)) {
            self.size_bytes -= peer.size_bytes;
            change(peer);
            self.size_bytes += peer.size_bytes;
        }
    }

    /// Reloads the rows of a cached peer that have changed. Returns `false` if the caller has to
    /// load the whole peer, because it is not cached or was just evicted.
    fn reload_stale(&mut self, tx: &Tx<'_>, id: RelationshipId) -> StoreResult<bool> {
        let Some(peer) = self.peers.get_mut(&id) else {
            return Ok(false);
        };

        if peer.stale.relationship {
            // The relationship's name, state or keys changed. That is rare, so the whole peer is
            // reloaded.
            self.evict(id);
            return Ok(false);
        }

        if peer.stale.head {
            let Some(their_log) = tx.get::<log::PeerLog>(&Key::their_log(id))? else {
                return Ok(false);
            };
            peer.head = their_log.head;
            peer.stale.head = false;
        }
        if peer.stale.grants.is_empty() {
            return Ok(true);
        }

        let size_before = peer.size_bytes;
        for grant in std::mem::take(&mut peer.stale.grants) {
            match tx
                .get::<Grant>(&Key::grant(id, grant))?
                .filter(may_be_cached)
            {
                Some(row) => {
                    peer.add(row);
                    self.grants.insert(id.scope(grant), (id, grant));
                }
                None => {
                    self.grants.remove(&id.scope(grant));
                }
            }
        }

        self.size_bytes = self.size_bytes - size_before + peer.size_bytes;
        Ok(true)
    }

    /// Loads a peer and its open grants to us into the cache, and evicts the oldest peers until the
    /// cache is within its limit. Returns `false` if the peer does not exist, or does not fit by
    /// itself.
    fn load(&mut self, tx: &Tx<'_>, id: RelationshipId) -> StoreResult<bool> {
        let Some(relationship) = Relationship::find(tx, id)? else {
            return Ok(false);
        };

        let head = log::load_peer(tx, &relationship)?.head;
        let mut peer = Lender {
            petname: relationship.petname.clone(),
            state: relationship.state,
            dialable: relationship.can_be_dialled(),
            tag: relationship.tag,
            log: relationship.their_first_log,
            head,
            grants: Vec::new(),
            selectors: HashMap::new(),
            stale: StaleRows::default(),
            size_bytes: PEER_BYTES,
        };

        for grant in Grant::load_open_with(tx, id)? {
            if may_be_cached(&grant) {
                self.grants.insert(grant.scoped(), (id, grant.id));
                peer.add(grant);
            }
        }

        self.size_bytes += peer.size_bytes;
        self.order.push_back(id);
        self.peers.insert(id, peer);
        while self.size_bytes > READ_CACHE_MAX_BYTES {
            let Some(oldest) = self.order.front().copied() else {
                break;
            };
            self.evict(oldest);
        }
        Ok(self.peers.contains_key(&id))
    }

    /// Removes a peer from the cache, with its name, grants and keys.
    fn evict(&mut self, id: RelationshipId) {
        if self.order.front() == Some(&id) {
            self.order.pop_front();
        } else {
            self.order.retain(|other| *other != id);
        }
        if let Some(peer) = self.peers.remove(&id) {
            self.size_bytes -= peer.size_bytes;
            self.names.remove(&peer.petname);
            let live = peer.grants.iter().flatten().map(|held| held.grant.id);
            for grant in live.chain(peer.stale.grants) {
                self.grants.remove(&id.scope(grant));
            }
        }
    }
}

impl StaleRows {
    fn is_empty(&self) -> bool {
        !self.relationship && !self.head && self.grants.is_empty()
    }
}

impl Lender {
    /// Returns the cached selectors with this text, each with its grant. `record` is the pseudonym
    /// that is being read, if the text names a column.
    fn hits<'a>(
        &'a self,
        text: &str,
        record: Option<Pseudonym>,
    ) -> impl Iterator<Item = Hit<'a>> + Clone + use<'a> {
        let selectors = self.selectors.get(text).into_iter().flatten();
        selectors.filter_map(move |selector| {
            let held = self.grants[selector.slot].as_ref()?;
            Some(Hit {
                held,
                selector,
                record,
            })
        })
    }

    /// The associated data to which a cell of this lender is bound.
    fn cell_aad(&self, hit: &Hit<'_>, cell: &HeldCell<'_>, selector_text: &str) -> Vec<u8> {
        let grant = &hit.held.grant;
        let binding = CellContext {
            relationship: &self.tag,
            log: self.log,
            grant: grant.id,
            selector: grant.selector(hit.selector.index),
            record: hit.record,
            epoch: cell.epoch,
            version: cell.version,
            agreement: &grant.agreement,
        };
        binding.aad_with_selector_text(&[selector_text.as_bytes()])
    }

    fn to_cached_peer(&self, id: RelationshipId) -> CachedPeer {
        CachedPeer {
            id,
            can_be_asked: self.state == PeerState::Paired && self.dialable,
        }
    }

    /// Caches a grant in the first free slot, and indexes its unrevoked selectors by their text.
    /// Keys are cached by later reads.
    fn add(&mut self, grant: Grant) {
        let slot = self
            .grants
            .iter()
            .position(Option::is_none)
            .unwrap_or(self.grants.len());
        for index in grant.live_indexes() {
            let text = grant.selector(index).text().into_boxed_str();
            let selectors = self.selectors.entry(text).or_default();
            selectors.reserve_exact(1);
            selectors.push(CachedSelector {
                slot,
                index,
                keys: CachedKeys::None,
            });
        }

        self.size_bytes += grant.selectors.len() * SELECTOR_BYTES;
        let held = CachedGrant {
            scoped: grant.scoped(),
            shown_id: grant.shown_id.to_string(),
            grant,
        };
        if slot == self.grants.len() {
            self.grants.push(Some(held));
        } else {
            self.grants[slot] = Some(held);
        }
    }

    /// Evicts a grant that changed or ended. Its keys are dropped now, and its row is reloaded on
    /// demand.
    fn drop_grant(&mut self, id: GrantId) {
        self.stale.grants.insert(id);
        let Some(slot) = self.slot_of(id) else { return };
        let Some(held) = self.grants[slot].take() else {
            return;
        };

        self.size_bytes -= held.grant.selectors.len() * SELECTOR_BYTES;
        for index in held.grant.live_indexes() {
            let text = held.grant.selector(index).text();
            if let Some(selectors) = self.selectors.get_mut(text.as_str()) {
                selectors.retain(|selector| selector.slot != slot);
                if selectors.is_empty() {
                    self.selectors.remove(text.as_str());
                }
            }
        }
    }

    /// Drops the cached keys of a grant. The grant itself stays cached.
    fn drop_keys(&mut self, id: GrantId) {
        let Some(slot) = self.slot_of(id) else { return };
        let Some(held) = &self.grants[slot] else {
            return;
        };

        for index in held.grant.live_indexes() {
            let text = held.grant.selector(index).text();
            let Some(selectors) = self.selectors.get_mut(text.as_str()) else {
                continue;
            };
            for selector in selectors
                .iter_mut()
                .filter(|selector| selector.slot == slot)
            {
                selector.keys = CachedKeys::None;
            }
        }
    }

    fn slot_of(&self, id: GrantId) -> Option<usize> {
        self.grants
            .iter()
            .position(|held| held.as_ref().is_some_and(|held| held.grant.id == id))
    }

    /// Caches keys for the selector with this text, grant slot and index.
    fn cache_keys(&mut self, text: &str, slot: usize, index: u16, keys: CachedKeys) {
        let mut selectors = self.selectors.get_mut(text).into_iter().flatten();
        let Some(selector) =
            selectors.find(|selector| selector.slot == slot && selector.index == index)
        else {
            return;
        };
        match (&mut selector.keys, keys) {
            (CachedKeys::Column(known), CachedKeys::Column(more)) => known.extend(more),
            (known, keys) => *known = keys,
        }
    }
}

impl CachedKeys {
    fn for_cell(cell: &HeldCell<'_>, key: Box<SealedKey>) -> Self {
        Self::Cell {
            epoch: cell.epoch,
            version: cell.version,
            key,
        }
    }

    fn count(&self) -> usize {
        match self {
            Self::None => 0,
            Self::Cell { .. } => 1,
            Self::Column(keys) => keys.len(),
        }
    }

    /// Returns the cached key of a single field, if it was derived for this cell's epoch and
    /// version.
    fn cell_key(&self, cell: &HeldCell<'_>) -> Option<&SealedKey> {
        match self {
            Self::Cell {
                epoch,
                version,
                key,
            } if (*epoch, *version) == (cell.epoch, cell.version) => Some(key),
            _ => None,
        }
    }

    fn column_key(&self, epoch: u32) -> Option<&ExtractedKey> {
        match self {
            Self::Column(keys) => keys
                .iter()
                .find(|(known, _)| *known == epoch)
                .map(|(_, key)| key),
            _ => None,
        }
    }
}

fn may_be_cached(grant: &Grant) -> bool {
    grant.is_open_to_reads() && grant.ended.is_none()
}
