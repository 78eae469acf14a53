//! Tests of machine-independent sizes: bytes on the wire, rows of a change and of a revocation, the
//! read cache, and disk quotas.

use std::time::Duration;

use allod_protocol::{
    model::{
        id::GrantId,
        limits::SELECTORS_MAX,
        path::{FieldPath, Path, Selector},
        refusal::{Code, Refusal},
        value::Value,
    },
    peer::{case::Case, relationship::Relationship},
    sharing::grant::Grant,
    step::{
        command::{self, Mode, Outcome, PeerState},
        effect::Effect,
        tx::Tx,
    },
};
use allod_sim::{World, scenario::GrantOptions};
use allod_tests::bench::{
    change, fixtures,
    memory_pair::{Pair, Who, column, grant, item, path, petname},
    storage_and_traffic,
};

const FIELD: &str = change::FIELD;

/// A person who lends one field. The clocks stand still, since a report of use that became due
/// would add its own messages and writes to those that a test counts.
fn lending() -> Pair {
    let mut pair = change::lent();
    pair.person.stop_clocks();
    pair.company.stop_clocks();
    pair
}

fn get(pair: &mut Pair, path: &FieldPath) -> Outcome<Vec<command::FieldView>> {
    let paths = vec![Path::Field(path.clone())];
    pair.command(
        Who::Company,
        command::Get::new(paths, Some(fixtures::owner())),
    )
}

fn value(outcome: Outcome<Vec<command::FieldView>>) -> Value {
    let Ok((mut fields, _)) = outcome else {
        panic!("{outcome:?}")
    };
    fields.remove(0).value
}

fn set(pair: &mut Pair, text: &str) {
    pair.command(
        Who::Person,
        command::Set {
            items: vec![item(path(FIELD), text)],
            about: Vec::new(),
        },
    )
    .expect("it is set");
}

fn lent(pair: &mut Pair, selectors: Vec<Selector>) -> String {
    let Ok((view, _)) = pair.command(Who::Person, grant(&petname(0), selectors, Mode::Follow))
    else {
        panic!("it is lent")
    };
    view.grant
}

#[test]
fn a_changed_field_of_twenty_bytes_takes_two_messages_of_the_smallest_size() {
    let wire = storage_and_traffic::of_one_change(&mut lending());
    assert_eq!(wire.messages, 2);
    assert!(wire.size_bytes <= 8_400, "{wire:?}");
}

#[test]
fn a_change_takes_three_commits_and_24_rows_until_the_company_has_it() {
    let mut pair = lending();
    let commits = |pair: &Pair| pair.person.commits() + pair.company.commits();
    let rows = |pair: &Pair| pair.person.rows_written() + pair.company.rows_written();
    let commits_before = commits(&pair);
    let rows_before = rows(&pair);

    set(&mut pair, "Paris");

    // The third commit only notes the company's acknowledgement.
    assert_eq!(commits(&pair) - commits_before, 3);
    let acknowledgement = pair.person.last_commit().count;
    let until_stored = rows(&pair) - rows_before - acknowledgement;
    assert!(until_stored <= 24, "{until_stored} rows");
}

#[test]
fn sizes_on_the_line_do_not_tell_changes_from_removals_or_revocations() {
    const FIELDS: [&str; 6] = [
        "thing/x/a",
        "thing/x/b",
        "thing/x/c",
        "thing/x/d",
        "thing/x/e",
        "thing/x/f",
    ];
    let mut world = World::seeded(9_900);
    let (alice, shop) = world.paired("alice", "shop");

    let change = |world: &mut World, fields: usize, text: &str| {
        let items = FIELDS[..fields]
            .iter()
            .map(|field| item(path(field), text))
            .collect();
        world.run_ok(
            alice,
            command::Set {
                items,
                about: Vec::new(),
            },
        );
        world.settle();
    };
    change(&mut world, FIELDS.len(), "first");
    let grant = world.grant(alice, shop, FIELDS);
    world.settle();
    world.wiretap = Some(Vec::new());
    for fields in 1..=FIELDS.len() {
        change(&mut world, fields, &fields.to_string());
    }

    change(&mut world, 1, &"x".repeat(1_000));
    world.remove(alice, FIELDS[0]);
    world.revoke(alice, &grant);
    world.settle();
    let sizes: std::collections::BTreeSet<_> = world
        .wiretap
        .iter()
        .flatten()
        .map(|frame| (frame.is_answer, frame.bytes.len()))
        .collect();
    assert_eq!(
        sizes.len(),
        2,
        "one size of requests and one of answers: {sizes:?}"
    );
}

