//! An action in which a company makes, withdraws or replaces a counter code, and somebody scans one.
//! The company may be asleep at her tap, and she may take back before it wakes.

use allod_protocol::{
    exchanges::check_ins::ReadCard,
    model::purpose::Purpose,
    peer::pairing::{
        card_check::SiteKey,
        code::{RemoveCode, ReplaceCodes},
        invitation::{Scanned, parse_scanned},
    },
    step::{
        command,
        command::{CodeView, Mode, NodeKind, PairingAsk, PreviewView},
    },
};

use super::{Actors, FIELDS};
use crate::{network::NodeId, scanning::tap};

pub(super) fn act(actors: &mut Actors<'_>) {
    let Some(shop) = actors
        .someone()
        .filter(|node| actors.world.nodes[node.0].kind == NodeKind::Company)
    else {
        return;
    };
    let Some(code) = ensure_code(actors, shop) else {
        return;
    };
    let Some(scanner) = actors.someone().filter(|scanner| *scanner != shop) else {
        return;
    };

    actors.say(|world| {
        format!(
            "{} scans the counter code of {}",
            world.name(scanner),
            world.name(shop)
        )
    });
    let Some(seen) = scan(actors, scanner, &code) else {
        return;
    };
    match &seen.known {
        Some(petname) => {
            let peers = actors.world.known_peers(scanner);
            let known = peers.iter().find(|known| known.petname == *petname);
            assert!(
                known.is_none_or(|known| known.calls_itself == actors.world.name(shop)),
                "{} is taken for {petname}",
                actors.world.name(shop)
            );
        }
        None if actors.are_apart(scanner, shop) && actors.are_apart(shop, scanner) => {}
        None => return,
    }

    change_behind_her_back(actors, shop, &code);
    check_in(actors, scanner, &seen);
}

/// A code of the company, which makes one if it has none.
fn ensure_code(actors: &mut Actors<'_>, shop: NodeId) -> Option<CodeView> {
    let (mut codes, _) = actors.command(shop, command::Codes {}).answer?.ok()?;
    codes.retain(|code| !code.is_checkout);
    if let Some(code) = codes.pop() {
        return Some(code);
    }

    let field = actors.rng.pick(&FIELDS).expect("there are fields");
    let ask = PairingAsk {
        required: vec![field.parse().expect("it is a selector")],
        optional: Vec::new(),
        purpose: Purpose::parse("DeliveryOfGoods").expect("a known purpose"),
        reason: None,
        benefit: None,
        until: None,
        duration: None,
        mode: Mode::Follow,
        terms: (actors.rng.below(3) == 0).then(|| "SD-BASE-DP".to_owned()),
    };
    let add = command::AddCode {
        ask: Some(Box::new(ask)),
        at: command::CodeAddresses::Here,
    };
    let (code, _) = actors.command(shop, add).answer?.ok()?;
    Some(code)
}

/// Fetches the card of a code from one of its relays, or else from the company.
pub(super) fn fetch_card(
    actors: &mut Actors<'_>,
    scanner: NodeId,
    scanned: &Scanned,
) -> Option<Vec<u8>> {
    let card = scanned
        .card_address(SiteKey::Unknown)
        .expect("it is a code");
    let relays = scanned.named_relays();
    if let Some(filed) = actors.world.fetch_at_relays(scanner, &relays, card) {
        return Some(filed);
    }

    let addresses = scanned.addresses();
    let fetch = command::FetchCard { card, addresses };
    Some(actors.command(scanner, fetch).answer?.ok()?.0)
}

fn scan(actors: &mut Actors<'_>, scanner: NodeId, code: &CodeView) -> Option<PreviewView> {
    let scanned = parse_scanned(&code.text).expect("it is a code");
    let read = ReadCard {
        text: code.text.clone(),
        filed: fetch_card(actors, scanner, &scanned)?,
        site: SiteKey::Unknown,
        checkout: None,
        relays: scanned.named_relays(),
    };
    Some(actors.command(scanner, read).answer?.ok()?.0)
}

/// Between her scan and her tap, the company may withdraw the code, replace it, or fall asleep.
fn change_behind_her_back(actors: &mut Actors<'_>, shop: NodeId, code: &CodeView) {
    match actors.rng.below(12) {
        0 | 1 => {
            let code = code.id.to_full_string();
            actors.command(shop, RemoveCode { code });
        }
        2 => drop(actors.command(shop, ReplaceCodes)),
        3..=6 if actors.world.is_running(shop) && !actors.world.takes_shifts => {
            let asleep = std::time::Duration::from_secs(actors.rng.between(1, 600));
            actors.world.note_fault("a shop asleep at a tap");
            actors.world.stop(shop);
            actors.world.start_in(shop, asleep);
        }
        _ => {}
    }
}

/// She says no, says that she is here, or lends what the code asks for and perhaps takes it back.
fn check_in(actors: &mut Actors<'_>, scanner: NodeId, seen: &PreviewView) {
    let mut tap = tap(seen);
    let is_person = actors.world.nodes[scanner.0].kind == NodeKind::Person;
    match actors.rng.below(6) {
        0 => return,
        1 => tap.lend.clear(),
        2 => tap.terms = command::CheckInTerms::Asked,
        _ => {}
    }
    if !is_person {
        tap.lend.clear();
    }

    let done = actors.command(scanner, tap);
    actors
        .model
        .observe_grants(actors.world, scanner, done.span);

    if let Some(Ok((receipt, _))) = done.answer
        && let Some(grant) = receipt.grants.into_iter().next()
        && actors.rng.below(3) == 0
    {
        let done = actors.command(scanner, command::RevokeGrant { grant });
        actors
            .model
            .observe_grants(actors.world, scanner, done.span);
    }
}
