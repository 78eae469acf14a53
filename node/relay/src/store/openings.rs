//! Decides which openings a mailbox takes, so that no flood keeps a new customer out, and none
//! drops a take-back.
//!
//! An opening counts against its sender's address at that mailbox alone. In a full mailbox it takes
//! the place of the newest one of the network that holds the most.
//!
//! A *replacement* may take a loan back, which a relay can't see. So it passes every limit, and is
//! never dropped. A flooder can make all his posts replacements. The mailbox then grows to twice
//! its size, but only for networks that hold few.

use allod_protocol::{model::relay::MailboxName, wire::post::Post};
use rusqlite::params;

use super::{
    ledger::{Ledger, to_sql_millis},
    mailboxes::{MessageKind, StoredMessage},
};
use crate::{
    limits::{
        Allowance, OPENINGS_A_MAILBOX, OVERFLOW_OPENINGS_A_NETWORK, RELAYED_GRACE_BYTES,
        SENDER_SAFE_SLOTS, WEIGHT_MIN_BYTES, post_life, weight,
    },
    quota::ClientAddress,
    refusal::{Refusal, RequestResult},
};

const TAKES_NONE: Refusal = Refusal::NotFound("No mailbox of this name takes openings here.");

impl Ledger {
    /// Opens a mailbox if need be, and lets it take openings. Returns whether it did not take them
    /// before. A restored mailbox stays missing for its reader, who files the other cards then.
    pub(super) fn open_for_openings(
        &mut self,
        name: MailboxName,
        account: ClientAddress,
    ) -> RequestResult<bool> {
        self.reject_quote_request_mailbox(name)?;
        let now = self.now();
        let is_new = !self.takes_openings(name)?;
        if is_new {
            self.daily.opening_mailboxes.check(account, 1, now)?;
        }
        if !self.touch(name, self.today())? {
            self.open_mailbox(name, account)?;
        }
        if is_new {
            self.daily.opening_mailboxes.add(account, 1, now);
        }

        let customers = account.allowance().map(|allowance| allowance.customers);
        let sql = "INSERT OR REPLACE INTO opening_mailboxes VALUES (?, ?)";
        self.execute(sql, params![name.0, customers])?;
        Ok(is_new)
    }

    /// Stores an opening in place of the one in its slot, and wakes the mailbox's readers.
    pub(crate) fn post_opening(
        &mut self,
        to: MailboxName,
        from: ClientAddress,
        slot: [u8; 16],
        body: &[u8],
    ) -> RequestResult<()> {
        let now = self.now();
        let allowance = self.owners_allowance(to)?;
        let previous = self.load_slot(to, MessageKind::Opening, slot, now)?;
        let is_replacement = previous.is_some();

        let (tag, weight) = match previous {
            Some(previous) if previous.id == Post::id(body) => return Ok(()),
            Some(previous) => {
                // Replacements are counted apart, so that they use up no room of new customers.
                let quota = &mut self.daily.openings;
                if quota
                    .charge_with(allowance, from, (to, true), 1, now)
                    .is_err()
                {
                    self.daily.spare_replacements.charge((to, slot), 1, now)?;
                }
                self.admit_replacement(&previous, body)?
            }
            None => {
                let tag = self.slots.sender_tag(to, from);
                self.make_room(to, allowance, tag, body)?;
                let quota = &mut self.daily.openings;
                quota.charge_with(allowance, from, (to, false), 1, now)?;
                (tag, weight(body).cast_signed())
            }
        };

        let seq = self.replace_in_slot(to, MessageKind::Opening, slot, weight, body)?;
        let sql = "INSERT INTO openings VALUES (?, ?, ?, ?)";
        self.execute(sql, params![seq, to.0, tag, is_replacement])?;
        Ok(())
    }

    /// Stores the small post by which a mailbox's owner learns that it has read to the end. It has
    /// a slot of its own, which no limit applies to.
    pub(crate) fn post_marker(&mut self, to: MailboxName, body: &[u8]) -> RequestResult<()> {
        if !self.takes_openings(to)? {
            return Err(TAKES_NONE);
        }
        if body.len() > WEIGHT_MIN_BYTES {
            return Err(Refusal::TooLarge);
        }

        let weight = weight(body).cast_signed();
        self.replace_in_slot(to, MessageKind::Marker, [0; 16], weight, body)?;
        Ok(())
    }

    /// Deletes the opening or the marker with this id. A newer post in its slot stays.
    pub(crate) fn delete_opening(&self, name: MailboxName, id: [u8; 16]) -> RequestResult<()> {
        // The index of ids is used only if its condition is written out.
        let sql = "DELETE FROM messages WHERE mailbox = ? AND id = ? AND kind IN (4, 5)";
        self.execute(sql, params![name.0, id])?;
        Ok(())
    }

