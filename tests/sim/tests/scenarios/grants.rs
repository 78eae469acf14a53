//! Tests of lending in each mode, by column, to several companies and in both directions.

use std::time::Duration;

use allod_imports_engine::{commands::Import, page::ImportPage};
use allod_protocol::{
    model::{
        limits::{LEASE_MAX, LEASE_MIN, PREVIEW_MAX_VALUES, SELECTORS_MAX},
        path::{FieldName, Path, RecordPath},
        refusal::{Code, Refusal},
        value::Value,
    },
    operations::view,
    step::{
        command::{
            self, Consent, Delivery, Direction, GrantState, ImportItem, Mode, OnMissingField,
            PurgeState,
        },
        table::Table,
    },
};
use allod_sim::{
    World,
    network::NodeId,
    scenario::{GrantOptions, set},
    world::CommandResult,
};

const DAY: Duration = Duration::from_secs(86_400);

fn mode(mode: Mode) -> GrantOptions {
    GrantOptions {
        mode,
        ..GrantOptions::default()
    }
}

#[test]
fn a_company_reads_what_is_lent_follows_changes_and_nothing_after_the_revocation() {
    let mut world = World::seeded(7);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    let grant = world.grant(alice, shop, ["contact/me/city"]);
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Paris");

    world.set(alice, "contact/me/city", "Lyon");
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Lyon");
    world.revoke(alice, &grant);
    world.set(alice, "contact/me/city", "Marseille");
    world.settle();
    assert_eq!(world.refused(shop, alice, "contact/me/city"), Code::Revoked);
    assert_eq!(world.known_to(shop, "contact/me/city"), ["Paris", "Lyon"]);
    assert_eq!(world.own_text(alice, "contact/me/city"), "Marseille");
    world.verify(alice);
    world.verify(shop);
}

#[test]
fn pairing_grants_nothing() {
    let mut world = World::seeded(8);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    world.settle();
    assert_eq!(world.refused(shop, alice, "contact/me/city"), Code::NoGrant);
    assert!(world.grants(alice, Direction::Given).is_empty());
    assert!(world.grants(shop, Direction::Held).is_empty());
}

#[test]
fn only_what_was_lent_can_be_read() {
    let mut world = World::seeded(9);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    world.set(alice, "contact/me/street", "3 rue des Lilas");
    world.grant(alice, shop, ["contact/me/city"]);
    world.settle();
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Paris");
    assert_eq!(
        world.refused(shop, alice, "contact/me/street"),
        Code::NoGrant
    );
    assert_eq!(
        world.refused(shop, alice, "contact/you/city"),
        Code::NoGrant
    );
}

fn cells(world: &World, node: NodeId) -> usize {
    world.nodes[node.0]
        .disk
        .rows()
        .keys()
        .filter(|key| Table::from_key(key) == Some(Table::Cells))
        .count()
}

#[test]
fn the_three_modes_differ() {
    let mut world = World::seeded(10);
    let (alice, shop) = world.paired("alice", "shop");
    for field in ["follow", "once", "reference"] {
        world.set(alice, &format!("contact/me/{field}"), "old");
    }
    world.grant_on(alice, shop, ["contact/me/follow"], mode(Mode::Follow));
    world.grant_on(alice, shop, ["contact/me/once"], mode(Mode::Once));
    world.settle();
    assert_eq!(cells(&world, shop), 2);
    world.grant_on(alice, shop, ["contact/me/reference"], mode(Mode::Reference));
    for field in ["follow", "once", "reference"] {
        assert_eq!(
            world.text(shop, alice, &format!("contact/me/{field}")),
            "old"
        );
        world.set(alice, &format!("contact/me/{field}"), "new");
    }
    world.settle();
    assert_eq!(world.text(shop, alice, "contact/me/follow"), "new");
    assert_eq!(world.text(shop, alice, "contact/me/once"), "old");
    assert_eq!(world.text(shop, alice, "contact/me/reference"), "new");
    assert_eq!(
        cells(&world, shop),
        2,
        "a reference leaves no cell at the company's"
    );

    world.stop(alice);
    world.settle();
    assert_eq!(world.text(shop, alice, "contact/me/follow"), "new");
    assert_eq!(world.text(shop, alice, "contact/me/once"), "old");
    assert_eq!(
        world.refused(shop, alice, "contact/me/reference"),
        Code::Unreachable
    );
}

