//! Tests that acknowledged commits are on the disk, by tracing a child's system calls and making
//! them fail.

use std::{
    fs::{self, File},
    io::Write,
    path::Path,
};

use allod_platform::home;
use allod_protocol::step::store::StoreFault;

use super::{EngineName, IfMissing, ON_DISK, as_child, assert_no_blobs, child, finish, open, put};
use crate::{rollback::RollbackCopy, shutdown_mark};

const ACKNOWLEDGEMENTS: &str = "acknowledgements";
const COMMITS: u32 = 20;
/// The most commits that are tried before the injected failure must have occurred.
const COMMITS_MAX: u32 = 2_000;

fn key(number: u32) -> Vec<u8> {
    [&[4], number.to_be_bytes().as_slice()].concat()
}

/// A value for this number. Short and sliced values alternate.
fn value(number: u32) -> Vec<u8> {
    vec![number as u8; [200, 4_000, 20_000, 0][number as usize % 4]]
}

fn acknowledged(dir: &Path) -> Vec<u32> {
    fs::read_to_string(dir.join(ACKNOWLEDGEMENTS))
        .unwrap()
        .lines()
        .map(|line| line.parse().unwrap())
        .collect()
}

/// A traced system call on a file, or a line of it.
#[derive(Debug, PartialEq, Eq)]
enum Moment {
    Written,
    SyncBegun { thread: String },
    SyncDone { thread: String },
    Acknowledged,
}

/// Extracts the calls on the data file and on the acknowledgements from a trace, in the order in
/// which they began and ended.
fn moments(trace: &str, data_file: &str) -> Vec<Moment> {
    let mut moments = Vec::new();
    let mut begun: Vec<(String, bool)> = Vec::new();
    for line in trace.lines() {
        let (thread, call) = line.split_once(' ').unwrap();
        let thread = thread.to_owned();
        let call = call.trim_start();
        let resumed = call.starts_with("<... ");
        if resumed {
            let Some(at) = begun.iter().position(|(other, _)| *other == thread) else {
                continue;
            };
            let (_, sync) = begun.remove(at);
            assert!(!call.contains(" = -1 "), "{line}");
            moments.push(if sync {
                Moment::SyncDone { thread }
            } else {
                Moment::Written
            });
        } else if call.contains(ACKNOWLEDGEMENTS) {
            moments.push(Moment::Acknowledged);
        } else if call.contains(&format!("{data_file}>")) {
            let sync = call.starts_with("fsync") || call.starts_with("fdatasync");
            if sync {
                moments.push(Moment::SyncBegun {
                    thread: thread.clone(),
                });
            }

            if call.ends_with("<unfinished ...>") {
                begun.push((thread, sync));
            } else {
                assert!(!call.contains(" = -1 "), "{line}");
                moments.push(if sync {
                    Moment::SyncDone { thread }
                } else {
                    Moment::Written
                });
            }
        }
    }
    moments
}

#[test]
fn a_sync_that_began_after_the_last_write_ends_before_each_acknowledgement() {
    const NAME: &str =
        "durability::a_sync_that_began_after_the_last_write_ends_before_each_acknowledgement";
    if let Some((dir, engine)) = as_child() {
        let mut store = open(engine, &dir.join("store"), IfMissing::Create).unwrap();
        let mut acknowledgements = File::create(dir.join(ACKNOWLEDGEMENTS)).unwrap();
        for number in 0..COMMITS {
            store.commit(&put(&key(number), &value(number))).unwrap();
            acknowledgements
                .write_all(format!("{number}\n").as_bytes())
                .unwrap();
        }
        return;
    }

    allod_platform::isolation::require_strace();
    for engine in ON_DISK {
        let dir = tempfile::tempdir().unwrap();
        let trace = dir.path().join("trace");
        let calls = "trace=write,pwrite64,pwritev,fsync,fdatasync";
        let before = [
            "strace",
            "-f",
            "-y",
            "-qq",
            "-e",
            "signal=none",
            "-e",
            calls,
            "-o",
            trace.to_str().unwrap(),
        ];
        let output = finish(&mut child(&before, NAME, engine, dir.path()));
        assert!(output.status.success(), "{output:?}");
        assert_eq!(acknowledged(dir.path()).len(), COMMITS as usize);

        let trace = fs::read_to_string(trace).unwrap();
        let moments = moments(&trace, engine.data_file());
        let acknowledgements: Vec<usize> = (0..moments.len())
            .filter(|&at| moments[at] == Moment::Acknowledged)
            .collect();
        assert_eq!(acknowledgements.len(), COMMITS as usize);

        let mut from = 0;
        for to in acknowledgements {
            let since = &moments[from..to];
            let last_write = since
                .iter()
                .rposition(|moment| *moment == Moment::Written)
                .expect("a commit writes");
            let synced = since[last_write..].iter().any(|moment| match moment {
                Moment::SyncBegun { thread } => since[last_write..].contains(&Moment::SyncDone {
                    thread: thread.clone(),
                }),
                _ => false,
            });
            assert!(synced, "{engine} acknowledged without a sync: {since:?}");
            from = to + 1;
        }
    }
}

