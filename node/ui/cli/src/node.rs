//! Creating, running, locking and checking the node itself.

pub mod open;
pub mod start;
pub(crate) mod stop;

use std::{
    path::{Path, PathBuf},
    time::Duration,
};

use allod_api::{
    CheckJson, DoctorJson, ListPeers, Lock, NodeReach, NodeRole, Request, RunDoctor, Secret,
    ShowStatus, StatusJson, Unlock, VaultState,
};
use allod_client::ClientError;
use allod_data_folder::{
    InitOptions, Initialised,
    doctor::{check_synced, examine_defences, examine_offline},
    init::require_available,
    revocation_mark,
};
use allod_messages::{Facts, Message, doctor::report};
use allod_platform::process;
use allod_protocol::{model::refusal::Code, step::command::NodeKind};
use allod_runtime::{computer::blocking, own_name::derive_node_name};
use allod_store::postgres::PostgresStore;
use allod_text::time_text;
use clap::{Args, ValueEnum};
use itertools::Itertools;
use serde::Serialize;
use serde_json::Value;

use crate::{
    peers::{descriptions, peer_row},
    reach::print_outside_status,
    terminal::{
        CliError, CliResult, ExplainError, Row, Session,
        arguments::{NewPassphraseArgs, NoArgs},
        formatting::{print_with_hint, safe_text},
        prompt::{self, PassphraseSource, passphrase_question},
        response,
        row::print_table,
        screen::{
            eprint_message, has_message, is_json, lang, print, print_json, print_json_or_message,
            print_message, print_paragraph, print_properties, require_stdout_open, translate,
            translate_term, translate_with_hint, translate_word,
        },
    },
};

pub async fn run_by_program<A>(_: &Session, _: A) -> CliResult {
    unreachable!("`program::start` runs these verbs itself, since they need threads of their own")
}

/// How many peers `status` shows. `peer list` shows them all.
const PEERS_SHOWN: usize = 20;

#[derive(Args)]
pub struct InitArgs {
    #[arg(long)]
    name: Option<String>,
    #[arg(long, default_value = "person")]
    kind: KindArg,
    #[command(flatten)]
    passphrase: NewPassphraseArgs,
}

#[derive(ValueEnum, Debug, Clone, Copy, PartialEq, Eq)]
pub enum KindArg {
    Person,
    Company,
}

/// Creates a home, and prints its recovery phrase.
pub async fn init(session: &Session, args: InitArgs) -> CliResult {
    let home = session.home.display().to_string();
    // This is checked before the passphrase prompt.
    require_available(&session.home)?;

    let kind = if args.kind == KindArg::Company {
        NodeKind::Company
    } else {
        NodeKind::Person
    };
    let name = match args.name {
        Some(name) => name,
        None => ask_own_name(kind).await?,
    };
    let passphrase = prompt::read_new_passphrase(args.passphrase.source()?.as_ref()).await?;

    let options = InitOptions {
        home: session.home.clone(),
        name,
        kind,
        passphrase,
    };
    allod_data_folder::init(options, |created| {
        let phrase_intro = if args.passphrase.no_passphrase {
            "init-phrase-alone"
        } else {
            "init-phrase"
        };
        // If the phrase can't be printed, no home is made.
        print_new_home(created, args.kind, &home, phrase_intro)
            .and_then(|()| require_stdout_open())
            .map_err(|_| CliError::failed(Code::Failed, msg!("cli-phrase-unseen", home = &home)))
    })?;

    for check in &report(check_synced(&session.home)).checks {
        if is_json() {
            eprint_message(msg!(check.id, ..Facts::from_map(&check.facts)));
        } else {
            print_check(check)?;
        }
    }
    Ok(())
}

/// Asks for the name that peers will see. Without a terminal, uses `$USER`.
async fn ask_own_name(kind: NodeKind) -> CliResult<String> {
    if !prompt::has_terminal() {
        return process::user_name().ok_or_else(|| CliError::usage("cli-no-own-name"));
    }
    loop {
        let typed =
            prompt::ask_line(translate(msg!("init-ask-name", kind = kind.as_str()))).await?;
        if derive_node_name(&typed).is_ok() {
            return Ok(typed);
        }
        eprint_message("init-ask-name-again");
    }
}

