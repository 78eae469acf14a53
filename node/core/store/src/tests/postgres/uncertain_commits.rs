//! Tests of commits whose answer is lost, or comes before a replica has them.

use std::{
    sync::{Arc, atomic::Ordering::Relaxed},
    thread::{self, JoinHandle},
    time::Instant,
};

use allod_protocol::step::store::{Batch, Store, StoreFault, View};
use allod_runtime::lease::ShardEnd;

use super::{
    EAGER, Site,
    proxy::{Cut, MARK, Proxy},
    server::{Server, Sql},
    takes_over, target, until,
};
use crate::{
    postgres::{PostgresStore, Shard},
    tests::put,
};

const ROWS: &str = "SELECT count(*) FROM allod_store.sealed";

fn commit_aside(shard: &Arc<Shard>, batch: Batch) -> JoinHandle<Result<(), StoreFault>> {
    let mut store = PostgresStore::new(shard.clone());
    thread::spawn(move || store.commit(&batch))
}

/// A writer behind a proxy that is down, and its commit of the row `a`, which was cut off.
fn in_doubt(site: &Site, cut: Cut) -> (Proxy, Arc<Shard>, JoinHandle<Result<(), StoreFault>>) {
    let proxy = Proxy::before(site.port);
    let shard = site.node_through(proxy.port, EAGER);
    takes_over(&shard);
    proxy.cut(cut);
    let commit = commit_aside(&shard, put(b"a", MARK));
    until("a second attempt", || {
        shard.statement_counts().retries.load(Relaxed) >= 2
    });
    (proxy, shard, commit)
}

#[test]
fn a_commit_that_was_cut_off_is_sent_again_and_its_lease_counts_from_the_first_attempt() {
    for (cut, rows) in [(Cut::Before, "0"), (Cut::After, "1")] {
        let site = Site::new();
        let (proxy, shard, commit) = in_doubt(&site, cut);
        let first_was_sent = Instant::now();
        let position = site.position();
        until("more attempts", || {
            shard.statement_counts().retries.load(Relaxed) >= 4
        });
        assert_eq!(
            (site.sql.run(ROWS).as_str(), commit.is_finished()),
            (rows, false),
            "{cut:?}"
        );

        proxy.set_down(false);
        commit.join().unwrap().unwrap();
        let at_least = first_was_sent.elapsed();
        assert!(shard.unconfirmed_for().unwrap() >= at_least, "{cut:?}");
        assert_eq!(site.position(), position + i64::from(cut == Cut::Before));
        assert_eq!(
            PostgresStore::new(site.writer())
                .get(b"a")
                .unwrap()
                .as_deref(),
            Some(MARK)
        );
    }
}

#[test]
fn a_commit_in_doubt_fails_after_a_takeover_or_when_the_node_stops() {
    for ended in [ShardEnd::Fenced, ShardEnd::Stopped] {
        let site = Site::new();
        let (proxy, shard, commit) = in_doubt(&site, Cut::After);
        if ended == ShardEnd::Fenced {
            site.writer();
            proxy.set_down(false);
        } else {
            shard.give_up();
        }
        assert_eq!(commit.join().unwrap(), Err(ended.clone().into()));
        assert_eq!(
            (shard.end_reason(), shard.holds_lease()),
            (Some(ended), false)
        );
    }
}

#[test]
fn a_first_attempt_that_arrives_late_undoes_nothing() {
    for is_beside_the_next in [false, true] {
        let site = Site::new();
        let (proxy, shard, commit) = in_doubt(&site, Cut::Before);
        proxy.set_down(false);
        commit.join().unwrap().unwrap();
        let mut deletion = Batch::new();
        deletion.delete(b"a".to_vec());
        let holder = Sql::to(&target(site.port, &site.name));
        if is_beside_the_next {
            // Both wait for the shard's row. The late one goes first, and the deletion's snapshot
            // is older than it.
            holder.run("BEGIN; SELECT 1 FROM allod_store.shard FOR UPDATE");
            proxy.deliver_late();
            until("the late attempt", || site.waiting_for_locks() == 1);
            let next = commit_aside(&shard, deletion);
            until("the deletion", || site.waiting_for_locks() == 2);
            holder.run("COMMIT");
            next.join().unwrap().unwrap();
        } else {
            commit_aside(&shard, deletion).join().unwrap().unwrap();
            let began = site.sql.run("SELECT clock_timestamp()");
            proxy.deliver_late();
            let done = format!(
                "SELECT count(*) FROM pg_stat_activity
                WHERE datname = current_database() AND state = 'idle' AND query_start > '{began}'"
            );
            until("the late attempt", || site.sql.run(&done) == "1");
        }
        assert_eq!(
            site.sql.run(ROWS),
            "0",
            "beside the next: {is_beside_the_next}"
        );
    }
}

#[test]
fn a_commit_that_is_cancelled_while_it_waits_for_a_replica_is_not_acknowledged() {
    let server = Server::own();
    let site = Site::on(&server);
    let shard = site.writer();
    let wait_for = |replica: &str| {
        site.sql.run(&format!(
            "ALTER SYSTEM SET synchronous_standby_names = '{replica}'"
        ));
        site.sql.run("SELECT pg_reload_conf()");
    };
    let waiting = || {
        site.sql
            .run("SELECT pid FROM pg_stat_activity WHERE wait_event = 'SyncRep'")
    };
    wait_for("absent");

    // The setting takes effect a moment later, so commits are made until one waits.
    let mut commit = commit_aside(&shard, Batch::new());
    let mut number = 0_u32;
    until("a commit that waits", || {
        if commit.is_finished() {
            number += 1;
            commit = commit_aside(&shard, put(&number.to_be_bytes(), b"1"));
        }
        !waiting().is_empty()
    });
    let first = waiting();
    let confirmed = shard.statement_counts().commits.load(Relaxed);
    site.sql.run(&format!("SELECT pg_cancel_backend({first})"));
    until("the second attempt", || {
        commit.is_finished() || ![first.as_str(), ""].contains(&waiting().as_str())
    });

    // The leader has it, and everybody can read it there.
    assert_eq!(site.sql.run(ROWS), number.to_string());
    assert_eq!(
        (
            commit.is_finished(),
            shard.statement_counts().commits.load(Relaxed)
        ),
        (false, confirmed)
    );
    assert!(
        site.database
            .load_replicas()
            .is_ok_and(|replicas| replicas.has_synchronous_standbys && replicas.following == 0)
    );
    wait_for("");
    commit.join().unwrap().unwrap();
}
