//! Serves the page to the shell, and makes the home that its first visit asks for.
//!
//! Only the shell can send a request, so there is one session and it needs no cookie.

use std::{
    io::{Cursor, Read},
    sync::{Mutex, OnceLock},
};

use allod_crypto::{Protection, Vault};
use allod_handlers::{relay_backup, server::Api};
use allod_messages::{Lang, Messages, msg};
use allod_page::framework::{BrowserInfo, Host, MoveSource, Notifications, Page, PhoneHost, Visit};
use allod_phone_environment::BROWSER;
use allod_platform::{rng, sandbox::Stopped};
use allod_protocol::{
    model::time::Timestamp, operations::relocation::MoveKey, peer::quiet_start::StartCause,
    step::store::Row,
};
use allod_runtime::{
    failure::{Failure, NodeRefusal},
    kind::ConfiguredKind,
    memory_store::MemoryStore,
    own_name::generate_node_id,
    relay::client_pool::Collection,
    relocation::{
        Confirmation,
        arrival::{self, Arrival, NewHome},
        copy::{FetchedCopy, OpenCopy},
    },
    restore::UnlockedBackup,
    system::{BoxFuture, Instant, locked},
    vault::set_passphrase,
};
use axum::{Router, body::Bytes, http::HeaderMap};
use maud::Html;
use tokio::sync::{Mutex as AsyncMutex, MutexGuard};
use zeroize::Zeroizing;

use crate::{
    browser, driver,
    home::{Settings, Stored},
    modules, node, push,
};

static PAGE: OnceLock<Page> = OnceLock::new();
static API: OnceLock<Api> = OnceLock::new();

/// The phone as the page's host.
struct App {
    session: Mutex<Session>,
    /// Held while a home is made, so that a second tap makes no second one.
    creation_lock: AsyncMutex<()>,
    /// What is stored, until a node takes the home.
    stored: AsyncMutex<Stored>,
}

struct Session {
    lang: Lang,
    /// The message that the next screen shows.
    pending_message: Option<Html>,
}

/// Opens the stored home, if there is one, and returns the router of all screens.
///
/// # Errors
/// The sentence that says why the home can't be opened.
pub async fn serve(
    rows: impl Iterator<Item = Row>,
    lang: &str,
    started_by: StartCause,
) -> Result<Router, String> {
    let stored = Stored::load(rows);
    let chosen_lang = match stored.as_ref().map(|stored| &stored.home) {
        Ok(Some((home, _))) => Some(home.settings().lang),
        _ => None,
    };
    let lang = if chosen_lang.as_deref().unwrap_or(lang).starts_with("fr") {
        Lang::French
    } else {
        Lang::English
    };
    let explain =
        |failure: Failure| Messages::of(lang).text(msg!(failure.id, ..failure.facts.into()));

    let mut stored = stored.map_err(explain)?;
    stored
        .upgrade(driver::now(Instant::now()))
        .await
        .map_err(explain)?;
    if let Some(arrival) = &stored.arrival
        && arrival.confirm(BROWSER).await.is_ok()
    {
        let removed = stored.remove_arrival().await;
        removed.map_err(|fault| explain(fault.into()))?;
    }
    let ready = stored.home.take_if(|_| stored.arrival.is_none());

    let app = App {
        session: Mutex::new(Session {
            lang,
            pending_message: None,
        }),
        creation_lock: AsyncMutex::default(),
        stored: AsyncMutex::new(stored),
    };
    let page = PAGE.get_or_init(|| Page::new(BROWSER, Box::new(app), modules::install()));

    if let Some((home, store)) = ready {
        let started = node::start(home, store, page, started_by).await;
        let api = started.map_err(explain)?;
        API.get_or_init(|| api);
    }
    Ok(page.router())
}

/// Makes the node ask its relays again whether they still have the person's backup. It does
/// nothing before there is a home.
pub fn check_backup() {
    if let Some(api) = API.get() {
        relay_backup::check_again(api);
    }
}

