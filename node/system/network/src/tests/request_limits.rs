//! Tests of the limits on requests, streams and frame memory.

use super::{
    raw_peer::{Noticed, Raw},
    *,
};

/// How long to wait before concluding that nothing more arrives.
const QUIET: Duration = Duration::from_millis(300);

async fn node_and_raw(transport: &str) -> (Node, Link, Raw) {
    let mut node = Node::listening(&[transport]).await;
    let raw = Raw::connected(&node.addresses[0]).await;
    let link = node.link_up().await;
    (node, link, raw)
}

impl Node {
    async fn all_asked(&mut self) -> Vec<Exchange> {
        let mut exchanges = Vec::new();
        while let Ok((_, exchange, _, _)) = tokio::time::timeout(QUIET, self.asked()).await {
            exchanges.push(exchange);
        }
        exchanges
    }

    /// Collects requests or answers without taking their bytes, as if the engine were behind.
    async fn untaken(&mut self, count: usize) -> Vec<NetworkEvent> {
        let mut untaken = Vec::new();
        while untaken.len() < count {
            let event = tokio::time::timeout(DEADLINE, self.events.recv())
                .await
                .expect("there is room for it");
            let event = event.expect("the driver runs");
            if matches!(
                event,
                NetworkEvent::Request { .. } | NetworkEvent::Answered { .. }
            ) {
                untaken.push(event);
            }
        }
        untaken
    }

    async fn too_large(&mut self) -> (Link, Channel, u32) {
        self.until("too large", |event| match event {
            NetworkEvent::TooLarge {
                link,
                channel,
                announced_bytes,
            } => Some((*link, *channel, *announced_bytes)),
            _ => None,
        })
        .await
    }
}

#[tokio::test]
async fn a_frame_at_the_cap_passes_and_one_over_it_names_its_link_and_leaves_the_link_up() {
    for transport in [TCP, QUIC] {
        let (mut node, link, mut raw) = node_and_raw(transport).await;
        for channel in [Channel::Pair, Channel::Session] {
            let cap = frame_max_bytes(channel);
            let request = raw.request(channel, vec![5; cap]).await;
            let (_, exchange, _, bytes) = node.asked().await;
            assert_eq!(bytes.len(), cap);

            node.answer(exchange, vec![6; cap]).await;
            assert!(raw.answer(request).await == Ok(Some(vec![6; cap])));
            for announced in [cap as u32 + 1, u32::MAX] {
                let request = raw.announce(channel, announced).await;
                assert_eq!(node.too_large().await, (link, channel, announced));
                assert_eq!(raw.answer(request).await, Ok(None), "declined");
            }
        }
    }
}

#[tokio::test]
async fn our_own_message_over_the_cap_never_leaves() {
    let (mut alice, out, mut shop, back) = linked(QUIC).await;
    for channel in [Channel::Pair, Channel::Session] {
        let outbound_id = alice
            .request(out, channel, vec![0; frame_max_bytes(channel) + 1])
            .await;
        assert_eq!(
            alice.result(outbound_id).await,
            Err(RequestFailure::TooLarge)
        );
    }

    let outbound_id = alice.request(out, Channel::Session, vec![1]).await;
    let (link, exchange, _, bytes) = shop.asked().await;
    assert_eq!((link, bytes), (back, vec![1]), "it is the first that comes");

    shop.answer(exchange, vec![0; frame_max_bytes(Channel::Session) + 1])
        .await;
    assert_eq!(
        alice.result(outbound_id).await,
        Err(RequestFailure::Refused)
    );
}

#[tokio::test]
async fn the_seventeenth_request_of_ours_is_busy_until_one_is_answered() {
    let (mut alice, out, mut shop, _) = linked(TCP).await;
    let mut outbound_ids = Vec::new();
    for _ in 0..limits::WINDOW_REQUESTS {
        outbound_ids.push(alice.request(out, Channel::Session, vec![1]).await);
    }

    let over = alice.request(out, Channel::Pair, vec![1]).await;
    assert_eq!(
        alice.result(over).await,
        Err(RequestFailure::Busy),
        "both channels share the window"
    );

    let (_, exchange, _, _) = shop.asked().await;
    shop.answer(exchange, vec![2]).await;
    alice
        .until("answer", |event| {
            matches!(event, NetworkEvent::Answered { .. }).then_some(())
        })
        .await;
    let again = alice.request(out, Channel::Session, vec![3]).await;
    loop {
        let (_, exchange, _, bytes) = shop.asked().await;
        shop.answer(exchange, bytes.clone()).await;
        if bytes == [3] {
            break;
        }
    }
    assert_eq!(alice.result(again).await, Ok(vec![3]));
}

