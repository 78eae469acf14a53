//! The assistants' sockets, one for each.
//!
//! A socket identifies its caller, and serves only the four tools. Each has its own folder, which
//! remains while the node is stopped, so a sandbox can mount that folder once.

use std::{collections::BTreeMap, fs, sync::Mutex};

use allod_handlers::server::Api;
use allod_platform::home::{create_directory, own_user};
use allod_protocol::sharing::agent::AgentId;
use allod_runtime::{
    assistant_folders::{SOCKET, list_folders, socket_path},
    failure::Failure,
    system::{locked, wait_for_flag},
};
use tokio::task::AbortHandle;

use crate::{
    HasNode,
    server::socket::{ClientLimits, Socket, serve},
};

/// Concurrent calls of one assistant. Further calls wait, so that it can't crowd out the person's
/// own commands.
const CONNECTIONS_MAX: usize = 8;

/// The task that serves each assistant's socket.
#[derive(Default)]
struct SocketTasks(Mutex<BTreeMap<AgentId, AbortHandle>>);

/// Opens a socket for each assistant, and spawns a task that updates the sockets whenever the list
/// of assistants changes, until the node stops.
pub fn start(api: Api) {
    let mut agents = api.node().gate.agents.subscribe();
    let stopping = api.stopping();
    let refresh = move || {
        if let Err(failure) = update(&api) {
            tracing::warn!(id = failure.id, "an assistant's socket can't be opened");
        }
    };

    refresh();
    tokio::spawn(async move {
        loop {
            tokio::select! {
            Ok(()) = agents.changed() => refresh(),
                () = wait_for_flag(stopping.clone()) => break,
            }
        }
    });
}

/// Opens missing sockets, and removes those that belong to no assistant.
///
/// # Errors
/// If an assistant's folder can't be created, or its socket can't be bound.
pub fn update(api: &Api) -> Result<(), Failure> {
    let home = &api.node().home;
    let tasks = api.state::<SocketTasks>();
    let mut tasks = locked(&tasks.0);
    let agents = api.node().gate.agents.borrow().clone();

    tasks.retain(|id, task| {
        let is_serving = agents.contains(id) && socket_path(home, *id).exists();
        if !is_serving {
            task.abort();
        }
        is_serving
    });

    for folder in list_folders(home) {
        let is_in_use = agents.iter().any(|id| folder.ends_with(id.short()));
        if !is_in_use {
            let _ = fs::remove_file(folder.join(SOCKET));
            let _ = fs::remove_dir(folder);
        }
    }

    for id in agents {
        if tasks.contains_key(&id) {
            continue;
        }

        let folder = home.join(id.short());
        create_directory(&folder).map_err(|error| Failure::io(&folder, &error))?;
        let socket = Socket::bind(&socket_path(home, id))?;

        let tools = crate::assistants::tools::router(api.clone(), id);
        let limits = ClientLimits {
            connections_max: CONNECTIONS_MAX,
            file_max_bytes: 0,
            ..ClientLimits::default()
        };
        let task = tokio::spawn(serve(socket, own_user(), tools, limits, api.stopping()));
        tasks.insert(id, task.abort_handle());
    }
    Ok(())
}
