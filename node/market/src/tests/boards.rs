//! Wishes and offers on the boards of one market.

use allod_protocol::{model::market::Category, wire::post::Post};

use super::{
    posts::{forgery, offer, offer_for, secret, wish, wish_with, withdrawal},
    *,
};
use crate::{Ban, limits::DAY};

fn id(body: &[u8]) -> String {
    HEXLOWER.encode(&Post::id(body))
}

#[tokio::test]
async fn a_wish_needs_the_secret_of_its_open_box_here_its_own_board_and_a_lifetime() {
    let market = Arc::<World>::default().market("one").await;
    let mine = secret(1);
    let good = wish(1, &["one"]);
    let route = format!("POST boards/{WISHES}");
    assert_eq!(market.call(&route, "", &good).await, refused("forbidden"));
    assert_eq!(
        market
            .call(&route, &headers(Some(&mine), HOME), &good)
            .await,
        refused("not_found")
    );
    assert_eq!(
        market.wish(&secret(2), &good, HOME).await,
        refused("forbidden")
    );

    for bad in [
        wish(1, &["two"]),
        wish_with(1, &["one"], |need| need.category = Category::Bank),
        wish_with(1, &["one"], |need| need.last_day = 20_799),
        wish_with(1, &["one"], |need| need.last_day = 20_831),
    ] {
        assert_eq!(market.wish(&mine, &bad, HOME).await, refused("malformed"));
    }

    market
        .wish(
            &mine,
            &wish_with(1, &["one"], |need| need.last_day = 20_830),
            HOME,
        )
        .await
        .unwrap();
    assert_eq!(market.wish(&mine, &good, HOME).await, refused("malformed"));
}

#[tokio::test]
async fn wishes_and_closings_appear_with_the_round_shuffled_and_a_replay_revives_nothing() {
    let world = Arc::<World>::default();
    let mut market = world.market("one").await;
    let wishes: Vec<_> = (0..20).map(|number| wish(number, &["one"])).collect();
    let before = market.page(WISHES, "").await;
    for number in (0..20).chain([0]) {
        assert_eq!(
            market
                .wish(&secret(number), &wishes[number], HOME)
                .await
                .unwrap()["id"],
            id(&wishes[number])
        );
    }
    assert_eq!(
        market.wish(&secret(20), &wish(20, &["one"]), HOME).await,
        refused("wishes_a_day")
    );

    market.close(&secret(19)).await;
    market.stop().await;
    market.start().await;
    assert_eq!(market.page(WISHES, "").await, before);

    world.pass(ROUND);
    market
        .shows(WISHES, &wishes[..19].iter().collect::<Vec<_>>())
        .await;
    assert_ne!(market.board(WISHES).await, wishes[..19]);

    let page = market.page(WISHES, &before.next).await;
    market.close(&secret(0)).await;
    assert!(page.gone.is_empty() && market.page(WISHES, &page.next).await.gone.is_empty());

    world.pass(ROUND);
    until("the closing", async || {
        market.page(WISHES, &page.next).await.gone == [id(&wishes[0])]
    })
    .await;
    for number in [0, 19] {
        assert_eq!(
            market.wish(&secret(number), &wishes[number], HOME).await,
            refused("over")
        );
    }

    world.pass(7 * DAY);
    assert!(market.board(WISHES).await.is_empty());
}

#[tokio::test]
async fn the_latest_word_of_a_seller_about_a_name_counts() {
    let world = Arc::<World>::default();
    let market = world.market("one").await;
    let [old, new] = [1, 2].map(|issued| offer("volt.example", "Night", issued));
    let rival = offer("watt.example", "Night", 3);
    market.offer(&old).await.unwrap();
    let cursor = market.page(OFFERS, "").await.next;
    for post in [&new, &rival, &new] {
        market.offer(post).await.unwrap();
    }

    let page = market.page(OFFERS, &cursor).await;
    assert_eq!((page.gone, page.items.len()), (vec![id(&old)], 2));
    assert_eq!(market.offer(&old).await, refused("over"));
    assert_eq!(
        market.offer(&withdrawal("volt.example", "Night", 1)).await,
        refused("over")
    );

    market
        .offer(&withdrawal("volt.example", "Night", 2))
        .await
        .unwrap();
    assert_eq!(market.offer(&new).await, refused("over"));
    assert_eq!(market.board(OFFERS).await, std::slice::from_ref(&rival));
    assert_eq!(
        market.offer(&offer("volt.example", "Night", 7_200)).await,
        refused("malformed")
    );
    assert_eq!(
        market
            .offer(&withdrawal("watt.example", "Night", 7_200))
            .await,
        refused("malformed")
    );
    assert_eq!(
        market
            .call("POST boards/offers/energy/DE", "", &rival)
            .await,
        refused("malformed")
    );

    // A short offer that replaced a long one is remembered as long as that one would have lasted.
    market
        .offer(&offer_for(ROUND, "watt.example", "Night", 4))
        .await
        .unwrap();
    world.pass(2 * ROUND);
    market
        .wish(&secret(1), &wish(1, &["one"]), HOME)
        .await
        .unwrap();
    world.pass(ROUND);
    market.shows(WISHES, &[&wish(1, &["one"])]).await;
    assert_eq!(market.offer(&rival).await, refused("over"));
}

