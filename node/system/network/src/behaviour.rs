//! Builds the swarm and its behaviours.
//!
//! Admission comes first in the struct because libp2p asks the fields in order. A connection must
//! be refused before the other behaviours allocate for it.

#![expect(
    unreachable_code,
    reason = "libp2p's derive passes on events that cannot occur"
)]

use std::{
    error::Error,
    time::{Duration, Instant},
};

use libp2p::{
    PeerId, Swarm, SwarmBuilder,
    core::{Transport, muxing::StreamMuxerBox, transport::Boxed, upgrade::Version},
    identity::Keypair,
    noise, ping, quic,
    swarm::NetworkBehaviour,
    tcp, yamux,
};

use crate::{
    NetworkConfig,
    admission::{Admission, ConnectionLimits},
    codec::FrameBounds,
    exchanges::Exchanges,
    fresh_keys::FreshKeys,
    gossip::{self, EverSubscribed, Gossip},
    limits,
    streams::RateLimits,
    tcp_dialler::TcpDialler,
    throttle::Throttle,
};

/// The node's behaviours. Identify is left out: it would tell every peer the key with which we
/// listen.
#[derive(NetworkBehaviour)]
pub(super) struct Behaviour {
    pub(super) admission: Admission,
    ping: ping::Behaviour,
    pub(super) pair: Exchanges,
    pub(super) session: Exchanges,
    pub(super) gossip: Gossip,
}

// Every pairing frame fits its peer's own budget, so pairing needs no shared one.
const PAIR_BOUNDS: FrameBounds = FrameBounds {
    frame_max_bytes: limits::PAIR_FRAME_MAX_BYTES,
    own_bytes: limits::PAIR_OWN_BYTES,
    strangers_bytes: 0,
    proven_bytes: 0,
};

const SESSION_BOUNDS: FrameBounds = FrameBounds {
    frame_max_bytes: limits::SESSION_FRAME_MAX_BYTES,
    own_bytes: limits::SESSION_OWN_BYTES,
    strangers_bytes: limits::STRANGER_BUDGET_BYTES,
    proven_bytes: limits::SESSION_BUDGET_BYTES,
};

/// Builds a swarm that listens under a fresh key, and dials each connection under another. `seats`
/// are its connection and rate limits.
pub(super) fn build_swarm(
    config: &NetworkConfig,
    seats: ConnectionLimits,
    subscribed: EverSubscribed,
) -> Result<Swarm<Behaviour>, Box<dyn Error>> {
    let pacing = config.pacing;
    let ping = ping::Config::new()
        .with_interval(pacing.ping_interval)
        .with_timeout(pacing.ping_timeout);
    let exchanges =
        |name, bounds, streams| Exchanges::new(name, bounds, streams, pacing.request_timeout);
    let rates = seats.rate_limits(Instant::now());

    // A host that never answers fails before a handshake that stalls, so that the two can be told
    // apart. Nothing is lost by that, since TCP's last try within the ten seconds leaves after
    // seven.
    let accept_timeout = pacing.connect_timeout.mul_f32(0.8);
    let swarm = SwarmBuilder::with_new_identity()
        .with_tokio()
        .with_other_transport(|key| {
            tcp_transport(key, rates.clone(), accept_timeout, config.noise_prologue)
        })?
        .with_other_transport(|key| quic_transport(key, rates.clone()))?
        .with_behaviour(|_| {
            Ok(Behaviour {
                admission: Admission::new(seats, rates),
                ping: ping::Behaviour::new(ping),
                pair: exchanges("/allod/pair/1", PAIR_BOUNDS, limits::PAIR_STREAMS),
                session: exchanges("/allod/session/1", SESSION_BOUNDS, limits::SESSION_STREAMS),
                gossip: gossip::build_gossip(subscribed)?,
            })
        })?
        .with_swarm_config(|swarm| {
            swarm
                .with_idle_connection_timeout(limits::CONNECTION_IDLE)
                .with_max_negotiating_inbound_streams(limits::NEGOTIATING_STREAMS)
        })
        .with_connection_timeout(pacing.connect_timeout)
        .build();
    Ok(swarm)
}

/// TCP with Noise and yamux. A dial fails if its host does not accept within `accept_timeout`.
fn tcp_transport(
    key: &Keypair,
    rates: RateLimits,
    accept_timeout: Duration,
    prologue: &'static [u8],
) -> Boxed<(PeerId, StreamMuxerBox)> {
    let throttle_rates = rates.clone();
    let tcp = FreshKeys::new(key, move |key| {
        let mut yamux = yamux::Config::default();
        yamux.set_max_num_streams(limits::YAMUX_STREAMS);
        let noise = noise::Config::new(key).expect("signing with an Ed25519 key can't fail");
        let listener = Throttle::new(
            tcp::tokio::Transport::new(tcp::Config::default()),
            throttle_rates.clone(),
        );
        let dialler = TcpDialler {
            timeout: accept_timeout,
        };

        dialler
            .or_transport(listener)
            .upgrade(Version::V1Lazy)
            .authenticate(noise.with_prologue(prologue.to_vec()))
            .multiplex(yamux)
    });

    tcp.map(move |(peer, muxer), point| {
        (
            peer,
            StreamMuxerBox::new(rates.limit_streams(muxer, peer, &point)),
        )
    })
    .boxed()
}

/// QUIC with a fresh key for each dial, and with the rate limits on incoming connections and
/// streams.
fn quic_transport(key: &Keypair, rates: RateLimits) -> Boxed<(PeerId, StreamMuxerBox)> {
    let quic = FreshKeys::new(key, |key| {
        quic::tokio::Transport::new(bounded_quic(quic::Config::new(key)))
    });

    Throttle::new(quic, rates.clone())
        .map(move |(peer, muxer), point| {
            (
                peer,
                StreamMuxerBox::new(rates.limit_streams(muxer, peer, &point)),
            )
        })
        .boxed()
}

/// Limits the streams and the unread bytes of a QUIC connection.
fn bounded_quic(mut quic: quic::Config) -> quic::Config {
    quic.max_concurrent_stream_limit = limits::QUIC_STREAMS;
    quic.max_stream_data = limits::QUIC_STREAM_WINDOW_BYTES;
    quic.max_connection_data = limits::QUIC_CONNECTION_WINDOW_BYTES;
    quic
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use libp2p::identity::Keypair;

    use super::*;

    #[test]
    fn a_quiet_quic_connection_says_that_it_is_alive_before_it_counts_as_dead() {
        let quic = bounded_quic(quic::Config::new(&Keypair::generate_ed25519()));
        // Two intervals must fit, since one packet may be lost.
        assert!(
            quic.keep_alive_interval * 2 <= Duration::from_millis(quic.max_idle_timeout.into())
        );
    }
}
