//! Notifies a company's systems that the feed moved or that a quote request arrived, following
//! Standard Webhooks 1.0.0.
//!
//! A notification names nobody and holds no value, since what lands in a log can't be revoked. So
//! nothing is queued or stored: a system is notified when it is behind and has not been notified of
//! the feed's present end. One notification covers all changes before it, and a start notifies
//! every system that is behind. Quote requests have their own notification, which goes to the
//! systems that have a key with the scope `offers`.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{
        Arc, Mutex,
        atomic::{AtomicU64, Ordering},
    },
    time::Duration,
};

use allod_daemon::Node;
use allod_handlers::server::Reply;
use allod_protocol::{
    back_office::{
        feed::Cursor,
        systems::{EndWebhook, ListDueWebhooks, ListQuoteRequestWebhooks, Webhook, WebhookTarget},
    },
    model::backoff::Backoff,
    step::command::EventKind,
};
use allod_runtime::{
    computer::HttpClient,
    failure::NodeRefusal,
    http_client::{self, HttpCall, Reach, Route, WebError},
    system::locked,
};
use allod_text::time_text::{format_sortable, now};
use axum::http::{Request, Uri};
use data_encoding::{BASE64, HEXLOWER};
use rand_core::Rng;
use serde_json::json;
use standardwebhooks::{HEADER_WEBHOOK_ID, HEADER_WEBHOOK_SIGNATURE, HEADER_WEBHOOK_TIMESTAMP};
use tokio::{
    sync::Notify,
    task::JoinSet,
    time::{Instant, sleep, sleep_until},
};

const URL_MAX_BYTES: usize = 2_048;
/// How long a system may take to answer. The standard advises 15 to 30 seconds.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(15);
/// The pause after a notification that was answered. Changes within it share the next one.
const DELIVERY_PAUSE: Duration = Duration::from_secs(1);
/// The pause after a failure. The longest is shorter than the standard's, since people wait for their
/// purges meanwhile.
const RETRY: Backoff = Backoff::new(Duration::from_secs(2), Duration::from_hours(1));
/// The systems are read at most this often, however fast the feed moves.
const POLL_PAUSE: Duration = Duration::from_millis(100);
/// How often a locked node is looked at again.
const LOCKED_PAUSE: Duration = Duration::from_secs(2);

/// The addresses that this node's settings let a webhook have.
pub fn allowed_reach(node: &Node) -> Reach {
    if node.settings.gateway.private_webhooks {
        Reach::Any
    } else {
        Reach::PublicOnly
    }
}

/// Checks the URL of a webhook.
///
/// # Errors
/// If it is no HTTP URL. With [`Reach::PublicOnly`], also if it is not HTTPS or resolves to a
/// private address now. Each delivery checks that again.
pub async fn validate_url(url: String, reach: Reach) -> Result<String, NodeRefusal> {
    let uri: Uri = url.parse().map_err(|_| NodeRefusal::BadWebhook {})?;
    let is_http = matches!(uri.scheme_str(), Some("http" | "https"));
    let host = uri.host().unwrap_or_default();
    if !is_http || url.len() > URL_MAX_BYTES || host.is_empty() {
        return Err(NodeRefusal::BadWebhook {});
    }

    if reach == Reach::PublicOnly {
        let resolved = tokio::net::lookup_host((host.trim_matches(['[', ']']), 0)).await;
        let is_private = resolved.is_ok_and(|mut addresses| {
            addresses.any(|address| !http_client::is_public(address.ip()))
        });
        if uri.scheme_str() != Some("https") || is_private {
            return Err(NodeRefusal::PrivateWebhook {});
        }
    }
    Ok(url)
}

/// Draws a secret that signs notifications.
pub fn new_secret() -> String {
    format!("whsec_{}", BASE64.encode(&random_bytes::<32>()))
}

/// Wakes the delivering task when a webhook was changed on this node. One that was failing is then
/// tried at once.
#[derive(Default)]
pub struct WebhookChanged(pub Notify);

