//! Looks up host names with the system's resolver.
//!
//! Nothing is cached, so a company that moves is found at the next dial. The resolver blocks a thread and can't be
//! interrupted. So a lookup counts against the limit until it really ends, even if no dial waits for it any more. Dials
//! of the same name share one lookup.

use std::{collections::HashSet, net::IpAddr};

use futures::{StreamExt, future::BoxFuture, stream::FuturesUnordered};

use crate::limits;

/// The lookups under way.
#[derive(Default)]
pub(super) struct Names {
    lookups: FuturesUnordered<BoxFuture<'static, (u64, String, Vec<IpAddr>)>>,
    asked: HashSet<String>,
    /// How often our network has changed. Each lookup carries the count at its start.
    changes: u64,
}

impl Names {
    /// Begins a lookup, unless one is under way for this name or the limit is reached.
    pub(super) fn ask(&mut self, name: String) {
        if self.lookups.len() >= limits::LOOKUPS_AT_ONCE || !self.asked.insert(name.clone()) {
            return;
        }
        let changes = self.changes;
        self.lookups.push(Box::pin(async move {
            let found = tokio::net::lookup_host((name.as_str(), 0)).await.into_iter().flatten();
            let found = first_of_each_family(found.map(|address| address.ip()));
            (changes, name, found)
        }));
    }

    /// Ignores the results of the lookups under way, which began on the previous network.
    pub(super) fn start_over(&mut self) {
        self.changes += 1;
        self.asked.clear();
    }

    /// Waits for the next lookup to end. A failed one has no addresses. This future is safe to cancel.
    pub(super) async fn next(&mut self) -> (String, Vec<IpAddr>) {
        while let Some((changes, name, found)) = self.lookups.next().await {
            if changes == self.changes {
                self.asked.remove(&name);
                return (name, found);
            }
        }
        std::future::pending().await
    }
}

/// The first few addresses of each family, in the resolver's order.
fn first_of_each_family(found: impl Iterator<Item = IpAddr>) -> Vec<IpAddr> {
    let mut kept: Vec<IpAddr> = Vec::new();
    for address in found {
        let alike = kept.iter().filter(|other| other.is_ipv4() == address.is_ipv4()).count();
        if alike < limits::NAME_ADDRESSES_PER_FAMILY && !kept.contains(&address) {
            kept.push(address);
        }
    }
    kept
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_looked_up_once_at_a_time_and_only_so_many_at_once() {
        let mut names = Names::default();
        for _ in 0..2 {
            names.ask("shop.example".to_owned());
        }
        assert_eq!(names.lookups.len(), 1);
        for number in 0..limits::LOOKUPS_AT_ONCE {
            names.ask(format!("{number}.example"));
        }
        assert_eq!(names.lookups.len(), limits::LOOKUPS_AT_ONCE);
    }

    #[tokio::test]
    async fn a_lookup_from_before_a_change_is_neither_waited_for_nor_believed() {
        let mut names = Names::default();
        names.asked.insert("192.0.2.1".to_owned());
        names.lookups.push(Box::pin(async { (0, "192.0.2.1".to_owned(), Vec::new()) }));
        names.start_over();
        names.ask("192.0.2.1".to_owned());
        assert_eq!(names.lookups.len(), 2);
        assert_eq!(names.next().await.1, [IpAddr::from([192, 0, 2, 1])]);
    }

    #[test]
    fn many_addresses_of_one_family_leave_room_for_the_other() {
        let ips = |text: &str| text.split(' ').map(|one| one.parse().unwrap()).collect::<Vec<IpAddr>>();
        let found = ips("2001:db8::1 2001:db8::1 2001:db8::2 2001:db8::3 192.0.2.1");
        assert_eq!(first_of_each_family(found.into_iter()), ips("2001:db8::1 2001:db8::2 192.0.2.1"));
    }
}
