//! Tests that a revocation arrives from any copy of a home and by any way, and that no thief can
//! confirm it.

use std::time::Duration;

use allod_protocol::{
    exchanges::threads::{self, MessageState},
    model::{
        limits::RESTORE_PAUSE,
        refusal::{Code, Refusal},
    },
    operations::{restore::early_resume::ResumeWhenHeard, view},
    peer::{
        domain::{self, CheckResult, ListedAddresses, ManageDomain, RecordCheck},
        pairing::{code::ReplaceCodes, invitation_mailboxes::ListCounterMailboxes},
        platform::Platform,
        relationship::Relationship,
        relays::ManageRelays,
        routes::FollowRelays,
    },
    sharing::lost_mailboxes::{GiveUpRelay, ListLostMailboxes, ListRemovedRelays},
    step::command::{self, Delivery, DeliveryObstacle, Direction, GrantState, NodeKind, PeerState},
    wire::{post::Post, recall::Recall},
};
use allod_sim::{
    World, disk::SimDisk, network::NodeId, node::Reach, relay::url, scenario::full_page,
};

use super::restore::lent;

const CITY: &str = "contact/me/city";
const PHONE: &str = "contact/me/phone";
/// Long enough for every node to dial twice.
const A_WHILE: Duration = Duration::from_secs(800);

/// A phone that has lent its city to a shop, which it reaches only through the relay `one`.
pub fn phone_and_shop(seed: u64) -> (World, NodeId, NodeId, String) {
    let mut world = World::seeded(seed);
    let shop = world.node("shop", NodeKind::Company, Reach::Private);
    world.add_relay(shop, "one");
    world.run_ok(shop, ManageDomain::Prove("shop.example".to_owned()));
    let alice = phone(&mut world, "alice");
    world.start(alice);

    world.pair(shop, alice);
    world.set(alice, CITY, "Paris");
    let grant = world.grant(alice, shop, [CITY]);
    world.settle();
    (world, alice, shop, grant)
}

/// A phone that is closed.
pub fn phone(world: &mut World, name: &str) -> NodeId {
    let phone = world.node(name, NodeKind::Person, Reach::Nobody);
    world.stop(phone);
    world.nodes[phone.0].platform = Platform::Phone;
    phone
}

fn restored_as(world: &mut World, name: &str, kind: NodeKind, backup: SimDisk) -> NodeId {
    let node = world.node(name, kind, Reach::Anyone);
    world.stop_and_restore_unannounced(node, backup);
    world.run_for(A_WHILE);
    node
}

fn backup(world: &World, node: NodeId) -> SimDisk {
    world.nodes[node.0].backup()
}

fn status(world: &mut World, node: NodeId, grant: &str) -> Delivery {
    world
        .grant_of(node, grant)
        .delivery
        .expect("it is a loan of ours")
}

fn take_back_everything(world: &mut World, node: NodeId) -> Delivery {
    let everything = command::RevokePeer {
        peer: "shop".into(),
        selectors: Vec::new(),
    };
    world.run_with_delivery(node, everything).unwrap().1[0].state
}

fn states(world: &mut World, node: NodeId, peer: &str) -> Vec<(String, MessageState)> {
    let page = world.run_ok(
        node,
        threads::ShowThread {
            peer: peer.into(),
            before: None,
            limit: 100,
        },
    );
    page.messages
        .items
        .into_iter()
        .rev()
        .map(|message| (message.text, message.state))
        .collect()
}

fn write(world: &mut World, node: NodeId, peer: &str, text: &str) {
    world.run_ok(
        node,
        threads::WriteMessage {
            peer: peer.into(),
            text: text.to_owned(),
        },
    );
}