#[tokio::test]
async fn the_seventeenth_request_of_a_peer_is_refused_until_we_answered_one() {
    let (mut node, _, mut raw) = node_and_raw(TCP).await;
    for _ in 0..limits::WINDOW_EXCHANGES {
        raw.request(Channel::Session, vec![1]).await;
    }

    let mut asked = Vec::new();
    for _ in 0..limits::WINDOW_EXCHANGES {
        asked.push(node.asked().await.1);
    }

    let over = raw.request(Channel::Session, vec![2]).await;
    assert_eq!(raw.answer(over).await, Ok(None));
    node.send(NetworkCommand::Refuse { exchange: asked[0] })
        .await;
    raw.until(|noticed| matches!(noticed, Noticed::Answer(..)).then_some(()))
        .await;
    let again = raw.request(Channel::Session, vec![3]).await;
    let (_, exchange, _, bytes) = node.asked().await;
    assert_eq!(bytes, [3]);
    node.answer(exchange, vec![4]).await;
    assert_eq!(raw.answer(again).await, Ok(Some(vec![4])));
}

#[tokio::test]
async fn a_stream_over_the_limit_is_dropped_and_one_at_the_limit_is_served() {
    for (channel, streams) in [
        (Channel::Pair, limits::PAIR_STREAMS),
        (Channel::Session, limits::SESSION_STREAMS),
    ] {
        let (mut node, _, mut raw) = node_and_raw(TCP).await;
        for _ in 0..streams - 1 {
            raw.hold(channel, 8).await;
        }
        let last = raw.request(channel, vec![1]).await;
        let (_, exchange, _, _) = node.asked().await;
        let over = raw.request(channel, vec![2]).await;
        assert_eq!(raw.answer(over).await.unwrap_or(None), None);
        node.answer(exchange, vec![3]).await;
        assert_eq!(raw.answer(last).await, Ok(Some(vec![3])));
    }
}

#[tokio::test]
async fn a_stranger_that_asks_too_often_is_refused_and_a_proven_peer_is_not() {
    // Each request is a stream, and streams have a separate limit.
    let mut node = Node::for_everybody().await;
    let mut raw = Raw::connected(&node.addresses[0]).await;
    let link = node.link_up().await;
    let mut refused = 0;
    for round in 0..limits::STRANGER_REQUESTS_BURST * 2 {
        let request = raw.request(Channel::Session, vec![1]).await;
        tokio::select! {
            (_, exchange, _, _) = node.asked() => {
                node.answer(exchange, vec![2]).await;
                assert_eq!(raw.answer(request).await, Ok(Some(vec![2])));
            }
            answer = raw.answer(request) => {
                assert_eq!(answer, Ok(None));
                assert!(round >= limits::STRANGER_REQUESTS_BURST, "refused within the burst");
                refused += 1;
            }
        }
    }
    assert!(
        refused > limits::STRANGER_REQUESTS_BURST / 2,
        "only {refused} refused"
    );

    node.protect(link).await;
    for _ in 0..limits::STRANGER_REQUESTS_BURST * 2 {
        let request = raw.request(Channel::Session, vec![1]).await;
        let (_, exchange, _, _) = node.asked().await;
        node.answer(exchange, vec![2]).await;
        assert_eq!(raw.answer(request).await, Ok(Some(vec![2])));
    }
}

#[tokio::test]
async fn what_a_stranger_announces_over_the_cap_counts_as_asked() {
    let mut node = Node::for_everybody().await;
    let mut raw = Raw::connected(&node.addresses[0]).await;
    node.link_up().await;
    let often = limits::STRANGER_REQUESTS_BURST * 4;
    for _ in 0..often {
        let over = raw.announce(Channel::Session, u32::MAX).await;
        assert_eq!(raw.answer(over).await, Ok(None));
    }

    node.settled().await;
    let told = node
        .unread
        .iter()
        .filter(|event| matches!(event, NetworkEvent::TooLarge { .. }))
        .count();
    assert!(
        told >= limits::STRANGER_REQUESTS_BURST as usize && told < often as usize / 2,
        "{told}"
    );
}

