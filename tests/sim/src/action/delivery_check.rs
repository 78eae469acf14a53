//! Checks that a change reported as delivered is durable at the peer when the answer comes.

use allod_protocol::{
    model::path::{FieldPath, Selector},
    sharing::grant::overlap,
    step::command::{Delivery, DeliveryStatus, Mode, PeerState, RevokedView},
    wire::header::Hash,
};

use super::Actors;
use crate::{
    model::{GrantFacts, Span},
    network::NodeId,
};

impl Actors<'_> {
    /// Checks that each follower reported as reached has the new version, or has dropped a removed
    /// field.
    pub(super) fn check_copies(
        &self,
        owner: NodeId,
        path: &FieldPath,
        told: &[DeliveryStatus],
        text: Option<&str>,
    ) {
        for (peer, tag) in self.reached(owner, told) {
            let name = self.world.name(peer);
            // A grant with an end time may have expired while the command ran.
            let lent = self.model.grants.values().filter(|facts| {
                (facts.owner, facts.tag, facts.mode) == (owner, tag, Mode::Follow)
                    && facts.not_after.is_none()
            });
            for facts in lent.filter(|facts| !self.model.given_back.contains(&facts.id)) {
                for ((place, selector), taken) in (0..).zip(&facts.selectors).zip(&facts.taken) {
                    if taken.is_none()
                        && let Selector::Field(field) = selector
                        && field.field == path.field
                        && facts.source_of(field) == *path
                    {
                        let held = self.world.held_text(peer, facts.id, place, None);
                        assert_eq!(
                            held.is_some(),
                            self.world.copy_of(peer, facts.id, place).0.is_some(),
                            "{name} lacks a key"
                        );

                        let is_lost = field != path && self.world.has_lost_address(owner, facts.id);
                        let text = match text {
                            _ if is_lost => None,
                            Some(text) if self.world.may_have(owner, &tag, selector, path) => {
                                Some(text)
                            }
                            _ => None,
                        };
                        assert_eq!(
                            held.as_deref(),
                            text,
                            "{name} was told of {path}, and has another in {}",
                            facts.id
                        );
                    }
                }
            }
        }
    }

    /// Checks that a peer that received a revocation has no copy and no key.
    pub(super) fn check_taken_back(
        &self,
        owner: NodeId,
        view: &RevokedView,
        told: &[DeliveryStatus],
    ) {
        for (peer, _) in self.reached(owner, told) {
            let name = self.world.name(peer);
            for revoked in &view.revoked {
                let facts = self
                    .model
                    .grants
                    .values()
                    .find(|facts| facts.id.to_string() == revoked.grant);
                let Some(facts) = facts else { continue };

                let places = (0..)
                    .zip(&facts.selectors)
                    .filter(|(_, selector)| revoked.selectors.contains(selector));
                for (place, selector) in places {
                    let has = self.world.copy_of(peer, facts.id, place);
                    assert_eq!(
                        has,
                        (None, false),
                        "I2: {name} was told that {selector} was taken back, and has it"
                    );
                }
            }
        }
    }

    /// Checks the rest of a revocation's answer: which grants still lend the field, how much was
    /// delivered, and until when a peer that is cut off may read.
    pub(super) fn check_said_beside(&self, owner: NodeId, view: &RevokedView, span: Span) {
        let as_it_was = |one: NodeId| {
            !self.model.is_tampered(one) && !self.model.restored_us.contains_key(&one)
        };
        let facts_of = |grant: &str| {
            self.model
                .grants
                .values()
                .find(|facts| facts.id.to_string() == grant)
        };
        let taken: Vec<_> = view
            .revoked
            .iter()
            .filter_map(|one| Some((one, facts_of(&one.grant)?)))
            .collect();
        let Some((_, first)) = taken.first() else {
            return;
        };
        if !as_it_was(owner) {
            return;
        }
        let peer = first.peer;
        let tag = first.tag;
        let name = self.world.name(owner);
        let reader = self.world.name(peer);

        let between = self
            .model
            .grants
            .values()
            .filter(|facts| (facts.owner, facts.tag) == (owner, tag));
        // A grant with an end time may have expired while the command ran.
        for facts in between.filter(|facts| facts.not_after.is_none()) {
            for (selector, back) in facts.selectors.iter().zip(&facts.taken) {
                // The street of her office is not that of her home.
                let lent = source(facts, selector);
                let same = taken.iter().any(|(one, ended)| {
                    let mut sources = one.selectors.iter().map(|one| source(ended, one));
                    sources.any(|one| overlap(&one, &lent))
                });
                let named = (facts.id.to_string(), selector.clone());
                let is_named = view.still_lent.contains(&named);
                assert!(
                    is_named || !same || back.is_some(),
                    "{name} is not told that {reader} has {named:?} still"
                );

                let was_back = back.is_some_and(|back| back.done_us < span.begun_us);
                assert!(
                    !is_named || !was_back,
                    "{name} is told that {reader} has {named:?}, which it took back"
                );
            }
        }
        for (one, facts) in &taken {
            let held = self
                .model
                .held_through
                .get(&facts.id)
                .copied()
                .unwrap_or_default();
            assert!(
                one.delivered_through >= held,
                "{name} says that {reader} has nothing of version {held}: {one:?}"
            );
        }

        // The owner knows the last head that it sent only if it never restarted and its clock is
        // right.
        let is_known = self.world.nodes[owner.0].boot == 1
            && self.model.had_the_right_time(owner)
            && as_it_was(peer);
        let for_good = taken
            .iter()
            .any(|(_, facts)| facts.mode == Mode::Once && facts.not_after.is_none());
        if !is_known || for_good {
            return;
        }
        for (one, facts) in &taken {
            let may_read = one
                .selectors
                .iter()
                .filter_map(|path| self.world.readable_until(peer, facts.id, path))
                .max();
            let told = view.lease_until;
            assert!(
                may_read <= told,
                "{reader} may read {} until {may_read:?}, and {name} is told {told:?}",
                facts.id
            );
        }
    }

    /// Notes what a revocation says was handed over, so that it is checked when a relay delivers
    /// late.
    pub(super) fn note_handed_over(&mut self, owner: NodeId, view: &RevokedView) {
        if self.model.restored_us.contains_key(&owner) {
            return;
        }
        for one in &view.revoked {
            let Some(facts) = self
                .model
                .grants
                .values()
                .find(|facts| facts.id.to_string() == one.grant)
            else {
                continue;
            };

            let places = (0..)
                .zip(&facts.selectors)
                .filter(|(_, selector)| one.selectors.contains(selector));
            self.model
                .said_through
                .extend(places.map(|(place, _)| ((facts.id, place), one.delivered_through)));
        }
    }

    /// The peers that an answer reports as reached, with their relationships. Only honest ones that
    /// accept entries count.
    fn reached(&self, node: NodeId, told: &[DeliveryStatus]) -> Vec<(NodeId, Hash)> {
        let as_it_was = |one: NodeId| {
            !self.model.is_tampered(one) && !self.model.restored_us.contains_key(&one)
        };
        let mut reached = Vec::new();
        for known in self.world.known_peers(node) {
            let delivered = told
                .iter()
                .any(|told| told.peer == known.petname && told.state == Delivery::Delivered);
            let Some(peer) = self.world.named(&known.calls_itself) else {
                continue;
            };
            if !delivered {
                continue;
            }

            let listens = self
                .world
                .known_peer_by_tag(peer, &known.tag)
                .is_some_and(|there| there.state == PeerState::Paired);
            if as_it_was(node) && as_it_was(peer) && listens {
                reached.push((peer, known.tag));
            }
        }
        reached
    }
}

/// What a selector of this grant reads in its owner's records.
fn source(facts: &GrantFacts, selector: &Selector) -> Selector {
    match selector {
        Selector::Field(path) => Selector::Field(facts.source_of(path)),
        column @ Selector::Column { .. } => column.clone(),
    }
}
