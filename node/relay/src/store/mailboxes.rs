//! Opens and closes mailboxes, and posts to them.

use allod_protocol::{
    model::{relay::MailboxName, time::Timestamp},
    wire::post::{Post, Quote},
};
use allod_runtime::relay::json::Item;
use data_encoding::{BASE64, HEXLOWER};
use rusqlite::params;

use super::ledger::{Ledger, registered_name, to_sql_millis};
use crate::{
    limits::{
        CHOICE_LIFE, MAILBOX_BYTES, QUOTE_GRACE, QUOTES_A_MAILBOX, QUOTES_A_QUOTE_REQUEST,
        RELAYED_GRACE_BYTES, SLOTS_A_MAILBOX, post_life, weight,
    },
    notice::seller_claim,
    quota::ClientAddress,
    refusal::{Refusal, RequestResult},
};

pub(super) const NO_MAILBOX: Refusal = Refusal::NotFound("No mailbox of this name is open here.");

/// The `read_day` of a mailbox that its owner has closed, and that takes quotes until the round
/// publishes the closing.
pub(super) const CLOSING: i64 = i64::MAX;

/// The kind of a stored message, with its number in the column `kind`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum MessageKind {
    Quote = 0,
    Choice = 1,
    Relayed = 2,
    /// A relayed message in the slot of a pass.
    Recall = 3,
    Opening = 4,
    /// The post of its owner in a mailbox for openings.
    Marker = 5,
}

impl MessageKind {
    pub(super) const fn to_sql(self) -> i64 {
        self as i64
    }
}

/// The message that occupies a slot.
pub(super) struct StoredMessage {
    pub(super) seq: i64,
    pub(super) id: [u8; 16],
    until: i64,
    pub(super) weight: i64,
}

impl Ledger {
    /// Opens a mailbox or renews it. Returns `true` if its owner must assume that messages were
    /// lost: the mailbox is new, or the database was restored since the owner last opened it.
    pub(crate) fn open_mailbox(
        &mut self,
        name: MailboxName,
        from: ClientAddress,
    ) -> RequestResult<bool> {
        let is_new = if self.touch(name, self.today())? {
            self.acknowledge_restore(name)?
        } else {
            self.create_mailbox(name, from)?;
            true
        };
        if is_new {
            self.watchers.wake(name);
        }
        Ok(is_new)
    }

    /// Opens or renews each mailbox, and returns those that a limit kept closed. If that is all of
    /// them, it refuses.
    pub(crate) fn open_mailboxes(
        &mut self,
        names: &[MailboxName],
        from: ClientAddress,
    ) -> RequestResult<Vec<MailboxName>> {
        let mut refused = Vec::new();
        for name in names {
            match self.open_mailbox(*name, from) {
                Ok(_) => {}
                Err(Refusal::Limit(_)) if refused.len() + 1 < names.len() => refused.push(*name),
                Err(refusal) => return Err(refusal),
            }
        }
        Ok(refused)
    }

    fn create_mailbox(&mut self, name: MailboxName, from: ClientAddress) -> RequestResult<()> {
        self.require_free_space()?;
        self.daily.mailboxes.charge(from, 1, self.now())?;
        self.insert_mailbox(name)
    }

    pub(super) fn insert_mailbox(&self, name: MailboxName) -> RequestResult<()> {
        self.execute(
            "INSERT OR REPLACE INTO mailboxes VALUES (?, ?)",
            params![name.0, self.today()],
        )?;
        Ok(())
    }

    /// Removes a mailbox with all that it holds, and closes its quote request. The mailbox of a
    /// listed quote request answers others as before until the round, or anybody could find the
    /// second of the closing by posting to it.
    pub(crate) fn close_mailbox(&mut self, name: MailboxName) -> RequestResult<()> {
        self.close_quote_request_by_mailbox(name)?;

        let sql = "SELECT count(*) FROM quote_requests WHERE mailbox = ? AND state = 'closing'";
        let awaits_round = self.query_number(sql, [name.0])? > 0;
        if awaits_round {
            self.execute(
                "UPDATE mailboxes SET read_day = ? WHERE name = ?",
                params![CLOSING, name.0],
            )?;
        } else {
            self.execute("DELETE FROM mailboxes WHERE name = ?", [name.0])?;
        }

        self.frames.remove(name);
        self.watchers.wake(name);
        Ok(())
    }

