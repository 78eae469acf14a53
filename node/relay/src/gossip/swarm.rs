//! Builds the swarm: TCP with Noise and yamux, under the relay's lasting key, for linked relays
//! alone.

#![expect(
    unreachable_code,
    reason = "libp2p's derive passes on events that cannot occur"
)]

use std::{
    collections::HashSet,
    io,
    net::SocketAddr,
    sync::{Arc, Mutex},
    time::Duration,
};

use allod_crypto::{SigningIdentity, sha256};
use allod_platform::locked;
use allod_protocol::model::codec::Coded;
use futures::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use libp2p::{
    Multiaddr, PeerId, StreamProtocol, Swarm, SwarmBuilder,
    allow_block_list::{self, AllowedPeers},
    connection_limits::{self, ConnectionLimits},
    gossipsub::{
        self, CallbackSubscriptionFilter, DataTransform, IdentTopic, MaxCountSubscriptionFilter,
        Message, MessageAuthenticity, MessageId, RawMessage, TopicHash, ValidationMode,
    },
    identity::{Keypair, PublicKey, ed25519},
    multiaddr::Protocol,
    noise,
    request_response::{self, ProtocolSupport},
    swarm::NetworkBehaviour,
    tcp, yamux,
};

use crate::{
    catch_up::{CATCH_UP, GOSSIP, NoticePage, Request},
    limits::{CATCH_UP_EVERY, TOPICS_MAX},
    notice::Notice,
};

/// The time for a connection's handshake, and for a request.
const ANSWER_WITHIN: Duration = Duration::from_secs(20);
/// The handshakes that strangers may have open. They can't keep a link down, since both of its
/// sides dial.
const HANDSHAKES_MAX: u32 = 64;
/// Both sides may dial at once, and a restarted relay's old connection may linger.
const CONNECTIONS_A_LINK: u32 = 4;
const STREAMS_MAX: usize = 16;
const TOPIC_MAX_BYTES: usize = 64;
/// The gossip that waits for one slow relay.
const SENDING_MAX: usize = 1_024;

type TopicFilter = MaxCountSubscriptionFilter<CallbackSubscriptionFilter<fn(&TopicHash) -> bool>>;

/// Admission comes first, because libp2p asks the fields in order.
#[derive(NetworkBehaviour)]
pub(super) struct Behaviour {
    pub(super) linked: allow_block_list::Behaviour<AllowedPeers>,
    limits: connection_limits::Behaviour,
    pub(super) gossip: gossipsub::Behaviour<Topics, TopicFilter>,
    pub(super) catch_up: request_response::Behaviour<WholeStreamCodec>,
}

/// Builds a swarm that admits nobody yet.
pub(super) fn build_swarm(
    key: &SigningIdentity,
    topics: Topics,
) -> Result<Swarm<Behaviour>, Box<dyn std::error::Error>> {
    let limits = ConnectionLimits::default()
        .with_max_pending_incoming(Some(HANDSHAKES_MAX))
        .with_max_established_per_peer(Some(CONNECTIONS_A_LINK));
    let requests = request_response::Config::default()
        .with_request_timeout(ANSWER_WITHIN)
        .with_max_concurrent_streams(STREAMS_MAX);
    let behaviour = Behaviour {
        linked: allow_block_list::Behaviour::default(),
        limits: connection_limits::Behaviour::new(limits),
        gossip: build_gossipsub(topics)?,
        catch_up: request_response::Behaviour::new(
            [(StreamProtocol::new(CATCH_UP), ProtocolSupport::Full)],
            requests,
        ),
    };

    let muxer = || {
        let mut muxer = yamux::Config::default();
        muxer.set_max_num_streams(2 * STREAMS_MAX);
        muxer
    };
    let keypair = Keypair::ed25519_from_bytes(key.to_bytes())?;
    let swarm = SwarmBuilder::with_existing_identity(keypair)
        .with_tokio()
        .with_tcp(tcp::Config::default(), noise::Config::new, muxer)?
        .with_behaviour(|_| behaviour)?
        .with_swarm_config(|swarm| swarm.with_idle_connection_timeout(2 * CATCH_UP_EVERY))
        .with_connection_timeout(ANSWER_WITHIN)
        .build();
    Ok(swarm)
}

/// Builds the gossipsub behaviour for the boards. It signs nothing, since each notice bears its
/// origin's signature, and forwards only what we have accepted.
fn build_gossipsub(
    topics: Topics,
) -> Result<gossipsub::Behaviour<Topics, TopicFilter>, Box<dyn std::error::Error>> {
    let config = gossipsub::ConfigBuilder::default()
        .protocol_id_prefix(GOSSIP)
        .validation_mode(ValidationMode::Anonymous)
        .validate_messages()
        .message_id_fn(|message| {
            MessageId::new(&sha256(&[message.topic.as_str().as_bytes(), &message.data]))
        })
        .duplicate_cache_time(Duration::from_secs(10))
        .max_control_message_size(TOPICS_MAX * 2 * TOPIC_MAX_BYTES)
        .connection_handler_queue_len(SENDING_MAX)
        .flood_publish(true)
        .build()?;

    let is_short: fn(&TopicHash) -> bool = |topic| topic.as_str().len() <= TOPIC_MAX_BYTES;
    let filter = MaxCountSubscriptionFilter {
        filter: CallbackSubscriptionFilter(is_short),
        max_subscribed_topics: TOPICS_MAX,
        max_subscriptions_per_request: TOPICS_MAX,
    };

    let behaviour = gossipsub::Behaviour::new_with_subscription_filter_and_transform(
        MessageAuthenticity::Anonymous,
        config,
        filter,
        topics,
    )?;
    Ok(behaviour)
}

