//! Tests of the driver over real sockets on 127.0.0.1, and the helpers that they share.

use std::{collections::VecDeque, time::Duration};

use allod_platform::bucket::Rate;
use tokio::sync::{mpsc, oneshot};

use super::*;
use crate::admission::ConnectionLimits;

mod connection_limits;
mod exchanges;
mod hints;
mod links;
mod muxer;
mod proxy;
mod raw_peer;
mod request_limits;

/// A timeout that suffices even on a busy machine.
const DEADLINE: Duration = Duration::from_secs(30);

const TCP: &str = "/ip4/127.0.0.1/tcp/0";
const QUIC: &str = "/ip4/127.0.0.1/udp/0/quic-v1";

/// A driver for which the test plays the engine.
struct Node {
    commands: mpsc::Sender<NetworkCommand>,
    events: mpsc::Receiver<NetworkEvent>,
    /// Events that arrived while the test waited for another.
    unread: VecDeque<NetworkEvent>,
    addresses: Vec<String>,
    outbound_ids: u64,
}

/// Shows the event's kind and numbers, but never an address or a payload.
impl std::fmt::Debug for NetworkEvent {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Listening { addresses } => write!(f, "Listening({} addresses)", addresses.len()),
            Self::Changed => f.write_str("Changed"),
            Self::LinkUp { link, dialled, .. } => write!(f, "LinkUp({link:?}, {dialled:?})"),
            Self::Browsed { .. } => f.write_str("Browsed"),
            Self::Announced(_) => f.write_str("Announced"),
            Self::Reached { .. } => f.write_str("Reached"),
            Self::LinkDown { link } => write!(f, "LinkDown({link:?})"),
            Self::DialFailed {
                outbound_id,
                reason,
            } => write!(f, "DialFailed({outbound_id:?}, {reason:?})"),
            Self::Request {
                link,
                exchange,
                channel,
                bytes,
            } => {
                write!(
                    f,
                    "Request({link:?}, {exchange:?}, {channel:?}, {} bytes)",
                    bytes.len()
                )
            }
            Self::TooLarge {
                link,
                channel,
                announced_bytes,
            } => {
                write!(
                    f,
                    "TooLarge({link:?}, {channel:?}, {announced_bytes} bytes)"
                )
            }
            Self::Answered { outbound_id, bytes } => {
                write!(f, "Answered({outbound_id:?}, {} bytes)", bytes.len())
            }
            Self::Failed {
                outbound_id,
                reason,
            } => write!(f, "Failed({outbound_id:?}, {reason:?})"),
            Self::Located { link, .. } => write!(f, "Located({link})"),
            Self::Hint { topic, bytes } => write!(f, "Hint({topic}, {} bytes)", bytes.len()),
        }
    }
}

impl PartialEq for Received {
    fn eq(&self, other: &Self) -> bool {
        **self == **other
    }
}

/// Lifts the rate limits and the limit for each address, since all peers of a test share one
/// address.
fn from_everywhere() -> ConnectionLimits {
    let endless = Rate {
        burst: u32::MAX,
        per_second: 0,
    };
    ConnectionLimits {
        per_address: usize::MAX,
        address: endless,
        newcomers: endless,
        streams: endless,
        ..ConnectionLimits::default()
    }
}

impl Node {
    async fn start(config: NetworkConfig) -> Self {
        Self::seated(config, ConnectionLimits::default()).await
    }

    async fn seated(config: NetworkConfig, seats: ConnectionLimits) -> Self {
        let (sender, events) = mpsc::channel(256);
        let listens = config.listen.len();
        let commands = driver::start(config, seats, sender).expect("starts");
        let mut node = Self {
            commands,
            events,
            unread: VecDeque::new(),
            addresses: Vec::new(),
            outbound_ids: 0,
        };

        if listens > 0 {
            node.addresses = node
                .until("listening", |event| match event {
                    NetworkEvent::Listening { addresses } if addresses.len() == listens => {
                        Some(addresses.clone())
                    }
                    _ => None,
                })
                .await;
        }
        node
    }

    async fn listening(addresses: &[&str]) -> Self {
        let listen = addresses
            .iter()
            .map(|&address| address.to_owned())
            .collect();
        Self::start(NetworkConfig {
            listen,
            ..NetworkConfig::default()
        })
        .await
    }

    async fn for_everybody() -> Self {
        let config = NetworkConfig {
            listen: vec![TCP.to_owned()],
            ..NetworkConfig::default()
        };
        Self::seated(config, from_everywhere()).await
    }

    async fn carrier(address: &str) -> Self {
        let listen = vec![address.to_owned()];
        Self::start(NetworkConfig {
            listen,
            forwards_hints: true,
            ..NetworkConfig::default()
        })
        .await
    }

    async fn send(&self, command: NetworkCommand) {
        self.commands.send(command).await.expect("the driver runs");
    }

