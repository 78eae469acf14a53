//! Desktop notifications, each with a title, a line, and the screen that a click opens.
//!
//! A notification never holds a value, nor the name of a thing that is asked for.

use std::{
    collections::HashMap,
    hash::{BuildHasher, RandomState},
    mem::take,
    time::{Duration, Instant},
};

use allod_api::{
    AskDetailJson, AskWay, GrantDirection, ListDownloads, ListGrants, ShowAsk, ShowStatus, Text,
    Url, VaultState,
};
use allod_client::ClientError;
use allod_core::event_buffer::EventJson;
use allod_formats::time_text;
use allod_platform::desktop::{self, notification::Notification};
use allod_protocol::step::command::{AskState, GrantState};
use futures::future::join_all;
use maud::Markup;
use tokio::{runtime::Handle, sync::Semaphore, time::sleep};

use crate::framework::{
    Item, NEAR, Page, Rank, Reader, agenda::Agenda, company_path, parts::*, timestamp_of,
};

/// A company that asks again within this time gets no second notification.
const QUIET: Duration = Duration::from_secs(10 * 60);
/// What a company was notified of, in place of the hash of a name.
const ANY_REQUEST: u64 = 0;
const ANY_ASK: u64 = 1;
const ANY_MESSAGE: u64 = 2;
/// News that is not pressing is notified at most once a week.
const WEEK: Duration = Duration::from_secs(7 * 86_400);
/// How often deadlines are checked, and how soon again if the node was locked.
const DEADLINES_EVERY: Duration = Duration::from_secs(3_600);
const LOCKED_AGAIN: Duration = Duration::from_secs(60);
/// At login the node may be up before the desktop, so a notification is tried this often, with a
/// pause between.
const TRIES: usize = 12;
const PAUSE: Duration = Duration::from_secs(5);
/// Notifications that are open at once, each with a thread. Further news waits on the page.
static OPEN: Semaphore = Semaphore::const_new(32);

impl Page {
    fn notify(&self, title: impl Title, line: impl Title, screen: String) {
        let Ok(seat) = OPEN.try_acquire() else { return };
        let (title, line, action) = self
            .locale()
            .sync_scope(|| (title.text(), line.text(), say_text("page-open")));
        let page = self.clone();
        let runtime = Handle::current();

        // Not a task of the runtime, which would wait for it when the node stops.
        let _ = std::thread::Builder::new()
            .name("notification".to_owned())
            .spawn(move || {
                let shown = (0..TRIES).find_map(|tried| {
                    if tried > 0 {
                        std::thread::sleep(PAUSE);
                    }
                    Notification::show(&title, &line, Some(&action))
                });
                if shown.is_some_and(|shown| shown.is_clicked())
                    && let Ok(link) = runtime.block_on(page.link())
                {
                    let _ = desktop::browse(Url::new(&link).with_param("then", &screen).as_str());
                }
                drop(seat);
            });
    }

    /// Unlocks the node with the keyring if the person chose that, then sends notifications until
    /// the future is dropped. `unattended` means that nobody is about to see the page.
    pub async fn speak_up(self, unattended: bool) {
        let start = async {
            let status = self.client().call(ShowStatus::new().brief(true)).await;
            if status.is_ok_and(|status| status.vault == VaultState::Sealed)
                && !self.open_by_keyring().await
                && unattended
            {
                self.notify("page-locked-title", "page-notice-locked", "/".to_owned());
            }
            self.tell_of_news().await;
        };
        tokio::join!(self.tell_of_asks(), start);
    }

