//! The parts that all commands of the command line share.
//!
//! A command is a function that takes its arguments and a [`Session`], and returns [`Done`]. It reaches the node
//! through the session's `Client`, and the person through its [`Screen`]. Every error goes through one printer,
//! including usage errors and panics. All commands talk to the running node, except `init`, `restore`, `run`, `demo`,
//! `store` and the offline parts of `passphrase` and `doctor`.

pub mod answers;
pub mod arguments;
pub mod asking;
pub mod error;
pub mod forms;
pub mod letter_files;
pub mod listing;
pub mod new_file;
pub mod notes;
pub mod progress;
pub mod screen;
pub mod service;

use std::{cell::RefCell, path::PathBuf, time::Duration};

use allod_protocol::model::refusal::Code;
use serde_json::Value;

use self::error::Failure;
pub use self::{
    arguments::Page,
    asking::Consent,
    error::{CliError, Done},
    listing::{Pages, Row},
    screen::{Screen, Table},
};
use crate::{
    client::{Body, Client, ClientError, Url, shards::listed},
    messages::Facts,
};

/// How long a cancelled command may take to tell the node so.
const CLEANUP_DEADLINE: Duration = Duration::from_secs(1);

/// The context of a running command.
pub struct Session {
    pub home: PathBuf,
    pub screen: Screen,
    pub client: Client,
    /// The request to send if the command is interrupted.
    pub on_interrupt: RefCell<Option<(Url, Value)>>,
}

impl Session {
    pub async fn get(&self, url: &Url) -> Done<Value> {
        self.client.get(url).await.map_err(|error| self.explain(error))
    }

    /// `GET`, for an answer that is never printed as JSON.
    pub async fn fetch<T: answers::Answer>(&self, url: &Url) -> Done<T> {
        answers::read(&self.get(url).await?)
    }

    pub async fn post(&self, url: &Url, body: Value) -> Done<Value> {
        self.client.post(url, body).await.map_err(|error| self.explain(error))
    }

    /// `POST`, then prints the answer for a program, or the sentence `done` for a person.
    pub async fn order(&self, url: &Url, body: Value, done: &str, facts: &Facts) -> Done {
        self.screen.json_or_say(&self.post(url, body).await?, done, facts)
    }

    pub async fn call(&self, method: hyper::Method, url: &Url, body: Body, deadline: Duration) -> Done<Value> {
        self.client.call(method, url, body, deadline).await.map_err(|error| self.explain(error))
    }

    /// Says which shards the answers so far have left out, if any.
    pub fn remark_missing(&self) {
        self.take_missing().iter().for_each(|facts| self.screen.remark("shards-missing", facts));
    }

    /// Fails with this message if an answer has left a shard out. It ends a command that has to reach everybody.
    pub fn fail_if_missing(&self, id: &'static str) -> Done {
        self.take_missing().map_or(Ok(()), |facts| Err(CliError::failed(Code::Unreachable, id, facts)))
    }

    fn take_missing(&self) -> Option<Facts> {
        let missing = self.client.missing().take();
        let facts = || Facts::none().number("count", missing.len() as u64).text("shards", listed(&missing));
        (!missing.is_empty()).then(facts)
    }

    /// Whether any part of a home exists, even a damaged one. Then `init` would be bad advice.
    pub fn has_home(&self) -> bool {
        ["vault", "config.toml", "store"].iter().any(|part| self.home.join(part).exists())
    }

    /// Converts a client error into the error that the user sees.
    pub fn explain(&self, error: ClientError) -> CliError {
        let home = Facts::none().text("home", self.home.display().to_string());
        match error {
            ClientError::Answered(error) => Failure::from(*error).into(),
            ClientError::NotRunning if self.has_home() => CliError::failed(Code::NotRunning, "cli-not-running", home),
            ClientError::NotRunning => CliError::failed(Code::NotRunning, "cli-no-node-here", home),
            ClientError::Refused(error) if error.kind() == std::io::ErrorKind::PermissionDenied => {
                CliError::failed(Code::Declined, "cli-not-yours", home)
            }
            ClientError::Refused(error) => {
                CliError::failed(Code::NotRunning, "cli-socket-failed", home.text("why", error.to_string()))
            }
            ClientError::Silent(waited) => {
                CliError::failed(Code::Failed, "cli-node-silent", home.number("seconds", waited.as_secs()))
            }
            ClientError::Broken(why) => CliError::failed(Code::Failed, "cli-node-broke-off", home.text("why", why)),
        }
    }
}

/// Sends the request that cancels an interrupted command, if there is one.
pub async fn give_up(session: &Session) {
    let told = session.on_interrupt.take();
    if let Some((url, body)) = told {
        // The command ends whatever the node answers.
        let _ = session.client.call(hyper::Method::POST, &url, Body::Json(body), CLEANUP_DEADLINE).await;
    }
}