#[test]
fn a_backup_that_is_run_without_a_restore_gets_no_session_no_post_and_no_value() {
    let (mut world, alice, shop, grant) = phone_and_shop(7_500);
    let thief = world.company("thief");
    world.stop(thief);
    world.nodes[thief.0].disk = backup(&world, shop);
    let id = world.stored_grants(shop, Direction::Held)[0].id;
    assert_eq!(
        world.copy_of(thief, id, 0),
        (None, false),
        "a backup holds no lent value"
    );

    world.stop(shop);
    world.start(thief);
    world.run_ok(thief, command::Sync { peer: None });
    world.set(alice, CITY, "Lyon");
    world.run_for(A_WHILE);
    world.revoke(alice, &grant);
    world.run_for(A_WHILE);

    assert!(!world.peer(alice, shop).online);
    assert_eq!(world.copy_of(thief, id, 0), (None, false));
    assert_eq!(status(&mut world, alice, &grant), Delivery::Relayed);

    world.start(shop);
    world.run_for(A_WHILE);
    assert_eq!(status(&mut world, alice, &grant), Delivery::Confirmed);
}

#[test]
fn a_claimant_confirms_nothing_and_the_real_shop_still_gets_the_revocation() {
    let (mut world, alice, shop, grant) = phone_and_shop(7_501);
    let stolen = backup(&world, shop);
    world.stop(shop);
    let thief = restored_as(&mut world, "thief", NodeKind::Company, stolen);
    assert_eq!(world.peer(alice, shop).doubts[0].id, "doubt-backup-waits");

    let (_, told) = world
        .run_with_delivery(
            alice,
            command::RevokeGrant {
                grant: grant.clone(),
            },
        )
        .unwrap();
    assert_eq!(
        (told[0].state, told[0].obstacle),
        (Delivery::Relayed, Some(DeliveryObstacle::Paused))
    );
    world.run_for(A_WHILE);
    assert_eq!(status(&mut world, alice, &grant), Delivery::Relayed);
    assert!(world.peer(alice, shop).undelivered_revocations.is_some());

    world.stop(alice);
    world.stop(thief);
    world.start(shop);
    world.run_for(A_WHILE);
    assert_eq!(
        world.refused(shop, alice, CITY),
        Code::Revoked,
        "its mailbox had the recall"
    );
}

#[test]
fn a_shop_that_is_reached_only_through_a_relay_contests_its_thief() {
    let (mut world, alice, shop, _) = phone_and_shop(7_502);
    let stolen = backup(&world, shop);
    world.stop(shop);
    restored_as(&mut world, "thief", NodeKind::Company, stolen);
    world.start(shop);
    world.run_for(Duration::from_secs(2 * 3_600));
    let shop = world.peer(alice, shop);
    assert_eq!(shop.doubts[0].id, "doubt-claim-home-runs");
    assert_eq!(shop.state, PeerState::Paired, "nothing freezes");
}

#[test]
fn what_a_claimant_changes_waits_until_the_pause_is_over() {
    let (mut world, alice, shop, _) = lent(7_503);
    let stolen = backup(&world, alice);
    world.stop(alice);
    let thief = restored_as(&mut world, "thief", NodeKind::Person, stolen);
    world.run_ok(thief, ResumeWhenHeard("shop".to_owned()));
    world.set(thief, CITY, "Nowhere");
    world.run_for(RESTORE_PAUSE / 2);
    assert_eq!(world.text(shop, alice, CITY), "Paris");

    world.run_for(RESTORE_PAUSE);
    assert_eq!(world.text(shop, alice, CITY), "Nowhere");
}

#[test]
fn a_restored_person_never_believes_a_shop_that_does_not_show_its_live_key() {
    let (mut world, alice, shop, _) = lent(7_504);
    let hers = backup(&world, alice);
    let stolen = backup(&world, shop);
    world.stop(shop);
    world.stop_and_restore(alice, hers);
    world.run_ok(alice, ResumeWhenHeard("shop".to_owned()));
    let thief = restored_as(&mut world, "thief", NodeKind::Company, stolen);

    world.run_for(2 * RESTORE_PAUSE);
    assert_eq!(world.peer(alice, shop).doubts[0].id, "doubt-backup-waits");
    assert_eq!(world.peek(thief, alice, CITY), None);
}

