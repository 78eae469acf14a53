//! Creating, running, locking and checking the node itself.

mod open;
pub(crate) mod start;

use std::{
    path::{Path, PathBuf},
    time::Duration,
};

use allod_api::{
    CheckJson, DoctorJson, ListPeers, Lock, NodeReach, NodeRole, OpenedJson, Request, RunDoctor,
    Secret, ShowStatus, StatusJson, Stop, StoppedJson, Unlock, VaultJson, VaultState,
};
use allod_client::ClientError;
use allod_core::computer::blocking;
use allod_formats::time_text;
use allod_home::{
    InitOptions, config,
    doctor::{examine_defences, examine_offline},
};
use allod_messages::{Facts, doctor::report};
use allod_platform::process;
use allod_protocol::{
    model::refusal::Code,
    step::command::{NodeKind, PeerState},
};
use allod_store::postgres::PostgresStore;
use clap::{Args, Subcommand, ValueEnum};
use itertools::Itertools;
use serde::Serialize;
use serde_json::Value;

use crate::{
    peers::shown,
    terminal::{
        CliError, Done, Explained, Row, Session, answers,
        arguments::{self, ActionArgs, NewPassphraseArgs, NoArgs, ServiceAction},
        asking::{self, Source, passphrase_question},
        forms::{safe_text, say_with_try},
        notes::Notes,
        row::print_table,
        screen::{
            has_message, is_json, json_or_say, lang, notice, print, print_json, print_properties,
            say, say_apart, still_read, term, translate, two_lines,
        },
        service,
    },
};

