//! Routes about the node itself: `/v1/status`, `/v1/stop`, `/v1/lock`, `/v1/unlock`, `/v1/passphrase` and `/v1/doctor`.

use std::time::Duration;

use allod_core::{
    daemon::{
        disk_space::Space,
        doctor::{self, Check},
        handle::StoreState,
        reach::Reach,
        vault_file::Key,
    },
    failure::{Failure, NodeRefusal},
};
use allod_platform::process;
use allod_protocol::{
    model::refusal::Code,
    step::command::{self, StatusView},
};
use allod_store::postgres::PostgresStore;
use axum::{Extension, Json};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use utoipa::ToSchema;

use crate::{
    api::{
        Api, Body, Parameters, Reply, Routes, bad_parameter, errors::facts, gate::Inside, input::Secret,
        json::ProblemJson, routes, server::GatewayUrl,
    },
    messages::{self, Facts},
    page::Page,
};

/// `status` looks for peer problems only up to this many peers. It is called often, and a vendor may have 100,000.
const PEERS_LOOKED_AT_MAX: u64 = 64;

pub fn routes() -> Routes {
    routes!("node", [status, let_others_reach, stop, lock, unlock, passphrase, examine, open])
}

/// How the node is.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct StatusJson {
    pub name: String,
    pub kind: String,
    pub version: String,
    pub uptime_s: u64,
    pub listen: Vec<String>,
    /// The addresses that others are told in place of those.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub announce: Vec<String>,
    /// Whether others are told an address beyond this machine. The address may be a private one: `doctor` tells.
    pub reachable: bool,
    /// `direct`, `market` or `none`: how it can be called from another network. The first needs a public address, which
    /// nobody has tried, and the second a market that answered within half a minute.
    pub reach: String,
    /// Absent while the vault is sealed, as all counts are.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub peers: Option<PeerCounts>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub records: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fields: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub grants: Option<GrantCounts>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub due: Option<u64>,
    /// Peers that know more of this home than it does itself: it is an older copy, and nothing more is exchanged with
    /// them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub older_than: Vec<String>,
    /// `open`: the keys are in memory. `sealed`: the node is locked, or is a standby.
    pub vault: String,
    pub store: StoreJson,
    pub rss_bytes: u64,
    /// The part of that memory which the search index takes; absent while it is being filled or used.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub index_bytes: Option<u64>,
    pub process: u32,
    /// `writer`: this node writes its store. `standby`: it waits to take over its shard, and gives no counts.
    pub role: String,
    /// The number of its shard, which is 0 on a local store.
    pub shard: u8,
    /// When PostgreSQL last answered, if that is five seconds ago or more. Until it is back there are no counts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub database_awaited_since: Option<String>,
    /// The URL at which a company's programs call, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub gateway: Option<String>,
    /// A disk that is nearly full, or what went wrong last with a peer that is not connected; that is only looked for
    /// where there are few.
    pub last_problem: Option<ProblemJson>,
}

impl StatusJson {
    /// Whether a new invitation would work from some other computer.
    #[must_use]
    pub fn is_reached(&self) -> bool {
        self.reachable || self.reach == "market"
    }
}

/// How many peers.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct PeerCounts {
    pub paired: u64,
    pub online: u64,
}

/// How many grants that are not over.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct GrantCounts {
    pub given: u64,
    pub held: u64,
}

/// The store.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct StoreJson {
    pub engine: String,
    /// In PostgreSQL, those of all shards together, or 0 if this node does not serve now.
    pub bytes: u64,
}

/// Is it up, where, with whom, how much is in it.
#[utoipa::path(get, path = "/v1/status", responses((status = 200, body = StatusJson)),
    params(("brief" = Option<bool>, Query, description = "Leaves out the counts, which read all relationships")))]
