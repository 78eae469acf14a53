//! Keeps the relays' subscriptions in step with our mailboxes, once the person has asked to be
//! notified (`docs/protocol/reach.md` §27.5).
//!
//! Each relay gets an endpoint of its own, at the mailbox of each peer that is not muted. A closed
//! app can't remind her of a loan that will lapse, so the mailbox of the first gets the time for
//! that. If its peer is muted, it gets the endpoint for that alone.
//!
//! All are sent again whenever she looks at the app and whenever news has arrived, which tells the
//! relay that she needs no push for what it holds.

use std::{
    collections::{BTreeMap, HashMap},
    sync::{Mutex, OnceLock},
    time::Duration,
};

use allod_handlers::server::Api;
use allod_messages::{Lang, Messages};
use allod_page::framework::{Notifications, Permission};
use allod_protocol::{
    model::{
        backoff::Backoff,
        relay::{MailboxName, RelayAccess, RelayUrl},
    },
    operations::push::{IsNews, ListPushMailboxes, PushMailbox},
    step::command::WatchEvent,
};
use allod_runtime::{
    failure::{Failure, NodeRefusal},
    relay::json::PushSubscription,
    system::locked,
};
use futures::future::join_all;
use serde_json::json;
use tokio::sync::Notify;
use wasm_bindgen_futures::spawn_local;

use crate::{browser, home::Home};

/// Lets a burst of commits end, and a new mailbox be opened at its relay.
const DEBOUNCE: Duration = Duration::from_millis(500);
/// The pause after a failure. The longest is also the usual one.
const PAUSE: Backoff = Backoff::new(Duration::from_secs(4), Duration::from_mins(15));
/// A browser that can't reach its push service never answers.
const SUBSCRIBE_WITHIN: Duration = Duration::from_secs(15);

static PUSH: OnceLock<Push> = OnceLock::new();

struct Push {
    api: Api,
    home: Home,
    /// What each relay has taken since the last renewal. It is held while they are called.
    sent: tokio::sync::Mutex<HashMap<RelayUrl, RelayState>>,
    /// The relays that will not notify her, as of the last attempt.
    silent: Mutex<Vec<RelayUrl>>,
    renewal: Notify,
}

/// What one relay has told us and taken from us.
#[derive(Default)]
struct RelayState {
    key: Option<String>,
    mailboxes: HashMap<MailboxName, MailboxSetting>,
}

/// What a mailbox is to push. One that pushes nothing has no endpoint.
#[derive(Clone, Copy, PartialEq, Eq)]
struct MailboxSetting {
    is_muted: bool,
    /// In seconds since 1970.
    remind_at_s: Option<u64>,
}

/// Starts the task that follows our mailboxes.
pub fn start(api: Api, home: Home) {
    let push = PUSH.get_or_init(|| Push {
        api,
        home,
        sent: Default::default(),
        silent: Mutex::default(),
        renewal: Notify::new(),
    });
    spawn_local(push.follow_forever());
}

/// Has all subscriptions sent again.
pub fn renew() {
    if let Some(push) = PUSH.get() {
        push.renewal.notify_one();
    }
}

/// If the event is news, renews the subscriptions, and notifies her if the app is out of sight.
pub fn on_event(event: &WatchEvent) {
    let Some(push) = PUSH.get() else { return };
    if !IsNews::EVENTS.contains(&event.event) || state() != Notifications::On {
        return;
    }

    let question = IsNews(event.clone());
    spawn_local(async move {
        if push.api.output(question).await.unwrap_or_default() {
            renew();
            browser::announce(&messages().text("push-news")).await;
        }
    });
}

/// Whether she is notified, by her choice and her browser's.
pub fn state() -> Notifications {
    let is_wanted = PUSH
        .get()
        .is_some_and(|push| push.home.settings().wants_notifications);
    match browser::describe().permission {
        Permission::Unsupported => Notifications::Unsupported,
        Permission::Denied => Notifications::Blocked,
        Permission::Granted if is_wanted => Notifications::On,
        Permission::Granted | Permission::Default => Notifications::Off,
    }
}

/// The hosts of the relays that will not notify her.
pub fn silent_relays() -> Vec<String> {
    let silent = PUSH.get().map(|push| locked(&push.silent).clone());
    silent
        .iter()
        .flatten()
        .map(|relay| relay.host().to_owned())
        .collect()
}

/// Stores her choice, and returns when the relays were told or have failed. A yes counts only if
/// she also gives it to her browser.
pub async fn choose(is_wanted: bool) -> Result<(), Failure> {
    let push = PUSH.get().ok_or(NodeRefusal::Stopping {})?;
    let is_wanted = is_wanted && browser::await_permission().await == Permission::Granted;
    push.home
        .change_settings(|settings| settings.wants_notifications = is_wanted)
        .await?;

    if !push.update().await {
        renew();
    }
    Ok(())
}

fn messages() -> &'static Messages {
    let is_french = PUSH
        .get()
        .is_some_and(|push| push.home.settings().lang.starts_with("fr"));
    Messages::of(if is_french {
        Lang::French
    } else {
        Lang::English
    })
}

