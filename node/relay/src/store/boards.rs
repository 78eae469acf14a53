//! The boards: their notices, and the listing that readers see of them.
//!
//! A quote request is listed until its closing. Of a seller's offers and withdrawals of one name,
//! the latest wins. A closing or a withdrawal is kept until the message that it ended would have
//! expired, which for a seller means the longest life of any offer.

use std::cmp::Ordering;

use allod_protocol::model::{
    codec::Coded,
    relay::{Board, QuoteRequestId},
};
use allod_runtime::relay::json::{BoardPage, PAGE_MAX};
use data_encoding::HEXLOWER;
use rusqlite::{Params, params};

use super::{
    ledger::{Ledger, registered_name, to_sql_millis},
    mailboxes::encode_item,
};
use crate::{
    limits::{GONE_LISTED_FOR, NAMES_A_BOARD, OFFERS_A_BOARD, VERSIONS_A_NAME, weight},
    notice::{BoardEntry, Content, Notice},
    quota::ClientAddress,
    refusal::{Refusal, RequestResult},
};

/// A stored notice that competes with a new one for its slot.
struct Rival {
    seq: i64,
    /// How it ranks against the new notice.
    standing: Ordering,
    retained_until: i64,
    /// It was taken off its board, and is only remembered.
    is_removed: bool,
}

impl Ledger {
    /// Stores an offer or a withdrawal. The sender is charged only if it is new.
    pub(crate) fn post_offer(
        &mut self,
        entry: &BoardEntry,
        body: &[u8],
        from: ClientAddress,
    ) -> RequestResult<()> {
        let content = Content::Post(body.to_vec());
        let notice = Notice::new(self.url.clone(), entry.board.to_string(), content);
        if self.store_notice(&notice, entry)? {
            self.daily.bytes.charge(from, weight(body), self.now())?;
        }
        Ok(())
    }

    /// Stores a notice in place of those that it outranks, and updates the board's listing. Returns
    /// `true` if it is new, and `false` for a duplicate. It refuses a notice that is outranked,
    /// banned, over a limit or from an unverified seller.
    pub(super) fn store_notice(
        &mut self,
        notice: &Notice,
        entry: &BoardEntry,
    ) -> RequestResult<bool> {
        let board = entry.board.to_string();
        let now = self.now();
        entry.check_not_ahead(now)?;
        self.check_entry_not_banned(entry)?;

        let rivals = self.load_rivals(&board, entry)?;
        let is_outranked = rivals.iter().any(|rival| rival.standing.is_gt());
        // An expired message still ends an earlier one that would outlive it.
        let is_obsolete = entry.retained_until() <= now && rivals.is_empty();
        if is_outranked || is_obsolete {
            return Err(Refusal::Ended);
        }

        let is_duplicate = |rival: &Rival| rival.standing.is_eq() && !rival.is_removed;
        if rivals.iter().any(is_duplicate) {
            return Ok(false);
        }

        let mut retained_until = to_sql_millis(entry.retained_until());
        for rival in &rivals {
            retained_until = retained_until.max(rival.retained_until);
            self.execute("DELETE FROM notices WHERE seq = ?", [rival.seq])?;
        }

        if entry.is_open() {
            let sql = "SELECT count(*) FROM listings WHERE board = ? AND slot = ? AND is_gone AND until > ?";
            let gone_count =
                self.query_number(sql, params![board, entry.slot, to_sql_millis(now)])?;
            VERSIONS_A_NAME.check_total(gone_count + 1)?;
        }

        // What ends a stored message needs no space, and a quote request was checked when it was
        // posted.
        let ends_stored_message = !entry.is_open() && !rivals.is_empty();
        if !ends_stored_message && entry.seller.is_some() {
            self.require_free_space()?;
        }
        self.check_seller(entry, rivals.is_empty())?;

        let seller = entry.seller.as_ref();
        let domain = seller.map(|claim| claim.domain.as_str());
        let seq = self.next_seq()?;
        let row = params![
            seq,
            board,
            entry.slot,
            self.url.as_str(),
            self.url.as_str(),
            entry.id,
            entry.rank,
            to_sql_millis(entry.until),
            retained_until,
            domain,
            domain.map(registered_name),
            seller.map(|claim| claim.key),
            notice.encode()
        ];
        self.execute(
            "INSERT INTO notices VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 0, ?)",
            row,
        )?;

        self.update_listing(&board, entry.slot)?;
        Ok(true)
    }

