//! A company's invitation that a customer uses who is connected already
//! (`docs/protocol/counter-codes.md` §6.7).
//!
//! There is no handshake. Her check-in uses the invitation up, and the company compares the six
//! words of her relationship as it would those of a new one: whoever saw the invitation could have
//! used it. Declining erases nothing.

use super::{
    Pairings,
    invitation::{InvitationRow, InvitationState},
};
use crate::{
    model::{
        id::{InvitationId, RelationshipId},
        limits::PENDING_LIFETIME,
        refusal::Refusal,
    },
    peer::{naming, relationship::Relationship},
    step::{
        command::{PairingStage, PairingView},
        table::Key,
        tx::{StepResult, Tx},
    },
    wire::extras::Account,
};

/// The customer who has used an invitation.
pub(crate) struct Returning {
    pub(crate) person: RelationshipId,
    pub(crate) petname: String,
    pub(crate) words: Vec<String>,
}

impl Pairings {
    /// Uses an open invitation up for a customer who is connected already, and shows her words.
    ///
    /// # Errors
    /// A refusal if the invitation is unknown, used, cancelled or expired.
    pub(crate) fn claim(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
        customer: Returning,
    ) -> StepResult<PairingView> {
        let row: Option<InvitationRow> = tx.get(&Key::invitation(id))?;
        let row = row.ok_or(Refusal::NoSuchPairing {})?;
        let pairing = self.get_or_load(tx, id)?;
        if row.state == InvitationState::Used {
            pairing.others_tried += 1;
            return Err(Refusal::InvitationUsed {}.into());
        }
        if row.state == InvitationState::Cancelled || row.expires <= tx.wall() {
            return Err(Refusal::InvitationExpired { seconds: 0 }.into());
        }

        pairing.petname = Some(customer.petname.clone());
        pairing.returning = Some(customer);
        pairing.deadline = tx.now.running + PENDING_LIFETIME;

        self.use_up(tx, id, row);
        self.set_stage(tx, id, PairingStage::Comparing);
        self.view(id)
    }

    /// Completes the invitation of the returning customer `person`, whose words were the same. The
    /// invitation then shows the labels that she has.
    pub(super) fn confirm_returning(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
        person: RelationshipId,
    ) -> StepResult<()> {
        let key = Key::invitation(id);
        let mut row: InvitationRow = tx.get(&key)?.ok_or(Refusal::NoSuchPairing {})?;
        if let Some(peer) = Relationship::find(tx, person)? {
            let account = row.account.take().map(|account| account.0);
            let labels = naming::adopt_labels(tx, &peer, account, row.customer.take())?;
            row.account = labels.account.map(Account);
            row.customer = labels.customer;
            row.relationship = Some(person);
            tx.put(&key, &row);
        }

        let pairing = self.get_or_load(tx, id)?;
        pairing.account = row.account.clone();
        pairing.customer = row.customer.clone();
        self.set_stage(tx, id, PairingStage::Paired);
        Ok(())
    }
}
