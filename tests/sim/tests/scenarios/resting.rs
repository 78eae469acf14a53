//! With nothing open, a company does not see when she is online. What must reach her still does.

use std::time::Duration;

use allod_protocol::{
    exchanges::{
        breach::{ListBreaches, NotifyBreach},
        rules::{AddRule, Rule},
        threads::WriteMessage,
    },
    model::limits::{CALL_DAILY, CALL_MONTHLY, REST_AFTER, RESTORE_PAUSE},
    peer::domain::NextCheck,
    sharing::terms::{Propose, sets::SetsTask},
    step::command::{DomainState, EventKind, PeerState},
};
use allod_sim::{World, network::NodeId, scenario::GrantOptions};

use super::{address_discovery::proven, gifts::GIFT};

const CITY: &str = "contact/me/city";
const MINUTE: Duration = Duration::from_secs(60);
const HOUR: Duration = Duration::from_secs(3_600);
const DAY: Duration = Duration::from_secs(86_400);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Way {
    /// Each can dial the other.
    Direct,
    /// Only she can dial, and there is no mailbox.
    Outbound,
    /// They meet at a relay.
    Relay,
}

const WAYS: [Way; 3] = [Way::Direct, Way::Outbound, Way::Relay];

fn lent(seed: u64, way: Way) -> (World, NodeId, NodeId, String) {
    let mut world = World::seeded(seed);
    let (alice, shop) = match way {
        Way::Direct => (world.person("alice"), world.company("shop")),
        Way::Outbound => (world.person_behind_nat("alice"), world.company("shop")),
        Way::Relay => {
            let (alice, shop) = (
                world.person_at_home("alice", &["one"]),
                world.company("shop"),
            );
            world.stop(shop);
            world.nodes[shop.0].reach = world.nodes[alice.0].reach;
            world.start(shop);
            world.add_relay(shop, "one");
            (alice, shop)
        }
    };
    world.pair(shop, alice);
    world.set(alice, CITY, "Paris");
    let grant = world.grant(alice, shop, [CITY]);
    world.settle();
    assert_eq!(world.text(shop, alice, CITY), "Paris");
    assert_eq!(
        !world.peer(alice, shop).relays.is_empty(),
        way == Way::Relay
    );
    (world, alice, shop, grant)
}

/// She has taken her only loan back, and the relationship rests.
fn resting(seed: u64, way: Way) -> (World, NodeId, NodeId) {
    let (mut world, alice, shop, grant) = lent(seed, way);
    world.revoke(alice, &grant);
    world.run_for(REST_AFTER + MINUTE);
    assert!(!world.peer(shop, alice).online, "{way:?}");
    world.happened.clear();
    (world, alice, shop)
}

fn times_seen(world: &World, shop: NodeId) -> usize {
    let events = world.happened.iter().filter(|(node, _)| *node == shop);
    events
        .filter(|(_, event)| event.event == EventKind::PeerOnline)
        .count()
}

fn report_leak(world: &mut World, shop: NodeId) {
    let leak = NotifyBreach {
        selectors: vec![CITY.parse().unwrap()],
        text: "A disk was stolen.".to_owned(),
        ..NotifyBreach::default()
    };
    world.run_ok(shop, leak);
}

#[test]
fn she_stays_connected_while_a_loan_is_open() {
    for way in WAYS {
        let (mut world, alice, shop, _) = lent(1, way);
        world.run_for(3 * REST_AFTER);
        assert!(world.peer(shop, alice).online, "{way:?}");
    }
}

#[test]
fn a_company_with_nothing_open_sees_only_her_calls_and_not_her_starts() {
    for (way, calls) in [(Way::Direct, 2), (Way::Outbound, 2), (Way::Relay, 0)] {
        let (mut world, alice, shop) = resting(2, way);
        let posts = world.relays.posted.len();
        for _ in 0..10 {
            world.stop(alice);
            world.run_for(MINUTE);
            world.start(alice);
            world.run_for(HOUR);
            world.change_addresses(alice);
            world.run_for(4 * HOUR);
        }

        assert_eq!(times_seen(&world, shop), calls, "{way:?}");
        assert_eq!(world.relays.posted.len(), posts, "{way:?}");
        assert!(!world.peer(shop, alice).online, "{way:?}");
        assert!(world.peer(alice, shop).next_visit.is_some(), "{way:?}");
    }
}

#[test]
fn neither_an_invoice_nor_signed_terms_keep_her_connected() {
    for way in WAYS {
        let (mut world, alice, shop, grant) = lent(9, way);
        let terms = "SD-BASE-DP".to_owned();
        world.run_ok(shop, SetsTask::Accept(vec![terms.clone()]));
        let proposal = Propose {
            peer: "shop".into(),
            terms,
            until: None,
        };
        world.run_ok(alice, proposal);
        world.set_about(shop, "invoice/7/total", "12", "alice");
        world.grant_on(shop, alice, ["invoice/*/total"], GIFT);
        world.revoke(alice, &grant);
        world.run_for(REST_AFTER + MINUTE);

        world.happened.clear();
        world.run_for(HOUR);
        assert!(!world.peer(shop, alice).online, "{way:?}");
        assert_eq!(times_seen(&world, shop), 0, "{way:?}");
    }
}