#[test]
fn her_new_device_takes_back_everything_while_the_stolen_one_is_connected() {
    let (mut world, alice, shop, known) = lent(7_505);
    let hers = backup(&world, alice);
    world.set(alice, PHONE, "1");
    let unknown = world.grant(alice, shop, [PHONE]);
    world.settle();
    let device = restored_as(&mut world, "new device", NodeKind::Person, hers);
    assert_eq!(world.peer(device, shop).doubts[0].id, "doubt-we-need-words");

    assert_eq!(world.peer(device, shop).all_revoked_at, None);
    assert_eq!(
        take_back_everything(&mut world, device),
        Delivery::Delivered
    );
    assert!(world.peer(device, shop).all_revoked_at.is_some());
    world.run_for(A_WHILE);
    assert_eq!(
        [CITY, PHONE].map(|path| world.refused(shop, alice, path)),
        [Code::Revoked; 2]
    );
    assert_eq!(status(&mut world, device, &known), Delivery::Confirmed);
    assert_eq!(world.peer(device, shop).undelivered_revocations, None);

    for grant in [known, unknown] {
        assert_eq!(
            world.grant_of(alice, &grant).state,
            GrantState::Revoked,
            "her other copy learns what ended"
        );
    }
}

#[test]
fn two_copies_leave_their_revocations_side_by_side_at_a_relay() {
    let (mut world, alice, shop, city) = phone_and_shop(7_506);
    world.set(alice, PHONE, "1");
    let number = world.grant(alice, shop, [PHONE]);
    world.settle();
    world.stop(shop);

    world.revoke(alice, &city);
    world.stop(alice);
    let hers = backup(&world, alice);
    let mut slots = Vec::new();
    for name in ["one copy", "another copy"] {
        let copy = phone(&mut world, name);
        world.stop_and_restore(copy, hers.clone());
        world.revoke(copy, &number);
        assert_eq!(status(&mut world, copy, &number), Delivery::Relayed);

        world.stop(copy);
        slots.push(
            world
                .relays
                .mailboxes
                .values()
                .map(|posts| posts.len())
                .sum::<usize>(),
        );
    }
    assert_eq!(
        slots[1],
        slots[0] + 2,
        "one in the mailbox, one at the counter"
    );

    world.start(shop);
    world.run_for(A_WHILE);
    assert_eq!(
        [CITY, PHONE].map(|path| world.refused(shop, alice, path)),
        [Code::Revoked; 2]
    );
}

#[test]
fn a_late_or_replayed_take_back_everything_ends_no_later_loan() {
    for (is_withheld, is_restored) in [(false, false), (true, false), (false, true)] {
        let (mut world, alice, shop, _) = phone_and_shop(7_507);
        let shops = backup(&world, shop);
        world.stop(shop);
        take_back_everything(&mut world, alice);
        world.run_for(A_WHILE);
        let sweeps = posted_sweeps(&world, alice, shop);
        assert!(!sweeps.is_empty());
        if is_withheld {
            // Her log reaches the shop, and the recall does not.
            world
                .relays
                .mailboxes
                .values_mut()
                .for_each(|posts| posts.retain(|_, index| !sweeps.contains(index)));
            world.stop(alice);
        }
        if is_restored {
            world.restore(shop, shops);
        }
        world.start(shop);
        world.run_for(A_WHILE);
        world.recover(alice);
        world.run_for(A_WHILE);

        world.grant(alice, shop, [CITY]);
        world.settle();
        for (place, _) in world.relays.mailboxes_of(shop) {
            for index in &sweeps {
                world.deliver_post(&place, *index, None);
            }
        }
        world.run_for(A_WHILE);
        assert_eq!(
            world.text(shop, alice, CITY),
            "Paris",
            "withheld: {is_withheld}, restored: {is_restored}"
        );
    }
}

