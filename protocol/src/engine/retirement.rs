//! Runs a home that is moving to another device (`docs/protocol/move.md` §34.1).
//!
//! Its copy must be able to go on with every log, so nothing may leave or come in. A retired engine
//! has no session, reads no mailbox, posts nothing and runs no job. It answers the commands that
//! only read.

use std::any::Any;

use super::EngineState;
use crate::{
    model::refusal::Refusal,
    operations::relocation::Relocate,
    peer::relationship::Relationship,
    step::{
        command::{AnyCommand, PeerState},
        effect::Effect,
        event::Event,
        task::AnyTask,
        tx::{StepResult, Tx},
    },
};

impl EngineState {
    /// Handles an event in a retired home.
    pub(super) fn run_retired_step(&mut self, event: Event, tx: &mut Tx<'_>) -> StepResult<()> {
        match &event {
            Event::Command { command, .. } => admit_command(tx, command.innermost())?,
            Event::Tick | Event::LinkDown { .. } | Event::DiskFull { .. } | Event::Closing => {}
            _ => {
                turn_away(&event, tx);
                return Ok(());
            }
        }

        // A dropped effect is like one that a crash has prevented, which the next start makes up
        // for.
        self.run_step(event, tx)?;
        for effect in tx.take_effects() {
            if matches!(
                effect,
                Effect::Reply { .. } | Effect::Notify(_) | Effect::Close { .. }
            ) {
                tx.push_effect(effect);
            }
        }
        Ok(())
    }

    /// Whether a task may write. In a retired home, only the move itself may change.
    pub(super) fn may_task_write(&self, task: &dyn AnyTask) -> bool {
        let task: &dyn Any = task;
        !self.is_retired || task.is::<Relocate>()
    }

    /// Refuses a revocation in a retired home, which discards its writes.
    pub(super) fn refuse_revocation_if_retired(&self) -> Result<(), Refusal> {
        if self.is_retired {
            return Err(Refusal::Moving {});
        }
        Ok(())
    }
}

/// Refuses a command unless it only reads our own data. A task is refused only if it turns out to
/// write. Reading a lent value counts as writing, since its use must be reported.
///
/// The caller answers `Moving` to a revocation by cancelling the move. So a revocation is refused as
/// that only after its other checks, and a mistyped name cancels nothing.
fn admit_command(tx: &Tx<'_>, command: &AnyCommand) -> StepResult<()> {
    match command {
        AnyCommand::Task(_)
        | AnyCommand::Status {}
        | AnyCommand::LimitsReached {}
        | AnyCommand::Get { from: None, .. }
        | AnyCommand::List { from: None, .. }
        | AnyCommand::Peer { .. }
        | AnyCommand::Peers {}
        | AnyCommand::SomePeers { .. }
        | AnyCommand::UnreachableCompanies { .. }
        // These two end in `refuse_revocation_if_retired`.
        | AnyCommand::RevokeGrant { .. }
        | AnyCommand::RevokePeer { .. } => Ok(()),
        AnyCommand::Forget { peer }
            if Relationship::look_up(tx, peer)?.state == PeerState::Closed =>
        {
            let peer = peer.to_string();
            Err(Refusal::PeerClosed { peer }.into())
        }
        _ => Err(Refusal::Moving {}.into()),
    }
}

/// Closes a link or refuses a request, as a locked node does. Any other event is dropped.
fn turn_away(event: &Event, tx: &mut Tx<'_>) {
    match *event {
        Event::LinkUp { link, .. }
        | Event::Called { link, .. }
        | Event::CalledAtMailbox { link, .. } => {
            tx.push_effect(Effect::Close { link });
        }
        Event::Request { exchange, .. } => tx.push_effect(Effect::Refuse { exchange }),
        _ => {}
    }
}
