//! Makes the answer to a read, in which no box can crowd out another.

use allod_core::relay::json::{ANSWER_BODIES_BYTES, BoxPage, Item, ReadResponse};
use allod_protocol::model::relay::BoxName;
use data_encoding::HEXLOWER;
use rusqlite::params;

use super::{
    boxes::encode_item,
    ledger::{Ledger, to_sql_millis},
};
use crate::{
    limits::{ITEMS_A_TURN, ITEMS_AN_ANSWER, READER_RENEWAL_DAYS, TURN_BYTES, weight},
    quota::ClientAddress,
    refusal::RequestResult,
};

/// How far a box was read: the `seq` of its last stored message, and that of its last frame.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Position {
    pub(super) stored: i64,
    frame: i64,
}

/// Whether a read has a reader.
#[derive(Clone, Copy)]
pub(super) enum ReadKind {
    Once,
    ByReader,
}

/// Which boxes an answer serves first.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Precedence {
    /// Something has just come for it.
    New,
    /// It is read from an older cursor, or had more than an earlier answer took.
    Backlog,
}

/// How far an answer got with a box.
#[derive(Clone, Copy)]
pub(super) enum Progress {
    NotReached,
    Partial,
    Finished,
}

/// One box of a read, which making the answer updates.
pub(super) struct BoxRead {
    pub(super) name: BoxName,
    pub(super) position: Position,
    pub(super) precedence: Precedence,
    /// Its place in its reader's backlog, if it is near the front.
    pub(super) place: Option<usize>,
    pub(super) progress: Progress,
    /// Whether the answer has items of it, or lists it as missing.
    pub(super) is_in_answer: bool,
}

impl BoxRead {
    pub(super) const fn new(name: BoxName, position: Position, precedence: Precedence) -> Self {
        Self {
            name,
            position,
            precedence,
            place: None,
            progress: Progress::NotReached,
            is_in_answer: false,
        }
    }
}

/// What an answer, or one box in it, can still take. The last item may go beyond the bytes.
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
    /// What one box gets of an answer to a reader.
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
    /// Reads boxes after their cursors, without a reader.
    pub(crate) fn read_boxes(
        &mut self,
        boxes: &[(BoxName, String)],
        by: ClientAddress,
    ) -> RequestResult<ReadResponse> {
        let mut reads = self.parse_positions(boxes)?;
        self.answer(&mut reads, ReadKind::Once, by)
    }

    /// The boxes that a read names. An unknown cursor is the start of its box.
    pub(super) fn parse_positions(
        &self,
        boxes: &[(BoxName, String)],
    ) -> RequestResult<Vec<BoxRead>> {
        let mut reads = Vec::with_capacity(boxes.len());
        for (name, after) in boxes {
            let [stored, frame] = self.parse_cursor(after)?.unwrap_or_default();
            let position = Position { stored, frame };
            reads.push(BoxRead::new(*name, position, Precedence::Backlog));
        }
        Ok(reads)
    }

    /// Reads boxes after their positions. It drops the frames that the positions acknowledge, and
    /// lists the boxes that are closed or restored as missing.
    pub(super) fn answer(
        &mut self,
        reads: &mut [BoxRead],
        kind: ReadKind,
        by: ClientAddress,
    ) -> RequestResult<ReadResponse> {
        let turn = match kind {
            ReadKind::Once => Budget::ANSWER,
            ReadKind::ByReader => Budget::TURN,
        };
        // A reader goes on reading a quiet box without looking at it.
        let used_through = match kind {
            ReadKind::Once => self.today(),
            ReadKind::ByReader => self.today() + READER_RENEWAL_DAYS,
        };

        let mut mail = ReadResponse::default();
        let mut unread: Vec<(u64, &mut BoxRead)> = Vec::new();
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

        // A little that has just come goes first. Then come the emptiest boxes, or a flood at some
        // would fill every answer.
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

            // Small boxes get half of an answer in that order. The rest goes to those that have
            // waited longest, so boxes that are refilled all the time can't hold one back.
            let goes_first = budget.has_half_an_answer() && unread[index].0 <= TURN_BYTES as u64;
            if !goes_first && !is_backlogs_turn {
                is_backlogs_turn = true;
                unread[index..].sort_by_key(|(_, read)| read.place.unwrap_or(usize::MAX));
            }

            let read = &mut *unread[index].1;
            let items = self.read_box(read, turn, &mut budget, is_over_allowance)?;
            if !items.is_empty() {
                read.is_in_answer = true;
                mail.boxes.push(BoxPage {
                    name: HEXLOWER.encode(&read.name.0),
                    items,
                    next: self.format_cursor(&[read.position.stored, read.position.frame]),
                });
            }
        }

        self.count_read(by, mail.boxes.iter().flat_map(|page| &page.items), 0);
        Ok(mail)
    }

    /// Notes that a box's owner has all up to this position, and drops those frames.
    pub(super) fn acknowledge(&mut self, name: BoxName, position: Position) {
        self.frames.acknowledge(name, position.frame);
        self.slots.record_read(name, position.stored);
    }

    /// Whether a caller has read all that it may in this minute.
    pub(super) fn is_over_allowance(&mut self, by: ClientAddress) -> bool {
        self.reads.check(by, 0, self.now()).is_err()
    }

    /// The unread bytes in a box: its frames, and its stored messages after the position.
    fn unread_weight(&self, name: BoxName, position: Position) -> RequestResult<u64> {
        let frames = self.frames.in_box(name, self.now());
        let frames_weight: u64 = frames.map(|frame| weight(&frame.body)).sum();

        // A counter may hold a recall for each pass, and no answer takes more than this.
        let sql = "SELECT ifnull(sum(weight), 0) FROM
            (SELECT weight FROM messages WHERE box = ? AND seq > ? AND until > ? LIMIT ?)";
        let now = to_sql_millis(self.now());
        let values = params![name.0, position.stored, now, 2 * ITEMS_AN_ANSWER as i64];
        Ok(self.query_number(sql, values)? + frames_weight)
    }

    /// Reads a box's stored messages and frames in the order of their arrival, as far as its `turn`
    /// and the answer's `budget` allow. Strangers can use up a caller's allowance by filling one of
    /// its boxes, so each box still gets a few small items beyond it.
    fn read_box(
        &mut self,
        read: &mut BoxRead,
        mut turn: Budget,
        budget: &mut Budget,
        is_over_allowance: bool,
    ) -> RequestResult<Vec<Item>> {
        let name = read.name;
        let now = self.now();
        let sql = "SELECT seq, id FROM messages WHERE box = ? AND seq > ? AND until > ?
            ORDER BY seq LIMIT ?";
        let values = params![
            name.0,
            read.position.stored,
            to_sql_millis(now),
            turn.items as i64 + 1
        ];
        let stored: Vec<(i64, [u8; 16])> = self.query_rows(sql, values)?;
        let mut stored = stored.into_iter().peekable();
        let mut frames = self.frames.in_box(name, now).peekable();

        let mut items = Vec::new();
        let mut is_held_back = false;
        while turn.has_capacity() && budget.has_capacity() {
            let next_stored = stored.peek().map_or(i64::MAX, |(seq, _)| *seq);
            if let Some(frame) = frames.next_if(|frame| frame.follows < next_stored) {
                read.position.frame = frame.seq;
                // A frame's first read is free, since its sender was charged for it. If it had to
                // wait, junk in a box could block pairing at a counter code.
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
            } else if let Some((seq, id)) = stored.next() {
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
                items.push(encode_item(id, &body));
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
