//! Limits the number of pending and established connections. Their rate is limited earlier, in
//! [`crate::throttle`].
//!
//! This replaces libp2p's `connection_limits` for two reasons. That keeps an entry for every peer
//! id that it ever saw, so strangers could fill the memory with fresh keys. It also counts the
//! peers that bypass it. Here a protected peer leaves the strangers' count at once, so paired peers
//! and strangers never crowd each other out.
//!
//! As with libp2p's, a refusal reaches the dialer as a connection that is established and then
//! closed.

use std::{
    collections::{HashMap, HashSet},
    convert::Infallible,
    task::{Context, Poll},
    time::Instant,
};

use allod_platform::bucket::Rate;
use libp2p::{
    Multiaddr, PeerId,
    core::{Endpoint, transport::PortUse},
    swarm::{
        CloseConnection, ConnectionDenied, ConnectionId, FromSwarm, NetworkBehaviour, THandler,
        THandlerInEvent, THandlerOutEvent, ToSwarm, dummy,
    },
};

use crate::{
    addresses::{AddressLimiter, Subnet},
    limits,
    streams::RateLimits,
};

/// The limit that was reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the connection limit {self:?} is reached")]
pub(super) enum LimitReached {
    PendingIn,
    PendingOut,
    StrangersIn,
    StrangersOut,
    StrangersAll,
    All,
    PerPeer,
    PerAddress,
}

/// The connection limits. Tests lower them, so that they need few sockets.
#[derive(Clone, Copy, Debug)]
pub(super) struct ConnectionLimits {
    pub(super) pending_in: usize,
    pub(super) pending_out: usize,
    pub(super) strangers_in: usize,
    pub(super) strangers_out: usize,
    pub(super) strangers_all: usize,
    pub(super) all: usize,
    pub(super) per_peer: usize,
    pub(super) per_address: usize,
    /// The rate of connections from one address.
    pub(super) address: Rate,
    /// The rate of connections from all strangers.
    pub(super) newcomers: Rate,
    /// The rate of streams on a stranger's connection.
    pub(super) streams: Rate,
    /// The rate of hints from all neighbours.
    pub(super) hints: Rate,
}

impl Default for ConnectionLimits {
    fn default() -> Self {
        Self {
            pending_in: limits::PENDING_IN,
            pending_out: limits::PENDING_OUT,
            strangers_in: limits::STRANGERS_IN,
            strangers_out: limits::STRANGERS_OUT,
            strangers_all: limits::STRANGERS_ALL,
            all: limits::CONNECTIONS_ALL,
            per_peer: limits::CONNECTIONS_PER_PEER,
            per_address: limits::STRANGERS_PER_ADDRESS,
            address: Rate {
                burst: limits::ADDRESS_CONNECTIONS_BURST,
                per_second: limits::ADDRESS_CONNECTIONS_PER_SECOND,
            },
            newcomers: Rate {
                burst: limits::NEWCOMERS_BURST,
                per_second: limits::NEWCOMERS_PER_SECOND,
            },
            streams: Rate {
                burst: limits::STRANGER_STREAMS_BURST,
                per_second: limits::STRANGER_STREAMS_PER_SECOND,
            },
            hints: Rate {
                burst: limits::HINTS_ALL_BURST,
                per_second: limits::HINTS_ALL_PER_SECOND,
            },
        }
    }
}

impl ConnectionLimits {
    /// Creates the state that admission shares with the transports.
    pub(super) fn rate_limits(&self, now: Instant) -> RateLimits {
        RateLimits::new(
            self.streams,
            AddressLimiter::new(self.address, self.newcomers, now),
        )
    }
}

struct Connection {
    /// Our own role in it.
    role: Endpoint,
    subnet: Option<Subnet>,
    /// Whether it took a token from its address that has not been refunded.
    holds_token: bool,
}

#[derive(Default)]
struct PeerConnections {
    connections: HashMap<ConnectionId, Connection>,
    is_protected: bool,
}

impl PeerConnections {
    /// Returns the tokens that these connections took from their addresses.
    fn refund(&mut self, rates: &RateLimits) {
        for connection in self.connections.values_mut() {
            if let Some(subnet) = connection.subnet
                && connection.holds_token
            {
                rates.lock().addresses.refund(subnet);
            }
            connection.holds_token = false;
        }
    }
}

/// Counts connections and refuses those over a limit.
pub(super) struct Admission {
    /// Whether anybody may begin a handshake with us.
    pub(super) is_open: bool,
    limits: ConnectionLimits,
    rates: RateLimits,
    pending_in: HashSet<ConnectionId>,
    pending_out: HashSet<ConnectionId>,
    peers: HashMap<PeerId, PeerConnections>,
    /// Connections that were evicted, and that the swarm has yet to close.
    evicted: Vec<(PeerId, ConnectionId)>,
}

