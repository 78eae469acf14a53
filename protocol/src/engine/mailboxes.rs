//! Reaches peers through relays, and keeps our mailboxes there open (`docs/protocol/reach.md` §27).
//!
//! A link through a mailbox is an ordinary link, with two differences. It serves only the peer that
//! its mailbox is for, or two peers could find out that they know the same node. And a failure on
//! it may be the relay's, so it never counts as a refusal by the peer.

use super::{EngineState, mailbox_review::ReviewCause};
use crate::{
    dispatch::cases::wants_contact,
    model::{
        address::any_is_open_to_all,
        id::{InvitationId, Link, OutboundId, RelationshipId},
        local_network::PrivateAddresses,
        relay::RelayAccess,
    },
    peer::{
        log, mailboxes,
        mailboxes::MailboxNeed,
        pairing::{invitation::Scanned, invitation_mailboxes},
        platform::Platform,
        postings::{PendingReply, Postings},
        relationship::Relationship,
        relays,
    },
    step::{
        effect::{Effect, MailboxAudience, RelayAction, RelayRoute},
        store::StoreResult,
        table::Table,
        tx::{StepResult, Tx},
    },
    wire::{body::Profile, pair::PairRequest},
};

/// The effect that dials these addresses and, if there are any, these mailboxes.
pub(super) fn dial_effect(
    outbound_id: OutboundId,
    addresses: Vec<String>,
    private: PrivateAddresses,
    mailboxes: Vec<RelayRoute>,
) -> Effect {
    if mailboxes.is_empty() {
        Effect::Dial {
            outbound_id,
            addresses,
            private,
        }
    } else {
        Effect::Relay(RelayAction::Dial {
            outbound_id,
            addresses,
            private,
            mailboxes,
        })
    }
}

/// Dials these addresses, and the mailboxes that an invitation names.
pub(super) fn dial_inviter(
    tx: &mut Tx<'_>,
    outbound_id: OutboundId,
    addresses: Vec<String>,
    scanned: &Scanned,
) -> StoreResult<()> {
    let our_relays = relays::load_ours(tx)?;
    let mailboxes = scanned.mailboxes_for(Platform::load(tx)?);
    let routes = mailboxes::routes_to(tx, &our_relays, &mailboxes);
    tx.push_effect(dial_effect(
        outbound_id,
        addresses,
        PrivateAddresses::Any,
        routes,
    ));
    Ok(())
}

/// Dials a person who chose an offer. Anybody can choose, so only their mailboxes at our own
/// relays are dialled.
pub(super) fn dial_chooser(
    tx: &mut Tx<'_>,
    outbound_id: OutboundId,
    scanned: &Scanned,
) -> StoreResult<()> {
    let our_relays = relays::load_ours(tx)?;
    let mut mailboxes = scanned.mailboxes_for(Platform::load(tx)?);
    mailboxes.retain(|mailbox| our_relays.iter().any(|relay| relay.url == mailbox.relay));
    let routes = mailboxes::routes_to(tx, &our_relays, &mailboxes);
    tx.push_effect(dial_effect(
        outbound_id,
        Vec::new(),
        PrivateAddresses::Any,
        routes,
    ));
    Ok(())
}

/// Opens and closes our mailboxes for one relationship, so that they match our relays and its
/// state. Mailboxes at removed relays stay open while we hold grants of the peer, who may leave a
/// revocation there.
pub(super) fn update_mailboxes(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
) -> StoreResult<()> {
    if !relationship.mailboxes.is_needed {
        return Ok(());
    }

    let our_relays = relays::load_ours(tx)?;
    let has_former_names = relationship.has_former_mailboxes(tx)?;
    let has_old_mailboxes = has_former_names
        || relationship
            .mailboxes
            .at_former_relays(&our_relays)
            .next()
            .is_some();
    let usage = if has_old_mailboxes && relationship.is_lending_to_us(tx)? {
        MailboxNeed::HoldingGrants
    } else if wants_contact(tx, relationship)?
        || Postings::load_or_default(tx, relationship.id)?.pending_reply != PendingReply::Nothing
    {
        MailboxNeed::Open
    } else {
        MailboxNeed::Settled
    };

    let mut mailboxes = relationship.mailboxes.clone();
    mailboxes.update_own_relays(&our_relays, usage);
    relationship.set_mailboxes(tx, mailboxes);

    if has_former_names && usage != MailboxNeed::HoldingGrants {
        let knows_new_names = !relationship.mailboxes.needs_announcing
            && !log::load_own(tx, relationship)?.has_unacknowledged();
        if knows_new_names || usage == MailboxNeed::Settled {
            relationship.close_former_mailboxes(tx)?;
        }
    }
    Ok(())
}

