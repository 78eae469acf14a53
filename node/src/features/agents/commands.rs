//! The `agent` command, and the passphrase prompt that precedes other commands while an assistant is connected.

use allod_platform::{process, terminal};
use allod_protocol::model::refusal::{Code, Refusal};
use clap::{Args, Subcommand};
use serde_json::json;

use super::routes::{AgentJson, HERE};
use crate::{
    api::gate::NEEDED,
    cli::{
        CliError, Done, Screen, Session, answers,
        asking::{self, passphrase_question},
        forms,
    },
    client::Url,
    messages::{Facts, for_shell},
};

/// Commands without that prompt: five that need no passphrase, those that ask for a secret themselves, and `mcp`.
const UNASKED: [&str; 11] =
    ["status", "stop", "lock", "decline", "revoke", "open", "unlock", "passphrase", "init", "restore", "mcp"];

#[derive(Args, Debug)]
pub struct AgentArgs {
    #[command(subcommand)]
    action: Option<Action>,
}

#[derive(Subcommand, Debug)]
enum Action {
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
        #[arg(long, short)]
        yes: bool,
    },
}

/// Asks for the passphrase if the node will require it for this command. This is only a convenience, since the node
/// checks each request itself.
pub async fn before(session: &Session, verb: &str) -> Done {
    if UNASKED.contains(&verb) || super::sockets::folders(&session.home).next().is_none() {
        return Ok(());
    }
    let url = Url::new("/v1/agents");
    if session.client.get(&url).await.is_err_and(|error| error.wants_passphrase()) {
        type_passphrase(session).await?;
        session.get(&url).await?;
    }
    Ok(())
}

async fn type_passphrase(session: &Session) -> Done {
    // The question goes to the terminal itself, so the output may be redirected.
    if !terminal::is_present() || !asking::is_attended() {
        return Err(CliError::failed(Code::Locked, NEEDED, Facts::none()));
    }
    process::keep_out_others().map_err(CliError::internal)?;
    session.client.prove(&asking::hidden(passphrase_question(session)).await?);
    Ok(())
}

pub async fn agent(session: &Session, args: AgentArgs) -> Done {
    let (screen, url) = (&session.screen, Url::new("/v1/agents"));
    match args.action.unwrap_or(Action::List) {
        Action::Add { name, runs_at } => {
            let request = json!({ "name": name, "runs_at": runs_at });
            let added = match session.client.post(&url, request.clone()).await {
                Err(error) if error.wants_passphrase() => {
                    type_passphrase(session).await?;
                    session.post(&url, request).await?
                }
                other => other.map_err(|error| session.explain(error))?,
            };
            let Some(agent) = screen.json_or::<AgentJson>(&added)? else { return Ok(()) };
            screen.say("agent-added", &Facts::none().text("peer", &agent.agent))?;
            show(screen, &agent)?;
            screen.say("agent-added-gate", &Facts::none())
        }
        Action::List => list(session, &url).await,
        Action::Show { name } => {
            let agent = named(session, &url, name).await?;
            if screen.is_json() { screen.json(&json!(agent)) } else { show(screen, &agent) }
        }
        Action::Remove { name, yes } => {
            let agent = named(session, &url, name).await?;
            let facts = Facts::none().text("peer", &agent.agent);
            asking::confirm_or_end(session, asking::consent(yes), "agent-remove-ask", &facts).await?;
            session.order(&url.part(&agent.id).word("remove"), json!({}), "agent-removed", &facts).await
        }
    }
}

async fn named(session: &Session, url: &Url, name: String) -> Done<AgentJson> {
    let agents: Vec<AgentJson> = answers::items(&session.get(url).await?)?;
    agents.into_iter().find(|agent| agent.agent == name).ok_or_else(|| Refusal::NoAgent { name }.into())
}

async fn list(session: &Session, url: &Url) -> Done {
    let (screen, answer) = (&session.screen, session.get(url).await?);
    if screen.is_json() {
        return screen.json(&answer);
    }
    let agents: Vec<AgentJson> = answers::items(&answer)?;
    let Some(first) = agents.first() else { return forms::say_with_try(screen, "agent-none", &Facts::none()) };
    for agent in &agents {
        screen.print(&format!("{}\n  {}", forms::text(&agent.agent), goes_to(screen, &agent.runs_at)))?;
        screen.print(&format!(
            "  {}",
            screen.text("agent-see-reads", &Facts::none().text("quoted", for_shell(&agent.agent)))
        ))?;
    }
    first.cut_off.iter().try_for_each(|id| forms::say_with_try(screen, id, &Facts::none()))
}

fn show(screen: &Screen, agent: &AgentJson) -> Done {
    let [file, code, claude, codex] = agent.lines();
    screen.print(&goes_to(screen, &agent.runs_at))?;
    for (id, lines) in [
        ("agent-lines-files", file),
        ("agent-lines-code", code),
        ("agent-lines-terminal", format!("{claude}\n{codex}")),
    ] {
        screen.print(&format!("\n{}\n{lines}", screen.word(id)))?;
    }
    screen.print(&format!("\n{}", screen.word("agent-lines-restart")))?;
    screen.say("agent-sandbox", &Facts::none().text("socket", &agent.socket))
}

/// Returns the sentence that says where the values read by an assistant are sent.
pub fn goes_to(screen: &Screen, runs_at: &str) -> String {
    screen.text(
        if runs_at == HERE { "agent-runs-here" } else { "agent-runs-there" },
        &Facts::none().text("company", runs_at),
    )
}
