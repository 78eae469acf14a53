//! What an operator does to a relay's home, whether the relay runs or not.

use std::{path::Path, sync::Arc};

use allod_platform::home;
use allod_protocol::model::relay::{QuoteRequestId, RelayUrl};

pub use crate::{error::RelayError, store::Ban};
use crate::{
    limits::Allowance,
    outside::{Internet, Outside},
    refusal::RequestResult,
    store::{FILE, Ledger, PendingUpgrade},
};

/// A relay's home, opened beside the relay. A running relay follows each change within a second.
///
/// # Errors
/// Each method fails with [`RelayError::Database`] if the database can't be read or written.
pub struct Operator(Ledger);

impl Operator {
    /// Opens the database in a relay's home.
    ///
    /// # Errors
    /// [`RelayError::NoRelay`] if no relay has ever started from this home.
    pub fn open(home: &Path) -> Result<Self, RelayError> {
        reject_node_home(home)?;
        if let Some(pending) = PendingUpgrade::find(home)? {
            let _locked = home::Home::open(home)?;
            pending.run(home)?;
        }
        if !home.join(FILE).exists() {
            return Err(RelayError::NoRelay);
        }
        home::require_private(home)?;
        open_ledger(home, None, Arc::new(Internet)).map(Self)
    }

    /// Removes what is banned, and refuses it from now on. Returns how many messages were removed.
    pub fn ban(&mut self, ban: &Ban) -> Result<usize, RelayError> {
        self.in_transaction(|ledger| ledger.ban(ban))
    }

    /// Ends a ban. Returns whether there was one.
    pub fn lift_ban(&mut self, ban: &Ban) -> Result<bool, RelayError> {
        self.in_transaction(|ledger| ledger.lift_ban(ban))
    }

    /// Gives a company's key an allowance, in place of the one that it had.
    pub fn allow(&mut self, key: &[u8; 32], allowance: Allowance) -> Result<(), RelayError> {
        self.in_transaction(|ledger| ledger.allow(key, allowance))
    }

    /// Ends a key's allowance. Returns whether it had one.
    pub fn disallow(&mut self, key: &[u8; 32]) -> Result<bool, RelayError> {
        self.in_transaction(|ledger| ledger.disallow(key))
    }

    /// All allowances, in the order of their keys.
    pub fn allowances(&self) -> Result<Vec<([u8; 32], Allowance)>, RelayError> {
        Ok(self.0.allowances()?)
    }

    /// Declares the database restored from a backup, so that the owners of its mailboxes learn that
    /// messages may be lost. Returns the number of those mailboxes.
    pub fn restored(&mut self) -> Result<u64, RelayError> {
        self.in_transaction(Ledger::note_restore)
    }

    /// States that this copy of the database lacks nothing, so that the next start does not take it
    /// for a restore.
    pub fn moved(&mut self) -> Result<(), RelayError> {
        self.in_transaction(Ledger::adopt_file)
    }

    /// All bans, in their written forms.
    pub fn bans(&self) -> Result<Vec<String>, RelayError> {
        Ok(self.0.bans()?)
    }

    /// The quote requests on the boards whose written ids begin with this text.
    pub fn find_quote_requests_by_prefix(
        &self,
        text: &str,
    ) -> Result<Vec<QuoteRequestId>, RelayError> {
        Ok(self.0.find_quote_requests_by_prefix(text)?)
    }

    /// Runs work in a transaction of its own.
    fn in_transaction<T>(
        &mut self,
        work: impl FnOnce(&mut Ledger) -> RequestResult<T>,
    ) -> Result<T, RelayError> {
        self.0.begin()?;
        let outcome = self.0.with_savepoint(work);
        self.0.commit()?;
        Ok(outcome?)
    }
}

/// Fails if the directory is the home of a person's or a company's node.
pub(crate) fn reject_node_home(home: &Path) -> Result<(), RelayError> {
    let is_node_home = ["vault", home::SETTINGS_FILE, "store"]
        .iter()
        .any(|part| home.join(part).exists());
    if is_node_home {
        Err(RelayError::NodeHome)
    } else {
        Ok(())
    }
}

/// Opens a home's database. A new one is created for `url`.
pub(crate) fn open_ledger(
    home: &Path,
    url: Option<&RelayUrl>,
    outside: Arc<dyn Outside>,
) -> Result<Ledger, RelayError> {
    Ledger::open(home, url, outside)?.ok_or(RelayError::OtherFormat)
}
