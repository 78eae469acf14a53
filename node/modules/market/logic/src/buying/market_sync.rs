//! Runs the engine's pending work at relays: posting quote requests and choices, reading quotes,
//! and closing mailboxes.
//!
//! The pending jobs are durable in the engine, so they continue after a restart. Memory holds only
//! when each job is due and why it last failed. A lock for each relay lets one job run there at a
//! time, so that no mailbox is opened after it was closed.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex},
    time::Duration,
};

use allod_handlers::{
    relays::own_relays,
    server::{Api, Reply},
};
use allod_protocol::{
    exchanges::quote_requests::{
        ChoicePost, ListRelayWork, MailboxState, QuoteRequestMailbox, RelayReport, StoreQuotes,
    },
    model::{
        backoff::Backoff,
        refusal::Code,
        relay::{QuoteRequestId, RelayAccess, RelayUrl},
        time::Timestamp,
    },
    step::command::EventKind,
    wire::post::Post,
};
use allod_runtime::{
    relay::{
        client::{RelayClient, RelayError},
        json::{Item, PAGE_MAX, ProblemCode, is_cursor},
    },
    system::locked,
};
use allod_text::time_text::now;
use data_encoding::HEXLOWER;
use futures::future::{join_all, select_all};
use tokio::{
    sync::{Notify, OwnedMutexGuard},
    time::{Instant, sleep, timeout_at},
};

use super::boards::BoardCache;

/// Quotes wait in their mailbox, so there is no hurry.
const READ_INTERVAL: Duration = Duration::from_hours(1);
/// The delay before retrying a relay that gave no answer.
const UNREACHABLE_BACKOFF: Backoff = Backoff::new(Duration::from_secs(2), Duration::from_mins(10));
/// The delay before retrying a relay that refused.
const REFUSED_BACKOFF: Backoff = Backoff::new(Duration::from_mins(1), READ_INTERVAL);
/// Timers pause while the computer sleeps, so no wait is longer than this.
const SLEEP_MAX: Duration = Duration::from_mins(10);
/// The delay after the engine was too busy to answer.
const BUSY_DELAY: Duration = Duration::from_secs(10);
/// A mailbox holds one page of quotes. A relay that sends more is not read to its end.
const READS_MAX: usize = 4;
/// The events after which the engine may have new jobs.
const JOB_EVENTS: [EventKind; 4] = [
    EventKind::QuoteRequestChanged,
    EventKind::ChoiceDue,
    EventKind::ChoiceLent,
    EventKind::ChoiceFailed,
];

/// One piece of work at a relay.
enum Job {
    Mailbox(QuoteRequestMailbox),
    Choice(ChoicePost),
}

/// What a job does.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum JobKind {
    /// Opens a quote request's mailbox, and posts the request.
    Post,
    /// Reads the quotes in that mailbox.
    Read,
    /// Closes that mailbox.
    Close,
    /// Posts the choice with this post id, so a renewed choice is another job.
    Choose([u8; 16]),
}

/// Identifies a job across its attempts.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct JobKey {
    quote_request: QuoteRequestId,
    relay: RelayUrl,
    kind: JobKind,
}

impl Job {
    /// Loads the engine's pending jobs, the choices first.
    async fn load_all(api: &Api) -> Reply<Vec<Self>> {
        let (mailboxes, choices) = api.output(ListRelayWork).await?;
        Ok(choices
            .into_iter()
            .map(Self::Choice)
            .chain(mailboxes.into_iter().map(Self::Mailbox))
            .collect())
    }

    fn quote_request(&self) -> QuoteRequestId {
        match self {
            Self::Mailbox(mailbox) => mailbox.quote_request,
            Self::Choice(choice) => choice.quote_request,
        }
    }

    fn relay(&self) -> &RelayAccess {
        match self {
            Self::Mailbox(mailbox) => &mailbox.relay,
            Self::Choice(choice) => &choice.relay,
        }
    }

    fn key(&self) -> JobKey {
        let kind = match self {
            Self::Choice(choice) => JobKind::Choose(Post::id(&choice.post)),
            Self::Mailbox(mailbox) => match mailbox.state {
                MailboxState::ToPost => JobKind::Post,
                MailboxState::ToRead => JobKind::Read,
                MailboxState::ToClose => JobKind::Close,
            },
        };
        JobKey {
            quote_request: self.quote_request(),
            relay: self.relay().url.clone(),
            kind,
        }
    }
}

/// The last attempt at a job.
struct Attempt {
    at: Timestamp,
    /// How long after `at` the job is due again.
    delay: Duration,
    error: Option<RelayError>,
}