    /// Takes the posts that came from other relays off the boards, since their closings and
    /// withdrawals can't reach this one. Only the database of an earlier program has any.
    ///
    /// A seller's rows stay until they expire, so that nobody can post an offer again that they
    /// have replaced or withdrawn.
    pub(crate) fn remove_copied_notices(&self) -> RequestResult<()> {
        // `usage` has a row for each origin, which spares a scan of all notices at each start.
        let is_copied = "origin IN (SELECT origin FROM usage WHERE origin != ?)";
        let removed = self.remove_notices(is_copied, [self.url.as_str()])?;
        if removed > 0 {
            tracing::warn!(
                removed,
                "the posts that came from other relays are taken off the boards"
            );
        }

        // A closing at another relay must not outrank the same quote request here.
        let sql = format!("DELETE FROM notices WHERE domain IS NULL AND {is_copied}");
        self.execute(&sql, [self.url.as_str()])?;
        // The ban of another relay's address covered only such posts.
        self.execute("DELETE FROM bans WHERE name LIKE '%://%'", [])?;
        Ok(())
    }

    /// Loads the stored notices that compete with a new entry for its slot, which is one quote
    /// request or one named offer of a seller.
    fn load_rivals(&self, board: &str, entry: &BoardEntry) -> RequestResult<Vec<Rival>> {
        let sql = "SELECT seq, rank, id, kept_until, signed IS NULL FROM notices \
            WHERE board = ? AND slot = ?";
        let rows: Vec<(i64, i64, [u8; 16], i64, bool)> =
            self.query_rows(sql, params![board, entry.slot])?;

        let rivals = rows
            .into_iter()
            .map(|(seq, rank, id, retained_until, is_removed)| Rival {
                seq,
                standing: (rank, id).cmp(&(entry.rank, entry.id)),
                retained_until,
                is_removed,
            });
        Ok(rivals.collect())
    }

