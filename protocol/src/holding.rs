//! What others lend to us: keys and cells held, read within their grant, and dropped when it ends.
//!
//! A read needs nobody online. It checks, each time: the selector is not taken back, the grant's time, and the lease, which is how long
//! after the owner's newest head a grant may still be read. Past lease or end the node refuses and keeps the keys; it destroys them on
//! `Revoked`, or when a head dated after the end confirms the end.

mod at_hand;
mod choice;

use std::collections::{BTreeMap, BTreeSet};

use allod_crypto::{Domain, SecretKey, open};

pub use at_hand::AtHand;
use choice::{Candidate, Choice, Question, why_not};

use crate::{
    ask,
    codec::Coded,
    command::{Direction, FieldView, Happening, Listing, Mode, NodeKind, Page, PeerState, Purge, RecordView},
    delivery::{padding, record_key},
    door::Authorized,
    gift,
    grant::{EndRow, Ended, FieldKeyRow, Grant, Lent, ReadCount, destroy_keys, forget_end},
    id::{GrantId, Pseudonym, Scoped},
    job::{Announce, Job},
    limits::{EPOCH_MAX, LEASE_MAX, LEASE_MIN},
    log::{self, KnownHead},
    pairing::erase_unconfirmed,
    path::{FieldPath, Kind, RecordPath, Selector},
    purpose::Purpose,
    refusal::Refusal,
    relationship::{PeerRef, Relationship},
    restore,
    secret::StoredKey,
    shown,
    store::StoreFault,
    table::{Key, Table},
    time::Timestamp,
    tx::{Misbehaviour, Stop, Tx},
    value::Value,
    wire::body::{
        Body, CellContent, CellPlace, Cells, CellsPayload, Granted, KeysChanged, KeysPayload, Purged, Revoked, Served,
        ServedPayload,
    },
};

/// A cell as it is stored: `version:8 ‖ epoch:4 ‖ received:8 ‖ sealed`, big-endian.
struct HeldCell<'a> {
    version: u64,
    epoch: u32,
    received: Timestamp,
    sealed: &'a [u8],
}

impl<'a> HeldCell<'a> {
    const HEAD_BYTES: usize = 20;

    fn encode(&self) -> Vec<u8> {
        let mut bytes = Vec::with_capacity(Self::HEAD_BYTES + self.sealed.len());
        bytes.extend(self.version.to_be_bytes());
        bytes.extend(self.epoch.to_be_bytes());
        bytes.extend(self.received.as_millis().to_be_bytes());
        bytes.extend(self.sealed);
        bytes
    }

    /// What makes it older or newer than another of its place.
    fn age(&self) -> (u32, u64) {
        (self.epoch, self.version)
    }

    fn read(stored: &'a [u8]) -> Result<Self, StoreFault> {
        let damaged = || StoreFault::Damaged { detail: "a cell cannot be read".to_owned() };
        let (head, sealed) = stored.split_at_checked(Self::HEAD_BYTES).ok_or_else(damaged)?;
        let number = |from: usize, to: usize| head[from..to].iter().fold(0u64, |n, byte| n << 8 | u64::from(*byte));
        Ok(Self {
            version: number(0, 8),
            epoch: u32::try_from(number(8, 12)).expect("four bytes"),
            received: Timestamp::from_millis(number(12, 20)),
            sealed,
        })
    }
}

