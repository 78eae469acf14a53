//! Drives real nodes from outside, through the release binary's commands and control socket.
//!
//! A [`World`] has its own directory and loopback address, so that tests can run in parallel. It makes [`Node`]s, which
//! run commands (`does`, `items`, `refused`) and are started, stopped and killed. A background command, such as a
//! waiting invitation, is a [`Running`]. Everything ends with the world.

use std::{
    path::{Path, PathBuf},
    process::Command,
    sync::OnceLock,
    thread,
    time::{Duration, Instant},
};

pub mod browser;
pub mod canary;
pub mod company;
pub mod control;
pub mod desktop;
pub mod http;
pub mod mail;
pub mod market;
pub mod memory;
pub mod namespace;
pub mod node;
pub mod outcome;
pub mod pairing;
pub mod postgres;
pub mod raw_store;
pub mod running;
pub mod terminal;
pub mod words;
pub mod world;

pub use self::{
    company::{Company, Gateway, Member},
    node::Node,
    outcome::{Outcome, Refused},
    pairing::{Paired, pair},
    postgres::Postgres,
    running::Running,
    world::{Engine, World},
};

/// The project's root.
#[must_use]
pub fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("the tests lie in the project")
}

/// A cargo command without the variables that cargo sets for tests, which would make it rebuild ring and its
/// dependents.
#[must_use]
pub fn cargo() -> Command {
    const TOLD: [&str; 5] = ["CARGO_MANIFEST_", "CARGO_PKG_", "CARGO_CRATE_", "CARGO_BIN_", "CARGO_PRIMARY_"];
    let mut command = Command::new(option_env!("CARGO").unwrap_or("cargo"));
    for (name, _) in std::env::vars_os() {
        if name.to_str().is_some_and(|name| TOLD.iter().any(|told| name.starts_with(told))) {
            command.env_remove(name);
        }
    }
    command
}

/// The binary that `ALLOD_BIN` names, or else the release binary, which is built once if need be.
pub fn binary() -> &'static Path {
    static BINARY: OnceLock<PathBuf> = OnceLock::new();
    BINARY.get_or_init(|| {
        if let Some(named) = std::env::var_os("ALLOD_BIN") {
            return named.into();
        }
        let status = cargo()
            .args(["build", "--release", "--bin", "allod", "--quiet"])
            .current_dir(root())
            .status()
            .expect("cargo runs");
        assert!(status.success(), "the binary does not build");
        let target = std::env::var_os("CARGO_TARGET_DIR").map_or_else(|| root().join("target"), PathBuf::from);
        target.join("release/allod")
    })
}

/// Whether a program is installed. If not, it prints that the test is skipped.
#[must_use]
pub fn has_tool(tool: &str) -> bool {
    let paths = std::env::var_os("PATH").unwrap_or_default();
    let found = std::env::split_paths(&paths).any(|directory| directory.join(tool).is_file());
    if !found {
        println!("skipped: {tool} is not installed");
    }
    found
}

/// Polls `check` until it returns a value.
///
/// # Panics
/// If the time runs out.
pub fn eventually<T>(what: &str, seconds: u64, mut check: impl FnMut() -> Option<T>) -> T {
    let end = Instant::now() + Duration::from_secs(seconds);
    loop {
        if let Some(found) = check() {
            return found;
        }
        assert!(Instant::now() < end, "{what}: did not happen within {seconds} s");
        thread::sleep(Duration::from_millis(25));
    }
}

/// Polls `check` until it returns true.
///
/// # Panics
/// If the time runs out.
pub fn until(what: &str, seconds: u64, mut check: impl FnMut() -> bool) {
    eventually(what, seconds, || check().then_some(()));
}
