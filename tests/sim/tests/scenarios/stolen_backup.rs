//! Tests in which a thief restores somebody's backup on another node.

use std::time::Duration;

use allod_protocol::{
    exchanges::threads::WriteMessage,
    model::{
        limits::{
            BACKUP_AGE_MAX, CLAIM_LIFETIME, CLAIMS_MAX, FORMER_KEYS_RETENTION, RESTORE_PAUSE,
            RESTORES_AHEAD_MAX,
        },
        refusal::{Code, Refusal},
    },
    operations::restore::early_resume::ResumeWhenHeard,
    peer::{log, relationship::Relationship},
    step::{
        command::{self, ClaimMatch, EventKind, GrantState, PeerState, PurgeState},
        effect::Urgency,
        table::{Key, Table},
    },
    wire::session::SyncMessage,
};
use allod_sim::{
    World,
    disk::SimDisk,
    malicious_peer::{MaliciousPeer, Reaction},
    network::NodeId,
};

use super::{
    recalls::{phone, phone_and_shop},
    restore::lent,
};

const CITY: &str = "contact/me/city";
const PHONE: &str = "contact/me/phone";
/// Long enough for every node to dial twice.
const A_WHILE: Duration = Duration::from_secs(800);
/// How long she has her phone's app open.
const GLANCE: Duration = Duration::from_secs(60);
const DAY: Duration = Duration::from_secs(86_400);
const NONE: [&str; 0] = [];

fn backup(world: &World, node: NodeId) -> SimDisk {
    world.nodes[node.0].backup()
}

/// Opens a phone's app for a minute.
fn glance(world: &mut World, phone: NodeId) {
    world.start(phone);
    world.run_for(GLANCE);
    world.stop(phone);
}

/// A closed phone on which this backup was restored, and whose loans are to go on. It has made its
/// claim.
fn claiming_phone(world: &mut World, name: &str, backup: SimDisk) -> NodeId {
    let node = phone(world, name);
    world.stop_and_restore_unannounced(node, backup);
    world.run_ok(node, ResumeWhenHeard("shop".to_owned()));
    world.run_for(GLANCE);
    world.stop(node);
    node
}

/// Whether the shop has taken this restored phone's offer, after it was open for a minute.
fn is_believed(world: &mut World, phone: NodeId, shop: NodeId) -> bool {
    world.start(phone);
    world.run_for(GLANCE);
    let state = world.peer(phone, shop).state;
    world.stop(phone);
    state == PeerState::Paired
}

/// The words that a restored node shows for its own claim.
fn own_words(world: &mut World, node: NodeId, peer: NodeId) -> String {
    let doubts = world.peer(node, peer).doubts;
    doubts.last().unwrap().words.join(" ")
}

fn thief_with(world: &mut World, stolen: SimDisk) -> NodeId {
    let thief = world.company("thief");
    world.stop_and_restore_unannounced(thief, stolen);
    world.run_for(A_WHILE);
    thief
}

fn doubts(world: &mut World, node: NodeId, peer: NodeId) -> Vec<&'static str> {
    world
        .peer(node, peer)
        .doubts
        .iter()
        .map(|doubt| doubt.id)
        .collect()
}

/// Stops all nodes for a long time, and starts one of them.
fn much_later(world: &mut World, span: Duration, starts: NodeId) {
    (0..world.nodes.len()).for_each(|node| world.stop(NodeId(node)));
    world.run_for(span);
    world.start(starts);
}

fn say_yes(
    world: &mut World,
    node: NodeId,
    peer: &str,
    words: &str,
) -> Result<ClaimMatch, Refusal> {
    let yes = command::AcceptBackup {
        peer: peer.to_owned(),
        words: words.to_owned(),
        shown: String::new(),
    };
    world.try_run(node, yes)
}

