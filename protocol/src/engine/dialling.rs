//! Dials the peers that are due, at their addresses first and then at their mailboxes.

use super::{EngineState, links::is_settled, mailboxes, mailboxes::dial_effect};
use crate::{
    link::dialler::{DialProblem, TURNS_MAX},
    model::{
        address::any_is_public,
        id::{OutboundId, RelationshipId},
    },
    peer::{
        domain,
        fallback_addresses::DialTarget,
        incarnation,
        locality::DialPurpose,
        relationship::{PeerRef, Relationship},
    },
    sharing::recalls,
    step::{
        command::{NodeKind, PeerState},
        effect::{Effect, RelayRoute},
        store::StoreResult,
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
};

/// A company's counter gets the second turn of dials, and then one in this many, which is about
/// every four hours. A relay limits how often an address may dial it, and the person may need
/// those dials to pair again.
const COUNTER_EVERY: usize = 32;
/// The same while only the counter can lead to the company: both sides were restored, or our
/// opening is unanswered.
const COUNTER_EVERY_UNFINISHED: usize = 4;
/// Once a stranger has answered, one turn in this many tries a private address that a peer no
/// longer names. The number is a prime above the three lists that take turns.
const LAST_PLACE_EVERY: usize = 5;

impl EngineState {
    /// Dials every peer whose next dial is due. If it is time for that, it first loads the next
    /// page of the stored list of peers to dial. A peer that can't be dialled, or whose closed
    /// relationship has nothing left to exchange, is dropped from the dialler.
    pub(super) fn dial_due_peers(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        if let Some(cursor) = self.dialler.due_turn_cursor(tx.now.running) {
            let rows = tx.scan::<PeerRef>(
                &Key::table(Table::PeersToDial),
                cursor.map(Key::peer_to_dial).as_ref(),
                TURNS_MAX,
            )?;
            let waiting: Vec<RelationshipId> =
                rows.into_iter().map(|(_, PeerRef(id))| id).collect();
            self.dialler.take_turn(&waiting, tx.now.running);
        }

        while let Some(id) = self.dialler.take_due(tx.now.running) {
            if self.sessions.is_connected_or_connecting(id) {
                self.dialler.record_connection(id);
                continue;
            }

            // Only a command makes a dial due for a peer that is left alone.
            self.end_quiet_for(tx, id)?;
            let is_over = is_settled(tx, id)?;
            if is_over && tx.has(&Key::peer_to_dial(id))? {
                tx.delete(&Key::peer_to_dial(id));
            }

            let mut relationship = Relationship::find(tx, id)?;
            if let Some(peer) = &mut relationship {
                mailboxes::update_mailboxes(tx, peer)?;
                self.end_rest(tx, peer);
            }
            let Some(relationship) = relationship.filter(|peer| !is_over && peer.can_be_dialled())
            else {
                self.dialler.remove(id);
                self.discovery.remove(id);
                self.release_delayed_reads(tx, id)?;
                continue;
            };
            if !self.dial_announced_listener(tx, &relationship)? {
                self.dial_peer(tx, &relationship)?;
            }
        }
        Ok(())
    }

    /// Dials a peer at its addresses and its mailboxes. `turn` counts the attempts, and rotates the
    /// addresses. Once a stranger has answered at one of the addresses, every second turn goes to
    /// the mailboxes alone, since the stranger would always answer first.
    fn dial_peer(&mut self, tx: &mut Tx<'_>, relationship: &Relationship) -> StepResult<()> {
        let turn = self.dialler.address_turn(relationship.id);
        let met_stranger = self.dialler.met_stranger(relationship.id);
        let routes = [
            relationship.routes(),
            relationship.counter_routes_without_peer_mailbox(),
        ]
        .concat();

        let stride = if met_stranger && !routes.is_empty() {
            2
        } else {
            1
        };
        let purpose = if relationship.local_address().is_some()
            && recalls::has_unconfirmed(tx, relationship)?
        {
            DialPurpose::for_revocation(tx)?
        } else {
            DialPurpose::Routine
        };
        let addresses = if turn.is_multiple_of(stride) {
            choose_addresses(tx, relationship, turn / stride, met_stranger, purpose)?
        } else {
            Vec::new()
        };
        let routes = self
            .routes_to_restored_home(tx, relationship, turn)?
            .unwrap_or(routes);

        let outbound_id = self.new_outbound_id();
        self.dialler.start_dial(outbound_id, relationship.id);
        let private = relationship.private_addresses(purpose);
        tx.push_effect(dial_effect(outbound_id, addresses, private, routes));
        Ok(())
    }

    /// The routes of a turn that looks for a restored home of the peer, whose mailboxes are new.
    /// They lead to a claimant that we expect to believe, or now and then to a company's counter.
    /// `None` for a turn that goes to the peer's known mailboxes.
    fn routes_to_restored_home(
        &self,
        tx: &Tx<'_>,
        peer: &Relationship,
        turn: usize,
    ) -> StoreResult<Option<Vec<RelayRoute>>> {
        let now = tx.wall();
        let mut routes = Vec::new();
        if let Some(claim) = peer.doubts.expected_claim(now)
            && turn.is_multiple_of(2)
        {
            for address in &claim.mailboxes {
                let relay = peer.mailboxes.access_to(&address.relay);
                routes.extend(relay.map(|relay| peer.route_to(relay.clone(), address.name)));
            }
        } else if self.settings.kind == NodeKind::Person {
            let are_both_restored =
                peer.doubts.has_claim(now) && incarnation::awaits_peer(tx, peer)?;
            let period = if are_both_restored || peer.opening.is_some() {
                COUNTER_EVERY_UNFINISHED
            } else {
                COUNTER_EVERY
            };
            if turn % period == 1 {
                routes = peer.counter_routes();
            }
        }
        Ok((!routes.is_empty()).then_some(routes))
    }

    /// Dials a claimant that we expect to believe, as if the peer had not been dialled before.
    pub(super) fn dial_claimant(&mut self, tx: &Tx<'_>, id: RelationshipId) {
        self.dialler.remove(id);
        self.dialler.add(id, tx.now.running);
    }

    /// Dials the public address of a peer that is connected only through a relay.
    pub(super) fn try_direct_dial(&mut self, tx: &mut Tx<'_>, relationship: &Relationship) {
        let id = relationship.id;
        if self.is_through_relay(id)
            && relationship.state != PeerState::Pending
            && any_is_public(&relationship.addresses())
            && !self.sessions.has_direct(id)
            && self.dialler.can_dial(id)
        {
            let outbound_id = self.new_outbound_id();
            self.dialler.start_dial(outbound_id, id);
            tx.push_effect(Effect::Dial {
                outbound_id,
                addresses: relationship.addresses(),
                private: relationship.private_addresses(DialPurpose::Routine),
            });
        }
    }

    /// Handles a failed dial to a peer or to the maker of an invitation. A peer is dialled again
    /// after a backoff, and the reads that waited for it are answered.
    pub(super) fn on_dial_failed(
        &mut self,
        tx: &mut Tx<'_>,
        outbound_id: OutboundId,
    ) -> StepResult<()> {
        if let Some(id) = self.dialler.finish_dial(outbound_id) {
            // Only the attempt at a direct link has failed. The session through the relay goes on.
            if self.is_through_relay(id) {
                return Ok(());
            }
            self.dialler
                .record_failure(id, DialProblem::Unreachable, tx.now, tx.rng);
            self.on_peer_unreached(tx, id)?;
            self.release_delayed_reads(tx, id)?;
        } else if let Some(id) = self.pairings.take_outbound(outbound_id) {
            self.pairings.on_unanswered(tx, id);
        }
        Ok(())
    }

    /// Syncs with the peer that sent a gossip hint, dialling it if it is not connected.
    pub(super) fn on_hint(&mut self, tx: &mut Tx<'_>, bytes: &[u8]) -> StepResult<()> {
        // After a system sleep, the hint tags may be hours out of date.
        self.hints.refresh(tx)?;
        let Some(id) = self.hints.receive(tx, bytes)? else {
            return Ok(());
        };

        match self.sessions.newest_mut(id) {
            Some(session) => session.request_sync(),
            None => {
                self.dialler.dial_now(id, tx.now.running);
                self.dial_due_peers(tx)?;
            }
        }
        Ok(())
    }
}

/// Chooses a peer's addresses for the dial with the number `turn`. Some turns may go to the other
/// shards of a company. `met_stranger` says that another node may have answered at one of the
/// peer's addresses. A revocation also goes where the peer has last answered, whatever it has
/// announced since.
fn choose_addresses(
    tx: &Tx<'_>,
    peer: &Relationship,
    turn: usize,
    met_stranger: bool,
    purpose: DialPurpose,
) -> StoreResult<Vec<String>> {
    let announced = &peer.their_profile.addresses;
    let mut addresses = if peer.their_profile.kind == NodeKind::Company {
        match domain::load_shards(tx, peer.id)?.dial_target(turn, met_stranger, tx.wall()) {
            DialTarget::Other(addresses) => addresses,
            DialTarget::Own(turn) if met_stranger => peer
                .fallback_addresses
                .to_dial_skipping_host(announced, turn),
            DialTarget::Own(turn) => peer
                .fallback_addresses
                .to_dial(announced, turn, met_stranger),
        }
    } else {
        peer.fallback_addresses
            .to_dial(announced, turn, met_stranger)
    };

    // The stranger may have taken over that very address, and would always answer first.
    if let Some(last) = peer.local_address()
        && purpose == DialPurpose::Revocation
        && !addresses.contains(last)
        && (!met_stranger || turn.is_multiple_of(LAST_PLACE_EVERY))
    {
        addresses.push(last.clone());
    }
    Ok(addresses)
}