impl App {
    /// Waits until no other home is being made. It is refused if one runs.
    async fn begin_creation(&self) -> Result<MutexGuard<'_, ()>, Failure> {
        let guard = self.creation_lock.lock().await;
        if self.is_first_visit() {
            return Ok(guard);
        }
        let home = self.browser().host;
        Err(NodeRefusal::HomeExists { home }.into())
    }

    /// Stores a new or restored home and starts it, unless there is one already.
    async fn create_and_start(
        &self,
        settings: Settings,
        vault: Vault,
        store: MemoryStore,
    ) -> Result<(), Failure> {
        let _guard = self.begin_creation().await?;
        let mut stored = self.stored.lock().await;
        if stored.arrival.is_some() {
            return Err(NodeRefusal::RelocationOfAnother {}.into());
        }

        stored.put_home(settings, vault, store, None).await?;
        start_stored(&mut stored).await
    }

    /// Stores the home of a copy. With an `arrival`, it is staged.
    async fn store_copy(
        &self,
        mut copy: OpenCopy<impl Read>,
        arrival: Option<Arrival>,
    ) -> Result<(), Failure> {
        if copy.about.kind != ConfiguredKind::Person {
            return Err(NodeRefusal::RelocationOfCompany {}.into());
        }

        let mut store = MemoryStore::new();
        let departure = copy.store_into(&mut store, driver::now(Instant::now()), &mut rng())?;
        let mut settings = Settings::new(
            copy.about.node_id,
            copy.about.name,
            self.lang().as_str(),
            None,
        );
        settings.has_words = departure.has_words;

        let mut stored = self.stored.lock().await;
        Ok(stored
            .put_home(settings, copy.vault, store, arrival)
            .await?)
    }
}

impl NewHome for App {
    fn stage<'a>(
        &'a self,
        copy: FetchedCopy,
        arrival: &'a Arrival,
        _: Option<&'a Arrival>,
    ) -> BoxFuture<'a, Result<(), Failure>> {
        Box::pin(self.store_copy(copy, Some(arrival.clone())))
    }
}

/// Lets the stored home run, also if it is staged, and starts its node.
async fn start_stored(stored: &mut Stored) -> Result<(), Failure> {
    if stored.arrival.is_some() {
        stored.remove_arrival().await?;
    }
    let (home, store) = stored.home.take().ok_or(NodeRefusal::Stopping {})?;

    let page = PAGE.get().expect("`serve` makes the page first");
    let api = node::start(home, store, page, StartCause::Owner).await?;
    API.get_or_init(|| api);
    Ok(())
}

impl Host for App {
    fn lang(&self) -> Lang {
        locked(&self.session).lang
    }

    fn set_lang(&self, lang: Lang) {
        locked(&self.session).lang = lang;
        if let Some(node) = node::running() {
            // The commit starts at once, and the shell reports if it fails.
            drop(
                node.home
                    .change_settings(|settings| lang.as_str().clone_into(&mut settings.lang)),
            );
            push::renew();
        }
    }

    /// A request that is no automatic refresh takes the pending status message.
    fn record_visit(&self, _: &HeaderMap, is_refresh: bool) -> Option<Visit> {
        Some(Visit {
            token: String::new(),
            flash: locked(&self.session)
                .pending_message
                .take_if(|_| !is_refresh),
            needs_passphrase: false,
        })
    }

    fn has_unlocked_session(&self, _: &HeaderMap) -> bool {
        true
    }

    fn set_flash(&self, _: &HeaderMap, message: Html) {
        locked(&self.session).pending_message = Some(message);
    }

    fn unlock_session(&self, _: &HeaderMap) {}

    fn clear_session_state(&self) {
        locked(&self.session).pending_message = None;
    }

    fn is_first_visit(&self) -> bool {
        node::running().is_none()
    }

    fn has_passphrase(&self) -> bool {
        false
    }

    fn is_assistant_connected(&self) -> bool {
        false
    }

    fn is_shard(&self) -> bool {
        false
    }

    fn scan_qr_code(&self, picture: Bytes) -> BoxFuture<'static, Result<Option<String>, Stopped>> {
        let scanned = browser::scan(&picture);
        Box::pin(async { Ok(scanned.await) })
    }

    fn phone(&self) -> Option<&dyn PhoneHost> {
        Some(self)
    }
}

impl PhoneHost for App {
    fn last_backup_at(&self) -> Option<Timestamp> {
        node::running()?.home.settings().copied
    }

    fn collection(&self) -> Collection {
        API.get()
            .map_or(Collection::Done, |api| api.relays().collection())
    }

    fn browser(&self) -> BrowserInfo {
        browser::describe()
    }

    fn notifications(&self) -> Notifications {
        push::state()
    }

    fn silent_relays(&self) -> Vec<String> {
        push::silent_relays()
    }

