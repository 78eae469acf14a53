//! The invariants that every build checks before a step is committed.
//!
//! - I1: nothing that is lent leaves without a grant valid at that moment.
//! - I2: a revocation is never forgotten.
//! - I3: a grant serves only its audience.
//! - I4: heads never go back.
//!
//! I5, that a row reads back as it was written, is checked by its seal at every read.
//!
//! This module does not trust the modules that own these rows. It compares a step's writes with the
//! stored rows, at the cost of opening one or two. A violation panics, so the process ends before
//! anything is written, sent or answered.

use crate::{
    exchanges::{devices, offers::PeerQuoteRequest, rights::parcel, threads},
    model::id::{GrantId, LogId, RelationshipId},
    peer::{
        case::Case,
        incarnation::Incarnation,
        log::{OwnLog, PeerLog},
        relationship::Relationship,
    },
    sharing::{
        flight::FlightRow,
        grant::{Ended, Grant},
    },
    step::{
        command::Direction,
        short_id::ShownIdRow,
        store::StoreResult,
        table::{EntryPart, Key, Table},
        tx::Tx,
    },
};

/// Checks all writes of a step.
///
/// # Errors
/// `StoreFault` if a row can't be read.
///
/// # Panics
/// If the step would break an invariant.
pub fn check_step(tx: &Tx<'_>) -> StoreResult<()> {
    for (key, is_put) in tx.written_keys() {
        match Table::from_key(key.as_bytes()) {
            Some(Table::OwnLogs) if is_put => check_own_log(tx, &key)?,
            Some(Table::TheirLogs) if is_put => check_peer_log(tx, &key)?,
            Some(Table::Grants | Table::EndedGrants) => check_grant(tx, &key)?,
            Some(Table::Flights) if is_put => check_payload(tx, &key)?,
            _ => {}
        }
    }
    Ok(())
}

/// Checks that our log to a peer never goes back, and is replaced only when it ends.
fn check_own_log(tx: &Tx<'_>, key: &Key) -> StoreResult<()> {
    let Some(new) = tx.get::<OwnLog>(key)? else {
        return Ok(());
    };
    let Some(old) = tx.get_committed::<OwnLog>(key)? else {
        return Ok(());
    };

    if old.log != new.log {
        assert!(
            has_log_just_ended(tx, key, old.log)?,
            "I4: our log to a peer became another"
        );
        assert!(new.acknowledged == 0, "I4: a peer has what we never wrote");
        return Ok(());
    }
    assert!(
        new.next_sequence >= old.next_sequence,
        "I4: our own log went back"
    );
    assert!(
        new.acknowledged >= old.acknowledged,
        "I4: what a peer has of our log went back"
    );
    Ok(())
}

/// Checks that a peer's log and its head never go back, and that the log is replaced only when it
/// ends.
fn check_peer_log(tx: &Tx<'_>, key: &Key) -> StoreResult<()> {
    let Some(new) = tx.get::<PeerLog>(key)? else {
        return Ok(());
    };
    let Some(old) = tx.get_committed::<PeerLog>(key)? else {
        return Ok(());
    };

    if old.log != new.log {
        assert!(
            has_log_just_ended(tx, key, old.log)?,
            "I4: a peer's log to us became another"
        );
        return Ok(());
    }
    assert!(
        new.next_sequence >= old.next_sequence,
        "I4: a peer's log went back"
    );

    let height = |log: &PeerLog| log.head.map(|head| (head.sequence, head.at));
    assert!(
        height(&new) >= height(&old),
        "I4: the highest head of a peer went back"
    );
    Ok(())
}

/// Whether this step is the one that lists `log` among a relationship's former logs, as happens
/// after a restore. Only then may another log replace it. `key` is any key that starts with the
/// relationship's id.
fn has_log_just_ended(tx: &Tx<'_>, key: &Key, log: LogId) -> StoreResult<bool> {
    let key = Key::incarnation(key.relationship_id());
    let lists_as_former = |row: Option<Incarnation>| {
        row.is_some_and(|row| row.former.iter().any(|former| former.log == log))
    };
    Ok(lists_as_former(tx.get(&key)?) && !lists_as_former(tx.get_committed(&key)?))
}

