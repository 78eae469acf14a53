//! What the user saw at the last visit to each wish. It lives in memory, and is dropped when Allod is locked.

use std::{
    collections::{HashMap, HashSet},
    sync::Mutex,
};

use allod_api::{ComparedJson, ComparisonJson, MarketUseJson, WishJson};

use crate::framework::{Page, locked};

#[derive(Default)]
struct Visit {
    offers: HashSet<String>,
    /// What each market did when it was asked. A screen that refreshes itself asks none, and must still say it.
    markets: Vec<MarketUseJson>,
}

type Visits = Mutex<HashMap<String, Visit>>;

fn with_visit<T>(page: &Page, wish: &WishJson, work: impl FnOnce(&mut Visit) -> T) -> T {
    work(locked(&page.kept::<Visits>()).entry(wish.intent.clone()).or_default())
}

pub fn note_seen(page: &Page, ComparisonJson { wish, items, .. }: &ComparisonJson) {
    with_visit(page, wish, |visit| visit.offers = items.iter().map(|offer| offer.offer.clone()).collect());
}

pub fn note_markets(page: &Page, ComparisonJson { wish, markets, .. }: &ComparisonJson) {
    with_visit(page, wish, |visit| visit.markets.clone_from(markets));
}

pub fn markets_at_last_visit(page: &Page, wish: &WishJson) -> Vec<MarketUseJson> {
    with_visit(page, wish, |visit| visit.markets.clone())
}

/// The offers of companies that were not there at the last visit.
pub fn unseen<'c>(page: &Page, ComparisonJson { wish, items, .. }: &'c ComparisonJson) -> Vec<&'c ComparedJson> {
    with_visit(page, wish, |visit| {
        items.iter().filter(|offer| !offer.is_typed() && !visit.offers.contains(&offer.offer)).collect()
    })
}
