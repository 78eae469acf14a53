//! One of the demo's nodes, driven by the commands that a user would type.

use std::{
    error::Error,
    ffi::OsStr,
    fs,
    io::{BufRead, BufReader},
    path::{Path, PathBuf},
    process::{Command, Output, Stdio},
    thread,
    time::{Duration, Instant},
};

use allod_api::ErrorJson;
use allod_cli::terminal::screen::lang;
use allod_platform::process;
use serde::{
    Deserialize,
    de::{DeserializeOwned, IgnoredAny},
};

use super::actors::{Actor, Person};

/// How long a step waits for something to arrive. It takes milliseconds unless the computer is very
/// busy.
const STEP_TIMEOUT: Duration = Duration::from_mins(1);
const RETRY_EVERY: Duration = Duration::from_millis(50);

/// Why a step failed.
pub type DemoError = Box<dyn Error + Send + Sync>;
pub type DemoResult<T = ()> = Result<T, DemoError>;

/// Fails with this reason unless the condition holds.
pub fn ensure(condition: bool, reason: &str) -> DemoResult {
    if condition {
        Ok(())
    } else {
        Err(reason.into())
    }
}

/// A node of the demo, on whose home commands are run as child processes.
pub struct DemoNode {
    /// The name by which its peers know it.
    pub name: String,
    pub home: PathBuf,
}

/// What `allod peer accept` and `allod peer invite` print last.
#[derive(Deserialize)]
pub struct PairedJson {
    pub words: Vec<String>,
    pub confirmed: bool,
}

impl DemoNode {
    pub fn new(actor: Actor, folder: &Path) -> Self {
        Self {
            name: actor.name(),
            home: actor.home_in(folder),
        }
    }

    /// Runs a command, which must succeed.
    pub fn run(&self, arguments: &[impl AsRef<OsStr>]) -> DemoResult {
        self.run_json::<IgnoredAny>(arguments).map(drop)
    }

    /// Runs a command, which must succeed, and returns its JSON.
    pub fn run_json<T: DeserializeOwned>(&self, arguments: &[impl AsRef<OsStr>]) -> DemoResult<T> {
        let output = self.command(arguments)?.output()?;
        if !output.status.success() {
            return Err(parse_error(&output)?.error.message.into());
        }
        Ok(serde_json::from_slice(&output.stdout)?)
    }

    /// Runs a command, which must fail, and returns its error.
    pub fn run_expecting_error(&self, arguments: &[&str]) -> DemoResult<ErrorJson> {
        let output = self.command(arguments)?.output()?;
        ensure(
            !output.status.success(),
            &format!("this was not refused: {}", arguments.join(" ")),
        )?;
        parse_error(&output)
    }

    /// Repeats a command until `find` finds something in its answer.
    pub fn wait_for<A: DeserializeOwned, T>(
        &self,
        arguments: &[&str],
        find: impl Fn(A) -> Option<T>,
    ) -> DemoResult<T> {
        let deadline = Instant::now() + STEP_TIMEOUT;
        loop {
            let failure = match self.run_json(arguments).map(&find) {
                Ok(Some(found)) => return Ok(found),
                Ok(None) => format!(
                    "this never gave the expected answer: {}",
                    arguments.join(" ")
                )
                .into(),
                Err(error) => error,
            };

            if Instant::now() > deadline {
                return Err(failure);
            }
            thread::sleep(RETRY_EVERY);
        }
    }

    pub fn set_details(&self, person: &Person) -> DemoResult {
        self.set(person.assignments())
    }

    /// Writes details, each given as `PATH=VALUE`.
    pub fn set(&self, assignments: Vec<String>) -> DemoResult {
        self.run(&[vec!["set".to_owned()], assignments].concat())
    }

    /// Shows an invitation as a QR code, which `guest` scans. Returns the six words that both then
    /// show.
    pub fn pair_with(&self, guest: &Self) -> DemoResult<Vec<String>> {
        let picture = self.file_path("invitation.png");
        let mut invite = self.command(&["peer", "invite", "--yes", "--png", &picture])?;
        let mut inviter = invite
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()?;
        let mut lines = BufReader::new(inviter.stdout.take().expect("it is piped")).lines();
        // The first line comes when the picture is written.
        lines.next().ok_or("no invitation was shown")??;

        let accepted: PairedJson =
            guest.run_json(&["peer", "accept", "--image", &picture, "--yes"])?;
        let invited: PairedJson =
            serde_json::from_str(&lines.next().ok_or("the pairing did not end")??)?;
        inviter.wait()?;
        fs::remove_file(picture)?;

        ensure(
            invited.confirmed && accepted.confirmed,
            "the pairing was not confirmed",
        )?;
        ensure(invited.words == accepted.words, "the words differ")?;
        Ok(invited.words)
    }

    /// Writes a file for a command to read, and returns its path.
    pub fn write_file(&self, name: &str, content: &str) -> DemoResult<String> {
        let path = self.file_path(name);
        fs::write(&path, content)?;
        Ok(path)
    }

    /// The path of a file beside the home, which is removed with the demo.
    pub fn file_path(&self, name: &str) -> String {
        self.home.with_file_name(name).display().to_string()
    }

    fn command(&self, arguments: &[impl AsRef<OsStr>]) -> DemoResult<Command> {
        let mut command = process::this_program()?;
        command
            .args(["--json", "--lang", lang().as_str(), "--home"])
            .arg(&self.home);
        command.args(arguments).stdin(Stdio::null());
        // What a command saves in its working folder, such as a letter, is removed with the demo.
        command.current_dir(self.home.parent().expect("a home is in the demo's folder"));
        Ok(command)
    }
}

fn parse_error(output: &Output) -> DemoResult<ErrorJson> {
    serde_json::from_slice(&output.stderr)
        .map_err(|_| format!("a command ended with {}", output.status).into())
}
