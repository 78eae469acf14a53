//! A relay that is linked with one that says whatever a test wants.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex},
};

use allod_core::relay::json::{self, RelayInfo};
use allod_platform::locked;
use allod_protocol::{
    model::{codec::Coded, time::Timestamp},
    peer::domain::CheckResult,
    wire::post::Post,
};
use futures::StreamExt;
use libp2p::{
    gossipsub,
    request_response::{Event, Message},
    swarm::SwarmEvent,
};
use tokio::sync::mpsc;

use super::{
    intake::{Intake, Verdict},
    swarm::{BehaviourEvent, Topics, board_topic, build_swarm, peer_id_from_key},
};
use crate::{
    LinkState,
    catch_up::{NoticePage, Request},
    context::Context,
    limits::{DAY, INVALID_MAX, NOTICES_A_PAGE, ORIGINS_A_DOMAIN},
    notice::{Content, Notice, Statement},
    store::{Ledger, Store},
    tests::{
        HOME, ROUND, Stall, World, link,
        posts::{
            OFFERS, QUOTE_REQUESTS, START, key, offer, quote_request, quote_request_with, secret,
            withdrawal,
        },
        until, url,
    },
};

/// The relay `evil`. It never catches up, so all that it hears came by gossip.
struct Evil {
    log: Arc<Mutex<Vec<Vec<u8>>>>,
    heard: Arc<Mutex<Vec<Notice>>>,
    /// A notice to publish, or `None` to report news.
    orders: mpsc::UnboundedSender<Option<Vec<u8>>>,
}

impl Evil {
    async fn linked_with(world: &World, victim: &Stall) -> Self {
        let topics = Topics::default();
        let log = Arc::<Mutex<Vec<Vec<u8>>>>::default();
        let heard = Arc::default();
        let mut swarm = build_swarm(&key("evil"), topics.clone()).unwrap();
        let (orders, mut ordered) = mpsc::unbounded_channel();
        let peer = locked(&world.relays)[&victim.config.url]
            .gossip
            .as_ref()
            .unwrap()
            .key
            .parse()
            .unwrap();
        topics.add(board_topic(QUOTE_REQUESTS).hash());
        swarm
            .behaviour_mut()
            .gossip
            .subscribe(&board_topic(QUOTE_REQUESTS))
            .unwrap();
        swarm.behaviour_mut().linked.allow_peer(peer);
        swarm
            .listen_on("/ip4/127.0.0.1/tcp/0".parse().unwrap())
            .unwrap();
        let SwarmEvent::NewListenAddr { address, .. } = swarm.select_next_some().await else {
            panic!("no port")
        };

        register(world, "evil", &address.to_string());
        let evil = Self {
            log: Arc::clone(&log),
            heard: Arc::clone(&heard),
            orders,
        };
        tokio::spawn(async move {
            loop {
                tokio::select! {
                    Some(order) = ordered.recv() => match order {
                        Some(bytes) => drop(swarm.behaviour_mut().gossip.publish(board_topic(QUOTE_REQUESTS), bytes)),
                        None => _ = swarm.behaviour_mut().catch_up.send_request(&peer, Request::News.encode()),
                    },
                    event = swarm.select_next_some() => match event {
                        SwarmEvent::Behaviour(BehaviourEvent::Gossip(gossipsub::Event::Message { message, .. })) => {
                            locked(&heard).push(Notice::decode(&message.data).unwrap());
                        }
                        SwarmEvent::Behaviour(BehaviourEvent::CatchUp(Event::Message {
                            message: Message::Request { request, channel, .. }, ..
                        })) => {
                            let page = page(&locked(&log), &request);
                            let _ = swarm.behaviour_mut().catch_up.send_response(channel, page);
                        }
                        _ => {}
                    },
                }
            }
        });
        victim.operator().link(&url("evil")).unwrap();
        victim.awaits_link(&url("evil"), LinkState::Linked).await;
        evil
    }

    /// Adds notices to what the victim reads when it catches up.
    fn says(&self, notices: impl IntoIterator<Item = Vec<u8>>) {
        locked(&self.log).extend(notices);
        self.orders.send(None).unwrap();
    }

