//! The `start` command, which starts a node in the background and returns when it is ready.
//!
//! The node starts locked, and gets its passphrase through the control socket, since it has no terminal to ask on. If
//! that fails, a node that this command started is stopped again.

use std::{
    fs::File,
    path::{Path, PathBuf},
};

use allod_api::{Request, ShowStatus, StatusJson, Stop, VaultState, Word};
use allod_client::ClientError;
use allod_core::{
    failure::{Failure, NodeRefusal},
    limits::SOCKET,
};
use allod_home::{config::Settings, init};
use allod_messages::for_shell;
use allod_platform::file::shown;
use clap::Args;
use serde::Serialize;

use super::unlock_with_passphrase;
use crate::terminal::{
    CliError, Done, Session, background,
    screen::{end_if_json, say},
};

/// The log of the latest start, in the home.
const LOG_FILE: &str = "log/node.log";

#[derive(Args)]
pub struct StartArgs {
    #[arg(long, value_name = "MULTIADDR")]
    listen: Vec<String>,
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

pub async fn start(session: &Session, args: StartArgs) -> Done {
    let started = start_unless_running(session, &args.listen).await?;
    if started {
        session.on_interrupt.replace(Some(Stop::new().to_call().untyped()));
    }

    let unlocked = unlock_unless_declined(session, &args).await;
    session.on_interrupt.take();
    if unlocked.is_err() && started {
        // The reason why it stayed locked matters more than a failure to stop.
        let _ = session.json(Stop::new()).await;
    }
    let StatusJson { listen, vault, .. } = unlocked?;

    let is_locked = vault == VaultState::Sealed;
    let socket = shown(&session.home.join(SOCKET));
    end_if_json(&StartedJson { ready: true, listen, socket, started, vault })?;

    let stop = stop_command(&session.home);
    say(if started { msg!("start-done", stop) } else { msg!("start-already", stop) })?;
    if is_locked {
        say("run-locked")?;
    }
    Ok(())
}

/// Returns whether it started the node.
async fn start_unless_running(session: &Session, listen: &[String]) -> Done<bool> {
    match session.client.call(ShowStatus::new().brief(true)).await {
        Ok(_) => return Ok(false),
        Err(ClientError::NotRunning) => {}
        Err(error) => return Err(session.explain(error)),
    }

    // Without a finished home, the node would wait for a browser to create one.
    if init::is_half_made(&session.home) {
        return Err(Failure::from(NodeRefusal::HomeHalfMade { home: shown(&session.home) }).into());
    }
    Settings::load(&session.home)?;

    background::start_locked_node(&session.home, listen, new_log(&session.home)?).await?;
    Ok(true)
}

/// Unlocks the node unless it is to stay locked, and returns its status.
async fn unlock_unless_declined(session: &Session, args: &StartArgs) -> Done<StatusJson> {
    let status = session.call(ShowStatus::new().brief(true)).await?;
    if args.locked || status.vault != VaultState::Sealed {
        return Ok(status);
    }

    unlock_with_passphrase(session, args.passphrase_file.as_deref()).await?;
    session.call(ShowStatus::new().brief(true)).await
}

/// Replaces the home's log. A full disk must not keep the node from starting, so the log may go elsewhere.
fn new_log(home: &Path) -> Done<File> {
    let in_home = File::options().read(true).write(true).create(true).truncate(true).open(home.join(LOG_FILE));
    in_home.or_else(|_| tempfile::tempfile()).map_err(CliError::internal)
}

/// The command that stops the node of this home.
pub(crate) fn stop_command(home: &Path) -> String {
    if allod_platform::home::usual().is_some_and(|usual| usual == home) {
        return "allod stop".to_owned();
    }
    format!("allod --home {} stop", for_shell(&home.display().to_string()))
}