#[test]
fn once_is_the_version_of_the_moment_of_lending_also_if_the_peer_was_away() {
    let mut world = World::seeded(11);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    world.set(alice, "transaction/1/amount", "1");
    world.set(alice, "transaction/2/amount", "2");
    world.stop(shop);
    world.settle();
    let once = world.grant_command(
        alice,
        shop,
        &["contact/me/city", "transaction/*/amount"],
        &mode(Mode::Once),
    );
    let (_, told) = world.run_with_delivery(alice, once).unwrap();
    assert_eq!(told[0].state, Delivery::Queued);

    world.set(alice, "contact/me/city", "Lyon");
    world.set(alice, "transaction/1/amount", "100");
    world.set(alice, "transaction/3/amount", "3");
    world.crash(alice);
    world.start(alice);
    world.start(shop);
    world.run_for(Duration::from_secs(400));
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Paris");
    assert_eq!(
        world.column(shop, alice, "transaction", "amount"),
        ["1", "2"]
    );
    assert_eq!(world.known_to(shop, "contact/me/city"), ["Paris"]);
}

#[test]
fn once_is_the_version_of_the_moment_of_lending_also_if_the_clock_was_set_back() {
    let mut world = World::seeded(18);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    world.set_clock_ahead(alice, 3 * 3_600_000);
    world.run_for(Duration::from_secs(60));
    world.set(alice, "contact/me/city", "Lyon");
    world.set_clock_ahead(alice, 0);
    world.run_for(Duration::from_secs(60));
    world.grant_on(alice, shop, ["contact/me/city"], mode(Mode::Once));
    world.run_for(Duration::from_secs(300));
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Lyon");
}

#[test]
fn what_is_lent_once_and_cut_again_is_still_the_version_of_the_moment() {
    let mut world = World::seeded(19);
    let (alice, shop) = world.paired("alice", "shop");
    for path in [
        "contact/me/city",
        "contact/me/street",
        "transaction/1/amount",
        "transaction/2/amount",
    ] {
        world.set(alice, path, "old");
    }

    world.stop(shop);
    world.settle();
    let all = [
        "contact/me/city",
        "contact/me/street",
        "transaction/*/amount",
        "transaction/*/id",
    ];
    world.grant_on(alice, shop, all, mode(Mode::Once));

    // When a payload is rebuilt, the lent version is told from newer ones by its time.
    world.run_for(Duration::from_millis(10));
    for path in [
        "contact/me/city",
        "transaction/1/amount",
        "transaction/3/amount",
    ] {
        world.set(alice, path, "newer");
    }

    // The payload that holds the street is withdrawn, and the rest is rebuilt when the shop is
    // back.
    world.revoke_fields(alice, shop, &["contact/me/street"]);
    world.start(shop);
    world.run_for(Duration::from_secs(400));
    assert_eq!(world.text(shop, alice, "contact/me/city"), "old");
    assert_eq!(
        world.column(shop, alice, "transaction", "amount"),
        ["old", "old"]
    );
    assert_eq!(
        world.column(shop, alice, "transaction", "id"),
        ["1", "2"],
        "those that there were"
    );
}

#[test]
fn a_column_brings_later_records_too_and_no_record_ids() {
    let mut world = World::seeded(12);
    let (alice, bank) = world.paired("alice", "bank");
    for day in 10..30 {
        world.set(
            alice,
            &format!("transaction/2026-03-{day}/amount"),
            &format!("{day}.50"),
        );
    }

    world.grant(alice, bank, ["transaction/*/amount"]);
    world.settle();
    let expected: Vec<String> = (10..30).map(|day| format!("{day}.50")).collect();
    assert_eq!(world.column(bank, alice, "transaction", "amount"), expected);

    let listed = world.list_lent(bank, alice, "transaction");
    assert!(
        listed
            .iter()
            .all(|(id, _)| id.starts_with("transaction/p-")),
        "{listed:?}"
    );

    world.set(alice, "transaction/2026-04-01/amount", "99.50");
    world.settle();
    assert!(
        world
            .column(bank, alice, "transaction", "amount")
            .contains(&"99.50".to_owned())
    );
    assert_eq!(
        world.refused(bank, alice, "transaction/2026-04-01/amount"),
        Code::NoGrant
    );
}

