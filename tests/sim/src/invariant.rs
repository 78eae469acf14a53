//! The invariants that must hold after every step, whatever fails.
//!
//! - I1: no plaintext leaves without a grant valid at that moment.
//! - I2: an acknowledged revocation is never forgotten.
//! - I3: a grant serves only its audience.
//! - I4: heads never go backwards.
//! - I5: every acknowledged record reads back identical, or the node reports damage.
//!
//! Commits are watched as they happen ([`ObservedChange`]). Checks that need the whole home run
//! between the actions of a run.

use std::collections::BTreeMap;

use allod_crypto::Vault;
use allod_protocol::{
    model::{
        id::{GrantId, LogId, Pseudonym},
        path::{FieldPath, RecordPath, Selector},
        time::Timestamp,
    },
    peer::log::{OwnLog, PeerLog},
    step::{
        command::{Direction, Mode},
        store::Batch,
        table::{Key, Table},
        tx::unseal,
    },
};

use crate::{
    model::{GrantFacts, Model, Version},
    network::NodeId,
    world::World,
};

/// How long bytes in flight can still arrive after an acknowledged revocation or removal: twice a
/// request's timeout.
pub const UNDER_WAY_US: u64 = 60_000_000;

/// A change observed in a commit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ObservedChange {
    Own {
        log: LogId,
        next: u64,
    },
    Their {
        log: LogId,
        next: u64,
        head: Option<(u64, Timestamp)>,
    },
    /// `text` is what the cell holds; none if the same commit destroyed its key.
    Cell {
        grant: GrantId,
        place: u16,
        record: Option<Pseudonym>,
        version: u64,
        text: Option<String>,
    },
}

impl ObservedChange {
    /// What a row says, if it is one of those that are watched.
    #[must_use]
    pub fn read(vault: &Vault, writes: &Batch, key: &[u8], stored: &[u8]) -> Option<Self> {
        let sixteen = |from: usize| {
            key.get(from..from + 16)
                .and_then(|bytes| <[u8; 16]>::try_from(bytes).ok())
        };
        match Table::from_key(key)? {
            Table::OwnLogs => {
                let own: OwnLog = unseal(vault, key, stored).ok()?;
                Some(Self::Own {
                    log: own.log,
                    next: own.next_sequence,
                })
            }
            Table::TheirLogs => {
                let their: PeerLog = unseal(vault, key, stored).ok()?;
                let head = their.head.map(|head| (head.sequence, head.at));
                Some(Self::Their {
                    log: their.log,
                    next: their.next_sequence,
                    head,
                })
            }
            Table::Cells => {
                let record = Pseudonym::from_bytes(sixteen(19)?);
                Some(Self::Cell {
                    grant: grant_of(writes, sixteen(1)?),
                    place: u16::from_be_bytes(key.get(17..19)?.try_into().ok()?),
                    record: (*record.as_bytes() != [0; 16]).then_some(record),
                    version: u64::from_be_bytes(stored.get(..8)?.try_into().ok()?),
                    text: None,
                })
            }
            _ => None,
        }
    }
}

/// The grant of a cell. Its row is written in the same commit.
fn grant_of(writes: &Batch, scoped: [u8; 16]) -> GrantId {
    let keys = writes
        .writes()
        .filter(|(key, _)| Table::from_key(key) == Some(Table::Grants));
    let found = keys
        .map(|(key, _)| Key::from_stored(key.to_vec()))
        .find_map(|key| {
            let grant = GrantId::from_bytes(key.second_id());
            (*key.relationship_id().scope(grant).as_bytes() == scoped).then_some(grant)
        });
    found.expect("I3: a cell is stored under no grant")
}

/// The highest positions that logs and heads have reached.
#[derive(Default)]
pub struct Heights {
    own: BTreeMap<(NodeId, LogId), u64>,
    their: BTreeMap<(NodeId, LogId), (u64, u64, Timestamp)>,
}

impl Heights {
    /// Forgets a node whose home was rolled back. Its logs start over, and its peers should notice.
    pub fn forget(&mut self, node: NodeId) {
        self.own.retain(|(of, _), _| *of != node);
        self.their.retain(|(of, _), _| *of != node);
    }
}

