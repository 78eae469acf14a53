//! What Allod tells the person while no page is open: a title, a line, and the screen that a click opens.
//!
//! A notification never holds a value, nor the name of a thing that is asked for.

use std::{
    collections::HashMap,
    time::{Duration, Instant},
};

use serde_json::Value;
use tokio::{runtime::Handle, sync::Semaphore, time::sleep};

use super::{
    Page,
    frame::company_path,
    json::{items, text, time},
    speech::Speech,
};
use crate::{
    client::Url,
    desktop::{self, notification::Notification},
    time_text,
};

/// A company that asks again within this time gets no second notification.
const QUIET: Duration = Duration::from_secs(10 * 60);
/// A deadline is near from this long before it.
const NEAR: Duration = Duration::from_secs(3 * 86_400);
/// Nobody waits for the news that a loan ends, so it comes once a week at most.
const WEEK: Duration = Duration::from_secs(7 * 86_400);
/// How often deadlines are looked at, and how soon again if the node was locked.
const DEADLINES_EVERY: Duration = Duration::from_secs(3_600);
const LOCKED_AGAIN: Duration = Duration::from_secs(60);
/// At login the node may be up before the desktop, so a notification is tried this often, with a pause between.
const TRIES: usize = 12;
const PAUSE: Duration = Duration::from_secs(5);
/// Notifications that are open at once, each with a thread. Further news waits on the page.
static OPEN: Semaphore = Semaphore::const_new(32);

impl Page {
    fn notify(&self, title: String, line: String, screen: String) {
        let Ok(seat) = OPEN.try_acquire() else { return };
        let (page, runtime, action) = (self.clone(), Handle::current(), Speech::new(self.lang()).text("page-open", []));
        // Not a task of the runtime, which would wait for it when the node stops.
        let _ = std::thread::Builder::new().name("notification".to_owned()).spawn(move || {
            let shown = (0..TRIES).find_map(|tried| {
                if tried > 0 {
                    std::thread::sleep(PAUSE);
                }
                Notification::show(&title, &line, Some(&action))
            });
            if shown.is_some_and(|shown| shown.is_clicked())
                && let Ok(link) = runtime.block_on(page.link())
            {
                let _ = desktop::browse(Url::new(&link).with("then", &screen).as_str());
            }
            drop(seat);
        });
    }

    /// Opens a locked node with the keyring if the person chose that, then sends notifications until it is dropped.
    /// `unattended` says that nobody is about to see the page.
    pub async fn speak_up(self, unattended: bool) {
        let start = async {
            let status = self.0.client.get(&Url::new("/v1/status")).await.unwrap_or_default();
            if status["vault"] == "sealed" && !self.open_by_keyring().await && unattended {
                let speech = Speech::new(self.lang());
                self.notify(
                    speech.text("page-locked-title", []),
                    speech.text("page-notice-locked", []),
                    "/".to_owned(),
                );
            }
            self.tell_of_deadlines().await;
        };
        tokio::join!(self.tell_of_asks(), start);
    }

    async fn tell_of_deadlines(&self) {
        let mut told = Vec::new();
        loop {
            let looked = self.tell_of_an_ending_loan().await.and(self.tell_of_requests(&mut told).await);
            sleep(if looked.is_some() { DEADLINES_EVERY } else { LOCKED_AGAIN }).await;
        }
    }

    /// The items of a listing whose time under `key` is near, the nearest first. None if the node does not answer.
    async fn near(&self, listing: Url, key: &str) -> Option<Vec<Value>> {
        let (now, mut found, mut after) = (time_text::now(), Vec::new(), None::<String>);
        loop {
            let page = self
                .0
                .client
                .get(&listing.clone().with("limit", "1000").with_some("after", after.as_deref()))
                .await
                .ok()?;
            found.extend(
                items(&page)
                    .iter()
                    .filter(|item| time(&item[key]).is_some_and(|at| (now..now.after(NEAR)).contains(&at)))
                    .cloned(),
            );
            after = page["next"].as_str().map(str::to_owned);
            if after.is_none() {
                found.sort_by_key(|item| time(&item[key]));
                return Some(found);
            }
        }
    }

    /// Tells of each request whose answer is soon due, once while the node runs.
    async fn tell_of_requests(&self, told: &mut Vec<String>) -> Option<()> {
        let near = self.near(Url::new("/v1/rights").with("direction", "out"), "due").await?;
        let (before, speech) = (std::mem::take(told), Speech::new(self.lang()));
        for request in near.iter().filter(|request| !request["next"].is_null()) {
            let screen = format!("/requests/{}", text(&request["request"]));
            if !before.contains(&screen) {
                // The deadline is the end of a day in UTC, and that day is named in every time zone.
                let day = speech.date(time(&request["due"])?.before(Duration::from_secs(12 * 3_600)));
                let title =
                    speech.text("page-notice-due", [("peer", text(&request["who"]).into()), ("day", day.into())]);
                self.notify(title, speech.text("page-notice-no-answer", []), screen.clone());
            }
            told.push(screen);
        }
        Some(())
    }

    async fn tell_of_an_ending_loan(&self) -> Option<()> {
        let (now, last) = (time_text::now(), self.place().reminded.as_deref().and_then(time_text::parse_rfc3339));
        if last.is_some_and(|last| now < last.after(WEEK)) {
            return Some(());
        }
        let ending = self.near(Url::new("/v1/grants").with("direction", "given"), "until").await?;
        if let Some(grant) = ending.iter().find(|grant| grant["state"] == "active") {
            self.place().reminded = Some(time_text::rfc3339(now));
            self.settle();
            let (speech, peer) = (Speech::new(self.lang()), text(&grant["peer"]));
            let title = speech
                .text("page-notice-ends", [("peer", peer.into()), ("day", speech.date(time(&grant["until"])?).into())]);
            self.notify(title, speech.text("page-notice-ends-then", []), company_path(peer));
        }
        Some(())
    }

    async fn tell_of_asks(&self) {
        // An id that the node does not know makes it send all that it still has.
        let (mut last, mut told) = ("start".to_owned(), HashMap::<u64, Instant>::new());
        let names = std::hash::RandomState::new();
        loop {
            let mut events = self.0.client.watch(Some(&last)).await;
            while let Ok(events) = &mut events
                && let Ok(Some(event)) = events.next().await
            {
                last = event.id.unwrap_or(last);
                let event: Value = serde_json::from_str(&event.data).unwrap_or_default();
                // Hashed, so that no name stays in memory when the node is locked.
                let peer = std::hash::BuildHasher::hash_one(&names, text(&event["peer"]));
                told.retain(|_, at| at.elapsed() < QUIET);
                if event["event"] != "asked" || told.contains_key(&peer) {
                    continue;
                }
                let id = text(&event["ask"]);
                let ask = self.0.client.get(&Url::new("/v1/asks").part(id)).await.unwrap_or_default();
                if ask["state"] == "open" && ask["direction"] == "in" {
                    told.insert(peer, Instant::now());
                    let speech = Speech::new(self.lang());
                    let count = super::asks::things(&speech, &ask, &[]).len();
                    let title = speech
                        .text("page-company-asks", [("peer", text(&ask["peer"]).into()), ("count", count.into())]);
                    self.notify(title, speech.text("page-notice-asks", []), format!("/asks/{id}"));
                }
            }
            sleep(PAUSE).await;
        }
    }
}