#[test]
fn two_companies_see_one_record_under_different_pseudonyms() {
    let mut world = World::seeded(13);
    let (alice, bank) = world.paired("alice", "bank");
    let shop = world.company("shop");
    world.pair(alice, shop);
    world.set(alice, "transaction/7/amount", "7");
    world.grant(alice, bank, ["transaction/*/amount"]);
    world.grant(alice, shop, ["transaction/*/amount"]);
    world.settle();
    let at_bank = world.list_lent(bank, alice, "transaction");
    let at_shop = world.list_lent(shop, alice, "transaction");
    assert_eq!((at_bank.len(), at_shop.len()), (1, 1));
    assert_ne!(at_bank[0].0, at_shop[0].0);
}

#[test]
fn a_column_of_ids_tells_the_ids_that_it_lends() {
    let mut world = World::seeded(14);
    let (alice, bank) = world.paired("alice", "bank");
    world.set(alice, "transaction/rent/amount", "700");
    world.grant(alice, bank, ["transaction/*/id"]);
    world.settle();
    assert_eq!(world.column(bank, alice, "transaction", "id"), ["rent"]);

    world.set(alice, "transaction/food/amount", "30");
    world.settle();
    assert_eq!(
        world.column(bank, alice, "transaction", "id"),
        ["food", "rent"]
    );

    let record: RecordPath = "transaction/food".parse().unwrap();
    world.remove(alice, &record.to_string());
    world.settle();
    assert_eq!(world.column(bank, alice, "transaction", "id"), ["rent"]);
}

#[test]
fn one_change_reaches_three_companies_and_revoking_one_leaves_two() {
    let mut world = World::seeded(15);
    let alice = world.person("alice");
    let companies: Vec<NodeId> = ["bank", "shop", "post"]
        .map(|name| world.company(name))
        .to_vec();
    world.set(alice, "contact/me/city", "Paris");
    let mut grants = Vec::new();
    for company in &companies {
        world.pair(alice, *company);
        grants.push(world.grant(alice, *company, ["contact/me/city"]));
    }

    world.set(alice, "contact/me/city", "Lyon");
    world.settle();
    for company in &companies {
        assert_eq!(world.text(*company, alice, "contact/me/city"), "Lyon");
    }

    world.revoke(alice, &grants[1]);
    world.set(alice, "contact/me/city", "Nice");
    world.settle();
    assert_eq!(world.text(companies[0], alice, "contact/me/city"), "Nice");
    assert_eq!(
        world.refused(companies[1], alice, "contact/me/city"),
        Code::Revoked
    );
    assert_eq!(world.text(companies[2], alice, "contact/me/city"), "Nice");
}

#[test]
fn the_company_lends_back_what_it_knows() {
    let mut world = World::seeded(16);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(shop, "transaction/order-7/amount", "42.00");
    world.grant(shop, alice, ["transaction/order-7/amount"]);
    world.settle();
    let field = world
        .read(alice, shop, "transaction/order-7/amount")
        .unwrap();
    assert_eq!(field.value.to_string(), "42.00");
    assert_eq!(field.source, "peer:shop");
    assert_eq!(world.grants(alice, Direction::Held).len(), 1);
    assert_eq!(world.grants(shop, Direction::Given).len(), 1);
}

#[test]
fn a_holder_that_is_cut_off_stops_reading_at_the_end_of_the_grant() {
    let mut world = World::seeded(17);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    let terms = GrantOptions {
        mode: Mode::Once,
        until: Some(Duration::from_secs(60)),
        lease: None,
    };
    let grant = world.grant_on(alice, shop, ["contact/me/city"], terms);
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Paris");

    world.cut(alice, shop);
    world.run_for(Duration::from_secs(61));
    assert_eq!(world.refused(shop, alice, "contact/me/city"), Code::Expired);
    assert_eq!(world.grant_of(shop, &grant).state, GrantState::Expired);
}

