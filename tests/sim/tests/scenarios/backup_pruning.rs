//! Tests that nothing a peer sends crowds out a backup with a size limit, and that a home restored
//! from one works.

use std::time::Duration;

use allod_protocol::{
    dispatch::kinds::Body,
    exchanges::{
        rights::{Explanation, Reply, RequestStep, Right, SendRequest},
        threads::{KIND, ShowThread, WriteMessage},
    },
    model::{limits::RESTORE_PAUSE, refusal::Code},
    operations::{
        fulfil::Fulfil,
        pruning::{Originals, Pruned, prune},
        revision::{self, Revision},
        view,
    },
    peer::{log, relationship::Relationship},
    record::files::{self, FileInfo},
    step::{
        command::{Direction, Mode},
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
};
use allod_sim::{
    World,
    disk::SimDisk,
    malicious_peer::MaliciousPeer,
    network::NodeId,
    scenario::{GrantOptions, full_page},
};

use super::{gift_acceptance::accept, restore::lent, session_limits::edit};

const CITY: &str = "contact/me/city";
const A_WHILE: Duration = Duration::from_secs(900);
const GIFT: GrantOptions = GrantOptions {
    mode: Mode::Give,
    until: None,
    lease: None,
};
/// Room for a small home and the newest entries of two logs.
const MAX_BYTES: usize = 100_000;

#[derive(Debug)]
struct Prune(usize);

impl Task for Prune {
    type Output = Option<Pruned>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        prune(tx, self.0, Originals::ThatFit)
    }
}

/// A pruned backup of a home, with the peers that it shortens.
fn backup(world: &World, node: NodeId, max_bytes: usize) -> (SimDisk, Vec<String>) {
    let pruned = world
        .would_answer(node, Prune(max_bytes))
        .unwrap()
        .expect("it fits");
    assert!(pruned.rows.size_bytes() <= max_bytes);
    let mut disk = SimDisk::new(world.nodes[node.0].disk.vault().to_vec());
    disk.commit(&pruned.rows).unwrap();
    (disk, Vec::from_iter(pruned.peers))
}

fn records(world: &mut World, node: NodeId) -> Vec<String> {
    let listing = world.run_ok(
        node,
        view::Export {
            kind: None,
            page: full_page(),
        },
    );
    let mut kinds = Vec::from_iter(listing.items.iter().map(|one| one.record.kind.to_string()));
    kinds.retain(|kind| kind != KIND);
    kinds.sort();
    kinds
}

fn write(world: &mut World, node: NodeId, peer: &str, text: &str) {
    world.run_ok(
        node,
        WriteMessage {
            peer: peer.into(),
            text: text.to_owned(),
        },
    );
    world.settle();
}

fn messages(world: &mut World, node: NodeId, peer: &str) -> usize {
    world
        .run_ok(
            node,
            ShowThread {
                peer: peer.into(),
                before: None,
                limit: 1_000,
            },
        )
        .messages
        .items
        .len()
}

/// Restores Alice, and checks that her logs verify, that she can lend on, and that she can take
/// back.
fn works_after_restore(
    world: &mut World,
    alice: NodeId,
    shop: NodeId,
    grant: &str,
    backup: SimDisk,
) {
    world.stop_and_restore(alice, backup);
    world.verify(alice);
    world.settle();
    world.resume(alice, shop);
    world.settle();
    world.set(alice, CITY, "Lyon");
    world.settle();
    assert_eq!(world.text(shop, alice, CITY), "Lyon");

    world.revoke(alice, grant);
    world.settle();
    assert_eq!(world.refused(shop, alice, CITY), Code::Revoked);
    world.verify(alice);
    world.verify(shop);
}

#[test]
fn gifts_that_she_never_accepted_are_left_out_and_a_running_gift_brings_them_again() {
    let (mut world, alice, shop, grant) = lent(75_101);
    world.set_about(shop, "invoice/1/total", "12", "alice");
    for number in 0..5 {
        world.set_about(
            shop,
            &format!("advert/{number}/text"),
            &"buy ".repeat(20_000),
            "alice",
        );
    }
    world.grant_on(shop, alice, ["invoice/*/total", "advert/*/text"], GIFT);
    world.settle();
    accept(&mut world, alice, "shop", "invoice");

    let (backup, shortened) = backup(&world, alice, MAX_BYTES);
    assert!(shortened.is_empty());
    world.stop(shop);
    world.stop_and_restore(alice, backup.clone());
    assert_eq!(records(&mut world, alice), ["contact", "invoice"]);

    world.start(shop);
    works_after_restore(&mut world, alice, shop, &grant, backup);
    world.run_for(RESTORE_PAUSE + A_WHILE);
    assert_eq!(records(&mut world, alice).len(), 7);
}

