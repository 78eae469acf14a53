//! Cards and openings through the port, with the client that nodes use.

use allod_protocol::wire::{
    card::{CardContent, Filing},
    post::Post,
};
use allod_runtime::{
    computer::COMPUTER,
    relay::{
        client::{RelayClient, RelayError},
        credentials::Credentials,
        json::ProblemCode,
    },
};

use super::{
    posts::{filing, frame, opening, relayed, secret, signed},
    *,
};

fn client(relay: &Stall) -> RelayClient {
    let access = RelayAccess {
        url: RelayUrl::parse(&format!("http://{}", relay.address)).unwrap(),
        named_by: NamedBy::Us { proxy: None },
    };
    RelayClient::new(COMPUTER, &access)
}

fn code_of<T>(result: Result<T, RelayError>) -> Option<ProblemCode> {
    match result {
        Err(RelayError::Refused { code, .. }) => Some(code),
        _ => None,
    }
}

#[tokio::test]
async fn a_card_is_served_as_it_was_filed_also_after_a_restart_and_an_older_one_is_refused() {
    let mut relay = Arc::<World>::default().relay("one").await;
    let shop = client(&relay);
    let [older, newer] = [0, 1].map(|at| filing(0, at, CardContent::Sealed(vec![0xff; 9_000])));
    assert_eq!(shop.fetch_card(newer.address).await, Ok(None));

    let mailbox = secret(0);
    assert!(
        shop.file_card(&mailbox, None, signed(&older))
            .await
            .unwrap()
            .created
    );
    assert!(
        !shop
            .file_card(&mailbox, None, signed(&newer))
            .await
            .unwrap()
            .created
    );
    let replayed = shop.file_card(&secret(1), None, signed(&older)).await;
    assert_eq!(code_of(replayed), Some(ProblemCode::Over));

    let mut forged = signed(&filing(0, 2, CardContent::Withdrawn));
    *forged.last_mut().unwrap() ^= 1;
    let forged = shop.file_card(&mailbox, None, forged).await;
    assert_eq!(code_of(forged), Some(ProblemCode::Malformed));
    let put = format!("PUT mailboxes/{}/card", name(&mailbox));
    let by_stranger = relay
        .call(&put, &headers(Some(&secret(1)), HOME), &signed(&newer))
        .await;
    assert_eq!(by_stranger, refused("forbidden"));

    relay.stop().await;
    relay.start().await;
    assert_eq!(
        client(&relay).fetch_card(newer.address).await,
        Ok(Some(signed(&newer)))
    );
    relay.post(&mailbox, &opening(0, b"a"), HOME).await.unwrap();
}

#[tokio::test]
async fn only_a_cards_mailbox_takes_openings_and_its_owner_deletes_exactly_the_one_it_has_read() {
    let relay = Arc::<World>::default().relay("one").await;
    let shop = client(&relay);
    let mailbox = secret(0);
    let [loan, take_back] = [b"a", b"b"].map(|body| opening(0, body));
    relay.open(&mailbox, HOME).await.unwrap();
    assert_eq!(
        relay.post(&mailbox, &loan, HOME).await,
        refused("not_found")
    );

    let card = signed(&filing(0, 0, CardContent::Full));
    shop.file_card(&mailbox, None, card).await.unwrap();
    for other in [relayed(0, b"a"), frame(b"a")] {
        assert_eq!(
            relay.post(&mailbox, &other, HOME).await,
            refused("malformed")
        );
    }

    let [neighbours, strangers, marker] = [1, 2, 3].map(|slot| opening(slot, b""));
    relay.post(&mailbox, &loan, HOME).await.unwrap();
    relay.post(&mailbox, &neighbours, HOME).await.unwrap();
    relay.post(&mailbox, &strangers, "192.0.2.2").await.unwrap();
    relay.post(&mailbox, &take_back, "192.0.2.3").await.unwrap();
    shop.post_marker(&mailbox, marker.clone()).await.unwrap();

    let items = relay.mail(&mailbox, "", 0).await.mailboxes.remove(0).items;
    let senders = Vec::from_iter(items.iter().map(|item| item.decode_sender()));
    assert!(senders[0] == senders[2] && senders[0] != senders[1] && senders[3].is_none());

    let delete = format!("DELETE mailboxes/{}/posts/{}", name(&mailbox), items[0].id);
    assert_eq!(relay.call(&delete, "", b"").await, refused("forbidden"));
    for post in [&loan, &strangers, &marker] {
        shop.delete_opening(&mailbox, Post::id(post)).await.unwrap();
    }
    assert_eq!(relay.read(&mailbox, "").await.0, [neighbours, take_back]);
}

#[tokio::test]
async fn a_scanners_calls_carry_no_header_for_which_a_browser_would_send_a_preflight() {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let access = RelayAccess {
        url: RelayUrl::parse(&format!("http://{}", listener.local_addr().unwrap())).unwrap(),
        named_by: NamedBy::Us { proxy: None },
    };
    let calling = async {
        let scanner = RelayClient::new(COMPUTER, &access);
        let _ = scanner
            .fetch_card(filing(0, 0, CardContent::Full).address)
            .await;
        let _ = scanner
            .post_to_mailbox(secret(0).name(), opening(0, b"a"))
            .await;
        let _ = scanner.open_mailboxes(&[secret(1)]).await;
    };

    let listening = async {
        for _ in 0..3 {
            let (mut stream, _) = listener.accept().await.unwrap();
            let mut head = Vec::new();
            while !head.ends_with(b"\r\n\r\n") {
                head.push(stream.read_u8().await.unwrap());
            }

            let head = String::from_utf8(head).unwrap().to_lowercase();
            assert!(head.starts_with("get ") || head.starts_with("post "));
            for header in ["content-type", "authorization", "allod-"] {
                assert!(!head.contains(&format!("\r\n{header}")), "{head}");
            }
        }
    };
    tokio::join!(calling, listening);
}

#[tokio::test]
async fn only_the_counter_that_a_filing_names_or_else_shows_withdraws_its_card() {
    let relay = Arc::<World>::default().relay("one").await;
    let with_counters = |numbers: &[_]| {
        client(&relay).with_credentials(Credentials {
            counters: numbers.iter().copied().map(secret).collect(),
            passes: Vec::new(),
        })
    };
    let is_served = async |filing: &Filing| {
        let fetched = client(&relay).fetch_card(filing.address).await;
        fetched.unwrap().is_some()
    };
    let [former, present] = [1, 2];
    let [named, shown] = [0, 1].map(|code| filing(code, 0, CardContent::Sealed(vec![0])));
    let counter = Some(secret(present).name());
    let shop = with_counters(&[former, present]);
    shop.file_card(&secret(0), counter, signed(&named))
        .await
        .unwrap();
    let older_shop = with_counters(&[present]);
    older_shop
        .file_card(&secret(0), None, signed(&shown))
        .await
        .unwrap();

    let kept = secret(3).name();
    let codes = [named.address.name, shown.address.name];
    let by_stranger = client(&relay).withdraw_cards(kept, &codes).await;
    assert_eq!(code_of(by_stranger), Some(ProblemCode::Forbidden));
    let thief = with_counters(&[former]);
    thief.withdraw_cards(kept, &codes).await.unwrap();
    assert!(is_served(&named).await && is_served(&shown).await);

    shop.withdraw_cards(kept, &[]).await.unwrap();
    assert!(!is_served(&named).await && !is_served(&shown).await);
}
