//! Starts a node's network on its remembered ports, and shuts it down.

use std::path::Path;

use allod_daemon::listen_failure;
use allod_data_folder::{
    config::{Ports, Settings},
    disk_reserve::DiskReserve,
};
use allod_network::{NetworkCommand, NetworkConfig, StartError};
use allod_platform::{home::WithPath, rng};
use allod_runtime::{
    failure::{Failure, NodeRefusal},
    kind::ConfiguredKind,
    limits::SHUTDOWN_TIMEOUT,
};
use tokio::{
    runtime::Handle,
    sync::{mpsc, oneshot},
    time::timeout,
};

/// The network that these settings ask for.
pub fn network_config(settings: &Settings, listen: Vec<String>) -> NetworkConfig {
    NetworkConfig {
        listen,
        forwards_hints: settings.forwards_hints(),
        ..NetworkConfig::default()
    }
}

/// Starts the network on the remembered ports, and saves any that were newly chosen. Returns the
/// sender for its commands, and the listen addresses with their ports. A node on PostgreSQL only
/// checks the addresses. It listens from its takeover on, when the previous writer has freed the
/// ports.
pub fn start_network(
    background: &Handle,
    dir: &Path,
    settings: &Settings,
    config: &NetworkConfig,
    events: &mpsc::Sender<allod_network::NetworkEvent>,
) -> Result<(mpsc::Sender<NetworkCommand>, Vec<String>), Failure> {
    const TRIES: u32 = 3;
    let _runtime = background.enter();
    let kind = settings.kind;
    let listens_later = settings.store.postgres.is_some();
    let remembered = Ports::load(dir);
    let mut ports = remembered.clone();

    for attempt in 1..=TRIES {
        let listen = assign_ports(&mut ports, &config.listen, kind);
        let mut initial = NetworkConfig {
            listen: listen.clone(),
            ..config.clone()
        };
        if listens_later {
            for address in &listen {
                allod_network::ports::check_listenable(address)
                    .map_err(|error| listen_failure(error, kind))?;
            }
            initial.listen.clear();
        }

        let may_retry = attempt < TRIES && kind == ConfiguredKind::Person;
        match allod_network::start(initial, events.clone()) {
            Ok(network) => {
                if ports != remembered || !Ports::is_saved(dir) {
                    // A shard's home has no disk reserve.
                    let reserve = if listens_later {
                        DiskReserve::disabled()
                    } else {
                        DiskReserve::for_home(dir)
                    };
                    let _released = reserve.release(0);
                    let _inode = reserve.release_inode();
                    ports.save(dir).with_path(dir)?;
                }
                return Ok((network, listen));
            }
            // Another process took the port between choosing and binding it.
            Err(StartError::Listen { address, .. } | StartError::PortTaken { address, .. })
                if may_retry && !config.listen.contains(&address) =>
            {
                for address in &config.listen {
                    ports.forget(address);
                }
            }
            Err(error) => return Err(listen_failure(error, kind)),
        }
    }

    let why = "no port was free".to_owned();
    Err(NodeRefusal::NetworkFailed { why }.into())
}

/// Fills in the ports that the addresses leave open. A company keeps its port, which its customers
/// know.
fn assign_ports(ports: &mut Ports, addresses: &[String], kind: ConfiguredKind) -> Vec<String> {
    match kind {
        ConfiguredKind::Person => addresses
            .iter()
            .map(|address| ports.choose_free(address))
            .collect(),
        ConfiguredKind::Company => {
            let first_port = allod_network::ports::choose_free(&mut rng());
            addresses
                .iter()
                .map(|address| ports.choose_fixed(address, first_port))
                .collect()
        }
    }
}

/// Closes all connections, and waits a moment for that.
pub async fn shut_down(network: &mpsc::Sender<NetworkCommand>) {
    let (done, closed) = oneshot::channel();
    let closing = async {
        let sent = network.send(NetworkCommand::Shutdown { done }).await;
        if sent.is_ok() {
            let _ = closed.await;
        }
    };
    let _ = timeout(SHUTDOWN_TIMEOUT, closing).await;
}
