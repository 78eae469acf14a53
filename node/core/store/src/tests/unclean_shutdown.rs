//! Tests of unclean shutdowns, with files that a kill left behind and that were then damaged.
//!
//! Damage at the end of sled's log looks like an earlier state. A store that lost the end of its
//! log must be refused, and so must one of any size that lost a part of the middle. A refused store
//! must be left as it was found.

use std::{
    fs,
    path::{Path, PathBuf},
};

use allod_protocol::step::store::{Batch, CheckProgress, Store, StoreFault};

use super::{
    EngineName, IfMissing, ON_DISK,
    damage::{Damage, copy},
    open, put, was_closed_cleanly,
};
use crate::rollback::COPY_MAX_BYTES;

/// The number of commits after the last open. They stand for revocations, which must not be lost.
const LATE: u8 = 40;

fn late(number: u8) -> Vec<u8> {
    vec![b'l', number]
}

/// Makes a store as a kill leaves it, with rows from before and after its last open. Also returns
/// the running store.
fn killed(engine: EngineName, dir: &Path, rows: u32) -> (PathBuf, Box<dyn Store>) {
    let live = dir.join("live");
    let killed = dir.join("killed");
    let mut store = open(engine, &live, IfMissing::Create).unwrap();
    for from in (0..rows).step_by(500) {
        let mut batch = Batch::new();
        (from..from + 500)
            .for_each(|number| batch.put(number.to_be_bytes().to_vec(), vec![7; 200]));
        store.commit(&batch).unwrap();
    }

    drop(store);
    let mut store = open(engine, &live, IfMissing::Fail).unwrap();
    for number in 0..LATE {
        store.commit(&put(&late(number), &[number; 300])).unwrap();
    }

    copy(&live, &killed);
    (killed, store)
}

/// The file's length without its trailing zeros.
fn written(path: &Path) -> u64 {
    let bytes = fs::read(path).unwrap();
    bytes.iter().rposition(|byte| *byte != 0).unwrap() as u64 + 1
}

fn files(dir: &Path) -> Vec<(String, Vec<u8>)> {
    let mut files: Vec<_> = fs::read_dir(dir)
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .filter(|path| path.is_file())
        .map(|path| {
            (
                path.file_name().unwrap().to_string_lossy().into_owned(),
                fs::read(path).unwrap(),
            )
        })
        .collect();
    files.sort();
    files
}

/// Reads the whole store, and returns `None` if nothing is missing.
fn loss(engine: EngineName, dir: &Path) -> Option<StoreFault> {
    let read = || -> Result<bool, StoreFault> {
        let store = open(engine, dir, IfMissing::Fail)?;
        store.check()?;
        (0..LATE).try_fold(true, |all, number| {
            Ok(all && store.get(&late(number))? == Some(vec![number; 300]))
        })
    };
    match read() {
        Ok(all) => {
            assert!(all, "acknowledged rows are gone, and nothing is said");
            None
        }
        Err(fault) => Some(fault),
    }
}

#[test]
fn what_a_kill_leaves_is_whole() {
    for engine in ON_DISK {
        let dir = tempfile::tempdir().unwrap();
        let (killed, _live) = killed(engine, dir.path(), 500);
        assert!(!was_closed_cleanly(&killed));
        assert_eq!(loss(engine, &killed), None);
    }
}

#[test]
fn a_snapshot_that_a_kill_cut_off_is_no_damage() {
    let dir = tempfile::tempdir().unwrap();
    let (killed, _live) = killed(EngineName::Sled, dir.path(), 500);
    let (_, snapshot) = files(&killed)
        .into_iter()
        .find(|(name, _)| name.starts_with("snap."))
        .unwrap();
    for length in [0, 7, 16, snapshot.len() / 2, snapshot.len() - 1] {
        let left = dir.path().join("left");
        copy(&killed, &left);
        let unfinished = left.join("snap.0FFFFFFFFFFFFFFF.generating");
        fs::write(&unfinished, &snapshot[..length]).unwrap();
        assert_eq!(loss(EngineName::Sled, &left), None, "{length} bytes of it");
        assert!(!unfinished.exists());
        fs::remove_dir_all(&left).unwrap();
    }
}

fn snapshot_of(dir: &Path) -> PathBuf {
    let mut paths = fs::read_dir(dir)
        .unwrap()
        .map(|entry| entry.unwrap().path());
    paths
        .find(|path| {
            path.file_name()
                .unwrap()
                .to_string_lossy()
                .starts_with("snap.")
        })
        .unwrap()
}

/// Makes the files too large to be kept in memory, and to be verified at each open.
fn enlarge(dir: &Path) {
    fs::File::create(dir.join("ballast"))
        .unwrap()
        .set_len(COPY_MAX_BYTES)
        .unwrap();
}

