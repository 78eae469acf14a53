//! Converts relationships, and the rows about their restores.

use allod_crypto::SecretKey;
use allod_protocol::{peer::petname::short_number, step::store::StoreResult};
use serde::Deserialize;

use super::{
    layouts::{DomainClaim, KeySet, MailboxAddress, RelayAccess},
    secrets,
};
use crate::{
    fields::{Case, Id, NewRow, OldRow, Opaque, Time, unreadable},
    rows::Rows,
};

const INVITER: Case = 0;
const PENDING: Case = 0;
const FROZEN: Case = 2;
const CLOSED: Case = 3;
const RESTORED: Case = 4;
const CONTESTED: Case = 2;
const CONTESTED_WHILE_RESTORED: Case = 3;

#[derive(Deserialize)]
struct Profile<'a> {
    _name: &'a str,
    _kind: Case,
    _addresses: Vec<&'a str>,
    _hint_topic: u8,
}

/// From `petname` to `rekey`.
#[derive(Deserialize)]
struct Session<'a> {
    _petname: &'a str,
    _since_and_pending_until: [Time; 2],
    _confirmations: [bool; 2],
    _their_profile: Profile<'a>,
    _announced_profile: Option<Profile<'a>>,
    _hint_topic: u8,
    tag: [u8; 32],
    _key_sets: Vec<KeySet>,
    _hello_generation: u32,
    _rekey: Option<Rekey<'a>>,
}

#[derive(Deserialize)]
struct Rekey<'a> {
    _generation: u32,
    _my_route: Id,
    _transcript: &'a [u8],
    _stage: RekeyStage<'a>,
}

#[derive(Deserialize)]
enum RekeyStage<'a> {
    Started { _secret: Opaque },
    Replied { _secrets: [Opaque; 2], _route: Id },
    Finished { _chain: Opaque },
    Early { _public: &'a [u8], _route: Id },
}

#[derive(Deserialize)]
struct Doubts {
    paused_until: Option<Time>,
    rival_at: Option<Time>,
    /// Its sender makes it again.
    _waiting_offer: Option<(Id, Time, Time, bool)>,
    peer_doubt: Option<(Doubt, Time)>,
    objection: Option<Objection>,
}

#[derive(Deserialize)]
enum Doubt {
    Lifted,
    Rival,
    Paused { _until: Time },
    Contested,
}

#[derive(Deserialize)]
enum Objection {
    InUse,
    NeedsYes,
    Replaced,
}

pub(super) fn convert(rows: &mut Rows<'_>) -> StoreResult<()> {
    rows.convert_each(b"P", convert_relationship)?;
    rows.convert_each(b"i", convert_incarnation)?;
    rows.convert_each(b"j", convert_former_keys)?;
    rows.convert_each(b"8\0", convert_domain_checks)?;
    rows.convert_each(b"8\x03", convert_restore_check)?;
    // These held the unsent proofs of a restore, and since when a peer did not know us.
    rows.delete_where(b"8\x04", |_| true)?;
    rows.delete_where(b"f", |key| key.get(17..) == Some(&[1]))
}