async fn status(api: Api, parameters: Parameters) -> Reply<StatusJson> {
    let (node, is_brief) = (api.node(), parameters.flag("brief")?);
    let asked = tokio::select! {
        biased;
        _ = node.lease.lapsed() => None,
        asked = ask_engine(&api, is_brief) => Some(asked),
    };
    let Asked { counts, store, reach, last_problem } = match asked.filter(|_| node.lease.confirm().is_ok()) {
        Some(asked) => asked?,
        None => {
            let store = StoreState { engine: PostgresStore::ENGINE, size_bytes: 0, locked: node.lease.is_standby() };
            Asked { counts: None, store, reach: Reach::None, last_problem: None }
        }
    };
    let awaited = node.lease.awaits_database_for().map(|silent| node.clock().now().wall.before(silent));
    let count = |of: fn(&StatusView) -> u64| counts.as_ref().map(of);
    Ok(Json(StatusJson {
        name: counts.as_ref().map_or_else(|| node.settings().name.clone(), |counts| counts.name.clone()),
        kind: node.settings().kind.into_kind().as_str().into(),
        version: env!("CARGO_PKG_VERSION").into(),
        uptime_s: node.clock().now().running.as_secs(),
        listen: node.listening(),
        announce: node.announced().to_vec(),
        reachable: node.is_reachable(),
        reach: reach.as_str().into(),
        peers: counts.as_ref().map(|c| PeerCounts { paired: c.peers_paired, online: c.peers_online }),
        records: count(|c| c.records),
        fields: count(|c| c.fields),
        grants: counts.as_ref().map(|c| GrantCounts { given: c.grants_given, held: c.grants_held }),
        due: count(|c| c.due),
        older_than: counts.as_ref().map(|counts| counts.older_than.clone()).unwrap_or_default(),
        vault: if counts.is_some() || (is_brief || node.shard.is_some()) && !store.locked {
            "open".into()
        } else {
            "sealed".into()
        },
        store: StoreJson { engine: store.engine.into(), bytes: store.size_bytes },
        rss_bytes: process::resident_bytes(),
        index_bytes: api.index().try_lock().ok().and_then(|index| Some(index.as_ref()?.bytes())),
        process: std::process::id(),
        role: node.lease.role().to_owned(),
        shard: node.shard.as_ref().map_or(0, |shard| shard.number()),
        database_awaited_since: awaited.and_then(crate::api::time),
        gateway: api.kept::<GatewayUrl>().0.get().cloned(),
        last_problem,
    }))
}

/// The part of the status that needs the engine.
struct Asked {
    counts: Option<StatusView>,
    store: StoreState,
    reach: Reach,
    last_problem: Option<ProblemJson>,
}

async fn ask_engine(api: &Api, is_brief: bool) -> Result<Asked, Failure> {
    let node = api.node();
    let counted = if is_brief { None } else { Some(api.run(command::Status {}).await) };
    let counts = match counted {
        Some(Ok((counts, _))) => Some(counts),
        Some(Err(failure)) if failure.code != Code::Locked => return Err(failure),
        _ => None,
    };
    let store = node.engine().store().await.ok_or(NodeRefusal::Stopping {})?;
    let few = counts.as_ref().is_some_and(|counts| (1..=PEERS_LOOKED_AT_MAX).contains(&counts.peers_paired));
    let short = Space::under(node.home()).filter(|space| space.is_short() && node.shard.is_none());
    let last_problem = if let Some(space) = short {
        let id = if space.is_full() { "status-disk-full" } else { "status-disk-short" };
        Some(ProblemJson::of(id, &Facts::none(), node.clock().now().wall))
    } else if few {
        last_problem(api).await?
    } else {
        None
    };
    Ok(Asked { counts, store, reach: node.reach().await.0, last_problem })
}

async fn last_problem(api: &Api) -> Result<Option<ProblemJson>, Failure> {
    let (peers, _) = api.run(command::Peers {}).await?;
    let away = peers.into_iter().filter(|peer| !peer.online);
    let problems = away.filter_map(|peer| Some((peer.last_problem?, peer.peer)));
    let last = problems.max_by_key(|((_, at), _)| *at);
    Ok(last.map(|((id, at), peer)| ProblemJson { peer: Some(peer), ..ProblemJson::of(id, &Facts::none(), at) }))
}

/// Where the node listens.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ListeningJson {
    pub listen: Vec<String>,
    /// Whether others can reach it from their machines; not where this one has no network.
    pub reachable: bool,
}

