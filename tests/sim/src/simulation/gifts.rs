//! Checks that a company's gifts arrive, and stay whatever the company does afterwards.

use std::collections::{BTreeMap, BTreeSet};

use allod_protocol::{
    model::path::{FieldPath, Selector},
    record,
    sharing::gift,
    step::command::FieldView,
};

use super::Simulation;
use crate::{
    model::GrantFacts,
    network::NodeId,
    scenario::{full_page, text_of},
    world::World,
};

impl World {
    /// The fields of all records that were given to a node.
    #[must_use]
    pub fn gifts(&self, node: NodeId) -> BTreeMap<FieldPath, FieldView> {
        let records = self.inspect(node, |tx| {
            record::export(tx, None, &full_page()).expect("a home that nobody touched reads")
        });
        let given = records
            .items
            .into_iter()
            .filter(|one| gift::is_given(&one.record));
        given
            .flat_map(|one| {
                one.fields
                    .into_iter()
                    .map(move |(field, view)| (one.record.field(field), view))
            })
            .collect()
    }
}

impl Simulation {
    pub(super) fn check_gifts_stay(&mut self, node: NodeId) {
        if self.model.is_tampered(node) {
            return;
        }

        let now: BTreeSet<FieldPath> = self.world.gifts(node).into_keys().collect();
        let before = self.model.gifts.entry(node).or_default();
        assert!(
            before.is_subset(&now),
            "I5: {} was given {before:?} and has {now:?}",
            self.world.name(node)
        );
        *before = now;
    }

    /// Checks that the holder of an active gift has each current value that the selector covers.
    pub(super) fn check_given(&self, facts: &GrantFacts, selector: &Selector) {
        let has: BTreeSet<String> = self
            .world
            .gifts(facts.peer)
            .values()
            .map(|view| text_of(&view.value))
            .collect();
        for (path, present) in self
            .model
            .present(facts.owner)
            .filter(|(path, _)| selector.covers(path))
        {
            if let Some(present) = present
                && self.world.may_have(facts.owner, &facts.tag, selector, path)
            {
                assert!(
                    has.contains(&present.text),
                    "{} lacks {path} of {}",
                    self.world.name(facts.peer),
                    facts.id
                );
            }
        }
    }
}