#[test]
fn a_grant_ends_at_its_end_on_both_sides_and_is_purged() {
    let mut world = World::seeded(17);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    let terms = GrantOptions {
        until: Some(Duration::from_secs(60)),
        ..GrantOptions::default()
    };
    let grant = world.grant_on(alice, shop, ["contact/me/city"], terms);
    world.run_for(Duration::from_secs(30));
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Paris");

    world.run_for(Duration::from_secs(31));
    assert_eq!(world.refused(shop, alice, "contact/me/city"), Code::Expired);
    assert_eq!(world.grant_of(alice, &grant).state, GrantState::Expired);

    world.set(alice, "contact/me/city", "Lyon");
    world.run_for(2 * DAY);
    assert_eq!(world.known_to(shop, "contact/me/city"), ["Paris"]);
    assert_eq!(
        cells(&world, shop),
        0,
        "a head dated after the end confirms it, and the cell goes"
    );

    let refused = world
        .try_run(alice, command::RevokeGrant { grant })
        .unwrap_err();
    assert_eq!(refused.code(), Code::Conflict);
}

#[test]
fn a_reference_is_read_sixty_times_an_hour_and_no_more() {
    let mut world = World::seeded(18);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    let grant = world.grant_on(alice, shop, ["contact/me/city"], mode(Mode::Reference));
    world.settle();

    // The count resets every hour, so the test starts on the hour.
    let to_the_hour = 3_600_000 - world.wall_clock(alice).as_millis() % 3_600_000;
    world.run_for(Duration::from_millis(to_the_hour + 1_000));
    let mut reads = 0;
    let refused = loop {
        match world.read(shop, alice, "contact/me/city") {
            Ok(_) => reads += 1,
            Err(refusal) => break refusal,
        }
    };
    assert_eq!(reads, 60);
    assert!(
        matches!(refused, Refusal::TooManyReads { most: 60, .. }),
        "{refused:?}"
    );

    world.run_for(Duration::from_secs(3_600));
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Paris");
    // Two of one grant in one command count as two.
    let twice = |world: &mut World| {
        let from = Some("alice".to_owned());
        world.try_run(
            shop,
            command::Get::new(
                vec![Path::Field("contact/me/city".parse().unwrap()); 2],
                from,
            ),
        )
    };

    for _ in 0..29 {
        twice(&mut world).unwrap();
    }

    let refused = twice(&mut world);
    assert!(
        matches!(refused, Err(Refusal::TooManyReads { most: 60, .. })),
        "{refused:?}"
    );
    assert_eq!(
        world.text(shop, alice, "contact/me/city"),
        "Paris",
        "one is left"
    );

    let (_, entries, _) = world.run_ok(alice, view::GrantDetail { grant });
    let served = entries
        .iter()
        .filter(|entry| entry.summary.0 == "log-served")
        .count();
    assert_eq!(served, 120, "each is shown with its grant");
}

#[test]
fn more_entries_than_a_message_holds_all_arrive() {
    let mut world = World::seeded(19);
    let (alice, shop) = world.paired("alice", "shop");
    world.stop(shop);
    world.settle();
    for number in 0..400 {
        world.set(
            alice,
            &format!("contact/me/f{number}"),
            &format!("value {number}"),
        );
    }

    for number in 0..400 {
        let field = format!("contact/me/f{number}");
        world.grant_with_view(alice, shop, &[&field], GrantOptions::default());
    }

    world.start(shop);
    world.run_for(Duration::from_secs(400));
    for number in 0..400 {
        assert_eq!(
            world.text(shop, alice, &format!("contact/me/f{number}")),
            format!("value {number}")
        );
    }
    world.verify(shop);
}

