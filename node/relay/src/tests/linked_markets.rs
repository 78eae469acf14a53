//! Honest relays with links between them. `gossip::tests` has the hostile ones.

use allod_protocol::model::relay::Category;

use super::{
    posts::{offer, quote_request, secret, withdrawal},
    *,
};
use crate::Ban;

#[tokio::test]
async fn a_link_carries_nothing_until_both_have_named_each_other_and_its_state_is_true() {
    let world = Arc::<World>::default();
    let one = world.relay("one").await;
    let mut two = world.relay("two").await;
    let [ours, theirs] = ["ours.example", "theirs.example"].map(|domain| offer(domain, "Night", 0));
    one.offer(&ours).await.unwrap();
    two.offer(&theirs).await.unwrap();
    for (name, state) in [
        ("two", LinkState::OneSided),
        ("nowhere", LinkState::Unreachable),
    ] {
        one.operator().link(&url(name)).unwrap();
        one.awaits_link(&url(name), state).await;
    }
    assert_eq!(
        (one.board(OFFERS).await.len(), two.board(OFFERS).await.len()),
        (1, 1)
    );

    two.operator().link(&url("one")).unwrap();
    one.awaits_link(&url("two"), LinkState::Linked).await;
    one.shows(OFFERS, &[&ours, &theirs]).await;
    two.shows(OFFERS, &[&ours, &theirs]).await;
    assert!(two.operator().unlink(&url("one")).unwrap());

    one.awaits_link(&url("two"), LinkState::OneSided).await;
    two.stop().await;
    one.awaits_link(&url("two"), LinkState::Unreachable).await;
}

#[tokio::test]
async fn all_travels_over_two_links_also_what_came_while_the_middle_was_away() {
    let world = Arc::<World>::default();
    let one = world.relay("one").await;
    let mut two = world.relay("two").await;
    let three = world.relay("three").await;
    tokio::join!(link(&one, &two), link(&two, &three));
    let first = quote_request(1, &["one"]);
    let second = quote_request(2, &["one"]);
    let night = offer("volt.example", "Night", 0);
    one.quote_request(&secret(1), &first, HOME).await.unwrap();
    three.offer(&night).await.unwrap();
    world.pass(ROUND);
    three.shows(QUOTE_REQUESTS, &[&first]).await;
    one.shows(OFFERS, &[&night]).await;
    assert_eq!(
        *locked(&world.strangers),
        HashSet::from([url("one").to_string(), url("three").to_string()])
    );
    assert_eq!(
        locked(&world.fetches).len(),
        3,
        "each relay asks the seller's site itself"
    );

    two.stop().await;
    one.close(&secret(1)).await;
    one.quote_request(&secret(2), &second, HOME).await.unwrap();
    one.offer(&withdrawal("volt.example", "Night", 1))
        .await
        .unwrap();
    world.pass(ROUND);
    one.shows(QUOTE_REQUESTS, &[&second]).await;
    two.start().await;
    three.shows(QUOTE_REQUESTS, &[&second]).await;
    three.shows(OFFERS, &[]).await;
}

#[tokio::test]
async fn a_quote_request_of_two_origins_is_listed_once_and_until_both_have_closed_it() {
    let world = Arc::<World>::default();
    let one = world.relay("one").await;
    let two = world.relay("two").await;
    link(&one, &two).await;
    let both = quote_request(1, &["one", "two"]);
    let later = quote_request(2, &["one"]);
    let last = quote_request(3, &["two"]);
    for relay in [&one, &two] {
        relay.quote_request(&secret(1), &both, HOME).await.unwrap();
    }

    two.quote_request(&secret(3), &last, HOME).await.unwrap();
    world.pass(ROUND);
    one.shows(QUOTE_REQUESTS, &[&both, &last]).await;
    two.shows(QUOTE_REQUESTS, &[&both, &last]).await;
    one.close(&secret(1)).await;
    one.quote_request(&secret(2), &later, HOME).await.unwrap();
    world.pass(ROUND);
    two.shows(QUOTE_REQUESTS, &[&both, &later, &last]).await;
    two.close(&secret(1)).await;
    world.pass(ROUND);
    one.shows(QUOTE_REQUESTS, &[&later, &last]).await;
}