    /// Reads the page of a board after the cursor `after`: new items, and the ids of those that are
    /// gone. A cursor holds a position, and the day on which its reader was last up to date. With
    /// an unknown cursor, or one from before yesterday, the reader starts over.
    pub(crate) fn read_board(
        &mut self,
        board: &Board,
        after: &str,
        by: ClientAddress,
    ) -> RequestResult<BoardPage> {
        // An amount of 0 refuses only a reader who is already over the limit.
        self.reads.check(by, 0, self.now())?;
        let cursor = self
            .parse_cursor::<2>(after)?
            .filter(|[_, day]| *day >= self.today() - 1);
        let [mut seq, mut day] = cursor.unwrap_or([0, self.today()]);

        let condition = if cursor.is_some() {
            ""
        } else {
            "AND NOT is_gone"
        };
        let limit = PAGE_MAX + 1;
        let sql = format!(
            "SELECT seq, id, iif(is_gone, NULL, (SELECT signed FROM notices WHERE board = listings.board
                AND slot = listings.slot AND rank % 2 = 0 AND signed IS NOT NULL))
            FROM listings WHERE board = ? AND seq > ? AND until > ? {condition} ORDER BY seq LIMIT {limit}"
        );
        let listed: Vec<(i64, [u8; 16], Option<Vec<u8>>)> = self.query_rows(
            &sql,
            params![board.to_string(), seq, to_sql_millis(self.now())],
        )?;

        let restarted = cursor.is_none() && !after.is_empty();
        let mut page = BoardPage {
            more: listed.len() > PAGE_MAX,
            restarted,
            ..BoardPage::default()
        };
        for (position, id, signed) in listed.into_iter().take(PAGE_MAX) {
            seq = position;
            let notice = signed.and_then(|signed| Notice::decode(&signed).ok());
            match notice.map(Notice::into_content) {
                Some(Content::Post(body)) => page.items.push(encode_item(id, &body)),
                _ => page.gone.push(HEXLOWER.encode(&id)),
            }
        }

        if !page.more {
            // A first page leaves out what is gone, and the next need not bring it.
            let last = self.query_number(
                "SELECT max(seq) FROM listings WHERE board = ?",
                [board.to_string()],
            )?;
            seq = seq.max(last.cast_signed());
            day = self.today();
        }

        self.count_read(by, page.items.iter(), page.gone.len());
        Ok(BoardPage {
            next: self.format_cursor(&[seq, day]),
            ..page
        })
    }

    /// Takes the quote requests and offers that the SQL `condition` selects off their boards, and
    /// returns how many there were. Their rows stay without a body. An even rank means a quote
    /// request or an offer.
    pub(super) fn remove_notices(
        &self,
        condition: &str,
        values: impl Params,
    ) -> RequestResult<usize> {
        let sql = format!(
            "SELECT seq, board, slot FROM notices \
                WHERE rank % 2 = 0 AND signed IS NOT NULL AND {condition}"
        );
        let open: Vec<(i64, String, [u8; 16])> = self.query_rows(&sql, values)?;
        for (seq, board, slot) in &open {
            self.execute("UPDATE notices SET signed = NULL WHERE seq = ?", [seq])?;
            self.update_listing(board, *slot)?;
        }
        Ok(open.len())
    }

    /// Updates what readers of a board see for one slot, after its notices have changed. The item
    /// that was listed is marked as gone, and the slot's open quote request or offer (even rank,
    /// with a body) is listed instead. Both get new positions, so that readers with a cursor see
    /// them.
    fn update_listing(&self, board: &str, slot: [u8; 16]) -> RequestResult<()> {
        let sql = "SELECT id, until FROM notices \
            WHERE board = ? AND slot = ? AND rank % 2 = 0 AND signed IS NOT NULL";
        let open: Option<([u8; 16], i64)> = self.query_rows(sql, params![board, slot])?.pop();
        let sql = "SELECT seq, id FROM listings WHERE board = ? AND slot = ? AND NOT is_gone";
        let listed: Option<(i64, [u8; 16])> = self.query_rows(sql, params![board, slot])?.pop();
        if open.map(|(id, _)| id) == listed.map(|(_, id)| id) {
            return Ok(());
        }

        if let Some((old_seq, _)) = listed {
            let sql =
                "UPDATE listings SET seq = ?, is_gone = TRUE, until = min(until, ?) WHERE seq = ?";
            let new_seq = self.next_seq()?;
            let until = to_sql_millis(self.now().after(GONE_LISTED_FOR));
            self.execute(sql, [new_seq, until, old_seq])?;
        }

        if let Some((id, until)) = open {
            let row = params![self.next_seq()?, board, slot, id, until];
            self.execute(
                "INSERT OR REPLACE INTO listings VALUES (?, ?, ?, ?, FALSE, ?)",
                row,
            )?;
        }
        Ok(())
    }

    /// Refuses an entry whose seller or quote request is banned. The closing of a banned quote
    /// request passes.
    fn check_entry_not_banned(&self, entry: &BoardEntry) -> RequestResult<()> {
        match &entry.seller {
            Some(claim) => self.check_domain_not_banned(&claim.domain),
            None if entry.is_open() => {
                self.check_not_banned(&QuoteRequestId::from(entry.id).to_full_string())
            }
            None => Ok(()),
        }
    }

    /// Checks the limits on a seller's open offers and offer names on a board, and that its domain
    /// has confirmed its key. That check comes last, so that no site is asked about a message that
    /// would be refused anyway. An entry without a seller passes.
    fn check_seller(&self, entry: &BoardEntry, is_new_name: bool) -> RequestResult<()> {
        let Some(claim) = &entry.seller else {
            return Ok(());
        };

        let sql = "SELECT count(DISTINCT slot),
                count(DISTINCT iif(rank % 2 = 0 AND signed IS NOT NULL AND until > ?, slot, NULL))
            FROM notices WHERE registered = ? AND board = ? AND slot != ?";
        let values = params![
            to_sql_millis(self.now()),
            registered_name(&claim.domain),
            entry.board.to_string(),
            entry.slot
        ];
        let (other_names, other_offers): (i64, i64) =
            self.query_rows(sql, values)?.pop().unwrap_or_default();

        if entry.is_open() {
            OFFERS_A_BOARD.check_total(other_offers.cast_unsigned() + 1)?;
        }
        if is_new_name {
            NAMES_A_BOARD.check_total(other_names.cast_unsigned() + 1)?;
        }
        self.check_proven(claim)
    }
}
