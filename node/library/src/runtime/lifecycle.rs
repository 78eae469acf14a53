//! Routes that show, stop, lock, unlock and check the node.

use std::sync::{Arc, atomic::Ordering};

use allod_api::{
    ChangePassphrase, DoctorJson, GrantCounts, LetOthersReach, ListeningJson, Lock, NodeReach,
    PeerCounts, ProblemJson, ProtectionJson, RunDoctor, Secret, ShowStatus, StatusJson, Stop,
    StoppedJson, StoreJson, Time, Unlock, VaultJson, VaultProtection, VaultState, Word,
};
use allod_daemon::{
    HasNode, Node, doctor,
    handle::StoreState,
    server::{gate::InternalRequest, socket::GatewayUrl},
};
use allod_data_folder::{revocation_mark, vault_file::VaultSecret};
use allod_handlers::{
    pairing::{check_ins::Previews, routes::LastViews},
    peers::problem_json,
    server::{Api, Reply, Routes, bad_parameter},
};
use allod_messages::doctor::report;
use allod_platform::process;
use allod_protocol::{
    model::refusal::Code,
    step::command::{self, StatusView},
};
use allod_runtime::{
    disk_space::DiskSpace,
    doctor::Check,
    failure::{Failure, NodeRefusal},
};
use allod_store::postgres::PostgresStore;
use axum::Extension;

use super::process::process_of;

/// `status` looks for peer problems only up to this many peers. It is called often, and a company
/// may have 100,000.
const PEERS_SCANNED_MAX: u64 = 64;

/// The routes about the node itself.
pub fn routes() -> Routes {
    routes!(
        "node",
        [
            status,
            let_others_reach,
            stop,
            lock,
            unlock,
            passphrase,
            examine
        ]
    )
}

/// Handles `ShowStatus`. It also answers while the node is locked or does not hold its shard's
/// lease, but then without the counts.
async fn status(api: Api, request: ShowStatus) -> Reply<StatusJson> {
    let node = api.node();
    let is_brief = request.brief;
    // The engine of a shard may hang on its database, so the wait ends when the lease lapses.
    let engine_status = tokio::select! {
        biased;
        _ = node.lease.wait_until_lapsed() => None,
        engine_status = query_engine_status(&api, is_brief) => Some(engine_status),
    };
    let EngineStatus {
        counts,
        store,
        reach,
        last_problem,
    } = match engine_status {
        Some(engine_status) if node.lease.confirm().is_ok() => engine_status?,
        _ => EngineStatus::without_lease(node),
    };
    let counts = counts.as_ref();

    // A brief status has no counts, and neither has a shard that waits for its database.
    let may_lack_counts = is_brief || node.shard.is_some();
    let vault = if counts.is_some() || (may_lack_counts && !store.locked) {
        VaultState::Open
    } else {
        VaultState::Sealed
    };
    // This is the time since which the database has not answered, if it is down.
    let awaited = node
        .lease
        .database_outage()
        .map(|silent| node.clock.now().wall.before(silent));

    Ok(StatusJson {
        name: counts
            .map_or(&node.settings.name, |counts| &counts.name)
            .clone(),
        kind: node.settings.kind.into_kind().into(),
        version: env!("CARGO_PKG_VERSION").into(),
        uptime_s: node.clock.now().running.as_secs(),
        listen: node.bound_addresses(),
        announce: node.announced(),
        reachable: node.is_reachable(),
        reach: reach.into(),
        outside: node.outside_status(reach),
        peers: counts.map(|counts| PeerCounts {
            paired: counts.peers_paired,
            online: counts.peers_online,
        }),
        records: counts.map(|counts| counts.records),
        fields: counts.map(|counts| counts.fields),
        grants: counts.map(|counts| GrantCounts {
            given: counts.grants_given,
            held: counts.grants_held,
        }),
        due: counts.map(|counts| counts.due),
        quiet: false,
        moving: api.is_retired(),
        older_than: counts
            .map(|counts| counts.older_than.clone())
            .unwrap_or_default(),
        vault: vault.into(),
        revocation_waits: vault == VaultState::Sealed && revocation_mark::is_set(&node.home),
        replaced: process_of(&api).is_replaced(),
        store: StoreJson {
            engine: store.engine.into(),
            bytes: store.size_bytes,
        },
        rss_bytes: process::resident_bytes(),
        index_bytes: allod_handlers::index::peek(&api, allod_search::Index::size_bytes),
        process: std::process::id(),
        role: Word::parse(node.lease.role()),
        shard: node.shard.as_ref().map_or(0, |shard| shard.number()),
        database_awaited_since: awaited.and_then(Time::unless_never),
        gateway: api.state::<GatewayUrl>().0.get().cloned(),
        demo: process_of(&api).is_demo(),
        last_problem,
    })
}

