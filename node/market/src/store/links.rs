//! The markets that the operator has named, how far each has been read, and the pages that they
//! read here.
//!
//! A link without a state is one that the operator has just named or reset. Its former task may
//! still run for a moment, and writes nothing to it.

use allod_protocol::model::market::{Board, MarketUrl};
use rusqlite::params;
use strum::{EnumString, IntoStaticStr};

use super::ledger::{Ledger, millis};
use crate::{
    catch_up::NoticePage,
    config::Carried,
    limits::{GAP_PAUSE, LINKS_MAX, NOTICES_A_PAGE, ORIGINS_A_LINK, ROWS_A_PAGE},
    refusal::Answer,
};

/// Another market that the operator has named.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    pub market: MarketUrl,
    /// `None` until the running market has tried it.
    pub state: Option<LinkState>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum LinkState {
    /// It is connected, and has answered.
    Linked,
    /// It proved its key, and then hung up: its operator has not named us.
    OneSided,
    /// Its routes or its gossip port do not answer, or it does not gossip.
    Unreachable,
}

impl LinkState {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// The case that a word names.
    #[must_use]
    pub fn parse(word: &str) -> Option<Self> {
        word.parse().ok()
    }
}

impl Ledger {
    /// Returns false if there are too many links.
    pub(crate) fn link(&self, url: &MarketUrl) -> Answer<bool> {
        if self.number("SELECT count(*) FROM links WHERE url != ?", [url.as_str()])?
            >= LINKS_MAX as u64
        {
            return Ok(false);
        }
        self.run(
            "INSERT INTO links VALUES (?, NULL, '') ON CONFLICT DO UPDATE SET state = NULL",
            [url.as_str()],
        )?;
        Ok(true)
    }

    pub(crate) fn unlink(&self, url: &MarketUrl) -> Answer<bool> {
        Ok(self.run("DELETE FROM links WHERE url = ?", [url.as_str()])? > 0)
    }

    pub(crate) fn links(&self) -> Answer<Vec<Link>> {
        let link = |(url, word): (String, Option<String>)| {
            Some(Link {
                market: url.try_into().ok()?,
                state: word.as_deref().and_then(LinkState::parse),
            })
        };
        Ok(self
            .rows("SELECT url, state FROM links", [])?
            .into_iter()
            .filter_map(link)
            .collect())
    }

    /// Resets every link's state, and its cursor if other boards are carried now. Returns the
    /// boards that have notices, and the last position.
    pub(crate) fn start_links(&self, carried: &Carried) -> Answer<(Vec<String>, i64)> {
        let categories = carried.categories.iter().map(|category| category.as_str());
        let carried = carried
            .countries
            .iter()
            .map(|country| country.as_str())
            .chain(categories)
            .collect::<String>();
        let is_other = self.run(
            "UPDATE market SET carried = ?1 WHERE carried != ?1",
            [carried],
        )? > 0;
        self.run(
            "UPDATE links SET state = NULL, cursor = iif(?, '', cursor)",
            [is_other],
        )?;
        Ok((
            self.column("SELECT DISTINCT board FROM notices", [])?,
            self.last_seq()?,
        ))
    }

    /// All links, and those that need a new task.
    pub(crate) fn follow_links(&self) -> Answer<(Vec<MarketUrl>, Vec<MarketUrl>)> {
        let urls = |sql| -> Answer<Vec<MarketUrl>> {
            Ok(self
                .column::<String>(sql, [])?
                .into_iter()
                .filter_map(|url| url.try_into().ok())
                .collect())
        };
        Ok((
            urls("SELECT url FROM links")?,
            urls("UPDATE links SET state = 'trying' WHERE state IS NULL RETURNING url")?,
        ))
    }

    pub(crate) fn note_link(&self, url: &MarketUrl, state: LinkState) -> Answer<()> {
        self.run(
            "UPDATE links SET state = ? WHERE url = ? AND state IS NOT NULL",
            [state.as_str(), url.as_str()],
        )
        .map(drop)
    }

    pub(crate) fn link_cursor(&self, url: &MarketUrl) -> Answer<String> {
        Ok(self
            .value("SELECT cursor FROM links WHERE url = ?", [url.as_str()])?
            .unwrap_or_default())
    }