/// Lets others reach this node from their machines, at once and from now on. What is lent stays as it is.
#[utoipa::path(post, path = "/v1/reachable", responses((status = 200, body = ListeningJson)))]
async fn let_others_reach(api: Api) -> Reply<ListeningJson> {
    let listen = api.node().to_its_end(|node| async move { node.let_others_reach().await }).await?;
    Ok(Json(ListeningJson { listen, reachable: api.node().is_reachable() }))
}

/// The node has stopped.
#[derive(Serialize, ToSchema)]
pub struct StoppedJson {
    stopped: bool,
}

/// Stops the node cleanly; answers when its store is closed.
#[utoipa::path(post, path = "/v1/stop", responses((status = 200, body = StoppedJson)))]
async fn stop(api: Api) -> Reply<StoppedJson> {
    api.node().stop().await?;
    Ok(Json(StoppedJson { stopped: true }))
}

/// Whether the keys are in memory.
#[derive(Serialize, ToSchema)]
pub struct VaultJson {
    /// `open` or `sealed`.
    vault: &'static str,
}

/// Wipes all keys from memory, until `unlock`. Links are closed, and commands are refused.
#[utoipa::path(post, path = "/v1/lock", responses((status = 200, body = VaultJson)))]
pub async fn lock(api: Api) -> Reply<VaultJson> {
    let node = api.node().clone();
    let locked = node.to_its_end(|node| async move {
        node.lock().await?;
        api.shown().clear();
        crate::features::mailboxes::wake(&api);
        crate::features::records::search::forget(&api).await;
        crate::features::customers::roster::forget(&api).await;
        Page::beside(&api).forget().await;
        Ok(())
    });
    locked.await?;
    Ok(Json(VaultJson { vault: "sealed" }))
}

/// What `POST /v1/unlock` takes: one of both, or nothing where the home has no passphrase.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct UnlockRequest {
    #[schema(value_type = Option<String>)]
    passphrase: Option<Secret>,
    /// The 24 words.
    #[schema(value_type = Option<String>)]
    phrase: Option<Secret>,
}

fn key(passphrase: Option<Secret>, phrase: Option<Secret>) -> Result<Key, Failure> {
    match (passphrase, phrase) {
        (Some(passphrase), None) => Ok(Key::Passphrase(passphrase.wiped())),
        (None, Some(phrase)) => Ok(Key::Phrase(phrase.wiped())),
        (None, None) => Ok(Key::None),
        (Some(_), Some(_)) => Err(bad_parameter("phrase", "does not go together with a passphrase")),
    }
}

/// Opens the vault again.
#[utoipa::path(post, path = "/v1/unlock", request_body = UnlockRequest, responses((status = 200, body = VaultJson)))]
async fn unlock(api: Api, inside: Option<Extension<Inside>>, Body(request): Body<UnlockRequest>) -> Reply<VaultJson> {
    // The page also comes here to end its idle screen, and to check the 24 words.
    if inside.is_none() {
        api.node().confirm_own_vault()?;
    }
    let key = key(request.passphrase, request.phrase)?;
    api.node().to_its_end(|node| async move { node.unlock(key).await }).await?;
    crate::features::collect::watcher::wake(&api);
    crate::features::mailboxes::wake(&api);
    crate::features::backups::schedule::wake(&api);
    crate::features::files::wake(&api);
    tokio::spawn(crate::features::customers::roster::prepare(api.clone()));
    tokio::spawn(crate::features::agents::summary::sweep(api.clone()));
    tokio::spawn(crate::features::records::search::prepare(api));
    Ok(Json(VaultJson { vault: "open" }))
}

/// What `POST /v1/passphrase` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PassphraseRequest {
    /// The present one.
    #[schema(value_type = Option<String>)]
    old: Option<Secret>,
    /// Or the 24 words, where the present one is forgotten.
    #[schema(value_type = Option<String>)]
    phrase: Option<Secret>,
    /// The next one; `null` for none.
    #[schema(value_type = Option<String>)]
    new: Option<Secret>,
}

/// How the vault is protected.
#[derive(Serialize, ToSchema)]
pub struct ProtectionJson {
    /// `passphrase` or `none`.
    protection: &'static str,
}

/// Changes the passphrase, or takes it away.
#[utoipa::path(post, path = "/v1/passphrase", request_body = PassphraseRequest,
    responses((status = 200, body = ProtectionJson)))]