/// How the attempts since the start ended.
#[derive(Default)]
pub struct AttemptStats {
    counts: [AtomicU64; 4],
    /// The webhooks whose last attempt failed, each with the status that it got, or 0 if no answer
    /// came.
    failing: Mutex<BTreeMap<[u8; 32], u16>>,
}

impl AttemptStats {
    /// The status with which a webhook's last attempt failed, or 0 if it got no answer.
    #[must_use]
    pub fn last_failure(&self, webhook: &Webhook) -> Option<u16> {
        locked(&self.failing).get(&webhook.id()).copied()
    }

    /// The label of each outcome, with its count.
    #[must_use]
    pub fn counts(&self) -> [(&'static str, u64); 4] {
        let labels = ["delivered", "failed", "refused", "gone"];
        std::array::from_fn(|index| (labels[index], self.counts[index].load(Ordering::Relaxed)))
    }

    /// Counts an attempt, and remembers whether its webhook is failing.
    fn record(&self, webhook_id: [u8; 32], result: AttemptResult) {
        self.counts[result.outcome as usize].fetch_add(1, Ordering::Relaxed);

        let mut failing = locked(&self.failing);
        match result.outcome {
            AttemptOutcome::Delivered | AttemptOutcome::Gone => failing.remove(&webhook_id),
            AttemptOutcome::Failed | AttemptOutcome::Refused => {
                failing.insert(webhook_id, result.status)
            }
        };
    }
}

/// How an attempt ended, in the order of [`AttemptStats::counts`].
#[derive(Clone, Copy, PartialEq, Eq)]
enum AttemptOutcome {
    Delivered,
    Failed,
    /// The address is private, and the settings don't allow that.
    Refused,
    /// The system answered 410.
    Gone,
}

/// What came of sending a notification once.
#[derive(Clone, Copy)]
struct AttemptResult {
    outcome: AttemptOutcome,
    /// The status of the answer, or 0 if none came.
    status: u16,
    /// The pause that the system asked for.
    retry_after: Duration,
}

impl AttemptResult {
    const fn unanswered(outcome: AttemptOutcome) -> Self {
        Self {
            outcome,
            status: 0,
            retry_after: Duration::ZERO,
        }
    }
}

/// An attempt that has ended, with what it was for.
struct FinishedAttempt {
    webhook_id: [u8; 32],
    system: String,
    news: News,
    result: AttemptResult,
}

/// The id and the body of a notification. They stay the same at each retry.
#[derive(Clone)]
struct Notification {
    id: String,
    body: String,
}

impl Notification {
    fn new(news: News) -> Self {
        let body =
            json!({ "type": news.event_type(), "timestamp": format_sortable(now()), "data": {} });
        Self {
            id: format!("msg_{}", HEXLOWER.encode(&random_bytes::<16>())),
            body: body.to_string(),
        }
    }
}

/// What a notification announces.
#[derive(Clone, Copy, PartialEq, Eq)]
enum News {
    /// The feed ends here.
    Feed(Cursor),
    /// The number of the newest event about a quote request.
    QuoteRequests(u64),
}

impl News {
    const fn event_type(self) -> &'static str {
        match self {
            Self::Feed(_) => "lent.changed",
            Self::QuoteRequests(_) => "quote_request",
        }
    }
}

/// The state of one kind of notification at one webhook.
struct Delivery {
    /// What the last delivered notification announced.
    delivered: Option<News>,
    /// The notification that is being tried.
    notification: Option<Notification>,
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

    /// Records how an attempt ended, and sets the earliest time of the next.
    fn record_result(&mut self, news: News, result: AttemptResult) {
        let pause = if result.outcome == AttemptOutcome::Delivered {
            self.delivered = Some(news);
            self.notification = None;
            self.failures = 0;
            DELIVERY_PAUSE
        } else {
            let pause = RETRY
                .wait(self.failures)
                .max(result.retry_after)
                .min(RETRY.max);
            self.failures = self.failures.saturating_add(1);
            // Up to a quarter more keeps the retries of many nodes apart.
            pause + pause * u32::from(random_bytes::<1>()[0]) / 1_024
        };
        self.not_before = Some(Instant::now() + pause);
    }
}

