//! What each relay did when it was last asked for a quote request's offers. It lives in memory, and
//! is dropped when Allod is locked.

use std::{collections::HashMap, sync::Mutex};

use allod_api::{ComparisonJson, RelayUseJson};

use allod_page::framework::{Page, locked};

/// The relays' answers, by the id of the quote request.
#[derive(Default)]
struct Visits(Mutex<HashMap<String, Vec<RelayUseJson>>>);

/// Returns what each relay did when it was last asked. A screen that refreshes itself asks none,
/// and must still say it.
pub fn note(page: &Page, comparison: &ComparisonJson, has_asked_relays: bool) -> Vec<RelayUseJson> {
    let visits = page.screen_state::<Visits>();
    let mut visits = locked(&visits.0);
    let id = comparison.quote_request.quote_request.clone();

    let relays = visits.entry(id).or_default();
    if has_asked_relays {
        relays.clone_from(&comparison.relays);
    }
    relays.clone()
}
