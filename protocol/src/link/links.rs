//! The table of a node's links, which are its connections to other nodes.
//!
//! `Open -> Protected`, and either `-> Closing`. Requests may still arrive over a closing link. So
//! one that is restricted to certain peers is remembered until the network reports it down.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use crate::{
    link::shares::{FRAME_RATES, Shares},
    model::id::{InvitationId, Link, OutboundId, RelationshipId},
    step::effect::MailboxAudience,
};

/// All links that the network has reported, how each came about, and how much each peer may still
/// get over links through relays. It is empty when the engine starts.
///
/// - The network's events arrive in the `on_*` methods.
/// - The engine reports its own actions by `protect`, `close` and the `record_*` methods.
/// - The other methods answer questions.
#[derive(Debug)]
pub(crate) struct Links {
    links: BTreeMap<Link, LinkEntry>,
    /// The requests in flight that decline a pairing. Each keeps its link open.
    declines: BTreeMap<OutboundId, Link>,
    /// The bytes that each peer has made us send through relays, in sessions and as receipts.
    relay_shares: Shares,
}

#[derive(Debug)]
struct LinkEntry {
    state: LinkState,
    opener: Opener,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum LinkState {
    /// The network closes it once it is idle.
    Open,
    /// It belongs to a peer or a pairing, and the network keeps it open.
    Protected,
    /// We have asked the network to close it.
    Closing,
}

/// Who opened a link.
#[derive(Debug)]
enum Opener {
    /// The other side dialled us.
    Caller,
    /// The other side called one of our mailboxes at a relay.
    MailboxCaller(MailboxAudience),
    /// We dialled, and have sent a hello to the peers in `greeted`.
    Us { greeted: BTreeSet<RelationshipId> },
}

impl Links {
    pub(crate) const fn new() -> Self {
        Self {
            links: BTreeMap::new(),
            declines: BTreeMap::new(),
            relay_shares: Shares::new(FRAME_RATES),
        }
    }

    /// Adds a link that the other side has opened.
    pub(crate) fn on_inbound(&mut self, link: Link) {
        self.open(link);
    }

    /// Adds a link that came in through our mailbox for `audience`.
    pub(crate) fn on_inbound_at_mailbox(&mut self, link: Link, audience: MailboxAudience) {
        self.open(link).opener = Opener::MailboxCaller(audience);
    }

    /// Adds the link that a dial of ours has led to. The network may answer a dial with a link that
    /// is open already, which does not become outbound by that.
    pub(crate) fn on_outbound(&mut self, link: Link) {
        if self.is_open(link) {
            return;
        }

        let entry = self.open(link);
        if matches!(entry.opener, Opener::Caller) {
            entry.opener = Opener::Us {
                greeted: BTreeSet::new(),
            };
        }
    }

    /// Forgets a link that the network has closed.
    pub(crate) fn on_down(&mut self, link: Link) {
        self.links.remove(&link);
    }

    /// Records that the network was asked to keep a link open. It does nothing for a closed link.
    pub(crate) fn protect(&mut self, link: Link) {
        if let Some(entry) = self.links.get_mut(&link)
            && entry.state == LinkState::Open
        {
            entry.state = LinkState::Protected;
        }
    }

    /// Marks a link as closing. Returns whether it was open, so that the network has to be told.
    pub(crate) fn close(&mut self, link: Link) -> bool {
        let Some(entry) = self.links.get_mut(&link) else {
            return false;
        };

        let was_open = entry.state != LinkState::Closing;
        entry.state = LinkState::Closing;
        if matches!(entry.opener, Opener::Caller) {
            self.links.remove(&link);
        }
        was_open
    }

    /// Records that we have sent a hello to a peer over a link.
    pub(crate) fn record_hello(&mut self, link: Link, peer: RelationshipId) {
        if let Some(entry) = self.links.get_mut(&link)
            && let Opener::Us { greeted } = &mut entry.opener
        {
            greeted.insert(peer);
        }
    }

