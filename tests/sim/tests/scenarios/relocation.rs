//! A home moves to another device, and no peer notices.

use std::time::Duration;

use allod_protocol::{
    model::refusal::{Code, Refusal},
    operations::relocation::{Relocate, Stage},
    peer::relays::{ManageRelays, Relay},
    step::command::{self, Delivery, GrantState, NodeKind, PeerState},
};
use allod_sim::{
    World,
    disk::SimDisk,
    network::NodeId,
    node::Reach,
    relay::url,
    scenario::{GrantOptions, set},
};

const CITY: &str = "contact/me/city";
const PHONE: &str = "contact/me/phone";
const MINUTE: Duration = Duration::from_secs(60);

/// Ana, who lends her city, and the shop. They meet directly, or only at a relay.
fn lending(seed: u64, is_through_relay: bool) -> (World, NodeId, NodeId, String) {
    let mut world = World::seeded(seed);
    let (ana, shop) = if is_through_relay {
        let shop = world.node("shop", NodeKind::Company, Reach::Private);
        world.add_relay(shop, "one");
        (world.person_at_home("ana", &["one"]), shop)
    } else {
        (world.person("ana"), world.company("shop"))
    };

    world.pair(shop, ana);
    world.set(ana, CITY, "Paris");
    world.set(ana, PHONE, "0612");
    let grant = world.grant(ana, shop, [CITY]);
    world.run_for(MINUTE);
    (world, ana, shop, grant)
}

/// Starts a new device from the copy of this node's home.
fn new_device(world: &mut World, old: NodeId, copy: SimDisk) -> NodeId {
    let (kind, reach) = (world.nodes[old.0].kind, world.nodes[old.0].reach);
    let new = world.node("new", kind, reach);
    world.stop(new);
    world.nodes[new.0].name = world.name(old).to_owned();
    world.nodes[new.0].disk = copy;
    world.arrive(new);
    world.start(new);
    new
}

fn assert_undisturbed(world: &mut World, one: NodeId, other: NodeId) {
    for (node, peer) in [(one, other), (other, one)] {
        let view = world.peer(node, peer);
        assert_eq!(view.state, PeerState::Paired);
        assert!(view.doubts.is_empty(), "{:?}", view.doubts);
    }
}

fn revoke(grant: &str) -> command::RevokeGrant {
    command::RevokeGrant {
        grant: grant.to_owned(),
    }
}

#[test]
fn a_person_goes_on_at_once_while_her_old_device_still_runs() {
    for is_through_relay in [false, true] {
        let (mut world, ana, shop, _) = lending(9_401, is_through_relay);
        let copy = world.retire(ana);
        // The old device must neither take this nor acknowledge it.
        world.set_about(shop, "order/1/state", "ready", "ana");
        world.grant(shop, ana, ["order/1/state"]);
        world.run_for(10 * MINUTE);
        assert!(!world.peer(shop, ana).online);
        assert!(*world.nodes[ana.0].disk.rows() == *copy.rows());

        let new = new_device(&mut world, ana, copy);
        world.set(new, CITY, "Lyon");
        world.run_for(10 * MINUTE);
        assert_eq!(world.text(shop, ana, CITY), "Lyon");
        assert_eq!(world.text(new, shop, "order/1/state"), "ready");
        assert_undisturbed(&mut world, new, shop);
    }
}

#[test]
fn a_company_moves_and_reads_what_was_lent_and_what_changed_meanwhile() {
    for is_through_relay in [false, true] {
        let (mut world, ana, shop, _) = lending(9_402, is_through_relay);
        world.grant(ana, shop, [PHONE]);
        world.run_for(MINUTE);
        let copy = world.retire(shop);
        world.set(ana, CITY, "Lyon");
        world.run_for(MINUTE);
        world.stop(shop);

        let new = new_device(&mut world, shop, copy);
        assert_eq!(world.text(new, ana, PHONE), "0612");
        world.run_for(30 * MINUTE);
        assert_eq!(world.text(new, ana, CITY), "Lyon");
        assert_undisturbed(&mut world, new, ana);
    }
}

#[test]
fn a_retired_home_reads_its_own_data_and_refuses_all_changes_also_after_a_crash() {
    let (mut world, ana, shop, _) = lending(9_403, false);
    world.retire(ana);
    world.retire(shop);
    world.crash(ana);
    world.start(ana);

    let lend = world.grant_command(ana, shop, &[PHONE], &GrantOptions::default());
    let add_relay = ManageRelays::Add(Relay {
        url: url("two"),
        proxy: None,
        sells: Vec::new(),
        areas: Vec::new(),
    });
    let begin = world.begin_move_command(ana);
    let refusals = [
        world.try_run(ana, set(CITY, "Lyon")).err(),
        world.try_run(ana, lend).err(),
        world.try_run(ana, add_relay).err(),
        world.try_run(ana, begin).err(),
        // The use of a lent value could never be reported.
        world.read(shop, ana, CITY).err(),
    ];
    for refusal in refusals {
        assert_eq!(refusal, Some(Refusal::Moving {}));
    }
    assert_eq!(world.own_text(ana, CITY), "Paris");
}

