//! Tests of what happens while a backup is written.

use allod_crypto::{Phrase, Protection, Vault};
use allod_data_folder::{backup::BackupFile, config::Settings};
use allod_runtime::{backup::ClosedBackup, kind::ConfiguredKind};

use super::*;
use crate::fixtures::make_opener;

/// They are enough for several pieces.
const ROWS: u64 = 300;

/// Starts a backup of [`ROWS`] writes, and queues an order directly behind it.
async fn backup_before(order: Order) -> (Rig, Phrase, Result<BackupFile, Failure>) {
    let rig = Rig::locked();
    let (vault, phrase) = Vault::create(Protection::None, &mut rng());
    rig.engine
        .unlock(make_opener(&rig.script)(vault))
        .await
        .unwrap();
    *rig.script.write_bytes.lock().unwrap() = 4_096;
    for _ in 0..ROWS {
        rig.engine.run(set()).await.unwrap();
    }

    rig.store.scans.lock().unwrap().clear();
    let (reply, made) = oneshot::channel();
    let settings = Settings::new(
        "node".to_owned(),
        "alice".to_owned(),
        ConfiguredKind::Person,
        0,
    );
    let file = tempfile::tempfile().unwrap();
    {
        // The backup's first step needs this lock.
        let _held = rig.script.events.lock().unwrap();
        rig.engine
            .orders
            .try_send(Order::Backup {
                file,
                settings,
                reply,
            })
            .unwrap();
        rig.engine.orders.try_send(order).unwrap();
    }
    let made = made.await.unwrap();
    (rig, phrase, made)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_change_does_not_wait_for_a_backup_and_is_not_in_it() {
    let (reply, answer) = oneshot::channel();
    let (rig, phrase, made) = backup_before(Order::Command {
        command: set().into_any(),
        reply,
    })
    .await;
    answer.await.unwrap().unwrap();
    assert_eq!(
        rig.store.scans.lock().unwrap().last(),
        Some(&(ROWS as usize + 1)),
        "it was committed meanwhile"
    );

    let mut backup = ClosedBackup::read(made.unwrap().file)
        .unwrap()
        .open(&phrase)
        .unwrap();
    let rows = Vec::from_iter(std::iter::from_fn(|| backup.rows.next_row().unwrap()));
    assert_eq!(rows[0], (LATEST.to_vec(), ROWS.to_be_bytes().to_vec()));
    assert_eq!((rows.len() as u64, backup.about.records), (ROWS + 1, ROWS));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn locking_ends_a_backup_with_its_key() {
    let (done, locked) = oneshot::channel();
    let (_rig, _, made) = backup_before(Order::Lock { done }).await;
    locked.await.unwrap().unwrap();
    assert_eq!(made.unwrap_err().id, "locked");
}