#[tokio::test]
async fn large_frames_of_strangers_wait_for_room_and_a_hello_passes_them_by() {
    for transport in [TCP, QUIC] {
        let (mut node, _, greedy) = node_and_raw(transport).await;
        let fits = limits::STRANGER_BUDGET_BYTES / (1 << 20);
        // A fourth frame that waits could fill QUIC's window for the whole connection, and hold up
        // the hello itself.
        for _ in 0..fits + 3 {
            greedy.request(Channel::Session, vec![1; 1 << 20]).await;
        }

        let mut asked = Vec::new();
        for _ in 0..fits {
            asked.push(node.asked().await.1);
        }
        assert!(node.all_asked().await.is_empty());

        // Send from the same peer over the same connection, and from another peer.
        let mut other = Raw::connected(&node.addresses[0]).await;
        node.link_up().await;
        for raw in [&greedy, &other] {
            raw.request(Channel::Session, vec![2; limits::SESSION_OWN_BYTES])
                .await;
            let (_, exchange, _, bytes) = node.asked().await;
            assert_eq!(bytes.len(), limits::SESSION_OWN_BYTES);
            asked.push(exchange);
        }

        // Its own budget is used up too, so even one byte waits.
        let small = other.request(Channel::Session, vec![3]).await;
        assert!(node.all_asked().await.is_empty());
        node.answer(asked.pop().unwrap(), vec![]).await;
        let (_, exchange, _, bytes) = node.asked().await;
        assert_eq!(bytes, [3]);

        node.answer(exchange, vec![4]).await;
        assert_eq!(other.answer(small).await, Ok(Some(vec![4])));
        node.send(NetworkCommand::Refuse { exchange: asked[0] })
            .await;
        assert_eq!(node.asked().await.3.len(), 1 << 20, "room for one more");
    }
}

#[tokio::test]
async fn slow_strangers_that_fill_the_strangers_room_do_not_hold_up_a_proven_peer() {
    let (mut node, _, greedy) = node_and_raw(QUIC).await;
    for _ in 0..limits::SESSION_STREAMS {
        greedy.hold(Channel::Session, 1 << 20).await;
    }

    let mut friend = Raw::connected(&node.addresses[0]).await;
    let link = node.link_up().await;
    node.protect(link).await;
    friend.dial(&node.addresses[0]);
    friend
        .until(|noticed| matches!(noticed, Noticed::Up(_)).then_some(()))
        .await;

    // Send one over each of its connections, which libp2p uses in turn.
    for _ in 0..2 {
        let request = friend.request(Channel::Session, vec![7; 1 << 20]).await;
        let (over, exchange, _, bytes) = node.asked().await;
        assert_eq!((over, bytes.len()), (link, 1 << 20));
        node.answer(exchange, vec![8]).await;
        assert_eq!(friend.answer(request).await, Ok(Some(vec![8])));
    }
}

#[tokio::test]
async fn a_proven_peer_that_announces_much_and_sends_nothing_holds_up_no_other() {
    for transport in [TCP, QUIC] {
        let (mut node, link, silent) = node_and_raw(transport).await;
        node.protect(link).await;
        node.settled().await;
        for _ in 0..limits::SESSION_STREAMS {
            silent
                .hold(Channel::Session, limits::SESSION_FRAME_MAX_BYTES as u32)
                .await;
        }

        let mut friend = Raw::connected(&node.addresses[0]).await;
        let link = node.link_up().await;
        node.protect(link).await;
        for size in [100, 1 << 20] {
            let request = friend.request(Channel::Session, vec![7; size]).await;
            let (over, exchange, _, bytes) = node.asked().await;
            assert_eq!((over, bytes.len()), (link, size));
            node.answer(exchange, vec![8]).await;
            assert_eq!(friend.answer(request).await, Ok(Some(vec![8])));
        }
    }
}

