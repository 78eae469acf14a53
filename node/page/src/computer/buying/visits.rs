//! What the user saw at the last visit to each wish. It lives in memory, and is dropped when Allod
//! is locked.

use std::{
    collections::{HashMap, HashSet},
    sync::Mutex,
};

use allod_api::{ComparedJson, ComparisonJson, RelayUseJson, WishJson};

use crate::framework::{Page, locked};

#[derive(Default)]
struct Visit {
    offers: HashSet<String>,
    /// What each market did when it was asked. A screen that refreshes itself asks none, and must
    /// still say it.
    relays: Vec<RelayUseJson>,
}

type Visits = Mutex<HashMap<String, Visit>>;

fn with_visit<T>(page: &Page, wish: &WishJson, work: impl FnOnce(&mut Visit) -> T) -> T {
    work(
        locked(&page.screen_state::<Visits>())
            .entry(wish.intent.clone())
            .or_default(),
    )
}

/// Notes that the user saw these offers. Returns what each market did when it was last asked.
pub fn note(page: &Page, comparison: &ComparisonJson, has_asked_relays: bool) -> Vec<RelayUseJson> {
    with_visit(page, &comparison.wish, |visit| {
        visit.offers = comparison
            .items
            .iter()
            .map(|offer| offer.offer.clone())
            .collect();
        if has_asked_relays {
            visit.relays.clone_from(&comparison.relays);
        }
        visit.relays.clone()
    })
}

/// The offers of companies that were not there at the last visit.
pub fn unseen(
    page: &Page,
    ComparisonJson {
        wish, mut items, ..
    }: ComparisonJson,
) -> Vec<ComparedJson> {
    with_visit(page, &wish, |visit| {
        items.retain(|offer| !offer.is_typed() && !visit.offers.contains(&offer.offer))
    });
    items
}