    /// Records that we have sent `bytes` to a peer. Only a link through a relay uses up its share.
    pub(crate) fn record_sent(
        &mut self,
        link: Link,
        peer: RelationshipId,
        bytes: usize,
        running: Duration,
    ) {
        if link.is_through_relay() {
            self.relay_shares.charge(peer, bytes, running);
        }
    }

    /// Records a request of ours that declines a pairing.
    pub(crate) fn record_decline(&mut self, outbound_id: OutboundId, link: Link) {
        self.declines.insert(outbound_id, link);
    }

    /// Forgets a decline that was answered or has failed, and returns its link. `None` if the
    /// request was no decline.
    pub(crate) fn take_decline(&mut self, outbound_id: OutboundId) -> Option<Link> {
        self.declines.remove(&outbound_id)
    }

    /// Whether a decline is in flight over this link.
    pub(crate) fn carries_decline(&self, link: Link) -> bool {
        self.declines.values().any(|other| *other == link)
    }

    /// Whether a link is up, and we have not closed it.
    pub(crate) fn is_open(&self, link: Link) -> bool {
        self.links
            .get(&link)
            .is_some_and(|entry| entry.state != LinkState::Closing)
    }

    /// Whether we opened this link.
    pub(crate) fn is_outbound(&self, link: Link) -> bool {
        matches!(self.opener(link), Some(Opener::Us { .. }))
    }

    /// Whether we opened this link, and have sent no hello to this peer over it.
    pub(crate) fn is_dialled_for_others(&self, link: Link, peer: RelationshipId) -> bool {
        matches!(self.opener(link), Some(Opener::Us { greeted }) if !greeted.contains(&peer))
    }

    /// Whom the mailbox serves through which a link came. `None` if it came through none of ours.
    pub(crate) fn mailbox_audience(&self, link: Link) -> Option<MailboxAudience> {
        match self.opener(link)? {
            Opener::MailboxCaller(audience) => Some(*audience),
            Opener::Caller | Opener::Us { .. } => None,
        }
    }

    /// Whether we may send to a peer over this link. Over a direct link we always may, and through
    /// a relay only while the peer is within its share.
    pub(crate) fn is_within_share(
        &self,
        link: Link,
        peer: RelationshipId,
        running: Duration,
    ) -> bool {
        !link.is_through_relay() || self.relay_shares.free_at(peer) <= running
    }

    /// How many links the network keeps open for us. Only these count when a full company dismisses
    /// customers, so strangers displace nobody.
    pub(crate) fn protected_count(&self) -> usize {
        self.protected().count()
    }

    /// Whether the mailbox of an invitation carries a protected link, and so has to stay open.
    pub(crate) fn uses_invitation_mailbox(&self, id: InvitationId) -> bool {
        self.protected()
            .any(|link| self.mailbox_audience(link) == Some(MailboxAudience::Invitation(id)))
    }

    /// Adds an unknown link as the other side's, or reopens one that was closing.
    fn open(&mut self, link: Link) -> &mut LinkEntry {
        let entry = self.links.entry(link).or_insert(LinkEntry {
            state: LinkState::Open,
            opener: Opener::Caller,
        });
        if entry.state == LinkState::Closing {
            entry.state = LinkState::Open;
        }
        entry
    }

    fn opener(&self, link: Link) -> Option<&Opener> {
        self.links.get(&link).map(|entry| &entry.opener)
    }

