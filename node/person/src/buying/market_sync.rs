//! Runs the engine's pending work at markets: posting wishes and choices, reading quotes, and
//! closing boxes.
//!
//! What is left to do is durable in the engine, so it goes on after a restart. Memory holds only
//! when each job is due and why it failed last. One visit at a time goes to a market, so that no
//! box is opened after it was closed.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex},
    time::Duration,
};

use allod_app::{
    markets,
    server::{Api, Reply},
};
use allod_core::{
    market::{
        client::{MarketClient, MarketError},
        json::{Item, PAGE_MAX, ProblemCode, is_cursor},
    },
    system::locked,
};
use allod_formats::time_text::now;
use allod_protocol::{
    exchanges::wishes::{BoxState, ChoicePost, ListMarketWork, MarketReport, StoreQuotes, WishBox},
    model::{
        market::{MarketAccess, MarketUrl, WishId},
        refusal::Code,
        time::Timestamp,
    },
    wire::post::Post,
};
use data_encoding::HEXLOWER;
use futures::future::{join_all, select_all};
use tokio::{
    sync::{Notify, OwnedMutexGuard},
    time::{Instant, sleep, timeout_at},
};

use super::boards::Boards;

/// Quotes wait in their box, so there is no hurry.
const READ_EVERY: Duration = Duration::from_secs(3_600);
/// The first and the longest pause after a market gave no answer. It doubles in between.
const SILENT_PAUSES: (Duration, Duration) = (Duration::from_secs(2), Duration::from_secs(600));
/// The same after it refused.
const REFUSED_PAUSES: (Duration, Duration) = (Duration::from_secs(60), READ_EVERY);
/// Timers pause while the computer sleeps, so no wait is longer than this.
const WAIT_MAX: Duration = Duration::from_secs(600);
/// The pause after the engine was too busy to answer.
const BUSY_PAUSE: Duration = Duration::from_secs(10);
/// A box holds one page of quotes. A market that sends more is not read to its end.
const READS_MAX: usize = 4;
/// The events after which the engine may have new jobs.
const EVENTS: [&str; 4] = [
    "intent_changed",
    "choice_due",
    "choice_lent",
    "choice_failed",
];

/// One piece of work at a market.
enum Job {
    Box(WishBox),
    Choice(ChoicePost),
}

/// What a job does. A renewed choice is another job.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Work {
    Post,
    Read,
    Close,
    Choose([u8; 16]),
}

type Key = (WishId, MarketUrl, Work);

impl Job {
    async fn all(api: &Api) -> Reply<Vec<Self>> {
        let (boxes, choices) = api.output(ListMarketWork).await?;
        Ok(choices
            .into_iter()
            .map(Self::Choice)
            .chain(boxes.into_iter().map(Self::Box))
            .collect())
    }

    fn market(&self) -> &MarketAccess {
        let (Self::Box(WishBox { market, .. }) | Self::Choice(ChoicePost { market, .. })) = self;
        market
    }

    fn key(&self) -> Key {
        let (wish, work) = match self {
            Self::Choice(choice) => (choice.wish, Work::Choose(Post::id(&choice.post))),
            Self::Box(WishBox {
                wish,
                state: BoxState::ToPost,
                ..
            }) => (*wish, Work::Post),
            Self::Box(WishBox {
                wish,
                state: BoxState::ToRead,
                ..
            }) => (*wish, Work::Read),
            Self::Box(WishBox {
                wish,
                state: BoxState::ToClose,
                ..
            }) => (*wish, Work::Close),
        };
        (wish, self.market().url.clone(), work)
    }
}

/// How a job went last.
struct Attempt {
    at: Timestamp,
    pause: Duration,
    error: Option<MarketError>,
}

/// When jobs are due, and whose turn it is at each market.
#[derive(Default)]
pub struct Schedule {
    tried: Mutex<BTreeMap<Key, Attempt>>,
    turns: Mutex<BTreeMap<MarketUrl, Arc<tokio::sync::Mutex<()>>>>,
    wake: Notify,
}

impl Schedule {
    /// Why a job failed when it was last tried.
    pub fn error(&self, wish: WishId, market: &MarketUrl, work: Work) -> Option<MarketError> {
        locked(&self.tried)
            .get(&(wish, market.clone(), work))?
            .error
            .clone()
    }

    /// The time until a job is due. One that seems to have been tried in the future is due now.
    fn wait(&self, job: &Job) -> Duration {
        let tried = locked(&self.tried);
        let now = now();
        let last = tried.get(&job.key()).filter(|last| last.at <= now);
        last.map_or(Duration::ZERO, |last| {
            last.pause.saturating_sub(now.since(last.at))
        })
    }

