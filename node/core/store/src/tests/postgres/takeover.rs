//! Tests of who writes a shard: takeovers, the fence, the lease, and a database that went back in
//! time.

use std::{
    sync::{Arc, Barrier},
    thread,
    time::Duration,
};

use allod_protocol::step::store::{Store, View};
use allod_runtime::lease::ShardEnd;

use super::{EAGER, PATIENT, Site, VAULT, proxy::Proxy, server::Sql, takes_over, target, until};
use crate::{
    postgres::{LeaseTiming, MARKS_FILE, PostgresStore, Shard, ShardState, WatchOutcome},
    tests::put,
};

#[test]
fn a_shard_does_not_start_beside_one_that_an_earlier_version_still_serves() {
    let site = Site::new();
    let earlier = site.node(LeaseTiming::default());
    takes_over(&earlier);
    earlier.update_notice(|notice| notice.company_version = 1);
    until("its notice", || {
        site.database.load_shards().unwrap()[0]
            .notice
            .company_version
            == 1
    });

    let check = |own| site.database.require_no_earlier_neighbour(own);
    assert_eq!(check(1), Err(crate::postgres::DatabaseError::Older));
    assert_eq!(check(0), Ok(()));
    earlier.release();
    assert_eq!(check(1), Ok(()));
}

#[test]
fn a_race_of_standbys_has_one_winner() {
    let site = Site::new();
    for round in 0..8 {
        let standbys = [(); 4].map(|()| site.node(PATIENT));
        let start = Barrier::new(4);
        thread::scope(|scope| {
            for standby in &standbys {
                standby.poll_shards().unwrap();
                scope.spawn(|| {
                    start.wait();
                    standby.try_take_over().unwrap();
                });
            }
        });
        let winners = Vec::from_iter(standbys.iter().filter(|standby| standby.is_writer()));
        assert_eq!(winners.len(), 1, "round {round}");

        PostgresStore::new(winners[0].clone())
            .commit(&put(b"a", &[round]))
            .unwrap();
        winners[0].release();
    }
}

#[test]
fn a_fenced_writer_neither_commits_nor_reads() {
    let site = Site::new();
    type Attempt = fn(&Shard, &mut PostgresStore) -> bool;
    let attempts: [Attempt; 4] = [
        |_, store| store.commit(&put(b"a", b"late")).is_ok(),
        |_, store| store.get(b"not cached").is_ok(),
        |_, store| store.check().is_ok(),
        |shard, _| shard.replace_vault(b"late").is_ok(),
    ];
    for attempt in attempts {
        let former = site.writer();
        let mut store = PostgresStore::new(former.clone());
        store.commit(&put(b"a", b"in time")).unwrap();
        let next = site.writer();
        assert!(!attempt(&former, &mut store));
        assert_eq!(
            (former.end_reason(), former.holds_lease()),
            (Some(ShardEnd::Fenced), false)
        );
        assert_eq!(
            store.get(b"a"),
            Err(ShardEnd::Fenced.into()),
            "its cache answers"
        );

        former.release();
        assert_eq!(
            PostgresStore::new(next).get(b"a").unwrap().unwrap(),
            b"in time"
        );
        assert_eq!(**site.database.load_vault(0).unwrap(), *VAULT);
    }
}

#[test]
fn the_heartbeat_keeps_the_lease_and_tells_a_writer_of_its_end() {
    let site = Site::new();
    let proxy = Proxy::before(site.port);
    let quick = LeaseTiming {
        heartbeat: Duration::from_millis(40),
        lease: Duration::from_millis(500),
        ..PATIENT
    };
    let writer = site.node_through(proxy.port, quick);
    let standby = site.node(PATIENT);
    takes_over(&writer);
    writer.update_notice(|notice| notice.nonce = [7; 16]);
    until("a heartbeat with the notice", || {
        matches!(standby.try_take_over().unwrap(), WatchOutcome::Written)
            && standby.members()[0].row.notice.nonce == [7; 16]
    });
    proxy.set_down(true);
    until("the end of the lease", || {
        !writer.holds_lease() && writer.members().is_empty()
    });
    proxy.set_down(false);
    writer.confirm_lease().unwrap();
    takes_over(&site.node(EAGER));
    until("the fence", || {
        writer.end_reason() == Some(ShardEnd::Fenced)
    });
    assert_eq!(writer.confirm_lease(), Err(ShardEnd::Fenced));
}

#[test]
fn the_time_of_an_outage_does_not_count_against_the_writer() {
    let site = Site::new();
    let proxy = Proxy::before(site.port);
    let takeover = Duration::from_secs(2);
    let _writer = site.writer();
    let standby = site.node_through(
        proxy.port,
        LeaseTiming {
            takeover,
            ..PATIENT
        },
    );
    assert!(matches!(standby.try_take_over(), Ok(WatchOutcome::Idle)));

    proxy.set_down(true);
    assert!(matches!(
        standby.try_take_over(),
        Ok(WatchOutcome::Unknown(_))
    ));
    thread::sleep(takeover);
    proxy.set_down(false);
    assert!(matches!(standby.try_take_over(), Ok(WatchOutcome::Idle)));
    // This writer has no heartbeat.
    takes_over(&standby);
}