    fn set_notifications(&self, is_wanted: bool) -> BoxFuture<'_, Result<(), Failure>> {
        Box::pin(push::choose(is_wanted))
    }

    fn create_home(&self, name: String) -> BoxFuture<'_, Result<(), Failure>> {
        let settings = Settings::new(
            generate_node_id(&mut rng()),
            name,
            self.lang().as_str(),
            None,
        );
        let (vault, _) = Vault::create(Protection::None, &mut rng());
        Box::pin(self.create_and_start(settings, vault, MemoryStore::new()))
    }

    fn create_home_for_look(&self, name: String) -> BoxFuture<'_, Result<(), Failure>> {
        if self.is_first_visit() {
            browser::defer_commits();
        }
        self.create_home(name)
    }

    fn is_only_looking(&self) -> bool {
        browser::are_commits_deferred()
    }

    fn restore_home(
        &self,
        mut backup: UnlockedBackup<Cursor<Bytes>>,
    ) -> BoxFuture<'_, Result<(), Failure>> {
        Box::pin(async move {
            if backup.about.kind != ConfiguredKind::Person {
                return Err(NodeRefusal::CompanyOnPhone {}.into());
            }

            let mut store = MemoryStore::new();
            backup.restore_into(&mut store, || driver::now(Instant::now()), &mut rng())?;
            set_passphrase(&mut backup.vault, None, &mut rng());

            let settings = Settings::new(
                backup.about.node_id,
                backup.about.name,
                self.lang().as_str(),
                Some(backup.about.created_at),
            );
            self.create_and_start(settings, backup.vault, store).await
        })
    }

    fn move_in(&self, source: MoveSource) -> BoxFuture<'_, Result<(), Failure>> {
        Box::pin(async move {
            let _guard = self.begin_creation().await?;
            let stored = self.stored.lock().await;
            let staged = stored.arrival.clone();
            let secret = stored.move_key();
            drop(stored);

            match source {
                MoveSource::Code(code) => arrival::receive(BROWSER, &code, staged, self).await?,
                MoveSource::File(bytes) => {
                    // A phone with a staged home has no key.
                    let secret = secret.ok_or(NodeRefusal::RelocationOtherKey {})?;
                    let copy = OpenCopy::from_file(Cursor::new(bytes), secret)?;
                    self.store_copy(copy, None).await?;
                }
            }
            start_stored(&mut *self.stored.lock().await).await
        })
    }

    fn move_key(&self) -> BoxFuture<'_, Result<MoveKey, Failure>> {
        Box::pin(async {
            let _guard = self.begin_creation().await?;
            let mut stored = self.stored.lock().await;
            if stored.arrival.is_some() {
                return Err(NodeRefusal::RelocationOfAnother {}.into());
            }

            let secret = match stored.move_key() {
                Some(secret) => secret,
                None => stored.make_move_key().await?,
            };
            Ok(MoveKey::of(&secret))
        })
    }

    fn has_staged_home(&self) -> bool {
        let stored = self.stored.try_lock();
        stored.is_ok_and(|stored| stored.arrival.is_some())
    }

    fn start_staged_home(&self, confirmation: Confirmation) -> BoxFuture<'_, Result<(), Failure>> {
        Box::pin(async move {
            let _guard = self.begin_creation().await?;
            let mut stored = self.stored.lock().await;
            if let Some(arrival) = &stored.arrival {
                match confirmation {
                    Confirmation::Relay => arrival.settle(BROWSER).await?,
                    Confirmation::Owner => arrival.settle_by_force(BROWSER).await?,
                }
            }
            start_stored(&mut stored).await
        })
    }

    fn erase_home(&self, then: &str) -> BoxFuture<'_, Result<(), Failure>> {
        let erased = browser::erase(then);
        Box::pin(async { Ok(erased.await?) })
    }

    fn words(&self) -> BoxFuture<'_, Result<Zeroizing<String>, Failure>> {
        Box::pin(async {
            let api = API.get().ok_or(NodeRefusal::Stopping {})?;
            api.step(|tx| Ok(Zeroizing::new(tx.snapshot().1.phrase().words().join(" "))))
                .await
        })
    }

    fn has_sheet(&self) -> bool {
        node::running().is_some_and(|node| node.home.settings().has_words)
    }

    fn confirm_sheet(&self) -> BoxFuture<'_, Result<(), Failure>> {
        Box::pin(async {
            let node = node::running().ok_or(NodeRefusal::Stopping {})?;
            node.home
                .change_settings(|settings| settings.has_words = true)
                .await?;
            Ok(())
        })
    }
}
