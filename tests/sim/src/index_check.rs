//! Checks a home's index rows: keys, followers, deadlines, due and in-flight deliveries, and peers
//! to dial.
//!
//! A missing row leaves a peer with an old value, or a grant without an end. A stray one is useless
//! work for ever. Each is written in the same step as its cause, so these checks hold at any time.

use std::collections::BTreeSet;

use allod_protocol::{
    dispatch::kinds::{self, Body},
    model::id::GrantId,
    peer::{case::Case, incarnation, log, relationship::Relationship},
    sharing::grant::Grant,
    step::{
        command::{Direction, Mode, NodeKind},
        table::{Key, Table},
        tx::Tx,
    },
};

use crate::{inspect::intact, network::NodeId, world::World};

impl World {
    /// Describes each missing or stray index row in a node's home.
    #[must_use]
    pub fn find_index_errors(&self, id: NodeId) -> Vec<String> {
        let is_company = self.nodes[id.0].kind == NodeKind::Company;
        self.inspect(id, |tx| {
            let grants = intact(Grant::load_all(tx));
            let mut stray = keys_of_what_is_over(tx, &grants);
            stray.extend(followers(tx, &grants));
            stray.extend(ends(tx, &grants));
            stray.extend(due(tx, &grants));
            stray.extend(lent_once(tx, &grants));
            stray.extend(among(tx));
            for relationship in intact(Relationship::load_all(tx)) {
                stray.extend(on_their_way(tx, &relationship, &grants));
                if is_company {
                    stray.extend(undelivered(tx, &relationship));
                }
            }
            stray
        })
    }
}

fn keys(tx: &Tx<'_>, table: Table) -> BTreeSet<Key> {
    intact(tx.scan_raw(&Key::table(table), None, usize::MAX))
        .into_iter()
        .map(|(key, _)| key)
        .collect()
}

/// Checks that no key is left of an ended loan, on either side.
fn keys_of_what_is_over(tx: &Tx<'_>, grants: &[Grant]) -> Vec<String> {
    let mut found = Vec::new();
    for grant in grants {
        for (place, lent) in (0..).zip(&grant.selectors) {
            let over = grant.ended.is_some() || lent.revoked_at.is_some();
            if over
                && !intact(tx.scan_raw(&Key::field_keys_of(grant.scoped(), place), None, 1))
                    .is_empty()
            {
                found.push(format!(
                    "I2: a key of {} in {}, which is over",
                    lent.selector, grant.id
                ));
            }
        }
    }
    found
}

/// Checks that each followed selector has its follower row, and nothing else has one.
fn followers(tx: &Tx<'_>, grants: &[Grant]) -> Vec<String> {
    let follows =
        |grant: &&Grant| grant.direction == Direction::Given && grant.mode.delivers_updates();
    let mut wanted = BTreeSet::new();
    for grant in grants
        .iter()
        .filter(follows)
        .filter(|grant| grant.ended.is_none())
    {
        for place in grant.live_indexes() {
            let lent = &grant.selectors[usize::from(place)].selector;
            let tag = tx.selector_tag(&grant.source_selector(lent));
            wanted.insert(Key::follower(tag, grant.id));
        }
    }

    let there = keys(tx, Table::Followers);
    let stray = wanted.symmetric_difference(&there);
    stray
        .map(|key| {
            format!(
                "a stray follower under {}",
                GrantId::from_bytes(key.second_id())
            )
        })
        .collect()
}

/// Checks that an open grant with an end time is among the deadlines or the overdue grants, and an
/// ended one is in neither.
fn ends(tx: &Tx<'_>, grants: &[Grant]) -> Vec<String> {
    let noted: BTreeSet<Key> = keys(tx, Table::Deadlines)
        .into_iter()
        .chain(keys(tx, Table::Overdue))
        .collect();
    let mut stray = Vec::new();
    for grant in grants {
        let Some(end) = grant.not_after else { continue };
        let places = [
            Key::deadline(end, grant.relationship, grant.id),
            Key::overdue(grant.relationship, end, grant.id),
        ];
        let count = places.iter().filter(|place| noted.contains(*place)).count();
        if count != usize::from(grant.ended.is_none()) {
            stray.push(format!("{count} notes of the end of {}", grant.id));
        }
    }
    stray
}

