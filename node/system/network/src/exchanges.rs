//! A request-response behaviour whose codec knows its peer.
//!
//! It is a thin wrapper around libp2p's behaviour, which gives a codec no way to learn the peer.
//! Here each connection's codec receives its peer's [`PeerQuota`] when it is cloned, and the driver
//! raises that budget once the peer has proved itself.

use std::{
    collections::HashMap,
    sync::{Arc, Mutex},
    task::{Context, Poll},
    time::Duration,
};

use allod_platform::locked;
use libp2p::{
    Multiaddr, PeerId, StreamProtocol,
    core::{Endpoint, transport::PortUse},
    request_response as rr,
    swarm::{
        ConnectionDenied, ConnectionId, FromSwarm, NetworkBehaviour, THandler, THandlerInEvent,
        THandlerOutEvent, ToSwarm,
    },
};

use crate::codec::{Frame, FrameBounds, FrameCodec, PeerQuota};

type Inner = rr::Behaviour<FrameCodec>;

pub(super) type ExchangesEvent = rr::Event<Frame, Frame>;

struct PeerBudget {
    quota: Arc<PeerQuota>,
    connections: usize,
}

/// A request-response protocol with a memory budget for each peer.
pub(super) struct Exchanges {
    inner: Inner,
    next_quota: Arc<Mutex<Option<Arc<PeerQuota>>>>,
    own_bytes: usize,
    peers: HashMap<PeerId, PeerBudget>,
}

impl Exchanges {
    pub(super) fn new(
        protocol: &'static str,
        bounds: FrameBounds,
        streams: usize,
        timeout: Duration,
    ) -> Self {
        let codec = FrameCodec::new(bounds);
        let next_quota = Arc::clone(&codec.next_quota);
        let config = rr::Config::default()
            .with_request_timeout(timeout)
            .with_max_concurrent_streams(streams);
        let protocols = [(StreamProtocol::new(protocol), rr::ProtocolSupport::Full)];
        let inner = Inner::with_codec(codec, protocols, config);
        Self {
            inner,
            next_quota,
            own_bytes: bounds.own_bytes,
            peers: HashMap::new(),
        }
    }

    pub(super) fn request(&mut self, peer: &PeerId, bytes: Vec<u8>) -> rr::OutboundRequestId {
        self.inner.send_request(peer, Frame::Whole(bytes.into()))
    }

    /// Answers a request. Returns false if the peer is gone.
    pub(super) fn answer(&mut self, reply: rr::ResponseChannel<Frame>, bytes: Vec<u8>) -> bool {
        self.inner
            .send_response(reply, Frame::Whole(bytes.into()))
            .is_ok()
    }

    /// Moves a peer from the strangers' memory budget to that of proven peers.
    pub(super) fn set_proven(&mut self, peer: &PeerId) {
        if let Some(peer) = self.peers.get(peer) {
            peer.quota.set_proven();
        }
    }

    /// Provides the peer's [`PeerQuota`] to the codec clone that libp2p is about to make.
    fn prepare_quota(&mut self, peer: PeerId) {
        let entry = self.peers.entry(peer).or_insert_with(|| PeerBudget {
            quota: PeerQuota::for_stranger(self.own_bytes),
            connections: 0,
        });
        *locked(&self.next_quota) = Some(Arc::clone(&entry.quota));
    }

    /// Removes the budget of a peer whose connection failed or was refused by another behaviour,
    /// unless it has another connection.
    fn forget_refused(&mut self, peer: Option<PeerId>) {
        if let Some(peer) = peer
            && self
                .peers
                .get(&peer)
                .is_some_and(|known| known.connections == 0)
        {
            self.peers.remove(&peer);
        }
    }
}

impl NetworkBehaviour for Exchanges {
    type ConnectionHandler = <Inner as NetworkBehaviour>::ConnectionHandler;
    type ToSwarm = ExchangesEvent;

    fn handle_established_inbound_connection(
        &mut self,
        id: ConnectionId,
        peer: PeerId,
        local: &Multiaddr,
        remote: &Multiaddr,
    ) -> Result<THandler<Self>, ConnectionDenied> {
        self.prepare_quota(peer);
        self.inner
            .handle_established_inbound_connection(id, peer, local, remote)
    }

    fn handle_established_outbound_connection(
        &mut self,
        id: ConnectionId,
        peer: PeerId,
        address: &Multiaddr,
        role: Endpoint,
        port: PortUse,
    ) -> Result<THandler<Self>, ConnectionDenied> {
        self.prepare_quota(peer);
        self.inner
            .handle_established_outbound_connection(id, peer, address, role, port)
    }

    fn on_swarm_event(&mut self, event: FromSwarm<'_>) {
        match &event {
            FromSwarm::ConnectionEstablished(established) => {
                if let Some(peer) = self.peers.get_mut(&established.peer_id) {
                    peer.connections += 1;
                }
            }
            FromSwarm::ConnectionClosed(closed) if closed.remaining_established == 0 => {
                self.peers.remove(&closed.peer_id);
            }
            FromSwarm::ConnectionClosed(closed) => {
                if let Some(peer) = self.peers.get_mut(&closed.peer_id) {
                    peer.connections = closed.remaining_established;
                }
            }
            FromSwarm::ListenFailure(failure) => self.forget_refused(failure.peer_id),
            FromSwarm::DialFailure(failure) => self.forget_refused(failure.peer_id),
            _ => {}
        }
        self.inner.on_swarm_event(event);
    }

    fn on_connection_handler_event(
        &mut self,
        peer: PeerId,
        id: ConnectionId,
        event: THandlerOutEvent<Self>,
    ) {
        self.inner.on_connection_handler_event(peer, id, event);
    }

    fn poll(
        &mut self,
        cx: &mut Context<'_>,
    ) -> Poll<ToSwarm<Self::ToSwarm, THandlerInEvent<Self>>> {
        self.inner.poll(cx)
    }
}