    fn note(&self, key: Key, error: Option<MarketError>) {
        let mut tried = locked(&self.tried);
        let before = tried
            .get(&key)
            .filter(|last| last.error.is_some())
            .map_or(Duration::ZERO, |last| last.pause);
        let pause = error.as_ref().map_or(READ_EVERY, |error| {
            let (first, longest) = if is_refusal(error) {
                REFUSED_PAUSES
            } else {
                SILENT_PAUSES
            };
            (before * 2).clamp(first, longest)
        });

        // Only reading is repeated after it has succeeded.
        if error.is_some() || key.2 == Work::Read {
            tried.insert(
                key,
                Attempt {
                    at: now(),
                    pause,
                    error,
                },
            );
        } else {
            tried.remove(&key);
        }
    }

    /// Forgets all jobs but these.
    fn keep(&self, jobs: &[Job]) {
        let keys: BTreeSet<Key> = jobs.iter().map(Job::key).collect();
        locked(&self.tried).retain(|key, _| keys.contains(key));
        locked(&self.turns).retain(|_, turn| Arc::strong_count(turn) > 1);
    }

    async fn turn(&self, market: &MarketUrl) -> OwnedMutexGuard<()> {
        let turn = Arc::clone(locked(&self.turns).entry(market.clone()).or_default());
        turn.lock_owned().await
    }
}

/// Whether a market said no. One that is silent or broken may well say yes soon.
pub fn is_refusal(error: &MarketError) -> bool {
    match error {
        MarketError::Refused { code, .. } => *code != ProblemCode::Failed,
        MarketError::NotAllowed => true,
        MarketError::Unreachable | MarketError::NotAMarket => false,
    }
}

/// The word of [`allod_api::MarketUseJson::problem`].
pub fn problem(error: &MarketError) -> &'static str {
    match error {
        MarketError::Refused {
            code: ProblemCode::Limit,
            ..
        } => "limit",
        _ if is_refusal(error) => "refused",
        _ => "unreachable",
    }
}

/// Runs the jobs that are due, until the node stops.
pub async fn keep_running(api: Api) {
    let schedule = api.state::<Schedule>();
    let events = api.event_buffer();
    let running = async {
        loop {
            let mut changes = markets::own_markets::changes(&api);
            let seen = events.newest_number();
            let work = async {
                let wait = match run_due(&api).await {
                    Ok(wait) => wait,
                    Err(failure) if failure.code == Code::Locked => {
                        schedule.keep(&[]);
                        api.state::<Boards>().forget();
                        WAIT_MAX
                    }
                    Err(_) => BUSY_PAUSE,
                };
                tokio::select! {
                    _ = select_all(EVENTS.map(|event| Box::pin(events.wait_for(event, seen)))) => {}
                    () = schedule.wake.notified() => {}
                    () = sleep(wait) => {}
                }
            };

            tokio::select! {
                () = work => {}
                _ = changes.changed() => {}
            }
        }
    };
    api.until_stopped(running).await;
}

/// Returns how long nothing more is due.
async fn run_due(api: &Api) -> Reply<Duration> {
    let schedule = api.state::<Schedule>();
    let jobs = Job::all(api).await?;
    schedule.keep(&jobs);
    let due = jobs.iter().filter(|job| schedule.wait(job).is_zero());
    let markets: BTreeSet<MarketUrl> = due.map(|job| job.market().url.clone()).collect();
    if markets.is_empty() {
        return Ok(jobs
            .iter()
            .map(|job| schedule.wait(job))
            .fold(WAIT_MAX, Duration::min));
    }

    let visits = markets
        .iter()
        .map(|market| async { visit(api, market, None, schedule.turn(market).await).await });
    join_all(visits).await.into_iter().collect::<Reply<()>>()?;
    Ok(Duration::ZERO)
}

/// Runs the jobs of one wish now, and waits for them until `end`. Returns the markets that took
/// longer.
pub async fn run_now(api: &Api, wish: WishId, end: Instant) -> Reply<Vec<MarketUrl>> {
    let keys = Job::all(api).await?.into_iter().map(|job| job.key());
    let markets: BTreeSet<MarketUrl> = keys.filter(|key| key.0 == wish).map(|key| key.1).collect();
    let visits = markets.into_iter().map(|market| async move {
        // It has a task of its own, so that it ends in order after its caller has stopped waiting.
        let task = tokio::spawn(visit_now(api.clone(), market.clone(), wish, end));
        (!matches!(timeout_at(end, task).await, Ok(Ok(true)))).then_some(market)
    });
    Ok(join_all(visits).await.into_iter().flatten().collect())
}