    async fn tell_of_news(&self) {
        let mut told = Told {
            weekly: self.place().told.clone(),
            ..Told::default()
        };
        loop {
            let reader = Reader::unattended(self);
            let Ok(ending) = self.locale().scope(ending_loan(&reader)).await else {
                sleep(LOCKED_AGAIN).await;
                continue;
            };

            let answers = self
                .locale()
                .scope(async { join_all(self.features().news(&reader)).await })
                .await;
            let is_complete = answers.iter().all(Result::is_ok);
            let items = answers
                .into_iter()
                .flatten()
                .flatten()
                .chain(ending)
                .collect();
            let items = self.locale().scope(Agenda::of(&reader, items)).await.open;
            let now = time_text::now();
            let last = self
                .place()
                .reminded
                .as_deref()
                .and_then(time_text::parse_rfc3339);
            let chosen = told.choose(
                items,
                is_complete,
                last.is_none_or(|last| now >= last.after(WEEK)),
            );
            if chosen.iter().any(|item| !item.rank.is_pressing()) {
                self.place().reminded = Some(time_text::rfc3339(now));
            }
            if self.place().told != told.weekly {
                self.place().told.clone_from(&told.weekly);
                self.settle();
            }

            for item in chosen {
                if let Some((title, line)) = item.notice {
                    self.notify(title, line, item.link);
                }
            }
            sleep(DEADLINES_EVERY).await;
        }
    }

    async fn tell_of_asks(&self) {
        // An id that the node does not know makes it send all that it still has.
        let mut last = "start".to_owned();
        let mut told = HashMap::<u64, Instant>::new();
        let names = RandomState::new();
        loop {
            let mut events = self.client().watch(Some(&last)).await;
            while let Ok(events) = &mut events
                && let Ok(Some(event)) = events.next().await
            {
                last = event.id.unwrap_or(last);
                let Ok(event) = serde_json::from_str::<EventJson>(&event.data) else {
                    continue;
                };

                // Hashed, so that no name stays in memory when the node is locked.
                let peer = names.hash_one(&event.peer);
                told.retain(|_, at| at.elapsed() < QUIET);
                // The person waits for an assistant's next question, so an answer ends the quiet
                // time.
                if event.event == "answered" && self.auth().is_guarded() {
                    told.remove(&peer);
                }

                if event.event == "right_requested"
                    && self.is_company()
                    && !told.contains_key(&ANY_REQUEST)
                {
                    told.insert(ANY_REQUEST, Instant::now());
                    self.notify(
                        "customers-request-new",
                        "customers-request-new-how",
                        "/".to_owned(),
                    );
                }

                let writer = if self.is_company() {
                    ANY_MESSAGE
                } else {
                    names.hash_one((&event.peer, ANY_MESSAGE))
                };
                if event.event == "message" && !told.contains_key(&writer) {
                    told.insert(writer, Instant::now());
                    let title = msg!("threads-notice", peer = event.peer.as_text());
                    self.notify(title, "threads-notice-how", crate::threads::HERE.to_owned());
                }

                // Anybody can scan a company's code, so its customers share one quiet time.
                let peer = if self.is_company() { ANY_ASK } else { peer };
                if event.event != "asked" || told.contains_key(&peer) {
                    continue;
                }

                let id = event.ask.as_text();
                let ask = self.client().call(ShowAsk::new(id)).await;
                if let Ok(AskDetailJson { ask, .. }) = ask
                    && ask.state == AskState::Open
                    && ask.direction == AskWay::In
                {
                    told.insert(peer, Instant::now());
                    let count = self
                        .locale()
                        .sync_scope(|| crate::asks::things(&ask, &[]).len());
                    let title = msg!("page-company-asks", peer = &ask.peer, count);
                    self.notify(title, "page-notice-asks", format!("/asks/{id}"));
                }
            }
            sleep(PAUSE).await;
        }
    }
}

