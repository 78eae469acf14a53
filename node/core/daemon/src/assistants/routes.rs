//! Routes under `/v1/agents`, which connect, list and remove assistants.

use allod_api::{
    AddAgent, AgentAskJson, AgentJson, AskDetailJson, DoneJson, Items, ListAgents, RUNS_HERE,
    RemoveAgent, Time,
};
use allod_crypto::ProtectionKind;
use allod_data_folder::init::check_socket_path;
use allod_handlers::server::{Api, PassphraseVerified, Reply, Routes};
use allod_messages::{assistants::text::value_for_assistant, plain};
use allod_protocol::{
    model::{answer::SOURCE_COMPUTED, limits::PETNAME_MAX_BYTES, refusal::Refusal},
    operations::view,
    sharing::agent::{self, AgentId},
    step::command::{self, AskView},
};
use allod_runtime::{assistant_folders::socket_path, failure::NodeRefusal, system::locked};
use axum::Extension;
use unicode_normalization::UnicodeNormalization;

use super::{
    sockets,
    tools::{ActiveAgents, require_typed_passphrase},
};
use crate::HasNode;

/// Words that people may type for [`RUNS_HERE`].
const WORDS_FOR_HERE: [&str; 7] = [
    RUNS_HERE,
    "this computer",
    "here",
    "local",
    "cet ordinateur",
    "cette machine",
    "ici",
];

/// The routes that list, add and remove assistants.
pub fn routes() -> Routes {
    routes!("agents", [agent_list, agent_add, agent_remove])
}

/// Lists the connected assistants.
async fn list_agents(api: &Api) -> Reply<Vec<AgentJson>> {
    // `is_closed` means that at least one assistant is connected.
    if !api.node().gate.is_closed() {
        return Ok(Vec::new());
    }

    let home = api.home();
    let active = api.state::<ActiveAgents>();
    let program = program_path();

    let mut agents = Vec::new();
    for (agent, petname, since) in api.output(agent::ListAgents).await? {
        let agent_id = AgentId::from_name(&agent.name);
        let has_called = locked(&active.0).contains(&agent_id);
        let refusal = require_typed_passphrase(api).err();

        agents.push(AgentJson {
            agent: petname,
            id: agent.relationship.to_full_string(),
            runs_at: agent.company.unwrap_or_else(|| RUNS_HERE.to_owned()),
            since: Time(since),
            seen: has_called,
            cut_off: refusal.map(|failure| failure.id.to_owned()),
            command: program.clone(),
            socket: socket_path(home, agent_id).display().to_string(),
            // Clients start their servers with few environment variables, so the home is always
            // named.
            args: vec![
                "assistant".into(),
                "mcp".into(),
                agent.name,
                "--home".into(),
                home.display().to_string(),
            ],
        });
    }
    Ok(agents)
}

/// The path with which an assistant starts this program.
fn program_path() -> String {
    let Ok(path) = std::env::current_exe() else {
        return "allod".to_owned();
    };
    // Linux adds this word after an update has replaced the program.
    let path = path.display().to_string();
    path.trim_end_matches(" (deleted)").to_owned()
}

/// Finds an assistant by its petname or by the id of its relationship.
async fn find_agent(api: &Api, name: &str) -> Reply<AgentJson> {
    let found = list_agents(api)
        .await?
        .into_iter()
        .find(|agent| agent.agent == name || agent.id == name);
    found.ok_or_else(|| {
        Refusal::NoAgent {
            name: name.to_owned(),
        }
        .into()
    })
}

/// Returns the assistant's details if an assistant made this ask.
async fn find_asking_agent(api: &Api, ask: &AskView) -> Reply<Option<AgentAskJson>> {
    let minutes = agent::requested_duration(ask.at, ask.until).as_secs() / 60;
    let default_minutes = agent::default_duration(ask.at, ask.until).as_secs() / 60;
    Ok(list_agents(api)
        .await?
        .into_iter()
        .find(|agent| agent.agent == ask.peer)
        .map(|agent| AgentAskJson {
            runs_at: agent.runs_at,
            minutes,
            default_minutes,
        }))
}

/// Names the assistant that made this ask, if one did, and shows the values as it would get them.
pub async fn describe_ask(api: &Api, ask: &AskView, detail: &mut AskDetailJson) -> Reply<()> {
    detail.agent = find_asking_agent(api, ask).await?;
    if detail.agent.is_some() {
        // A computed answer holds no text to clean, and keeps its type so that it can be formatted.
        for field in &mut detail.values {
            if field.source != SOURCE_COMPUTED {
                field.value = value_for_assistant(&field.value).into();
            }
        }
    }
    Ok(())
}

/// Refuses to grant the ask with the id `ask` if an assistant made it. It is called for answers
/// that come without the passphrase, which granting to an assistant needs even from a signed-in
/// page.
pub async fn reject_agent_ask(api: &Api, ask: &str) -> Reply<()> {
    if !api.node().gate.is_closed() {
        return Ok(());
    }

    let detail = view::AskDetail {
        ask: ask.to_owned(),
    };
    let (ask, _) = api.output(detail).await?;
    if find_asking_agent(api, &ask).await?.is_some() {
        return Err(NodeRefusal::AgentGate {}.into());
    }
    Ok(())
}

async fn agent_list(api: Api, _: ListAgents) -> Reply<Items<AgentJson>> {
    Ok(Items::single_page(list_agents(&api).await?))
}

/// Connects a new assistant, opens its socket, and returns its details. The vault must have a
/// passphrase that the assistant can't read, and the request must carry it (`proved`).
async fn agent_add(
    api: Api,
    proved: Option<Extension<PassphraseVerified>>,
    request: AddAgent,
) -> Reply<AgentJson> {
    let node = api.node();
    let name = request.name.trim().nfc().collect::<String>();
    if node.vault_file.read()?.protection() == ProtectionKind::None {
        return Err(NodeRefusal::AgentUnprotected {}.into());
    }

    require_typed_passphrase(&api)?;
    let runs_at = plain(&request.runs_at).trim().to_owned();
    if !(1..=PETNAME_MAX_BYTES).contains(&runs_at.chars().count()) {
        return Err(NodeRefusal::AgentWhere {
            most: PETNAME_MAX_BYTES as u64,
        }
        .into());
    }

    check_socket_path(&socket_path(&node.home, AgentId::from_name(&name)))?;
    if proved.is_none() {
        return Err(NodeRefusal::AgentGate {}.into());
    }

    let runs_here = WORDS_FOR_HERE.contains(&runs_at.to_lowercase().as_str());
    let company = if runs_here { None } else { Some(runs_at) };
    api.run(command::AddAgent {
        name: name.clone(),
        company,
    })
    .await?;

    // An earlier assistant with the same name may have called, but this one has not.
    locked(&api.state::<ActiveAgents>().0).remove(&AgentId::from_name(&name));
    sockets::update(&api)?;
    find_agent(&api, &name).await
}

/// Disconnects an assistant, and removes its socket and the summaries that nobody else needs.
async fn agent_remove(api: Api, RemoveAgent { name }: RemoveAgent) -> Reply<DoneJson> {
    let agent = find_agent(&api, &name).await?;
    api.run(command::Forget {
        peer: agent.id.into(),
    })
    .await?;

    sockets::update(&api)?;
    super::summary_sweep::remove_unused(api).await;
    Ok(DoneJson::done())
}
