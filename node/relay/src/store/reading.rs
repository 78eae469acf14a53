//! Makes the answer to a read, in which no mailbox can crowd out another.

use allod_protocol::model::relay::MailboxName;
use allod_runtime::relay::json::{ANSWER_BODIES_BYTES, Item, MailboxPage, ReadResponse};
use data_encoding::HEXLOWER;
use rusqlite::params;

use super::{
    ledger::{Ledger, to_sql_millis},
    mailbox_read::{MailboxRead, Position, Precedence, Progress},
    mailboxes::encode_item,
};
use crate::{
    limits::{ITEMS_A_TURN, ITEMS_AN_ANSWER, READER_RENEWAL_DAYS, TURN_BYTES, weight},
    quota::ClientAddress,
    refusal::RequestResult,
};

/// Whether a read has a reader.
#[derive(Clone, Copy)]
pub(super) enum ReadKind {
    Once,
    ByReader,
}

/// What an answer, or one mailbox in it, can still take. The last item may go beyond the bytes.
#[derive(Clone, Copy)]
struct Budget {
    bytes: usize,
    items: usize,
}

impl Budget {
    const ANSWER: Self = Self {
        bytes: ANSWER_BODIES_BYTES,
        items: ITEMS_AN_ANSWER,
    };
    /// What one mailbox gets of an answer to a reader.
    const TURN: Self = Self {
        bytes: TURN_BYTES,
        items: ITEMS_A_TURN,
    };

    const fn has_capacity(self) -> bool {
        self.bytes > 0 && self.items > 0
    }

    const fn has_half_an_answer(self) -> bool {
        self.bytes > Self::ANSWER.bytes / 2 && self.items > Self::ANSWER.items / 2
    }

    const fn spend(&mut self, body: &[u8]) {
        self.bytes = self.bytes.saturating_sub(body.len());
        self.items -= 1;
    }
}

impl Ledger {
    /// Reads mailboxes after their cursors, without a reader.
    pub(crate) fn read_mailboxes(
        &mut self,
        mailboxes: &[(MailboxName, String)],
        by: ClientAddress,
    ) -> RequestResult<ReadResponse> {
        let mut reads = self.parse_positions(mailboxes)?;
        self.answer(&mut reads, ReadKind::Once, by)
    }

    /// The mailboxes that a read names. An unknown cursor is the start of its mailbox.
    pub(super) fn parse_positions(
        &self,
        mailboxes: &[(MailboxName, String)],
    ) -> RequestResult<Vec<MailboxRead>> {
        let mut reads = Vec::with_capacity(mailboxes.len());
        for (name, after) in mailboxes {
            let [stored, frame] = self.parse_cursor(after)?.unwrap_or_default();
            let position = Position { stored, frame };
            reads.push(MailboxRead::new(*name, position, Precedence::Backlog));
        }
        Ok(reads)
    }

    /// Reads mailboxes after their positions. It drops the frames that the positions acknowledge,
    /// and lists the mailboxes that are closed or restored as missing.
    pub(super) fn answer(
        &mut self,
        reads: &mut [MailboxRead],
        kind: ReadKind,
        by: ClientAddress,
    ) -> RequestResult<ReadResponse> {
        let turn = match kind {
            ReadKind::Once => Budget::ANSWER,
            ReadKind::ByReader => Budget::TURN,
        };
        // A reader goes on reading a quiet mailbox without looking at it.
        let used_through = match kind {
            ReadKind::Once => self.today(),
            ReadKind::ByReader => self.today() + READER_RENEWAL_DAYS,
        };

        let mut mail = ReadResponse::default();
        let mut unread: Vec<(u64, &mut MailboxRead)> = Vec::new();
        for read in reads {
            if !self.touch(read.name, used_through)? || self.is_restored(read.name)? {
                mail.missing.push(HEXLOWER.encode(&read.name.0));
                read.position = Position::default();
                read.progress = Progress::Finished;
                read.is_in_answer = true;
                continue;
            }

            self.acknowledge(read.name, read.position);
            match self.unread_weight(read.name, read.position)? {
                0 => read.progress = Progress::Finished,
                weight => unread.push((weight, read)),
            }
        }

        // A little that has just come goes first. Then come the emptiest mailboxes, or a flood at
        // some would fill every answer.
        unread.sort_by_key(|(weight, read)| {
            let is_fresh = read.precedence == Precedence::New && *weight <= TURN_BYTES as u64;
            (!is_fresh, *weight)
        });
        let is_over_allowance = self.is_over_allowance(by);
        let mut budget = Budget::ANSWER;
        let mut is_backlogs_turn = false;
        for index in 0..unread.len() {
            if !budget.has_capacity() {
                break;
            }

            // Small mailboxes get half of an answer in that order. The rest goes to those that have
            // waited longest, so mailboxes that are refilled all the time can't hold one back.
            let goes_first = budget.has_half_an_answer() && unread[index].0 <= TURN_BYTES as u64;
            if !goes_first && !is_backlogs_turn {
                is_backlogs_turn = true;
                unread[index..].sort_by_key(|(_, read)| read.place.unwrap_or(usize::MAX));
            }

            let read = &mut *unread[index].1;
            let items = self.read_mailbox(read, turn, &mut budget, is_over_allowance)?;
            if !items.is_empty() {
                read.is_in_answer = true;
                mail.mailboxes.push(MailboxPage {
                    name: HEXLOWER.encode(&read.name.0),
                    items,
                    next: self.format_cursor(&[read.position.stored, read.position.frame]),
                });
            }
        }

        self.count_read(by, mail.mailboxes.iter().flat_map(|page| &page.items), 0);
        Ok(mail)
    }

