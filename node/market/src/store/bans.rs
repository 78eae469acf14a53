//! What the operator has banned.

use std::fmt;

use allod_protocol::model::market::{IntentId, MarketUrl};

use super::ledger::Ledger;
use crate::refusal::{Answer, Refusal};

/// Something that a market neither shows nor takes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ban {
    /// The offers and quotes of this domain and of all below it.
    Domain(String),
    Wish(IntentId),
    /// All that was posted at this other market.
    Origin(MarketUrl),
}

impl fmt::Display for Ban {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Domain(domain) => domain.fmt(f),
            Self::Wish(id) => id.fmt(f),
            Self::Origin(url) => url.fmt(f),
        }
    }
}

/// The condition that selects the rows of a domain and of all below it.
const UNDER: &str = "(domain = ?1 OR substr(domain, -length(?1) - 1) = '.' || ?1)";

impl Ledger {
    /// Stores a ban, and removes what it covers. Returns how many messages that were.
    pub(crate) fn ban(&self, ban: &Ban) -> Answer<usize> {
        self.run("INSERT OR IGNORE INTO bans VALUES (?)", [ban.to_string()])?;
        match ban {
            Ban::Domain(domain) => {
                let offers = self.remove(UNDER, [domain])?;
                let quotes = self.run(&format!("DELETE FROM messages WHERE {UNDER}"), [domain])?;
                Ok(offers + quotes)
            }
            Ban::Wish(id) => {
                self.close_wish(*id.as_bytes())?;
                self.remove("domain IS NULL AND id = ?", [id.as_bytes()])
            }
            Ban::Origin(url) => self.remove("origin = ?", [url.as_str()]),
        }
    }

    /// Returns whether there was such a ban. The linked markets are read again, since they still
    /// have what it removed.
    pub(crate) fn lift(&self, ban: &Ban) -> Answer<bool> {
        let was_banned = self.run("DELETE FROM bans WHERE name = ?", [ban.to_string()])? > 0;
        self.run(
            "UPDATE links SET cursor = '', state = NULL WHERE ?",
            [was_banned],
        )?;
        Ok(was_banned)
    }

    pub(crate) fn bans(&self) -> Answer<Vec<String>> {
        self.column("SELECT name FROM bans", [])
    }

    /// The known wishes whose written ids begin with this text.
    pub(crate) fn wishes_beginning(&self, text: &str) -> Answer<Vec<IntentId>> {
        let Some(bytes) = IntentId::beginning(text) else {
            return Ok(Vec::new());
        };
        let sql = "SELECT DISTINCT id FROM notices \
            WHERE domain IS NULL AND substr(id, 1, length(?1)) = ?1";
        let ids: Vec<[u8; 16]> = self.column(sql, [bytes])?;
        let ids = ids.into_iter().map(IntentId::from);
        Ok(ids.filter(|id| id.long().starts_with(text)).collect())
    }

    /// Refuses a domain, a wish or a market, in its written form, if it is banned.
    pub(crate) fn check_not_banned(&self, name: &str) -> Answer<()> {
        if self.number("SELECT count(*) FROM bans WHERE name = ?", [name])? == 0 {
            Ok(())
        } else {
            Err(Refusal::Banned)
        }
    }

    /// Refuses a domain if it or any domain above it is banned.
    pub(super) fn check_domain_not_banned(&self, domain: &str) -> Answer<()> {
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
