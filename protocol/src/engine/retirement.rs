//! Runs a home that is moving to another device (`docs/protocol/move.md` §34.1).
//!
//! Its copy must be able to go on with every log, so nothing that depends on a log may leave or
//! come in. A retired engine therefore has no session, reads no mailbox and runs no job. It answers
//! the commands that only read, and revokes. A revocation leaves as a recall, which needs no log.

use std::any::Any;

use super::EngineState;
use crate::{
    model::refusal::Refusal,
    operations::relocation::{Departure, Relocate},
    peer::{case::Case, locality::DialPurpose, relationship::Relationship},
    sharing::grant::Grant,
    step::{
        command::AnyCommand,
        effect::{Effect, RelayAction},
        event::Event,
        task::AnyTask,
        tx::{StepResult, Tx},
    },
};

impl EngineState {
    /// Handles an event in a retired home.
    pub(super) fn run_retired_step(&mut self, event: Event, tx: &mut Tx<'_>) -> StepResult<()> {
        let is_handled = match &event {
            Event::Command { command, .. } => {
                admit_command(tx, command.innermost())?;
                true
            }
            Event::LinkUp {
                outbound_id: Some(outbound_id),
                ..
            }
            | Event::DialFailed { outbound_id }
            | Event::Failed { outbound_id }
            | Event::Answered { outbound_id, .. }
            | Event::PostStored { outbound_id } => self.recall_sender.contains(*outbound_id),
            Event::Tick
            | Event::NetworkChanged
            | Event::LinkDown { .. }
            | Event::DiskFull { .. }
            | Event::Closing => true,
            _ => false,
        };
        if !is_handled {
            turn_away(&event, tx);
            return Ok(());
        }

        // A dropped effect is like one that a crash has prevented, which the next start makes up
        // for.
        self.run_step(event, tx)?;
        for effect in tx.take_effects() {
            if self.may_perform(&effect) {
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

    /// Dials a peer at its addresses for its recall alone, since no session will carry it.
    pub(super) fn dial_for_recall(&mut self, tx: &mut Tx<'_>, peer: &Relationship) {
        let addresses = peer.addresses();
        if addresses.is_empty() {
            return;
        }

        let outbound_id = self.new_outbound_id();
        self.recall_sender.start_dial(outbound_id, peer.id);
        tx.push_effect(Effect::Dial {
            outbound_id,
            addresses,
            private: peer.private_addresses(DialPurpose::Revocation),
        });
    }

    /// Whether an effect stays in this home, or carries a recall.
    fn may_perform(&self, effect: &Effect) -> bool {
        match effect {
            Effect::Reply { .. } | Effect::Notify(_) | Effect::Close { .. } => true,
            Effect::Dial { outbound_id, .. }
            | Effect::Send { outbound_id, .. }
            | Effect::Relay(RelayAction::Store { outbound_id, .. }) => {
                self.recall_sender.contains(*outbound_id)
            }
            _ => false,
        }
    }
}

/// Refuses a command unless it only reads our own data, or revokes. A task is refused only if it
/// turns out to write. Reading a lent value counts as writing, since its use must be reported.
fn admit_command(tx: &mut Tx<'_>, command: &AnyCommand) -> StepResult<()> {
    let peer = match command {
        AnyCommand::RevokePeer { peer, .. } => Relationship::look_up(tx, peer)?,
        AnyCommand::RevokeGrant { grant } => {
            let grant = Grant::find_by_prefix_where(tx, grant, Grant::is_ours)?;
            Relationship::load(tx, grant.relationship)?
        }
        AnyCommand::Task(_)
        | AnyCommand::Status {}
        | AnyCommand::LimitsReached {}
        | AnyCommand::Get { from: None, .. }
        | AnyCommand::List { from: None, .. }
        | AnyCommand::Peer { .. }
        | AnyCommand::Peers {}
        | AnyCommand::SomePeers { .. }
        | AnyCommand::UnreachableCompanies { .. } => return Ok(()),
        _ => return Err(Refusal::Moving {}.into()),
    };
    Departure::note_revocation(tx, peer.petname)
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
