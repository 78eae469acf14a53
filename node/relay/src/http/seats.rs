//! Connections and requests, of which a new one displaces the oldest of its own address.
//!
//! If the new one were refused, a neighbour on the same address could keep a revocation out just by
//! holding the address's share open.

use std::{
    collections::{BTreeMap, HashMap},
    sync::{Arc, Mutex},
};

use allod_platform::locked;
use tokio::sync::Notify;

use crate::{
    limits::{Limit, SHARES},
    quota::{ClientAddress, Pool, Share},
    refusal::RequestResult,
};

/// A [`Pool`] whose holders can be displaced.
pub(super) struct Seats {
    pub(super) pool: Pool,
    holders: Arc<Mutex<Holders>>,
}

#[derive(Default)]
struct Holders {
    last_number: u64,
    /// The holders of each IPv4 address or IPv6 /48, oldest first. The proxy's are under `None`.
    by_site: HashMap<Option<ClientAddress>, BTreeMap<u64, Holder>>,
}

struct Holder {
    address: Option<ClientAddress>,
    displaced: Arc<Notify>,
    _share: Share,
}

/// One place, which is given up when this is dropped.
pub(super) struct Seat {
    holders: Arc<Mutex<Holders>>,
    site: Option<ClientAddress>,
    number: u64,
    /// Is notified once if another has taken the place. Its holder must then stop.
    pub(super) displaced: Arc<Notify>,
}

impl Seats {
    pub(super) fn new(limit: Limit) -> Self {
        Self {
            pool: Pool::new(limit),
            holders: Arc::default(),
        }
    }

    /// Takes a place, if need be that of an older holder from the same site. With `None`, as for a
    /// proxy, only the pool's total applies and nobody is displaced.
    pub(super) fn take(&self, by: Option<ClientAddress>) -> RequestResult<Seat> {
        let site = by.map(ClientAddress::site);
        let mut holders = locked(&self.holders);
        let share = match self.pool.try_acquire(by, 1) {
            Err(_) if by.is_some() => {
                holders.displace_for(by, self.pool.limit().max / SHARES);
                self.pool.try_acquire(by, 1)
            }
            outcome => outcome,
        }?;

        let displaced = Arc::<Notify>::default();
        let holder = Holder {
            address: by,
            displaced: Arc::clone(&displaced),
            _share: share,
        };
        holders.last_number += 1;
        let number = holders.last_number;
        holders
            .by_site
            .entry(site)
            .or_default()
            .insert(number, holder);
        Ok(Seat {
            holders: Arc::clone(&self.holders),
            site,
            number,
            displaced,
        })
    }
}

impl Holders {
    /// Displaces the oldest holder of an address that has `address_max`, or else that of its site.
    fn displace_for(&mut self, address: Option<ClientAddress>, address_max: u64) {
        let site = address.map(ClientAddress::site);
        let Some(holders) = self.by_site.get(&site) else {
            return;
        };

        let mut own = holders
            .iter()
            .filter(|(_, holder)| holder.address == address);
        let oldest = if own.clone().count() as u64 >= address_max {
            own.next()
        } else {
            holders.first_key_value()
        };
        if let Some((&number, holder)) = oldest {
            holder.displaced.notify_one();
            self.remove(site, number);
        }
    }

    fn remove(&mut self, site: Option<ClientAddress>, number: u64) {
        if let Some(holders) = self.by_site.get_mut(&site) {
            holders.remove(&number);
            if holders.is_empty() {
                self.by_site.remove(&site);
            }
        }
    }
}

impl Drop for Seat {
    fn drop(&mut self) {
        locked(&self.holders).remove(self.site, self.number);
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;

    use super::*;

    fn displaced(seats: &[Seat]) -> Vec<bool> {
        let is_displaced = |seat: &Seat| seat.displaced.notified().now_or_never().is_some();
        seats.iter().map(is_displaced).collect()
    }

    #[test]
    fn a_new_holder_displaces_the_oldest_of_its_address_or_else_of_its_48() {
        let seats = Seats::new(Limit { name: "x", max: 16 });
        let take = |home| seats.take(Some(ClientAddress::V6(home))).unwrap();

        // An address has two places, and a /48 four. The homes below 256 share one.
        let mut held = Vec::from([256, 0, 1, 1].map(take));
        held.push(take(1));
        assert_eq!(displaced(&held), [false, false, true, false, false]);
        held.extend([2, 3].map(take));
        assert_eq!(displaced(&held[..4]), [false, true, false, false]);
        assert_eq!(seats.pool.in_use(), 5);

        drop(held);
        assert!(seats.pool.in_use() == 0 && locked(&seats.holders).by_site.is_empty());
    }
}
