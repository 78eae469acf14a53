//! Notices that a company no longer knows a person, as after a restore from a backup that is older
//! than their pairing (`docs/protocol/restore.md` §7.5).
//!
//! A company *denies* a hello that it does not recognise, by answering `Unknown`. One that is
//! offline, locked, busy or on standby gives no answer, and one that was restored and knows her
//! accepts the pairing's keys. So only denials of those keys count. They are not signed, and lead
//! to nothing but a notice, or to a new pairing for a check-in whose first one never finished.

use std::collections::BTreeMap;

use super::EngineState;
use crate::{
    model::id::{Link, RelationshipId},
    peer::{relationship::Relationship, unrecognised::UnrecognisedRow},
    step::{
        command::{NodeKind, PeerState},
        effect::{BoxAudience, MarketRoute},
        store::StoreResult,
        table::Key,
        tx::{StepResult, Tx},
    },
};

/// Denials of the pairing's keys before the person is notified. The present keys are tried in
/// between.
const DENIALS_BEFORE_NOTICE: u32 = 2;
/// The company's counter box gets the second turn of dials, and then one in this many, which is
/// about every four hours. A market limits how often an address may dial it, and the person may
/// need those dials to pair again.
const COUNTER_EVERY: usize = 32;
/// The same while a check-in waits for a pairing that the company may have erased, with its box.
const COUNTER_EVERY_UNFINISHED: usize = 4;

/// How often each of a person's companies has said that it does not know us. A company's entry is
/// made when we dial it, and removed when it proves that it has the keys.
#[derive(Default)]
pub(super) struct Denials(BTreeMap<RelationshipId, DenialSeries>);

#[derive(Default)]
struct DenialSeries {
    /// The denied hellos that used the pairing's keys.
    count: u32,
    /// The last denial came through a market, so the next dial goes to the company's counter box.
    is_at_counter: bool,
    /// The last dial went to another of the company's shards, which never knew us.
    is_at_other_shard: bool,
}

impl Denials {
    /// Restores the count of denials at the start, if an earlier run has stored the notice that
    /// this company does not know us.
    pub(super) fn load_notice(&mut self, tx: &Tx<'_>, id: RelationshipId) -> StoreResult<()> {
        if tx.has(&Key::unrecognised(id))? {
            self.0.entry(id).or_default().count = DENIALS_BEFORE_NOTICE;
        }
        Ok(())
    }

    /// Whether a company has answered `Unknown` to so many hellos that the person is told that it
    /// may no longer know us.
    pub(super) fn are_repeated(&self, id: RelationshipId) -> bool {
        self.0
            .get(&id)
            .is_some_and(|series| series.count >= DENIALS_BEFORE_NOTICE)
    }
}

impl EngineState {
    /// Whether we answer `Unknown` to a hello that we do not recognise, instead of refusing the
    /// request. Only a company does, over a direct link or at its counter's market box. It depends
    /// on the link alone, so that nobody learns which routes exist.
    pub(super) fn denies_unknown_hellos(&self, link: Link) -> bool {
        self.settings.kind == NodeKind::Company
            && (!link.is_through_market()
                || self.mailbox_links.get(&link) == Some(&BoxAudience::Counter))
    }

    /// Chooses the market routes of a dial. These are usually `own_routes`. Now and then a person
    /// dials the company's counter box instead, where a company that has forgotten us can say so.
    /// It also records whether the dial goes to another shard, whose denial is to be ignored.
    pub(super) fn choose_routes(
        &mut self,
        tx: &Tx<'_>,
        peer: &Relationship,
        is_at_other_shard: bool,
        own_routes: Vec<MarketRoute>,
    ) -> StoreResult<Vec<MarketRoute>> {
        if self.settings.kind != NodeKind::Person {
            return Ok(own_routes);
        }

        let id = peer.id;
        let series = self.denials.0.entry(id).or_default();
        series.is_at_other_shard = is_at_other_shard;
        let turn = self.dialler.address_turn(id);
        let may_be_erased = turn.is_multiple_of(COUNTER_EVERY_UNFINISHED)
            && peer.is_confirmation_overdue(tx.wall())
            && tx.has(&Key::own_check_in(id))?;
        let is_counter_due =
            std::mem::take(&mut series.is_at_counter) || turn % COUNTER_EVERY == 1 || may_be_erased;
        let counter_routes = if is_counter_due && series.count < DENIALS_BEFORE_NOTICE {
            peer.counter_routes()
        } else {
            Vec::new()
        };
        Ok(if counter_routes.is_empty() {
            own_routes
        } else {
            counter_routes
        })
    }

    /// Handles a company's answer `Unknown` to our hello. It is counted only if the hello used the
    /// pairing's keys, which even a restored company has. After enough such denials, a notice for
    /// the person is stored. The caller has already handled the hello as a failed one.
    pub(super) fn on_hello_denied(
        &mut self,
        tx: &mut Tx<'_>,
        id: RelationshipId,
        link: Link,
        has_pairings_keys: bool,
    ) -> StepResult<()> {
        let series = self.denials.0.get_mut(&id);
        let Some(series) = series.filter(|series| !series.is_at_other_shard) else {
            return Ok(());
        };

        let is_company = |peer: &Relationship| peer.their_profile.kind == NodeKind::Company;
        let Some(peer) = Relationship::find(tx, id)?.filter(is_company) else {
            return Ok(());
        };
        if peer.is_confirmation_overdue(tx.wall()) && !self.sessions.is_connected(id) {
            return self.reconnect_check_in(tx, id);
        }
        if peer.state == PeerState::Pending || self.sessions.is_connected(id) {
            return Ok(());
        }

        if has_pairings_keys {
            series.count = series.count.saturating_add(1);
        }
        series.is_at_counter = link.is_through_market();
        self.dialler.record_denial(id, tx.now.running);

        if series.count >= DENIALS_BEFORE_NOTICE && !tx.has(&Key::unrecognised(id))? {
            tx.put(
                &Key::unrecognised(id),
                &UnrecognisedRow { since: tx.wall() },
            );
            // Saving the relationship makes the caches of it refresh.
            peer.save(tx);
        }
        Ok(())
    }

    /// Resets a company's count of denied hellos, and deletes the notice that it does not know us.
    /// It is called when the company has proved that it has the keys.
    pub(super) fn clear_denials(&mut self, tx: &mut Tx<'_>, id: RelationshipId) -> StoreResult<()> {
        self.denials.0.remove(&id);
        if self.settings.kind == NodeKind::Person && tx.has(&Key::unrecognised(id))? {
            tx.delete(&Key::unrecognised(id));
            if let Some(peer) = Relationship::find(tx, id)? {
                peer.save(tx);
            }
        }
        Ok(())
    }
}