/// When jobs are due, and the lock of each relay.
#[derive(Default)]
pub struct JobSchedule {
    attempts: Mutex<BTreeMap<JobKey, Attempt>>,
    relay_locks: Mutex<BTreeMap<RelayUrl, Arc<tokio::sync::Mutex<()>>>>,
    wake: Notify,
}

impl JobSchedule {
    /// The error of a job's last attempt, if that failed.
    pub fn last_error(
        &self,
        quote_request: QuoteRequestId,
        relay: &RelayUrl,
        kind: JobKind,
    ) -> Option<RelayError> {
        let relay = relay.clone();
        let key = JobKey {
            quote_request,
            relay,
            kind,
        };
        locked(&self.attempts).get(&key)?.error.clone()
    }

    /// The time until a job is due. If the clock was set back before its last attempt, it is due
    /// now.
    fn time_until_due(&self, job: &Job) -> Duration {
        let attempts = locked(&self.attempts);
        let now = now();
        match attempts.get(&job.key()) {
            Some(last) if last.at <= now => last.delay.saturating_sub(now.since(last.at)),
            _ => Duration::ZERO,
        }
    }

    fn is_due(&self, job: &Job) -> bool {
        self.time_until_due(job).is_zero()
    }

    /// Records the result of an attempt, and schedules the next one.
    fn record_attempt(&self, key: JobKey, error: Option<RelayError>) {
        let mut attempts = locked(&self.attempts);
        let previous_backoff = match attempts.get(&key) {
            Some(last) if last.error.is_some() => last.delay,
            _ => Duration::ZERO,
        };

        let delay = match &error {
            Some(error) => {
                let backoff = if is_refusal(error) {
                    REFUSED_BACKOFF
                } else {
                    UNREACHABLE_BACKOFF
                };
                backoff.next(previous_backoff)
            }
            // Only reading is repeated after it has succeeded.
            None if key.kind == JobKind::Read => READ_INTERVAL,
            None => {
                attempts.remove(&key);
                return;
            }
        };

        let at = now();
        attempts.insert(key, Attempt { at, delay, error });
    }

    /// Drops the attempts of all other jobs, and the locks that nobody holds or awaits.
    fn retain_jobs(&self, jobs: &[Job]) {
        let keys: BTreeSet<JobKey> = jobs.iter().map(Job::key).collect();
        locked(&self.attempts).retain(|key, _| keys.contains(key));
        locked(&self.relay_locks).retain(|_, lock| Arc::strong_count(lock) > 1);
    }

    async fn lock_relay(&self, relay: &RelayUrl) -> OwnedMutexGuard<()> {
        let lock = Arc::clone(locked(&self.relay_locks).entry(relay.clone()).or_default());
        lock.lock_owned().await
    }
}

/// Whether a relay refused on purpose. One that is unreachable or broken may soon succeed.
pub fn is_refusal(error: &RelayError) -> bool {
    match error {
        RelayError::Refused { code, .. } => *code != ProblemCode::Failed,
        RelayError::NotAllowed => true,
        RelayError::Unreachable | RelayError::NotARelay => false,
    }
}

/// The value of [`allod_api::RelayUseJson::problem`] for an error.
pub fn problem_code(error: &RelayError) -> &'static str {
    match error {
        RelayError::Refused {
            code: ProblemCode::Limit,
            ..
        } => "limit",
        _ if is_refusal(error) => "refused",
        _ => "unreachable",
    }
}

/// Runs each job when it is due, until the node stops.
pub async fn run_scheduler(api: Api) {
    let scheduler = async {
        loop {
            // A change of the user's relays interrupts the round, and a new one begins.
            let mut relay_changes = own_relays::changes(&api);
            tokio::select! {
                () = run_due_jobs_and_wait(&api) => {}
                _ = relay_changes.changed() => {}
            }
        }
    };
    api.until_stopped(scheduler).await;
}

/// Runs the jobs that are due, and then waits until more may be.
async fn run_due_jobs_and_wait(api: &Api) {
    let schedule = api.state::<JobSchedule>();
    let events = api.event_buffer();
    let last_event = events.newest_number();

    let idle_time = match run_due_jobs(api).await {
        Ok(idle_time) => idle_time,
        Err(failure) if failure.code == Code::Locked => {
            schedule.retain_jobs(&[]);
            api.state::<BoardCache>().clear();
            SLEEP_MAX
        }
        Err(_) => BUSY_DELAY,
    };

    let job_events = JOB_EVENTS.map(|event| Box::pin(events.wait_for(event, last_event)));
    tokio::select! {
        _ = select_all(job_events) => {}
        () = schedule.wake.notified() => {}
        () = sleep(idle_time) => {}
    }
}

