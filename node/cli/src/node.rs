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
use allod_messages::{Facts, Message, doctor::report};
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
        CliError, Done, Explained, Session, answers,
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
    Start(start::StartArgs) => start::start, Notes::keys(r#"{"ready":true,"listen":[…],"socket","started","vault"}"#);
    Run(RunArgs) => started_apart,
        Notes::keys(r#"{"ready":true,"listen":[…],"announce"?:[…],"socket","gateway"?,"role"}"#);
    Status(NoArgs) => status, Notes::json::<StatusJson>().reminding();
    Stop(NoArgs) => stop, Notes::json::<StoppedJson>();
    Lock(NoArgs) => lock, Notes::json::<VaultJson>();
    Unlock(UnlockArgs) => unlock, Notes::json::<VaultJson>().reminding();
    Service(ActionArgs<ServiceAction>) => service::service,
        Notes::keys(r#"{"installed","running","file"}"#).example("allod service status");
    Demo(DemoArgs) => started_apart,
        Notes::keys(r#"{"steps","pages"?:{"ana","shop"},"homes"?,"next"}; customer: {"home","name","words":[6]}"#);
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
    allod_home::init(options, |made| {
        // If the phrase can't be printed, no home is made.
        let unseen = |_| CliError::failed(Code::Failed, msg!("cli-phrase-unseen", home = &home));
        let about_words = if args.passphrase.no_passphrase {
            "init-phrase-alone"
        } else {
            "init-phrase"
        };
        show_new(made, args.kind, &home, about_words)
            .and_then(|()| still_read())
            .map_err(unseen)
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

fn show_new(made: &allod_home::Initialised, kind: Kind, home: &str, about_words: &str) -> Done {
    let words = made.phrase.split_whitespace().collect_vec();
    if is_json() {
        return print_json(&NewHomeJson {
            node: &made.node,
            name: &made.name,
            phrase: words,
            home,
        });
    }

    say(msg!("init-done", name = &made.name, home))?;
    say_apart(about_words)?;
    for (row, four) in words.chunks(4).enumerate() {
        let mut numbered = four
            .iter()
            .enumerate()
            .map(|(place, word)| format!("{:>2} {word:<10}", row * 4 + place + 1));
        print(numbered.join(" ").trim_end())?;
    }

    say_apart("init-backup")?;
    if kind == Kind::Company {
        say_apart("restore-key-init")?;
    }

    say_apart(if kind == Kind::Company {
        "init-next-vendor"
    } else {
        "init-next"
    })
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
    let up = time_text::show_duration(Duration::from_secs(status.uptime_s), lang());
    say(msg!(
        "status-up",
        name = status.name,
        version = status.version,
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

    crate::reach::say_known(status.outside.as_ref(), status.reach != NodeReach::None)?;
    // A locked node cannot count, and those lines stay empty.
    let counted = |id: &str, numbers: &[(&'static str, Option<u64>)]| {
        let facts = numbers
            .iter()
            .try_fold(Facts::none(), |facts, (name, number)| {
                Some(facts.with(*name, (*number)?))
            });
        facts.map(|facts| Message::new(id, facts))
    };
    let size = |bytes: u64| msg!("status-store-value", kib = bytes.div_ceil(1024));
    let (given, held) = status
        .grants
        .map(|grants| (grants.given, grants.held))
        .unzip();
    let (paired, online) = status
        .peers
        .map(|peers| (peers.paired, peers.online))
        .unzip();
    let serves = status.role != NodeRole::Standby && status.database_awaited_since.is_none();
    let store_label = if is_of_shard {
        "status-store-shards"
    } else {
        "status-store"
    };

    print_properties(&row! {
        "column-addresses" => status.listen,
        "status-announced" => status.announce,
        "status-reach" => serves.then(|| term("status-reach", &status.reach)),
        "gateway-label" => status.gateway,
        "status-records" => counted("status-records-value", &[("records", status.records), ("fields", status.fields)]),
        "status-grants" => counted("status-grants-value", &[("given", given), ("held", held)]),
        "status-peers" => counted("status-peers-value", &[("paired", paired), ("online", online)]),
        "status-due" => counted("status-due-value", &[("due", status.due)]),
        store_label => serves.then(|| size(status.store.bytes)),
        "status-memory" => size(status.rss_bytes),
        "status-index" => status.index_bytes.map(size),
    })?;

    if paired.is_some_and(|paired| paired > 0) {
        let peers = match session.try_json(ListPeers::new()).await {
            Err(error) if error.wants_passphrase() => return say("agent-status"),
            other => other.explained(session)?,
        };
        let peers = answers::items(&peers)?;
        print("")?;
        print_table(peers.iter().take(PEERS_SHOWN), crate::peers::row)?;
        peers
            .iter()
            .filter(|peer| peer.state != PeerState::Closed)
            .try_for_each(shown::say_unrecognised)?;
    }
    Ok(())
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
        return session
            .order(
                Unlock::new().phrase(Secret::new(phrase.trim())),
                "unlock-done",
            )
            .await;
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
    client
        .call(
            Unlock::new()
                .passphrase(Secret::new(&passphrase))
                .to_call()
                .untyped(),
        )
        .await
        .explained(session)
}

#[derive(Args)]
pub struct DoctorArgs {
    #[arg(long)]
    strict: bool,
}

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
    let loses = |check: &&CheckJson| {
        ["doctor-replicas-behind", "doctor-replicas-no-fsync"].contains(&&*check.id)
    };
    let code = match failed.iter().any(|check| is_damage(check)) {
        true => Code::Damaged,
        false if args.strict && !failed.is_empty() || failed.iter().any(loses) => Code::Failed,
        false => return Ok(()),
    };
    Err(CliError::failed(
        code,
        msg!("cli-doctor-found", count = failed.len()),
    ))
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
    let (detail, attempt) = if has_message(&check.id) {
        two_lines(msg!(check.id, ..Facts::of_map(&check.facts)))
    } else {
        (safe_text(&check.detail), safe_text(&check.r#try))
    };
    let passed = if check.is_gap() || check.needs_action() {
        "check-absent"
    } else {
        "check-ok"
    };
    say(msg!(
        if check.ok { passed } else { "check-not-ok" },
        name = term("check", &check.name),
        detail
    ))?;
    if check.needs_action() && !attempt.is_empty() {
        print(&format!("    {}{attempt}", translate("label-try")))?;
    }
    Ok(())
}