#[test]
fn take_back_everything_ends_an_earlier_loan_that_arrives_after_it() {
    let (mut world, alice, shop, _) = phone_and_shop(7_540);
    world.set(alice, PHONE, "1");
    let before_the_loan = backup(&world, alice);
    world.stop(shop);
    world.grant(alice, shop, [PHONE]);
    world.run_for(A_WHILE);
    world.stop(alice);
    // The relay loses the loan, so it comes again only when her first device is back.
    world
        .relays
        .mailboxes
        .values_mut()
        .for_each(|posts| posts.clear());

    let device = restored_phone(&mut world, before_the_loan);
    take_back_everything(&mut world, device);
    world.stop(device);
    world.start(shop);
    world.run_for(A_WHILE);
    assert_eq!(world.peek(shop, alice, CITY), None);

    world.start(alice);
    world.run_for(A_WHILE);
    assert_eq!(world.peek(shop, alice, PHONE), None);

    world.grant(alice, shop, [PHONE]);
    world.settle();
    assert_eq!(
        world.text(shop, alice, PHONE),
        "1",
        "a later loan of that device is not ended"
    );
}

#[test]
fn a_restored_phone_reaches_a_restored_shop_that_has_replaced_its_codes() {
    let (mut world, alice, shop, _) = phone_and_shop(7_541);
    let hers = backup(&world, alice);
    world.stop_and_restore(shop, backup(&world, shop));
    world.run_for(A_WHILE);
    world.run_ok(shop, ReplaceCodes);
    world.run_for(A_WHILE);
    assert_eq!(world.text(shop, alice, CITY), "Paris");

    world.stop(alice);
    world.stop(shop);
    let device = restored_phone(&mut world, hers);
    take_back_everything(&mut world, device);
    world.stop(device);
    world.start(shop);
    world.run_for(A_WHILE);
    assert_eq!(world.peek(shop, alice, CITY), None);
}

#[test]
fn a_restored_copy_promises_no_end_of_reading_and_does_not_claim_that_nothing_was_sent() {
    let (mut world, alice, shop, grant) = phone_and_shop(7_542);
    let hers = backup(&world, alice);
    world.stop(shop);
    let answer = world.revoke(alice, &grant);
    assert!(answer.lease_until.is_some() && !answer.may_hold_unlisted);

    world.stop(alice);
    let device = restored_phone(&mut world, hers);
    let answer = world.revoke(device, &grant);
    assert!(answer.lease_until.is_none() && answer.may_hold_unlisted);
}

/// A second phone, on which a backup was restored.
fn restored_phone(world: &mut World, backup: SimDisk) -> NodeId {
    let device = phone(world, "device");
    world.stop_and_restore_unannounced(device, backup);
    world.run_for(A_WHILE);
    device
}

/// The indexes of all posts with a recall that takes back everything from this holder.
fn posted_sweeps(world: &World, lender: NodeId, holder: NodeId) -> Vec<usize> {
    let name = world.name_at(holder, lender);
    let peer = world.inspect(holder, |tx| Relationship::resolve(tx, &name).unwrap());
    let binding = peer.recall_binding(Direction::Held);
    let is_sweep = |index: &usize| {
        let Ok(Post::Relayed { sealed, .. }) = Post::decode(&world.relays.posted[*index].bytes)
        else {
            return false;
        };
        Recall::open(&sealed, &binding, &peer.their_key())
            .is_some_and(|recall| recall.sweep.is_some())
    };
    (0..world.relays.posted.len()).filter(is_sweep).collect()
}

