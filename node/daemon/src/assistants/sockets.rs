//! The assistants' sockets, one for each.
//!
//! A socket identifies its caller, and serves only the four tools. Each has its own folder, which
//! remains while the node is stopped, so a sandbox can mount that folder once.

use std::{collections::BTreeMap, fs, sync::Mutex};

use allod_app::server::Api;
use allod_core::{
    assistant_folders::{SOCKET, folders, socket_path},
    failure::Failure,
    system::{locked, reached},
};
use allod_platform::home::{create_directory, own_user};
use allod_protocol::sharing::agent::AgentId;
use tokio::task::AbortHandle;

use crate::{
    HasNode,
    server::socket::{Pace, Socket, serve},
};

/// Concurrent calls of one assistant. Further calls wait, so that it can't crowd out the person's
/// own commands.
const CONNECTIONS_MAX: usize = 8;

#[derive(Default)]
struct Served(Mutex<BTreeMap<AgentId, AbortHandle>>);

/// Opens the sockets now, and keeps them in line with the assistants until the node stops.
pub fn start(api: Api) {
    let mut agents = api.node().gate.agents.subscribe();
    let stopping = api.stopping();
    let look = move || {
        if let Err(failure) = update(&api) {
            tracing::warn!(id = failure.id, "an assistant's socket can't be opened");
        }
    };
    look();
    tokio::spawn(async move {
        loop {
            tokio::select! {
                Ok(()) = agents.changed() => look(),
                () = reached(stopping.clone()) => break,
            }
        }
    });
}

/// Opens missing sockets, and removes those that belong to no assistant.
pub fn update(api: &Api) -> Result<(), Failure> {
    let home = &api.node().home;
    let served = api.kept::<Served>();
    let mut served = locked(&served.0);
    let agents = api.node().gate.agents.borrow().clone();
    served
        .extract_if(.., |id, _| {
            !agents.contains(id) || !socket_path(home, *id).exists()
        })
        .for_each(|(_, task)| task.abort());

    for folder in
        folders(home).filter(|folder| agents.iter().all(|id| !folder.ends_with(id.short())))
    {
        let _ = fs::remove_file(folder.join(SOCKET));
        let _ = fs::remove_dir(folder);
    }

    for id in Vec::from_iter(agents.into_iter().filter(|id| !served.contains_key(id))) {
        let folder = home.join(id.short());
        create_directory(&folder).map_err(|error| Failure::io(&folder, &error))?;
        let socket = Socket::bind(&socket_path(home, id))?;
        let tools = crate::assistants::tools::router(api.clone(), id);
        let pace = Pace {
            connections_max: CONNECTIONS_MAX,
            file_max_bytes: 0,
            ..Pace::default()
        };
        served.insert(
            id,
            tokio::spawn(serve(socket, own_user(), tools, pace, api.stopping())).abort_handle(),
        );
    }
    Ok(())
}