#[test]
fn a_revocation_by_the_old_device_arrives_and_forks_no_log_even_if_the_copy_lacks_it() {
    for is_through_relay in [false, true] {
        let (mut world, ana, shop, grant) = lending(9_404, is_through_relay);
        world.grant(ana, shop, [PHONE]);
        world.run_for(MINUTE);
        let copy = world.retire(ana);

        let (view, told) = world.run_with_delivery(ana, revoke(&grant)).unwrap();
        assert!(view.moving && told[0].state != Delivery::Queued, "{told:?}");
        world.run_for(10 * MINUTE);
        assert_eq!(world.refused(shop, ana, CITY), Code::Revoked);

        // The new device writes other entries at the same places of the log.
        let new = new_device(&mut world, ana, copy);
        let departure = world.run_ok(ana, Relocate::Arrive(1)).unwrap();
        assert_eq!(departure.stage, Stage::Arrived { copy: 1 });
        assert_eq!(departure.missed_revocations(), ["shop"]);
        world.set(new, PHONE, "0699");
        world.run_for(10 * MINUTE);
        assert_eq!(world.text(shop, ana, PHONE), "0699");
        assert_eq!(world.refused(shop, ana, CITY), Code::Revoked);
        assert_undisturbed(&mut world, new, shop);
    }
}

#[test]
fn a_later_copy_holds_the_revocation_and_the_old_device_is_then_past_changing() {
    let (mut world, ana, shop, grant) = lending(9_405, false);
    let other_grant = world.grant(ana, shop, [PHONE]);
    world.retire(ana);
    world.stop(shop);
    world.revoke(ana, &grant);
    let copy = world.nodes[ana.0].disk.clone();

    let departure = world.run_ok(ana, Relocate::Arrive(2)).unwrap();
    assert_eq!(departure.stage, Stage::Erasing);
    let over = Some(Refusal::HasMoved {});
    assert_eq!(world.try_run(ana, revoke(&other_grant)).err(), over);
    assert_eq!(world.try_run(ana, Relocate::Cancel).err(), over);
    world.stop(ana);

    let new = new_device(&mut world, ana, copy);
    world.start(shop);
    world.run_for(10 * MINUTE);
    assert_eq!(world.grant_of(new, &grant).state, GrantState::Revoked);
    assert_eq!(world.refused(shop, ana, CITY), Code::Revoked);
}

#[test]
fn the_old_devices_recall_does_not_replace_that_of_the_new_one() {
    let (mut world, ana, shop, grant) = lending(9_406, true);
    let other_grant = world.grant(ana, shop, [PHONE]);
    world.run_for(MINUTE);
    world.stop(shop);
    world.retire(ana);
    world.revoke(ana, &grant);
    world.run_for(MINUTE);
    let slots = |world: &World| {
        world
            .relays
            .mailboxes
            .values()
            .map(|slots| slots.len())
            .sum::<usize>()
    };
    let slots_of_old_device = slots(&world);

    let copy = world.nodes[ana.0].disk.clone();
    let new = new_device(&mut world, ana, copy);
    world.retire(new);
    world.revoke(new, &other_grant);
    world.run_for(MINUTE);
    world.stop(new);
    assert!(slots(&world) > slots_of_old_device);

    // At each start the old device posts its recall again, which names only the first loan.
    world.crash(ana);
    world.start(ana);
    world.run_for(MINUTE);
    world.start(shop);
    world.run_for(MINUTE);
    assert_eq!(world.refused(shop, ana, PHONE), Code::Revoked);
}

#[test]
fn after_a_cancelled_move_the_home_goes_on_with_what_it_revoked() {
    for is_through_relay in [false, true] {
        let (mut world, ana, shop, grant) = lending(9_407, is_through_relay);
        world.grant(ana, shop, [PHONE]);
        world.retire(ana);
        world.revoke(ana, &grant);

        assert!(world.run_ok(ana, Relocate::Cancel).is_none());
        world.stop(ana);
        world.start(ana);
        world.set(ana, PHONE, "0699");
        world.run_for(10 * MINUTE);
        assert_eq!(world.text(shop, ana, PHONE), "0699");
        assert_eq!(world.refused(shop, ana, CITY), Code::Revoked);
        assert_undisturbed(&mut world, ana, shop);
    }
}
