//! Tests of what a customer and a shop are shown when a market is new, or ends.

use allod_harness::{Engine, World, until};

use crate::{
    arriving::lent,
    counter::market_of,
    insights::{enter, read},
};

#[test]
fn a_new_market_takes_one_tap_and_is_not_offered_while_a_direct_connection_works() {
    let world = World::new(Engine::Sled);
    let (ana, mut shop) = lent(&world, world.home("ana", "person"), "");
    let (_market, url) = market_of(&world, &shop);
    until("she knows of it", 60, || ana.does("peers show shop")["other_markets"][0] == url);
    let mut page = enter(&ana);
    assert!(!read(&mut page, "/").contains(&url));

    shop.stop();
    until("Today offers it", 60, || read(&mut page, "/").contains(&url));
    page.submit("/", "/companies/shop/markets", &format!("market={url}"));

    let followed = ana.does("peers show shop");
    assert!(followed["markets"][0] == url && followed["offered_markets"].is_null(), "{followed}");
}

#[test]
fn a_shops_today_and_its_doctor_name_the_same_silent_market() {
    let world = World::new(Engine::Sled);
    let shop = world.vendor("shop");
    let (market, url) = market_of(&world, &shop);
    let mut page = enter(&shop);
    assert!(!read(&mut page, "/").contains("isn’t responding"));

    drop(market);
    until("the shop has called it in vain", 60, || shop.items("markets")[0]["online"] == false);

    let finding = format!("Your market {url} isn’t responding.");
    assert!(read(&mut page, "/").contains(&finding));
    assert_eq!(shop.types("doctor --json").said().matches(&finding).count(), 1);
}
