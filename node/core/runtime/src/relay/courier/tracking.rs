//! The peers' mailboxes that we track at one relay, and whether somebody reads each.
//!
//! The relay's reports come with our one read, so a quiet peer costs no call. A link is not pinged
//! while its peer is present, and a dial posts nothing while its peer is absent. A report proves
//! nothing: only a frame makes a link, and only an unanswered ping ends a quiet one. Without a
//! report the presence is unknown, and links and dials do without it.

use std::collections::{BTreeMap, BTreeSet};

use allod_protocol::model::relay::MailboxName;

use super::{limits::TRACKED_MAX, messages::MailboxPair};
use crate::{
    relay::json::{Presence, PresenceReport, TRACKED_PER_CALL_MAX, from_hex},
    system::Instant,
};

/// The tracked mailboxes at one relay.
#[derive(Default)]
pub struct Tracking {
    tracked: BTreeMap<MailboxName, Tracked>,
    to_track: BTreeSet<MailboxName>,
    to_untrack: BTreeSet<MailboxName>,
    /// The mailboxes whose links may have ended without a `Close`.
    changed: BTreeSet<MailboxName>,
}

struct Tracked {
    /// Our mailbox for this peer. The tracking ends with it.
    own: MailboxName,
    presence: Presence,
    used_at: Instant,
}

/// What one read asks the relay to track, and no longer to track.
#[derive(Clone, Default)]
pub struct TrackingChanges {
    pub track: Vec<MailboxName>,
    pub untrack: Vec<MailboxName>,
}

impl Tracking {
    /// Tracks the peer's mailbox from the next read on, and returns what is known of it. At the
    /// limit it takes the place of the mailbox that was unused for longest.
    pub fn track(&mut self, way: &MailboxPair, now: Instant) -> Presence {
        if let Some(tracked) = self.tracked.get_mut(&way.peer) {
            tracked.used_at = now;
            return tracked.presence;
        }

        if self.tracked.len() >= TRACKED_MAX
            && let Some((&oldest, _)) = self.tracked.iter().min_by_key(|(_, it)| it.used_at)
        {
            self.untrack(oldest);
        }

        let tracked = Tracked {
            own: way.own,
            presence: Presence::Unknown,
            used_at: now,
        };
        self.tracked.insert(way.peer, tracked);
        self.to_untrack.remove(&way.peer);
        self.to_track.insert(way.peer);
        Presence::Unknown
    }

    /// Stops tracking the peers for whom we had the mailbox `own`.
    pub fn on_mailbox_dropped(&mut self, own: MailboxName) {
        let peers = self.tracked.iter().filter(|(_, it)| it.own == own);
        let peers: Vec<MailboxName> = peers.map(|(peer, _)| *peer).collect();
        for peer in peers {
            self.untrack(peer);
        }
    }

    /// Takes in the reports of one answer.
    pub fn on_reports(&mut self, reports: &[PresenceReport]) {
        for report in reports {
            let Some(name) = from_hex(&report.mailbox).map(MailboxName) else {
                continue;
            };

            match self.tracked.get_mut(&name) {
                Some(tracked) => {
                    tracked.presence = report.presence;
                    self.changed.insert(name);
                }
                None => self.queue_untracking(name),
            }
        }
    }

    /// Starts over, since the relay has forgotten our reader.
    pub fn on_reader_forgotten(&mut self) {
        self.to_untrack.clear();
        for (name, tracked) in &mut self.tracked {
            tracked.presence = Presence::Unknown;
            self.to_track.insert(*name);
            self.changed.insert(*name);
        }
    }

    /// Takes what the next read has to tell the relay.
    pub fn take_due(&mut self) -> TrackingChanges {
        let take = |names: &mut BTreeSet<MailboxName>| {
            let first = std::iter::from_fn(|| names.pop_first());
            first.take(TRACKED_PER_CALL_MAX).collect()
        };
        TrackingChanges {
            track: take(&mut self.to_track),
            untrack: take(&mut self.to_untrack),
        }
    }

    /// Queues again what a read carried, since the relay may not have got it.
    pub fn requeue(&mut self, changes: TrackingChanges) {
        for name in changes.track.into_iter().chain(changes.untrack) {
            if self.tracked.contains_key(&name) {
                self.to_track.insert(name);
            } else {
                self.queue_untracking(name);
            }
        }
    }

    /// Takes the mailboxes whose links have to be checked by a ping.
    pub fn take_changed(&mut self) -> BTreeSet<MailboxName> {
        std::mem::take(&mut self.changed)
    }

    /// What the relay has last reported of a peer's mailbox.
    pub fn presence(&self, peer: MailboxName) -> Presence {
        let tracked = self.tracked.get(&peer);
        tracked.map_or(Presence::Unknown, |tracked| tracked.presence)
    }

    fn untrack(&mut self, name: MailboxName) {
        self.tracked.remove(&name);
        self.to_track.remove(&name);
        self.changed.insert(name);
        self.queue_untracking(name);
    }

    /// A name that does not fit is queued when the relay next reports it.
    fn queue_untracking(&mut self, name: MailboxName) {
        if self.to_untrack.len() < TRACKED_MAX {
            self.to_untrack.insert(name);
        }
    }
}
