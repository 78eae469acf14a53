//! A home moves to another device, and no peer notices.

use std::time::Duration;

use allod_protocol::{
    model::refusal::{Code, Refusal},
    operations::relocation::{Relocate, Stage},
    peer::{
        domain::ManageDomain,
        relays::{ManageRelays, Relay},
    },
    step::{
        command::{
            self, GrantState, NodeKind, OwnCheckInView, ParcelOutcome, PeerState, ReadParcel,
        },
        table::Table,
    },
};
use allod_sim::{
    World,
    disk::SimDisk,
    network::NodeId,
    node::Reach,
    relay::url,
    scanning::checkout_code,
    scenario::{GrantOptions, set},
};

use super::postal_addresses::{LYON, set_address};

const CITY: &str = "contact/me/city";
const PHONE: &str = "contact/me/phone";
const MINUTE: Duration = Duration::from_secs(60);
const DAY: Duration = Duration::from_secs(86_400);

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

fn revoke_all(peer: &str) -> command::RevokePeer {
    command::RevokePeer {
        peer: peer.into(),
        selectors: Vec::new(),
    }
}

fn forget(peer: &str) -> command::Forget {
    command::Forget { peer: peer.into() }
}

fn has_label(world: &mut World, shop: NodeId, order: &OwnCheckInView) -> bool {
    let read = ReadParcel {
        code: order.order.as_ref().unwrap().code,
        order: order.grants[0].clone(),
        if_other: command::IfOtherOrder::Ask,
        recipient: None,
    };
    matches!(world.try_run(shop, read), Ok(ParcelOutcome::Label(_)))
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
    let (mut world, ana, shop, grant) = lending(9_403, false);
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
        world.try_run(ana, revoke(&grant)).err(),
        world.try_run(ana, revoke_all("shop")).err(),
        world.try_run(ana, forget("shop")).err(),
        // The use of a lent value could never be reported.
        world.read(shop, ana, CITY).err(),
    ];
    for refusal in refusals {
        assert_eq!(refusal, Some(Refusal::Moving {}));
    }
    assert_eq!(world.own_text(ana, CITY), "Paris");
}

#[test]
fn a_mistaken_revocation_is_refused_for_its_mistake_so_that_it_cancels_no_move() {
    let (mut world, ana, _, grant) = lending(9_404, false);
    world.revoke(ana, &grant);
    world.retire(ana);

    let not_lent = command::RevokePeer {
        peer: "shop".into(),
        selectors: vec![PHONE.parse().unwrap()],
    };
    let refusals = [
        world.try_run(ana, revoke(&grant)).err(),
        world.try_run(ana, not_lent).err(),
        world.try_run(ana, revoke_all("shpo")).err(),
        world.try_run(ana, forget("shpo")).err(),
    ];
    for refusal in refusals {
        assert_ne!(refusal.unwrap(), Refusal::Moving {});
    }
}

#[test]
fn the_old_devices_recall_does_not_replace_that_of_the_new_one() {
    let (mut world, ana, shop, grant) = lending(9_406, true);
    let other_grant = world.grant(ana, shop, [PHONE]);
    world.run_for(MINUTE);
    world.stop(shop);
    world.set_relay_down("one", true);
    world.revoke(ana, &grant);
    let copy = world.retire(ana);
    world.set_relay_down("one", false);

    let new = new_device(&mut world, ana, copy);
    world.revoke(new, &other_grant);
    world.run_for(MINUTE);
    world.stop(new);

    // The old device is made to run again, and its posts name only the first loan.
    world.cancel_move(ana, Relocate::CancelByForce);
    world.run_for(MINUTE);
    world.stop(ana);
    world.start(shop);
    world.run_for(MINUTE);
    assert_eq!(world.refused(shop, ana, PHONE), Code::Revoked);
}