/// The gossipsub topic of a board.
pub(super) fn board_topic(board: &str) -> IdentTopic {
    IdentTopic::new(format!("{GOSSIP}/{board}"))
}

/// The topics that we subscribe to. Messages for other topics are dropped here, or they would fill
/// gossipsub's caches unseen.
#[derive(Clone, Default)]
pub(super) struct Topics(Arc<Mutex<HashSet<TopicHash>>>);

impl Topics {
    /// Adds a topic. Returns `false` if it is known already, or if the set is full.
    pub(super) fn add(&self, topic: TopicHash) -> bool {
        let mut topics = locked(&self.0);
        topics.len() < TOPICS_MAX && topics.insert(topic)
    }
}

impl DataTransform for Topics {
    /// Rejects a gossiped message that is too large or for a topic that we don't subscribe to, and
    /// passes on any other.
    fn inbound_transform(&self, raw: RawMessage) -> io::Result<Message> {
        if raw.data.len() > Notice::MAX_BYTES || !locked(&self.0).contains(&raw.topic) {
            return Err(io::ErrorKind::InvalidData.into());
        }
        Ok(Message {
            source: None,
            data: raw.data,
            sequence_number: None,
            topic: raw.topic,
        })
    }

    fn outbound_transform(&self, _: &TopicHash, data: Vec<u8>) -> io::Result<Vec<u8>> {
        Ok(data)
    }
}

/// Reads a stream to its end, up to one byte more than its message may have, which decoding then
/// refuses.
#[derive(Clone, Default)]
pub(super) struct WholeStreamCodec;

/// Reads a stream to its end, but at most `max_bytes + 1` bytes. The extra byte lets decoding
/// refuse an oversized message.
async fn read_limited(io: impl AsyncRead + Unpin, max_bytes: usize) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    io.take(max_bytes as u64 + 1)
        .read_to_end(&mut bytes)
        .await?;
    Ok(bytes)
}

impl request_response::Codec for WholeStreamCodec {
    type Protocol = StreamProtocol;
    type Request = Vec<u8>;
    type Response = Vec<u8>;

    async fn read_request<T: AsyncRead + Unpin + Send>(
        &mut self,
        _: &StreamProtocol,
        io: &mut T,
    ) -> io::Result<Vec<u8>> {
        read_limited(io, Request::MAX_BYTES).await
    }

    async fn read_response<T: AsyncRead + Unpin + Send>(
        &mut self,
        _: &StreamProtocol,
        io: &mut T,
    ) -> io::Result<Vec<u8>> {
        read_limited(io, NoticePage::MAX_BYTES).await
    }

    async fn write_request<T>(
        &mut self,
        _: &StreamProtocol,
        io: &mut T,
        bytes: Vec<u8>,
    ) -> io::Result<()>
    where
        T: AsyncWrite + Unpin + Send,
    {
        io.write_all(&bytes).await
    }

    async fn write_response<T>(
        &mut self,
        _: &StreamProtocol,
        io: &mut T,
        bytes: Vec<u8>,
    ) -> io::Result<()>
    where
        T: AsyncWrite + Unpin + Send,
    {
        io.write_all(&bytes).await
    }
}

/// The peer id under which a relay with this key is known.
pub(super) fn peer_id_from_key(key: &[u8; 32]) -> Option<PeerId> {
    let key = ed25519::PublicKey::try_from_bytes(key).ok()?;
    Some(PublicKey::from(key).to_peer_id())
}

/// Reads `/ip4/ADDRESS/tcp/PORT` or `/ip6/ADDRESS/tcp/PORT`.
pub(super) fn parse_tcp_multiaddr(text: &str) -> Option<SocketAddr> {
    let multiaddr: Multiaddr = text.parse().ok()?;
    let protocols: Vec<Protocol<'_>> = multiaddr.iter().collect();
    match protocols[..] {
        [Protocol::Ip4(ip), Protocol::Tcp(port)] => Some((ip, port).into()),
        [Protocol::Ip6(ip), Protocol::Tcp(port)] => Some((ip, port).into()),
        _ => None,
    }
}

pub(super) fn tcp_multiaddr(socket: SocketAddr) -> Multiaddr {
    Multiaddr::from(socket.ip()).with(Protocol::Tcp(socket.port()))
}
