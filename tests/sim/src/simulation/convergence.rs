//! Checks that two honest sides of a relationship agree once they are fully synced.

use std::time::Duration;

use allod_protocol::{
    dispatch::cases,
    exchanges::offers::PeerQuoteRequest,
    model::{id::RelationshipId, relay::QuoteRequestId},
    peer::case::Case,
    sharing::grant::Grant,
    step::{
        command::{Direction, Mode, PeerState, PurgeState},
        table::Key,
    },
};

use super::{Both, Simulation};
use crate::network::NodeId;

/// How long after a grant's end both sides have exchanged their entries about it.
const HEARD_AFTER: Duration = Duration::from_secs(900);
/// How long the quote requests of a run are open.
const QUOTE_REQUEST_LIFETIME: Duration = Duration::from_secs(30 * 86_400);

impl Simulation {
    /// Checks that both sides have the first node's log, and agree on each case that it began.
    pub(super) fn check_alike(&self, ((one, other), tag): Both<'_>) {
        let [Some(here), Some(there)] = [one, other].map(|node| self.world.side_of(node, tag))
        else {
            return;
        };

        // A restored home recovers only part of what it lost from the peer's statement.
        let put_back = [one, other]
            .iter()
            .any(|node| self.model.restored_us.contains_key(node));
        if put_back
            || [&here, &there]
                .iter()
                .any(|side| side.state != PeerState::Paired)
        {
            return;
        }

        let name = self.world.name(one);
        let peer = self.world.name(other);
        assert_eq!(
            here.own, there.theirs,
            "{peer} has another log of {name} than it wrote"
        );

        let shown = &here.shown;
        let theirs = &there.shown;
        assert_eq!(
            (shown.queued, shown.due),
            (0, 0),
            "{name} is told that something waits for {peer}"
        );
        assert_eq!(
            (shown.our_sequence, shown.their_sequence),
            (theirs.their_sequence, theirs.our_sequence),
            "{name} and {peer}"
        );

        if [one, other]
            .iter()
            .all(|node| self.model.had_the_right_time(*node))
        {
            let heard = self.world.last_head_time(one, &shown.peer);
            assert!(
                shown.last_seen >= heard,
                "{peer} was seen at {:?}, and said something at {heard:?}",
                shown.last_seen
            );
        }

        let differ = self.world.inspect(one, |ours| {
            self.world.inspect(other, |tx| {
                cases::disagreements((ours, shown.id), (tx, theirs.id))
            })
        });
        let mut differ = differ.expect("both stores are intact");
        differ.retain(|id| !self.is_quote_request_that_timed_out((one, other), theirs.id, id));
        assert!(
            differ.is_empty(),
            "{peer} has all that {name} wrote, and lacks or sees differently: {differ:?}"
        );

        for given in here
            .grants
            .iter()
            .filter(|grant| grant.direction == Direction::Given)
        {
            let held = there
                .grants
                .iter()
                .find(|held| held.id == given.id)
                .expect("both sides have each case");
            let read = self.model.delivered_count(other, given.id);
            if given.mode == Mode::Reference {
                // Only the lender counts live reads, including answers that the reader no longer
                // waited for.
                assert!(
                    given.uses >= read,
                    "{peer} read {read} times under {}, and {name} knows of {}",
                    given.id,
                    given.uses
                );
            } else {
                assert_eq!(
                    given.uses, held.uses,
                    "{name} was told of other uses of {} than {peer} made",
                    given.id
                );

                // A crash loses the latest counts, and a frequent reader reports some of them an
                // hour later.
                let ever_crashed = self.world.stops.iter().any(|(node, _)| *node == other);
                let counted = Key::uses_of(held.relationship);
                let waits = self.world.inspect(other, |tx| {
                    tx.scan_raw(&counted, None, 1)
                        .is_ok_and(|rows| !rows.is_empty())
                });
                assert!(
                    held.uses == read || ever_crashed || waits,
                    "{peer} counts {} uses of {}, not {read}",
                    held.uses,
                    given.id
                );
            }
            self.check_end((one, given), (other, held));
        }
    }

    /// Whether a company may have deleted this quote request by its own clock, while a wrong clock
    /// keeps it open for the person.
    fn is_quote_request_that_timed_out(
        &self,
        (person, company): (NodeId, NodeId),
        peer: RelationshipId,
        id: &str,
    ) -> bool {
        let Some(quote_request) = QuoteRequestId::parse(id) else {
            return false;
        };

        let latest_clock =
            Duration::from_micros(self.world.now_us) + Duration::from_millis(2 * self.wrong_by_ms);
        [person, company]
            .iter()
            .any(|node| !self.model.had_the_right_time(*node))
            && latest_clock >= QUOTE_REQUEST_LIFETIME
            && self.world.inspect(company, |tx| {
                matches!(PeerQuoteRequest::find(tx, peer, quote_request), Ok(None))
            })
    }

    /// Checks that a grant has ended on both sides or neither, whatever the clocks did, and on both
    /// if its time is over. The holder of an ended grant must have deleted it and confirmed that.
    fn check_end(&self, (owner, given): (NodeId, &Grant), (peer, held): (NodeId, &Grant)) {
        let name = self.world.name(owner);
        let reader = self.world.name(peer);
        let ended = [given, held].map(|grant| grant.ended.is_some());
        assert_eq!(
            ended[0], ended[1],
            "{name} and {reader} do not agree on whether {} has ended",
            given.id
        );

        if given
            .not_after
            .is_none_or(|end| self.world.wall_clock(owner) <= end.after(HEARD_AFTER))
            && !ended[0]
        {
            return;
        }
        assert!(
            given.ended.is_some(),
            "{name} did not end {}, whose time is over",
            given.id
        );
        assert!(
            held.ended.is_some(),
            "{reader} did not end {}, whose time is over",
            given.id
        );

        let cells = self.world.inspect(peer, |tx| {
            let rows = (0..)
                .zip(&held.selectors)
                .map(|(place, _)| tx.scan_raw(&Key::cells_of(held.scoped(), place), None, 1));
            rows.filter(|rows| rows.as_ref().is_ok_and(|rows| !rows.is_empty()))
                .count()
        });
        assert_eq!(
            cells, 0,
            "{reader} has cells of {}, whose time is over",
            given.id
        );
        assert!(
            given.purge == PurgeState::Confirmed || given.is_purge_lost(),
            "{name} never heard that {reader} dropped {}",
            given.id
        );
    }
}
