//! BANK: `allod import` of a statement with 100,000 rows into a real daemon, and the most memory that the daemon had
//! meanwhile.
//!
//! The floor is SQLite writing the same cells in clear to a file, each under its path, in one durable transaction.

use std::{fmt::Write, fs, path::Path, process::Command, time::Instant};

use super::{
    ENGINES,
    end_to_end::binary,
    measure::{line, verdict},
    node::Dir,
};
use crate::real::process::Node;

const ROWS: u32 = 100_000;
const TITLES: &str = "date,counterparty,description,amount,currency";

/// Measures and prints.
pub fn run() {
    let Some(binary) = binary() else {
        return line("BANK", "", format_args!("no daemon beside this program: cargo build --release -p allod-node"));
    };
    let mut statement = format!("{TITLES}\n");
    for row in 0..ROWS {
        let (day, mixed) = (row / 30, row.wrapping_mul(2_654_435_761));
        let date = format!("{}-{:02}-{:02}", 2016 + day / 336, day / 28 % 12 + 1, day % 28 + 1);
        let _ = writeln!(
            statement,
            "{date},Shop {},Card payment {mixed},-{}.{:02},EUR",
            mixed % 301,
            mixed % 199 + 1,
            mixed % 97
        );
    }
    for engine in ENGINES.map(|engine| engine.as_str()) {
        let dir = Dir::new();
        let mut node = Node::made(&binary, &dir.at("alice"), "alice", engine);
        node.must_start();
        let file = node.home.join("bank.csv");
        fs::write(&file, &statement).expect("the disk takes it");
        let floor = sqlite_seconds(&statement, &node.home.join("floor.db")).expect("SQLite writes");
        let began = Instant::now();
        let mut import = Command::new(&binary);
        import.arg("--home").arg(&node.home).arg("import").arg(&file);
        let import = std::thread::spawn(move || import.output().expect("the program runs"));
        let mut most = 0;
        while !import.is_finished() {
            most = most.max(node.rss_bytes() >> 20);
            std::thread::sleep(std::time::Duration::from_millis(10));
        }
        let figure = began.elapsed().as_secs_f64();
        assert!(import.join().expect("it ended").status.success(), "the statement is imported");
        let (ratio, reached) = (figure / floor, verdict(&[(figure / floor, 6.0), (most as f64, 150.0)]));
        let said =
            format!("{figure:.2} s, SQLite {floor:.2} s, ratio {ratio:.1}; {most} MiB  goal 6, 150 MiB: {reached}");
        line("BANK 100,000 rows", engine, format_args!("{said}"));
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
