//! The passes of a relationship (`docs/protocol/recalls.md` §15.4).
//!
//! Each side has two. One is signed by its live key, so the thief of a backup can't spend it. The
//! key of the other derives from the restore psk, so a restored home has it before it is believed.

use allod_crypto::{Role, SecretKey, SigningIdentity};

use crate::{
    model::{
        pass::{Pass, PassId},
        relay::{MailboxSecret, RelayUrl},
    },
    peer::relationship::Relationship,
    step::{
        effect::{Effect, RelayAction},
        tx::Tx,
    },
    wire::extras::LiveKey,
};

/// The key of the pass that the backups of the side with this `role` hold.
#[must_use]
pub fn derive_backup_key(restore_psk: &SecretKey, role: Role) -> SigningIdentity {
    let seed = restore_psk.derive_parts(&[b"allod/pass-key/1", &[role.byte()]]);
    SigningIdentity::from_bytes(seed.expose())
}

impl Relationship {
    /// Our passes at a relay, the live one first. We show both, since we can't be sure which live
    /// key a restored peer knows.
    pub(crate) fn passes_at(&self, relay: &RelayUrl) -> Vec<Pass> {
        let backup_key = derive_backup_key(&self.restore_psk().key(), self.side.role());
        vec![
            Pass::new(&self.live_identity(), relay),
            Pass::new(&backup_key, relay),
        ]
    }

    /// Believes a live key of the peer, and reserves its pass. The caller saves the row.
    pub(crate) fn set_their_live(&mut self, tx: &mut Tx<'_>, key: Option<LiveKey>) {
        self.their_live = key;
        self.reserve_passes(tx);
    }

    /// Has the driver reserve the peer's passes at each of our mailboxes for it.
    pub(crate) fn reserve_passes(&self, tx: &mut Tx<'_>) {
        if self.mailboxes.own_relays.is_empty() {
            return;
        }

        let backup_key = derive_backup_key(&self.restore_psk().key(), self.side.role().other());
        let mut keys = Vec::from_iter(self.their_live_key());
        keys.push(backup_key.public());

        let seed = self.mailbox_seed();
        for relay in &self.mailboxes.own_relays {
            let passes = keys.iter().map(|key| PassId::new(key, &relay.url));
            tx.push_effect(Effect::Relay(RelayAction::Reserve {
                relay: relay.url.clone(),
                name: MailboxSecret::derive(&seed, &relay.url).name(),
                passes: passes.collect(),
            }));
        }
    }
}
