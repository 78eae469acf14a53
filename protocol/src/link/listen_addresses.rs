//! The addresses that this node listens on, and when peers are to learn of a change.
//!
//! `Unreported -> Changing <-> Settled`. Addresses appear and disappear one at a time, so a change
//! is announced only once it has settled. A company then goes through its offline peers, a page at
//! a time.

use std::time::Duration;

use crate::model::{
    address::{dialable_addresses, is_loopback},
    id::RelationshipId,
};

/// How long our addresses must be stable before peers are notified or dialled.
const SETTLE_TIME: Duration = Duration::from_secs(1);

/// This node's own multiaddrs, and the progress of their announcement.
#[derive(Debug, Default)]
pub(crate) struct ListenAddresses {
    addresses: Vec<String>,
    stability: Stability,
    /// The last relationship that the announcement has examined. `None` if none are left.
    cursor: Option<RelationshipId>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Stability {
    /// The network is not up yet.
    #[default]
    Unreported,
    /// They settle at this time on the monotonic clock, unless they change again.
    Changing {
        settle_at: Duration,
    },
    Settled,
}

/// The next piece of work in announcing our addresses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Announcement {
    /// The addresses have just settled.
    Begin,
    /// The relationships after this one are still to be examined.
    Continue { after: RelationshipId },
}

impl ListenAddresses {
    /// Records the addresses that the network reports. Returns whether any of them is new.
    pub(crate) fn update(&mut self, addresses: Vec<String>, running: Duration) -> bool {
        if self.addresses != addresses {
            let settle_at = running + SETTLE_TIME;
            self.stability = Stability::Changing { settle_at };
        } else if self.stability == Stability::Unreported {
            self.stability = Stability::Settled;
        }

        let has_new_address = !self.contains_all(&addresses);
        self.addresses = addresses;
        has_new_address
    }

    /// Takes the work that is due. A change that has settled goes before an unfinished announcement,
    /// which the caller then starts over.
    pub(crate) fn take_due_announcement(&mut self, running: Duration) -> Option<Announcement> {
        match self.stability {
            Stability::Changing { settle_at } if settle_at <= running => {
                self.stability = Stability::Settled;
                Some(Announcement::Begin)
            }
            _ => self
                .cursor
                .take()
                .map(|after| Announcement::Continue { after }),
        }
    }

    /// Records the relationship after which the announcement continues, or `None` if it is done.
    pub(crate) fn continue_announcement(&mut self, after: Option<RelationshipId>) {
        self.cursor = after;
    }

    /// When [`Self::take_due_announcement`] next has work, on the monotonic clock.
    pub(crate) fn next_at(&self) -> Option<Duration> {
        match self.stability {
            _ if self.cursor.is_some() => Some(Duration::ZERO),
            Stability::Changing { settle_at } => Some(settle_at),
            Stability::Unreported | Stability::Settled => None,
        }
    }

    /// Whether the network has reported its addresses, even if it has none.
    pub(crate) fn is_network_up(&self) -> bool {
        self.stability != Stability::Unreported
    }

    /// Whether the addresses are reliable enough to send to a peer.
    pub(crate) fn are_settled(&self) -> bool {
        self.stability == Stability::Settled
    }

    /// All addresses, as the network has reported them.
    pub(crate) fn all(&self) -> &[String] {
        &self.addresses
    }

    /// The addresses at which others can dial us.
    pub(crate) fn dialable(&self) -> Vec<String> {
        dialable_addresses(&self.addresses)
    }

    /// Whether a peer to which we `announced` these addresses has none, or one that we no longer
    /// listen on. It is `false` while our network is down.
    pub(crate) fn is_outdated(&self, announced: &[String]) -> bool {
        !self.has_lost_network_since(announced)
            && (announced.is_empty() || !self.contains_all(announced))
    }

    /// Whether we now listen on loopback only, after we `announced` other addresses. The network is
    /// then down, and announcing that would lose the peer.
    pub(crate) fn has_lost_network_since(&self, announced: &[String]) -> bool {
        !self.addresses.is_empty()
            && self.dialable().iter().all(|address| is_loopback(address))
            && announced.iter().any(|address| !is_loopback(address))
    }

    fn contains_all(&self, addresses: &[String]) -> bool {
        addresses
            .iter()
            .all(|address| self.addresses.contains(address))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HOME: &str = "/ip4/192.168.1.2/tcp/4001";
    const OFFICE: &str = "/ip4/10.0.0.2/tcp/4001";
    const LOOPBACK: &str = "/ip4/127.0.0.1/tcp/4001";

    #[test]
    fn a_change_is_announced_once_after_the_last_report() {
        let mut ours = ListenAddresses::default();
        ours.update(list(&[HOME]), Duration::ZERO);
        ours.update(list(&[HOME, OFFICE]), SETTLE_TIME / 2);
        assert_eq!(ours.take_due_announcement(SETTLE_TIME), None);
        assert!(!ours.are_settled());

        let due = ours.next_at().unwrap();
        assert_eq!(ours.take_due_announcement(due), Some(Announcement::Begin));
        assert!(ours.are_settled());

        ours.update(list(&[HOME, OFFICE]), due);
        assert_eq!(ours.next_at(), None);
    }

    #[test]
    fn a_node_that_listens_nowhere_is_settled_once_its_network_is_up() {
        let mut ours = ListenAddresses::default();
        assert!(!ours.are_settled());

        ours.update(Vec::new(), Duration::ZERO);
        assert!(ours.is_network_up());
        assert!(ours.are_settled());
    }

    #[test]
    fn losing_an_address_brings_no_new_one() {
        let mut ours = ListenAddresses::default();
        assert!(ours.update(list(&[HOME, OFFICE]), Duration::ZERO));
        assert!(!ours.update(list(&[HOME]), Duration::ZERO));
    }

    #[test]
    fn an_announcement_continues_until_a_newer_change_has_settled() {
        let mut ours = ListenAddresses::default();
        let after = RelationshipId::from_bytes([1; 16]);
        ours.update(list(&[HOME]), Duration::ZERO);
        ours.continue_announcement(Some(after));
        assert_eq!(ours.next_at(), Some(Duration::ZERO));
        assert_eq!(
            ours.take_due_announcement(Duration::ZERO),
            Some(Announcement::Continue { after })
        );

        ours.continue_announcement(Some(after));
        assert_eq!(
            ours.take_due_announcement(SETTLE_TIME),
            Some(Announcement::Begin)
        );
    }

    #[test]
    fn a_move_outdates_an_address_and_a_lost_network_does_not() {
        let mut ours = ListenAddresses::default();
        ours.update(list(&[LOOPBACK, OFFICE]), Duration::ZERO);
        assert!(ours.is_outdated(&list(&[HOME])));
        assert!(ours.is_outdated(&[]));
        assert!(!ours.is_outdated(&list(&[OFFICE])));

        ours.update(list(&[LOOPBACK]), Duration::ZERO);
        assert!(ours.has_lost_network_since(&list(&[HOME])));
        assert!(!ours.is_outdated(&list(&[HOME])));
    }

    fn list(addresses: &[&str]) -> Vec<String> {
        addresses.iter().map(ToString::to_string).collect()
    }
}
