//! Opens and closes boxes, posts to them and reads them.

use allod_core::market::json::{ANSWER_BODIES_BYTES, BoxPage, Item, Mail};
use allod_protocol::{
    model::{market::BoxName, time::Timestamp},
    wire::{
        frame::Part,
        post::{Post, Quote},
    },
};
use data_encoding::{BASE64, HEXLOWER};
use rusqlite::params;

use super::ledger::{Ledger, millis, registered};
use crate::{
    limits::{
        BOX_BYTES, CHOICE_LIFE, ITEMS_AN_ANSWER, KEPT_GRACE_BYTES, KEPT_LIFE, QUOTE_GRACE,
        QUOTES_A_BOX, QUOTES_A_WISH, SHORT_FRAME_BYTES, SLOTS_A_BOX, weight,
    },
    notice::claim,
    quota::Address,
    refusal::{Answer, Refusal},
};

pub(super) const NO_BOX: Refusal = Refusal::NotFound("No box of this name is open here.");

/// The `read_day` of a box that its owner has closed, and that takes quotes until the round tells
/// of the closing.
pub(super) const CLOSING: i64 = i64::MAX;

const QUOTE: i64 = 0;
const CHOICE: i64 = 1;
pub(super) const KEPT: i64 = 2;

impl Ledger {
    /// Opens a box or renews it. Returns whether it is new, or was in a restored copy.
    pub(crate) fn open_box(&mut self, name: BoxName, from: Address) -> Answer<bool> {
        if self.touch(name)? {
            return self.acknowledge_restore(name);
        }
        self.check_room()?;
        self.daily.boxes.charge(from, 1, self.now())?;
        self.run(
            "INSERT OR REPLACE INTO boxes VALUES (?, ?)",
            params![name.0, self.today()],
        )?;
        Ok(true)
    }

    /// Removes a box with all that it holds, and closes its wish. The box of a listed wish answers
    /// others as before until the round, or anybody could find the second of the closing by posting
    /// to it.
    pub(crate) fn close_box(&mut self, name: BoxName) -> Answer<()> {
        self.close_wish_of(name)?;
        if self.number(
            "SELECT count(*) FROM wishes WHERE box = ? AND state = 'closing'",
            [name.0],
        )? > 0
        {
            self.run(
                "UPDATE boxes SET read_day = ? WHERE name = ?",
                params![CLOSING, name.0],
            )?;
        } else {
            self.run("DELETE FROM boxes WHERE name = ?", [name.0])?;
        }

        self.frames.remove(name);
        self.watchers.wake(name);
        Ok(())
    }

    /// Passes on a frame. `part` is `None` if this program can't read it.
    pub(crate) fn post_frame(
        &mut self,
        to: BoxName,
        from: Address,
        part: Option<Part>,
        (id, body): ([u8; 16], Vec<u8>),
    ) -> Answer<()> {
        self.check_not_of_a_wish(to)?;
        self.check_box(to)?;
        let now = self.now();
        let follows = self.last_seq()?;
        let is_pairing = matches!(part, Some(Part::PairRequest(_)));
        if body.len() < SHORT_FRAME_BYTES || is_pairing {
            self.daily
                .short_frames_this_minute
                .charge_for(from, to, 1, now)?;
            self.daily.short_frames.charge_for(from, to, 1, now)?;
        }
        if is_pairing {
            self.daily.pairing_frames.charge_for(from, to, 1, now)?;
        }

        self.daily
            .frame_bytes
            .charge(from, body.len() as u64, now)?;
        self.daily.bytes.charge(from, body.len() as u64, now)?;
        self.frames.add(to, from, id, body, follows, now)?;
        self.watchers.wake(to);
        Ok(())
    }

