//! The mailboxes at which a peer is reached beside its own (`docs/protocol/reach.md` §27.2).
//!
//! A company's counter answers where its mailbox for us is lost or was never opened. Its former
//! mailboxes get our revocations, since whoever named the present ones may be a thief. Neither kind
//! makes us contact a relay that our person has not accepted.

use crate::{
    model::{
        limits::{FORMER_MAILBOXES_MAX, FORMER_MAILBOXES_RETENTION, RELAYS_MAX},
        refusal::Refusal,
        relay::{MailboxAddress, MailboxName, MailboxSecret, RelayAccess, RelayUrl},
        sorting::CompactSort,
        time::Timestamp,
    },
    peer::{
        mailboxes::FormerMailbox, pairing::invitation_mailboxes, relationship::Relationship, relays,
    },
    step::{
        effect::RelayRoute,
        store::StoreResult,
        task::Task,
        tx::{Note, StepResult, Tx},
    },
    wire::extras::{CounterList, Extras, LiveKey},
};

impl Relationship {
    /// Replaces the list of the peer's mailboxes. Those that drop out are remembered for a while if
    /// we share their relay, so that they still get our recalls.
    pub(crate) fn replace_their_mailboxes(
        &mut self,
        mailboxes: Vec<MailboxAddress>,
        now: Timestamp,
    ) {
        let old = std::mem::replace(&mut self.mailboxes.peer_mailboxes, mailboxes);
        let current = &self.mailboxes.peer_mailboxes;
        self.their_former_mailboxes.retain(|former| {
            now.since(former.replaced_at) < FORMER_MAILBOXES_RETENTION
                && !current.contains(&former.address)
        });

        for address in old {
            if !current.contains(&address) && self.mailboxes.access_to(&address.relay).is_some() {
                self.their_former_mailboxes.push(FormerMailbox {
                    address,
                    replaced_at: now,
                });
            }
        }
        // The oldest stay, so that a thief can't push out the owner's.
        self.their_former_mailboxes.truncate(FORMER_MAILBOXES_MAX);
    }

    /// Adds the extras that locate and identify this home: its mailboxes, its counter's mailboxes
    /// and its live key.
    pub(crate) fn add_home_extras(&self, tx: &Tx<'_>, extras: Extras) -> StoreResult<Extras> {
        let live = LiveKey(self.live_identity().public().to_bytes());
        let counter_mailboxes = self.own_counter(tx)?;
        let counter = (!counter_mailboxes.is_empty()).then_some(CounterList(counter_mailboxes));
        Ok(extras
            .with_optional(self.mailbox_list())
            .with_optional(counter)
            .with(&live))
    }

    /// The name of the first mailbox of our counter, or `None` if this peer gets no list of them.
    /// Comparing it with `announced_counter` shows whether the peer needs a new profile.
    pub(crate) fn counter_to_announce(&self, tx: &Tx<'_>) -> StoreResult<Option<MailboxName>> {
        Ok(self.own_counter(tx)?.first().map(|address| address.name))
    }

    /// The mailboxes of our counter, if this relationship uses mailboxes at all.
    fn own_counter(&self, tx: &Tx<'_>) -> StoreResult<Vec<MailboxAddress>> {
        if self.mailboxes.own_relays.is_empty() {
            Ok(Vec::new())
        } else {
            invitation_mailboxes::counter_mailboxes(tx)
        }
    }

    /// The routes to the peer's own mailboxes.
    pub(crate) fn routes(&self) -> Vec<RelayRoute> {
        self.own_mailboxes_of_peer()
            .map(|(relay, to)| self.route_to(relay, to))
            .collect()
    }

    /// The mailboxes that the peer has for this relationship, at the relays where we have one too.
    /// There are none while our opening is unanswered.
    fn own_mailboxes_of_peer(&self) -> impl Iterator<Item = (RelayAccess, MailboxName)> {
        let is_answered = self.opening.is_none();
        self.mailboxes
            .shared_mailboxes()
            .filter(move |_| is_answered)
    }

