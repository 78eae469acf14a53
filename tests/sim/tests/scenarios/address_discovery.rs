//! Tests that a person who cannot be dialled finds a company that moved, by its domain's file or an
//! invitation.

use std::time::Duration;

use allod_protocol::{
    model::refusal::{Code, Refusal},
    peer::domain::{CheckResult, ListedAddresses, ManageDomain, NextCheck, RecordCheck},
    step::command::{self, Delivery, Mode, UnconfirmedPurge},
};
use allod_sim::{World, network::NodeId, scenario::GrantOptions};

const CITY: &str = "contact/me/city";

fn lent(seed: u64) -> (World, NodeId, NodeId, String) {
    let mut world = World::seeded(seed);
    let alice = world.person_behind_nat("alice");
    let shop = world.company("shop");
    world.pair(shop, alice);
    world.set(alice, CITY, "Paris");
    let grant = world.grant(alice, shop, [CITY]);
    world.settle();
    (world, alice, shop, grant)
}

fn seek(
    world: &mut World,
    alice: NodeId,
    inviter: NodeId,
) -> command::Outcome<(String, Vec<String>)> {
    let (_, text) = world.invitation(inviter);
    world.run_with_delivery(
        alice,
        command::Moved {
            text,
            peer: "shop".to_owned(),
        },
    )
}

/// Lets the checks that are due find a file with these addresses. Returns whether one was due.
fn serves(world: &mut World, alice: NodeId, found: CheckResult, addresses: Vec<String>) -> bool {
    serves_file(
        world,
        alice,
        found,
        ListedAddresses {
            addresses,
            ..ListedAddresses::default()
        },
    )
}

pub fn serves_file(
    world: &mut World,
    alice: NodeId,
    found: CheckResult,
    listed: ListedAddresses,
) -> bool {
    let due = world
        .try_run(alice, NextCheck(None))
        .unwrap()
        .filter(|check| check.wait.is_zero());
    due.map(|check| {
        world
            .try_run(alice, RecordCheck(check, found, listed))
            .unwrap()
    })
    .is_some()
}

pub fn proven(seed: u64) -> (World, NodeId, NodeId, String) {
    let (mut world, alice, shop, grant) = lent(seed);
    world
        .try_run(shop, ManageDomain::Prove("shop.example".to_owned()))
        .unwrap();
    world.settle();
    assert!(serves(&mut world, alice, CheckResult::Named, Vec::new()));
    (world, alice, shop, grant)
}

fn domain_state(world: &mut World, alice: NodeId, shop: NodeId) -> command::DomainState {
    world.peer(alice, shop).domain.unwrap().state
}

#[test]
fn a_customer_follows_a_new_key_within_ten_minutes_of_its_publication() {
    let (mut world, alice, shop, _) = proven(2_890);
    let old = world.run_ok(shop, ManageDomain::Show).unwrap();
    let new = world
        .run_ok(
            shop,
            ManageDomain::ProveWithNewKey("shop.example".to_owned()),
        )
        .unwrap();
    assert_ne!(new.key, old.key);
    world.settle();
    assert_eq!(
        domain_state(&mut world, alice, shop),
        command::DomainState::Checking
    );

    // The owner takes hours to publish the file.
    for _ in 0..20 {
        serves(&mut world, alice, CheckResult::NotNamed, Vec::new());
        world.run_for(Duration::from_secs(601));
    }
    assert_eq!(
        domain_state(&mut world, alice, shop),
        command::DomainState::Gone
    );

    assert!(serves(&mut world, alice, CheckResult::Named, Vec::new()));
    let standing = world.peer(alice, shop).domain.unwrap();
    assert_eq!(
        (standing.state, standing.key, standing.moved),
        (command::DomainState::Proven, new.key, None)
    );
}

#[test]
fn a_customer_who_missed_the_old_key_in_the_file_checks_the_new_one_as_soon_as_she_hears_of_it() {
    let (mut world, alice, shop, _) = proven(2_891);
    for _ in 0..14 {
        let check = world
            .run_ok(alice, NextCheck(Some("shop".to_owned())))
            .unwrap();
        world.run_ok(
            alice,
            RecordCheck(check, CheckResult::NotNamed, ListedAddresses::default()),
        );
    }

    world.run_ok(
        shop,
        ManageDomain::ProveWithNewKey("shop.example".to_owned()),
    );
    world.run_for(Duration::from_secs(30));
    assert_eq!(
        domain_state(&mut world, alice, shop),
        command::DomainState::Gone,
        "a new key alone lifts no warning"
    );
    assert!(serves(&mut world, alice, CheckResult::Named, Vec::new()));
    assert_eq!(
        domain_state(&mut world, alice, shop),
        command::DomainState::Proven
    );
}

