//! `POST /v1/read`: reads mailboxes, and waits if they have nothing new.

use std::{
    collections::HashSet,
    sync::{Arc, atomic::Ordering},
    time::Duration,
};

use allod_protocol::model::relay::MailboxName;
use allod_runtime::relay::json::{
    MAILBOXES_PER_CALL_MAX, ReadRequest, ReadResponse, ReaderRequest, TRACKED_PER_CALL_MAX,
    WAIT_MAX_S,
};
use tokio::time::{Instant, timeout_at};

use super::{
    MeteredBody, Server,
    routes::{parse_mailbox_name, parse_secret},
    seats::Seat,
};
use crate::{
    quota::{ClientAddress, Pool, Share},
    refusal::{Refusal, RequestResult},
    store::ReaderOrder,
};

/// Longer than any cursor of ours. A longer one is cut, and stays unknown.
const CURSOR_MAX_LETTERS: usize = 64;

/// The mailboxes that a read names, each once and with its cursor.
type NamedMailboxes = Arc<[(MailboxName, String)]>;

/// An encoded answer.
struct Answer {
    body: MeteredBody,
    /// Whether it is worth ending a wait for.
    has_news: bool,
}

impl Answer {
    fn new(mail: &ReadResponse, bodies: &Pool, to: ClientAddress) -> RequestResult<Self> {
        let has_reader_news = mail
            .reader
            .as_ref()
            .is_some_and(|reader| reader.restarted || !reader.tracked.is_empty());
        Ok(Self {
            body: MeteredBody::json(mail, bodies, to)?,
            has_news: has_reader_news || !mail.mailboxes.is_empty() || !mail.missing.is_empty(),
        })
    }
}

impl Server {
    /// Answers a read. One that waits releases its `request` seat, so that it crowds out no other
    /// request. If there is no capacity for waiting, it is answered at once.
    pub(super) async fn read(
        &self,
        body: MeteredBody,
        from: ClientAddress,
        request: Seat,
    ) -> RequestResult<MeteredBody> {
        let read: ReadRequest = serde_json::from_slice(&body.bytes)
            .map_err(|_| Refusal::Malformed("The body is not a read's JSON."))?;
        let mailboxes = parse_mailboxes(&read)?;
        let order = read.reader.as_ref().map(parse_reader).transpose()?;
        let wait = Duration::from_secs(read.wait_s.min(WAIT_MAX_S));
        // A read that waits holds neither.
        drop(read);
        drop(body);

        match order {
            Some(order) => self.read_with(order, mailboxes, wait, from, request).await,
            None => self.read_once(mailboxes, wait, from, request).await,
        }
    }

    /// Reads with a reader. A read that names mailboxes does not wait, since its caller wants to
    /// know what became of them.
    async fn read_with(
        &self,
        order: ReaderOrder,
        mailboxes: NamedMailboxes,
        wait: Duration,
        from: ClientAddress,
        request: Seat,
    ) -> RequestResult<MeteredBody> {
        let deadline = Instant::now() + wait;
        let may_wait = !wait.is_zero() && mailboxes.is_empty();
        let name = order.name;

        let bodies = self.bodies.clone();
        let beginning = self.read_fairly(from, move |ledger| {
            let (mail, woken) = ledger.begin_read(&order, &mailboxes, from)?;
            Ok((Answer::new(&mail, &bodies, from)?, woken))
        });
        let (mut answer, woken) = beginning.await?;
        if answer.has_news || !may_wait {
            return Ok(answer.body);
        }
        let (Some(woken), Some(_waiting)) = (woken, self.reserve_waiting(0, from)) else {
            return Ok(answer.body);
        };
        drop(request);

        while !answer.has_news && timeout_at(deadline, woken.notified()).await.is_ok() {
            let woken = Arc::clone(&woken);
            let bodies = self.bodies.clone();
            let reading = self.read_fairly(from, move |ledger| {
                let mail = ledger.resume_read(name, &woken)?;
                mail.map(|mail| Answer::new(&mail, &bodies, from))
                    .transpose()
            });
            let Some(next) = reading.await? else { break };
            answer = next;
        }
        Ok(answer.body)
    }

    /// Reads mailboxes that are watched for this one request, such as that of a quote request.
    async fn read_once(
        &self,
        mailboxes: NamedMailboxes,
        wait: Duration,
        from: ClientAddress,
        request: Seat,
    ) -> RequestResult<MeteredBody> {
        let deadline = Instant::now() + wait;
        let waiting_shares = if wait.is_zero() {
            None
        } else {
            self.reserve_waiting(mailboxes.len(), from)
        };
        let mut watch = None;
        if waiting_shares.is_some() {
            drop(request);
            // The watching begins before the first read, so that no post falls between them.
            watch = Some(self.watchers.watch(mailboxes.iter().map(|(name, _)| *name)));
        }

        loop {
            let cursors = Arc::clone(&mailboxes);
            let bodies = self.bodies.clone();
            let reading = self.read_fairly(from, move |ledger| {
                Answer::new(&ledger.read_mailboxes(&cursors, from)?, &bodies, from)
            });
            let answer = reading.await?;

            let Some(watch) = &watch else {
                return Ok(answer.body);
            };
            let woken = watch.woken();
            if answer.has_news || timeout_at(deadline, woken.notified()).await.is_err() {
                return Ok(answer.body);
            }
        }
    }

    /// Reserves capacity for one waiting read that watches this many `mailboxes` beside its
    /// reader's. Returns `None`, and counts that in the metrics, if a limit is reached.
    fn reserve_waiting(&self, mailboxes: usize, from: ClientAddress) -> Option<[Share; 2]> {
        let (Ok(read), Ok(watched)) = (
            self.waiting_reads.try_acquire(Some(from), 1),
            self.watched_mailboxes.try_acquire(Some(from), mailboxes),
        ) else {
            self.counters
                .waits_cut_short
                .fetch_add(1, Ordering::Relaxed);
            return None;
        };
        Some([read, watched])
    }
}

/// The mailboxes that a read's secrets open.
fn parse_mailboxes(read: &ReadRequest) -> RequestResult<NamedMailboxes> {
    if read.mailboxes.len() > MAILBOXES_PER_CALL_MAX {
        return Err(Refusal::TooLarge);
    }

    let mut mailboxes = Vec::with_capacity(read.mailboxes.len());
    let mut seen_names = HashSet::new();
    for requested in &read.mailboxes {
        let name = parse_secret(&requested.secret)?;
        if seen_names.insert(name) {
            let cursor = requested.after.as_deref().map(cut_cursor);
            mailboxes.push((name, cursor.unwrap_or_default()));
        }
    }
    Ok(mailboxes.into())
}

fn parse_reader(reader: &ReaderRequest) -> RequestResult<ReaderOrder> {
    Ok(ReaderOrder {
        name: parse_secret(&reader.secret)?,
        after: reader.after.as_deref().map(cut_cursor),
        forget: parse_names(&reader.forget, MAILBOXES_PER_CALL_MAX)?,
        track: parse_names(&reader.track, TRACKED_PER_CALL_MAX)?,
        untrack: parse_names(&reader.untrack, TRACKED_PER_CALL_MAX)?,
    })
}

fn parse_names(names: &[String], max: usize) -> RequestResult<Vec<MailboxName>> {
    if names.len() > max {
        return Err(Refusal::TooLarge);
    }
    names.iter().map(|name| parse_mailbox_name(name)).collect()
}

fn cut_cursor(cursor: &str) -> String {
    cursor.chars().take(CURSOR_MAX_LETTERS).collect()
}