#[test]
fn the_copy_carries_an_unsent_revocation_and_the_old_device_is_then_past_changing() {
    for is_through_relay in [false, true] {
        let (mut world, ana, shop, grant) = lending(9_405, is_through_relay);
        world.stop(shop);
        world.set_relay_down("one", true);
        world.revoke(ana, &grant);
        let copy = world.retire(ana);

        // The old device sends nothing, although it could.
        world.set_relay_down("one", false);
        world.start(shop);
        world.run_for(60 * MINUTE);
        assert_eq!(world.peek(shop, ana, CITY).unwrap(), "Paris");
        assert!(*world.nodes[ana.0].disk.rows() == *copy.rows());

        let new = new_device(&mut world, ana, copy);
        let departure = world.run_ok(ana, Relocate::Arrive(1)).unwrap();
        assert_eq!(departure.stage, Stage::Erasing);
        for cancellation in [Relocate::Cancel, Relocate::CancelByForce] {
            let refusal = world.try_run(ana, cancellation).err();
            assert_eq!(refusal, Some(Refusal::HasMoved {}));
        }

        world.run_for(10 * MINUTE);
        assert_eq!(world.grant_of(new, &grant).state, GrantState::Revoked);
        assert_eq!(world.refused(shop, ana, CITY), Code::Revoked);
    }
}

#[test]
fn a_long_move_leaves_the_order_that_a_sleeping_shop_has_not_read() {
    for is_cancelled in [false, true] {
        let mut world = World::seeded(9_406);
        let shop = world.company("shop");
        world.add_relay(shop, "one");
        world.run_ok(shop, ManageDomain::Prove("shop.example".to_owned()));
        let code = world.run_ok(shop, checkout_code()).text;
        let ana = world.person_behind_nat("ana");
        world.set(ana, "contact/me/name", "Ana");
        world.run_ok(ana, set_address("contact/me", LYON));
        world.settle();

        world.stop(shop);
        let kept = world.order(ana, &code, Some("contact/me"));
        let ended = world.order(ana, &code, Some("contact/me"));
        world.revoke(ana, &ended.grants[0]);
        let copy = world.retire(ana);
        world.run_for(2 * DAY);
        world.crash(ana);
        world.start(ana);
        world.run_for(DAY);

        world.start(shop);
        world.run_for(11 * DAY);
        assert!(has_label(&mut world, shop, &kept));
        assert!(!has_label(&mut world, shop, &ended));

        let hers = if is_cancelled {
            world.cancel_move(ana, Relocate::Cancel);
            ana
        } else {
            new_device(&mut world, ana, copy)
        };
        world.run_for(10 * MINUTE);
        world.revoke(hers, &kept.grants[0]);
        world.run_for(10 * MINUTE);
        assert!(!has_label(&mut world, shop, &kept));
    }
}

#[test]
fn a_revocation_after_a_cancelled_move_withdraws_the_value_that_waits_at_the_relay() {
    let (mut world, ana, shop, _) = lending(9_407, true);
    let cells_before = world.rows(shop, Table::Cells);
    world.stop(shop);
    let grant = world.grant(ana, shop, [PHONE]);
    world.run_for(MINUTE);
    world.retire(ana);
    world.cancel_move(ana, Relocate::Cancel);
    world.revoke(ana, &grant);
    world.run_for(MINUTE);

    world.start(shop);
    let end_us = world.now_us + 600_000_000;
    while world.step_before(end_us) {
        assert_eq!(world.rows(shop, Table::Cells), cells_before);
    }
    assert_eq!(world.refused(shop, ana, PHONE), Code::Revoked);

    world.set(ana, CITY, "Lyon");
    world.run_for(10 * MINUTE);
    assert_eq!(world.text(shop, ana, CITY), "Lyon");
    assert_undisturbed(&mut world, ana, shop);
}

#[test]
fn after_a_forced_cancel_a_peer_is_unheard_until_it_has_answered() {
    for is_through_relay in [false, true] {
        let (mut world, ana, shop, _) = lending(9_408, is_through_relay);
        world.stop(shop);
        world.retire(ana);
        world.cancel_move(ana, Relocate::Cancel);
        assert!(!world.is_unheard_since_forced_cancel(ana));

        // What the shop has posted before the cancellation is no answer.
        world.retire(ana);
        world.start(shop);
        world.set_about(shop, "order/1/state", "ready", "ana");
        world.grant(shop, ana, ["order/1/state"]);
        world.run_for(MINUTE);
        world.stop(shop);
        world.run_for(10 * MINUTE);
        world.cancel_move(ana, Relocate::CancelByForce);
        world.run_for(10 * MINUTE);
        assert!(world.is_unheard_since_forced_cancel(ana));

        world.start(shop);
        world.run_for(60 * MINUTE);
        assert!(!world.is_unheard_since_forced_cancel(ana));
    }
}