#[test]
fn a_flood_of_every_kind_is_pruned_and_another_companys_data_stays() {
    let (mut world, alice, shop, grant) = lent(75_102);
    let bank = world.company("bank");
    world.pair(alice, bank);
    world.set_about(bank, "invoice/1/total", "99", "alice");
    world.grant_on(bank, alice, ["invoice/*/total"], GIFT);
    accept(&mut world, alice, "bank", "invoice");
    write(&mut world, bank, "alice", "Welcome");
    write(&mut world, alice, "shop", "Stop that");

    // Each of these alone is larger than the backup may be.
    let long = "x".repeat(120_000);
    accept(&mut world, alice, "shop", "order");
    world.set_about(shop, "order/1/item", &long, "alice");
    world.grant_on(shop, alice, ["order/*/item"], GIFT);
    world.set_about(shop, "offer/1/text", &long, "alice");
    world.grant(shop, alice, ["offer/1/text"]);
    for _ in 0..48 {
        write(&mut world, shop, "alice", &long[..2_048]);
    }
    let fields = Vec::from_iter((0..200).map(|field| format!("contact/me/f{field:050}")));
    for field in 0..10 {
        world.ask(
            shop,
            alice,
            &Vec::from_iter(fields[field..].iter().map(String::as_str)),
            &[],
        );
    }
    world.text(shop, alice, CITY);
    world.run_for(A_WHILE);
    assert!(world.rows(alice, Table::UseReports) > 0);

    let (backup, shortened) = backup(&world, alice, MAX_BYTES);
    assert_eq!(shortened, ["shop"]);
    world.stop(shop);
    world.stop_and_restore(alice, backup.clone());
    assert_eq!(records(&mut world, alice), ["contact", "invoice"]);
    assert_eq!(
        [
            messages(&mut world, alice, "shop"),
            messages(&mut world, alice, "bank")
        ],
        [1, 1]
    );
    assert_eq!(world.grants(alice, Direction::Held).len(), 1);
    assert!(world.asks(alice).is_empty());

    world.start(shop);
    works_after_restore(&mut world, alice, shop, &grant, backup);
    world.run_for(RESTORE_PAUSE + A_WHILE);
    assert_eq!(
        world.text(alice, shop, "offer/1/text"),
        long,
        "what is still lent comes again"
    );

    let (again, _) = self::backup(&world, alice, MAX_BYTES);
    world.stop_and_restore(alice, again);
    world.settle();
    world.verify(alice);
}

#[test]
fn a_huge_answer_to_her_request_is_pruned_and_her_own_data_never_is() {
    let (mut world, alice, shop, grant) = lent(75_103);
    world.set_about(shop, "order/1/item", &"x".repeat(120_000), "alice");
    let new = SendRequest {
        peer: "shop".to_owned(),
        right: Right::Access,
        paths: Vec::new(),
        text: String::new(),
    };
    let request = world.run_ok(alice, new).request.shown_id.to_full_string();
    world.settle();
    let explanation = Explanation {
        ground: String::new(),
        text: String::new(),
        told: Vec::new(),
    };
    let reply = Reply {
        request,
        step: RequestStep::Done,
        explanation,
    };
    world.run_ok(
        shop,
        Fulfil {
            reply,
            keep: Vec::new(),
            until: None,
        },
    );
    world.settle();

    let (backup, shortened) = backup(&world, alice, MAX_BYTES);
    assert_eq!(shortened, ["shop"]);
    works_after_restore(&mut world, alice, shop, &grant, backup);

    world.set(alice, "note/1/text", &"x".repeat(120_000));
    assert!(
        world
            .would_answer(alice, Prune(MAX_BYTES))
            .unwrap()
            .is_none()
    );
}

