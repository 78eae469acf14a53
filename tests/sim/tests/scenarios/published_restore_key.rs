//! Tests in which a restored company publishes the key of its restore, and in which a thief tries
//! to profit from that.

use std::time::Duration;

use allod_protocol::{
    dispatch::kinds::Body,
    model::limits::{RESTORE_KEY_POLL_MAX, RESTORE_PAUSE},
    model::{codec::Coded, id::LogId},
    peer::{
        domain::{self, CheckResult, ListedAddresses, ManageDomain, RecordCheck},
        restore_key::{self, NextKeyCheck, RecordKeyCheck},
    },
    peer::{incarnation::Incarnation, log, relationship::Relationship},
    step::command::{self, PeerState},
    step::{table::Key, tx::Tx},
};
use allod_sim::{World, disk::SimDisk, network::NodeId};

use super::restore::lent;

const CITY: &str = "contact/me/city";
const PHONE: &str = "contact/me/phone";
const SITE: &str = "shop.example";
/// Long enough for every node to dial twice.
const A_WHILE: Duration = Duration::from_secs(800);
const TEN_MINUTES: Duration = Duration::from_secs(600);

/// The keys of restores that each domain's file names.
type Files = [(&'static str, Vec<[u8; 32]>)];

/// A backup as the program writes it.
fn backup(world: &World, node: NodeId) -> SimDisk {
    world.nodes[node.0].backup()
}

/// Writes the first entry of a restored home's log again, with the same id and extras, under a new
/// chain value.
fn begin_same_log_again(world: &mut World, node: NodeId) {
    let node = &mut world.nodes[node.0];
    let vault = node.vault();
    let now = node.now(world.now_us);
    let mut tx = Tx::new(&node.disk, &vault, &mut node.rng, now);
    let peer = Relationship::load_all(&tx).unwrap().remove(0);
    let own = log::load_own(&tx, &peer).unwrap().log;
    let first = log::load_body(&tx, &peer, own, 1).unwrap().unwrap();
    let chain = Incarnation::load(&tx, &peer)
        .unwrap()
        .and_then(|row| row.offer(own))
        .unwrap()
        .chain;

    // The row of a log is its id, its next sequence, its last hash, its chain value and what is
    // acknowledged.
    #[derive(serde::Serialize, serde::Deserialize)]
    struct EmptyLog(LogId, u64, [u8; 32], [u8; 32], u64);
    impl Coded for EmptyLog {}
    tx.put(&Key::own_log(peer.id), &EmptyLog(own, 1, [0; 32], chain, 0));
    log::append(
        &mut tx,
        &peer,
        &Body::Unknown {
            kind: first.kind,
            bytes: first.bytes,
        },
        None,
    )
    .unwrap();

    let (writes, _) = tx.finish();
    node.disk.commit(&writes).unwrap();
}

fn proves(world: &mut World, company: NodeId, site: &str, customer: NodeId) {
    world.run_ok(company, ManageDomain::Prove(site.to_owned()));
    world.run_for(A_WHILE);
    let check = world
        .run_ok(customer, domain::NextCheck(None))
        .expect("it names a domain");
    assert_eq!(check.claim.domain, site);
    world.run_ok(
        customer,
        RecordCheck(check, CheckResult::Named, ListedAddresses::default()),
    );
}

fn proven(seed: u64) -> (World, NodeId, NodeId) {
    let (mut world, alice, shop, _) = lent(seed);
    proves(&mut world, shop, SITE, alice);
    (world, alice, shop)
}

fn keys_of(world: &World, node: NodeId) -> Vec<[u8; 32]> {
    world.inspect(node, |tx| {
        restore_key::load_recent(tx)
            .unwrap()
            .iter()
            .map(|restore| restore.key)
            .collect()
    })
}

/// Lets time pass while a node reads these files as its daemon would. Returns how often it did.
fn looks_for(world: &mut World, node: NodeId, span: Duration, files: &Files) -> usize {
    let mut left = span;
    let mut count = 0;
    while !left.is_zero() {
        match world.would_answer(node, NextKeyCheck).unwrap() {
            Some(look) if look.wait.is_zero() => {
                let file = files.iter().find(|(site, _)| *site == look.domain);
                let named = file.map(|(_, keys)| keys.clone()).unwrap_or_default();
                world.run_ok(
                    node,
                    RecordKeyCheck {
                        check: look,
                        published_keys: named,
                    },
                );
                count += 1;
            }
            next => {
                let wait = next
                    .map_or(left / 8, |look| look.wait)
                    .max(Duration::from_secs(1))
                    .min(left);
                world.run_for(wait);
                left -= wait;
            }
        }
    }
    count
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

/// Checks that the thief is not believed, and reads nothing, long after a person's pause would have
/// ended.
fn gains_nothing(world: &mut World, (alice, shop): (NodeId, NodeId), thief: NodeId, files: &Files) {
    world.set(alice, CITY, "Lyon");
    looks_for(world, alice, RESTORE_PAUSE + 8 * A_WHILE, files);
    let hers = doubts(world, alice, shop);
    assert!(
        hers == ["doubt-backup-waits"] || hers == ["doubt-claim-twice"],
        "{hers:?}"
    );
    assert_eq!(world.peer(thief, alice).state, PeerState::Restored);
    assert_eq!(world.peek(thief, alice, CITY), None);
}

#[test]
fn a_published_key_confirms_the_restore_within_ten_minutes_and_brings_back_nothing_that_was_taken_back()
 {
    let (mut world, alice, shop) = proven(5_400);
    world.set(alice, PHONE, "1");
    let taken = world.grant(alice, shop, [PHONE]);
    world.settle();
    let yesterday = backup(&world, shop);
    world.revoke(alice, &taken);
    world.set(alice, CITY, "Lyon");
    world.settle();
    world.stop_and_restore_unannounced(shop, yesterday);
    world.run_for(A_WHILE);

    let looks = looks_for(
        &mut world,
        alice,
        Duration::from_secs(5 * 3_600),
        &[(SITE, Vec::new())],
    );
    let fewest = 5 * 3_600 / usize::try_from(RESTORE_KEY_POLL_MAX.as_secs()).unwrap();
    assert!((fewest..2 * fewest + 8).contains(&looks), "{looks}");
    assert_eq!(world.peek(shop, alice, CITY), None);
    assert_eq!(
        world.peer(alice, shop).restore_check.unwrap().confirmed,
        None
    );

    let files = [(SITE, keys_of(&world, shop))];
    assert_eq!(looks_for(&mut world, alice, TEN_MINUTES, &files), 1);
    assert_eq!(world.text(shop, alice, CITY), "Lyon");
    assert_eq!(world.peek(shop, alice, PHONE), None);
    assert!(
        doubts(&mut world, alice, shop).is_empty() && doubts(&mut world, shop, alice).is_empty()
    );
    let check = world.peer(alice, shop).restore_check.unwrap();
    assert!(check.domain == SITE && check.confirmed.is_some());
    world.verify(alice);
}

#[test]
fn one_key_serves_all_customers_of_a_restore() {
    let mut world = World::seeded(5_401);
    let shop = world.company("shop");
    // They fill more than one page of the restore.
    let customers =
        Vec::from_iter((0..10).map(|number| world.person(&format!("customer{number}"))));
    for customer in &customers {
        world.pair(shop, *customer);
        world.set(*customer, CITY, "Paris");
        world.grant(*customer, shop, [CITY]);
        proves(&mut world, shop, SITE, *customer);
    }

    world.stop_and_restore_unannounced(shop, backup(&world, shop));
    world.run_for(A_WHILE);
    let files = [(SITE, keys_of(&world, shop))];
    assert_eq!(files[0].1.len(), 1);

    for customer in customers {
        looks_for(&mut world, customer, TEN_MINUTES, &files);
        assert_eq!(world.text(shop, customer, CITY), "Paris");
    }
}

#[test]
fn the_same_backup_gives_a_thief_nothing_even_with_the_true_shops_signature() {
    for replays in [false, true] {
        let (mut world, alice, shop) = proven(5_402);
        let stolen = backup(&world, shop);
        let thief = world.company("thief");
        world.stop(shop);
        world.stop(thief);
        world.restore_unannounced(shop, stolen.clone());
        world.restore_unannounced(thief, stolen);
        if replays {
            // He has a later backup too, with the true log's id and signature, and begins that log
            // under his own chain.
            world.nodes[thief.0].disk = backup(&world, shop);
            begin_same_log_again(&mut world, thief);
        }

        world.start(thief);
        let files = [(SITE, keys_of(&world, shop))];
        gains_nothing(&mut world, (alice, shop), thief, &files);
    }
}

#[test]
fn a_backup_from_after_the_restore_gives_a_thief_nothing_though_the_key_stays_published() {
    for restores in [false, true] {
        let (mut world, alice, shop) = proven(5_403);
        world.stop(alice);
        world.stop_and_restore_unannounced(shop, backup(&world, shop));
        world.run_for(A_WHILE);
        let files = [(SITE, keys_of(&world, shop))];
        let stolen = backup(&world, shop);
        let thief = world.company("thief");
        world.stop(shop);
        world.stop(thief);
        if restores {
            world.restore_unannounced(thief, stolen);
        } else {
            world.nodes[thief.0].disk = stolen;
        }

        world.start(alice);
        world.start(thief);
        if restores {
            gains_nothing(&mut world, (alice, shop), thief, &files);
        } else {
            // He has the very log that the key has signed, but not its chain value, so his offer is
            // not even taken.
            looks_for(&mut world, alice, 2 * RESTORE_PAUSE, &files);
            assert!(doubts(&mut world, alice, shop).is_empty() && !world.peer(alice, shop).online);
        }
    }
}

#[test]
fn a_thief_cannot_move_her_to_his_own_domain_by_restoring_twice() {
    for had_one in [true, false] {
        let (mut world, alice, shop, _) = lent(5_404);
        if had_one {
            proves(&mut world, shop, SITE, alice);
        }
        let stolen = backup(&world, shop);
        world.stop(shop);
        let thief = thief_with(&mut world, stolen);
        world.run_ok(thief, ManageDomain::Prove("thief.example".to_owned()));
        world.run_for(A_WHILE);
        let claimed = world.peer(alice, shop).domain.map(|view| view.domain);
        assert_eq!(
            claimed.as_deref(),
            had_one.then_some(SITE),
            "a claimant's profile is not read"
        );
        let files = [("thief.example", keys_of(&world, thief))];
        looks_for(&mut world, alice, TEN_MINUTES, &files);
        assert_eq!(doubts(&mut world, alice, shop), ["doubt-backup-waits"]);

        world.stop_and_restore_unannounced(thief, backup(&world, thief));
        let files = [("thief.example", keys_of(&world, thief))];
        gains_nothing(&mut world, (alice, shop), thief, &files);
    }
}

#[test]
fn a_backup_that_a_thief_made_of_his_copy_does_not_get_his_key_published() {
    let (mut world, alice, shop) = proven(5_409);
    let stolen = backup(&world, shop);
    world.stop(shop);
    let thief = thief_with(&mut world, stolen);
    world.restore_unannounced(shop, backup(&world, thief));
    let files = [(SITE, keys_of(&world, shop))];
    assert_eq!(files[0].1.len(), 1);
    gains_nothing(&mut world, (alice, shop), thief, &files);
}

#[test]
fn a_domain_that_the_company_gave_up_confirms_nothing() {
    let (mut world, alice, shop) = proven(5_405);
    let stolen = backup(&world, shop);
    world.run_ok(shop, ManageDomain::Remove);
    world.run_for(A_WHILE);
    world.stop(shop);
    let thief = thief_with(&mut world, stolen);
    let files = [(SITE, keys_of(&world, thief))];
    gains_nothing(&mut world, (alice, shop), thief, &files);
}

#[test]
fn a_file_that_was_fetched_for_the_true_shop_does_not_let_in_who_took_its_place_meanwhile() {
    let (mut world, alice, shop) = proven(5_406);
    let stolen = backup(&world, shop);
    world.stop_and_restore_unannounced(shop, stolen.clone());
    world.run_for(A_WHILE);
    let look = world
        .run_ok(alice, NextKeyCheck)
        .expect("the shop has signed");
    world.stop(shop);
    let thief = thief_with(&mut world, stolen);
    world.run_ok(
        alice,
        RecordKeyCheck {
            check: look,
            published_keys: keys_of(&world, shop),
        },
    );
    gains_nothing(&mut world, (alice, shop), thief, &[]);
}

#[test]
fn the_first_home_still_contests_a_copy_that_the_domain_confirms() {
    for is_back_first in [true, false] {
        let (mut world, alice, shop) = proven(5_407);
        let stolen = backup(&world, shop);
        world.stop(shop);

        // This thief has the web site too.
        let thief = thief_with(&mut world, stolen);
        let files = [(SITE, keys_of(&world, thief))];
        world.set(alice, CITY, "Lyon");
        if is_back_first {
            world.start(shop);
            world.run_for(A_WHILE);
        }

        looks_for(&mut world, alice, TEN_MINUTES, &files);
        assert_eq!(world.peek(thief, alice, CITY).is_none(), is_back_first);
        if is_back_first {
            assert_eq!(doubts(&mut world, alice, shop), ["doubt-claim-home-runs"]);
            world.stop(shop);
            looks_for(&mut world, alice, 6 * A_WHILE, &files);
            assert_eq!(world.peek(thief, alice, CITY), None, "only a yes counts");
            continue;
        }

        world.start(shop);
        world.run_ok(shop, command::Sync { peer: None });
        world.run_for(A_WHILE);
        assert_eq!(doubts(&mut world, alice, shop), ["doubt-contested"]);
        let frozen = world.peer(alice, shop);
        assert_eq!(
            (frozen.state, frozen.restore_check),
            (PeerState::Frozen, None)
        );
    }
}

#[test]
fn a_company_that_keeps_changing_its_profile_makes_her_look_no_more_often() {
    let (mut world, alice, shop) = proven(5_408);
    world.stop_and_restore_unannounced(shop, backup(&world, shop));
    world.run_for(A_WHILE);
    looks_for(&mut world, alice, A_WHILE, &[]);
    let mut looks = 0;
    for site in ["one.example", "two.example"].repeat(10) {
        world.run_ok(shop, ManageDomain::Prove(site.to_owned()));
        looks += looks_for(&mut world, alice, Duration::from_secs(5), &[]);
    }
    assert!(looks <= 1, "{looks}");
}

#[test]
fn a_thiefs_claim_does_not_keep_out_the_restore_that_the_domain_names() {
    let (mut world, alice, shop) = proven(5_420);
    let stolen = backup(&world, shop);
    world.run_ok(shop, ManageDomain::ProveWithNewKey(SITE.to_owned()));
    world.run_for(A_WHILE);
    let check = world
        .run_ok(alice, domain::NextCheck(None))
        .expect("the new key is to be checked");
    world.run_ok(
        alice,
        RecordCheck(check, CheckResult::Named, ListedAddresses::default()),
    );
    let own = backup(&world, shop);

    world.stop(shop);
    let thief = thief_with(&mut world, stolen);
    world.set(alice, CITY, "Lyon");
    looks_for(&mut world, alice, 2 * RESTORE_PAUSE, &[(SITE, Vec::new())]);
    assert_eq!(doubts(&mut world, alice, shop), ["doubt-backup-waits"]);
    assert_eq!(
        world.peer(alice, shop).restore_check.unwrap().confirmed,
        None
    );
    assert_eq!(world.peek(thief, alice, CITY), None);

    world.stop_and_restore_unannounced(shop, own);
    let files = [(SITE, keys_of(&world, shop))];
    looks_for(&mut world, alice, 4 * A_WHILE, &files);
    assert_eq!(world.text(shop, alice, CITY), "Lyon");
    assert_eq!(world.peek(thief, alice, CITY), None);
}

#[test]
fn after_a_confirmed_restore_another_one_needs_the_domain_or_her_yes() {
    let (mut world, alice, shop) = proven(5_410);
    let old = backup(&world, shop);
    world.stop_and_restore_unannounced(shop, old.clone());
    world.run_for(A_WHILE);
    let files = [(SITE, keys_of(&world, shop))];
    looks_for(&mut world, alice, TEN_MINUTES, &files);
    assert_eq!(world.text(shop, alice, CITY), "Paris");

    world.stop(shop);
    let thief = thief_with(&mut world, old.clone());
    world.set(alice, CITY, "Lyon");
    looks_for(&mut world, alice, 2 * RESTORE_PAUSE, &files);
    assert_eq!(doubts(&mut world, alice, shop), ["doubt-backup-waits"]);
    assert_eq!(world.peek(thief, alice, CITY), None);

    // The true shop is restored again and publishes its key, while the thief goes on asking.
    world.stop_and_restore_unannounced(shop, old);
    let files = [(SITE, keys_of(&world, shop))];
    looks_for(&mut world, alice, 4 * A_WHILE, &files);
    assert_eq!(world.text(shop, alice, CITY), "Lyon");
    assert_eq!(world.peek(thief, alice, CITY), None);
}

#[test]
fn a_phone_that_opens_for_a_minute_believes_the_domain_after_months() {
    let (mut world, alice, shop, _) = super::recalls::phone_and_shop(5_411);
    proves(&mut world, shop, SITE, alice);
    world.stop(alice);
    world.stop_and_restore_unannounced(shop, backup(&world, shop));
    world.stop(shop);
    world.run_for(Duration::from_secs(60 * 86_400));
    world.start(shop);
    world.run_for(A_WHILE);

    let files = [(SITE, keys_of(&world, shop))];
    world.start(alice);
    looks_for(&mut world, alice, Duration::from_secs(60), &files);
    assert_eq!(world.text(shop, alice, CITY), "Paris");
}