#[test]
fn each_stage_of_a_loan_and_of_its_end_follows_the_evidence() {
    let (mut world, alice, shop, _) = phone_and_shop(7_508);
    world.set(alice, PHONE, "1");
    world.stop(shop);
    world.set_relay_down("one", true);
    world.run_for(A_WHILE);
    let grant = world.grant(alice, shop, [PHONE]);
    world.run_for(A_WHILE);
    assert_eq!(status(&mut world, alice, &grant), Delivery::Queued);

    world.set_relay_down("one", false);
    world.run_for(2 * A_WHILE);
    assert_eq!(status(&mut world, alice, &grant), Delivery::Relayed);
    world.start(shop);
    world.run_for(A_WHILE);
    assert_eq!(status(&mut world, alice, &grant), Delivery::Delivered);

    world.set_relay_down("one", true);
    world.run_for(A_WHILE);
    let (_, told) = world
        .run_with_delivery(
            alice,
            command::RevokeGrant {
                grant: grant.clone(),
            },
        )
        .unwrap();
    assert_eq!(
        (told[0].state, told[0].obstacle),
        (Delivery::Queued, Some(DeliveryObstacle::Relay))
    );
    let undelivered = world.peer(alice, shop).undelivered_revocations.unwrap();
    assert!(undelivered.failing_relays.len() == 1 && undelivered.delivery == Delivery::Queued);

    world.set_relay_down("one", false);
    world.run_for(2 * A_WHILE);
    assert_eq!(status(&mut world, alice, &grant), Delivery::Confirmed);
}

#[test]
fn a_shop_whose_relay_lost_its_mailboxes_names_who_may_have_taken_back() {
    let (mut world, alice, shop, grant) = phone_and_shop(7_509);
    let lost = |world: &mut World| {
        world.run_ok(
            shop,
            ListLostMailboxes {
                after: None,
                limit: 10,
            },
        )
    };
    assert_eq!(lost(&mut world), []);

    world.stop(shop);
    world.revoke(alice, &grant);
    world.stop(alice);
    world.wipe_relays();
    world.start(shop);
    world.run_for(A_WHILE);
    assert_eq!(
        Vec::from_iter(lost(&mut world).into_iter().map(|view| view.peer)),
        [world.name_at(shop, alice)]
    );
    assert_eq!(world.peer(shop, alice).lost_mailbox_at, Some(url("one")));

    world.start(alice);
    world.run_for(A_WHILE);
    assert_eq!(world.refused(shop, alice, CITY), Code::Revoked);
    assert_eq!(lost(&mut world), []);
    assert_eq!(world.peer(shop, alice).lost_mailbox_at, None);
}

#[test]
fn a_shop_names_who_lends_through_a_removed_relay_that_has_ended() {
    let (mut world, alice, shop, _) = phone_and_shop(7_540);
    world.stop(alice);
    world.set_relay_down("one", true);
    world.add_relay(shop, "two");
    world.run_ok(shop, ManageRelays::Remove(url("one")));
    assert_eq!(world.run_ok(shop, ListRemovedRelays), [url("one")]);

    assert_eq!(
        world.run_ok(
            shop,
            GiveUpRelay {
                relay: url("one"),
                after: None
            }
        ),
        None
    );
    world.run_for(A_WHILE);
    assert_eq!(world.peer(shop, alice).lost_mailbox_at, Some(url("one")));
    assert!(world.run_ok(shop, ListRemovedRelays).is_empty());

    world.set_relay_down("one", false);
    world.start(alice);
    world.run_for(2 * A_WHILE);
    assert_eq!(world.peer(shop, alice).lost_mailbox_at, None);
}

#[test]
fn a_shop_reads_the_mailbox_at_a_relay_that_it_removed_while_the_loan_runs() {
    let (mut world, alice, shop, grant) = phone_and_shop(7_510);
    world.stop(alice);
    world.add_relay(shop, "two");
    world.run_ok(shop, ManageRelays::Remove(url("one")));
    world.run_for(A_WHILE);
    world.stop(shop);

    world.start(alice);
    world.revoke(alice, &grant);
    world.stop(alice);
    world.start(shop);
    world.run_for(A_WHILE);
    assert_eq!(world.refused(shop, alice, CITY), Code::Revoked);
    assert!(
        world
            .relays
            .mailboxes_of(shop)
            .iter()
            .all(|((relay, _), _)| *relay == url("two"))
    );
}