/// Has the driver read a relationship's mailboxes without taking calls at them.
pub(super) fn rest_mailboxes(tx: &mut Tx<'_>, peer: &Relationship) {
    let serves = MailboxAudience::Peer(peer.id);
    for own in mailboxes::derive_own(&peer.mailbox_seed(), serves, &peer.mailboxes.own_relays) {
        tx.push_effect(Effect::Relay(RelayAction::Rest(own)));
    }
}

/// Has the driver open a relationship's mailboxes again after a start or a rest: those at the
/// `previous` relays that it still uses. Mailboxes at new relays have been opened already.
pub(super) fn reopen_mailboxes(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    mut previous: Vec<RelayAccess>,
) {
    let serves = MailboxAudience::Peer(relationship.id);
    previous.retain(|mailbox| relationship.mailboxes.own_relays.contains(mailbox));
    mailboxes::move_mailboxes(tx, &relationship.mailbox_seed(), serves, &[], &previous);
    relationship.reserve_passes(tx);
}

impl EngineState {
    /// Gives a relationship mailboxes if it needs them, before this profile is sent to the peer. It
    /// needs them if neither side has an address that everybody can dial, or if its session goes
    /// through a relay.
    pub(super) fn provide_mailboxes(
        &self,
        tx: &mut Tx<'_>,
        relationship: &mut Relationship,
        our_profile: &Profile,
    ) -> StoreResult<()> {
        let is_public = any_is_open_to_all(&our_profile.addresses)
            || any_is_open_to_all(&relationship.their_profile.addresses);
        if !relationship.mailboxes.is_needed
            && (!is_public || self.is_through_relay(relationship.id))
        {
            let mut mailboxes = relationship.mailboxes.clone();
            mailboxes.mark_needed(&relays::load_ours(tx)?);
            relationship.set_mailboxes(tx, mailboxes);
        }
        update_mailboxes(tx, relationship)
    }

    /// Moves the mailboxes of invitations and of the counter to our present relays, and restarts
    /// the pass that does the same for all relationships.
    pub(super) fn on_relays_changed(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        invitation_mailboxes::apply_relay_changes(tx)?;
        self.publish_cards_soon(tx);
        self.mailbox_review.restart();
        self.review_mailboxes(tx)
    }

    /// Updates the mailboxes of the next page of relationships, in the pass that follows a start or
    /// a change of our relays. It does nothing if no pass is running.
    pub(super) fn review_mailboxes(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        let Some((cause, page)) = self.mailbox_review.take_page(tx)? else {
            return Ok(());
        };

        tx.prefetch([Table::Relationships], page.iter().copied())?;
        for id in page {
            if self.quiet_period.covers(tx, id)? {
                continue;
            }
            let mut relationship = Relationship::load(tx, id)?;
            if cause == ReviewCause::Start {
                self.resume_mailboxes(tx, &mut relationship)?;
                continue;
            }

            let previous = relationship.mailboxes.own_relays.clone();
            update_mailboxes(tx, &mut relationship)?;
            self.schedule_post(tx, &relationship);
            if self.rests.is_resting(id) {
                rest_mailboxes(tx, &relationship);
            }
            if previous != relationship.mailboxes.own_relays {
                // The peer may be reachable now, and has to learn our new mailboxes.
                tx.note_has_news(id);
            }
        }
        Ok(())
    }

