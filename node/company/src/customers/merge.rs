//! Merges the shards' answers about their customers into one for the company.

use std::{cmp::Reverse, collections::BTreeMap};

use allod_api::{
    CustomerNameJson, CustomerNewsJson, CustomerOrderJson, DownloadJson, HeldPurgesJson,
};
use itertools::Itertools;

/// The most rights requests, asks and doubted customers that the news names, of each.
pub const NAMED_MAX: usize = 3;
/// The most activities in the news, which is as many as one shard stores.
pub const ACTIVITIES_MAX: usize = 200;
/// The customers that are named for one download, as on one shard.
const DOWNLOAD_NAMES_MAX: usize = 20;

/// Splits a page of the company's table among the shards. For each shard it returns how many of its
/// rows come before the page, and how many are on it.
pub fn split_page(
    orders: &[(u8, CustomerOrderJson)],
    skipped: usize,
    limit: usize,
) -> BTreeMap<u8, (usize, usize)> {
    let rows = orders
        .iter()
        .flat_map(|(shard, order)| order.changed.iter().map(|at| (Reverse(*at), *shard)));
    let first_rows = rows.sorted_unstable().take(skipped + limit);

    let mut counts = BTreeMap::<u8, (usize, usize)>::new();
    for (index, (_, shard)) in first_rows.enumerate() {
        let (before_page, on_page) = counts.entry(shard).or_default();
        if index < skipped {
            *before_page += 1;
        } else {
            *on_page += 1;
        }
    }
    counts
}

/// Marks those of these customers who have the same short number. Each shard has marked only the
/// numbers that its own customers share.
pub fn mark_shared_numbers<'n>(names: impl Iterator<Item = &'n mut CustomerNameJson>) {
    let by_number = names
        .filter_map(|who| Some((who.number?, who)))
        .into_group_map();
    for holders in by_number.into_values() {
        let is_shared = !holders.iter().map(|who| &who.person).all_equal();
        for who in holders {
            who.shares_number |= is_shared;
        }
    }
}

/// Adds the news of another shard.
pub fn add_news(
    mut all: CustomerNewsJson,
    (shard, mut more): (u8, CustomerNewsJson),
) -> CustomerNewsJson {
    all.partial |= more.partial;
    all.connected += more.connected;
    all.lending += more.lending;
    all.requests += more.requests;
    all.proposing += more.proposing;

    all.deeds.extend(more.deeds);
    all.deeds.sort_by_key(|activity| Reverse(activity.did.at));
    all.deeds.truncate(ACTIVITIES_MAX);
    mark_shared_numbers(all.deeds.iter_mut().map(|activity| &mut activity.who));

    for request in &mut more.due {
        request.shard = Some(shard);
    }
    all.due.extend(more.due);
    all.due.sort_by_key(|request| request.due);
    all.due.truncate(NAMED_MAX);

    all.others += more.others;
    for (named, more) in [(&mut all.asks, more.asks), (&mut all.doubted, more.doubted)] {
        named.extend(more);
        all.others += named.len().saturating_sub(NAMED_MAX);
        named.truncate(NAMED_MAX);
    }

    all.purges = all
        .purges
        .into_iter()
        .chain(more.purges)
        .reduce(merge_purges);
    all
}

fn merge_purges(first: HeldPurgesJson, second: HeldPurgesJson) -> HeldPurgesJson {
    let mut systems = first.systems;
    systems.extend(second.systems);
    systems.sort_unstable();
    systems.dedup();

    HeldPurgesJson {
        people: first.people + second.people,
        since: first.since.min(second.since),
        systems,
    }
}

/// Joins the parts that the shards have recorded of each download. Those that must be deleted come
/// first, and then the newest.
pub fn join_downloads(parts: impl Iterator<Item = DownloadJson>) -> Vec<DownloadJson> {
    let mut all = Vec::<DownloadJson>::new();
    for part in parts {
        let Some(known) = all.iter_mut().find(|known| known.download == part.download) else {
            all.push(part);
            continue;
        };

        known.rows += part.rows;
        known.delete_for.extend(part.delete_for);
        known.more |= part.more || known.delete_for.len() > DOWNLOAD_NAMES_MAX;
        known.delete_for.truncate(DOWNLOAD_NAMES_MAX);
    }

    all.sort_by_key(|download| (download.delete_for.is_empty(), Reverse(download.at)));
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn customers_of_different_shards_who_share_a_number_are_marked() {
        let who = |(person, number): (&str, u16)| CustomerNameJson {
            person: person.to_owned(),
            name: String::new(),
            self_named: false,
            shown_number: None,
            number: Some(number),
            shares_number: false,
            customer: None,
        };
        let mut names = [("a", 4821), ("b", 9135), ("b", 9135), ("c", 4821)].map(who);
        mark_shared_numbers(names.iter_mut());
        assert_eq!(
            names.map(|who| who.shares_number),
            [true, false, false, true]
        );
    }

    #[test]
    fn a_page_takes_from_each_shard_those_who_did_something_last() {
        let order = |changed: &[u64]| CustomerOrderJson {
            found: 9,
            unconnected: 0,
            partial: false,
            purposes: Vec::new(),
            changed: changed.to_vec(),
        };
        let orders = [
            (0, order(&[90, 50, 40, 10])),
            (1, order(&[80, 70, 60, 5])),
            (2, order(&[1])),
        ];
        assert_eq!(
            Vec::from_iter(split_page(&orders, 2, 3)),
            [(0, (1, 1)), (1, (1, 2))]
        );
    }
}
