//! Makes one view of an offer from those of the shards. Each list has them in the order of the
//! shards.

use std::cmp::Reverse;

use allod_api::{Items, OfferDelivery, OwnOfferJson, SellingJson};
use itertools::Itertools;

/// The most choosers that a view names, as on one shard.
const CHOSEN_MAX: usize = 1_000;

/// Joins the views of each offer, and sorts the offers from the oldest on. `is_whole` says that no
/// shard is missing.
pub fn merged(views: impl IntoIterator<Item = OwnOfferJson>, is_whole: bool) -> Vec<OwnOfferJson> {
    let mut all = Vec::<OwnOfferJson>::new();
    for view in views
        .into_iter()
        .sorted_by(|one, other| one.offer.cmp(&other.offer))
    {
        match all.last_mut().filter(|known| known.offer == view.offer) {
            Some(known) => join(known, view),
            None => all.push(view),
        }
    }

    for offer in all
        .iter_mut()
        .filter(|offer| !is_whole && offer.intent.is_none() && offer.is_taken_down())
    {
        // The followers of a missing shard may still hold it.
        offer.state = OfferDelivery::Queued.into();
    }

    all.sort_by_key(|offer| offer.issued_ms);
    all
}

fn join(known: &mut OwnOfferJson, view: OwnOfferJson) {
    // An offer is sent once anybody has it, and its withdrawal once everybody has.
    let decisive = if known.is_taken_down() {
        OfferDelivery::Queued
    } else {
        OfferDelivery::Sent
    };
    if view.state == decisive {
        known.state = view.state;
    }

    known.followers = known
        .followers
        .map(|count| count + view.followers.unwrap_or_default());
    known.markets.extend(view.markets);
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
pub fn page(pages: Vec<Items<OwnOfferJson>>, is_whole: bool, limit: usize) -> Items<OwnOfferJson> {
    let has_more = pages.iter().any(|page| page.next.is_some());
    let mut items = merged(pages.into_iter().flat_map(|page| page.items), is_whole);
    items.sort_by_key(|offer| Reverse(offer.issued_ms));
    let count = items.len();
    let last = items
        .iter()
        .take(limit)
        .next_back()
        .and_then(|offer| offer.issued_ms);
    items.retain(|offer| offer.issued_ms >= last);
    let next = if has_more || items.len() < count {
        last.map(|at| at.to_string())
    } else {
        None
    };
    Items { next, items }
}

/// How selling stands in the whole company.
pub fn selling(parts: Vec<SellingJson>, is_whole: bool) -> Option<SellingJson> {
    let mut all = parts.into_iter().reduce(|mut all, part| {
        all.standing.extend(part.standing);
        all.followers += part.followers;
        all.unanswered += part.unanswered;
        all.on_boards += part.on_boards;
        all
    })?;
    all.standing = merged(all.standing, is_whole);
    Some(all)
}
