//! Tests of connecting, staying connected and disconnecting.

use super::{
    proxy::Wire,
    raw_peer::{Noticed, Raw},
    *,
};

/// Sends a request over this link, and its answer back.
async fn speak(from: &mut Node, link: Link, to: &mut Node) {
    let outbound_id = from.request(link, Channel::Session, vec![1]).await;
    let (_, exchange, _, bytes) = to.asked().await;
    to.answer(exchange, bytes).await;
    assert_eq!(from.result(outbound_id).await, Ok(vec![1]));
}

#[tokio::test]
async fn a_dial_that_cannot_succeed_says_why() {
    let mut node = Node::listening(&[TCP]).await;
    let own = node.addresses.clone();
    assert_eq!(node.dial(&[]).await, Err(DialFailure::NoAddress));

    for nobodys in [
        "/dns4/example.org/tcp/0",
        "/ip4/0.0.0.0/tcp/1",
        "/ip4/127.0.0.1/tcp/0",
        "/ip4/224.0.0.1/udp/1/quic-v1",
    ] {
        assert_eq!(
            node.dial(&[nobodys.to_owned()]).await,
            Err(DialFailure::BadAddress),
            "{nobodys}"
        );
    }
    assert_eq!(node.dial(&own).await, Err(DialFailure::Ourselves));

    let held = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let port = held.local_addr().unwrap().port();
    drop(held);
    assert_eq!(
        node.dial(&[format!("/ip4/127.0.0.1/tcp/{port}")]).await,
        Err(DialFailure::Unreachable)
    );
}

#[tokio::test]
async fn a_name_is_looked_up_and_dialled() {
    let mut shop = Node::listening(&[TCP]).await;
    let mut alice = Node::listening(&[]).await;
    let link = alice
        .dial(&[shop.addresses[0].replace("/ip4/127.0.0.1", "/dns/localhost")])
        .await
        .unwrap();
    shop.link_up().await;
    speak(&mut alice, link, &mut shop).await;
}

#[tokio::test]
async fn a_dial_passes_a_node_that_admits_nobody_and_one_that_is_frozen() {
    for transport in [TCP, QUIC] {
        let (mut alice, link, mut former, _) = linked(transport).await;
        former.send(NetworkCommand::Admit { is_open: false }).await;
        speak(&mut alice, link, &mut former).await;
        let frozen = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let frozen = format!("/ip4/127.0.0.1/tcp/{}", frozen.local_addr().unwrap().port());
        let mut serving = Node::listening(&[TCP]).await;
        let link = alice
            .dial(&[
                former.addresses[0].clone(),
                frozen,
                serving.addresses[0].clone(),
            ])
            .await
            .unwrap();
        serving.link_up().await;
        speak(&mut alice, link, &mut serving).await;
    }
}

#[tokio::test]
async fn dials_that_failed_leave_their_places_to_others() {
    let mut node = Node::listening(&[]).await;
    // This port is bound, but nobody listens on it.
    let mute = tokio::net::TcpSocket::new_v4().unwrap();
    mute.bind("127.0.0.1:0".parse().unwrap()).unwrap();
    let gone = format!("/ip4/127.0.0.1/tcp/{}", mute.local_addr().unwrap().port());
    for _ in 0..=limits::PENDING_OUT {
        assert_eq!(
            node.dial(std::slice::from_ref(&gone)).await,
            Err(DialFailure::Unreachable)
        );
    }
}

#[tokio::test]
async fn a_peer_that_accepts_and_never_speaks_is_unreachable_after_the_deadline() {
    let mute = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let address = format!("/ip4/127.0.0.1/tcp/{}", mute.local_addr().unwrap().port());
    let pacing = NetworkTiming {
        connect_timeout: Duration::from_millis(300),
        ..NetworkTiming::default()
    };
    let mut node = Node::start(NetworkConfig {
        pacing,
        ..NetworkConfig::default()
    })
    .await;
    assert_eq!(node.dial(&[address]).await, Err(DialFailure::Unreachable));
}

