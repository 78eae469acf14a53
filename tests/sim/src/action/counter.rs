//! An action in which a company makes or withdraws a counter code, or a stranger scans one.

use allod_protocol::{
    model::purpose::Purpose,
    peer::pairing::code::RemoveCode,
    step::command::{self, Mode, NodeKind, PairingAsk, PairingStage, WordsComparison},
};

use super::{Actors, FIELDS};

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
                    app: None,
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
