//! Tests that a removal reaches the holders of copies, and leaves the old bytes unreadable.

use std::time::Duration;

use allod_imports_engine::commands::Import;
use allod_protocol::{
    model::{path::FieldName, refusal::Code, value::Value},
    operations::view,
    step::{
        command::{ImportItem, Mode},
        table::Table,
    },
};
use allod_sim::{
    World,
    disk_attacker::{any_contains, decrypt_all_rows},
    invariant::ObservedChange,
    network::NodeId,
    scenario::{GrantOptions, full_page, text_of},
};

fn cells(world: &World, node: NodeId) -> usize {
    world.nodes[node.0]
        .disk
        .rows()
        .keys()
        .filter(|key| Table::from_key(key) == Some(Table::Cells))
        .count()
}

#[test]
fn a_removed_field_is_dropped_by_its_holder_and_comes_back_under_a_fresh_key() {
    let mut world = World::seeded(80);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/name", "Alice");
    world.set(alice, "contact/me/city", "Paris");
    world.grant(alice, shop, ["contact/me/city"]);
    world.settle();
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Paris");

    world.remove(alice, "contact/me/city");
    world.settle();
    assert_eq!(
        world.refused(shop, alice, "contact/me/city"),
        Code::NotFound
    );
    assert_eq!(cells(&world, shop), 0);

    world.set(alice, "contact/me/city", "Lyon");
    world.settle();
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Lyon");
}

#[test]
fn a_removal_while_the_holder_is_away_reaches_it_when_it_is_back() {
    let mut world = World::seeded(81);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    world.set(alice, "transaction/1/amount", "1");
    world.set(alice, "transaction/2/amount", "2");
    world.grant(alice, shop, ["contact/me/city", "transaction/*/amount"]);
    world.settle();
    assert_eq!(cells(&world, shop), 3);

    world.stop(shop);
    world.settle();
    world.remove(alice, "contact/me");
    world.remove(alice, "transaction/1");
    world.start(shop);
    world.run_for(Duration::from_secs(400));
    assert_eq!(cells(&world, shop), 1);
    assert_eq!(world.column(shop, alice, "transaction", "amount"), ["2"]);
}

/// What the company was ever handed over.
fn got(world: &World, company: NodeId) -> usize {
    let cells = |seen: &&(u64, NodeId, ObservedChange)| {
        seen.1 == company && matches!(seen.2, ObservedChange::Cell { .. })
    };
    world.seen.iter().flatten().filter(cells).count()
}

/// A company that is paired with Alice, and four values that she keeps.
fn with_four_values(seed: u64) -> (World, NodeId, NodeId) {
    let mut world = World::seeded(seed);
    let (alice, shop) = world.paired("alice", "shop");
    for path in [
        "contact/me/city",
        "contact/me/street",
        "transaction/1/amount",
        "transaction/2/amount",
    ] {
        world.set(alice, path, "kept");
    }

    world.settle();
    world.seen = Some(Vec::new());
    (world, alice, shop)
}

const LENT: [&str; 3] = [
    "contact/me/city",
    "contact/me/street",
    "transaction/*/amount",
];

#[test]
fn what_was_removed_before_it_arrived_never_leaves() {
    for mode in [Mode::Follow, Mode::Once] {
        let (mut world, alice, shop) = with_four_values(86);
        // The link is dead and nobody has noticed, so what is sent now stays in flight.
        world.cut(alice, shop);
        world.grant_on(
            alice,
            shop,
            LENT,
            GrantOptions {
                mode,
                ..GrantOptions::default()
            },
        );
        assert!(world.rows(alice, Table::Flights) > 1);

        world.remove(alice, "contact/me/city");
        world.remove(alice, "transaction/1");
        world.run_for(Duration::from_secs(120));
        world.heal();
        world.run_for(Duration::from_secs(700));
        assert_eq!(world.text(shop, alice, "contact/me/street"), "kept");
        assert_eq!(world.column(shop, alice, "transaction", "amount"), ["kept"]);
        assert_eq!(
            world.refused(shop, alice, "contact/me/city"),
            Code::NotFound
        );
        assert_eq!(got(&world, shop), 2, "{mode:?}");
        world.verify(alice);
        world.verify(shop);
    }
}