#[derive(Serialize)]
struct NewHomeJson<'a> {
    node: &'a str,
    name: &'a str,
    phrase: Vec<&'a str>,
    home: &'a str,
}

fn print_new_home(
    created: &Initialised,
    kind: KindArg,
    home: &str,
    phrase_intro: &str,
) -> CliResult {
    let words = created.phrase.split_whitespace().collect_vec();
    if is_json() {
        return print_json(&NewHomeJson {
            node: &created.node,
            name: &created.name,
            phrase: words,
            home,
        });
    }

    print_message(msg!("init-done", name = &created.name, home))?;
    print_paragraph(phrase_intro)?;
    for (row, row_words) in words.chunks(4).enumerate() {
        let mut numbered = row_words
            .iter()
            .enumerate()
            .map(|(column, word)| format!("{:>2} {word:<10}", row * 4 + column + 1));
        print(numbered.join(" ").trim_end())?;
    }

    print_paragraph("init-backup")?;
    if kind == KindArg::Company {
        print_paragraph("restore-key-init")?;
        return print_paragraph("init-next-company");
    }
    print_paragraph("init-next")
}

#[derive(Args)]
pub struct RunArgs {
    #[arg(long, value_name = "MULTIADDR")]
    pub listen: Vec<String>,
    #[arg(long, value_name = "MULTIADDR")]
    pub announce: Vec<String>,
    #[arg(long, value_name = "HOST:PORT")]
    pub gateway: Option<String>,
    #[arg(long, value_name = "HOST:PORT")]
    pub gateway_announce: Option<String>,
    #[arg(long, value_name = "FILE", requires = "tls_key")]
    pub tls_cert: Option<PathBuf>,
    #[arg(long, value_name = "FILE", requires = "tls_cert")]
    pub tls_key: Option<PathBuf>,
    #[arg(long, value_name = "FILE")]
    pub passphrase_file: Option<PathBuf>,
    #[arg(long, conflicts_with = "passphrase_file")]
    pub locked: bool,
    #[arg(long)]
    pub standby: bool,
    /// What `open` and `start` pass. Where there is no home yet, the page makes one.
    #[arg(long, hide = true)]
    pub first_visit: bool,
    /// Only checks that the options and the home's format are understood. A node asks this of the
    /// program that has replaced it, so every later version must keep the option.
    #[arg(long, hide = true)]
    pub check: bool,
}

pub async fn status(session: &Session, _: NoArgs) -> CliResult {
    let status = session.call_or_print_json(ShowStatus::new()).await?;
    print_status_summary(&status)?;
    print_properties(&status_properties(&status))?;

    if status.peers.as_ref().is_some_and(|peers| peers.paired > 0) {
        print_first_peers(session).await?;
    }
    Ok(())
}

/// Prints that the node is up, and anything about it that needs attention.
fn print_status_summary(status: &StatusJson) -> CliResult {
    let up = time_text::format_duration(Duration::from_secs(status.uptime_s), lang());
    print_message(msg!(
        "status-up",
        name = &status.name,
        version = &status.version,
        up
    ))?;

    let is_of_shard = status.store.engine == PostgresStore::ENGINE;
    let shard = facts!(shard = status.shard, role = status.role.as_str());

    if let Some(since) = status.database_awaited_since {
        print_message(msg!("status-database-awaited", since, ..shard))?;
    } else if is_of_shard {
        print_message(msg!("status-shard", ..shard))?;
    } else if status.vault == VaultState::Sealed {
        print_message("status-sealed")?;
    }

    if status.revocation_waits {
        print_message("status-revocation-waits")?;
    }
    print_if_outdated(status)?;
    if status.moving {
        print_with_hint("relocation-under-way")?;
    }
    if !status.older_than.is_empty() {
        print_with_hint(msg!(
            "doctor-peers-older",
            peers = status.older_than.join(", ")
        ))?;
    }

    let problem = descriptions::describe_problem(status.last_problem.as_ref());
    if !problem.is_empty() {
        print_message(msg!("status-problem", problem))?;
    }

    print_outside_status(status.outside.as_ref(), status.reach != NodeReach::None)
}

