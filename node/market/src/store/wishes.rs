//! The wishes that are posted here, from their arrival to their closing.
//!
//! `waiting -> released -> closing -> closed`, and a round makes the first and the last step. A
//! wish that is closed while it waits never appears. A closed wish is remembered until its last
//! day, so that a replay revives nothing.

use allod_platform::rng;
use allod_protocol::{
    model::{
        market::{BoxName, IntentId},
        time::Timestamp,
    },
    wire::post::Wish,
};
use rand_core::Rng as _;
use rusqlite::params;

use super::{
    boxes::CLOSING,
    ledger::{Ledger, millis, timestamp},
};
use crate::{
    notice::{Content, Entry},
    quota::Address,
    refusal::{Answer, Refusal},
};

/// Ends the wishes that a following condition selects.
const CLOSE: &str =
    "UPDATE wishes SET body = NULL, state = iif(state = 'waiting', 'closed', 'closing')
    WHERE state IN ('waiting', 'released') AND";

impl Ledger {
    /// Keeps a wish for the next round. `owned` is the box whose secret came with it.
    pub(crate) fn post_wish(
        &mut self,
        wish: &Wish,
        entry: &Entry,
        body: &[u8],
        owned: BoxName,
        from: Address,
    ) -> Answer<()> {
        let mut boxes = wish.inbox.boxes.iter();
        if !boxes.any(|address| address.market == self.url && address.name == owned) {
            return Err(Refusal::Forbidden);
        }
        self.check_not_banned(&IntentId::from(entry.id).long())?;

        let state: Option<String> =
            self.value("SELECT state FROM wishes WHERE id = ?", [entry.id])?;
        match state.as_deref() {
            Some("waiting" | "released") => return Ok(()),
            Some(_) => return Err(Refusal::Over),
            None => self.check_box(owned)?,
        }

        if self.number("SELECT count(*) FROM wishes WHERE box = ?", [owned.0])? > 0 {
            return Err(Refusal::Malformed("This box has served another wish."));
        }

        self.check_room()?;
        self.daily.wishes.charge(from, 1, self.now())?;
        self.daily
            .bytes
            .charge(from, body.len() as u64, self.now())?;

        let row = params![
            entry.id,
            owned.0,
            entry.board.to_string(),
            millis(entry.until),
            body
        ];
        self.run("INSERT INTO wishes VALUES (?, ?, ?, ?, 'waiting', ?)", row)?;
        Ok(())
    }

    /// Puts the new wishes and closings on their boards, in a random order.
    pub(crate) fn release(&mut self) -> Answer<()> {
        self.run("DELETE FROM boxes WHERE read_day = ?", [CLOSING])?;

        let sql = "SELECT id, board, until FROM wishes WHERE state IN ('waiting', 'closing')";
        let mut due: Vec<([u8; 16], String, i64)> = self.rows(sql, [])?;
        let mut rng = rng();
        due.sort_by_cached_key(|_| rng.next_u64());

        for (id, board, until) in due {
            let body: Option<Vec<u8>> = self
                .value("SELECT body FROM wishes WHERE id = ?", [id])?
                .flatten();
            let state = if body.is_some() { "released" } else { "closed" };
            self.run(
                "UPDATE wishes SET state = ?, body = NULL WHERE id = ?",
                params![state, id],
            )?;

            let content = match body {
                Some(body) => Content::Post(body),
                None => Content::Closing {
                    wish: id,
                    until: timestamp(until),
                },
            };
            let notice = self.sign(board, content);
            match self.attempt(|ledger| ledger.take(&notice, &notice.statement.entry()?, None)) {
                Ok(_) | Err(Refusal::Over | Refusal::Banned | Refusal::Malformed(_)) => {}
                Err(fault) => return Err(fault),
            }
        }
        Ok(())
    }

    pub(super) fn close_wish_of(&self, name: BoxName) -> Answer<()> {
        self.run(&format!("{CLOSE} box = ?"), [name.0]).map(drop)
    }

    pub(super) fn close_wish(&self, id: [u8; 16]) -> Answer<()> {
        self.run(&format!("{CLOSE} id = ?"), [id]).map(drop)
    }

    /// When the wish with this box and this hash expires. It is refused once a round has published
    /// its closing.
    pub(super) fn open_until(&self, name: BoxName, hash: &[u8; 32]) -> Answer<Timestamp> {
        let sql = "SELECT until, state != 'closed' FROM wishes WHERE id = ? AND box = ?";
        let row: Option<(i64, bool)> = self.rows(sql, params![&hash[..16], name.0])?.pop();
        let Some((until, is_open)) = row else {
            self.check_box(name)?;
            return Err(Refusal::Malformed("This box is not that wish's."));
        };

        let until = timestamp(until);
        if is_open && until > self.now() {
            Ok(until)
        } else {
            Err(Refusal::Over)
        }
    }
}
