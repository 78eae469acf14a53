//! C4: a revoked company opens nothing that was written later, even with all its old keys and all
//! traffic.
//!
//! The attacker has everything that the revoked company ever wrote and drew, all traffic, and
//! another revoked company's loot. It also rolls a company's node back and asks the owner again.
//! After `Purged`, nothing may be left in the live store, and nothing in old bytes may open.

use std::{collections::BTreeSet, time::Duration};

use allod_protocol::step::{
    command::{Mode, PurgeState},
    table::Table,
};
use allod_sim::attacker::{Search, StolenData, decrypt_all, simulated::Exposed};
use allod_sim::{World, network::NodeId, rng::TestRng, scenario::GrantOptions};

const LENT: [&str; 3] = [
    "contact/me/city",
    "contact/me/street",
    "transaction/*/amount",
];

struct Values {
    written: Vec<String>,
}

impl Values {
    fn write(&mut self, world: &mut World, alice: NodeId, when: &str, path: &str) {
        let text = format!("CANARY-{when}-{path}!");
        world.set(alice, path, &text);
        self.written.push(text);
    }

    fn of(&self, when: &str) -> Vec<&str> {
        let prefix = format!("CANARY-{when}-");
        self.written
            .iter()
            .map(String::as_str)
            .filter(|text| text.starts_with(&prefix))
            .collect()
    }
}

fn pooled(world: &World, loots: Vec<StolenData>, companies: &[NodeId]) -> StolenData {
    let mut pool = StolenData::default();
    for loot in loots.into_iter().chain(
        companies
            .iter()
            .map(|company| world.loot(*company, Vec::new())),
    ) {
        pool.rows.extend(loot.rows);
        pool.vaults.extend(loot.vaults);
        pool.frames = loot.frames;
        pool.draws.extend(loot.draws);
    }
    pool
}

fn write_all(world: &mut World, values: &mut Values, alice: NodeId, when: &str) {
    for path in [
        "contact/me/city",
        "contact/me/street",
        "transaction/1/amount",
        "transaction/2/amount",
    ] {
        values.write(world, alice, when, path);
    }

    values.write(
        world,
        alice,
        when,
        &format!("transaction/only-{when}/amount"),
    );
    world.settle();
}

#[test]
fn two_revoked_companies_pooling_all_they_ever_had_open_nothing_that_was_written_later() {
    for seed in 4_000..4_006 {
        let mut world = World::seeded(seed);
        let mut values = Values {
            written: Vec::new(),
        };
        let alice = world.person("alice");
        let [shop, bank, gym] = ["shop", "bank", "gym"].map(|name| world.company(name));
        for company in [shop, bank] {
            world.expose(company);
        }

        for company in [shop, bank, gym] {
            world.pair(alice, company);
        }

        write_all(&mut world, &mut values, alice, "before");
        let grants = [shop, bank, gym].map(|company| world.grant(alice, company, LENT));
        world.settle();
        let before: Vec<StolenData> = [shop, bank]
            .iter()
            .map(|company| world.loot(*company, Vec::new()))
            .collect();
        let set_back = world.nodes[shop.0].disk.clone();
        for grant in &grants[..2] {
            world.revoke(alice, grant);
        }

        world.settle();
        write_all(&mut world, &mut values, alice, "after");
        // A node that never heard of the revocation asks again.
        world.stop(shop);
        let heard: Vec<StolenData> = before
            .into_iter()
            .chain([world.loot(shop, Vec::new())])
            .collect();
        world.nodes[shop.0].disk = set_back;
        world.start(shop);
        world.run_for(Duration::from_secs(400));
        write_all(&mut world, &mut values, alice, "later");
        let spoils = decrypt_all(&pooled(&world, heard, &[shop, bank]), Search::Keys);
        let known = |when: &str| spoils.known_among(values.of(when)).len();
        assert_eq!(
            known("before"),
            values.of("before").len(),
            "seed {seed}: the attacker is too weak"
        );
        assert_eq!((known("after"), known("later")), (0, 0), "seed {seed}");

        // The third company still follows, so all of these values were on the wire.
        assert_eq!(
            world.text(gym, alice, "contact/me/city"),
            "CANARY-later-contact/me/city!"
        );
    }
}

#[test]
fn what_was_lent_and_not_yet_delivered_when_it_was_taken_back_never_arrives() {
    for mode in [Mode::Follow, Mode::Once] {
        let mut world = World::seeded(4_100);
        let alice = world.person("alice");
        let shop = world.company("shop");
        world.expose(shop);
        world.pair(alice, shop);
        world.set(alice, "contact/me/city", "CANARY-undelivered!");
        world.set(alice, "contact/me/street", "CANARY-still-lent!");
        world.stop(shop);
        world.settle();
        let terms = GrantOptions {
            mode,
            ..GrantOptions::default()
        };
        world.grant_on(alice, shop, ["contact/me/city", "contact/me/street"], terms);
        world.revoke_fields(alice, shop, &["contact/me/city"]);
        let kept = world.nodes[alice.0].disk.rows().keys();
        let payloads = kept
            .filter(|key| Table::from_key(key) == Some(Table::Entries) && key.last() == Some(&2))
            .count();
        assert_eq!(
            payloads, 0,
            "{mode:?}: what lay ready goes in the step that takes back"
        );

        world.start(shop);
        world.run_for(Duration::from_secs(400));
        let spoils = decrypt_all(&world.loot(shop, Vec::new()), Search::Everything);
        assert!(
            spoils.knows("CANARY-still-lent!"),
            "{mode:?}: the attacker is too weak"
        );
        assert!(!spoils.knows("CANARY-undelivered!"), "{mode:?}");
    }
}

