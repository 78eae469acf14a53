//! Starts this program again in the background, and waits for its first line of JSON.

use std::{
    fs::File,
    io::{BufRead, BufReader, Read, Seek, SeekFrom},
    path::Path,
    process::{Child, Command, Stdio},
};

use allod_api::ErrorJson;
use allod_platform::{process, program};
use allod_protocol::model::refusal::Code;
use serde_json::Value;
use tokio::task::spawn_blocking;

use super::{CliError, CliResult, error::Failure, screen::lang};

/// How much of its log is searched for the reason why a process ended. It has written only a few
/// lines by then.
const LOG_READ_MAX_BYTES: u64 = 64 * 1024;

/// A command for this program that answers in JSON, and keeps nothing of its caller's.
pub fn detached_command() -> CliResult<Command> {
    let program = program::path().map_err(CliError::internal)?;
    let mut command = process::daemon_command(program);
    command
        .args(["--json", "--lang", lang().as_str()])
        .stdin(Stdio::null());
    Ok(command)
}

/// Starts the node of this home without its keys, and returns its first line. `options` are passed
/// on to `allod run`.
///
/// The user is about to unlock it, so it sends no notification that it is locked. If there is no
/// home yet, it offers to create one on its page, and the line has the link as `page`.
pub async fn start_locked_node(home: &Path, options: &[String], log: File) -> CliResult<Value> {
    let mut node = detached_command()?;
    node.arg("--home")
        .arg(home)
        .args(["run", "--locked", "--first-visit"])
        .args(options);

    let (_, first_line) = start(node, log).await?;
    Ok(first_line)
}

/// Runs a [`detached_command`], and returns the process with its first line. Its stderr goes to
/// `log`, which must be readable.
///
/// # Errors
/// The error that the process printed, if it ended before that line.
pub async fn start(mut command: Command, mut log: File) -> CliResult<(Child, Value)> {
    let log_start = log.seek(SeekFrom::End(0)).map_err(CliError::internal)?;
    let stderr = log.try_clone().map_err(CliError::internal)?;
    let mut child = command
        .stdout(Stdio::piped())
        .stderr(stderr)
        .spawn()
        .map_err(CliError::internal)?;

    let stdout = child.stdout.take().expect("it is piped");
    let reading = spawn_blocking(move || BufReader::new(stdout).lines().next()?.ok());
    let line = reading.await.map_err(CliError::internal)?;

    match line.and_then(|line| serde_json::from_str(&line).ok()) {
        Some(first_line) => Ok((child, first_line)),
        None => Err(find_last_error(log, log_start)
            .unwrap_or_else(|| CliError::failed(Code::Failed, "cli-open-failed"))),
    }
}

/// Finds the last JSON error in the log, from the byte offset `start` on.
fn find_last_error(mut log: File, start: u64) -> Option<CliError> {
    let mut text = String::new();
    log.seek(SeekFrom::Start(start)).ok()?;
    log.take(LOG_READ_MAX_BYTES)
        .read_to_string(&mut text)
        .ok()?;

    let printed = text
        .lines()
        .rev()
        .find_map(|line| serde_json::from_str::<ErrorJson>(line).ok())?;
    Some(Failure::from(printed.error).into())
}
