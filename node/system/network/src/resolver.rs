//! Looks up host names with the system's resolver.
//!
//! Nothing is cached, so a company that moves is found at the next dial. The resolver blocks a
//! thread and can't be interrupted. So a lookup counts against the limit until it really ends, even
//! if no dial waits for it any more. Dials of the same name share one lookup.
//!
//! libp2p's DNS transport is not used, because it would dial what it finds without our checks of
//! addresses.

use std::{
    collections::HashSet,
    hash::{BuildHasher, RandomState},
    net::IpAddr,
};

use futures::{StreamExt, future::BoxFuture, stream::FuturesUnordered};

use crate::limits;

/// The lookups under way.
#[derive(Default)]
pub(super) struct Resolver {
    lookups: FuturesUnordered<BoxFuture<'static, (u64, String, Vec<IpAddr>)>>,
    pending_names: HashSet<String>,
    /// How often our network has changed. Each lookup carries the count at its start.
    generation: u64,
}

impl Resolver {
    /// Begins a lookup, unless one is under way for this name or the limit is reached.
    pub(super) fn look_up(&mut self, name: String) {
        if self.lookups.len() >= limits::LOOKUPS_AT_ONCE || !self.pending_names.insert(name.clone())
        {
            return;
        }

        let generation = self.generation;
        self.lookups.push(Box::pin(async move {
            let addresses = shuffle_and_limit(allod_connect::look_up(&name).await.into_iter());
            (generation, name, addresses)
        }));
    }

    /// Ignores the results of the lookups under way, which began on the previous network.
    pub(super) fn invalidate(&mut self) {
        self.generation += 1;
        self.pending_names.clear();
    }

    /// Waits for the next lookup to end. A failed one has no addresses. This future is safe to
    /// cancel.
    pub(super) async fn next(&mut self) -> (String, Vec<IpAddr>) {
        while let Some((generation, name, found)) = self.lookups.next().await {
            if generation == self.generation {
                self.pending_names.remove(&name);
                return (name, found);
            }
        }
        std::future::pending().await
    }
}

/// Orders the result of a lookup for dialling: first the family (IPv4 or IPv6) that the resolver
/// put first, and at most [`limits::DIAL_ADDRESSES`] of each. Within a family the order is random.
/// A name may stand for several nodes, and a resolver would always put the same one first, also if
/// that one is busy or does not know us.
fn shuffle_and_limit(found: impl Iterator<Item = IpAddr>) -> Vec<IpAddr> {
    let mut addresses: Vec<IpAddr> = found.collect();
    let order = RandomState::new();
    let first_is_ipv4 = addresses.first().map(IpAddr::is_ipv4);
    addresses.sort_by_cached_key(|address| {
        let is_other_family = Some(address.is_ipv4()) != first_is_ipv4;
        (is_other_family, order.hash_one(address))
    });
    addresses.dedup();

    by_family(&addresses)
        .flat_map(|family| family.iter().take(limits::DIAL_ADDRESSES))
        .copied()
        .collect()
}

/// The runs of addresses of one family in the result of a lookup.
pub(super) fn by_family(found: &[IpAddr]) -> impl Iterator<Item = &[IpAddr]> {
    found.chunk_by(|a, b| a.is_ipv4() == b.is_ipv4())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_looked_up_once_at_a_time_and_only_so_many_at_once() {
        let mut names = Resolver::default();
        for _ in 0..2 {
            names.look_up("shop.example".to_owned());
        }
        assert_eq!(names.lookups.len(), 1);
        for number in 0..limits::LOOKUPS_AT_ONCE {
            names.look_up(format!("{number}.example"));
        }
        assert_eq!(names.lookups.len(), limits::LOOKUPS_AT_ONCE);
    }

    #[tokio::test]
    async fn a_lookup_from_before_a_change_is_neither_waited_for_nor_believed() {
        let mut names = Resolver::default();
        names.pending_names.insert("192.0.2.1".to_owned());
        names
            .lookups
            .push(Box::pin(async { (0, "192.0.2.1".to_owned(), Vec::new()) }));
        names.invalidate();
        names.look_up("192.0.2.1".to_owned());
        assert_eq!(names.lookups.len(), 2);
        assert_eq!(names.next().await.1, [IpAddr::from([192, 0, 2, 1])]);
    }

    #[test]
    fn each_address_of_a_name_comes_first_in_some_lookup() {
        let found = || {
            (1..=20)
                .chain([1])
                .map(|host| IpAddr::from([192, 0, 2, host]))
                .chain("2001:db8::1".parse())
        };
        let lookups = Vec::from_iter((0..1_000).map(|_| shuffle_and_limit(found())));
        assert!(
            lookups
                .iter()
                .all(|one| one.len() == limits::DIAL_ADDRESSES + 1 && one[one.len() - 1].is_ipv6())
        );
        assert_eq!(
            HashSet::<IpAddr>::from_iter(lookups.iter().map(|one| one[0])).len(),
            20
        );
    }
}