#[test]
fn what_was_removed_after_it_arrived_and_before_that_was_known_is_dropped() {
    for mode in [Mode::Follow, Mode::Once] {
        let (mut world, alice, shop) = with_four_values(87);
        let command = world.grant_command(
            alice,
            shop,
            &LENT,
            &GrantOptions {
                mode,
                ..GrantOptions::default()
            },
        );
        world.submit(alice, command);
        while got(&world, shop) == 0 {
            world.step();
        }

        world.cut(alice, shop);
        assert_eq!(got(&world, shop), 4);
        assert!(world.rows(alice, Table::Flights) > 1, "Alice does not know");

        world.remove(alice, "contact/me/city");
        world.remove(alice, "transaction/1");
        world.run_for(Duration::from_secs(120));
        world.heal();
        world.run_for(Duration::from_secs(700));
        assert_eq!(cells(&world, shop), 2, "{mode:?}");
        assert_eq!(world.text(shop, alice, "contact/me/street"), "kept");
        assert_eq!(
            world.refused(shop, alice, "contact/me/city"),
            Code::NotFound
        );
    }
}

#[test]
fn what_was_lent_once_and_arrived_outlives_a_removal() {
    let (mut world, alice, shop) = with_four_values(88);
    world.grant_on(
        alice,
        shop,
        LENT,
        GrantOptions {
            mode: Mode::Once,
            ..GrantOptions::default()
        },
    );
    world.settle();
    world.remove(alice, "contact/me/city");
    world.settle();
    assert_eq!(world.text(shop, alice, "contact/me/city"), "kept");
}

#[test]
fn a_record_made_again_goes_on_with_its_versions() {
    let mut world = World::seeded(82);
    let (alice, shop) = world.paired("alice", "shop");
    let first = world.set(alice, "transaction/1/amount", "1");
    world.grant(alice, shop, ["transaction/*/amount"]);
    world.settle();
    world.remove(alice, "transaction/1");
    let second = world.set(alice, "transaction/1/amount", "one");
    assert!(second > first);
    world.settle();
    assert_eq!(world.column(shop, alice, "transaction", "amount"), ["one"]);
}

#[test]
fn after_a_removal_old_bytes_and_the_present_vault_open_nothing_of_it() {
    let mut world = World::seeded(83);
    let alice = world.person("alice");
    world.nodes[alice.0].disk.record_all_writes();
    for (path, text) in [
        ("contact/me/city", "CANARY-FIRST"),
        ("contact/me/city", "CANARY-SECOND"),
        ("contact/me/note", "KEPT-NOTE"),
    ] {
        world.set(alice, path, text);
    }

    let vault = world.nodes[alice.0].vault();
    let found = decrypt_all_rows(&world.nodes[alice.0].disk, &vault);
    for text in ["CANARY-FIRST", "CANARY-SECOND", "KEPT-NOTE"] {
        assert!(
            any_contains(text, &found),
            "the attack opens what is not removed: {text}"
        );
    }

    world.remove(alice, "contact/me/city");
    world.settle();
    let vault = world.nodes[alice.0].vault();
    let found = decrypt_all_rows(&world.nodes[alice.0].disk, &vault);
    assert!(any_contains("KEPT-NOTE", &found));

    for text in ["CANARY-FIRST", "CANARY-SECOND"] {
        assert!(!any_contains(text, &found), "{text} still opens");
    }
    assert_eq!(world.own_text(alice, "contact/me/note"), "KEPT-NOTE");
}

