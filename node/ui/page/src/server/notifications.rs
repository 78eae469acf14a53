//! Desktop notifications, each with a title, a line, and the screen that a click opens.
//!
//! Others may see the desktop, so a notification never holds a value, nor the name of a field that
//! is asked for.

use std::{
    collections::{BTreeSet, HashMap},
    hash::{BuildHasher, RandomState},
    time::{Duration, Instant},
};

use allod_api::{
    AskDetailJson, AskWay, EventJson, EventKind, GrantDirection, ListDownloads, ListGrants,
    SetNotifiedItems, ShowAsk, ShowNotifiedItems, ShowStatus, Text, Url, VaultState,
};
use allod_client::ClientError;
use allod_platform::desktop::{self, notification::Notification};
use allod_protocol::step::command::{AskState, GrantState};
use allod_text::time_text;
use futures::future::join_all;
use maud::Html;
use tokio::{runtime::Handle, sync::Semaphore, time::sleep};

use crate::{
    asks,
    framework::{
        NEAR_DEADLINE, NewsContext, NewsItem, Page, Rank, agenda::Agenda, company_path, parts::*,
        timestamp_of,
    },
    threads,
};

/// A company that asks again within this time gets no second notification.
const QUIET_PERIOD: Duration = Duration::from_mins(10);
/// News that is not pressing is notified at most once a week.
const WEEK: Duration = Duration::from_hours(7 * 24);
/// How often the news is checked for deadlines.
const NEWS_INTERVAL: Duration = Duration::from_hours(1);
/// How soon the news is checked again if the node was locked.
const LOCKED_RETRY_DELAY: Duration = Duration::from_mins(1);
/// At login the node may be up before the desktop, so a notification is tried this often.
const SHOW_ATTEMPTS: usize = 12;
/// The pause before another attempt to show a notification or to watch the node's events.
const RETRY_DELAY: Duration = Duration::from_secs(5);
/// Limits the notifications that are open at once, since each has a thread. Further news waits on
/// the page.
static NOTIFICATION_PERMITS: Semaphore = Semaphore::const_new(32);

impl Page {
    /// Shows a notification in the background. A click on it opens the screen at `path`.
    fn notify(&self, title: impl Title, line: impl Title, path: String) {
        let Ok(permit) = NOTIFICATION_PERMITS.try_acquire() else {
            return;
        };
        let (title, line, action) = self
            .locale()
            .sync_scope(|| (title.text(), line.text(), say_text("page-open")));

        let page = self.clone();
        let runtime = Handle::current();
        let show = move || {
            if show_and_wait_for_click(&title, &line, &action)
                && let Ok(link) = runtime.block_on(page.create_link())
            {
                let _ = desktop::browse(Url::new(&link).with_param("then", &path).as_str());
            }
            drop(permit);
        };

        // Not a task of the runtime, which would wait for it when the node stops.
        let _ = std::thread::Builder::new()
            .name("notification".to_owned())
            .spawn(show);
    }

    /// Unlocks the node with the keyring if the person chose that, then sends notifications until
    /// the future is dropped. `unattended` means that nobody is about to see the page.
    pub async fn run_notifications(self, unattended: bool) {
        let unlock_then_notify = async {
            let status = self.client().call(ShowStatus::new().brief(true)).await;
            let line = match &status {
                Ok(status) if status.revocation_waits => "page-locked-revocation-waits",
                _ => "page-notice-locked",
            };
            let is_locked = status.is_ok_and(|status| status.vault == VaultState::Sealed);
            let stays_locked = is_locked && !self.unlock_with_keyring().await;
            if stays_locked && unattended {
                self.notify("page-locked-title", line, "/".to_owned());
            }
            self.notify_of_news().await;
        };
        tokio::join!(self.notify_of_events(), unlock_then_notify);
    }

    /// Checks Today's items every hour, and notifies of the new ones. It never returns.
    async fn notify_of_news(&self) {
        loop {
            let reader = NewsContext::for_notifications(self);
            let Ok(ending_grant) = self.locale().scope(next_ending_grant(&reader)).await else {
                sleep(LOCKED_RETRY_DELAY).await;
                continue;
            };

            let results = self
                .locale()
                .scope(async { join_all(self.news_sources(&reader)).await })
                .await;
            let is_complete = results.iter().all(Result::is_ok);
            let items = results
                .into_iter()
                .filter_map(Result::ok)
                .flatten()
                .chain(ending_grant)
                .collect();
            let agenda = self.locale().scope(Agenda::build(&reader, items)).await;

            let selected = self.select_and_record(agenda.open, is_complete).await;
            for item in selected.unwrap_or_default() {
                if let Some((title, line)) = item.notification {
                    self.notify(title, line, item.link);
                }
            }
            sleep(NEWS_INTERVAL).await;
        }
    }

