//! An action in which a person requests quotes, follows and chooses, or a company offers, quotes
//! and withdraws.

use std::time::Duration;

use allod_protocol::{
    exchanges::{offers, quote_requests},
    model::relay::Category,
    step::command::{AnyCommand, ChooseOffer, ChosenOffer, Command, NodeKind},
};

use super::{Actors, FIELDS};
use crate::{network::NodeId, offer_fixtures, scenario::full_page};

/// The two take turns, so that a quote request often gets as far as a choice.
pub(super) fn act(actors: &mut Actors<'_>) {
    let Some(first) = actors.someone() else {
        return;
    };
    let Some((second, _)) = actors.peer(first) else {
        return;
    };

    for node in [first, second, first] {
        let command = match actors.world.nodes[node.0].kind {
            _ if !actors.world.is_running(node) => None,
            NodeKind::Company => sell(actors, node),
            _ => buy(actors, node),
        };
        if let Some(command) = command {
            actors.say(|world| format!("{} runs {command:?}", world.name(node)));
            actors.commands(node, [command]);
        }
    }
}

fn output<C: Command>(actors: &mut Actors<'_>, node: NodeId, command: C) -> Option<C::Output> {
    Some(actors.command(node, command).answer?.ok()?.0)
}

fn sell(actors: &mut Actors<'_>, shop: NodeId) -> Option<AnyCommand> {
    let name = *actors.rng.pick(&["Flat", "Night"])?;
    let asked = *actors.rng.pick(&FIELDS)?;
    let valid = actors.pace * Duration::from_secs(actors.rng.between(3_000, 60_000));
    let offer = offer_fixtures::offer(name, &[asked], actors.world.wall_clock(shop).after(valid));
    let quote_requests = output(actors, shop, offers::ListPeerQuoteRequests(full_page()))?.items;
    Some(
        match (actors.rng.pick(&quote_requests), actors.rng.below(6)) {
            (Some(quote_request), 0..5) => offers::QuotePeer {
                quote_request: quote_request.id.into(),
                offer,
                takes_terms: actors.rng.below(4) > 0,
            }
            .into_any(),
            (_, 5) => {
                let own = output(actors, shop, offers::ListOffers(full_page()))?.items;
                offers::WithdrawOffer(actors.rng.pick(&own)?.id.to_full_string()).into_any()
            }
            _ => offers::PublishOffer(offer).into_any(),
        },
    )
}

fn buy(actors: &mut Actors<'_>, person: NodeId) -> Option<AnyCommand> {
    let mut open = output(actors, person, quote_requests::ListQuoteRequests)?;
    open.retain(|quote_request| quote_request.ended.is_none());
    let quote_request = match open.pop() {
        Some(quote_request) => quote_request.id,
        None => {
            let terms = (actors.rng.below(2) == 0).then_some("SD-BASE-DP");
            output(actors, person, offer_fixtures::quote_request(terms))?.id
        }
    };
    let found = output(
        actors,
        person,
        quote_requests::ListQuoteRequestOffers(quote_request.into()),
    )?;
    let (_, peer) = actors.peer(person)?;

    Some(match (actors.rng.pick(&found), actors.rng.below(10)) {
        (Some(offer), 0..5) => {
            actors
                .model
                .choosers
                .entry(person)
                .or_insert(actors.world.now_us);
            ChooseOffer {
                quote_request,
                offer: ChosenOffer::Held(offer.id),
                only: None,
                terms: None,
                avoided_relays: Vec::new(),
            }
            .into_any()
        }
        (_, 5) => quote_requests::CloseQuoteRequest(quote_request.into()).into_any(),
        (_, 6) => quote_requests::Follow {
            peer,
            categories: Vec::new(),
        }
        .into_any(),
        (_, 7 | 8) => quote_requests::Follow {
            peer,
            categories: vec![Category::Energy],
        }
        .into_any(),
        _ => quote_requests::SendQuoteRequest {
            quote_request: quote_request.into(),
            peer,
            tells: Vec::new(),
            says: "green power".to_owned(),
        }
        .into_any(),
    })
}
