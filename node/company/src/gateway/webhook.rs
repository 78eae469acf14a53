//! Tells a company's systems that the feed moved or that a wish came, following Standard Webhooks
//! 1.0.0.
//!
//! A notification names nobody and holds no value, since what lands in a log can't be taken back.
//! So nothing is queued or stored: a system is notified when it is behind and has not been notified
//! of the feed's present end. One notification covers all changes before it, and a start notifies
//! every system that is behind. Wishes have their own notification, which goes to the systems that
//! have a key with the scope `offers`.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{
        Arc, Mutex,
        atomic::{AtomicU64, Ordering},
    },
    time::Duration,
};

use allod_core::{
    failure::{Failure, NodeRefusal},
    http_client,
    http_client::Reach,
    system::locked,
};
use allod_daemon::Node;
use allod_formats::time_text::{format_sortable, now};
use allod_protocol::sharing::{
    feed::Cursor,
    systems::{EndWebhook, ListDueWebhooks, ListWishWebhooks, Webhook, WebhookTarget},
};
use data_encoding::{BASE64, HEXLOWER};
use rand_core::Rng;
use serde_json::json;
use standardwebhooks::{HEADER_WEBHOOK_ID, HEADER_WEBHOOK_SIGNATURE, HEADER_WEBHOOK_TIMESTAMP};
use tokio::{
    sync::Notify,
    task::JoinSet,
    time::{Instant, sleep, sleep_until},
};
use ureq::http::Uri;

const URL_MAX_BYTES: usize = 2_048;
/// How long a system may take to answer. The standard advises 15 to 30 seconds.
const ANSWER_WITHIN: Duration = Duration::from_secs(15);
/// The pause after a notification that was answered. Changes within it share the next one.
const DELIVERIES_APART: Duration = Duration::from_secs(1);
/// The pause after the first failure. It doubles with each further one.
const RETRY_FIRST: Duration = Duration::from_secs(2);
/// The longest pause. It is shorter than the standard's, since people wait for their purges
/// meanwhile.
const RETRY_MAX: Duration = Duration::from_secs(3_600);
/// The systems are read at most this often, however fast the feed moves.
const POLLS_APART: Duration = Duration::from_millis(100);
/// How often a locked node is looked at again.
const WHILE_LOCKED: Duration = Duration::from_secs(2);

/// Checks the URL of a webhook.
///
/// # Errors
/// If it is no HTTP URL. Unless `allows_private`, also if it is not HTTPS or leads into a private
/// network now. Each delivery checks that again.
pub async fn checked(url: String, allows_private: bool) -> Result<String, NodeRefusal> {
    let is_usable = |uri: &Uri| {
        matches!(uri.scheme_str(), Some("http" | "https")) && url.len() <= URL_MAX_BYTES
    };
    let uri = url
        .parse::<Uri>()
        .ok()
        .filter(is_usable)
        .ok_or(NodeRefusal::BadWebhook {})?;
    let host = uri
        .host()
        .filter(|host| !host.is_empty())
        .ok_or(NodeRefusal::BadWebhook {})?;

    if !allows_private {
        let found = tokio::net::lookup_host((host.trim_matches(['[', ']']), 0)).await;
        if uri.scheme_str() != Some("https")
            || found
                .into_iter()
                .flatten()
                .any(|at| !http_client::is_public(at.ip()))
        {
            return Err(NodeRefusal::PrivateWebhook {});
        }
    }
    Ok(url)
}

/// Draws a secret that signs notifications.
pub fn new_secret() -> String {
    format!("whsec_{}", BASE64.encode(&random::<32>()))
}

/// Tells the deliveries that a webhook was changed here. One that was failing is then tried at
/// once.
#[derive(Default)]
pub struct Changed(pub Notify);

/// How the attempts since the start ended.
#[derive(Default)]
pub struct Attempts {
    counts: [AtomicU64; 4],
    /// The webhooks whose last attempt failed, each with the status that it got, or 0 if no answer
    /// came.
    failing: Mutex<BTreeMap<[u8; 32], u16>>,
}

impl Attempts {
    /// The status with which a webhook's last attempt failed, or 0 if it got no answer.
    #[must_use]
    pub fn failure(&self, webhook: &Webhook) -> Option<u16> {
        locked(&self.failing).get(&webhook.id()).copied()
    }