    /// Returns the items to notify of now, and records them, so that a restart repeats none.
    async fn select_and_record(
        &self,
        items: Vec<NewsItem>,
        is_complete: bool,
    ) -> Result<Vec<NewsItem>, ClientError> {
        let now = time_text::now();
        let last_weekly = self
            .settings()
            .reminded
            .as_deref()
            .and_then(time_text::parse_rfc3339);
        let is_week_over = last_weekly.is_none_or(|last| now >= last.after(WEEK));

        let stored = self.client().call(ShowNotifiedItems::new()).await?;
        let mut notified = NotifiedNews(stored.ids.into_iter().collect());
        let selected = notified.select_new(items, is_complete, is_week_over);
        let request = SetNotifiedItems::new(Vec::from_iter(notified.0));
        self.client().call(request).await?;

        if selected.iter().any(|item| !item.rank.is_pressing()) {
            self.settings().reminded = Some(time_text::rfc3339(now));
            self.save_settings();
        }
        Ok(selected)
    }

    /// Watches the node's events, and notifies of asks, messages and rights requests. It never
    /// returns.
    async fn notify_of_events(&self) {
        // An id that the node does not know makes it send all events that it still has.
        let mut last_id = allod_client::Event::NONE_YET.to_owned();
        let mut quiet = QuietPeriods::default();

        loop {
            let mut events = self.client().watch(Some(&last_id)).await;
            while let Ok(events) = &mut events
                && let Ok(Some(event)) = events.next().await
            {
                last_id = event.id;
                self.notify_of_event(&event.data, &mut quiet).await;
            }
            sleep(RETRY_DELAY).await;
        }
    }

    /// Notifies of one event, unless its topic is in a quiet period.
    async fn notify_of_event(&self, event: &EventJson, quiet: &mut QuietPeriods) {
        quiet.remove_expired();
        let peer = quiet.hasher.hash_one(&event.peer);
        // Anybody can scan a company's code, so its customers share one quiet period.
        let sender = if self.is_company() { None } else { Some(peer) };

        // The person waits for an assistant's next question, so an answer ends the quiet period.
        if event.event == EventKind::Answered && self.auth().is_assistant_connected() {
            quiet.end(Topic::Ask(Some(peer)));
        }

        if event.event == EventKind::RightRequested
            && self.is_company()
            && !quiet.covers(Topic::RightsRequest)
        {
            quiet.start(Topic::RightsRequest);
            self.notify(
                "customers-request-new",
                "customers-request-new-how",
                "/".to_owned(),
            );
        }

        if event.event == EventKind::Message && !quiet.covers(Topic::Message(sender)) {
            quiet.start(Topic::Message(sender));
            let title = msg!("threads-notice", peer = event.peer.as_text());
            self.notify(title, "threads-notice-how", threads::HERE.to_owned());
        }

        if event.event == EventKind::Asked
            && !quiet.covers(Topic::Ask(sender))
            && self.notify_of_ask(event.ask.as_text()).await
        {
            quiet.start(Topic::Ask(sender));
        }
    }

    /// Notifies of the ask with this id if it still waits for our answer. Returns whether it does.
    async fn notify_of_ask(&self, id: &str) -> bool {
        let Ok(AskDetailJson { ask, .. }) = self.client().call(ShowAsk::new(id)).await else {
            return false;
        };
        let awaits_answer = ask.state == AskState::Open && ask.direction == AskWay::In;
        if !awaits_answer {
            return false;
        }

        let count = self
            .locale()
            .sync_scope(|| asks::requested_groups(&ask, &[]).len());
        let title = msg!("page-company-asks", peer = &ask.peer, count);
        self.notify(title, "page-notice-asks", format!("/asks/{id}"));
        true
    }
}

/// Shows a notification, blocks while it is open, and returns whether it was clicked.
fn show_and_wait_for_click(title: &str, line: &str, action: &str) -> bool {
    for attempt in 0..SHOW_ATTEMPTS {
        if attempt > 0 {
            std::thread::sleep(RETRY_DELAY);
        }
        if let Some(notification) = Notification::show(title, line, Some(action)) {
            return notification.is_clicked();
        }
    }
    false
}

/// What a notification of an event is about. A sender is the hash of a peer's name, so that no name
/// stays in memory when the node is locked, or `None` for all of a company's customers.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Topic {
    RightsRequest,
    Ask(Option<u64>),
    Message(Option<u64>),
}

/// The topics that were notified so recently that they get no second notification.
#[derive(Default)]
struct QuietPeriods {
    /// Hashes the names of peers.
    hasher: RandomState,
    started_at: HashMap<Topic, Instant>,
}

impl QuietPeriods {
    fn start(&mut self, topic: Topic) {
        self.started_at.insert(topic, Instant::now());
    }

    fn end(&mut self, topic: Topic) {
        self.started_at.remove(&topic);
    }

    fn remove_expired(&mut self) {
        self.started_at
            .retain(|_, start| start.elapsed() < QUIET_PERIOD);
    }

    fn covers(&self, topic: Topic) -> bool {
        self.started_at.contains_key(&topic)
    }
}

