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

/// One of the engine's timers.
struct Timer {
    runs: Runs,
    /// Returns the time until it is due, or `None` if it is not set.
    due_in: fn(&Live, Now) -> Option<Duration>,
    work: fn(&mut Live, &mut Tx<'_>) -> StepResult<()>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Runs {
    WhenDue,
    /// The work itself checks what is due. The timer only ensures a tick by then.
    EveryTick,
}

/// A tick goes through these in order. Counting is first, since it must not see what the others
/// write. Dialling is last, since they can give it something to do.
const TIMERS: &[Timer] = &[
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, _| at_once(state.is_counting()),
        work: |state, tx| Ok(state.count_on(tx)?),
    },
    Timer {
        runs: Runs::EveryTick,
        due_in: |state, now| state.pairings.next_in(now),
        work: Live::expire_pairings,
    },
    Timer {
        runs: Runs::EveryTick,
        due_in: |state, now| running(state.waits.next_at(), now),
        work: Live::expire_waits,
    },
    Timer {
        runs: Runs::EveryTick,
        due_in: |state, now| running(state.first_word.next_at(), now),
        work: Live::release_reads,
    },
    Timer {
        runs: Runs::EveryTick,
        due_in: |state, now| running(state.next_renewal, now),
        work: Live::renew_heads,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| running(state.uses.due_at(), now),
        work: Live::write_uses,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| running(state.audit.due_at(), now),
        work: |state, tx| Ok(state.audit.write(tx)?),
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| wall(state.ends_at, now),
        work: Live::meet_deadlines,
    },
    Timer {
        runs: Runs::EveryTick,
        due_in: |state, _| at_once(state.hints_stale),
        work: Live::refresh_hints,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| running(Some(state.next_rekey), now),
        work: Live::rekey_and_report,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| running(state.probes.next_at, now),
        work: Live::look_for_former_homes,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| wall(state.probes.pause_ends, now),
        work: Live::look_for_former_homes,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, _| at_once(state.jobs),
        work: Live::job,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| running(state.next_bucket, now),
        work: Live::advance_round,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| running(state.next_dismissal(), now),
        work: Live::dismiss,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| wall(state.dialler.first_visit(), now),
        work: Live::begin_visits,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: Live::next_announcement_in,
        work: Live::announce,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, _| at_once(state.review.is_some()),
        work: Live::review_boxes,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| running(state.recalling.keeper.next_at(), now),
        work: Live::attempt_recall,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| running(state.keeper.next_at(), now),
        work: Live::keep,
    },
    Timer {
        runs: Runs::EveryTick,
        due_in: |state, now| running(state.dialler.next_at(), now),
        work: Live::dial,
    },
];

/// The time left until a moment on the monotonic clock.
fn running(at: Option<Duration>, now: Now) -> Option<Duration> {
    at.map(|at| at.saturating_sub(now.running))
}

/// The time left until a moment on the wall clock.
fn wall(at: Option<Timestamp>, now: Now) -> Option<Duration> {
    at.map(|at| at.since(now.wall))
}

fn at_once(has_work: bool) -> Option<Duration> {
    has_work.then_some(Duration::ZERO)
}

impl Live {
    /// The time until the first timer is due. `None` if none is set.
    pub(super) fn next_timer(&self, now: Now) -> Option<Duration> {
        TIMERS
            .iter()
            .filter_map(|timer| (timer.due_in)(self, now))
            .min()
    }

    /// Runs the work of every timer that is due.
    pub(super) fn tick(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        for timer in TIMERS {
            if timer.runs == Runs::EveryTick || (timer.due_in)(self, tx.now) == Some(Duration::ZERO)
            {
                (timer.work)(self, tx)?;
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

    /// Answers the reads that have waited long enough for their lender.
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

    /// For each connected peer, changes keys if that is due, sends the delayed reports of use, and
    /// tries again to replace a session through a market by a direct one.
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

    fn next_announcement_in(&self, now: Now) -> Option<Duration> {
        at_once(self.looked_through.is_some()).or(running(self.settles_at, now))
    }

    /// Sends our addresses to peers once they have settled, a page of peers at a time.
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
