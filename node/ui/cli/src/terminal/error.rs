//! The error type of all commands.
//!
//! A failure is printed on stderr, as two lines for people (what happened and what to try) or as
//! one JSON object for programs. Its code alone decides the exit code. The node's errors come with
//! their message id and facts, so that they are printed in the reader's language. JSON keeps the
//! English sentences that the node sent.

use std::{io, path::Path};

use allod_api::ErrorBody;
use allod_messages::{Argument, Facts, Lang, Message, Messages};
use allod_protocol::model::{
    id::abbreviate_ids,
    refusal::{Code, Refusal},
};
use allod_runtime::failure::{Failure as NodeFailure, NodeRefusal};
use serde::Deserialize;
use serde_json::{Value, json};

/// The result of a command.
pub type CliResult<T = ()> = Result<T, CliError>;

/// Why a command ends early.
#[derive(Debug)]
pub enum CliError {
    /// A failure that has not been printed yet.
    Failed(Box<Failure>),
    /// The command has printed its failures itself, and ends with this exit code.
    Reported(u8),
    /// The command has succeeded and has nothing more to print, as after the answer for `--json`.
    Finished,
    /// Ctrl-C.
    Interrupted,
    /// A signal ended the command, with this exit code.
    Terminated(u8),
    /// The reader of a read-only command has gone, as in `allod data list | head`. The command ends
    /// silently with 0.
    PipeClosed,
}

/// A failure's code, message id and facts.
#[derive(Debug)]
pub struct Failure {
    /// The class of the failure, which decides the exit code.
    pub code: Code,
    /// The id of the message.
    pub id: String,
    facts: Facts,
    /// The English lines as the node wrote them.
    english_from_node: Option<(String, String)>,
    /// How the node interpreted a table that it refused to import without confirmation.
    pub table: Option<Value>,
}

impl Failure {
    /// Parses an error that is embedded in an answer, such as a pairing's `error`.
    pub fn from_json(error: &Value) -> CliResult<Self> {
        ErrorBody::deserialize(error)
            .map(Self::from)
            .map_err(CliError::internal)
    }

    /// Formats what happened and what to try, with ids in their short form. A newer node's message
    /// that the catalogue lacks stays English.
    #[must_use]
    pub fn message_and_hint(&self, lang: Lang) -> (String, String) {
        let (message, hint) = self.message_and_hint_with_full_ids(lang);
        (abbreviate_ids(&message), abbreviate_ids(&hint))
    }

    fn message_and_hint_with_full_ids(&self, lang: Lang) -> (String, String) {
        match &self.english_from_node {
            Some(english) if lang == Lang::English || !Messages::of(lang).has(&self.id) => {
                english.clone()
            }
            _ => Messages::of(lang).two_lines(msg!(self.id, ..self.facts)),
        }
    }

    /// A fact that is a text. It is empty if the failure has no such fact.
    #[must_use]
    pub fn text_fact(&self, name: &str) -> &str {
        match self.facts.0.iter().rfind(|(known, _)| known == name) {
            Some((_, Argument::Text(text) | Argument::Name(text))) => text,
            _ => "",
        }
    }

    /// The JSON object that `--json` prints.
    #[must_use]
    pub fn to_json(&self) -> Value {
        let (message, hint) = self.message_and_hint_with_full_ids(Lang::English);
        let mut json =
            json!({ "error": { "code": self.code.as_str(), "message": message, "try": hint } });
        if let Some(table) = &self.table {
            json["error"]["table"] = table.clone();
        }
        json
    }
}

impl CliError {
    /// Creates an error with this message.
    #[must_use]
    pub fn failed(code: Code, message: impl Into<Message>) -> Self {
        let Message { id, facts } = message.into();
        Failure {
            code,
            id,
            facts,
            english_from_node: None,
            table: None,
        }
        .into()
    }

    /// Wrong usage.
    #[must_use]
    pub fn usage(message: impl Into<Message>) -> Self {
        Self::failed(Code::Usage, message)
    }