#[test]
fn a_new_store_is_on_the_disk_with_its_name_before_anybody_relies_on_it() {
    const NAME: &str =
        "durability::a_new_store_is_on_the_disk_with_its_name_before_anybody_relies_on_it";
    if let Some((dir, engine)) = as_child() {
        let store = open(engine, &dir.join("store"), IfMissing::Create).unwrap();
        fs::write(dir.join(ACKNOWLEDGEMENTS), "").unwrap();
        drop(store);
        return;
    }

    allod_platform::isolation::require_strace();
    for engine in ON_DISK {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().canonicalize().unwrap();
        let trace = dir.join("trace");
        let calls = "trace=openat,write,pwrite64,pwritev,fsync,fdatasync";
        let before = [
            "strace",
            "-f",
            "-y",
            "-qq",
            "-e",
            "signal=none",
            "-e",
            calls,
            "-o",
            trace.to_str().unwrap(),
        ];
        let output = finish(&mut child(&before, NAME, engine, &dir));
        assert!(output.status.success(), "{output:?}");

        let trace = fs::read_to_string(trace).unwrap();
        let lines: Vec<&str> = trace
            .lines()
            .take_while(|line| !line.contains(ACKNOWLEDGEMENTS))
            .collect();
        let store = dir.join("store").display().to_string();
        let is_synced = |path: &str, since: usize| {
            let place = format!("<{path}>");
            lines[since..]
                .iter()
                .any(|line| line.contains("sync(") && line.contains(&place))
        };
        let files: &[&str] = if engine == EngineName::Sled {
            &["conf", "db"]
        } else {
            &["store.redb"]
        };

        for file in files {
            let path = format!("{store}/{file}");
            let named = format!("\"{path}\"");
            let open = format!("<{path}>");
            let made = lines
                .iter()
                .position(|line| line.contains("O_CREAT") && line.contains(&named));
            assert!(
                is_synced(&store, made.expect("it is made")),
                "{file} has no name after a power cut: {trace}"
            );

            let written = lines
                .iter()
                .rposition(|line| line.contains("write") && line.contains(&open));
            assert!(
                is_synced(&path, written.expect("it is written")),
                "{file} is cut off by a power cut: {trace}"
            );
        }
    }
}

#[test]
fn a_file_is_on_the_disk_before_it_takes_its_name_and_the_name_before_it_is_said_to_be_there() {
    const NAME: &str = "durability::a_file_is_on_the_disk_before_it_takes_its_name_and_the_name_before_it_is_said_to_be_there";
    if let Some((dir, _)) = as_child() {
        let home = dir.join("one/two");
        home::create_directory(&home).unwrap();
        for content in ["first", "second"] {
            home::replace_file(&home.join("vault"), content.as_bytes()).unwrap();
        }
        return;
    }

    allod_platform::isolation::require_strace();
    let outside = tempfile::tempdir().unwrap();
    let dir = outside.path().canonicalize().unwrap();
    let trace = dir.join("trace");
    let calls = "trace=/^mkdir,/^rename,write,fsync,fdatasync";
    let before = [
        "strace",
        "-f",
        "-y",
        "-qq",
        "-e",
        "signal=none",
        "-e",
        calls,
        "-o",
        trace.to_str().unwrap(),
    ];
    let output = finish(&mut child(&before, NAME, EngineName::Sled, &dir));
    assert!(output.status.success(), "{output:?}");

    let trace = fs::read_to_string(trace).unwrap();
    let dir = dir.to_str().unwrap();
    let done = trace.lines().filter_map(|line| {
        // For a rename this takes the new name, which comes last.
        let path = line.rsplit_once(dir)?.1.split(['"', '>']).next()?;
        let call = ["mkdir", "rename", "write", "sync"]
            .into_iter()
            .find(|call| line.contains(call))?;
        Some(format!("{call} {path}"))
    });
    let done: Vec<_> = done.collect();
    let made = ["mkdir /one", "sync ", "mkdir /one/two", "sync /one"];
    let new = "/one/two/vault.new";

    let replaced = [
        &format!("write {new}"),
        &format!("sync {new}"),
        "rename /one/two/vault",
        "sync /one/two",
    ];
    assert_eq!(done, [&made[..], &replaced, &replaced].concat());
}