    /// Each outcome's word with its count.
    #[must_use]
    pub fn counts(&self) -> [(&'static str, u64); 4] {
        let words = ["delivered", "failed", "refused", "gone"];
        std::array::from_fn(|place| (words[place], self.counts[place].load(Ordering::Relaxed)))
    }
}

/// How an attempt ended, in the order of [`Attempts::counts`].
#[derive(Clone, Copy, PartialEq, Eq)]
enum AttemptOutcome {
    Delivered,
    Failed,
    /// The address is private, and the settings don't allow that.
    Refused,
    /// The system answered 410.
    Gone,
}

/// What a notification announces.
#[derive(Clone, Copy, PartialEq, Eq)]
enum News {
    /// The feed ends here.
    Feed(Cursor),
    /// The number of the newest event that told of a wish.
    Wishes(u64),
}

impl News {
    const fn kind(self) -> &'static str {
        match self {
            Self::Feed(_) => "lent.changed",
            Self::Wishes(_) => "intent",
        }
    }
}

/// The state of one kind of notification at one webhook.
struct Delivery {
    /// What the last delivered notification announced.
    delivered: Option<News>,
    /// The id and body of the notification that is being tried. They stay the same at each retry.
    notification: Option<(String, String)>,
    failures: u32,
    /// `None` while an attempt is under way.
    not_before: Option<Instant>,
}

impl Delivery {
    fn new() -> Self {
        Self {
            delivered: None,
            notification: None,
            failures: 0,
            not_before: Some(Instant::now()),
        }
    }

    fn ended(&mut self, news: News, outcome: AttemptOutcome, asked_pause: Duration) {
        let pause = if outcome == AttemptOutcome::Delivered {
            self.delivered = Some(news);
            self.notification = None;
            self.failures = 0;
            DELIVERIES_APART
        } else {
            let pause = RETRY_FIRST
                .saturating_mul(2u32.saturating_pow(self.failures))
                .max(asked_pause)
                .min(RETRY_MAX);
            self.failures = self.failures.saturating_add(1);
            // Up to a quarter more keeps the retries of many nodes apart.
            pause + pause * u32::from(random::<1>()[0]) / 1_024
        };
        self.not_before = Some(Instant::now() + pause);
    }
}

/// Notifies the systems of a node. It never returns.
pub async fn keep_delivering(node: Arc<Node>, attempts: Arc<Attempts>, changed: Arc<Changed>) {
    let mut feed = node.event_buffer.changes.subscribe_feed();
    let mut under_way = JoinSet::new();
    let reach = if node.settings.gateway.private_webhooks {
        Reach::Any
    } else {
        Reach::PublicOnly
    };

    // The names of systems are secret while the node is locked, so each is known by a hash of its
    // webhook.
    let mut all = BTreeMap::<([u8; 32], &str), Delivery>::new();
    let mut last_wish = 0;
    let mut shared = node.event_buffer.changes.subscribe_shared_items();
    loop {
        feed.mark_unchanged();
        let mut wake = Instant::now() + RETRY_MAX;
        match due(&node, last_wish).await {
            Err(_) => wake = Instant::now() + WHILE_LOCKED,
            Ok(due) => {
                let due_ids = BTreeSet::from_iter(
                    due.iter()
                        .map(|(bell, news)| (bell.webhook.id(), news.kind())),
                );
                all.retain(|id, delivery| {
                    due_ids.contains(id) || delivery.not_before.is_none_or(is_ahead)
                });
                for (bell, news) in due {
                    let id = bell.webhook.id();
                    let delivery = all.entry((id, news.kind())).or_insert_with(Delivery::new);
                    if delivery.delivered == Some(news) {
                        continue;
                    }

                    match delivery.not_before {
                        Some(at) if is_ahead(at) => wake = wake.min(at),
                        Some(_) => {
                            delivery.not_before = None;
                            let notification = delivery
                                .notification
                                .get_or_insert_with(|| new_notification(news))
                                .clone();
                            under_way.spawn(async move {
                                (
                                    id,
                                    bell.system.clone(),
                                    news,
                                    attempt(bell, notification, reach).await,
                                )
                            });
                        }
                        None => {}
                    }
                }
            }
        }

        tokio::select! {
            Ok(()) = feed.changed() => sleep(POLLS_APART).await,
            (number, _) = node.event_buffer.wait_for("intent", last_wish) => {
                sleep(POLLS_APART).await;
                last_wish = node.event_buffer.newest_number().max(number);
            }
            () = sleep_until(wake) => {}
            () = changed.0.notified() => {}
            Ok(()) = shared.changed() => sleep(POLLS_APART).await,
            Some(Ok((id, system, news, (outcome, status, asked_pause)))) = under_way.join_next() => {
                attempts.counts[outcome as usize].fetch_add(1, Ordering::Relaxed);
                match outcome {
                    AttemptOutcome::Delivered | AttemptOutcome::Gone => locked(&attempts.failing).remove(&id),
                    AttemptOutcome::Failed | AttemptOutcome::Refused => locked(&attempts.failing).insert(id, status),
                };
                all.entry((id, news.kind())).or_insert_with(Delivery::new).ended(news, outcome, asked_pause);
                match outcome {
                    AttemptOutcome::Delivered => {}
                    AttemptOutcome::Failed => {
                        tracing::warn!(%system, status, "a webhook was not delivered, and will be tried again");
                    }
                    AttemptOutcome::Refused => {
                        tracing::warn!(%system, "a webhook's address needs private_webhooks in config.toml");
                    }
                    AttemptOutcome::Gone => {
                        tracing::warn!(%system, status, "a webhook answered 410, which ends it");
                        // If this is refused, the next attempt gets the same answer.
                        let _ = node.engine.run(EndWebhook(id)).await;
                    }
                }
            }
        }
    }
}