    fn has_heard(&self, post: &[u8]) -> bool {
        locked(&self.heard)
            .iter()
            .any(|notice| notice.statement.content == Content::Post(post.to_vec()))
    }
}

fn page(log: &[Vec<u8>], request: &[u8]) -> Vec<u8> {
    let Ok(Request::Read { after, .. }) = Request::decode(request) else {
        return Vec::new();
    };

    let from = after.parse().unwrap_or(0);
    let to = log.len().min(from + NOTICES_A_PAGE);
    let notices = log[from..to].iter().cloned().map(Into::into).collect();
    NoticePage {
        relay: url("evil"),
        notices,
        next: to.to_string(),
        more: to < log.len(),
    }
    .encode()
}

/// Makes a relay's routes name the key of its name.
fn register(world: &World, name: &str, address: &str) {
    let key = peer_id_from_key(key(name).public().as_bytes())
        .unwrap()
        .to_string();
    let gossip = Some(json::Gossip {
        address: address.to_owned(),
        key,
    });
    let about = RelayInfo {
        format: 1,
        url: url(name).to_string(),
        round_s: 1,
        limits: BTreeMap::new(),
        allowance: None,
        gossip,
        push_key: None,
    };
    locked(&world.relays).insert(url(name), about);
}

fn notice(origin: &str, signer: &str, board: &str, content: Content) -> Vec<u8> {
    let origin = url(origin);
    let signer = key(signer);
    Statement {
        origin,
        key: signer.public().to_bytes(),
        board: board.to_owned(),
        content,
    }
    .sign(&signer)
    .encode()
}

fn posted(origin: &str, board: &str, post: &[u8]) -> Vec<u8> {
    notice(origin, origin, board, Content::Post(post.to_vec()))
}

fn closing(post: &[u8]) -> Content {
    Content::Closing {
        quote_request: Post::id(post),
        until: START.after(7 * DAY),
    }
}

#[tokio::test]
async fn gossip_alone_carries_a_notice_out_in_and_onward() {
    let world = Arc::<World>::default();
    let one = world.relay("one").await;
    let two = world.relay("two").await;
    let (evil, ()) = tokio::join!(Evil::linked_with(&world, &one), link(&one, &two));
    let ours = quote_request(1, &["one"]);
    let theirs = quote_request(2, &["evil"]);
    one.quote_request(&secret(1), &ours, HOME).await.unwrap();
    world.pass(ROUND);
    until("our own quote request", async || evil.has_heard(&ours)).await;
    evil.orders
        .send(Some(posted("evil", QUOTE_REQUESTS, &theirs)))
        .unwrap();
    two.shows(QUOTE_REQUESTS, &[&ours, &theirs]).await;

    // Catching up may be quicker for one quote request, which is then not forwarded.
    let mut onward = Vec::new();
    let is_forwarded = async || {
        let number = 3 + onward.len();
        onward.push(quote_request(number, &["two"]));
        two.quote_request(
            &secret(number),
            &onward[number - 3],
            &format!("2001:db8:{number}::"),
        )
        .await
        .unwrap();
        world.pass(ROUND);
        onward.iter().any(|post| evil.has_heard(post))
    };
    until("a quote request from two links away", is_forwarded).await;
}

#[tokio::test]
async fn only_the_first_copy_of_a_notice_counts_as_stored() {
    let world = Arc::<World>::default();
    let home = tempfile::tempdir().unwrap();
    let config = world.relay("one").await.config.clone();
    let ledger = Ledger::open(home.path(), Some(&config.url), Arc::<World>::clone(&world))
        .unwrap()
        .unwrap();
    register(&world, "evil", "");
    let store = Store::start(ledger).unwrap().0;
    let intake = Intake::new(
        Arc::new(Context {
            tls: crate::tls::Acceptor::Plain,
            config,
            outside: world,
            store,
            push_answers: Default::default(),
        }),
        url("evil"),
        Arc::default(),
    );
    let bytes = posted("evil", QUOTE_REQUESTS, &quote_request(1, &["evil"]));
    assert_eq!(
        intake.ingest(&[&bytes, &bytes]).await.unwrap(),
        [Verdict::Stored, Verdict::Known]
    );
    assert_eq!(intake.ingest(&[&bytes]).await.unwrap(), [Verdict::Known]);
}

