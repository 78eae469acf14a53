//! The keys of other relays, as their own routes named them.

use allod_protocol::model::relay::RelayUrl;
use rusqlite::params;

use super::ledger::{Ledger, from_sql_millis, registered_name, to_sql_millis};
use crate::{
    limits::{ORIGINS_A_DOMAIN, ORIGINS_A_LINK, PROOF_FRESH},
    refusal::{Refusal, RequestResult},
};

/// What is known of another relay.
pub(crate) struct KnownOrigin {
    /// The bytes of its peer id.
    pub(crate) key: Option<Vec<u8>>,
    /// Whether it was asked lately.
    pub(crate) is_fresh: bool,
    pub(crate) is_linked: bool,
}

impl Ledger {
    /// Loads what is known of a relay, and refuses a banned one.
    pub(crate) fn load_origin(&self, url: &RelayUrl) -> RequestResult<KnownOrigin> {
        self.check_not_banned(url.as_str())?;

        let sql = "SELECT key, checked FROM origins WHERE url = ?";
        let row: Option<(Vec<u8>, i64)> = self.query_rows(sql, [url.as_str()])?.pop();
        let (key, checked_at) = row.unzip();
        let is_fresh =
            checked_at.is_some_and(|at| self.now().since(from_sql_millis(at)) < PROOF_FRESH);
        Ok(KnownOrigin {
            key,
            is_fresh,
            is_linked: self.is_linked(url)?,
        })
    }

    /// Stores or refreshes the key of the relay `url`, which we learned of through the link `via`.
    /// Each origin gets a share of our size, so one link and one domain may introduce only a
    /// limited number, unless the origin is itself linked.
    pub(crate) fn store_origin_key(
        &self,
        url: &RelayUrl,
        via: &RelayUrl,
        key: &[u8],
    ) -> RequestResult<()> {
        let now = to_sql_millis(self.now());
        let domain = registered_name(url.host());
        let sql = "UPDATE origins SET key = ?, checked = ? WHERE url = ?";
        let is_known = self.execute(sql, params![key, now, url.as_str()])? > 0;
        if is_known {
            return Ok(());
        }

        let link_origins =
            self.query_number("SELECT count(*) FROM origins WHERE via = ?", [via.as_str()])?;
        let sql = "SELECT count(*) FROM origins WHERE registered = ?";
        let has_capacity =
            link_origins < ORIGINS_A_LINK && self.query_number(sql, [domain])? < ORIGINS_A_DOMAIN;
        if !has_capacity && !self.is_linked(url)? {
            return Err(Refusal::Limit("origins"));
        }

        let row = params![url.as_str(), domain, via.as_str(), key, now];
        self.execute("INSERT INTO origins VALUES (?, ?, ?, ?, ?)", row)?;
        Ok(())
    }

    fn is_linked(&self, url: &RelayUrl) -> RequestResult<bool> {
        Ok(self.query_number("SELECT count(*) FROM links WHERE url = ?", [url.as_str()])? > 0)
    }
}
