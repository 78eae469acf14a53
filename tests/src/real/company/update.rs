//! Takes a company from an older program to this one in the steps of `docs/reference/server.md`.
//!
//! Its customers change and revoke all the while, and every second one stays on the older program.
//! Between the two shards the company runs both programs on one store and one mirror. Each handover
//! has a purge that the older writer began, and that the newer one must not confirm before the
//! mirror's row is gone. If the store's format rises, all nodes are first updated at once.

use std::{path::Path, time::Instant};

use super::{
    Scene,
    fleet::{Fleet, SHARDS},
    ledger::Stage,
    within,
};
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
        for shard in 0..SHARDS {
            let began = Instant::now();
            self.update_shard(fleet, shard, exe)
                .map_err(|what| format!("updating shard {shard}: {what}"))?;
            println!(
                "update: shard {shard} is done after {:.0?}",
                began.elapsed()
            );
        }

        within("the mirror's view of paused customers", || {
            Ok(self.database.has_view("paused").then_some(()))
        })?;
        self.fault(fleet, 0, rng)
            .map(drop)
            .map_err(|what| format!("after the update: {what}"))
    }

    fn update_shard(&self, fleet: &mut Fleet, shard: usize, exe: &Path) -> Result<(), String> {
        let witness = &self.customers[shard];
        let writer = fleet.writer(shard)?;
        fleet.stop(writer ^ 1)?;
        fleet.start_as(writer ^ 1, exe)?;
        if fleet.writer(shard)? != writer {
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
        self.shares_a_new_key(fleet, shard)
    }

    /// Adds a key at this shard, and waits until each writer reads the customers of both shards
    /// with it.
    fn shares_a_new_key(&self, fleet: &mut Fleet, shard: usize) -> Result<(), String> {
        let key = fleet.add_key(shard, &format!("added-at-{shard}"))?;
        for other in 0..SHARDS {
            let writer = fleet.writer(other)?;
            for customer in &self.customers[..SHARDS] {
                let mut refusal = None;
                let read = within(&format!("a read with a new key at shard {other}"), || {
                    match customer.read_at(&fleet.gateways[writer], &key) {
                        // A key takes a moment to reach the other shard.
                        Err(what) if what.contains("answered with 401") => refusal = Some(what),
                        other => return other,
                    }
                    Ok(None)
                });
                read.map_err(|what| format!("{what}: {refusal:?}"))?;
            }
        }
        Ok(())
    }
}

/// Stops all homes, standbys first, and starts them with the program `exe`, which upgrades the store.
fn update_all_at_once(fleet: &mut Fleet, exe: &Path) -> Result<(), String> {
    for shard in 0..SHARDS {
        let writer = fleet.writer(shard)?;
        fleet.stop(writer ^ 1)?;
        fleet.stop(writer)?;
    }
    (0..2 * SHARDS).try_for_each(|home| fleet.start_as(home, exe))
}