/// What to say if the node is not the program that is installed, or not the one of this command.
fn outdated_notice(status: &StatusJson) -> Option<Message> {
    const OWN_VERSION: &str = env!("CARGO_PKG_VERSION");
    if status.replaced {
        Some("status-replaced".into())
    } else if status.version != OWN_VERSION {
        Some(msg!(
            "status-other-version",
            version = &status.version,
            own = OWN_VERSION
        ))
    } else {
        None
    }
}

/// Offers a restart if the node is outdated.
pub(crate) fn print_if_outdated(status: &StatusJson) -> CliResult {
    outdated_notice(status).map_or(Ok(()), print_with_hint)
}

/// Warns that a revocation waits, after a command that keeps it from being sent.
fn print_if_revocation_waits(session: &Session) -> CliResult {
    if !is_json() && revocation_mark::is_set(&session.home) {
        print_message("status-revocation-waits")?;
    }
    Ok(())
}

/// The node's addresses, counts and sizes. A locked node cannot count, and those stay empty.
fn status_properties(status: &StatusJson) -> Row {
    let records = match (status.records, status.fields) {
        (Some(records), Some(fields)) => Some(msg!("status-records-value", records, fields)),
        _ => None,
    };
    let grants = status.grants.as_ref().map(|grants| {
        msg!(
            "status-grants-value",
            given = grants.given,
            held = grants.held
        )
    });
    let peers = status.peers.as_ref().map(|peers| {
        msg!(
            "status-peers-value",
            paired = peers.paired,
            online = peers.online
        )
    });
    let due = status.due.map(|due| msg!("status-due-value", due));

    let size = |bytes: u64| msg!("status-store-value", kib = bytes.div_ceil(1024));
    let is_serving = status.role != NodeRole::Standby && status.database_awaited_since.is_none();
    let store_label = if status.store.engine == PostgresStore::ENGINE {
        "status-store-shards"
    } else {
        "status-store"
    };

    row! {
        "column-addresses" => status.listen,
        "status-announced" => status.announce,
        "status-reach" => is_serving.then(|| translate_word(&status.reach, reach_id)),
        "gateway-label" => status.gateway,
        "status-records" => records,
        "status-grants" => grants,
        "status-peers" => peers,
        "status-due" => due,
        store_label => is_serving.then(|| size(status.store.bytes)),
        "status-memory" => size(status.rss_bytes),
        "status-index" => status.index_bytes.map(size),
    }
}

const fn reach_id(reach: NodeReach) -> &'static str {
    match reach {
        NodeReach::Direct => "status-reach-direct",
        NodeReach::Relay => "status-reach-relay",
        NodeReach::None => "status-reach-none",
    }
}

/// Prints a table of the first peers, and a warning for each that may have lost the relationship.
async fn print_first_peers(session: &Session) -> CliResult {
    let answer = match session.try_call_raw(ListPeers::new()).await {
        Err(error) if error.needs_passphrase() => return print_message("agent-status"),
        other => other.explain_error(session)?,
    };
    let peers = response::parse_items(&answer)?;

    print("")?;
    print_table(peers.iter().take(PEERS_SHOWN), peer_row)
}

pub async fn lock(session: &Session, _: NoArgs) -> CliResult {
    session.call_and_report(Lock::new(), "lock-done").await?;
    print_if_revocation_waits(session)
}

#[derive(Args)]
pub struct UnlockArgs {
    #[arg(long, value_name = "FILE")]
    passphrase_file: Option<PathBuf>,
    #[arg(long, conflicts_with = "passphrase_file")]
    from_phrase: bool,
}

pub async fn unlock(session: &Session, args: UnlockArgs) -> CliResult {
    if args.from_phrase {
        let phrase = prompt::read_recovery_phrase(None).await?;
        let request = Unlock::new().phrase(Secret::new(phrase.trim()));
        return session.call_and_report(request, "unlock-done").await;
    }

    let answer = unlock_with_passphrase(session, args.passphrase_file.as_deref()).await?;
    print_json_or_message(&answer, "unlock-done")
}

