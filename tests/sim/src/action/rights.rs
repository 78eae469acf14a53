//! An action that makes a rights request, or advances an open one.

use allod_protocol::{
    exchanges::rights::{
        Explanation, Reply, Request, RequestStep, Right, SendRequest, SystemKeeps,
    },
    model::path::Kind,
    operations::fulfil::{Fulfil, parts::PutPart},
    peer::{case::Case, relationship::Relationship},
    step::command::Command,
};

use super::Actors;
use crate::{inspect::intact, model::Acknowledged, subjects::ExpectedSubject};

const RIGHTS: [Right; 6] = [
    Right::Access,
    Right::Erase,
    Right::Port,
    Right::Access,
    Right::Rectify,
    Right::Undo,
];

pub(super) fn act(actors: &mut Actors<'_>) {
    let Some(node) = actors.someone() else { return };
    let open = actors
        .world
        .inspect(node, |tx| intact(Request::load_all_open(tx)));
    let task = match actors
        .rng
        .pick(&open)
        .filter(|one| !one.is_ours || actors.rng.below(3) == 0)
    {
        Some(one) => {
            let steps: &[RequestStep] = if one.is_ours {
                &[RequestStep::Withdrawn]
            } else {
                &[
                    RequestStep::Extended,
                    RequestStep::Done,
                    RequestStep::Partly,
                    RequestStep::Refused,
                ]
            };
            let system = actors
                .model
                .connectors
                .get(&node)
                .map(|connector| connector.name);

            if let Some(system) = system
                && !one.is_ours
                && actors.rng.below(4) > 0
            {
                let part = part(system, one, actors.rng.below(2) == 0);
                actors.commands(node, [part.into_any()]);
            }

            let step = *actors.rng.pick(steps).expect("there are steps");
            let explanation = Explanation {
                ground: "the law on bills".to_owned(),
                ..Explanation::default()
            };
            let reply = Reply {
                request: one.shown_id.to_full_string(),
                step,
                explanation,
            };

            Fulfil {
                reply,
                keep: Vec::new(),
                until: None,
            }
            .into_any()
        }
        None => {
            let Some((_, peer)) = actors.peer(node) else {
                return;
            };

            let right = *actors.rng.pick(&RIGHTS).expect("there are rights");
            // Nobody lends invoices, so the model need not know of those that an answer brings.
            let paths =
                Vec::from_iter((right != Right::Rectify).then(|| "invoice/*/total".to_owned()));
            SendRequest {
                peer,
                right,
                paths,
                text: String::new(),
            }
            .into_any()
        }
    };
    actors.say(|world| format!("{} runs {task:?}", world.name(node)));
    let invoices = actors
        .model
        .present(node)
        .filter(|(path, now)| now.is_some() && path.record.kind.as_str() == "invoice");
    let mut erasable: Vec<_> = invoices.map(|(path, _)| path.clone()).collect();
    let erasing = open
        .iter()
        .filter(|one| !one.is_ours && one.body.right == Right::Erase);
    let askers: Vec<ExpectedSubject> = actors.world.inspect(node, |tx| {
        erasing
            .map(|one| ExpectedSubject::Peer(intact(Relationship::load(tx, one.key().0)).tag))
            .collect()
    });
    erasable.retain(|path| askers.contains(&actors.world.subject_of(node, &path.record)));
    actors.commands(node, [task]);

    // Any other record that is gone now breaks I5.
    for path in erasable {
        actors
            .model
            .record_removal(actors.world, node, &path, Acknowledged::Perhaps);
    }
}

/// A system's part, which removes a record and perhaps keeps another.
fn part(system: &str, request: &Request, keeps: bool) -> PutPart {
    let kind = Kind::parse("ticket").expect("a plain name");
    let kept = keeps.then(|| SystemKeeps {
        kind: kind.clone(),
        records: 1,
        until: None,
        ground: "bills".to_owned(),
    });
    PutPart {
        system: system.to_owned(),
        person: None,
        request: request.shown_id.to_full_string(),
        page: 1,
        more: false,
        records: Vec::new(),
        erased: vec![(kind, 1)],
        kept: kept.into_iter().collect(),
    }
}
