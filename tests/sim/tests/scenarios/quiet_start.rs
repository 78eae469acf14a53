//! A code opens a phone's app, and her companies don't learn of it.

use std::time::Duration;

use allod_protocol::{
    model::{refusal::Code, time::Timestamp},
    peer::{
        domain::{ManageDomain, NextCheck},
        platform::Platform,
        quiet_start::{IsQuiet, StartCause},
    },
    step::command::{self, Delivery, Direction},
};
use allod_sim::{World, network::NodeId};

use super::{
    check_ins::{add_code, lend_by, preview},
    invitations::asking,
};

const CITY: &str = "contact/me/city";
const MINUTE: Duration = Duration::from_secs(60);
/// Less than the shortest quiet start.
const A_WHILE: Duration = Duration::from_secs(8 * 60);

/// Two shops to which she has lent her city. Her app has been closed for a day.
struct Street {
    world: World,
    alice: NodeId,
    baker: NodeId,
    bakers_code: String,
    grocer: NodeId,
}

impl Street {
    fn new(seed: u64) -> Self {
        let mut world = World::seeded(seed);
        let alice = world.person_behind_nat("alice");
        world.stop(alice);
        world.nodes[alice.0].platform = Platform::Phone;
        world.start(alice);
        world.set(alice, CITY, "Lyon");

        let mut open_shop = |name: &str| {
            let shop = world.company(name);
            world.add_relay(shop, "one");
            let code = add_code(&mut world, shop, asking(CITY)).text;
            world.settle();
            lend_by(&mut world, alice, &code);
            (shop, code)
        };
        let (baker, bakers_code) = open_shop("baker");
        let (grocer, _) = open_shop("grocer");

        world.run_for(2 * MINUTE);
        world.stop(alice);
        world.run_for(24 * 60 * MINUTE);
        Self {
            world,
            alice,
            baker,
            bakers_code,
            grocer,
        }
    }

    fn open_app(&mut self, cause: StartCause) {
        self.world.stop(self.alice);
        self.world.nodes[self.alice.0].started_by = cause;
        self.world.start(self.alice);
    }

    /// When the baker and the grocer last heard from her.
    fn last_seen(&mut self) -> [Option<Timestamp>; 2] {
        [self.baker, self.grocer].map(|shop| self.world.peer(shop, self.alice).last_seen)
    }

    /// Which of the baker and the grocer hear from her within a while of this action.
    fn who_hears_of(&mut self, action: impl FnOnce(&mut Self)) -> [bool; 2] {
        let before = self.last_seen();
        action(self);
        self.world.run_for(A_WHILE);
        let after = self.last_seen();
        [0, 1].map(|shop| after[shop] != before[shop])
    }

    fn grocers_loan(&mut self) -> String {
        let grants = self.world.grants(self.grocer, Direction::Held);
        grants[0].grant.clone()
    }
}

#[test]
fn a_regular_who_looks_at_a_code_and_says_no_is_heard_by_neither_shop() {
    let mut street = Street::new(31_000);
    // An ask waits in her mailbox, and an answer to it would give her away too.
    let grocer = street.grocer;
    let alice = street.alice;
    street.world.ask(grocer, alice, &["contact/me/phone"], &[]);

    let heard = street.who_hears_of(|street| {
        street.open_app(StartCause::Code);
        let seen = preview(&mut street.world, alice, &street.bakers_code);
        assert_eq!(seen.known.as_deref(), Some("baker"));
    });
    assert_eq!(heard, [false, false]);
    assert!(street.world.run_ok(alice, IsQuiet));

    let heard = street.who_hears_of(|street| street.open_app(StartCause::Owner));
    assert_eq!(heard, [true, true]);
    assert!(!street.world.run_ok(alice, IsQuiet));
}

#[test]
fn her_tap_reaches_its_own_shop_and_no_other() {
    let mut street = Street::new(31_001);
    let heard = street.who_hears_of(|street| {
        street.open_app(StartCause::Code);
        let receipt = lend_by(&mut street.world, street.alice, &street.bakers_code);
        assert_eq!(receipt.delivery, Delivery::Delivered);
    });
    assert_eq!(heard, [true, false]);
}

#[test]
fn all_shops_are_called_when_she_asks_for_news_or_half_an_hour_has_passed() {
    let mut street = Street::new(31_002);
    let alice = street.alice;
    let heard = street.who_hears_of(|street| {
        street.open_app(StartCause::Code);
        street.world.run_ok(alice, command::Sync { peer: None });
    });
    assert_eq!(heard, [true, true]);
    assert!(!street.world.run_ok(alice, IsQuiet));

    let mut street = Street::new(31_003);
    let heard = street.who_hears_of(|street| {
        street.open_app(StartCause::Code);
        street.world.run_for(30 * MINUTE);
    });
    assert_eq!(heard, [true, true]);
    assert!(!street.world.run_ok(alice, IsQuiet));
}

#[test]
fn a_revocation_does_not_wait_whether_it_was_made_before_the_scan_or_after() {
    for is_before in [true, false] {
        let mut street = Street::new(31_004);
        let grocer = street.grocer;
        let alice = street.alice;
        let loan = street.grocers_loan();
        if is_before {
            street.world.set_relay_down("one", true);
            street.open_app(StartCause::Owner);
            street.world.revoke(alice, &loan);
            street.world.stop(alice);
            street.world.set_relay_down("one", false);
        }

        street.open_app(StartCause::Code);
        if !is_before {
            street.world.revoke(alice, &loan);
        }
        street.world.run_for(A_WHILE);
        assert_eq!(street.world.refused(grocer, alice, CITY), Code::Revoked);
    }
}

#[test]
fn the_site_of_a_company_that_is_left_alone_is_not_fetched() {
    let mut street = Street::new(31_005);
    let grocer = street.grocer;
    let alice = street.alice;
    let prove = ManageDomain::Prove("grocer.example".to_owned());
    street.world.run_ok(grocer, prove);
    street.open_app(StartCause::Owner);
    street.world.run_for(MINUTE);
    assert!(street.world.run_ok(alice, NextCheck(None)).is_some());

    street.open_app(StartCause::Code);
    assert!(street.world.run_ok(alice, NextCheck(None)).is_none());
}