/// Unlocks the node with the passphrase from this file or from a prompt, if it needs one. Returns
/// the node's answer.
async fn unlock_with_passphrase(session: &Session, file: Option<&Path>) -> CliResult<Value> {
    // Try without a passphrase first, since the home may not have one.
    if file.is_none() {
        match session.try_call_raw(Unlock::new()).await {
            Err(ClientError::Rejected(error)) if error.code == Code::Locked => {}
            outcome => return outcome.explain_error(session),
        }
    }

    let source = PassphraseSource::find(file)?;
    let passphrase = source.read(passphrase_question(session)).await?;
    let client = session
        .client
        .with_passphrase_from_file(matches!(source, PassphraseSource::File(_)));
    let request = Unlock::new().passphrase(Secret::new(&passphrase));
    client
        .call(request.to_call().untyped())
        .await
        .explain_error(session)
}

#[derive(Args)]
pub struct DoctorArgs {
    #[arg(long)]
    strict: bool,
}

/// Runs the node's checks. If no node runs, it runs those that need none.
pub async fn doctor(session: &Session, args: DoctorArgs) -> CliResult {
    let answer = match session.try_call_raw(RunDoctor::new()).await {
        Err(ClientError::NotRunning) if session.has_home() => {
            let home = session.home.clone();
            let checks =
                blocking(move || Ok([examine_offline(&home), examine_defences()].concat())).await?;
            response::to_json(&report(checks))?
        }
        other => other.explain_error(session)?,
    };

    let checks = &response::parse::<DoctorJson>(&answer)?.checks;
    if is_json() {
        print_json(&answer)?;
    } else {
        checks.iter().try_for_each(print_check)?;
    }

    let failed = checks.iter().filter(|check| !check.ok).collect_vec();
    // A failed check fails the command only with `--strict`, if data is damaged, or if the database
    // can lose a commit.
    let is_strict_failure = args.strict && !failed.is_empty();
    let code = if failed.iter().any(|check| is_damage(check)) {
        Code::Damaged
    } else if is_strict_failure || failed.iter().any(|check| risks_losing_commits(check)) {
        Code::Failed
    } else {
        return Ok(());
    };
    Err(CliError::failed(
        code,
        msg!("cli-doctor-found", count = failed.len()),
    ))
}

fn risks_losing_commits(check: &CheckJson) -> bool {
    matches!(
        check.id.as_str(),
        "doctor-replicas-behind" | "doctor-replicas-no-fsync"
    )
}

/// Whether a check found data that is not as it was written.
fn is_damage(check: &CheckJson) -> bool {
    const DAMAGE: [&str; 11] = [
        "node-database-damaged",
        "node-shard-went-back",
        "node-shard-lost",
        "doctor-shards-went-back",
        "doctor-store-damaged",
        "doctor-vault-bad",
        "doctor-logs-gaps",
        "doctor-peers-frozen",
        "doctor-peers-older",
        "doubt-contested",
        "doubt-we-are-replaced",
    ];
    DAMAGE.contains(&check.id.as_str())
}

/// Prints a check's name, whether it passed, what was found, and what to do.
pub fn print_check(check: &CheckJson) -> CliResult {
    let (detail, hint) = if has_message(&check.id) {
        translate_with_hint(msg!(check.id, ..Facts::from_map(&check.facts)))
    } else {
        (safe_text(&check.detail), safe_text(&check.r#try))
    };
    let id = if !check.ok {
        "check-not-ok"
    } else if check.is_upgrade_note() {
        "check-note"
    } else if check.is_gap() || check.needs_action() {
        "check-absent"
    } else {
        "check-ok"
    };

    print_message(msg!(
        id,
        name = translate_term("check", &check.name),
        detail
    ))?;
    if check.needs_action() && !hint.is_empty() {
        print(&format!("    {}{hint}", translate("label-try")))?;
    }
    Ok(())
}
