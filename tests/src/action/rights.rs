//! Somebody makes a rights request, or takes a step in an open one.

use allod_protocol::{
    case::Case,
    command::Command,
    rights::{Explanation, New, Reply, Request, Right, Step},
    task::AnyTask,
};

use super::Actors;
use crate::inspect::intact;

pub(super) fn act(actors: &mut Actors<'_>) {
    let Some(node) = actors.someone() else { return };
    let open = actors.world.inspect(node, |tx| intact(Request::all_open(tx)));
    let task: Box<dyn AnyTask> = match actors.dice.pick(&open).filter(|one| !one.is_ours || actors.dice.below(3) == 0) {
        Some(one) => {
            let steps: &[Step] = if one.is_ours {
                &[Step::Withdrawn]
            } else {
                &[Step::Extended, Step::Done, Step::Partly, Step::Refused]
            };
            let step = *actors.dice.pick(steps).expect("there are steps");
            let explanation = Explanation { ground: "the law on bills".to_owned(), ..Explanation::default() };
            Box::new(Reply { request: one.shown.long(), step, explanation })
        }
        None => {
            let Some((_, peer)) = actors.peer(node) else { return };
            let right = *actors.dice.pick(&[Right::Access, Right::Erase]).expect("there are rights");
            Box::new(New { peer, right, paths: Vec::new(), text: String::new() })
        }
    };
    actors.say(|world| format!("{} runs {task:?}", world.name(node)));
    actors.command(node, Command::Task(task));
}
