//! A home is retired for a while, in which its owner may revoke, and then runs again from its copy.
//!
//! The model is not told, so all its invariants must hold as if the node had only been off.

use std::time::Duration;

use allod_protocol::operations::relocation::Relocate;

use super::Actors;

pub(super) fn act(actors: &mut Actors<'_>) {
    let Some(mover) = actors.someone() else {
        return;
    };

    actors.say(|world| format!("{} moves to another device", world.name(mover)));
    let begin = actors.world.begin_move_command(mover);
    actors.command(mover, begin);
    actors.world.stop(mover);
    actors.world.start(mover);

    if actors.world.is_running(mover) && actors.world.is_retired(mover) {
        actors.command(mover, Relocate::Offer);
        if actors.world.is_running(mover) && actors.rng.below(2) == 0 {
            actors.revoke(mover);
        }
        let waited = Duration::from_millis(actors.rng.between(0, 20_000));
        actors.world.run_for(waited);
    }

    // A crash at any of these steps leaves a home that is either retired or untouched.
    actors.world.stop(mover);
    if actors.world.is_retired(mover) {
        actors.world.note_fault("move to another device");
        actors.world.arrive(mover);
    }
    actors.world.start(mover);
}
