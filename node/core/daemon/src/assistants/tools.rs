//! The daemon's handlers for the four tools at an assistant's socket.
//!
//! All limits are checked here, since `allod assistant mcp` can be bypassed. A model reads these
//! answers, so text from the person's records appears only under `value`, and every sentence is a
//! constant. The node's usual errors would name the person, suggest similar paths, or tell the
//! model which command to run.

use std::{
    collections::BTreeSet,
    sync::{Mutex, atomic::Ordering},
    time::Duration,
};

use allod_handlers::server::{Api, input::BufferedBody};
use allod_messages::assistants::{
    denied::{BAD_ARGUMENTS, BAD_FIELDS, TOO_MANY, ToolError},
    text::{FIELDS_MAX, REASON_MAX_CHARS, value_for_assistant, visible_text},
};
use allod_platform::desktop::autostart::Autostart;
use allod_protocol::{
    model::{
        answer::SOURCE_COMPUTED,
        limits::{AGENT_GRANT_DURATION, AGENT_GRANT_DURATION_MAX, SHORT_TEXT_MAX_BYTES},
        path::{FieldPath, Path, Selector},
        purpose::Purpose,
        refusal::Code,
    },
    record::SOURCE_TYPED,
    sharing::{
        agent::{AgentId, ListAsksAndFields, PERSON, ReadableField},
        summary::RenewSummaries,
    },
    step::command::{self, AskState, AskView, Command, Lending, Mode, ReadContext},
};
use allod_runtime::{
    failure::{Failure, NodeRefusal},
    system::locked,
};
use allod_text::time_text::format_sortable;
use axum::{Extension, Json, Router, extract::State, http::Uri, routing::post};
use itertools::Itertools;
use serde::{Deserialize, Serialize};

use super::preferences;
use crate::HasNode;

/// Each ask stays in the log for good and may interrupt the person.
const ASKS_PER_HOUR: usize = 30;
/// How many recent asks `lent` lists even if they have ended.
const ASKS_LISTED: usize = 10;

