//! Tests of the sandbox with misbehaving children and forged streams.

use std::{
    hint::black_box,
    io::{Cursor, SeekFrom},
    sync::atomic::{AtomicUsize, Ordering},
    time::Duration,
};

use super::{
    frames::WANT,
    limits::{BLOCK_MAX_BYTES, STANDSTILL_MAX, TICK, WALL_FACTOR},
    process::TimeUsage,
    *,
};
use crate::defences::{Gap, find_gaps};

const LIMITS: Limits = Limits {
    memory_bytes: Allowance::fixed(1_024 * MIB),
    processor_seconds: Allowance::fixed(5),
    output_bytes: Allowance {
        base: 1_000,
        per_mib: 2 * MIB,
        max: u64::MAX,
    },
    children: 2,
};
static OBEDIENT: Job = Job::new("obedient", LIMITS, obey);
static SINGLE: Job = Job::new(
    "single",
    Limits {
        children: 1,
        ..LIMITS
    },
    obey,
);

fn obey(parent: &Parent) -> io::Result<()> {
    static FILES: AtomicUsize = AtomicUsize::new(0);
    match parent.parameters::<String>()?.as_str() {
        "count" => parent.send_json(&FILES.fetch_add(1, Ordering::Relaxed)),
        "echo" => parent.send(&parent.read_whole_file()?),
        "tail" => {
            let mut file = parent.file();
            let mut tail = Vec::new();
            let read = file
                .seek(SeekFrom::Start(700_000))
                .and_then(|_| file.read_to_end(&mut tail));
            parent.send_json(&read.ok())
        }
        "allocate" => {
            // Where the system gives it, the node must get the time to see that.
            let taken = black_box(vec![1; 1_100 * MIB as usize]);
            std::thread::sleep(4 * TICK);
            parent.send(&taken[..1])
        }
        "reserve" => Ok(black_box(Vec::<u8>::new()).try_reserve(2_048 * MIB as usize)?),
        "spin" => loop {
            black_box(());
        },
        "chatter" => loop {
            parent.send(&[])?;
        },
        "recurse" => parent.send(&[recurse(0)]),
        "variables" => parent.send_json(
            &std::env::var_os("CARGO_MANIFEST_DIR")
                .or(std::env::var_os("HOME"))
                .is_some(),
        ),
        #[cfg(target_os = "linux")]
        "escape" => parent.send_json(&[
            std::fs::read_dir("/").is_ok(),
            std::os::unix::net::UnixStream::pair().is_ok(),
        ]),
        _ => panic!("as ordered"),
    }
}

fn recurse(depth: u64) -> u8 {
    if black_box(depth) == u64::MAX {
        0
    } else {
        black_box([recurse(depth + 1); 64])[0]
    }
}

fn answer(sandbox: &Sandbox, order: &str) -> Result<String, Stopped> {
    let mut stream = sandbox.run(&order, io::empty(), Some(0))?;
    let mut all = Vec::new();
    while let Some(frame) = stream.next_frame(100)? {
        all.extend(frame);
    }
    Ok(String::from_utf8(all).unwrap())
}

fn is_wine() -> bool {
    cfg!(windows) && std::env::var_os("WINELOADER").is_some()
}

/// Each test that starts a child calls this first.
fn serving() {
    start_children_as_test(
        "sandbox::tests::a_child_reaches_no_file_socket_program_or_variable",
        &[&OBEDIENT, &SINGLE],
    );
}

#[test]
fn a_child_reaches_no_file_socket_program_or_variable() {
    serving();
    let found = find_gaps();
    let sandbox = Sandbox::new(&OBEDIENT);

    // Wine enforces neither the limits of a job nor an integrity level.
    let expected: &[Gap] = match crate::SYSTEM {
        "linux" => &[],
        "macos" => &[Gap::ReaderGrows],
        _ if !is_wine() => &[Gap::ReaderReads, Gap::ReaderConnects],
        _ => &[
            Gap::ReaderReads,
            Gap::ReaderWrites,
            Gap::ReaderConnects,
            Gap::ReaderStarts,
            Gap::ReaderGrows,
        ],
    };
    assert!(
        found
            .iter()
            .all(|gap| expected.contains(gap) || cfg!(windows) && *gap == Gap::MemoryOpen),
        "{found:?}"
    );
    assert_eq!(
        found.contains(&Gap::ReaderReads),
        cfg!(windows),
        "a gap is seen where there is one"
    );
    assert_eq!(answer(&sandbox, "variables").unwrap(), "false");

    if cfg!(target_os = "linux") {
        assert_eq!(answer(&sandbox, "escape").unwrap(), "[false,false]");
    }
}

