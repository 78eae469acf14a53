//! Carries out a person's tap on a card: connects with its company if need be, and lends what she
//! chose (`docs/protocol/counter-codes.md` §6.7).
//!
//! One step does all of it. What it writes then travels like any other entries of her log.

use super::EngineState;
use crate::{
    exchanges::check_ins::{
        receipt::OwnCheckIn,
        seen_card::{Acquaintance, SeenCard},
        tap,
    },
    model::{
        id::{InvitationId, RelationshipId},
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{
        arrival,
        pairing::{invitation::Scanned, opening::Connection, returning::Returning},
        relationship::Relationship,
    },
    step::{
        command::{CheckIn, OwnCheckInView},
        shard,
        tx::{StepError, StepResult, Tx},
    },
    wire::extras::Automatic,
};

impl EngineState {
    /// Acts on a person's tap, and returns its receipt. Repeating it changes nothing.
    pub(super) fn check_in(&mut self, tx: &mut Tx<'_>, tap: CheckIn) -> StepResult<OwnCheckInView> {
        let mut seen = SeenCard::from_token(&tap.token)?;
        let peer = match seen.acquaintance(tx)? {
            Acquaintance::Regular(mut peer) => {
                if let Some(receipt) = OwnCheckIn::find(tx, peer.id)?
                    && receipt.is_repeated_by(tx, &seen, &tap)?
                {
                    return Ok(receipt.view(tx)?);
                }
                if let Some(place) = self.card_fetches.place_of(&seen.card) {
                    peer.set_place(tx, place);
                }
                Relationship::resolve_paired(tx, &peer.petname)?
            }
            Acquaintance::Unproven(peer) => {
                let may_be_lost = peer.opening.is_some() && peer.their_domain.is_none();
                let peer = Relationship::resolve_paired(tx, &peer.petname)?.petname;
                if may_be_lost {
                    return Err(Refusal::OpeningMayBeLost { peer }.into());
                }
                return Err(Refusal::CardKeyUnproven { peer }.into());
            }
            Acquaintance::Lost(mut former) => {
                self.close_relationship(tx, &mut former, Some(Automatic::OTHER))?;
                self.connect_by_card(tx, &seen)?
            }
            Acquaintance::Stranger => self.connect_by_card(tx, &seen)?,
        };

        // Her tap replaces the receipt, from which alone she could get an earlier order's code.
        if let Some(earlier) = OwnCheckIn::find(tx, peer.id)? {
            self.end_order_without_code(tx, &earlier)?;
        }
        if let Some(terms) = tap::append(tx, &peer, &seen, tap)? {
            self.lend(tx, &peer, terms)?;
        }
        // She stands at the counter, so her post does not wait for a session.
        self.replace_post(tx, &peer);

        let receipt = OwnCheckIn::find(tx, peer.id)?.expect("her tap has stored it");
        if receipt.awaits_code() {
            self.due_times.add_order(receipt.code_deadline());
        }
        Ok(receipt.view(tx)?)
    }

    /// Takes back the loans of the checkouts whose parcel code she has not got, and that were due by
    /// the time `due_by`. She has gone on without them, so they must not leave later.
    pub(super) fn end_abandoned_orders(
        &mut self,
        tx: &mut Tx<'_>,
        due_by: Timestamp,
    ) -> StepResult<()> {
        self.due_times.on_orders_checked();
        for receipt in OwnCheckIn::load_awaiting_code(tx)? {
            if receipt.code_deadline() <= due_by {
                self.end_order_without_code(tx, &receipt)?;
            } else {
                self.due_times.add_order(receipt.code_deadline());
            }
        }
        Ok(())
    }

    fn end_order_without_code(&mut self, tx: &mut Tx<'_>, receipt: &OwnCheckIn) -> StepResult<()> {
        if receipt.awaits_code()
            && let Some(loan) = receipt.running_order_loan(tx)?
        {
            self.end_grant(tx, loan, Some(Automatic::OTHER))?;
        }
        Ok(())
    }

    /// Makes a paired relationship with the company of a code's card.
    fn connect_by_card(&mut self, tx: &mut Tx<'_>, seen: &SeenCard) -> StepResult<Relationship> {
        shard::require_first(tx)?;
        let (Scanned::Code(code), Some(entrance)) = (&seen.scanned, &seen.card.body.entrance)
        else {
            return Err(Refusal::WordsNeeded {}.into());
        };
        // This scan has led to a relationship before, which has ended since.
        let id = seen.new_person(tx);
        if let Some(peer) = Relationship::find(tx, id)? {
            return Err(Refusal::CheckInFailed { peer: peer.petname }.into());
        }

        let connection = Connection {
            id,
            card: &seen.card,
            entrance,
            code: code.identity().id,
            relays: &seen.fetched.relays,
            place: self.card_fetches.place_of(&seen.card),
            own_profile: &self.pairing_profile(tx),
        };
        let peer = connection.create_relationship(tx)?;
        self.confirm_pairing_locally(tx, peer)?;
        Ok(Relationship::load(tx, id)?)
    }

    /// Uses up an invitation of this node for the customer who checked in with it. One of another
    /// shard, or one that is used or over, is left alone.
    pub(super) fn claim_for_customer(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
        person: RelationshipId,
    ) -> StepResult<()> {
        let peer = Relationship::load(tx, person)?;
        let customer = Returning {
            person,
            words: arrival::receipt_words(tx, &peer)?,
            petname: peer.petname,
        };
        match self.pairings.claim(tx, id, customer) {
            Ok(_) | Err(StepError::Refused(_)) => Ok(()),
            Err(error) => Err(error),
        }
    }
}