#[test]
fn a_revocation_that_has_not_arrived_is_shown_as_that_until_an_invitation_leads_to_the_company() {
    let (mut world, alice, shop, grant) = lent(2_801);
    world.change_addresses(shop);
    world.run_for(Duration::from_secs(3_600));
    world.revoke(alice, &grant);
    world.run_for(Duration::from_secs(3_600));
    assert_eq!(world.text(shop, alice, CITY), "Paris");
    let undelivered = world
        .peer(alice, shop)
        .undelivered_revocations
        .expect("the shop has not heard");
    assert_eq!(undelivered.selectors, [CITY.parse().unwrap()]);
    assert!(undelivered.since < world.wall_clock(alice).before(Duration::from_secs(7_000)));
    let id = world.stored_grants(shop, allod_protocol::step::command::Direction::Held)[0].id;
    assert!(
        world
            .readable_until(shop, id, &undelivered.selectors[0])
            .is_some_and(|truly| truly <= undelivered.readable_until)
    );
    assert_eq!(
        world.grant_of(alice, &grant).unconfirmed,
        Some(UnconfirmedPurge::Undelivered)
    );

    let Ok(((_, addresses), told)) = seek(&mut world, alice, shop) else {
        panic!("it is found")
    };
    assert_eq!(
        (addresses, told[0].state),
        (world.nodes[shop.0].addresses(), Delivery::Delivered)
    );
    assert_eq!(world.refused(shop, alice, CITY), Code::Revoked);
    assert_eq!(world.peer(alice, shop).undelivered_revocations, None);
    world.settle();
    assert_eq!(
        world.peer(alice, shop).addresses,
        world.nodes[shop.0].addresses(),
        "the old ones are dropped"
    );
    assert_eq!(world.known_peers(alice).len(), 1);
}

#[test]
fn what_was_lent_once_and_without_an_end_is_said_to_be_readable_until_its_lease_ends() {
    let (mut world, alice, shop, _) = lent(2_802);
    let once = world.grant_on(
        alice,
        shop,
        [CITY],
        GrantOptions {
            mode: Mode::Once,
            ..GrantOptions::default()
        },
    );
    world.settle();
    world.stop(shop);
    world.settle();
    assert_eq!(world.peer(alice, shop).undelivered_revocations, None);

    world.revoke(alice, &once);
    let last_seen = world.peer(alice, shop).last_seen.unwrap();
    assert_eq!(
        world
            .peer(alice, shop)
            .undelivered_revocations
            .unwrap()
            .readable_until,
        last_seen.after(Duration::from_secs(90 * 86_400))
    );
}

#[test]
fn the_invitation_of_another_changes_nothing_even_if_that_one_is_known_too() {
    let (mut world, alice, shop, _) = lent(2_803);
    let bank = world.company("bank");
    let thief = world.company("thief");
    world.pair(bank, alice);
    world.change_addresses(shop);
    world.settle();
    let before = world.peer(alice, shop).addresses;
    for other in [thief, bank] {
        assert_eq!(
            seek(&mut world, alice, other).unwrap_err(),
            Refusal::NotThatPeer {
                peer: "shop".to_owned()
            }
        );
        assert_eq!(world.peer(alice, shop).addresses, before);
    }

    let (_, text) = world.invitation(shop);
    world.stop(shop);
    let silent = world
        .try_run(
            alice,
            command::Moved {
                text,
                peer: "shop".to_owned(),
            },
        )
        .unwrap_err();
    assert_eq!(silent.code(), Code::Unreachable);
    assert!(world.known_peers(thief).is_empty() && world.peer(alice, bank).online);
}

#[test]
fn a_company_that_moved_by_a_backup_is_found_too() {
    let (mut world, alice, shop, grant) = lent(2_804);
    let backup = world.nodes[shop.0].disk.clone();
    world.stop(shop);
    world.nodes[shop.0].moved += 1;
    world.stop_and_restore_unannounced(shop, backup);
    world.revoke(alice, &grant);
    seek(&mut world, alice, shop).unwrap();
    world.settle();
    assert_eq!(world.refused(shop, alice, CITY), Code::LeaseOver);
    assert!(
        world.peer(alice, shop).undelivered_revocations.is_some(),
        "the word of a claimant confirms nothing"
    );
    world.confirm_restore(alice, shop);
    assert_eq!(world.refused(shop, alice, CITY), Code::Revoked);
    assert_eq!(world.peer(alice, shop).undelivered_revocations, None);
}

