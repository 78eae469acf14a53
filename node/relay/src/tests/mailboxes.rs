//! Mailboxes, their limits, and the port.

use super::{
    posts::{choice, frame, quote, quote_request, relayed, secret},
    *,
};
use crate::{RelayError, limits::DAY};

const SECOND: Duration = Duration::from_secs(1);

async fn with_a_mailbox() -> (Arc<World>, Stall, MailboxSecret) {
    let world = Arc::<World>::default();
    let relay = world.relay("one").await;
    assert_eq!(relay.open(&secret(0), HOME).await.unwrap()["created"], true);
    (world, relay, secret(0))
}

#[tokio::test]
async fn a_name_lets_anybody_post_and_only_the_secret_opens_reads_and_closes() {
    let (_, relay, mine) = with_a_mailbox().await;
    assert_eq!(relay.open(&mine, HOME).await.unwrap()["created"], false);
    relay.post(&mine, &choice(1), HOME).await.unwrap();
    for (method, other) in [
        ("PUT", None),
        ("DELETE", None),
        ("DELETE", Some(&secret(1))),
    ] {
        let said = relay
            .call(
                &format!("{method} mailboxes/{}", name(&mine)),
                &headers(other, HOME),
                b"",
            )
            .await;
        assert_eq!(said, refused("forbidden"));
    }
    assert_eq!(
        relay.mail(&secret(1), "", 25).await.missing,
        [name(&secret(1))]
    );
    assert_eq!(relay.read(&mine, "").await.0, [choice(1)]);

    relay.close(&mine).await;
    assert_eq!(
        relay.post(&mine, &choice(2), HOME).await,
        refused("not_found")
    );
    assert_eq!(
        relay.post(&mine, &frame(b"x"), HOME).await,
        refused("not_found")
    );
    relay.open(&mine, HOME).await.unwrap();
    assert!(relay.read(&mine, "").await.0.is_empty());
}

#[tokio::test]
async fn frames_and_stored_messages_share_a_cursor_and_only_the_stored_outlive_a_restart() {
    let (_, mut relay, mine) = with_a_mailbox().await;
    let posts = [
        frame(b"first frame"),
        relayed(1, b"a"),
        frame(b"second frame"),
        choice(1),
    ];
    for post in &posts {
        relay.post(&mine, post, HOME).await.unwrap();
    }

    let (all, cursor) = relay.read(&mine, "").await;
    assert_eq!(all, posts);
    relay
        .post(&mine, &frame(b"third frame"), HOME)
        .await
        .unwrap();
    assert_eq!(relay.read(&mine, &cursor).await.0, [frame(b"third frame")]);

    relay.stop().await;
    for file in std::fs::read_dir(&relay.config.home).unwrap() {
        let bytes =
            String::from_utf8_lossy(&std::fs::read(file.unwrap().path()).unwrap()).into_owned();
        assert!(!bytes.contains("first frame") && !bytes.contains(HOME));
    }

    relay.start().await;
    assert_eq!(relay.read(&mine, "").await.0, [relayed(1, b"a"), choice(1)]);
    relay.post(&mine, &frame(b"later"), HOME).await.unwrap();
    assert_eq!(relay.read(&mine, &cursor).await.0, [frame(b"later")]);
}

#[tokio::test]
async fn no_file_holds_the_address_of_a_caller() {
    let (_, mut relay, mine) = with_a_mailbox().await;
    let address = std::net::Ipv4Addr::new(203, 0, 113, 77);
    let from = address.to_string();
    relay.open(&secret(1), &from).await.unwrap();
    for post in [relayed(1, b"is stored"), choice(1), frame(b"x")] {
        relay.post(&mine, &post, &from).await.unwrap();
    }
    relay.stop().await;

    let mut stored = Vec::new();
    for file in std::fs::read_dir(&relay.config.home).unwrap() {
        stored.extend(std::fs::read(file.unwrap().path()).unwrap());
    }
    let holds = |bytes: &[u8]| stored.windows(bytes.len()).any(|window| window == bytes);
    assert!(holds(b"is stored"));
    assert!(!holds(from.as_bytes()));
    assert!(!holds(&address.to_bits().to_be_bytes()));
    assert!(!holds(&address.to_bits().to_le_bytes()));
}