/// The deliveries of all webhooks.
struct Dispatcher {
    reach: Reach,
    /// By the webhook's id and the type of event. The id is a hash, since the names of systems are
    /// secret while the node is locked.
    deliveries: BTreeMap<([u8; 32], &'static str), Delivery>,
    running: JoinSet<FinishedAttempt>,
}

impl Dispatcher {
    /// Starts an attempt for each webhook that has undelivered news and need not wait. Returns when
    /// to look again.
    fn start_attempts(&mut self, pending: Vec<(WebhookTarget, News)>) -> Instant {
        let pending_keys: BTreeSet<_> = pending
            .iter()
            .map(|(target, news)| (target.webhook.id(), news.event_type()))
            .collect();
        self.deliveries.retain(|key, delivery| {
            pending_keys.contains(key) || delivery.not_before.is_none_or(is_in_future)
        });

        let mut wake_at = Instant::now() + RETRY.max;
        for (target, news) in pending {
            let key = (target.webhook.id(), news.event_type());
            let delivery = self.deliveries.entry(key).or_insert_with(Delivery::new);
            if delivery.delivered == Some(news) {
                continue;
            }

            match delivery.not_before {
                Some(at) if is_in_future(at) => wake_at = wake_at.min(at),
                Some(_) => {
                    delivery.not_before = None;
                    let notification = delivery
                        .notification
                        .get_or_insert_with(|| Notification::new(news))
                        .clone();
                    self.running
                        .spawn(attempt_delivery(target, news, notification, self.reach));
                }
                None => {}
            }
        }
        wake_at
    }