    /// Stores a quote, a choice or a kept message.
    pub(crate) fn post(
        &mut self,
        to: BoxName,
        from: Address,
        post: &Post,
        body: &[u8],
    ) -> Answer<()> {
        let id = Post::id(body);
        let now = self.now();
        let (kind, slot, until, domain) = match post {
            Post::Quote(quote) => (
                QUOTE,
                id,
                self.quoted_until(to, quote)?,
                Some(quote.seller.domain.as_str()),
            ),
            Post::Choice(_) => (CHOICE, id, now.after(CHOICE_LIFE), None),
            Post::Kept { slot, .. } => (KEPT, *slot, now.after(KEPT_LIFE), None),
            _ => return Err(Refusal::Malformed("This message is for a board.")),
        };

        if kind != QUOTE {
            self.check_not_of_a_wish(to)?;
        }

        self.check_box(to)?;
        let held = "SELECT seq, id, until, weight FROM messages WHERE box = ? AND kind = ? AND slot = ? AND until > ?";
        let held: Option<(i64, [u8; 16], i64, i64)> = self
            .rows(held, params![to.0, kind, slot, millis(now)])?
            .pop();
        if let Some((seq, _, held_until, _)) = held.filter(|held| held.1 == id) {
            // In the second half of its life a repeat renews a message, and counts, so that nothing
            // stays for free.
            if held_until - millis(now) <= millis(until) - held_until {
                self.charge(from, kind, body)?;
                self.run(
                    "UPDATE messages SET until = ? WHERE seq = ?",
                    [millis(until), seq],
                )?;
            }
            return Ok(());
        }

        self.run(
            "DELETE FROM messages WHERE box = ? AND kind = ? AND slot = ?",
            params![to.0, kind, slot],
        )?;
        let weight = weight(body) as i64;
        let opens_slot = kind == KEPT && held.is_none();
        if opens_slot {
            self.daily.slots.check_for(from, to, 1, now)?;
        }

        let room = if opens_slot && weight <= KEPT_GRACE_BYTES as i64 {
            self.make_slot(to, from)
        } else {
            self.check_room_in(to, kind, weight)
        };
        let weight = match (room, held) {
            (Ok(()), _) => weight,
            // A replacement may be a taking back. It keeps the weight that had room, so it can't
            // grow step by step.
            (Err(Refusal::Limit(_)), Some((.., had)))
                if weight <= had + KEPT_GRACE_BYTES as i64 =>
            {
                had
            }
            (Err(refusal), _) => return Err(refusal),
        };

        if let Post::Quote(quote) = post {
            self.check_quote(to, quote)?;
        }

        self.charge(from, kind, body)?;
        let seq = self.next_seq()?;
        let row = params![
            seq,
            to.0,
            id,
            kind,
            slot,
            domain,
            weight,
            millis(until),
            body
        ];

        self.run(
            "INSERT INTO messages VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
            row,
        )?;
        if kind == KEPT {
            self.note_sender(to, seq, from)?;
        }
        if opens_slot {
            self.daily.slots.add_for(from, to, 1, now);
        }

        self.watchers.wake(to);
        Ok(())
    }

    /// Reads boxes after their cursors. Strangers can use up an address's allowance by filling one
    /// of its boxes, so each box still gets a few small items beyond it.
    pub(crate) fn read(&mut self, boxes: &[(BoxName, String)], by: Address) -> Answer<Mail> {
        let is_spent = self.reads.check(by, 0, self.now()).is_err();
        let mut mail = Mail::default();
        let mut room = Room {
            bytes: ANSWER_BODIES_BYTES,
            items: ITEMS_AN_ANSWER,
            is_spent,
        };
        let mut waiting = Vec::new();
        for (name, after) in boxes {
            if self.touch(*name)? && !self.is_restored(*name)? {
                let cursor = self.positions(after)?.unwrap_or([0, 0]);
                self.frames.acknowledge(*name, cursor[1]);
                self.slots.note_read(*name, cursor[0]);
                waiting.push((self.unread_weight(*name, cursor[0])?, *name, cursor));
            } else {
                mail.missing.push(HEXLOWER.encode(&name.0));
            }
        }

        // The emptiest boxes come first, or a flood at one would fill every answer.
        waiting.sort_by_key(|(weight, ..)| *weight);
        for (weight, name, cursor) in waiting {
            if weight > 0 && room.is_left() {
                mail.boxes.extend(self.read_box(name, cursor, &mut room)?);
            }
        }

        self.count_read(by, mail.boxes.iter().flat_map(|page| &page.items), 0);
        Ok(mail)
    }

    fn unread_weight(&self, name: BoxName, stored_seq: i64) -> Answer<u64> {
        let stored =
            "SELECT ifnull(sum(weight), 0) FROM messages WHERE box = ? AND seq > ? AND until > ?";
        let frames = self
            .frames
            .of(name, self.now())
            .map(|frame| weight(&frame.body));
        Ok(
            self.number(stored, params![name.0, stored_seq, millis(self.now())])?
                + frames.sum::<u64>(),
        )
    }

