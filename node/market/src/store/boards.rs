//! The boards: each origin's notices, and the one listing that readers see of them.
//!
//! A wish is listed while the copy of any of its origins is open, and only an origin's own closing
//! ends its copy. Of a seller's offers and withdrawals of one name, the latest counts, whichever
//! origin brought it. What ended a message is kept until that message would have expired, which for
//! a seller means the longest life of any offer.

use allod_core::market::json::{BoardPage, PAGE_MAX};
use allod_protocol::model::{
    codec::Coded,
    market::{Board, IntentId, MarketUrl},
};
use data_encoding::HEXLOWER;
use rusqlite::{Params, params};

use super::{
    boxes::item,
    ledger::{Ledger, millis, registered},
};
use crate::{
    limits::{
        GONE_KEPT, NAMES_A_BOARD, OFFERS_A_BOARD, ORIGINS_A_SHARE, VERSIONS_A_NAME,
        WEIGHT_MIN_BYTES, weight,
    },
    notice::{Content, Entry, Notice, Statement},
    quota::Address,
    refusal::{Answer, Refusal},
};

/// A notice of a slot: its position, origin, rank, id, end of keeping, and whether it is more than
/// remembered.
type Rival = (i64, String, i64, [u8; 16], i64, bool);

impl Ledger {
    /// Takes an offer or a withdrawal that was posted here.
    pub(crate) fn post_offer(&mut self, entry: &Entry, body: &[u8], from: Address) -> Answer<()> {
        let notice = self.sign(entry.board.to_string(), Content::Post(body.to_vec()));
        if self.take(&notice, entry, None)? {
            self.daily.bytes.charge(from, weight(body), self.now())?;
        }
        Ok(())
    }

    /// Stores a notice that a linked market brought, or one of our own. Returns whether it is new.
    pub(crate) fn take(
        &mut self,
        notice: &Notice,
        entry: &Entry,
        via: Option<&MarketUrl>,
    ) -> Answer<bool> {
        let board = &notice.statement.board;
        let origin = notice.statement.origin.as_str();
        let now = self.now();
        entry.check_not_ahead(now)?;
        self.check_entry_not_banned(entry, origin)?;
        let rivals = "SELECT seq, origin, rank, id, kept_until, signed IS NOT NULL FROM notices WHERE board = ? AND slot = ?";
        let mut rivals: Vec<Rival> = self.rows(rivals, params![board, entry.slot])?;
        rivals.retain(|rival| entry.seller.is_some() || rival.1 == origin);
        let standing = |rival: &Rival| (rival.2, rival.3).cmp(&(entry.rank, entry.id));

        // An expired message still ends an earlier one that would outlive it.
        if rivals.iter().any(|rival| standing(rival).is_gt())
            || (entry.kept_until() <= now && rivals.is_empty())
        {
            return Err(Refusal::Over);
        }

        if rivals
            .iter()
            .any(|rival| standing(rival).is_eq() && rival.1 == origin && rival.5)
        {
            return Ok(false);
        }

        let mut kept_until = millis(entry.kept_until());
        let mut replaces = false;
        for rival in rivals
            .iter()
            .filter(|rival| standing(rival).is_lt() || rival.1 == origin)
        {
            kept_until = kept_until.max(rival.4);
            replaces = true;
            self.run("DELETE FROM notices WHERE seq = ?", [rival.0])?;
        }

        let signed = notice.encode();
        // A notice also bears the rows by which readers learn that its forerunners are gone.
        let gone =
            "SELECT count(*) FROM listings WHERE board = ? AND slot = ? AND is_gone AND until > ?";
        let gone = self.number(gone, params![board, entry.slot, millis(now)])?;
        if entry.is_open() {
            VERSIONS_A_NAME.allows(gone + 1)?;
        }

        let weight = signed.len() + (1 + gone as usize) * WEIGHT_MIN_BYTES;
        // What ends a held message needs no room, and a wish of our own had its room when it was
        // posted.
        if (entry.is_open() || !replaces) && (via.is_some() || entry.seller.is_some()) {
            self.check_room()?;
            via.map_or(Ok(()), |via| self.check_share(via, origin, weight as u64))?;
        }

        self.check_seller(entry, rivals.is_empty())?;
        let (domain, key) = entry
            .seller
            .as_ref()
            .map(|claim| (claim.domain.as_str(), claim.key))
            .unzip();
        let seq = self.next_seq()?;
        let via = via.unwrap_or(&self.url).as_str();
        let until = millis(entry.until);
        let slot = entry.slot;
        let id = entry.id;
        let rank = entry.rank;
        let owner = domain.map(registered);
        let weight = weight as i64;
        let row = params![
            seq, board, slot, origin, via, id, rank, until, kept_until, domain, owner, key, weight,
            signed
        ];
        self.run(
            "INSERT INTO notices VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
            row,
        )?;
        self.relist(board, entry.slot)?;
        self.news.notify_one();
        Ok(true)
    }

