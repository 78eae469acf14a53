//! BANK: `allod import` of a statement with 100,000 rows, and of one with 300,000, each into a new
//! real daemon.
//!
//! The floor is SQLite writing the same cells in clear to a file, each under its path, in one
//! durable transaction. Memory is the most that the daemon and its readers had together. Disk is
//! what the home has grown by.

use std::{
    fmt::Write,
    fs,
    os::unix::fs::MetadataExt,
    path::Path,
    process::Command,
    thread,
    time::{Duration, Instant},
};

use allod_store::EngineName;

use super::{
    ENGINES,
    end_to_end::binary,
    measure::{Comparison, line, verdict},
    node::Dir,
};
use crate::real::process::{Node, rss_bytes};

/// The most that an import should take, in floors.
pub const GOAL_RATIO: f64 = 3.5;
/// The most memory that it should need.
pub const GOAL_MIB: f64 = 150.0;
/// The sizes of the statements, each with its heading.
pub const SIZES: [(u32, &str); 2] = [
    (100_000, "BANK 100,000 rows"),
    (300_000, "BANK 300,000 rows"),
];
const TITLES: &str = "date,counterparty,description,amount,currency";
const LOOK_EVERY: Duration = Duration::from_millis(10);

/// Measures and prints.
pub fn run() {
    let Some(binary) = binary() else {
        return line(
            "BANK",
            "",
            format_args!("no daemon beside this program: cargo xtask bench builds one"),
        );
    };
    for size in SIZES {
        for engine in ENGINES {
            measure(&binary, engine, size);
        }
    }
}

/// Measures and prints one of [`SIZES`] on one engine. Returns the seconds, and the peak in MiB.
pub fn measure(binary: &Path, engine: EngineName, size: (u32, &str)) -> (Comparison, f64) {
    let (rows, heading) = size;
    let engine = engine.as_str();
    let statement = statement(rows);
    let dir = Dir::new();
    let mut node = Node::made(binary, &dir.at("alice"), "alice", engine);
    node.must_start();
    let file = dir.at("bank.csv");
    fs::write(&file, &statement).expect("the disk takes it");

    let floor = sqlite_seconds(&statement, &dir.at("floor.db")).expect("SQLite writes");
    let empty_bytes = disk_bytes(&node.home);
    let (figure, memory_bytes) = import(binary, &node, &file);
    let grown_bytes = disk_bytes(&node.home).saturating_sub(empty_bytes);

    let ratio = figure / floor;
    let memory = (memory_bytes >> 20) as f64;
    let disk = grown_bytes >> 20;
    let disk_goal = 35 * rows / 100_000;
    let goals = [
        (ratio, GOAL_RATIO),
        (memory, GOAL_MIB),
        (disk as f64, disk_goal.into()),
    ];
    let [quick, small, tight] = goals.map(|goal| verdict(&[goal]));
    let times = format!("{figure:.2} s, SQLite {floor:.2} s, ratio {ratio:.1}");
    line(
        heading,
        engine,
        format_args!("{times}  goal {GOAL_RATIO}: {quick}"),
    );
    line(
        &format!("{heading}, memory"),
        engine,
        format_args!("{memory} MiB  goal {GOAL_MIB} MiB: {small}"),
    );
    line(
        &format!("{heading}, disk"),
        engine,
        format_args!("{disk} MiB  goal {disk_goal} MiB: {tight}"),
    );
    (Comparison::new(figure, floor), memory)
}

fn statement(rows: u32) -> String {
    let mut statement = format!("{TITLES}\n");
    for row in 0..rows {
        let day = row / 30;
        let mixed = row.wrapping_mul(2_654_435_761);
        let date = format!(
            "{}-{:02}-{:02}",
            2016 + day / 336,
            day / 28 % 12 + 1,
            day % 28 + 1
        );
        let _ = writeln!(
            statement,
            "{date},Shop {},Card payment {mixed},-{}.{:02},EUR",
            mixed % 301,
            mixed % 199 + 1,
            mixed % 97
        );
    }
    statement
}

/// Imports the file. Returns the seconds, and the most resident bytes of the daemon together with
/// its children.
fn import(binary: &Path, node: &Node, file: &Path) -> (f64, u64) {
    let daemon = node.process().expect("it runs");
    let mut import = Command::new(binary);
    import.arg("--home").arg(&node.home).arg("import").arg(file);
    let import = thread::spawn(move || {
        let began = Instant::now();
        assert!(
            import.output().expect("the program runs").status.success(),
            "the statement is imported"
        );
        began.elapsed().as_secs_f64()
    });
    let mut most = 0;
    let mut has_seen_reader = false;

    while !import.is_finished() {
        let readers: u64 = children(daemon).map(rss_bytes).sum();
        has_seen_reader |= readers > 0;
        most = most.max(rss_bytes(daemon) + readers);
        thread::sleep(LOOK_EVERY);
    }
    assert!(has_seen_reader, "the reader's memory is counted");
    (import.join().expect("it ended"), most)
}

/// Not every kernel lists the children of a process, so this looks at the parent of each process.
pub(super) fn children(parent: u32) -> impl Iterator<Item = u32> {
    let parent_of = |process: u32| {
        let stat = fs::read_to_string(format!("/proc/{process}/stat")).ok()?;
        stat.rsplit_once(") ")?
            .1
            .split(' ')
            .nth(1)?
            .parse::<u32>()
            .ok()
    };
    let all = fs::read_dir("/proc").into_iter().flatten().flatten();
    all.filter_map(|entry| entry.file_name().to_str()?.parse().ok())
        .filter(move |one| parent_of(*one) == Some(parent))
}

/// The space that the files under a path take.
pub(super) fn disk_bytes(path: &Path) -> u64 {
    match fs::read_dir(path) {
        Ok(entries) => entries
            .flatten()
            .map(|entry| disk_bytes(&entry.path()))
            .sum(),
        Err(_) => fs::metadata(path).map_or(0, |file| file.blocks() * 512),
    }
}

fn sqlite_seconds(statement: &str, file: &Path) -> rusqlite::Result<f64> {
    let began = Instant::now();
    let db = rusqlite::Connection::open(file)?;
    db.execute_batch("CREATE TABLE cells (path TEXT PRIMARY KEY, value TEXT); BEGIN")?;
    let mut insert = db.prepare("INSERT INTO cells VALUES (?, ?)")?;
    for (number, row) in statement.lines().skip(1).enumerate() {
        for (title, cell) in TITLES.split(',').zip(row.split(',')) {
            insert.execute((format!("transaction/{}-{number}/{title}", &row[..10]), cell))?;
        }
    }

    db.execute_batch("COMMIT")?;
    Ok(began.elapsed().as_secs_f64())
}
