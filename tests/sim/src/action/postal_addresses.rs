//! A person changes or removes an address in one step, lends one beside her other loans, or
//! replaces the address of a loan.

use allod_protocol::{
    model::{
        path::{FieldPath, RecordPath, Selector},
        postal::{self, Line},
    },
    step::command::{
        Grant, GrantedView, Lending, Mode, NodeKind, RemoveAddress, ReplaceAddress, SetAddress,
    },
};

use super::{Actors, Done, purpose};
use crate::{model::office, network::NodeId};

/// The lines that other actions lend. Writing the same ones each time empties none, which the model
/// could not tell from a removal.
const LINES: [Line; 2] = [Line::Street, Line::City];

pub(super) fn act(actors: &mut Actors<'_>) {
    let Some(person) = actors.someone() else {
        return;
    };
    if actors.world.nodes[person.0].kind != NodeKind::Person {
        return;
    }

    let record = if actors.rng.below(2) == 0 {
        postal::home()
    } else {
        office()
    };
    match actors.rng.below(6) {
        0 => remove(actors, person, &record),
        1 => lend(actors, person, &record),
        2 => replace(actors, person, &record),
        _ => write(actors, person, &record),
    }
}

fn write(actors: &mut Actors<'_>, person: NodeId, record: &RecordPath) {
    let mut lines = Vec::new();
    for line in LINES {
        *actors.next_text += 1;
        lines.push((line, format!("line {}", *actors.next_text)));
    }

    let wall = actors.world.wall_clock(person);
    actors.say(|world| format!("{} writes the address {record}", world.name(person)));
    let command = SetAddress {
        records: vec![record.clone()],
        lines: lines.clone(),
        beside: Vec::new(),
    };
    let done = actors.command(person, command);

    for (line, text) in &lines {
        let path = line.path_in(record);
        actors.model.record_write(
            actors.world,
            person,
            &path,
            text,
            done.span,
            wall,
            done.acknowledged(),
        );
        if let Some(Ok((_, told))) = &done.answer {
            actors.check_copies(person, &path, told, Some(text.as_str()));
        }
    }
}

fn remove(actors: &mut Actors<'_>, person: NodeId, record: &RecordPath) {
    let mut there: Vec<FieldPath> = LINES.map(|line| line.path_in(record)).to_vec();
    there.retain(|path| actors.world.stored_value(person, path).is_some());

    actors.say(|world| format!("{} removes the address {record}", world.name(person)));
    let record = record.clone();
    let done = actors.command(person, RemoveAddress { record });
    for path in &there {
        actors
            .model
            .record_removal(actors.world, person, path, done.acknowledged());
        if let Some(Ok((_, told))) = &done.answer {
            actors.check_copies(person, path, told, None);
        }
    }
}

fn lend(actors: &mut Actors<'_>, person: NodeId, record: &RecordPath) {
    let Some((_, peer)) = actors.peer(person) else {
        return;
    };
    let mode = if actors.rng.below(3) == 0 {
        Mode::Once
    } else {
        Mode::Follow
    };

    actors.say(|world| format!("{} lends {peer} the address {record}", world.name(person)));
    let lines = LINES.map(|line| Selector::Field(line.path_in(&postal::home())));
    let lending = Lending {
        peer: peer.into(),
        selectors: lines.to_vec(),
        purpose: purpose(),
        until: None,
        mode,
        terms: None,
    };
    let command = Grant {
        lending,
        lease: None,
        address: Some(record.clone()),
    };
    let done = actors.command(person, command);
    check_address(actors, person, &done, record);
}

fn replace(actors: &mut Actors<'_>, person: NodeId, record: &RecordPath) {
    let Some((_, peer)) = actors.peer(person) else {
        return;
    };
    let mut loans = actors.given_to(person, &peer);
    loans.retain(|loan| loan.selectors.iter().any(postal::selects_home_line));
    let Some(grant) = actors.rng.pick(&loans).map(|loan| loan.id.to_full_string()) else {
        return;
    };

    actors.say(|world| {
        format!(
            "{} replaces {grant} by a loan of {record}",
            world.name(person)
        )
    });
    let command = ReplaceAddress {
        grant,
        record: record.clone(),
    };
    let done = actors.command(person, command);
    check_address(actors, person, &done, record);
}

/// Checks that a new grant lends the address that she chose. The invariants then hold each of its
/// cells against that address.
fn check_address(
    actors: &mut Actors<'_>,
    person: NodeId,
    done: &Done<GrantedView>,
    record: &RecordPath,
) {
    actors.gave(person, done);
    let Some(Ok((view, _))) = &done.answer else {
        return;
    };
    for facts in actors.model.grants.values() {
        if facts.id.to_string() == view.grant {
            assert_eq!(
                facts.address, *record,
                "I3: {} lends another address",
                view.grant
            );
        }
    }
}
