//! The commands by which a person chooses an offer, and by which its seller connects with them.

use crate::{
    engine::{Live, boxes},
    exchanges::{
        offers,
        wishes::{self, Means},
    },
    model::{
        id::{GrantId, InvitationId},
        market::MarketUrl,
    },
    peer::{pairing::invitation::Awaited, relationship::Relationship},
    sharing::grant::Terms,
    step::{
        command::{ChoiceIs, ChooseOffer, Command, Ticket},
        tx::{StepError, StepResult, Tx},
    },
};

impl Means for Live {
    fn invite_seller(
        &mut self,
        tx: &mut Tx<'_>,
        awaited: Awaited,
        at: &[MarketUrl],
    ) -> StepResult<(InvitationId, Vec<u8>)> {
        self.pairings.invite_seller(tx, awaited, at)
    }

    fn lend_to(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        terms: Terms,
    ) -> StepResult<GrantId> {
        let (grant, _) = self.lend(tx, peer, terms)?;
        Ok(grant.shown)
    }
}

impl Live {
    /// Chooses an offer for a wish. The reply waits for the seller, if it is a peer already.
    pub(super) fn choose(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        choice: ChooseOffer,
    ) -> StepResult<()> {
        let (seller, is_lent) = wishes::choose(tx, self, choice)?;
        let mut deliveries = Vec::new();
        if let Some(id) = seller {
            let peer = Relationship::load(tx, id)?;
            deliveries.push(self.telling_newest(tx, &peer)?);
        }
        self.waits
            .tell(tx, ticket, ChooseOffer::output(is_lent), deliveries);
        Ok(())
    }

    /// Handles a person's choice of one of our offers, and dials them to pair.
    pub(super) fn take_choice(&mut self, tx: &mut Tx<'_>, post: &[u8]) -> StepResult<ChoiceIs> {
        let Some(invitation) = offers::open_choice(tx, post)? else {
            return Ok(ChoiceIs::Refused);
        };

        let (id, scanned) = match self.pairings.accept_choice(tx, &invitation)? {
            Ok(begun) => begun,
            Err(verdict) => return Ok(verdict),
        };

        let outbound_id = self.outbound_id();
        self.pairings.on_outbound(outbound_id, id);
        boxes::dial_chooser(tx, outbound_id, &scanned)?;
        Ok(ChoiceIs::Waiting)
    }

    /// Opens a session with a person who chose our offer, in which they confirm the pairing. Nobody
    /// on our side compares words.
    pub(in crate::engine) fn greet_chooser(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
    ) -> StepResult<()> {
        if let Some((peer, link)) = self.pairings.chooser(id) {
            self.hello(tx, &Relationship::load(tx, peer)?, link)?;
        }
        Ok(())
    }

    /// Cancels the invitation of a choice, and a pairing that it began and that is not finished.
    pub(in crate::engine) fn uninvite(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
    ) -> StepResult<()> {
        match self.pairings.differs(tx, id) {
            Ok(Some((link, request))) if self.links.contains(&link) => {
                self.decline_pairing(tx, link, &request)
            }
            Ok(_) | Err(StepError::Refused(_)) => {}
            Err(error) => return Err(error),
        }
        Ok(())
    }
}
