//! Carries on a relationship that was paired before there were live keys.
//!
//! Its upgrade draws a live seed, which moves our mailboxes. The peer knows only the former ones
//! until it has our next profile, and we learn its live key from its own. Only upgraded homes
//! have these two rows.

use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, relay::RelayAccess, time::Timestamp},
    peer::{
        mailboxes,
        relationship::{Relationship, Side},
    },
    step::{effect::MailboxAudience, store::StoreResult, table::Key, tx::Tx},
    wire::extras::LiveKey,
};

/// The relays at which the mailboxes of our signing seed are still open.
#[derive(Serialize, Deserialize)]
struct FormerMailboxes(Vec<RelayAccess>);

impl Coded for FormerMailboxes {}

/// Tells a peer whose live key we don't have yet from one whose key we have stopped believing.
#[derive(Serialize, Deserialize)]
struct AwaitedLiveKey;

impl Coded for AwaitedLiveKey {}

impl Relationship {
    pub(crate) fn has_former_mailboxes(&self, tx: &Tx<'_>) -> StoreResult<bool> {
        tx.has(&Key::former_mailboxes(self.id))
    }

    /// Has the driver read the former mailboxes after a start.
    pub(crate) fn reopen_former_mailboxes(&self, tx: &mut Tx<'_>) -> StoreResult<()> {
        if let Some(FormerMailboxes(relays)) = tx.get(&Key::former_mailboxes(self.id))? {
            let serves = MailboxAudience::Peer(self.id);
            mailboxes::move_mailboxes(tx, &self.former_mailbox_seed(), serves, &[], &relays);
        }
        Ok(())
    }

    /// Closes the former mailboxes, whose secrets are in every backup.
    pub(crate) fn close_former_mailboxes(&self, tx: &mut Tx<'_>) -> StoreResult<()> {
        let key = Key::former_mailboxes(self.id);
        if let Some(FormerMailboxes(relays)) = tx.get(&key)? {
            let serves = MailboxAudience::Peer(self.id);
            mailboxes::move_mailboxes(tx, &self.former_mailbox_seed(), serves, &relays, &[]);
            tx.delete(&key);
        }
        Ok(())
    }

    /// Whether the next live key that the peer names is to be believed.
    pub(crate) fn awaits_live_key(&self, tx: &Tx<'_>) -> StoreResult<bool> {
        Ok(self.their_live.is_none() && tx.has(&Key::awaited_live_key(self.id))?)
    }

    /// Forgets the peer's live key, and believes the next one. The caller saves the row.
    pub(crate) fn await_live_key(&mut self, tx: &mut Tx<'_>) {
        self.set_their_live(tx, None);
        tx.put(&Key::awaited_live_key(self.id), &AwaitedLiveKey);
    }

    /// Believes the live key in a profile, if it is the peer's first. The caller saves the row.
    pub(crate) fn learn_first_live_key(
        &mut self,
        tx: &mut Tx<'_>,
        key: Option<LiveKey>,
    ) -> StoreResult<()> {
        if key.is_some() && self.awaits_live_key(tx)? {
            self.set_their_live(tx, key);
            // The peer's backups until now hold the present keys, so they are changed.
            if self.side == Side::Inviter {
                self.rekeyed_at = Timestamp::from_millis(0);
            }
        }
        Ok(())
    }
}
