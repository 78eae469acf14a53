//! Merges the shards' answers about their customers into one for the company.

use std::{cmp::Reverse, collections::BTreeMap};

use allod_api::{CustomerNewsJson, CustomerOrderJson, DownloadJson, HeldPurgesJson};
use itertools::Itertools;

/// Requests, asks and doubts that the news names.
pub const NAMED: usize = 3;
/// The activities that the news holds, which is what one shard keeps.
const DEEDS_MAX: usize = 200;
/// The customers that are named for one download, as on one shard.
const DUE_NAMED: usize = 20;

/// How many rows of each shard lie before a page of the table, and how many on it.
pub fn shares(
    orders: &[(u8, CustomerOrderJson)],
    skipped: usize,
    limit: usize,
) -> BTreeMap<u8, (usize, usize)> {
    let rows = orders
        .iter()
        .flat_map(|(shard, order)| order.changed.iter().map(|at| (Reverse(*at), *shard)));
    let mut shares = BTreeMap::<u8, (usize, usize)>::new();
    for (place, (_, shard)) in rows.sorted_unstable().take(skipped + limit).enumerate() {
        let (before, on_it) = shares.entry(shard).or_default();
        *if place < skipped { before } else { on_it } += 1;
    }
    shares
}

/// Adds the news of another shard.
pub fn news(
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
    all.deeds.truncate(DEEDS_MAX);
    more.due.iter_mut().for_each(|due| due.shard = Some(shard));
    all.due.extend(more.due);
    all.due.sort_by_key(|request| request.due);
    all.due.truncate(NAMED);
    all.others += more.others;
    for (named, more) in [(&mut all.asks, more.asks), (&mut all.doubted, more.doubted)] {
        named.extend(more);
        all.others += named.len().saturating_sub(NAMED);
        named.truncate(NAMED);
    }

    all.purges = all
        .purges
        .into_iter()
        .chain(more.purges)
        .reduce(|one, other| {
            let systems = one
                .systems
                .into_iter()
                .chain(other.systems)
                .sorted_unstable()
                .dedup()
                .collect();
            HeldPurgesJson {
                people: one.people + other.people,
                since: one.since.min(other.since),
                systems,
            }
        });
    all
}

/// Makes one line of the parts that the shards have recorded of each file.
pub fn downloads(parts: impl Iterator<Item = DownloadJson>) -> Vec<DownloadJson> {
    let mut all = Vec::<DownloadJson>::new();
    for part in parts {
        let Some(known) = all.iter_mut().find(|known| known.download == part.download) else {
            all.push(part);
            continue;
        };
        known.rows += part.rows;
        known.delete_for.extend(part.delete_for);
        known.more |= part.more || known.delete_for.len() > DUE_NAMED;
        known.delete_for.truncate(DUE_NAMED);
    }

    all.sort_by_key(|download| (download.delete_for.is_empty(), Reverse(download.at)));
    all
}

#[cfg(test)]
mod tests {
    use super::*;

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
            Vec::from_iter(shares(&orders, 2, 3)),
            [(0, (1, 1)), (1, (1, 2))]
        );
    }
}
