//! Stores companies' cards, and hands them to whoever has scanned a code.
//!
//! Anybody can fetch a card and file it again, so only the time in a filing decides what it
//! replaces. A filing that needs no more room passes every limit, since it may withdraw a code.
//!
//! A restored company has lost the key that signs a withdrawal, but still has its counter. So each
//! card remembers its counter, whose secret withdraws it too.

use allod_platform::rng;
use allod_protocol::{
    model::{limits::CARD_RETENTION, relay::MailboxName},
    wire::card::{CardAddress, CardContent, Filing},
};
use rand_core::Rng as _;
use rusqlite::params;

use super::{
    ledger::{Ledger, from_sql_millis, to_sql_millis},
    passes::Caller,
};
use crate::{
    limits::{CARD_GRACE_BYTES, CLOCK_SKEW, DAY, RESTORED_CARD_LIFE, SHARD_SILENCE, weight},
    quota::ClientAddress,
    refusal::{Refusal, RequestResult},
};

/// What a filing says, with its number in the column `kind`.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum CardKind {
    Sealed = 0,
    Full = 1,
    Withdrawn = 2,
    /// Its counter has withdrawn it. The row has no body, and only keeps the card from returning.
    Lost = 3,
}

impl CardKind {
    const fn of(content: &CardContent) -> Self {
        match content {
            CardContent::Sealed(_) => Self::Sealed,
            CardContent::Full => Self::Full,
            CardContent::Withdrawn => Self::Withdrawn,
        }
    }

    const fn to_sql(self) -> i64 {
        self as i64
    }
}

/// The filing of one shard.
#[derive(Clone, Copy)]
struct StoredCard {
    row: i64,
    shard: u8,
    kind: i64,
    issued: i64,
    until: i64,
    weight: i64,
}

impl StoredCard {
    /// Whether it stays in spite of this filing. Of two with the same time, a withdrawal wins.
    fn outranks(&self, filing: &Filing) -> bool {
        let is_withdrawn = self.kind >= CardKind::Withdrawn.to_sql();
        let withdraws = filing.content == CardContent::Withdrawn;
        (self.issued, is_withdrawn) > (to_sql_millis(filing.issued), withdraws)
    }
}

impl Ledger {
    /// Files a card whose signature holds, and lets `mailbox` take openings. Returns whether that
    /// mailbox did not take them before. The secret of `counter` can withdraw the card.
    pub(crate) fn file_card(
        &mut self,
        mailbox: MailboxName,
        counter: Option<MailboxName>,
        caller: &Caller,
        filing: &Filing,
        body: &[u8],
    ) -> RequestResult<bool> {
        let now = self.now();
        if filing.issued > now.after(CLOCK_SKEW) {
            return Err(Refusal::Malformed("Its time is ahead."));
        }
        if filing.until <= now || filing.until > filing.issued.after(CARD_RETENTION) {
            return Err(Refusal::Malformed("It has expired, or lasts too long."));
        }

        let account = self.account_of(caller)?;
        let opening = self.with_savepoint(|ledger| ledger.open_for_openings(mailbox, account));
        let is_new = match opening {
            // Only a sealed card sends customers to the mailbox.
            Err(Refusal::Limit(_)) if CardKind::of(&filing.content) != CardKind::Sealed => false,
            outcome => outcome?,
        };

        // A repeat may be a stranger's, who must not become able to withdraw the card.
        if self.store_filing(account, filing, body)? {
            let CardAddress { key, name } = filing.address;
            let counter = counter.map(|counter| counter.0);
            let sql = "INSERT OR REPLACE INTO card_filers VALUES (?, ?, ?, ?, ?)";
            self.execute(sql, params![key, name, filing.shard, counter, mailbox.0])?;
        }
        Ok(is_new)
    }

    /// Withdraws the cards of these counters that were filed with another mailbox than `kept`. A
    /// later filing replaces a withdrawn card as usual.
    ///
    /// The counter of a card from format 4 is not known, so the name of its code is enough. A
    /// company that runs has replaced such a card within an hour.
    pub(crate) fn withdraw_lost_cards(
        &self,
        counters: &[MailboxName],
        kept: MailboxName,
        codes: &[[u8; 16]],
    ) -> RequestResult<()> {
        let lost = CardKind::Lost.to_sql();
        let withdrawn = CardKind::Withdrawn.to_sql();
        for counter in counters {
            let sql =
                "UPDATE cards SET kind = ?, body = x'' WHERE kind < ? AND (key, name, shard) IN
                (SELECT key, name, shard FROM card_filers WHERE counter = ? AND mailbox != ?)";
            self.execute(sql, params![lost, withdrawn, counter.0, kept.0])?;
        }

        for name in codes {
            let sql = "UPDATE cards SET kind = ?, body = x'' WHERE kind < ? AND name = ? AND NOT EXISTS
                (SELECT 1 FROM card_filers AS filer
                WHERE filer.key = cards.key AND filer.name = cards.name AND filer.shard = cards.shard)";
            self.execute(sql, params![lost, withdrawn, name])?;
        }
        Ok(())
    }