#[test]
fn what_was_taken_away_does_not_come_back_with_a_power_cut() {
    const NAME: &str = "durability::what_was_taken_away_does_not_come_back_with_a_power_cut";
    if let Some((dir, _)) = as_child() {
        fs::write(dir.join("ended"), "7 7").unwrap();
        shutdown_mark::remove(&dir).unwrap();
        return;
    }

    allod_platform::isolation::require_strace();
    let outside = tempfile::tempdir().unwrap();
    let dir = outside.path().canonicalize().unwrap();
    let trace = dir.join("trace");
    let calls = "trace=/^unlink,fsync,fdatasync";
    let before = [
        "strace",
        "-f",
        "-y",
        "-qq",
        "-e",
        "signal=none",
        "-e",
        calls,
        "-o",
        trace.to_str().unwrap(),
    ];
    let output = finish(&mut child(&before, NAME, EngineName::Sled, &dir));
    assert!(output.status.success(), "{output:?}");

    let trace = fs::read_to_string(trace).unwrap();
    let lines: Vec<&str> = trace.lines().collect();
    let gone = format!("\"{}\"", dir.join("ended").display());
    let synced = format!("<{}>", dir.display());
    let taken =
        |line: &&str| line.contains("unlink") && line.contains(&gone) && line.ends_with("= 0");
    let at = lines
        .iter()
        .rposition(taken)
        .unwrap_or_else(|| panic!("the mark stays: {trace}"));
    assert!(
        lines[at..]
            .iter()
            .any(|line| line.contains("sync(") && line.contains(&synced)),
        "{trace}"
    );
}

#[test]
fn what_was_put_back_after_an_open_that_failed_stays_so_after_a_power_cut() {
    const NAME: &str =
        "durability::what_was_put_back_after_an_open_that_failed_stays_so_after_a_power_cut";
    if let Some((dir, _)) = as_child() {
        let store = dir.join("store");
        fs::create_dir(&store).unwrap();
        fs::write(store.join("db"), "revoked").unwrap();
        let former = RollbackCopy::read(&store).unwrap();
        fs::write(store.join("db"), "granted").unwrap();
        former.restore();
        return;
    }

    allod_platform::isolation::require_strace();
    let outside = tempfile::tempdir().unwrap();
    let dir = outside.path().canonicalize().unwrap();
    let trace = dir.join("trace");
    let calls = "trace=pwrite64,fsync,fdatasync";
    let before = [
        "strace",
        "-f",
        "-y",
        "-qq",
        "-e",
        "signal=none",
        "-e",
        calls,
        "-o",
        trace.to_str().unwrap(),
    ];
    let output = finish(&mut child(&before, NAME, EngineName::Sled, &dir));
    assert!(output.status.success(), "{output:?}");

    let trace = fs::read_to_string(trace).unwrap();
    let data = format!("<{}>", dir.join("store/db").display());
    let mut calls = trace.lines().filter(|line| line.contains(&data));
    assert!(
        calls.any(|line| line.contains("pwrite64(")),
        "it is not put back: {trace}"
    );
    assert!(calls.any(|line| line.contains("sync(")), "{trace}");
}

