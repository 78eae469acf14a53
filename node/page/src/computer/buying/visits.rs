//! What the user saw at the last visit to each quote request. It lives in memory, and is dropped
//! when Allod is locked.

use std::{
    collections::{HashMap, HashSet},
    sync::Mutex,
};

use allod_api::{ComparedJson, ComparisonJson, QuoteRequestJson, RelayUseJson};

use crate::framework::{Page, locked};

#[derive(Default)]
struct Visit {
    offers: HashSet<String>,
    /// What each relay did when it was asked. A screen that refreshes itself asks none, and must
    /// still say it.
    relays: Vec<RelayUseJson>,
}

type Visits = Mutex<HashMap<String, Visit>>;

fn with_visit<T>(
    page: &Page,
    quote_request: &QuoteRequestJson,
    work: impl FnOnce(&mut Visit) -> T,
) -> T {
    work(
        locked(&page.screen_state::<Visits>())
            .entry(quote_request.quote_request.clone())
            .or_default(),
    )
}

/// Notes that the user saw these offers. Returns what each relay did when it was last asked.
pub fn note(page: &Page, comparison: &ComparisonJson, has_asked_relays: bool) -> Vec<RelayUseJson> {
    with_visit(page, &comparison.quote_request, |visit| {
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
        quote_request,
        mut items,
        ..
    }: ComparisonJson,
) -> Vec<ComparedJson> {
    with_visit(page, &quote_request, |visit| {
        items.retain(|offer| !offer.is_typed() && !visit.offers.contains(&offer.offer))
    });
    items
}