#[test]
fn a_connected_owner_contests_a_thief_for_good_and_all_three_are_told() {
    let (mut world, alice, shop, grant) = lent(4_400);
    let stolen = backup(&world, alice);
    let thief = thief_with(&mut world, stolen);
    assert_eq!(doubts(&mut world, thief, shop), ["doubt-we-need-words"]);
    assert_eq!(doubts(&mut world, shop, alice), ["doubt-claim-home-runs"]);
    assert_eq!(doubts(&mut world, alice, shop), ["doubt-we-have-a-rival"]);
    assert_eq!(world.text(shop, alice, CITY), "Paris");

    world.revoke(alice, &grant);
    world.settle();
    assert_eq!(world.refused(shop, alice, CITY), Code::Revoked);

    world.stop(alice);
    world.run_for(RESTORE_PAUSE + A_WHILE);
    assert_eq!(world.peer(thief, shop).state, PeerState::Restored);
    assert!(matches!(
        say_yes(&mut world, shop, "alice", ""),
        Err(Refusal::ClaimNeedsWords { .. })
    ));
}

#[test]
fn a_thief_who_offers_the_owners_present_log_gets_no_session() {
    for was_restored in [false, true] {
        let (mut world, alice, shop, _) = lent(4_401);
        if was_restored {
            world.stop_and_restore(shop, backup(&world, shop));
            world.run_for(A_WHILE);
        }

        let present = world.inspect(shop, |tx| {
            log::load_own(tx, &Relationship::resolve(tx, "alice").unwrap())
                .unwrap()
                .log
        });
        let thief = world.company("thief");
        world.stop(thief);
        world.nodes[thief.0].disk = backup(&world, shop);
        let mut evil = MaliciousPeer::take_over_restored(&mut world, thief, alice).unwrap();
        evil.offer = Some((present, [7; 32]));
        assert_eq!(
            evil.send_sync(&mut world, &SyncMessage::empty()),
            Reaction::Silence
        );
    }
}

#[test]
fn the_session_of_a_machine_that_died_contests_nothing() {
    let (mut world, alice, shop, _) = lent(4_402);
    let home = backup(&world, alice);
    world.network.lines.silent = u32::MAX;
    world.crash(alice);
    world.stop_and_restore_unannounced(alice, home);
    assert!(world.run_ok(alice, ResumeWhenHeard("shop".to_owned())));
    world.run_for(A_WHILE);
    assert_eq!(doubts(&mut world, alice, shop), ["doubt-we-are-paused"]);
    assert_eq!(doubts(&mut world, shop, alice), ["doubt-paused"]);
    assert_eq!(world.text(shop, alice, CITY), "Paris", "it stays readable");

    world.set(alice, CITY, "Lyon");
    world.run_for(RESTORE_PAUSE - 2 * A_WHILE);
    assert_eq!(world.text(shop, alice, CITY), "Paris");
    world.run_for(2 * A_WHILE);
    assert_eq!(world.text(shop, alice, CITY), "Lyon");
    assert_eq!(doubts(&mut world, alice, shop), NONE);
    assert_eq!(doubts(&mut world, shop, alice), NONE);
}

#[test]
fn a_shops_thief_is_not_believed_after_a_year_and_gets_nothing_of_her_log() {
    let (mut world, alice, shop, _) = phone_and_shop(4_403);
    let stolen = backup(&world, shop);
    world.stop(shop);
    let thief = thief_with(&mut world, stolen);
    let known = world.peer(thief, alice).their_sequence;
    world.set(alice, CITY, "Lyon");
    let message = WriteMessage {
        peer: "shop".into(),
        text: "I fled to Lyon".to_owned(),
    };
    world.run_ok(alice, message);

    for _ in 0..18 {
        much_later(&mut world, 21 * DAY, thief);
        glance(&mut world, alice);
    }
    world.start(alice);
    assert_eq!(doubts(&mut world, alice, shop), ["doubt-backup-waits"]);
    assert_eq!(world.peek(thief, alice, CITY), None);
    assert_eq!(world.peer(thief, alice).their_sequence, known);
}

#[test]
fn her_pause_ends_on_a_phone_that_opens_for_a_minute() {
    let (mut world, alice, shop, _) = phone_and_shop(4_411);
    let hers = backup(&world, alice);
    world.stop(alice);
    let new = claiming_phone(&mut world, "new phone", hers);

    world.run_for(2 * DAY);
    assert!(!is_believed(&mut world, new, shop));
    world.run_for(2 * DAY);
    assert!(is_believed(&mut world, new, shop));
    assert_eq!(world.text(shop, alice, CITY), "Paris");
}

