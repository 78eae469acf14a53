//! An action in which a company changes its recipients, or hands a customer's values to one.

use allod_protocol::{
    model::path::Selector,
    sharing::recipients::RecipientsTask,
    step::command::{Command, Direction, ReadPeople, Recipient, Usage},
};

use super::{Actors, purpose};

const NAMES: [&str; 2] = ["DPD", "Poste"];

pub(super) fn act(actors: &mut Actors<'_>) {
    let Some(node) = actors.someone() else { return };
    let to = (*actors.rng.pick(&NAMES).expect("there are names")).to_owned();
    let held = actors.world.stored_grants(node, Direction::Held);
    let picked = actors.rng.pick(&held).map(|grant| grant.relationship);
    let person = match picked {
        Some(person) if actors.rng.below(3) > 0 => person,
        _ => {
            let task = match actors.rng.below(4) {
                0 => RecipientsTask::Remove(to),
                _ => RecipientsTask::Add(
                    purpose(),
                    Recipient::new(to, "carrier.example".into(), actors.selectors(false)),
                ),
            };
            actors.say(|world| format!("{} runs {task:?}", world.name(node)));
            actors.commands(node, [task.into_any()]);
            return;
        }
    };
    actors.say(|world| format!("{} hands values to {to}", world.name(node)));
    let usage = Usage::Passed {
        to: to.clone(),
        reason: String::new(),
    };

    let [read] = actors.commands(
        node,
        [ReadPeople {
            people: vec![person],
            purposes: None,
            usage,
        }
        .into_any()],
    );

    let Some(Ok((people, _))) = read.of::<ReadPeople>().answer else {
        return;
    };

    for loan in people.iter().flat_map(|person| &person.grants) {
        actors.model.record_download(node, loan);
        // A grant that arrived meanwhile is not among those that were looked up.
        let Some(grant) = held
            .iter()
            .find(|grant| grant.shown_id.to_full_string() == loan.grant)
        else {
            continue;
        };

        for (record, fields) in &loan.records {
            for (field, _) in fields {
                let selector = Selector::Field(record.field(field.clone()));
                let is_allowed = grant
                    .recipients
                    .iter()
                    .any(|one| one.name == to && one.selectors.contains(&selector));
                assert!(
                    is_allowed,
                    "{to} got {selector}, which {} does not allow",
                    loan.grant
                );
            }
        }
    }
}
