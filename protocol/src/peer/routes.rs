//! The boxes at which a peer is reached beside its own (`docs/protocol/reach.md` §27.2).
//!
//! A company's counter answers where its box for us is lost or was never opened. Its former boxes
//! get our revocations, since whoever named the present ones may be a thief. Neither kind makes us
//! contact a relay that our person has not accepted.

use crate::{
    model::{
        limits::{FORMER_BOXES_MAX, FORMER_BOXES_RETENTION, RELAYS_MAX},
        refusal::Refusal,
        relay::{BoxAddress, BoxName, BoxSecret, RelayAccess, RelayUrl},
        time::Timestamp,
    },
    peer::{boxes::FormerBox, pairing::invitation_boxes, relationship::Relationship, relays},
    step::{
        effect::RelayRoute,
        store::StoreResult,
        task::Task,
        tx::{Note, StepResult, Tx},
    },
    wire::extras::{CounterList, Extras, LiveKey},
};

impl Relationship {
    /// Replaces the list of the peer's relay boxes. Those that drop out are remembered for a while
    /// if we share their relay, so that they still get our recalls.
    pub(crate) fn replace_their_boxes(&mut self, boxes: Vec<BoxAddress>, now: Timestamp) {
        let old = std::mem::replace(&mut self.boxes.peer_boxes, boxes);
        let current = &self.boxes.peer_boxes;
        self.their_former_boxes.retain(|former| {
            now.since(former.replaced_at) < FORMER_BOXES_RETENTION
                && !current.contains(&former.address)
        });

        for address in old {
            if !current.contains(&address) && self.boxes.access_to(&address.relay).is_some() {
                self.their_former_boxes.push(FormerBox {
                    address,
                    replaced_at: now,
                });
            }
        }
        // The oldest stay, so that a thief can't push out the owner's.
        self.their_former_boxes.truncate(FORMER_BOXES_MAX);
    }

    /// Adds the extras that locate and identify this home: its boxes, its counter's boxes and its
    /// live key.
    pub(crate) fn add_home_extras(&self, tx: &Tx<'_>, extras: Extras) -> StoreResult<Extras> {
        let live = LiveKey(self.live_identity().public().to_bytes());
        let counter_boxes = self.own_counter(tx)?;
        let counter = (!counter_boxes.is_empty()).then_some(CounterList(counter_boxes));
        Ok(extras
            .with_optional(self.box_list())
            .with_optional(counter)
            .with(&live))
    }

    /// The name of the first relay box of our counter, or `None` if this peer gets no list of
    /// them. Comparing it with `announced_counter` shows whether the peer needs a new profile.
    pub(crate) fn counter_to_announce(&self, tx: &Tx<'_>) -> StoreResult<Option<BoxName>> {
        Ok(self.own_counter(tx)?.first().map(|address| address.name))
    }

    /// The boxes of our counter, if this relationship uses boxes at all.
    fn own_counter(&self, tx: &Tx<'_>) -> StoreResult<Vec<BoxAddress>> {
        if self.boxes.own_relays.is_empty() {
            Ok(Vec::new())
        } else {
            invitation_boxes::counter_boxes(tx)
        }
    }

    /// The routes to the peer's own boxes.
    pub(crate) fn routes(&self) -> Vec<RelayRoute> {
        self.boxes
            .shared_boxes()
            .map(|(relay, to)| self.route_to(relay, to))
            .collect()
    }

    /// A route to a box. The answers come to our box at the same relay.
    pub(crate) fn route_to(&self, relay: RelayAccess, to: BoxName) -> RelayRoute {
        RelayRoute {
            reply: BoxSecret::derive(&self.box_seed(), &relay.url),
            passes: self.passes_at(&relay.url),
            relay,
            to,
        }
    }

