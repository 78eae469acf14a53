//! Temporary homes for tests. The program's tests include this file too.

use std::path::PathBuf;

use allod_data_folder::{InitOptions, init};
use allod_protocol::step::command::NodeKind;
use allod_runtime::failure::Failure;

/// A home in a temporary directory.
pub struct TestHome {
    pub outside: tempfile::TempDir,
    pub phrase: String,
}

impl TestHome {
    /// A person's new home with this passphrase, or without any.
    pub fn new(passphrase: Option<&str>) -> Self {
        Self::of_kind(NodeKind::Person, passphrase)
    }

    pub fn of_kind(kind: NodeKind, passphrase: Option<&str>) -> Self {
        let outside = tempfile::tempdir().unwrap();
        let options = InitOptions {
            home: outside.path().join("home"),
            name: "alice".to_owned(),
            kind,
            passphrase: passphrase.map(|text| text.to_owned().into()),
        };
        let mut phrase = String::new();
        let shown = init(options, |made| {
            phrase = made.phrase.to_string();
            Ok::<(), Failure>(())
        });
        shown.unwrap();
        Self { phrase, outside }
    }

    pub fn dir(&self) -> PathBuf {
        self.outside.path().join("home")
    }
}

/// Retries while the home is locked. Another test's child process holds all our open files between
/// fork and exec.
#[allow(dead_code, reason = "the program's tests do not need it")]
pub fn past_the_lock<T>(attempt: impl FnMut() -> Result<T, Failure>) -> Result<T, Failure> {
    const TRIES: usize = 100_000;
    let mut outcomes = std::iter::repeat_with(attempt).take(TRIES);
    let is_over = |outcome: &Result<T, Failure>| {
        outcome
            .as_ref()
            .err()
            .is_none_or(|failure| failure.id != "node-already-running")
    };
    outcomes.find(is_over).expect("nobody keeps the lock")
}
