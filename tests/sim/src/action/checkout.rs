//! An action in which a customer orders at a company's web shop. She may leave before she has the
//! parcel code, and her loan must then end by itself.

use std::time::Duration;

use allod_protocol::{
    exchanges::check_ins::ReadCard,
    model::{limits::ORDER_PATIENCE, postal},
    peer::pairing::invitation::parse_scanned,
    step::command::{self, CodeView, Direction, NodeKind, OwnCheckInView, PreviewView},
};

use super::Actors;
use crate::{
    network::NodeId,
    scanning::{checkout_code, published_checkout, take_parcel_code, tap},
    scenario::set,
};

pub(super) fn act(actors: &mut Actors<'_>) {
    let Some(person) = actors.someone() else {
        return;
    };
    let Some((shop, _)) = actors.peer(person) else {
        return;
    };
    let kind_of = |node: NodeId| actors.world.nodes[node.0].kind;
    if kind_of(person) != NodeKind::Person || kind_of(shop) != NodeKind::Company {
        return;
    }
    let Some(code) = ensure_code(actors, shop) else {
        return;
    };
    let Some(seen) = scan(actors, person, &code).filter(|seen| seen.known.is_some()) else {
        return;
    };

    write_name(actors, person);
    actors.say(|world| format!("{} orders at {}", world.name(person), world.name(shop)));
    let mut done = actors.command(person, tap(&seen));
    actors.model.observe_grants(actors.world, person, done.span);
    let Some(Ok((tapped, _))) = &done.answer else {
        return;
    };

    actors.world.run_for(Duration::from_secs(2));
    let has_code = actors.rng.below(4) > 0 && take_code(actors, person, tapped);
    if !has_code {
        actors.world.note_fault("an abandoned checkout");
        actors.world.run_for(ORDER_PATIENCE);
        done.span.done_us = actors.command(person, command::Peers {}).span.done_us;
        actors.model.observe_grants(actors.world, person, done.span);
    }
}

/// The checkout code of a company, which makes one if it has none.
fn ensure_code(actors: &mut Actors<'_>, shop: NodeId) -> Option<CodeView> {
    if !actors.world.is_running(shop) {
        return None;
    }

    let (codes, _) = actors.command(shop, command::Codes {}).answer?.ok()?;
    match codes.into_iter().find(|code| code.is_checkout) {
        Some(code) => Some(code),
        None => Some(actors.command(shop, checkout_code()).answer?.ok()?.0),
    }
}

/// Reads the card of a checkout code. That is refused unless the company has a domain.
fn scan(actors: &mut Actors<'_>, person: NodeId, code: &CodeView) -> Option<PreviewView> {
    let scanned = parse_scanned(&code.text).expect("it is a code");
    let (site, listed) = published_checkout(&code.text);
    let read = ReadCard {
        text: code.text.clone(),
        filed: super::counter::fetch_card(actors, person, &scanned)?,
        site,
        checkout: Some(listed),
        relays: scanned.named_relays(),
    };
    Some(actors.command(person, read).answer?.ok()?.0)
}

/// Gives her a name, which no other action writes.
fn write_name(actors: &mut Actors<'_>, person: NodeId) {
    *actors.next_text += 1;
    let text = format!("name {}", *actors.next_text);
    let path = postal::home_name();

    let wall = actors.world.wall_clock(person);
    let done = actors.command(person, set(&path.text(), &text));
    let stored = done.acknowledged();
    actors
        .model
        .record_write(actors.world, person, &path, &text, done.span, wall, stored);
}

/// Asks for the parcel code, and checks that it is that of a loan of hers. Returns whether she got it.
fn take_code(actors: &mut Actors<'_>, person: NodeId, tapped: &OwnCheckInView) -> bool {
    let answer = actors.command(person, take_parcel_code(tapped)).answer;
    let Some(order) = answer.and_then(|answer| answer.ok()?.0.order) else {
        return false;
    };

    let mut loans = actors.world.stored_grants(person, Direction::Given);
    loans.retain(|loan| loan.parcel.as_ref().map(|parcel| parcel.code) == Some(order.code));
    assert!(
        loans.len() == 1 || actors.model.is_tampered(person),
        "{} names {} loans",
        order.code,
        loans.len()
    );
    true
}