/// The webhooks that have news, whether or not they were notified of it already.
async fn due(node: &Node, last_wish: u64) -> Result<Vec<(WebhookTarget, News)>, Failure> {
    let (end, behind) = node.engine.output(ListDueWebhooks).await?;
    let selling = if last_wish == 0 {
        Vec::new()
    } else {
        node.engine.output(ListWishWebhooks).await?
    };
    let behind = behind.into_iter().map(|bell| (bell, News::Feed(end)));
    Ok(behind
        .chain(
            selling
                .into_iter()
                .map(|bell| (bell, News::Wishes(last_wish))),
        )
        .collect())
}

fn is_ahead(at: Instant) -> bool {
    at > Instant::now()
}

fn new_notification(news: News) -> (String, String) {
    let body = json!({ "type": news.kind(), "timestamp": format_sortable(now()), "data": {} });
    (
        format!("msg_{}", HEXLOWER.encode(&random::<16>())),
        body.to_string(),
    )
}

/// Sends a notification once. Returns the outcome, the status or 0, and the pause that the system
/// asked for.
async fn attempt(
    bell: WebhookTarget,
    (id, body): (String, String),
    reach: Reach,
) -> (AttemptOutcome, u16, Duration) {
    let (told, outcome) = tokio::sync::oneshot::channel();
    // A stopping runtime waits for its blocking pool, and must not wait for a silent system.
    let _ = std::thread::Builder::new()
        .name("webhook".into())
        .spawn(move || told.send(post(&bell, &id, &body, reach)));
    outcome
        .await
        .ok()
        .flatten()
        .unwrap_or((AttemptOutcome::Failed, 0, Duration::ZERO))
}

fn post(
    bell: &WebhookTarget,
    id: &str,
    body: &str,
    reach: Reach,
) -> Option<(AttemptOutcome, u16, Duration)> {
    let seconds = i64::try_from(now().as_millis() / 1_000).ok()?;
    let sign = |secret| {
        standardwebhooks::Webhook::new(secret)
            .ok()?
            .sign(id, seconds, body.as_bytes())
            .ok()
    };
    let signature = bell
        .secrets(now())
        .map(sign)
        .collect::<Option<Vec<_>>>()?
        .join(" ");
    let proxy = allod_core::computer::web::SystemProxy::Ignore;
    let request = allod_core::computer::web::build_agent(ANSWER_WITHIN, reach, proxy)
        .post(&bell.webhook.url)
        .config();

    let sent = (request
        .http_status_as_error(false)
        .https_only(reach == Reach::PublicOnly)
        .build())
    .header("content-type", "application/json")
    .header(HEADER_WEBHOOK_ID, id)
    .header(HEADER_WEBHOOK_TIMESTAMP, seconds.to_string())
    .header(HEADER_WEBHOOK_SIGNATURE, signature)
    .send(body);

    let answer = match sent {
        Err(ureq::Error::BadUri(_) | ureq::Error::RequireHttpsOnly(_)) => {
            return Some((AttemptOutcome::Refused, 0, Duration::ZERO));
        }
        other => other.ok()?,
    };
    let outcome = match answer.status().as_u16() {
        200..300 => AttemptOutcome::Delivered,
        410 => AttemptOutcome::Gone,
        _ => AttemptOutcome::Failed,
    };
    let asked = answer
        .headers()
        .get("retry-after")
        .and_then(|seconds| seconds.to_str().ok()?.parse().ok());
    Some((
        outcome,
        answer.status().as_u16(),
        asked.map_or(Duration::ZERO, Duration::from_secs),
    ))
}

fn random<const N: usize>() -> [u8; N] {
    let mut bytes = [0; N];
    allod_platform::rng().fill_bytes(&mut bytes);
    bytes
}
