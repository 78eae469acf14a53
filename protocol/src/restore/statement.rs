//! What goes on: each side states it once, and what only one of them knows ends, or is said again by entries like any other.
//!
//! A statement can only end things, or ask for what is lent anyway: nobody has to be believed.

use allod_crypto::SecretKey;

use crate::{
    ask::Ask,
    command::{AskState, Direction, Mode, PeerState, Purge},
    delivery,
    field_keys::{keys_payload, next_epoch},
    flight, give_back,
    grant::Grant,
    happening, holding,
    id::{AskId, RelationshipId},
    lending::take_back,
    limits::EPOCH_MAX,
    log,
    relationship::Relationship,
    speaks,
    store::StoreFault,
    tx::{Stop, Tx},
    wire::{
        body::{Body, Closed, Resumed, Revoked, Stated},
        statement::{ASK, GRANT, Open},
    },
};

/// Whether both new logs have their first entries, and the other side's is a statement: nothing else ends the waiting.
///
/// # Errors
/// [`StoreFault`].
pub(crate) fn has_begun(tx: &Tx<'_>, relationship: &Relationship) -> Result<bool, StoreFault> {
    Ok(stated(tx, relationship)?.is_some() && log::own(tx, relationship)?.next > 1)
}

/// The statement that the other side's log begins with.
pub(super) fn stated(tx: &Tx<'_>, relationship: &Relationship) -> Result<Option<Resumed>, StoreFault> {
    let first = log::kept_body(tx, relationship, log::theirs(tx, relationship)?.log, 1)?;
    Ok(match first {
        Some((_, Body::Resumed(statement))) => Some(statement),
        _ => None,
    })
}

/// What we know to go on with a peer.
pub(super) fn statement(tx: &Tx<'_>, relationship: RelationshipId) -> Result<Resumed, StoreFault> {
    let ask = |id: AskId, mine| Open { case: ASK, id: *id.as_bytes(), mine, state: Vec::new() };
    let asks = Ask::open_with(tx, relationship)?;
    let mut open: Vec<Open> = asks.iter().map(|one| ask(one.id, one.direction == Direction::Held)).collect();
    for grant in Grant::live_with(tx, relationship)? {
        let epoch = |place: &u16| grant.selectors[usize::from(*place)].epoch.min(EPOCH_MAX);
        let state = grant.live_selectors().iter().map(|place| (*place, epoch(place))).collect();
        let mine = grant.direction == Direction::Given;
        open.push(Open { case: GRANT, id: *grant.id.as_bytes(), mine, state });
        open.extend(grant.ask.filter(|_| mine).map(|id| ask(id, false)));
    }
    Ok(Resumed::of(open))
}

/// The other side says what it knows to go on. What it does not know any more ends here; what it never heard of, and we lend, it is told
/// again. Where we are the ones who were put back, nothing is lent until our person says so.
///
/// # Errors
/// [`Stop`].
pub(crate) fn resumed(tx: &mut Tx<'_>, relationship: &mut Relationship, said: &Resumed) -> Result<(), Stop> {
    let put_back = relationship.state == PeerState::Restored;
    let begins = log::own(tx, relationship)?.next == 1;
    let at = tx.wall();
    let mut unknown = Vec::new();
    let mut known = Vec::new();
    let mut lost = Vec::new();
    let (given, held) = (said.given(), said.held());
    for mut grant in Grant::live_with(tx, relationship.id)? {
        let stated = |list: &[Stated]| list.iter().find(|stated| stated.grant == grant.id).cloned();
        match grant.direction {
            Direction::Held => match stated(&given) {
                None => lost.push((grant, Vec::new())),
                Some(stated) => lost.push((grant, stated.live)),
            },
            Direction::Given => match stated(&held) {
                Some(stated) => {
                    for (place, epoch) in &stated.live {
                        if let Some(lent) = grant.selectors.get_mut(usize::from(*place)) {
                            lent.epoch = lent.epoch.max((*epoch).min(EPOCH_MAX));
                        }
                    }
                    grant.save(tx);
                    known.push((grant, stated.live));
                }
                None => unknown.push(grant),
            },
        }
    }
    // Ours stands first in our new log, and says what we knew before anything of this ended.
    if begins {
        let statement = statement(tx, relationship.id)?;
        speaks::begin_log(tx, relationship, &Body::Resumed(statement))?;
    }
    for (mut grant, live) in lost {
        holding::resumed(tx, relationship, &mut grant, &live, at)?;
    }
    if put_back || relationship.state == PeerState::Closed {
        // What the other side does not hold any more was taken back after the backup was made, or never arrived.
        let ended = unknown.into_iter().map(|grant| (grant, Vec::new()));
        for (mut grant, live) in ended.chain(known) {
            let kept = |place: &u16| live.iter().any(|(other, _)| other == place);
            let gone: Vec<u16> = grant.live_selectors().into_iter().filter(|place| !kept(place)).collect();
            if !gone.is_empty() {
                take_back(tx, relationship, &mut grant, &gone)?;
                grant.lost.extend(gone);
                grant.save(tx);
            }
        }
    } else {
        for mut grant in unknown {
            lend_again(tx, relationship, &mut grant)?;
            lend_on(tx, relationship, &mut grant)?;
        }
        for (mut grant, _) in known {
            lend_on(tx, relationship, &mut grant)?;
        }
    }
    for stated in said.given() {
        if let Some(grant) = Grant::find(tx, relationship.id, stated.grant)? {
            give_back::repeat(tx, relationship, &grant)?;
        }
    }
    asks_go_on(tx, relationship, said, put_back)?;
    ask_for_purges(tx, relationship, said)?;
    if begins && relationship.state == PeerState::Closed {
        log::append(tx, relationship, &Body::Closed(Closed {}), None)?;
    }
    if begins {
        happening::tell(tx, relationship, "peer_restored", None, at);
    }
    if put_back && !lends(tx, relationship)? {
        relationship.state = PeerState::Paired;
        relationship.save(tx);
    }
    Ok(())
}

