//! Has the shop read all that it can, in each way, and checks every value that leaves it.
//!
//! - I6: some copy of her node has signed a head while it showed that selector as lent and not
//!   paused, and the lease since that head has not run out.
//! - I7: the date that her revocation named has not passed, unless another copy has renewed the loan.
//!   And no relay held its revocation when the shop started.

use allod_protocol::{
    model::{
        path::{Path, Selector},
        time::Timestamp,
    },
    peer::relationship::Relationship,
    sharing::grant::Grant,
    step::command::{self, Direction, HeldGrantView, ParcelOutcome, Usage},
};

use super::Absence;
use crate::inspect::intact;

impl Absence {
    pub(super) fn check_reads(&mut self) {
        if !self.world.is_running(self.shop) {
            return;
        }

        // Whichever way comes first after a start has to wait for the relay.
        let mut ways = [Self::read_list, Self::read_labels, Self::read_fields];
        ways.rotate_left(usize::try_from(self.rng.below(3)).expect("it is small"));
        for read in ways {
            read(self);
        }
    }

    fn read_list(&mut self) {
        let customers = self
            .world
            .inspect(self.shop, |tx| intact(Relationship::load_all(tx)));
        let list = command::ReadPeople {
            people: customers.iter().map(|customer| customer.id).collect(),
            purposes: None,
            usage: Usage::Retained,
        };

        let at = self.world.wall_clock(self.shop);
        for person in self.world.run_ok(self.shop, list) {
            person
                .grants
                .iter()
                .for_each(|loan| self.check_loan(loan, at));
        }
    }

    fn read_labels(&mut self) {
        for grant in self.open_loans() {
            let Some(parcel) = grant.parcel else { continue };
            let read = command::ReadParcel {
                code: parcel.code,
                order: grant.id.to_string(),
                if_other: command::IfOtherOrder::Ask,
                recipient: None,
            };

            let at = self.world.wall_clock(self.shop);
            if let Ok(ParcelOutcome::Label(label)) = self.world.try_run(self.shop, read) {
                self.check_loan(&label.loan, at);
            }
        }
    }

    fn read_fields(&mut self) {
        for grant in self.open_loans() {
            let selector = &grant.selectors[0].selector;
            let Selector::Field(path) = selector else {
                continue;
            };
            let from = Some(grant.relationship.to_full_string());
            let get = command::Get::new(vec![Path::Field(path.clone())], from);

            let at = self.world.wall_clock(self.shop);
            if let Ok(fields) = self.world.try_run(self.shop, get) {
                let under = fields[0].grant.as_ref().expect("a lent value has a grant");
                self.check_value(under, selector, at);
            }
        }
    }

    fn open_loans(&self) -> Vec<Grant> {
        let mut loans = self.world.stored_grants(self.shop, Direction::Held);
        loans.retain(|loan| loan.ended.is_none());
        loans
    }

    fn check_loan(&mut self, loan: &HeldGrantView, at: Timestamp) {
        for (record, fields) in &loan.records {
            for (name, _) in fields {
                self.check_value(
                    &loan.grant,
                    &Selector::Field(record.field(name.clone())),
                    at,
                );
            }
        }
    }

    /// `grant` is the id of the loan, or its beginning. The shop's clock showed `at` before the read.
    fn check_value(&mut self, grant: &str, selector: &Selector, at: Timestamp) {
        *self
            .events
            .entry("values read between long absences")
            .or_default() += 1;
        let mut held = self
            .world
            .stored_grants(self.shop, Direction::Held)
            .into_iter();
        let loan = held.find(|loan| loan.id.to_full_string().starts_with(grant));
        let id = loan.expect("the shop holds what it reads").id;

        let heads = self
            .world
            .signed_heads
            .as_ref()
            .expect("this run watches them");
        let signers = heads.allowing(id, selector, at);
        assert!(
            !signers.is_empty(),
            "I6: the shop reads {selector} under {id}, and no head within the lease shows it as lent"
        );

        if let Some((device, date)) = self.dates.get(&id) {
            assert!(
                at <= *date || signers.iter().any(|signer| signer != device),
                "I7: the shop reads {selector} under {id} after the date that she was told"
            );
        }
        assert!(
            !self.at_relay.contains_key(&id),
            "I7: the shop reads {selector} under {id}, whose revocation its relay held at its start"
        );
    }
}
