//! Lets the person's rules answer an ask, in the step that received it.

use super::Live;
use crate::{
    exchanges::rules::{self, Ruled},
    model::id::{AskId, RelationshipId},
    peer::{arrival::Arrival, case::Case, relationship::Relationship, watch_event},
    sharing::ask::{self, Ask},
    step::tx::{StepError, StepResult, Tx},
    wire::body::AskEnd,
};

impl Live {
    /// Grants or declines an ask if one of the person's rules decides it.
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
        if ask.is_over() || self.is_short_of_room {
            return Ok(());
        }

        let peer = Relationship::load(tx, peer)?;
        // Anybody can stick a counter code over another, so the person always sees its ask.
        if Arrival::is_request_of_code(tx, &peer, ask.id)? {
            return Ok(());
        }
        let Some((rule, terms)) = rules::decide(tx, &peer, &ask)? else {
            return Ok(());
        };

        let answered = tx.attempt(|tx| match terms {
            Some(terms) => {
                let (grant, _) = self.lend(tx, &peer, terms)?;
                Ok(("rule_lent", grant.shown.to_string()))
            }
            None => {
                ask::end(tx, &peer, &mut ask, AskEnd::Declined, None)?;
                Ok(("rule_refused", ask.shown.to_string()))
            }
        });
        match answered {
            Ok((event, id)) => {
                Ruled::note(tx, &ask, rule);
                watch_event::of_case(tx, &peer, event, id);
                self.read_notes(tx)
            }
            // The ask waits for the person. Failing here would block the peer's log.
            Err(StepError::Refused(_)) => Ok(()),
            Err(error) => Err(error),
        }
    }
}