commands! {
    Init(InitArgs) => init, Notes::keys(r#"{"node","name","phrase":[24 words],"home"}"#);
    Open(arguments::Open) => open::open, Notes::json::<OpenedJson>();
    Start(start::StartArgs) => start::start,
        Notes::keys(r#"{"ready":true,"listen":[…],"socket","started","vault"}"#);
    Run(RunArgs) => started_apart,
        Notes::keys(r#"{"ready":true,"listen":[…],"announce"?:[…],"socket","gateway"?,"role"}"#);
    Status(NoArgs) => status, Notes::json::<StatusJson>().reminding();
    Stop(NoArgs) => stop, Notes::json::<StoppedJson>();
    Lock(NoArgs) => lock, Notes::json::<VaultJson>();
    Unlock(UnlockArgs) => unlock, Notes::json::<VaultJson>().reminding();
    Service(ActionArgs<ServiceAction>) => service::service,
        Notes::keys(r#"{"installed","running","file"}"#).example("allod service status");
    Demo(DemoArgs) => started_apart,
        Notes::keys(concat!(
            r#"{"steps","pages"?:{"ana","shop"},"homes"?,"next"}; "#,
            r#"customer: {"home","name","words":[6]}"#
        ));
    Doctor(DoctorArgs) => doctor, Notes::json::<DoctorJson>();
}

async fn started_apart<A>(_: &Session, _: A) -> Done {
    unreachable!("`program::start` runs these verbs itself, since they need threads of their own")
}

/// Peers shown under `status`; `peers` shows all.
const PEERS_SHOWN: usize = 20;

#[derive(Args)]
pub struct InitArgs {
    #[arg(long)]
    name: Option<String>,
    #[arg(long, default_value = "person")]
    kind: Kind,
    #[command(flatten)]
    passphrase: NewPassphraseArgs,
}

#[derive(ValueEnum, Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Person,
    #[value(alias = "vendor")]
    Company,
}

/// Creates a home, and prints its recovery phrase.
async fn init(session: &Session, args: InitArgs) -> Done {
    let home = session.home.display().to_string();
    // This is checked before the passphrase prompt.
    allod_home::init::confirm_free(&session.home)?;

    let kind = if args.kind == Kind::Company {
        NodeKind::Vendor
    } else {
        NodeKind::Person
    };
    let name = match args.name {
        Some(name) => name,
        None => own_name(kind).await?,
    };
    let passphrase = asking::new_passphrase(args.passphrase.source()?.as_ref()).await?;

    let options = InitOptions {
        home: session.home.clone(),
        name,
        kind,
        passphrase,
    };
    allod_home::init(options, |created| {
        let phrase_intro = if args.passphrase.no_passphrase {
            "init-phrase-alone"
        } else {
            "init-phrase"
        };
        // If the phrase can't be printed, no home is made.
        show_new(created, args.kind, &home, phrase_intro)
            .and_then(|()| still_read())
            .map_err(|_| CliError::failed(Code::Failed, msg!("cli-phrase-unseen", home = &home)))
    })
}

/// Asks for the name that peers will see. Without a terminal, uses `$USER`.
async fn own_name(kind: NodeKind) -> Done<String> {
    if !asking::has_terminal() {
        return process::user_name().ok_or_else(|| CliError::usage("cli-no-own-name"));
    }
    loop {
        let typed = asking::line(translate(msg!("init-ask-name", kind = kind.as_str()))).await?;
        if let Some(name) = config::own_name(&typed) {
            return Ok(name);
        }
        notice("init-ask-name-again");
    }
}

#[derive(Serialize)]
struct NewHomeJson<'a> {
    node: &'a str,
    name: &'a str,
    phrase: Vec<&'a str>,
    home: &'a str,
}

fn show_new(created: &allod_home::Initialised, kind: Kind, home: &str, phrase_intro: &str) -> Done {
    let words = created.phrase.split_whitespace().collect_vec();
    if is_json() {
        return print_json(&NewHomeJson {
            node: &created.node,
            name: &created.name,
            phrase: words,
            home,
        });
    }

    say(msg!("init-done", name = &created.name, home))?;
    say_apart(phrase_intro)?;
    for (row, row_words) in words.chunks(4).enumerate() {
        let mut numbered = row_words
            .iter()
            .enumerate()
            .map(|(column, word)| format!("{:>2} {word:<10}", row * 4 + column + 1));
        print(numbered.join(" ").trim_end())?;
    }

    say_apart("init-backup")?;
    if kind == Kind::Company {
        say_apart("restore-key-init")?;
        return say_apart("init-next-vendor");
    }
    say_apart("init-next")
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
}

#[derive(Args)]
pub struct DemoArgs {
    #[arg(long)]
    pub keep: bool,
    #[command(subcommand)]
    pub action: Option<DemoAction>,
}

#[derive(Subcommand)]
pub enum DemoAction {
    Customer {
        invitation: String,
    },
    /// What `demo` starts to run its nodes.
    #[command(hide = true)]
    Host,
}

async fn status(session: &Session, _: NoArgs) -> Done {
    let status = session.answer(ShowStatus::new()).await?;
    print_status_summary(&status)?;
    print_properties(&status_properties(&status))?;

    if status.peers.as_ref().is_some_and(|peers| peers.paired > 0) {
        print_first_peers(session).await?;
    }
    Ok(())
}

/// Prints that the node is up, and anything about it that needs attention.
fn print_status_summary(status: &StatusJson) -> Done {
    let up = time_text::show_duration(Duration::from_secs(status.uptime_s), lang());
    say(msg!(
        "status-up",
        name = &status.name,
        version = &status.version,
        up
    ))?;

    let is_of_shard = status.store.engine == PostgresStore::ENGINE;
    let shard = facts!(shard = status.shard, role = status.role.as_str());

    if let Some(since) = status.database_awaited_since {
        say(msg!("status-database-awaited", since, ..shard))?;
    } else if is_of_shard {
        say(msg!("status-shard", ..shard))?;
    } else if status.vault == VaultState::Sealed {
        say("status-sealed")?;
    }

    if !status.older_than.is_empty() {
        say_with_try(msg!(
            "doctor-peers-older",
            peers = status.older_than.join(", ")
        ))?;
    }

    let problem = shown::last_problem(status.last_problem.as_ref());
    if !problem.is_empty() {
        say(msg!("status-problem", problem))?;
    }

    crate::reach::say_known(status.outside.as_ref(), status.reach != NodeReach::None)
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
        "status-reach" => is_serving.then(|| term("status-reach", &status.reach)),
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

/// Prints a table of the first peers, and a warning for each that may have lost the relationship.
async fn print_first_peers(session: &Session) -> Done {
    let answer = match session.try_json(ListPeers::new()).await {
        Err(error) if error.wants_passphrase() => return say("agent-status"),
        other => other.explained(session)?,
    };
    let peers = answers::items(&answer)?;

    print("")?;
    print_table(peers.iter().take(PEERS_SHOWN), crate::peers::row)?;
    peers
        .iter()
        .filter(|peer| peer.state != PeerState::Closed)
        .try_for_each(shown::say_unrecognised)
}

async fn stop(session: &Session, _: NoArgs) -> Done {
    session.order(Stop::new(), "stop-done").await
}

async fn lock(session: &Session, _: NoArgs) -> Done {
    session.order(Lock::new(), "lock-done").await
}

#[derive(Args)]
pub struct UnlockArgs {
    #[arg(long, value_name = "FILE")]
    passphrase_file: Option<PathBuf>,
    #[arg(long, conflicts_with = "passphrase_file")]
    from_phrase: bool,
}

async fn unlock(session: &Session, args: UnlockArgs) -> Done {
    if args.from_phrase {
        let phrase = asking::phrase(None).await?;
        let request = Unlock::new().phrase(Secret::new(phrase.trim()));
        return session.order(request, "unlock-done").await;
    }

    let answer = unlock_with_passphrase(session, args.passphrase_file.as_deref()).await?;
    json_or_say(&answer, "unlock-done")
}

/// Unlocks the node with the passphrase from this file or from a prompt, if it needs one. Returns
/// the node's answer.
async fn unlock_with_passphrase(session: &Session, file: Option<&Path>) -> Done<Value> {
    // Try without a passphrase first, since the home may not have one.
    if file.is_none() {
        match session.try_json(Unlock::new()).await {
            Err(ClientError::Answered(error)) if error.code == Code::Locked => {}
            outcome => return outcome.explained(session),
        }
    }

    let source = Source::find(file)?;
    let passphrase = source.read(passphrase_question(session)).await?;
    let client = session
        .client
        .having_read_a_file(matches!(source, Source::File(_)));
    let request = Unlock::new().passphrase(Secret::new(&passphrase));
    client
        .call(request.to_call().untyped())
        .await
        .explained(session)
}

#[derive(Args)]
pub struct DoctorArgs {
    #[arg(long)]
    strict: bool,
}

/// Runs the node's checks. If no node runs, it runs those that need none.
async fn doctor(session: &Session, args: DoctorArgs) -> Done {
    let answer = match session.try_json(RunDoctor::new()).await {
        Err(ClientError::NotRunning) if session.has_home() => {
            let home = session.home.clone();
            let checks =
                blocking(move || Ok([examine_offline(&home), examine_defences()].concat())).await?;
            answers::to_json(&report(checks))?
        }
        other => other.explained(session)?,
    };

    let checks = &answers::read::<DoctorJson>(&answer)?.checks;
    if is_json() {
        print_json(&answer)?;
    } else {
        checks.iter().try_for_each(say_check)?;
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
fn say_check(check: &CheckJson) -> Done {
    let (detail, hint) = if has_message(&check.id) {
        two_lines(msg!(check.id, ..Facts::of_map(&check.facts)))
    } else {
        (safe_text(&check.detail), safe_text(&check.r#try))
    };
    let id = if !check.ok {
        "check-not-ok"
    } else if check.is_gap() || check.needs_action() {
        "check-absent"
    } else {
        "check-ok"
    };

    say(msg!(id, name = term("check", &check.name), detail))?;
    if check.needs_action() && !hint.is_empty() {
        print(&format!("    {}{hint}", translate("label-try")))?;
    }
    Ok(())
}