#[tokio::test]
async fn only_the_first_dial_of_typed_addresses_is_repeated_and_only_if_it_stalls() {
    let mute = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    mute.set_nonblocking(true).unwrap();
    let addresses = vec![format!(
        "/ip4/127.0.0.1/tcp/{}",
        mute.local_addr().unwrap().port()
    )];
    let connections = || std::iter::from_fn(|| mute.accept().ok()).count();
    let pacing = NetworkTiming {
        connect_timeout: Duration::from_secs(1),
        ..NetworkTiming::default()
    };
    let mut node = Node::start(NetworkConfig {
        pacing,
        ..NetworkConfig::default()
    })
    .await;
    node.send(NetworkCommand::Expect {
        addresses: addresses.clone(),
    })
    .await;
    assert_eq!(node.dial(&addresses).await, Err(DialFailure::Unreachable));
    assert_eq!(connections(), limits::STALLED_DIAL_ROUNDS as usize);
    assert_eq!(node.dial(&addresses).await, Err(DialFailure::Unreachable));
    assert_eq!(connections(), 1, "the engine repeats later dials by itself");

    let rude = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let addresses = vec![format!(
        "/ip4/127.0.0.1/tcp/{}",
        rude.local_addr().unwrap().port()
    )];
    let mut node = Node::listening(&[]).await;
    node.send(NetworkCommand::Expect {
        addresses: addresses.clone(),
    })
    .await;
    let (outcome, ()) = tokio::join!(node.dial(&addresses), async { drop(rude.accept().await) });
    assert_eq!(outcome, Err(DialFailure::Unreachable));
    assert!(
        futures::FutureExt::now_or_never(rude.accept()).is_none(),
        "whoever hangs up is not dialled again"
    );
}

#[tokio::test]
async fn a_dial_of_an_announced_address_counts_only_if_the_announced_listener_answers() {
    for transport in [TCP, QUIC] {
        let shop = Node::listening(&[transport]).await;
        let stranger = Node::listening(&[transport]).await;
        let listener = Raw::connected(&shop.addresses[0]).await.node;
        let announced = crate::PrivateAddresses::Announced(crate::fresh_keys::key_hash(&listener));

        let mut alice = Node::listening(&[]).await;
        let misled = alice
            .dial_with(&stranger.addresses, announced.clone())
            .await;
        assert_eq!(misled, Err(DialFailure::Unreachable));
        assert!(alice.dial_with(&shop.addresses, announced).await.is_ok());
    }
}