#[tokio::test]
async fn gossip_under_another_boards_topic_is_invalid() {
    let world = Arc::<World>::default();
    let one = world.relay("one").await;
    let evil = Evil::linked_with(&world, &one).await;
    let ours = quote_request(1, &["one"]);
    one.quote_request(&secret(1), &ours, HOME).await.unwrap();
    world.pass(ROUND);
    until("our own quote request", async || evil.has_heard(&ours)).await;
    for number in 0..INVALID_MAX {
        evil.orders
            .send(Some(posted(
                "evil",
                OFFERS,
                &offer("volt.example", &number.to_string(), 0),
            )))
            .unwrap();
    }

    one.awaits_link(&url("evil"), LinkState::Unreachable).await;
    assert!(one.board(OFFERS).await.is_empty());
}

#[tokio::test]
async fn no_lie_of_a_linked_relay_reaches_a_board_or_takes_anything_off_it() {
    let world = Arc::<World>::default();
    let one = world.relay("one").await;
    let two = world.relay("two").await;
    let (evil, ()) = tokio::join!(Evil::linked_with(&world, &one), link(&one, &two));
    let honest = quote_request(1, &["two"]);
    let shared = quote_request(2, &["evil", "two"]);
    for (number, post) in [(1, &honest), (2, &shared)] {
        two.quote_request(&secret(number), post, HOME)
            .await
            .unwrap();
    }

    world.pass(ROUND);
    one.shows(QUOTE_REQUESTS, &[&honest, &shared]).await;
    locked(&world.sites).insert("fake.example".to_owned(), CheckResult::NotNamed);
    let mut altered = posted("evil", QUOTE_REQUESTS, &quote_request(3, &["evil"]));
    *altered.last_mut().unwrap() ^= 1;
    let post = |relays: &[&str]| Content::Post(quote_request(4, relays));
    let last = quote_request(9, &["evil"]);
    evil.says([
        altered,
        notice("two", "evil", QUOTE_REQUESTS, post(&["two"])),
        notice("one", "evil", QUOTE_REQUESTS, post(&["one"])),
        notice("nowhere", "evil", QUOTE_REQUESTS, post(&["nowhere"])),
        notice("two", "evil", QUOTE_REQUESTS, closing(&honest)),
        notice("evil", "evil", QUOTE_REQUESTS, closing(&honest)),
        notice("evil", "evil", QUOTE_REQUESTS, closing(&shared)),
        notice(
            "evil",
            "evil",
            QUOTE_REQUESTS,
            Content::Closing {
                quote_request: [0; 16],
                until: Timestamp::NEVER,
            },
        ),
        posted("evil", QUOTE_REQUESTS, &quote_request(5, &["two"])),
        posted("evil", "wishes/bank/FR", &quote_request(6, &["evil"])),
        posted(
            "evil",
            QUOTE_REQUESTS,
            &quote_request_with(7, &["evil"], |need| need.last_day = 20_000),
        ),
        posted(
            "evil",
            QUOTE_REQUESTS,
            &quote_request_with(8, &["evil"], |need| need.last_day = u16::MAX),
        ),
        posted("evil", OFFERS, &offer("fake.example", "Night", 0)),
        posted("evil", QUOTE_REQUESTS, &last),
    ]);

    for relay in [&one, &two] {
        relay
            .shows(QUOTE_REQUESTS, &[&honest, &shared, &last])
            .await;
        assert!(
            relay.board(OFFERS).await.is_empty() && relay.board("wishes/bank/FR").await.is_empty()
        );
    }
}

