//! A company's system as an honest programmer would write it: it follows the feed, keeps a copy,
//! and confirms.

use std::collections::BTreeMap;

use allod_protocol::{
    back_office::{
        feed::{Cursor, ReadFeed},
        systems::{AddSystem, ConfirmProgress},
    },
    model::id::RelationshipId,
    peer::case::Case,
    sharing::grant::Grant,
    step::command::{Command, HeldGrantView, ReadPeople, Usage},
};

use crate::{World, inspect::intact, network::NodeId, world::CommandResult};

/// One system, with its copy.
#[derive(Debug)]
pub struct Connector {
    pub node: NodeId,
    pub name: &'static str,
    pub cursor: Option<Cursor>,
    pub copy: BTreeMap<RelationshipId, Vec<HeldGrantView>>,
}

/// The output of a command, unless it was refused or the node stopped.
fn output<C: Command>(world: &mut World, node: NodeId, command: C) -> Option<C::Output> {
    if !world.is_running(node) {
        return None;
    }
    match world.command(node, command) {
        CommandResult::Answer(outcome) => outcome.ok().map(|(output, _)| output),
        CommandResult::NodeStopped | CommandResult::Nothing => None,
    }
}

impl Connector {
    /// Registers a system at a company's node. It has read nothing yet.
    pub fn register(world: &mut World, node: NodeId, name: &'static str) -> Self {
        Self::register_as(world, node, name, false)
    }

    /// The same for a system that may owe a part of each answer to a rights request.
    pub fn register_as(
        world: &mut World,
        node: NodeId,
        name: &'static str,
        answers_rights: bool,
    ) -> Self {
        output(
            world,
            node,
            AddSystem {
                name: name.to_owned(),
                answers_rights,
                webhook: None,
            },
        );
        Self {
            node,
            name,
            cursor: None,
            copy: BTreeMap::new(),
        }
    }

    /// Makes the copy equal for at most `limit` people of the feed. Returns how many it met.
    pub fn read(&mut self, world: &mut World, limit: usize) -> Option<usize> {
        let page = output(
            world,
            self.node,
            ReadFeed {
                after: self.cursor,
                limit,
            },
        )?;

        if page.is_restarted {
            self.copy.clear();
        }

        for (person, _) in &page.people {
            let read = ReadPeople {
                people: vec![*person],
                purposes: None,
                usage: Usage::Retained,
            };
            self.copy
                .insert(*person, output(world, self.node, read)?.remove(0).grants);
        }

        self.cursor = Some(page.cursor);
        Some(page.people.len())
    }

    /// Confirms how far it has read.
    pub fn confirm(&self, world: &mut World) -> Option<()> {
        output(
            world,
            self.node,
            ConfirmProgress {
                system: self.name.to_owned(),
                cursor: self.cursor?,
                except: Vec::new(),
            },
        )
    }

    /// Reads the feed to its end, and confirms.
    pub fn follow(&mut self, world: &mut World) {
        while self.read(world, 100).is_some_and(|people| people > 0) {}
        self.confirm(world);
    }

    /// Checks a copy that has just followed the feed: it holds nothing that ended, and no value
    /// that is out of date.
    ///
    /// # Panics
    /// If the feed has missed a change.
    pub fn check(&self, world: &mut World) {
        for (person, loans) in &self.copy {
            let read = ReadPeople {
                people: vec![*person],
                purposes: None,
                usage: Usage::Retained,
            };
            let now = world.run_ok(self.node, read).remove(0).grants;
            let open = world.inspect(self.node, |tx| intact(Grant::load_open_with(tx, *person)));
            let rest = world.run_ok(
                self.node,
                ReadFeed {
                    after: self.cursor,
                    limit: usize::MAX,
                },
            );
            if rest.people.iter().any(|(changed, _)| changed == person) {
                continue;
            }

            for loan in loans {
                let is_open = open
                    .iter()
                    .any(|grant| grant.shown_id.to_full_string() == loan.grant);
                assert!(is_open, "the feed did not tell that {} ended", loan.grant);
                let differs = now
                    .iter()
                    .any(|now| now.grant == loan.grant && now.records != loan.records);
                assert!(
                    !differs,
                    "the feed did not tell that {} changed",
                    loan.grant
                );
            }
        }
    }
}