    /// The boxes of the peer's counter, at most one for each of the relays where we have a box.
    fn shared_counter_boxes(&self) -> impl Iterator<Item = (RelayAccess, BoxName)> {
        self.boxes.own_relays.iter().filter_map(|relay| {
            let mut candidates = self.listed_counter.iter().chain(&self.their_counter);
            let counter = candidates.find(|counter| counter.relay == relay.url)?;
            Some((relay.clone(), counter.name))
        })
    }

    /// The routes to the peer's counter.
    pub(crate) fn counter_routes(&self) -> Vec<RelayRoute> {
        self.shared_counter_boxes()
            .map(|(relay, to)| self.route_to(relay, to))
            .collect()
    }

    /// The routes to the peer's counter at those relays where we know no box that the peer has for
    /// this relationship.
    pub(crate) fn counter_routes_without_peer_box(&self) -> Vec<RelayRoute> {
        let mut routes = self.counter_routes();
        routes.retain(|route| {
            self.boxes
                .peer_boxes
                .iter()
                .all(|address| address.relay != route.relay.url)
        });
        routes
    }

    /// All boxes that get our recalls. The counter is always among them, since the peer's own boxes
    /// change when it restores a backup, and this copy of our home may not have heard of that.
    pub(crate) fn recall_boxes(&self, now: Timestamp) -> Vec<(RelayAccess, BoxName)> {
        let mut boxes: Vec<_> = self.boxes.shared_boxes().collect();
        boxes.extend(self.shared_counter_boxes());
        for former in &self.their_former_boxes {
            if now.since(former.replaced_at) < FORMER_BOXES_RETENTION
                && let Some(relay) = self.boxes.access_to(&former.address.relay)
            {
                boxes.push((relay.clone(), former.address.name));
            }
        }
        boxes
    }

    /// The relays of [`Self::recall_boxes`], each once and in ascending order.
    pub(crate) fn recall_relays(&self, now: Timestamp) -> Vec<RelayUrl> {
        let boxes = self.recall_boxes(now);
        let mut relays = Vec::from_iter(boxes.into_iter().map(|(relay, _)| relay.url));
        relays.sort();
        relays.dedup();
        relays
    }

    /// The relays at which the peer has a box, by its profile or its domain's file, and at which
    /// we have none. Our person has to accept them before we contact them.
    pub(crate) fn unaccepted_relays(&self) -> Vec<RelayUrl> {
        let listed = if self.boxes.is_needed {
            self.listed_counter.as_slice()
        } else {
            &[]
        };
        let mut relays: Vec<RelayUrl> = self
            .boxes
            .peer_boxes
            .iter()
            .chain(listed)
            .map(|address| address.relay.clone())
            .collect();
        relays.retain(|url| self.boxes.access_to(url).is_none());
        relays.sort();
        relays.dedup();
        relays
    }
}

/// Lets one relationship use relays that the peer has named. Our person must have seen their
/// addresses.
///
/// # Errors
/// [`Refusal::NoSuchRelay`] for a relay that is not among the peer's `unaccepted_relays`.
#[derive(Debug)]
pub struct FollowRelays {
    /// The peer's petname.
    pub peer: String,
    /// Only the first [`RELAYS_MAX`] count.
    pub relays: Vec<RelayUrl>,
}

impl Task for FollowRelays {
    type Output = ();
    const MAY_USE_RESERVE: bool = true;
    const AWAITS_DELIVERY: bool = false;

    fn run(mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        let mut peer = Relationship::resolve(tx, &self.peer)?;
        let offered = peer.unaccepted_relays();
        if let Some(other) = self.relays.iter().find(|url| !offered.contains(url)) {
            return Err(Refusal::NoSuchRelay {
                relay: other.to_string(),
            }
            .into());
        }

        self.relays.truncate(RELAYS_MAX);
        let mut boxes = peer.boxes.clone();
        boxes.allow_relays(&self.relays);
        boxes.mark_needed(&relays::load_ours(tx)?);
        peer.set_boxes(tx, boxes);

        tx.note(Note::ProfileChanged);
        tx.note(Note::RecallChanged(peer.id));
        Ok(())
    }
}