#[tokio::test]
async fn a_registered_domain_has_twenty_offers_and_a_board_has_pages() {
    let market = Arc::<World>::default().market("one").await;
    for number in 0..120 {
        market
            .offer(&offer(
                &format!("s{}.example", number / 20),
                &number.to_string(),
                0,
            ))
            .await
            .unwrap();
    }
    assert_eq!(
        market.offer(&offer("www.s0.example", "More", 0)).await,
        refused("offers_a_board")
    );

    market.offer(&offer("s0.example", "0", 1)).await.unwrap();
    market
        .offer(&withdrawal("s0.example", "1", 1))
        .await
        .unwrap();
    market
        .offer(&offer("www.s0.example", "More", 0))
        .await
        .unwrap();
    let first = market.page(OFFERS, "").await;
    assert_eq!(
        (
            first.items.len(),
            first.more,
            market.board(OFFERS).await.len()
        ),
        (100, true, 120)
    );
}

#[tokio::test]
async fn a_domain_cannot_fill_a_board_with_withdrawals() {
    let market = Arc::<World>::default().market("one").await;
    for number in 0..1_000 {
        market
            .offer(&withdrawal("volt.example", &number.to_string(), 0))
            .await
            .unwrap();
    }
    assert_eq!(
        market.offer(&withdrawal("volt.example", "More", 0)).await,
        refused("names_a_board")
    );
    market.offer(&offer("volt.example", "0", 1)).await.unwrap();
}

#[tokio::test]
async fn nobody_can_aim_the_market_at_a_site() {
    let world = Arc::<World>::default();
    let market = world.market("one").await;
    let denied = async |domain: String| {
        locked(&world.sites).insert(domain.clone(), CheckResult::NotNamed);
        market.offer(&offer(&domain, "Night", 0)).await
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
    let market = world.market("one").await;
    for number in 0..10 {
        for domain in ["volt.example".to_owned(), format!("h{number}.volt.example")] {
            assert_eq!(
                market.offer(&forgery(&domain, number)).await,
                refused("unproven")
            );
        }
    }

    market
        .offer(&offer("volt.example", "Night", 0))
        .await
        .unwrap();
    assert_eq!(locked(&world.fetches).len(), 11);
}

#[tokio::test]
async fn a_name_leaves_few_gone_rows_and_a_reader_that_missed_them_starts_over() {
    let world = Arc::<World>::default();
    let market = world.market("one").await;
    let version = |number| offer("volt.example", "Night", number);
    market.offer(&version(0)).await.unwrap();
    let old = market.page(OFFERS, "").await.next;
    for number in 1..=100 {
        market.offer(&version(number)).await.unwrap();
    }
    assert_eq!(
        market.offer(&version(101)).await,
        refused("versions_a_name")
    );

    market
        .offer(&withdrawal("volt.example", "Night", 101))
        .await
        .unwrap();
    world.pass(DAY);
    let first = market.page(OFFERS, &old).await;
    assert!(first.more && first.gone.contains(&id(&version(0))));

    let last = market.page(OFFERS, &first.next).await;
    world.pass(DAY);
    market.offer(&version(102)).await.unwrap();
    for (cursor, restarted) in [(&old, true), (&first.next, true), (&last.next, false)] {
        let page = market.page(OFFERS, cursor).await;
        assert_eq!(
            (page.restarted, page.items.len(), page.gone.len()),
            (restarted, 1, 0)
        );
    }
}

#[tokio::test]
async fn a_seller_is_checked_again_and_loses_its_offers_when_denied_or_silent_for_a_week() {
    let world = Arc::<World>::default();
    let market = world.market("one").await;
    let [denied, silent, good] =
        ["denied", "silent", "good"].map(|name| offer(&format!("{name}.example"), "Night", 0));
    for post in [&denied, &silent, &good, &offer("good.example", "Night", 0)] {
        market.offer(post).await.unwrap();
    }
    assert_eq!(locked(&world.fetches).len(), 3);

    let answers = [
        ("denied.example".to_owned(), CheckResult::NotNamed),
        ("silent.example".to_owned(), CheckResult::NoAnswer),
    ];
    locked(&world.sites).extend(answers);
    world.pass(DAY);
    market.shows(OFFERS, &[&silent, &good]).await;
    world.pass(7 * DAY);
    market.shows(OFFERS, &[&good]).await;
    locked(&world.sites).clear();
    market.offer(&denied).await.unwrap();
    market.shows(OFFERS, &[&denied, &good]).await;
}

#[tokio::test]
async fn a_ban_takes_hold_while_the_market_serves() {
    let world = Arc::<World>::default();
    let market = world.market("one").await;
    let bad = offer("www.volt.example", "A", 0);
    let good = offer("revolt.example", "A", 0);
    let wished = wish(1, &["one"]);
    for post in [&bad, &good] {
        market.offer(post).await.unwrap();
    }

    market.wish(&secret(1), &wished, HOME).await.unwrap();
    world.pass(ROUND);
    market.shows(WISHES, &[&wished]).await;
    let mut operator = market.operator();
    let cursor = market.page(OFFERS, "").await.next;
    let domain = Ban::Domain("volt.example".to_owned());
    let wish_id = allod_protocol::model::market::WishId::from(Post::id(&wished));
    assert_eq!(
        operator.find_wishes_by_prefix(&wish_id.short()).unwrap(),
        [wish_id]
    );
    assert_eq!(
        (
            operator.ban(&domain).unwrap(),
            operator.ban(&Ban::Wish(wish_id)).unwrap()
        ),
        (1, 1)
    );
    assert_eq!(market.page(OFFERS, &cursor).await.gone, [id(&bad)]);
    assert!(market.board(WISHES).await.is_empty());
    assert_eq!(market.offer(&bad).await, refused("banned"));
    assert_eq!(
        market.wish(&secret(1), &wished, HOME).await,
        refused("banned")
    );
    assert!(operator.lift_ban(&domain).unwrap());
    market.offer(&bad).await.unwrap();
    market.shows(OFFERS, &[&bad, &good]).await;
}
