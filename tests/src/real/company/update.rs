//! Takes a company from an older program to this one in the steps of `docs/reference/server.md`.
//!
//! Its customers change and revoke all the while, and every second one stays on the older program.
//! The handover has a purge that the older writer began, and that the newer one must not confirm
//! before the mirror's row is gone. If the store's format rises, both nodes are first updated at once.

use std::{path::Path, time::Instant};

use super::{Scene, fleet::Fleet, ledger::Stage, within};
use crate::real::rng::TestRng;

impl Scene<'_> {
    /// Updates all homes to the program `exe`, and then loses a writer.
    pub(super) fn update(
        &self,
        fleet: &mut Fleet,
        exe: &Path,
        rng: &mut TestRng,
    ) -> Result<(), String> {
        within("a purge that the older program confirms", || {
            let mut ledgers = self.customers.iter().map(|customer| customer.ledger());
            Ok(ledgers
                .any(|ledger| ledger.loans.iter().any(|loan| loan.stage == Stage::Purged))
                .then_some(()))
        })?;
        if !self.database.has_current_format() {
            update_all_at_once(fleet, exe)?;
        }
        let began = Instant::now();
        self.update_in_turn(fleet, exe)
            .map_err(|what| format!("updating: {what}"))?;
        println!("update: done after {:.0?}", began.elapsed());

        within("the mirror's view of paused customers", || {
            Ok(self.database.has_view("paused").then_some(()))
        })?;
        self.fault(fleet, 0, rng)
            .map(drop)
            .map_err(|what| format!("after the update: {what}"))
    }

    fn update_in_turn(&self, fleet: &mut Fleet, exe: &Path) -> Result<(), String> {
        let witness = &self.customers[0];
        let writer = fleet.writer()?;
        fleet.stop(writer ^ 1)?;
        fleet.start_as(writer ^ 1, exe)?;
        if fleet.writer()? != writer {
            return Err(
                "the updated standby took the shard from a writer that was running".to_owned(),
            );
        }

        self.serves_again(fleet, witness)?;
        self.with_locked_row(witness, || {
            fleet.stop(writer)?;
            fleet.successor(writer)?;
            fleet.start_as(writer, exe)?;
            self.change_arrives(fleet, witness, None)
        })?;
        self.serves_again(fleet, witness)?;
        self.reads_with_a_new_key(fleet)
    }

    /// Adds a key, and waits until both gateways read a customer with it.
    fn reads_with_a_new_key(&self, fleet: &mut Fleet) -> Result<(), String> {
        let key = fleet.add_key("added")?;
        for gateway in &fleet.gateways {
            within("a read with a new key", || {
                self.customers[0].read_at(gateway, &key)
            })?;
        }
        Ok(())
    }
}

/// Stops both homes, the standby first, and starts them with the program `exe`, which upgrades the
/// store.
fn update_all_at_once(fleet: &mut Fleet, exe: &Path) -> Result<(), String> {
    let writer = fleet.writer()?;
    fleet.stop(writer ^ 1)?;
    fleet.stop(writer)?;
    (0..2).try_for_each(|home| fleet.start_as(home, exe))
}