#[test]
fn a_revocation_writes_few_rows_and_none_of_anyone_else_whatever_was_lent() {
    let single = Selector::Field(path(&format!("{}/amount", fixtures::record(0))));
    let mut sizes = Vec::new();
    for selector in [single.clone(), column(fixtures::COLUMN)] {
        let mut pair = fixtures::with_records(2_000, 20);
        let others = fixtures::relationships(&pair.person, (1..40).map(petname));
        pair.person.commit(&others);
        for other in 1..40 {
            let (_, event) =
                pair.person
                    .event_of(grant(&petname(other), vec![single.clone()], Mode::Follow));
            pair.person.step(event);
        }

        let id = lent(&mut pair, vec![selector]);
        let (_, event) = pair
            .person
            .event_of(command::RevokeGrant { grant: id.clone() });
        let (writes, _) = pair.person.handle(event);
        pair.person.commit(&writes);
        let vault = pair.person.vault();
        let mut rng = rand_core::UnwrapErr(getrandom::SysRng);
        let tx = Tx::new(pair.person.view(), &vault, &mut rng, pair.person.now());
        let peer = Relationship::resolve(&tx, &petname(0)).unwrap();
        let grant = allod_protocol::sharing::grant::Grant::find_by_prefix(&tx, &id).unwrap();
        let ours = [
            *peer.id.as_bytes(),
            *peer.my_first_log.as_bytes(),
            *grant.id.as_bytes(),
        ];
        let ours = [ours, ours.map(|id| *peer.id.scope(id).as_bytes())].concat();

        for (key, _) in writes.writes() {
            assert!(
                ours.iter().any(|id| key.windows(16).any(|part| part == id)),
                "a row of table {}",
                key[0] as char
            );
        }
        sizes.push((writes.len(), pair.person.last_commit().size_bytes));
    }
    assert_eq!(
        sizes[0].0, sizes[1].0,
        "as many rows for a column as for a field"
    );
    assert!(
        sizes
            .iter()
            .all(|(rows, bytes)| *rows <= 9 && *bytes <= 1_800),
        "{sizes:?}"
    );
}

#[test]
fn what_is_at_hand_follows_every_change_that_reading_depends_on() {
    let mut pair = lending();
    let field = path(FIELD);
    assert_eq!(value(get(&mut pair, &field)), Value::text("Lyon"));
    set(&mut pair, "Brest");
    assert_eq!(
        value(get(&mut pair, &field)),
        Value::text("Brest"),
        "a new version"
    );

    let second = lent(&mut pair, vec![Selector::Field(field.clone())]);
    pair.command(
        Who::Person,
        command::RevokePeer {
            peer: petname(0).into(),
            selectors: vec![Selector::Field(field.clone())],
        },
    )
    .expect("all of it is taken back");
    let refused = get(&mut pair, &field);
    assert!(
        matches!(refused, Err(Refusal::GrantRevoked { .. })),
        "{second}: {refused:?}"
    );

    lent(&mut pair, vec![Selector::Field(field.clone())]);
    assert_eq!(
        value(get(&mut pair, &field)),
        Value::text("Brest"),
        "lent again"
    );
    pair.command(
        Who::Company,
        command::Rename {
            old: fixtures::owner(),
            new: "a customer".to_owned(),
        },
    )
    .unwrap();
    assert!(
        matches!(get(&mut pair, &field), Err(Refusal::NoPeer { .. })),
        "the old name leads nowhere"
    );
    pair.command(
        Who::Company,
        command::Rename {
            old: "a customer".to_owned(),
            new: fixtures::owner(),
        },
    )
    .unwrap();
    assert_eq!(value(get(&mut pair, &field)), Value::text("Brest"));

    // The company hears nothing for longer than the lease: only its own clock goes on.
    pair.cut();
    pair.settle();
    pair.company.let_pass(Duration::from_secs(31 * 86_400));
    let refused = ask_offline(&mut pair, &field);
    assert!(
        matches!(refused, Err(Refusal::LeaseOver { .. })),
        "{refused:?}"
    );
}

