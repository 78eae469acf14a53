//! UNLOCK: how long a real daemon with 1,000,000 fields takes until it has answered its first
//! search, and its memory.
//!
//! The clock runs from before the process is started, so it includes opening the store. The vault
//! has no passphrase: Argon2id takes the time that it is meant to take, whatever the store holds.
//! The memory is the most that the process had until its books were made too.

use std::{
    fs,
    path::Path,
    process::Command,
    time::{Duration, Instant},
};

use super::{
    fixtures,
    measure::{Seconds, Spread, line, print_alone, verdict},
};
use crate::real::{api::items, process::Node};

const STARTS: usize = 3;
const GOAL_SECONDS: f64 = 1.0;
const GOAL_MIB: f64 = 150.0;

/// Imports so many payments into a running node, measures and prints. The node runs afterwards,
/// with its books made.
pub fn measure(binary: &Path, node: &mut Node, engine: &str, payments: usize) {
    let file = node.home.join("bank.csv");
    fs::write(&file, fixtures::statement(payments)).expect("the disk takes it");
    let import = Command::new(binary)
        .arg("--home")
        .arg(&node.home)
        .arg("import")
        .arg(&file)
        .output();
    assert!(
        import.expect("the program runs").status.success(),
        "the statement is imported"
    );
    let began = Instant::now();
    search(node);
    line(
        "UNLOCK first search after the import",
        engine,
        format_args!("{}", Seconds(began.elapsed().as_secs_f64())),
    );

    let mut searched = Vec::new();
    let mut summed = Vec::new();
    let mut most = 0_f64;
    for _ in 0..STARTS {
        assert!(node.stop().is_ok(), "it stops in order");
        let began = Instant::now();
        node.must_start();
        search(node);
        searched.push(began.elapsed().as_secs_f64());
        node.api()
            .within(Duration::from_secs(600))
            .get("/v1/insights/contracts", &[])
            .expect("the books are made");
        summed.push(began.elapsed().as_secs_f64());
        most = most.max(peak_mib(node));
    }
    let searched = Spread::of(searched);
    let reached = verdict(&[(searched.high, GOAL_SECONDS), (most, GOAL_MIB)]);
    let said = format_args!("{most:.0} MiB  goal {GOAL_SECONDS} s, {GOAL_MIB} MiB: {reached}");
    print_alone(
        "UNLOCK start until the first search",
        engine,
        searched,
        said,
    );
    let resident = node.rss_bytes() >> 20;
    print_alone(
        "UNLOCK start until the first sum",
        engine,
        Spread::of(summed),
        format_args!("{resident} MiB then"),
    );
}

fn search(node: &Node) {
    let found = node
        .api()
        .within(Duration::from_secs(600))
        .get("/v1/search", &[("q", &fixtures::shop(1))]);
    assert!(
        !items(&found.expect("the index is filled")).is_empty(),
        "the shop was paid"
    );
}

fn peak_mib(node: &Node) -> f64 {
    let status = fs::read_to_string(format!("/proc/{}/status", node.process().expect("it runs")))
        .expect("it runs");
    let kib = status.lines().find_map(|line| {
        line.strip_prefix("VmHWM:")?
            .split_whitespace()
            .next()?
            .parse()
            .ok()
    });
    kib.unwrap_or(f64::NAN) / 1024.0
}
