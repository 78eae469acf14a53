//! Routes under `/v1/agents`, which connect, list and remove assistants.

use std::sync::PoisonError;

use allod_core::{
    daemon::init::confirm_socket_path,
    failure::{Failure, NodeRefusal},
};
use allod_crypto::ProtectionKind;
use allod_protocol::{
    model::{limits::PETNAME_MAX_BYTES, refusal::Refusal},
    sharing::agent::{self, AgentId},
    step::command::{self, AskView},
};
use axum::{Extension, Json};
use serde::{Deserialize, Serialize};
use serde_json::json;
use unicode_normalization::UnicodeNormalization;
use utoipa::ToSchema;

use super::{
    sockets,
    tools::{Seen, check_passphrase_is_typed},
};
use crate::{
    api::{Api, Body, DoneJson, Items, PathPart, Reply, Routes, gate::Proved, json::AgentAskJson, known_time, routes},
    messages::{for_shell, plain},
};

/// `runs_at` of an assistant whose model runs on this computer.
pub const HERE: &str = "this machine";
/// Words that people may type for [`HERE`].
const WORDS_FOR_HERE: [&str; 7] = [HERE, "this computer", "here", "local", "cet ordinateur", "cette machine", "ici"];

pub fn routes() -> Routes {
    routes!("agents", [agent_list, agent_add, agent_remove])
}

/// What `POST /v1/agents` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AgentRequest {
    name: String,
    /// The words "this machine", or the company that runs its model.
    runs_at: String,
}

/// A connected assistant.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct AgentJson {
    /// Its name as a peer.
    pub agent: String,
    /// The id of its relationship.
    pub id: String,
    pub runs_at: String,
    pub since: String,
    /// Whether its program has called since the node started.
    pub seen: bool,
    /// The id of the message that says why it can't call now.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cut_off: Option<String>,
    /// What its program starts, with `args`.
    pub command: String,
    pub args: Vec<String>,
    /// All that a sandbox needs of the home.
    pub socket: String,
}

impl AgentJson {
    /// Returns four setup snippets: the settings for Claude Desktop, Cursor and LM Studio, the settings for VS Code,
    /// the command for Claude Code, and the command for Codex.
    pub fn lines(&self) -> [String; 4] {
        let file = |top: &str, kind: &str| {
            let server = format!("{kind}\"command\": {},\n      \"args\": {}", json!(self.command), json!(self.args));
            format!("{{\n  \"{top}\": {{\n    \"allod\": {{\n      {server}\n    }}\n  }}\n}}")
        };
        let words = Vec::from_iter(std::iter::once(&self.command).chain(&self.args).map(|word| for_shell(word)));
        let typed = |program: &str| format!("{program} mcp add allod -- {}", words.join(" "));
        [file("mcpServers", ""), file("servers", "\"type\": \"stdio\",\n      "), typed("claude"), typed("codex")]
    }
}

pub async fn all(api: &Api) -> Result<Vec<AgentJson>, Failure> {
    if !api.node().gate().is_closed() {
        return Ok(Vec::new());
    }
    let (home, seen) = (api.node().home(), api.kept::<Seen>());
    let command = std::env::current_exe().map_or_else(|_| "allod".to_owned(), |path| path.display().to_string());
    let json = |(agent, peer, since): (agent::Agent, String, _)| AgentJson {
        agent: peer,
        id: agent.relationship.long(),
        runs_at: agent.company.unwrap_or_else(|| HERE.to_owned()),
        since: known_time(since),
        seen: seen.0.lock().unwrap_or_else(PoisonError::into_inner).contains(&AgentId::of(&agent.name)),
        cut_off: check_passphrase_is_typed(api).err().map(|failure| failure.id.to_owned()),
        // Linux adds this word after an update has replaced the program.
        command: command.trim_end_matches(" (deleted)").to_owned(),
        socket: sockets::path(home, AgentId::of(&agent.name)).display().to_string(),
        // Clients start their servers with few environment variables, so the home is always named.
        args: vec!["mcp".into(), agent.name, "--home".into(), home.display().to_string()],
    };
    Ok(api.run(agent::List).await?.0.into_iter().map(json).collect())
}

