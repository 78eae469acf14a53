//! The mirror, which stores what customers lend in a company's own PostgreSQL database.
//!
//! It is a system like any other: it follows the feed, makes each person's rows equal to what they
//! lend, and confirms that after the database has committed. Until then no purge is confirmed to a
//! customer. This module starts and stops the worker, and changes its settings while it is stopped.
//!
//! A node writes and removes only its own customers' rows, so several can share a database.

mod database;
mod reader;
pub mod routes;
mod rows;
mod schema;
mod worker;

use std::{sync::Arc, time::Duration};

use allod_api::{MirrorJson, MirrorState};
use allod_daemon::HasNode;
use allod_handlers::server::{Api, Reply};
use allod_protocol::{
    back_office::systems::{ListSystems, MIRROR},
    model::{database::DatabaseUrl, refusal::Refusal},
};
use allod_runtime::failure::{Failure, NodeRefusal};
use allod_shop_engine::mirror::{MirrorView, ReadMirror, RemoveMirror, SetMirror};
use allod_store::postgres::{DatabaseTarget, Fault};
use tokio::{sync::Mutex, task::JoinHandle, time::timeout};

use self::{
    database::{Database, OldCopies, leave_database},
    worker::Health,
};

/// How long [`probe_status`] waits for the database.
const CHECK_TIMEOUT: Duration = Duration::from_secs(5);

/// The worker's task. Whoever changes the settings holds the lock.
#[derive(Default)]
struct WorkerTask(Mutex<Option<JoinHandle<()>>>);

/// Starts the worker of a company's node. It waits while the node is locked, and ends if no mirror
/// is set.
pub async fn start(api: Api) {
    if api.is_company() {
        let worker = api.state::<WorkerTask>();
        worker
            .0
            .lock()
            .await
            .get_or_insert_with(|| spawn_worker(&api));
    }
}

/// Creates the schema in this database, and fills it from now on. Another database is emptied
/// first.
///
/// Returns whether copies may be left in that other one. The caller must let this run to its end.
///
/// # Errors
/// If the URL is wrong or its database can't be written to, or if the other one can't be emptied
/// and its copies are not declared gone. Nothing has changed then.
async fn set_database(api: &Api, url: DatabaseUrl, old_copies: OldCopies) -> Reply<bool> {
    let node = api.node();
    let worker = api.state::<WorkerTask>();
    let mut task = worker.0.lock().await;
    let before = api.output(ReadMirror).await?;
    let target = DatabaseTarget::parse(&url).map_err(|fault| NodeRefusal::MirrorBadUrl {
        fault: fault.as_str().to_owned(),
    })?;
    let mut database = Database::connect(&target, &before.node, node).await?;
    database.dry_run().await?;
    let name = target.name();
    let has_other_database = before.database.as_ref().is_some_and(|old| *old != name);

    let setting = async {
        let may_be_left = if has_other_database {
            empty_former_database(api, &before, old_copies).await?
        } else {
            false
        };
        database.create_schema().await?;
        api.run(SetMirror {
            database: name,
            url,
        })
        .await?;
        Ok(may_be_left)
    };
    with_worker_stopped(api, &mut task, setting).await
}

/// Empties the database of this node's rows, and removes the mirror.
///
/// Returns whether copies may be left there. The caller must let this run to its end.
///
/// # Errors
/// If there is no mirror, or if it can't be emptied and its copies are not declared gone.
async fn remove_database(api: &Api, old_copies: OldCopies) -> Reply<bool> {
    let worker = api.state::<WorkerTask>();
    let mut task = worker.0.lock().await;
    let before = api.output(ReadMirror).await?;
    if before.database.is_none() {
        return Err(Refusal::NoMirror {}.into());
    }

    let removing = async {
        let may_be_left = empty_former_database(api, &before, old_copies).await?;
        api.run(RemoveMirror).await?;
        Ok(may_be_left)
    };
    with_worker_stopped(api, &mut task, removing).await
}

