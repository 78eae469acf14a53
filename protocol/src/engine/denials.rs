//! Notices that a company no longer knows a person, as after a restore from a backup that is older
//! than their pairing (`docs/PROTOCOL.md` §7.5).
//!
//! A company *denies* a hello that it can't place, by answering `Unknown`. One that is offline,
//! locked, busy or on standby gives no answer, and one that was restored and knows her welcomes the
//! pairing's keys. So only denials of those keys count. They are not signed, and lead to nothing
//! but a notice.

use std::collections::BTreeMap;

use super::Live;
use crate::{
    model::id::{Link, RelationshipId},
    peer::{relationship::Relationship, unrecognised::Denied},
    step::{
        command::{NodeKind, PeerState},
        effect::{Route, Serves},
        store::StoreResult,
        table::Key,
        tx::Tx,
    },
};

/// Denials of the pairing's keys before the person is told. The present keys are tried in between.
const DENIALS: u32 = 2;
/// The counter gets the second turn of dials, and then one in this many, which is about every four
/// hours. A market lets an address call there only so often, and she may need those calls to
/// connect again.
const COUNTER_EVERY: usize = 32;

/// What a person's companies have answered since each last proved itself.
#[derive(Default)]
pub(super) struct Denials(BTreeMap<RelationshipId, Series>);

#[derive(Default)]
struct Series {
    count: u32,
    /// The counter has just denied a hello, so the next one goes there too.
    is_at_counter: bool,
    /// The last dial went to another of the company's shards, which never knew us.
    is_at_other_shard: bool,
}

impl Denials {
    /// Takes up the notice of an earlier run.
    pub(super) fn take_up(&mut self, tx: &Tx<'_>, id: RelationshipId) -> StoreResult<()> {
        if tx.has(&Key::denied(id))? {
            self.0.entry(id).or_default().count = DENIALS;
        }
        Ok(())
    }

    pub(super) fn are_repeated(&self, id: RelationshipId) -> bool {
        self.0
            .get(&id)
            .is_some_and(|series| series.count >= DENIALS)
    }
}

impl Live {
    /// Whether we deny a hello that we can't place. A person never does, and neither does a
    /// relationship's box. It depends on the link alone, so that nobody learns which routes exist.
    pub(super) fn denies_over(&self, link: Link) -> bool {
        self.settings.kind == NodeKind::Vendor
            && (!link.is_through_market() || self.boxed.get(&link) == Some(&Serves::Counter))
    }

    /// Notes where a dial goes, and returns its routes: the relationship's own, or now and then
    /// those to the counter.
    pub(super) fn routes_of_turn(
        &mut self,
        tx: &Tx<'_>,
        peer: &Relationship,
        is_at_other_shard: bool,
        own: Vec<Route>,
    ) -> StoreResult<Vec<Route>> {
        if self.settings.kind != NodeKind::Person {
            return Ok(own);
        }

        let id = peer.id;
        let series = self.denials.0.entry(id).or_default();
        series.is_at_other_shard = is_at_other_shard;
        let is_due = std::mem::take(&mut series.is_at_counter)
            || self.dialler.turn_of(id) % COUNTER_EVERY == 1;
        let counter = if is_due && series.count < DENIALS {
            peer.counter_routes(tx)?
        } else {
            Vec::new()
        };
        Ok(if counter.is_empty() { own } else { counter })
    }

    /// Handles a denied hello, after it was handled like any that failed.
    pub(super) fn denied(
        &mut self,
        tx: &mut Tx<'_>,
        id: RelationshipId,
        link: Link,
        has_pairings_keys: bool,
    ) -> StoreResult<()> {
        let Some(series) = self
            .denials
            .0
            .get_mut(&id)
            .filter(|series| !series.is_at_other_shard)
        else {
            return Ok(());
        };

        let is_company = |peer: &Relationship| peer.their_profile.kind == NodeKind::Vendor;
        let Some(peer) = Relationship::find(tx, id)?.filter(is_company) else {
            return Ok(());
        };
        if peer.state == PeerState::Pending || self.sessions.is_live(id) {
            return Ok(());
        }

        series.count = series.count.saturating_add(u32::from(has_pairings_keys));
        series.is_at_counter = link.is_through_market();
        self.dialler.denied(id, tx.now.running);
        if series.count >= DENIALS && !tx.has(&Key::denied(id))? {
            tx.put(&Key::denied(id), &Denied { since: tx.wall() });
            // Whoever caches relationships learns of a change by this row.
            peer.save(tx);
        }
        Ok(())
    }

    /// Withdraws the notice, since the company has shown that it has the keys.
    pub(super) fn recognised(&mut self, tx: &mut Tx<'_>, id: RelationshipId) -> StoreResult<()> {
        self.denials.0.remove(&id);
        if self.settings.kind == NodeKind::Person && tx.has(&Key::denied(id))? {
            tx.delete(&Key::denied(id));
            Relationship::find(tx, id)?
                .iter()
                .for_each(|peer| peer.save(tx));
        }
        Ok(())
    }
}
