//! Notices that a relay has lost a mailbox of ours, in which a revocation may have waited
//! (`docs/protocol/reach.md` §27.2).

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::RelationshipId,
        relay::{MailboxAddress, MailboxSecret, RelayUrl},
        time::Timestamp,
    },
    peer::{
        case::Case,
        postings::Postings,
        relationship::{PeerRef, Relationship},
        relays::Removed,
        watch_event,
    },
    sharing::{grant::Grant, recalls::Recalls},
    step::{
        command::{Direction, EventKind, Mode},
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{Note, StepResult, Tx},
    },
};

/// How many relationships one step of [`GiveUpRelay`] looks at, so that others are served in
/// between.
const PEERS_PER_STEP: usize = 100;

impl Relationship {
    /// Whether the peer lends us anything that it could revoke.
    pub(crate) fn is_lending_to_us(&self, tx: &Tx<'_>) -> StoreResult<bool> {
        let is_held =
            |grant: &Grant| grant.direction == Direction::Held && grant.mode != Mode::Give;
        Ok(Grant::load_open_with(tx, self.id)?.iter().any(is_held))
    }

    /// Notes that a relay has opened our mailbox for this peer.
    pub(crate) fn mark_mailbox_opened(&mut self, tx: &mut Tx<'_>, address: &MailboxAddress) {
        if self.is_own_mailbox(address) && !self.opened_relays.contains(&address.relay) {
            self.opened_relays.push(address.relay.clone());
            self.save(tx);
        }
    }

    /// Handles a relay's reply that our mailbox for this peer does not exist. If it once did, the
    /// relay has lost its data, and with it whatever either side had left there.
    pub(crate) fn handle_missing_mailbox(
        &mut self,
        tx: &mut Tx<'_>,
        address: &MailboxAddress,
    ) -> StoreResult<()> {
        if !self.is_own_mailbox(address) || !self.opened_relays.contains(&address.relay) {
            return Ok(());
        }
        self.opened_relays.retain(|relay| *relay != address.relay);
        self.doubts.restart_pauses();
        self.save(tx);

        Postings::update(tx, self.id, Postings::mark_not_stored)?;
        Recalls::update(tx, self.id, Recalls::forget_post)?;
        tx.note(Note::RecallChanged(self.id));

        self.record_lost_mailbox(tx, &address.relay)
    }

    /// Stores a warning that `relay` has lost our mailbox for this peer, and notifies watchers. It
    /// does so only if the peer lends us something, since only then can a revocation have been
    /// lost.
    fn record_lost_mailbox(&self, tx: &mut Tx<'_>, relay: &RelayUrl) -> StoreResult<()> {
        if self.is_lending_to_us(tx)? {
            let lost = LostMailbox {
                relay: relay.clone(),
                found_at: tx.wall(),
            };
            tx.put(&Key::lost_mailbox(self.id), &lost);
            watch_event::emit_for_case(tx, self, EventKind::MailboxLost, relay);
        }
        Ok(())
    }

    /// Clears the warning about a lost mailbox, given a message that the peer wrote at
    /// `written_at`.
    ///
    /// A message from before we noticed the loss does not clear it: a restored relay hands out
    /// posts that are older than the revocation that it lost.
    pub(crate) fn clear_lost_mailbox(
        &self,
        tx: &mut Tx<'_>,
        written_at: Timestamp,
    ) -> StoreResult<()> {
        if self.mailboxes.is_needed
            && let Some(lost) = tx.get::<LostMailbox>(&Key::lost_mailbox(self.id))?
            && lost.found_at <= written_at
        {
            tx.delete(&Key::lost_mailbox(self.id));
        }
        Ok(())
    }

    /// The relay that has lost our mailbox for this peer, for as long as [`ListLostMailboxes`]
    /// lists the peer.
    pub(crate) fn relay_of_lost_mailbox(&self, tx: &Tx<'_>) -> StoreResult<Option<RelayUrl>> {
        if self.mailboxes.is_needed
            && let Some(lost) = tx.get::<LostMailbox>(&Key::lost_mailbox(self.id))?
            && self.is_lending_to_us(tx)?
        {
            return Ok(Some(lost.relay));
        }
        Ok(None)
    }

