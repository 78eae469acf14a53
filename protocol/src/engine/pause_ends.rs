//! Finds out whether we have read all that a person's present home has sent, before her pause ends
//! (`docs/protocol/restore.md` §7.3).
//!
//! Her phone contests a claim by a post, which may wait in a mailbox of ours. A mailbox hands out
//! its posts in order. So once the time is over, we post a random *marker* into each of our
//! mailboxes for her, and the pause ends when all markers have come back. Without mailboxes, it
//! ends only after we have listened for long enough that her node would have called.

use std::{collections::BTreeMap, time::Duration};

use super::EngineState;
use crate::{
    model::{
        id::RelationshipId,
        relay::MailboxSecret,
        time::{Now, Timestamp},
    },
    operations::restore::claim::PresentHome,
    peer::{mailboxes::derive_slot, relationship::Relationship},
    step::{
        effect::{Destination, Effect, RelayAction, Urgency},
        tx::{Note, Tx},
    },
    wire::post::Post,
};

/// How long a round of markers counts, and how long it is until a failed one is repeated. A
/// claimant repeats its offer within five minutes.
const ROUND_LIFETIME: Duration = Duration::from_secs(900);
/// How long we must have listened if we share no relay. A node dials at least every five minutes.
const LISTENING_MIN: Duration = Duration::from_secs(600);

/// The rounds of markers. They are in memory only, so each start reads the mailboxes anew.
pub(super) struct PauseEnds {
    rounds: BTreeMap<RelationshipId, Round>,
    /// When the engine started or its network last changed, on the monotonic clock.
    listening_since: Duration,
}

struct Round {
    began: Timestamp,
    /// The posts that have not come back.
    awaited: Vec<Vec<u8>>,
}

impl Round {
    fn is_current(&self, now: Timestamp) -> bool {
        self.began <= now && now.since(self.began) < ROUND_LIFETIME
    }
}

impl PauseEnds {
    pub(super) fn new(running: Duration) -> Self {
        Self {
            rounds: BTreeMap::new(),
            listening_since: running,
        }
    }

    /// Starts to count anew how long we have listened.
    pub(super) fn on_network_changed(&mut self, running: Duration) {
        self.listening_since = running;
    }

    fn has_read_everything(&self, peer: &Relationship, now: Now) -> bool {
        if peer.mailboxes.own_relays.is_empty() {
            return now.running >= self.listening_since + LISTENING_MIN;
        }
        self.rounds
            .get(&peer.id)
            .is_some_and(|round| round.is_current(now.wall) && round.awaited.is_empty())
    }

    /// Crosses off a post from our mailbox for this peer, and returns whether it was a marker.
    /// After the last one, the claimant is dialled.
    pub(super) fn take_marker(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &mut Relationship,
        post: &[u8],
    ) -> bool {
        let Some(round) = self.rounds.get_mut(&peer.id) else {
            return false;
        };
        let Some(index) = round.awaited.iter().position(|marker| marker == post) else {
            return false;
        };

        round.awaited.remove(index);
        if round.awaited.is_empty()
            && let [claim] = peer.doubts.claims.as_mut_slice()
            && claim.pause_end().is_some()
        {
            claim.is_expected = true;
            peer.save(tx);
            tx.note(Note::ClaimantExpected(peer.id));
        }
        true
    }
}

impl EngineState {
    /// What we know of the home that an offer of a new log would replace.
    pub(super) fn present_home(&self, peer: &Relationship, now: Now) -> PresentHome {
        if self.sessions.is_connected(peer.id) {
            PresentHome::Connected
        } else if self.pause_ends.has_read_everything(peer, now) {
            PresentHome::Silent
        } else {
            PresentHome::Away
        }
    }

    /// Posts a marker into each of our mailboxes for a peer whose pause is over, unless a round is
    /// under way.
    pub(super) fn post_markers(&mut self, tx: &mut Tx<'_>, peer: &Relationship) {
        let now = tx.wall();
        let rounds = &mut self.pause_ends.rounds;
        rounds.retain(|_, round| round.is_current(now));
        if rounds.contains_key(&peer.id) {
            return;
        }

        let seed = peer.mailbox_seed();
        let mut awaited = Vec::new();
        for relay in &peer.mailboxes.own_relays {
            let marker: [u8; 32] = tx.random_bytes();
            let post = Post::Relayed {
                slot: derive_slot(&seed),
                sealed: marker.to_vec(),
            }
            .encode();
            awaited.push(post.clone());

            let own_mailbox = Destination {
                relay: relay.clone(),
                name: MailboxSecret::derive(&seed, &relay.url).name(),
                passes: Vec::new(),
            };
            tx.push_effect(Effect::Relay(RelayAction::Store {
                outbound_id: self.new_outbound_id(),
                mailboxes: vec![own_mailbox],
                post,
                urgency: Urgency::Routine,
            }));
        }

        let round = Round {
            began: now,
            awaited,
        };
        self.pause_ends.rounds.insert(peer.id, round);
    }
}
