//! Rows that lead from one thing to another: keys, who follows a field, when a grant ends, what is due, what is on its way, whom to call.
//!
//! One that is missing leaves a peer with an old value, or a grant without an end; one too many is work for nobody, for good. Each comes and
//! goes in the very step that makes it so: all of it holds whenever a home is looked at.

use std::collections::BTreeSet;

use allod_protocol::{
    dispatch::{kinds, kinds::Body},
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
    /// What is wrong with them in a node's home, in words.
    #[must_use]
    pub fn stray_marks(&self, id: NodeId) -> Vec<String> {
        let is_vendor = self.nodes[id.0].kind == NodeKind::Vendor;
        self.inspect(id, |tx| {
            let grants = intact(Grant::all(tx));
            let mut stray = keys_of_what_is_over(tx, &grants);
            stray.extend(followers(tx, &grants));
            stray.extend(ends(tx, &grants));
            stray.extend(due(tx, &grants));
            stray.extend(lent_once(tx, &grants));
            stray.extend(among(tx));
            for relationship in intact(Relationship::all(tx)) {
                stray.extend(on_their_way(tx, &relationship, &grants));
                if is_vendor {
                    stray.extend(untold(tx, &relationship));
                }
            }
            stray
        })
    }
}

fn keys(tx: &Tx<'_>, table: Table) -> BTreeSet<Key> {
    intact(tx.scan_raw(&Key::table(table), None, usize::MAX)).into_iter().map(|(key, _)| key).collect()
}

/// Of what is lent no more, to this node or by it, there is no key.
fn keys_of_what_is_over(tx: &Tx<'_>, grants: &[Grant]) -> Vec<String> {
    let mut found = Vec::new();
    for grant in grants {
        for (place, lent) in (0..).zip(&grant.selectors) {
            let over = grant.ended.is_some() || lent.taken_back.is_some();
            if over && !intact(tx.scan_raw(&Key::field_keys_of(grant.scoped(), place), None, 1)).is_empty() {
                found.push(format!("I2: a key of {} in {}, which is over", lent.selector, grant.id));
            }
        }
    }
    found
}

/// Whatever is lent to be followed has its follower, and nothing else has one.
fn followers(tx: &Tx<'_>, grants: &[Grant]) -> Vec<String> {
    let follows = |grant: &&Grant| grant.direction == Direction::Given && grant.mode.follows();
    let mut wanted = BTreeSet::new();
    for grant in grants.iter().filter(follows).filter(|grant| grant.ended.is_none()) {
        for place in grant.live_selectors() {
            let tag = tx.selector_tag(&grant.selectors[usize::from(place)].selector);
            wanted.insert(Key::follower(tag, grant.id));
        }
    }
    let there = keys(tx, Table::Followers);
    let stray = wanted.symmetric_difference(&there);
    stray.map(|key| format!("a stray follower under {}", GrantId::from_bytes(key.sixteen(16)))).collect()
}

/// A grant that goes on until some time is noted among the ends, or where its owner's word is waited for. One that ended is in neither place.
fn ends(tx: &Tx<'_>, grants: &[Grant]) -> Vec<String> {
    let noted: BTreeSet<Key> = keys(tx, Table::Ends).into_iter().chain(keys(tx, Table::Overdue)).collect();
    let mut stray = Vec::new();
    for grant in grants {
        let Some(end) = grant.not_after else { continue };
        let places = [Key::end(end, grant.relationship, grant.id), Key::overdue(grant.relationship, end, grant.id)];
        let count = places.iter().filter(|place| noted.contains(*place)).count();
        if count != usize::from(grant.ended.is_none()) {
            stray.push(format!("{count} notes of the end of {}", grant.id));
        }
    }
    stray
}

/// Nothing is due under a grant that ended, unless there is a job that may be at it.
fn due(tx: &Tx<'_>, grants: &[Grant]) -> Vec<String> {
    if !keys(tx, Table::Jobs).is_empty() {
        return Vec::new();
    }
    let over: BTreeSet<GrantId> = grants.iter().filter(|grant| grant.ended.is_some()).map(|grant| grant.id).collect();
    let due: BTreeSet<GrantId> = keys(tx, Table::Due).iter().map(|key| GrantId::from_bytes(key.sixteen(0))).collect();
    due.intersection(&over).map(|grant| format!("something due under {grant}, which is over")).collect()
}

/// Where the versions are named is noted of each grant that lends once, and of no other.
fn lent_once(tx: &Tx<'_>, grants: &[Grant]) -> Vec<String> {
    let lends =
        |grant: &&Grant| (grant.direction, grant.mode, grant.ended.is_none()) == (Direction::Given, Mode::Once, true);
    let wanted: BTreeSet<Key> = grants.iter().filter(lends).map(|grant| Key::lent_once(grant.id)).collect();
    let there = keys(tx, Table::LentOnce);
    let stray = wanted.symmetric_difference(&there);
    stray.map(|key| format!("a stray note of {}, which lends once", GrantId::from_bytes(key.sixteen(0)))).collect()
}

/// A company finds a record that is about somebody among theirs, and no other.
fn among(tx: &Tx<'_>) -> Option<String> {
    let about: BTreeSet<[u8; 16]> = keys(tx, Table::About).iter().map(|key| key.sixteen(0)).collect();
    let among = keys(tx, Table::Among);
    let found: BTreeSet<[u8; 16]> = among.iter().map(|key| key.sixteen(24)).collect();
    let is_level = about == found && among.len() == found.len();
    (!is_level).then(|| format!("{} records are about somebody, and {} are found so", about.len(), among.len()))
}

/// What carries something lent is noted in the order of the log and at its grant, until the peer has it.
fn on_their_way(tx: &Tx<'_>, relationship: &Relationship, grants: &[Grant]) -> Option<String> {
    let own = intact(log::own(tx, relationship));
    let flights = intact(tx.scan_raw(&Key::flights_of(own.log), None, usize::MAX));
    let noted: BTreeSet<u64> = flights.iter().map(|(key, _)| key.number(16)).collect();
    let theirs = grants.iter().filter(|grant| grant.relationship == relationship.id);
    let waited_for: BTreeSet<u64> = theirs.flat_map(|grant| grant.unacknowledged.iter().copied()).collect();
    if noted == waited_for && noted.iter().all(|sequence| *sequence > own.acknowledged) {
        return None;
    }
    let peer = &relationship.petname;
    Some(format!("{noted:?} on their way to {peer}, which has {}, and waits for {waited_for:?}", own.acknowledged))
}

/// A vendor dials whom it has to tell that something was taken back, also after its next start: that is noted until the peer has all of its log.
fn untold(tx: &Tx<'_>, relationship: &Relationship) -> Option<String> {
    // After a restore both sides state what goes on: nothing is taken back by an entry alone.
    let began_anew = intact(incarnation::logs(tx, relationship)).len() > 2;
    let can_be_called = relationship.can_be_dialled();
    if began_anew || !can_be_called || intact(tx.has(&Key::waiting(relationship.id))) {
        return None;
    }
    let own = intact(log::own(tx, relationship));
    let takes_back = |sequence: &u64| match intact(kinds::kept_body(tx, relationship, own.log, *sequence)) {
        Some((_, Body::Revoked(_) | Body::Expired(_) | Body::Closed(_))) => true,
        Some((_, Body::Cells(cells))) => cells.cells.iter().any(|cell| cell.gone),
        _ => false,
    };
    let sequence = (own.acknowledged + 1..own.next).find(takes_back)?;
    Some(format!("entry {sequence} for {}, and does not mean to call", relationship.petname))
}
