//! Merges the shards' views of each offer into one. Each list has them in the order of the shards.

use std::cmp::Reverse;

use allod_api::{Items, OfferDelivery, OwnOfferJson, SellingJson};
use itertools::Itertools;

/// The most choosers that a view names, as on one shard.
const CHOSEN_MAX: usize = 1_000;

/// Whether all shards have answered.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Coverage {
    AllShards,
    SomeMissing,
}

/// Joins the views of each offer, and sorts the offers from the oldest on.
pub fn merge_views(
    views: impl IntoIterator<Item = OwnOfferJson>,
    coverage: Coverage,
) -> Vec<OwnOfferJson> {
    let by_id = views.into_iter().sorted_by(|a, b| a.offer.cmp(&b.offer));
    let mut all = Vec::<OwnOfferJson>::new();
    for view in by_id {
        match all.last_mut() {
            Some(known) if known.offer == view.offer => add_view(known, view),
            _ => all.push(view),
        }
    }

    if coverage == Coverage::SomeMissing {
        // The followers of a missing shard may still hold a standing offer that was withdrawn.
        for offer in &mut all {
            if offer.quote_request.is_none() && offer.is_taken_down() {
                offer.state = OfferDelivery::Queued.into();
            }
        }
    }

    all.sort_by_key(|offer| offer.issued_ms);
    all
}

/// Adds another shard's view of the same offer.
fn add_view(known: &mut OwnOfferJson, view: OwnOfferJson) {
    // An offer is sent once anybody has it, and its withdrawal once everybody has.
    let decisive = if known.is_taken_down() {
        OfferDelivery::Queued
    } else {
        OfferDelivery::Sent
    };
    if view.state == decisive {
        known.state = view.state;
    }

    if let Some(count) = &mut known.followers {
        *count += view.followers.unwrap_or_default();
    }
    known.relays.extend(view.relays);
    known.chosen_by.extend(view.chosen_by);
    known.choices.extend(view.choices);

    // A program gets no times, so for it they stay newest first within each shard.
    if known.choices.len() == known.chosen_by.len() {
        let both = known.choices.drain(..).zip(known.chosen_by.drain(..));
        (known.choices, known.chosen_by) =
            both.sorted_by_key(|(choice, _)| Reverse(choice.at)).unzip();
    }

    known.choices.truncate(CHOSEN_MAX);
    known.chosen_by.truncate(CHOSEN_MAX);
}

/// One page from the same page of each shard. Its cursor is a time, so offers of its last
/// millisecond all stay on it.
pub fn merge_pages(
    pages: Vec<Items<OwnOfferJson>>,
    coverage: Coverage,
    limit: usize,
) -> Items<OwnOfferJson> {
    let has_more = pages.iter().any(|page| page.next.is_some());
    let mut items = merge_views(pages.into_iter().flat_map(|page| page.items), coverage);
    items.sort_by_key(|offer| Reverse(offer.issued_ms));

    let total = items.len();
    let last_on_page = items.iter().take(limit).next_back();
    let cutoff_ms = last_on_page.and_then(|offer| offer.issued_ms);
    items.retain(|offer| offer.issued_ms >= cutoff_ms);

    let next = if has_more || items.len() < total {
        cutoff_ms.map(|at| at.to_string())
    } else {
        None
    };
    Items { next, items }
}

/// Adds up the shards' overviews of selling. It is `None` if there are none.
pub fn merge_overviews(parts: Vec<SellingJson>, coverage: Coverage) -> Option<SellingJson> {
    let mut all = parts.into_iter().reduce(|mut all, part| {
        all.standing.extend(part.standing);
        all.followers += part.followers;
        all.unanswered += part.unanswered;
        all.on_boards += part.on_boards;
        all
    })?;
    all.standing = merge_views(all.standing, coverage);
    Some(all)
}
