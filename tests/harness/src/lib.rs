//! Drives real nodes from outside, through the program's commands and control socket.
//!
//! A [`World`] has its own directory and loopback address, so that tests can run in parallel. It
//! makes [`Node`]s, which run commands (`run`, `items`, `expect_refusal`) and are started, stopped
//! and killed. A background command, such as a waiting invitation, is a [`BackgroundCommand`].
//! Everything ends with the world.

use std::{
    path::{Path, PathBuf},
    sync::OnceLock,
    thread,
    time::{Duration, Instant},
};

pub mod background_command;
pub mod browser;
pub mod canary;
pub mod company;
pub mod control;
pub mod demo;
pub mod desktop;
pub mod http;
pub mod mail;
mod marionette;
pub mod memory;
pub mod namespace;
pub mod node;
pub mod outcome;
pub mod pairing;
mod port;
pub mod postgres;
pub mod raw_store;
pub mod relay;
pub mod shell_words;
pub mod terminal;
pub mod world;

pub use self::{
    background_command::BackgroundCommand,
    company::{Company, Gateway, Member},
    node::Node,
    outcome::{Outcome, Refused},
    pairing::{Paired, alice_and_shop, lent_grant_id, pair},
    port::free_port,
    postgres::Postgres,
    world::{Engine, World},
};

/// The project's root.
#[must_use]
pub fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .ancestors()
        .nth(2)
        .expect("this crate lies in tests/harness")
}

/// The program that `ALLOD_BIN` names, or else the one that cargo built beside this test.
///
/// # Panics
/// If that one is missing or older than its sources. Cargo builds it only for the integration tests
/// of `node`.
pub fn binary() -> &'static Path {
    static BINARY: OnceLock<PathBuf> = OnceLock::new();
    BINARY.get_or_init(|| {
        if let Some(named) = std::env::var_os("ALLOD_BIN") {
            return root().join(named);
        }

        let test = std::env::current_exe().expect("this test has a path");
        // Tests lie in `build/PACKAGE/HASH/out`, and the benchmark beside the program.
        let folder = test.parent().expect("a file lies in a folder");
        let levels_up = if folder.ends_with("out") { 4 } else { 0 };
        let profile = folder.ancestors().nth(levels_up);
        let program = profile.expect("cargo built this test").join("allod");
        let changed = |file: &Path| file.metadata().and_then(|file| file.modified()).ok();
        let built = changed(&program);

        // Only `cargo build` writes this list of the program's sources.
        let sources = std::fs::read_to_string(program.with_extension("d")).unwrap_or_default();
        let mut sources = sources
            .split_whitespace()
            .skip(1)
            .map(Path::new)
            .filter(|source| source.is_file());
        let is_current = built.is_some() && sources.all(|source| changed(source) <= built);
        assert!(
            is_current,
            "{} is missing or out of date.\ntry: cargo build",
            program.display()
        );
        program
    })
}

/// The path of an installed program.
#[must_use]
pub fn find_tool(tool: &str) -> Option<PathBuf> {
    let paths = std::env::var_os("PATH").unwrap_or_default();
    std::env::split_paths(&paths)
        .map(|directory| directory.join(tool))
        .find(|file| file.is_file())
}

/// Names a missing program at the start of a test, before its absence causes a failure that is
/// harder to read.
///
/// # Panics
/// If one of them is not installed.
pub fn require_tools(tools: &[&str]) {
    for tool in tools {
        assert!(
            find_tool(tool).is_some(),
            "{tool} is not installed.\ntry: .ci/tools full"
        );
    }
}

/// Sleeps between two polls of a wait that began at this time.
///
/// A poll often starts a program. The pause grows with the wait, so that a long one leaves the
/// processors to others.
pub fn pause(began: Instant) {
    thread::sleep((began.elapsed() / 4).clamp(Duration::from_millis(25), Duration::from_secs(1)));
}

/// Polls `check` until it returns a value.
///
/// # Panics
/// If the time runs out.
pub fn eventually<T>(what: &str, seconds: u64, mut check: impl FnMut() -> Option<T>) -> T {
    let began = Instant::now();
    loop {
        // The last poll begins after the deadline, so a slow poll can't fail a wait that was over
        // in time.
        let is_late = began.elapsed() > Duration::from_secs(seconds);
        if let Some(found) = check() {
            return found;
        }
        assert!(!is_late, "{what}: did not happen within {seconds} s");
        pause(began);
    }
}

/// Polls `check` until it returns true.
///
/// # Panics
/// If the time runs out.
pub fn until(what: &str, seconds: u64, mut check: impl FnMut() -> bool) {
    eventually(what, seconds, || check().then_some(()));
}
