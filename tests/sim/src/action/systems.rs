//! An action that gives a company a system, or lets that system read a little of the feed and
//! perhaps confirm.

use allod_protocol::step::command::NodeKind;

use super::Actors;
use crate::connector::Connector;

pub(super) fn act(actors: &mut Actors<'_>) {
    let Some(node) = actors
        .someone()
        .filter(|node| actors.world.nodes[node.0].kind == NodeKind::Company)
    else {
        return;
    };

    actors.say(|world| format!("the system of {} reads the feed", world.name(node)));
    let connector = actors.model.connectors.entry(node);
    let connector =
        connector.or_insert_with(|| Connector::register_as(actors.world, node, "crm", true));
    if connector.read(actors.world, 2).is_some() && actors.rng.below(3) > 0 {
        connector.confirm(actors.world);
    }
}