/// The part of the status that needs the engine.
struct EngineStatus {
    counts: Option<StatusView>,
    store: StoreState,
    reach: NodeReach,
    last_problem: Option<ProblemJson>,
}

impl EngineStatus {
    /// The status of a shard's node that does not hold the lease, and so can't ask the engine.
    fn without_lease(node: &Node) -> Self {
        let store = StoreState {
            engine: PostgresStore::ENGINE,
            size_bytes: 0,
            locked: node.lease.is_standby(),
        };
        Self {
            counts: None,
            store,
            reach: NodeReach::None,
            last_problem: None,
        }
    }
}

/// Asks the engine for its part of the status. A brief status leaves out the counts.
async fn query_engine_status(api: &Api, is_brief: bool) -> Result<EngineStatus, Failure> {
    let node = api.node();
    let counts = if is_brief {
        None
    } else {
        match api.run(command::Status {}).await {
            Ok((counts, _)) => Some(counts),
            Err(failure) if failure.code == Code::Locked => None,
            Err(failure) => return Err(failure),
        }
    };
    let store = node
        .engine
        .store_state()
        .await
        .ok_or(NodeRefusal::Stopping {})?;

    let has_few_peers = counts
        .as_ref()
        .is_some_and(|counts| (1..=PEERS_SCANNED_MAX).contains(&counts.peers_paired));
    let last_problem = match disk_problem(node) {
        Some(problem) => Some(problem),
        None if has_few_peers => last_peer_problem(api).await?,
        None => None,
    };

    let (reach, _silent_relays) = node.reach().await;
    Ok(EngineStatus {
        counts,
        store,
        reach,
        last_problem,
    })
}

/// Reports a disk that is full or nearly so. A shard's rows are not on this disk.
fn disk_problem(node: &Node) -> Option<ProblemJson> {
    let space = DiskSpace::measure(&node.home)?;
    if !space.is_low() || node.shard.is_some() {
        return None;
    }

    let id = if space.is_full() {
        "status-disk-full"
    } else {
        "status-disk-short"
    };
    Some(problem_json(id, node.clock.now().wall))
}

/// The most recent problem among the peers that are offline.
async fn last_peer_problem(api: &Api) -> Result<Option<ProblemJson>, Failure> {
    let peers = api.output(command::Peers {}).await?;
    let offline = peers.into_iter().filter(|peer| !peer.online);
    let problems = offline.filter_map(|peer| Some((peer.last_problem?, peer.peer)));
    let last = problems.max_by_key(|((_, at), _)| *at);
    Ok(last.map(|((id, at), peer)| ProblemJson {
        peer: Some(peer),
        ..problem_json(id, at)
    }))
}

/// Makes the node listen on all interfaces, so that other machines can reach it. Returns the listen
/// addresses.
async fn let_others_reach(api: Api, _: LetOthersReach) -> Reply<ListeningJson> {
    let listen = api
        .node()
        .run_to_completion(|node| async move { node.listen_on_all_interfaces().await })
        .await?;
    Ok(ListeningJson {
        listen,
        reachable: api.node().is_reachable(),
    })
}

async fn stop(api: Api, _: Stop) -> Reply<StoppedJson> {
    api.node().stop().await?;
    Ok(StoppedJson { stopped: true })
}