    /// Schedules the next attempt, logs a failure, and ends a webhook that is gone.
    async fn finish_attempt(&mut self, node: &Node, attempt: FinishedAttempt) {
        let FinishedAttempt {
            webhook_id,
            system,
            news,
            result,
        } = attempt;
        self.deliveries
            .entry((webhook_id, news.event_type()))
            .or_insert_with(Delivery::new)
            .record_result(news, result);

        let status = result.status;
        match result.outcome {
            AttemptOutcome::Delivered => {}
            AttemptOutcome::Failed => {
                tracing::warn!(
                    %system,
                    status,
                    "a webhook was not delivered, and will be tried again"
                );
            }
            AttemptOutcome::Refused => {
                tracing::warn!(
                    %system,
                    "a webhook's address needs private_webhooks in config.toml"
                );
            }
            AttemptOutcome::Gone => {
                tracing::warn!(%system, status, "a webhook answered 410, which ends it");
                // If this is refused, the next attempt gets the same answer.
                let _ = node.engine.run(EndWebhook(webhook_id)).await;
            }
        }
    }
}

/// Notifies the systems of a node. It never returns.
pub async fn deliver_forever(
    node: Arc<Node>,
    attempts: Arc<AttemptStats>,
    changed: Arc<WebhookChanged>,
) {
    let events = Arc::clone(&node.event_buffer);
    let mut feed = events.changes.subscribe_feed();
    let mut dispatcher = Dispatcher {
        reach: allowed_reach(&node),
        deliveries: BTreeMap::new(),
        running: JoinSet::new(),
    };
    let mut last_quote_request = 0;

    loop {
        feed.mark_unchanged();
        let wake_at = match list_due(&node, last_quote_request).await {
            Ok(pending) => dispatcher.start_attempts(pending),
            Err(_) => Instant::now() + LOCKED_PAUSE,
        };

        tokio::select! {
            Ok(()) = feed.changed() => sleep(POLL_PAUSE).await,
            (number, _) = events.wait_for(EventKind::QuoteRequest, last_quote_request) => {
                sleep(POLL_PAUSE).await;
                last_quote_request = events.newest_number().max(number);
            }
            () = sleep_until(wake_at) => {}
            () = changed.0.notified() => {}
            Some(Ok(attempt)) = dispatcher.running.join_next() => {
                attempts.record(attempt.webhook_id, attempt.result);
                dispatcher.finish_attempt(&node, attempt).await;
            }
        }
    }
}

/// Lists the webhooks that have news, whether or not they were notified of it already.
/// `last_quote_request` is 0 until a quote request has arrived.
async fn list_due(node: &Node, last_quote_request: u64) -> Reply<Vec<(WebhookTarget, News)>> {
    let mut pending = Vec::new();
    let (feed_end, behind) = node.engine.output(ListDueWebhooks).await?;
    for target in behind {
        pending.push((target, News::Feed(feed_end)));
    }

    if last_quote_request != 0 {
        for target in node.engine.output(ListQuoteRequestWebhooks).await? {
            pending.push((target, News::QuoteRequests(last_quote_request)));
        }
    }
    Ok(pending)
}

fn is_in_future(at: Instant) -> bool {
    at > Instant::now()
}

/// Sends a notification once.
async fn attempt_delivery(
    target: WebhookTarget,
    news: News,
    notification: Notification,
    reach: Reach,
) -> FinishedAttempt {
    let webhook_id = target.webhook.id();
    let system = target.system.clone();

    let result = post_notification(&target, &notification, reach).await;
    let result = result.unwrap_or_else(|| AttemptResult::unanswered(AttemptOutcome::Failed));

    FinishedAttempt {
        webhook_id,
        system,
        news,
        result,
    }
}

/// Signs and posts a notification, without any proxy. Returns `None` if it can't be signed, or if
/// no answer comes.
async fn post_notification(
    target: &WebhookTarget,
    notification: &Notification,
    reach: Reach,
) -> Option<AttemptResult> {
    let timestamp_s = i64::try_from(now().as_millis() / 1_000).ok()?;
    let signatures = sign_notification(target, notification, timestamp_s)?;

    let refused = || Some(AttemptResult::unanswered(AttemptOutcome::Refused));
    let request = Request::post(target.webhook.url.as_str())
        .header("content-type", "application/json")
        .header(HEADER_WEBHOOK_ID, notification.id.as_str())
        .header(HEADER_WEBHOOK_TIMESTAMP, timestamp_s.to_string())
        .header(HEADER_WEBHOOK_SIGNATURE, signatures)
        .body(Some(notification.body.clone().into_bytes()));
    let Ok(request) = request else {
        return refused();
    };
    if reach == Reach::PublicOnly && request.uri().scheme_str() != Some("https") {
        return refused();
    }

    let call = HttpCall {
        request,
        timeout: ANSWER_TIMEOUT,
        answer_max_bytes: 0,
    };
    let answer = match HttpClient::new(Route::Direct(reach)).call(call).await {
        Ok(answer) => answer,
        Err(WebError::NotAllowed) => return refused(),
        Err(_) => return None,
    };

    let status = answer.status().as_u16();
    let outcome = match status {
        200..300 => AttemptOutcome::Delivered,
        410 => AttemptOutcome::Gone,
        _ => AttemptOutcome::Failed,
    };
    let retry_after_s = answer
        .headers()
        .get("retry-after")
        .and_then(|seconds| seconds.to_str().ok()?.parse().ok());
    Some(AttemptResult {
        outcome,
        status,
        retry_after: retry_after_s.map_or(Duration::ZERO, Duration::from_secs),
    })
}

/// Signs a notification with each secret of the webhook that is still valid, and joins the
/// signatures by spaces.
fn sign_notification(
    target: &WebhookTarget,
    notification: &Notification,
    timestamp_s: i64,
) -> Option<String> {
    let mut signatures = Vec::new();
    for secret in target.secrets(now()) {
        let signer = standardwebhooks::Webhook::new(secret).ok()?;
        let signature = signer.sign(&notification.id, timestamp_s, notification.body.as_bytes());
        signatures.push(signature.ok()?);
    }
    Some(signatures.join(" "))
}

pub fn random_bytes<const N: usize>() -> [u8; N] {
    let mut bytes = [0; N];
    allod_platform::rng().fill_bytes(&mut bytes);
    bytes
}