/// A grant comes in.
///
/// # Errors
/// [`Stop`].
pub fn granted(tx: &mut Tx<'_>, relationship: &Relationship, order: &Authorized<Granted>) -> Result<(), Stop> {
    let body = order.body();
    if body.mode == Mode::Give && relationship.their_profile.kind != NodeKind::Vendor {
        return Ok(());
    }
    let lease = body.lease_ms.map(|lease| {
        lease.clamp(
            u64::try_from(LEASE_MIN.as_millis()).expect("a short time"),
            u64::try_from(LEASE_MAX.as_millis()).expect("a short time"),
        )
    });
    let grant = Grant {
        id: body.grant,
        shown: GrantId::from_bytes(shown::enter(tx, Table::GrantIds, relationship.id, body.grant.into())?),
        gifts_before: 0,
        given_back: false,
        relationship: relationship.id,
        direction: Direction::Held,
        ask: body.ask,
        selectors: body
            .selectors
            .iter()
            .map(|selector| Lent { selector: selector.clone(), taken_back: None, purged: false, epoch: 0 })
            .collect(),
        purpose: body.purpose.clone(),
        mode: body.mode,
        not_before: body.not_before,
        not_after: body.not_after,
        lease_ms: lease,
        reads_per_hour: body.reads_per_hour,
        agreement: body.agreement,
        ended: None,
        purge: Purge::None,
        purged_at: None,
        backfill: Vec::new(),
        unacknowledged: Vec::new(),
        delivered_through: 0,
        last_delivery: None,
        last_use: None,
        uses: 0,
        reads: ReadCount::default(),
        revoked_in: None,
        lost: Vec::new(),
    };
    if let Some(payload) = order.payload() {
        let payload = KeysPayload::decode(payload).map_err(|_| Misbehaviour::Malformed)?;
        if payload.keys.len() != grant.selectors.len() {
            return Err(Misbehaviour::Malformed.into());
        }
        for (place, key) in payload.keys.iter().enumerate() {
            let place = u16::try_from(place).expect("selectors are capped");
            tx.put(&Key::field_key(grant.scoped(), place, 0), &FieldKeyRow(StoredKey::from_bytes(key)));
        }
    }
    for (place, lent) in grant.selectors.iter().enumerate() {
        let place = u16::try_from(place).expect("selectors are capped");
        let tag = tx.selector_tag(&lent.selector);
        tx.put(&Key::readable(relationship.id, tag, grant.id), &Readable(place));
    }
    if let Some(end) = grant.not_after {
        tx.put(&Key::end(end, grant.relationship, grant.id), &EndRow { relationship: relationship.id, tries: 0 });
    }
    grant.save(tx);
    if let Some(ask) = grant.ask {
        ask::answered_by(tx, relationship, ask, &grant)?;
    }
    tell(tx, relationship, "granted", Some(&grant), order.at());
    Ok(())
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
struct Readable(u16);

impl Coded for Readable {}

/// Says to whoever watches what happened to a grant.
pub(crate) fn tell(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    event: &'static str,
    grant: Option<&Grant>,
    at: Timestamp,
) {
    let places = grant.map_or(0, |grant| grant.selectors.len());
    tell_of(tx, relationship, event, grant, &(0..places).collect(), at);
}

/// The same, where it is about some of the grant's selectors: those at these places.
pub(crate) fn tell_of(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    event: &'static str,
    grant: Option<&Grant>,
    places: &BTreeSet<usize>,
    at: Timestamp,
) {
    let lent = grant.into_iter().flat_map(|grant| grant.selectors.iter().enumerate());
    let lent = lent.filter(|(place, _)| places.contains(place));
    tx.happened(Happening {
        at,
        event,
        peer: Some(relationship.petname.clone()),
        grant: grant.map(|grant| grant.shown.to_string()),
        ask: None,
        selectors: lent.map(|(_, lent)| lent.selector.to_string()).collect(),
        path: None,
    });
}

/// Fresh keys come in.
///
/// # Errors
/// [`Stop`].
pub fn keys(tx: &mut Tx<'_>, grant: &mut Grant, order: &Authorized<KeysChanged>) -> Result<(), Stop> {
    let Some(payload) = order.payload() else { return Ok(()) };
    let payload = KeysPayload::decode(payload).map_err(|_| Misbehaviour::Malformed)?;
    if payload.keys.len() != order.body().keys.len() {
        return Err(Misbehaviour::Malformed.into());
    }
    for ((place, epoch), key) in order.body().keys.iter().zip(&payload.keys) {
        let Some(lent) = grant.selectors.get_mut(usize::from(*place)) else {
            return Err(Misbehaviour::Malformed.into());
        };
        let is_newest = (lent.epoch..=EPOCH_MAX).contains(epoch);
        if lent.taken_back.is_none() && grant.ended.is_none() && is_newest {
            lent.epoch = *epoch;
            let row = Key::field_key(grant.scoped(), *place, *epoch);
            // Cells are held under a key that is here: another one in its place would make them damage.
            if !tx.has(&row)? {
                tx.put(&row, &FieldKeyRow(StoredKey::from_bytes(key)));
            }
        }
    }
    grant.save(tx);
    Ok(())
}

/// Cells come in: kept if they open in just the place that we were granted, and are newer than what we hold.
///
/// # Errors
/// [`Stop`].
pub fn cells(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    order: &Authorized<Cells>,
) -> Result<(), Stop> {
    if grant.ended.is_some() {
        return Ok(());
    }
    let payload = match order.payload() {
        Some(payload) => CellsPayload::decode(payload).map_err(|_| Misbehaviour::Malformed)?.cells,
        None => Vec::new(),
    };
    let dropped = order.payload().is_none();
    let expected = order.body().cells.iter().filter(|cell| !cell.gone).count();
    if !dropped && payload.len() != expected {
        return Err(Misbehaviour::Malformed.into());
    }
    let mut sealed = payload.into_iter();
    let mut keys: BTreeMap<(u16, u32), Option<SecretKey>> = BTreeMap::new();
    let mut gone = Vec::new();
    let mut given = Vec::new();
    for cell in &order.body().cells {
        let arrived = if cell.gone { None } else { sealed.next().map(serde_bytes::ByteBuf::into_vec) };
        let Some(lent) = grant.lent(cell.selector).filter(|lent| lent.taken_back.is_none()) else { continue };
        if cell.record.is_some() != matches!(lent.selector, Selector::Column { .. }) {
            continue;
        }
        let (selector, newest_epoch) = (lent.selector.clone(), lent.epoch);
        let key = Key::cell(grant.scoped(), cell.selector, cell.record);
        let held = match tx.get_raw(&key)? {
            Some(stored) => Some(HeldCell::read(&stored)?.age()),
            None => None,
        };
        // After a restore its owner counts versions from an earlier one, under a later epoch.
        let age = (cell.epoch, cell.version);
        if cell.gone {
            if held.is_some_and(|held| held <= age) {
                tx.delete(&key);
                if cell.record.is_none() {
                    destroy_keys(tx, grant.scoped(), cell.selector)?;
                    keys.retain(|(selector, _), _| *selector != cell.selector);
                }
                gone.push(cell.clone());
            }
            continue;
        }
        let newer = held.is_none_or(|held| held.0 < cell.epoch || held < age && grant.mode == Mode::Follow);
        // Keys of older epochs may be going: a cell that comes under one now would stay behind without it.
        let Some(sealed) = arrived.filter(|_| newer && cell.epoch >= newest_epoch) else { continue };
        let place = (cell.selector, cell.epoch);
        if let std::collections::btree_map::Entry::Vacant(unknown) = keys.entry(place) {
            unknown.insert(field_key(tx, grant.scoped(), place.0, place.1)?);
        }
        let Some(Some(field_key)) = keys.get(&place) else { continue };
        let bound_to = CellPlace {
            relationship: &relationship.tag,
            log: relationship.their_log,
            grant: grant.id,
            selector: &selector,
            record: cell.record,
            epoch: cell.epoch,
            version: cell.version,
            agreement: &grant.agreement,
        };
        let content = open_cell(field_key, &bound_to, &sealed).ok_or(Misbehaviour::Forged)?;
        if grant.mode == Mode::Give {
            // No cell is stored, so nothing that drops cells can take a gift away.
            given.push((gift::path_of(relationship, &selector, cell.record), content.value));
        } else {
            let held = HeldCell { version: cell.version, epoch: cell.epoch, received: tx.wall(), sealed: &sealed };
            tx.put_raw(&key, held.encode());
        }
        if cell.record.is_none() {
            destroy_older_keys(tx, grant.scoped(), cell.selector, cell.epoch)?;
            keys.retain(|(selector, epoch), _| *selector != cell.selector || *epoch >= cell.epoch);
        }
        grant.delivered_through = grant.delivered_through.max(cell.version);
    }
    gift::keep(tx, relationship, grant, given)?;
    grant.last_delivery = Some(order.at());
    grant.save(tx);
    if !gone.is_empty() {
        // The keys that went with single fields' cells are in old bytes still, under the key of the grant's bucket.
        if gone.iter().any(|cell| cell.record.is_none()) {
            Job::reseal(tx, grant.id.as_bytes()[0])?;
        }
        log::append(tx, relationship, &Body::Purged(Purged::Cells { grant: grant.id, cells: gone }), None)?;
    }
    let changed = order.body().cells.iter().map(|cell| usize::from(cell.selector)).collect();
    tell_of(tx, relationship, "field_changed", Some(grant), &changed, order.at());
    Ok(())
}

/// An old epoch's key goes when no live cell needs it: a literal selector has one cell.
pub(crate) fn destroy_older_keys(
    tx: &mut Tx<'_>,
    grant: Scoped<GrantId>,
    place: u16,
    epoch: u32,
) -> Result<(), StoreFault> {
    if epoch == 0 {
        return Ok(());
    }
    for (key, _) in tx.scan_raw(&Key::field_keys_of(grant, place), None, usize::MAX)? {
        if key < Key::field_key(grant, place, epoch) {
            tx.delete(&key);
        }
    }
    Ok(())
}

fn field_key(tx: &Tx<'_>, grant: Scoped<GrantId>, place: u16, epoch: u32) -> Result<Option<SecretKey>, StoreFault> {
    Ok(tx.get::<FieldKeyRow>(&Key::field_key(grant, place, epoch))?.map(|row| row.0.key()))
}

fn open_cell(field_key: &SecretKey, place: &CellPlace<'_>, sealed: &[u8]) -> Option<CellContent> {
    opened_cell(&record_key(field_key, place.record), place.record, &place.aad(), sealed)
}

/// Opens a cell with the key that is its own.
fn opened_cell(key: &SecretKey, record: Option<Pseudonym>, aad: &[u8], sealed: &[u8]) -> Option<CellContent> {
    content_of(&open(key, Domain::Cell, aad, sealed, padding(record)).ok()?)
}

fn content_of(plain: &[u8]) -> Option<CellContent> {
    let CellContent { at_s, value } = CellContent::decode(plain).ok()?;
    Some(CellContent { at_s, value: value.checked().ok()? })
}

/// Selectors are taken back: their keys go with this step, their cells with a job that ends in `Purged`.
///
/// # Errors
/// [`Stop`].
pub fn revoked(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    order: &Authorized<Revoked>,
) -> Result<(), Stop> {
    let at = order.at();
    let named = order.body().selectors.iter().copied();
    let known: Vec<u16> = named.filter(|place| grant.lent(*place).is_some()).collect();
    if known.is_empty() {
        return Err(Misbehaviour::Malformed.into());
    }
    // What was taken back before is gone: saying it again must cost nothing.
    let here = |place: &u16| grant.selectors[usize::from(*place)].taken_back.is_none();
    let (places, selectors): (Vec<u16>, Vec<u16>) = known.into_iter().partition(here);
    // After a restore the lender may have lost our `Purged`, and asks for it in this way.
    if !selectors.is_empty() && restore::is_resumed(tx, relationship)? {
        Job::Purge { relationship: relationship.id, grant: grant.id, selectors, announce: Announce::Tell }.start(tx);
    }
    if places.is_empty() {
        return Ok(());
    }
    drop_selectors(tx, relationship, grant, &places, at, Announce::Tell)?;
    if grant.live_selectors().is_empty() {
        grant.ended = Some(Ended::Revoked { at });
        forget_end(tx, grant);
    }
    grant.save(tx);
    tell_of(tx, relationship, "revoked", Some(grant), &indices(&places), at);
    Ok(())
}

fn indices(places: &[u16]) -> BTreeSet<usize> {
    places.iter().copied().map(usize::from).collect()
}

fn drop_selectors(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    places: &[u16],
    at: Timestamp,
    announce: Announce,
) -> Result<(), StoreFault> {
    for place in places {
        grant.selectors[usize::from(*place)].taken_back = Some(at);
        destroy_keys(tx, grant.scoped(), *place)?;
        // A single field's cell goes at once; columns go in steps.
        tx.delete(&Key::cell(grant.scoped(), *place, None));
    }
    grant.purge = Purge::Awaited;
    Job::Purge { relationship: relationship.id, grant: grant.id, selectors: places.to_vec(), announce }.start(tx);
    Ok(())
}

/// All keys and cells of a grant that we hold go.
///
/// # Errors
/// [`StoreFault`].
pub fn drop_all(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    ended: Ended,
    announce: Announce,
) -> Result<(), StoreFault> {
    let (Ended::Revoked { at } | Ended::Expired { at }) = ended;
    let places = grant.live_selectors();
    if !places.is_empty() {
        drop_selectors(tx, relationship, grant, &places, at, announce)?;
    }
    if matches!(ended, Ended::Expired { .. }) {
        // Nobody took anything back: the time was over.
        for place in &places {
            grant.selectors[usize::from(*place)].taken_back = None;
        }
    }
    grant.ended = Some(ended);
    forget_end(tx, grant);
    grant.save(tx);
    Ok(())
}

/// The lender states after a restore which selectors of a grant go on. What it does not name ends; of the rest it sends everything again,
/// under keys of a later epoch, and what is held under older ones goes.
///
/// # Errors
/// [`StoreFault`].
pub(crate) fn resumed(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    live: &[(u16, u32)],
    at: Timestamp,
) -> Result<(), StoreFault> {
    let goes_on = |place: &u16| live.iter().any(|(other, _)| other == place);
    let (going, gone): (Vec<u16>, Vec<u16>) = grant.live_selectors().into_iter().partition(goes_on);
    if going.is_empty() {
        drop_all(tx, relationship, grant, Ended::Revoked { at }, Announce::Tell)?;
    } else if !gone.is_empty() {
        drop_selectors(tx, relationship, grant, &gone, at, Announce::Tell)?;
        grant.save(tx);
    }
    if !gone.is_empty() {
        tell_of(tx, relationship, "revoked", Some(grant), &indices(&gone), at);
    }
    if going.is_empty() || grant.mode == Mode::Reference {
        return Ok(());
    }
    let mut below = Vec::with_capacity(going.len());
    for place in going {
        let lent = &mut grant.selectors[usize::from(place)];
        lent.epoch = lent.epoch.saturating_add(1).min(EPOCH_MAX);
        below.push((place, lent.epoch));
    }
    grant.save(tx);
    Job::DropOlder { grant: grant.scoped(), below, after: None }.start(tx);
    Ok(())
}

/// Whether a stored cell is under a key of an epoch below this one.
///
/// # Errors
/// [`StoreFault`] if it can't be read.
pub(crate) fn is_older(stored: &[u8], epoch: u32) -> Result<bool, StoreFault> {
    Ok(HeldCell::read(stored)?.epoch < epoch)
}

pub(crate) fn mark_purged(tx: &mut Tx<'_>, grant: &mut Grant) {
    grant.purge = Purge::Confirmed;
    grant.purged_at = Some(tx.wall());
    grant.save(tx);
}

/// What `now` is towards a peer: our wall clock, and never earlier than the peer's newest head and what passed since.
#[must_use]
pub fn relationship_now(wall: Timestamp, head: Option<KnownHead>, heard: Option<Timestamp>) -> Timestamp {
    let signed = head.map_or(wall, |head| head.at);
    wall.max(signed).max(heard.unwrap_or(wall))
}

/// What reading came to.
pub enum ReadOutcome {
    Value {
        view: Box<FieldView>,
        grant: GrantId,
        selector: u16,
    },
    /// The grant allows no copy: a live read is needed.
    Live {
        grant: Box<Grant>,
        selector: u16,
        record: Option<Pseudonym>,
    },
}

/// Reads what a peer lends.
///
/// # Errors
/// [`Stop::Refused`] with the reason that says most.
pub fn read(
    tx: &Tx<'_>,
    relationship: &Relationship,
    path: &FieldPath,
    purpose: Option<&Purpose>,
    heard: Option<Timestamp>,
) -> Result<ReadOutcome, Stop> {
    let peer = &relationship.petname;
    match relationship.state {
        PeerState::Frozen => return Err(relationship.why_frozen().into()),
        PeerState::Pending => return Err(Refusal::PeerPending { peer: peer.clone() }.into()),
        // It may hold what was taken back, and said to be gone, before this home was put back.
        PeerState::Restored if restore::waits(tx, relationship)? => {
            return Err(Refusal::LentNotHeard { peer: peer.clone() }.into());
        }
        PeerState::Paired | PeerState::Restored | PeerState::Closed => {}
    }
    let their = log::theirs(tx, relationship)?;
    let now = relationship_now(tx.wall(), their.head, heard);
    let found = candidates(tx, relationship, path)?;
    let candidates = found.iter().map(|(grant, place, record)| Candidate {
        grant,
        scoped: grant.scoped(),
        place: *place,
        record: *record,
    });
    let question = Question { peer, path, purpose, now, head: their.head };
    match question.choose(tx, candidates)? {
        Choice::Stored(position, stored) => {
            let (grant, place, record) = &found[position];
            let view =
                open_held(tx, relationship, grant, *place, *record, &HeldCell::read(&stored)?, path.to_string())?;
            Ok(ReadOutcome::Value { view: Box::new(view), grant: grant.id, selector: *place })
        }
        Choice::Live(position) => {
            let (grant, selector, record) = found[position].clone();
            Ok(ReadOutcome::Live { grant: Box::new(grant), selector, record })
        }
    }
}

/// The grants that may cover a path: by the path itself, and by its column where the id is a pseudonym.
fn candidates(
    tx: &Tx<'_>,
    relationship: &Relationship,
    path: &FieldPath,
) -> Result<Vec<(Grant, u16, Option<Pseudonym>)>, StoreFault> {
    let literal = (Selector::Field(path.clone()), None);
    let column = Selector::Column { kind: path.record.kind.clone(), field: path.field.clone() };
    let by_pseudonym = parse_pseudonym(path.record.id.as_str()).map(|record| (column, Some(record)));
    let mut found = Vec::new();
    for (selector, record) in [Some(literal), by_pseudonym].into_iter().flatten() {
        let tag = tx.selector_tag(&selector);
        for (key, readable) in tx.scan::<Readable>(&Key::readable_by(relationship.id, tag), None, usize::MAX)? {
            let id = GrantId::from_bytes(key.sixteen(32));
            if let Some(grant) = Grant::find(tx, relationship.id, id)? {
                found.push((grant, readable.0, record));
            }
        }
    }
    Ok(found)
}

/// The record that a pseudonym's written form names.
#[must_use]
pub fn parse_pseudonym(text: &str) -> Option<Pseudonym> {
    // Bytes that the text begins with are all of the id only if the text is all of it.
    let bytes = (text.len() == Pseudonym::PREFIX.len() + 26).then(|| Pseudonym::beginning(text))??;
    Some(Pseudonym::from_bytes(bytes.try_into().ok()?))
}

/// The value of a stored cell, whether or not it may be read now. Checks from outside use this; reads go through [`read`].
pub fn stored_value(
    tx: &Tx<'_>,
    grant: &Grant,
    place: u16,
    record: Option<Pseudonym>,
) -> Result<Option<Value>, StoreFault> {
    let Some(stored) = tx.get_raw(&Key::cell(grant.scoped(), place, record))? else { return Ok(None) };
    let cell = HeldCell::read(&stored)?;
    if field_key(tx, grant.scoped(), place, cell.epoch)?.is_none() {
        return Ok(None);
    }
    let relationship = Relationship::load(tx, grant.relationship)?;
    Ok(Some(open_held(tx, &relationship, grant, place, record, &cell, String::new())?.value))
}

fn open_held(
    tx: &Tx<'_>,
    relationship: &Relationship,
    grant: &Grant,
    place: u16,
    record: Option<Pseudonym>,
    cell: &HeldCell<'_>,
    path: String,
) -> Result<FieldView, StoreFault> {
    let damaged = || StoreFault::Damaged { detail: "a cell that was held does not open".to_owned() };
    let key = field_key(tx, grant.scoped(), place, cell.epoch)?.ok_or_else(damaged)?;
    let bound_to = CellPlace {
        relationship: &relationship.tag,
        log: relationship.their_log,
        grant: grant.id,
        selector: &grant.selectors[usize::from(place)].selector,
        record,
        epoch: cell.epoch,
        version: cell.version,
        agreement: &grant.agreement,
    };
    let content = open_cell(&key, &bound_to, cell.sealed).ok_or_else(damaged)?;
    Ok(held_view(&relationship.petname, grant.shown.to_string(), path, content.value, cell.version, content.at_s))
}

fn held_view(peer: &str, grant: String, path: String, value: Value, version: u64, at_s: u64) -> FieldView {
    FieldView {
        path,
        value,
        version,
        at: Timestamp::from_millis(at_s.saturating_mul(1_000)),
        source: ["peer:", peer].concat(),
        peer: Some(peer.to_owned()),
        grant: Some(grant),
        selector: None,
        about: None,
    }
}

/// The answer to a live read, opened. Nothing of it is kept.
///
/// # Errors
/// [`Stop::Misbehaved`] if it does not open in the place that was asked for.
pub fn served(
    relationship: &Relationship,
    grant: &Grant,
    path: String,
    order: &Authorized<Served>,
    version: u64,
) -> Result<FieldView, Stop> {
    let body = order.body();
    let payload = order.payload().ok_or(Misbehaviour::Malformed)?;
    let payload = ServedPayload::decode(payload).map_err(|_| Misbehaviour::Malformed)?;
    let lent = grant.lent(body.selector).ok_or(Misbehaviour::Malformed)?;
    let bound_to = CellPlace {
        relationship: &relationship.tag,
        log: relationship.their_log,
        grant: grant.id,
        selector: &lent.selector,
        record: body.record,
        epoch: u32::MAX,
        version,
        agreement: &grant.agreement,
    };
    let key = SecretKey::from_bytes(payload.key);
    let content = open_cell(&key, &bound_to, &payload.cell).ok_or(Misbehaviour::Forged)?;
    Ok(held_view(&relationship.petname, grant.shown.to_string(), path, content.value, version, content.at_s))
}

/// The records that a peer lends, with the fields that can be read now.
///
/// # Errors
/// [`Stop`].
pub fn list(
    tx: &Tx<'_>,
    relationship: &Relationship,
    kind: Option<&Kind>,
    only: Option<&RecordPath>,
    purpose: Option<&Purpose>,
    heard: Option<Timestamp>,
    page: &Page,
) -> Result<Listing<RecordView>, Stop> {
    let their = log::theirs(tx, relationship)?;
    let now = relationship_now(tx.wall(), their.head, heard);
    let mut records: BTreeMap<String, RecordView> = BTreeMap::new();
    let mut add = |record: String, kind: &Kind, field: &str, at: Timestamp| {
        let view = records.entry(record.clone()).or_insert_with(|| RecordView {
            id: record,
            kind: kind.clone(),
            fields: Vec::new(),
            at,
            about: None,
        });
        if !view.fields.iter().any(|known| known == field) {
            view.fields.push(field.to_owned());
        }
        view.at = view.at.max(at);
    };
    let readable = match relationship.state {
        PeerState::Paired => true,
        PeerState::Restored => !restore::waits(tx, relationship)?,
        PeerState::Pending | PeerState::Frozen | PeerState::Closed => false,
    };
    if readable {
        for grant in Grant::live_with(tx, relationship.id)? {
            if grant.direction != Direction::Held || purpose.is_some_and(|purpose| *purpose != grant.purpose) {
                continue;
            }
            for place in grant.live_selectors() {
                let selector = &grant.selectors[usize::from(place)].selector;
                if kind.is_some_and(|kind| kind != selector.kind()) {
                    continue;
                }
                if why_not(&grant, place, now, their.head).is_some() {
                    continue;
                }
                let at = grant.last_delivery.unwrap_or(grant.not_before);
                match selector {
                    Selector::Field(path) => {
                        let here = grant.mode == Mode::Reference || tx.has(&Key::cell(grant.scoped(), place, None))?;
                        if here {
                            add(path.record.to_string(), &path.record.kind, path.field.as_str(), at);
                        }
                    }
                    Selector::Column { kind, field } => {
                        for record in held_of_column(tx, grant.scoped(), place, kind, only, page)? {
                            add(format!("{kind}/{}", record.long()), kind, field.as_str(), at);
                        }
                    }
                }
            }
        }
    }
    if let Some(only) = only {
        records.retain(|id, _| *id == only.to_string());
    }
    let mut items: Vec<RecordView> = records
        .into_iter()
        .filter(|(id, _)| page.after.as_ref().is_none_or(|after| id > after))
        .map(|(_, mut view)| {
            view.fields.sort();
            view
        })
        .take(page.limit.saturating_add(1))
        .collect();
    let more = items.len() > page.limit;
    items.truncate(page.limit);
    let next = if more { items.last().map(|item| item.id.clone()) } else { None };
    Ok(Listing { items, next })
}

/// The records of which we hold a cell of this column: the one that is asked for, or those that the page may show and one more. Columns are long,
/// and each page of them, or each record, must not read all of one.
fn held_of_column(
    tx: &Tx<'_>,
    grant: Scoped<GrantId>,
    place: u16,
    kind: &Kind,
    only: Option<&RecordPath>,
    page: &Page,
) -> Result<Vec<Pseudonym>, StoreFault> {
    if let Some(only) = only {
        let Some(record) = parse_pseudonym(only.id.as_str()) else { return Ok(Vec::new()) };
        let is_held = tx.has(&Key::cell(grant, place, Some(record)))?;
        return Ok(if is_held { vec![record] } else { Vec::new() });
    }
    let cursor = page.after.as_deref().and_then(|after| after.strip_prefix(kind.as_str())?.strip_prefix('/'));
    let after = cursor.and_then(parse_pseudonym).map(|record| Key::cell(grant, place, Some(record)));
    // Pseudonyms stand in the order of their written forms. An id of another form may stand anywhere among them.
    let most = if cursor.is_some() && after.is_none() { usize::MAX } else { page.limit.saturating_add(1) };
    let rows = tx.scan_raw(&Key::cells_of(grant, place), after.as_ref(), most)?;
    Ok(rows.into_iter().map(|(key, _)| Pseudonym::from_bytes(key.sixteen(18))).collect())
}

/// Ends that one step looks at.
const ENDS_AT_ONCE: usize = 64;

/// Grants whose end has come: ours are closed, those of others once their owner's head confirms it. So are pairings that nobody confirmed.
/// Returns when to look again.
///
/// # Errors
/// [`Stop::Fault`].
pub fn end_what_is_over(tx: &mut Tx<'_>) -> Result<Option<Timestamp>, Stop> {
    let rows = tx.scan::<EndRow>(&Key::table(Table::Ends), None, ENDS_AT_ONCE)?;
    for (key, row) in rows {
        let at = end_time(&key);
        if at > tx.wall() {
            break;
        }
        tx.delete(&key);
        let id = GrantId::from_bytes(key.sixteen(9));
        let Some(relationship) = Relationship::find(tx, row.relationship)? else { continue };
        if erase_unconfirmed(tx, &relationship, tx.now)? {
            continue;
        }
        if relationship.state == PeerState::Pending {
            // Our person confirmed, and the other side was not heard: it is asked whether it knows us.
            tx.touch(relationship.id);
            look_again(tx, id, row);
            continue;
        }
        let Some(mut grant) = Grant::find(tx, relationship.id, id)?.filter(|grant| grant.ended.is_none()) else {
            continue;
        };
        let end = grant.not_after.unwrap_or(at);
        if grant.direction == Direction::Given {
            crate::grant::close_expired(tx, &relationship, &mut grant, end)?;
            // The other side keeps its keys until it hears a head of after the end.
            tx.touch(relationship.id);
            continue;
        }
        let confirmed = log::theirs(tx, &relationship)?.head.is_some_and(|head| head.at >= end);
        if confirmed {
            drop_all(tx, &relationship, &mut grant, Ended::Expired { at: end }, Announce::Tell)?;
        } else {
            // Our clock alone does not end it for good: the owner's next word after that does.
            tx.put(&Key::overdue(relationship.id, end, grant.id), &PeerRef(relationship.id));
        }
    }
    let next = tx.scan_raw(&Key::table(Table::Ends), None, 1)?;
    Ok(next.first().map(|(key, _)| end_time(key)))
}

/// What depends on another's word is looked at again after 1, 2, 4, … up to 1,024 minutes.
fn look_again(tx: &mut Tx<'_>, id: GrantId, row: EndRow) {
    let minutes = 1u64 << row.tries.min(10);
    let again = tx.wall().after(std::time::Duration::from_secs(60 * minutes));
    tx.put(&Key::end(again, row.relationship, id), &EndRow { tries: row.tries.saturating_add(1), ..row });
}

fn end_time(key: &Key) -> Timestamp {
    Timestamp::from_millis(key.number(1))
}

/// A peer's head of this time is relied on: what it lent until then, and our clock held to be over, is over for good.
///
/// # Errors
/// [`StoreFault`].
pub fn confirm_ends(tx: &mut Tx<'_>, relationship: &Relationship, at: Timestamp) -> Result<(), StoreFault> {
    for (key, _) in tx.scan_raw(&Key::overdue_of(relationship.id), None, ENDS_AT_ONCE)? {
        let end = Timestamp::from_millis(key.number(16));
        if end > at {
            break;
        }
        tx.delete(&key);
        let grant = Grant::find(tx, relationship.id, GrantId::from_bytes(key.sixteen(24)))?;
        if let Some(mut grant) = grant.filter(|grant| grant.ended.is_none()) {
            drop_all(tx, relationship, &mut grant, Ended::Expired { at: end }, Announce::Tell)?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{relationship::Side, rig::Ours};

    #[test]
    fn a_page_or_a_record_of_a_long_column_reads_no_more_than_it_shows() {
        let (mut ours, _) = Ours::with(Side::Scanner, &["one"], PeerState::Paired);
        ours.sees(|tx| {
            let (grant, kind) = (Scoped::from_stored([1; 16]), Kind::parse("transaction").unwrap());
            let records: Vec<Pseudonym> = (0..9).map(|number| Pseudonym::from_bytes([number * 28; 16])).collect();
            for record in &records {
                tx.put_raw(&Key::cell(grant, 0, Some(*record)), vec![0]);
            }
            let named = |id: &str| format!("transaction/{id}");
            let after =
                |after: Option<String>| held_of_column(tx, grant, 0, &kind, None, &Page { limit: 2, after }).unwrap();
            assert_eq!(after(None), records[..3]);
            assert_eq!(after(Some(named(&records[4].long()))), records[5..8]);
            assert_eq!(after(Some("contact/me".to_owned())), records[..3]);
            assert_eq!(after(Some(named("order-7"))), records, "where it stands among them is not looked for");
            let one = |id: &str| {
                let (only, page) = (named(id).parse().unwrap(), Page { limit: usize::MAX - 1, after: None });
                held_of_column(tx, grant, 0, &kind, Some(&only), &page).unwrap()
            };
            assert_eq!(one(&records[6].long()), records[6..7]);
            assert!(one("order-7").is_empty());
        });
    }
}