impl Admission {
    pub(super) fn new(seats: ConnectionLimits, rates: RateLimits) -> Self {
        Self {
            is_open: true,
            limits: seats,
            rates,
            pending_in: HashSet::new(),
            pending_out: HashSet::new(),
            peers: HashMap::new(),
            evicted: Vec::new(),
        }
    }

    /// Exempts a connected peer from the limits for strangers until its last connection ends, and
    /// refunds the rate-limit tokens that its connections took.
    pub(super) fn protect(&mut self, peer: &PeerId) {
        if let Some(known) = self.peers.get_mut(peer) {
            known.is_protected = true;
            self.rates.lock().proven.insert(*peer);
            known.refund(&self.rates);
        }
    }

    /// Penalises the address of a connected stranger that broke a rule.
    pub(super) fn penalize(&self, peer: &PeerId) {
        let Some(peer) = self.peers.get(peer) else {
            return;
        };
        let mut connections = peer.connections.values();
        if let Some(subnet) = connections.find_map(|connection| connection.subnet) {
            self.rates.lock().addresses.penalize(subnet, Instant::now());
        }
    }

    /// Counts the connections of strangers that match a predicate.
    fn count_stranger_connections(&self, predicate: impl Fn(&Connection) -> bool) -> usize {
        self.peers
            .values()
            .filter(|peer| !peer.is_protected)
            .flat_map(|peer| peer.connections.values())
            .filter(|connection| predicate(connection))
            .count()
    }

    fn connection_count(&self) -> usize {
        self.peers.values().map(|peer| peer.connections.len()).sum()
    }

    /// Makes room for a new peer, by queuing the newest connection of some peer that has several
    /// for closing. The engine's sessions bound the number of peers, but each could take three
    /// connections.
    fn evict_spare(&mut self) {
        if let Some((id, peer)) = self
            .peers
            .iter_mut()
            .find(|(_, peer)| peer.connections.len() > 1)
            && let Some(newest) = peer.connections.keys().max().copied()
        {
            peer.connections.remove(&newest);
            self.evicted.push((*id, newest));
        }
    }

    /// Checks that another connection of this peer is within all limits. `role` is our own. If all
    /// connections are taken and the peer is new, another peer's spare connection is evicted first.
    fn check_limits(
        &mut self,
        peer: &PeerId,
        role: Endpoint,
        subnet: Option<Subnet>,
    ) -> Result<(), LimitReached> {
        if !self.peers.contains_key(peer) && self.connection_count() >= self.limits.all {
            self.evict_spare();
        }

        let known = self.peers.get(peer);
        let peer_connections = known.map_or(0, |peer| peer.connections.len());
        require_below(
            peer_connections,
            self.limits.per_peer,
            LimitReached::PerPeer,
        )?;
        require_below(self.connection_count(), self.limits.all, LimitReached::All)?;
        if known.is_some_and(|peer| peer.is_protected) {
            return Ok(());
        }

        let inbound =
            self.count_stranger_connections(|connection| connection.role == Endpoint::Listener);
        let outbound =
            self.count_stranger_connections(|connection| connection.role == Endpoint::Dialer);
        match role {
            Endpoint::Listener => {
                require_below(inbound, self.limits.strangers_in, LimitReached::StrangersIn)?;
                let from_subnet = self.count_stranger_connections(|connection| {
                    connection.role == Endpoint::Listener
                        && subnet.is_some()
                        && connection.subnet == subnet
                });
                require_below(
                    from_subnet,
                    self.limits.per_address,
                    LimitReached::PerAddress,
                )?;
            }
            Endpoint::Dialer => require_below(
                outbound,
                self.limits.strangers_out,
                LimitReached::StrangersOut,
            )?,
        }
        require_below(
            inbound + outbound,
            self.limits.strangers_all,
            LimitReached::StrangersAll,
        )
    }
}

fn require_below(count: usize, limit: usize, error: LimitReached) -> Result<(), LimitReached> {
    if count < limit { Ok(()) } else { Err(error) }
}

impl NetworkBehaviour for Admission {
    type ConnectionHandler = dummy::ConnectionHandler;
    type ToSwarm = Infallible;