#[test]
fn she_calls_when_the_relay_has_lost_her_mailbox() {
    let (mut world, alice, shop) = resting(10, Way::Relay);
    world.wipe_relays();
    world.run_for(10 * MINUTE);
    assert_eq!(times_seen(&world, shop), 1);

    report_leak(&mut world, shop);
    world.run_for(MINUTE);
    assert_eq!(world.run_ok(alice, ListBreaches).len(), 1);
}

#[test]
fn a_new_loan_or_message_of_hers_goes_out_at_once() {
    for way in WAYS {
        let (mut world, alice, shop) = resting(3, way);
        world.grant(alice, shop, [CITY]);
        world.settle();
        assert_eq!(world.text(shop, alice, CITY), "Paris", "{way:?}");
        world.run_for(3 * REST_AFTER);
        assert!(world.peer(shop, alice).online, "{way:?}");

        let (mut world, alice, shop) = resting(3, way);
        let message = WriteMessage {
            peer: "shop".into(),
            text: "Are you open?".to_owned(),
        };
        world.run_ok(alice, message);
        world.run_for(REST_AFTER / 2);
        assert!(world.peer(shop, alice).online, "{way:?}");
        world.run_for(REST_AFTER);
        assert!(!world.peer(shop, alice).online, "{way:?}");
    }
}

#[test]
fn a_notice_of_a_leak_and_a_request_arrive_and_keep_no_session() {
    for (way, within) in [
        (Way::Direct, MINUTE),
        (Way::Outbound, CALL_DAILY),
        (Way::Relay, MINUTE),
    ] {
        let (mut world, alice, shop) = resting(4, way);
        report_leak(&mut world, shop);
        world.ask(shop, alice, &[CITY], &[]);
        world.run_for(within);
        assert_eq!(world.run_ok(alice, ListBreaches).len(), 1, "{way:?}");
        assert_eq!(world.asks(alice).len(), 1, "{way:?}");

        world.run_for(MINUTE);
        world.happened.clear();
        world.run_for(HOUR);
        assert!(!world.peer(shop, alice).online, "{way:?}");
        assert_eq!(times_seen(&world, shop), 0, "{way:?}");
        assert!(world.peer(shop, alice).last_problem.is_none(), "{way:?}");
    }
}

#[test]
fn a_notice_of_a_leak_arrives_from_a_restored_shop() {
    for (way, within) in [(Way::Outbound, CALL_DAILY), (Way::Relay, CALL_MONTHLY)] {
        let (mut world, alice, shop) = resting(5, way);
        let backup = world.nodes[shop.0].backup();
        world.stop_and_restore(shop, backup);
        report_leak(&mut world, shop);

        // She is off until her call is overdue.
        world.stop(alice);
        world.stop(shop);
        world.run_for(within);
        world.start(shop);
        world.start(alice);
        world.run_for(HOUR);
        assert_eq!(world.run_ok(alice, ListBreaches).len(), 1, "{way:?}");
    }
}

#[test]
fn a_call_is_repeated_until_the_shop_answers() {
    let (mut world, alice, shop) = resting(6, Way::Outbound);
    world.stop(shop);
    world.run_for(CALL_DAILY + HOUR);
    world.start(shop);
    world.run_for(10 * MINUTE);
    assert_eq!(times_seen(&world, shop), 1);
    assert!(!world.peer(shop, alice).online);
}

#[test]
fn the_thief_of_her_backup_is_stopped_while_she_rests() {
    for way in WAYS {
        let (mut world, alice, shop) = resting(7, way);
        let stolen = world.nodes[alice.0].backup();
        let thief = world.person_behind_nat("thief");
        world.stop_and_restore_unannounced(thief, stolen);
        world.run_for(RESTORE_PAUSE + DAY);

        assert_eq!(
            world.peer(thief, shop).state,
            PeerState::Restored,
            "{way:?}"
        );
        assert_eq!(world.peer(alice, shop).state, PeerState::Paired, "{way:?}");
        let doubts = world.peer(shop, alice).doubts;
        let ids = Vec::from_iter(doubts.iter().map(|doubt| doubt.id));
        assert_eq!(ids, ["doubt-claim-home-runs"], "{way:?}");
    }
}

#[test]
fn the_site_of_a_resting_company_is_checked_again_for_a_request_or_a_rule() {
    for has_rule in [false, true] {
        let (mut world, alice, shop, grant) = proven(8);
        let wait = |world: &mut World| world.run_ok(alice, NextCheck(None)).unwrap().wait;
        world.revoke(alice, &grant);
        // A rule lends again what has ended by its date.
        let for_an_hour = GrantOptions {
            until: Some(HOUR),
            ..GrantOptions::default()
        };
        world.grant_on(alice, shop, [CITY], for_an_hour);
        world.run_for(8 * DAY);
        assert!(wait(&mut world) > 365 * DAY);
        let domain = world.peer(alice, shop).domain.unwrap();
        assert_eq!(domain.state, DomainState::Proven);

        if has_rule {
            let rule = Rule {
                lends: true,
                peer: Some("shop".to_owned()),
                ..Rule::default()
            };
            world.run_ok(alice, AddRule(rule));
        } else {
            world.ask(shop, alice, &[CITY], &[]);
        }
        world.run_for(CALL_DAILY);
        assert_eq!(wait(&mut world), Duration::ZERO);
    }
}
