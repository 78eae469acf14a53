//! Opens and closes boxes, posts to them and reads them.

use std::{
    collections::HashMap,
    sync::{Arc, Mutex},
};

use allod_core::market::json::{ANSWER_BODIES_BYTES, BoxPage, Item, Mail};
use allod_protocol::{
    model::{market::BoxName, time::Timestamp},
    wire::post::{Post, Quote},
};
use data_encoding::{BASE64, HEXLOWER};
use rusqlite::params;
use tokio::sync::Notify;

use super::ledger::{Ledger, millis, registered};
use crate::{
    limits::{BOX_BYTES, CHOICE_LIFE, KEPT_LIFE, QUOTE_GRACE, QUOTES_A_BOX, QUOTES_A_WISH, WEIGHT_MIN_BYTES},
    notice::claim,
    quota::{Address, locked},
    refusal::{Answer, Refusal},
};

pub(super) const NO_BOX: Refusal = Refusal::NotFound("No box of this name is open here.");

const QUOTE: i64 = 0;
const CHOICE: i64 = 1;
const KEPT: i64 = 2;

impl Ledger {
    /// Opens a box or renews it. Returns whether it is new.
    pub(crate) fn open_box(&mut self, name: BoxName, from: Address) -> Answer<bool> {
        if self.touch(name)? {
            return Ok(false);
        }
        self.check_room()?;
        self.daily.boxes.charge(from, 1, self.now())?;
        self.run("INSERT INTO boxes VALUES (?, ?)", params![name.0, self.today()])?;
        Ok(true)
    }

    /// Removes a box with all that it holds, and closes its wish.
    pub(crate) fn close_box(&mut self, name: BoxName) -> Answer<()> {
        self.run("DELETE FROM boxes WHERE name = ?", [name.0])?;
        self.close_wish_of(name)?;
        self.frames.remove(name);
        self.watchers.wake(name);
        Ok(())
    }

    pub(crate) fn post_frame(&mut self, to: BoxName, from: Address, id: [u8; 16], body: Vec<u8>) -> Answer<()> {
        self.check_box(to)?;
        let (now, follows) = (self.now(), self.last_seq()?);
        self.daily.bytes.charge(from, body.len() as u64, now)?;
        self.frames.add((to, from), (id, body), follows, now)?;
        self.watchers.wake(to);
        Ok(())
    }

    /// Stores a quote, a choice or a kept message.
    pub(crate) fn post(&mut self, to: BoxName, from: Address, post: &Post, body: &[u8]) -> Answer<()> {
        let (id, now) = (Post::id(body), self.now());
        let (kind, slot, until, domain) = match post {
            Post::Quote(quote) => (QUOTE, id, self.quoted_until(to, quote)?, Some(quote.seller.domain.as_str())),
            Post::Choice(_) => (CHOICE, id, now.after(CHOICE_LIFE), None),
            Post::Kept { slot, .. } => (KEPT, *slot, now.after(KEPT_LIFE), None),
            _ => return Err(Refusal::Malformed("This message is for a board.")),
        };
        self.check_box(to)?;
        let held = "SELECT seq, id, until, weight FROM messages WHERE box = ? AND kind = ? AND slot = ? AND until > ?";
        let held: Option<(i64, [u8; 16], i64, i64)> = self.rows(held, params![to.0, kind, slot, millis(now)])?.pop();
        if let Some((seq, _, held_until, _)) = held.filter(|held| held.1 == id) {
            // In the second half of its life a repeat renews a message, and counts, so that nothing stays for free.
            if held_until - millis(now) <= millis(until) - held_until {
                self.charge(from, kind, body)?;
                self.run("UPDATE messages SET until = ? WHERE seq = ?", [millis(until), seq])?;
            }
            return Ok(());
        }
        let weight = body.len().max(WEIGHT_MIN_BYTES) as i64;
        // A full market still takes a replacement that is no larger, since it may be a taking back.
        if held.is_none_or(|held| weight > held.3) {
            self.check_room()?;
        }
        self.run("DELETE FROM messages WHERE box = ? AND kind = ? AND slot = ?", params![to.0, kind, slot])?;
        let others = "SELECT sum(weight) FROM messages WHERE box = ? AND kind = ? AND until > ?";
        BOX_BYTES.allows(self.number(others, params![to.0, kind, millis(now)])? + weight.cast_unsigned())?;
        if let Post::Quote(quote) = post {
            self.check_quote(to, quote)?;
        }
        self.charge(from, kind, body)?;
        let row = params![self.next_seq()?, to.0, id, kind, slot, domain, weight, millis(until), body];
        self.run("INSERT INTO messages VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)", row)?;
        self.watchers.wake(to);
        Ok(())
    }

    /// Reads boxes after their cursors.
    pub(crate) fn read(&mut self, boxes: &[(BoxName, String)]) -> Answer<Mail> {
        let (mut mail, mut room_bytes) = (Mail::default(), ANSWER_BODIES_BYTES);
        for (name, after) in boxes {
            if !self.touch(*name)? {
                mail.missing.push(HEXLOWER.encode(&name.0));
            } else if room_bytes > 0 {
                mail.boxes.extend(self.read_box(*name, after, &mut room_bytes)?);
            }
        }
        Ok(mail)
    }