    /// A route to a mailbox. The answers come to our mailbox at the same relay.
    pub(crate) fn route_to(&self, relay: RelayAccess, to: MailboxName) -> RelayRoute {
        RelayRoute {
            reply: MailboxSecret::derive(&self.mailbox_seed(), &relay.url),
            passes: self.passes_at(&relay.url),
            relay,
            to,
        }
    }

    /// The mailboxes of the peer's counter, at most one for each of the relays where we have a
    /// mailbox.
    fn shared_counter_mailboxes(&self) -> impl Iterator<Item = (RelayAccess, MailboxName)> {
        self.mailboxes.own_relays.iter().filter_map(|relay| {
            let mut candidates = self.listed_counter.iter().chain(&self.their_counter);
            let counter = candidates.find(|counter| counter.relay == relay.url)?;
            Some((relay.clone(), counter.name))
        })
    }

    /// The routes to the peer's counter.
    pub(crate) fn counter_routes(&self) -> Vec<RelayRoute> {
        self.shared_counter_mailboxes()
            .map(|(relay, to)| self.route_to(relay, to))
            .collect()
    }

    /// The routes to the peer's counter at those relays where we know no mailbox that the peer has
    /// for this relationship.
    pub(crate) fn counter_routes_without_peer_mailbox(&self) -> Vec<RelayRoute> {
        let mut routes = self.counter_routes();
        routes.retain(|route| {
            self.mailboxes
                .peer_mailboxes
                .iter()
                .all(|address| address.relay != route.relay.url)
        });
        routes
    }

    /// All mailboxes that get our recalls. The counter is always among them, since the peer's own
    /// mailboxes change when it restores a backup, and this copy of our home may not have heard of
    /// that.
    pub(crate) fn recall_mailboxes(&self, now: Timestamp) -> Vec<(RelayAccess, MailboxName)> {
        let mut mailboxes: Vec<_> = self.own_mailboxes_of_peer().collect();
        mailboxes.extend(self.shared_counter_mailboxes());
        for former in &self.their_former_mailboxes {
            if now.since(former.replaced_at) < FORMER_MAILBOXES_RETENTION
                && let Some(relay) = self.mailboxes.access_to(&former.address.relay)
            {
                mailboxes.push((relay.clone(), former.address.name));
            }
        }
        mailboxes
    }

    /// The relays of [`Self::recall_mailboxes`], each once and in ascending order.
    pub(crate) fn recall_relays(&self, now: Timestamp) -> Vec<RelayUrl> {
        let mailboxes = self.recall_mailboxes(now);
        let mut relays = Vec::from_iter(mailboxes.into_iter().map(|(relay, _)| relay.url));
        relays.compact_sort();
        relays.dedup();
        relays
    }

    /// The relays at which the peer has a mailbox, by its profile or its domain's file, and at
    /// which we have none. Our person has to accept them before we contact them.
    pub(crate) fn unaccepted_relays(&self) -> Vec<RelayUrl> {
        let listed = if self.mailboxes.is_needed {
            self.listed_counter.as_slice()
        } else {
            &[]
        };
        let mut relays: Vec<RelayUrl> = self
            .mailboxes
            .peer_mailboxes
            .iter()
            .chain(listed)
            .map(|address| address.relay.clone())
            .collect();
        relays.retain(|url| self.mailboxes.access_to(url).is_none());
        relays.compact_sort();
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
        let mut mailboxes = peer.mailboxes.clone();
        mailboxes.allow_relays(&self.relays);
        mailboxes.mark_needed(&relays::load_ours(tx)?);
        peer.set_mailboxes(tx, mailboxes);

        tx.note(Note::ProfileChanged);
        tx.note(Note::RecallChanged(peer.id));
        Ok(())
    }
}