/// Checks what was committed since this was last called: I1, I3 and I4.
///
/// # Panics
/// If one of them does not hold.
pub fn check_commits(world: &mut World, model: &mut Model) {
    let Some(seen) = world.seen.as_mut().map(std::mem::take) else {
        return;
    };

    model.observe_choices(world);
    for (at_us, node, what) in seen {
        match what {
            ObservedChange::Own { log, next } => {
                let known = model.heights.own.entry((node, log)).or_default();
                assert!(
                    next >= *known,
                    "I4: our own log went back from {known} to {next}"
                );
                *known = next;
            }
            ObservedChange::Their { log, next, head } => {
                let known = model.heights.their.entry((node, log)).or_default();
                let (sequence, at) = head.unwrap_or_default();
                let backwards = next < known.0 || (sequence, at) < (known.1, known.2);
                assert!(
                    !backwards,
                    "I4: a head at {} went from {known:?} to {next}, {head:?}",
                    world.name(node)
                );
                *known = (next, sequence, at);
            }
            ObservedChange::Cell {
                grant,
                place,
                record,
                version,
                text,
            } => {
                if !model.is_tampered(node) {
                    check_cell(
                        world, model, at_us, node, grant, place, record, version, text,
                    );
                }
            }
        }
    }
}

#[allow(clippy::too_many_arguments)] // One cell's whole place, once.
fn check_cell(
    world: &World,
    model: &mut Model,
    at_us: u64,
    node: NodeId,
    grant: GrantId,
    place: u16,
    record: Option<Pseudonym>,
    version: u64,
    text: Option<String>,
) {
    let name = world.name(node).to_owned();
    let Some(facts) = model.grants.get(&grant).cloned() else {
        panic!("I3: {name} holds a cell of a grant that nobody gave: {grant}");
    };
    if model.is_tampered(facts.owner) {
        return;
    }
    assert_eq!(
        facts.peer, node,
        "I3: {name} holds a cell of {grant}, which was given to another"
    );

    let newest = model.held_through.entry(grant).or_default();
    *newest = version.max(*newest);
    let said = model.said_through.get(&(grant, place));
    assert!(
        said.is_none_or(|said| version <= *said),
        "{name} got version {version} of {grant}, after {said:?} was said"
    );
    assert_ne!(
        facts.mode,
        Mode::Reference,
        "I1: {name} keeps a cell of the reference {grant}"
    );

    let Some(path) = path_of(world, model, &facts, place, record) else {
        panic!("I3: {name} holds a cell of {grant} for a record that its owner does not have");
    };

    model.abouts.check(world, &facts, place, &path, at_us);
    assert!(
        !model.is_suspended(world, &facts, at_us),
        "I1: {name} got a cell of {grant}, which is suspended"
    );

    let Some(text) = text else {
        return;
    };
    if path.field.is_id() {
        return;
    }

    let source = facts.source_of(&path);
    let written_at = model.source_of_text(facts.owner, &path, &text);
    assert!(
        written_at == source || model.ever_had(facts.owner, &source, &text),
        "I3: {name} holds {written_at} under {grant}, which lends {source}"
    );

    let path = source;
    let history = model.history(facts.owner, &path);
    let lost = model.lost(facts.owner, &path);
    // A cell carries its grant's counter, so the owner's version is recognised by its text.
    let matching = |versions: &[Version]| -> Vec<Version> {
        versions
            .iter()
            .filter(|one| one.text == text)
            .cloned()
            .collect()
    };
    let present = matching(history);
    let lost = matching(lost);
    if present.is_empty() && lost.is_empty() {
        panic!("I5: {name} holds version {version} of {path}, which its owner never wrote");
    }

    let wrong: Vec<String> = present
        .iter()
        .map(|found| wrong_with(&facts, &path, place, at_us, found, history))
        .chain(
            lost.iter()
                .map(|found| wrong_with(&facts, &path, place, at_us, found, &[])),
        )
        .filter_map(Result::err)
        .collect();
    assert!(
        wrong.len() < present.len() + lost.len(),
        "{name}: {wrong:?}"
    );
}