#[test]
fn her_phone_is_woken_and_contests_a_thief_by_a_post_while_the_shop_sleeps() {
    let (mut world, alice, shop, _) = phone_and_shop(4_412);
    let stolen = backup(&world, alice);
    world.stop(alice);
    let thief = claiming_phone(&mut world, "thief", stolen);
    let mut posts = world.relays.posted.iter();
    assert!(posts.any(|post| post.from == shop && post.urgency == Urgency::News));

    world.stop(shop);
    world.run_for(DAY);
    glance(&mut world, alice);
    world.run_for(4 * DAY);

    // He calls before the shop has read her post.
    world.relays.fault_rates.delays = u32::MAX;
    world.start(shop);
    world.start(thief);
    world.run_for(Duration::from_secs(10));
    assert_eq!(world.peer(thief, shop).state, PeerState::Restored);
    world.stop(thief);

    world.relays.fault_rates.delays = 0;
    world.run_for(DAY);
    assert!(!is_believed(&mut world, thief, shop));
    assert_eq!(doubts(&mut world, shop, alice), ["doubt-claim-home-runs"]);
}

#[test]
fn a_post_that_a_relay_holds_back_until_after_a_claim_contests_nothing() {
    let (mut world, alice, shop, _) = phone_and_shop(4_433);
    world.stop(shop);
    let posted_before = world.relays.posted.len();
    world.set(alice, CITY, "Lyon");
    world.run_for(A_WHILE);
    let hers = backup(&world, alice);
    world.stop(alice);
    let held_back = posted_before..world.relays.posted.len();
    for slots in world.relays.mailboxes.values_mut() {
        slots.clear();
    }

    world.start(shop);
    world.run_for(A_WHILE);
    claiming_phone(&mut world, "new phone", hers);
    for (place, _) in world.relays.mailboxes_of(shop) {
        for index in held_back.clone() {
            world.deliver_post(&place, index, None);
        }
    }
    world.run_for(GLANCE);
    assert_eq!(world.text(shop, alice, CITY), "Lyon");
    assert_eq!(doubts(&mut world, shop, alice), ["doubt-paused"]);
}

#[test]
fn a_phone_that_is_open_for_two_seconds_contests_a_thief() {
    let (mut world, alice, shop, _) = phone_and_shop(4_434);
    let stolen = backup(&world, alice);
    world.stop(alice);
    claiming_phone(&mut world, "thief", stolen);
    world.stop(shop);

    world.start(alice);
    world.run_for(Duration::from_secs(2));
    world.stop(alice);
    world.start(shop);
    world.run_for(GLANCE);
    assert_eq!(doubts(&mut world, shop, alice), ["doubt-claim-home-runs"]);
}

#[test]
fn mistyped_words_end_no_earlier_yes_when_the_list_of_claims_is_full() {
    let (mut world, alice, shop, _) = lent(4_435);
    let home = backup(&world, alice);
    for _ in 0..CLAIMS_MAX {
        world.stop_and_restore_unannounced(alice, home.clone());
        world.run_for(GLANCE);
    }
    let words = own_words(&mut world, alice, shop);
    world.stop(alice);
    let wrong = words.split(' ').rev().collect::<Vec<_>>().join(" ");
    assert_eq!(
        say_yes(&mut world, shop, "alice", &wrong),
        Ok(ClaimMatch::Unlisted)
    );

    assert_eq!(
        say_yes(&mut world, shop, "alice", &words),
        Ok(ClaimMatch::Listed)
    );
    assert!(matches!(
        say_yes(&mut world, shop, "alice", &wrong),
        Err(Refusal::ClaimWordsDiffer { .. })
    ));
    assert_eq!(doubts(&mut world, shop, alice), ["doubt-claim-approved"]);
}

#[test]
fn a_replayed_post_contests_nothing() {
    let (mut world, alice, shop, _) = phone_and_shop(4_413);
    world.stop(shop);
    world.set(alice, CITY, "Lyon");
    world.run_for(A_WHILE);
    let hers = backup(&world, alice);
    world.stop(alice);
    world.start(shop);
    world.run_for(A_WHILE);
    let new = claiming_phone(&mut world, "new phone", hers);

    for has_pause_ended in [false, true] {
        for (place, _) in world.relays.mailboxes_of(shop) {
            for index in 0..world.relays.posted.len() {
                world.deliver_post(&place, index, None);
            }
        }
        world.run_for(if has_pause_ended { GLANCE } else { 4 * DAY });
        assert!(is_believed(&mut world, new, shop));
        assert_eq!(world.peer(shop, alice).state, PeerState::Paired);
    }
}

