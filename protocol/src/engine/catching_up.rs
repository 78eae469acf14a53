//! Holds lent values and new customers back after a start or a sleep, until our relays are read.
//!
//! A revocation may have come to any relay meanwhile. The first command that reads a lent value, or
//! the first opening, has the driver read each relay to its end. They wait for that, and for
//! [`CATCH_UP_MAX`] at most. Nothing here is stored.

use std::{collections::VecDeque, time::Duration};

use super::EngineState;
use crate::{
    model::{id::OutboundId, refusal::Refusal, time::Now},
    peer::relays,
    step::{
        command::{AnyCommand, Ticket, Usage},
        effect::{Effect, RelayAction},
        event::Event,
        store::StoreResult,
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
};

/// How long after a start or a sleep anything waits. It bounds a relay that never stops answering.
const CATCH_UP_MAX: Duration = Duration::from_secs(60);
/// The machine has slept if the wall clock has gained this much on the monotonic one since the last
/// step. Where that clock goes on during sleep, a timer that is this late shows it.
const SLEEP_MIN: Duration = Duration::from_secs(10);
/// The most commands that wait at once. Further ones are refused.
const WAITING_MAX: usize = 1_024;

/// How far the relays have been read since the last start or sleep.
pub(super) struct CatchUp {
    stage: Stage,
    /// When the wait ends at the latest, on the monotonic clock.
    deadline: Duration,
    last_step: Now,
    waiting: VecDeque<(Ticket, AnyCommand)>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    Unasked,
    Asked(OutboundId),
    Done,
}

impl CatchUp {
    pub(super) fn new(now: Now) -> Self {
        Self {
            stage: Stage::Unasked,
            deadline: now.running + CATCH_UP_MAX,
            last_step: now,
            waiting: VecDeque::new(),
        }
    }

    /// Notes the time of a step, and begins again if the machine has slept since the last one.
    /// `next_tick` is the time of a tick that always comes, on the monotonic clock.
    pub(super) fn on_step(&mut self, now: Now, next_tick: Duration) {
        let awake = now.running.saturating_sub(self.last_step.running);
        let has_missed_tick = now.running > next_tick.max(self.last_step.running) + SLEEP_MIN;
        if has_missed_tick || now.wall.since(self.last_step.wall) > awake + SLEEP_MIN {
            self.stage = Stage::Unasked;
            self.deadline = now.running + CATCH_UP_MAX;
        }
        self.last_step = now;
    }

    /// Handles the driver's word that it has read the relays. One from before a sleep does not count.
    pub(super) fn on_caught_up(&mut self, outbound_id: OutboundId) {
        if self.stage == Stage::Asked(outbound_id) {
            self.stage = Stage::Done;
        }
    }

    /// Takes the oldest command whose wait is over.
    pub(super) fn take_released(&mut self, now: Now) -> Option<Event> {
        if self.is_pending(now) {
            return None;
        }
        let (ticket, command) = self.waiting.pop_front()?;
        Some(Event::Command { ticket, command })
    }

    pub(super) fn is_pending(&self, now: Now) -> bool {
        self.stage != Stage::Done && now.running < self.deadline
    }
}

impl EngineState {
    /// Runs a command, unless it reads lent values and has to wait for the relays.
    pub(super) fn run_or_hold_command(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        command: AnyCommand,
    ) -> StepResult<()> {
        if !reads_lent_values(command.innermost()) {
            return self.run_command_and_count_revision(tx, ticket, command);
        }
        if self.catch_up.is_pending(tx.now) && self.catch_up.waiting.len() >= WAITING_MAX {
            return Err(Refusal::Busy {}.into());
        }
        if !self.awaits_relays(tx)? {
            return self.run_command_and_count_revision(tx, ticket, command);
        }

        self.catch_up.waiting.push_back((ticket, command));
        Ok(())
    }

    /// Whether our relays may hold posts that we have not seen. It has the driver read them, once
    /// that knows all our mailboxes.
    pub(super) fn awaits_relays(&mut self, tx: &mut Tx<'_>) -> StoreResult<bool> {
        if self.catch_up.is_pending(tx.now) && self.is_ready_to_ask() {
            let has_mailboxes = tx.has_any(&Key::table(Table::PeersWithMailboxes))?
                || !relays::load_ours(tx)?.is_empty();
            self.catch_up.stage = if has_mailboxes {
                let outbound_id = self.new_outbound_id();
                tx.push_effect(Effect::Relay(RelayAction::CatchUp { outbound_id }));
                Stage::Asked(outbound_id)
            } else {
                Stage::Done
            };
        }
        Ok(self.catch_up.is_pending(tx.now))
    }

    /// The time until a tick can do something for what waits. `None` if nothing does.
    pub(super) fn catch_up_due_in(&self, now: Now) -> Option<Duration> {
        let has_commands = !self.catch_up.waiting.is_empty();
        if !self.catch_up.is_pending(now) {
            has_commands.then_some(Duration::ZERO)
        } else if !has_commands && self.openings.next_at().is_none() {
            None
        } else if self.is_ready_to_ask() {
            Some(Duration::ZERO)
        } else {
            Some(self.catch_up.deadline - now.running)
        }
    }

    fn is_ready_to_ask(&self) -> bool {
        self.catch_up.stage == Stage::Unasked && !self.mailbox_review.is_running()
    }
}

fn reads_lent_values(command: &AnyCommand) -> bool {
    match command {
        AnyCommand::Get { from, .. } => from.is_some(),
        AnyCommand::ReadPeople { usage, .. } | AnyCommand::ReadPerson { usage, .. } => {
            !matches!(usage, Usage::NoValues)
        }
        AnyCommand::ReadParcel { .. } => true,
        AnyCommand::Task(task) => task.reads_lent_values(),
        _ => false,
    }
}
