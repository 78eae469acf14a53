//! Connections between nodes over QUIC and TCP. Only `allod-relay` also uses libp2p, between
//! relays.
//!
//! [`start`] binds the addresses of a [`NetworkConfig`] and runs the swarm on the current tokio
//! runtime. The engine's thread then sends [`NetworkCommand`]s and receives [`NetworkEvent`]s over
//! two bounded channels. The swarm never waits for the engine. While the engine is behind, requests
//! are refused and hints are dropped.
//!
//! libp2p keys are generated at each start and for each dial, and identify nobody. Peers are
//! dialled by address and get a [`Link`] number. They are strangers until the engine has verified
//! them and sends [`NetworkCommand::Protect`]. Strangers share few connections and little memory,
//! and are disconnected when idle. [`limits`] lists every bound.
//!
//! This crate never logs an address, a peer id or a payload. libp2p does log them, so the program's
//! log filter must let through only this project's own targets.
//!
//! # Example
//!
//! Addresses are multiaddrs in text form. Their scope can be checked without starting the network:
//!
//! ```
//! use allod_network::{any_public, is_unreachable_from_outside};
//!
//! assert!(is_unreachable_from_outside(&["/ip4/127.0.0.1/tcp/4001".to_owned()]));
//!
//! let at_home = ["/ip4/192.168.1.20/udp/4001/quic-v1".to_owned()];
//! assert!(!is_unreachable_from_outside(&at_home) && !any_public(&at_home));
//!
//! assert!(any_public(&["/dns/shop.example/tcp/4001".to_owned()]));
//! ```

use std::{net::IpAddr, time::Duration};

use tokio::sync::{mpsc, oneshot};

mod addresses;
mod admission;
mod behaviour;
mod codec;
mod dialling;
mod discovery;
mod driver;
mod exchanges;
mod fresh_keys;
mod gossip;
pub mod limits;
mod links;
mod outbox;
pub mod ports;
mod reach;
mod resolver;
pub mod router;
mod streams;
mod tcp_dialler;
#[cfg(test)]
mod tests;
mod throttle;
mod watch;

pub use allod_protocol::{
    model::{
        id::{Exchange, Link, Origin, OutboundId},
        local_network::{LocalListener, LocalPlace, PrivateAddresses},
    },
    step::effect::{Channel, DiscoveryAction},
    wire::announcement::Announcement,
};
pub use codec::Received;
pub use reach::{any_public, is_neighbour, is_unreachable_from_outside};

const fn frame_max_bytes(channel: Channel) -> usize {
    match channel {
        Channel::Pair => limits::PAIR_FRAME_MAX_BYTES,
        Channel::Session => limits::SESSION_FRAME_MAX_BYTES,
    }
}

/// Why a dial failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DialFailure {
    /// No address was given.
    NoAddress,
    /// No address is permitted and has a supported form: `/ip4`, `/ip6` or `/dns`, with `/tcp` or
    /// `/udp/../quic-v1`.
    BadAddress,
    /// The address is our own.
    Ourselves,
    /// One of our own limits was reached, on dials or connections.
    Busy,
    /// Nobody answered, or the handshake failed.
    Unreachable,
}

/// Why a request of ours got no answer. Except for the first three variants, the peer may have
/// acted on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestFailure {
    /// The link was gone before the request went out.
    Gone,
    /// This link has too many unanswered requests. Retry after one is answered.
    Busy,
    /// Our message is over the cap of its channel.
    TooLarge,
    /// The peer declined to answer, or was busy.
    Refused,
    /// The peer's answer announced more than the cap.
    AnswerTooLarge { announced_bytes: u32 },
    /// No answer came in time.
    Timeout,
    /// The peer does not speak this protocol.
    Unsupported,
    /// The connection or the stream broke.
    Broken,
}

/// An event from the network for the engine. It has no `Debug`, so that no address or payload can
/// reach a log.
#[cfg_attr(test, derive(PartialEq))]
pub enum NetworkEvent {
    /// All our listen addresses, without the peer id. The most widely reachable come first.
    Listening { addresses: Vec<String> },
    /// This machine's addresses or routes changed, so dials that failed may work now.
    Changed,
    /// Somebody asks for the announcements in this listener's network. The event may be dropped
    /// under load.
    Browsed { listener: LocalListener },
    /// A browse has found this on a local network. The event may be dropped under load.
    Announced(Announcement),
    /// A peer is connected. `dialled` is set if a dial of ours made the link, and `origin` if the
    /// peer called us.
    LinkUp {
        link: Link,
        dialled: Option<OutboundId>,
        origin: Option<Origin>,
    },
    /// The link that has just come up leads to a private address.
    Located { link: Link, place: LocalPlace },
    /// A peer that called us from this public address has proved itself. The event may be dropped
    /// under load.
    Reached { from: IpAddr },
    /// The peer is gone. Failures of its requests may still follow.
    LinkDown { link: Link },
    /// The dial failed at all its addresses.
    DialFailed {
        outbound_id: OutboundId,
        reason: DialFailure,
    },
    /// A peer's request. Answer or refuse it by its `exchange` within [`limits::REQUEST_TIMEOUT`].
    Request {
        link: Link,
        exchange: Exchange,
        channel: Channel,
        bytes: Received,
    },
    /// A peer announced a message over the cap. Nothing of it was read and the peer was refused.
    TooLarge {
        link: Link,
        channel: Channel,
        announced_bytes: u32,
    },
    /// The answer to a request of ours.
    Answered {
        outbound_id: OutboundId,
        bytes: Received,
    },
    /// A request of ours failed.
    Failed {
        outbound_id: OutboundId,
        reason: RequestFailure,
    },
    /// A well-formed hint in a subscribed topic. Its author is unknown.
    Hint { topic: u8, bytes: Vec<u8> },
}