/// The assistants that have called since the node started.
#[derive(Default)]
pub struct ActiveAgents(pub Mutex<BTreeSet<AgentId>>);

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Ask {
    fields: Vec<String>,
    purpose: Option<String>,
    reason: String,
    minutes: Option<u32>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Read {
    fields: Vec<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct GiveBack {
    ask: Option<String>,
}

#[derive(Serialize)]
#[serde(untagged)]
enum ToolAnswer {
    Asked {
        ask: String,
        next: &'static str,
    },
    Lent {
        asks: Vec<ListedAsk>,
        fields: Vec<LentField>,
    },
    Read {
        values: Vec<ReadValue>,
    },
    GivenBack {
        given_back: BTreeSet<String>,
    },
}

#[derive(Serialize)]
struct ListedAsk {
    ask: String,
    state: &'static str,
}

#[derive(Serialize)]
struct LentField {
    field: String,
    purpose: String,
    until: Option<String>,
}

#[derive(Serialize)]
struct ReadValue {
    field: String,
    value: String,
    at: String,
    source: &'static str,
}

/// The assistant behind a socket.
#[derive(Clone)]
struct Caller {
    api: Api,
    id: AgentId,
}

/// `POST /ask`, `/lent`, `/read` and `/give_back`, for one assistant.
pub fn router(api: Api, id: AgentId) -> Router {
    Router::new()
        .fallback(post(call_tool))
        .with_state(Caller { api, id })
}

/// Handles one request at an assistant's socket: records that the assistant has called, and runs
/// the tool that the path names.
async fn call_tool(
    State(caller): State<Caller>,
    uri: Uri,
    Extension(BufferedBody(body)): Extension<BufferedBody>,
) -> Result<Json<ToolAnswer>, ToolError> {
    require_typed_passphrase(&caller.api)?;
    locked(&caller.api.state::<ActiveAgents>().0).insert(caller.id);
    crate::assistants::summary_sweep::remove_unused(caller.api.clone()).await;

    let answer = match uri.path() {
        "/ask" => caller.ask(serde_json::from_slice(&body)?).await,
        "/lent" => caller.list_lent().await,
        "/read" => caller.read(serde_json::from_slice(&body)?).await,
        "/give_back" => caller.give_back(serde_json::from_slice(&body)?).await,
        _ => Err(ToolError(
            Code::NotFound,
            "There is no such tool.",
            "Call ask, lent, read or give_back.",
        )),
    };
    answer.map(Json)
}

impl Caller {
    /// Runs a command in the engine on behalf of this assistant.
    async fn run<C: Command>(&self, command: C) -> Result<C::Output, Failure> {
        self.api.output(command::AsAgent(self.id, command)).await
    }

    /// Asks the person to lend fields, if the arguments and the rate of asks are within the limits.
    async fn ask(&self, ask: Ask) -> Result<ToolAnswer, ToolError> {
        let now = self.api.now();
        let reason = visible_text(&ask.reason).trim().to_owned();
        let duration = ask.minutes.map_or(AGENT_GRANT_DURATION, |minutes| {
            Duration::from_secs(60) * minutes
        });
        if duration.is_zero()
            || duration > AGENT_GRANT_DURATION_MAX
            || !(1..=REASON_MAX_CHARS).contains(&reason.chars().count())
        {
            return Err(BAD_ARGUMENTS);
        }

        let paths = parse_field_paths(&ask.fields)?;
        let lending = Lending {
            peer: PERSON.into(),
            selectors: paths.iter().cloned().map(Selector::Field).collect(),
            purpose: Purpose::parse(ask.purpose.as_deref().unwrap_or("service"))
                .map_err(|_| BAD_ARGUMENTS)?,
            until: Some(now.after(duration)),
            mode: Mode::Reference,
            terms: None,
        };

        // Asks come newest first. The limit is reached if the `ASKS_PER_HOUR`th is less than an
        // hour old.
        let (asks, _) = self.run(ListAsksAndFields).await?;
        let oldest_counted = asks.get(ASKS_PER_HOUR - 1);
        if oldest_counted.is_some_and(|ask| now.since(ask.at) < Duration::from_secs(3_600)) {
            return Err(TOO_MANY);
        }

        let summaries = match self.api.hook(|logic| logic.summaries) {
            Some(write) => {
                write(&self.api, preferences::from_api(&self.api).locale(), &paths).await?
            }
            None => Vec::new(),
        };
        let sweep_lock = self
            .api
            .state::<crate::assistants::summary_sweep::SweepLock>();
        let _guard = sweep_lock.0.lock().await;
        if !summaries.is_empty() {
            self.api.run(RenewSummaries(summaries)).await?;
        }

        let command = command::Ask {
            lending,
            optional: Vec::new(),
            reason: Some(reason),
            benefit: None,
            lease: None,
        };
        let ask = self.run(command).await?;
        let next = "Tell the person that a question waits in Allod. \
                    They answer there, not in this chat. Then call lent.";
        Ok(ToolAnswer::Asked { ask, next })
    }

    /// Lists the recent and the active asks, and the fields that are lent.
    async fn list_lent(&self) -> Result<ToolAnswer, ToolError> {
        let (asks, loans) = self.run(ListAsksAndFields).await?;

        let asks = asks
            .iter()
            .enumerate()
            .filter(|(index, ask)| *index < ASKS_LISTED || is_active(ask, &loans));
        let asks = asks.map(|(_, ask)| ListedAsk {
            ask: ask.ask.clone(),
            state: ask.state.as_str(),
        });
        let fields = loans.iter().map(|loan| LentField {
            field: loan.field.clone(),
            purpose: loan.purpose.as_str().to_owned(),
            until: loan.until.map(format_sortable),
        });

        Ok(ToolAnswer::Lent {
            asks: asks.collect(),
            fields: fields.collect(),
        })
    }

    /// Reads fields that are lent to this assistant.
    async fn read(&self, read: Read) -> Result<ToolAnswer, ToolError> {
        let mut paths = parse_field_paths(&read.fields)?;
        let (asks, loans) = self.run(ListAsksAndFields).await?;
        let find_loan = |path: &FieldPath| loans.iter().find(|loan| loan.field == path.text());

        // Fields that are not lent go first, so the engine refuses them before any other field
        // counts as read.
        paths.sort_by_cached_key(|path| find_loan(path).is_some());

        let mut values = Vec::new();
        for path in paths {
            let why = match find_loan(&path) {
                Some(loan) => justify_read(loan, &asks),
                None => ReadContext::default(),
            };
            let get = command::Get {
                paths: vec![Path::Field(path.clone())],
                from: Some(PERSON.to_owned()),
                why,
            };
            let fields = self.run(get).await?;
            let source = self.classify_source(path).await?;

            for field in fields {
                values.push(ReadValue {
                    value: value_for_assistant(&allod_text::json::to_json(&field.value)),
                    field: field.path,
                    at: format_sortable(field.at),
                    source,
                });
            }
        }
        Ok(ToolAnswer::Read { values })
    }

    /// Says whether a field was typed, computed or imported. Its real source is not passed on,
    /// because that names a file or a company, which was not lent.
    async fn classify_source(&self, path: FieldPath) -> Result<&'static str, Failure> {
        if path.record.kind.is_computed() {
            return Ok(SOURCE_COMPUTED);
        }

        let get = command::Get::new(vec![Path::Field(path)], None);
        let own_fields = self.api.output(get).await?;
        for source in [SOURCE_TYPED, SOURCE_COMPUTED] {
            if own_fields.iter().all(|field| field.source == source) {
                return Ok(source);
            }
        }
        Ok("imported")
    }

    /// Ends the grant of the ask whose id begins with `give_back.ask`, or of all asks, and returns
    /// the fields that were lent. An ask that is still open is withdrawn.
    async fn give_back(&self, give_back: GiveBack) -> Result<ToolAnswer, ToolError> {
        let (mut asks, loans) = self.run(ListAsksAndFields).await?;
        if let Some(id) = give_back.ask.filter(|id| !id.is_empty()) {
            asks.retain(|ask| ask.ask.starts_with(&id));
            if asks.len() > 1 {
                return Err(ToolError(
                    Code::Usage,
                    "Several of your asks begin so.",
                    "Give the whole id.",
                ));
            } else if asks.is_empty() {
                return Err(ToolError(
                    Code::NotFound,
                    "You made no such ask.",
                    "Call lent to see your asks.",
                ));
            }
        }

        let mut fields = BTreeSet::new();
        for ask in asks.into_iter().filter(|ask| is_active(ask, &loans)) {
            fields.extend(
                loans
                    .iter()
                    .filter(|loan| ask.grant.as_ref() == Some(&loan.grant))
                    .map(|loan| loan.field.clone()),
            );
            match ask.grant {
                Some(grant) => {
                    self.run(command::GiveBack {
                        grant: grant.into(),
                    })
                    .await?
                }
                None => self.run(command::WithdrawAsk { ask: ask.ask }).await?,
            }
        }

        crate::assistants::summary_sweep::remove_unused(self.api.clone()).await;
        Ok(ToolAnswer::GivenBack { given_back: fields })
    }
}

/// The purpose and the reason that are recorded for a read. They are those of the grant's ask.
fn justify_read(loan: &ReadableField, asks: &[AskView]) -> ReadContext {
    let ask = asks
        .iter()
        .find(|ask| ask.grant.as_ref() == Some(&loan.grant));
    let reason = ask
        .and_then(|ask| ask.reason.as_deref())
        .unwrap_or_default();
    let end = reason.floor_char_boundary(SHORT_TEXT_MAX_BYTES);
    ReadContext {
        purpose: Some(loan.purpose.clone()),
        reason: reason[..end].to_owned(),
        ..ReadContext::default()
    }
}

/// Whether an ask still waits for its answer, or its grant is in force.
fn is_active(ask: &AskView, loans: &[ReadableField]) -> bool {
    ask.state == AskState::Open
        || loans
            .iter()
            .any(|loan| ask.grant.as_ref() == Some(&loan.grant))
}

/// Parses the names of single fields, without duplicates. Wildcards and invisible characters are
/// refused.
fn parse_field_paths(fields: &[String]) -> Result<Vec<FieldPath>, ToolError> {
    if !(1..=FIELDS_MAX).contains(&fields.len()) {
        return Err(BAD_FIELDS);
    }

    let parse_field = |field: &String| match field.parse() {
        Ok(Selector::Field(path)) if visible_text(field) == *field => Ok(path),
        _ => Err(BAD_FIELDS),
    };
    fields.iter().unique().map(parse_field).collect()
}

/// Refuses if an assistant could read the passphrase: from the system's keyring, or from a
/// passphrase file that this run or the autostart entry uses.
pub fn require_typed_passphrase(api: &Api) -> Result<(), Failure> {
    let node = api.node();
    if preferences::from_api(api).uses_keyring() {
        return Err(NodeRefusal::AgentKeyring {}.into());
    }

    let service =
        Autostart::for_home(&node.home, &node.settings.node).and_then(|entry| entry.text());
    if node.gate.is_passphrase_from_file.load(Ordering::Relaxed)
        || service.is_some_and(|text| text.contains("--passphrase-file"))
    {
        return Err(NodeRefusal::AgentFile {}.into());
    }
    Ok(())
}