    fn read_box(
        &mut self,
        name: BoxName,
        cursor: [i64; 2],
        room: &mut Room,
    ) -> Answer<Option<BoxPage>> {
        let [mut stored_seq, mut frame_seq] = cursor;
        let now = self.now();
        let stored =
            "SELECT seq, id FROM messages WHERE box = ? AND seq > ? AND until > ? ORDER BY seq";
        let stored = format!("{stored} LIMIT {ITEMS_AN_ANSWER}");
        let stored: Vec<(i64, [u8; 16])> =
            self.rows(&stored, params![name.0, stored_seq, millis(now)])?;
        let mut stored = stored.into_iter().peekable();
        let mut frames = self.frames.of(name, now).peekable();
        let mut items = Vec::new();
        let is_spent = room.is_spent;

        while room.is_left() {
            let next_stored = stored.peek().map_or(i64::MAX, |(seq, _)| *seq);
            let (id, body) =
                if let Some(frame) = frames.next_if(|frame| frame.follows < next_stored) {
                    frame_seq = frame.seq;
                    // Its sender has paid for the first read. If a frame had to wait, junk could
                    // close a counter.
                    let is_repeated = frame.was_read.replace(true);
                    if is_repeated
                        && is_spent
                        && self
                            .spare_reads
                            .charge(name, weight(&frame.body), now)
                            .is_err()
                    {
                        continue;
                    }
                    (frame.id, frame.body.clone())
                } else if let Some((seq, id)) = stored.next() {
                    let body: Vec<u8> = self
                        .value("SELECT body FROM messages WHERE seq = ?", [seq])?
                        .unwrap_or_default();
                    if is_spent && self.spare_reads.charge(name, weight(&body), now).is_err() {
                        // The stored messages wait for the next minute, and frames pass them.
                        stored.by_ref().for_each(drop);
                        continue;
                    }
                    stored_seq = seq;
                    (id, body)
                } else {
                    break;
                };
            room.bytes = room.bytes.saturating_sub(body.len());
            room.items -= 1;
            items.push(item(id, &body));
        }

        let next = self.cursor(&[stored_seq, frame_seq]);
        Ok((!items.is_empty()).then(|| BoxPage {
            name: HEXLOWER.encode(&name.0),
            items,
            next,
        }))
    }

    pub(super) fn check_box(&self, name: BoxName) -> Answer<()> {
        self.value::<i64>("SELECT read_day FROM boxes WHERE name = ?", [name.0])?
            .map(drop)
            .ok_or(NO_BOX)
    }

    /// The answer is the same whether the wish is open or closed.
    fn check_not_of_a_wish(&self, name: BoxName) -> Answer<()> {
        let is_free = self.number("SELECT count(*) FROM wishes WHERE box = ?", [name.0])? == 0;
        if is_free {
            Ok(())
        } else {
            Err(Refusal::Malformed("A wish's box takes only quotes."))
        }
    }

    fn check_room_in(&self, name: BoxName, kind: i64, weight: i64) -> Answer<()> {
        self.check_room()?;
        let exempt_bytes = if kind == KEPT {
            KEPT_GRACE_BYTES as i64
        } else {
            0
        };
        let others =
            "SELECT count(*), ifnull(sum(weight) FILTER (WHERE weight > ?), 0) FROM messages
            WHERE box = ? AND kind = ? AND until > ?";

        let (count, held): (i64, i64) = self
            .rows(
                others,
                params![exempt_bytes, name.0, kind, millis(self.now())],
            )?
            .pop()
            .unwrap_or_default();
        if kind == KEPT {
            SLOTS_A_BOX.allows(count.cast_unsigned() + 1)?;
        }

        if weight <= exempt_bytes {
            Ok(())
        } else {
            BOX_BYTES.allows((held + weight).cast_unsigned())
        }
    }

    /// Notes that a box's owner was here today. Returns whether it is open.
    fn touch(&mut self, name: BoxName) -> Answer<bool> {
        let day: Option<i64> = self.value("SELECT read_day FROM boxes WHERE name = ?", [name.0])?;
        if day.is_some_and(|day| day < self.today()) {
            self.touched.insert(name);
        }
        Ok(day.is_some_and(|day| day != CLOSING))
    }

    fn charge(&mut self, from: Address, kind: i64, body: &[u8]) -> Answer<()> {
        if kind == CHOICE {
            self.daily.choices.charge(from, 1, self.now())?;
        }
        self.daily.bytes.charge(from, weight(body), self.now())
    }

    fn quoted_until(&self, to: BoxName, quote: &Quote) -> Answer<Timestamp> {
        self.check_domain_not_banned(&quote.seller.domain)?;
        Ok(self.open_until(to, &quote.wish)?.after(QUOTE_GRACE))
    }

    fn check_quote(&self, to: BoxName, quote: &Quote) -> Answer<()> {
        let sellers: Vec<String> = self.column(
            "SELECT domain FROM messages WHERE box = ? AND kind = ?",
            params![to.0, QUOTE],
        )?;
        let own = sellers
            .iter()
            .filter(|domain| registered(domain) == registered(&quote.seller.domain));
        QUOTES_A_WISH.allows(own.count() as u64 + 1)?;
        QUOTES_A_BOX.allows(sellers.len() as u64 + 1)?;
        self.check_proven(&claim(&quote.seller))
    }
}

/// What an answer can still take.
struct Room {
    bytes: usize,
    items: usize,
    /// The reader's allowance for this minute is used up.
    is_spent: bool,
}

impl Room {
    fn is_left(&self) -> bool {
        self.bytes > 0 && self.items > 0
    }
}

pub(super) fn item(id: [u8; 16], body: &[u8]) -> Item {
    Item {
        id: HEXLOWER.encode(&id),
        body: BASE64.encode(body),
    }
}