    /// Brings a relationship's mailboxes up to date after a start, has the driver read them, and
    /// schedules a post to the peer's.
    pub(super) fn resume_mailboxes(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &mut Relationship,
    ) -> StoreResult<()> {
        let previous = relationship.mailboxes.own_relays.clone();
        update_mailboxes(tx, relationship)?;
        self.schedule_post(tx, relationship);
        if self.rests.is_resting(relationship.id) {
            rest_mailboxes(tx, relationship);
        } else {
            reopen_mailboxes(tx, relationship, previous);
        }
        relationship.reopen_former_mailboxes(tx)
    }

    /// Whether the session that we use with a peer goes through a relay.
    pub(super) fn is_through_relay(&self, peer: RelationshipId) -> bool {
        self.sessions
            .newest(peer)
            .is_some_and(|session| session.link.is_through_relay())
    }

    /// Whether we answer this peer's hello over a link that came through one of our mailboxes. A
    /// relationship's mailbox admits only its own peer, and the counter's mailbox admits all.
    /// `None` if the link came through no mailbox of ours.
    pub(super) fn mailbox_admits(
        &self,
        tx: &Tx<'_>,
        link: Link,
        peer: RelationshipId,
    ) -> StoreResult<Option<bool>> {
        Ok(match self.links.mailbox_audience(link) {
            None => None,
            Some(MailboxAudience::Peer(own)) => Some(own == peer),
            Some(MailboxAudience::Counter) => Some(true),
            Some(MailboxAudience::Openings) => Some(false),
            Some(MailboxAudience::Invitation(id)) => Some(
                self.pairings.was_paired_over(link, peer)
                    || invitation_mailboxes::accepts_hellos(tx, id)?,
            ),
        })
    }

    /// Whether a link may carry this pairing request. A direct link carries any, the counter's mailbox
    /// any of a handshake, and a relationship's mailbox none. An invitation's mailbox serves no other
    /// invitation.
    pub(super) fn may_pair(&self, tx: &Tx<'_>, link: Link, request: &PairRequest) -> bool {
        match (self.links.mailbox_audience(link), request) {
            (Some(MailboxAudience::Peer(_) | MailboxAudience::Openings), _) => false,
            (Some(_), PairRequest::Card(_) | PairRequest::Opening(_)) => false,
            (Some(MailboxAudience::Counter), _) | (_, PairRequest::Declined { .. }) => true,
            (Some(MailboxAudience::Invitation(id)), PairRequest::First { name, .. }) => {
                // The last byte may be a shard's number, from an earlier version.
                tx.invitation_tag(name)[..15] == id.as_bytes()[..15]
            }
            (Some(MailboxAudience::Invitation(_)), _) => {
                matches!(
                    request,
                    PairRequest::Third { .. } | PairRequest::Fifth { .. }
                )
            }
            (None, _) => !link.is_through_relay(),
        }
    }

    /// Starts a scanner's pairing over through the mailboxes that its invitation names, because a
    /// stranger may have answered at its address. Returns `false` if there are no mailboxes left to
    /// try.
    pub(super) fn retry_pairing_through_mailboxes(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
    ) -> StepResult<bool> {
        let Some((link, scanned)) = self.pairings.fall_back_to_mailboxes(tx, id)? else {
            return Ok(false);
        };
        self.close_link_if_unused(tx, link, None);

        let outbound_id = self.new_outbound_id();
        self.pairings.register_outbound(outbound_id, id);
        dial_inviter(tx, outbound_id, Vec::new(), &scanned)?;
        Ok(true)
    }

    /// Closes the mailboxes of finished invitations, except those that still carry a session.
    pub(super) fn close_invitation_mailboxes(&mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        let has_session = |id| self.links.uses_invitation_mailbox(id);
        self.pairings.close_spent_mailboxes(tx, has_session)
    }
}
