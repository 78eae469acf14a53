//! The commands with which a web shop finds, reads and gives back the loan of an order.

use crate::{
    engine::EngineState,
    model::{lookup::Lookup, parcel_code::ParcelCode},
    peer::{relationship::Relationship, relays, subject},
    sharing::parcels::{self, OrderLoan},
    step::{
        command::{self, Command, IfOtherOrder, ParcelOutcome, ParcelSearch, Ticket},
        tx::{StepResult, Tx},
    },
};

impl EngineState {
    /// Counts the loans that have a code, and says whether another could still arrive.
    pub(super) fn find_parcel(&self, tx: &Tx<'_>, code: ParcelCode) -> StepResult<ParcelSearch> {
        subject::require_company(tx)?;
        Ok(ParcelSearch {
            loans: parcels::count_loans(tx, code)?,
            has_relays: !relays::load_ours(tx)?.is_empty(),
            has_taken_all: self.openings.has_taken_all(),
        })
    }

    /// Reads the label of an order, or asks its customer for it.
    pub(super) fn read_parcel(
        &mut self,
        tx: &mut Tx<'_>,
        code: ParcelCode,
        order: &str,
        if_other: &IfOtherOrder,
        recipient: Option<&str>,
    ) -> StepResult<ParcelOutcome> {
        subject::require_company(tx)?;
        let order = parcels::parse_order_number(order)?;
        let loan = OrderLoan::find(tx, code)?;
        let peer = Relationship::load(tx, loan.grant.relationship)?;
        let peer_time = self.sessions.peer_time(peer.id, tx.now.running);

        let written_before = tx.write_totals();
        let outcome = loan.label_for(tx, order, if_other, recipient, peer_time)?;
        if tx.write_totals() != written_before {
            self.add_to_waiting_list(tx, &peer)?;
        }
        Ok(outcome)
    }

    /// Gives back the loans of the order that a code serves, unless they have ended.
    pub(super) fn give_back_parcel(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        code: ParcelCode,
    ) -> StepResult<()> {
        subject::require_company(tx)?;
        let mut deliveries = Vec::new();
        for grant in OrderLoan::find(tx, code)?.into_loans_of_order(tx)? {
            deliveries.push(self.end_held_grant(tx, &Lookup::Id(grant.shown_id))?);
        }

        let output = command::GiveBackParcel::box_output(());
        self.replies
            .reply_when_delivered(tx, ticket, output, deliveries);
        Ok(())
    }
}