#[test]
fn an_entry_that_was_pruned_is_no_damage_when_its_writer_sends_it_again() {
    let (mut world, alice, shop, _) = lent(75_104);
    let mut evil = MaliciousPeer::take_over(&mut world, shop, alice);
    for _ in 0..20 {
        evil.append_and_send(
            &mut world,
            &Body::Unknown {
                kind: 999,
                bytes: vec![1; 8_000],
            },
            None,
        );
    }

    // A frozen relationship keeps its logs through a restore, which a start from the pruned rows
    // stands for.
    let (backup, _) = backup(&world, alice, MAX_BYTES);
    world.stop(alice);
    world.nodes[alice.0].disk = backup;
    world.start(alice);
    let mut evil = MaliciousPeer::try_take_over(&mut world, shop, alice).unwrap();
    let written = evil.written(&world);
    let replay = evil.message(&world, evil.entries(&world, written - 15..=written - 14));
    evil.send_sync(&mut world, &replay);
    assert!(world.is_running(alice));
    world.verify(alice);

    // What the backup did hold is still checked.
    edit(&mut world, alice, |tx| {
        let peer = Relationship::resolve(tx, "shop").unwrap();
        let theirs = log::load_peer(tx, &peer).unwrap();
        let newest = Key::entries_of(peer.id.scope(theirs.log))
            .join(&(theirs.next_sequence - 2).to_be_bytes())
            .join(&[0]);
        tx.delete(&newest);
    });
    assert!(!world.run_ok(alice, view::Verify { peer: None }).ok);
}

#[test]
fn each_of_her_changes_is_counted_and_nothing_that_a_peer_does_counts_as_hers() {
    let (mut world, alice, shop, grant) = lent(75_105);
    edit(&mut world, alice, |tx| Revision::begin(tx).unwrap());
    let counts = |world: &World| {
        world.inspect(alice, |tx| {
            (
                Revision::load_or_default(tx).unwrap(),
                revision::received_count(tx).unwrap(),
            )
        })
    };

    world.set_about(shop, "order/1/item", "tea", "alice");
    world.grant_on(shop, alice, ["order/*/item"], GIFT);
    let theirs = world.grant(shop, alice, ["order/1/item"]);
    world.settle();
    world.revoke(shop, &theirs);
    write(&mut world, shop, "alice", "Hello");
    world.text(shop, alice, CITY);
    world.own_text(alice, CITY);
    world.run_for(A_WHILE);
    assert_eq!(counts(&world), (Revision::default(), 2));

    write(&mut world, alice, "shop", "Hello");
    accept(&mut world, alice, "shop", "order");
    world.set(alice, CITY, "Lyon");
    world.add_relay(alice, "one");
    world.revoke(alice, &grant);
    world.remove(alice, CITY);
    assert_eq!(
        counts(&world).0,
        Revision {
            removals: 2,
            edits: 3,
            others: 1
        }
    );
}

/// Stores a file of this size, which is also its fingerprint.
#[derive(Debug)]
struct StoreFile(usize);

impl Task for StoreFile {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let file = FileInfo {
            fingerprint: self.0.to_string(),
            name: "bill.pdf".to_owned(),
            size_bytes: self.0 as u64,
        };
        Ok(files::write_part(tx, &file, 0, &vec![7; self.0])?)
    }
}

#[test]
fn the_largest_original_files_are_left_out_before_anything_that_a_peer_sent() {
    let mut world = World::seeded(7);
    let (alice, shop) = world.paired("alice", "shop");
    write(&mut world, shop, "alice", &"news ".repeat(200));
    for size_bytes in [120_000, 5_000, 60_000, 45_000] {
        world.run_ok(alice, StoreFile(size_bytes));
    }

    for (max_bytes, left_out_from, kept) in [(MAX_BYTES, Some(60_000), 2), (400_000, None, 4)] {
        let pruned = world
            .would_answer(alice, Prune(max_bytes))
            .unwrap()
            .unwrap();
        assert!(pruned.peers.is_empty() && pruned.rows.size_bytes() <= max_bytes);
        assert_eq!(pruned.files_left_out_from_bytes, left_out_from);
        for table in [Table::Files, Table::FileParts] {
            let rows = pruned.rows.writes();
            let count = rows
                .filter(|(key, _)| Table::from_key(key) == Some(table))
                .count();
            assert_eq!(count, kept);
        }
    }
}