/// Runs the jobs that are due, at all relays concurrently. Returns how long to wait before the next
/// call.
async fn run_due_jobs(api: &Api) -> Reply<Duration> {
    let schedule = api.state::<JobSchedule>();
    let jobs = Job::load_all(api).await?;
    schedule.retain_jobs(&jobs);

    let due_relays: BTreeSet<RelayUrl> = jobs
        .iter()
        .filter(|job| schedule.is_due(job))
        .map(|job| job.relay().url.clone())
        .collect();
    if due_relays.is_empty() {
        return Ok(jobs
            .iter()
            .map(|job| schedule.time_until_due(job))
            .fold(SLEEP_MAX, Duration::min));
    }

    let runs = due_relays.iter().map(|relay| async {
        let guard = schedule.lock_relay(relay).await;
        run_jobs_at_relay(api, relay, JobFilter::Due, guard).await
    });
    for result in join_all(runs).await {
        result?;
    }
    Ok(Duration::ZERO)
}

/// Runs the jobs of one quote request now, and waits for them until `deadline`. Returns the relays
/// at which they did not finish.
pub async fn run_quote_request_jobs(
    api: &Api,
    quote_request: QuoteRequestId,
    deadline: Instant,
) -> Reply<Vec<RelayUrl>> {
    let jobs = Job::load_all(api).await?;
    let relays: BTreeSet<RelayUrl> = jobs
        .iter()
        .filter(|job| job.quote_request() == quote_request)
        .map(|job| job.relay().url.clone())
        .collect();

    let runs = relays.into_iter().map(|relay| async move {
        // As a task of its own, it finishes even after the caller has stopped waiting.
        let task = tokio::spawn(run_quote_request_jobs_at_relay(
            api.clone(),
            relay.clone(),
            quote_request,
            deadline,
        ));
        let has_finished = matches!(timeout_at(deadline, task).await, Ok(Ok(true)));
        if has_finished { None } else { Some(relay) }
    });
    Ok(join_all(runs).await.into_iter().flatten().collect())
}

/// Runs the jobs of one quote request at a relay, if it gets that relay's lock before `deadline`.
/// Returns whether they finished.
async fn run_quote_request_jobs_at_relay(
    api: Api,
    relay: RelayUrl,
    quote_request: QuoteRequestId,
    deadline: Instant,
) -> bool {
    let schedule = api.state::<JobSchedule>();
    let mut relay_changes = own_relays::changes(&api);

    let has_finished = match timeout_at(deadline, schedule.lock_relay(&relay)).await {
        Ok(guard) => {
            let run = run_jobs_at_relay(
                &api,
                &relay,
                JobFilter::OfQuoteRequest(quote_request),
                guard,
            );
            tokio::select! {
                result = run => result.is_ok(),
                _ = relay_changes.changed() => false,
            }
        }
        Err(_) => false,
    };

    // The scheduler retries what failed, and runs what is left.
    schedule.wake.notify_one();
    has_finished
}

/// Withdraws a quote request that every relay refused, so that it is not posted after its failure
/// was reported.
pub async fn unpublish(api: &Api, quote_request: QuoteRequestId, deadline: Instant) -> Reply<()> {
    let schedule = api.state::<JobSchedule>();
    let (mailboxes, _) = api.output(ListRelayWork).await?;

    for mailbox in mailboxes
        .into_iter()
        .filter(|mailbox| mailbox.quote_request == quote_request)
    {
        let relay = &mailbox.relay;
        let _guard = schedule.lock_relay(&relay.url).await;
        api.run(RelayReport::Closed(quote_request, relay.url.clone()))
            .await?;

        // An empty mailbox that stays open harms nobody, and expires by itself.
        let client = api.relays().get(relay);
        let _ = timeout_at(deadline, client.close_mailbox(&mailbox.secret)).await;
    }
    Ok(())
}

/// Which of a relay's jobs to run.
#[derive(Clone, Copy)]
enum JobFilter {
    Due,
    /// All jobs of this quote request, whether they are due or not.
    OfQuoteRequest(QuoteRequestId),
}

/// Runs the selected jobs at one relay in turn, under that relay's lock. Once the relay is found
/// unreachable, the remaining jobs fail without being tried.
async fn run_jobs_at_relay(
    api: &Api,
    relay: &RelayUrl,
    filter: JobFilter,
    _guard: OwnedMutexGuard<()>,
) -> Reply<()> {
    let schedule = api.state::<JobSchedule>();
    let mut is_unreachable = false;

    for job in Job::load_all(api).await? {
        let is_selected = match filter {
            JobFilter::Due => schedule.is_due(&job),
            JobFilter::OfQuoteRequest(quote_request) => job.quote_request() == quote_request,
        };
        if !is_selected || job.relay().url != *relay {
            continue;
        }

        let outcome = if is_unreachable {
            Err(RelayError::Unreachable)
        } else {
            run_job(api, &job).await?
        };
        is_unreachable = outcome == Err(RelayError::Unreachable);
        schedule.record_attempt(job.key(), outcome.err());
    }
    Ok(())
}

