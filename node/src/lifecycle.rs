//! Routes that show, stop, lock, unlock and check the node.

use std::{sync::OnceLock, time::Duration};

use allod_api::{
    ChangePassphrase, DoctorJson, GrantCounts, LetOthersReach, ListeningJson, Lock, NodeReach,
    OpenPage, OpenedJson, PeerCounts, ProblemJson, ProtectionJson, RunDoctor, Secret, ShowStatus,
    StatusJson, Stop, StoppedJson, StoreJson, Time, Unlock, VaultJson, VaultState, Word,
};
use allod_app::{
    pairing::routes::LastViews,
    peers::problem_json,
    server::{Api, Reply, Routes, bad_parameter},
};
use allod_company::shards::HasShards;
use allod_core::{
    disk_space::Space,
    doctor::Check,
    failure::{Failure, NodeRefusal},
};
use allod_daemon::{
    HasNode, doctor,
    handle::StoreState,
    server::{gate::Inside, socket::GatewayUrl},
};
use allod_home::vault_file::Key;
use allod_messages::doctor::report;
use allod_page::framework::Page;
use allod_platform::process;
use allod_protocol::{
    model::refusal::Code,
    step::command::{self, StatusView},
};
use allod_store::postgres::PostgresStore;
use axum::Extension;

/// `status` looks for peer problems only up to this many peers. It is called often, and a vendor
/// may have 100,000.
const PEERS_LOOKED_AT_MAX: u64 = 64;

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
            examine,
            open
        ]
    )
}

