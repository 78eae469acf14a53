//! The `start` command, which starts a node in the background and returns when it is ready, and
//! `restart`.
//!
//! The node starts locked, and gets its passphrase through the control socket, since it has no
//! terminal to ask on. If that fails, a node that this command started is stopped again.

use std::{
    fs::{self, File},
    path::{Path, PathBuf},
    time::Duration,
};

use allod_api::{ErrorId, Request, Restart, ShowStatus, StatusJson, Stop, VaultState, Word};
use allod_client::ClientError;
use allod_data_folder::{config::Settings, init, passphrase, relocation::refuse_if_moved};
use allod_messages::for_shell;
use allod_platform::{
    file::display_path,
    home::{SOCKET, require_writable_disk},
};
use allod_protocol::model::refusal::Code;
use allod_runtime::failure::{Failure, NodeRefusal};
use clap::Args;
use serde::Serialize;
use tokio::time::{sleep, timeout};

use super::{print_if_outdated, unlock_with_passphrase};
use crate::terminal::{
    CliError, CliResult, Session,
    arguments::PassphraseFileArgs,
    background,
    prompt::PassphraseSource,
    screen::{end_if_json, print_message},
};

/// The node's log, in the home.
const LOG_FILE: &str = "log/node.log";
/// A start replaces a log that is larger. It holds some thousand lines.
const LOG_KEPT_MAX_BYTES: u64 = 1024 * 1024;
/// How long a node that somebody else has just started may take to answer. Opening a large store
/// takes seconds.
const CONCURRENT_START_TIMEOUT: Duration = Duration::from_mins(1);
const POLL_EVERY: Duration = Duration::from_millis(50);

#[derive(Args)]
pub struct StartArgs {
    #[arg(long, value_name = "MULTIADDR")]
    listen: Vec<String>,
    #[arg(long, value_name = "MULTIADDR")]
    announce: Vec<String>,
    #[arg(long, value_name = "FILE")]
    passphrase_file: Option<PathBuf>,
    #[arg(long, conflicts_with = "passphrase_file")]
    locked: bool,
}

#[derive(Serialize)]
struct StartedJson {
    ready: bool,
    listen: Vec<String>,
    socket: String,
    /// It is false if the node was running already.
    started: bool,
    vault: Word<VaultState>,
}

/// Starts the node unless it runs, and unlocks it unless `--locked` is given.
pub async fn start(session: &Session, args: StartArgs) -> CliResult {
    let stop = stop_command(&session.home);
    let listen = args
        .listen
        .iter()
        .map(|address| format!("--listen={address}"));
    let announce = args
        .announce
        .iter()
        .map(|address| format!("--announce={address}"));
    let addresses: Vec<_> = listen.chain(announce).collect();

    let started = start_unless_running(session, &addresses).await?;
    if started {
        session
            .on_interrupt
            .replace(Some(Stop::new().to_call().untyped()));
    } else if !addresses.is_empty() {
        return Err(CliError::failed(
            Code::Conflict,
            msg!("start-already-elsewhere", stop),
        ));
    }

    let unlocked = unlock_unless_declined(session, &args).await;
    session.on_interrupt.take();
    if unlocked.is_err() && started {
        // The reason why it stayed locked matters more than a failure to stop.
        let _ = session.call_raw(Stop::new()).await;
    }
    let status = unlocked?;

    let socket = display_path(&session.home.join(SOCKET));
    end_if_json(&StartedJson {
        ready: true,
        listen: status.listen.clone(),
        socket,
        started,
        vault: status.vault.clone(),
    })?;

    print_message(if started {
        msg!("start-done", stop)
    } else {
        msg!("start-already", stop)
    })?;
    print_if_locked(&status)?;
    print_if_outdated(&status)
}