    /// Waits for the first unread event that `pick` accepts.
    async fn until<T>(
        &mut self,
        what: &str,
        mut pick: impl FnMut(&NetworkEvent) -> Option<T>,
    ) -> T {
        if let Some((at, found)) = self
            .unread
            .iter()
            .enumerate()
            .find_map(|(at, event)| pick(event).map(|found| (at, found)))
        {
            self.unread.remove(at);
            return found;
        }

        let waited = tokio::time::timeout(DEADLINE, async {
            loop {
                let event = self.events.recv().await.expect("the driver runs");
                if let Some(found) = pick(&event) {
                    return found;
                }
                self.unread.push_back(event);
            }
        });

        waited
            .await
            .unwrap_or_else(|_| panic!("no {what}; instead {:?}", self.unread))
    }

    fn outbound_id(&mut self) -> OutboundId {
        self.outbound_ids += 1;
        OutboundId(self.outbound_ids)
    }

    async fn dial(&mut self, addresses: &[String]) -> Result<Link, DialFailure> {
        self.dial_with(addresses, crate::PrivateAddresses::Any)
            .await
    }

    async fn dial_with(
        &mut self,
        addresses: &[String],
        private: crate::PrivateAddresses,
    ) -> Result<Link, DialFailure> {
        let ours = self.outbound_id();
        self.send(NetworkCommand::Dial {
            outbound_id: ours,
            private,
            addresses: addresses.to_vec(),
        })
        .await;
        self.until("end of a dial", |event| match event {
            NetworkEvent::LinkUp {
                link,
                dialled: Some(outbound_id),
                ..
            } if *outbound_id == ours => Some(Ok(*link)),
            NetworkEvent::DialFailed {
                outbound_id,
                reason,
            } if *outbound_id == ours => Some(Err(*reason)),
            _ => None,
        })
        .await
    }

    async fn link_up(&mut self) -> Link {
        self.until("link up", |event| match event {
            NetworkEvent::LinkUp {
                link,
                dialled: None,
                ..
            } => Some(*link),
            _ => None,
        })
        .await
    }

    async fn link_down(&mut self, link: Link) {
        self.until("link down", |event| {
            (*event == NetworkEvent::LinkDown { link }).then_some(())
        })
        .await;
    }

    async fn protect(&self, link: Link) {
        self.send(NetworkCommand::Protect { link }).await;
    }

    /// Waits until the driver has done what was sent before.
    async fn settled(&mut self) {
        assert_eq!(self.dial(&[]).await, Err(DialFailure::NoAddress));
    }

    async fn request(&mut self, link: Link, channel: Channel, bytes: Vec<u8>) -> OutboundId {
        let outbound_id = self.outbound_id();
        self.send(NetworkCommand::Request {
            outbound_id,
            link,
            channel,
            bytes,
        })
        .await;
        outbound_id
    }

    async fn result(&mut self, ours: OutboundId) -> Result<Vec<u8>, RequestFailure> {
        self.until("result", |event| match event {
            NetworkEvent::Answered { outbound_id, bytes } if *outbound_id == ours => {
                Some(Ok(bytes.to_vec()))
            }
            NetworkEvent::Failed {
                outbound_id,
                reason,
            } if *outbound_id == ours => Some(Err(*reason)),
            _ => None,
        })
        .await
    }

    async fn asked(&mut self) -> (Link, Exchange, Channel, Vec<u8>) {
        self.until("request", |event| match event {
            NetworkEvent::Request {
                link,
                exchange,
                channel,
                bytes,
            } => Some((*link, *exchange, *channel, bytes.to_vec())),
            _ => None,
        })
        .await
    }

    async fn answer(&self, exchange: Exchange, bytes: Vec<u8>) {
        self.send(NetworkCommand::Answer { exchange, bytes }).await;
    }

    async fn subscribe(&self, topics: &[u8]) {
        self.send(NetworkCommand::Subscribe {
            topics: topics.to_vec(),
        })
        .await;
    }

    async fn publish(&self, topic: u8, mark: u16) {
        self.send(NetworkCommand::Publish {
            topic,
            bytes: hint(mark),
        })
        .await;
    }

    async fn shut_down(self) {
        let (done, finished) = oneshot::channel();
        self.send(NetworkCommand::Shutdown { done }).await;
        tokio::time::timeout(DEADLINE, finished)
            .await
            .expect("in time")
            .expect("and says so");
    }
}

/// A hint that the test can recognise by `mark`.
fn hint(mark: u16) -> Vec<u8> {
    let mut bytes = vec![0; limits::HINT_BYTES];
    bytes[..2].copy_from_slice(&mark.to_be_bytes());
    bytes
}

/// Two nodes with a link between them, dialled by the first.
async fn linked(transport: &str) -> (Node, Link, Node, Link) {
    let mut listener = Node::listening(&[transport]).await;
    let mut dialer = Node::listening(&[]).await;
    let out = dialer
        .dial(&listener.addresses.clone())
        .await
        .expect("connects");
    let back = listener.link_up().await;
    (dialer, out, listener, back)
}