/// The loan that ends next, if that is soon. Today shows the ends of loans elsewhere, so this is
/// only a notification.
async fn ending_loan(reader: &Reader) -> Result<Option<Item>, ClientError> {
    let now = time_text::now();
    if locale().for_company {
        // This finds out whether the node is locked, without reading all grants.
        return reader.call(ListDownloads::new()).await.map(|_| None);
    }

    let grants = reader
        .all(ListGrants::new().direction(GrantDirection::Given))
        .await?;
    let active = grants
        .iter()
        .filter(|grant| grant.state == GrantState::Active);
    let ends = active.filter_map(|grant| Some((timestamp_of(&grant.until)?, &grant.peer)));
    Ok(ends
        .filter(|(end, _)| (now..now.after(NEAR)).contains(end))
        .min()
        .map(|(end, peer)| {
            Item::new(
                Rank::Ends,
                Markup::default(),
                company_path(peer),
                Markup::default(),
            )
            .notice(
                msg!("page-notice-ends", peer, day = end),
                "page-notice-ends-then",
            )
        }))
}

/// The news that was notified and is still current.
#[derive(Default)]
struct Told {
    hasher: RandomState,
    /// Hashed, so that no name stays in memory when the node is locked.
    pressing: Vec<u64>,
    /// These are stored unencrypted, so they are checksums of the rank and the line alone, which
    /// name no company.
    weekly: Vec<u16>,
}

impl Told {
    /// Returns what to notify now: all new pressing items, and the first of the rest if a week has
    /// passed. If a source failed, `items` is incomplete, and weekly news that it lacks may still
    /// be current.
    fn choose(
        &mut self,
        mut items: Vec<Item>,
        is_complete: bool,
        mut is_week_over: bool,
    ) -> Vec<Item> {
        let pressing = take(&mut self.pressing);
        let mut weekly = take(&mut self.weekly);
        items.retain(|item| {
            let Some((title, line)) = &item.notice else {
                return false;
            };

            if item.rank.is_pressing() {
                let hash = self.hasher.hash_one((item.rank as u8, &item.link, title));
                self.pressing.push(hash);
                return !pressing.contains(&hash);
            }

            let [high, low, ..] = allod_crypto::sha256(&[&[item.rank as u8], line.as_bytes()]);
            let sum = u16::from_be_bytes([high, low]);
            // Several items can have the same line, so each checksum stands for only one.
            let old = weekly
                .iter()
                .position(|old| *old == sum)
                .map(|place| weekly.remove(place));
            let is_chosen = old.is_none() && take(&mut is_week_over);
            if old.is_some() || is_chosen {
                self.weekly.push(sum);
            }
            is_chosen
        });

        if !is_complete {
            self.weekly.extend(weekly);
        }
        items
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pressing_news_is_told_once_and_of_the_rest_the_best_each_week() {
        let item = |rank| Item::new(rank, Markup::default(), String::new(), Markup::default());
        let mut told = Told::default();
        let mut choose = |is_week_over| {
            let items = [Rank::Due, Rank::Renews, Rank::Dearer]
                .map(|rank| item(rank).notice(String::new(), String::new()));
            let items = items.into_iter().chain([item(Rank::Figure)]).collect();
            told.choose(items, true, is_week_over)
                .iter()
                .map(|item| item.rank)
                .collect::<Vec<_>>()
        };
        assert_eq!(choose(true), [Rank::Due, Rank::Renews]);
        assert_eq!(choose(false), []);
        assert_eq!(choose(true), [Rank::Dearer]);
        assert_eq!(choose(true), []);
    }

    #[test]
    fn weekly_news_is_not_repeated_after_a_restart_or_a_failed_source() {
        let item = || {
            Item::new(
                Rank::Dearer,
                Markup::default(),
                String::new(),
                Markup::default(),
            )
        };
        let mut stored = Vec::new();

        for (current, is_complete, chosen) in [
            (1, true, 1),
            (0, false, 0),
            (1, true, 0),
            (2, true, 1),
            (2, true, 0),
        ] {
            let mut told = Told {
                weekly: stored,
                ..Told::default()
            };
            let items = (0..current)
                .map(|_| item().notice(String::new(), String::new()))
                .collect();
            assert_eq!(told.choose(items, is_complete, true).len(), chosen);
            stored = told.weekly;
        }
    }
}
