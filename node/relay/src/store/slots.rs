//! Decides which relayed messages a mailbox takes, so that nobody who knows its name can keep a
//! revocation out of it.
//!
//! A small relayed message may be a revocation. It needs only a slot, whatever bytes others have
//! left in the mailbox. If no slot is free, it gets that of a message which the mailbox's owner has
//! read, or else one of the sender who holds the most. So filling a mailbox takes as many addresses
//! as half its slots, and an owner who is away.

use std::collections::HashMap;

use allod_protocol::model::relay::MailboxName;
use rusqlite::params;

use super::{
    ledger::{Ledger, to_sql_millis},
    mailboxes::MessageKind,
};
use crate::{
    limits::{RELAYED_GRACE_BYTES, RESERVED_SLOTS, SENDER_SAFE_SLOTS, SLOTS_A_MAILBOX},
    quota::ClientAddress,
    refusal::{Refusal, RequestResult},
};

impl Ledger {
    /// Makes sure that a mailbox has a slot for a new small relayed message. If all slots are
    /// taken, or the relay is full and the mailbox's reserved slots are used, it evicts another
    /// message or refuses.
    pub(super) fn allocate_slot(
        &mut self,
        name: MailboxName,
        from: ClientAddress,
    ) -> RequestResult<()> {
        let sql = "SELECT count(*), count(*) FILTER (WHERE weight <= ?) FROM messages
            WHERE mailbox = ? AND kind = ? AND until > ?";
        let values = params![
            RELAYED_GRACE_BYTES as i64,
            name.0,
            MessageKind::Relayed.to_sql(),
            to_sql_millis(self.now())
        ];
        let (total, small): (i64, i64) = self.query_rows(sql, values)?.pop().unwrap_or_default();
        if total.cast_unsigned() >= SENDER_SAFE_SLOTS {
            self.slots.track(name);
        }

        let mut capacity = SLOTS_A_MAILBOX.check_total(total.cast_unsigned() + 1);
        if capacity.is_ok() && small.cast_unsigned() >= RESERVED_SLOTS {
            capacity = self.require_free_space();
        }
        let Err(refusal) = capacity else {
            return Ok(());
        };

        // In a full relay a small message must give way, or the number of small ones would grow
        // beyond the reserve.
        let weight_max = if refusal == Refusal::FULL {
            RELAYED_GRACE_BYTES as i64
        } else {
            i64::MAX
        };
        let seq = self
            .find_evictable(name, from, weight_max)?
            .ok_or(refusal)?;
        self.execute("DELETE FROM messages WHERE seq = ?", [seq])?;
        Ok(())
    }

    /// Stores an anonymous tag for the sender of the relayed message at position `seq`, by which
    /// eviction groups a mailbox's messages.
    pub(super) fn record_sender(
        &self,
        name: MailboxName,
        seq: i64,
        from: ClientAddress,
    ) -> RequestResult<()> {
        let tag = self.slots.sender_tag(name, from);
        self.execute("INSERT INTO senders VALUES (?, ?)", [seq, tag])?;
        Ok(())
    }

    /// Chooses the relayed message, of at most `weight_max` bytes, to evict from a mailbox for a
    /// new one from this address. Returns its position, or `None` if no message may be evicted.
    fn find_evictable(
        &self,
        name: MailboxName,
        from: ClientAddress,
        weight_max: i64,
    ) -> RequestResult<Option<i64>> {
        let sql = "SELECT seq, tag FROM messages JOIN senders USING (seq)
            WHERE mailbox = ? AND kind = ? AND until > ? AND weight <= ? ORDER BY seq";
        let values = params![
            name.0,
            MessageKind::Relayed.to_sql(),
            to_sql_millis(self.now()),
            weight_max
        ];
        let messages: Vec<(i64, i64)> = self.query_rows(sql, values)?;

        // A message that the owner has read goes first.
        let read_through = self.slots.read_through.get(&name).copied().unwrap_or(0);
        if let Some((oldest, _)) = messages.first()
            && *oldest <= read_through
        {
            return Ok(Some(*oldest));
        }

        // Otherwise the sender with the most slots loses its oldest, if it has clearly more than
        // the new one.
        let mut by_sender = HashMap::<i64, Vec<i64>>::new();
        for (seq, tag) in messages {
            by_sender.entry(tag).or_default().push(seq);
        }
        let own_tag = self.slots.sender_tag(name, from);
        let own_count = by_sender.get(&own_tag).map_or(0, Vec::len) as u64;
        let Some(largest) = by_sender.values().max_by_key(|seqs| seqs.len()) else {
            return Ok(None);
        };
        if largest.len() as u64 <= SENDER_SAFE_SLOTS.max(own_count + 1) {
            return Ok(None);
        }
        Ok(largest.first().copied())
    }
}