/// Empties the database that the mirror leaves. Returns whether copies may be left there.
async fn empty_former_database(
    api: &Api,
    mirror: &MirrorView,
    old_copies: OldCopies,
) -> Reply<bool> {
    let Some(url) = &mirror.url else {
        return match old_copies {
            OldCopies::DeclaredGone => Ok(true),
            OldCopies::MustBeRemoved => Err(Refusal::MirrorNeedsUrl {}.into()),
        };
    };

    leave_database(url, &mirror.node, api.node(), old_copies)
        .await
        .map_err(not_emptied_failure)
}

/// The state as the worker last saw it, or `None` if there is no mirror. It does not call the
/// database.
///
/// # Errors
/// If the node is locked or belongs to a person.
pub(crate) async fn last_status(api: &Api) -> Reply<Option<MirrorJson>> {
    let node = api.node();
    let mirror = node.engine.output(ReadMirror).await?;
    let Some(database) = mirror.database else {
        return Ok(None);
    };

    let systems = node.engine.output(ListSystems).await?;
    let Some(system) = systems.iter().find(|view| view.system.name == MIRROR) else {
        return Ok(None);
    };

    let due = system.behind;
    let locked = system.system.except.len() as u64;
    let is_filled = mirror.progress.is_some_and(|progress| progress.is_filled);
    let state = if mirror.url.is_none() {
        MirrorState::NeedsUrl
    } else if !is_filled {
        MirrorState::Filling
    } else if due + locked > 0 {
        MirrorState::Behind
    } else {
        MirrorState::Current
    };

    let lag = system
        .oldest
        .map_or(Duration::ZERO, |oldest| api.now().since(oldest));
    let mut status = MirrorJson {
        state: state.into(),
        due: due.max(locked),
        locked,
        lag_s: lag.as_secs(),
        database: database.location,
        fault: None,
        sqlstate: None,
        left_copies: None,
    };

    if let Some(fault) = &*api.state::<Health>().fault.borrow() {
        mark_down(&mut status, fault);
    }
    Ok(Some(status))
}

/// Like [`last_status`], but has the worker look at the database first, and waits up to five seconds for
/// that.
///
/// # Errors
/// If the node is locked or belongs to a person.
async fn probe_status(api: &Api) -> Reply<Option<MirrorJson>> {
    let Some(before) = last_status(api).await? else {
        return Ok(None);
    };
    if before.state == MirrorState::NeedsUrl {
        return Ok(Some(before));
    }

    let health = api.state::<Health>();
    let mut attempts = health.fault.subscribe();
    health.probe_requested.notify_one();
    let is_silent = timeout(CHECK_TIMEOUT, attempts.changed()).await.is_err();
    let mut status = last_status(api).await?;

    // A worker that has work may only be busy with it.
    if is_silent
        && before.state == MirrorState::Current
        && let Some(status) = &mut status
    {
        mark_down(status, &Fault::Silent);
    }
    Ok(status)
}

/// Stops the worker, does work that must not race with it, and starts it again whatever the
/// outcome.
async fn with_worker_stopped(
    api: &Api,
    task: &mut Option<JoinHandle<()>>,
    work: impl Future<Output = Reply<bool>>,
) -> Reply<bool> {
    if let Some(running) = task.take() {
        running.abort();
        let _ = running.await;
    }

    let outcome = work.await;
    if outcome.is_ok() {
        api.state::<Health>().reset();
    }

    *task = Some(spawn_worker(api));
    outcome
}

fn spawn_worker(api: &Api) -> JoinHandle<()> {
    tokio::spawn(worker::run(Arc::clone(api.node()), api.state()))
}

fn not_emptied_failure(fault: Fault) -> Failure {
    NodeRefusal::MirrorNotEmptied {
        fault: fault.kind().to_owned(),
        sqlstate: fault.sqlstate().to_owned(),
    }
    .into()
}

fn mark_down(status: &mut MirrorJson, fault: &Fault) {
    status.state = MirrorState::Down.into();
    status.fault = Some(fault.kind().to_owned());
    status.sqlstate = Some(fault.sqlstate().to_owned()).filter(|code| !code.is_empty());
}