async fn named(api: &Api, name: &str) -> Result<AgentJson, Failure> {
    let found = all(api).await?.into_iter().find(|agent| agent.agent == name || agent.id == name);
    found.ok_or_else(|| Refusal::NoAgent { name: name.to_owned() }.into())
}

/// Returns the assistant's details if an assistant made this ask.
pub async fn asking(api: &Api, ask: &AskView) -> Result<Option<AgentAskJson>, Failure> {
    let minutes = agent::wished(ask.at, ask.until).as_secs() / 60;
    Ok(all(api)
        .await?
        .into_iter()
        .find(|agent| agent.agent == ask.peer)
        .map(|agent| AgentAskJson { runs_at: agent.runs_at, minutes }))
}

/// Refuses to grant an assistant's ask without the passphrase, even from a signed-in page.
pub async fn check_answer(api: &Api, ask: &str, proved: Option<Extension<Proved>>) -> Result<(), Failure> {
    if proved.is_none()
        && api.node().gate().is_closed()
        && let ((ask, _), _) = api.run(command::AskDetail { ask: ask.to_owned() }).await?
        && asking(api, &ask).await?.is_some()
    {
        return Err(NodeRefusal::AgentGate {}.into());
    }
    Ok(())
}

/// The connected assistants.
#[utoipa::path(get, path = "/v1/agents", responses((status = 200, body = Items<AgentJson>)))]
async fn agent_list(api: Api) -> Reply<Items<AgentJson>> {
    Ok(Json(Items::all(all(&api).await?)))
}

/// Connects an assistant. From then on, other requests need the header `allod-passphrase` too.
#[utoipa::path(post, path = "/v1/agents", request_body = AgentRequest, responses((status = 200, body = AgentJson)),
    params(("allod-passphrase" = String, Header, description = "The passphrase, as Base64 of its UTF-8")))]
async fn agent_add(api: Api, proved: Option<Extension<Proved>>, Body(request): Body<AgentRequest>) -> Reply<AgentJson> {
    let (node, name) = (api.node(), request.name.trim().nfc().collect::<String>());
    if node.vault_file().read()?.protection() == ProtectionKind::None {
        return Err(NodeRefusal::AgentUnprotected {}.into());
    }
    check_passphrase_is_typed(&api)?;
    let runs_at = plain(&request.runs_at).trim().to_owned();
    if !(1..=PETNAME_MAX_BYTES).contains(&runs_at.chars().count()) {
        return Err(NodeRefusal::AgentWhere { most: PETNAME_MAX_BYTES as u64 }.into());
    }
    confirm_socket_path(&sockets::path(node.home(), AgentId::of(&name)))?;
    if proved.is_none() {
        return Err(NodeRefusal::AgentGate {}.into());
    }
    let company = Some(runs_at).filter(|place| !WORDS_FOR_HERE.contains(&place.to_lowercase().as_str()));
    api.run(command::AddAgent { name: name.clone(), company }).await?;
    api.kept::<Seen>().0.lock().unwrap_or_else(PoisonError::into_inner).remove(&AgentId::of(&name));
    sockets::update(&api)?;
    Ok(Json(named(&api, &name).await?))
}

/// Ends all that an assistant has, and disconnects it. The list of what it read stays.
#[utoipa::path(post, path = "/v1/agents/{name}/remove", responses((status = 200, body = DoneJson)))]
async fn agent_remove(api: Api, PathPart(name): PathPart) -> Reply<DoneJson> {
    api.run(command::Forget { peer: named(&api, &name).await?.id }).await?;
    sockets::update(&api)?;
    super::summary::sweep(api).await;
    Ok(Json(DoneJson::done()))
}
