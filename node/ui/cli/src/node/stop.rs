//! The `stop` command, which also ends a node that does not respond.
//!
//! It asks the node first, then resumes it in case it was suspended, and kills it last. That loses
//! nothing, since all that a node has acknowledged is durable. A process that can't be proved to be
//! the node is only named.

use std::time::Duration;

use allod_api::{Stop, StoppedJson};
use allod_client::ClientError;
use allod_platform::{home::Holder, proven_node::ProvenNode};
use allod_protocol::model::refusal::Code;
use serde_json::Value;
use tokio::time::{sleep, timeout};

use super::print_if_revocation_waits;
use crate::terminal::{
    CliError, CliResult, Session,
    arguments::NoArgs,
    response,
    screen::{eprint_unless_json, print_json_or_message},
};

/// A node usually stops within a second, and resuming one that runs does no harm.
const RESUME_AFTER: Duration = Duration::from_secs(3);
/// How much longer it may take. A shard waits ten seconds for a database that hangs.
const KILL_AFTER: Duration = Duration::from_secs(27);
/// How long the system may take to end a killed process.
const KILLED_WITHIN: Duration = Duration::from_secs(10);
const POLL_EVERY: Duration = Duration::from_millis(50);

pub async fn stop(session: &Session, _: NoArgs) -> CliResult {
    let outcome = tokio::select! {
        outcome = ask_to_stop(session) => Some(outcome),
        () = resume_and_wait(session) => None,
    };

    match outcome {
        Some(Ok(answer)) => print_json_or_message(&answer, "stop-done")?,
        Some(Err(ClientError::TimedOut(_))) | None => {
            kill(session).await?;
            let answer = response::to_json(&StoppedJson { stopped: true })?;
            print_json_or_message(&answer, "stop-killed")?;
        }
        Some(Err(error)) => return Err(session.to_cli_error(error)),
    }
    print_if_revocation_waits(session)
}

/// Asks the node to stop. One that holds its home and has no socket is starting or stopping, and is
/// waited for.
async fn ask_to_stop(session: &Session) -> Result<Value, ClientError> {
    loop {
        match session.try_call_raw(Stop::new()).await {
            Err(ClientError::NotRunning) if Holder::find(&session.home).is_some() => {
                sleep(POLL_EVERY).await;
            }
            outcome => return outcome,
        }
    }
}

/// Resumes a node that is slow to stop, and returns when its time is up.
async fn resume_and_wait(session: &Session) {
    sleep(RESUME_AFTER).await;
    if let Some(node) = ProvenNode::find(&session.home).await {
        // If this fails, the node is killed or named in the end.
        let _ = node.resume();
    }

    sleep(RESUME_AFTER).await;
    eprint_unless_json("stop-waiting");
    sleep(KILL_AFTER - RESUME_AFTER).await;
}

/// Kills the node, and waits until its home is free.
async fn kill(session: &Session) -> CliResult {
    let node = ProvenNode::find(&session.home).await;
    let is_killed = node.is_some_and(|node| node.kill().is_ok());
    let released = async {
        while Holder::find(&session.home).is_some() {
            sleep(POLL_EVERY).await;
        }
    };
    if is_killed && timeout(KILLED_WITHIN, released).await.is_ok() {
        return Ok(());
    }

    let process = Holder::find(&session.home).and_then(|holder| holder.process);
    let process = process.map_or_else(|| "?".to_owned(), |process| process.to_string());
    let id = if is_killed {
        "cli-stop-stuck"
    } else {
        "cli-stop-unproved"
    };
    Err(CliError::failed(Code::Failed, msg!(id, process)))
}