#[tokio::test]
async fn a_cursor_of_a_lost_disk_starts_over() {
    let (_, mut relay, mine) = with_a_mailbox().await;
    relay.post(&mine, &choice(1), HOME).await.unwrap();
    let cursor = relay.read(&mine, "").await.1;
    let board = relay.page(QUOTE_REQUESTS, "").await;
    assert!(!board.restarted && !relay.page(QUOTE_REQUESTS, &board.next).await.restarted);

    relay.stop().await;
    std::fs::remove_dir_all(&relay.config.home).unwrap();
    relay.start().await;
    assert_eq!(relay.open(&mine, HOME).await.unwrap()["created"], true);

    relay.post(&mine, &choice(2), HOME).await.unwrap();
    assert_eq!(relay.read(&mine, &cursor).await.0, [choice(2)]);
    assert!(relay.page(QUOTE_REQUESTS, &board.next).await.restarted);
}

#[tokio::test]
async fn a_waiting_read_ends_with_a_post_or_a_closing() {
    let (_, relay, mine) = with_a_mailbox().await;
    let pause = || tokio::time::sleep(Duration::from_millis(100));
    let (mail, _) = tokio::join!(
        relay.mail(&mine, "", 25),
        pause().then(|()| relay.post(&mine, b"\x01\0\x05", HOME))
    );
    let cursor = &mail.mailboxes[0].next;
    let (mail, ()) = tokio::join!(
        relay.mail(&mine, cursor, 25),
        pause().then(|()| relay.close(&mine))
    );
    assert_eq!(mail.missing, [name(&mine)]);
}

#[tokio::test]
async fn a_relayed_message_replaces_its_slot_and_a_repeat_changes_nothing() {
    let (_, relay, mine) = with_a_mailbox().await;
    for post in [relayed(1, b"old"), relayed(2, b"other"), relayed(1, b"new")] {
        relay.post(&mine, &post, HOME).await.unwrap();
    }
    let (all, cursor) = relay.read(&mine, "").await;
    assert_eq!(all, [relayed(2, b"other"), relayed(1, b"new")]);
    relay.post(&mine, &relayed(1, b"new"), HOME).await.unwrap();
    assert!(relay.read(&mine, &cursor).await.0.is_empty());
}

#[tokio::test]
async fn each_kind_lives_its_time_and_an_unread_mailbox_91_days() {
    let (world, relay, mine) = with_a_mailbox().await;
    relay.open(&secret(1), HOME).await.unwrap();
    for post in [frame(b"x"), choice(1), choice(2), relayed(1, b"a")] {
        relay.post(&mine, &post, HOME).await.unwrap();
    }

    world.pass(30 * SECOND);
    assert_eq!(relay.read(&mine, "").await.0.len(), 3);
    world.pass(2_000 * SECOND);
    relay.post(&mine, &choice(2), HOME).await.unwrap();
    world.pass(2_000 * SECOND);
    assert_eq!(relay.read(&mine, "").await.0, [choice(2), relayed(1, b"a")]);

    world.pass(90 * DAY);
    assert_eq!(relay.read(&mine, "").await.0, [relayed(1, b"a")]);
    world.pass(DAY);
    assert!(relay.read(&mine, "").await.0.is_empty());
    world.pass(DAY);
    until("the mailbox's end", async || {
        relay.post(&secret(1), &frame(b"x"), HOME).await == refused("not_found")
    })
    .await;
    relay.post(&mine, &frame(b"x"), HOME).await.unwrap();
}

#[tokio::test]
async fn an_address_has_its_mailboxes_and_choices_a_day_and_a_56_is_one_address() {
    let (world, relay, mine) = with_a_mailbox().await;
    for number in 1..=500 {
        relay
            .open(
                &secret(number),
                &format!("2001:db8:0:{:x}::1", number % 256),
            )
            .await
            .unwrap();
    }
    assert_eq!(
        relay.open(&secret(501), "2001:db8:0:ff::2").await,
        refused("mailboxes_a_day")
    );

    relay.open(&secret(1), "2001:db8::1").await.unwrap();
    relay.open(&secret(501), "2001:db8:0:100::1").await.unwrap();
    for number in (0..100).chain([0]) {
        relay.post(&mine, &choice(number), HOME).await.unwrap();
    }
    assert_eq!(
        relay.post(&mine, &choice(100), HOME).await,
        refused("choices_a_day")
    );
    world.pass(DAY);
    relay.post(&mine, &choice(100), HOME).await.unwrap();
}

