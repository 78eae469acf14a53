//! The commands by which a person chooses an offer, and by which its seller connects with them.

use crate::{
    engine::{EngineState, mailboxes},
    exchanges::{
        offers,
        quote_requests::{self, DealContext},
    },
    model::{
        id::{GrantId, InvitationId},
        relay::RelayUrl,
    },
    peer::{pairing::invitation::AwaitedSeller, relationship::Relationship},
    sharing::grant::GrantTerms,
    step::{
        command::{ChoiceStatus, ChooseOffer, Command, Ticket},
        tx::{StepError, StepResult, Tx},
    },
};

impl DealContext for EngineState {
    fn invite_seller(
        &mut self,
        tx: &mut Tx<'_>,
        awaited: AwaitedSeller,
        at: &[RelayUrl],
    ) -> StepResult<(InvitationId, Vec<u8>)> {
        self.pairings.invite_seller(tx, awaited, at)
    }

    fn lend_to(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        terms: GrantTerms,
    ) -> StepResult<GrantId> {
        let (grant, _) = self.lend(tx, peer, terms)?;
        Ok(grant.shown_id)
    }
}

impl EngineState {
    /// Chooses an offer for a quote request. The reply says whether all that the offer needs is
    /// lent already. If the seller is a peer, the reply waits for the delivery to it.
    pub(super) fn choose_offer(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        choice: ChooseOffer,
    ) -> StepResult<()> {
        let (seller, is_lent) = quote_requests::choose(tx, self, choice)?;
        let mut deliveries = Vec::new();
        if let Some(id) = seller {
            let peer = Relationship::load(tx, id)?;
            deliveries.push(self.newest_entry_delivery(tx, &peer)?);
        }
        self.replies
            .reply_when_delivered(tx, ticket, ChooseOffer::box_output(is_lent), deliveries);
        Ok(())
    }

    /// Handles a post in which a person chooses one of our offers, and dials that person to pair.
    /// Returns the status of the choice. On `Waiting`, the caller should pass the same post again
    /// later.
    pub(super) fn receive_choice(
        &mut self,
        tx: &mut Tx<'_>,
        post: &[u8],
    ) -> StepResult<ChoiceStatus> {
        let Some(invitation) = offers::open_choice(tx, post)? else {
            return Ok(ChoiceStatus::Refused);
        };

        let is_disk_low = self.disk.is_low();
        let (id, scanned) = match self.pairings.accept_choice(tx, &invitation, is_disk_low)? {
            Ok(begun) => begun,
            Err(verdict) => return Ok(verdict),
        };

        let outbound_id = self.new_outbound_id();
        self.pairings.register_outbound(outbound_id, id);
        mailboxes::dial_chooser(tx, outbound_id, &scanned)?;
        Ok(ChoiceStatus::Waiting)
    }

    /// Opens a session with a person who chose our offer, once the handshake of pairing `id` is
    /// finished. The person confirms the pairing in that session, and nobody on our side compares
    /// words. It does nothing for any other pairing.
    pub(in crate::engine) fn send_hello_to_chooser(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
    ) -> StepResult<()> {
        if let Some((peer, link)) = self.pairings.choosing_customer(id) {
            self.send_hello(tx, &Relationship::load(tx, peer)?, link)?;
        }
        Ok(())
    }

    /// Cancels the invitation that we made for the seller of a chosen offer. An unfinished pairing
    /// by that invitation ends too, and the seller is notified if it is still connected.
    pub(in crate::engine) fn cancel_choice_invitation(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
    ) -> StepResult<()> {
        match self.pairings.decline(tx, id) {
            Ok(Some((link, request))) if self.links.is_open(link) => {
                self.decline_pairing(tx, link, &request)
            }
            Ok(_) | Err(StepError::Refused(_)) => {}
            Err(error) => return Err(error),
        }
        Ok(())
    }
}
