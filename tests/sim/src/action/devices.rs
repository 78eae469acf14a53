//! Two persons' nodes are linked as devices, tell each other their loans, and ask each other to
//! take one back.

use allod_protocol::{
    exchanges::devices::{LinkState, ListDevices, RequestRevocation, SyncDevices},
    step::command::{self, NodeKind},
};

use super::Actors;
use crate::network::NodeId;

pub fn act(actors: &mut Actors<'_>) {
    let Some(node) = actors
        .someone()
        .filter(|node| actors.world.nodes[node.0].kind == NodeKind::Person)
    else {
        return;
    };
    let Some(Ok((ended, _))) = actors.command(node, SyncDevices).answer else {
        return;
    };

    for id in ended {
        let done = actors.command(node, command::Forget { peer: id.into() });
        actors.model.observe_grants(actors.world, node, done.span);
    }
    let Some(Ok((devices, _))) = actors.command(node, ListDevices).answer else {
        return;
    };

    let linked = devices
        .iter()
        .filter(|device| device.state == LinkState::Linked);
    let loans = Vec::from_iter(
        linked
            .flat_map(|device| &device.grants)
            .map(|listed| listed.grant.grant),
    );
    if let Some(grant) = actors.rng.pick(&loans).copied() {
        actors.say(|world| format!("{} asks its device to take back {grant}", world.name(node)));
        actors.command(node, RequestRevocation(grant.to_full_string()));
    }

    let others = actors
        .world
        .nodes
        .iter()
        .filter(|other| other.kind == NodeKind::Person && other.engine.is_some());
    let others = others.map(|other| other.id).filter(|other| *other != node);
    let are_strangers = |other: &NodeId| {
        actors
            .world
            .known_peer(node, *other)
            .or(actors.world.known_peer(*other, node))
            .is_none()
    };
    let others = Vec::from_iter(others.filter(are_strangers));

    if let Some(other) = actors.rng.pick(&others).copied()
        && devices.is_empty()
    {
        for device in [node, other] {
            actors
                .model
                .choosers
                .entry(device)
                .or_insert(actors.world.now_us);
        }
        actors.pair_as(node, other, true);
    }
}
