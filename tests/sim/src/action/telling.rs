//! A company reports a breach, or changes the domain that it proves.

use allod_protocol::{
    exchanges::breach::Tell,
    peer::domain::Ours,
    step::{
        command::{Command, Direction},
        task::AnyTask,
    },
};

use super::Actors;

pub(super) fn act(actors: &mut Actors<'_>) {
    let Some(node) = actors.someone() else { return };
    let held = actors.world.stored_grants(node, Direction::Held);
    let task: Box<dyn AnyTask> = match (actors.rng.below(4), actors.rng.pick(&held)) {
        (0, _) => Box::new(Ours::Remove),
        (1, _) | (_, None) => Box::new(Ours::Prove("shop.example".to_owned())),
        (_, Some(grant)) => {
            let selectors = grant.selectors.iter().map(|lent| lent.selector.clone()).collect();
            Box::new(Tell { selectors, text: "A disk was stolen.".to_owned(), ..Tell::default() })
        }
    };
    actors.say(|world| format!("{} runs {task:?}", world.name(node)));
    actors.command(node, Command::Task(task));
}
