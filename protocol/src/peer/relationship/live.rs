//! The live seed of a relationship, which no backup holds (`docs/protocol/restore.md` §7.6).
//!
//! It gives the secrets of our mailboxes, and the live key. A signature with that key shows that
//! its signer is the running home, and not somebody who has a backup of it.

use allod_crypto::{CryptoRng, Role, SecretKey, SigningIdentity, VerifyKey};

use super::Relationship;
use crate::{
    peer::mailboxes,
    step::{command::Direction, secret::StoredKey},
    wire::{announcement::AnnouncementKey, recall::RecallBinding},
};

impl Relationship {
    /// Draws a new live seed, from which our mailboxes and our live key derive. The mailboxes of
    /// the new seed are not opened here.
    pub(crate) fn renew_live_seed(&mut self, rng: &mut dyn CryptoRng) {
        self.live_seed = StoredKey::random(rng);
        self.opened_relays.clear();
        self.mailboxes.needs_announcing = true;
    }

    /// Replaces every key that a restore does not need with random bytes or removes it, in the copy
    /// of the row that goes into a backup.
    pub(crate) fn scramble_live_keys(&mut self, rng: &mut dyn CryptoRng) {
        for set in &mut self.key_sets {
            set.psk = StoredKey::random(rng);
        }

        self.rekey = None;
        self.rekey_key = StoredKey::random(rng);
        self.hint_key = StoredKey::random(rng);
        self.forward_key = None;
        self.former_forward_key = None;
        self.live_seed = StoredKey::random(rng);
    }

    /// The seed of our mailboxes.
    pub(crate) fn mailbox_seed(&self) -> SecretKey {
        mailboxes::derive_seed(self.live_seed.bytes())
    }

    /// The seed of the mailboxes that we had before there were live keys.
    pub(crate) fn former_mailbox_seed(&self) -> SecretKey {
        mailboxes::derive_seed(self.signing_seed.bytes())
    }

    /// Our live key, which no backup holds, so that its signature proves that we are the running
    /// home.
    pub(crate) fn live_identity(&self) -> SigningIdentity {
        let seed = self.live_seed.key().derive(b"allod/live-key/1");
        SigningIdentity::from_bytes(seed.expose())
    }

    /// The public key that proves a signature to be from the peer's running home and not from a
    /// backup. It is that of the peer's last home that we trusted.
    pub(crate) fn their_live_key(&self) -> Option<VerifyKey> {
        self.their_live.map(|key| VerifyKey::from_bytes(key.0))
    }

    /// The context under which recalls are signed and sealed: those that we send for `Given`, and
    /// those that the peer sends for `Held`.
    #[must_use]
    pub fn recall_binding(&self, direction: Direction) -> RecallBinding {
        let lender = match direction {
            Direction::Given => self.side.role(),
            Direction::Held => self.side.role().other(),
        };
        RecallBinding {
            tag: self.tag,
            lender,
            restore_psk: self.restore_psk.key(),
        }
    }

    /// The key under which the person with the pairing role `writer` announces herself to the
    /// other on a local network.
    pub(crate) fn announcement_key(&self, writer: Role) -> AnnouncementKey {
        AnnouncementKey::of_person(&self.restore_psk.key(), writer)
    }
}