#[test]
fn a_long_column_arrives_whole_while_it_changes() {
    let mut world = World::seeded(20);
    let (alice, bank) = world.paired("alice", "bank");
    for number in 0..2_500 {
        world.submit(
            alice,
            set(
                &format!("transaction/{number:05}/amount"),
                &format!("{number:05}"),
            ),
        );
        if number % 100 == 0 {
            world.run_for(Duration::from_secs(1));
        }
    }

    world.settle();
    world.grant(alice, bank, ["transaction/*/amount"]);
    world.set(alice, "transaction/02499/amount", "changed");
    world.set(alice, "transaction/00000/amount", "changed too");
    world.set(alice, "transaction/new/amount", "fresh");
    world.settle();
    let column = world.column(bank, alice, "transaction", "amount");
    assert_eq!(column.len(), 2_501);

    for text in ["changed", "changed too", "fresh"] {
        assert!(column.contains(&text.to_owned()), "{text}");
    }
}

#[test]
fn a_value_of_the_largest_size_is_lent() {
    let mut world = World::seeded(21);
    let (alice, shop) = world.paired("alice", "shop");
    let large = "x".repeat(255 * 1024);
    for field in ["one", "two", "three"] {
        world.set(alice, &format!("document/scan/{field}"), &large);
    }

    world.grant(
        alice,
        shop,
        [
            "document/scan/one",
            "document/scan/two",
            "document/scan/three",
        ],
    );
    world.settle();

    for field in ["one", "two", "three"] {
        assert_eq!(
            world
                .text(shop, alice, &format!("document/scan/{field}"))
                .len(),
            large.len()
        );
    }
}

#[test]
fn an_idle_world_sleeps() {
    let mut world = World::seeded(22);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    world.grant(alice, shop, ["contact/me/city"]);
    world.settle();
    let before = world.steps;
    world.run_for(DAY);
    assert!(
        world.steps - before < 500,
        "{} steps in an idle day",
        world.steps - before
    );
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Paris");
}

#[test]
fn a_lease_is_neither_shorter_than_the_shortest_nor_longer_than_the_longest() {
    let mut world = World::seeded(96);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    let mut lend = |lease| {
        let terms = GrantOptions {
            lease: Some(lease),
            ..GrantOptions::default()
        };
        let command = world.grant_command(alice, shop, &["contact/me/city"], &terms);
        world.command(alice, command)
    };
    let moment = Duration::from_millis(1);

    for outside in [LEASE_MIN - moment, LEASE_MAX + moment] {
        assert!(
            matches!(
                lend(outside),
                CommandResult::Answer(Err(Refusal::BadLease { .. }))
            ),
            "{outside:?}"
        );
    }

    for within in [LEASE_MIN, LEASE_MAX] {
        assert!(
            matches!(lend(within), CommandResult::Answer(Ok(_))),
            "{within:?}"
        );
    }
}

#[test]
fn an_entry_that_is_more_than_a_messages_share_arrives_by_itself() {
    // The first value leaves some or hardly any space in its entry, and the second has the largest
    // size.
    for first in [180 * 1024, 250 * 1024] {
        let mut world = World::seeded(97);
        let (alice, shop) = world.paired("alice", "shop");
        let sizes = [("one", first), ("two", 255 * 1024)];
        for (field, size) in sizes {
            world.set(alice, &format!("document/scan/{field}"), &"x".repeat(size));
        }

        world.grant(alice, shop, ["document/scan/one", "document/scan/two"]);
        world.settle();
        for (field, size) in sizes {
            assert_eq!(
                world
                    .text(shop, alice, &format!("document/scan/{field}"))
                    .len(),
                size
            );
        }
    }
}

#[test]
fn what_an_import_corrects_reaches_whoever_follows_it() {
    let mut world = World::seeded(102);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Pariss");
    world.grant(alice, shop, ["contact/me/city"]);
    world.settle();
    let fields = vec![(FieldName::parse("city").unwrap(), Value::text("Paris"))];
    let items = vec![ImportItem::new("contact/me".parse().unwrap(), fields)];
    let page = ImportPage {
        items,
        is_me: true,
        consent: Consent::Given,
        ..ImportPage::default()
    };
    world.run_ok(alice, Import { page });
    world.settle();
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Paris");
}