/// Restarts the node with the installed program, and asks for the passphrase if it can.
pub async fn restart(session: &Session, args: PassphraseFileArgs) -> CliResult {
    let file = args.passphrase_file.as_deref();
    // A file that can't be read is reported while the node still serves. A pipe is read only once.
    if let Some(file) = file.filter(|file| file.is_file() || !file.exists()) {
        passphrase::read_file(file)?;
    }

    session.call_raw(Restart::new().wait(true)).await?;
    if !wait_until_responding(session).await {
        return Err(CliError::failed(Code::Failed, "cli-open-failed"));
    }

    let status = session.call(ShowStatus::new().brief(true)).await?;
    let is_locked = status.vault == VaultState::Sealed;
    if is_locked && PassphraseSource::find(file).is_ok() {
        unlock_with_passphrase(session, file).await?;
    }

    let status = session
        .call_or_print_json(ShowStatus::new().brief(true))
        .await?;
    print_message(msg!("restart-done", version = &status.version))?;
    print_if_locked(&status)
}

fn print_if_locked(status: &StatusJson) -> CliResult {
    if status.vault == VaultState::Sealed {
        print_message("run-locked")?;
    }
    if status.revocation_waits {
        print_message("status-revocation-waits")?;
    }
    Ok(())
}

/// Returns whether it started the node.
async fn start_unless_running(session: &Session, options: &[String]) -> CliResult<bool> {
    match session.client.call(ShowStatus::new().brief(true)).await {
        Ok(_) => return Ok(false),
        Err(ClientError::NotRunning) => {}
        Err(error) => return Err(session.to_cli_error(error)),
    }

    refuse_if_moved(&session.home)?;

    // Without a finished home, the node would wait for a browser to create one.
    if init::is_unfinished(&session.home) {
        let refusal = NodeRefusal::HomeIncomplete {
            home: display_path(&session.home),
        };
        return Err(Failure::from(refusal).into());
    }

    // Wrong settings are reported here, where the user sees it, and not in the daemon's log.
    Settings::load(&session.home)?;

    require_writable_disk(&session.home).map_err(Failure::from)?;

    let log = open_log(&session.home)?;
    match background::start_locked_node(&session.home, options, log).await {
        Ok(_) => Ok(true),
        Err(error) if is_already_running(&error) && wait_until_responding(session).await => {
            Ok(false)
        }
        Err(error) => Err(error),
    }
}

/// Whether a start failed because another one was quicker.
fn is_already_running(error: &CliError) -> bool {
    matches!(error, CliError::Failed(failure) if failure.id == ErrorId::AlreadyRunning)
}

/// Waits until the node answers. Returns whether it did in time.
async fn wait_until_responding(session: &Session) -> bool {
    let poll = async {
        while session
            .client
            .call(ShowStatus::new().brief(true))
            .await
            .is_err()
        {
            sleep(POLL_EVERY).await;
        }
    };
    timeout(CONCURRENT_START_TIMEOUT, poll).await.is_ok()
}

/// Unlocks the node unless it is to stay locked, and returns its status.
async fn unlock_unless_declined(session: &Session, args: &StartArgs) -> CliResult<StatusJson> {
    let status = session.call(ShowStatus::new().brief(true)).await?;
    if args.locked || status.vault != VaultState::Sealed {
        return Ok(status);
    }

    unlock_with_passphrase(session, args.passphrase_file.as_deref()).await?;
    session.call(ShowStatus::new().brief(true)).await
}

/// Opens the home's log for appending. A full disk must not keep the node from starting, so the log
/// may go elsewhere.
fn open_log(home: &Path) -> CliResult<File> {
    let path = home.join(LOG_FILE);
    if fs::metadata(&path).is_ok_and(|log| log.len() > LOG_KEPT_MAX_BYTES) {
        // A log that can't be removed only grows.
        let _ = fs::remove_file(&path);
    }

    let in_home = File::options()
        .read(true)
        .append(true)
        .create(true)
        .open(path);
    in_home
        .or_else(|_| tempfile::tempfile())
        .map_err(CliError::internal)
}

/// The command that stops the node of this home.
pub fn stop_command(home: &Path) -> String {
    if allod_platform::home::default_path().is_some_and(|usual| usual == home) {
        return "allod stop".to_owned();
    }
    format!(
        "allod --home {} stop",
        for_shell(&home.display().to_string())
    )
}
