//! Tracks this node's listening addresses and announces them to peers.

use std::time::Duration;

use super::Live;
use crate::{
    model::{
        address::{is_loopback, reachable},
        id::RelationshipId,
    },
    peer::relationship::Relationship,
    step::{
        command::{NodeKind, PeerState},
        tx::{StepResult, Tx},
    },
    wire::{body::Profile, hint::MAILBOXES},
};

/// How many relationships one step examines after a move, so that other work is not held up.
const PEERS_AT_ONCE: usize = 250;

/// How long our addresses must be stable before peers are told or dialled. Addresses appear and
/// disappear one at a time.
const ADDRESSES_SETTLE: Duration = Duration::from_secs(1);

impl Live {
    pub(super) fn listening(&mut self, tx: &mut Tx<'_>, addresses: Vec<String>) {
        if self.listening != addresses {
            self.settles_at = Some(tx.now.running + ADDRESSES_SETTLE);
        }

        let is_elsewhere = addresses
            .iter()
            .any(|address| !self.listening.contains(address));
        self.listening = addresses;
        self.subscribe(tx);
        if is_elsewhere {
            self.dialler.hurry_all(tx.now.running, tx.rng);
        }
    }

    pub(super) fn tell_where_we_are(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        for id in self.sessions.relationships() {
            if let Some(relationship) = Relationship::find(tx, id)? {
                self.tell_profile(tx, relationship)?;
            }
        }
        self.dial_who_cannot_find_us(tx, None)
    }

    /// Queues a dial to each offline peer that knows an outdated address of ours, one page per
    /// tick. A person dials all peers anyway.
    pub(super) fn dial_who_cannot_find_us(
        &mut self,
        tx: &mut Tx<'_>,
        after: Option<RelationshipId>,
    ) -> StepResult<()> {
        self.looked_through = None;
        if self.settings.kind == NodeKind::Person || self.reachable().is_empty() {
            return Ok(());
        }

        let page = Relationship::page(tx, after, PEERS_AT_ONCE)?;
        if page.len() == PEERS_AT_ONCE {
            self.looked_through = page.last().map(|last| last.id);
        }

        for relationship in page {
            let looks_elsewhere = relationship.told_profile.as_ref().is_some_and(|told| {
                let is_left = |address: &String| !self.listening.contains(address);
                !self.is_cut_off_from(told)
                    && (told.addresses.is_empty() || told.addresses.iter().any(is_left))
            });
            let there = self.sessions.is_live(relationship.id);
            if looks_elsewhere && !there && relationship.state == PeerState::Paired {
                self.wait_for(tx, &relationship)?;
                self.dialler.look_for_more(tx.now.running);
            }
        }
        Ok(())
    }

    /// Whether we now listen on loopback only, after announcing other addresses. The network is
    /// then down, and announcing that would lose the peer.
    pub(super) fn is_cut_off_from(&self, told: &Profile) -> bool {
        !self.listening.is_empty()
            && self.reachable().iter().all(|address| is_loopback(address))
            && told.addresses.iter().any(|address| !is_loopback(address))
    }

    /// The addresses at which others can dial us.
    pub(super) fn reachable(&self) -> Vec<String> {
        reachable(&self.listening)
    }

    /// Our profile for this peer. Each peer gets a random mailbox, since a shared one would let
    /// them link us.
    pub(super) fn profile(&self, relationship: &Relationship) -> Profile {
        let mut profile = self.profile_with(relationship.mailbox);
        // A remote peer cannot use a loopback address, and companies could link us by its port.
        if relationship
            .their_profile
            .addresses
            .iter()
            .any(|address| !is_loopback(address))
        {
            profile.addresses.retain(|address| !is_loopback(address));
        }
        profile
    }

    /// Our profile during pairing. Its mailbox is a placeholder: the real one follows after
    /// confirmation, before any hint.
    pub(super) fn first_profile(&self, tx: &mut Tx<'_>) -> Profile {
        let [mailbox] = tx.random_bytes();
        self.profile_with(mailbox % MAILBOXES)
    }

    fn profile_with(&self, mailbox: u8) -> Profile {
        Profile {
            name: self.settings.name.clone(),
            kind: self.settings.kind,
            addresses: self.reachable(),
            mailbox,
        }
    }
}