    /// Stores a quote, a choice or a relayed message in the mailbox `to`, and wakes the mailbox's
    /// readers. A relayed message replaces the one in its slot. Posting the same message again
    /// stores nothing new.
    pub(crate) fn post_message(
        &mut self,
        to: MailboxName,
        from: ClientAddress,
        post: &Post,
        body: &[u8],
    ) -> RequestResult<()> {
        let id = Post::id(body);
        let now = self.now();
        let (kind, slot, until) = match post {
            Post::Quote(quote) => (MessageKind::Quote, id, self.quote_expiry(to, quote)?),
            Post::Choice(_) => (MessageKind::Choice, id, now.after(CHOICE_LIFE)),
            Post::Relayed { slot, .. } => (MessageKind::Relayed, *slot, now.after(post_life(body))),
            _ => return Err(Refusal::Malformed("This message is for a board.")),
        };
        if kind != MessageKind::Quote {
            self.reject_quote_request_mailbox(to)?;
        }
        self.reject_opening_mailbox(to)?;
        self.require_mailbox(to)?;

        let previous = self.load_slot(to, kind, slot, now)?;
        if let Some(previous) = &previous
            && previous.id == id
        {
            // A repeat renews a message only in the second half of its life. It is charged again
            // then, so that nothing stays for free.
            let is_half_over =
                previous.until - to_sql_millis(now) <= to_sql_millis(until) - previous.until;
            if is_half_over {
                self.charge_message(from, kind, body)?;
                self.execute(
                    "UPDATE messages SET until = ? WHERE seq = ?",
                    [to_sql_millis(until), previous.seq],
                )?;
            }
            return Ok(());
        }

        self.execute(
            "DELETE FROM messages WHERE mailbox = ? AND kind = ? AND slot = ?",
            params![to.0, kind.to_sql(), slot],
        )?;
        let opens_slot = kind == MessageKind::Relayed && previous.is_none();
        if opens_slot {
            self.daily.slots.check_for(from, to, 1, now)?;
        }
        let weight = self.find_space(to, from, kind, body, previous.as_ref())?;

        let mut domain = None;
        if let Post::Quote(quote) = post {
            self.check_quote(to, quote)?;
            domain = Some(quote.seller.domain.as_str());
        }
        self.charge_message(from, kind, body)?;

        let seq = self.next_seq()?;
        let row = params![
            seq,
            to.0,
            id,
            kind.to_sql(),
            slot,
            domain,
            weight,
            to_sql_millis(until),
            body
        ];
        self.execute(
            "INSERT INTO messages VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
            row,
        )?;
        if kind == MessageKind::Relayed {
            self.record_sender(to, seq, from)?;
        }
        if opens_slot {
            self.daily.slots.add_for(from, to, 1, now);
        }

        self.watchers.wake(to);
        Ok(())
    }

    /// Loads the message in a slot, unless it has expired.
    pub(super) fn load_slot(
        &self,
        name: MailboxName,
        kind: MessageKind,
        slot: [u8; 16],
        now: Timestamp,
    ) -> RequestResult<Option<StoredMessage>> {
        let sql = "SELECT seq, id, until, weight FROM messages \
            WHERE mailbox = ? AND kind = ? AND slot = ? AND until > ?";
        let row: Option<(i64, [u8; 16], i64, i64)> = self
            .query_rows(
                sql,
                params![name.0, kind.to_sql(), slot, to_sql_millis(now)],
            )?
            .pop();
        Ok(row.map(|(seq, id, until, weight)| StoredMessage {
            seq,
            id,
            until,
            weight,
        }))
    }

    /// Makes sure that a mailbox has space for a message, which may replace another. A new small
    /// relayed message may evict an older one. Returns the size in bytes to record for the message.
    fn find_space(
        &mut self,
        to: MailboxName,
        from: ClientAddress,
        kind: MessageKind,
        body: &[u8],
        replaced: Option<&StoredMessage>,
    ) -> RequestResult<i64> {
        let weight = weight(body) as i64;
        let grace = RELAYED_GRACE_BYTES as i64;
        let space = if kind == MessageKind::Relayed && replaced.is_none() && weight <= grace {
            self.allocate_slot(to, from)
        } else {
            self.check_mailbox_capacity(to, kind, weight)
        };

        match (space, replaced) {
            (Ok(()), _) => Ok(weight),
            // A replacement may be a revocation. It keeps the weight that was admitted, so it can't
            // grow step by step.
            (Err(Refusal::Limit(_)), Some(replaced)) if weight <= replaced.weight + grace => {
                Ok(replaced.weight)
            }
            (Err(refusal), _) => Err(refusal),
        }
    }

