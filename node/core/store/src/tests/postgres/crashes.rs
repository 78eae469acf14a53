//! Tests that batches are whole and acknowledged ones stay, when the writer or the server is
//! killed.

use std::{
    fs,
    io::{BufRead, BufReader},
    process::Stdio,
    sync::atomic::{AtomicBool, AtomicU32, Ordering::SeqCst},
    thread,
    time::Duration,
};

use allod_protocol::step::store::{Batch, Store, View};

use super::{EAGER, Site, secret, server::Server, takes_over, target, until};
use crate::{
    EngineName,
    postgres::{Database, PostgresStore, Shard},
    tests::{TestRng, as_child, child},
};

const COUNT: &[u8] = b"count";

/// The commit with this number. It overwrites, adds and deletes rows, and is too long for one
/// packet.
fn batch(number: u32) -> Batch {
    let mut batch = Batch::new();
    let bytes = number.to_be_bytes();
    batch.put(COUNT.to_vec(), bytes.to_vec());
    (0..4).for_each(|row| batch.put(vec![1, row], bytes.repeat(usize::from(row) * 3_000)));
    batch.put([&[2], &bytes[..]].concat(), Vec::new());
    batch.put([&[3], &bytes[..]].concat(), Vec::new());
    batch.delete([&[3], &(number - 1).to_be_bytes()[..]].concat());
    batch
}

fn count(store: &PostgresStore) -> u32 {
    store
        .get(COUNT)
        .unwrap()
        .map_or(0, |bytes| u32::from_be_bytes(bytes.try_into().unwrap()))
}

/// Takes over, and checks that the rows are exactly what some number of commits leave. Returns that
/// number.
fn whole_commits(site: &Site) -> u32 {
    let store = PostgresStore::new(site.writer());
    let mut all = Batch::new();
    (1..=count(&store)).for_each(|number| all.append(batch(number)));
    let wanted = all
        .writes()
        .filter_map(|(key, value)| Some((key.to_vec(), value?.to_vec())));
    assert!(
        store
            .scan(&[], None, usize::MAX)
            .unwrap()
            .into_iter()
            .eq(wanted),
        "a batch is not whole"
    );
    count(&store)
}

#[test]
fn a_writer_that_is_killed_leaves_whole_batches_and_all_that_it_acknowledged() {
    const NAME: &str = "postgres::crashes::a_writer_that_is_killed_leaves_whole_batches_and_all_that_it_acknowledged";
    if let Some((home, _)) = as_child() {
        let place = fs::read_to_string(home.join("database")).unwrap();
        let (port, name) = place.split_once(' ').unwrap();
        let database = Database::open(target(port.parse().unwrap(), name), secret()).unwrap();
        let mut store = takes_over(&Shard::new(database, 0, &home, EAGER).unwrap());
        for number in count(&store) + 1..u32::MAX {
            store.commit(&batch(number)).unwrap();
            println!("\n{number}");
        }
        return;
    }

    let site = Site::new();
    let home = site.home();
    let mut rng = TestRng(0x2545_F491_4F6C_DD1D);
    fs::write(
        home.join("database"),
        format!("{} {}", site.port, site.name),
    )
    .unwrap();
    for round in 0..25 {
        let mut writer = child(&[], NAME, EngineName::default(), &home)
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let lines = BufReader::new(writer.stdout.take().unwrap()).lines();
        let mut acknowledged = lines.filter_map(|line| line.unwrap().parse::<u32>().ok());
        let first = acknowledged.next().expect("the writer commits");
        thread::sleep(Duration::from_micros(rng.below(5_000) as u64));
        writer.kill().and_then(|()| writer.wait()).unwrap();
        let last = acknowledged.last().unwrap_or(first);
        assert!(
            (last..=last + 1).contains(&whole_commits(&site)),
            "round {round}"
        );
    }
}

#[test]
fn a_server_that_is_killed_loses_nothing_that_was_acknowledged_and_its_writer_goes_on() {
    let mut server = Server::own();
    let site = Site::on(&server);
    let mut store = PostgresStore::new(site.writer());
    let acknowledged = AtomicU32::new(0);
    let is_over = AtomicBool::new(false);
    thread::scope(|scope| {
        let writer = scope.spawn(|| {
            while !is_over.load(SeqCst) {
                store.commit(&batch(acknowledged.load(SeqCst) + 1)).unwrap();
                acknowledged.fetch_add(1, SeqCst);
            }
        });
        for is_crashing in [true, true, true, true, false] {
            let before = acknowledged.load(SeqCst);
            until("more commits", || {
                writer.is_finished() || acknowledged.load(SeqCst) > before + 5
            });
            if is_crashing {
                server.crash();
            }
        }
        is_over.store(true, SeqCst);
    });
    assert_eq!(whole_commits(&site), acknowledged.into_inner());
}