#[tokio::test]
async fn a_replay_revives_nothing_in_whichever_order_it_comes() {
    let world = Arc::<World>::default();
    let mut one = world.relay("one").await;
    let evil = Evil::linked_with(&world, &one).await;
    let [first, second, last] = [1, 2, 3].map(|number| quote_request(number, &["evil"]));
    let [old, new, withdrawn] =
        [("A", 0), ("A", 1), ("B", 0)].map(|(name, at)| offer("volt.example", name, at));
    let close = |post| notice("evil", "evil", QUOTE_REQUESTS, closing(post));
    evil.says([
        posted("evil", QUOTE_REQUESTS, &first),
        close(&first),
        close(&second),
        posted("evil", OFFERS, &new),
    ]);
    one.offer(&withdrawal("volt.example", "B", 0))
        .await
        .unwrap();
    one.shows(OFFERS, &[&new]).await;
    one.stop().await;
    one.start().await;

    let replayed = [
        (OFFERS, &old),
        (OFFERS, &withdrawn),
        (QUOTE_REQUESTS, &first),
        (QUOTE_REQUESTS, &second),
        (QUOTE_REQUESTS, &last),
    ];
    evil.says(replayed.map(|(board, post)| posted("evil", board, post)));
    one.shows(QUOTE_REQUESTS, &[&last]).await;
    assert_eq!(one.board(OFFERS).await, [new]);
}

#[tokio::test]
async fn a_flood_fills_only_the_shares_of_its_origins_and_its_link() {
    let world = Arc::<World>::default();
    // Each of two links gets 256 KiB, and an origin a quarter of that: 24 quote requests.
    let one = world
        .relay_with("one", |config| config.size_max_bytes = 1 << 20)
        .await;
    let two = world.relay("two").await;
    let (evil, ()) = tokio::join!(Evil::linked_with(&world, &one), link(&one, &two));
    let flood = |origin: &str| {
        (0..30)
            .map(|number| posted(origin, QUOTE_REQUESTS, &quote_request(number, &[origin])))
            .collect::<Vec<_>>()
    };

    let marked = async |name: &str| {
        evil.says([notice(
            "evil",
            "evil",
            QUOTE_REQUESTS,
            closing(&quote_request(name.len(), &["evil"])),
        )]);
        until("the closing", async || {
            !one.board(QUOTE_REQUESTS)
                .await
                .contains(&quote_request(name.len(), &["evil"]))
        })
        .await;
        one.board(QUOTE_REQUESTS).await.len()
    };
    evil.says(flood("evil"));
    until("the flood", async || {
        !one.board(QUOTE_REQUESTS).await.is_empty()
    })
    .await;
    assert_eq!(marked("a").await, 23);

    for origin in ["a", "b", "c", "d", "e"] {
        register(&world, origin, "");
        evil.says(flood(origin));
    }
    assert!((90..=96).contains(&marked("ab").await));

    let near = quote_request(1, &["two"]);
    let own = quote_request(2, &["one"]);
    two.quote_request(&secret(1), &near, HOME).await.unwrap();
    one.quote_request(&secret(2), &own, HOME).await.unwrap();
    world.pass(ROUND);
    let has_both = async || {
        one.board(QUOTE_REQUESTS)
            .await
            .iter()
            .filter(|body| [&near, &own].contains(body))
            .count()
            == 2
    };
    until("the honest quote requests", has_both).await;
}

#[tokio::test]
async fn one_domain_makes_only_a_few_origins_and_junk_cuts_a_link_off() {
    let world = Arc::<World>::default();
    let one = world.relay("one").await;
    let evil = Evil::linked_with(&world, &one).await;
    for origin in (0..8).map(|number| format!("m{number}.many")) {
        register(&world, &origin, "");
        evil.says([posted(
            &origin,
            QUOTE_REQUESTS,
            &quote_request(0, &[&origin]),
        )]);
    }
    evil.says(vec![b"\x01\0junk".to_vec(); INVALID_MAX]);
    one.awaits_link(&url("evil"), LinkState::Unreachable).await;
    assert_eq!(
        one.board(QUOTE_REQUESTS).await.len() as u64,
        ORIGINS_A_DOMAIN
    );
}

#[tokio::test]
async fn a_relay_that_names_anothers_key_is_not_linked() {
    let world = Arc::<World>::default();
    let one = world.relay("one").await;
    let two = world.relay("two").await;
    link(&one, &two).await;
    let stolen = RelayInfo {
        url: url("thief").to_string(),
        ..locked(&world.relays)[&url("two")].clone()
    };
    locked(&world.relays).insert(url("thief"), stolen);
    one.operator().link(&url("thief")).unwrap();
    one.awaits_link(&url("thief"), LinkState::Unreachable).await;
    let night = offer("volt.example", "Night", 0);
    two.offer(&night).await.unwrap();
    one.shows(OFFERS, &[&night]).await;
}
