//! An action in which a company reports a breach, or changes its domain.

use allod_protocol::{
    exchanges::breach::NotifyBreach,
    peer::domain::ManageDomain,
    step::command::{Command, Direction},
};

use super::Actors;

pub(super) fn act(actors: &mut Actors<'_>) {
    let Some(node) = actors.someone() else { return };
    let held = actors.world.stored_grants(node, Direction::Held);
    let task = match (actors.rng.below(4), actors.rng.pick(&held)) {
        (0, _) => ManageDomain::Remove.into_any(),
        (1, _) | (_, None) => ManageDomain::Prove("shop.example".to_owned()).into_any(),
        (_, Some(grant)) => {
            let selectors = grant
                .selectors
                .iter()
                .map(|lent| lent.selector.clone())
                .collect();
            NotifyBreach {
                selectors,
                text: "A disk was stolen.".to_owned(),
                ..NotifyBreach::default()
            }
            .into_any()
        }
    };
    actors.say(|world| format!("{} runs {task:?}", world.name(node)));
    actors.commands(node, [task]);
}
