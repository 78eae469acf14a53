//! The person's own assistants, which borrow as companies do.
//!
//! ```text
//! the assistant's program ─stdio─ `allod mcp` ─its own socket─ four tools ─ its engine ─ the person's engine
//! ```

pub(crate) mod mcp;

use allod_api::{AddAgent, AgentJson, ListAgents, PASSPHRASE_NEEDED, RUNS_HERE, RemoveAgent};
use allod_core::assistant_folders;
use allod_messages::{assistants::setup, for_shell, plain};
use allod_platform::{process, terminal};
use allod_protocol::model::refusal::{Code, Refusal};
use clap::Subcommand;

use crate::terminal::{
    CliError, Consent, Done, Explained, Session,
    arguments::ActionArgs,
    asking::{self, passphrase_question},
    forms::say_with_try,
    notes::Notes,
    screen::{end_if_json, json_or, print, say, say_apart, translate},
};

commands! {
    Agent(ActionArgs<Action>) => agent,
        Notes::items::<AgentJson>()
            .or::<AgentJson>("add")
            .example("allod agent add 'My assistant' --runs-at 'this machine'");
    Mcp(mcp::McpArgs) => mcp::mcp,
        Notes::keys(r#"{"jsonrpc","id","result"}"#).example("allod mcp 'My assistant'");
}

/// The commands before which [`before`] never prompts: five that need no passphrase, those that ask
/// for a secret themselves, and `mcp`.
const UNASKED: [&str; 12] = [
    "status",
    "stop",
    "lock",
    "decline",
    "take-back",
    "open",
    "start",
    "unlock",
    "passphrase",
    "init",
    "restore",
    "mcp",
];

#[derive(Subcommand)]
pub enum Action {
    Add {
        name: String,
        #[arg(long, value_name = "WHERE")]
        runs_at: String,
    },
    List,
    Show {
        name: String,
    },
    Remove {
        name: String,
        #[command(flatten)]
        consent: Consent,
    },
}

/// Asks for the passphrase if the node will require it for this command. This is only a
/// convenience, since the node checks each request itself.
pub async fn before(session: &Session, verb: &str) -> Done {
    if UNASKED.contains(&verb) || assistant_folders::folders(&session.home).next().is_none() {
        return Ok(());
    }

    // Listing the assistants is a probe: it needs the passphrase whenever other requests do.
    let probe = session.client.call(ListAgents::new()).await;
    if probe.is_err_and(|error| error.wants_passphrase()) {
        type_passphrase(session).await?;
        session.json(ListAgents::new()).await?;
    }
    Ok(())
}

/// Asks for the passphrase, and has the client send it with its further requests.
async fn type_passphrase(session: &Session) -> Done {
    // The question goes to the terminal itself, so the output may be redirected.
    if !terminal::is_present() || !asking::is_attended() {
        return Err(CliError::failed(Code::Locked, PASSPHRASE_NEEDED));
    }

    process::keep_out_others().map_err(CliError::internal)?;
    let passphrase = asking::hidden(passphrase_question(session)).await?;
    session.client.prove(&passphrase);
    Ok(())
}

async fn agent(session: &Session, args: ActionArgs<Action>) -> Done {
    match args.action.unwrap_or(Action::List) {
        Action::Add { name, runs_at } => add(session, AddAgent::new(name, runs_at)).await,
        Action::List => list(session).await,
        Action::Show { name } => {
            let agent = named(session, name).await?;
            end_if_json(&agent)?;
            show(&agent)
        }
        Action::Remove { name, consent } => {
            let agent = named(session, name).await?;
            let peer = &agent.agent;
            consent.confirm(msg!("agent-remove-ask", peer)).await?;
            session
                .order(RemoveAgent::new(&agent.id), msg!("agent-removed", peer))
                .await
        }
    }
}

async fn add(session: &Session, request: AddAgent) -> Done {
    let added = match session.try_json(&request).await {
        Err(error) if error.wants_passphrase() => {
            type_passphrase(session).await?;
            session.json(request).await?
        }
        other => other.explained(session)?,
    };

    let agent: AgentJson = json_or(&added)?;
    say(msg!("agent-added", peer = &agent.agent))?;
    show(&agent)?;
    say("agent-added-gate")
}

async fn named(session: &Session, name: String) -> Done<AgentJson> {
    let agents = session.call(ListAgents::new()).await?.items;
    agents
        .into_iter()
        .find(|agent| agent.agent == name)
        .ok_or_else(|| Refusal::NoAgent { name }.into())
}

async fn list(session: &Session) -> Done {
    let agents = session.answer(ListAgents::new()).await?.items;
    let Some(first) = agents.first() else {
        return say_with_try("agent-none");
    };

    for agent in &agents {
        let hint = translate(msg!("agent-see-reads", quoted = for_shell(&agent.agent)));
        print(&plain(&agent.agent))?;
        print(&format!("  {}", goes_to(&agent.runs_at)))?;
        print(&format!("  {hint}"))?;
    }
    first.cut_off.iter().try_for_each(say_with_try)
}

/// Prints the settings that connect an assistant's program to this node.
fn show(agent: &AgentJson) -> Done {
    let [file, code, claude, codex] = setup::snippets(agent);
    print(&goes_to(&agent.runs_at))?;
    for (id, lines) in [
        ("agent-lines-files", file),
        ("agent-lines-code", code),
        ("agent-lines-terminal", format!("{claude}\n{codex}")),
    ] {
        say_apart(id)?;
        print(&lines)?;
    }

    say_apart("agent-lines-restart")?;
    say(msg!("agent-sandbox", socket = &agent.socket))
}

/// Returns the sentence that says where the values read by an assistant are sent.
pub fn goes_to(runs_at: &str) -> String {
    let id = if runs_at == RUNS_HERE {
        "agent-runs-here"
    } else {
        "agent-runs-there"
    };
    translate(msg!(id, company = runs_at))
}
