//! An action in which a node writes a message to a peer, or mutes it.

use allod_protocol::{
    exchanges::threads::{MarkNoAnswerNeeded, Mute, WriteMessage},
    step::command::Command,
};

use super::Actors;

pub(super) fn act(actors: &mut Actors<'_>) {
    let Some(node) = actors.someone() else { return };
    let Some((_, peer)) = actors.peer(node) else {
        return;
    };

    let task = match actors.rng.below(8) {
        0 | 1 => Mute {
            peer,
            is_muted: actors.rng.below(2) == 0,
        }
        .into_any(),
        2 => MarkNoAnswerNeeded(peer).into_any(),
        _ => WriteMessage {
            peer: peer.into(),
            text: "Your order is ready.".to_owned(),
        }
        .into_any(),
    };
    actors.say(|world| format!("{} runs {task:?}", world.name(node)));
    actors.commands(node, [task]);
}
