//! The place at a relay that holds a move's copy, and then its mark (`docs/protocol/move.md`
//! §34.3).
//!
//! To the relay it is a backup. A copy's version is its number, and every mark has
//! [`MARK_VERSION`]. Each write names the copy that it replaces, so only one mark can succeed.

use allod_protocol::{
    model::relay::MailboxSecret,
    operations::relocation::{Mark, MarkKey},
};

use crate::{
    failure::Failure,
    relay::{
        client::{RelayClient, RelayError},
        json::{BackupVersion, ProblemCode},
    },
};

/// No write expects this version, so a mark is never replaced.
const MARK_VERSION: BackupVersion = BackupVersion(u128::MAX);

/// One move's slot.
///
/// # Errors
/// Each call fails if the relay does not answer, or refuses it. A write may have taken effect all
/// the same.
pub struct Slot<'a> {
    client: RelayClient,
    secret: MailboxSecret,
    key: &'a MarkKey,
}

/// What a relay says that a slot holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Content {
    /// Nothing. The relay may have lost a copy, or a mark.
    Empty,
    /// The copy with this number.
    Copy(u64),
    /// A mark that is authentic.
    Marked(Mark),
    /// Something that neither home has written.
    Forged,
}

/// The result of a write that the relay has answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Swap {
    /// The slot holds our bytes.
    Won,
    /// It held something else than we expected, and still does.
    Lost,
}

impl<'a> Slot<'a> {
    /// The slot of the move with this key, at the client's relay. It contacts nobody yet.
    #[must_use]
    pub fn new(client: RelayClient, key: &'a MarkKey) -> Self {
        Self {
            secret: key.mailbox_secret(client.url()),
            client,
            key,
        }
    }

    /// Asks what the slot holds, without downloading a copy.
    pub async fn look(&self) -> Result<Content, Failure> {
        let version = self.client.fetch_backup_version(&self.secret).await;
        match version.map_err(|error| self.failure(&error))? {
            BackupVersion::NONE => Ok(Content::Empty),
            MARK_VERSION => {
                let mark = self
                    .fetch()
                    .await?
                    .and_then(|bytes| self.key.verify(&bytes));
                Ok(mark.map_or(Content::Forged, Content::Marked))
            }
            BackupVersion(number) => {
                Ok(u64::try_from(number).map_or(Content::Forged, Content::Copy))
            }
        }
    }

    /// Downloads the copy or the mark, if there is one.
    pub async fn fetch(&self) -> Result<Option<Vec<u8>>, Failure> {
        let bytes = self.client.fetch_backup(&self.secret).await;
        bytes.map_err(|error| self.failure(&error))
    }

    /// Stores the copy with this `number`. `replaced` is 0, unless an older program has stored an
    /// earlier one.
    pub async fn put_copy(
        &self,
        replaced: u64,
        number: u64,
        copy: Vec<u8>,
    ) -> Result<Swap, Failure> {
        self.swap(replaced, BackupVersion(number.into()), copy)
            .await
    }

    /// Stores a mark in place of the copy with this number. A relay takes any write into an empty
    /// slot, so the caller must just have seen that copy there.
    pub async fn put_mark(&self, replaced: u64, mark: Mark) -> Result<Swap, Failure> {
        self.swap(replaced, MARK_VERSION, self.key.sign(mark)).await
    }

    async fn swap(
        &self,
        replaced: u64,
        version: BackupVersion,
        bytes: Vec<u8>,
    ) -> Result<Swap, Failure> {
        let expected = BackupVersion(replaced.into());
        match self
            .client
            .put_backup(&self.secret, expected, version, bytes)
            .await
        {
            Ok(()) => Ok(Swap::Won),
            Err(RelayError::Refused {
                code: ProblemCode::Over,
                ..
            }) => Ok(Swap::Lost),
            Err(error) => Err(self.failure(&error)),
        }
    }

    fn failure(&self, error: &RelayError) -> Failure {
        error.to_failure(self.client.url())
    }
}