    /// Reads one page of a board. A cursor holds a position, and the day on which its reader was
    /// last up to date.
    pub(crate) fn board(&mut self, board: &Board, after: &str, by: Address) -> Answer<BoardPage> {
        self.reads.check(by, 0, self.now())?;
        let known = self
            .positions::<2>(after)?
            .filter(|[_, day]| *day >= self.today() - 1);
        let [mut seq, mut day] = known.unwrap_or([0, self.today()]);
        let listed = format!(
            "SELECT seq, id, iif(is_gone, NULL, (SELECT signed FROM notices WHERE board = listings.board
                AND slot = listings.slot AND rank % 2 = 0 AND signed IS NOT NULL))
            FROM listings WHERE board = ? AND seq > ? AND until > ? {} ORDER BY seq LIMIT {}",
            if known.is_some() { "" } else { "AND NOT is_gone" },
            PAGE_MAX + 1
        );
        let listed: Vec<(i64, [u8; 16], Option<Vec<u8>>)> =
            self.rows(&listed, params![board.to_string(), seq, millis(self.now())])?;
        let restarted = known.is_none() && !after.is_empty();
        let mut page = BoardPage {
            more: listed.len() > PAGE_MAX,
            restarted,
            ..BoardPage::default()
        };

        for (position, id, signed) in listed.into_iter().take(PAGE_MAX) {
            seq = position;
            match signed
                .and_then(|signed| Notice::decode(&signed).ok())
                .map(|notice| notice.statement.content)
            {
                Some(Content::Post(body)) => page.items.push(item(id, &body)),
                _ => page.gone.push(HEXLOWER.encode(&id)),
            }
        }

        if !page.more {
            // A first page leaves out what is gone, and the next need not bring it.
            let last = self.number(
                "SELECT max(seq) FROM listings WHERE board = ?",
                [board.to_string()],
            )?;
            seq = seq.max(last.cast_signed());
            day = self.today();
        }

        self.count_read(by, page.items.iter(), page.gone.len());
        Ok(BoardPage {
            next: self.cursor(&[seq, day]),
            ..page
        })
    }

    pub(super) fn sign(&self, board: String, content: Content) -> Notice {
        Statement {
            origin: self.url.clone(),
            key: self.key.public().to_bytes(),
            board,
            content,
        }
        .signed(&self.key)
    }

    /// Takes the open notices that a condition selects off their boards. Returns how many there
    /// were.
    pub(super) fn remove(&self, condition: &str, values: impl Params) -> Answer<usize> {
        let open = format!(
            "SELECT seq, board, slot FROM notices WHERE rank % 2 = 0 AND signed IS NOT NULL AND {condition}"
        );
        let open: Vec<(i64, String, [u8; 16])> = self.rows(&open, values)?;
        for (seq, board, slot) in &open {
            self.run(
                "UPDATE notices SET signed = NULL, weight = ? WHERE seq = ?",
                [WEIGHT_MIN_BYTES as i64, *seq],
            )?;
            self.relist(board, *slot)?;
        }
        Ok(open.len())
    }

    /// Makes the listing of a slot follow its notices.
    fn relist(&self, board: &str, slot: [u8; 16]) -> Answer<()> {
        let open = "SELECT id, until FROM notices WHERE board = ? AND slot = ? AND rank % 2 = 0 AND signed IS NOT NULL";
        let open: Option<([u8; 16], i64)> = self.rows(open, params![board, slot])?.pop();
        let listed = "SELECT seq, id FROM listings WHERE board = ? AND slot = ? AND NOT is_gone";
        let listed: Option<(i64, [u8; 16])> = self.rows(listed, params![board, slot])?.pop();
        if open.map(|open| open.0) == listed.map(|listed| listed.1) {
            return Ok(());
        }

        if let Some((seq, _)) = listed {
            let gone =
                "UPDATE listings SET seq = ?, is_gone = TRUE, until = min(until, ?) WHERE seq = ?";
            self.run(
                gone,
                [self.next_seq()?, millis(self.now().after(GONE_KEPT)), seq],
            )?;
        }

        if let Some((id, until)) = open {
            let row = params![self.next_seq()?, board, slot, id, until];
            self.run(
                "INSERT OR REPLACE INTO listings VALUES (?, ?, ?, ?, FALSE, ?)",
                row,
            )?;
        }
        Ok(())
    }

    fn check_entry_not_banned(&self, entry: &Entry, origin: &str) -> Answer<()> {
        self.check_not_banned(origin)?;
        match &entry.seller {
            Some(claim) => self.check_domain_not_banned(&claim.domain),
            None if entry.is_open() => self.check_not_banned(&IntentId::from(entry.id).long()),
            None => Ok(()),
        }
    }

    /// The proof comes last, so that no site is asked about a message that would be refused anyway.
    fn check_seller(&self, entry: &Entry, is_new_name: bool) -> Answer<()> {
        let Some(claim) = &entry.seller else {
            return Ok(());
        };

        let others = "SELECT count(DISTINCT slot),
                count(DISTINCT iif(rank % 2 = 0 AND signed IS NOT NULL AND until > ?, slot, NULL))
            FROM notices WHERE registered = ? AND board = ? AND slot != ?";
        let values = params![
            millis(self.now()),
            registered(&claim.domain),
            entry.board.to_string(),
            entry.slot
        ];
        let (names, open): (i64, i64) = self.rows(others, values)?.pop().unwrap_or_default();
        if entry.is_open() {
            OFFERS_A_BOARD.allows(open.cast_unsigned() + 1)?;
        }
        if is_new_name {
            NAMES_A_BOARD.allows(names.cast_unsigned() + 1)?;
        }
        self.check_proven(claim)
    }

    /// Keeps a linked market, an origin, and all other markets together within their shares of the
    /// size.
    fn check_share(&self, via: &MarketUrl, origin: &str, weight: u64) -> Answer<()> {
        let all = self.size_max_bytes / 2;
        let of_link = all / self.number("SELECT count(*) FROM links", [])?.max(1);
        let fits = |condition, name, most| -> Answer<bool> {
            Ok(self.number(
                &format!("SELECT sum(weight) FROM usage WHERE {condition} ?"),
                [name],
            )? + weight
                <= most)
        };
        let is_within = fits("origin =", origin, of_link / ORIGINS_A_SHARE)?
            && fits("via =", via.as_str(), of_link)?
            && fits("via !=", self.url.as_str(), all)?;
        if is_within {
            Ok(())
        } else {
            Err(Refusal::FULL)
        }
    }
}
