//! Tests that a company with a new address is found by its announcements on the local network.

use std::time::Duration;

use allod_protocol::{
    model::refusal::{Code, Refusal},
    peer::pairing::{
        card_check::SiteKey,
        invitation::{Scanned, parse_scanned},
    },
    step::command::{AddCode, CodeAddresses, FetchCardNearby},
};
use allod_sim::{World, network::NodeId, world::CommandResult};

use super::invitations::asking;

const CITY: &str = "contact/me/city";
const MINUTE: Duration = Duration::from_secs(60);

/// A person whom nobody can dial, her grant, and a shop that has moved since.
fn lent_to_moved_shop(seed: u64) -> (World, NodeId, NodeId, String) {
    let mut world = World::seeded(seed);
    let alice = world.person_behind_nat("alice");
    let shop = world.company("shop");
    world.pair(shop, alice);
    world.set(alice, CITY, "Paris");
    let grant = world.grant(alice, shop, [CITY]);
    world.settle();
    world.change_addresses(shop);
    (world, alice, shop, grant)
}

#[test]
fn a_revocation_arrives_by_a_fresh_announcement_and_not_by_an_old_one() {
    let (mut world, alice, shop, grant) = lent_to_moved_shop(9_800);
    world.stop(alice);
    world.announce_nearby(shop);
    world.run_for(MINUTE * 11);
    world.start(alice);
    world.revoke(alice, &grant);
    world.run_for(MINUTE);

    assert_eq!(world.announcements.len(), 1);
    world.repeat_announcements();
    world.run_for(MINUTE);
    assert_eq!(world.text(shop, alice, CITY), "Paris");

    world.announce_nearby(shop);
    world.run_for(MINUTE);
    assert_eq!(world.refused(shop, alice, CITY), Code::Revoked);
}

#[test]
fn a_company_that_she_has_left_is_sought_only_while_a_revocation_waits() {
    let (mut world, alice, shop, _) = lent_to_moved_shop(9_801);
    world.forget(alice, shop);
    world.run_for(MINUTE);
    world.announce_nearby(shop);
    world.run_for(MINUTE);
    assert_eq!(world.refused(shop, alice, CITY), Code::Revoked);

    // She has lent nothing to this one. It has not heard that she has left, so she still dials it.
    let bank = world.company("bank");
    world.pair(bank, alice);
    world.settle();
    world.change_addresses(bank);
    world.run_for(MINUTE);
    world.forget(alice, bank);
    let state = world.peer(bank, alice).state;
    let browse_count = world.nodes[alice.0].browse_count;
    world.announce_nearby(bank);
    world.run_for(MINUTE * 30);
    assert_eq!(world.peer(bank, alice).state, state);
    assert_eq!(world.nodes[alice.0].browse_count, browse_count);
}

#[test]
fn a_printed_code_leads_to_its_own_shop_at_a_new_address() {
    let mut world = World::seeded(9_802);
    let alice = world.person_behind_nat("alice");
    let [shop, other] = ["shop", "other"].map(|name| world.company(name));
    let [text, _] = [shop, other].map(|company| {
        let add = AddCode {
            ask: Some(asking(CITY)),
            at: CodeAddresses::Here,
        };
        world.run_ok(company, add).text
    });
    world.change_addresses(shop);
    world.run_for(MINUTE);

    let scanned = parse_scanned(&text).unwrap();
    let Scanned::Code(code) = &scanned else {
        panic!("it is a code");
    };
    let mut fetch_while_announcing = |announcer| {
        let fetch = FetchCardNearby {
            card: scanned.card_address(SiteKey::Unknown).unwrap(),
            company: code.identity().company,
        };
        let ticket = world.submit(alice, fetch);
        world.run_for(Duration::from_secs(1));
        world.announce_nearby(announcer);
        match world.wait_for(ticket) {
            CommandResult::Answer(outcome) => outcome,
            other => panic!("{other:?}"),
        }
    };

    let refusal = fetch_while_announcing(other).unwrap_err();
    assert_eq!(refusal, Refusal::CounterSilent {});
    let (filed, _) = fetch_while_announcing(shop).unwrap();
    assert!(scanned.open_card(&filed, SiteKey::Unknown).is_ok());
}