/// Locks the node, and drops what the features cache of the person's data.
async fn lock(api: Api, _: Lock) -> Reply<VaultJson> {
    let node = api.node().clone();
    let locking = node.run_to_completion(|node| async move {
        allod_daemon::daily_backups::catch_up(&api).await;
        node.lock().await?;
        api.state::<LastViews>().clear();
        api.state::<Previews>().clear();
        allod_handlers::index::wipe(&api).await;
        for wipe in api.hooks(|logic| logic.wipe) {
            wipe(&api).await;
        }
        process_of(&api).clear_personal_data(&api).await;
        Ok(())
    });
    locking.await?;
    Ok(VaultJson {
        vault: VaultState::Sealed.into(),
    })
}

/// The key to the vault that a request offers: a passphrase, the recovery phrase of 24 words, or
/// nothing. Both at once are refused.
fn parse_key(passphrase: Option<Secret>, phrase: Option<Secret>) -> Result<VaultSecret, Failure> {
    match (passphrase, phrase) {
        (Some(passphrase), None) => Ok(VaultSecret::Passphrase(passphrase.into_zeroizing())),
        (None, Some(phrase)) => Ok(VaultSecret::Phrase(phrase.into_zeroizing())),
        (None, None) => Ok(VaultSecret::None),
        (Some(_), Some(_)) => Err(bad_parameter(
            "phrase",
            "does not go together with a passphrase",
        )),
    }
}

/// Opens the vault with a passphrase or the recovery phrase, and wakes the background tasks that
/// rest while it is locked. `inside` is set if the request comes from this process, as the page's
/// do.
async fn unlock(
    api: Api,
    inside: Option<Extension<InternalRequest>>,
    request: Unlock,
) -> Reply<VaultJson> {
    // The page also comes here to end its idle screen, and to check the 24 words.
    if inside.is_none() {
        api.node().require_local_vault()?;
    }

    let key = parse_key(request.passphrase, request.phrase)?;
    api.node()
        .run_to_completion(|node| async move { node.unlock(key).await })
        .await?;

    wake_features(&api);
    Ok(VaultJson {
        vault: VaultState::Open.into(),
    })
}

/// Wakes the features that rest while the node is locked or retired.
pub(super) fn wake_features(api: &Api) {
    for wake in api.hooks(|logic| logic.wake) {
        wake(api);
    }
}

/// Changes the vault's passphrase, or removes it if the request has no new one. If the page keeps
/// the passphrase in the system's keyring, that copy is updated.
async fn passphrase(api: Api, request: ChangePassphrase) -> Reply<ProtectionJson> {
    let old = parse_key(request.old, request.phrase)?;
    let new = request.next.map(Secret::into_zeroizing);
    let protection = if new.is_some() {
        VaultProtection::Passphrase
    } else {
        VaultProtection::None
    };

    let keyring = Arc::clone(process_of(&api));
    api.node()
        .run_to_completion(|node| async move {
            node.change_passphrase(old, new.clone()).await?;
            if keyring.uses_keyring() {
                // While an assistant is connected, the passphrase is not stored: an assistant could
                // have turned the keyring on in `page.toml` itself.
                let stored = if node.gate.is_closed() { None } else { new };
                keyring.set_keyring(stored).await;
            }
            Ok(())
        })
        .await?;
    Ok(ProtectionJson {
        protection: protection.into(),
    })
}

/// Runs the doctor's checks. Those of the features are skipped while the node does not hold its
/// shard's lease.
async fn examine(api: Api, _: RunDoctor) -> Reply<DoctorJson> {
    let mut checks = doctor::examine(api.node()).await;
    let defences =
        allod_runtime::computer::blocking(|| Ok(allod_data_folder::doctor::examine_defences()));
    checks.extend(defences.await?);
    if process_of(&api).is_replaced() {
        checks.push(Check::problem("node", "status-replaced"));
    }
    let is_locked = !api.node().gate.is_unlocked.load(Ordering::Relaxed);
    if is_locked && revocation_mark::is_set(&api.node().home) {
        checks.push(Check::problem("peers", "status-revocation-waits"));
    }

    if api.node().lease.confirm().is_ok() {
        for examine in api.hooks(|logic| logic.examine) {
            checks.extend(examine(&api).await);
        }
        checks.extend(super::limits::check_limits(&api).await);
    }
    Ok(report(checks))
}
