//! The room that does not depend on an IP address, which a neighbour may share and use up.
//!
//! - A *pass* is room that a mailbox's owner has reserved for one peer. It holds one recall and one
//!   answer to a warning, opens one mailbox for answers, and carries a few frames.
//! - A *counter* is a mailbox whose owner is counted under it, and not under its address.
//! - A *visitor* is an address that calls a counter. It has room at that counter alone.
//!
//! A mailbox that was opened with a pass or as a visitor is a *guest mailbox*. It gets no passes
//! and can't be a counter until its owner pays for it, so that such room never makes more of
//! itself.
//!
//! A pass is stored only as a hash with the mailbox for which it holds. So the disk does not tell
//! which mailboxes belong to a counter, or who has called whom.

use allod_protocol::{
    model::{pass::PassId, relay::MailboxName},
    wire::post::Post,
};
use rusqlite::params;

use super::{
    ledger::{Ledger, to_sql_millis},
    mailbox_pass::MailboxPass,
    mailboxes::MessageKind,
};
use crate::{
    limits::{DAY, PASS_ROWS_A_MAILBOX, RECALL_POST_MAX_BYTES, post_life, weight},
    quota::ClientAddress,
    refusal::{Refusal, RequestResult},
};

/// Who makes a call, with what it has shown.
#[derive(Clone)]
pub(crate) struct Caller {
    pub(crate) address: ClientAddress,
    /// The mailboxes whose secrets it has shown as its counters.
    pub(crate) counters: Vec<MailboxName>,
    /// Its passes whose signatures hold.
    pub(crate) passes: Vec<PassId>,
}

impl From<ClientAddress> for Caller {
    fn from(address: ClientAddress) -> Self {
        Self {
            address,
            counters: Vec::new(),
            passes: Vec::new(),
        }
    }
}

impl Ledger {
    /// Whom a caller's daily limits apply to: its allowance, else its counter, else its address.
    pub(crate) fn account_of(&self, caller: &Caller) -> RequestResult<ClientAddress> {
        if caller.address.company().is_none() {
            for name in &caller.counters {
                if self.is_counter(*name)? {
                    return Ok(ClientAddress::Mailbox(*name));
                }
            }
        }
        Ok(caller.address)
    }

    pub(super) fn is_counter(&self, name: MailboxName) -> RequestResult<bool> {
        Ok(self.query_number("SELECT count(*) FROM counters WHERE name = ?", [name.0])? > 0)
    }

    /// The first of a caller's passes that is reserved at this mailbox.
    pub(super) fn find_pass(
        &self,
        name: MailboxName,
        caller: &Caller,
    ) -> RequestResult<Option<MailboxPass>> {
        for id in &caller.passes {
            let pass = MailboxPass { name, id: *id };
            let sql = "SELECT count(*) FROM passes WHERE digest = ?";
            if self.query_number(sql, [pass.digest("passes")])? > 0 {
                return Ok(Some(pass));
            }
        }
        Ok(None)
    }

    /// Reserves passes at each mailbox and at the caller's counters, for as long as that mailbox is
    /// open. A mailbox that the caller has shown as its counter becomes one. Returns the mailboxes
    /// that are not open, or for which a limit was reached.
    pub(crate) fn reserve_all(
        &mut self,
        mailboxes: &[(MailboxName, Vec<PassId>)],
        caller: &Caller,
    ) -> RequestResult<Vec<MailboxName>> {
        let account = self.account_of(caller)?;
        let mut refused = Vec::new();
        for (name, passes) in mailboxes {
            match self.reserve_mailbox(*name, passes, caller, account) {
                Ok(()) => {}
                Err(Refusal::Limit(_) | Refusal::NotFound(_)) => refused.push(*name),
                Err(refusal) => return Err(refusal),
            }
        }
        Ok(refused)
    }

    fn reserve_mailbox(
        &mut self,
        name: MailboxName,
        passes: &[PassId],
        caller: &Caller,
        account: ClientAddress,
    ) -> RequestResult<()> {
        let now = self.now();
        self.require_mailbox(name)?;
        if self.query_number(
            "SELECT count(*) FROM guest_mailboxes WHERE name = ?",
            [name.0],
        )? > 0
        {
            self.daily.mailboxes.charge(account, 1, now)?;
            self.execute("DELETE FROM guest_mailboxes WHERE name = ?", [name.0])?;
        }
        if caller.counters.contains(&name) && !self.is_counter(name)? {
            self.daily.counters.charge(caller.address, 1, now)?;
            self.execute("INSERT INTO counters VALUES (?)", [name.0])?;
        }

        let mut wanted = Vec::new();
        for &place in caller.counters.iter().chain([&name]) {
            let at_place = |id: &PassId| MailboxPass {
                name: place,
                id: *id,
            };
            wanted.extend(passes.iter().map(|id| at_place(id).digest("passes")));
        }

        // Earlier passes stay while there is room. Replacing them costs as much as a new mailbox,
        // since each new pass may store another recall.
        let held: Vec<Vec<u8>> =
            self.query_column("SELECT digest FROM passes WHERE mailbox = ?", [name.0])?;
        let new_rows = wanted.iter().filter(|row| !held.contains(row)).count();
        if held.len() + new_rows > PASS_ROWS_A_MAILBOX {
            self.daily.mailboxes.charge(account, 1, now)?;
            self.execute("DELETE FROM passes WHERE mailbox = ?", [name.0])?;
        }
        for digest in wanted {
            let sql = "INSERT OR IGNORE INTO passes VALUES (?, ?)";
            self.execute(sql, params![digest, name.0])?;
        }
        Ok(())
    }