#[test]
fn the_pause_goes_on_while_one_relay_is_down() {
    let (mut world, alice, shop, _) = phone_and_shop(4_414);
    world.add_relay(shop, "two");
    world.run_for(A_WHILE);
    let hers = backup(&world, alice);
    world.stop(alice);
    let new = claiming_phone(&mut world, "new phone", hers);

    world.set_relay_down("two", true);
    world.run_for(4 * DAY);
    assert!(!is_believed(&mut world, new, shop));
    world.set_relay_down("two", false);
    world.run_for(DAY);
    assert!(is_believed(&mut world, new, shop));
}

#[test]
fn a_lost_mailbox_restarts_the_pause() {
    let (mut world, alice, shop, _) = phone_and_shop(4_415);
    let stolen = backup(&world, alice);
    world.stop(alice);
    let thief = claiming_phone(&mut world, "thief", stolen);
    world.stop(shop);
    glance(&mut world, alice);
    world.wipe_relays();

    world.start(shop);
    world.run_for(4 * DAY);
    assert!(
        !is_believed(&mut world, thief, shop),
        "her contest was lost, and her mailbox with the warning too"
    );
}

#[test]
fn a_post_of_her_old_phone_freezes_a_thief_who_was_believed() {
    let (mut world, alice, shop, _) = phone_and_shop(4_416);
    let stolen = backup(&world, alice);
    world.stop(alice);
    let thief = claiming_phone(&mut world, "thief", stolen);
    world.run_for(4 * DAY);
    assert!(is_believed(&mut world, thief, shop));

    world.stop(shop);
    glance(&mut world, alice);
    world.start(shop);
    world.run_for(GLANCE);
    assert_eq!(doubts(&mut world, shop, alice), ["doubt-contested"]);
}

#[test]
fn an_owner_who_comes_back_contests_the_thief_and_is_let_in_by_a_persons_yes() {
    let mut world = World::seeded(4_404);
    let alice = world.person_behind_nat("alice");
    let shop = world.company("shop");
    world.pair(alice, shop);
    world.set(alice, CITY, "Paris");
    world.grant(alice, shop, [CITY]);
    let stolen = backup(&world, alice);
    world.run_for(31 * DAY);
    world.stop(alice);
    let thief = thief_with(&mut world, stolen);
    world.run_for(RESTORE_PAUSE);
    world.resume(thief, shop);
    world.start(alice);
    world.run_for(A_WHILE);
    assert_eq!(doubts(&mut world, shop, alice), ["doubt-contested"]);
    assert_eq!(doubts(&mut world, alice, shop), ["doubt-we-are-replaced"]);
    assert_eq!(doubts(&mut world, thief, shop), ["doubt-we-are-contested"]);
    assert!(matches!(
        world.read(shop, alice, CITY),
        Err(Refusal::Contested { .. })
    ));

    world.stop_and_restore_unannounced(alice, backup(&world, alice));
    world.run_for(RESTORE_PAUSE + A_WHILE);
    assert_eq!(
        doubts(&mut world, shop, alice),
        ["doubt-contested", "doubt-claim-home-runs"]
    );
    world.confirm_restore(shop, alice);
    // Her backup has the shop's live key, so her loans can go on.
    world.resume(alice, shop);
    world.set(thief, CITY, "Nowhere");
    world.run_for(A_WHILE);
    assert_eq!(world.text(shop, alice, CITY), "Paris");
    assert_eq!(world.rows(shop, Table::FormerKeys), 0);
    world.verify(shop);
}

