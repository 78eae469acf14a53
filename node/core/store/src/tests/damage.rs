//! Tests with damaged files. A store may refuse them or miss rows, but must never invent a row or
//! crash the process.
//!
//! Each trial damages a copy, opens it and reads every row. All trials of an engine run in one
//! child process, since sled also panics on its own threads. The test fails if a panic escapes or
//! is printed on stderr, or if the child aborts or hangs.

use std::{
    fs,
    io::{Read, Seek, SeekFrom, Write},
    path::Path,
    sync::LazyLock,
};

use allod_protocol::step::store::{Batch, StoreFault};
use sha2::{Digest, Sha256};

use super::{EngineName, IfMissing, as_child, child, finish, open};

const ROWS: u32 = 3_000;
const PAGE_BYTES: u64 = 4096;

fn key(number: u32) -> Vec<u8> {
    [&[6], number.to_be_bytes().as_slice()].concat()
}

/// A unique value for this number. One in a hundred is long.
fn value(number: u32) -> Vec<u8> {
    // Each of several hundred trials compares all of them.
    static VALUES: LazyLock<Vec<Vec<u8>>> = LazyLock::new(|| {
        let length = |number: u32| {
            if number.is_multiple_of(100) {
                10_000
            } else {
                200
            }
        };
        (0..ROWS)
            .map(|number| repeated(&Sha256::digest(number.to_be_bytes()), length(number)))
            .collect()
    });
    VALUES[number as usize].clone()
}

fn repeated(bytes: &[u8], length: usize) -> Vec<u8> {
    bytes.repeat(length.div_ceil(bytes.len()))[..length].to_vec()
}

/// Fills a store, and copies its files to `killed` while it is open, as a kill would leave them.
fn fill(engine: EngineName, dir: &Path, killed: &Path, rows: u32) {
    let mut store = open(engine, dir, IfMissing::Create).unwrap();
    for from in (0..rows).step_by(100) {
        let mut batch = Batch::new();
        for number in from..from + 100 {
            batch.put(key(number), value(number));
        }
        store.commit(&batch).unwrap();
    }
    copy(dir, killed);
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Damage {
    Flip { at: u64, bit: u8 },
    Zeroes { at: u64 },
    Cut { length: u64 },
}

impl Damage {
    pub(super) fn apply(self, path: &Path) {
        let mut file = fs::File::options()
            .read(true)
            .write(true)
            .open(path)
            .unwrap();
        match self {
            Self::Flip { at, bit } => {
                let mut byte = [0];
                file.seek(SeekFrom::Start(at)).unwrap();
                file.read_exact(&mut byte).unwrap();
                file.seek(SeekFrom::Start(at)).unwrap();
                file.write_all(&[byte[0] ^ (1 << bit)]).unwrap();
            }
            Self::Zeroes { at } => {
                file.seek(SeekFrom::Start(at)).unwrap();
                file.write_all(&[0; PAGE_BYTES as usize]).unwrap();
            }
            Self::Cut { length } => file.set_len(length).unwrap(),
        }
    }

    /// Returns damage that is spread over the whole file, and is dense at its beginning.
    fn all(length: u64) -> Vec<Self> {
        let flips = (0..60).map(|n| Self::Flip {
            at: length * n / 60 + n * 37 % 1000,
            bit: (n % 8) as u8,
        });
        let early = (0..24).map(|n| Self::Flip {
            at: n * 13,
            bit: (n % 8) as u8,
        });
        let zeroes = (0..20).map(|n| Self::Zeroes {
            at: length * n / 20 / PAGE_BYTES * PAGE_BYTES,
        });

        let cuts = [
            0,
            1,
            100,
            4096,
            length / 2,
            length - length / 100,
            length - 4096.min(length),
            length - 1,
        ];
        let cuts = cuts.into_iter().map(|length| Self::Cut { length });
        let flips = flips
            .chain(early)
            .filter(|flip| matches!(flip, Self::Flip { at, .. } if *at < length));
        flips.chain(zeroes).chain(cuts).collect()
    }
}

#[derive(Debug, Default)]
struct Outcomes {
    refused: u32,
    intact: u32,
    missing: u32,
    wrong: u32,
}

impl Outcomes {
    /// Opens a damaged store, reads every row, and counts the outcome.
    fn read(&mut self, engine: EngineName, dir: &Path) -> String {
        let read = || {
            let store = open(engine, dir, IfMissing::Fail)?;
            let mut missing = 0;
            let mut wrong = 0;
            for number in 0..ROWS {
                match store.get(&key(number))? {
                    Some(found) if found == value(number) => {}
                    Some(_) => wrong += 1,
                    None => missing += 1,
                }
            }

            let found = store.scan(&[], None, usize::MAX)?;
            wrong += found
                .iter()
                .filter(|(key, _)| key.len() != 5 || key[0] != 6)
                .count();
            store.check()?;
            Ok((missing.max(ROWS as usize - found.len()), wrong))
        };
        let outcome = read();

        match outcome {
            Err(StoreFault::Damaged { .. }) => self.refused += 1,
            Err(ref fault) => panic!("damage is no fault of the disk: {fault:?}"),
            Ok((0, 0)) => self.intact += 1,
            Ok((_, 0)) => self.missing += 1,
            Ok(_) => self.wrong += 1,
        }
        format!("{outcome:?}")
    }
}

pub(super) fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).unwrap();
    for entry in fs::read_dir(from).unwrap() {
        let entry = entry.unwrap();
        if entry.metadata().unwrap().is_dir() {
            copy(&entry.path(), &to.join(entry.file_name()));
        } else {
            fs::copy(entry.path(), to.join(entry.file_name())).unwrap();
        }
    }
}

