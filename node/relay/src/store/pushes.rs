//! Stores where the owners of mailboxes want to be woken, and decides which pushes are due.
//!
//! News in a mailbox causes one push, and no other until the mailbox is read or its subscription is
//! renewed. A push beyond the daily limit waits, and is not dropped. An attempt is stored before it
//! is made, so a crash repeats a push and loses none.

use std::time::Duration;

use allod_protocol::model::relay::MailboxName;
use allod_runtime::relay::json::PushSubscription;
use rusqlite::params;

use super::ledger::{Ledger, to_sql_millis};
use crate::{
    limits::{DAY, PUSH_ATTEMPTS_MAX, PUSH_DELAY, PUSH_RETRY_FIRST, PUSHES_A_DAY},
    refusal::{Refusal, RequestResult},
};

/// How many due pushes are looked at in one go.
const PAGE_ROWS: usize = 1_024;

/// A push that is to be sent now.
pub(crate) struct DuePush {
    name: MailboxName,
    pub(crate) endpoint: String,
}

/// A place among the due pushes. The default is their start.
#[derive(Clone, Copy, Default)]
pub(crate) struct PushCursor {
    due: i64,
    row: i64,
}

/// What a push service answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PushOutcome {
    Accepted,
    /// The subscription has ended.
    Gone,
    Failed,
}

/// One mailbox's row. Its times are milliseconds since 1970.
#[derive(Default)]
struct Subscription {
    /// The row outlives its endpoint, so that subscribing again does not reset the daily count.
    endpoint: Option<String>,
    /// Whether only the reminder is pushed.
    is_muted: bool,
    /// When the push for unread news is due.
    news_at: Option<i64>,
    /// Whether news was pushed, and the mailbox has not been read since.
    is_pushed: bool,
    remind_at: Option<i64>,
    /// When the push that is under way is tried again.
    retry_at: Option<i64>,
    attempts: u32,
    /// The end of the 24 hours in which `count` pushes began.
    counted_until: i64,
    count: u32,
}

impl Subscription {
    /// Drops all that is pending, and keeps the daily count.
    fn reset(&mut self, endpoint: Option<String>) {
        *self = Self {
            endpoint,
            counted_until: self.counted_until,
            count: self.count,
            ..Self::default()
        };
    }

    /// Records an attempt, and plans the next one. The first takes over the news and the reminder
    /// that are due.
    fn begin_attempt(&mut self, now: i64) {
        if self.retry_at.is_none() {
            self.is_pushed |= self.news_at.take().is_some();
            self.remind_at.take_if(|at| *at <= now);
            self.attempts = 0;
            if self.counted_until <= now {
                self.counted_until = now + millis(DAY);
                self.count = 0;
            }
            self.count += 1;
        }

        let wait = PUSH_RETRY_FIRST * 4_u32.pow(self.attempts);
        self.attempts += 1;
        self.retry_at = (self.attempts < PUSH_ATTEMPTS_MAX).then(|| now + millis(wait));
    }

    /// When the next attempt is due, if any is.
    fn due_at(&self) -> Option<i64> {
        if self.retry_at.is_some() {
            return self.retry_at;
        }

        let wanted_at = self.news_at.into_iter().chain(self.remind_at).min()?;
        if u64::from(self.count) < PUSHES_A_DAY.max {
            Some(wanted_at)
        } else {
            Some(wanted_at.max(self.counted_until))
        }
    }
}

impl Ledger {
    /// Returns the relay's key for pushes as PKCS #8. If it has none, `fresh` becomes that key.
    pub(crate) fn push_key_or_insert(&mut self, fresh: &[u8]) -> RequestResult<Vec<u8>> {
        self.execute("INSERT OR IGNORE INTO push_key VALUES (0, ?)", [fresh])?;
        self.query_value("SELECT pkcs8 FROM push_key", [])?
            .ok_or(Refusal::Fault(None))
    }

    /// Stores or renews an open mailbox's subscription, whose endpoint the caller has checked. Its
    /// owner's app is running, so news that waits needs no push.
    pub(crate) fn subscribe(
        &mut self,
        name: MailboxName,
        wanted: PushSubscription,
    ) -> RequestResult<()> {
        self.require_mailbox(name)?;
        let mut subscription = self.load_subscription(name)?.unwrap_or_default();
        if subscription.endpoint.as_ref() != Some(&wanted.endpoint) {
            self.require_free_space()?;
        }

        subscription.reset(Some(wanted.endpoint));
        subscription.is_muted = wanted.muted;
        subscription.remind_at = wanted.remind_at_s.map(|at| millis(Duration::from_secs(at)));
        self.save_subscription(name, &subscription)
    }

    /// Forgets a mailbox's endpoint, if it has one.
    pub(crate) fn unsubscribe(&mut self, name: MailboxName) -> RequestResult<()> {
        let Some(mut subscription) = self.load_subscription(name)? else {
            return Ok(());
        };
        subscription.reset(None);
        self.save_subscription(name, &subscription)
    }

