//! The table of the engine's timers.
//!
//! It determines both how long the engine sleeps and what a tick does, so a timer cannot be missing
//! from either.

use std::time::Duration;

use super::EngineState;
use crate::{
    dispatch::cases,
    exchanges::rekey,
    model::time::{Now, Timestamp},
    operations::restore::former_keys::FormerKeys,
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
    due_in: fn(&EngineState, Now) -> Option<Duration>,
    work: fn(&mut EngineState, &mut Tx<'_>) -> StepResult<()>,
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
    CENSUS,
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| until_wall_time(state.due_times.next_order(), now),
        work: |state, tx| state.end_abandoned_orders(tx, tx.wall()),
    },
    Timer {
        runs: Runs::EveryTick,
        due_in: |state, now| state.pairings.time_until_tick(now),
        work: EngineState::expire_pairings,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| {
            let may_take = !state.disk.is_low() && !state.catch_up.is_pending(now);
            until_monotonic(state.openings.next_at().filter(|_| may_take), now)
        },
        work: EngineState::take_next_opening,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| until_monotonic(state.card_publisher.next_at(), now),
        work: EngineState::publish_cards,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| until_monotonic(state.card_fetches.next_at(), now),
        work: EngineState::give_up_nearby_cards,
    },
    REPLIES,
    Timer {
        runs: Runs::EveryTick,
        due_in: |state, now| until_monotonic(state.delayed_reads.next_at(), now),
        work: EngineState::release_timed_out_reads,
    },
    Timer {
        runs: Runs::EveryTick,
        due_in: |state, now| until_monotonic(state.sessions.next_renewal_at(), now),
        work: EngineState::renew_heads,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| until_monotonic(state.uses.due_at(), now),
        work: EngineState::flush_uses,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| until_monotonic(state.audit.due_at(), now),
        work: |state, tx| Ok(state.audit.flush(tx)?),
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| until_wall_time(state.due_times.next_deadline(), now),
        work: EngineState::meet_deadlines,
    },
    Timer {
        runs: Runs::EveryTick,
        due_in: |state, _| immediately_if(state.hints.is_incomplete()),
        work: |state, tx| Ok(state.hints.refresh(tx)?),
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| until_monotonic(Some(state.due_times.next_rekey_check()), now),
        work: EngineState::rekey_and_report,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, _| immediately_if(state.jobs.has_work()),
        work: EngineState::run_next_job,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| until_monotonic(state.jobs.next_reseal_at(), now),
        work: |state, tx| Ok(state.jobs.advance_reseal_round(tx)?),
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| until_monotonic(state.next_dismissal(), now),
        work: EngineState::dismiss_surplus_sessions,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| until_monotonic(state.rests.next_at(), now),
        work: EngineState::review_next_rest,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| until_wall_time(state.dialler.first_visit(), now),
        work: EngineState::begin_visits,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| until_monotonic(state.addresses.next_at(), now),
        work: EngineState::announce_addresses,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| until_wall_time(state.quiet_period.ends_at(), now),
        work: EngineState::end_quiet,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, _| immediately_if(state.mailbox_review.is_running()),
        work: EngineState::review_mailboxes,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: EngineState::catch_up_due_in,
        work: |state, tx| Ok(state.awaits_relays(tx).map(drop)?),
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| until_monotonic(state.recall_sender.next_at(), now),
        work: EngineState::attempt_recall,
    },
    Timer {
        runs: Runs::WhenDue,
        due_in: |state, now| until_monotonic(state.post_scheduler.next_at(), now),
        work: EngineState::post_next_relayed_message,
    },
    Timer {
        runs: Runs::EveryTick,
        due_in: |state, now| until_monotonic(state.dialler.next_at(), now),
        work: EngineState::dial_due_peers,
    },
];

/// The timers of a retired home, which only answers commands.
const RETIRED_TIMERS: &[Timer] = &[CENSUS, REPLIES];

const CENSUS: Timer = Timer {
    runs: Runs::WhenDue,
    due_in: |state, _| immediately_if(state.is_counting()),
    work: |state, tx| Ok(state.continue_census(tx)?),
};
const REPLIES: Timer = Timer {
    runs: Runs::EveryTick,
    due_in: |state, now| until_monotonic(state.replies.next_at(), now),
    work: EngineState::expire_replies,
};

/// The time left until a moment on the monotonic clock.
fn until_monotonic(at: Option<Duration>, now: Now) -> Option<Duration> {
    at.map(|at| at.saturating_sub(now.running))
}

/// The time left until a moment on the wall clock.
fn until_wall_time(at: Option<Timestamp>, now: Now) -> Option<Duration> {
    at.map(|at| at.since(now.wall))
}

/// The time until a timer is due that has no schedule: zero if it has work, and otherwise `None`.
fn immediately_if(has_work: bool) -> Option<Duration> {
    has_work.then_some(Duration::ZERO)
}

impl EngineState {
    /// The time until the first timer is due. `None` if none is set.
    pub(super) fn next_timer(&self, now: Now) -> Option<Duration> {
        self.timers()
            .iter()
            .filter_map(|timer| (timer.due_in)(self, now))
            .min()
    }

    /// Runs the work of every timer that is due.
    pub(super) fn tick(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        for timer in self.timers() {
            if timer.runs == Runs::EveryTick || (timer.due_in)(self, tx.now) == Some(Duration::ZERO)
            {
                (timer.work)(self, tx)?;
            }
        }
        Ok(())
    }

    fn timers(&self) -> &'static [Timer] {
        if self.is_retired {
            RETIRED_TIMERS
        } else {
            TIMERS
        }
    }

    fn expire_pairings(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        Ok(self.pairings.tick(tx)?)
    }

    fn expire_replies(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        self.replies.expire(tx);
        Ok(())
    }

    /// Answers the reads that have waited long enough for their lender.
    fn release_timed_out_reads(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        for id in self.delayed_reads.timed_out_peers(tx.now.running) {
            self.release_delayed_reads(tx, id)?;
        }
        Ok(())
    }

    /// Requests a sync in each session whose signed head is due for renewal, and sets the timer for
    /// the next.
    fn renew_heads(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        self.sessions.request_due_renewals(tx.now.running);
        Ok(())
    }

    /// Schedules the dials to the companies that had dismissed us or that rest, once it is time.
    fn begin_visits(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        self.dialler.begin_visits(tx.now);
        Ok(())
    }

    /// Acts on the stored deadlines that have passed, such as the ends of grants, and sets the
    /// timer for the next.
    fn meet_deadlines(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        self.due_times
            .on_deadlines_met(cases::run_due_deadlines(tx)?);
        Ok(())
    }

    /// For each connected peer, changes keys if that is due, sends the delayed reports of use, and
    /// tries again to replace a session through a relay by a direct one. It also deletes the
    /// former keys that have expired.
    fn rekey_and_report(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        self.due_times.on_rekey_checked(tx.now.running);
        FormerKeys::expire_all(tx)?;
        for id in self.sessions.connected_peers() {
            if let Some(mut relationship) = Relationship::find(tx, id)? {
                self.sessions.reset_report_count(id);
                if relationship.state == PeerState::Paired {
                    usage::send_report(tx, &relationship)?;
                }
                rekey::start_if_due(tx, &mut relationship)?;
                rekey::reply_if_due(tx, &mut relationship)?;
                self.try_direct_dial(tx, &relationship);
            }
        }
        Ok(())
    }
}