/// Checks that a grant's terms never change, and that its end and revocations are never undone.
fn check_grant(tx: &Tx<'_>, key: &Key) -> StoreResult<()> {
    let Some(old) = tx.get_committed::<Grant>(key)? else {
        return Ok(());
    };

    let Some(new) = Grant::find(tx, old.relationship, old.id)? else {
        let is_known = tx.has(&Key::relationship(old.relationship))?;
        assert!(!is_known, "I2: a grant is dropped while its peer is known");
        return Ok(());
    };
    assert!(
        old.ended.is_none() || new.ended.is_some(),
        "I2: a grant that ended goes on"
    );

    for (old, new) in old.selectors.iter().zip(&new.selectors) {
        assert!(
            old.revoked_at.is_none() || new.revoked_at.is_some(),
            "I2: it is forgotten that a selector was taken back"
        );
    }

    let old_selectors = old.selectors.iter().map(|lent| &lent.selector);
    let new_selectors = new.selectors.iter().map(|lent| &lent.selector);
    let has_same_terms = old.direction == new.direction
        && old.agreement == new.agreement
        && old_selectors.eq(new_selectors)
        && old.not_after == new.not_after
        && old.purpose == new.purpose
        && old.mode == new.mode;
    assert!(has_same_terms, "I3: what was agreed became something else");
    Ok(())
}

/// Checks a written `FlightRow`, which links an undelivered entry of ours to the grant whose values
/// or keys its payload carries. That grant has to be ours, active, and made to the peer that reads
/// this log.
fn check_payload(tx: &Tx<'_>, key: &Key) -> StoreResult<()> {
    let Some(row) = tx.get::<FlightRow>(key)? else {
        return Ok(());
    };

    if tx
        .get_committed::<FlightRow>(key)?
        .is_some_and(|old| old.grant == row.grant)
    {
        // The row is only being resealed. If its grant has expired, a later step withdraws the
        // payload.
        return Ok(());
    }

    let log = LogId::from_bytes(key.first_id());
    let sequence = key.sequence();
    let Some(ShownIdRow {
        relationship: id, ..
    }) = tx.get(&Key::shown_grant_id(row.grant))?
    else {
        panic!("I1: something is lent under no grant");
    };

    let is_log_to_holder = tx
        .get::<OwnLog>(&Key::own_log(id))?
        .is_some_and(|own| own.log == log);
    // Nothing is lent if the entry is in the holder's log and its payload has been deleted.
    if !is_log_to_holder || tx.has(&Key::entry(id.scope(log), sequence, EntryPart::Payload))? {
        let grant = load_unrevoked_grant(tx, id, row.grant)?;
        assert!(
            is_log_to_holder && grant.relationship == id,
            "I3: what is lent to one peer would go to another"
        );
        assert!(
            grant.is_active(tx.wall()),
            "I1: something is lent under a grant that ended"
        );
    }
    Ok(())
}

/// Loads the grant under which a payload is sent, and checks that it is ours and not revoked.
fn load_unrevoked_grant(
    tx: &Tx<'_>,
    relationship: RelationshipId,
    id: GrantId,
) -> StoreResult<Grant> {
    let grant = Grant::find(tx, relationship, id)?.expect("I1: something is lent under no grant");
    assert!(
        grant.direction == Direction::Given,
        "I1: something is lent under a grant of another"
    );
    assert!(
        !matches!(grant.ended, Some(Ended::Revoked { .. })),
        "I1: something is lent under a grant that was taken back"
    );
    Ok(grant)
}

/// Whether the payload of one of our entries may be sent now. Its grant may have expired since the
/// last step. It cannot have been revoked, since revoking withdraws payloads in the same step.
///
/// # Panics
/// If the payload was revoked, or is covered by no grant to this peer.
pub(crate) fn may_send_payload(
    tx: &Tx<'_>,
    relationship: &Relationship,
    sequence: u64,
) -> StoreResult<bool> {
    let own = tx
        .get::<OwnLog>(&Key::own_log(relationship.id))?
        .expect("I3: something would leave in no log");
    if let Some(flight) = tx.get::<FlightRow>(&Key::flight(own.log, sequence))? {
        let grant = load_unrevoked_grant(tx, relationship.id, flight.grant)?;
        return Ok(grant.is_active(tx.wall()));
    }

    // Only these payloads need no grant: a part of the answer to a rights request, a quote request,
    // our state for a linked device, and a message.
    let peer = relationship.id;
    let entry = (own.log, sequence);
    if parcel::is_part_entry(tx, peer, entry)?
        || PeerQuoteRequest::is_open_quote_request_entry(tx, peer, entry)?
    {
        return Ok(relationship.frozen.is_none());
    }
    if let Some(is_linked) = devices::state_sent_in(tx, relationship, entry)? {
        return Ok(is_linked);
    }
    if threads::is_message_entry(tx, peer, sequence)? {
        return Ok(relationship.frozen.is_none());
    }

    panic!("I1: something would leave under no grant");
}