/// Returns an item for the grant that ends next, if that is soon. Today shows the ends of grants
/// elsewhere, so the item only carries a notification. Fails while the node is locked.
async fn next_ending_grant(reader: &NewsContext) -> Result<Option<NewsItem>, ClientError> {
    let now = time_text::now();
    if locale().for_company {
        // This finds out whether the node is locked, without reading all grants.
        reader.call(ListDownloads::new()).await?;
        return Ok(None);
    }

    let grants = reader
        .list_all(ListGrants::new().direction(GrantDirection::Given))
        .await?;
    let soon = now..now.after(NEAR_DEADLINE);
    let next_end = grants
        .iter()
        .filter(|grant| grant.state == GrantState::Active)
        .filter_map(|grant| Some((timestamp_of(&grant.until)?, &grant.peer)))
        .filter(|(end, _)| soon.contains(end))
        .min();
    let Some((end, peer)) = next_end else {
        return Ok(None);
    };

    let item = NewsItem::new(
        Rank::Ends,
        Html::default(),
        company_path(peer),
        Html::default(),
    );
    let title = msg!("page-notice-ends", peer, day = end);
    let item = item.cause(time_text::rfc3339(end));
    Ok(Some(item.notification(title, "page-notice-ends-then")))
}

/// The ids of the items that were notified and are still current.
#[derive(Default)]
struct NotifiedNews(BTreeSet<String>);

impl NotifiedNews {
    /// Returns what to notify now: the new pressing items, and the first of the rest if a week has
    /// passed. Items whose notifications say the same share one, which leads to Today.
    ///
    /// If a source failed, `items` is incomplete, and news that it lacks may still be current.
    fn select_new(
        &mut self,
        mut items: Vec<NewsItem>,
        is_complete: bool,
        mut is_week_over: bool,
    ) -> Vec<NewsItem> {
        items.retain(|item| item.notification.is_some());
        if is_complete {
            let current: BTreeSet<String> = items.iter().map(NewsItem::id).collect();
            self.0.retain(|id| current.contains(id));
        }
        items.retain(|item| !self.0.contains(&item.id()));
        items.sort_by_key(|item| !item.rank.is_pressing());

        let mut selected = Vec::<NewsItem>::new();
        for item in items {
            let id = item.id();
            let says_the_same = |other: &&mut NewsItem| other.notification == item.notification;
            if let Some(shared) = selected.iter_mut().find(says_the_same) {
                shared.link = "/".to_owned();
            } else if item.rank.is_pressing() {
                selected.push(item);
            } else if is_week_over {
                is_week_over = false;
                selected.push(item);
            } else {
                continue;
            }
            self.0.insert(id);
        }
        selected
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn item(rank: Rank, link: &str, title: &str) -> NewsItem {
        NewsItem::new(rank, Html::default(), link, Html::default())
            .notification(title.to_owned(), String::new())
    }

    #[test]
    fn pressing_news_is_told_once_and_of_the_rest_the_best_each_week() {
        let mut told = NotifiedNews::default();
        let mut choose = |is_week_over| {
            let items = vec![
                item(Rank::Due, "", "due"),
                item(Rank::Renews, "", "renews"),
                item(Rank::Dearer, "", "rise"),
                NewsItem::new(Rank::Ends, Html::default(), "", Html::default()),
            ];
            let selected = told.select_new(items, true, is_week_over);
            Vec::from_iter(selected.iter().map(|item| item.rank))
        };
        assert_eq!(choose(true), [Rank::Due, Rank::Renews]);
        assert_eq!(choose(false), []);
        assert_eq!(choose(true), [Rank::Dearer]);
        assert_eq!(choose(true), []);
    }

    #[test]
    fn bills_share_one_notification_and_only_a_new_or_overdue_one_causes_another() {
        use Rank::{Due, NewBill, Unpaid};

        let mut told = NotifiedNews::default();
        let mut count_notifications = |bills: &[(Rank, &str)]| {
            let title = format!("{} bills", bills.len());
            let items = bills.iter().map(|(rank, id)| item(*rank, id, &title));
            told.select_new(items.collect(), true, true).len()
        };
        for (bills, expected) in [
            (&[(NewBill, "a"), (Due, "b"), (Unpaid, "c")][..], 1),
            (&[(NewBill, "a"), (Due, "b"), (Unpaid, "c")], 0),
            (&[(NewBill, "a"), (Due, "b")], 0),
            (&[(NewBill, "a"), (Unpaid, "b")], 1),
            (&[(Due, "d"), (Unpaid, "b")], 1),
        ] {
            assert_eq!(count_notifications(bills), expected, "{bills:?}");
        }
    }

    #[test]
    fn news_is_not_repeated_after_a_failed_source() {
        let mut told = NotifiedNews::default();
        for (current, is_complete, chosen) in [
            (1, true, 1),
            (0, false, 0),
            (1, true, 0),
            (2, true, 1),
            (2, true, 0),
        ] {
            let items = ["a", "b"]
                .iter()
                .take(current)
                .map(|link| item(Rank::Dearer, link, "rise"));
            assert_eq!(
                told.select_new(items.collect(), is_complete, true).len(),
                chosen
            );
        }
    }
}