    fn read_box(&mut self, name: BoxName, after: &str, room_bytes: &mut usize) -> Answer<Option<BoxPage>> {
        let ([mut stored_seq, mut frame_seq], now) = (self.positions(after)?.unwrap_or([0, 0]), self.now());
        self.frames.acknowledge(name, frame_seq);
        let stored = "SELECT seq, id FROM messages WHERE box = ? AND seq > ? AND until > ? ORDER BY seq";
        let stored: Vec<(i64, [u8; 16])> = self.rows(stored, params![name.0, stored_seq, millis(now)])?;
        let (mut stored, mut frames) = (stored.into_iter().peekable(), self.frames.of(name, now).peekable());
        let mut items = Vec::new();
        while *room_bytes > 0 {
            let next_stored = stored.peek().map_or(i64::MAX, |(seq, _)| *seq);
            let (id, body) = if let Some(frame) = frames.next_if(|frame| frame.follows < next_stored) {
                frame_seq = frame.seq;
                (frame.id, frame.body.clone())
            } else if let Some((seq, id)) = stored.next() {
                stored_seq = seq;
                (id, self.value("SELECT body FROM messages WHERE seq = ?", [seq])?.unwrap_or_default())
            } else {
                break;
            };
            *room_bytes = room_bytes.saturating_sub(body.len().max(WEIGHT_MIN_BYTES));
            items.push(item(id, &body));
        }
        let page =
            |items| BoxPage { name: HEXLOWER.encode(&name.0), items, next: self.cursor(&[stored_seq, frame_seq]) };
        Ok(Some(items).filter(|items| !items.is_empty()).map(page))
    }

    pub(super) fn check_box(&self, name: BoxName) -> Answer<()> {
        self.value::<i64>("SELECT read_day FROM boxes WHERE name = ?", [name.0])?.map(drop).ok_or(NO_BOX)
    }

    /// Notes that a box's owner was here today. Returns whether it is open.
    fn touch(&mut self, name: BoxName) -> Answer<bool> {
        let day: Option<i64> = self.value("SELECT read_day FROM boxes WHERE name = ?", [name.0])?;
        if day.is_some_and(|day| day < self.today()) {
            self.touched.insert(name);
        }
        Ok(day.is_some())
    }

    fn charge(&mut self, from: Address, kind: i64, body: &[u8]) -> Answer<()> {
        if kind == CHOICE {
            self.daily.choices.charge(from, 1, self.now())?;
        }
        self.daily.bytes.charge(from, body.len() as u64, self.now())
    }

    fn quoted_until(&self, to: BoxName, quote: &Quote) -> Answer<Timestamp> {
        self.check_domain_not_banned(&quote.seller.domain)?;
        Ok(self.open_until(to, &quote.wish)?.after(QUOTE_GRACE))
    }

    fn check_quote(&self, to: BoxName, quote: &Quote) -> Answer<()> {
        let sellers: Vec<(String,)> =
            self.rows("SELECT domain FROM messages WHERE box = ? AND kind = ?", params![to.0, QUOTE])?;
        let own = sellers.iter().filter(|(domain,)| registered(domain) == registered(&quote.seller.domain));
        QUOTES_A_WISH.allows(own.count() as u64 + 1)?;
        QUOTES_A_BOX.allows(sellers.len() as u64 + 1)?;
        self.check_proven(&claim(&quote.seller))
    }
}

pub(super) fn item(id: [u8; 16], body: &[u8]) -> Item {
    Item { id: HEXLOWER.encode(&id), body: BASE64.encode(body) }
}

/// The reads that wait, by the boxes that they watch.
#[derive(Clone, Default)]
pub(crate) struct Watchers(Arc<Mutex<HashMap<BoxName, Vec<Arc<Notify>>>>>);

/// One waiting read. Dropping it ends the watching.
pub(crate) struct Watch {
    watchers: Watchers,
    names: Vec<BoxName>,
    pub(crate) woken: Arc<Notify>,
}

impl Watchers {
    pub(crate) fn watch(&self, names: Vec<BoxName>) -> Watch {
        let (woken, mut all) = (Arc::<Notify>::default(), locked(&self.0));
        names.iter().for_each(|name| all.entry(*name).or_default().push(Arc::clone(&woken)));
        Watch { watchers: self.clone(), names, woken }
    }

    /// This may come before the commit, since the reads that it causes run on the same thread afterwards.
    fn wake(&self, name: BoxName) {
        locked(&self.0).get(&name).into_iter().flatten().for_each(|woken| woken.notify_one());
    }
}

impl Drop for Watch {
    fn drop(&mut self) {
        let mut all = locked(&self.watchers.0);
        for name in &self.names {
            let Some(waiting) = all.get_mut(name) else { continue };
            waiting.retain(|other| !Arc::ptr_eq(other, &self.woken));
            if waiting.is_empty() {
                all.remove(name);
            }
        }
    }
}