#[test]
fn an_unreadable_snapshot_is_dropped_where_nothing_is_lost() {
    let dir = tempfile::tempdir().unwrap();
    let (killed, live) = killed(EngineName::Sled, dir.path(), 500);
    drop(live);
    let ended = dir.path().join("live");

    // The shutdown mark alone is enough proof.
    fs::remove_file(ended.join("commits")).unwrap();
    for sound in [killed, ended] {
        let whole = fs::read(snapshot_of(&sound)).unwrap();
        let flipped = [&[!whole[0]], &whole[1..]].concat();
        for (left, is_large) in [
            (&[][..], false),
            (&[0; 12], false),
            (&flipped, false),
            (&[], true),
        ] {
            let damaged = dir.path().join("damaged");
            copy(&sound, &damaged);
            fs::write(snapshot_of(&damaged), left).unwrap();
            if is_large {
                enlarge(&damaged);
            }

            for _ in 0..2 {
                assert_eq!(
                    loss(EngineName::Sled, &damaged),
                    None,
                    "{} bytes, large: {is_large}",
                    left.len()
                );
            }
            assert!(!damaged.join("trial").exists());
            fs::remove_dir_all(&damaged).unwrap();
        }
    }
}

#[test]
fn an_unreadable_snapshot_stays_where_something_is_lost_or_nothing_can_be_proved() {
    let dir = tempfile::tempdir().unwrap();
    let (killed, _live) = killed(EngineName::Sled, dir.path(), 500);
    let cut: fn(&Path) = |dir| {
        Damage::Cut {
            length: written(&dir.join("db")) - 2_000,
        }
        .apply(&dir.join("db"))
    };
    let uncounted: fn(&Path) = |dir| fs::write(dir.join("commits"), [7; 32]).unwrap();

    // The commit count is right, so only the checksum reveals the loss.
    let row_gone: fn(&Path) = |dir| {
        let db = ::sled::Config::new()
            .path(dir)
            .mode(::sled::Mode::LowSpace)
            .flush_every_ms(None)
            .open()
            .unwrap();
        db.remove(7_u32.to_be_bytes()).unwrap().unwrap();
        db.flush().unwrap();
    };

    for (number, damage) in [cut, uncounted, row_gone].into_iter().enumerate() {
        for is_large in [false, true] {
            let damaged = dir.path().join(format!("damaged-{number}-{is_large}"));
            copy(&killed, &damaged);
            damage(&damaged);
            fs::write(snapshot_of(&damaged), "").unwrap();
            if is_large {
                enlarge(&damaged);
            }

            let before = files(&damaged);
            let fault = open(EngineName::Sled, &damaged, IfMissing::Fail).err();
            assert!(
                matches!(fault, Some(StoreFault::Damaged { .. })),
                "{}: {fault:?}",
                damaged.display()
            );
            assert!(
                files(&damaged) == before && !damaged.join("trial").exists(),
                "{}",
                damaged.display()
            );
        }
    }
}

#[test]
fn a_log_whose_segments_were_used_again_needs_no_snapshot() {
    let dir = tempfile::tempdir().unwrap();
    for round in 0..3 {
        let if_missing = if round > 0 {
            IfMissing::Fail
        } else {
            IfMissing::Create
        };
        let mut store = open(EngineName::Sled, dir.path(), if_missing).unwrap();
        for turn in 0..100 {
            let mut batch = put(&late(turn % LATE), &[turn % LATE; 300]);
            batch.put(vec![b'x', turn % 5], vec![turn; 60_000]);
            store.commit(&batch).unwrap();
        }
    }
    assert!(
        fs::metadata(dir.path().join("db")).unwrap().len() < 300 * 60_000,
        "no segment was used again"
    );
    fs::write(snapshot_of(dir.path()), "").unwrap();
    assert_eq!(loss(EngineName::Sled, dir.path()), None);
}

#[test]
fn a_log_that_lost_its_end_after_a_kill_is_damaged_and_stays_as_it_was() {
    let dir = tempfile::tempdir().unwrap();
    let (killed, _live) = killed(EngineName::Sled, dir.path(), 500);
    let length = written(&killed.join("db"));
    let flips = (1..30).map(|back| Damage::Flip {
        at: length - back * 150,
        bit: (back % 8) as u8,
    });
    let cuts = (1..10).map(|back| Damage::Cut {
        length: length - back * 400,
    });

    for damage in flips.chain(cuts) {
        let damaged = dir.path().join("damaged");
        copy(&killed, &damaged);
        damage.apply(&damaged.join("db"));
        let before = files(&damaged);
        let fault = loss(EngineName::Sled, &damaged);
        assert!(
            matches!(fault, Some(StoreFault::Damaged { .. })),
            "{damage:?}: {fault:?}"
        );

        let after = files(&damaged);
        assert!(
            before.iter().all(|file| after.contains(file)),
            "{damage:?} changed what was refused"
        );
        fs::remove_dir_all(&damaged).unwrap();
    }
}

