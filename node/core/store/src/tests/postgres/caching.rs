//! Tests of what a read costs, in calls and in rows that the database looks at.

use std::{collections::BTreeMap, sync::atomic::Ordering::Relaxed};

use allod_protocol::step::store::{Batch, Store, View};

use super::{PATIENT, Site, takes_over, until};
use crate::{
    postgres::{PostgresStore, Shard},
    tests::{TestRng, put},
};

#[test]
fn a_cached_row_an_absent_key_and_a_scanned_prefix_make_no_call() {
    let site = Site::new();
    let mut former = PostgresStore::new(site.writer());
    for key in ["a1", "b1", "b2", "b3", "d1", "e1", "f1"] {
        former.commit(&put(key.as_bytes(), b"1")).unwrap();
    }

    let shard = site.writer();
    let mut store = PostgresStore::new(shard.clone());
    let read = |store: &PostgresStore| {
        let there = store.get(b"a1").unwrap();
        let absent = store.get(b"d2").unwrap();
        (
            there.is_some(),
            absent.is_some(),
            store.scan(b"b", None, 10).unwrap().len(),
        )
    };
    assert_eq!(
        (read(&store), shard.statement_counts().reads.load(Relaxed)),
        ((true, false, 3), 3)
    );
    assert_eq!(read(&store), (true, false, 3));

    let mut batch = put(b"b4", b"1");
    batch.put(b"d2".to_vec(), Vec::new());
    batch.put(b"z".to_vec(), Vec::new());
    batch.delete(b"a1".to_vec());
    store.commit(&batch).unwrap();
    assert_eq!(read(&store), (false, true, 4));
    assert_eq!(
        [b"b2", b"b9", &b"z"[..]].map(|key| store.get(key).unwrap().is_some()),
        [true, false, true]
    );
    assert_eq!(store.scan(b"c", None, 10).unwrap(), []);
    assert_eq!(shard.statement_counts().reads.load(Relaxed), 3);
}

#[test]
fn a_cache_that_keeps_dropping_rows_agrees_with_a_map_and_with_no_other_shard() {
    let site = Site::new();
    site.add_shard(1);
    let mut other =
        takes_over(&Shard::new(site.database.clone(), 1, &site.home(), PATIENT).unwrap());
    let shard = site.writer();
    let mut store = PostgresStore::with_cache(shard.clone(), 12_000);
    let mut rng = TestRng(0x9E37_79B9_7F4A_7C15);
    let mut model = BTreeMap::new();
    let any_key = |rng: &mut TestRng| {
        Vec::from_iter((0..=rng.below(3)).map(|_| [0, 1, 2, 9, 0xFD, 0xFF][rng.below(6)]))
    };
    let mut others = BTreeMap::new();

    for step in 0..6_000_u32 {
        let key = any_key(&mut rng);
        let value = step.to_be_bytes().to_vec();
        let mut batch = Batch::new();
        match rng.below(40) {
            0 => {
                other.commit(&put(&key, &value)).unwrap();
                others.insert(key, value);
            }
            1..=4 => {
                store.commit(&put(&key, &value)).unwrap();
                model.insert(key, value);
            }
            5..=8 => {
                model.remove(&key);
                batch.delete(key);
                store.commit(&batch).unwrap();
            }
            9..=24 => assert_eq!(
                store.get(&key).unwrap().as_ref(),
                model.get(&key),
                "step {step}"
            ),
            _ => {
                let prefix = &key[..rng.below(key.len() + 1)];
                let limit = 1 + rng.below(8);
                let after = (rng.below(2) == 0).then_some(&key[..]);
                let wanted = model
                    .iter()
                    .filter(|(key, _)| key.starts_with(prefix) && Some(&key[..]) > after);
                let rows = store.scan(prefix, after, limit).unwrap();
                assert!(
                    rows.iter()
                        .map(|(key, value)| (key, value))
                        .eq(wanted.take(limit)),
                    "step {step}"
                );
            }
        }
    }

    // Of about 4,600 reads, many were answered by the cache and many were not.
    assert!(
        (500..4_000).contains(&shard.statement_counts().reads.load(Relaxed)),
        "{:?}",
        shard.statement_counts().reads
    );
    assert!(
        other
            .scan(&[], None, usize::MAX)
            .unwrap()
            .into_iter()
            .eq(others)
    );
}

#[test]
fn no_statement_reads_the_whole_shard_when_the_table_has_grown_since_it_was_prepared() {
    for statistics in ["", "VACUUM ANALYZE allod_store.sealed"] {
        let site = Site::new();
        PostgresStore::new(site.writer())
            .commit(&put(b"first", b"1"))
            .unwrap();
        site.sql.run(statistics);
        let mut store = PostgresStore::with_cache(site.writer(), 0);
        let mut work = |number: u32| {
            let key = |offset: u32| (number + offset).to_be_bytes();
            let mut batch = put(&key(0), b"2");
            (1..4).for_each(|offset| batch.delete(key(offset).to_vec()));
            store.commit(&batch).unwrap();
            store
                .get(&key(9))
                .and_then(|_| store.scan(&key(0)[..2], Some(&key(20)), 5))
                .unwrap();
        };
        work(50_000);
        site.sql.run("INSERT INTO allod_store.sealed SELECT 0, int4send(n), '1' FROM generate_series(1, 20000) n");
        (1..=10).for_each(|round| work(round * 1_500));
        drop(store);

        // A connection reports its counts when it ends.
        let counted = |columns: &str| {
            let tables = "pg_stat_user_tables t JOIN pg_stat_user_indexes i USING (relid) WHERE t.relname = 'sealed'";
            site.sql
                .run(&format!("SELECT {columns} FROM {tables}"))
                .parse::<u64>()
                .unwrap()
        };
        until("the counts", || counted("n_tup_del") == 30);
        let looked_at = counted("seq_tup_read + idx_tup_read");
        assert!(
            (30..1_000).contains(&looked_at),
            "{looked_at} rows, after \"{statistics}\""
        );
    }
}
