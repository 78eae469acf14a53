//! Dials the peers that are due, at their addresses first and then at their mailboxes.

use super::{
    Live,
    boxes::{self, dial},
    links::is_over,
};
use crate::{
    link::dialler::{DialProblem, TURNS_MAX},
    model::{
        address::any_is_public,
        id::{OutboundId, RelationshipId},
    },
    peer::{
        domain,
        relationship::{PeerRef, Relationship},
        whereabouts::DialTarget,
    },
    step::{
        command::{NodeKind, PeerState},
        effect::Effect,
        store::StoreResult,
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
};

impl Live {
    /// Dials every peer that is due, after reading the next waiting peers from the store if it is
    /// time for that.
    pub(super) fn dial(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        if let Some(cursor) = self.dialler.turn(tx.now.running) {
            let rows = tx.scan::<PeerRef>(
                &Key::table(Table::Waiting),
                cursor.map(Key::waiting).as_ref(),
                TURNS_MAX,
            )?;
            let waiting: Vec<RelationshipId> =
                rows.into_iter().map(|(_, PeerRef(id))| id).collect();
            self.dialler.take_turn(&waiting, tx.now.running);
        }

        while let Some(id) = self.dialler.take_due(tx.now.running) {
            if self.sessions.is_coming(id) {
                self.dialler.connected(id);
                continue;
            }

            let is_over = is_over(tx, id)?;
            if is_over && tx.has(&Key::waiting(id))? {
                tx.delete(&Key::waiting(id));
            }

            let mut relationship = Relationship::find(tx, id)?;
            if let Some(peer) = &mut relationship {
                boxes::tend(tx, peer)?;
            }
            let Some(relationship) = relationship.filter(|peer| !is_over && peer.can_be_dialled())
            else {
                self.dialler.forget(id);
                self.release_reads_of(tx, id)?;
                continue;
            };
            self.dial_peer(tx, &relationship)?;
        }
        Ok(())
    }

    /// Dials a peer. Once a stranger has answered at one of its addresses, every second turn goes
    /// to its mailboxes alone, since the stranger would always answer first.
    fn dial_peer(&mut self, tx: &mut Tx<'_>, relationship: &Relationship) -> StepResult<()> {
        let turn = self.dialler.turn_of(relationship.id);
        let met_stranger = self.dialler.met_stranger(relationship.id);
        let routes = [relationship.routes(), relationship.lone_counter_routes(tx)?].concat();

        let stride = if met_stranger && !routes.is_empty() {
            2
        } else {
            1
        };
        let target = if turn.is_multiple_of(stride) {
            addresses_of_turn(tx, relationship, turn / stride, met_stranger)?
        } else {
            TurnAddresses::default()
        };
        let routes = self.routes_of_turn(tx, relationship, target.is_at_other_shard, routes)?;

        let outbound_id = self.outbound_id();
        self.dialler.dialling(outbound_id, relationship.id);
        tx.effect(dial(outbound_id, target.addresses, routes));
        Ok(())
    }

    /// Dials again for the pairings by counter code that have to try another address.
    pub(super) fn redial_counters(&mut self, tx: &mut Tx<'_>) {
        for redial in self.pairings.take_redials() {
            if let Some(link) = redial.former {
                self.let_go(tx, link, None);
            }
            let outbound_id = self.outbound_id();
            self.pairings.on_outbound(outbound_id, redial.pairing);
            tx.effect(Effect::Dial {
                outbound_id,
                addresses: redial.addresses,
            });
        }
    }

    /// Dials the public address of a peer that is connected only through a market.
    pub(super) fn try_direct(&mut self, tx: &mut Tx<'_>, relationship: &Relationship) {
        let id = relationship.id;
        if self.is_through_market(id)
            && relationship.state != PeerState::Pending
            && any_is_public(&relationship.addresses())
            && !self.sessions.has_direct(id)
            && self.dialler.has_room_for(id)
        {
            let outbound_id = self.outbound_id();
            self.dialler.dialling(outbound_id, id);
            tx.effect(Effect::Dial {
                outbound_id,
                addresses: relationship.addresses(),
            });
        }
    }

    pub(super) fn dial_failed(
        &mut self,
        tx: &mut Tx<'_>,
        outbound_id: OutboundId,
    ) -> StepResult<()> {
        if let Some(id) = self.dialler.dialled(outbound_id) {
            if self.is_through_market(id) {
                return Ok(());
            }
            self.dialler
                .failed(id, DialProblem::Unreachable, tx.now, tx.rng);
            self.unreached(tx, id)?;
            self.release_reads_of(tx, id)?;
        } else if let Some(id) = self.pairings.take_outbound(outbound_id) {
            self.pairings.unanswered(tx, id);
        }
        Ok(())
    }

    /// Syncs with the peer that sent a gossip hint, dialling it if it is not connected.
    pub(super) fn hinted(&mut self, tx: &mut Tx<'_>, bytes: &[u8]) -> StepResult<()> {
        // After a system sleep, the hint tags may be hours out of date.
        self.hints_stale = self.hints.refresh(tx)?;
        let Some(id) = self.hints.heard(tx, bytes)? else {
            return Ok(());
        };

        match self.sessions.newest_mut(id) {
            Some(session) => session.wanted = true,
            None => {
                self.dialler.hurry(id, tx.now.running);
                self.dial(tx)?;
            }
        }
        Ok(())
    }
}

/// The addresses to dial in one turn.
#[derive(Default)]
struct TurnAddresses {
    addresses: Vec<String>,
    /// Whether they are those of another of the company's shards than the one that knows us.
    is_at_other_shard: bool,
}

/// Chooses a peer's addresses for one turn of dials. Some turns may go to the other shards of a
/// company.
fn addresses_of_turn(
    tx: &Tx<'_>,
    peer: &Relationship,
    turn: usize,
    met_stranger: bool,
) -> StoreResult<TurnAddresses> {
    let announced = &peer.their_profile.addresses;
    let addresses = if peer.their_profile.kind == NodeKind::Vendor {
        match domain::shards(tx, peer.id)?.turn(turn, met_stranger, tx.wall()) {
            DialTarget::Other(addresses) => {
                return Ok(TurnAddresses {
                    addresses,
                    is_at_other_shard: true,
                });
            }
            DialTarget::Own(turn) if met_stranger => {
                peer.whereabouts.to_dial_past_one(announced, turn)
            }
            DialTarget::Own(turn) => peer.whereabouts.to_dial(announced, turn, met_stranger),
        }
    } else {
        peer.whereabouts.to_dial(announced, turn, met_stranger)
    };
    Ok(TurnAddresses {
        addresses,
        is_at_other_shard: false,
    })
}
