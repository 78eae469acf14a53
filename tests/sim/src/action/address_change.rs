//! An action that looks for a known peer at an invitation's addresses, which usually are that
//! peer's.

use std::time::Duration;

use allod_protocol::{
    model::refusal::Refusal,
    step::command::{self},
};

use super::Actors;
use crate::world::CommandResult;

/// Looks for a peer at the addresses of an invitation: its own, or that of any node.
pub(super) fn act(actors: &mut Actors<'_>) {
    let Some(seeker) = actors.someone() else {
        return;
    };
    let Some((peer, petname)) = actors.peer(seeker) else {
        return;
    };

    let Some(inviter) = (if actors.rng.below(3) == 0 {
        actors.someone()
    } else {
        Some(peer)
    }) else {
        return;
    };

    let invited = actors.command(inviter, command::Invite::new(Duration::from_secs(1)));
    let Some(Ok(((_, text, _), _))) = invited.answer else {
        return;
    };

    actors.say(|world| {
        format!(
            "{} looks for {petname} where {} is",
            world.name(seeker),
            world.name(inviter)
        )
    });
    let ticket = actors.world.submit(
        seeker,
        command::Moved {
            text,
            peer: petname.clone(),
        },
    );

    // A dial and two hellos may each time out, which takes longer than other commands wait.
    let came = (0..2)
        .map(|_| actors.world.wait_for(ticket))
        .find(|came| !matches!(came, CommandResult::Nothing));
    match came.expect("a search ends") {
        CommandResult::Answer(Ok(_)) => {
            assert_eq!(
                inviter,
                peer,
                "{} took another node for {petname}",
                actors.world.name(seeker)
            );
        }
        CommandResult::Answer(Err(Refusal::NotThatPeer { .. })) if inviter != peer => {
            actors
                .world
                .note_fault("invitation of another than it was said to be");
        }
        _ => {}
    }
}