#[tokio::test]
async fn a_mailbox_holds_four_mebibytes_of_a_kind_and_read_frames_make_room() {
    let (_, relay, mine) = with_a_mailbox().await;
    let large = vec![0; 1_040_000];
    relay.open(&secret(1), HOME).await.unwrap();
    for slot in 0..4 {
        relay
            .post(&mine, &relayed(slot, &large), HOME)
            .await
            .unwrap();
        relay
            .post(
                &secret(1),
                &frame(&large),
                if slot < 2 { HOME } else { "192.0.2.3" },
            )
            .await
            .unwrap();
    }
    assert_eq!(
        relay.post(&mine, &relayed(4, &large), HOME).await,
        refused("mailbox_bytes")
    );
    assert_eq!(
        relay.post(&secret(1), &frame(&large), HOME).await,
        refused("mailbox_bytes")
    );

    relay.post(&mine, &choice(1), HOME).await.unwrap();
    for _ in 0..2 {
        relay.post(&mine, &frame(&large), HOME).await.unwrap();
    }
    assert_eq!(
        relay.post(&mine, &frame(&large), HOME).await,
        refused("sender_frame_bytes")
    );

    relay
        .post(&mine, &frame(&large), "192.0.2.2")
        .await
        .unwrap();
    for (number, said) in [(2, None), (3, None), (4, Some("frame_bytes".to_owned()))] {
        relay.open(&secret(number), HOME).await.unwrap();
        assert_eq!(
            relay
                .post(&secret(number), &frame(&large), HOME)
                .await
                .err(),
            said
        );
    }

    for bytes in [30_000, 60_000] {
        relay
            .post(&mine, &relayed(5, &vec![0; bytes]), HOME)
            .await
            .unwrap();
    }

    let (first, cursor) = relay.read(&secret(1), "").await;
    assert_eq!(
        (first.len(), relay.read(&secret(1), &cursor).await.0.len()),
        (3, 1)
    );
    relay.post(&secret(1), &frame(&large), HOME).await.unwrap();
}

#[tokio::test]
async fn an_address_posts_256_mebibytes_a_day() {
    let (_, relay, mine) = with_a_mailbox().await;
    let large = frame(&vec![0; (1 << 20) - 3]);
    for _ in 0..192 {
        assert_ne!(
            relay.post(&mine, &large, HOME).await,
            refused("frame_bytes_a_day")
        );
    }
    assert_eq!(
        relay.post(&mine, &frame(b"a"), HOME).await,
        refused("frame_bytes_a_day")
    );

    for number in 0..64 {
        relay
            .post(&mine, &relayed(1, &vec![number; (1 << 20) - 19]), HOME)
            .await
            .unwrap();
    }
    assert_eq!(
        relay.post(&mine, &relayed(1, b"a"), HOME).await,
        refused("bytes_a_day")
    );

    relay
        .post(&mine, &relayed(1, b"a"), "192.0.2.2")
        .await
        .unwrap();
}

#[tokio::test]
async fn a_full_relay_keeps_what_it_has_and_still_takes_what_ends_something() {
    let (world, mut relay, mine) = with_a_mailbox().await;
    relay.post(&mine, &relayed(1, b"lent"), HOME).await.unwrap();
    relay
        .quote_request(&secret(1), &quote_request(1, &["one"]), HOME)
        .await
        .unwrap();
    relay.stop().await;
    relay.config.size_max_bytes = 1;
    relay.start().await;
    assert_eq!(relay.open(&secret(2), HOME).await, refused("size_bytes"));
    assert_eq!(
        relay.post(&mine, &relayed(2, &vec![0; 40_000]), HOME).await,
        refused("size_bytes")
    );
    assert_eq!(
        relay.offer(&posts::offer("volt.example", "Night", 0)).await,
        refused("size_bytes")
    );
    assert_eq!(relay.read(&mine, "").await.0, [relayed(1, b"lent")]);

    relay
        .post(&mine, &relayed(1, &vec![0; 30_000]), HOME)
        .await
        .unwrap();
    assert_eq!(
        relay.post(&mine, &relayed(1, &vec![0; 60_000]), HOME).await,
        refused("size_bytes")
    );

    world.pass(ROUND);
    relay
        .shows(QUOTE_REQUESTS, &[&quote_request(1, &["one"])])
        .await;
    relay.close(&secret(1)).await;
    world.pass(ROUND);
    relay.shows(QUOTE_REQUESTS, &[]).await;
}