async fn passphrase(api: Api, Body(request): Body<PassphraseRequest>) -> Reply<ProtectionJson> {
    let old = key(request.old, request.phrase)?;
    let new = request.new.map(Secret::wiped);
    let protection = if new.is_some() { "passphrase" } else { "none" };
    let page = Page::beside(&api);
    api.node()
        .to_its_end(|node| async move {
            node.change_passphrase(old, new.clone()).await?;
            if page.uses_keyring() {
                // An assistant can write that choice into `page.toml` itself.
                page.set_keyring(new.filter(|_| !node.gate().is_closed())).await;
            }
            Ok(())
        })
        .await?;
    Ok(Json(ProtectionJson { protection }))
}

/// A link to the page of this node.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct OpenedJson {
    /// Good once, for a minute.
    pub url: String,
}

/// Makes a link to the page: whoever follows it within a minute is let in.
#[utoipa::path(post, path = "/v1/open", responses((status = 200, body = OpenedJson)))]
async fn open(api: Api) -> Reply<OpenedJson> {
    Ok(Json(OpenedJson { url: Page::beside(&api).link().await? }))
}

/// What was looked at, and what to do about it.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct DoctorJson {
    pub checks: Vec<CheckJson>,
}

/// One thing that was looked at.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct CheckJson {
    pub name: String,
    pub ok: bool,
    /// In English.
    pub detail: String,
    /// In English; absent where nothing needs to be done.
    pub r#try: Option<String>,
    /// The key of these two lines in the message catalogues.
    pub id: String,
    #[schema(value_type = Object)]
    pub facts: Map<String, Value>,
}

impl CheckJson {
    /// Whether it names a defence that this system lacks. That passes, since nobody can mend it, but is not well.
    pub fn is_gap(&self) -> bool {
        self.id.starts_with("doctor-gap-")
    }

    /// Whether there is something to do. A home that was set up today passes without a backup, but needs one.
    pub fn needs_action(&self) -> bool {
        !self.ok || self.id == "doctor-backup-none"
    }
}

impl From<Check> for CheckJson {
    fn from(check: Check) -> Self {
        let (detail, attempt) = messages::english(check.id, &check.facts.clone().into());
        Self {
            name: check.name.into(),
            ok: check.ok,
            detail,
            r#try: (!check.ok).then_some(attempt),
            id: check.id.into(),
            facts: facts(&check.facts),
        }
    }
}

/// Looks at home, vault, store, logs, clock and network. Reads the whole store: it takes a while where there is much.
#[utoipa::path(get, path = "/v1/doctor", responses((status = 200, body = DoctorJson)))]
async fn examine(api: Api) -> Reply<DoctorJson> {
    let mut checks = doctor::examine(api.node()).await;
    checks.extend(allod_core::daemon::node::blocking(|| Ok(doctor::examine_defences())).await?);
    if api.node().lease.confirm().is_ok() {
        checks.extend(crate::features::mirror::routes::examine(&api).await);
        checks.extend(crate::features::backups::routes::examine(&api).await);
        checks.extend(crate::features::limits::routes::examine(&api).await);
        checks.extend(crate::features::review::routes::examine(&api).await);
        checks.extend(damaged_company(&api).await);
    }
    Ok(Json(DoctorJson { checks: checks.into_iter().map(CheckJson::from).collect() }))
}

/// A shard whose shared rows are damaged serves nobody. The other checks ask the engine directly, and miss that.
async fn damaged_company(api: &Api) -> Option<Check> {
    const PATIENCE: Duration = Duration::from_secs(1);
    api.shards()?;
    let asking = api.run(command::SomePeers { after: None, limit: 1 });
    let failure = tokio::time::timeout(PATIENCE, asking).await.ok()?.err()?;
    (failure.id == "node-database-damaged").then_some(Check {
        name: "shard",
        ok: false,
        id: failure.id,
        facts: failure.facts,
    })
}

/// Runs the doctor's checks from the command line, on a home in which no node runs.
#[must_use]
pub fn examine_offline(home: &std::path::Path) -> Value {
    let checks = doctor::examine_offline(home).into_iter().chain(doctor::examine_defences());
    let checks = checks.map(CheckJson::from).collect();
    serde_json::to_value(DoctorJson { checks }).unwrap_or_default()
}
