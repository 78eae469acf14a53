//! The boards: each origin's notices, and the one listing that readers see of them.
//!
//! A quote request is listed while its copy at any of its origins is open, and only an origin's own
//! closing ends its copy. Of a seller's offers and withdrawals of one name, the latest wins,
//! whichever origin brought it. A closing or a withdrawal is kept until the message that it ended
//! would have expired, which for a seller means the longest life of any offer.

use std::cmp::Ordering;

use allod_core::relay::json::{BoardPage, PAGE_MAX};
use allod_protocol::model::{
    codec::Coded,
    relay::{Board, QuoteRequestId, RelayUrl},
};
use data_encoding::HEXLOWER;
use rusqlite::{Params, params};

use super::{
    ledger::{Ledger, registered_name, to_sql_millis},
    mailboxes::encode_item,
};
use crate::{
    limits::{
        GONE_LISTED_FOR, NAMES_A_BOARD, OFFERS_A_BOARD, ORIGINS_A_SHARE, VERSIONS_A_NAME,
        WEIGHT_MIN_BYTES, weight,
    },
    notice::{BoardEntry, Content, Notice, Statement},
    quota::ClientAddress,
    refusal::{Refusal, RequestResult},
};

/// A stored notice that competes with a new one for its slot.
struct Rival {
    seq: i64,
    is_same_origin: bool,
    /// How it ranks against the new notice.
    standing: Ordering,
    retained_until: i64,
    /// It was taken off its board, and is only remembered.
    is_removed: bool,
}

impl Ledger {
    /// Signs and stores an offer or a withdrawal that was posted at this relay. The sender is
    /// charged only if it is new.
    pub(crate) fn post_offer(
        &mut self,
        entry: &BoardEntry,
        body: &[u8],
        from: ClientAddress,
    ) -> RequestResult<()> {
        let notice = self.sign_notice(entry.board.to_string(), Content::Post(body.to_vec()));
        if self.store_notice(&notice, entry, None)? {
            self.daily.bytes.charge(from, weight(body), self.now())?;
        }
        Ok(())
    }

    /// Stores a notice that the linked relay `via` brought, or one of our own, in place of those
    /// that it outranks, and updates the board's listing. Returns `true` if it is new, and `false`
    /// for a duplicate. It refuses a notice that is outranked, banned, over a limit or from an
    /// unverified seller.
    pub(crate) fn store_notice(
        &mut self,
        notice: &Notice,
        entry: &BoardEntry,
        via: Option<&RelayUrl>,
    ) -> RequestResult<bool> {
        let board = &notice.statement.board;
        let origin = notice.statement.origin.as_str();
        let now = self.now();
        entry.check_not_ahead(now)?;
        self.check_entry_not_banned(entry, origin)?;

        let rivals = self.load_rivals(board, origin, entry)?;
        let is_outranked = rivals.iter().any(|rival| rival.standing.is_gt());
        // An expired message still ends an earlier one that would outlive it.
        let is_obsolete = entry.retained_until() <= now && rivals.is_empty();
        if is_outranked || is_obsolete {
            return Err(Refusal::Ended);
        }

        let is_duplicate =
            |rival: &Rival| rival.standing.is_eq() && rival.is_same_origin && !rival.is_removed;
        if rivals.iter().any(is_duplicate) {
            return Ok(false);
        }

        let mut retained_until = to_sql_millis(entry.retained_until());
        let mut replaces = false;
        for rival in &rivals {
            if rival.standing.is_lt() || rival.is_same_origin {
                retained_until = retained_until.max(rival.retained_until);
                replaces = true;
                self.execute("DELETE FROM notices WHERE seq = ?", [rival.seq])?;
            }
        }

        // A notice's weight includes the rows that show readers that its predecessors are gone.
        let sql =
            "SELECT count(*) FROM listings WHERE board = ? AND slot = ? AND is_gone AND until > ?";
        let gone_count = self.query_number(sql, params![board, entry.slot, to_sql_millis(now)])?;
        if entry.is_open() {
            VERSIONS_A_NAME.check_total(gone_count + 1)?;
        }
        let signed = notice.encode();
        let weight = signed.len() + (1 + gone_count as usize) * WEIGHT_MIN_BYTES;

        // What ends a stored message needs no space, and a quote request of our own was checked
        // when it was posted.
        let ends_stored_message = !entry.is_open() && replaces;
        let is_own_quote_request = via.is_none() && entry.seller.is_none();
        if !ends_stored_message && !is_own_quote_request {
            self.require_free_space()?;
            if let Some(via) = via {
                self.check_share(via, origin, weight as u64)?;
            }
        }
        self.check_seller(entry, rivals.is_empty())?;

        let seller = entry.seller.as_ref();
        let domain = seller.map(|claim| claim.domain.as_str());
        let seq = self.next_seq()?;
        let row = params![
            seq,
            board,
            entry.slot,
            origin,
            via.unwrap_or(&self.url).as_str(),
            entry.id,
            entry.rank,
            to_sql_millis(entry.until),
            retained_until,
            domain,
            domain.map(registered_name),
            seller.map(|claim| claim.key),
            weight as i64,
            signed
        ];
        self.execute(
            "INSERT INTO notices VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
            row,
        )?;

        self.update_listing(board, entry.slot)?;
        self.news.notify_one();
        Ok(true)
    }

