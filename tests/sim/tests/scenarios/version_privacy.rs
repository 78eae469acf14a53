//! Tests that the version and time of a lent value reveal nothing about what was not lent.

use std::time::Duration;

use allod_protocol::step::command::Mode;
use allod_sim::{World, scenario::GrantOptions};

const EMAIL: &str = "contact/me/email";

#[test]
fn a_version_shows_no_change_of_other_fields_and_none_from_before_the_grant() {
    for (mode, expected) in [
        (Mode::Follow, [1, 2]),
        (Mode::Once, [1, 1]),
        (Mode::Reference, [1, 1]),
    ] {
        let mut world = World::seeded(1_710);
        let (alice, shop) = world.paired("alice", "shop");
        world.set(alice, EMAIL, "old@example.org");
        world.set(alice, EMAIL, "ana@example.org");
        world.grant_on(
            alice,
            shop,
            [EMAIL],
            GrantOptions {
                mode,
                ..GrantOptions::default()
            },
        );
        let first = world.read(shop, alice, EMAIL).unwrap().version;
        for number in 0..6 {
            world.set(alice, "contact/me/phone", &format!("06 0{number}"));
        }

        world.set(alice, EMAIL, "new@example.org");
        assert_eq!(
            [first, world.read(shop, alice, EMAIL).unwrap().version],
            expected,
            "{mode:?}"
        );
    }
}

#[test]
fn a_holder_learns_the_day_of_a_change_and_no_time_before_its_grant() {
    const DAY_MS: u64 = 86_400_000;
    for mode in [Mode::Follow, Mode::Reference] {
        let mut world = World::seeded(1_711);
        let (alice, shop) = world.paired("alice", "shop");
        world.set(alice, EMAIL, "ana@example.org");
        world.run_for(Duration::from_secs(100));
        let grant = world.grant_on(
            alice,
            shop,
            [EMAIL],
            GrantOptions {
                mode,
                ..GrantOptions::default()
            },
        );
        let lent_ms = world.grant_of(shop, &grant).from.as_millis() / 1_000 * 1_000;
        assert_eq!(
            world.read(shop, alice, EMAIL).unwrap().at.as_millis(),
            lent_ms
        );

        world.run_for(Duration::from_millis(DAY_MS));
        world.set(alice, EMAIL, "new@example.org");
        let midnight = world.wall_clock(alice).as_millis() / DAY_MS * DAY_MS;
        assert_eq!(
            world.read(shop, alice, EMAIL).unwrap().at.as_millis(),
            midnight
        );
    }
}
