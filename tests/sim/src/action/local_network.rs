//! An action that lets a node announce itself on the local network, where a stranger repeats the
//! earlier announcements too.

use super::Actors;

pub(super) fn act(actors: &mut Actors<'_>) {
    if let Some(node) = actors.someone() {
        actors.say(|world| format!("{} may announce itself nearby", world.name(node)));
        actors.world.announce_nearby(node);
    }
}
