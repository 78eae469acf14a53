//! The quote requests that are posted here, from their arrival to their closing.
//!
//! `waiting -> released -> closing -> closed`, and a round makes the first and the last step. A
//! quote request that is closed while it waits never appears. A closed one is remembered until its
//! last day, so that a replay revives nothing.

use allod_platform::rng;
use allod_protocol::{
    model::{
        relay::{MailboxName, QuoteRequestId},
        time::Timestamp,
    },
    wire::post::QuoteRequest,
};
use rand_core::Rng as _;
use rusqlite::params;

use super::{
    ledger::{Ledger, from_sql_millis, to_sql_millis},
    mailboxes::CLOSING,
};
use crate::{
    notice::{BoardEntry, Content, Notice},
    quota::ClientAddress,
    refusal::{Refusal, RequestResult},
};

/// Ends the quote requests that a following condition selects.
const CLOSE: &str =
    "UPDATE quote_requests SET body = NULL, state = iif(state = 'waiting', 'closed', 'closing')
    WHERE state IN ('waiting', 'released') AND";

impl Ledger {
    /// Stores a quote request until the next round publishes it. `owned` is the mailbox whose
    /// secret came with it, which it must name and no other quote request may have used. Posting it
    /// again while it is open changes nothing.
    pub(crate) fn post_quote_request(
        &mut self,
        quote_request: &QuoteRequest,
        entry: &BoardEntry,
        body: &[u8],
        owned: MailboxName,
        from: ClientAddress,
    ) -> RequestResult<()> {
        let mut mailboxes = quote_request.inbox.mailboxes.iter();
        if !mailboxes.any(|address| address.relay == self.url && address.name == owned) {
            return Err(Refusal::Forbidden);
        }
        self.check_not_banned(&QuoteRequestId::from(entry.id).to_full_string())?;

        let state: Option<String> =
            self.query_value("SELECT state FROM quote_requests WHERE id = ?", [entry.id])?;
        match state.as_deref() {
            Some("waiting" | "released") => return Ok(()),
            Some(_) => return Err(Refusal::Ended),
            None => self.require_mailbox(owned)?,
        }

        if self.query_number(
            "SELECT count(*) FROM quote_requests WHERE mailbox = ?",
            [owned.0],
        )? > 0
        {
            return Err(Refusal::Malformed(
                "This mailbox has served another quote request.",
            ));
        }

        self.require_free_space()?;
        self.daily.quote_requests.charge(from, 1, self.now())?;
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
        self.execute(
            "INSERT INTO quote_requests VALUES (?, ?, ?, ?, 'waiting', ?)",
            row,
        )?;
        Ok(())
    }

    /// Puts the new quote requests and closings on their boards, in a random order.
    pub(crate) fn release_round(&mut self) -> RequestResult<()> {
        // These mailboxes were closed by their owners, and stayed only until this round.
        self.execute("DELETE FROM mailboxes WHERE read_day = ?", [CLOSING])?;

        let sql =
            "SELECT id, board, until FROM quote_requests WHERE state IN ('waiting', 'closing')";
        let mut due: Vec<([u8; 16], String, i64)> = self.query_rows(sql, [])?;
        let mut rng = rng();
        due.sort_by_cached_key(|_| rng.next_u64());

        for (id, board, until) in due {
            let body: Option<Vec<u8>> = self
                .query_value("SELECT body FROM quote_requests WHERE id = ?", [id])?
                .flatten();
            // A quote request that is being closed has no body.
            let state = if body.is_some() { "released" } else { "closed" };
            self.execute(
                "UPDATE quote_requests SET state = ?, body = NULL WHERE id = ?",
                params![state, id],
            )?;

            let content = match body {
                Some(body) => Content::Post(body),
                None => Content::Closing {
                    quote_request: id,
                    until: from_sql_millis(until),
                },
            };
            let notice = Notice::new(self.url.clone(), board, content);
            match self.with_savepoint(|ledger| ledger.store_notice(&notice, &notice.to_entry()?)) {
                Ok(_) | Err(Refusal::Ended | Refusal::Banned | Refusal::Malformed(_)) => {}
                Err(fault) => return Err(fault),
            }
        }
        Ok(())
    }

    /// Closes the quote request that uses this mailbox. If it is already published, the next round
    /// publishes its closing.
    pub(super) fn close_quote_request_by_mailbox(&self, name: MailboxName) -> RequestResult<()> {
        self.execute(&format!("{CLOSE} mailbox = ?"), [name.0])
            .map(drop)
    }

    /// Closes the quote request with this id. If it is already published, the next round publishes
    /// its closing.
    pub(super) fn close_quote_request(&self, id: [u8; 16]) -> RequestResult<()> {
        self.execute(&format!("{CLOSE} id = ?"), [id]).map(drop)
    }

    /// When the quote request with this mailbox and this hash expires. It is refused once a round
    /// has published its closing.
    pub(super) fn open_quote_request_expiry(
        &self,
        name: MailboxName,
        hash: &[u8; 32],
    ) -> RequestResult<Timestamp> {
        // A quote request's id is the first 16 bytes of its hash.
        let sql =
            "SELECT until, state != 'closed' FROM quote_requests WHERE id = ? AND mailbox = ?";
        let row: Option<(i64, bool)> = self.query_rows(sql, params![&hash[..16], name.0])?.pop();
        let Some((until, is_open)) = row else {
            self.require_mailbox(name)?;
            return Err(Refusal::Malformed(
                "This mailbox is not that quote request's.",
            ));
        };

        let until = from_sql_millis(until);
        if is_open && until > self.now() {
            Ok(until)
        } else {
            Err(Refusal::Ended)
        }
    }
}