#[test]
fn what_has_left_in_part_is_not_said_to_be_delivered() {
    let mut world = World::seeded(103);
    let (alice, shop) = world.paired("alice", "shop");
    let paths = ["contact/me/city", "contact/me/street"];
    for path in paths {
        world.set(alice, path, "old");
        world.grant(alice, shop, [path]);
    }

    world.settle();
    // The city is on its way when both change: its newer value waits for that, and the street's
    // leaves at once.
    world.submit(alice, set(paths[0], "newer"));
    let items = paths.map(|path| set(path, "newest").items.remove(0));
    let (_, told) = world
        .run_with_delivery(
            alice,
            command::Set {
                items: items.to_vec(),
                about: Vec::new(),
            },
        )
        .unwrap();
    assert_eq!(told[0].state, Delivery::Queued);

    world.settle();
    assert_eq!(
        paths.map(|path| world.text(shop, alice, path)),
        ["newest", "newest"]
    );
}

#[test]
fn nothing_is_lent_on_terms_that_cannot_be() {
    let mut world = World::seeded(98);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    let fields: Vec<String> = (0..=SELECTORS_MAX)
        .map(|number| format!("contact/me/f{number}"))
        .collect();
    let many: Vec<&str> = fields.iter().map(String::as_str).collect();
    let mut refused = |selectors: &[&str], until| {
        let command = world.grant_command(
            alice,
            shop,
            selectors,
            &GrantOptions {
                until,
                ..GrantOptions::default()
            },
        );
        world.try_run(alice, command).unwrap_err()
    };

    for selectors in [&[][..], &["contact/me/city", "contact/me/city"], &many] {
        assert!(
            matches!(refused(selectors, None), Refusal::BadSelection { .. }),
            "{} selectors",
            selectors.len()
        );
    }
    assert_eq!(
        refused(&["contact/me/city"], Some(Duration::ZERO)),
        Refusal::BadEnd {},
        "it ends before it begins"
    );
    assert_eq!(
        refused(&["contact/me/city", "contact/me/street"], None).code(),
        Code::NotFound,
        "it has no street"
    );

    let terms = GrantOptions {
        mode: Mode::Reference,
        until: None,
        lease: Some(DAY),
    };
    let command = world.grant_command(alice, shop, &["contact/me/city"], &terms);
    let refused = world.try_run(alice, command).unwrap_err();
    assert_eq!(refused.id(), "no-lease", "a live read leaves no copy");
    assert!(world.stored_grants(alice, Direction::Given).is_empty());

    for selectors in [&[][..], &["contact/me/city", "contact/me/city"], &many] {
        let lending = world
            .grant_command(alice, shop, selectors, &GrantOptions::default())
            .lending;
        let shown = world.try_run(
            alice,
            view::Preview {
                peer: None,
                selectors: lending.selectors,
                missing: OnMissingField::Refuse,
                purpose: None,
                address: None,
            },
        );
        assert!(
            matches!(shown, Err(Refusal::BadSelection { .. })),
            "nor shown: {shown:?}"
        );
    }
}

#[test]
fn what_arrived_lies_ready_no_more() {
    let mut world = World::seeded(99);
    let (alice, shop) = world.paired("alice", "shop");
    for path in ["contact/me/city", "transaction/1/amount"] {
        world.set(alice, path, "old");
    }

    world.grant(alice, shop, ["contact/me/city", "transaction/*/amount"]);
    world.settle();
    world.set(alice, "contact/me/city", "new");
    world.settle();
    assert_eq!(world.text(shop, alice, "contact/me/city"), "new");

    let keys = world.nodes[alice.0].disk.rows().keys();
    let payloads = keys
        .filter(|key| Table::from_key(key) == Some(Table::Entries) && key.last() == Some(&2))
        .count();
    assert_eq!((payloads, world.rows(alice, Table::Flights)), (0, 0));
    assert_eq!(
        world.stored_grants(alice, Direction::Given)[0].unacknowledged,
        Vec::<u64>::new()
    );
}

