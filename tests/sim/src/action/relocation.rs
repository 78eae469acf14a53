//! A home is retired for seconds or for weeks, perhaps just after an order or a first loan. Its move
//! may break off meanwhile. It then runs again from its copy, or cancels the move and takes back.
//!
//! The model is not told, so all its invariants must hold as if the node had only been off.

use std::time::Duration;

use allod_protocol::{
    operations::relocation::Relocate,
    step::command::{self, Direction},
};

use super::{Actors, checkout, counter};
use crate::network::NodeId;

/// The longest move of a one-day run. In a run of weeks, that is 24 days.
const LONG_MOVE_S: u64 = 8 * 3_600;

pub(super) fn act(actors: &mut Actors<'_>) {
    let Some(mover) = choose_mover(actors) else {
        return;
    };
    // Its recall may still be unsent when the home retires.
    if actors.rng.below(3) == 0 {
        actors.revoke(mover);
    }
    if !actors.world.is_running(mover) {
        return;
    }

    actors.say(|world| format!("{} moves to another device", world.name(mover)));
    let begin = actors.world.begin_move_command(mover);
    actors.command(mover, begin);
    actors.world.stop(mover);
    actors.world.start(mover);

    let mut is_cancelled = false;
    if runs_retired(actors, mover) {
        actors.command(mover, Relocate::Offer);
        check_revokes_nothing(actors, mover);
        wait(actors, mover);
        is_cancelled = runs_retired(actors, mover) && actors.rng.below(3) == 0;
    }
    if is_cancelled {
        cancel(actors, mover);
    }

    // A crash at any of these steps leaves a home that is either retired or untouched.
    actors.world.stop(mover);
    if actors.world.is_retired(mover) {
        actors.world.note_fault("move to another device");
        actors.world.arrive(mover);
    }
    actors.world.start(mover);
    if is_cancelled && actors.world.is_running(mover) {
        actors.revoke(mover);
    }
}

/// Anybody, or somebody who has just ordered or scanned a code, and whose post may be unanswered.
fn choose_mover(actors: &mut Actors<'_>) -> Option<NodeId> {
    let posted_before = actors.world.relays.posted.len();
    if actors.rng.below(2) == 0 {
        visit_a_shop(actors);
    }

    let poster = actors.world.relays.posted.get(posted_before);
    let poster = poster.map(|post| post.from);
    poster
        .filter(|poster| actors.world.is_running(*poster))
        .or_else(|| actors.someone())
}

fn visit_a_shop(actors: &mut Actors<'_>) {
    if actors.rng.below(2) == 0 {
        checkout::act(actors);
    } else {
        counter::act(actors);
    }
}

fn runs_retired(actors: &Actors<'_>, mover: NodeId) -> bool {
    actors.world.is_running(mover) && actors.world.is_retired(mover)
}

fn check_revokes_nothing(actors: &mut Actors<'_>, mover: NodeId) {
    if !actors.world.is_running(mover) {
        return;
    }
    let given = actors.world.stored_grants(mover, Direction::Given);
    let Some(grant) = actors.rng.pick(&given) else {
        return;
    };

    let grant = grant.id.to_full_string();
    let done = actors.command(mover, command::RevokeGrant { grant });
    assert!(
        !matches!(done.answer, Some(Ok(_))),
        "{} has revoked while it is retired",
        actors.world.name(mover)
    );
}

/// Lets the move last. The old device may lose power, while others go on visiting shops.
fn wait(actors: &mut Actors<'_>, mover: NodeId) {
    let breaks_off = actors.rng.below(4) == 0;
    if breaks_off {
        actors.world.note_fault("a move that breaks off");
        actors.world.crash(mover);
        visit_a_shop(actors);
    }

    let waited = if actors.rng.below(4) == 0 {
        actors.world.note_fault("a long move");
        actors.pace * Duration::from_secs(actors.rng.between(600, LONG_MOVE_S))
    } else {
        Duration::from_millis(actors.rng.between(0, 20_000))
    };
    actors.world.run_for(waited);
    if breaks_off {
        actors.world.start(mover);
    }
}

/// Its copy never runs, so a cancellation by force is right too.
fn cancel(actors: &mut Actors<'_>, mover: NodeId) {
    actors.say(|world| format!("{} cancels the move", world.name(mover)));
    actors.world.note_fault("a cancelled move");
    let cancellation = if actors.rng.below(3) == 0 {
        Relocate::CancelByForce
    } else {
        Relocate::Cancel
    };
    actors.command(mover, cancellation);
}