    /// Refuses a mailbox that takes openings, so that nothing else can fill it.
    pub(super) fn reject_opening_mailbox(&self, name: MailboxName) -> RequestResult<()> {
        if self.takes_openings(name)? {
            return Err(Refusal::Malformed("This mailbox takes only openings."));
        }
        Ok(())
    }

    fn takes_openings(&self, name: MailboxName) -> RequestResult<bool> {
        let sql = "SELECT count(*) FROM opening_mailboxes WHERE name = ?";
        Ok(self.query_number(sql, [name.0])? > 0)
    }

    /// The allowance of the company that reads a mailbox for openings, or else the one with which
    /// it has last filed a card. It refuses any other mailbox.
    fn owners_allowance(&self, name: MailboxName) -> RequestResult<Option<Allowance>> {
        let sql = "SELECT customers FROM opening_mailboxes WHERE name = ?";
        let customers: Option<u32> = self.query_value(sql, [name.0])?.ok_or(TAKES_NONE)?;
        let stored = customers.map(|customers| Allowance { customers });
        Ok(self.watchers.allowance_at(name).or(stored))
    }

    /// Returns the tag and the weight to record for a replacement. It stays with the network that
    /// has opened the slot. In a full relay it keeps the weight that was admitted, so it can't grow
    /// step by step.
    fn admit_replacement(
        &self,
        previous: &StoredMessage,
        body: &[u8],
    ) -> RequestResult<(i64, i64)> {
        let sql = "SELECT tag FROM openings WHERE seq = ?";
        let tag = self.query_value(sql, [previous.seq])?.unwrap_or_default();

        let weight = weight(body).cast_signed();
        match self.require_free_space() {
            Ok(()) => Ok((tag, weight)),
            Err(_) if weight <= previous.weight + RELAYED_GRACE_BYTES as i64 => {
                Ok((tag, previous.weight))
            }
            Err(refusal) => Err(refusal),
        }
    }

    /// Makes sure that there is room for a new opening of the network `tag`. If the mailbox or the
    /// relay is full, it drops another or refuses.
    fn make_room(
        &self,
        name: MailboxName,
        allowance: Option<Allowance>,
        tag: i64,
        body: &[u8],
    ) -> RequestResult<()> {
        let limit = allowance.map_or(OPENINGS_A_MAILBOX, |allowance| {
            allowance.raise(OPENINGS_A_MAILBOX)
        });
        let total =
            self.query_number("SELECT count(*) FROM openings WHERE mailbox = ?", [name.0])?;
        let Err(refusal) = self.require_free_space().and(limit.check_total(total + 1)) else {
            return Ok(());
        };
        let is_relay_full = refusal == Refusal::FULL;

        let sql = "SELECT count(*) FROM openings WHERE mailbox = ? AND tag = ?";
        let own_count = self.query_number(sql, params![name.0, tag])?;
        let sql = "SELECT tag, count(*) AS held FROM openings WHERE mailbox = ?
            GROUP BY tag ORDER BY held DESC LIMIT 1";
        let heaviest: Option<(i64, i64)> = self.query_rows(sql, [name.0])?.pop();
        let (heaviest, _) = heaviest
            .filter(|(_, held)| held.cast_unsigned() > SENDER_SAFE_SLOTS.max(own_count + 1))
            .ok_or_else(|| refusal.clone())?;

        // A full relay must not grow by the exchange.
        let weight_min = if is_relay_full { weight(body) } else { 0 };
        let sql =
            "DELETE FROM messages WHERE seq = (SELECT seq FROM openings JOIN messages USING (seq)
            WHERE openings.mailbox = ? AND tag = ? AND is_replacement = 0 AND weight >= ?
            ORDER BY seq DESC LIMIT 1)";
        let dropped = self.execute(sql, params![name.0, heaviest, weight_min.cast_signed()])?;

        let may_overflow =
            !is_relay_full && total < 2 * limit.max && own_count < OVERFLOW_OPENINGS_A_NETWORK;
        if dropped > 0 || may_overflow {
            Ok(())
        } else {
            Err(refusal)
        }
    }

    /// Stores a post behind all others of its mailbox, and returns its position.
    fn replace_in_slot(
        &self,
        name: MailboxName,
        kind: MessageKind,
        slot: [u8; 16],
        weight: i64,
        body: &[u8],
    ) -> RequestResult<i64> {
        let sql = "DELETE FROM messages WHERE mailbox = ? AND kind = ? AND slot = ?";
        self.execute(sql, params![name.0, kind.to_sql(), slot])?;

        let seq = self.next_seq()?;
        let row = params![
            seq,
            name.0,
            Post::id(body),
            kind.to_sql(),
            slot,
            weight,
            to_sql_millis(self.now().after(post_life(body))),
            body
        ];
        self.execute(
            "INSERT INTO messages VALUES (?, ?, ?, ?, ?, NULL, ?, ?, ?)",
            row,
        )?;
        self.watchers.wake(name);
        Ok(seq)
    }
}