fn convert_relationship(rows: &mut Rows<'_>, _: &[u8], old: &OldRow) -> StoreResult<NewRow> {
    let mut old = old.fields();
    let (id, side, mut state, mut frozen): (Id, Case, Case, Option<Case>) = old.read()?;
    let (session, session_bytes) = old.span::<Session<'_>>()?;
    let mut rekeyed_at: Time = old.read()?;
    let logs_and_keys = old.pass::<([Id; 2], [Opaque; 8])>()?;
    // The first of these two keys was reserved, and never used.
    let (reserved_keys, reserved_bytes) = old.span::<Option<[Opaque; 2]>>()?;
    let domain_and_terms = old.pass::<(Option<(DomainClaim<'_>, Time, &[u8])>, Vec<&str>)>()?;
    let doubts: Doubts = old.read()?;
    let reach = old.pass::<(
        [Vec<&str>; 2],
        bool,
        Vec<MailboxAddress<'_>>,
        Vec<&str>,
        bool,
    )>()?;
    let (own_relays, _needs_announcing): (Vec<RelayAccess<'_>>, bool) = old.read()?;
    let is_public_only: bool = old.read()?;
    let former_forward_key = old.pass::<Option<Opaque>>()?;
    let (live_seed, live_seed_bytes) = old.span::<Option<Opaque>>()?;
    let mut their_live: Option<[u8; 32]> = old.read()?;
    let mut their_counter: Vec<MailboxAddress<'_>> = old.read()?;
    let routes = old.pass::<(
        Vec<MailboxAddress<'_>>,
        Vec<(MailboxAddress<'_>, Time)>,
        Option<Id>,
        Vec<&str>,
    )>()?;
    let legacy_relays: Vec<RelayAccess<'_>> = old.read()?;
    old.finish()?;

    // A restored peer's keys were taken at once, and only a pause held values back from it. Once that
    // is over, the peer is believed, and names its new live key. Until then it needs a yes.
    let is_paused = doubts.paused_until.is_some_and(|until| rows.now < until);
    if doubts.paused_until.is_some() && !is_paused {
        their_live = None;
    }
    if is_paused && frozen.is_none() {
        let is_restored = state == RESTORED;
        frozen = Some(if is_restored {
            CONTESTED_WHILE_RESTORED
        } else {
            CONTESTED
        });
        state = if state == CLOSED { CLOSED } else { FROZEN };
        rows.put(&[b"f", id.as_slice(), &[5]].concat(), NewRow::new());
    }

    let paired_counter_key = [b"Q", id.as_slice(), &[0]].concat();
    let paired_counter = rows.get(&paired_counter_key)?;
    if let Some(paired) = &paired_counter {
        for address in paired.read::<Vec<MailboxAddress<'_>>>()? {
            if their_counter.iter().all(|(relay, _)| *relay != address.0) {
                their_counter.push(address);
            }
        }
        rows.delete(&paired_counter_key);
    }

    let own_relays = secrets::without_logins(rows, &[b"P", id.as_slice()].concat(), own_relays);
    let legacy_relays =
        secrets::without_logins(rows, &[b"P", id.as_slice()].concat(), legacy_relays);
    let former_relays = if live_seed.is_some() {
        &legacy_relays
    } else {
        &own_relays
    };
    if !former_relays.is_empty() {
        rows.put(
            &[b"f", id.as_slice(), &[3]].concat(),
            NewRow::of(former_relays),
        );
    }
    if their_live.is_none() && !matches!(frozen, Some(CONTESTED | CONTESTED_WHILE_RESTORED)) {
        rows.put(&[b"f", id.as_slice(), &[4]].concat(), NewRow::new());
    }
    // Backups from before live seeds hold the present keys, so a change of keys is made due.
    if live_seed.is_none() && side == INVITER && state != PENDING {
        rekeyed_at = 0;
    }

    let mut new = NewRow::of((id, side, state, frozen));
    new.copy(session_bytes);
    new.put(rekeyed_at);
    new.copy(logs_and_keys);
    new.put(reserved_keys.is_some());
    new.copy(reserved_bytes.get(33..).unwrap_or_default());
    new.copy(domain_and_terms);
    put_doubts(&mut new, doubts);
    new.copy(reach);
    // Our next profile names the live key, and shows the peer that this side is updated.
    let needs_announcing = true;
    let unrestricted: Case = 0;
    new.put((own_relays, needs_announcing, is_public_only, unrestricted));
    new.copy(former_forward_key);
    if live_seed.is_some() {
        new.copy(&live_seed_bytes[1..]);
    } else {
        new.copy(SecretKey::random(rows.rng).expose());
    }
    new.put((their_live, their_counter));
    new.copy(routes);
    let opening = None::<()>;
    new.put((Some(short_number(&session.tag)), opening));
    Ok(new)
}

fn put_doubts(new: &mut NewRow, doubts: Doubts) {
    let peer_doubt: Option<(Case, Time)> = match doubts.peer_doubt {
        Some((Doubt::Rival, at)) => Some((0, at)),
        Some((Doubt::Contested, at)) => Some((1, at)),
        Some((Doubt::Lifted | Doubt::Paused { .. }, _)) | None => None,
    };
    let objection: Option<Case> = match doubts.objection {
        Some(Objection::NeedsYes) => Some(0),
        Some(Objection::Replaced) => Some(2),
        Some(Objection::InUse) | None => None,
    };

    // It has no claims and no approval, and has declined none.
    new.copy(&[0; 3]);
    let loans_ended_at = None::<Time>;
    new.put((doubts.rival_at, loans_ended_at, peer_doubt, objection));
}

fn convert_incarnation(_: &mut Rows<'_>, _: &[u8], old: &OldRow) -> StoreResult<NewRow> {
    type FormerLog = (Id, bool, u64, Opaque);

    let mut old = old.fields();
    let mut new = NewRow::new();
    new.copy(old.pass::<([Id; 2], Vec<FormerLog>, Option<Opaque>, bool, u64)>()?);
    let _was_doubted: bool = old.read()?;
    new.copy(old.rest());
    Ok(new)
}

/// A former home's posts can't be recognised, since their keys were not kept. Its hellos still are.
fn convert_former_keys(rows: &mut Rows<'_>, key: &[u8], old: &OldRow) -> StoreResult<NewRow> {
    let log_in = |table: &[u8]| -> StoreResult<Id> {
        let row = rows.get(&[table, &key[1..]].concat())?;
        row.ok_or_else(unreadable)?.fields().read()
    };
    let logs = [log_in(b"T")?, log_in(b"O")?];

    let mut old = old.fields();
    let count: u64 = old.read()?;
    let mut new = NewRow::of(count);
    for _ in 0..count {
        new.copy(old.pass::<Vec<KeySet>>()?);
        let forward_keys: &[()] = &[];
        new.put((forward_keys, logs, rows.now));
        new.copy(old.pass::<(Vec<&str>, Time)>()?);
    }
    Ok(new)
}

/// It loses the flag at its end.
fn convert_domain_checks(_: &mut Rows<'_>, _: &[u8], old: &OldRow) -> StoreResult<NewRow> {
    #[derive(Deserialize)]
    struct Checks<'a> {
        #[serde(borrow)]
        _last: Option<(DomainClaim<'a>, Case)>,
        _proven: Option<(DomainClaim<'a>, Time)>,
        _moved: Option<Time>,
        _failures: u8,
        _next_check_and_fetched_at: [Time; 2],
        _needs_addresses: bool,
        _shards: (Vec<Vec<&'a str>>, Option<u8>),
    }

    let mut new = NewRow::new();
    new.copy(old.fields().pass::<Checks<'_>>()?);
    Ok(new)
}

/// Only a past confirmation stays. A claim that is made again starts its own checks.
fn convert_restore_check(_: &mut Rows<'_>, _: &[u8], old: &OldRow) -> StoreResult<NewRow> {
    let mut old = old.fields();
    let domain: &str = old.read()?;
    old.pass::<(Option<Opaque>, u8, Time, Time)>()?;
    let confirmed: Option<Time> = old.read()?;

    let mut new = NewRow::of(domain);
    // It has no keys, no fetch, no checks and no time to watch.
    new.copy(&[0; 5]);
    new.put(confirmed);
    Ok(new)
}

/// The petname of the relationship with this id.
pub(super) fn petname_of(rows: &Rows<'_>, id: &[u8]) -> StoreResult<Option<String>> {
    let Some(row) = rows.get(&[b"P", id].concat())? else {
        return Ok(None);
    };
    let mut fields = row.fields();
    fields.pass::<(Id, Case, Case, Option<Case>)>()?;
    fields.read().map(Some)
}

/// Whether both sides have confirmed the relationship with this id.
pub(super) fn is_confirmed(rows: &Rows<'_>, id: &[u8]) -> StoreResult<bool> {
    let Some(row) = rows.get(&[b"P", id].concat())? else {
        return Ok(false);
    };
    let (_id, _side, state): (Id, Case, Case) = row.fields().read()?;
    Ok(state != PENDING)
}
