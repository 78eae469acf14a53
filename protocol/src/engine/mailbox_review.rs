//! The pass over all relationships with mailboxes, which follows a start or a change of our relays.

use crate::{
    model::id::RelationshipId,
    peer::relationship::PeerRef,
    step::{
        store::StoreResult,
        table::{Key, Table},
        tx::Tx,
    },
};

/// How many relationships one step of a review looks at.
const PAGE_SIZE: usize = 100;

/// Hands out the relationships whose mailboxes are to be brought up to date, a page at a time.
#[derive(Debug)]
pub(super) struct MailboxReview {
    /// Why the pass runs. `None` once it is done.
    cause: Option<ReviewCause>,
    /// The last relationship that was handed out in this pass.
    after: Option<RelationshipId>,
}

/// Why mailboxes are reviewed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ReviewCause {
    /// The engine has started, and the driver knows none of the mailboxes yet.
    Start,
    RelaysChanged,
}

impl MailboxReview {
    /// The pass that follows a start.
    pub(super) const fn new() -> Self {
        Self {
            cause: Some(ReviewCause::Start),
            after: None,
        }
    }

    /// Starts over because our relays have changed. An unfinished pass after a start keeps its
    /// cause, or the driver would never learn of the remaining mailboxes.
    pub(super) fn restart(&mut self) {
        self.cause.get_or_insert(ReviewCause::RelaysChanged);
        self.after = None;
    }

    /// Takes the next page of relationships, with the cause of the pass. `None` if no pass runs.
    pub(super) fn take_page(
        &mut self,
        tx: &Tx<'_>,
    ) -> StoreResult<Option<(ReviewCause, Vec<RelationshipId>)>> {
        let Some(cause) = self.cause else {
            return Ok(None);
        };

        let rows = tx.scan::<PeerRef>(
            &Key::table(Table::PeersWithMailboxes),
            self.after.map(Key::peer_with_mailboxes).as_ref(),
            PAGE_SIZE,
        )?;
        let page: Vec<_> = rows.into_iter().map(|(_, PeerRef(id))| id).collect();
        self.after = page.last().copied();
        if page.len() < PAGE_SIZE {
            self.cause = None;
        }
        Ok(Some((cause, page)))
    }

    pub(super) fn is_running(&self) -> bool {
        self.cause.is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{engine::fixtures::Ours, peer::relationship::Side, step::command::PeerState};

    #[test]
    fn a_change_of_relays_repeats_an_unfinished_pass_after_a_start() {
        let (mut ours, _) = Ours::with(Side::Inviter, &[], PeerState::Paired);
        ours.sees(|tx| {
            for number in 0..=PAGE_SIZE as u128 {
                let id = RelationshipId::from_bytes(number.to_le_bytes());
                tx.put(&Key::peer_with_mailboxes(id), &PeerRef(id));
            }
            let take = |review: &mut MailboxReview| {
                let page = review.take_page(tx).unwrap();
                page.map(|(cause, page)| (cause, page.len()))
            };

            let mut review = MailboxReview::new();
            assert_eq!(take(&mut review), Some((ReviewCause::Start, PAGE_SIZE)));
            review.restart();
            assert_eq!(take(&mut review), Some((ReviewCause::Start, PAGE_SIZE)));
            assert_eq!(take(&mut review), Some((ReviewCause::Start, 1)));
            assert_eq!(take(&mut review), None);

            review.restart();
            assert_eq!(
                take(&mut review),
                Some((ReviewCause::RelaysChanged, PAGE_SIZE))
            );
        });
    }
}