#[test]
fn the_end_of_a_grant_destroys_the_owners_keys_and_withdraws_what_was_not_fetched() {
    let mut world = World::seeded(101);
    let (alice, shop) = world.paired("alice", "shop");
    for path in ["contact/me/city", "contact/me/street"] {
        world.set(alice, path, "Paris");
    }

    let terms = |mode| GrantOptions {
        mode,
        until: Some(Duration::from_secs(60)),
        lease: None,
    };
    let fetched = world.grant_on(alice, shop, ["contact/me/city"], terms(Mode::Follow));
    world.settle();
    world.stop(shop);
    world.settle();
    world.grant_on(alice, shop, ["contact/me/street"], terms(Mode::Once));

    let left = |world: &World| {
        let keys = world.nodes[alice.0].disk.rows().keys();
        let payloads = keys
            .filter(|key| Table::from_key(key) == Some(Table::Entries) && key.last() == Some(&2))
            .count();
        (world.rows(alice, Table::FieldKeys), payloads)
    };
    assert_eq!(
        left(&world),
        (2, 2),
        "keys and cells of the second are on their way"
    );

    world.run_for(Duration::from_secs(61));
    assert_eq!(left(&world), (0, 0));
    assert_eq!(world.grant_of(alice, &fetched).purge, PurgeState::Awaited);

    world.start(shop);
    world.run_for(2 * DAY);
    assert_eq!(world.grant_of(alice, &fetched).purge, PurgeState::Confirmed);
    assert_eq!(
        world.refused(shop, alice, "contact/me/city"),
        Code::Expired,
        "nobody took it back"
    );
    assert!(world.known_to(shop, "contact/me/street").is_empty());
}

#[test]
fn a_column_of_long_values_arrives_whole_however_many_entries_it_takes() {
    let mut world = World::seeded(4_400);
    let (alice, shop) = world.paired("alice", "shop");
    let long = |number: usize| format!("{number} {}", "x".repeat(20_000));
    for number in 0..40 {
        world.set(alice, &format!("note/n-{number}/text"), &long(number));
    }

    world.grant(alice, shop, ["note/*/text"]);
    world.settle();
    let mut arrived = world.column(shop, alice, "note", "text");
    arrived.sort();
    let mut lent: Vec<_> = (0..40).map(long).collect();
    lent.sort();
    assert_eq!(arrived.len(), 40);
    assert!(arrived == lent);
}

#[test]
fn a_column_that_few_records_have_is_shown_before_it_is_lent() {
    let mut world = World::seeded(107);
    let alice = world.person("alice");
    let item = |number: u32| {
        let field = if number == 0 { "note" } else { "amount" };
        let fields = vec![(FieldName::parse(field).unwrap(), Value::text("7"))];
        ImportItem::new(format!("transaction/{number}").parse().unwrap(), fields)
    };
    let shown = |world: &mut World, selector: &str| {
        let selectors = vec![selector.parse().unwrap()];
        let values = world.run_ok(
            alice,
            view::Preview {
                peer: None,
                selectors,
                missing: OnMissingField::Refuse,
                purpose: None,
                address: None,
            },
        );
        values.len()
    };

    for first in (0..2_200).step_by(200) {
        let items = (first..first + 200).map(item).collect();
        world.run_ok(alice, Import::new(items, "bank.csv"));
    }
    assert_eq!(shown(&mut world, "transaction/*/note"), 1);
    assert_eq!(
        shown(&mut world, "transaction/*/amount"),
        PREVIEW_MAX_VALUES
    );
}

#[test]
fn each_column_of_an_import_reaches_whoever_follows_it() {
    let mut world = World::seeded(104);
    let (alice, bank) = world.paired("alice", "bank");
    world.grant(alice, bank, ["transaction/*/amount"]);
    world.settle();
    let field = |name: &str, text: &str| (FieldName::parse(name).unwrap(), Value::text(text));
    let fields = vec![field("payee", "a bakery"), field("amount", "3.20")];
    let items = vec![ImportItem::new("transaction/1".parse().unwrap(), fields)];
    world.run_ok(alice, Import::new(items, "bank.csv"));
    world.settle();
    assert_eq!(world.column(bank, alice, "transaction", "amount"), ["3.20"]);
}