/// The outer error is the engine's, and the inner one is the relay's.
type JobOutcome = Reply<Result<(), RelayError>>;

async fn run_job(api: &Api, job: &Job) -> JobOutcome {
    let client = api.relays().get(job.relay());
    match job {
        Job::Choice(choice) => post_choice(api, &client, choice).await,
        Job::Mailbox(mailbox) => match mailbox.state {
            MailboxState::ToPost => post_quote_request(api, &client, mailbox).await,
            MailboxState::ToRead => read_quotes(api, &client, mailbox).await,
            MailboxState::ToClose => close_mailbox(api, &client, mailbox).await,
        },
    }
}

/// Passes `report` to the engine if the call to the relay succeeded.
async fn report_if_ok(
    api: &Api,
    outcome: Result<(), RelayError>,
    report: RelayReport,
) -> JobOutcome {
    if outcome.is_ok() {
        api.run(report).await?;
    }
    Ok(outcome)
}

async fn post_choice(api: &Api, client: &RelayClient, choice: &ChoicePost) -> JobOutcome {
    let outcome = client
        .post_to_mailbox(choice.to, choice.post.clone())
        .await
        .map(drop);

    let relay = choice.relay.url.clone();
    let report = RelayReport::ChoicePosted(choice.quote_request, relay, Post::id(&choice.post));
    report_if_ok(api, outcome, report).await
}

/// Opens the mailbox for quotes, and posts the quote request to its board.
async fn post_quote_request(
    api: &Api,
    client: &RelayClient,
    mailbox: &QuoteRequestMailbox,
) -> JobOutcome {
    if let Err(error) = client.open_mailbox(&mailbox.secret).await {
        return Ok(Err(error));
    }
    let outcome = client
        .post_to_board(&mailbox.board, mailbox.post.clone(), Some(&mailbox.secret))
        .await
        .map(drop);

    let report = RelayReport::Posted(mailbox.quote_request, mailbox.relay.url.clone());
    report_if_ok(api, outcome, report).await
}

async fn close_mailbox(
    api: &Api,
    client: &RelayClient,
    mailbox: &QuoteRequestMailbox,
) -> JobOutcome {
    // After its last day a quote request expires by itself, so a relay that has gone is not tried
    // forever.
    let has_expired = match Post::decode(&mailbox.post) {
        Ok(Post::QuoteRequest(quote_request)) => quote_request.need.until() <= now(),
        _ => false,
    };
    let closed = client.close_mailbox(&mailbox.secret).await;
    let outcome = if has_expired { Ok(()) } else { closed };

    let report = RelayReport::Closed(mailbox.quote_request, mailbox.relay.url.clone());
    report_if_ok(api, outcome, report).await
}

/// Passes the new quotes in a quote request's mailbox to the engine. If the relay has lost the
/// mailbox, the request is posted again.
async fn read_quotes(api: &Api, client: &RelayClient, mailbox: &QuoteRequestMailbox) -> JobOutcome {
    let name = HEXLOWER.encode(&mailbox.secret.name().0);
    let relay = &mailbox.relay.url;
    let mut cursor = mailbox.cursor.clone();

    for _ in 0..READS_MAX {
        let query = [(mailbox.secret.clone(), cursor)];
        let response = match client.read_mailboxes(&query, Duration::ZERO).await {
            Ok(response) => response,
            Err(error) => return Ok(Err(error)),
        };

        if response.missing.contains(&name) {
            api.run(RelayReport::Lost(mailbox.quote_request, relay.clone()))
                .await?;
            return post_quote_request(api, client, mailbox).await;
        }
        let Some(page) = response
            .mailboxes
            .into_iter()
            .find(|page| page.name == name)
        else {
            break;
        };

        let posts = page
            .items
            .iter()
            .take(PAGE_MAX)
            .filter_map(Item::decode_body)
            .collect();
        cursor = is_cursor(&page.next).then_some(page.next);
        api.run(StoreQuotes {
            quote_request: mailbox.quote_request,
            relay: relay.clone(),
            posts,
            cursor: cursor.clone(),
        })
        .await?;
    }
    Ok(Ok(()))
}