/// A command from the engine to the network.
pub enum NetworkCommand {
    /// Dials these addresses once. [`NetworkEvent::LinkUp`] or [`NetworkEvent::DialFailed`] follows
    /// with the same id.
    Dial {
        outbound_id: OutboundId,
        addresses: Vec<String>,
        private: PrivateAddresses,
    },
    /// Sends a request. Exactly one of [`NetworkEvent::Answered`] and [`NetworkEvent::Failed`]
    /// follows.
    Request {
        outbound_id: OutboundId,
        link: Link,
        channel: Channel,
        bytes: Vec<u8>,
    },
    /// Answers a peer's request.
    Answer { exchange: Exchange, bytes: Vec<u8> },
    /// Ends the exchange without an answer.
    Refuse { exchange: Exchange },
    /// Ends a link.
    Close { link: Link },
    /// Publishes a hint of [`limits::HINT_BYTES`]. It is not an error if nobody subscribes to the
    /// topic.
    Publish { topic: u8, bytes: Vec<u8> },
    /// Replaces the subscribed hint topics. A node that forwards hints stays subscribed to all.
    Subscribe { topics: Vec<u8> },
    /// Browses the local networks, or announces this node there.
    Discovery(DiscoveryAction),
    /// The peer proved that it is paired with us, so the limits for strangers stop applying to it.
    Protect { link: Link },
    /// Allows dialling these addresses even if they are on this machine, because a person typed
    /// them. Their next dial is repeated if the other side accepts the connection and is too busy
    /// for the handshake.
    Expect { addresses: Vec<String> },
    /// The system's proxy is another one. That counts as a change of the network, so
    /// [`NetworkEvent::Changed`] follows. If it is a SOCKS proxy, all links end first.
    ProxyChanged,
    /// Whether new incoming connections are accepted. A rejected one fails its dial, which goes on
    /// to the next address.
    Admit { is_open: bool },
    /// Replaces the loopback listeners by these addresses. If binding fails, the old listeners
    /// stay.
    Listen {
        addresses: Vec<String>,
        done: oneshot::Sender<Result<(), StartError>>,
    },
    /// Closes the listeners and all connections, until the next `Listen`. No change of the listen
    /// addresses is reported.
    Hide,
    /// Flushes answers and closes all connections, then signals `done`.
    Shutdown { done: oneshot::Sender<()> },
}

/// Timeouts and intervals, which tests shorten. The defaults are those of [`limits`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NetworkTiming {
    pub connect_timeout: Duration,
    pub stranger_idle: Duration,
    pub request_timeout: Duration,
    pub ping_interval: Duration,
    pub ping_timeout: Duration,
    pub flood_silence: Duration,
}

impl Default for NetworkTiming {
    fn default() -> Self {
        Self {
            connect_timeout: limits::CONNECT_TIMEOUT,
            stranger_idle: limits::STRANGER_IDLE,
            request_timeout: limits::REQUEST_TIMEOUT,
            ping_interval: limits::PING_INTERVAL,
            ping_timeout: limits::PING_TIMEOUT,
            flood_silence: limits::FLOOD_SILENCE,
        }
    }
}

/// The configuration of the network.
#[derive(Clone, Debug, Default)]
pub struct NetworkConfig {
    /// Multiaddrs to listen on, or none for a node that only dials. With port 0 the system chooses,
    /// and [`NetworkEvent::Listening`] reports the port.
    pub listen: Vec<String>,
    /// Dial loopback addresses even while listening publicly. By default we don't, or a peer could
    /// send us to local services.
    pub dials_itself: bool,
    /// Listen even where another program has the port. Only a relay that stands in front of a node
    /// wants that.
    pub shares_ports: bool,
    /// Subscribe to all hint topics, and forward hints to their subscribers.
    pub forwards_hints: bool,
    /// The prologue of Noise, which both ends of a TCP connection must share. It is empty but for
    /// the nodes of a demo, which no other node may reach.
    pub noise_prologue: &'static [u8],
    pub pacing: NetworkTiming,
}

/// Why the network did not start.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum StartError {
    /// QUIC would write the secrets of every connection to the file that the variable names.
    #[error(
        "SSLKEYLOGFILE is set: the secrets of every connection would be written to that file; \
         unset it"
    )]
    SecretsWouldBeLogged,
    #[error(
        "{address:?} is not an address to listen on: use /ip4/ADDRESS/tcp/PORT or \
         /ip4/ADDRESS/udp/PORT/quic-v1"
    )]
    BadAddress { address: String },
    #[error("cannot listen on {address}: another program has port {port}")]
    PortTaken { address: String, port: u16 },
    #[error("cannot listen on {address}: {reason}")]
    Listen { address: String, reason: String },
    #[error("the network could not be set up: {reason}")]
    Setup { reason: String },
}

/// Binds the addresses and starts the driver on the current tokio runtime. Dropping the returned
/// sender stops it.
///
/// The event channel should hold a few hundred events, since it bounds how far the engine may fall
/// behind.
///
/// # Errors
/// After a [`StartError`], nothing is left running.
pub fn start(
    config: NetworkConfig,
    events: mpsc::Sender<NetworkEvent>,
) -> Result<mpsc::Sender<NetworkCommand>, StartError> {
    driver::start(config, admission::ConnectionLimits::default(), events)
}