/// Runs the jobs of one wish at a market, if its turn comes before `end`. Returns whether they ran
/// to their end.
async fn visit_now(api: Api, market: MarketUrl, wish: WishId, end: Instant) -> bool {
    let schedule = api.state::<Schedule>();
    let mut changes = markets::own_markets::changes(&api);
    let visited = match timeout_at(end, schedule.turn(&market)).await {
        Ok(turn) => tokio::select! {
            visited = visit(&api, &market, Some(wish), turn) => visited.is_ok(),
            _ = changes.changed() => false,
        },
        Err(_) => false,
    };
    schedule.wake.notify_one();
    visited
}

/// Takes back a wish that every market refused, so that it is not posted after its failure was
/// reported.
pub async fn unpublish(api: &Api, wish: WishId, end: Instant) -> Reply<()> {
    let schedule = api.state::<Schedule>();
    for one in api
        .output(ListMarketWork)
        .await?
        .0
        .into_iter()
        .filter(|one| one.wish == wish)
    {
        let _turn = schedule.turn(&one.market.url).await;
        api.run(MarketReport::Closed(wish, one.market.url.clone()))
            .await?;
        // An empty box that stays open harms nobody, and ends by itself.
        let _ = timeout_at(end, api.markets().get(&one.market).close_box(&one.secret)).await;
    }
    Ok(())
}

/// Runs all jobs of one wish at a market, or else those that are due there.
async fn visit(
    api: &Api,
    market: &MarketUrl,
    wish: Option<WishId>,
    _: OwnedMutexGuard<()>,
) -> Reply<()> {
    let schedule = api.state::<Schedule>();
    let mut is_silent = false;
    for job in Job::all(api).await? {
        let key = job.key();
        if key.1 != *market
            || !wish.map_or_else(|| schedule.wait(&job).is_zero(), |wish| wish == key.0)
        {
            continue;
        }

        let outcome = if is_silent {
            Err(MarketError::Unreachable)
        } else {
            run(api, &job).await?
        };
        is_silent = outcome == Err(MarketError::Unreachable);
        schedule.note(key, outcome.err());
    }
    Ok(())
}

/// What the market answered, unless the engine failed.
type Outcome = Reply<Result<(), MarketError>>;

async fn run(api: &Api, job: &Job) -> Outcome {
    let client = api.markets().get(job.market());
    let (wish, market, _) = job.key();
    match job {
        Job::Choice(ChoicePost { to, post, .. }) => {
            let posted = client.post_to_box(*to, post.clone()).await.map(drop);
            report(
                api,
                posted,
                MarketReport::ChoicePosted(wish, market, Post::id(post)),
            )
            .await
        }
        Job::Box(one) => match one.state {
            BoxState::ToPost => post(api, &client, one).await,
            BoxState::ToRead => read(api, &client, one).await,
            BoxState::ToClose => {
                // After its last day a wish ends by itself, so a market that has gone is not tried
                // forever.
                let is_over = matches!(Post::decode(&one.post), Ok(Post::Wish(wish)) if wish.need.until() <= now());
                let closed = client.close_box(&one.secret).await;
                report(
                    api,
                    if is_over { Ok(()) } else { closed },
                    MarketReport::Closed(wish, market),
                )
                .await
            }
        },
    }
}

async fn report(api: &Api, outcome: Result<(), MarketError>, success: MarketReport) -> Outcome {
    if outcome.is_ok() {
        api.run(success).await?;
    }
    Ok(outcome)
}

async fn post(api: &Api, client: &MarketClient, one: &WishBox) -> Outcome {
    let posting = async {
        client.open_box(&one.secret).await?;
        client
            .post_to_board(&one.board, one.post.clone(), Some(&one.secret))
            .await
            .map(drop)
    };
    report(
        api,
        posting.await,
        MarketReport::Posted(one.wish, one.market.url.clone()),
    )
    .await
}

async fn read(api: &Api, client: &MarketClient, one: &WishBox) -> Outcome {
    let name = HEXLOWER.encode(&one.secret.name().0);
    let market = &one.market.url;
    let mut cursor = one.cursor.clone();
    for _ in 0..READS_MAX {
        let mail = match client
            .read_boxes(&[(one.secret.clone(), cursor)], Duration::ZERO)
            .await
        {
            Ok(mail) => mail,
            Err(error) => return Ok(Err(error)),
        };
        if mail.missing.contains(&name) {
            api.run(MarketReport::Lost(one.wish, market.clone()))
                .await?;
            return post(api, client, one).await;
        }
        let Some(page) = mail.boxes.into_iter().find(|page| page.name == name) else {
            break;
        };

        let posts = page
            .items
            .iter()
            .take(PAGE_MAX)
            .filter_map(Item::decode_body)
            .collect();
        cursor = Some(page.next).filter(|next| is_cursor(next));
        api.run(StoreQuotes {
            wish: one.wish,
            market: market.clone(),
            posts,
            cursor: cursor.clone(),
        })
        .await?;
    }
    Ok(Ok(()))
}
