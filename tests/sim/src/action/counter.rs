//! An action in which a company makes or withdraws a counter code, or somebody scans one: to
//! connect, or to check in with one tap.

use allod_protocol::{
    model::purpose::Purpose,
    peer::pairing::code::RemoveCode,
    step::command::{
        self, CheckInTerms, Mode, NodeKind, PairingAsk, PairingStage, WordsComparison,
    },
};

use super::{Actors, FIELDS};
use crate::network::NodeId;

pub(super) fn act(actors: &mut Actors<'_>) {
    let Some(shop) = actors
        .someone()
        .filter(|node| actors.world.nodes[node.0].kind == NodeKind::Company)
    else {
        return;
    };
    let Some(Ok((mut codes, _))) = actors.command(shop, command::Codes {}).answer else {
        return;
    };

    if codes.is_empty() {
        let ask = PairingAsk {
            required: vec![
                actors
                    .rng
                    .pick(&FIELDS)
                    .expect("there are fields")
                    .parse()
                    .expect("it is a selector"),
            ],
            optional: Vec::new(),
            purpose: Purpose::parse("DeliveryOfGoods").expect("a known purpose"),
            reason: None,
            benefit: None,
            until: None,
            duration: None,
            mode: Mode::Follow,
            terms: None,
        };

        let added = actors
            .command(
                shop,
                command::AddCode {
                    ask: Some(Box::new(ask)),
                    at: command::CodeAddresses::Here,
                },
            )
            .answer;
        codes.extend(added.and_then(Result::ok).map(|(code, _)| code));
    }
    let Some(code) = codes.pop() else { return };

    let is_withdrawn = actors.rng.below(4) == 0
        && matches!(
            actors
                .command(
                    shop,
                    RemoveCode {
                        code: code.id.to_full_string()
                    }
                )
                .answer,
            Some(Ok(_))
        );

    let Some(scanner) = actors.someone() else {
        return;
    };
    if actors.world.nodes[scanner.0].kind == NodeKind::Person && actors.rng.below(2) == 0 {
        return check_in(actors, scanner, shop, code.text);
    }
    if scanner == shop || !actors.are_apart(scanner, shop) || !actors.are_apart(shop, scanner) {
        return;
    }

    actors.say(|world| {
        format!(
            "{} scans the counter code of {}",
            world.name(scanner),
            world.name(shop)
        )
    });
    let Some(Ok((view, _))) = actors
        .command(
            scanner,
            command::Accept {
                text: code.text,
                petname: None,
            },
        )
        .answer
    else {
        return;
    };

    if view.stage == PairingStage::Comparing {
        let is_trusted = !actors.model.is_tampered(shop);
        assert!(
            !(is_withdrawn && is_trusted),
            "{} took somebody by a withdrawn code",
            actors.world.name(shop)
        );

        let words = if actors.rng.below(5) == 0 {
            WordsComparison::Different
        } else {
            WordsComparison::Same
        };
        actors.command(scanner, command::Confirm { id: view.id, words });
    }
}

/// A person looks at a code, and then says no, says that she is here, or lends what it asks for.
fn check_in(actors: &mut Actors<'_>, person: NodeId, shop: NodeId, text: String) {
    actors.say(|world| {
        format!(
            "{} looks at the counter code of {}",
            world.name(person),
            world.name(shop)
        )
    });
    let Some(Ok((seen, _))) = actors.command(person, command::Preview { text }).answer else {
        return;
    };

    match &seen.known {
        Some(petname) => {
            let peers = actors.world.known_peers(person);
            let known = peers.iter().find(|known| known.petname == *petname);
            assert!(
                known.is_none_or(|known| known.calls_itself == actors.world.name(shop)),
                "{} is taken for {petname}",
                actors.world.name(shop)
            );
        }
        None if actors.are_apart(person, shop) && actors.are_apart(shop, person) => {}
        None => return,
    }

    let asked = seen.ask.iter().flat_map(|ask| &ask.selectors);
    let lend = match actors.rng.below(5) {
        0 => return,
        1 => Vec::new(),
        _ => asked.map(|(selector, _)| selector.clone()).collect(),
    };
    // The grant is made whenever the company is reached.
    let now_us = actors.world.now_us;
    actors.model.choosers.entry(person).or_insert(now_us);
    let tap = command::CheckIn {
        token: seen.token,
        lend,
        until: None,
        mode: None,
        terms: CheckInTerms::Default,
        address: None,
        account: None,
    };
    actors.command(person, tap);
    actors.model.observe_choices(actors.world);
}