#[test]
fn a_relay_that_only_the_shops_site_names_takes_one_tap() {
    let (mut world, alice, shop, grant) = phone_and_shop(7_511);
    world.stop(alice);
    world.set_relay_down("one", true);
    world.add_relay(shop, "two");
    let counter = world.run_ok(shop, ListCounterMailboxes);

    world.start(alice);
    world.revoke(alice, &grant);
    let check = world
        .run_ok(alice, domain::NextCheck(Some("shop".to_owned())))
        .unwrap();
    world.run_ok(
        alice,
        RecordCheck(
            check,
            CheckResult::Named,
            ListedAddresses {
                counter,
                ..ListedAddresses::default()
            },
        ),
    );
    world.run_for(A_WHILE);
    assert!(
        !world.relays.contacted.contains(&(alice, url("two"))),
        "she has not agreed to it"
    );

    let relays = world.peer(alice, shop).other_relays;
    assert_eq!(relays, [url("two")]);
    world.run_ok(
        alice,
        FollowRelays {
            peer: "shop".to_owned(),
            relays,
        },
    );
    world.run_for(Duration::from_secs(30));
    assert_eq!(status(&mut world, alice, &grant), Delivery::Confirmed);
}

#[test]
fn messages_that_a_restored_shop_lost_are_sent_again_once_it_is_believed() {
    let (mut world, alice, shop, _) = lent(7_512);
    write(&mut world, alice, "shop", "hello");
    world.settle();
    let yesterday = backup(&world, shop);
    write(&mut world, alice, "shop", "cancel my order");
    world.settle();

    world.stop_and_restore_unannounced(shop, yesterday);
    world.run_for(A_WHILE);
    write(&mut world, alice, "shop", "did you get that?");
    world.run_for(A_WHILE);
    let stages = Vec::from_iter(
        states(&mut world, alice, "shop")
            .into_iter()
            .map(|(_, state)| state),
    );
    assert_eq!(
        stages,
        [
            MessageState::Delivered,
            MessageState::Delivered,
            MessageState::Waiting
        ]
    );
    assert_eq!(states(&mut world, shop, "alice").len(), 1);

    world.confirm_restore(alice, shop);
    let texts = Vec::from_iter(
        states(&mut world, shop, "alice")
            .into_iter()
            .map(|(text, _)| text),
    );
    assert_eq!(texts, ["hello", "cancel my order", "did you get that?"]);
    assert!(
        states(&mut world, alice, "shop")
            .iter()
            .all(|(_, state)| *state == MessageState::Delivered)
    );
}

#[test]
fn an_older_copy_of_her_home_takes_back_and_hears_that_it_is_confirmed() {
    let (mut world, alice, shop, grant) = lent(7_513);
    let copy = world.nodes[alice.0].disk.clone();
    world.set(alice, CITY, "Lyon");
    world.settle();
    world.stop(alice);
    world.nodes[alice.0].disk = copy;
    world.start(alice);
    world.run_for(A_WHILE);
    assert!(world.peer(alice, shop).knows_newer);

    world.revoke(alice, &grant);
    world.run_for(A_WHILE);
    assert_eq!(
        world.grant_of(shop, &grant).state,
        command::GrantState::Revoked
    );
    let listing = view::ListGrants {
        direction: Some(Direction::Given),
        peer: None,
        page: full_page(),
    };
    assert_eq!(
        world.run_ok(alice, listing).items[0].delivery,
        Some(Delivery::Confirmed)
    );
}

