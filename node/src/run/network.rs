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
                allod_network::ports::confirm(address)
                    .map_err(|error| not_listening(error, kind))?;
            }
            initial.listen.clear();
        }

        let may_retry = attempt < TRIES && kind == KindWord::Person;
        match allod_network::start(initial, events.clone()) {
            Ok(network) => {
                if ports != remembered || !Ports::is_saved(dir) {
                    // A shard's home has no disk reserve.
                    let _released = (!listens_later).then(|| Reserve::of(dir).release(0));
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
            Err(error) => return Err(not_listening(error, kind)),
        }
    }

    let why = "no port was free".to_owned();
    Err(NodeRefusal::NetworkFailed { why }.into())
}

/// Fills in the ports that the addresses leave open. A company keeps its port, which its customers
/// know.
fn assign_ports(ports: &mut Ports, addresses: &[String], kind: KindWord) -> Vec<String> {
    match kind {
        KindWord::Person => addresses
            .iter()
            .map(|address| ports.choose(address))
            .collect(),
        KindWord::Vendor => {
            let first_port = allod_network::ports::free(&mut rng());
            addresses
                .iter()
                .map(|address| ports.keep(address, first_port))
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
    let _ = timeout(GOODBYE, closing).await;
}