#[test]
fn each_limit_stops_a_child_and_the_next_file_gets_a_new_one() {
    serving();
    let sandbox = Sandbox::new(&OBEDIENT);
    for (order, why) in [
        ("allocate", Stopped::Memory),
        ("reserve", Stopped::Memory),
        ("spin", Stopped::Time),
        ("chatter", Stopped::Output),
        ("panic", Stopped::Crashed),
        ("recurse", Stopped::Crashed),
    ] {
        // Under Wine a thread without stack hangs, and is ended for standing still.
        let is_other = order == "recurse" && is_wine()
            || order == "reserve" && find_gaps().contains(&Gap::ReaderGrows);
        if is_other {
            continue;
        }
        assert_eq!(
            [
                answer(&sandbox, "count").unwrap(),
                answer(&sandbox, "count").unwrap()
            ],
            ["0", "1"],
            "{order}"
        );
        assert_eq!(answer(&sandbox, order), Err(why), "{order}");
    }
}

#[test]
fn a_child_gets_the_parts_that_it_asks_for_and_its_budget_grows_with_what_arrives() {
    serving();
    let file: Vec<u8> = (0..1_000_000_u32)
        .map(|number| (number % 251) as u8)
        .collect();
    let size = Some(file.len() as u64);
    assert!(
        OBEDIENT
            .run(&"echo", Cursor::new(&file), size)
            .unwrap()
            .require_frame(usize::MAX)
            .unwrap()
            == file
    );
    assert!(
        OBEDIENT
            .run(&"echo", ForwardOnly(&file[..]), None)
            .unwrap()
            .require_frame(usize::MAX)
            .unwrap()
            == file
    );
    assert_eq!(
        OBEDIENT
            .run(&"tail", Cursor::new(&file), size)
            .unwrap()
            .require_json(100),
        Ok(Some(300_000))
    );
    assert_eq!(
        OBEDIENT
            .run(&"tail", ForwardOnly(&file[..]), None)
            .unwrap()
            .require_json(100),
        Ok(None::<u64>)
    );
}

#[test]
fn files_wait_for_a_free_child_and_a_child_outlives_the_thread_that_asked_for_it() {
    serving();
    let running = AtomicUsize::new(0);
    std::thread::scope(|scope| {
        for _ in 0..4 {
            scope.spawn(|| {
                let start = || SINGLE.run(&"echo", Cursor::new(b"file"), Some(4)).unwrap();
                let mut stream = std::thread::spawn(start).join().unwrap();
                assert_eq!(running.fetch_add(1, Ordering::SeqCst), 0);
                std::thread::sleep(Duration::from_millis(200));
                assert_eq!(stream.require_frame(4).unwrap(), b"file");
                running.fetch_sub(1, Ordering::SeqCst);
            });
        }
    });
}

#[test]
fn a_child_that_stands_still_or_crawls_is_given_up_and_a_suspended_node_blames_nobody() {
    let most = Duration::from_secs(30);
    let ticks = |step: Duration| {
        let mut watch = TimeUsage::default();
        (1..)
            .find(|tick| !watch.record_wait(TICK, Some(step * *tick), most))
            .unwrap()
    };
    assert_eq!(TICK * (ticks(Duration::ZERO) - 2), STANDSTILL_MAX);
    assert_eq!(
        TICK * (ticks(Duration::from_micros(1)) - 1),
        most * WALL_FACTOR
    );
    assert_eq!(TICK * (ticks(TICK) - 1), most);
    assert!(TimeUsage::default().record_wait(
        Duration::from_secs(86_400),
        Some(Duration::ZERO),
        most
    ));
}

#[test]
fn frames_that_lie_are_refused() {
    let want = |length: u32| {
        [
            &[WANT, 12, 0, 0, 0][..],
            &[0; 8],
            &length.to_le_bytes(),
            &encode_frames(&[b"x"]),
        ]
        .concat()
    };
    for (bytes, expected) in [
        (want(1), Ok(Some(b"x".to_vec()))),
        (want(0), Err(Stopped::Crashed)),
        (want(BLOCK_MAX_BYTES + 1), Err(Stopped::Crashed)),
        (Vec::new(), Err(Stopped::Crashed)),
        (b"?\0\0\0\0".to_vec(), Err(Stopped::Crashed)),
        (b"E\x01\0\0\0x".to_vec(), Err(Stopped::Crashed)),
        (b"D\x02\0\0\0x".to_vec(), Err(Stopped::Crashed)),
        (b"D\xff\xff\xff\xff".to_vec(), Err(Stopped::Output)),
        (encode_frames(&[&[0; 11]]), Err(Stopped::Output)),
    ] {
        assert_eq!(
            OBEDIENT.replay(&bytes, b"file").next_frame(10),
            expected,
            "{bytes:?}"
        );
    }
}