#[tokio::test]
async fn frames_of_all_proven_peers_share_one_room() {
    let mut node = Node::listening(&[TCP]).await;
    let fits = limits::SESSION_BUDGET_BYTES / (1 << 20);
    let mut raws = Vec::new();
    for _ in 0..=fits / limits::PEER_LONG_FRAMES {
        let raw = Raw::connected(&node.addresses[0]).await;
        let link = node.link_up().await;
        node.protect(link).await;
        raws.push(raw);
    }

    node.settled().await;
    for raw in &raws {
        for _ in 0..limits::PEER_LONG_FRAMES {
            raw.request(Channel::Session, vec![1; 1 << 20]).await;
        }
    }

    let asked = node.all_asked().await;
    assert_eq!(asked.len(), fits);
    node.send(NetworkCommand::Refuse { exchange: asked[0] })
        .await;
    assert_eq!(node.asked().await.3.len(), 1 << 20);
}

#[tokio::test]
async fn what_a_stranger_sent_takes_its_room_until_the_engine_has_it_also_when_the_stranger_left() {
    let (mut node, link, raw) = node_and_raw(TCP).await;
    let fits = limits::STRANGER_BUDGET_BYTES / (1 << 20);
    for _ in 0..fits {
        raw.request(Channel::Session, vec![1; 1 << 20]).await;
    }

    let behind = node.untaken(fits).await;
    drop(raw);
    node.link_down(link).await;
    let next = Raw::connected(&node.addresses[0]).await;
    node.link_up().await;
    next.request(Channel::Session, vec![2; 1 << 20]).await;
    assert!(node.all_asked().await.is_empty());
    drop(behind);
    assert_eq!(node.asked().await.3[0], 2);
}

#[tokio::test]
async fn an_answer_takes_its_room_until_the_engine_has_it() {
    let (mut alice, out, mut shop, _) = linked(TCP).await;
    let fits = limits::STRANGER_BUDGET_BYTES / (1 << 20);
    for _ in 0..=fits {
        alice.request(out, Channel::Session, vec![1]).await;
        let (_, exchange, _, _) = shop.asked().await;
        shop.answer(exchange, vec![2; 1 << 20]).await;
    }

    let behind = alice.untaken(fits).await;
    let answered =
        |event: &NetworkEvent| matches!(event, NetworkEvent::Answered { .. }).then_some(());
    assert!(
        tokio::time::timeout(QUIET, alice.until("no answer", answered))
            .await
            .is_err()
    );
    drop(behind);
    alice.until("the last answer", answered).await;
}

#[tokio::test]
async fn pairing_frames_have_a_small_room_for_each_peer() {
    let (mut node, _, raw) = node_and_raw(TCP).await;
    for _ in 0..limits::PAIR_STREAMS {
        raw.request(Channel::Pair, vec![1; limits::PAIR_FRAME_MAX_BYTES])
            .await;
    }

    let asked = node.all_asked().await;
    assert_eq!(
        asked.len(),
        limits::PAIR_OWN_BYTES / limits::PAIR_FRAME_MAX_BYTES
    );

    let other = Raw::connected(&node.addresses[0]).await;
    node.link_up().await;
    other
        .request(Channel::Pair, vec![2; limits::PAIR_FRAME_MAX_BYTES])
        .await;
    assert_eq!(node.asked().await.3[0], 2);
    node.answer(asked[0], vec![]).await;
    assert_eq!(node.asked().await.3[0], 1);
}

#[tokio::test]
async fn commands_wait_in_a_channel_that_ends() {
    let node = Node::listening(&[]).await;
    // With one thread and no await, the driver can't take any command meanwhile.
    for link in 0..limits::COMMANDS_WAITING as u64 {
        node.commands
            .try_send(NetworkCommand::Close { link: Link(link) })
            .expect("there is a place");
    }
    assert!(
        node.commands
            .try_send(NetworkCommand::Close { link: Link(0) })
            .is_err()
    );
}

