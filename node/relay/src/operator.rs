//! What an operator does to a relay's home, whether the relay runs or not.

use std::{path::Path, sync::Arc};

use allod_platform::home;
use allod_protocol::model::relay::{QuoteRequestId, RelayUrl};

pub use crate::{
    error::RelayError,
    store::{Ban, Link, LinkState},
};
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
    ///
    /// # Errors
    /// [`RelayError::Itself`] for a ban of this relay's own address.
    pub fn ban(&mut self, ban: &Ban) -> Result<usize, RelayError> {
        if *ban == Ban::Origin(self.0.url.clone()) {
            return Err(RelayError::Itself);
        }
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

    /// Links with another relay. If it is linked already, the link is tried again at once.
    ///
    /// # Errors
    /// [`RelayError::Itself`] for this relay's own URL, and [`RelayError::TooManyLinks`] beyond
    /// [`LINKS_MAX`](crate::limits::LINKS_MAX).
    pub fn link(&mut self, url: &RelayUrl) -> Result<(), RelayError> {
        if *url == self.0.url {
            return Err(RelayError::Itself);
        }
        if self.in_transaction(|ledger| ledger.add_link(url))? {
            Ok(())
        } else {
            Err(RelayError::TooManyLinks)
        }
    }

    /// Ends a link, and returns whether there was one. The notices that it brought stay until they
    /// expire.
    pub fn unlink(&mut self, url: &RelayUrl) -> Result<bool, RelayError> {
        self.in_transaction(|ledger| ledger.remove_link(url))
    }

    /// The links, with the states that the relay last recorded.
    pub fn links(&self) -> Result<Vec<Link>, RelayError> {
        Ok(self.0.links()?)
    }

    /// Whether a relay runs from this home and listens for other relays. If not, no link carries
    /// anything.
    #[must_use]
    pub fn is_gossiping(home: &Path) -> bool {
        std::fs::File::open(home.join(GOSSIP_LOCK))
            .is_ok_and(|file| file.try_lock_shared().is_err())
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

/// The file in a home that is locked while its relay listens for other relays.
pub(crate) const GOSSIP_LOCK: &str = "gossip.lock";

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