    /// Refuses unless a mailbox of this name exists.
    pub(super) fn require_mailbox(&self, name: MailboxName) -> RequestResult<()> {
        self.query_value::<i64>("SELECT read_day FROM mailboxes WHERE name = ?", [name.0])?
            .map(drop)
            .ok_or(NO_MAILBOX)
    }

    /// Refuses a mailbox that belongs to a quote request, since that takes only quotes. The refusal
    /// is the same whether the request is open or closed.
    pub(super) fn reject_quote_request_mailbox(&self, name: MailboxName) -> RequestResult<()> {
        let is_free = self.query_number(
            "SELECT count(*) FROM quote_requests WHERE mailbox = ?",
            [name.0],
        )? == 0;
        if is_free {
            Ok(())
        } else {
            Err(Refusal::Malformed(
                "A quote request's mailbox takes only quotes.",
            ))
        }
    }

    /// Checks that the relay and the mailbox have space for one more message of this kind and
    /// weight.
    fn check_mailbox_capacity(
        &self,
        name: MailboxName,
        kind: MessageKind,
        weight: i64,
    ) -> RequestResult<()> {
        self.require_free_space()?;

        let is_relayed = kind == MessageKind::Relayed;
        let exempt_bytes = if is_relayed {
            RELAYED_GRACE_BYTES as i64
        } else {
            0
        };
        let sql = "SELECT count(*), ifnull(sum(weight) FILTER (WHERE weight > ?), 0) FROM messages
            WHERE mailbox = ? AND kind = ? AND until > ?";
        let values = params![
            exempt_bytes,
            name.0,
            kind.to_sql(),
            to_sql_millis(self.now())
        ];
        let (count, stored_weight): (i64, i64) =
            self.query_rows(sql, values)?.pop().unwrap_or_default();

        if is_relayed {
            SLOTS_A_MAILBOX.check_total(count.cast_unsigned() + 1)?;
        }
        if weight <= exempt_bytes {
            Ok(())
        } else {
            MAILBOX_BYTES.check_total((stored_weight + weight).cast_unsigned())
        }
    }

    /// Records that a mailbox's owner uses it through this day, which keeps it from expiring. A
    /// sweep writes that day. Returns whether the mailbox exists and is not being closed.
    pub(super) fn touch(&mut self, name: MailboxName, through: i64) -> RequestResult<bool> {
        let day: Option<i64> =
            self.query_value("SELECT read_day FROM mailboxes WHERE name = ?", [name.0])?;
        if day.is_some_and(|day| day < through) {
            let touched = self.touched.entry(name).or_default();
            *touched = through.max(*touched);
        }
        Ok(day.is_some_and(|day| day != CLOSING))
    }

    /// Counts a message against its sender's daily limits.
    fn charge_message(
        &mut self,
        from: ClientAddress,
        kind: MessageKind,
        body: &[u8],
    ) -> RequestResult<()> {
        if kind == MessageKind::Choice {
            self.daily.choices.charge(from, 1, self.now())?;
        }
        self.daily.bytes.charge(from, weight(body), self.now())
    }

    /// When a quote expires. It refuses a banned seller, and a quote request that is not open.
    fn quote_expiry(&self, to: MailboxName, quote: &Quote) -> RequestResult<Timestamp> {
        self.check_domain_not_banned(&quote.seller.domain)?;
        Ok(self
            .open_quote_request_expiry(to, &quote.quote_request)?
            .after(QUOTE_GRACE))
    }

    /// Checks the limits on quotes for one quote request, and that the seller's domain has
    /// confirmed its key.
    fn check_quote(&self, to: MailboxName, quote: &Quote) -> RequestResult<()> {
        let sellers: Vec<String> = self.query_column(
            "SELECT domain FROM messages WHERE mailbox = ? AND kind = ?",
            params![to.0, MessageKind::Quote.to_sql()],
        )?;
        let same_seller = sellers
            .iter()
            .filter(|domain| registered_name(domain) == registered_name(&quote.seller.domain));
        QUOTES_A_QUOTE_REQUEST.check_total(same_seller.count() as u64 + 1)?;
        QUOTES_A_MAILBOX.check_total(sellers.len() as u64 + 1)?;
        self.check_proven(&seller_claim(&quote.seller))
    }
}

/// Encodes a message for an answer's JSON.
pub(super) fn encode_item(id: [u8; 16], body: &[u8]) -> Item {
    Item {
        id: HEXLOWER.encode(&id),
        body: BASE64.encode(body),
        sender: None,
    }
}