async fn status(api: Api, request: ShowStatus) -> Reply<StatusJson> {
    let node = api.node();
    let is_brief = request.brief;
    let asked = tokio::select! {
        biased;
        _ = node.lease.lapsed() => None,
        asked = ask_engine(&api, is_brief) => Some(asked),
    };
    let EngineStatus {
        counts,
        store,
        reach,
        last_problem,
    } = match asked {
        Some(asked) if node.lease.confirm().is_ok() => asked?,
        _ => {
            let store = StoreState {
                engine: PostgresStore::ENGINE,
                size_bytes: 0,
                locked: node.lease.is_standby(),
            };
            EngineStatus {
                counts: None,
                store,
                reach: NodeReach::None,
                last_problem: None,
            }
        }
    };

    let awaited = node
        .lease
        .awaits_database_for()
        .map(|silent| node.clock.now().wall.before(silent));
    let count = |of: fn(&StatusView) -> u64| counts.as_ref().map(of);
    Ok(StatusJson {
        name: counts
            .as_ref()
            .map_or_else(|| node.settings.name.clone(), |counts| counts.name.clone()),
        kind: node.settings.kind.into_kind().into(),
        version: env!("CARGO_PKG_VERSION").into(),
        uptime_s: node.clock.now().running.as_secs(),
        listen: node.listening(),
        announce: node.announced(),
        reachable: node.is_reachable(),
        reach: reach.into(),
        outside: node.seen_from_outside(reach),
        peers: counts.as_ref().map(|c| PeerCounts {
            paired: c.peers_paired,
            online: c.peers_online,
        }),
        records: count(|c| c.records),
        fields: count(|c| c.fields),
        grants: counts.as_ref().map(|c| GrantCounts {
            given: c.grants_given,
            held: c.grants_held,
        }),
        due: count(|c| c.due),
        older_than: counts
            .as_ref()
            .map(|counts| counts.older_than.clone())
            .unwrap_or_default(),
        vault: if counts.is_some() || (is_brief || node.shard.is_some()) && !store.locked {
            VaultState::Open.into()
        } else {
            VaultState::Sealed.into()
        },
        store: StoreJson {
            engine: store.engine.into(),
            bytes: store.size_bytes,
        },
        rss_bytes: process::resident_bytes(),
        index_bytes: allod_app::index::peek(&api, allod_core::index::Index::bytes),
        process: std::process::id(),
        role: Word::parse(node.lease.role()),
        shard: node.shard.as_ref().map_or(0, |shard| shard.number()),
        database_awaited_since: awaited.and_then(Time::unless_never),
        gateway: api.kept::<GatewayUrl>().0.get().cloned(),
        demo: page_of(&api).host().is_demo(),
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

async fn ask_engine(api: &Api, is_brief: bool) -> Result<EngineStatus, Failure> {
    let node = api.node();
    let counted = if is_brief {
        None
    } else {
        Some(api.run(command::Status {}).await)
    };
    let counts = match counted {
        Some(Ok((counts, _))) => Some(counts),
        Some(Err(failure)) if failure.code != Code::Locked => return Err(failure),
        _ => None,
    };
    let store = node.engine.store().await.ok_or(NodeRefusal::Stopping {})?;
    let few = counts
        .as_ref()
        .is_some_and(|counts| (1..=PEERS_LOOKED_AT_MAX).contains(&counts.peers_paired));
    let short = Space::under(&node.home).filter(|space| space.is_short() && node.shard.is_none());

    let last_problem = if let Some(space) = short {
        let id = if space.is_full() {
            "status-disk-full"
        } else {
            "status-disk-short"
        };
        Some(problem_json(id, node.clock.now().wall))
    } else if few {
        last_problem(api).await?
    } else {
        None
    };

    Ok(EngineStatus {
        counts,
        store,
        reach: node.reach().await.0,
        last_problem,
    })
}

async fn last_problem(api: &Api) -> Result<Option<ProblemJson>, Failure> {
    let peers = api.output(command::Peers {}).await?;
    let away = peers.into_iter().filter(|peer| !peer.online);
    let problems = away.filter_map(|peer| Some((peer.last_problem?, peer.peer)));
    let last = problems.max_by_key(|((_, at), _)| *at);
    Ok(last.map(|((id, at), peer)| ProblemJson {
        peer: Some(peer),
        ..problem_json(id, at)
    }))
}

async fn let_others_reach(api: Api, _: LetOthersReach) -> Reply<ListeningJson> {
    let listen = api
        .node()
        .to_its_end(|node| async move { node.let_others_reach().await })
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

pub async fn lock(api: Api, _: Lock) -> Reply<VaultJson> {
    let node = api.node().clone();
    let locked = node.to_its_end(|node| async move {
        node.lock().await?;
        api.kept::<LastViews>().clear();
        allod_person::mailboxes::wake(&api);
        allod_person::letters::own_reply::forget_attachments(&api).await;
        allod_app::books::forget(&api).await;
        allod_company::customers::roster::forget(&api).await;
        page_of(&api).forget().await;
        Ok(())
    });
    locked.await?;
    Ok(VaultJson {
        vault: VaultState::Sealed.into(),
    })
}

fn key(passphrase: Option<Secret>, phrase: Option<Secret>) -> Result<Key, Failure> {
    match (passphrase, phrase) {
        (Some(passphrase), None) => Ok(Key::Passphrase(passphrase.wiped())),
        (None, Some(phrase)) => Ok(Key::Phrase(phrase.wiped())),
        (None, None) => Ok(Key::None),
        (Some(_), Some(_)) => Err(bad_parameter(
            "phrase",
            "does not go together with a passphrase",
        )),
    }
}

async fn unlock(api: Api, inside: Option<Extension<Inside>>, request: Unlock) -> Reply<VaultJson> {
    // The page also comes here to end its idle screen, and to check the 24 words.
    if inside.is_none() {
        api.node().confirm_own_vault()?;
    }

    let key = key(request.passphrase, request.phrase)?;
    api.node()
        .to_its_end(|node| async move { node.unlock(key).await })
        .await?;
    allod_person::collect::watcher::wake(&api);
    allod_person::letters::move_plan::wake(&api);
    allod_person::mailboxes::wake(&api);
    allod_daemon::daily_backups::schedule::wake(&api);
    allod_app::files::wake(&api);
    allod_app::pairing::retrying::wake(&api);
    tokio::spawn(allod_company::customers::roster::prepare(api.clone()));
    tokio::spawn(allod_daemon::assistants::summary::sweep(api.clone()));
    tokio::spawn(allod_app::books::prepare(api));
    Ok(VaultJson {
        vault: VaultState::Open.into(),
    })
}

async fn passphrase(api: Api, request: ChangePassphrase) -> Reply<ProtectionJson> {
    let old = key(request.old, request.phrase)?;
    let new = request.next.map(Secret::wiped);
    let protection = if new.is_some() { "passphrase" } else { "none" }.to_owned();
    let page = page_of(&api);
    api.node()
        .to_its_end(|node| async move {
            node.change_passphrase(old, new.clone()).await?;
            if page.uses_keyring() {
                // An assistant can write that choice into `page.toml` itself.
                let kept = if node.gate.is_closed() { None } else { new };
                page.set_keyring(kept).await;
            }
            Ok(())
        })
        .await?;
    Ok(ProtectionJson { protection })
}

async fn open(api: Api, _: OpenPage) -> Reply<OpenedJson> {
    Ok(OpenedJson {
        url: page_of(&api).link().await?,
    })
}

async fn examine(api: Api, _: RunDoctor) -> Reply<DoctorJson> {
    let mut checks = doctor::examine(api.node()).await;
    checks.extend(
        allod_core::computer::blocking(|| Ok(allod_home::doctor::examine_defences())).await?,
    );
    if api.node().lease.confirm().is_ok() {
        checks.extend(allod_company::mirror::routes::examine(&api).await);
        if api.is_company() {
            // The checks above have already named a lock or an unreadable store.
            checks.extend(
                allod_company::checks::examine(&api)
                    .await
                    .unwrap_or_default(),
            );
        } else {
            checks.extend(allod_daemon::daily_backups::routes::examine(&api).await);
        }

        checks.extend(crate::limits::examine(&api).await);
        checks.extend(allod_company::review::examine(&api).await);
        checks.extend(damaged_company(&api).await);
    }
    Ok(report(checks))
}

/// A shard whose shared rows are damaged serves nobody. The other checks ask the engine directly,
/// and miss that.
async fn damaged_company(api: &Api) -> Option<Check> {
    const PATIENCE: Duration = Duration::from_secs(1);
    api.shards()?;
    let asking = api.run(command::SomePeers {
        after: None,
        limit: 1,
    });
    let failure = tokio::time::timeout(PATIENCE, asking).await.ok()?.err()?;
    (failure.id == "node-database-damaged").then_some(Check::failed("shard", failure))
}

/// The page of the node that serves this API.
fn page_of(api: &Api) -> Page {
    api.kept::<OnceLock<Page>>()
        .get()
        .cloned()
        .expect("`control::router` sets it before any route runs")
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use allod_protocol::{model::id::InvitationId, step::command::PairingStage};

    use super::*;
    use crate::fixtures::TestHome;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn a_locked_node_forgets_the_words_that_it_showed() {
        let home = TestHome::new(None);
        let daemon = home.start(&Default::default(), None).await;
        let api = allod_daemon::api(
            Arc::clone(daemon.node()),
            allod_daemon::hooks::HOOKS,
            Default::default(),
        );
        api.kept::<OnceLock<Page>>()
            .get_or_init(|| Page::of(&home.dir(), Default::default(), &allod_page::Computer));
        let shown = api.kept::<LastViews>();
        let id = InvitationId::from_bytes([1; 16]);
        let mut view = shown.last(id, PairingStage::Comparing);
        view.words = vec!["abaca".to_owned()];
        shown.keep(id, &view);
        drop(lock(api.clone(), Lock::new()).await.unwrap());
        assert!(shown.last(id, PairingStage::Comparing).words.is_empty());
    }
}
