//! Quote requests and offers on the boards of one market.

use allod_protocol::{model::relay::Category, wire::post::Post};

use super::{
    posts::{forgery, offer, offer_for, quote_request, quote_request_with, secret, withdrawal},
    *,
};
use crate::{Ban, limits::DAY};

pub(super) fn id(body: &[u8]) -> String {
    HEXLOWER.encode(&Post::id(body))
}

#[tokio::test]
async fn a_quote_request_needs_the_secret_of_its_open_mailbox_here_its_own_board_and_a_lifetime() {
    let relay = Arc::<World>::default().relay("one").await;
    let mine = secret(1);
    let good = quote_request(1, &["one"]);
    let route = format!("POST boards/{QUOTE_REQUESTS}");
    assert_eq!(relay.call(&route, "", &good).await, refused("forbidden"));
    assert_eq!(
        relay.call(&route, &headers(Some(&mine), HOME), &good).await,
        refused("not_found")
    );
    assert_eq!(
        relay.quote_request(&secret(2), &good, HOME).await,
        refused("forbidden")
    );

    for bad in [
        quote_request(1, &["two"]),
        quote_request_with(1, &["one"], |need| need.category = Category::Bank),
        quote_request_with(1, &["one"], |need| need.last_day = 20_799),
        quote_request_with(1, &["one"], |need| need.last_day = 20_831),
    ] {
        assert_eq!(
            relay.quote_request(&mine, &bad, HOME).await,
            refused("malformed")
        );
    }

    relay
        .quote_request(
            &mine,
            &quote_request_with(1, &["one"], |need| need.last_day = 20_830),
            HOME,
        )
        .await
        .unwrap();
    assert_eq!(
        relay.quote_request(&mine, &good, HOME).await,
        refused("malformed")
    );
}

#[tokio::test]
async fn quote_requests_and_closings_appear_with_the_round_shuffled_and_a_replay_revives_nothing() {
    let world = Arc::<World>::default();
    let mut relay = world.relay("one").await;
    let quote_requests: Vec<_> = (0..20)
        .map(|number| quote_request(number, &["one"]))
        .collect();
    let before = relay.page(QUOTE_REQUESTS, "").await;
    for number in (0..20).chain([0]) {
        assert_eq!(
            relay
                .quote_request(&secret(number), &quote_requests[number], HOME)
                .await
                .unwrap()["id"],
            id(&quote_requests[number])
        );
    }
    assert_eq!(
        relay
            .quote_request(&secret(20), &quote_request(20, &["one"]), HOME)
            .await,
        refused("quote_requests_a_day")
    );

    relay.close(&secret(19)).await;
    relay.stop().await;
    relay.start().await;
    assert_eq!(relay.page(QUOTE_REQUESTS, "").await, before);

    world.pass(ROUND);
    relay
        .shows(
            QUOTE_REQUESTS,
            &quote_requests[..19].iter().collect::<Vec<_>>(),
        )
        .await;
    assert_ne!(relay.board(QUOTE_REQUESTS).await, quote_requests[..19]);

    let page = relay.page(QUOTE_REQUESTS, &before.next).await;
    relay.close(&secret(0)).await;
    assert!(page.gone.is_empty() && relay.page(QUOTE_REQUESTS, &page.next).await.gone.is_empty());

    world.pass(ROUND);
    until("the closing", async || {
        relay.page(QUOTE_REQUESTS, &page.next).await.gone == [id(&quote_requests[0])]
    })
    .await;
    for number in [0, 19] {
        assert_eq!(
            relay
                .quote_request(&secret(number), &quote_requests[number], HOME)
                .await,
            refused("over")
        );
    }

    world.pass(7 * DAY);
    assert!(relay.board(QUOTE_REQUESTS).await.is_empty());
}

