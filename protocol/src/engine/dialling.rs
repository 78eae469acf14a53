//! Dials the peers whose time has come, at their addresses first and then at their boxes.

use super::{
    Live,
    boxes::{self, dial},
    links::is_over,
};
use crate::{
    link::dialler::TURNS_MAX,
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
    pub(super) fn dial(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        if let Some(last) = self.dialler.turn(tx.now.running) {
            let rows = tx.scan::<PeerRef>(
                &Key::table(Table::Waiting),
                last.map(Key::waiting).as_ref(),
                TURNS_MAX,
            )?;
            let next: Vec<RelationshipId> = rows.into_iter().map(|(_, PeerRef(id))| id).collect();
            self.dialler.take_turn(&next, tx.now.running);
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
            relationship
                .iter_mut()
                .try_for_each(|peer| boxes::tend(tx, peer))?;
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

    /// Dials a peer. Once a stranger has answered at an address, which would always win, the boxes
    /// get every second turn for themselves.
    fn dial_peer(&mut self, tx: &mut Tx<'_>, relationship: &Relationship) -> StepResult<()> {
        let turn = self.dialler.turn_of(relationship.id);
        let met_stranger = self.dialler.met_stranger(relationship.id);
        let routes = [relationship.routes(), relationship.lone_counter_routes(tx)?].concat();
        let turns = if met_stranger && !routes.is_empty() {
            2
        } else {
            1
        };
        let (addresses, is_at_other_shard) = if turn.is_multiple_of(turns) {
            addresses_of_turn(tx, relationship, turn / turns, met_stranger)?
        } else {
            (Vec::new(), false)
        };
        let routes = self.routes_of_turn(tx, relationship, is_at_other_shard, routes)?;
        let outbound_id = self.outbound_id();
        self.dialler.dialling(outbound_id, relationship.id);
        tx.effect(dial(outbound_id, addresses, routes));
        Ok(())
    }

    /// Makes the further dials of those who scanned a counter code.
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
            self.dialler.failed(id, "peer-unreachable", tx.now, tx.rng);
            self.unreached(tx, id)?;
            self.release_reads_of(tx, id)?;
        } else if let Some(id) = self.pairings.take_outbound(outbound_id) {
            self.pairings.unanswered(tx, id);
        }
        Ok(())
    }

    pub(super) fn hinted(&mut self, tx: &mut Tx<'_>, bytes: &[u8]) -> StepResult<()> {
        // After a system sleep, the hint tags may be hours out of date.
        self.hints_stale = self.hints.refresh(tx)?;
        let Some(id) = self.hints.heard(tx, bytes)? else {
            return Ok(());
        };

        match self
            .sessions
            .of(id)
            .and_then(|session| self.sessions.get_mut(session))
        {
            Some(session) => session.wanted = true,
            None => {
                self.dialler.hurry(id, tx.now.running);
                self.dial(tx)?;
            }
        }
        Ok(())
    }
}

/// The addresses for one turn of dials. Some turns may go to the other shards of a company, which
/// the flag says.
fn addresses_of_turn(
    tx: &Tx<'_>,
    peer: &Relationship,
    turn: usize,
    met_stranger: bool,
) -> StoreResult<(Vec<String>, bool)> {
    let told = &peer.their_profile.addresses;
    if peer.their_profile.kind != NodeKind::Vendor {
        return Ok((peer.whereabouts.to_dial(told, turn, met_stranger), false));
    }

    Ok(
        match domain::shards(tx, peer.id)?.turn(turn, met_stranger, tx.wall()) {
            DialTarget::Other(addresses) => (addresses, true),
            DialTarget::Own(turn) if met_stranger => {
                (peer.whereabouts.to_dial_past_one(told, turn), false)
            }
            DialTarget::Own(turn) => (peer.whereabouts.to_dial(told, turn, false), false),
        },
    )
}
