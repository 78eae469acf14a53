//! UNLOCK: how long a real daemon with 1,000,000 fields takes until it has answered its first
//! search, and its memory.
//!
//! The clock runs from before the process is started, so it includes opening the store. The vault
//! has no passphrase: Argon2id takes the time that it is meant to take, whatever the store holds.
//! The floor is the same with an empty home. The memory is the most that the process had until its
//! books were made too.

use std::{
    fs,
    path::Path,
    process::Command,
    time::{Duration, Instant},
};

use serde_json::Value;

use super::{
    fixtures, machine,
    measure::{Comparison, Seconds, Series, Spread, line, print, print_alone, verdict},
};
use crate::real::{api::items, process::Node};

const STARTS: usize = 3;
/// The longest that a start should take.
pub const GOAL_SECONDS: f64 = 1.0;
/// The most memory that it should need.
pub const GOAL_MIB: f64 = 150.0;

/// Imports a file or a folder into a running node.
pub fn import(node: &Node, path: &Path) {
    let import = Command::new(&node.exe)
        .arg("--home")
        .arg(&node.home)
        .arg("import")
        .arg(path)
        .output()
        .expect("the program runs");
    assert!(import.status.success(), "it is imported: {import:?}");
}

/// Imports a statement into a running node, measures and prints. Returns the seconds until the first
/// search, and the peak in MiB. The node runs afterwards, with its books made.
pub fn measure(node: &mut Node, engine: &str, statement: &str) -> (Comparison, f64) {
    let file = node.home.join("bank.csv");
    fs::write(&file, statement).expect("the disk takes it");
    import(node, &file);
    let began = Instant::now();
    search(node);
    line(
        "UNLOCK first search after the import",
        engine,
        format_args!("{}", Seconds(began.elapsed().as_secs_f64())),
    );

    let mut empty = Node::made(&node.exe, &node.home.with_file_name("bob"), "bob", engine);
    let mut searched = Series::default();
    let mut summed = Vec::new();
    let mut most = 0_f64;
    for _ in 0..STARTS {
        assert!(node.stop().is_ok(), "it stops in order");
        let began = Instant::now();
        empty.must_start();
        search(&empty);
        let floor = began.elapsed();
        assert!(empty.stop().is_ok(), "it stops in order");

        let began = Instant::now();
        node.must_start();
        let found = search(node);
        searched.push(floor, began.elapsed(), 1);
        assert!(!items(&found).is_empty(), "the shop was paid");
        node.api()
            .within(Duration::from_secs(600))
            .get("/v1/insights/contracts", &[])
            .expect("the books are made");
        summed.push(began.elapsed().as_secs_f64());
        most = most.max(machine::peak_mib(node.process().expect("it runs")));
    }

    let reached = verdict(&[(searched.figure().median, GOAL_SECONDS), (most, GOAL_MIB)]);
    let said = format_args!("{most:.0} MiB  goal {GOAL_SECONDS} s, {GOAL_MIB} MiB: {reached}");
    print(
        "UNLOCK start until the first search",
        engine,
        &searched,
        said,
    );
    let resident = node.rss_bytes() >> 20;
    print_alone(
        "UNLOCK start until the first sum",
        engine,
        Spread::of(summed),
        format_args!("{resident} MiB then"),
    );
    (searched.medians(), most)
}

fn search(node: &Node) -> Value {
    node.api()
        .within(Duration::from_secs(600))
        .get("/v1/search", &[("q", &fixtures::shop(1))])
        .expect("the index is filled")
}
