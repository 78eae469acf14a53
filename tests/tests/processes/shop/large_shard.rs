//! On PostgreSQL each read can be a round trip, so work for all customers must not read a row at a
//! time.

use std::{
    collections::BTreeSet,
    sync::{Arc, atomic::Ordering},
};

use allod_harness::{binary, eventually, http::Http};
use allod_protocol::step::store::{Batch, Overlay, Store, View};
use allod_store::postgres::{PostgresStore, Shard};
use allod_tests::{
    bench::postgres::{
        clones,
        company::{Company, gateway_of, read_feed},
    },
    real::api::items,
};
use serde_json::json;

#[test]
fn a_start_the_feed_and_the_mirror_read_many_customers_with_each_statement() {
    /// More than the first step of the census counts.
    const CUSTOMERS: usize = 2_600;
    let company = Company::new(binary());
    clones::make(&company, 4, CUSTOMERS).unwrap();
    let mut node = company.join("0");
    let api = node.api();
    let gateway = gateway_of(&node);
    let reads = |work: &mut dyn FnMut()| {
        let spent = company.spent(&[], || {
            work();
            Ok(())
        });
        spent.unwrap().reads as usize
    };
    let started = reads(&mut || {
        node.must_start();
        let mut page = Http::from_login_link(
            api.post("/v1/open", &json!({})).unwrap()["url"]
                .as_str()
                .unwrap(),
        );
        for path in ["/", "/customers"] {
            let screen = page.get(path).body.replace(',', "");
            let is_counted = screen.contains("2600 customers");
            let is_reading = screen.contains("still reading");
            assert_ne!(
                is_counted, is_reading,
                "{path} either has the true count or says why not: {screen}"
            );
        }

        let status = api.get("/v1/status", &[]).unwrap();
        assert_eq!(
            [&status["peers"]["paired"], &status["grants"]["held"]],
            [CUSTOMERS; 2]
        );
        assert_eq!(
            api.get("/v1/customers/news", &[]).unwrap()["lending"],
            CUSTOMERS
        );
    });
    assert!(
        (1..CUSTOMERS / 5).contains(&started),
        "a start takes {started} reads"
    );

    let table = |query: &[(&str, &str)]| api.get("/v1/customers", query).unwrap();
    assert_eq!(table(&[("search", "k00001")])["found"], 100);

    // The roster is filled once. After another start, lists and counts are whole at once.
    node.stop().unwrap();
    node.must_start();
    let first = table(&[("so_far", "true"), ("limit", "500")]);
    assert_eq!(
        (&first["found"], &first["partial"]),
        (&json!(CUSTOMERS), &json!(null))
    );
    let numbered = table(&[("so_far", "true"), ("search", &clones::number(2_500))]);
    assert_eq!(
        numbered["items"][0]["who"]["customer"],
        clones::number(2_500)
    );

    let persons = |page: &serde_json::Value| {
        Vec::from_iter(items(page).iter().map(|row| row["who"]["person"].clone()))
    };
    let by_cursor = table(&[("after", first["next"].as_str().unwrap()), ("limit", "9")]);
    let by_offset = table(&[("after", "500"), ("limit", "9")]);
    assert_eq!(persons(&by_cursor), persons(&by_offset));
    assert_eq!(
        table(&[("after", "2591"), ("limit", "9")])["next"],
        json!(null)
    );
    assert_eq!(table(&[("search", "k00001")])["found"], 100);

    let key = company.key(&node);
    let mut people = Vec::new();
    let followed = reads(&mut || {
        people = read_feed(&gateway, &key, &mut String::new());
        assert_eq!(
            api.get("/v1/peers", &[]).unwrap()["items"]
                .as_array()
                .unwrap()
                .len(),
            CUSTOMERS
        );

        api.post("/v1/mirror", &json!({ "url": company.postgres.url() }))
            .unwrap();
        let is_current = || api.get("/v1/mirror", &[]).unwrap()["state"] == "current";
        eventually("the mirror", 300, || is_current().then_some(()));
    });
    assert_eq!(people.len(), CUSTOMERS);
    assert!(
        followed < CUSTOMERS / 5,
        "the feed, the list and the mirror take {followed} reads"
    );

    let mirrored = "SELECT count(DISTINCT person) FROM allod.lent WHERE fields ? 'city'";
    assert_eq!(company.postgres.sql(mirrored), CUSTOMERS.to_string());

    // The pages end within a customer and between two. Each reads its own customers alone.
    let page = |path, limit, after: &str| {
        api.get(
            path,
            &[("limit", limit), ("after", after)][..1 + usize::from(!after.is_empty())],
        )
        .unwrap()
    };
    let mut grants = Vec::new();
    let mut after = Some(String::new());
    while let Some(cursor) = after {
        let answer = page("/v1/grants", "700", &cursor);
        grants.extend(items(&answer).iter().map(|grant| grant["peer"].to_string()));
        after = answer["next"].as_str().map(str::to_owned);
    }
    assert_eq!(
        (grants.len(), BTreeSet::from_iter(&grants).len()),
        (CUSTOMERS, CUSTOMERS)
    );
    let listed = reads(&mut || {
        let both = page("/v1/log", "600", "");
        let first = page("/v1/log", "301", "");
        let second = page("/v1/log", "299", first["next"].as_str().unwrap());
        assert_eq!([items(&first), items(&second)].concat(), items(&both));
    });
    assert!(listed < 100, "1,200 entries take {listed} reads");

    let doctor = api.get("/v1/doctor", &[]).unwrap().to_string();
    assert!(
        doctor.contains("doctor-shard-sampled") && doctor.contains("doctor-logs-ok"),
        "{doctor}"
    );

    let lent = gateway.lent_values(&key, &people[7]);
    assert_eq!(lent.as_object().unwrap().len(), 5);
    assert_eq!(
        reads(&mut || assert_eq!(gateway.lent_values(&key, &people[7]), lent)),
        0
    );

    let list = node.home.with_extension("csv");
    let rows = (0..2_000).map(|clone| format!("{},Ana {clone}\n", clones::number(clone)));
    std::fs::write(&list, format!("number,name\n{}", String::from_iter(rows))).unwrap();
    node.stop().unwrap();
    node.must_start();
    assert_eq!(table(&[("search", "ana")])["found"], 0);
    let imported = reads(&mut || {
        let list = list.to_str().unwrap();
        let import = ["import", list, "--kind", "contact", "--number", "number"];
        node.does(&import).unwrap();
    });
    assert!(imported < 2_000, "2,000 contacts take {imported} reads");
    assert_eq!(table(&[("search", "ana")])["found"], 2_000);
}

