//! What the operator has banned.

use std::fmt;

use allod_protocol::model::relay::QuoteRequestId;

use super::ledger::Ledger;
use crate::refusal::{Refusal, RequestResult};

/// Something that a relay neither shows nor takes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ban {
    /// The offers and quotes of this domain and of all below it.
    Domain(String),
    QuoteRequest(QuoteRequestId),
}

impl fmt::Display for Ban {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Domain(domain) => domain.fmt(f),
            Self::QuoteRequest(id) => id.fmt(f),
        }
    }
}

/// The condition that selects the rows of a domain and of all below it.
const IN_DOMAIN: &str = "(domain = ?1 OR substr(domain, -length(?1) - 1) = '.' || ?1)";

impl Ledger {
    /// Stores a ban, and removes the messages that it covers. Returns how many were removed.
    pub(crate) fn ban(&self, ban: &Ban) -> RequestResult<usize> {
        self.execute("INSERT OR IGNORE INTO bans VALUES (?)", [ban.to_string()])?;
        match ban {
            Ban::Domain(domain) => {
                let offers = self.remove_notices(IN_DOMAIN, [domain])?;
                let quotes =
                    self.execute(&format!("DELETE FROM messages WHERE {IN_DOMAIN}"), [domain])?;
                Ok(offers + quotes)
            }
            Ban::QuoteRequest(id) => {
                self.close_quote_request(*id.as_bytes())?;
                self.remove_notices("domain IS NULL AND id = ?", [id.as_bytes()])
            }
        }
    }

    /// Removes a ban, and returns whether it existed.
    pub(crate) fn lift_ban(&self, ban: &Ban) -> RequestResult<bool> {
        Ok(self.execute("DELETE FROM bans WHERE name = ?", [ban.to_string()])? > 0)
    }

    pub(crate) fn bans(&self) -> RequestResult<Vec<String>> {
        self.query_column("SELECT name FROM bans", [])
    }

    /// The known quote requests whose written ids begin with this text.
    pub(crate) fn find_quote_requests_by_prefix(
        &self,
        text: &str,
    ) -> RequestResult<Vec<QuoteRequestId>> {
        let Some(bytes) = QuoteRequestId::parse_prefix(text) else {
            return Ok(Vec::new());
        };
        // Only a quote request's notice has no seller's domain.
        let sql = "SELECT DISTINCT id FROM notices \
            WHERE domain IS NULL AND substr(id, 1, length(?1)) = ?1";
        let ids: Vec<[u8; 16]> = self.query_column(sql, [bytes])?;
        let ids = ids.into_iter().map(QuoteRequestId::from);
        Ok(ids
            .filter(|id| id.to_full_string().starts_with(text))
            .collect())
    }

    /// Refuses a domain or a quote request, in its written form, if it is banned.
    pub(super) fn check_not_banned(&self, name: &str) -> RequestResult<()> {
        if self.query_number("SELECT count(*) FROM bans WHERE name = ?", [name])? == 0 {
            Ok(())
        } else {
            Err(Refusal::Banned)
        }
    }

    /// Refuses a domain if it or any domain above it is banned.
    pub(super) fn check_domain_not_banned(&self, domain: &str) -> RequestResult<()> {
        let mut name = domain;
        loop {
            self.check_not_banned(name)?;
            match name.split_once('.') {
                Some((_, parent)) => name = parent,
                None => return Ok(()),
            }
        }
    }
}
