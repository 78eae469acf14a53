//! What an operator does to a market's home, whether the market runs or not.

use std::{path::Path, sync::Arc};

use allod_platform::home::{self, HomeError};
use allod_protocol::model::market::{MarketUrl, WishId};

pub use crate::store::{Ban, Link, LinkState};
use crate::{
    limits::Allowance,
    outside::{Internet, Outside},
    refusal::{Refusal, RequestResult},
    store::{FILE, Ledger},
};

/// Why a market did not start or go on, or an operator's command failed.
#[derive(Debug, thiserror::Error)]
pub enum MarketError {
    #[error(transparent)]
    Home(#[from] HomeError),
    #[error("the home is a person's or a company's")]
    NodeHome,
    #[error("no market has run from this home")]
    NoMarket,
    #[error("the home is that of the market {0}")]
    OtherUrl(MarketUrl),
    #[error("another version wrote the database")]
    OtherFormat,
    #[error("the database failed: {0}")]
    Database(String),
    #[error("cannot listen on {address}: {error}")]
    Listen {
        address: String,
        error: std::io::Error,
    },
    #[error("{0} is not a TCP multiaddr")]
    BadGossip(String),
    #[error("a market can't link with or ban itself")]
    Itself,
    #[error("the market has the most links already")]
    TooManyLinks,
}

impl From<Refusal> for MarketError {
    fn from(refusal: Refusal) -> Self {
        Self::Database(match refusal {
            Refusal::Fault(Some(code)) => format!("{code:?}"),
            Refusal::Limit(_) => std::io::Error::from(std::io::ErrorKind::StorageFull).to_string(),
            other => format!("{other:?}"),
        })
    }
}

/// A market's home, opened beside the market. A running market follows each change within a second.
///
/// # Errors
/// Each method fails with [`MarketError::Database`] if the database can't be read or written.
pub struct Operator(Ledger);

impl Operator {
    /// Opens the database in a market's home.
    ///
    /// # Errors
    /// [`MarketError::NoMarket`] if no market has ever started from this home.
    pub fn open(home: &Path) -> Result<Self, MarketError> {
        reject_node_home(home)?;
        if !home.join(FILE).exists() {
            return Err(MarketError::NoMarket);
        }
        home::require_private(home)?;
        open_ledger(home, None, Arc::new(Internet)).map(Self)
    }

    /// Removes what is banned, and refuses it from now on. Returns how many messages were removed.
    ///
    /// # Errors
    /// [`MarketError::Itself`] for a ban of this market's own address.
    pub fn ban(&mut self, ban: &Ban) -> Result<usize, MarketError> {
        if *ban == Ban::Origin(self.0.url.clone()) {
            return Err(MarketError::Itself);
        }
        self.in_transaction(|ledger| ledger.ban(ban))
    }

    /// Ends a ban. Returns whether there was one.
    pub fn lift_ban(&mut self, ban: &Ban) -> Result<bool, MarketError> {
        self.in_transaction(|ledger| ledger.lift_ban(ban))
    }

    /// Gives a company's key an allowance, in place of the one that it had.
    pub fn allow(&mut self, key: &[u8; 32], allowance: Allowance) -> Result<(), MarketError> {
        self.in_transaction(|ledger| ledger.allow(key, allowance))
    }

    /// Ends a key's allowance. Returns whether it had one.
    pub fn disallow(&mut self, key: &[u8; 32]) -> Result<bool, MarketError> {
        self.in_transaction(|ledger| ledger.disallow(key))
    }

    /// All allowances, in the order of their keys.
    pub fn allowances(&self) -> Result<Vec<([u8; 32], Allowance)>, MarketError> {
        Ok(self.0.allowances()?)
    }

    /// Declares the database restored from a backup, so that the owners of its boxes learn that
    /// messages may be lost. Returns the number of those boxes.
    pub fn restored(&mut self) -> Result<u64, MarketError> {
        self.in_transaction(Ledger::note_restore)
    }

    /// States that this copy of the database lacks nothing, so that the next start does not take it
    /// for a restore.
    pub fn moved(&mut self) -> Result<(), MarketError> {
        self.in_transaction(Ledger::adopt_file)
    }

    /// All bans, in their written forms.
    pub fn bans(&self) -> Result<Vec<String>, MarketError> {
        Ok(self.0.bans()?)
    }

    /// The wishes on the boards whose written ids begin with this text.
    pub fn find_wishes_by_prefix(&self, text: &str) -> Result<Vec<WishId>, MarketError> {
        Ok(self.0.find_wishes_by_prefix(text)?)
    }

    /// Links with another market. If it is linked already, the link is tried again at once.
    ///
    /// # Errors
    /// [`MarketError::Itself`] for this market's own URL, and [`MarketError::TooManyLinks`] beyond
    /// [`LINKS_MAX`](crate::limits::LINKS_MAX).
    pub fn link(&mut self, url: &MarketUrl) -> Result<(), MarketError> {
        if *url == self.0.url {
            return Err(MarketError::Itself);
        }
        if self.in_transaction(|ledger| ledger.add_link(url))? {
            Ok(())
        } else {
            Err(MarketError::TooManyLinks)
        }
    }

    /// Ends a link, and returns whether there was one. The notices that it brought stay until they
    /// expire.
    pub fn unlink(&mut self, url: &MarketUrl) -> Result<bool, MarketError> {
        self.in_transaction(|ledger| ledger.remove_link(url))
    }

    /// The links, with the states that the market last recorded.
    pub fn links(&self) -> Result<Vec<Link>, MarketError> {
        Ok(self.0.links()?)
    }

    /// Whether a market runs from this home and listens for other markets. If not, no link carries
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
    ) -> Result<T, MarketError> {
        self.0.begin()?;
        let outcome = self.0.with_savepoint(work);
        self.0.commit()?;
        Ok(outcome?)
    }
}

/// The file in a home that is locked while its market listens for other markets.
pub(crate) const GOSSIP_LOCK: &str = "gossip.lock";

/// Fails if the directory is the home of a person's or a company's node.
pub(crate) fn reject_node_home(home: &Path) -> Result<(), MarketError> {
    let is_node_home = ["vault", home::SETTINGS_FILE, "store"]
        .iter()
        .any(|part| home.join(part).exists());
    if is_node_home {
        Err(MarketError::NodeHome)
    } else {
        Ok(())
    }
}

/// Opens a home's database. A new one is created for `url`.
pub(crate) fn open_ledger(
    home: &Path,
    url: Option<&MarketUrl>,
    outside: Arc<dyn Outside>,
) -> Result<Ledger, MarketError> {
    Ledger::open(home, url, outside)
        .map_err(|error| MarketError::Database(error.to_string()))?
        .ok_or(MarketError::OtherFormat)
}