    /// Whether this is the address of the mailbox in which we receive this peer's posts at one of
    /// our relays.
    fn is_own_mailbox(&self, address: &MailboxAddress) -> bool {
        self.mailboxes.access_to(&address.relay).is_some()
            && MailboxSecret::derive(&self.mailbox_seed(), &address.relay).name() == address.name
    }
}

/// A mailbox of ours that its relay has lost. The peer has not been in contact since, and may have
/// left a revocation in it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LostMailbox {
    /// The relay that lost it.
    pub relay: RelayUrl,
    /// When we noticed the loss.
    pub found_at: Timestamp,
}

impl Coded for LostMailbox {}

/// Lists the relays that were removed and not given up. Mailboxes stay there while loans run, so
/// their silence matters.
#[derive(Debug)]
pub struct ListRemovedRelays;

impl Task for ListRemovedRelays {
    type Output = Vec<RelayUrl>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<RelayUrl>> {
        Ok(Removed::load(tx)?.0)
    }
}

/// Treats our mailboxes at a removed relay (see [`ListRemovedRelays`]) as lost, because the relay
/// does not answer. The mailboxes are still read.
///
/// One step handles one page of peers. Its output is the `after` of the next step, or `None` when
/// all is done.
#[derive(Debug)]
pub struct GiveUpRelay {
    /// The relay that does not answer.
    pub relay: RelayUrl,
    /// The cursor that the previous step returned.
    pub after: Option<RelationshipId>,
}

impl Task for GiveUpRelay {
    type Output = Option<RelationshipId>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Option<RelationshipId>> {
        let mut removed = Removed::load(tx)?;
        if !removed.0.contains(&self.relay) {
            return Ok(None);
        }

        let after = self.after.map(Key::peer_with_mailboxes);
        let page = tx.scan::<PeerRef>(
            &Key::table(Table::PeersWithMailboxes),
            after.as_ref(),
            PEERS_PER_STEP,
        )?;
        for (_, PeerRef(id)) in &page {
            if let Some(peer) = Relationship::find(tx, *id)?
                && peer.mailboxes.access_to(&self.relay).is_some()
            {
                peer.record_lost_mailbox(tx, &self.relay)?;
            }
        }

        let next = page.get(PEERS_PER_STEP - 1).map(|(_, PeerRef(id))| *id);
        if next.is_none() {
            removed.0.retain(|relay| *relay != self.relay);
            removed.save(tx)?;
        }
        Ok(next)
    }
}

/// One peer of [`ListLostMailboxes`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LostMailboxView {
    /// The relationship with the peer.
    pub id: RelationshipId,
    /// The peer's petname.
    pub peer: String,
    /// Where and when the mailbox was lost.
    pub lost: LostMailbox,
}

/// Lists the peers whose mailbox was lost and whose grants are still open, in the order of their
/// ids.
#[derive(Debug)]
pub struct ListLostMailboxes {
    /// The last id of the previous page.
    pub after: Option<RelationshipId>,
    /// The most that are listed.
    pub limit: usize,
}

impl Task for ListLostMailboxes {
    type Output = Vec<LostMailboxView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<LostMailboxView>> {
        let mut views = Vec::new();
        let mut after = self.after.map(Key::lost_mailbox);
        while views.len() < self.limit {
            let page = tx.scan::<LostMailbox>(
                &Key::table(Table::LostMailboxes),
                after.as_ref(),
                self.limit - views.len(),
            )?;
            let Some((last, _)) = page.last() else { break };
            after = Some(last.clone());

            for (key, lost) in page {
                let peer = Relationship::load(tx, key.relationship_id())?;
                if peer.is_lending_to_us(tx)? {
                    views.push(LostMailboxView {
                        id: peer.id,
                        peer: peer.petname,
                        lost,
                    });
                }
            }
        }
        Ok(views)
    }
}