#[test]
fn a_revocation_destroys_the_owners_own_keys_of_the_grant_and_drops_what_was_to_be_sent() {
    let mut world = World::seeded(4_200);
    let (alice, shop) = world.paired("alice", "shop");
    for path in ["contact/me/city", "transaction/1/amount"] {
        world.set(alice, path, "CANARY!");
    }

    world.stop(shop);
    world.settle();
    let grant = world.grant(alice, shop, ["contact/me/city", "transaction/*/amount"]);
    let rows = |world: &World, table: Table| {
        world.nodes[alice.0]
            .disk
            .rows()
            .keys()
            .filter(|key| Table::from_key(key) == Some(table))
            .count()
    };

    let payloads = |world: &World| {
        let entries = world.nodes[alice.0]
            .disk
            .rows()
            .keys()
            .filter(|key| Table::from_key(key) == Some(Table::Entries));
        entries.filter(|key| key.last() == Some(&2)).count()
    };
    assert_eq!((rows(&world, Table::FieldKeys), payloads(&world)), (2, 1));

    world.revoke(alice, &grant);
    // At the moment of the answer, before anything else ran.
    assert_eq!(
        (
            rows(&world, Table::FieldKeys),
            rows(&world, Table::Followers),
            payloads(&world)
        ),
        (0, 0, 0)
    );

    world.settle();
    assert_eq!(
        (rows(&world, Table::Due), rows(&world, Table::Flights)),
        (0, 0)
    );
}

#[test]
fn after_purged_the_companys_home_opens_nothing_of_the_grant() {
    let mut world = World::seeded(4_300);
    let mut values = Values {
        written: Vec::new(),
    };
    let alice = world.person("alice");
    let shop = world.company("shop");
    world.expose(shop);
    world.pair(alice, shop);
    write_all(&mut world, &mut values, alice, "before");
    values.write(&mut world, alice, "kept", "contact/me/email");
    let grant = world.grant(alice, shop, LENT);
    world.grant(alice, shop, ["contact/me/email"]);
    world.settle();
    let texts = values.of("before");
    let here = decrypt_all(&world.stolen_disk(shop), Search::Everything);
    assert_eq!(
        here.known_among(texts.iter().copied()).len(),
        texts.len(),
        "the attacker is too weak"
    );
    let held = world.nodes[shop.0].vault();

    world.revoke(alice, &grant);
    world.settle();
    assert_eq!(world.grant_of(alice, &grant).purge, PurgeState::Confirmed);

    let live = decrypt_all(&world.stolen_disk(shop), Search::Everything);
    assert!(
        live.knows("CANARY-kept-contact/me/email!"),
        "the other grant goes on"
    );
    assert!(
        live.known_among(texts.iter().copied()).is_empty(),
        "the live store opens {:?}",
        live.known_among(texts)
    );
    assert_eq!(
        (live.key_rows, live.sealed_values()),
        (1, 1),
        "one key and one cell, of the other grant"
    );

    let old = decrypt_all(&world.stolen_disk_with_old_bytes(shop), Search::Everything);
    let still = old.known_among(values.of("before"));
    let cells = old.sealed_values() - live.sealed_values();
    println!(
        "after Purged: old bytes hold {cells} sealed values of the grant, and {} of them open",
        still.len()
    );
    assert!(
        still.is_empty(),
        "old bytes with the present vault open {still:?}"
    );

    // The control: with the vault as it was before, the same bytes open.
    let mut thief = world.stolen_disk_with_old_bytes(shop);
    thief.vaults.push(held);
    let control = decrypt_all(&thief, Search::Keys);
    assert_eq!(
        control.known_among(values.of("before")).len(),
        values.of("before").len()
    );
}

/// Two worlds are identical until the next epoch's key is drawn, and then draw differently.
#[test]
fn the_next_epochs_key_follows_from_nothing_that_was_there_before() {
    let next_keys = |by_rekey: bool, other_rng: bool| {
        let mut world = World::seeded(4_400);
        let alice = world.person("alice");
        let shop = world.company("shop");
        world.expose(shop);
        world.pair(alice, shop);
        world.set(alice, "contact/me/name", "Alice");
        world.set(alice, "contact/me/city", "Paris");
        world.grant(alice, shop, ["contact/me/city"]);
        world.settle();
        let before = decrypt_all(&world.stolen_disk(shop), Search::Keys).keys;
        if !by_rekey {
            world.remove(alice, "contact/me/city");
            world.settle();
        }
        if other_rng {
            world.nodes[alice.0].rng = TestRng::stream(4_401, "other dice");
        }
        if by_rekey {
            world.run_for(Duration::from_secs(31 * 86_400));
        }

        world.set(alice, "contact/me/city", "Lyon");
        world.settle();
        assert_eq!(world.text(shop, alice, "contact/me/city"), "Lyon");

        let after = decrypt_all(&world.stolen_disk(shop), Search::Keys).keys;
        let fresh: BTreeSet<[u8; 32]> = after.difference(&before).copied().collect();
        assert!(!fresh.is_empty(), "no fresh key, rekey {by_rekey}");
        fresh
    };
    for by_rekey in [false, true] {
        let one = next_keys(by_rekey, false);
        let same = next_keys(by_rekey, false);
        let other = next_keys(by_rekey, true);
        assert_eq!(one, same, "the same seed draws the same");
        assert!(
            one.is_disjoint(&other),
            "rekey {by_rekey}: a key of the next epoch does not depend on what was drawn for it"
        );
    }
}