#[test]
fn what_is_at_hand_is_bounded_whoever_lends_how_much() {
    const STRANGER: &str = "somebody else";
    let columns = (0..SELECTORS_MAX)
        .map(|number| column(&format!("contact/*/f{number}")))
        .collect();

    // Each of two peers first lends more than half of the cache's size, and then more than all of
    // it.
    for (wide, kept) in [(200, 1), (300, 0)] {
        let mut pair = lending();
        lent(&mut pair, Vec::clone(&columns));
        let stranger = fixtures::relationships(&pair.company, std::iter::once(STRANGER.to_owned()));
        pair.company.commit(&stranger);
        let copies = {
            let vault = pair.company.vault();
            let mut rng = rand_core::UnwrapErr(getrandom::SysRng);
            let mut tx = Tx::new(pair.company.view(), &vault, &mut rng, pair.company.now());
            let [owner, stranger] = [fixtures::owner(), STRANGER.to_owned()]
                .map(|name| Relationship::resolve(&tx, &name).unwrap().id);
            let held = Grant::load_open_with(&tx, owner).unwrap();
            let one = held
                .into_iter()
                .find(|grant| grant.selectors.len() == SELECTORS_MAX)
                .unwrap();

            for (relationship, _) in [owner, stranger]
                .into_iter()
                .flat_map(|id| (0..wide).map(move |n| (id, n)))
            {
                let id = GrantId::random(&mut *tx.rng);
                Grant {
                    id,
                    relationship,
                    ..one.clone()
                }
                .save(&mut tx);
            }
            tx.finish().0
        };
        pair.company.commit(&copies);

        for _ in 0..2 {
            assert_eq!(value(get(&mut pair, &path(FIELD))), Value::text("Lyon"));
            assert_eq!(
                pair.company.cached_keys(),
                kept,
                "{wide} grants of {SELECTORS_MAX} selectors"
            );

            let paths = vec![Path::Field(path(FIELD))];
            let refused = pair.command(
                Who::Company,
                command::Get::new(paths, Some(STRANGER.to_owned())),
            );
            assert!(
                matches!(refused, Err(Refusal::NoGrantFrom { .. })),
                "{refused:?}"
            );
            assert_eq!(
                pair.company.cached_keys(),
                0,
                "the one makes room for the other"
            );
        }
    }
}

/// A read by the company while no messages are carried.
fn ask_offline(pair: &mut Pair, field: &FieldPath) -> Outcome<Vec<command::FieldView>> {
    let command = command::Get::new(vec![Path::Field(field.clone())], Some(fixtures::owner()));
    let (_, event) = pair.company.event_of(command);
    let reply = pair
        .company
        .step(event)
        .into_iter()
        .find_map(|effect| match effect {
            Effect::Reply { outcome, .. } => Some(outcome.map(allod_sim::world::typed)),
            _ => None,
        });
    reply.expect("it is answered at once")
}

#[test]
fn a_shop_pairs_with_a_hundred_customers_in_an_hour() {
    let mut pair = Pair::in_memory();
    for number in 0..100 {
        pair.meet(number);
    }
}

#[test]
fn on_a_disk_that_is_nearly_full_entries_of_others_wait_and_the_own_do_not() {
    let mut world = World::seeded(61);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    let given = world.grant(alice, shop, ["contact/me/city"]);
    world.set(shop, "offer/1/price", "10");
    let terms = GrantOptions {
        lease: Some(Duration::from_secs(600)),
        ..GrantOptions::default()
    };
    world.grant_on(shop, alice, ["offer/1/price"], terms);
    world.settle();
    assert_eq!(world.text(alice, shop, "offer/1/price"), "10");

    world.set_low_on_space(alice, true);
    // The shop uses up its quota.
    for _ in 0..8 {
        world.set(
            shop,
            "offer/1/price",
            &format!("{} {}", world.steps, "9".repeat(8_000)),
        );
        world.settle();
    }
    let (before, ..) = world.height_of(alice, shop);
    for price in 11..40 {
        world.set(shop, "offer/1/price", &price.to_string());
        world.settle();
    }
    assert_eq!(
        world.height_of(alice, shop).0,
        before,
        "entries of another were taken"
    );
    // Neither side keeps resending.
    let steps = world.steps;
    world.run_for(Duration::from_secs(300));
    assert!(
        world.steps - steps < 100,
        "{} steps in five minutes",
        world.steps - steps
    );
    // Our own side still writes, and its changes arrive.
    world.set(alice, "contact/me/city", "Lyon");
    world.settle();
    assert_eq!(world.text(shop, alice, "contact/me/city"), "Lyon");
    world.revoke(alice, &given);
    world.settle();
    assert_eq!(world.refused(shop, alice, "contact/me/city"), Code::Revoked);
    // What may have been taken back meanwhile is not read for longer than its lease.
    world.run_for(Duration::from_secs(700));
    assert_eq!(world.refused(alice, shop, "offer/1/price"), Code::LeaseOver);
    // A restart on such a disk accepts nothing more either.
    world.stop(alice);
    world.start(alice);
    world.run_for(Duration::from_secs(400));
    assert_eq!(world.height_of(alice, shop).0, before);

    world.set_low_on_space(alice, false);
    world.settle();
    assert_eq!(world.text(alice, shop, "offer/1/price"), "39");
    world.verify(alice);
    world.verify(shop);
}

#[test]
fn one_pairs_also_with_a_disk_that_is_nearly_full() {
    let mut world = World::seeded(62);
    let alice = world.person("alice");
    let shop = world.company("shop");
    world.set_low_on_space(alice, true);
    world.pair(shop, alice);
    assert_eq!(world.peer(alice, shop).state, PeerState::Paired);
}
