//! An action in which a node reads a company's file: for the key of its domain, or for the key of a
//! restore.

use crate::inspect::intact;
use allod_protocol::{
    peer::{
        domain::{self, CheckResult, ListedAddresses, RecordCheck},
        restore_key::{self, RecordKeyCheck},
    },
    step::command::Command,
    step::command::NodeKind,
};

use super::Actors;

pub(super) fn act(actors: &mut Actors<'_>) {
    let Some(node) = actors.someone() else { return };
    if let Ok(Some(check)) = actors.world.would_answer(node, domain::NextCheck(None)) {
        actors.say(|world| {
            format!(
                "{} finds the key of {}",
                world.name(node),
                check.claim.domain
            )
        });
        actors.commands(
            node,
            [RecordCheck(check, CheckResult::Named, ListedAddresses::default()).into_any()],
        );
    }

    if let Ok(Some(look)) = actors.world.would_answer(node, restore_key::NextKeyCheck) {
        let is_named = actors.rng.below(3) > 0;
        actors.say(|world| {
            format!(
                "{} looks for the key of a restore, and finds it: {is_named}",
                world.name(node)
            )
        });
        if is_named {
            actors.world.note_fault("a domain confirms a restore");
        }

        let company = actors
            .world
            .nodes
            .iter()
            .filter(|node| is_named && node.kind == NodeKind::Company);
        let keys = company.flat_map(|company| {
            actors
                .world
                .inspect(company.id, |tx| intact(restore_key::load_recent(tx)))
        });
        let named = keys.map(|restore| restore.key).collect();
        actors.commands(
            node,
            [RecordKeyCheck {
                check: look,
                published_keys: named,
            }
            .into_any()],
        );
    }
}