    /// Chooses the filing that a scanner gets. Shards that have fallen silent are passed over, and
    /// the others share the new customers.
    pub(crate) fn choose_card(&self, address: CardAddress) -> RequestResult<Vec<u8>> {
        let mut stored = self.load_cards(address)?;
        stored.retain(|card| card.kind != CardKind::Lost.to_sql());
        let Some(newest) = stored.first() else {
            return Err(Refusal::NotFound("No card is filed at this address."));
        };

        let heard_since = to_sql_millis(from_sql_millis(newest.issued).before(SHARD_SILENCE));
        let takes_customers = |card: &&StoredCard| {
            card.kind == CardKind::Sealed.to_sql() && card.issued >= heard_since
        };
        let sealed = Vec::from_iter(stored.iter().filter(takes_customers));
        let chosen = if newest.kind == CardKind::Withdrawn.to_sql() || sealed.is_empty() {
            newest
        } else {
            sealed[rng().next_u32() as usize % sealed.len()]
        };

        self.query_value("SELECT body FROM cards WHERE rowid = ?", [chosen.row])?
            .ok_or(Refusal::Fault(None))
    }

    /// Replaces the filing of the same shard. Returns `false` if that has the same bytes.
    fn store_filing(
        &mut self,
        account: ClientAddress,
        filing: &Filing,
        body: &[u8],
    ) -> RequestResult<bool> {
        let kind = CardKind::of(&filing.content);
        let stored = self.load_cards(filing.address)?;
        let mut replaced = stored.iter().find(|card| card.shard == filing.shard);
        if let Some(replaced) = replaced {
            if replaced.outranks(filing) {
                return Err(Refusal::LaterCard);
            }
            let sql = "SELECT count(*) FROM cards WHERE rowid = ? AND body = ?";
            if self.query_number(sql, params![replaced.row, body])? > 0 {
                return Ok(false);
            }
        }

        let mut weight = weight(body).cast_signed();
        if let Err(refusal) = self.charge_filing(account, filing, body, replaced.is_none()) {
            // A shard that has filed nothing here withdraws in the room of another.
            if replaced.is_none() && kind == CardKind::Withdrawn {
                replaced = stored.last().filter(|oldest| !oldest.outranks(filing));
            }
            // It keeps the weight that was admitted, so it can't grow step by step.
            weight = replaced
                .map(|replaced| replaced.weight)
                .filter(|admitted| weight <= admitted + CARD_GRACE_BYTES as i64)
                .ok_or(refusal)?;
            let card = (filing.address.key, filing.address.name, filing.shard, kind);
            self.daily.spare_filings.charge(card, 1, self.now())?;
        }

        let mut until = to_sql_millis(filing.until);
        if let Some(replaced) = replaced {
            self.execute("DELETE FROM cards WHERE rowid = ?", [replaced.row])?;
            // If it went first, anybody could file the card again that it has replaced.
            if kind != CardKind::Sealed {
                until = until.max(replaced.until);
            }
        }

        let row = params![
            filing.address.key,
            filing.address.name,
            filing.shard,
            kind.to_sql(),
            to_sql_millis(filing.issued),
            until,
            weight,
            body
        ];
        self.execute(
            "INSERT OR REPLACE INTO cards VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
            row,
        )?;
        Ok(true)
    }

    /// Counts a filing against the relay's size and its sender's daily limits.
    fn charge_filing(
        &mut self,
        account: ClientAddress,
        filing: &Filing,
        body: &[u8],
        is_new: bool,
    ) -> RequestResult<()> {
        let now = self.now();
        self.require_free_space()?;
        self.daily.bytes.check(account, weight(body), now)?;
        if is_new {
            // A busy day's invitations must not keep a code out.
            let is_lasting = filing.until > now.after(DAY);
            self.daily.cards.charge_for(account, is_lasting, 1, now)?;
        }
        self.daily.bytes.add(account, weight(body), now);
        Ok(())
    }

    /// The filings at an address that have not expired, newest first.
    fn load_cards(&self, address: CardAddress) -> RequestResult<Vec<StoredCard>> {
        let sql = "SELECT rowid, shard, kind, issued, until, weight FROM cards
            WHERE key = ? AND name = ? AND until > ? ORDER BY issued DESC, kind DESC";
        let values = params![address.key, address.name, to_sql_millis(self.now())];
        let rows: Vec<(i64, u8, i64, i64, i64, i64)> = self.query_rows(sql, values)?;

        let to_card = |(row, shard, kind, issued, until, weight)| StoredCard {
            row,
            shard,
            kind,
            issued,
            until,
            weight,
        };
        Ok(rows.into_iter().map(to_card).collect())
    }

    /// Lets the cards of a restored copy lapse soon, since their codes may have been withdrawn
    /// meanwhile. A company that runs files them again.
    pub(super) fn shorten_restored_cards(&self) -> RequestResult<()> {
        let until = to_sql_millis(self.now().after(RESTORED_CARD_LIFE));
        let sql = "UPDATE cards SET until = ?1 WHERE until > ?1 AND kind < ?2";
        self.execute(sql, [until, CardKind::Withdrawn.to_sql()])?;
        Ok(())
    }
}