#[test]
fn a_value_removed_while_its_bucket_is_being_rotated_is_gone_too() {
    let mut world = World::seeded(84);
    let alice = world.person("alice");
    world.nodes[alice.0].disk.record_all_writes();
    world.set(alice, "contact/me/city", "CANARY-FIRST");
    world.submit(
        alice,
        allod_sim::scenario::set("contact/me/note", "KEPT-NOTE"),
    );
    world.remove(alice, "contact/me/city");

    // While the rotation runs, the same record gets and loses another value, under the key that is
    // new already.
    world.set(alice, "contact/me/city", "CANARY-SECOND");
    world.remove(alice, "contact/me/city");
    world.settle();
    let vault = world.nodes[alice.0].vault();
    let found = decrypt_all_rows(&world.nodes[alice.0].disk, &vault);
    for text in ["CANARY-FIRST", "CANARY-SECOND"] {
        assert!(!any_contains(text, &found), "{text} still opens");
    }
    assert!(any_contains("KEPT-NOTE", &found));
}

#[test]
fn a_rotation_survives_a_crash_at_every_boundary() {
    let mut crashes = 0;
    for boundary in 0..400 {
        let mut world = World::seeded(85);
        let alice = world.person("alice");
        world.nodes[alice.0].disk.record_all_writes();
        for number in 0..20 {
            world.set(alice, &format!("contact/c{number}/city"), "Paris");
        }

        world.set(alice, "contact/me/city", "CANARY");
        world.set(alice, "contact/me/note", "KEPT-NOTE");
        world.remove(alice, "contact/me/city");
        world.crash_after(alice, boundary);
        world.settle();
        let crashed = world.recover(alice);
        crashes += u32::from(crashed);
        world.settle();
        assert_eq!(
            world.own_text(alice, "contact/me/note"),
            "KEPT-NOTE",
            "boundary {boundary}"
        );
        assert_eq!(world.own_text(alice, "contact/c7/city"), "Paris");

        world.verify(alice);
        let vault = world.nodes[alice.0].vault();
        assert!(
            (0..=255).all(|bucket| vault.bucket(bucket).previous().is_none()),
            "boundary {boundary}"
        );
        assert!(
            !any_contains(
                "CANARY",
                &decrypt_all_rows(&world.nodes[alice.0].disk, &vault)
            ),
            "boundary {boundary}"
        );

        if !crashed {
            break;
        }
    }
    assert!(crashes > 10, "{crashes} crashes");
}

#[test]
fn a_record_that_is_imported_again_reaches_whoever_missed_its_removal() {
    let mut world = World::seeded(89);
    let (alice, shop) = world.paired("alice", "shop");
    let import = |world: &mut World, text: &str| {
        let fields = vec![(FieldName::parse("amount").unwrap(), Value::text(text))];
        let items = vec![ImportItem::new("transaction/1".parse().unwrap(), fields)];
        world.run_ok(alice, Import::new(items, "bank.csv"));
    };
    import(&mut world, "old");
    world.grant(alice, shop, ["transaction/*/amount"]);
    world.settle();
    world.stop(shop);
    world.settle();
    world.remove(alice, "transaction/1");
    import(&mut world, "new");
    world.start(shop);
    world.run_for(Duration::from_secs(400));
    assert_eq!(world.column(shop, alice, "transaction", "amount"), ["new"]);
}

#[test]
fn however_many_versions_a_field_has_all_outlive_the_removal_of_another() {
    let mut world = World::seeded(90);
    let alice = world.person("alice");
    world.set(alice, "contact/me/city", "Paris");
    let notes: Vec<String> = (0..300).map(|number| format!("note {number}")).collect();
    for note in &notes {
        world.set(alice, "contact/me/note", note);
    }

    // All of the record's rows are sealed anew.
    world.remove(alice, "contact/me/city");
    world.settle();
    let history = view::History {
        path: "contact/me/note".parse().unwrap(),
        page: full_page(),
    };
    let versions = world.run_ok(alice, history);
    let kept: Vec<String> = versions
        .items
        .iter()
        .rev()
        .map(|view| text_of(&view.value))
        .collect();
    assert_eq!(kept, notes, "newest first");
}
