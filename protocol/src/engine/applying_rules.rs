//! Lets the person's rules answer an ask, in the step that received it.

use super::EngineState;
use crate::{
    exchanges::rules::{self, RuleAnswer},
    model::id::{AskId, RelationshipId},
    peer::{arrival::Arrival, case::Case, relationship::Relationship, watch_event},
    sharing::ask::{self, Ask},
    step::{
        command::EventKind,
        tx::{StepError, StepResult, Tx},
    },
    wire::body::AskEnd,
};

impl EngineState {
    /// Grants or declines an ask that has just arrived, if one of the person's standing rules
    /// decides it. Otherwise the ask stays open for the person.
    ///
    /// This runs once the whole message is read, since a later entry may withdraw the ask or report
    /// a breach.
    pub(super) fn apply_rules(
        &mut self,
        tx: &mut Tx<'_>,
        peer: RelationshipId,
        ask: AskId,
    ) -> StepResult<()> {
        let Some(mut ask) = Ask::find(tx, peer, ask)? else {
            return Ok(());
        };
        if ask.is_over() || self.disk.is_low() {
            return Ok(());
        }

        let peer = Relationship::load(tx, peer)?;
        // Anybody can stick a counter code over another, so the person always sees its ask.
        if Arrival::mark_if_first_ask_of_code(tx, &peer, ask.id)? {
            return Ok(());
        }
        let Some((rule, terms)) = rules::decide(tx, &peer, &ask)? else {
            return Ok(());
        };

        // The rule grants the ask if it yields terms, and declines it otherwise. A failed attempt
        // is rolled back.
        let answered = tx.with_savepoint(|tx| match terms {
            Some(terms) => {
                let (grant, _) = self.lend(tx, &peer, terms)?;
                Ok((EventKind::RuleLent, grant.shown_id.to_string()))
            }
            None => {
                ask::end(tx, &peer, &mut ask, AskEnd::Declined, None)?;
                Ok((EventKind::RuleRefused, ask.shown_id.to_string()))
            }
        });
        match answered {
            Ok((event, id)) => {
                RuleAnswer::record(tx, &ask, rule);
                watch_event::emit_for_case(tx, &peer, event, id);
                self.apply_notes(tx)
            }
            // The ask waits for the person. Failing here would block the peer's log.
            Err(StepError::Refused(_)) => Ok(()),
            Err(error) => Err(error),
        }
    }
}