/// Whether anything is lent to a peer.
fn lends(tx: &Tx<'_>, relationship: &Relationship) -> Result<bool, StoreFault> {
    let grants = Grant::live_with(tx, relationship.id)?;
    Ok(grants.iter().any(|grant| grant.direction == Direction::Given && grant.is_active(tx.wall())))
}

/// Our person says that what is lent to a peer goes on: with fresh keys, and all of it is due.
///
/// # Errors
/// [`Stop`].
pub(crate) fn go_on(tx: &mut Tx<'_>, relationship: &mut Relationship) -> Result<Vec<Grant>, Stop> {
    relationship.state = PeerState::Paired;
    relationship.save(tx);
    let mut going = Vec::new();
    for mut grant in Grant::live_with(tx, relationship.id)? {
        if grant.direction == Direction::Given && grant.is_active(tx.wall()) {
            lend_on(tx, relationship, &mut grant)?;
            going.push(grant);
        }
    }
    happening::tell(tx, relationship, "resumed", None, tx.wall());
    Ok(going)
}

/// A grant that the holder lost is said again, as it was. The keys that it calls for serve nothing: those that do follow.
fn lend_again(tx: &mut Tx<'_>, relationship: &Relationship, grant: &mut Grant) -> Result<(), Stop> {
    if !grant.is_active(tx.wall()) {
        return Ok(());
    }
    let payload = (grant.mode != Mode::Reference).then(|| {
        let keys = grant.selectors.iter().map(|_| *SecretKey::random(&mut *tx.dice).expose()).collect();
        keys_payload(keys)
    });
    let body = Body::Granted(grant.said());
    let sequence = log::append(tx, relationship, &body, payload.as_ref().map(|payload| payload.as_slice()))?;
    if payload.is_some() {
        flight::note_flight(tx, relationship, grant, sequence)?;
    }
    let live = grant.live_selectors();
    let places = (0..).take(grant.selectors.len());
    let selectors: Vec<u16> = places.filter(|place| !live.contains(place)).collect();
    if !selectors.is_empty() {
        log::append(tx, relationship, &Body::Revoked(Revoked { grant: grant.id, selectors }), None)?;
    }
    grant.save(tx);
    Ok(())
}

/// Fresh keys for all that a grant still lends, and all of it is due again: the holder drops what it has under older ones.
fn lend_on(tx: &mut Tx<'_>, relationship: &Relationship, grant: &mut Grant) -> Result<(), Stop> {
    if grant.mode == Mode::Reference || !grant.is_active(tx.wall()) {
        return Ok(());
    }
    let places = next_epoch(tx, relationship, grant)?;
    grant.backfill.clear();
    for place in places {
        delivery::due_from_the_start(tx, grant, place);
    }
    grant.save(tx);
    Ok(())
}

/// Revokes again what ended and is not in the holder's statement. A holder that dropped it signs that again; one that only lost it stays silent.
fn ask_for_purges(tx: &mut Tx<'_>, relationship: &Relationship, said: &Resumed) -> Result<(), Stop> {
    for mut grant in Grant::with(tx, relationship.id)? {
        if grant.direction != Direction::Given || grant.purge != Purge::Awaited {
            continue;
        }
        let stated = said.find(GRANT, grant.id.as_bytes(), false);
        let held = |place: &u16| stated.is_some_and(|stated| stated.state.iter().any(|(other, _)| other == place));
        let selectors: Vec<u16> = grant.awaited().into_iter().filter(|place| !held(place)).collect();
        if !selectors.is_empty() {
            grant.lost.extend(&selectors);
            grant.save(tx);
            log::append(tx, relationship, &Body::Revoked(Revoked { grant: grant.id, selectors }), None)?;
        }
    }
    Ok(())
}

/// What the other side does not know of asks ends, or is said again.
fn asks_go_on(tx: &mut Tx<'_>, relationship: &Relationship, said: &Resumed, put_back: bool) -> Result<(), Stop> {
    for mut ask in Ask::open_with(tx, relationship.id)? {
        match ask.direction {
            // They asked, and do not know of it.
            Direction::Given if said.find(ASK, ask.id.as_bytes(), true).is_none() => {
                ask.state = AskState::Withdrawn;
                ask.save(tx);
            }
            Direction::Held if said.find(ASK, ask.id.as_bytes(), false).is_none() => {
                if put_back || relationship.state != PeerState::Paired {
                    // They answered it, or never heard of it.
                    ask.state = AskState::Withdrawn;
                    ask.save(tx);
                } else {
                    ask.send(tx, relationship)?;
                }
            }
            Direction::Given | Direction::Held => {}
        }
    }
    Ok(())
}
