//! The relays that the operator has named, how far each has been read, and the pages that they read
//! here.
//!
//! A link without a state is one that the operator has just named or reset. Its former task may
//! still run for a moment, and writes nothing to it.

use allod_protocol::model::relay::{Board, RelayUrl};
use rusqlite::params;
use strum::{EnumString, IntoStaticStr};

use super::ledger::{Ledger, to_sql_millis};
use crate::{
    catch_up::NoticePage,
    config::BoardFilter,
    limits::{GAP_PAUSE, LINKS_MAX, NOTICES_A_PAGE, ORIGINS_A_LINK, ROWS_A_PAGE},
    refusal::RequestResult,
};

/// Another relay that the operator has named.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    pub relay: RelayUrl,
    /// `None` until the running relay has tried it.
    pub state: Option<LinkState>,
}

/// How the last attempt to reach a linked relay ended.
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
    /// Adds a link, or resets it. Returns `false` if there are too many.
    pub(crate) fn add_link(&self, url: &RelayUrl) -> RequestResult<bool> {
        let other_links =
            self.query_number("SELECT count(*) FROM links WHERE url != ?", [url.as_str()])?;
        if other_links >= LINKS_MAX as u64 {
            return Ok(false);
        }

        self.execute(
            "INSERT INTO links VALUES (?, NULL, '') ON CONFLICT DO UPDATE SET state = NULL",
            [url.as_str()],
        )?;
        Ok(true)
    }

    /// Removes the link to a relay, and returns whether there was one.
    pub(crate) fn remove_link(&self, url: &RelayUrl) -> RequestResult<bool> {
        Ok(self.execute("DELETE FROM links WHERE url = ?", [url.as_str()])? > 0)
    }

    pub(crate) fn links(&self) -> RequestResult<Vec<Link>> {
        let rows: Vec<(String, Option<String>)> =
            self.query_rows("SELECT url, state FROM links", [])?;
        let links = rows.into_iter().filter_map(|(url, state)| {
            Some(Link {
                relay: url.try_into().ok()?,
                state: state.as_deref().and_then(LinkState::parse),
            })
        });
        Ok(links.collect())
    }

    /// Resets every link's state at the start, and also its cursor if the relay now carries other
    /// boards than in its last run. Returns the boards that have notices, and the last allocated
    /// position.
    pub(crate) fn reset_links(&self, carried: &BoardFilter) -> RequestResult<(Vec<String>, i64)> {
        let countries = carried.countries.iter().map(|country| country.as_str());
        let categories = carried.categories.iter().map(|category| category.as_str());
        let filter: String = countries.chain(categories).collect();

        let sql = "UPDATE relay SET carried = ?1 WHERE carried != ?1";
        let has_changed = self.execute(sql, [filter])? > 0;
        self.execute(
            "UPDATE links SET state = NULL, cursor = iif(?, '', cursor)",
            [has_changed],
        )?;

        let boards = self.query_column("SELECT DISTINCT board FROM notices", [])?;
        Ok((boards, self.last_seq()?))
    }

    /// Returns the URLs of all links, and of those that are new or reset and so need a new task. It
    /// sets the state of the latter to `trying`.
    pub(crate) fn poll_links(&self) -> RequestResult<(Vec<RelayUrl>, Vec<RelayUrl>)> {
        let query_urls = |sql| -> RequestResult<Vec<RelayUrl>> {
            let urls: Vec<String> = self.query_column(sql, [])?;
            Ok(urls
                .into_iter()
                .filter_map(|url| url.try_into().ok())
                .collect())
        };

        let all = query_urls("SELECT url FROM links")?;
        let added =
            query_urls("UPDATE links SET state = 'trying' WHERE state IS NULL RETURNING url")?;
        Ok((all, added))
    }

    /// Stores a link's state, unless the operator has reset the link meanwhile.
    pub(crate) fn set_link_state(&self, url: &RelayUrl, state: LinkState) -> RequestResult<()> {
        let sql = "UPDATE links SET state = ? WHERE url = ? AND state IS NOT NULL";
        self.execute(sql, [state.as_str(), url.as_str()])?;
        Ok(())
    }

    /// How far a linked relay has been read. It is empty at the start.
    pub(crate) fn link_cursor(&self, url: &RelayUrl) -> RequestResult<String> {
        Ok(self
            .query_value("SELECT cursor FROM links WHERE url = ?", [url.as_str()])?
            .unwrap_or_default())
    }

    /// Moves the cursor of the link `via` from `after` to `next`. For each origin whose notices on
    /// that page were deferred it records a gap, so that they are read again later from `after`.
    pub(crate) fn advance_cursor(
        &self,
        via: &RelayUrl,
        after: &str,
        next: &str,
        deferred_origins: &[RelayUrl],
    ) -> RequestResult<()> {
        let via = via.as_str();
        let due = to_sql_millis(self.now().after(GAP_PAUSE.0));
        let sql = "UPDATE links SET cursor = ? WHERE url = ? AND cursor = ?";
        if self.execute(sql, [next, via, after])? == 0 {
            // The operator has reset or removed the link meanwhile.
            return Ok(());
        }

        for origin in deferred_origins {
            if self.query_number("SELECT count(*) FROM gaps WHERE via = ?", [via])? < ORIGINS_A_LINK
            {
                self.execute(
                    "INSERT OR IGNORE INTO gaps VALUES (?, ?, ?, 0, ?)",
                    params![via, origin.as_str(), after, due],
                )?;
            }
        }
        Ok(())
    }

    /// The most overdue gap of the link `via`, if any is due: the origin whose deferred notices
    /// must be read again, and the cursor from which to read.
    pub(crate) fn next_due_gap(&self, via: &RelayUrl) -> RequestResult<Option<(RelayUrl, String)>> {
        let sql = "SELECT origin, cursor FROM gaps WHERE via = ? AND due <= ? ORDER BY due LIMIT 1";
        let values = params![via.as_str(), to_sql_millis(self.now())];
        let Some((origin, cursor)) = self.query_rows::<(String, String)>(sql, values)?.pop() else {
            return Ok(None);
        };
        Ok(RelayUrl::try_from(origin)
            .ok()
            .map(|origin| (origin, cursor)))
    }

    /// Records the outcome of reading an origin's deferred notices again. If `remaining` is `None`
    /// the gap is deleted. Otherwise it is retried from that cursor, after a pause that doubles
    /// each time.
    pub(crate) fn update_gap(
        &self,
        via: &RelayUrl,
        origin: &RelayUrl,
        remaining: Option<String>,
    ) -> RequestResult<()> {
        let via = via.as_str();
        let origin = origin.as_str();
        let Some(cursor) = remaining else {
            self.execute(
                "DELETE FROM gaps WHERE via = ? AND origin = ?",
                [via, origin],
            )?;
            return Ok(());
        };

        let sql = "SELECT tries FROM gaps WHERE via = ? AND origin = ?";
        // The cap keeps the power of two from overflowing.
        let tries = self.query_number(sql, [via, origin])?.min(20) as u32 + 1;
        let (first_pause, longest_pause) = GAP_PAUSE;
        let pause = (first_pause * 2_u32.pow(tries)).min(longest_pause);
        let due = to_sql_millis(self.now().after(pause));

        let sql = "UPDATE gaps SET cursor = ?, tries = ?, due = ? WHERE via = ? AND origin = ?";
        self.execute(sql, params![cursor, tries, due, via, origin])?;
        Ok(())
    }

    /// Reads the page of notices after a cursor for the linked relay `asker`, of the boards in
    /// `filter` and optionally of one `origin`. Removed notices, and those that originate at
    /// `asker`, are skipped.
    pub(crate) fn read_notice_page(
        &self,
        after: &str,
        origin: Option<&RelayUrl>,
        filter: &BoardFilter,
        asker: &RelayUrl,
    ) -> RequestResult<NoticePage> {
        let [mut seq] = self.parse_cursor(after)?.unwrap_or([0]);
        let condition = if origin.is_some() {
            "origin = ?1"
        } else {
            "?1 IS NULL"
        };
        let sql = format!(
            "SELECT seq, board, origin != ?2 AND signed IS NOT NULL FROM notices
            WHERE {condition} AND seq > ?3 ORDER BY seq LIMIT {ROWS_A_PAGE}"
        );
        let values = params![origin.map(RelayUrl::as_str), asker.as_str(), seq];
        let rows: Vec<(i64, String, bool)> = self.query_rows(&sql, values)?;

        let mut notices = Vec::new();
        let mut more = rows.len() == ROWS_A_PAGE;
        for (position, board, is_shared) in rows {
            if notices.len() == NOTICES_A_PAGE {
                more = true;
                break;
            }

            seq = position;
            if is_shared && Board::parse(&board).is_some_and(|board| filter.includes(&board)) {
                let signed: Option<Vec<u8>> =
                    self.query_value("SELECT signed FROM notices WHERE seq = ?", [seq])?;
                notices.extend(signed.map(Into::into));
            }
        }

        Ok(NoticePage {
            relay: self.url.clone(),
            notices,
            next: self.format_cursor(&[seq]),
            more,
        })
    }

    /// The positions and boards of the notices after a position, with the bytes of those that are
    /// our own.
    pub(crate) fn notices_after(&self, seq: i64) -> RequestResult<Vec<NoticeRow>> {
        let sql = "SELECT seq, board, iif(origin = ?, signed, NULL) FROM notices \
            WHERE seq > ? ORDER BY seq LIMIT ?";
        self.query_rows(sql, params![self.url.as_str(), seq, ROWS_A_PAGE as i64])
    }
}

/// A notice's position, its board, and its bytes if it is our own.
type NoticeRow = (i64, String, Option<Vec<u8>>);
