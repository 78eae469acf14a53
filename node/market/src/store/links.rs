//! The markets that the operator has named.

use allod_protocol::model::market::MarketUrl;

use super::ledger::Ledger;
use crate::{limits::LINKS_MAX, refusal::Answer};

/// Another market that the operator has named.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    pub market: MarketUrl,
    /// `None` until the running market has tried it.
    pub state: Option<LinkState>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkState {
    /// It is connected, and has answered.
    Linked,
    /// It proved its key, and then hung up: its operator has not named us.
    OneSided,
    /// Its routes or its gossip port do not answer, or it does not gossip.
    Unreachable,
}

impl LinkState {
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Linked => "linked",
            Self::OneSided => "one_sided",
            Self::Unreachable => "unreachable",
        }
    }
}

impl Ledger {
    /// Returns false if there are too many links.
    pub(crate) fn link(&self, url: &MarketUrl) -> Answer<bool> {
        if self.number("SELECT count(*) FROM links WHERE url != ?", [url.as_str()])? >= LINKS_MAX as u64 {
            return Ok(false);
        }
        self.run("INSERT INTO links VALUES (?, NULL, '') ON CONFLICT DO UPDATE SET state = NULL", [url.as_str()])?;
        Ok(true)
    }

    pub(crate) fn unlink(&self, url: &MarketUrl) -> Answer<bool> {
        Ok(self.run("DELETE FROM links WHERE url = ?", [url.as_str()])? > 0)
    }

    pub(crate) fn links(&self) -> Answer<Vec<Link>> {
        let link = |(url, word): (String, Option<String>)| {
            let mut states = [LinkState::Linked, LinkState::OneSided, LinkState::Unreachable].into_iter();
            Some(Link { market: url.try_into().ok()?, state: states.find(|it| Some(it.as_str()) == word.as_deref()) })
        };
        Ok(self.rows("SELECT url, state FROM links", [])?.into_iter().filter_map(link).collect())
    }
}