#[test]
fn a_stolen_phone_stays_connected_until_the_shop_says_yes_to_her_words() {
    let (mut world, stolen_phone, shop, _) = phone_and_shop(4_405);
    let hers = backup(&world, stolen_phone);
    let new = claiming_phone(&mut world, "new phone", hers);
    world.start(new);
    world.run_for(GLANCE);
    let words = own_words(&mut world, new, shop);

    let her_name = world.name_at(shop, stolen_phone);
    let wrong = words.split(' ').rev().collect::<Vec<_>>().join(" ");
    assert!(matches!(
        say_yes(&mut world, shop, &her_name, &wrong),
        Err(Refusal::ClaimWordsDiffer { .. })
    ));
    let typed = words.to_uppercase().replace(' ', ", ");
    say_yes(&mut world, shop, &her_name, &typed).unwrap();
    world.run_for(A_WHILE);

    world.set(stolen_phone, CITY, "Nowhere");
    world.run_for(A_WHILE);
    assert_eq!(world.text(shop, stolen_phone, CITY), "Paris");
    assert_eq!(world.peer(shop, stolen_phone).state, PeerState::Paired);
}

#[test]
fn two_restored_backups_contest_each_other() {
    let (mut world, alice, shop, _) = lent(4_406);
    let home = backup(&world, alice);
    world.stop(alice);
    let thief = thief_with(&mut world, home.clone());
    world.stop_and_restore_unannounced(alice, home);
    world.run_for(RESTORE_PAUSE + A_WHILE);
    assert_eq!(doubts(&mut world, shop, alice), ["doubt-claim-twice"]);
    assert!(world.peer(shop, alice).doubts[0].words.is_empty());
    for claimant in [alice, thief] {
        assert_eq!(doubts(&mut world, claimant, shop), ["doubt-we-need-words"]);
    }
    assert!(matches!(
        say_yes(&mut world, shop, "alice", ""),
        Err(Refusal::ClaimNeedsWords { .. })
    ));
}

#[test]
fn a_flood_of_claims_does_not_keep_out_the_one_that_a_yes_names() {
    let (mut world, alice, shop, _) = lent(4_407);
    let home = backup(&world, alice);
    world.stop_and_restore_unannounced(alice, home.clone());
    world.run_ok(alice, ResumeWhenHeard("shop".to_owned()));
    world.run_for(GLANCE);
    let words = own_words(&mut world, alice, shop);
    world.stop(alice);

    let thief = world.company("thief");
    let flood = |world: &mut World| {
        for _ in 0..RESTORES_AHEAD_MAX + CLAIMS_MAX as u64 {
            world.stop_and_restore_unannounced(thief, home.clone());
            world.run_for(GLANCE);
        }
    };
    flood(&mut world);
    assert_eq!(
        say_yes(&mut world, shop, "alice", &words),
        Ok(ClaimMatch::Unlisted)
    );
    flood(&mut world);
    assert_eq!(world.peer(thief, shop).state, PeerState::Restored);

    world.start(alice);
    world.set(alice, CITY, "Lyon");
    world.run_for(A_WHILE);
    assert_eq!(world.text(shop, alice, CITY), "Lyon");
}

#[test]
fn a_yes_counts_only_for_the_claim_that_was_shown() {
    let (mut world, alice, shop, _) = lent(4_432);
    let home = backup(&world, alice);
    world.stop_and_restore_unannounced(alice, home.clone());
    world.run_for(GLANCE);
    let hers = own_words(&mut world, alice, shop);

    // Her claim lapses while the sheet stays open, and the thief's is then the only one.
    much_later(&mut world, CLAIM_LIFETIME + A_WHILE, shop);
    let thief = thief_with(&mut world, home);
    let his = own_words(&mut world, thief, shop);
    let yes_to = |shown: &str| command::AcceptBackup {
        peer: "alice".to_owned(),
        words: String::new(),
        shown: shown.to_owned(),
    };
    assert!(matches!(
        world.try_run(shop, yes_to(&hers)),
        Err(Refusal::ClaimChanged { .. })
    ));
    assert_eq!(world.try_run(shop, yes_to(&his)), Ok(ClaimMatch::Listed));
}

