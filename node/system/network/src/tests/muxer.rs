//! Tests with a peer that bypasses libp2p's swarm and writes raw bytes to its streams.

use std::{future::poll_fn, task::Poll};

use futures::{AsyncReadExt, AsyncWriteExt, FutureExt};
use libp2p::{
    Multiaddr,
    core::{
        Endpoint, Transport,
        muxing::StreamMuxerExt,
        transport::{DialOpts, PortUse},
        upgrade::Version,
    },
    identity::Keypair,
    noise, quic, tcp, yamux,
};

use super::{
    raw_peer::{Noticed, Raw},
    *,
};

type Stream = <yamux::Muxer<libp2p::noise::Output<tcp::tokio::TcpStream>> as libp2p::core::StreamMuxer>::Substream;

/// Opens streams on a new connection, and sends one byte on each so that the other side sees it.
async fn silent_streams(address: &str, count: usize) -> Vec<Stream> {
    let key = Keypair::generate_ed25519();
    let mut yamux = yamux::Config::default();
    yamux.set_max_num_streams(4_000);
    let mut transport = tcp::tokio::Transport::new(tcp::Config::default())
        .upgrade(Version::V1Lazy)
        .authenticate(noise::Config::new(&key).unwrap())
        .multiplex(yamux);
    let address: Multiaddr = address.parse().unwrap();
    let options = DialOpts {
        role: Endpoint::Dialer,
        port_use: PortUse::New,
    };
    let (_, mut muxer) = transport.dial(address, options).unwrap().await.unwrap();
    let mut streams = Vec::new();
    for _ in 0..count {
        streams.push(poll_fn(|cx| muxer.poll_outbound_unpin(cx)).await.unwrap());
    }

    // Keep the node's streams open and unanswered, since dropping one would make its ping fail.
    let mut theirs = Vec::new();
    tokio::spawn(poll_fn(move |cx| {
        while let Poll::Ready(Ok(stream)) = muxer.poll_inbound_unpin(cx) {
            theirs.push(stream);
        }
        while let Poll::Ready(event) = muxer.poll_unpin(cx) {
            if event.is_err() {
                return Poll::Ready(());
            }
        }
        Poll::Pending
    }));

    for stream in &mut streams {
        let _ = stream.write_all(&HELLO[..1]).await;
        let _ = stream.flush().await;
    }
    streams
}

/// The multistream-select header, which both sides send first on each stream.
const HELLO: &[u8] = b"\x13/multistream/1.0.0\n";

#[tokio::test]
async fn a_connection_with_too_many_streams_ends_and_no_other_does() {
    let mut node = Node::for_everybody().await;
    let address = node.addresses[0].clone();
    // Our own side opens a few streams as well.
    let within = silent_streams(&address, limits::YAMUX_STREAMS - 20).await;
    let good = node.link_up().await;
    let over = silent_streams(&address, limits::YAMUX_STREAMS + 1).await;
    let bad = node.link_up().await;
    node.link_down(bad).await;
    assert!(!node.unread.contains(&NetworkEvent::LinkDown { link: good }));
    drop((within, over));
}

#[tokio::test]
async fn streams_that_never_agree_on_a_protocol_hide_no_other() {
    let mut node = Node::for_everybody().await;
    let mut streams = silent_streams(&node.addresses[0].clone(), limits::YAMUX_STREAMS - 20).await;
    node.link_up().await;
    let mut last = streams.pop().unwrap();
    last.write_all(&HELLO[1..]).await.unwrap();
    last.flush().await.unwrap();

    // libp2p would drop the earlier streams after ten seconds.
    let mut heard = [0; HELLO.len()];
    let read = tokio::time::timeout(Duration::from_secs(5), last.read_exact(&mut heard)).await;
    read.expect("the last is looked at beside all others")
        .unwrap();
    assert_eq!(heard, HELLO);
}

#[tokio::test]
async fn a_peer_leaves_no_more_than_a_window_unread_over_quic() {
    let node = Node::listening(&[QUIC]).await;
    let mut transport =
        quic::tokio::Transport::new(quic::Config::new(&Keypair::generate_ed25519()));
    let options = DialOpts {
        role: Endpoint::Dialer,
        port_use: PortUse::New,
    };
    let (_, mut muxer) = transport
        .dial(node.addresses[0].parse().unwrap(), options)
        .unwrap()
        .await
        .unwrap();

    // Nothing here awaits, so the node reads nothing meanwhile. This measures how much a peer may
    // send at once.
    let mut streams = Vec::new();
    while let Some(stream) = poll_fn(|cx| muxer.poll_outbound_unpin(cx)).now_or_never() {
        streams.push(stream.unwrap());
    }
    assert_eq!(streams.len(), limits::QUIC_STREAMS as usize);

    let mut written = Vec::new();
    for stream in &mut streams {
        let mut bytes = 0;
        while let Some(count) = stream.write(&[0; 4096]).now_or_never() {
            bytes += count.unwrap();
        }
        written.push(bytes);
    }
    assert_eq!(written[0], limits::QUIC_STREAM_WINDOW_BYTES as usize);
    assert_eq!(
        written.iter().sum::<usize>(),
        limits::QUIC_CONNECTION_WINDOW_BYTES as usize
    );
}

#[tokio::test]
async fn a_stranger_with_too_many_streams_is_cut_and_its_address_waits() {
    for (transport, other_way) in [(TCP, QUIC), (QUIC, TCP)] {
        let listen = vec![transport.to_owned(), other_way.to_owned()];
        // The buckets don't refill, so only the streams change them.
        let address = Rate {
            per_second: 0,
            ..ConnectionLimits::default().address
        };
        let streams = Rate {
            per_second: 0,
            ..ConnectionLimits::default().streams
        };
        let seats = ConnectionLimits {
            address,
            streams,
            ..ConnectionLimits::default()
        };

        let mut node = Node::seated(
            NetworkConfig {
                listen,
                ..NetworkConfig::default()
            },
            seats,
        )
        .await;
        let is_tcp = |address: &&String| address.contains("/tcp/");

        let here = node
            .addresses
            .iter()
            .find(|one| is_tcp(one) == (transport == TCP))
            .unwrap()
            .clone();
        let mut peer = Raw::connected(&here).await;
        let proven = node.link_up().await;
        node.protect(proven).await;
        node.settled().await;
        let mut stranger = Raw::connected(&here).await;
        let link = node.link_up().await;
        let many = limits::STRANGER_STREAMS_BURST + 1;
        for _ in 0..many {
            peer.hold(Channel::Session, 1).await;
            stranger.hold(Channel::Session, 1).await;
        }

        node.link_down(link).await;
        assert_eq!(
            stranger
                .until(|noticed| matches!(noticed, Noticed::Down(_)).then_some(()))
                .await,
            ()
        );

        let mut next = Node::listening(&[]).await;
        assert_eq!(
            next.dial(&node.addresses.clone()).await,
            Err(DialFailure::Unreachable),
            "{transport}: over any transport"
        );

        let request = peer.request(Channel::Pair, vec![1]).await;
        let (over, exchange, _, _) = node.asked().await;
        assert_eq!(
            over, proven,
            "{transport}: a proven peer opens as many as it likes"
        );
        node.answer(exchange, vec![2]).await;
        assert_eq!(peer.answer(request).await, Ok(Some(vec![2])));
    }
}
