//! The person's own assistants, which borrow as companies do.
//!
//! ```text
//! the assistant's program ─stdio─ `allod assistant mcp` ─its own socket─ four tools
//!     ─ its engine ─ the person's engine
//! ```

pub(crate) mod mcp;

use allod_api::{AddAgent, AgentJson, ListAgents, PASSPHRASE_NEEDED, RUNS_HERE, RemoveAgent};
use allod_messages::{assistants::setup, for_shell, plain};
use allod_platform::{process, terminal};
use allod_protocol::model::refusal::{Code, Refusal};
use allod_runtime::assistant_folders;
use clap::Subcommand;

use crate::terminal::{
    CliError, CliResult, Consent, ExplainError, Session,
    formatting::print_with_hint,
    prompt::{self, passphrase_question},
    screen::{end_if_json, parse_or_print_json, print, print_message, print_paragraph, translate},
};

/// The commands before which [`prompt_for_passphrase_if_needed`] never prompts: five that need no
/// passphrase, those that ask for a secret themselves, and `assistant mcp`.
const COMMANDS_WITHOUT_PROMPT: [&str; 12] = [
    "status",
    "stop",
    "lock",
    "request decline",
    "take-back",
    "open",
    "start",
    "unlock",
    "passphrase",
    "init",
    "backup restore",
    "assistant mcp",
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
pub async fn prompt_for_passphrase_if_needed(session: &Session, command: &str) -> CliResult {
    if COMMANDS_WITHOUT_PROMPT.contains(&command)
        || assistant_folders::list_folders(&session.home)
            .next()
            .is_none()
    {
        return Ok(());
    }

    // Listing the assistants is a probe: it needs the passphrase whenever other requests do.
    let probe = session.client.call(ListAgents::new()).await;
    if probe.is_err_and(|error| error.needs_passphrase()) {
        authenticate_at_terminal(session).await?;
        session.call_raw(ListAgents::new()).await?;
    }
    Ok(())
}

/// Asks for the passphrase, and has the client send it with its further requests.
async fn authenticate_at_terminal(session: &Session) -> CliResult {
    // The question goes to the terminal itself, so the output may be redirected.
    if !terminal::is_present() || !prompt::is_attended() {
        return Err(CliError::failed(Code::Locked, PASSPHRASE_NEEDED));
    }

    process::protect_memory().map_err(CliError::internal)?;
    let passphrase = prompt::ask_secret(passphrase_question(session)).await?;
    session.client.set_passphrase(&passphrase);
    Ok(())
}

pub async fn agent(session: &Session, action: Action) -> CliResult {
    match action {
        Action::Add { name, runs_at } => add(session, AddAgent::new(name, runs_at)).await,
        Action::List => list(session).await,
        Action::Show { name } => {
            let agent = find_by_name(session, name).await?;
            end_if_json(&agent)?;
            print_setup(&agent)
        }
        Action::Remove { name, consent } => {
            let agent = find_by_name(session, name).await?;
            let peer = &agent.agent;
            consent.confirm(msg!("agent-remove-ask", peer)).await?;
            session
                .call_and_report(RemoveAgent::new(&agent.id), msg!("agent-removed", peer))
                .await
        }
    }
}

async fn add(session: &Session, request: AddAgent) -> CliResult {
    let added = match session.try_call_raw(&request).await {
        Err(error) if error.needs_passphrase() => {
            authenticate_at_terminal(session).await?;
            session.call_raw(request).await?
        }
        other => other.explain_error(session)?,
    };

    let agent: AgentJson = parse_or_print_json(&added)?;
    print_message(msg!("agent-added", peer = &agent.agent))?;
    print_setup(&agent)?;
    print_message("agent-added-gate")
}

async fn find_by_name(session: &Session, name: String) -> CliResult<AgentJson> {
    let agents = session.call(ListAgents::new()).await?.items;
    agents
        .into_iter()
        .find(|agent| agent.agent == name)
        .ok_or_else(|| Refusal::NoAgent { name }.into())
}

async fn list(session: &Session) -> CliResult {
    let agents = session.call_or_print_json(ListAgents::new()).await?.items;
    let Some(first) = agents.first() else {
        return print_with_hint("agent-none");
    };

    for agent in &agents {
        let hint = translate(msg!("agent-see-reads", quoted = for_shell(&agent.agent)));
        print(&plain(&agent.agent))?;
        print(&format!("  {}", describe_destination(&agent.runs_at)))?;
        print(&format!("  {hint}"))?;
    }
    first.cut_off.iter().try_for_each(print_with_hint)
}

/// Prints the settings that connect an assistant's program to this node.
fn print_setup(agent: &AgentJson) -> CliResult {
    let [file, code, claude, codex] = setup::snippets(agent);
    print(&describe_destination(&agent.runs_at))?;
    for (id, lines) in [
        ("agent-lines-files", file),
        ("agent-lines-code", code),
        ("agent-lines-terminal", format!("{claude}\n{codex}")),
    ] {
        print_paragraph(id)?;
        print(&lines)?;
    }

    print_paragraph("agent-lines-restart")?;
    print_message(msg!("agent-sandbox", socket = &agent.socket))
}

/// Returns the sentence that says where the values read by an assistant are sent.
pub fn describe_destination(runs_at: &str) -> String {
    let id = if runs_at == RUNS_HERE {
        "agent-runs-here"
    } else {
        "agent-runs-there"
    };
    translate(msg!(id, company = runs_at))
}
