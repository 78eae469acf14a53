//! Starts a node's network on its remembered ports, and shuts it down.

use std::path::Path;

use allod_core::{
    failure::{Failure, NodeRefusal},
    kind::KindWord,
    limits::GOODBYE,
};
use allod_daemon::not_listening;
use allod_home::{
    config::{Ports, Settings},
    disk_reserve::Reserve,
};
use allod_network::{NetworkCommand, NetworkConfig, StartError};
use allod_platform::{home::WithPath, rng};
use tokio::{
    runtime::Handle,
    sync::{mpsc, oneshot},
    time::timeout,
};

/// The network that these settings ask for.
pub fn network_config(settings: &Settings, listen: Vec<String>) -> NetworkConfig {
    NetworkConfig {
        listen,
        carry_for_others: settings.carries(),
        ..NetworkConfig::default()
    }
}

/// Starts the network on the remembered ports, and saves any that were newly chosen. Returns it
/// with its addresses.
///
/// A node on PostgreSQL only checks them. It listens from its takeover on, when the writer has left
/// its ports.
pub fn start_network(
    background: &Handle,
    dir: &Path,
    settings: &Settings,
    wanted: &NetworkConfig,
    events: &mpsc::Sender<allod_network::NetworkEvent>,
) -> Result<(mpsc::Sender<NetworkCommand>, Vec<String>), Failure> {
    const TRIES: u32 = 3;
    let _there = background.enter();
    let kind = settings.kind;
    let listens_later = settings.store.postgres.is_some();
    let remembered = Ports::load(dir);
    let mut ports = remembered.clone();
    for left in (0..TRIES).rev() {
        let listen: Vec<_> = match kind {
            KindWord::Person => wanted
                .listen
                .iter()
                .map(|address| ports.choose(address))
                .collect(),
            KindWord::Vendor => {
                let first = allod_network::ports::free(&mut rng());
                wanted
                    .listen
                    .iter()
                    .map(|address| ports.keep(address, first))
                    .collect()
            }
        };
        let may_choose_again = left > 0 && kind == KindWord::Person;

        if listens_later {
            let checked = listen
                .iter()
                .try_for_each(|address| allod_network::ports::confirm(address));
            checked.map_err(|error| not_listening(error, kind))?;
        }

        let config = NetworkConfig {
            listen: if listens_later {
                Vec::new()
            } else {
                listen.clone()
            },
            ..wanted.clone()
        };

        match allod_network::start(config, events.clone()) {
            Ok(network) => {
                if ports != remembered || !Ports::is_saved(dir) {
                    let _released = (!listens_later).then(|| Reserve::of(dir).release(0));
                    ports.save(dir).with_path(dir)?;
                }
                return Ok((network, listen));
            }
            // Another process took the port between choosing and binding it.
            Err(StartError::Listen { address, .. } | StartError::PortTaken { address, .. })
                if may_choose_again && !wanted.listen.contains(&address) =>
            {
                wanted
                    .listen
                    .iter()
                    .for_each(|address| ports.forget(address));
            }
            Err(error) => return Err(not_listening(error, kind)),
        }
    }

    Err(NodeRefusal::NetworkFailed {
        why: "no port was free".to_owned(),
    }
    .into())
}

/// Closes all connections, and waits a moment for that.
pub async fn shut_down(network: &mpsc::Sender<NetworkCommand>) {
    let (done, closed) = oneshot::channel();
    let goodbye = async {
        if network
            .send(NetworkCommand::Shutdown { done })
            .await
            .is_ok()
        {
            let _ = closed.await;
        }
    };
    let _ = timeout(GOODBYE, goodbye).await;
}
