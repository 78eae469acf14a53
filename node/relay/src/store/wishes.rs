//! The wishes that are posted here, from their arrival to their closing.
//!
//! `waiting -> released -> closing -> closed`, and a round makes the first and the last step. A
//! wish that is closed while it waits never appears. A closed wish is remembered until its last
//! day, so that a replay revives nothing.

use allod_platform::rng;
use allod_protocol::{
    model::{
        relay::{MailboxName, WishId},
        time::Timestamp,
    },
    wire::post::Wish,
};
use rand_core::Rng as _;
use rusqlite::params;

use super::{
    ledger::{Ledger, from_sql_millis, to_sql_millis},
    mailboxes::CLOSING,
};
use crate::{
    notice::{BoardEntry, Content},
    quota::ClientAddress,
    refusal::{Refusal, RequestResult},
};

/// Ends the wishes that a following condition selects.
const CLOSE: &str =
    "UPDATE wishes SET body = NULL, state = iif(state = 'waiting', 'closed', 'closing')
    WHERE state IN ('waiting', 'released') AND";

impl Ledger {
    /// Stores a wish until the next round publishes it. `owned` is the mailbox whose secret came
    /// with it, which the wish must name and no other wish may have used. Posting an open wish
    /// again changes nothing.
    pub(crate) fn post_wish(
        &mut self,
        wish: &Wish,
        entry: &BoardEntry,
        body: &[u8],
        owned: MailboxName,
        from: ClientAddress,
    ) -> RequestResult<()> {
        let mut mailboxes = wish.inbox.mailboxes.iter();
        if !mailboxes.any(|address| address.relay == self.url && address.name == owned) {
            return Err(Refusal::Forbidden);
        }
        self.check_not_banned(&WishId::from(entry.id).to_full_string())?;

        let state: Option<String> =
            self.query_value("SELECT state FROM wishes WHERE id = ?", [entry.id])?;
        match state.as_deref() {
            Some("waiting" | "released") => return Ok(()),
            Some(_) => return Err(Refusal::Ended),
            None => self.require_mailbox(owned)?,
        }

        if self.query_number("SELECT count(*) FROM wishes WHERE mailbox = ?", [owned.0])? > 0 {
            return Err(Refusal::Malformed("This mailbox has served another wish."));
        }

        self.require_free_space()?;
        self.daily.wishes.charge(from, 1, self.now())?;
        self.daily
            .bytes
            .charge(from, body.len() as u64, self.now())?;

        let row = params![
            entry.id,
            owned.0,
            entry.board.to_string(),
            to_sql_millis(entry.until),
            body
        ];
        self.execute("INSERT INTO wishes VALUES (?, ?, ?, ?, 'waiting', ?)", row)?;
        Ok(())
    }

    /// Puts the new wishes and closings on their boards, in a random order.
    pub(crate) fn release_round(&mut self) -> RequestResult<()> {
        // These mailboxes were closed by their owners, and stayed only until this round.
        self.execute("DELETE FROM mailboxes WHERE read_day = ?", [CLOSING])?;

        let sql = "SELECT id, board, until FROM wishes WHERE state IN ('waiting', 'closing')";
        let mut due: Vec<([u8; 16], String, i64)> = self.query_rows(sql, [])?;
        let mut rng = rng();
        due.sort_by_cached_key(|_| rng.next_u64());

        for (id, board, until) in due {
            let body: Option<Vec<u8>> = self
                .query_value("SELECT body FROM wishes WHERE id = ?", [id])?
                .flatten();
            // A wish that is being closed has no body.
            let state = if body.is_some() { "released" } else { "closed" };
            self.execute(
                "UPDATE wishes SET state = ?, body = NULL WHERE id = ?",
                params![state, id],
            )?;

            let content = match body {
                Some(body) => Content::Post(body),
                None => Content::Closing {
                    wish: id,
                    until: from_sql_millis(until),
                },
            };
            let notice = self.sign_notice(board, content);
            match self.with_savepoint(|ledger| {
                ledger.store_notice(&notice, &notice.statement.to_entry()?, None)
            }) {
                Ok(_) | Err(Refusal::Ended | Refusal::Banned | Refusal::Malformed(_)) => {}
                Err(fault) => return Err(fault),
            }
        }
        Ok(())
    }

    /// Closes the wish that uses this mailbox. If it is already published, the next round publishes
    /// its closing.
    pub(super) fn close_wish_by_mailbox(&self, name: MailboxName) -> RequestResult<()> {
        self.execute(&format!("{CLOSE} mailbox = ?"), [name.0])
            .map(drop)
    }

    /// Closes the wish with this id. If it is already published, the next round publishes its
    /// closing.
    pub(super) fn close_wish(&self, id: [u8; 16]) -> RequestResult<()> {
        self.execute(&format!("{CLOSE} id = ?"), [id]).map(drop)
    }

    /// When the wish with this mailbox and this hash expires. It is refused once a round has
    /// published its closing.
    pub(super) fn open_wish_expiry(
        &self,
        name: MailboxName,
        hash: &[u8; 32],
    ) -> RequestResult<Timestamp> {
        // A wish's id is the first 16 bytes of its hash.
        let sql = "SELECT until, state != 'closed' FROM wishes WHERE id = ? AND mailbox = ?";
        let row: Option<(i64, bool)> = self.query_rows(sql, params![&hash[..16], name.0])?.pop();
        let Some((until, is_open)) = row else {
            self.require_mailbox(name)?;
            return Err(Refusal::Malformed("This mailbox is not that wish's."));
        };

        let until = from_sql_millis(until);
        if is_open && until > self.now() {
            Ok(until)
        } else {
            Err(Refusal::Ended)
        }
    }
}
