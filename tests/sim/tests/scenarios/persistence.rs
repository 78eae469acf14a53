//! Tests that a node's own records survive restarts, and that its logs verify.

use allod_crypto::{Domain, Padding, open, seal};
use allod_protocol::{
    model::{
        codec::Coded,
        limits::{FIELDS_PER_RECORD_MAX, VALUE_MAX_BYTES},
        refusal::Refusal,
    },
    operations::view,
    peer::{
        incarnation,
        log::{self, OwnLog},
        relationship::Relationship,
    },
    step::{
        command::Page,
        secret::StoredKey,
        table::{EntryPart, Key},
        tx::Tx,
    },
    wire::body::entry_aad,
};
use allod_sim::{World, scenario::set};

use super::restore::{backup, lent};

#[test]
fn how_far_each_has_the_others_log_is_shown() {
    let mut world = World::seeded(131);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    world.settle();
    let before = world.peer(alice, shop).our_sequence;
    world.grant(alice, shop, ["contact/me/city"]);
    world.settle();
    let ours = world.peer(alice, shop);
    let theirs = world.peer(shop, alice);

    // The grant with its keys, and the value.
    assert_eq!((ours.our_sequence, ours.queued), (before + 2, 0));
    assert_eq!(
        (ours.our_sequence, ours.their_sequence),
        (theirs.their_sequence, theirs.our_sequence)
    );

    world.stop(shop);
    world.settle();
    world.grant(alice, shop, ["contact/me/city"]);
    let now = world.peer(alice, shop);
    assert_eq!(now.queued, now.our_sequence - ours.our_sequence);
    assert!(now.queued > 0);
}

#[test]
fn what_was_acknowledged_is_there_after_a_crash() {
    let mut world = World::seeded(120);
    let alice = world.person("alice");
    for number in 0..100 {
        world.set(
            alice,
            &format!("contact/c{number}/name"),
            &format!("name {number}"),
        );
        if number % 10 == 9 {
            world.crash(alice);
            world.start(alice);
        }
    }

    for number in 0..100 {
        assert_eq!(
            world.own_text(alice, &format!("contact/c{number}/name")),
            format!("name {number}")
        );
    }
    world.verify(alice);
}

#[test]
fn both_sides_logs_verify_after_a_busy_day() {
    let mut world = World::seeded(121);
    let (alice, shop) = world.paired("alice", "shop");
    for round in 0..10 {
        world.set(alice, "contact/me/city", &format!("city {round}"));
        let grant = world.grant(alice, shop, ["contact/me/city"]);
        world.settle();
        world.text(shop, alice, "contact/me/city");
        world.settle();
        world.revoke(alice, &grant);
        world.settle();
        if round % 3 == 0 {
            world.crash(shop);
            world.start(shop);
            world.settle();
        }
    }

    world.verify(alice);
    world.verify(shop);
}

/// The key of an entry's body, as its row holds it.
#[derive(serde::Serialize, serde::Deserialize)]
struct BodyKey(StoredKey);

impl Coded for BodyKey {}