#[test]
fn a_contest_ends_a_yes_that_was_given_before_it() {
    let (mut world, alice, shop, _) = lent(4_431);
    let stolen = backup(&world, alice);
    world.stop(alice);
    let thief = thief_with(&mut world, stolen);
    world.stop(thief);
    say_yes(&mut world, shop, "alice", "").unwrap();

    world.start(alice);
    world.run_for(A_WHILE);
    world.start(thief);
    world.run_for(A_WHILE);
    assert_eq!(doubts(&mut world, shop, alice), ["doubt-claim-home-runs"]);
    let refused = say_yes(&mut world, shop, "alice", "").unwrap_err();
    assert_eq!(refused.id(), "claim-needs-words");
}

#[test]
fn a_no_stops_the_pause_and_a_claim_that_is_not_repeated_lapses() {
    let (mut world, alice, shop, _) = lent(4_417);
    let stolen = backup(&world, alice);
    world.stop(alice);
    let thief = thief_with(&mut world, stolen);
    let peer = "alice".to_owned();
    world.run_ok(shop, command::DeclineBackup { peer });
    world.run_for(RESTORE_PAUSE + A_WHILE);
    assert_eq!(world.peer(thief, shop).state, PeerState::Restored);
    assert_eq!(doubts(&mut world, shop, alice), ["doubt-claim-declined"]);

    much_later(&mut world, CLAIM_LIFETIME, shop);
    assert_eq!(doubts(&mut world, shop, alice), NONE);

    // The no outlasts the claim, and her own restore.
    world.stop_and_restore(alice, backup(&world, alice));
    world.run_for(A_WHILE);
    assert_eq!(doubts(&mut world, shop, alice), NONE);
    world.stop(alice);
    world.start(thief);
    world.run_for(RESTORE_PAUSE + A_WHILE);
    assert_eq!(doubts(&mut world, shop, alice), ["doubt-claim-declined"]);
}

#[test]
fn no_loan_resumes_when_both_were_restored_whoever_says_yes_first() {
    for does_she_begin in [true, false] {
        let (mut world, alice, shop, kept) = phone_and_shop(4_418);
        world.set(alice, PHONE, "1");
        let taken = world.grant(alice, shop, [PHONE]);
        world.settle();
        let hers = backup(&world, alice);
        let shops = backup(&world, shop);
        world.revoke(alice, &taken);
        world.run_for(GLANCE);

        world.stop(alice);
        world.stop_and_restore_unannounced(shop, shops);
        world.stop_and_restore_unannounced(alice, hers);
        world.run_ok(alice, ResumeWhenHeard("shop".to_owned()));
        world.run_for(RESTORE_PAUSE + A_WHILE);
        assert_eq!(doubts(&mut world, alice, shop)[0], "doubt-backup-waits");
        assert_eq!(doubts(&mut world, shop, alice)[0], "doubt-backup-waits");

        let mut order = [(alice, shop), (shop, alice)];
        if !does_she_begin {
            order.reverse();
        }
        for (node, restored) in order {
            world.confirm_restore(node, restored);
        }
        world.run_for(A_WHILE);

        for grant in [&kept, &taken] {
            let grant = world.grant_of(alice, grant);
            assert_eq!(
                (grant.state, grant.purge),
                (GrantState::Revoked, PurgeState::Confirmed)
            );
        }
        assert_eq!(world.peek(shop, alice, PHONE), None);
        assert_eq!(doubts(&mut world, alice, shop), ["doubt-loans-ended"]);

        world.grant(alice, shop, [CITY]);
        world.run_for(GLANCE);
        assert_eq!(world.text(shop, alice, CITY), "Paris");
        assert_eq!(doubts(&mut world, alice, shop), NONE);
    }
}

#[test]
fn a_restored_side_shows_a_stranger_only_the_first_entry_of_its_log() {
    let (mut world, alice, shop, grant) = lent(4_419);
    let stolen = backup(&world, shop);
    world.stop(shop);
    world.stop_and_restore(alice, backup(&world, alice));
    world.revoke(alice, &grant);
    assert!(world.peer(alice, shop).our_sequence > 1);

    // He says yes to her, since her restore is announced.
    let thief = thief_with(&mut world, stolen);
    assert_eq!(world.peer(thief, alice).their_sequence, 1);
}