impl Push {
    async fn follow_forever(&self) {
        let mut changes = self.api.event_buffer().changes.subscribe_deliveries();
        let mut pause = Duration::ZERO;
        loop {
            self.api.system().sleep(DEBOUNCE).await;
            changes.mark_unchanged();
            let wait = if state() != Notifications::On || self.update().await {
                pause = Duration::ZERO;
                PAUSE.max
            } else {
                pause = PAUSE.next(pause);
                pause
            };

            tokio::select! {
                _ = self.api.system().timeout(wait, changes.changed()) => {}
                () = self.renewal.notified() => self.sent.lock().await.clear(),
            }
        }
    }

    /// Sends each relay what it lacks. Returns whether all have it.
    async fn update(&self) -> bool {
        let mut sent = self.sent.lock().await;
        // A home that is moving lists no mailboxes, and this is woken if the move is cancelled.
        let Ok(mailboxes) = self.api.output(ListPushMailboxes).await else {
            return true;
        };

        let is_on = state() == Notifications::On;
        let mut by_relay: BTreeMap<RelayAccess, Vec<PushMailbox>> = BTreeMap::new();
        for mut own in mailboxes {
            if !is_on {
                own.is_muted = true;
                own.remind_at = None;
            }
            by_relay.entry(own.relay.clone()).or_default().push(own);
        }

        let wanted: Vec<&RelayUrl> = by_relay
            .iter()
            .filter(|(_, mailboxes)| {
                mailboxes
                    .iter()
                    .any(|own| !own.is_muted || own.remind_at.is_some())
            })
            .map(|(relay, _)| &relay.url)
            .collect();
        let dropping = browser::keep_subscriptions(&wanted);
        self.api.system().timeout(SUBSCRIBE_WITHIN, dropping).await;

        let updates = by_relay.iter().map(|(relay, mailboxes)| {
            let mut state = sent.remove(&relay.url).unwrap_or_default();
            async move {
                let outcome = self.update_relay(relay, mailboxes, &mut state).await;
                (relay.url.clone(), state, outcome.is_some())
            }
        });
        let outcomes = join_all(updates).await;

        sent.clear();
        let mut silent = Vec::new();
        for (relay, state, is_done) in outcomes {
            if !is_done && wanted.contains(&&relay) {
                silent.push(relay.clone());
            }
            sent.insert(relay, state);
        }
        let is_complete = silent.is_empty();
        *locked(&self.silent) = silent;
        is_complete
    }

    /// Sends one relay the subscriptions that differ from those in `state`. `None` if that failed
    /// for any mailbox.
    async fn update_relay(
        &self,
        relay: &RelayAccess,
        mailboxes: &[PushMailbox],
        state: &mut RelayState,
    ) -> Option<()> {
        let client = self.api.relays().get(relay);
        // Opening the app renews all loans, so the first reminder is enough.
        let reminder = mailboxes
            .iter()
            .filter_map(|own| Some((own.remind_at?.as_millis() / 1_000, own.secret.name())))
            .min_by_key(|(at_s, _)| *at_s);

        let mut endpoint = None;
        let mut outcome = Some(());
        for own in mailboxes {
            let name = own.secret.name();
            let remind_at_s = reminder
                .filter(|(_, first)| *first == name)
                .map(|(at_s, _)| at_s);
            let wanted = MailboxSetting {
                is_muted: own.is_muted,
                remind_at_s,
            };
            if state.mailboxes.get(&name) == Some(&wanted) {
                continue;
            }

            let mut subscription = None;
            if !own.is_muted || remind_at_s.is_some() {
                if state.key.is_none() {
                    state.key = client.fetch_info().await.ok()?.push_key;
                }
                if endpoint.is_none() {
                    let first_at_s = reminder.map(|(at_s, _)| at_s);
                    endpoint = self
                        .subscribe(&relay.url, state.key.as_deref()?, first_at_s)
                        .await;
                }
                subscription = Some(PushSubscription {
                    endpoint: endpoint.clone()?,
                    remind_at_s,
                    muted: own.is_muted,
                });
            }

            match client.set_push(&own.secret, subscription.as_ref()).await {
                Ok(()) => drop(state.mailboxes.insert(name, wanted)),
                Err(_) => outcome = None,
            }
        }
        outcome
    }

    /// Returns the browser's endpoint for a relay's key, and leaves the worker its texts.
    async fn subscribe(
        &self,
        relay: &RelayUrl,
        key: &str,
        remind_at_s: Option<u64>,
    ) -> Option<String> {
        let request = json!({
            "relay": relay.as_str(),
            "key": key,
            "news": messages().text("push-news"),
            "reminder": messages().text("push-reminder"),
            "remind_at_s": remind_at_s,
        });
        let subscribing = browser::subscribe(&request.to_string());
        let system = self.api.system();
        system.timeout(SUBSCRIBE_WITHIN, subscribing).await?
    }
}
