//! Tests that what a person fills in for one company reaches no other, whatever that one asks for.

use allod_protocol::{
    model::refusal::Refusal,
    step::command::{Direction, Mode},
};
use allod_sim::{World, network::NodeId, scenario::GrantOptions};

const CODE: &str = "only_for/*/door_code";

/// The door codes of all records that a company knows of.
fn codes(world: &mut World, company: NodeId, alice: NodeId) -> Vec<String> {
    let records = world.list_lent(company, alice, "only_for");
    records
        .into_iter()
        .map(|(id, _)| world.text(company, alice, &format!("{id}/door_code")))
        .collect()
}

#[test]
fn a_detail_for_one_company_reaches_no_other_under_the_same_name() {
    for mode in [Mode::Follow, Mode::Once, Mode::Reference] {
        let mut world = World::seeded(53);
        let (alice, shop) = world.paired("alice", "shop");
        let early = world.company("early");
        let late = world.company("late");
        world.pair(alice, early);
        world.pair(alice, late);
        let path = format!("only_for/{}/door_code", world.id_of(alice, "shop"));
        let terms = || GrantOptions {
            mode,
            ..GrantOptions::default()
        };
        for company in [shop, early, late] {
            world.grant(alice, company, ["only_for/*/id"]);
        }

        world.grant_on(alice, early, [CODE], terms());
        world.set(alice, &path, "4711");
        world.set(alice, "only_for/me/door_code", "for nobody");
        world.grant_on(alice, late, [CODE], terms());
        world.grant_on(alice, shop, [CODE], terms());
        world.settle();
        assert_eq!(codes(&mut world, shop, alice), ["4711"]);

        world.set(alice, &path, "0815");
        world.settle();
        let newest = if mode == Mode::Once { "4711" } else { "0815" };
        assert_eq!(codes(&mut world, shop, alice), [newest]);

        for other in [early, late] {
            assert_eq!(codes(&mut world, other, alice), [""; 0]);
        }

        let by_name = world.grant_command(alice, late, &[&path], &terms());
        assert!(matches!(
            world.try_run(alice, by_name),
            Err(Refusal::OnlyForByName { .. })
        ));
        assert_eq!(world.grants(alice, Direction::Given).len(), 6);
    }
}