/// Checks that nothing is due under an ended grant, unless a job may still be deleting it.
fn due(tx: &Tx<'_>, grants: &[Grant]) -> Vec<String> {
    if !keys(tx, Table::Jobs).is_empty() {
        return Vec::new();
    }

    let over: BTreeSet<GrantId> = grants
        .iter()
        .filter(|grant| grant.ended.is_some())
        .map(|grant| grant.id)
        .collect();
    let due: BTreeSet<GrantId> = keys(tx, Table::Due)
        .iter()
        .map(|key| GrantId::from_bytes(key.first_id()))
        .collect();
    due.intersection(&over)
        .map(|grant| format!("something due under {grant}, which is over"))
        .collect()
}

/// Checks that only open grants in mode once have a list of the versions that they lent.
fn lent_once(tx: &Tx<'_>, grants: &[Grant]) -> Vec<String> {
    let lends = |grant: &&Grant| {
        (grant.direction, grant.mode, grant.ended.is_none()) == (Direction::Given, Mode::Once, true)
    };
    let open: BTreeSet<GrantId> = grants.iter().filter(lends).map(|grant| grant.id).collect();

    keys(tx, Table::OnceVersions)
        .iter()
        .map(|key| GrantId::from_bytes(key.first_id()))
        .filter(|grant| !open.contains(grant))
        .map(|grant| format!("a stray note of {grant}, which lends once"))
        .collect()
}

/// Checks that the table `About` and its reverse index agree.
fn among(tx: &Tx<'_>) -> Option<String> {
    let about: BTreeSet<[u8; 16]> = keys(tx, Table::RecordSubjects)
        .iter()
        .map(|key| key.first_id())
        .collect();
    let among = keys(tx, Table::RecordsBySubject);
    let found: BTreeSet<[u8; 16]> = among.iter().map(|key| key.indexed_record_tag()).collect();
    let is_level = about == found && among.len() == found.len();
    (!is_level).then(|| {
        format!(
            "{} records are about somebody, and {} are found so",
            about.len(),
            among.len()
        )
    })
}

/// Checks that each entry with lent data is indexed by log and by grant until the peer has it.
fn on_their_way(tx: &Tx<'_>, relationship: &Relationship, grants: &[Grant]) -> Option<String> {
    let own = intact(log::load_own(tx, relationship));
    let flights = intact(tx.scan_raw(&Key::flights_of(own.log), None, usize::MAX));
    let noted: BTreeSet<u64> = flights.iter().map(|(key, _)| key.sequence()).collect();
    let theirs = grants
        .iter()
        .filter(|grant| grant.relationship == relationship.id);
    let waited_for: BTreeSet<u64> = theirs
        .flat_map(|grant| grant.unacknowledged.iter().copied())
        .collect();
    if noted == waited_for && noted.iter().all(|sequence| *sequence > own.acknowledged) {
        return None;
    }

    let peer = &relationship.petname;
    Some(format!(
        "{noted:?} on their way to {peer}, which has {}, and waits for {waited_for:?}",
        own.acknowledged
    ))
}

/// Checks that a company with an undelivered revocation has stored that it must dial the peer,
/// until the peer has all of its log.
fn undelivered(tx: &Tx<'_>, relationship: &Relationship) -> Option<String> {
    // After a restore, the two statements decide which grants continue, and no entry revokes by
    // itself.
    let began_anew = intact(incarnation::all_logs(tx, relationship)).len() > 2;
    let can_be_called = relationship.can_be_dialled();
    if began_anew || !can_be_called || intact(tx.has(&Key::peer_to_dial(relationship.id))) {
        return None;
    }

    let own = intact(log::load_own(tx, relationship));
    let takes_back =
        |sequence: &u64| match intact(kinds::load_body(tx, relationship, own.log, *sequence)) {
            Some((_, Body::Revoked(_) | Body::Expired(_) | Body::Closed(_))) => true,
            Some((_, Body::Cells(cells))) => cells.cells.iter().any(|cell| cell.gone),
            _ => false,
        };
    let sequence = (own.acknowledged + 1..own.next_sequence).find(takes_back)?;
    Some(format!(
        "entry {sequence} for {}, and does not mean to call",
        relationship.petname
    ))
}