    /// Loads the stored notices that compete with a new entry for its slot, which is one quote
    /// request or one named offer of a seller. A seller's messages compete across origins, and
    /// those about a quote request only within one origin.
    fn load_rivals(
        &self,
        board: &str,
        origin: &str,
        entry: &BoardEntry,
    ) -> RequestResult<Vec<Rival>> {
        let sql = "SELECT seq, origin, rank, id, kept_until, signed IS NOT NULL FROM notices \
            WHERE board = ? AND slot = ?";
        let rows: Vec<(i64, String, i64, [u8; 16], i64, bool)> =
            self.query_rows(sql, params![board, entry.slot])?;

        let mut rivals = Vec::new();
        for (seq, rival_origin, rank, id, retained_until, has_body) in rows {
            let is_same_origin = rival_origin == origin;
            if entry.seller.is_some() || is_same_origin {
                rivals.push(Rival {
                    seq,
                    is_same_origin,
                    standing: (rank, id).cmp(&(entry.rank, entry.id)),
                    retained_until,
                    is_removed: !has_body,
                });
            }
        }
        Ok(rivals)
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
            match notice.map(|notice| notice.statement.content) {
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

    /// Makes a notice with this relay as its origin.
    pub(super) fn sign_notice(&self, board: String, content: Content) -> Notice {
        Statement {
            origin: self.url.clone(),
            key: self.key.public().to_bytes(),
            board,
            content,
        }
        .sign(&self.key)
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
            self.execute(
                "UPDATE notices SET signed = NULL, weight = ? WHERE seq = ?",
                [WEIGHT_MIN_BYTES as i64, *seq],
            )?;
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

    /// Refuses an entry whose origin, seller or quote request is banned. The closing of a banned
    /// quote request passes.
    fn check_entry_not_banned(&self, entry: &BoardEntry, origin: &str) -> RequestResult<()> {
        self.check_not_banned(origin)?;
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

    /// Refuses a notice of `weight` bytes if its origin, the link `via` that brought it, or all
    /// links together would exceed their share of this relay's size.
    fn check_share(&self, via: &RelayUrl, origin: &str, weight: u64) -> RequestResult<()> {
        let all_links_max = self.size_max_bytes / 2;
        let link_count = self.query_number("SELECT count(*) FROM links", [])?;
        let link_max = all_links_max / link_count.max(1);

        let shares = [
            ("origin =", origin, link_max / ORIGINS_A_SHARE),
            ("via =", via.as_str(), link_max),
            ("via !=", self.url.as_str(), all_links_max),
        ];
        for (condition, relay, max_bytes) in shares {
            let sql = format!("SELECT sum(weight) FROM usage WHERE {condition} ?");
            if self.query_number(&sql, [relay])? + weight > max_bytes {
                return Err(Refusal::FULL);
            }
        }
        Ok(())
    }
}