    fn handle_pending_inbound_connection(
        &mut self,
        id: ConnectionId,
        _: &Multiaddr,
        _: &Multiaddr,
    ) -> Result<(), ConnectionDenied> {
        if !self.is_open || self.pending_in.len() >= self.limits.pending_in {
            return Err(ConnectionDenied::new(LimitReached::PendingIn));
        }
        self.pending_in.insert(id);
        Ok(())
    }

    fn handle_established_inbound_connection(
        &mut self,
        id: ConnectionId,
        peer: PeerId,
        _: &Multiaddr,
        remote: &Multiaddr,
    ) -> Result<THandler<Self>, ConnectionDenied> {
        self.pending_in.remove(&id);
        self.check_limits(&peer, Endpoint::Listener, Subnet::from_multiaddr(remote))
            .map_err(ConnectionDenied::new)?;
        Ok(dummy::ConnectionHandler)
    }

    fn handle_pending_outbound_connection(
        &mut self,
        id: ConnectionId,
        _: Option<PeerId>,
        _: &[Multiaddr],
        _: Endpoint,
    ) -> Result<Vec<Multiaddr>, ConnectionDenied> {
        if self.pending_out.len() >= self.limits.pending_out {
            return Err(ConnectionDenied::new(LimitReached::PendingOut));
        }
        self.pending_out.insert(id);
        Ok(Vec::new())
    }

    fn handle_established_outbound_connection(
        &mut self,
        id: ConnectionId,
        peer: PeerId,
        _: &Multiaddr,
        _: Endpoint,
        _: PortUse,
    ) -> Result<THandler<Self>, ConnectionDenied> {
        self.pending_out.remove(&id);
        self.check_limits(&peer, Endpoint::Dialer, None)
            .map_err(ConnectionDenied::new)?;
        Ok(dummy::ConnectionHandler)
    }

    fn on_swarm_event(&mut self, event: FromSwarm<'_>) {
        match event {
            FromSwarm::ConnectionEstablished(established) => {
                let connection = Connection {
                    role: established.endpoint.to_endpoint(),
                    subnet: Subnet::from_multiaddr(established.endpoint.get_remote_address()),
                    holds_token: established.endpoint.is_listener(),
                };
                let peer = self.peers.entry(established.peer_id).or_default();
                peer.connections
                    .insert(established.connection_id, connection);

                if peer.is_protected {
                    peer.refund(&self.rates);
                }
            }
            FromSwarm::ConnectionClosed(closed) => {
                if let Some(peer) = self.peers.get_mut(&closed.peer_id) {
                    peer.connections.remove(&closed.connection_id);
                    if peer.connections.is_empty() {
                        self.rates.lock().proven.remove(&closed.peer_id);
                        self.peers.remove(&closed.peer_id);
                    }
                }
            }
            FromSwarm::DialFailure(failure) => {
                self.pending_out.remove(&failure.connection_id);
            }
            FromSwarm::ListenFailure(failure) => {
                self.pending_in.remove(&failure.connection_id);
            }
            _ => {}
        }
    }

    fn on_connection_handler_event(
        &mut self,
        _: PeerId,
        _: ConnectionId,
        event: THandlerOutEvent<Self>,
    ) {
        match event {}
    }

    fn poll(&mut self, _: &mut Context<'_>) -> Poll<ToSwarm<Self::ToSwarm, THandlerInEvent<Self>>> {
        match self.evicted.pop() {
            Some((peer_id, id)) => Poll::Ready(ToSwarm::CloseConnection {
                peer_id,
                connection: CloseConnection::One(id),
            }),
            None => Poll::Pending,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_peer_that_moves_needs_no_strangers_seat_beside_its_dying_connection() {
        let seats = ConnectionLimits {
            strangers_in: 1,
            ..ConnectionLimits::default()
        };
        let mut admission = Admission::new(seats, seats.rate_limits(Instant::now()));
        let [friend, stranger] = [(); 2].map(|()| PeerId::random());
        for (number, peer) in [friend, stranger].into_iter().enumerate() {
            assert_eq!(
                admission.check_limits(&peer, Endpoint::Listener, None),
                Ok(())
            );
            let connection = Connection {
                role: Endpoint::Listener,
                subnet: None,
                holds_token: false,
            };
            let connections = HashMap::from([(ConnectionId::new_unchecked(number), connection)]);
            admission.peers.insert(
                peer,
                PeerConnections {
                    connections,
                    is_protected: false,
                },
            );
            if peer == friend {
                admission.protect(&friend);
            }
        }
        assert_eq!(
            admission.check_limits(&friend, Endpoint::Listener, None),
            Ok(())
        );
        assert_eq!(
            admission.check_limits(&stranger, Endpoint::Listener, None),
            Err(LimitReached::StrangersIn)
        );
    }
}