#[tokio::test]
async fn a_full_relay_takes_four_small_relayed_messages_for_each_mailbox_and_one_sender_cannot_hold_them_all()
 {
    let (_, mut relay, mine) = with_a_mailbox().await;
    relay
        .post(&mine, &relayed(0, &vec![0; 40_000]), HOME)
        .await
        .unwrap();
    relay.stop().await;
    relay.config.size_max_bytes = 1;
    relay.start().await;
    assert_eq!(
        relay.post(&mine, &relayed(1, &vec![0; 40_000]), HOME).await,
        refused("size_bytes")
    );
    for slot in 1..=4 {
        relay
            .post(&mine, &relayed(slot, b"a thief's"), HOME)
            .await
            .unwrap();
    }
    assert_eq!(
        relay.post(&mine, &relayed(5, b"more"), HOME).await,
        refused("size_bytes")
    );

    let hers = [relayed(6, b"taken back"), relayed(7, b"a recall")];
    for post in &hers {
        relay.post(&mine, post, "192.0.2.2").await.unwrap();
    }
    for from in [HOME, "192.0.2.3"] {
        assert_eq!(
            relay.post(&mine, &relayed(8, b"more"), from).await,
            refused("size_bytes")
        );
    }
    assert_eq!(relay.read(&mine, "").await.0[3..], hers);
}

#[tokio::test]
async fn one_address_calls_and_pairs_at_a_mailbox_only_so_often_and_others_still_can() {
    use allod_protocol::wire::frame::{Frame, LinkEnd, Part};

    use crate::limits::{PAIRING_FRAMES_A_DAY, SHORT_FRAMES_A_MINUTE};

    let (world, relay, counter) = with_a_mailbox().await;
    let to = LinkEnd([1; 16]);
    let from = LinkEnd([2; 16]);
    let reply = secret(1).name();
    let [ping, fetch] = [Part::Ping, Part::PairRequest(1)].map(|part| {
        frame(
            &Frame {
                to,
                from,
                reply,
                part,
                body: Vec::new(),
            }
            .encode(),
        )
    });
    for _ in 0..SHORT_FRAMES_A_MINUTE.max {
        relay.post(&counter, &ping, HOME).await.unwrap();
    }
    assert_eq!(
        relay.post(&counter, &ping, HOME).await,
        refused("short_frames_a_minute")
    );
    for _ in 0..PAIRING_FRAMES_A_DAY.max {
        world.pass(Duration::from_secs(60));
        relay.post(&counter, &fetch, HOME).await.unwrap();
    }
    assert_eq!(
        relay.post(&counter, &fetch, HOME).await,
        refused("pairing_frames_a_day")
    );
    relay.post(&counter, &ping, HOME).await.unwrap();
    relay.post(&counter, &fetch, "192.0.2.2").await.unwrap();
}

#[tokio::test]
async fn a_quote_goes_only_to_the_mailbox_of_its_open_quote_request_within_the_limits() {
    let (world, relay, other) = with_a_mailbox().await;
    let mine = secret(1);
    let requested = quote_request(1, &["one"]);
    relay.quote_request(&mine, &requested, HOME).await.unwrap();
    assert_eq!(
        relay
            .post(&other, &quote("volt.example", &requested, 0), HOME)
            .await,
        refused("malformed")
    );
    assert_eq!(
        relay
            .post(&mine, &quote("volt.example", b"another", 0), HOME)
            .await,
        refused("malformed")
    );
    assert!(locked(&world.fetches).is_empty());

    locked(&world.sites).insert("fake.example".to_owned(), CheckResult::NotNamed);
    assert_eq!(
        relay
            .post(&mine, &quote("fake.example", &requested, 0), HOME)
            .await,
        refused("unproven")
    );

    for number in [0, 1, 2, 2] {
        relay
            .post(&mine, &quote("volt.example", &requested, number), HOME)
            .await
            .unwrap();
    }
    assert_eq!(
        relay
            .post(&mine, &quote("www.volt.example", &requested, 3), HOME)
            .await,
        refused("quotes_a_quote_request")
    );

    for number in 3..100 {
        relay
            .post(
                &mine,
                &quote(&format!("s{}.example", number / 3), &requested, number),
                HOME,
            )
            .await
            .unwrap();
    }
    assert_eq!(
        relay
            .post(&mine, &quote("last.example", &requested, 0), HOME)
            .await,
        refused("quotes_a_mailbox")
    );
    assert_eq!(
        relay
            .operator()
            .ban(&crate::Ban::Domain("volt.example".to_owned()))
            .unwrap(),
        3
    );
    assert_eq!(
        relay
            .post(&mine, &quote("volt.example", &requested, 0), HOME)
            .await,
        refused("banned")
    );
    assert_eq!(relay.read(&mine, "").await.0.len(), 97);

    relay.close(&mine).await;
    assert_eq!(
        relay
            .post(&mine, &quote("last.example", &requested, 0), HOME)
            .await,
        refused("over")
    );
}