/// What `verify` finds after somebody with Alice's disk and vault did this to her log to the shop.
fn found_after(harm: impl FnOnce(&mut Tx<'_>, &Relationship)) -> Vec<&'static str> {
    let mut world = World::seeded(122);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    world.grant(alice, shop, ["contact/me/city"]);
    world.settle();
    world.set(alice, "contact/me/city", "Lyon");
    world.settle();
    let now_us = world.now_us;
    let node = &mut world.nodes[alice.0];
    let vault = node.vault();
    let now = node.now(now_us);
    let mut tx = Tx::new(&node.disk, &vault, &mut node.rng, now);
    let relationship = Relationship::resolve(&tx, "shop").unwrap();
    assert!(
        log::load_own(&tx, &relationship).unwrap().next_sequence > 4,
        "there are entries before and after the second"
    );

    harm(&mut tx, &relationship);
    let (writes, _) = tx.finish();
    node.disk.commit(&writes).unwrap();
    let view = world.run_ok(alice, view::Verify { peer: None });
    assert_eq!(view.ok, view.gaps.is_empty());
    view.gaps.into_iter().map(|(gap, _)| gap).collect()
}

#[test]
fn a_check_of_the_logs_says_what_is_wrong_with_them() {
    let header = |with: &Relationship, sequence| {
        Key::entry(
            with.id.scope(with.my_first_log),
            sequence,
            EntryPart::Header,
        )
    };
    let body =
        |with: &Relationship| Key::entry(with.id.scope(with.my_first_log), 2, EntryPart::Body);
    let key =
        |with: &Relationship| Key::entry_key(with.id.scope(with.my_first_log), 2, EntryPart::Body);
    assert_eq!(found_after(|_, _| {}), Vec::<&str>::new());
    assert_eq!(
        found_after(|tx, shop| tx.delete(&key(shop))),
        ["verify-body"],
        "what is signed does not open"
    );

    let sealed_anew = found_after(|tx, shop| {
        let of = log::load_header(tx, shop.id.scope(shop.my_first_log), 2)
            .unwrap()
            .unwrap();
        let BodyKey(stored) = tx.get(&key(shop)).unwrap().unwrap();
        let aad = entry_aad(b"body", &shop.tag, shop.my_first_log, 2, &of.previous);
        let sealed = tx.get_raw(&body(shop)).unwrap().unwrap();
        let plain = open(
            &stored.key(),
            Domain::EntryBody,
            &aad,
            &sealed,
            Padding::Padme,
        )
        .unwrap();

        let sealed = seal(
            &stored.key(),
            Domain::EntryBody,
            &aad,
            &plain,
            Padding::Padme,
            &mut *tx.rng,
        );
        tx.put_raw(&body(shop), sealed);
    });
    assert_eq!(
        sealed_anew,
        ["verify-body"],
        "what opens is not what is signed"
    );

    let missing = found_after(|tx, shop| tx.delete(&header(shop, 2)));
    assert_eq!(
        missing,
        ["verify-missing", "verify-broken"],
        "the one after it follows nothing"
    );

    let forged = found_after(|tx, shop| {
        let mut signed = tx.get_raw(&header(shop, 2)).unwrap().unwrap();
        *signed.last_mut().unwrap() ^= 1;
        tx.put_raw(&header(shop, 2), signed);
    });
    assert_eq!(forged, ["verify-signature", "verify-broken"]);

    let moved = found_after(|tx, shop| {
        let third = tx.get_raw(&header(shop, 3)).unwrap().unwrap();
        tx.put_raw(&header(shop, 2), third);
    });
    assert_eq!(
        moved,
        ["verify-broken", "verify-broken"],
        "in the place of another, and no longer before the next"
    );

    let headless = found_after(|tx, shop| {
        let key = Key::own_log(shop.id);
        let mut own: OwnLog = tx.get(&key).unwrap().unwrap();
        own.last_hash = [9; 32];
        tx.put(&key, &own);
    });
    assert_eq!(headless, ["verify-head"]);
}

#[test]
fn a_check_goes_through_the_logs_of_before_a_restore_too() {
    let (mut world, alice, _, _) = lent(123);
    let home = backup(&world, alice);
    world.stop_and_restore(alice, home);
    world.settle();
    world.verify(alice);
    let now_us = world.now_us;
    let node = &mut world.nodes[alice.0];
    let vault = node.vault();
    let now = node.now(now_us);
    let mut tx = Tx::new(&node.disk, &vault, &mut node.rng, now);
    let relationship = Relationship::resolve(&tx, "shop").unwrap();
    let logs = incarnation::all_logs(&tx, &relationship).unwrap();
    assert_eq!(logs.len(), 4, "two ended");

    for (former, _) in &logs[..2] {
        tx.delete(&Key::entry(
            relationship.id.scope(*former),
            1,
            EntryPart::Header,
        ));
    }

    let (writes, _) = tx.finish();
    node.disk.commit(&writes).unwrap();
    let view = world.run_ok(alice, view::Verify { peer: None });
    assert_eq!(
        view.gaps
            .iter()
            .filter(|(gap, _)| *gap == "verify-missing")
            .count(),
        2
    );
}

#[test]
fn a_check_counts_the_records_too() {
    let lost = found_after(|tx, _| tx.delete(&Key::meta("counts")));
    assert_eq!(lost, ["verify-counts"]);
}

#[test]
fn two_records_whose_names_read_alike_in_one_go_are_two() {
    let mut world = World::seeded(124);
    let alice = world.person("alice");
    // The values are long enough to get rows of their own.
    let [first, second] = ["first", "second"].map(|text| text.repeat(1_000));
    world.set(alice, "note/s1/text", &first);
    world.set(alice, "notes/1/text", &second);
    assert_eq!(world.own_text(alice, "note/s1/text"), first);
    world.remove(alice, "notes/1");
    assert_eq!(world.own_text(alice, "note/s1/text"), first);
}

#[test]
fn a_record_takes_so_many_fields_and_a_field_so_long_a_value_and_no_more() {
    let mut world = World::seeded(125);
    let alice = world.person("alice");
    for number in 0..FIELDS_PER_RECORD_MAX {
        world.set(alice, &format!("thing/wide/f{number}"), "x");
    }

    let more = world.try_run(alice, set("thing/wide/one-more", "x"));
    assert!(
        matches!(more, Err(Refusal::TooManyFields { .. })),
        "{more:?}"
    );

    let long = world.try_run(alice, set("thing/long/text", &"x".repeat(VALUE_MAX_BYTES)));
    assert!(
        matches!(long, Err(Refusal::ValueTooLarge { .. })),
        "{long:?}"
    );
}

#[test]
fn an_export_goes_on_page_by_page_to_the_last_record() {
    let mut world = World::seeded(126);
    let alice = world.person("alice");
    for number in 0..5 {
        world.set(alice, &format!("thing/t{number}/name"), "x");
    }

    let mut seen = Vec::new();
    let mut after = None;
    for _ in 0..3 {
        let command = view::Export {
            kind: None,
            page: Page { limit: 2, after },
        };
        let listing = world.run_ok(alice, command);
        seen.extend(listing.items.into_iter().map(|one| one.record.to_string()));
        after = listing.next;
    }

    seen.sort();
    let all: Vec<String> = (0..5).map(|number| format!("thing/t{number}")).collect();
    assert_eq!((seen, after), (all, None));
}
