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
    /// Loads what is known of a market, and refuses a banned one.
    pub(crate) fn origin(&self, url: &MarketUrl) -> Answer<Origin> {
        self.check_not_banned(url.as_str())?;

        let sql = "SELECT key, checked FROM origins WHERE url = ?";
        let row: Option<(Vec<u8>, i64)> = self.rows(sql, [url.as_str()])?.pop();
        let (key, checked_at) = row.unzip();
        let is_fresh = checked_at.is_some_and(|at| self.now().since(timestamp(at)) < PROOF_FRESH);
        Ok(Origin {
            key,
            is_fresh,
            is_linked: self.is_linked(url)?,
        })
    }

    /// Stores a market's key. Each origin gets a share of the size, so one link and one domain may
    /// bring only a few.
    pub(crate) fn note_origin(&self, url: &MarketUrl, via: &MarketUrl, key: &[u8]) -> Answer<()> {
        let now = millis(self.now());
        let domain = registered(url.host());
        let sql = "UPDATE origins SET key = ?, checked = ? WHERE url = ?";
        let is_known = self.run(sql, params![key, now, url.as_str()])? > 0;
        if is_known {
            return Ok(());
        }

        let link_origins =
            self.number("SELECT count(*) FROM origins WHERE via = ?", [via.as_str()])?;
        let sql = "SELECT count(*) FROM origins WHERE registered = ?";
        let has_capacity =
            link_origins < ORIGINS_A_LINK && self.number(sql, [domain])? < ORIGINS_A_DOMAIN;
        if !has_capacity && !self.is_linked(url)? {
            return Err(Refusal::Limit("origins"));
        }

        let row = params![url.as_str(), domain, via.as_str(), key, now];
        self.run("INSERT INTO origins VALUES (?, ?, ?, ?, ?)", row)?;
        Ok(())
    }

    fn is_linked(&self, url: &MarketUrl) -> Answer<bool> {
        Ok(self.number("SELECT count(*) FROM links WHERE url = ?", [url.as_str()])? > 0)
    }
}
