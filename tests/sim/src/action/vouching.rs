//! An action in which a node reads a company's file: for the key of its domain, or for the key of a restore.

use allod_protocol::{
    peer::{
        domain::{self, Checked, Found, Listed},
        restore_key::{self, Looked},
    },
    step::command::Command,
};

use super::Actors;

pub(super) fn act(actors: &mut Actors<'_>) {
    let Some(node) = actors.someone() else { return };
    if let Ok(Some(check)) = actors.world.would_answer(node, domain::Due(None)) {
        actors.say(|world| format!("{} finds the key of {}", world.name(node), check.claim.domain));
        actors.commands(node, [Checked(check, Found::Named, Listed::default()).erase()]);
    }
    if let Ok(Some(look)) = actors.world.would_answer(node, restore_key::Due) {
        let is_named = actors.rng.below(3) > 0;
        actors.say(|world| format!("{} looks for the key of a restore, and finds it: {is_named}", world.name(node)));
        if is_named {
            actors.world.note_fault("a domain confirms a restore");
        }
        actors.commands(node, [Looked { look, is_named }.erase()]);
    }
}
