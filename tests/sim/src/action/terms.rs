//! An action that proposes terms or answers a proposal. Later grants use the signed terms.

use allod_protocol::{
    peer::case::Case,
    sharing::terms::{Proposal, Propose, Reply, Response, sets::PREDEFINED},
    step::command::Command,
};

use super::Actors;
use crate::inspect::intact;

pub(super) fn act(actors: &mut Actors<'_>) {
    let Some(node) = actors.someone() else { return };
    let mut waiting = actors
        .world
        .inspect(node, |tx| intact(Proposal::load_all(tx)));
    waiting.retain(Proposal::is_our_turn);
    let terms = actors
        .rng
        .pick(&PREDEFINED)
        .expect("there are sets")
        .0
        .to_owned();

    let task = match actors.rng.pick(&waiting) {
        Some(one) => {
            let responses = [
                Response::Accept,
                Response::Accept,
                Response::Decline,
                Response::Counter(terms),
            ];
            let response = actors
                .rng
                .pick(&responses)
                .expect("there are responses")
                .clone();
            Reply {
                id: one.shown_id.to_full_string(),
                response,
            }
            .into_any()
        }
        None => {
            let Some((_, peer)) = actors.peer(node) else {
                return;
            };
            Propose {
                peer: peer.into(),
                terms,
                until: None,
            }
            .into_any()
        }
    };
    actors.say(|world| format!("{} runs {task:?}", world.name(node)));
    actors.commands(node, [task]);
}
