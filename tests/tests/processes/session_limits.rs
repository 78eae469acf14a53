//! A real shop with more customers online than it has sessions.

use allod_harness::binary;
use allod_protocol::model::limits::SESSIONS_MAX;
use allod_tests::bench::{
    customers::{AT_ONCE, fill, shop::Shop},
    node::Dir,
};

#[test]
fn six_hundred_customers_pair_lend_and_visit_and_none_fails() {
    const CUSTOMERS: usize = 600;
    let dir = Dir::new();
    let mut shop = Shop::open(binary(), &dir.at("shop"));
    fill(&mut shop, CUSTOMERS).unwrap();
    let away: Vec<usize> = (0..CUSTOMERS)
        .filter(|customer| !shop.seen_by(*customer).online)
        .collect();
    assert!(
        away.len() >= CUSTOMERS - SESSIONS_MAX,
        "{} are not connected",
        away.len()
    );
    let first = shop.seen_by(0);
    assert!(
        first.next_visit.is_some() && first.last_problem.is_none(),
        "{first:?}"
    );

    shop.change(0..AT_ONCE).unwrap();
    shop.check_city(0).unwrap();
    shop.revoke(AT_ONCE).unwrap();
    shop.give_invoice(0).unwrap();
    let status = shop.status().unwrap();
    assert_eq!(status["peers"]["paired"], CUSTOMERS);
    assert_eq!(
        status["grants"],
        serde_json::json!({ "given": 1, "held": CUSTOMERS - 1 })
    );
}