#[tokio::test]
async fn an_engine_that_takes_no_events_is_listened_to_and_strangers_are_turned_away_meanwhile() {
    let (sender, mut events) = mpsc::channel(1);
    let config = NetworkConfig {
        listen: vec![TCP.to_owned()],
        ..NetworkConfig::default()
    };
    let commands = start(config, sender).unwrap();
    let Some(NetworkEvent::Listening { addresses }) = events.recv().await else {
        panic!("listens")
    };

    // Each of these causes an event that must not be dropped.
    let count = (limits::EVENT_BACKLOG_MAX + limits::COMMANDS_WAITING * 2) as u64;
    let speaks = async {
        for outbound_id in (0..count).map(OutboundId) {
            let request = NetworkCommand::Request {
                outbound_id,
                link: Link(0),
                channel: Channel::Pair,
                bytes: vec![],
            };
            commands.send(request).await.unwrap();
        }
    };

    tokio::time::timeout(DEADLINE, speaks)
        .await
        .expect("the driver never waits for the engine");
    let mut stranger = Node::listening(&[]).await;
    let link = stranger.dial(&addresses).await.expect("looks established");
    stranger.link_down(link).await;
    for outbound_id in (0..count).map(OutboundId) {
        let failed = NetworkEvent::Failed {
            outbound_id,
            reason: RequestFailure::Gone,
        };
        assert!(
            events.recv().await == Some(failed),
            "in order, and nothing of the stranger between them"
        );
    }

    let link = stranger.dial(&addresses).await.expect("is let in now");
    assert!(
        matches!(events.recv().await, Some(NetworkEvent::LinkUp { .. })),
        "{link:?}"
    );
}

#[tokio::test]
async fn an_engine_that_is_behind_costs_peers_a_refusal_and_no_link() {
    let (sender, mut events) = mpsc::channel(3);
    let listen = vec![TCP.to_owned()];
    let config = NetworkConfig {
        listen,
        ..NetworkConfig::default()
    };
    let commands = start(config, sender).unwrap();
    let Some(NetworkEvent::Listening { addresses }) = events.recv().await else {
        panic!("listens")
    };

    let mut raw = Raw::connected(&addresses[0]).await;
    // The engine takes no events, so its channel fills up and further requests are declined.
    let mut declined = 0;
    for _ in 0..6 {
        raw.request(Channel::Session, vec![1]).await;
    }

    while declined < 4 {
        raw.until(|noticed| {
            matches!(noticed, Noticed::Answer(_, bytes) if bytes.is_empty()).then_some(())
        })
        .await;
        declined += 1;
    }

    let mut exchange = None;
    while exchange.is_none() {
        if let NetworkEvent::Request { exchange: one, .. } = events.recv().await.unwrap() {
            exchange = Some(one);
        }
    }

    commands
        .send(NetworkCommand::Answer {
            exchange: exchange.unwrap(),
            bytes: vec![9],
        })
        .await
        .unwrap();
    raw.until(|noticed| {
        matches!(noticed, Noticed::Answer(_, bytes) if bytes[..] == [0, 0, 0, 1, 9]).then_some(())
    })
    .await;
}

#[tokio::test]
async fn a_request_without_an_answer_times_out_on_both_sides() {
    let listen = vec![TCP.to_owned()];
    let pacing = NetworkTiming {
        request_timeout: Duration::from_millis(300),
        ..NetworkTiming::default()
    };
    let mut shop = Node::start(NetworkConfig {
        listen,
        pacing,
        ..NetworkConfig::default()
    })
    .await;
    let mut alice = Node::start(NetworkConfig {
        pacing,
        ..NetworkConfig::default()
    })
    .await;
    let out = alice.dial(&shop.addresses).await.unwrap();
    let outbound_id = alice.request(out, Channel::Session, vec![1]).await;
    let (_, late, _, _) = shop.asked().await;
    assert!(matches!(
        alice.result(outbound_id).await,
        Err(RequestFailure::Timeout | RequestFailure::Refused | RequestFailure::Broken)
    ));

    shop.answer(late, vec![2]).await;
    let outbound_id = alice.request(out, Channel::Session, vec![3]).await;
    let (_, exchange, _, bytes) = shop.asked().await;
    assert_eq!(bytes, [3]);

    shop.answer(exchange, vec![4]).await;
    assert_eq!(
        alice.result(outbound_id).await,
        Ok(vec![4]),
        "the late answer went nowhere"
    );
}
