//! Announces this node's addresses and profile to its peers.

use super::EngineState;
use crate::{
    link::listen_addresses::Announcement,
    model::{address::is_loopback, id::RelationshipId},
    peer::{
        arrival::Arrival,
        card_key,
        platform::Platform,
        relationship::{Relationship, Side},
    },
    step::{
        command::{NodeKind, PeerState},
        effect::Effect,
        tx::{StepResult, Tx},
    },
    wire::{body::Profile, hint::TOPICS},
};

/// How many relationships one step examines after a move, so that other work is not held up.
const PEERS_AT_ONCE: usize = 250;

impl EngineState {
    /// Records the addresses that the network listens on. Peers learn of a change once it has
    /// settled.
    pub(super) fn on_listening(&mut self, tx: &mut Tx<'_>, addresses: Vec<String>) {
        if !self.addresses.is_network_up() {
            self.subscribe_to_hints(tx);
        }

        let has_new_address = self.addresses.update(addresses, tx.now.running);
        if has_new_address {
            self.dialler.reset_all_backoffs(tx.now.running, tx.rng);
        }
    }

    /// Subscribes a company or a gossip carrier to all topics of gossip hints, since any subset
    /// would identify the node. A person dials every peer anyway and needs no hints.
    fn subscribe_to_hints(&self, tx: &mut Tx<'_>) {
        if self.settings.carrier || self.settings.is_company() {
            tx.push_effect(Effect::Subscribe {
                topics: (0..TOPICS).collect(),
            });
        }
    }

    /// Sends our addresses to peers once they have settled, a page of peers at a time.
    pub(super) fn announce_addresses(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        match self.addresses.take_due_announcement(tx.now.running) {
            Some(Announcement::Begin) => self.announce_profile(tx),
            Some(Announcement::Continue { after }) => {
                self.dial_peers_with_stale_address(tx, Some(after))
            }
            None => Ok(()),
        }
    }

    /// Sends our profile to the connected peers, starts to tell those that know an outdated address
    /// or card key, and has our cards issued anew.
    pub(super) fn announce_profile(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        self.publish_cards_soon(tx);
        for id in self.sessions.connected_peers() {
            if let Some(relationship) = Relationship::find(tx, id)? {
                self.send_profile_if_changed(tx, relationship)?;
            }
        }
        self.dial_peers_with_stale_address(tx, None)
    }

    /// Queues a dial to each offline peer that knows an outdated address of ours, and a post to each
    /// that knows an outdated card key, for the page of relationships after `after`. It sets the
    /// cursor from which the next tick continues. A person dials all peers anyway, and skips this.
    fn dial_peers_with_stale_address(
        &mut self,
        tx: &mut Tx<'_>,
        after: Option<RelationshipId>,
    ) -> StepResult<()> {
        if self.settings.kind == NodeKind::Person {
            return Ok(());
        }
        let can_be_dialled = !self.addresses.dialable().is_empty();

        let page = Relationship::load_page(tx, after, PEERS_AT_ONCE)?;
        let last_of_full_page = page.get(PEERS_AT_ONCE - 1).map(|last| last.id);
        self.addresses.continue_announcement(last_of_full_page);

        for relationship in page {
            if self.sessions.is_connected(relationship.id)
                || relationship.state != PeerState::Paired
            {
                continue;
            }

            // She can lend by a new code only once she has this proof, and we may be asleep then.
            if relationship.mailboxes.has_shared_relay()
                && card_key::needs_announcing(tx, relationship.id)?
            {
                self.schedule_post(tx, &relationship);
            }
            if can_be_dialled && self.knows_stale_address(&relationship) {
                self.add_to_waiting_list(tx, &relationship)?;
                self.dialler.schedule_turn(tx.now.running);
            }
        }
        Ok(())
    }

    /// Whether the profile that we last sent to a peer has no address, or one that we no longer
    /// listen on. It is `false` while our network is down.
    pub(super) fn knows_stale_address(&self, peer: &Relationship) -> bool {
        peer.announced_profile
            .as_ref()
            .is_some_and(|sent| self.addresses.is_outdated(&sent.addresses))
    }

    /// Our profile for this peer. Its hint topic is random for each peer, since a shared one would
    /// let peers link us.
    pub(super) fn profile_for(
        &self,
        tx: &Tx<'_>,
        relationship: &Relationship,
    ) -> StepResult<Profile> {
        let mut profile = self.profile_with_hint_topic(relationship.hint_topic);
        if profile.kind == NodeKind::Person && self.withholds_name(tx, relationship)? {
            profile.name.clear();
        }
        // A remote peer cannot use a loopback address, and companies could link us by its port.
        let is_remote = relationship
            .their_profile
            .addresses
            .iter()
            .any(|address| !is_loopback(address));
        if is_remote {
            profile.addresses.retain(|address| !is_loopback(address));
        }
        Ok(profile)
    }

    /// Whether a person's profiles for this peer have no name: she came by its counter code, or her
    /// phone scanned a company's invitation.
    fn withholds_name(&self, tx: &Tx<'_>, peer: &Relationship) -> StepResult<bool> {
        let is_phone_at_company = self.settings.platform == Platform::Phone
            && peer.side == Side::Scanner
            && peer.their_profile.kind == NodeKind::Company;
        Ok(is_phone_at_company || Arrival::load_or_default(tx, peer.id)?.by_code.is_some())
    }

    /// Our profile during pairing. Its hint topic is a random placeholder. The real one follows
    /// after confirmation, before any hint.
    pub(super) fn pairing_profile(&self, tx: &mut Tx<'_>) -> Profile {
        let [hint_topic] = tx.random_bytes();
        self.profile_with_hint_topic(hint_topic % TOPICS)
    }

    /// Our profile, with this hint topic.
    fn profile_with_hint_topic(&self, hint_topic: u8) -> Profile {
        Profile {
            name: self.settings.name.clone(),
            kind: self.settings.kind,
            addresses: self.addresses.dialable(),
            hint_topic,
        }
    }
}