    /// A file that could not be read or written.
    #[must_use]
    pub fn file(path: &Path, error: &io::Error) -> Self {
        let path = path.display().to_string();
        let (code, message) = match error.kind() {
            io::ErrorKind::NotFound => (Code::NotFound, msg!("cli-no-such-file", path)),
            // Windows reports this for a pattern that matches no file.
            io::ErrorKind::InvalidFilename if path.contains('*') => {
                (Code::NotFound, msg!("cli-no-such-file", path))
            }
            io::ErrorKind::AlreadyExists => (Code::AlreadyExists, msg!("cli-file-exists", path)),
            io::ErrorKind::StorageFull => (Code::Failed, msg!("cli-no-space", path)),
            _ => (
                Code::Failed,
                msg!("cli-file-failed", path, why = error.to_string()),
            ),
        };
        Self::failed(code, message)
    }

    /// A fault of this program or of the system around it.
    #[must_use]
    pub fn internal(why: impl ToString) -> Self {
        Self::failed(Code::Failed, msg!("cli-fault", why = why.to_string()))
    }

    /// The process's exit code.
    #[must_use]
    pub const fn exit_code(&self) -> u8 {
        match self {
            Self::Failed(failure) => failure.code.exit_code(),
            Self::Interrupted => 130,
            Self::Terminated(code) | Self::Reported(code) => *code,
            Self::Finished | Self::PipeClosed => 0,
        }
    }
}

impl From<ErrorBody> for Failure {
    fn from(body: ErrorBody) -> Self {
        Self {
            code: body.code.known().unwrap_or(Code::Failed),
            id: body.id,
            facts: Facts::from_map(&body.facts),
            english_from_node: Some((body.message, body.r#try)),
            table: body.table.map(|table| *table),
        }
    }
}

impl From<Failure> for CliError {
    fn from(failure: Failure) -> Self {
        Self::Failed(Box::new(failure))
    }
}

impl From<Refusal> for CliError {
    fn from(refusal: Refusal) -> Self {
        Self::failed(
            refusal.code(),
            Message::new(refusal.id(), refusal.facts().into()),
        )
    }
}

impl From<NodeFailure> for CliError {
    fn from(failure: NodeFailure) -> Self {
        Self::failed(failure.code, Message::new(failure.id, failure.facts.into()))
    }
}

impl From<NodeRefusal> for CliError {
    fn from(refusal: NodeRefusal) -> Self {
        NodeFailure::from(refusal).into()
    }
}

/// Our own output failed, as when the disk behind it is full.
impl From<io::Error> for CliError {
    fn from(error: io::Error) -> Self {
        match error.kind() {
            io::ErrorKind::Interrupted => Self::Interrupted,
            _ => Self::failed(
                Code::Failed,
                msg!("cli-output-failed", why = error.to_string()),
            ),
        }
    }
}

/// Names the file that an operation failed on.
pub trait AtPath<T> {
    fn at_path(self, path: &Path) -> CliResult<T>;
}

impl<T> AtPath<T> for io::Result<T> {
    fn at_path(self, path: &Path) -> CliResult<T> {
        self.map_err(|error| CliError::file(path, &error))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_the_node_says_is_printed_in_the_readers_language_and_stays_english_in_json() {
        let error = json!({
            "code": "not_found", "id": "no-peer", "facts": { "name": "acme" },
            "message": "You are not connected with anyone called \"acme\".", "try": "allod peer list",
        });
        let failure = Failure::from_json(&error).unwrap();
        assert_eq!(
            failure.message_and_hint(Lang::French).0,
            "Aucune relation ne s’appelle «\u{a0}acme\u{a0}»."
        );
        assert_eq!(
            failure.to_json()["error"]["message"],
            "You are not connected with anyone called \"acme\"."
        );
        assert_eq!(CliError::from(failure).exit_code(), 4);
    }

    #[test]
    fn a_message_that_this_program_does_not_know_is_printed_as_it_came() {
        let error = json!({
            "code": "later_code",
            "id": "of-2031",
            "message": "Something new.",
            "try": "a newer allod"
        });
        let failure = Failure::from_json(&error).unwrap();
        assert_eq!(
            failure.message_and_hint(Lang::French),
            ("Something new.".to_owned(), "a newer allod".to_owned())
        );
        assert_eq!(failure.code, Code::Failed);
    }
}
