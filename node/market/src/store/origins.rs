//! The keys of other markets, as their own routes named them.

use allod_protocol::model::market::MarketUrl;
use rusqlite::params;

use super::ledger::{Ledger, millis, registered, timestamp};
use crate::{
    limits::{ORIGINS_A_DOMAIN, ORIGINS_A_LINK, PROOF_FRESH},
    refusal::{Answer, Refusal},
};

/// What is known of another market.
pub(crate) struct Origin {
    /// The bytes of its peer id.
    pub(crate) key: Option<Vec<u8>>,
    /// Whether it was asked lately.
    pub(crate) is_fresh: bool,
    pub(crate) is_linked: bool,
}

impl Ledger {
    /// Refuses a banned one.
    pub(crate) fn origin(&self, url: &MarketUrl) -> Answer<Origin> {
        self.check_not_banned(url.as_str())?;
        let known = self
            .rows::<(Vec<u8>, i64)>(
                "SELECT key, checked FROM origins WHERE url = ?",
                [url.as_str()],
            )?
            .pop();
        let is_fresh = known
            .as_ref()
            .is_some_and(|known| self.now().since(timestamp(known.1)) < PROOF_FRESH);
        Ok(Origin {
            key: known.map(|known| known.0),
            is_fresh,
            is_linked: self.is_linked(url)?,
        })
    }

    /// Notes a market's key. Each origin gets a share of the size, so one link and one domain may
    /// bring only a few.
    pub(crate) fn note_origin(&self, url: &MarketUrl, via: &MarketUrl, key: &[u8]) -> Answer<()> {
        let now = millis(self.now());
        let domain = registered(url.host());
        if self.run(
            "UPDATE origins SET key = ?, checked = ? WHERE url = ?",
            params![key, now, url.as_str()],
        )? > 0
        {
            return Ok(());
        }

        let has_room = self.number("SELECT count(*) FROM origins WHERE via = ?", [via.as_str()])?
            < ORIGINS_A_LINK
            && self.number(
                "SELECT count(*) FROM origins WHERE registered = ?",
                [domain],
            )? < ORIGINS_A_DOMAIN;
        if !has_room && !self.is_linked(url)? {
            return Err(Refusal::Limit("origins"));
        }

        let row = params![url.as_str(), domain, via.as_str(), key, now];
        self.run("INSERT INTO origins VALUES (?, ?, ?, ?, ?)", row)
            .map(drop)
    }

    fn is_linked(&self, url: &MarketUrl) -> Answer<bool> {
        Ok(self.number("SELECT count(*) FROM links WHERE url = ?", [url.as_str()])? > 0)
    }
}
