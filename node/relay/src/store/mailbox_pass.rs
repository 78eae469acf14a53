//! A pass at one mailbox, and the hashes under which it is stored.

use allod_crypto::sha256;
use allod_protocol::model::{pass::PassId, relay::MailboxName};

/// A pass at one mailbox.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct MailboxPass {
    pub(super) name: MailboxName,
    pub(super) id: PassId,
}

impl MailboxPass {
    /// What stands for it in one table. Each table has its own label, so that they can't be joined.
    pub(super) fn digest(self, table: &str) -> Vec<u8> {
        sha256(&[table.as_bytes(), &self.name.0, &self.id.0])[..16].to_vec()
    }
}