#[tokio::test]
async fn the_latest_word_of_a_seller_about_a_name_counts() {
    let world = Arc::<World>::default();
    let relay = world.relay("one").await;
    let [old, new] = [1, 2].map(|issued| offer("volt.example", "Night", issued));
    let rival = offer("watt.example", "Night", 3);
    relay.offer(&old).await.unwrap();
    let cursor = relay.page(OFFERS, "").await.next;
    for post in [&new, &rival, &new] {
        relay.offer(post).await.unwrap();
    }

    let page = relay.page(OFFERS, &cursor).await;
    assert_eq!((page.gone, page.items.len()), (vec![id(&old)], 2));
    assert_eq!(relay.offer(&old).await, refused("over"));
    assert_eq!(
        relay.offer(&withdrawal("volt.example", "Night", 1)).await,
        refused("over")
    );

    relay
        .offer(&withdrawal("volt.example", "Night", 2))
        .await
        .unwrap();
    assert_eq!(relay.offer(&new).await, refused("over"));
    assert_eq!(relay.board(OFFERS).await, std::slice::from_ref(&rival));
    assert_eq!(
        relay.offer(&offer("volt.example", "Night", 7_200)).await,
        refused("malformed")
    );
    assert_eq!(
        relay
            .offer(&withdrawal("watt.example", "Night", 7_200))
            .await,
        refused("malformed")
    );
    assert_eq!(
        relay.call("POST boards/offers/energy/DE", "", &rival).await,
        refused("malformed")
    );

    // A short offer that replaced a long one is remembered as long as that one would have lasted.
    relay
        .offer(&offer_for(ROUND, "watt.example", "Night", 4))
        .await
        .unwrap();
    world.pass(2 * ROUND);
    relay
        .quote_request(&secret(1), &quote_request(1, &["one"]), HOME)
        .await
        .unwrap();
    world.pass(ROUND);
    relay
        .shows(QUOTE_REQUESTS, &[&quote_request(1, &["one"])])
        .await;
    assert_eq!(relay.offer(&rival).await, refused("over"));
}

#[tokio::test]
async fn a_registered_domain_has_twenty_offers_and_a_board_has_pages() {
    let relay = Arc::<World>::default().relay("one").await;
    for number in 0..120 {
        relay
            .offer(&offer(
                &format!("s{}.example", number / 20),
                &number.to_string(),
                0,
            ))
            .await
            .unwrap();
    }
    assert_eq!(
        relay.offer(&offer("www.s0.example", "More", 0)).await,
        refused("offers_a_board")
    );

    relay.offer(&offer("s0.example", "0", 1)).await.unwrap();
    relay
        .offer(&withdrawal("s0.example", "1", 1))
        .await
        .unwrap();
    relay
        .offer(&offer("www.s0.example", "More", 0))
        .await
        .unwrap();
    let first = relay.page(OFFERS, "").await;
    assert_eq!(
        (
            first.items.len(),
            first.more,
            relay.board(OFFERS).await.len()
        ),
        (100, true, 120)
    );
}

#[tokio::test]
async fn a_domain_cannot_fill_a_board_with_withdrawals() {
    let relay = Arc::<World>::default().relay("one").await;
    for number in 0..1_000 {
        relay
            .offer(&withdrawal("volt.example", &number.to_string(), 0))
            .await
            .unwrap();
    }
    assert_eq!(
        relay.offer(&withdrawal("volt.example", "More", 0)).await,
        refused("names_a_board")
    );
    relay.offer(&offer("volt.example", "0", 1)).await.unwrap();
}

#[tokio::test]
async fn nobody_can_aim_the_relay_at_a_site() {
    let world = Arc::<World>::default();
    let relay = world.relay("one").await;
    let denied = async |domain: String| {
        locked(&world.sites).insert(domain.clone(), CheckResult::NotNamed);
        relay.offer(&offer(&domain, "Night", 0)).await
    };
    for number in (0..10).chain(0..10) {
        assert_eq!(
            denied(format!("h{number}.victim.example")).await,
            refused("unproven")
        );
    }
    assert_eq!(
        denied("www.victim.example".to_owned()).await,
        refused("checks_a_minute")
    );
    assert_eq!(locked(&world.fetches).len(), 10);

    for number in 10..100 {
        assert_eq!(
            denied(format!("s{number}.example")).await,
            refused("unproven")
        );
    }
    assert_eq!(
        denied("last.example".to_owned()).await,
        refused("checks_a_day")
    );
}

#[tokio::test]
async fn strangers_cannot_use_up_a_domains_checks() {
    let world = Arc::<World>::default();
    let relay = world.relay("one").await;
    for number in 0..10 {
        for domain in ["volt.example".to_owned(), format!("h{number}.volt.example")] {
            assert_eq!(
                relay.offer(&forgery(&domain, number)).await,
                refused("unproven")
            );
        }
    }

    relay
        .offer(&offer("volt.example", "Night", 0))
        .await
        .unwrap();
    assert_eq!(locked(&world.fetches).len(), 11);
}