/// Commits in the child until a commit fails. It acknowledges the successful ones, and reports what
/// the store answers afterwards.
fn commit_until_failure(dir: &Path, engine: EngineName) {
    let mut store = open(engine, &dir.join("store"), IfMissing::Fail).unwrap();
    let mut acknowledgements = File::create(dir.join(ACKNOWLEDGEMENTS)).unwrap();
    for number in 0..COMMITS_MAX {
        if let Err(fault) = store.commit(&put(&key(number), &value(number))) {
            assert_eq!(
                store.commit(&put(&key(number), b"once more")),
                Err(fault.clone()),
                "a failed store goes on"
            );
            assert_eq!(
                store.get(&key(0)),
                Err(fault.clone()),
                "a failed store answers"
            );

            fs::write(
                dir.join("fault"),
                if fault == StoreFault::Full {
                    "full"
                } else {
                    "refused"
                },
            )
            .unwrap();
            assert!(
                matches!(fault, StoreFault::Full | StoreFault::Io { .. }),
                "{fault:?}"
            );
            return;
        }
        acknowledgements
            .write_all(format!("{number}\n").as_bytes())
            .unwrap();
    }
    panic!("no commit failed");
}

/// Runs `test` as a child in which system calls fail as `inject` says, and reads back what it
/// acknowledged.
fn failing(test: &str, inject: &str, expected: &str) {
    allod_platform::isolation::require_strace();
    for engine in ON_DISK {
        let dir = tempfile::tempdir().unwrap();
        let store_dir = dir.path().join("store");
        drop(open(engine, &store_dir, IfMissing::Create).unwrap());
        let before = ["strace", "-f", "-qq", "-o", "/dev/null", "-e", inject];
        let output = finish(&mut child(&before, test, engine, dir.path()));
        assert!(output.status.success(), "{engine} {output:?}");
        assert_eq!(
            fs::read_to_string(dir.path().join("fault")).unwrap(),
            expected,
            "{engine}"
        );

        let acknowledged = acknowledged(dir.path());
        assert!(!acknowledged.is_empty());
        let store = open(engine, &store_dir, IfMissing::Fail).unwrap();
        for number in acknowledged {
            assert_eq!(
                store.get(&key(number)).unwrap(),
                Some(value(number)),
                "{engine} lost {number}"
            );
        }

        store.check().unwrap();
        drop(store);
        if engine == EngineName::Sled {
            assert_no_blobs(&store_dir);
        }
    }
}

#[test]
fn a_store_whose_disk_refuses_a_sync_acknowledges_nothing_more() {
    if let Some((dir, engine)) = as_child() {
        return commit_until_failure(&dir, engine);
    }
    failing(
        "durability::a_store_whose_disk_refuses_a_sync_acknowledges_nothing_more",
        "inject=fsync,fdatasync:error=EIO:when=12+",
        "refused",
    );
}

#[test]
fn a_store_whose_disk_refused_one_sync_is_whole_at_its_next_start() {
    if let Some((dir, engine)) = as_child() {
        return commit_until_failure(&dir, engine);
    }
    failing(
        "durability::a_store_whose_disk_refused_one_sync_is_whole_at_its_next_start",
        "inject=fsync,fdatasync:error=EIO:when=12",
        "refused",
    );
}

#[test]
fn a_store_whose_disk_is_full_says_so_and_acknowledges_nothing_more() {
    if let Some((dir, engine)) = as_child() {
        return commit_until_failure(&dir, engine);
    }
    failing(
        "durability::a_store_whose_disk_is_full_says_so_and_acknowledges_nothing_more",
        "inject=pwrite64:error=ENOSPC:when=20+",
        "full",
    );
}

/// A child of this process holds the lock like this between fork and exec.
#[test]
fn a_lock_that_is_held_for_a_moment_is_waited_for() {
    for engine in ON_DISK {
        let dir = tempfile::tempdir().unwrap();
        let mut held = open(engine, dir.path(), IfMissing::Create).unwrap();
        held.commit(&put(b"key", b"value")).unwrap();
        let holder = std::thread::spawn(move || {
            std::thread::sleep(std::time::Duration::from_millis(150));
            drop(held);
        });
        let store = open(engine, dir.path(), IfMissing::Fail).unwrap();
        assert_eq!(
            store.get(b"key").unwrap().as_deref(),
            Some(&b"value"[..]),
            "{engine}"
        );
        holder.join().unwrap();
    }
}