#[test]
fn a_copy_that_lists_no_loan_and_has_met_nobody_still_takes_everything_back() {
    let mut world = World::seeded(7_514);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, CITY, "Paris");
    world.settle();
    let copy = world.nodes[alice.0].disk.clone();
    let grant = world.grant(alice, shop, [CITY]);
    world.settle();

    world.stop(shop);
    world.stop(alice);
    world.nodes[alice.0].disk = copy;
    world.start(alice);
    assert!(world.revoke_fields(alice, shop, &[]).revoked.is_empty());

    world.start(shop);
    world.run_for(A_WHILE);
    assert_eq!(
        world.grant_of(shop, &grant).state,
        command::GrantState::Revoked
    );
}

#[test]
fn a_restored_copy_that_is_not_taken_yet_never_says_that_a_field_is_not_lent() {
    let (mut world, alice, shop, _) = lent(7_515);
    let backup = world.nodes[alice.0].backup();
    world.stop(shop);
    world.stop_and_restore(alice, backup);
    assert!(world.peer(alice, shop).may_hold_unlisted);

    let selectors = vec!["contact/me/phone".parse().unwrap()];
    let refusal = world
        .try_run(
            alice,
            command::RevokePeer {
                peer: "shop".into(),
                selectors,
            },
        )
        .unwrap_err();
    assert!(
        matches!(refusal, Refusal::LoansUnlisted { .. }),
        "{refusal:?}"
    );

    world.start(shop);
    world.run_for(A_WHILE);
    assert!(!world.peer(alice, shop).may_hold_unlisted);
}

#[test]
fn a_restored_person_who_met_a_thief_first_goes_on_with_the_real_shop() {
    let (mut world, alice, shop, grant) = lent(7_516);
    let stolen = world.nodes[shop.0].backup();
    let hers = world.nodes[alice.0].backup();
    world.stop(shop);
    world.stop_and_restore(alice, hers);
    restored_as(&mut world, "thief", NodeKind::Company, stolen);
    assert_eq!(world.peer(alice, shop).doubts[0].id, "doubt-backup-waits");

    world.start(shop);
    world.revoke(alice, &grant);
    world.run_for(2 * A_WHILE);
    assert_eq!(status(&mut world, alice, &grant), Delivery::Confirmed);
    let seen = world.peer(alice, shop);
    assert!(seen.online && seen.doubts.is_empty(), "{seen:?}");
}

/// For the two passes of a node's last recall: whether the shop has reserved each at one of its
/// mailboxes.
fn reserved_passes(world: &World, node: NodeId, shop: NodeId) -> [bool; 2] {
    let mut posts = world.relays.posted.iter();
    let recall = posts.rfind(|post| post.from == node && !post.passes.is_empty());
    let passes: [_; 2] = recall.unwrap().passes[..].try_into().unwrap();
    let mailboxes = world.relays.mailboxes_of(shop);
    passes.map(|pass| {
        let id = pass.verify(&url("one")).unwrap();
        let mut reserved = mailboxes
            .iter()
            .filter_map(|(place, _)| world.relays.passes.get(place));
        reserved.any(|ids| ids.contains(&id))
    })
}

#[test]
fn a_recall_shows_two_reserved_passes_of_which_a_backup_holds_only_one() {
    let (mut world, alice, shop, _) = phone_and_shop(40);
    let stolen = backup(&world, alice);
    world.stop(shop);

    take_back_everything(&mut world, alice);
    world.run_for(A_WHILE);
    assert_eq!(reserved_passes(&world, alice, shop), [true, true]);

    let thief = restored_as(&mut world, "thief", NodeKind::Person, stolen);
    take_back_everything(&mut world, thief);
    world.run_for(A_WHILE);
    assert_eq!(reserved_passes(&world, thief, shop), [false, true]);

    // The shop stores nothing of what it has reserved, and does it again at each start.
    world.stop(thief);
    world.stop(alice);
    world.relays.passes.clear();
    world.start(shop);
    assert_eq!(reserved_passes(&world, alice, shop), [true, true]);
}