    /// Stores a message as [`Self::post_message`] does. With a pass, a relayed message of a
    /// recall's size also goes into the pass's own slot, and either place is enough. Nobody can
    /// evict it from the pass's slot, and another holder of the pass can't replace it in the
    /// ordinary one.
    pub(crate) fn post_as(
        &mut self,
        to: MailboxName,
        caller: &Caller,
        post: &Post,
        body: &[u8],
    ) -> RequestResult<()> {
        let account = self.account_of(caller)?;
        let may_be_recall =
            matches!(post, Post::Relayed { .. }) && body.len() <= RECALL_POST_MAX_BYTES;
        let Some(pass) = self.find_pass(to, caller)?.filter(|_| may_be_recall) else {
            return self.post_message(to, account, post, body);
        };

        match self.with_savepoint(|ledger| ledger.post_message(to, account, post, body)) {
            Ok(()) => match self.store_with_pass(pass, account, post, body) {
                Err(Refusal::Limit(_)) => Ok(()),
                outcome => outcome,
            },
            Err(Refusal::Limit(_)) => self.store_with_pass(pass, account, post, body),
            Err(refusal) => Err(refusal),
        }
    }

    /// Replaces the message in one of a pass's two slots. The pass pays only once its holder's
    /// account can't.
    fn store_with_pass(
        &mut self,
        pass: MailboxPass,
        account: ClientAddress,
        post: &Post,
        body: &[u8],
    ) -> RequestResult<()> {
        let now = self.now();
        let slot = if post.answers_warning() {
            "answer"
        } else {
            "recall"
        };
        if self.daily.bytes.charge(account, weight(body), now).is_err() {
            self.daily.pass_uses.charge((pass, slot), 1, now)?;
        }

        let row = params![
            self.next_seq()?,
            pass.name.0,
            Post::id(body),
            MessageKind::Recall.to_sql(),
            pass.digest(slot),
            weight(body).cast_signed(),
            to_sql_millis(now.after(post_life(body))),
            body
        ];
        let sql = "INSERT OR REPLACE INTO messages VALUES (?, ?, ?, ?, ?, NULL, ?, ?, ?)";
        self.execute(sql, row)?;
        self.watchers.wake(pass.name);
        Ok(())
    }

    /// Opens a mailbox as [`Self::open_mailbox`] does, for the answers to a call at the mailbox
    /// `callee`. If a limit refuses that, it opens a guest mailbox with the caller's pass there, or
    /// as a visitor.
    pub(crate) fn open_for_call(
        &mut self,
        name: MailboxName,
        callee: MailboxName,
        caller: &Caller,
    ) -> RequestResult<bool> {
        let refusal = match self.open_mailbox(name, self.account_of(caller)?) {
            Err(refusal @ Refusal::Limit(_)) => refusal,
            outcome => return outcome,
        };

        let now = self.now();
        let (sponsor, until) = if let Some(pass) = self.find_pass(callee, caller)? {
            self.daily.pass_uses.charge((pass, "mailbox"), 1, now)?;
            let sponsor = pass.digest("guest_mailboxes");
            let sql = "SELECT name FROM guest_mailboxes WHERE pass = ?";
            if let Some(earlier) = self.query_value(sql, [&sponsor])? {
                self.close_mailbox(MailboxName(earlier))?;
            }
            (Some(sponsor), None)
        } else if self.is_counter(callee)? {
            self.require_free_space()?;
            let allowance = self.watchers.allowance_at(callee);
            let quota = &mut self.daily.visitor_mailboxes;
            quota.charge_with(allowance, caller.address, callee, 1, now)?;
            (None, Some(to_sql_millis(now.after(DAY))))
        } else {
            return Err(refusal);
        };

        self.insert_mailbox(name)?;
        let sql = "INSERT OR REPLACE INTO guest_mailboxes VALUES (?, ?, ?)";
        self.execute(sql, params![name.0, sponsor, until])?;
        self.watchers.wake(name);
        Ok(true)
    }
}
