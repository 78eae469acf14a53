//! The parts that all commands of the command line share.
//!
//! A command is a function that takes its arguments and a [`Session`], and returns [`Done`]. It
//! reaches the node through the session's `Client`, and the person through the functions of
//! [`screen`]. Every error goes through one printer, including usage errors and panics. All
//! commands talk to the running node, except `init`, `restore`, `run`, `demo`, `store` and the
//! offline parts of `passphrase` and `doctor`.

pub(crate) mod answers;
pub(crate) mod arguments;
pub mod asking;
pub(crate) mod background;
pub mod error;
pub(crate) mod forms;

pub(crate) mod letter_files;
mod listing;
pub(crate) mod new_file;
pub(crate) mod notes;
pub(crate) mod progress;
pub(crate) mod row;
pub mod screen;
pub(crate) mod service;

use std::{cell::RefCell, path::PathBuf, time::Duration};

use allod_api::{Call, Request};
use allod_client::{ANSWER_DEADLINE, Client, ClientError, Pending, shards::listed};
use allod_messages::{Facts, Message};
use allod_protocol::model::refusal::Code;
use futures::future::LocalBoxFuture;
use serde_json::Value;

use self::{
    answers::Answer,
    error::Failure,
    screen::{json_or, json_or_say, remark},
};
pub use self::{
    arguments::PagingArgs,
    asking::Consent,
    error::{CliError, Done},
    listing::Pages,
    row::Row,
    screen::Table,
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
    pub async fn call<R: Request<Answer: Answer>>(&self, request: R) -> Done<R::Answer> {
        answers::read(&self.json(request).await?)
    }

    /// Like [`Self::call`], with another timeout.
    pub async fn call_within<R: Request<Answer: Answer>>(
        &self,
        request: R,
        deadline: Duration,
    ) -> Done<R::Answer> {
        answers::read(&self.json_within(request, deadline).await?)
    }

    /// Sends a request and returns its answer. With `--json` it prints the answer instead, and ends
    /// the command.
    pub async fn answer<R: Request<Answer: Answer>>(&self, request: R) -> Done<R::Answer> {
        json_or(&self.json(request).await?)
    }

    /// Sends a request, then prints the answer with `--json`, and otherwise the message `success`.
    pub async fn order(&self, request: impl Request, success: impl Into<Message>) -> Done {
        json_or_say(&self.json(request).await?, success)
    }

    /// Sends a request, and returns its answer as the node wrote it.
    pub fn json(&self, request: impl Request) -> LocalBoxFuture<'_, Done<Value>> {
        self.json_within(request, ANSWER_DEADLINE)
    }

    /// Like [`Self::json`], with another timeout.
    pub fn json_within(
        &self,
        request: impl Request,
        deadline: Duration,
    ) -> LocalBoxFuture<'_, Done<Value>> {
        let answer = self
            .client
            .call_within(request.to_call().untyped(), deadline);
        Box::pin(async { answer.await.explained(self) })
    }

    /// Like [`Self::json`], for a caller that handles some of the client's errors itself.
    pub fn try_json(&self, request: impl Request) -> Pending<'_, Value> {
        self.client.call(request.to_call().untyped())
    }

    /// Warns if a shard has not contributed to the answers so far.
    pub fn remark_missing(&self) {
        if let Some(facts) = self.take_missing() {
            remark(msg!("shards-missing", ..facts));
        }
    }

    /// Fails with the message `id` if a shard has not contributed to an answer. Commands that must
    /// reach every customer end with this check.
    pub fn fail_if_missing(&self, id: &'static str) -> Done {
        match self.take_missing() {
            Some(facts) => Err(CliError::failed(Code::Unreachable, msg!(id, ..facts))),
            None => Ok(()),
        }
    }

    fn take_missing(&self) -> Option<Facts> {
        let missing = self.client.missing().take();
        if missing.is_empty() {
            return None;
        }
        Some(facts!(count = missing.len(), shards = listed(&missing)))
    }

    /// Whether any part of a home exists, even a damaged one. Then `init` would be bad advice.
    pub fn has_home(&self) -> bool {
        ["vault", "config.toml", "store"]
            .iter()
            .any(|part| self.home.join(part).exists())
    }

    /// Converts a client error into the error that the user sees.
    pub fn explain(&self, error: ClientError) -> CliError {
        let home = self.home.display();
        let (code, message) = match error {
            ClientError::Answered(error) => return Failure::from(*error).into(),
            ClientError::NotRunning if self.has_home() => {
                (Code::NotRunning, msg!("cli-not-running", home))
            }
            ClientError::NotRunning => (Code::NotRunning, msg!("cli-no-node-here", home)),
            ClientError::Refused(error) if error.kind() == std::io::ErrorKind::PermissionDenied => {
                (Code::Declined, msg!("cli-not-yours", home))
            }
            ClientError::Refused(error) => (
                Code::NotRunning,
                msg!("cli-socket-failed", why = error.to_string(), home),
            ),
            ClientError::Silent(waited) => (
                Code::Failed,
                msg!("cli-node-silent", seconds = waited.as_secs(), home),
            ),
            ClientError::Broken(why) => (Code::Failed, msg!("cli-node-broke-off", why, home)),
        };
        CliError::failed(code, message)
    }
}

/// Converts the client's error in a result, as [`Session::explain`] does.
pub trait Explained<T> {
    fn explained(self, session: &Session) -> Done<T>;
}

impl<T> Explained<T> for Result<T, ClientError> {
    fn explained(self, session: &Session) -> Done<T> {
        self.map_err(|error| session.explain(error))
    }
}

/// Sends the request that cancels an interrupted command, if there is one.
pub async fn give_up(session: &Session) {
    if let Some(call) = session.on_interrupt.take() {
        // The command ends whatever the node answers.
        let _ = session.client.call_within(call, CLEANUP_DEADLINE).await;
    }
}