#[test]
fn however_much_was_due_of_what_was_taken_back_the_rest_arrives() {
    let mut world = World::seeded(108);
    let (alice, bank) = world.paired("alice", "bank");
    world.set(alice, "contact/me/city", "Paris");
    world.grant(alice, bank, ["transaction/*/amount", "contact/me/city"]);
    world.settle();
    world.stop(bank);
    world.settle();
    let item = |number: u32| {
        ImportItem::new(
            format!("transaction/{number}").parse().unwrap(),
            vec![(FieldName::parse("amount").unwrap(), Value::text("3.20"))],
        )
    };
    let items = (0..2_000).map(item).collect();
    world.run_ok(alice, Import::new(items, "bank.csv"));
    world.set(alice, "contact/me/city", "Lyon");
    world.revoke_fields(alice, bank, &["transaction/*/amount"]);
    world.start(bank);
    world.run_for(Duration::from_secs(400));
    assert_eq!(world.text(bank, alice, "contact/me/city"), "Lyon");
}

#[test]
fn before_something_is_lent_each_value_that_would_leave_is_shown() {
    let mut world = World::seeded(105);
    let alice = world.person("alice");
    let leaving = [
        ("contact/me/city", "Paris"),
        ("transaction/1/amount", "3"),
        ("transaction/2/amount", "4"),
    ];
    for (path, text) in leaving
        .into_iter()
        .chain([("transaction/2/payee", "a bakery")])
    {
        world.set(alice, path, text);
    }

    let selectors = ["contact/me/city", "transaction/*/amount"]
        .map(|selector| selector.parse().unwrap())
        .to_vec();
    let values = world.run_ok(
        alice,
        view::Preview {
            peer: None,
            selectors,
            missing: OnMissingField::Refuse,
            purpose: None,
            address: None,
        },
    );

    let mut shown: Vec<(String, String)> = values
        .into_iter()
        .map(|view| (view.path, view.value.to_string()))
        .collect();
    shown.sort();
    assert_eq!(
        shown,
        leaving.map(|(path, text)| (path.to_owned(), text.to_owned()))
    );
}

#[test]
fn a_grant_shows_when_its_holder_last_got_something() {
    let mut world = World::seeded(106);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    world.stop(shop);
    world.settle();
    let grant = world.grant(alice, shop, ["contact/me/city"]);
    assert_eq!(world.grant_of(alice, &grant).last_delivery, None);
    world.start(shop);
    world.run_for(Duration::from_secs(400));
    assert!(world.grant_of(alice, &grant).last_delivery.is_some());
}

#[test]
fn what_takes_more_than_one_entry_is_not_said_to_be_delivered_with_the_first() {
    let mut world = World::seeded(108);
    let (alice, shop) = world.paired("alice", "shop");
    let scans = ["document/scan/one", "document/scan/two"];
    for scan in scans {
        world.set(alice, scan, "none yet");
    }

    world.grant(alice, shop, scans);
    world.settle();
    let items = scans.map(|path| set(path, &"x".repeat(200 * 1024)).items.remove(0));
    let (_, told) = world
        .run_with_delivery(
            alice,
            command::Set {
                items: items.to_vec(),
                about: Vec::new(),
            },
        )
        .unwrap();
    assert_eq!(told[0].state, Delivery::Queued);

    world.settle();
    assert_eq!(
        world.text(shop, alice, "document/scan/two").len(),
        200 * 1024
    );
}

#[test]
fn all_of_a_column_that_is_lent_once_lies_ready_at_once() {
    let mut world = World::seeded(109);
    let (alice, shop) = world.paired("alice", "shop");
    world.stop(shop);
    world.settle();
    let amount = |number: u32| {
        ImportItem::new(
            format!("transaction/{number}").parse().unwrap(),
            vec![(
                FieldName::parse("amount").unwrap(),
                Value::text(number.to_string()),
            )],
        )
    };

    for first in (0..2_000).step_by(200) {
        let items = (first..first + 200).map(amount).collect();
        world.run_ok(alice, Import::new(items, "bank.csv"));
    }

    world.grant_with_view(alice, shop, &["transaction/*/amount"], mode(Mode::Once));
    assert!(
        world.stored_grants(alice, Direction::Given)[0]
            .backfill
            .is_empty()
    );
    assert_eq!(world.rows(alice, Table::Due), 0);
}