/// What is wrong with a version that somebody holds, if anything is.
fn wrong_with(
    facts: &GrantFacts,
    path: &FieldPath,
    place: u16,
    at_us: u64,
    found: &Version,
    history: &[Version],
) -> Result<(), String> {
    let hold = |holds: bool, what: &str| {
        if holds {
            Ok(())
        } else {
            Err(format!("I1: got {path} {what}, in {}", facts.id))
        }
    };
    if let Some(removed) = found.removed_us {
        hold(at_us <= removed + UNDER_WAY_US, "long after it was removed")?;
    }

    let taken = facts.taken.get(usize::from(place)).copied().flatten();
    if let Some(taken) = taken {
        hold(
            found.begun_us <= taken.done_us,
            "at a version written after it was taken back",
        )?;
        hold(
            at_us <= taken.done_us + UNDER_WAY_US,
            "long after it was taken back",
        )?;
    }

    if let Some(end) = facts.not_after {
        // A value that existed at lending time may have a later timestamp, from before a clock was
        // set back.
        let was_there = found.done_us <= facts.given.begun_us;
        hold(
            was_there || found.wall <= end,
            "at a version written after the end of the grant",
        )?;
    }

    if facts.mode == Mode::Once {
        hold(
            found.begun_us <= facts.given.done_us,
            "at a later version, lent once",
        )?;
        let newer = history
            .iter()
            .any(|one| one.version > found.version && one.done_us < facts.given.begun_us);
        hold(
            !newer,
            "at a version earlier than that of the moment of lending",
        )?;
    }
    Ok(())
}

/// Which field of its owner a cell is of.
fn path_of(
    world: &World,
    model: &mut Model,
    facts: &GrantFacts,
    place: u16,
    record: Option<Pseudonym>,
) -> Option<FieldPath> {
    match (facts.selectors.get(usize::from(place))?, record) {
        (Selector::Field(path), None) => Some(path.clone()),
        (Selector::Column { kind, field }, Some(pseudonym)) => {
            let wanted = pseudonym.to_full_string();
            if let Some(known) = model.pseudonyms.get(&(facts.peer, wanted.clone())) {
                return Some(known.field(field.clone()));
            }

            let peer = world.known_peer_by_tag(facts.owner, &facts.tag)?.petname;
            let ids = model.record_ids(facts.owner, kind).into_iter();
            let records: Vec<RecordPath> = ids
                .map(|id| RecordPath {
                    kind: kind.clone(),
                    id,
                })
                .collect();
            let named = world.pseudonyms(facts.owner, &peer, &records);
            model
                .pseudonyms
                .extend(named.into_iter().map(|one| (facts.peer, one)).zip(records));
            model
                .pseudonyms
                .get(&(facts.peer, wanted))
                .map(|known| known.field(field.clone()))
        }
        _ => None,
    }
}

/// Looks at a node's whole home: I1, I2 and I5.
///
/// # Panics
/// If one of them does not hold.
pub fn check_home(world: &World, model: &Model, node: NodeId) {
    if model.is_tampered(node) {
        return;
    }

    let name = world.name(node);
    let without = world.payloads_without_grant(node);
    assert!(without.is_empty(), "I1: {name} would send {without:?}");

    let stray = world.find_index_errors(node);
    assert!(stray.is_empty(), "{name} has {stray:?}");
    let stored = world.stored_grants(node, Direction::Given);
    for facts in model
        .grants
        .values()
        .filter(|facts| facts.owner == node && !facts.lost)
    {
        let Some(row) = stored.iter().find(|row| row.id == facts.id) else {
            panic!("I5: {name} lost the grant {}", facts.id);
        };

        for (place, taken) in facts.taken.iter().enumerate() {
            let place = u16::try_from(place).expect("selectors are few");
            if taken.is_none() {
                continue;
            }

            let gone = row
                .lent_at(place)
                .is_some_and(|lent| lent.revoked_at.is_some());
            assert!(
                gone,
                "I2: {name} forgot that it took back selector {place} of {}",
                facts.id
            );
        }

        // A restored node may hold what it had dropped, until it hears of the revocation again.
        let as_it_was =
            |node: &NodeId| !model.is_tampered(*node) && !model.restored_us.contains_key(node);
        if [node, facts.peer].iter().all(as_it_was) {
            for (place, lent) in (0..).zip(&row.selectors).filter(|(_, lent)| lent.purged) {
                let peer = world.name(facts.peer);
                let selector = &lent.selector;
                let kept = world.has_key(facts.peer, facts.id, place);
                assert!(
                    !kept,
                    "I2: {peer} has a key of {selector} in {}, and said that it dropped it",
                    facts.id
                );
            }
        }
    }

    for (path, present) in model.present(node) {
        let stored = world.stored_value(node, path);
        let expected = present.map(|one| (one.text.clone(), one.version));
        assert_eq!(
            stored, expected,
            "I5: {path} of {name} reads back differently"
        );
    }
}
