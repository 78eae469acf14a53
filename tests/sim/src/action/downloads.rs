//! An action in which a company downloads a customer's values, and sometimes says that the file is
//! gone.

use allod_protocol::{
    back_office::downloads::{BeginDownload, DownloadId, ForgetDownload},
    step::command::{Command, Direction, ReadPeople, Usage},
};

use super::Actors;

pub(super) fn act(actors: &mut Actors<'_>) {
    let Some(node) = actors.someone() else { return };
    let held = actors.world.stored_grants(node, Direction::Held);
    let Some(grant) = actors.rng.pick(&held) else {
        return;
    };

    let id = DownloadId::random(&mut *actors.rng);
    let purpose = grant.purpose.clone();
    let people = vec![grant.relationship];
    let purposes = Some(vec![purpose.clone()]);
    let tasks = [
        BeginDownload {
            id,
            file: "customers.csv".to_owned(),
            purpose: Some(purpose),
        }
        .into_any(),
        ReadPeople {
            people,
            purposes,
            usage: Usage::Downloaded(id),
        }
        .into_any(),
    ];
    actors.say(|world| format!("{} downloads {id}", world.name(node)));
    let [_, read] = actors.commands(node, tasks);

    if let Some(Ok((people, _))) = read.of::<ReadPeople>().answer {
        people
            .iter()
            .flat_map(|person| &person.grants)
            .for_each(|loan| actors.model.record_download(node, loan));
    }
    if actors.rng.below(2) == 0 {
        actors.commands(node, [ForgetDownload(id.to_full_string()).into_any()]);
    }
}