    /// Notes that a mailbox's owner has all up to this position, and drops those frames.
    pub(super) fn acknowledge(&mut self, name: MailboxName, position: Position) {
        self.frames.acknowledge(name, position.frame);
        self.slots.record_read(name, position.stored);
    }

    /// Whether a caller has read all that it may in this minute.
    pub(super) fn is_over_allowance(&mut self, by: ClientAddress) -> bool {
        self.reads.check(by, 0, self.now()).is_err()
    }

    /// The unread bytes in a mailbox: its frames, and its stored messages after the position.
    fn unread_weight(&self, name: MailboxName, position: Position) -> RequestResult<u64> {
        let frames = self.frames.in_mailbox(name, self.now());
        let frames_weight: u64 = frames.map(|frame| weight(&frame.body)).sum();

        // A counter may hold a recall for each pass, and no answer takes more than this.
        let sql = "SELECT ifnull(sum(weight), 0) FROM
            (SELECT weight FROM messages WHERE mailbox = ? AND seq > ? AND until > ? LIMIT ?)";
        let now = to_sql_millis(self.now());
        let values = params![name.0, position.stored, now, 2 * ITEMS_AN_ANSWER as i64];
        Ok(self.query_number(sql, values)? + frames_weight)
    }

    /// Reads a mailbox's stored messages and frames in the order of their arrival, as far as its
    /// `turn` and the answer's `budget` allow. Strangers can use up a caller's allowance by filling
    /// one of its mailboxes, so each mailbox still gets a few small items beyond it.
    fn read_mailbox(
        &mut self,
        read: &mut MailboxRead,
        mut turn: Budget,
        budget: &mut Budget,
        is_over_allowance: bool,
    ) -> RequestResult<Vec<Item>> {
        let name = read.name;
        let now = self.now();
        let sql = "SELECT seq, id, tag FROM messages LEFT JOIN openings USING (seq)
            WHERE messages.mailbox = ? AND seq > ? AND until > ? ORDER BY seq LIMIT ?";
        let values = params![
            name.0,
            read.position.stored,
            to_sql_millis(now),
            turn.items as i64 + 1
        ];
        let stored: Vec<(i64, [u8; 16], Option<i64>)> = self.query_rows(sql, values)?;
        let mut stored = stored.into_iter().peekable();
        let mut frames = self.frames.in_mailbox(name, now).peekable();

        let mut items = Vec::new();
        let mut is_held_back = false;
        while turn.has_capacity() && budget.has_capacity() {
            let next_stored = stored.peek().map_or(i64::MAX, |(seq, ..)| *seq);
            if let Some(frame) = frames.next_if(|frame| frame.follows < next_stored) {
                read.position.frame = frame.seq;
                // A frame's first read is free, since its sender was charged for it. If it had to
                // wait, junk in a mailbox could block pairing at a counter code.
                let is_repeated = frame.was_read.replace(true);
                let needs_spare = is_repeated && is_over_allowance;
                if needs_spare
                    && self
                        .spare_reads
                        .charge(name, weight(&frame.body), now)
                        .is_err()
                {
                    continue;
                }

                turn.spend(&frame.body);
                budget.spend(&frame.body);
                items.push(encode_item(frame.id, &frame.body));
            } else if let Some((seq, id, tag)) = stored.next() {
                let body: Vec<u8> = self
                    .query_value("SELECT body FROM messages WHERE seq = ?", [seq])?
                    .unwrap_or_default();
                if is_over_allowance && self.spare_reads.charge(name, weight(&body), now).is_err() {
                    // The stored messages wait for the next minute, and frames pass them.
                    stored.by_ref().for_each(drop);
                    is_held_back = true;
                    continue;
                }

                read.position.stored = seq;
                self.mark_collected(name);
                turn.spend(&body);
                budget.spend(&body);
                items.push(Item {
                    sender: tag.map(|tag| HEXLOWER.encode(&tag.to_be_bytes())),
                    ..encode_item(id, &body)
                });
            } else {
                break;
            }
        }

        let has_more = is_held_back || stored.peek().is_some() || frames.peek().is_some();
        read.progress = if has_more {
            Progress::Partial
        } else {
            Progress::Finished
        };
        Ok(items)
    }
}