#[test]
fn prefetching_changes_no_answer_where_rows_are_large_or_many() {
    let company = Company::new(binary());
    let shard = company.shard();
    let mut batch = Batch::new();
    shard.database().add_shard(0, &[], &[]).unwrap();
    shard
        .seize(&shard.database().load_shards().unwrap()[0])
        .unwrap();
    let sizes: [(&[u8], &[usize]); 5] = [
        (b"a", &[1, 0]),
        (b"b", &[]),
        (b"c", &[1; 40]),
        (b"d", &[1, 5_000, 1]),
        (b"e", &[5_000]),
    ];
    let rows = |prefix: &[u8], sizes: &[usize]| {
        Vec::from_iter(
            (0..)
                .zip(sizes)
                .map(|(place, size)| ([prefix, &[place]].concat(), vec![place; *size])),
        )
    };
    sizes
        .iter()
        .flat_map(|(prefix, sizes)| rows(prefix, sizes))
        .for_each(|(key, value)| batch.put(key, value));
    PostgresStore::new(shard.clone()).commit(&batch).unwrap();

    let store = PostgresStore::new(shard.clone());
    let mut reads = Vec::new();
    store
        .prefetch(&sizes.map(|(prefix, _)| prefix.to_vec()))
        .unwrap();
    for (prefix, sizes) in sizes {
        assert_eq!(store.scan(prefix, None, 100).unwrap(), rows(prefix, sizes));
        reads.push(shard.statement_counts().reads.load(Ordering::Relaxed));
    }
    assert_eq!(reads, [1, 1, 2, 3, 4]);

    // A read also learns the gap up to the next row, which is not the same as knowing that row.
    let store = PostgresStore::new(shard.clone());
    assert_eq!(store.get(b"0").unwrap(), None);
    store.prefetch(&[b"a".to_vec()]).unwrap();
    assert_eq!(shard.statement_counts().reads.load(Ordering::Relaxed), 6);

    // What was fetched for many people is never read after it has changed.
    let mut batch = Batch::new();
    (0..45).for_each(|person| batch.put(vec![person, 1], vec![person]));
    (0..40).for_each(|row| batch.put(vec![9, row], vec![9]));
    PostgresStore::new(shard.clone()).commit(&batch).unwrap();

    let mut store = PostgresStore::new(shard.clone());
    let mut batch = Batch::new();
    store
        .prefetch(&Vec::from_iter(
            (0..45).map(|person| vec![person]).chain([vec![3, 0]]),
        ))
        .unwrap();
    assert_eq!(
        (store.get(&[7, 1]).unwrap(), store.get(&[7, 2]).unwrap()),
        (Some(vec![7]), None)
    );
    assert_eq!(shard.statement_counts().reads.load(Ordering::Relaxed), 7);
    batch.put(vec![1, 1], vec![0]);
    batch.delete(vec![2, 1]);
    batch.put(vec![3, 0], vec![0]);
    store.commit(&batch).unwrap();
    let fresh = PostgresStore::new(shard);
    for person in 0..10 {
        assert_eq!(
            store.scan(&[person], None, 100).unwrap(),
            fresh.scan(&[person], None, 100).unwrap()
        );
    }
}

/// A shard that this process writes, with two rows for each of so many people.
fn shard_with_people(company: &Company, people: u16) -> Arc<Shard> {
    let shard = company.shard();
    let mut batch = Batch::new();
    shard.database().add_shard(0, &[], &[]).unwrap();
    shard
        .seize(&shard.database().load_shards().unwrap()[0])
        .unwrap();
    (0..people).for_each(|person| (0..2).for_each(|row| batch.put(row_of(person, row), vec![1])));
    PostgresStore::new(shard.clone()).commit(&batch).unwrap();
    shard
}