#[tokio::test]
async fn a_dead_address_before_a_live_one_is_no_obstacle() {
    let mute = std::net::UdpSocket::bind("127.0.0.1:0").unwrap();
    let dead = format!(
        "/ip4/127.0.0.1/udp/{}/quic-v1",
        mute.local_addr().unwrap().port()
    );
    let mut shop = Node::listening(&[TCP]).await;
    let mut alice = Node::listening(&[]).await;
    let link = alice
        .dial(&[dead, shop.addresses[0].clone()])
        .await
        .expect("by TCP, beside the dead QUIC");
    shop.link_up().await;
    speak(&mut alice, link, &mut shop).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_slower_address_of_a_dial_takes_no_request_with_it() {
    // Without the refusal of the slower connection, one round in five would fail.
    for _ in 0..24 {
        let mut shop = Node::listening(&[TCP, QUIC]).await;
        let mut alice = Node::listening(&[]).await;
        let [tcp, quic] = [0, 1].map(|at| shop.addresses[at].clone());
        let slow = Wire::held_quic(&quic).await;
        let link = alice
            .dial(&[slow.address.clone(), tcp])
            .await
            .expect("by the second");
        alice.protect(link).await;
        let back = shop.link_up().await;
        shop.protect(back).await;

        let answering = tokio::spawn(async move {
            loop {
                let (_, exchange, _, bytes) = shop.asked().await;
                shop.answer(exchange, bytes).await;
            }
        });

        // Keep requests queued, so that some are pending when the slower connection arrives. Those
        // over the window fail locally.
        let commands = alice.commands.clone();
        let flood = tokio::spawn(async move {
            for outbound_id in (1_000..).map(OutboundId) {
                let request = NetworkCommand::Request {
                    outbound_id,
                    link,
                    channel: Channel::Session,
                    bytes: vec![1],
                };
                if commands.send(request).await.is_err() {
                    return;
                }
            }
        });
        slow.let_go();

        for _ in 0..1_000 {
            let broken = alice
                .until("an answer", |event| match event {
                    NetworkEvent::Answered { .. } => Some(None),
                    NetworkEvent::Failed { reason, .. } if *reason != RequestFailure::Busy => {
                        Some(Some(*reason))
                    }
                    _ => None,
                })
                .await;
            assert_eq!(broken, None);
            alice.unread.clear();
        }

        flood.abort();
        answering.abort();
    }
}

#[tokio::test]
async fn two_nodes_that_dial_each_other_at_once_end_up_with_a_link_each() {
    for round in 0..20 {
        let transport = if round % 2 == 0 { TCP } else { QUIC };
        let mut a = Node::listening(&[transport]).await;
        let mut b = Node::listening(&[transport]).await;
        let to_a = a.addresses.clone();
        let to_b = b.addresses.clone();
        let (from_a, from_b) = tokio::join!(a.dial(&to_b), b.dial(&to_a));
        let from_a = from_a.expect("connects");
        let from_b = from_b.expect("connects");
        speak(&mut a, from_a, &mut b).await;
        speak(&mut b, from_b, &mut a).await;
    }
}

#[tokio::test]
async fn each_dial_is_a_link_of_its_own_on_both_sides() {
    for transport in [TCP, QUIC] {
        let (mut alice, out, mut shop, back) = linked(transport).await;
        let second = alice.dial(&shop.addresses).await.unwrap();
        let second_back = shop.link_up().await;
        for (ours, theirs) in [
            (out, back),
            (out, back),
            (second, second_back),
            (second, second_back),
        ] {
            alice.request(ours, Channel::Session, vec![1]).await;
            assert_eq!(shop.asked().await.0, theirs, "over {transport}");
        }
    }
}

#[tokio::test]
async fn two_companies_never_see_one_key_of_a_customer() {
    for transport in [TCP, QUIC] {
        let mut alice = Node::listening(&[transport]).await;
        let mut keys =
            std::collections::HashSet::from([Raw::connected(&alice.addresses[0]).await.node]);
        for _ in 0..2 {
            let mut company = Raw::dialled_by(&mut alice, transport).await;
            assert!(keys.insert(company.node), "over {transport}");
            let identified = |noticed: &Noticed| match noticed {
                Noticed::Identify { is_spoken } => Some(*is_spoken),
                _ => None,
            };
            assert!(
                !company.until(identified).await,
                "identify would tell the key with which the person listens"
            );
        }
    }
}

/// Starts a node at an address that another node has just left. QUIC releases its socket a moment
/// after shutdown.
async fn restarted(listen: &[String]) -> Node {
    let config = NetworkConfig {
        listen: listen.to_vec(),
        ..NetworkConfig::default()
    };
    tokio::time::timeout(DEADLINE, async {
        loop {
            let (sender, events) = mpsc::channel(256);
            if let Ok(commands) = driver::start(config.clone(), ConnectionLimits::default(), sender)
            {
                return Node {
                    commands,
                    events,
                    unread: VecDeque::new(),
                    addresses: listen.to_vec(),
                    outbound_ids: 0,
                };
            }
            tokio::task::yield_now().await;
        }
    })
    .await
    .expect("the port is free again")
}

#[tokio::test]
async fn a_peer_that_restarts_under_a_new_key_is_a_new_link_at_the_old_address() {
    for transport in [TCP, QUIC] {
        let (mut alice, out, shop, _) = linked(transport).await;
        let address = shop.addresses.clone();
        shop.shut_down().await;
        alice.link_down(out).await;
        let gone = alice.request(out, Channel::Session, vec![1]).await;
        assert_eq!(alice.result(gone).await, Err(RequestFailure::Gone));

        let mut shop = restarted(&address).await;
        let again = alice
            .dial(&address)
            .await
            .expect("the port is free again, and its new owner answers");
        assert_ne!(again, out);
        shop.link_up().await;
        speak(&mut alice, again, &mut shop).await;
    }
}

#[tokio::test]
async fn a_shutdown_flushes_the_last_answer_and_declines_the_rest() {
    for transport in [TCP, QUIC] {
        let (mut alice, out, mut shop, back) = linked(transport).await;
        shop.protect(back).await;
        let answered = alice.request(out, Channel::Session, vec![1]).await;
        let (_, exchange, _, _) = shop.asked().await;
        let open = alice.request(out, Channel::Session, vec![2]).await;
        shop.asked().await;
        shop.answer(exchange, vec![3; 1 << 20]).await;
        shop.shut_down().await;
        assert_eq!(
            alice.result(answered).await.map(|bytes| bytes.len()),
            Ok(1 << 20),
            "over {transport}"
        );

        let declined = alice.result(open).await;
        assert!(
            matches!(
                declined,
                Err(RequestFailure::Refused | RequestFailure::Broken)
            ),
            "{declined:?}"
        );
        alice.link_down(out).await;
    }
}

#[tokio::test]
async fn a_shutdown_does_not_wait_for_a_peer_that_reads_nothing() {
    let mut shop = Node::listening(&[TCP]).await;
    let wire = Wire::to(&shop.addresses[0]).await;
    let mut alice = Node::listening(&[]).await;
    let out = alice
        .dial(std::slice::from_ref(&wire.address))
        .await
        .unwrap();
    let back = shop.link_up().await;
    shop.protect(back).await;
    alice.request(out, Channel::Session, vec![1]).await;
    let (_, exchange, _, _) = shop.asked().await;
    wire.freeze();
    shop.answer(exchange, vec![0; 1 << 20]).await;
    let started = std::time::Instant::now();
    shop.shut_down().await;
    assert!(
        started.elapsed() < limits::SHUTDOWN_GRACE * 3,
        "{:?}",
        started.elapsed()
    );
}

#[tokio::test]
async fn a_driver_whose_engine_is_gone_says_goodbye_by_itself() {
    let (mut alice, out, shop, _) = linked(QUIC).await;
    drop(shop);
    alice.link_down(out).await;
}

#[tokio::test]
async fn a_link_that_answers_no_ping_ends() {
    let mut shop = Node::listening(&[TCP]).await;
    let wire = Wire::to(&shop.addresses[0]).await;
    let pacing = NetworkTiming {
        ping_interval: Duration::from_millis(100),
        ping_timeout: Duration::from_millis(200),
        ..NetworkTiming::default()
    };
    let mut alice = Node::start(NetworkConfig {
        pacing,
        ..NetworkConfig::default()
    })
    .await;
    let link = alice
        .dial(std::slice::from_ref(&wire.address))
        .await
        .unwrap();
    shop.link_up().await;
    speak(&mut alice, link, &mut shop).await;
    wire.freeze();
    alice.link_down(link).await;
}

#[tokio::test]
async fn a_close_ends_the_link_on_both_sides() {
    let (mut alice, out, mut shop, back) = linked(QUIC).await;
    alice.send(NetworkCommand::Close { link: out }).await;
    alice.link_down(out).await;
    shop.link_down(back).await;
}

#[tokio::test]
async fn an_address_that_cannot_be_listened_on_is_named() {
    let taken = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let address = format!("/ip4/127.0.0.1/tcp/{}", taken.local_addr().unwrap().port());
    for (asked, named) in [
        (address.as_str(), "cannot listen"),
        ("/dns4/a.example/tcp/1", "not an address"),
        ("x", "not an address"),
    ] {
        let (sender, _events) = mpsc::channel(8);
        let listen = vec![asked.to_owned()];
        let error = start(
            NetworkConfig {
                listen,
                ..NetworkConfig::default()
            },
            sender,
        )
        .unwrap_err();
        assert!(
            error.to_string().contains(named) && error.to_string().contains(asked),
            "{error}"
        );
    }
}

/// QUIC would write the secrets of each connection to the file that the variable names. The test
/// runs in a child process, since it needs its own environment.
#[tokio::test]
async fn a_node_does_not_start_while_sslkeylogfile_is_set() {
    const NAME: &str = "tests::links::a_node_does_not_start_while_sslkeylogfile_is_set";
    if allod_platform::isolation::is_alone() {
        let (sender, _events) = mpsc::channel(8);
        let listen = vec![QUIC.to_owned()];
        let result = start(
            NetworkConfig {
                listen,
                ..NetworkConfig::default()
            },
            sender,
        );
        return assert_eq!(result.map(drop), Err(StartError::SecretsWouldBeLogged));
    }

    let directory = tempfile::tempdir().unwrap();
    let file = directory.path().join("keys");
    let status = allod_platform::isolation::again(NAME)
        .env("SSLKEYLOGFILE", &file)
        .output()
        .unwrap();
    let said = String::from_utf8_lossy(&status.stdout);
    assert!(
        status.status.success() && said.contains("1 passed"),
        "{said}"
    );
    assert!(!file.exists());
}

/// Collects what is logged by this thread.
#[derive(Clone, Default)]
struct Log(std::sync::Arc<std::sync::Mutex<Vec<u8>>>);

impl std::io::Write for Log {
    fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
        self.0.lock().unwrap().extend_from_slice(bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> std::io::Result<()> {
        Ok(())
    }
}

#[tokio::test]
async fn our_log_at_every_level_names_no_address_no_peer_and_no_payload() {
    let log = Log::default();
    let kept = log.clone();
    let ours = tracing_subscriber::filter::Targets::new()
        .with_target("allod_network", tracing::Level::TRACE);
    let lines = tracing_subscriber::fmt()
        .with_max_level(tracing::Level::TRACE)
        .with_writer(move || kept.clone());
    let subscriber = tracing_subscriber::layer::SubscriberExt::with(lines.finish(), ours);
    let _guard = tracing::subscriber::set_default(subscriber);
    let mut node = Node::carrier(TCP).await;
    let mut raw = Raw::connected(&node.addresses[0]).await;
    let link = node.link_up().await;
    let marked = b"SECRETMARK".repeat(10);

    for channel in [Channel::Pair, Channel::Session] {
        let over = raw.announce(channel, u32::MAX).await;
        assert_eq!(raw.answer(over).await, Ok(None));
        let request = raw.request(channel, marked.clone()).await;
        let (_, exchange, _, _) = node.asked().await;
        node.answer(exchange, marked.clone()).await;
        assert_eq!(raw.answer(request).await, Ok(Some(marked.clone())));
    }

    node.send(NetworkCommand::Publish {
        topic: 1,
        bytes: marked.clone(),
    })
    .await;
    for _ in 0..limits::STRANGER_REQUESTS_BURST * 2 {
        raw.announce(Channel::Session, u32::MAX).await;
    }

    node.send(NetworkCommand::Close { link }).await;
    node.link_down(link).await;
    let address = node.addresses[0].clone();
    node.shut_down().await;
    let text = String::from_utf8(log.0.lock().unwrap().clone()).unwrap();
    assert!(
        text.contains("over the cap"),
        "something was logged: {text}"
    );

    let peer = raw.node.to_string();
    let port = address.rsplit('/').next().unwrap().to_owned();
    for never in [
        peer.as_str(),
        "12D3Koo",
        "/ip4/",
        "127.0.0.1",
        &port,
        "SECRETMARK",
    ] {
        assert!(!text.contains(never), "{never} in {text}");
    }
}
