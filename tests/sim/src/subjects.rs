//! A model of whom each company record is about over time, to check that no customer gets
//! another's.

use std::collections::BTreeMap;

use allod_protocol::{
    model::path::{FieldPath, RecordPath, Selector},
    step::command::NodeKind,
    wire::header::Hash,
};

use crate::{
    invariant::UNDER_WAY_US,
    model::{GrantFacts, Span},
    network::NodeId,
    world::World,
};

/// Whom a record is about. A peer is identified by the pairing's hash.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExpectedSubject {
    Nobody,
    Everybody,
    Peer(Hash),
}

impl ExpectedSubject {
    /// Whether a peer may have such a record by this selector.
    #[must_use]
    pub fn may_reach(self, peer: &Hash, selector: &Selector) -> bool {
        match self {
            Self::Nobody => matches!(selector, Selector::Field(_)),
            Self::Everybody => true,
            Self::Peer(about) => about == *peer,
        }
    }
}

/// How long a record was about somebody.
#[derive(Clone, Copy, Debug)]
struct Spell {
    whom: ExpectedSubject,
    from_us: u64,
    until_us: u64,
}

/// The history of each record, by company. A record that is missing was never about anybody.
#[derive(Default)]
pub struct SubjectHistory(BTreeMap<(NodeId, RecordPath), Vec<Spell>>);

impl SubjectHistory {
    /// Records whom a record is about now, after an action that may have changed it.
    pub fn observe(&mut self, world: &World, node: NodeId, record: &RecordPath, span: Span) {
        let whom = world.subject_of(node, record);
        let first = Spell {
            whom: ExpectedSubject::Nobody,
            from_us: 0,
            until_us: u64::MAX,
        };
        let spells = self
            .0
            .entry((node, record.clone()))
            .or_insert_with(|| vec![first]);
        let last = spells.last_mut().expect("there is a first one");

        if last.whom != whom {
            last.until_us = span.done_us;
            spells.push(Spell {
                whom,
                from_us: span.begun_us,
                until_us: u64::MAX,
            });
        }
    }

    /// Updates a company's records after it was restored from a backup.
    pub fn restored(&mut self, world: &World, node: NodeId) {
        let now = Span {
            begun_us: world.now_us,
            done_us: world.now_us,
        };
        let records: Vec<RecordPath> = self
            .0
            .keys()
            .filter(|(of, _)| *of == node)
            .map(|(_, record)| record.clone())
            .collect();
        for record in records {
            self.observe(world, node, &record, now);
        }
    }

    /// Checks that a field was allowed to reach this holder.
    ///
    /// # Panics
    /// If it is another customer's (I3).
    pub fn check(
        &self,
        world: &World,
        facts: &GrantFacts,
        place: u16,
        path: &FieldPath,
        at_us: u64,
    ) {
        if world.nodes[facts.owner.0].kind != NodeKind::Company {
            return;
        }

        let selector = &facts.selectors[usize::from(place)];
        let may_have = match self.0.get(&(facts.owner, path.record.clone())) {
            None => ExpectedSubject::Nobody.may_reach(&facts.tag, selector),
            Some(spells) => spells
                .iter()
                .filter(|spell| {
                    spell.from_us <= at_us && at_us <= spell.until_us.saturating_add(UNDER_WAY_US)
                })
                .any(|spell| spell.whom.may_reach(&facts.tag, selector)),
        };
        let owner = world.name(facts.owner);
        let peer = world.name(facts.peer);
        assert!(
            may_have,
            "I3: {peer} got {path} of {owner} by {selector}, and it is about another"
        );
    }
}