    /// Plans a push for a mailbox that has got news, unless it has no endpoint, is muted or was
    /// pushed for already.
    pub(crate) fn mark_news(&mut self, name: MailboxName) -> RequestResult<()> {
        let Some(mut subscription) = self.load_subscription(name)? else {
            return Ok(());
        };
        let is_covered = subscription.is_pushed || subscription.news_at.is_some();
        if subscription.endpoint.is_none() || subscription.is_muted || is_covered {
            return Ok(());
        }

        subscription.news_at = Some(to_sql_millis(self.now().after(PUSH_DELAY)));
        self.save_subscription(name, &subscription)
    }

    /// Records that a mailbox's stored messages were read, so that the next news is pushed. A
    /// planned push stays, since the reader may be an app that the phone has just suspended.
    ///
    /// It writes at most once for each push. A failure is ignored: it must not keep a revocation
    /// from being read, and the app's next renewal does the same.
    pub(super) fn mark_collected(&self, name: MailboxName) {
        let sql = "SELECT is_pushed FROM pushes WHERE mailbox = ?";
        if self.query_value(sql, [name.0]) == Ok(Some(true)) {
            let _ = self.execute(
                "UPDATE pushes SET is_pushed = 0 WHERE mailbox = ?",
                [name.0],
            );
        }
    }

    /// Returns a page of due pushes, the oldest first, and the cursor of the next page. The first
    /// page follows the last.
    pub(crate) fn list_due_pushes(
        &self,
        after: PushCursor,
    ) -> RequestResult<(Vec<DuePush>, PushCursor)> {
        let sql = "SELECT mailbox, endpoint, due, rowid FROM pushes \
            WHERE due <= ? AND (due, rowid) > (?, ?) ORDER BY due, rowid LIMIT ?";
        let now = to_sql_millis(self.now());
        let rows: Vec<([u8; 16], String, i64, i64)> =
            self.query_rows(sql, [now, after.due, after.row, PAGE_ROWS as i64])?;

        let next = match rows.get(PAGE_ROWS - 1) {
            Some(&(_, _, due, row)) => PushCursor { due, row },
            None => PushCursor::default(),
        };
        let page = rows.into_iter().map(|(name, endpoint, ..)| DuePush {
            name: MailboxName(name),
            endpoint,
        });
        Ok((page.collect(), next))
    }

    /// Records an attempt for each of these pushes that is still due, and returns those.
    pub(crate) fn begin_pushes(&mut self, pushes: Vec<DuePush>) -> RequestResult<Vec<DuePush>> {
        let now = to_sql_millis(self.now());
        let mut begun = Vec::new();
        for push in pushes {
            let mut subscription = self.load_subscription(push.name)?.unwrap_or_default();
            let is_due = subscription.due_at().is_some_and(|at| at <= now);
            if is_due && subscription.endpoint.as_ref() == Some(&push.endpoint) {
                subscription.begin_attempt(now);
                self.save_subscription(push.name, &subscription)?;
                begun.push(push);
            }
        }
        Ok(begun)
    }

    /// Records how an attempt ended, unless the mailbox has got another endpoint meanwhile.
    pub(crate) fn finish_push(
        &mut self,
        push: &DuePush,
        outcome: PushOutcome,
    ) -> RequestResult<()> {
        let mut subscription = self.load_subscription(push.name)?.unwrap_or_default();
        if subscription.endpoint.as_ref() != Some(&push.endpoint) {
            return Ok(());
        }

        match outcome {
            PushOutcome::Accepted => subscription.retry_at = None,
            PushOutcome::Gone => subscription.reset(None),
            // After the last attempt, the next news gets a push of its own.
            PushOutcome::Failed => subscription.is_pushed &= subscription.retry_at.is_some(),
        }
        self.save_subscription(push.name, &subscription)
    }

    fn load_subscription(&self, name: MailboxName) -> RequestResult<Option<Subscription>> {
        let sql = "SELECT endpoint, news_at, is_pushed, remind_at, retry_at, attempts, \
            counted_until, count, is_muted FROM pushes WHERE mailbox = ?";
        let Some(row) = self.query_rows(sql, [name.0])?.pop() else {
            return Ok(None);
        };

        let (
            endpoint,
            news_at,
            is_pushed,
            remind_at,
            retry_at,
            attempts,
            counted_until,
            count,
            is_muted,
        ) = row;
        Ok(Some(Subscription {
            endpoint,
            is_muted,
            news_at,
            is_pushed,
            remind_at,
            retry_at,
            attempts,
            counted_until,
            count,
        }))
    }

    fn save_subscription(
        &self,
        name: MailboxName,
        subscription: &Subscription,
    ) -> RequestResult<()> {
        let row = params![
            name.0,
            subscription.endpoint,
            subscription.news_at,
            subscription.is_pushed,
            subscription.remind_at,
            subscription.retry_at,
            subscription.attempts,
            subscription.counted_until,
            subscription.count,
            subscription.due_at(),
            subscription.is_muted,
        ];
        let sql = "INSERT OR REPLACE INTO pushes VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
        self.execute(sql, row).map(drop)
    }
}

fn millis(span: Duration) -> i64 {
    i64::try_from(span.as_millis()).unwrap_or(i64::MAX)
}