#[tokio::test]
async fn a_name_leaves_few_gone_rows_and_a_reader_that_missed_them_starts_over() {
    let world = Arc::<World>::default();
    let relay = world.relay("one").await;
    let version = |number| offer("volt.example", "Night", number);
    relay.offer(&version(0)).await.unwrap();
    let old = relay.page(OFFERS, "").await.next;
    for number in 1..=100 {
        relay.offer(&version(number)).await.unwrap();
    }
    assert_eq!(relay.offer(&version(101)).await, refused("versions_a_name"));

    relay
        .offer(&withdrawal("volt.example", "Night", 101))
        .await
        .unwrap();
    world.pass(DAY);
    let first = relay.page(OFFERS, &old).await;
    assert!(first.more && first.gone.contains(&id(&version(0))));

    let last = relay.page(OFFERS, &first.next).await;
    world.pass(DAY);
    relay.offer(&version(102)).await.unwrap();
    for (cursor, restarted) in [(&old, true), (&first.next, true), (&last.next, false)] {
        let page = relay.page(OFFERS, cursor).await;
        assert_eq!(
            (page.restarted, page.items.len(), page.gone.len()),
            (restarted, 1, 0)
        );
    }
}

#[tokio::test]
async fn a_seller_is_checked_again_and_loses_its_offers_when_denied_or_silent_for_a_week() {
    let world = Arc::<World>::default();
    let relay = world.relay("one").await;
    let [denied, silent, good] =
        ["denied", "silent", "good"].map(|name| offer(&format!("{name}.example"), "Night", 0));
    for post in [&denied, &silent, &good, &offer("good.example", "Night", 0)] {
        relay.offer(post).await.unwrap();
    }
    assert_eq!(locked(&world.fetches).len(), 3);

    let answers = [
        ("denied.example".to_owned(), CheckResult::NotNamed),
        ("silent.example".to_owned(), CheckResult::NoAnswer),
    ];
    locked(&world.sites).extend(answers);
    world.pass(DAY);
    relay.shows(OFFERS, &[&silent, &good]).await;
    world.pass(7 * DAY);
    relay.shows(OFFERS, &[&good]).await;
    locked(&world.sites).clear();
    relay.offer(&denied).await.unwrap();
    relay.shows(OFFERS, &[&denied, &good]).await;
}

#[tokio::test]
async fn a_relay_carries_only_its_boards() {
    let world = Arc::<World>::default();
    let mut relay = world
        .relay_with("one", |config| {
            config.carried.categories = vec![Category::Bank]
        })
        .await;
    let night = offer("volt.example", "Night", 0);
    assert_eq!(relay.offer(&night).await, refused("not_found"));
    assert_eq!(
        relay.call(&format!("GET boards/{OFFERS}"), "", b"").await,
        refused("not_found")
    );
    assert!(locked(&world.fetches).is_empty());

    relay.stop().await;
    relay.config.carried = BoardFilter::default();
    relay.start().await;
    relay.offer(&night).await.unwrap();
    relay.shows(OFFERS, &[&night]).await;
}

#[tokio::test]
async fn a_ban_takes_hold_while_the_relay_serves() {
    let world = Arc::<World>::default();
    let relay = world.relay("one").await;
    let bad = offer("www.volt.example", "A", 0);
    let good = offer("revolt.example", "A", 0);
    let requested = quote_request(1, &["one"]);
    for post in [&bad, &good] {
        relay.offer(post).await.unwrap();
    }

    relay
        .quote_request(&secret(1), &requested, HOME)
        .await
        .unwrap();
    world.pass(ROUND);
    relay.shows(QUOTE_REQUESTS, &[&requested]).await;
    let mut operator = relay.operator();
    let cursor = relay.page(OFFERS, "").await.next;
    let domain = Ban::Domain("volt.example".to_owned());
    let quote_request_id = allod_protocol::model::relay::QuoteRequestId::from(Post::id(&requested));
    assert_eq!(
        operator
            .find_quote_requests_by_prefix(&quote_request_id.short())
            .unwrap(),
        [quote_request_id]
    );
    assert_eq!(
        (
            operator.ban(&domain).unwrap(),
            operator.ban(&Ban::QuoteRequest(quote_request_id)).unwrap()
        ),
        (1, 1)
    );
    assert_eq!(relay.page(OFFERS, &cursor).await.gone, [id(&bad)]);
    assert!(relay.board(QUOTE_REQUESTS).await.is_empty());
    assert_eq!(relay.offer(&bad).await, refused("banned"));
    assert_eq!(
        relay.quote_request(&secret(1), &requested, HOME).await,
        refused("banned")
    );
    assert!(operator.lift_ban(&domain).unwrap());
    relay.offer(&bad).await.unwrap();
    relay.shows(OFFERS, &[&bad, &good]).await;
}