#[test]
fn a_restart_does_not_wait_for_its_own_earlier_process_but_an_old_copy_of_the_home_does() {
    let site = Site::new();
    let home = site.home();
    let copy = site.home();
    let mut store = takes_over(&site.node_in(&home, PATIENT));
    std::fs::copy(home.join(MARKS_FILE), copy.join(MARKS_FILE)).unwrap();
    (0..2).for_each(|_| store.commit(&put(b"a", b"1")).unwrap());
    assert!(matches!(
        site.node_in(&copy, PATIENT).try_take_over(),
        Ok(WatchOutcome::Idle)
    ));

    drop(store);
    assert!(
        matches!(site.node_in(&home, PATIENT).try_take_over(), Ok(WatchOutcome::TakenOver(vault)) if *vault == VAULT)
    );
}

#[test]
fn a_restart_does_not_take_its_own_last_commit_for_another_writer() {
    let site = Site::new();
    let home = site.home();
    let killed = Sql::to(&target(site.port, &site.name));
    takes_over(&site.node_in(&home, PATIENT));
    killed.run("BEGIN; UPDATE allod_store.shard SET position = position + 1");
    let restart = site.node_in(&home, PATIENT);
    thread::scope(|scope| {
        let first = scope.spawn(|| restart.try_take_over());
        until("the takeover's turn", || site.waiting_for_locks() > 0);
        killed.run("COMMIT");
        assert!(matches!(first.join().unwrap(), Ok(WatchOutcome::Idle)));
    });
    assert!(matches!(
        restart.try_take_over(),
        Ok(WatchOutcome::TakenOver(_))
    ));
}

#[test]
fn a_database_that_went_back_is_noticed_by_whoever_saw_more_and_then_stops_everybody() {
    for (who, lost) in [
        ("commit", 1),
        ("read", 1),
        ("restart", 1),
        ("standby", 3),
        ("other shard", 3),
    ] {
        let site = Site::new();
        site.add_shard(1);
        let home = site.home();
        let writer = site.node_in(&home, PATIENT);
        let standby = site.node(PATIENT);
        let other = Shard::new(Arc::clone(&site.database), 1, &site.home(), PATIENT).unwrap();
        let mut store = takes_over(&writer);
        (0..4).for_each(|_| store.commit(&put(b"a", b"1")).unwrap());
        standby
            .poll_shards()
            .and_then(|()| other.poll_shards())
            .unwrap();
        site.sql.run(&format!(
            "UPDATE allod_store.shard SET position = position - {lost} WHERE shard = 0"
        ));
        match who {
            "commit" => assert_eq!(
                store.commit(&put(b"a", b"2")),
                Err(ShardEnd::WentBack.into())
            ),
            "read" => assert_eq!(store.get(b"b"), Err(ShardEnd::WentBack.into())),
            "restart" => assert_eq!(
                site.node_in(&home, PATIENT).try_take_over().err(),
                Some(ShardEnd::WentBack)
            ),
            "standby" => assert_eq!(standby.try_take_over().err(), Some(ShardEnd::WentBack)),
            _ => drop(takes_over(&other)),
        }
        assert_eq!(
            site.node(EAGER).try_take_over().err(),
            Some(ShardEnd::WentBack),
            "{who}"
        );

        // A restore is served by nobody until it is done, and then by every home.
        let restorer = site.node(PATIENT);
        restorer
            .seize(&site.database.load_shards().unwrap()[0])
            .unwrap()
            .unwrap();
        assert_eq!(
            site.node(EAGER).try_take_over().err(),
            Some(ShardEnd::WentBack),
            "{who}"
        );
        restorer.mark_ready().unwrap();
        restorer.release();
        takes_over(&site.node_in(&home, PATIENT));
    }
}

#[test]
fn a_commit_that_was_read_but_never_confirmed_may_be_lost_and_a_shard_may_not() {
    let site = Site::new();
    let mut store = PostgresStore::new(site.writer());
    let standby = site.node(PATIENT);
    site.sql
        .run("UPDATE allod_store.shard SET position = position + 1");
    standby.poll_shards().unwrap();
    site.sql
        .run("UPDATE allod_store.shard SET position = position - 1");
    standby.poll_shards().unwrap();
    assert_eq!(standby.members()[0].row.state, ShardState::Ready);
    store.commit(&put(b"a", b"1")).unwrap();

    site.sql.run("DELETE FROM allod_store.shard");
    assert_eq!(standby.try_take_over().err(), Some(ShardEnd::WentBack));
    assert_eq!(
        store.commit(&put(b"a", b"2")),
        Err(ShardEnd::WentBack.into())
    );
}
