//! The parts that all commands of the command line share.
//!
//! A command is a function that takes its arguments and a [`Session`], and returns [`CliResult`].
//! It reaches the node through the session's `Client`, and the person through the functions of
//! [`screen`]. Every error goes through one printer, including usage errors and panics. All
//! commands talk to the running node, except `init`, `backup restore`, `run`, `demo`, `admin store`
//! and the offline parts of `passphrase` and `doctor`. On a read-only disk, the program gives
//! `backup create` and `export` a node of their own.

pub mod arguments;
pub mod background;
pub mod error;
pub mod formatting;
pub mod prompt;
pub mod response;

pub mod help_notes;
pub mod letter_files;
mod listing;
pub mod new_file;
pub mod progress;
pub mod row;
pub mod screen;
pub(crate) mod service;

use std::{cell::RefCell, path::PathBuf, time::Duration};

use allod_api::{Call, PeerJson, Request, ShowPeer};
use allod_client::{ANSWER_DEADLINE, Client, ClientError, PendingAnswer};
use allod_data_folder::{init::has_moved_away, revocation_mark};
use allod_messages::Message;
use allod_platform::home::require_writable_disk;
use allod_protocol::model::refusal::Code;
use futures::future::LocalBoxFuture;
use serde_json::Value;

pub use self::{
    arguments::PagingArgs,
    error::{CliError, CliResult},
    listing::Pages,
    prompt::Consent,
    row::Row,
    screen::Table,
};
use self::{
    error::Failure,
    response::Answer,
    screen::{parse_or_print_json, print_json_or_message},
};

/// How long a cancelled command may take to tell the node so.
const CLEANUP_DEADLINE: Duration = Duration::from_secs(1);

/// The context of a running command.
pub struct Session {
    /// The folder of the node that the command addresses.
    pub home: PathBuf,
    pub client: Client,
    /// The request to send if the command is interrupted.
    pub on_interrupt: RefCell<Option<Call<Value>>>,
}

impl Session {
    /// Sends a request whose answer is not printed as JSON.
    pub async fn call<R: Request<Answer: Answer>>(&self, request: R) -> CliResult<R::Answer> {
        response::parse(&self.call_raw(request).await?)
    }

    /// Loads the peer that has this name or id.
    pub async fn load_peer(&self, name: &str) -> CliResult<PeerJson> {
        self.call(ShowPeer::new(name)).await
    }

    /// Like [`Self::call`], with another timeout.
    pub async fn call_within<R: Request<Answer: Answer>>(
        &self,
        request: R,
        deadline: Duration,
    ) -> CliResult<R::Answer> {
        response::parse(&self.call_raw_within(request, deadline).await?)
    }

    /// Sends a request and returns its answer. With `--json` it prints the answer instead, and ends
    /// the command.
    pub async fn call_or_print_json<R: Request<Answer: Answer>>(
        &self,
        request: R,
    ) -> CliResult<R::Answer> {
        parse_or_print_json(&self.call_raw(request).await?)
    }

    /// Sends a request, then prints the answer with `--json`, and otherwise the message `success`.
    pub async fn call_and_report(
        &self,
        request: impl Request,
        success: impl Into<Message>,
    ) -> CliResult {
        print_json_or_message(&self.call_raw(request).await?, success)
    }

    /// Sends a request, and returns its answer as the node wrote it.
    pub fn call_raw(&self, request: impl Request) -> LocalBoxFuture<'_, CliResult<Value>> {
        self.call_raw_within(request, ANSWER_DEADLINE)
    }

    /// Like [`Self::call_raw`], with another timeout.
    pub fn call_raw_within(
        &self,
        request: impl Request,
        deadline: Duration,
    ) -> LocalBoxFuture<'_, CliResult<Value>> {
        let answer = self
            .client
            .call_within(request.to_call().untyped(), deadline);
        Box::pin(async { answer.await.explain_error(self) })
    }

    /// Like [`Self::call_raw`], for a caller that handles some of the client's errors itself.
    pub fn try_call_raw(&self, request: impl Request) -> PendingAnswer<'_, Value> {
        self.client.call(request.to_call().untyped())
    }

    /// Whether any part of a home exists, even a damaged one. Then `init` would be bad advice.
    pub fn has_home(&self) -> bool {
        ["vault", "config.toml", "store"]
            .iter()
            .any(|part| self.home.join(part).exists())
    }

    /// Whether the home's disk has turned read-only.
    pub fn is_read_only(&self) -> bool {
        require_writable_disk(&self.home).is_err()
    }

    /// Converts a client error into the error that the user sees.
    pub fn to_cli_error(&self, error: ClientError) -> CliError {
        let home = self.home.display();
        let (code, message) = match error {
            ClientError::Rejected(error) => return Failure::from(*error).into(),
            ClientError::NotRunning if has_moved_away(&self.home) => {
                (Code::NotRunning, msg!("node-relocation-home-gone", home))
            }
            ClientError::NotRunning if self.has_home() && self.is_read_only() => {
                if revocation_mark::is_set(&self.home) {
                    (
                        Code::NotRunning,
                        msg!("cli-read-only-revocation-waits", home),
                    )
                } else {
                    (Code::NotRunning, msg!("node-home-read-only", home))
                }
            }
            ClientError::NotRunning if revocation_mark::is_set(&self.home) => (
                Code::NotRunning,
                msg!("cli-not-running-revocation-waits", home),
            ),
            ClientError::NotRunning if self.has_home() => {
                (Code::NotRunning, msg!("cli-not-running", home))
            }
            ClientError::NotRunning => (Code::NotRunning, msg!("cli-no-node-here", home)),
            ClientError::ConnectFailed(error)
                if error.kind() == std::io::ErrorKind::PermissionDenied =>
            {
                (Code::Declined, msg!("cli-not-yours", home))
            }
            ClientError::ConnectFailed(error) => (
                Code::NotRunning,
                msg!("cli-socket-failed", why = error.to_string(), home),
            ),
            ClientError::TimedOut(waited) => (
                Code::Failed,
                msg!("cli-node-silent", seconds = waited.as_secs(), home),
            ),
            ClientError::Broken(why) => (Code::Failed, msg!("cli-node-broke-off", why, home)),
        };
        CliError::failed(code, message)
    }
}

/// Converts the client's error in a result, as [`Session::to_cli_error`] does.
pub trait ExplainError<T> {
    fn explain_error(self, session: &Session) -> CliResult<T>;
}

impl<T> ExplainError<T> for Result<T, ClientError> {
    fn explain_error(self, session: &Session) -> CliResult<T> {
        self.map_err(|error| session.to_cli_error(error))
    }
}

/// Sends the request that cancels an interrupted command, if there is one.
pub async fn cancel_interrupted_command(session: &Session) {
    if let Some(call) = session.on_interrupt.take() {
        // The command ends whatever the node answers.
        let _ = session.client.call_within(call, CLEANUP_DEADLINE).await;
    }
}