#[tokio::test]
async fn what_could_not_be_checked_holds_up_nothing_and_comes_later() {
    let world = Arc::<World>::default();
    let mut one = world.relay("one").await;
    let two = world.relay("two").await;
    let three = world.relay("three").await;
    link(&one, &two).await;
    let [far, silent, near] =
        ["far", "silent", "near"].map(|name| offer(&format!("{name}.example"), "Night", 0));
    one.offer(&far).await.unwrap();
    two.shows(OFFERS, &[&far]).await;
    for post in [&silent, &near] {
        two.offer(post).await.unwrap();
    }

    one.stop().await;
    locked(&world.sites).insert("silent.example".to_owned(), CheckResult::NoAnswer);
    link(&two, &three).await;
    three.shows(OFFERS, &[&near]).await;
    one.start().await;
    locked(&world.sites).clear();
    let is_whole = async || {
        world.pass(Duration::from_secs(10));
        three.board(OFFERS).await.len() == 3
    };
    until("the offers that were put off", is_whole).await;
}

#[tokio::test]
async fn a_relay_carries_only_its_boards_and_nothing_of_a_banned_origin() {
    let world = Arc::<World>::default();
    let one = world.relay("one").await;
    let mut two = world
        .relay_with("two", |config| {
            config.carried.categories = vec![Category::Bank]
        })
        .await;
    let [night, own] = ["volt.example", "own.example"].map(|domain| offer(domain, "Night", 0));
    one.offer(&night).await.unwrap();
    link(&one, &two).await;
    assert_eq!(two.offer(&own).await, refused("not_found"));
    assert_eq!(
        two.call(&format!("GET boards/{OFFERS}"), "", b"").await,
        refused("not_found")
    );
    assert_eq!(locked(&world.fetches).len(), 1);

    two.stop().await;
    two.config.carried = BoardFilter::default();
    two.start().await;
    two.offer(&own).await.unwrap();
    two.shows(OFFERS, &[&night, &own]).await;
    assert_eq!(two.operator().ban(&Ban::Origin(url("one"))).unwrap(), 1);
    assert_eq!(two.board(OFFERS).await, std::slice::from_ref(&own));
    assert!(two.operator().lift_ban(&Ban::Origin(url("one"))).unwrap());
    two.shows(OFFERS, &[&night, &own]).await;
}

#[tokio::test]
async fn a_relay_that_lost_its_disk_is_linked_again_under_its_new_key() {
    let world = Arc::<World>::default();
    let mut one = world.relay("one").await;
    let two = world.relay("two").await;
    link(&one, &two).await;
    let requested = quote_request(1, &["one"]);
    one.quote_request(&secret(1), &requested, HOME)
        .await
        .unwrap();
    world.pass(ROUND);
    two.shows(QUOTE_REQUESTS, &[&requested]).await;
    one.stop().await;
    std::fs::remove_dir_all(&one.config.home).unwrap();
    one.start().await;
    link(&one, &two).await;
    one.quote_request(&secret(1), &requested, HOME)
        .await
        .unwrap();
    world.pass(ROUND);
    one.shows(QUOTE_REQUESTS, &[&requested]).await;
    one.close(&secret(1)).await;
    world.pass(ROUND);
    two.shows(QUOTE_REQUESTS, &[]).await;
}

#[tokio::test]
async fn a_relay_elsewhere_is_not_dialled_at_an_address_of_this_machine() {
    let world = Arc::<World>::default();
    let one = world.relay("one").await;
    let two = world.relay("two").await;
    locked(&world.far).insert(two.config.url.clone());
    one.operator().link(&url("two")).unwrap();
    // A dial would reach it, and end as `OneSided`.
    one.awaits_link(&url("two"), LinkState::Unreachable).await;
}