#[test]
fn a_very_old_backup_waits_for_a_yes_with_its_date_and_a_fresh_one_does_not() {
    let (mut world, alice, shop, _) = lent(4_408);
    let old = backup(&world, alice);
    let made = world.wall_clock(alice);
    much_later(&mut world, BACKUP_AGE_MAX + A_WHILE, shop);
    world.stop_and_restore_unannounced(alice, old);
    world.run_for(RESTORE_PAUSE + A_WHILE);
    let [waits] = &world.peer(shop, alice).doubts[..] else {
        panic!("one doubt")
    };
    assert_eq!(waits.id, "doubt-backup-waits");
    assert!(
        waits
            .at
            .is_some_and(|at| at <= made && made.since(at) < A_WHILE)
    );
    assert_eq!(waits.words.join(" "), own_words(&mut world, alice, shop));
    assert_eq!(doubts(&mut world, alice, shop), ["doubt-we-need-a-yes"]);

    say_yes(&mut world, shop, "alice", "").unwrap();
    world.run_for(A_WHILE);
    world.resume(alice, shop);
    world.settle();
    assert_eq!(world.text(shop, alice, CITY), "Paris");

    world.stop_and_restore_unannounced(alice, backup(&world, alice));
    world.run_for(A_WHILE);
    assert_eq!(doubts(&mut world, shop, alice), ["doubt-paused"]);
}

#[test]
fn an_old_backup_does_not_get_younger_by_naming_a_later_entry() {
    let (mut world, alice, shop, _) = lent(4_409);
    much_later(&mut world, BACKUP_AGE_MAX + A_WHILE, shop);
    world.ask(shop, alice, &[PHONE], &[]);
    MaliciousPeer::take_over(&mut world, alice, shop).edit_home(&mut world, |tx, relationship| {
        let mut their = log::load_peer(tx, relationship).unwrap();
        their.next_sequence += 1;
        tx.put(&Key::their_log(relationship.id), &their);
    });
    world.stop_and_restore_unannounced(alice, backup(&world, alice));
    world.run_for(A_WHILE);
    assert_eq!(doubts(&mut world, shop, alice), ["doubt-backup-waits"]);
}

#[test]
fn a_replayed_hello_is_no_contest_and_former_keys_go_after_30_days() {
    let (mut world, alice, shop, _) = lent(4_410);
    world.stop(alice);
    let lost = world.nodes[alice.0].disk.clone();
    world.wiretap = Some(Vec::new());
    world.start(alice);
    world.settle();
    let frames = world.wiretap.take().unwrap();
    world.stop_and_restore_unannounced(alice, lost.clone());
    world.run_for(RESTORE_PAUSE + A_WHILE);
    let link = world.link_from_stranger(shop);
    let requests = frames
        .into_iter()
        .filter(|frame| frame.to == shop && !frame.is_answer);
    let answers = requests
        .filter_map(|frame| world.request_from_outside(shop, link, frame.channel, frame.bytes));
    assert!(answers.count() > 0, "the hello is answered");

    much_later(&mut world, FORMER_KEYS_RETENTION, shop);
    world.nodes[alice.0].disk = lost;
    assert!(MaliciousPeer::try_take_over(&mut world, alice, shop).is_none());
    assert_eq!(
        (
            world.peer(shop, alice).state,
            world.rows(shop, Table::FormerKeys)
        ),
        (PeerState::Paired, 0)
    );
}

#[test]
fn an_open_screen_hears_that_the_shop_doubts_her_restore() {
    let (mut world, lost, shop, _) = phone_and_shop(9_810);
    let saved = backup(&world, lost);
    world.stop(lost);
    world.stop(shop);
    let new = claiming_phone(&mut world, "new phone", saved);
    let changes_at = |world: &World, node: NodeId| {
        let events = world.happened.iter();
        events
            .filter(|(at, event)| *at == node && event.event == EventKind::RestoreWaits)
            .count()
    };
    assert_eq!(changes_at(&world, new), 0);

    world.start(shop);
    world.start(new);
    world.run_for(A_WHILE);
    assert_eq!(doubts(&mut world, new, shop).len(), 1);
    let told = changes_at(&world, new);
    assert!(told > 0);
    assert_eq!(changes_at(&world, shop), 1, "the pause has begun");

    // The same objection is no news.
    world.run_for(A_WHILE);
    assert_eq!(changes_at(&world, new), told);
}