/// Runs all trials in the child. They use files that were closed once, files that the engine
/// rewrote when it reopened them, and files that were never closed.
fn try_all(engine: EngineName, dir: &Path) -> Outcomes {
    let mut outcomes = Outcomes::default();
    let sound = dir.join("sound");
    let killed = dir.join("killed");
    fill(engine, &sound, &killed, ROWS);
    for (life, sound) in [
        ("closed", &sound),
        ("opened again", &sound),
        ("killed", &killed),
    ] {
        for file in fs::read_dir(sound)
            .unwrap()
            .map(|entry| entry.unwrap())
            .filter(|entry| entry.path().is_file())
        {
            for damage in Damage::all(file.metadata().unwrap().len()) {
                // A store that has failed keeps its file open, so Windows may not let its folder be
                // used again.
                let damaged = tempfile::tempdir_in(dir).unwrap();
                copy(sound, damaged.path());
                damage.apply(&damaged.path().join(file.file_name()));
                println!(
                    "{life}, {:?}, {damage:?}: {:?}",
                    file.file_name(),
                    outcomes.read(engine, damaged.path())
                );
            }
        }
        drop(open(engine, sound, IfMissing::Fail).unwrap());
    }

    println!("{outcomes:?}");
    outcomes
}

fn in_a_child(test: &str, engine: EngineName) {
    let dir = tempfile::tempdir().unwrap();
    let output = finish(&mut child(&[], test, engine, dir.path()));
    let said = String::from_utf8_lossy(&output.stdout);
    let complained = String::from_utf8_lossy(&output.stderr);
    println!("{said}\n{complained}");
    assert!(output.status.success(), "{:?}", output.status);
    assert!(said.contains("1 passed"));
    assert!(!complained.contains("panicked"));
}

#[test]
fn damage_to_sled_is_refused() {
    if let Some((dir, engine)) = as_child() {
        let outcomes = try_all(engine, &dir);
        assert_eq!((outcomes.wrong, outcomes.missing), (0, 0));
        assert!(outcomes.refused > 200);
        return;
    }
    in_a_child("damage::damage_to_sled_is_refused", EngineName::Sled);
}

#[test]
fn damage_to_redb_is_refused() {
    if let Some((dir, engine)) = as_child() {
        let outcomes = try_all(engine, &dir);
        assert_eq!((outcomes.wrong, outcomes.missing), (0, 0));
        assert!(outcomes.refused > 100);
        return;
    }
    in_a_child("damage::damage_to_redb_is_refused", EngineName::Redb);
}

#[test]
fn a_redb_too_large_to_check_at_each_open_is_found_damaged_by_its_check() {
    let dir = tempfile::tempdir().unwrap();
    let sound = dir.path().join("sound");
    let long = |number: u32| repeated(&value(number), 20_000);
    let mut store = open(EngineName::Redb, &sound, IfMissing::Create).unwrap();
    for from in (0..1_000).step_by(100) {
        let mut batch = Batch::new();
        for number in from..from + 100 {
            batch.put(key(number), long(number));
        }
        store.commit(&batch).unwrap();
    }

    drop(store);
    let length = fs::metadata(sound.join("store.redb")).unwrap().len();
    assert!(length > 16 * 1024 * 1024);

    let mut opened = 0;
    for damage in Damage::all(length).into_iter().step_by(6) {
        let damaged = tempfile::tempdir_in(&dir).unwrap();
        copy(&sound, damaged.path());
        damage.apply(&damaged.path().join("store.redb"));
        if let Ok(store) = open(EngineName::Redb, damaged.path(), IfMissing::Fail) {
            opened += 1;
            let intact = (0..1_000).all(|number| store.get(&key(number)) == Ok(Some(long(number))));
            assert!(intact || store.check().is_err(), "{damage:?}");
        }
    }
    assert!(opened > 0);
}