#[test]
fn a_company_that_was_forgotten_while_away_hears_of_it_by_its_domain() {
    let (mut world, alice, shop, _) = proven(2_805);
    world.change_addresses(shop);
    world.run_for(Duration::from_secs(5));
    world.forget(alice, shop);
    let here = world.nodes[shop.0].addresses();

    // Silence and a file that does not name the key lead nowhere, and the file is read again.
    for (found, is_found) in [
        (CheckResult::NoAnswer, false),
        (CheckResult::NotNamed, false),
        (CheckResult::Named, true),
    ] {
        world.run_for(Duration::from_secs(60));
        assert!(serves(&mut world, alice, found, here.clone()), "{found:?}");
        world.run_for(Duration::from_secs(2));
        assert_eq!(
            world.peek(shop, alice, CITY).is_none(),
            is_found,
            "{found:?}"
        );
    }

    world.run_for(Duration::from_secs(600));
    assert!(
        !serves(&mut world, alice, CheckResult::Named, here),
        "all is said"
    );
}

#[test]
fn the_file_of_a_company_that_stays_away_is_read_ever_more_rarely() {
    let (mut world, alice, shop, _) = proven(2_806);
    world.stop(shop);
    let mut count = 0;
    for _ in 0..3 * 24 * 12 {
        world.run_for(Duration::from_secs(300));
        if serves(&mut world, alice, CheckResult::Named, Vec::new()) {
            count += 1;
        }
    }
    assert!((10..40).contains(&count), "{count} times in three days");
}

#[test]
fn a_stranger_at_the_old_address_does_not_keep_the_new_one_from_being_dialled() {
    let mut world = World::seeded(2_807);
    // The network answers with the first node that has any of the addresses, and this one comes
    // first.
    let stranger = world.company("stranger");
    let alice = world.person_behind_nat("alice");
    let shop = world.company("shop");
    world.pair(shop, alice);
    world
        .try_run(shop, ManageDomain::Prove("shop.example".to_owned()))
        .unwrap();
    world.settle();
    assert!(serves(&mut world, alice, CheckResult::Named, Vec::new()));

    let old = world.nodes[shop.0].addresses();
    world.change_addresses(shop);
    world.nodes[stranger.0].took_over = old;
    world.run_for(Duration::from_secs(300));
    let here = world.nodes[shop.0].addresses();
    assert!(serves(&mut world, alice, CheckResult::Named, here));
    world.run_for(Duration::from_secs(60));
    assert!(world.peer(alice, shop).online);
}

#[test]
fn a_replayed_hello_does_not_hide_from_a_person_that_the_company_gave_up_her_session() {
    let (mut world, alice, shop, _) = lent(2_808);
    let bob = world.person_behind_nat("bob");
    world.pair(shop, bob);
    world.stop(bob);
    world.settle();
    world.wiretap = Some(Vec::new());
    world.start(bob);
    world.settle();
    let hello = world
        .wiretap
        .take()
        .unwrap()
        .into_iter()
        .find(|frame| frame.from == bob)
        .unwrap();

    let link = world
        .network
        .between(
            world.nodes[alice.0].process(),
            world.nodes[shop.0].process(),
        )
        .unwrap();
    world.inject_over(shop, link, hello.channel, hello.bytes);
    world.settle();

    // One request of the shop is lost, and the line is whole again before anybody finds it dead.
    world.cut(alice, shop);
    world.run_ok(
        shop,
        command::Sync {
            peer: Some("alice".into()),
        },
    );
    world.run_for(Duration::from_secs(1));
    world.heal();
    world.run_for(Duration::from_secs(60));
    assert!(world.peer(shop, alice).online);
}

#[test]
fn a_removal_that_has_not_arrived_is_shown_whether_or_not_it_was_sent() {
    for is_known_to_be_away in [false, true] {
        let (mut world, alice, shop, _) = lent(2_809);
        world.cut(alice, shop);
        if is_known_to_be_away {
            world.run_for(Duration::from_secs(600));
        }

        world.remove(alice, CITY);
        assert_eq!(world.text(shop, alice, CITY), "Paris");
        let all = world
            .try_run(alice, allod_protocol::operations::view::ListUndeliveredEnds)
            .unwrap();
        assert_eq!(all["shop"].selectors, [CITY.parse().unwrap()]);

        world.heal();
        world.run_for(Duration::from_secs(400));
        assert_eq!(
            (
                world.peek(shop, alice, CITY),
                world.peer(alice, shop).undelivered_revocations
            ),
            (None, None)
        );
    }
}
