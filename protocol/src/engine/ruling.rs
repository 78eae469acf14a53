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
    /// This runs once the whole message is read, since a later entry may withdraw the ask or report
    /// a breach.
    pub(super) fn apply_rules(
        &mut self,
        tx: &mut Tx<'_>,
        peer: RelationshipId,
        ask: AskId,
    ) -> StepResult<()> {
        let Some(mut ask) =
            Ask::find(tx, peer, ask)?.filter(|ask| !ask.is_over() && !self.is_short_of_room)
        else {
            return Ok(());
        };

        let peer = Relationship::load(tx, peer)?;
        // Anybody can stick a code over another, so the person always sees its request.
        if Arrival::is_request_of_code(tx, &peer, ask.id)? {
            return Ok(());
        }
        let Some((rule, terms)) = rules::decide(tx, &peer, &ask)? else {
            return Ok(());
        };

        let answered = tx.attempt(|tx| match terms {
            Some(terms) => self
                .lend(tx, &peer, terms)
                .map(|(grant, _)| ("rule_lent", grant.shown.to_string())),
            None => ask::end(tx, &peer, &mut ask, AskEnd::Declined, None)
                .map(|_| ("rule_refused", ask.shown.to_string())),
        });
        match answered {
            Ok((event, id)) => {
                Ruled::note(tx, &ask, rule);
                watch_event::of_case(tx, &peer, event, id);
                self.read_notes(tx)
            }
            // The ask waits for the person. Failing here would block the peer's log.
            Err(StepError::Refused(_)) => Ok(()),
            Err(stop) => Err(stop),
        }
    }
}