fn row_of(person: u16, row: u8) -> Vec<u8> {
    [&b"p"[..], &person.to_be_bytes(), &[row]].concat()
}

#[test]
fn rows_that_were_fetched_ahead_need_no_second_statement_and_are_never_stale() {
    let company = Company::new(binary());
    let shard = shard_with_people(&company, 40);
    let prefixes = Vec::from_iter((0..40).map(|person| row_of(person, 0)[..3].to_vec()));
    let answered = || {
        let calls =
            "SELECT coalesce(sum(calls), 0) FROM pg_stat_statements WHERE query LIKE '%LATERAL%'";
        company.postgres.sql(calls).parse::<u64>().unwrap()
    };
    let reads = || shard.statement_counts().reads.load(Ordering::Relaxed);
    let fetched_ahead = || {
        let store = PostgresStore::new(shard.clone());
        let before = answered();
        // It sends nothing while its connection is in use.
        eventually("the database's answer", 60, || {
            let is_answered = answered() > before;
            if !is_answered {
                store.fetch_ahead(prefixes.clone());
            }
            is_answered.then_some(())
        });
        store
    };
    // On a busy machine the store may give up waiting, and read the rows itself.
    eventually("rows that came ahead", 60, || {
        let store = fetched_ahead();
        let before = reads();
        store.prefetch(&prefixes).unwrap();
        assert_eq!(store.get(&row_of(39, 0)).unwrap(), Some(vec![1]));
        (reads() == before).then_some(())
    });

    let mut store = fetched_ahead();
    let mut batch = Batch::new();
    batch.put(row_of(1, 0), vec![2]);
    batch.delete(row_of(2, 0));
    store.commit(&batch).unwrap();
    store.prefetch(&prefixes).unwrap();
    assert_eq!(
        [1, 2].map(|person| store.get(&row_of(person, 0)).unwrap()),
        [Some(vec![2]), None]
    );

    company
        .postgres
        .sql("UPDATE allod_store.shard SET writer = gen_random_uuid()");
    assert!(
        fetched_ahead().prefetch(&prefixes).is_err(),
        "a writer that was replaced gets no rows"
    );
}

#[test]
fn neighbours_are_fetched_as_one_range_and_somebody_with_many_rows_hides_nobody_behind_her() {
    let company = Company::new(binary());
    let shard = shard_with_people(&company, 80);
    let mut batch = Batch::new();
    (2..200).for_each(|row| batch.put(row_of(45, row), vec![2]));
    PostgresStore::new(shard.clone()).commit(&batch).unwrap();
    let prefixes = |people: std::ops::Range<u16>| {
        Vec::from_iter(people.map(|person| row_of(person, 0)[..3].to_vec()))
    };
    let reads = || shard.statement_counts().reads.load(Ordering::Relaxed);

    // Only a range of neighbours has the rows of somebody who was not asked for.
    let without_seventh = [prefixes(0..7), prefixes(8..40)].concat();
    eventually("a range that came ahead", 60, || {
        let store = PostgresStore::new(shard.clone());
        store.fetch_ahead(without_seventh.clone());
        store.prefetch(&without_seventh).unwrap();
        let before = reads();
        assert_eq!(store.get(&row_of(7, 1)).unwrap(), Some(vec![1]));
        (reads() == before).then_some(())
    });

    let store = PostgresStore::new(shard.clone());
    let crowded = prefixes(40..80);
    store.fetch_ahead(crowded.clone());
    store.prefetch(&crowded).unwrap();
    let before = reads();
    assert!(
        prefixes(46..80)
            .iter()
            .all(|prefix| store.scan(prefix, None, 10).unwrap().len() == 2)
    );
    assert_eq!(
        reads(),
        before,
        "those behind her are still fetched together"
    );
    assert_eq!(
        store.scan(&crowded[5], None, usize::MAX).unwrap().len(),
        200
    );
}

#[test]
fn a_long_range_is_counted_without_reading_it() {
    let company = Company::new(binary());
    let shard = shard_with_people(&company, 5_000);
    let store = PostgresStore::new(shard.clone());
    let before = shard.statement_counts().reads.load(Ordering::Relaxed);
    assert_eq!(
        store.count(b"p", Some(&row_of(0, 0)), usize::MAX).unwrap(),
        9_999
    );
    assert_eq!(
        shard.statement_counts().reads.load(Ordering::Relaxed),
        before + 2
    );
    for limit in [0, 7, 512, 513] {
        assert_eq!(store.count(b"p", None, limit).unwrap(), limit);
    }
    assert_eq!(
        store
            .count(b"p", Some(&row_of(4_998, 1)), usize::MAX)
            .unwrap(),
        2
    );

    let mut pending = Batch::new();
    pending.delete(row_of(7, 0));
    assert_eq!(
        Overlay::new(&store, &pending)
            .count(b"p", None, usize::MAX)
            .unwrap(),
        9_999
    );
}
