//! Reaches peers through markets, and keeps our boxes there open (`docs/PROTOCOL.md` §27).
//!
//! A link through a box is an ordinary link, with two differences. It serves only whom its box is
//! for, or two peers could find out that they know the same node. And a failure on it may be the
//! market's, so it is never the peer's no.

use super::Live;
use crate::{
    dispatch::cases::wants_contact,
    model::{
        address::any_is_open_to_all,
        id::{InvitationId, Link, OutboundId, RelationshipId},
    },
    peer::{
        boxes::{self, Usage},
        log, markets,
        pairing::{entrances, invitation::Scanned},
        platform::Platform,
        postings::{Owed, Postings},
        relationship::{PeerRef, Relationship},
    },
    step::{
        effect::{Effect, Errand, Route, Serves},
        store::StoreResult,
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
    wire::{body::Profile, pair::PairRequest},
};

/// How many relationships one step of a review looks at.
const REVIEWED_AT_ONCE: usize = 100;

/// A pass over all relationships with boxes, after a start or a change of our markets.
#[derive(Clone, Copy)]
pub(super) struct Review {
    after: Option<RelationshipId>,
    /// The driver knows none of their boxes yet.
    is_first: bool,
}

impl Review {
    pub(super) const FIRST: Self = Self {
        after: None,
        is_first: true,
    };
}

/// A dial, which is an ordinary one unless it has boxes.
pub(super) fn dial(outbound_id: OutboundId, addresses: Vec<String>, boxes: Vec<Route>) -> Effect {
    if boxes.is_empty() {
        Effect::Dial {
            outbound_id,
            addresses,
        }
    } else {
        Effect::Market(Errand::Dial {
            outbound_id,
            addresses,
            boxes,
        })
    }
}

/// Dials these addresses, and the boxes that an invitation or a code names.
pub(super) fn dial_inviter(
    tx: &mut Tx<'_>,
    outbound_id: OutboundId,
    addresses: Vec<String>,
    scanned: &Scanned,
) -> StoreResult<()> {
    let ours = markets::ours(tx)?;
    let named = scanned.boxes(Platform::of(tx)?);
    let routes = boxes::routes_to(tx, &ours, &named);
    tx.effect(dial(outbound_id, addresses, routes));
    Ok(())
}

/// Calls a person who chose an offer. Anybody can choose, so only their boxes at our own markets
/// are called.
pub(super) fn dial_chooser(
    tx: &mut Tx<'_>,
    outbound_id: OutboundId,
    scanned: &Scanned,
) -> StoreResult<()> {
    let ours = markets::ours(tx)?;
    let mut named = scanned.boxes(Platform::of(tx)?);
    named.retain(|its| ours.iter().any(|market| market.url == its.market));
    let routes = boxes::routes_to(tx, &ours, &named);
    tx.effect(dial(outbound_id, Vec::new(), routes));
    Ok(())
}

/// Opens and closes a relationship's boxes, so that they fit our markets and its state.
pub(super) fn tend(tx: &mut Tx<'_>, relationship: &mut Relationship) -> StoreResult<()> {
    if relationship.boxes.is_needed {
        let ours = markets::ours(tx)?;
        let has_old_boxes = relationship.boxes.at_former_markets(&ours).next().is_some()
            || !relationship.legacy_boxes.is_empty();
        let usage = if has_old_boxes && relationship.is_lending_to_us(tx)? {
            Usage::HoldingLoans
        } else if wants_contact(tx, relationship)?
            || Postings::of(tx, relationship.id)?.owes != Owed::Nothing
        {
            Usage::Open
        } else {
            Usage::Settled
        };

        let mut boxes = relationship.boxes.clone();
        boxes.place(&ours, usage);
        relationship.set_boxes(tx, boxes);

        if !relationship.legacy_boxes.is_empty() && usage != Usage::HoldingLoans {
            let knows_new_boxes =
                !relationship.boxes.is_untold && !log::own(tx, relationship)?.is_ahead();
            if knows_new_boxes || usage == Usage::Settled {
                relationship.close_legacy_boxes(tx);
            }
        }
    }
    Ok(())
}

impl Live {
    /// Gives a relationship boxes if it needs them, before we tell the peer this profile.
    pub(super) fn provide_boxes(
        &self,
        tx: &mut Tx<'_>,
        relationship: &mut Relationship,
        ours: &Profile,
    ) -> StoreResult<()> {
        let is_public = any_is_open_to_all(&ours.addresses)
            || any_is_open_to_all(&relationship.their_profile.addresses);
        if !relationship.boxes.is_needed && (!is_public || self.is_through_market(relationship.id))
        {
            let mut boxes = relationship.boxes.clone();
            boxes.need(&markets::ours(tx)?);
            relationship.set_boxes(tx, boxes);
        }
        tend(tx, relationship)
    }

    pub(super) fn markets_changed(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        entrances::follow_markets(tx)?;
        self.review = Some(Review {
            after: None,
            is_first: self.review.is_some_and(|review| review.is_first),
        });
        self.review_boxes(tx)
    }

    /// Takes the next step of the review.
    pub(super) fn review_boxes(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        let Some(Review { after, is_first }) = self.review.take() else {
            return Ok(());
        };

        let page = tx.scan::<PeerRef>(
            &Key::table(Table::Boxed),
            after.map(Key::boxed).as_ref(),
            REVIEWED_AT_ONCE,
        )?;
        if page.len() == REVIEWED_AT_ONCE {
            self.review = Some(Review {
                after: page.last().map(|(_, PeerRef(id))| *id),
                is_first,
            });
        }

        tx.prefetch(
            [Table::Relationships],
            page.iter().map(|(_, PeerRef(id))| *id),
        )?;
        for (_, PeerRef(id)) in page {
            let mut relationship = Relationship::load(tx, id)?;
            let before = relationship.boxes.own.clone();
            tend(tx, &mut relationship)?;
            self.plan_post(tx, &relationship);
            if is_first {
                let kept: Vec<_> = before
                    .into_iter()
                    .filter(|at| relationship.boxes.own.contains(at))
                    .collect();
                boxes::shift(tx, &relationship.box_seed(), Serves::Peer(id), &[], &kept);
                boxes::shift(
                    tx,
                    &relationship.legacy_box_seed(),
                    Serves::Peer(id),
                    &[],
                    &relationship.legacy_boxes,
                );
            } else if before != relationship.boxes.own {
                // It may be within reach now, and has to learn where we are.
                tx.touch(id);
            }
        }
        Ok(())
    }

    /// Whether the session that we use with a peer goes through a market.
    pub(super) fn is_through_market(&self, peer: RelationshipId) -> bool {
        self.sessions
            .of(peer)
            .is_some_and(|session| session.link.is_through_market())
    }

    /// Whether we answer this peer's hello over a link that came through one of our boxes. `None`
    /// for other links.
    pub(super) fn box_admits(
        &self,
        tx: &Tx<'_>,
        link: Link,
        peer: RelationshipId,
    ) -> StoreResult<Option<bool>> {
        Ok(match self.boxed.get(&link) {
            None => None,
            Some(Serves::Peer(own)) => Some(*own == peer),
            Some(Serves::Counter) => Some(true),
            Some(Serves::Invitation(id)) => {
                Some(self.pairings.began_over(link, peer) || entrances::takes_hellos(tx, *id)?)
            }
        })
    }

    /// Whether a link may carry this request. An invitation's box knows no other invitation.
    pub(super) fn may_pair(&self, tx: &Tx<'_>, link: Link, request: &PairRequest) -> bool {
        match (self.boxed.get(&link), request) {
            (Some(Serves::Peer(_)), _) => false,
            (Some(Serves::Counter), _) | (_, PairRequest::Declined { .. }) => true,
            (Some(Serves::Invitation(id)), PairRequest::Named { name, .. }) => {
                // The last byte may be a shard's number.
                tx.invitation_tag(name)[..15] == id.as_bytes()[..15]
            }
            (Some(Serves::Invitation(_)), _) => {
                matches!(
                    request,
                    PairRequest::Third { .. } | PairRequest::Fifth { .. }
                )
            }
            (None, _) => !link.is_through_market(),
        }
    }

    /// Tries the boxes of a pairing at whose address a stranger answered. Returns whether there are
    /// any to try.
    pub(super) fn pair_through_boxes(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
    ) -> StepResult<bool> {
        let Some((link, scanned)) = self.pairings.fall_back(tx, id)? else {
            return Ok(false);
        };
        self.let_go(tx, link, None);
        let outbound_id = self.outbound_id();
        self.pairings.on_outbound(outbound_id, id);
        dial_inviter(tx, outbound_id, Vec::new(), &scanned)?;
        Ok(true)
    }

    pub(super) fn close_invitation_boxes(&mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        let boxed = &self.boxed;
        let protected = &self.protected;
        let has_session = |id| {
            protected
                .iter()
                .any(|link| boxed.get(link) == Some(&Serves::Invitation(id)))
        };
        self.pairings.close_boxes(tx, has_session)
    }
}