    /// Moves a link's cursor past a page, and opens a gap before it for each origin that was put
    /// off.
    pub(crate) fn advance(
        &self,
        via: &MarketUrl,
        after: &str,
        next: &str,
        put_off: &[MarketUrl],
    ) -> Answer<()> {
        let via = via.as_str();
        let due = millis(self.now().after(GAP_PAUSE.0));
        if self.run(
            "UPDATE links SET cursor = ? WHERE url = ? AND cursor = ?",
            [next, via, after],
        )? == 0
        {
            return Ok(());
        }

        for origin in put_off {
            if self.number("SELECT count(*) FROM gaps WHERE via = ?", [via])? < ORIGINS_A_LINK {
                self.run(
                    "INSERT OR IGNORE INTO gaps VALUES (?, ?, ?, 0, ?)",
                    params![via, origin.as_str(), after, due],
                )?;
            }
        }
        Ok(())
    }

    /// An origin that is to be read again at this link, and from where.
    pub(crate) fn gap_due(&self, via: &MarketUrl) -> Answer<Option<(MarketUrl, String)>> {
        let due = "SELECT origin, cursor FROM gaps WHERE via = ? AND due <= ? ORDER BY due LIMIT 1";
        let due: Option<(String, String)> = self
            .rows(due, params![via.as_str(), millis(self.now())])?
            .pop();
        Ok(due.and_then(|(origin, cursor)| Some((origin.try_into().ok()?, cursor))))
    }

    /// Closes a gap, or keeps what is left of it for later.
    pub(crate) fn note_gap(
        &self,
        via: &MarketUrl,
        origin: &MarketUrl,
        left: Option<String>,
    ) -> Answer<()> {
        let via = via.as_str();
        let origin = origin.as_str();
        let Some(cursor) = left else {
            return self
                .run(
                    "DELETE FROM gaps WHERE via = ? AND origin = ?",
                    [via, origin],
                )
                .map(drop);
        };

        let tries = self
            .number(
                "SELECT tries FROM gaps WHERE via = ? AND origin = ?",
                [via, origin],
            )?
            .min(20) as u32
            + 1;
        let due = millis(
            self.now()
                .after((GAP_PAUSE.0 * 2_u32.pow(tries)).min(GAP_PAUSE.1)),
        );
        let later = "UPDATE gaps SET cursor = ?, tries = ?, due = ? WHERE via = ? AND origin = ?";
        self.run(later, params![cursor, tries, due, via, origin])
            .map(drop)
    }

    /// The notices after a cursor that a linked market wants. It gets none of its own back.
    pub(crate) fn page(
        &self,
        after: &str,
        of: Option<&MarketUrl>,
        wanted: &Carried,
        asker: &MarketUrl,
    ) -> Answer<NoticePage> {
        let [mut seq] = self.positions(after)?.unwrap_or([0]);
        let condition = if of.is_some() {
            "origin = ?1"
        } else {
            "?1 IS NULL"
        };
        let rows = format!(
            "SELECT seq, board, origin != ?2 AND signed IS NOT NULL FROM notices
            WHERE {condition} AND seq > ?3 ORDER BY seq LIMIT {ROWS_A_PAGE}"
        );
        let rows: Vec<(i64, String, bool)> = self.rows(
            &rows,
            params![of.map(MarketUrl::as_str), asker.as_str(), seq],
        )?;
        let mut notices = Vec::new();
        let mut more = rows.len() == ROWS_A_PAGE;

        for (position, board, is_shared) in rows {
            if notices.len() == NOTICES_A_PAGE {
                more = true;
                break;
            }

            seq = position;
            if is_shared && Board::parse(&board).is_some_and(|board| wanted.has(&board)) {
                notices.extend(
                    self.value::<Vec<u8>>("SELECT signed FROM notices WHERE seq = ?", [seq])?
                        .map(Into::into),
                );
            }
        }

        Ok(NoticePage {
            market: self.url.clone(),
            notices,
            next: self.cursor(&[seq]),
            more,
        })
    }

    /// The positions and boards of the notices after a position, with the bytes of those that are
    /// our own.
    pub(crate) fn stored_after(&self, seq: i64) -> Answer<Vec<Stored>> {
        let rows = "SELECT seq, board, iif(origin = ?, signed, NULL) FROM notices WHERE seq > ? ORDER BY seq LIMIT ?";
        self.rows(rows, params![self.url.as_str(), seq, ROWS_A_PAGE as i64])
    }
}

type Stored = (i64, String, Option<Vec<u8>>);
