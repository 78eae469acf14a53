//! Creating, running, locking and checking the node itself.

mod open;

use std::path::PathBuf;

use allod_api::{
    CheckJson, DoctorJson, ListPeers, Lock, NodeRole, OpenedJson, Request, RunDoctor, Secret, ShowStatus, StatusJson,
    Stop, StoppedJson, Unlock, VaultJson, VaultState,
};
use allod_client::ClientError;
use allod_core::computer::blocking;
use allod_formats::time_text;
use allod_home::{
    InitOptions, config,
    doctor::{examine_defences, examine_offline},
};
use allod_messages::{Facts, doctor::report};
use allod_protocol::{model::refusal::Code, step::command::NodeKind};
use clap::{Args, Subcommand, ValueEnum};
use serde::Serialize;

use crate::{
    peers::shown,
    terminal::{
        CliError, Done, Screen, Session, answers,
        arguments::{self, ActionArgs, NoArgs, ServiceAction},
        asking::{self, Source, passphrase_question},
        forms,
        joined::Joined,
        notes::Notes,
        service,
    },
};

commands! {
    Init(InitArgs) => init, Notes::keys(r#"{"node","name","phrase":[24 words],"home"}"#);
    Open(arguments::Open) => open::open, Notes::json::<OpenedJson>();
    Run(RunArgs) => started_apart,
        Notes::keys(r#"{"ready":true,"listen":[…],"announce"?:[…],"socket","gateway"?,"role"}"#);
    Status(NoArgs) => status, Notes::json::<StatusJson>().reminding();
    Stop(NoArgs) => stop, Notes::json::<StoppedJson>();
    Lock(NoArgs) => lock, Notes::json::<VaultJson>();
    Unlock(UnlockArgs) => unlock, Notes::json::<VaultJson>().reminding();
    Service(ActionArgs<ServiceAction>) => service::service,
        Notes::keys(r#"{"installed","running","file"}"#).example("allod service status");
    Demo(DemoArgs) => started_apart, Notes::keys(r#"customer {"home","name","words":[6]}"#);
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
    #[arg(long, value_name = "FILE")]
    passphrase_file: Option<PathBuf>,
    #[arg(long, conflicts_with = "passphrase_file")]
    no_passphrase: bool,
}

#[derive(ValueEnum, Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Person,
    Vendor,
}

async fn init(session: &Session, args: InitArgs) -> Done {
    let home = session.home.display().to_string();
    // This is checked before the passphrase prompt.
    allod_home::init::confirm_free(&session.home)?;
    let kind = if args.kind == Kind::Vendor { NodeKind::Vendor } else { NodeKind::Person };
    let name = match args.name {
        Some(name) => name,
        None => own_name(session, kind).await?,
    };
    let source = Source::find_new(args.no_passphrase, args.passphrase_file.as_deref(), "--passphrase-file")?;
    let passphrase = asking::new_passphrase(session, source.as_ref()).await?;
    let options = InitOptions { home: session.home.clone(), name, kind, passphrase };
    allod_home::init(options, |made| {
        // If the phrase can't be printed, no home is made.
        let unseen = || CliError::failed(Code::Failed, msg!("cli-phrase-unseen", home = &home));
        show_new(session, made, args.kind, &home, if args.no_passphrase { "init-phrase-alone" } else { "init-phrase" })
            .and_then(|()| session.still_read())
            .map_err(|_| unseen())
    })
}

/// Asks for the name that peers will see. Without a terminal, uses `$USER`.
async fn own_name(screen: &Screen, kind: NodeKind) -> Done<String> {
    if !asking::has_terminal() {
        let user = allod_platform::process::user_name();
        return user.ok_or_else(|| CliError::usage("cli-no-own-name"));
    }
    let question = screen.text(msg!("init-ask-name", kind = kind.as_str()));
    loop {
        let typed = asking::line(question.clone()).await?;
        if let Some(name) = config::own_name(&typed) {
            return Ok(name);
        }
        screen.notice("init-ask-name-again");
    }
}

#[derive(Serialize)]
struct NewHomeJson<'a> {
    node: &'a str,
    name: &'a str,
    phrase: Vec<&'a str>,
    home: &'a str,
}

fn show_new(screen: &Screen, made: &allod_home::Initialised, kind: Kind, home: &str, about_words: &str) -> Done {
    let words: Vec<&str> = made.phrase.split_whitespace().collect();
    if screen.is_json() {
        return screen.print_json(&NewHomeJson { node: &made.node, name: &made.name, phrase: words, home });
    }
    screen.say(msg!("init-done", name = &made.name, home))?;
    screen.print("")?;
    screen.say(about_words)?;
    for (row, four) in words.chunks(4).enumerate() {
        let numbered = four.iter().enumerate().map(|(place, word)| format!("{:>2} {word:<10}", row * 4 + place + 1));
        screen.print(numbered.joined(" ").trim_end())?;
    }
    screen.print("")?;
    screen.say("init-backup")?;
    screen.print("")?;
    screen.say(if kind == Kind::Vendor { "init-next-vendor" } else { "init-next" })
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
    /// What `open` starts where there is no home yet.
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
    Customer { invitation: String },
}

async fn status(session: &Session, _: NoArgs) -> Done {
    let status = session.answer(ShowStatus::new()).await?;
    let up = time_text::show_duration(std::time::Duration::from_secs(status.uptime_s), session.lang());
    session.say(msg!("status-up", name = status.name, version = status.version, up))?;
    let is_of_shard = status.store.engine == allod_store::postgres::PostgresStore::ENGINE;
    let shard = facts!(shard = status.shard, role = status.role.as_str());
    if let Some(since) = status.database_awaited_since {
        session.say(msg!("status-database-awaited", since, ..shard))?;
    } else if is_of_shard {
        session.say(msg!("status-shard", ..shard))?;
    } else if status.vault == VaultState::Sealed {
        session.say("status-sealed")?;
    }
    if !status.older_than.is_empty() {
        session.say_with_try(msg!("doctor-peers-older", peers = forms::texts(&status.older_than)))?;
    }
    let problem = shown::last_problem(session, status.last_problem.as_ref());
    if !problem.is_empty() {
        session.say(msg!("status-problem", problem))?;
    }
    // A locked node cannot count, and those lines stay empty.
    let counted = |id: &str, numbers: &[(&'static str, Option<u64>)]| {
        let facts = numbers.iter().try_fold(Facts::none(), |facts, (name, number)| Some(facts.with(*name, (*number)?)));
        facts.map(|facts| session.text(msg!(id, ..facts))).unwrap_or_default()
    };
    let size = |bytes: u64| session.text(msg!("status-store-value", kib = bytes.div_ceil(1024)));
    let (given, held) = status.grants.map(|grants| (grants.given, grants.held)).unzip();
    let (paired, online) = status.peers.map(|peers| (peers.paired, peers.online)).unzip();
    let serves = status.role != NodeRole::Standby && status.database_awaited_since.is_none();
    let store_label = if is_of_shard { "status-store-shards" } else { "status-store" };
    session.properties(&row! {
        "column-addresses" => forms::texts(&status.listen),
        "status-announced" => forms::texts(&status.announce),
        "status-reach" => if serves { session.term("status-reach", &status.reach) } else { String::new() },
        "gateway-label" => status.gateway,
        "status-records" => counted("status-records-value", &[("records", status.records), ("fields", status.fields)]),
        "status-grants" => counted("status-grants-value", &[("given", given), ("held", held)]),
        "status-peers" => counted("status-peers-value", &[("paired", paired), ("online", online)]),
        "status-due" => counted("status-due-value", &[("due", status.due)]),
        store_label => if serves { size(status.store.bytes) } else { String::new() },
        "status-memory" => size(status.rss_bytes),
        "status-index" => status.index_bytes.map(size).unwrap_or_default(),
    })?;
    if paired.is_some_and(|paired| paired > 0) {
        let peers = match session.try_json(ListPeers::new()).await {
            Err(error) if error.wants_passphrase() => {
                return session.say("agent-status");
            }
            other => other.map_err(|error| session.explain(error))?,
        };
        let peers = answers::items(&peers)?;
        session.print("")?;
        session.print_table(peers.iter().take(PEERS_SHOWN), crate::peers::row)?;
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
        let phrase = asking::phrase(session, None).await?;
        return session.order(Unlock::new().phrase(Secret::new(phrase.trim())), "unlock-done").await;
    }
    // Try without a passphrase first, since the home may not have one.
    if args.passphrase_file.is_none() {
        match session.try_json(Unlock::new()).await {
            Err(ClientError::Answered(error)) if error.code == Code::Locked => {}
            outcome => {
                let answer = outcome.map_err(|error| session.explain(error))?;
                return session.json_or_say(&answer, "unlock-done");
            }
        }
    }
    let source = Source::find(args.passphrase_file.as_deref())?;
    let passphrase = source.read(session, passphrase_question(session)).await?;
    let client = session.client.having_read_a_file(matches!(source, Source::File(_)));
    let answer = client.call(Unlock::new().passphrase(Secret::new(&passphrase)).to_call().untyped()).await;
    session.json_or_say(&answer.map_err(|error| session.explain(error))?, "unlock-done")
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
            let checks = blocking(move || Ok([examine_offline(&home), examine_defences()].concat())).await?;
            answers::to_json(&report(checks))?
        }
        other => other.map_err(|error| session.explain(error))?,
    };
    let checks = &answers::read::<DoctorJson>(&answer)?.checks;
    if session.is_json() {
        session.print_json(&answer)?;
    } else {
        for check in checks {
            say_check(session, check)?;
        }
    }
    let failed: Vec<&CheckJson> = checks.iter().filter(|check| !check.ok).collect();
    // A failed check fails the command only with `--strict`, if data is damaged, or if the database can lose a commit.
    let loses = |check: &&CheckJson| ["doctor-replicas-behind", "doctor-replicas-no-fsync"].contains(&&*check.id);
    let code = match failed.iter().any(|check| is_damage(check)) {
        true => Code::Damaged,
        false if args.strict && !failed.is_empty() || failed.iter().any(loses) => Code::Failed,
        false => return Ok(()),
    };
    Err(CliError::failed(code, msg!("cli-doctor-found", count = failed.len())))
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
fn say_check(screen: &Screen, check: &CheckJson) -> Done {
    let holds = check.ok;
    let localised = Some(&check.id).filter(|id| screen.has(id));
    let (detail, attempt) = match localised {
        Some(id) => screen.two_lines(msg!(id, ..Facts::of_map(&check.facts))),
        None => (forms::text(&check.detail), forms::text(&check.r#try)),
    };
    let passed = if check.is_gap() || check.needs_action() { "check-absent" } else { "check-ok" };
    screen.say(msg!(if holds { passed } else { "check-not-ok" }, name = screen.term("check", &check.name), detail))?;
    if check.needs_action() && !attempt.is_empty() {
        screen.print(&format!("    {}{attempt}", screen.text("label-try")))?;
    }
    Ok(())
}