    fn protected(&self) -> impl Iterator<Item = Link> {
        self.links
            .iter()
            .filter(|(_, entry)| entry.state == LinkState::Protected)
            .map(|(link, _)| *link)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::id::THROUGH_RELAY;

    const DIRECT: Link = Link(1);
    const RELAYED: Link = Link(THROUGH_RELAY | 2);

    #[test]
    fn the_network_is_told_once_to_close_a_link() {
        let mut links = Links::new();
        assert!(!links.close(DIRECT));

        links.on_outbound(DIRECT);
        assert!(links.close(DIRECT));
        assert!(!links.is_open(DIRECT));
        assert!(!links.close(DIRECT));
    }

    #[test]
    fn only_an_open_link_counts_as_protected() {
        let mut links = Links::new();
        links.protect(DIRECT);
        links.on_outbound(DIRECT);
        assert_eq!(links.protected_count(), 0);

        links.protect(DIRECT);
        links.on_outbound(DIRECT);
        assert_eq!(links.protected_count(), 1);

        links.close(DIRECT);
        links.protect(DIRECT);
        assert_eq!(links.protected_count(), 0);
    }

    #[test]
    fn a_closing_link_keeps_its_restrictions_until_it_is_down() {
        let mut links = Links::new();
        let audience = MailboxAudience::Peer(peer(1));
        links.on_inbound_at_mailbox(RELAYED, audience);
        links.on_outbound(DIRECT);

        links.close(RELAYED);
        links.close(DIRECT);
        assert_eq!(links.mailbox_audience(RELAYED), Some(audience));
        assert!(links.is_dialled_for_others(DIRECT, peer(1)));

        links.on_down(RELAYED);
        links.on_down(DIRECT);
        assert!(links.links.is_empty());
    }

    #[test]
    fn a_link_that_we_dialled_is_only_for_the_peers_that_we_greeted() {
        let mut links = Links::new();
        links.on_outbound(DIRECT);
        links.record_hello(DIRECT, peer(1));
        links.on_outbound(DIRECT);

        assert!(!links.is_dialled_for_others(DIRECT, peer(1)));
        assert!(links.is_dialled_for_others(DIRECT, peer(2)));
    }

    #[test]
    fn a_dial_that_leads_to_a_callers_link_does_not_make_it_ours() {
        let mut links = Links::new();
        links.on_inbound(DIRECT);
        links.on_outbound(DIRECT);

        assert!(!links.is_outbound(DIRECT));
        assert!(!links.is_dialled_for_others(DIRECT, peer(1)));
    }

    #[test]
    fn only_a_protected_link_keeps_an_invitations_mailbox_open() {
        let mut links = Links::new();
        let invitation = InvitationId::from_bytes([1; 16]);
        links.on_inbound_at_mailbox(RELAYED, MailboxAudience::Invitation(invitation));
        assert!(!links.uses_invitation_mailbox(invitation));

        links.protect(RELAYED);
        assert!(links.uses_invitation_mailbox(invitation));
        assert!(!links.uses_invitation_mailbox(InvitationId::from_bytes([2; 16])));
    }

    #[test]
    fn a_link_carries_declines_until_the_last_has_ended() {
        let mut links = Links::new();
        links.record_decline(OutboundId(1), DIRECT);
        links.record_decline(OutboundId(2), DIRECT);

        assert_eq!(links.take_decline(OutboundId(1)), Some(DIRECT));
        assert!(links.carries_decline(DIRECT));
        assert_eq!(links.take_decline(OutboundId(2)), Some(DIRECT));
        assert!(!links.carries_decline(DIRECT));
    }

    #[test]
    fn a_peers_share_is_spent_and_enforced_only_through_relays() {
        let mut links = Links::new();
        let now = Duration::ZERO;
        links.record_sent(DIRECT, peer(1), 40 << 20, now);
        assert!(links.is_within_share(RELAYED, peer(1), now));

        links.record_sent(RELAYED, peer(1), 40 << 20, now);
        assert!(!links.is_within_share(RELAYED, peer(1), now));
        assert!(links.is_within_share(DIRECT, peer(1), now));
        assert!(links.is_within_share(RELAYED, peer(2), now));
    }

    fn peer(number: u8) -> RelationshipId {
        RelationshipId::from_bytes([number; 16])
    }
}