#[tokio::test]
async fn a_quote_requests_mailbox_answers_strangers_the_same_until_its_closing_is_published() {
    let world = Arc::<World>::default();
    let relay = world.relay("one").await;
    let mine = secret(1);
    let requested = quote_request(1, &["one"]);
    relay.quote_request(&mine, &requested, HOME).await.unwrap();
    world.pass(ROUND);
    relay.shows(QUOTE_REQUESTS, &[&requested]).await;
    for number in 0..3 {
        relay
            .post(&mine, &quote("volt.example", &requested, number), HOME)
            .await
            .unwrap();
    }

    let probe = async |number| {
        for post in [frame(b"x"), relayed(1, b"a"), choice(1)] {
            assert_eq!(relay.post(&mine, &post, HOME).await, refused("malformed"));
        }
        assert_eq!(
            relay
                .post(&mine, &quote("volt.example", &requested, 3), HOME)
                .await,
            refused("quotes_a_quote_request")
        );

        relay
            .post(&mine, &quote("watt.example", &requested, number), HOME)
            .await
            .unwrap();
    };
    probe(0).await;
    relay.close(&mine).await;
    probe(1).await;
    assert_eq!(
        relay.mail(&mine, "", 0).await,
        ReadResponse {
            mailboxes: Vec::new(),
            missing: vec![name(&mine)],
            reader: None,
        }
    );

    world.pass(ROUND);
    relay.shows(QUOTE_REQUESTS, &[]).await;
    assert_eq!(
        relay
            .post(&mine, &quote("watt.example", &requested, 2), HOME)
            .await,
        refused("over")
    );
    assert_eq!(
        relay
            .operator()
            .ban(&crate::Ban::Domain("volt.example".to_owned()))
            .unwrap(),
        0
    );
}

#[tokio::test]
async fn the_port_answers_browsers_and_refuses_what_is_too_large_unread() {
    let (_, relay, mine) = with_a_mailbox().await;
    let asked = relay
        .raw(b"OPTIONS /v1/read HTTP/1.1\r\nconnection: close\r\n\r\n")
        .await;
    assert!(
        asked.starts_with("HTTP/1.1 200")
            && asked.contains("allow-headers: authorization, content-type")
    );

    let huge = format!(
        "POST /v1/mailboxes/{} HTTP/1.1\r\nconnection: close\r\ncontent-length: 2000000\r\n\r\n",
        name(&mine)
    );
    let huge = relay.raw(huge.as_bytes()).await;
    assert!(huge.starts_with("HTTP/1.1 413") && huge.contains("access-control-allow-origin: *"));
    assert!(!huge.contains("allow-headers"), "only a preflight needs it");

    let chunks = format!(
        "transfer-encoding: chunked\r\n\r\n2000\r\n{}\r\n0\r\n\r\n",
        "x".repeat(0x2000)
    );
    let chunked = format!("POST /v1/boards/{OFFERS} HTTP/1.1\r\nconnection: close\r\n{chunks}");
    assert!(
        relay
            .raw(chunked.as_bytes())
            .await
            .starts_with("HTTP/1.1 413")
    );
    assert_eq!(relay.post(&mine, b"junk", HOME).await, refused("malformed"));
    assert_eq!(
        relay.post(&mine, &quote_request(0, &["one"]), HOME).await,
        refused("malformed")
    );
    assert_eq!(
        relay.call("GET nothing", "", b"").await,
        refused("not_found")
    );
}

#[tokio::test]
async fn a_home_serves_one_relay_of_one_address_and_is_not_a_persons() {
    let (world, mut relay, _) = with_a_mailbox().await;
    let config = relay.config.clone();
    let port = relay.address;
    let start = async |config| {
        Relay::start(config, Arc::<World>::clone(&world))
            .await
            .err()
            .unwrap()
    };
    let home = config.home.with_file_name("other");
    assert!(matches!(start(config.clone()).await, RelayError::Home(_)));

    let taken = Config {
        home: home.clone(),
        listen: port,
        ..config.clone()
    };
    assert!(matches!(start(taken).await, RelayError::Listen { .. }));

    std::fs::write(home.join("vault"), b"").unwrap();
    assert!(matches!(
        start(Config {
            home,
            ..config.clone()
        })
        .await,
        RelayError::NodeHome
    ));

    relay.stop().await;
    assert!(matches!(
        start(Config {
            url: url("two"),
            ..config
        })
        .await,
        RelayError::OtherUrl(_)
    ));
}