#[test]
fn a_store_that_is_behind_its_count_is_damaged_and_one_ahead_is_not() {
    for engine in ON_DISK {
        let dir = tempfile::tempdir().unwrap();
        let (killed, mut live) = killed(engine, dir.path(), 500);
        let older = killed.join("commits");
        let newer = dir.path().join("live/commits");
        live.commit(&put(b"more", b"1")).unwrap();
        let ahead = dir.path().join("ahead");
        copy(&dir.path().join("live"), &ahead);
        fs::copy(&older, ahead.join("commits")).unwrap();
        assert_eq!(
            loss(engine, &ahead),
            None,
            "{engine}: a power cut leaves the count behind"
        );

        fs::copy(&newer, &older).unwrap();
        assert!(
            matches!(loss(engine, &killed), Some(StoreFault::Damaged { .. })),
            "{engine}"
        );
    }
}

#[test]
fn a_second_process_that_finds_the_store_in_use_changes_nothing_of_it() {
    for engine in ON_DISK {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("store");
        let mut store = open(engine, &dir, IfMissing::Create).unwrap();
        store.commit(&put(b"first", b"1")).unwrap();
        let second = {
            let dir = dir.clone();
            std::thread::spawn(move || open(engine, &dir, IfMissing::Fail).err())
        };

        // A snapshot that the first process may still be writing must stay. This is sled's name for
        // one.
        let unfinished = dir.join("snap.0FFFFFFFFFFFFFFF.generating");
        fs::write(&unfinished, "half").unwrap();
        // By then the second process has read the files, and waits for the engine's lock.
        std::thread::sleep(std::time::Duration::from_millis(400));
        for number in 0..LATE {
            store.commit(&put(&late(number), &[number; 300])).unwrap();
        }
        assert!(
            second.join().unwrap().is_some(),
            "{engine:?}: two have it open"
        );

        store.commit(&put(b"last", b"2")).unwrap();
        assert!(
            unfinished.exists(),
            "{engine:?}: it was taken away from under another"
        );

        drop(store);
        let store = open(engine, &dir, IfMissing::Fail)
            .unwrap_or_else(|fault| panic!("{engine:?}: {fault:?}"));
        for number in 0..LATE {
            assert_eq!(
                store.get(&late(number)).unwrap().as_deref(),
                Some(&[number; 300][..]),
                "{engine:?}"
            );
        }
        assert_eq!(
            store.get(b"last").unwrap().as_deref(),
            Some(&b"2"[..]),
            "{engine:?}"
        );
    }
}

#[test]
fn a_large_store_is_counted_while_it_is_in_use() {
    let dir = tempfile::tempdir().unwrap();
    let (killed, _live) = killed(EngineName::Sled, dir.path(), 100_000);
    let mut store = open(EngineName::Sled, &killed, IfMissing::Fail).unwrap();
    let mut pieces = 0;
    while store.continue_check().unwrap() == CheckProgress::Unfinished {
        // Change, add and remove rows on both sides of the verification's position.
        let number: u32 = pieces * 997 % 100_000;
        let mut batch = put(&number.to_be_bytes(), &vec![9; pieces as usize * 50]);
        batch.put([&number.to_be_bytes()[..], b"new"].concat(), vec![1; 5_000]);
        batch.delete((number + 1).to_be_bytes().to_vec());
        batch.delete(b"never".to_vec());
        store.commit(&batch).unwrap();
        assert_eq!(store.get(&late(3)).unwrap(), Some(vec![3; 300]));
        pieces += 1;
    }
    assert!(pieces > 50, "{pieces} pieces");
    assert_eq!(store.continue_check(), Ok(CheckProgress::Finished));

    store.check().unwrap();
    drop(store);
    assert!(was_closed_cleanly(&killed));
}

#[test]
fn a_large_store_that_was_not_counted_to_its_end_is_counted_again() {
    let dir = tempfile::tempdir().unwrap();
    let (killed, _live) = killed(EngineName::Sled, dir.path(), 100_000);
    let mut store = open(EngineName::Sled, &killed, IfMissing::Fail).unwrap();
    assert_eq!(store.continue_check(), Ok(CheckProgress::Unfinished));
    drop(store);
    assert!(!was_closed_cleanly(&killed));
}

#[test]
fn a_row_that_is_not_the_latest_is_damage() {
    for length in [300, 9_000] {
        let dir = tempfile::tempdir().unwrap();
        let mut store = open(EngineName::Sled, dir.path(), IfMissing::Create).unwrap();
        store.commit(&put(b"granted", &vec![1; length])).unwrap();
        drop(store);
        let below = || {
            ::sled::Config::new()
                .path(dir.path())
                .mode(::sled::Mode::LowSpace)
                .open()
                .unwrap()
        };
        let older: Vec<_> = below()
            .iter()
            .map(Result::unwrap)
            .filter(|(key, _)| key.len() > 1)
            .collect();
        let mut store = open(EngineName::Sled, dir.path(), IfMissing::Fail).unwrap();
        store.commit(&put(b"granted", &vec![2; length])).unwrap();
        drop(store);
        let db = below();
        older
            .into_iter()
            .for_each(|(key, stored)| drop(db.insert(key, stored).unwrap()));
        drop(db);
        let fault = open(EngineName::Sled, dir.path(), IfMissing::Fail).err();
        let detail = "rows are missing, or are not the latest".to_owned();
        assert_eq!(fault, Some(StoreFault::Damaged { detail }), "{length}");
    }
}
