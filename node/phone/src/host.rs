//! Serves the page to the shell, and makes the home that its first visit asks for.
//!
//! Only the shell can send a request, so there is one session and it needs no cookie.

use std::{
    io::Cursor,
    sync::{Mutex, OnceLock},
};

use allod_app::{market_backup, server::Api};
use allod_client::Client;
use allod_core::{
    failure::{Failure, NodeRefusal},
    kind::ConfiguredKind,
    market::client_pool::Collection,
    memory_store::MemoryStore,
    own_name::generate_node_id,
    restore::UnlockedBackup,
    system::{BoxFuture, Instant, locked},
    vault::{VaultSecret, set_passphrase},
};
use allod_crypto::{Protection, ProtectionKind, Vault};
use allod_formats::time_text;
use allod_messages::{Lang, Messages, msg};
use allod_page::{
    Phone,
    framework::{BrowserInfo, Host, Notifications, Page, PhoneHost, Visit, context::IDLE_MAX},
};
use allod_platform::{rng, sandbox::Stopped};
use allod_protocol::{model::time::Timestamp, peer::quiet_start::StartCause, step::store::Row};
use axum::{Router, body::Bytes, http::HeaderMap};
use maud::Markup;
use zeroize::Zeroizing;

use crate::{
    browser::{self, BROWSER},
    driver,
    home::{Home, Settings},
    node, push,
};

static PAGE: OnceLock<Page> = OnceLock::new();
static API: OnceLock<Api> = OnceLock::new();

/// The phone as the page's host.
struct App {
    session: Mutex<Session>,
    /// Held while a home is made, so that a second tap makes no second one.
    creation_lock: tokio::sync::Mutex<()>,
}

struct Session {
    lang: Lang,
    /// The message that the next screen shows.
    pending_message: Option<Markup>,
    /// The last tap, by the wall clock, since the other one stops while a phone sleeps.
    last_tap: Timestamp,
    /// Whether the screens ask for the passphrase, because the last tap is too long ago.
    is_asleep: bool,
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
    let stored = Home::load(rows);
    let chosen_lang = match &stored {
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

    let app = App {
        session: Mutex::new(Session {
            lang,
            pending_message: None,
            last_tap: time_text::now(),
            is_asleep: false,
        }),
        creation_lock: Default::default(),
    };
    let page = PAGE.get_or_init(|| Page::new(Client::detached(BROWSER), Box::new(app), &Phone));

    if let Some((home, store)) = stored.map_err(explain)? {
        let locked_vault = home.locked_vault().map_err(explain)?;
        let vault = if locked_vault.protection() == ProtectionKind::None {
            Some(
                VaultSecret::None
                    .unlock(&locked_vault)
                    .map(Box::new)
                    .map_err(explain)?,
            )
        } else {
            None
        };
        start_node(home, store, vault, started_by)
            .await
            .map_err(explain)?;
    }
    Ok(page.router())
}

/// Starts the node of a home, and unlocks it if its vault is open.
async fn start_node(
    home: Home,
    store: MemoryStore,
    vault: Option<Box<Vault>>,
    started_by: StartCause,
) -> Result<(), Failure> {
    let page = PAGE.get().expect("`serve` makes the page first");
    let (node, api) = node::start(home, store, page, started_by);
    API.get_or_init(|| api);

    if let Some(vault) = vault {
        node.unlock(vault).await?;
    }
    Ok(())
}

/// Makes the node ask its markets again whether they still have the person's backup. It does
/// nothing before there is a home.
pub fn check_backup() {
    if let Some(api) = API.get() {
        market_backup::check_again(api);
    }
}

impl App {
    /// Stores a home and starts it, unless there is one already.
    async fn create_and_start(
        &self,
        settings: Settings,
        mut vault: Box<Vault>,
        store: MemoryStore,
    ) -> Result<(), Failure> {
        let _guard = self.creation_lock.lock().await;
        if !self.is_first_visit() {
            return Err(NodeRefusal::HomeExists {
                home: self.browser().host,
            }
            .into());
        }

        vault.set_store_created();
        let bytes = vault.to_bytes(&mut rng());
        let home = Home::create(settings, bytes, &store).await?;
        start_node(home, store, Some(vault), StartCause::Owner).await
    }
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

    /// Updates the phone's one session for a request. With a passphrase, the session falls asleep
    /// after [`IDLE_MAX`] without a tap, and then needs the passphrase. A request that is no
    /// automatic refresh counts as a tap while it is awake, and takes the pending status message.
    fn record_visit(&self, _: &HeaderMap, is_refresh: bool) -> Option<Visit> {
        let mut session = locked(&self.session);
        let now = time_text::now();

        // A clock that is set back must not wake a session.
        let is_idle = now.since(session.last_tap).max(session.last_tap.since(now)) > IDLE_MAX;
        session.is_asleep = (session.is_asleep || is_idle) && self.has_passphrase();

        let is_asleep = session.is_asleep;
        let is_tap = !is_refresh && !is_asleep;
        if is_tap {
            session.last_tap = now;
        }

        Some(Visit {
            token: String::new(),
            flash: session.pending_message.take_if(|_| is_tap),
            needs_passphrase: is_asleep,
        })
    }

    fn has_unlocked_session(&self, _: &HeaderMap) -> bool {
        true
    }

    fn set_flash(&self, _: &HeaderMap, message: Markup) {
        locked(&self.session).pending_message = Some(message);
    }

    fn unlock_session(&self, _: &HeaderMap) {
        let mut session = locked(&self.session);
        session.last_tap = time_text::now();
        session.is_asleep = false;
    }

    fn clear_session_state(&self) {
        locked(&self.session).pending_message = None;
    }

    fn is_first_visit(&self) -> bool {
        node::running().is_none()
    }

    fn has_passphrase(&self) -> bool {
        let Some(node) = node::running() else {
            return false;
        };
        match node.home.locked_vault() {
            Ok(vault) => vault.protection() != ProtectionKind::None,
            Err(_) => true,
        }
    }

    fn is_assistant_connected(&self) -> bool {
        false
    }

    fn is_shard(&self) -> bool {
        false
    }

    fn shard_numbers_if_several(&self) -> Option<(u8, Vec<u8>)> {
        None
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
            .map_or(Collection::Done, |api| api.markets().collection())
    }

    fn browser(&self) -> BrowserInfo {
        browser::describe()
    }

    fn notifications(&self) -> Notifications {
        push::state()
    }

    fn silent_markets(&self) -> Vec<String> {
        push::silent_markets()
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
        Box::pin(self.create_and_start(settings, Box::new(vault), MemoryStore::new()))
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
            self.create_and_start(settings, Box::new(backup.vault), store)
                .await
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
