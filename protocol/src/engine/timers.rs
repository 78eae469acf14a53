//! The table of the engine's timers.
//!
//! It determines both how long the engine sleeps and what a tick does, so a timer cannot be missing
//! from either.

use std::time::Duration;

use super::Live;
use crate::{
    dispatch::cases,
    exchanges::rekey,
    model::time::{Now, Timestamp},
    peer::relationship::Relationship,
    sharing::usage,
    step::{
        command::PeerState,
        tx::{StepResult, Tx},
    },
};

/// Returns the time until a timer is due, or `None` if it is not set.
type Left = fn(&Live, Now) -> Option<Duration>;
type Work = fn(&mut Live, &mut Tx<'_>) -> StepResult<()>;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Runs {
    WhenDue,
    /// The work itself checks what is due. The timer only ensures a tick by then.
    EveryTick,
}

/// A tick goes through these in order. Counting is first, since it must not see what the others
/// write. Dialling is last, since they can give it something to do.
const TIMERS: &[(Runs, Left, Work)] = &[
    (
        Runs::WhenDue,
        |live, _| at_once(live.is_counting()),
        |live, tx| Ok(live.count_on(tx)?),
    ),
    (
        Runs::EveryTick,
        |live, now| live.pairings.next_in(now),
        Live::expire_pairings,
    ),
    (
        Runs::EveryTick,
        |live, now| running(live.waits.next_at(), now),
        Live::expire_waits,
    ),
    (
        Runs::EveryTick,
        |live, now| running(live.first_word.next_at(), now),
        Live::release_reads,
    ),
    (
        Runs::EveryTick,
        |live, now| running(live.next_renewal, now),
        Live::renew_heads,
    ),
    (
        Runs::WhenDue,
        |live, now| running(live.uses.due_at(), now),
        Live::write_uses,
    ),
    (
        Runs::WhenDue,
        |live, now| running(live.audit.due_at(), now),
        |live, tx| Ok(live.audit.write(tx)?),
    ),
    (
        Runs::WhenDue,
        |live, now| wall(live.ends_at, now),
        Live::meet_deadlines,
    ),
    (
        Runs::EveryTick,
        |live, _| at_once(live.hints_stale),
        Live::refresh_hints,
    ),
    (
        Runs::WhenDue,
        |live, now| running(Some(live.next_rekey), now),
        Live::rekey_and_report,
    ),
    (
        Runs::WhenDue,
        |live, now| running(live.probes.next_at, now),
        Live::look_for_former_homes,
    ),
    (
        Runs::WhenDue,
        |live, now| wall(live.probes.pause_ends, now),
        Live::look_for_former_homes,
    ),
    (Runs::WhenDue, |live, _| at_once(live.jobs), Live::job),
    (
        Runs::WhenDue,
        |live, now| running(live.next_bucket, now),
        Live::advance_round,
    ),
    (
        Runs::WhenDue,
        |live, now| running(live.next_dismissal(), now),
        Live::dismiss,
    ),
    (
        Runs::WhenDue,
        |live, now| wall(live.dialler.first_visit(), now),
        Live::begin_visits,
    ),
    (
        Runs::WhenDue,
        |live, now| at_once(live.looked_through.is_some()).or(running(live.settles_at, now)),
        Live::announce,
    ),
    (
        Runs::WhenDue,
        |live, _| at_once(live.review.is_some()),
        Live::review_boxes,
    ),
    (
        Runs::WhenDue,
        |live, now| running(live.recalling.keeper.next_at(), now),
        Live::attempt_recall,
    ),
    (
        Runs::WhenDue,
        |live, now| running(live.keeper.next_at(), now),
        Live::keep,
    ),
    (
        Runs::EveryTick,
        |live, now| running(live.dialler.next_at(), now),
        Live::dial,
    ),
];

fn running(at: Option<Duration>, now: Now) -> Option<Duration> {
    at.map(|at| at.saturating_sub(now.running))
}

fn wall(at: Option<Timestamp>, now: Now) -> Option<Duration> {
    at.map(|at| at.since(now.wall))
}

fn at_once(has_work: bool) -> Option<Duration> {
    has_work.then_some(Duration::ZERO)
}

impl Live {
    pub(super) fn next_timer(&self, now: Now) -> Option<Duration> {
        TIMERS
            .iter()
            .filter_map(|(_, left, _)| left(self, now))
            .min()
    }

    pub(super) fn tick(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        for (runs, left, work) in TIMERS {
            if *runs == Runs::EveryTick || left(self, tx.now) == Some(Duration::ZERO) {
                work(self, tx)?;
            }
        }
        Ok(())
    }

    fn expire_pairings(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        Ok(self.pairings.tick(tx)?)
    }

    fn expire_waits(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        self.waits.tick(tx);
        Ok(())
    }

    /// Answers the reads that have waited long enough for news from their lender.
    fn release_reads(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        for id in self.first_word.late(tx.now.running) {
            self.release_reads_of(tx, id)?;
        }
        Ok(())
    }

    fn renew_heads(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        self.next_renewal = self.sessions.renew(tx.now.running);
        Ok(())
    }

    fn begin_visits(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        self.dialler.begin_visits(tx.now);
        Ok(())
    }

    fn meet_deadlines(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        self.ends_at = cases::meet_deadlines(tx)?;
        Ok(())
    }

    fn refresh_hints(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        self.hints_stale = self.hints.refresh(tx)?;
        Ok(())
    }

    /// For each connected peer, changes keys if that is due, sends the reports of use that were
    /// held back, and tries again to leave a market.
    fn rekey_and_report(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        self.next_rekey = tx.now.running + rekey::LOOK_EVERY;
        for id in self.sessions.relationships() {
            if let Some(mut relationship) = Relationship::find(tx, id)? {
                self.sessions.count_reports_anew(id);
                if relationship.state == PeerState::Paired {
                    usage::report(tx, &relationship)?;
                }
                rekey::start_if_due(tx, &mut relationship)?;
                rekey::reply_if_due(tx, &mut relationship)?;
                self.try_direct(tx, &relationship);
            }
        }
        Ok(())
    }

    /// Tells peers our addresses once these have settled, a page of peers at a time.
    fn announce(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        if self.settles_at.is_some_and(|at| at <= tx.now.running) {
            self.settles_at = None;
            self.tell_where_we_are(tx)?;
        } else if let Some(last) = self.looked_through {
            self.dial_who_cannot_find_us(tx, Some(last))?;
        }
        Ok(())
    }
}
