//! Serves the page to a browser on the same computer.
//!
//! Every web site and every program on this computer can reach a local port. So the page has an
//! unguessable host name and its own port, both kept in `page.toml`. A visitor needs a one-time
//! link from `allod open`, and `auth` checks each request first.

pub mod auth;
pub mod first_visit;
mod notifications;

use std::{
    any::Any,
    future::pending,
    io,
    net::{Ipv4Addr, Ipv6Addr, SocketAddr},
    path::{Path, PathBuf},
    sync::{Arc, Mutex, MutexGuard},
    time::Duration,
};

use allod_api::{Secret, Unlock};
use allod_client::Direct;
use allod_crypto::ProtectionKind;
use allod_data_folder::{keyring, vault_file::VaultFile};
use allod_messages::Lang;
use allod_platform::{
    desktop::autostart::Autostart,
    home::{open_file, replace_file},
    sandbox::Stopped,
};
use allod_runtime::{
    computer::{
        COMPUTER,
        server::{accept_connections, serve_connection},
    },
    failure::{Failure, NodeRefusal},
    gate::Gate,
    lease::Lease,
};
use axum::{
    Router,
    body::Bytes,
    extract::{Request, State},
    http::HeaderMap,
    middleware::{self, Next},
    response::Response,
};
use futures::{FutureExt, future::BoxFuture, stream};
use maud::Html;
use serde::{Deserialize, Serialize};
use tokio::{
    net::{TcpListener, TcpStream},
    sync::{Mutex as AsyncMutex, RwLock},
    task::{JoinSet, spawn_blocking},
};
use tower::ServiceExt;
use zeroize::Zeroizing;

use self::auth::Auth;
use crate::framework::{Host, Page, Screens, Visit, locked, random_token};

pub use self::first_visit::FirstVisit;

/// The file in the home that holds the page's address and settings.
const SETTINGS_FILE: &str = "page.toml";
/// The most connections that are served at once. A browser opens six.
const CONNECTIONS_MAX: usize = 64;
/// How long a client may take to send its headers.
const HEADER_TIMEOUT: Duration = Duration::from_secs(10);

/// The content of `page.toml`: the page's address, language and saved state. The address is the
/// same after a restart, so that bookmarks stay valid.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct PageSettings {
    /// The label before `.localhost`. A browser separates cookies by host name, but not by port.
    name: String,
    port: u16,
    lang: String,
    /// Whether the person chose to unlock Allod with the keyring.
    #[serde(default)]
    keyring: bool,
    /// When the weekly notification was last sent, RFC 3339.
    pub(crate) reminded: Option<String>,
}

impl PageSettings {
    /// Reads the settings of this home. Returns `None` if the file is missing or unreadable.
    fn load(home: &Path) -> Option<Self> {
        let file = open_file(&home.join(SETTINGS_FILE)).ok()?;
        let text = io::read_to_string(io::Read::take(file, 4_096)).ok()?;
        toml::from_str(&text).ok()
    }

    /// Creates settings with a random host name and no port yet.
    fn new(lang: Lang) -> Self {
        Self {
            name: random_host_label(),
            lang: lang.as_str().to_owned(),
            ..Self::default()
        }
    }

    fn save(&self, home: &Path) -> io::Result<()> {
        let text = toml::to_string(self).unwrap_or_default();
        replace_file(&home.join(SETTINGS_FILE), text.as_bytes())
    }

    /// The value of a browser's `Host` header.
    fn host_header(&self) -> String {
        format!("{}.localhost:{}", self.name, self.port)
    }
}

/// Returns an unguessable label of 100 bits for the page's host name.
pub fn random_host_label() -> String {
    random_token()[..20].to_owned()
}

/// The [`Host`] of a page on a computer.
struct Server {
    home: PathBuf,
    auth: Auth,
    settings: Mutex<PageSettings>,
    /// The listener tasks. There are none until the page is opened for the first time.
    listener_tasks: AsyncMutex<JoinSet<()>>,
    /// Each request holds a read guard until it has its response, so taking the write guard waits
    /// for all of them.
    requests_in_flight: RwLock<()>,
    first_visit: FirstVisit,
}

impl Server {
    fn settings(&self) -> MutexGuard<'_, PageSettings> {
        locked(&self.settings)
    }

    /// Writes `page.toml`. A failure is only logged, since the page works without the file.
    fn save_settings(&self) {
        let settings = self.settings().clone();
        if let Err(error) = settings.save(&self.home) {
            tracing::warn!(why = %error, "where the page is could not be written down");
        }
    }
}

impl Host for Server {
    fn lang(&self) -> Lang {
        if self.settings().lang == Lang::French.as_str() {
            Lang::French
        } else {
            Lang::English
        }
    }

    fn set_lang(&self, lang: Lang) {
        self.settings().lang = lang.as_str().to_owned();
        if self.home.join(SETTINGS_FILE).exists() {
            self.save_settings();
        }
    }

    fn record_visit(&self, headers: &HeaderMap, is_refresh: bool) -> Option<Visit> {
        self.auth
            .record_visit(headers, is_refresh, &self.first_visit)
    }

    fn has_unlocked_session(&self, headers: &HeaderMap) -> bool {
        self.auth.has_unlocked_session(headers)
    }

    fn set_flash(&self, headers: &HeaderMap, message: Html) {
        self.auth.set_flash(headers, message);
    }

    fn unlock_session(&self, headers: &HeaderMap) {
        self.auth.unlock_session(headers);
    }

    fn clear_session_state(&self) {
        self.auth.clear_flashes();
        self.auth.require_passphrase_again();
    }

    fn is_first_visit(&self) -> bool {
        self.first_visit.is_in_progress()
    }

    fn has_passphrase(&self) -> bool {
        let vault = VaultFile::for_home(&self.home).read();
        let is_unprotected = vault.is_ok_and(|vault| vault.protection() == ProtectionKind::None);
        !self.is_shard() && !is_unprotected
    }

    fn is_assistant_connected(&self) -> bool {
        self.auth.is_assistant_connected()
    }

    fn is_shard(&self) -> bool {
        self.auth.lease.get().is_some_and(Lease::is_on_shard)
    }

    fn is_demo(&self) -> bool {
        self.auth.demo_ticket().is_some()
    }

    fn scan_qr_code(&self, picture: Bytes) -> BoxFuture<'static, Result<Option<String>, Stopped>> {
        let task = spawn_blocking(move || allod_qr::scan(&picture));
        Box::pin(async {
            let decoded = task.await.unwrap_or(Err(Stopped::Crashed))?;
            Ok(decoded.ok())
        })
    }
}

/// These methods are for a page that [`Page::for_home`] or [`Page::for_demo`] made, and panic on any
/// other.
impl Page {
    /// Creates the page of this home. It does not listen yet.
    #[must_use]
    pub fn for_home(
        home: &Path,
        first_visit: FirstVisit,
        screens: Vec<&'static dyn Screens>,
    ) -> Self {
        let settings = PageSettings::load(home)
            .unwrap_or_else(|| PageSettings::new(allod_data_folder::language::of_system()));
        Self::with_server(home, settings, Auth::default(), first_visit, screens)
    }

    /// Creates the page of a demo's new home. Each screen says that it is a demo, and it has a
    /// [`Self::demo_link`].
    #[must_use]
    pub fn for_demo(home: &Path, lang: Lang, screens: Vec<&'static dyn Screens>) -> Self {
        Self::with_server(
            home,
            PageSettings::new(lang),
            Auth::for_demo(),
            FirstVisit::default(),
            screens,
        )
    }

    fn with_server(
        home: &Path,
        settings: PageSettings,
        auth: Auth,
        first_visit: FirstVisit,
        screens: Vec<&'static dyn Screens>,
    ) -> Self {
        let server = Server {
            home: home.to_owned(),
            auth,
            settings: Mutex::new(settings),
            listener_tasks: AsyncMutex::new(JoinSet::new()),
            requests_in_flight: RwLock::default(),
            first_visit,
        };
        Self::new(COMPUTER, Box::new(server), screens)
    }

    /// Connects the page with its node, once that has started.
    pub fn attach(&self, direct: Direct, gate: Arc<Gate>, lease: Lease) {
        self.auth().gate.get_or_init(|| gate);
        self.auth().lease.get_or_init(|| lease);
        self.client().attach(direct);
    }

    /// Saves `page.toml`. The home must exist.
    pub fn save_settings(&self) {
        self.server().save_settings();
    }

    /// Listens on its former port, if the page was ever opened. The node runs even if that fails.
    pub async fn resume_listening(&self) {
        if self.home().join(SETTINGS_FILE).exists()
            && let Err(error) = self.listen().await
        {
            tracing::warn!(why = %error, "the page can't be opened");
        }
    }

    /// Starts listening, and returns a link that works once within a minute.
    ///
    /// # Errors
    /// No port is free, or the system does not name the page's callers.
    pub async fn create_link(&self) -> Result<String, Failure> {
        self.link_for_ticket(&self.auth().issue_ticket()).await
    }

    /// Like [`Self::create_link`], but the link works any number of times while the process runs.
    ///
    /// # Panics
    /// Unless [`Self::for_demo`] made the page.
    pub async fn demo_link(&self) -> Result<String, Failure> {
        let ticket = self
            .auth()
            .demo_ticket()
            .expect("only a demo asks for this link");
        self.link_for_ticket(ticket).await
    }

    /// Starts listening, and returns the link that redeems this ticket.
    async fn link_for_ticket(&self, ticket: &str) -> Result<String, Failure> {
        let can_identify = spawn_blocking(allod_platform::caller::can_identify_callers).await;
        if matches!(can_identify, Ok(Ok(false))) {
            return Err(NodeRefusal::CallerUnknown {}.into());
        }

        self.listen().await.map_err(|error| NodeRefusal::Internal {
            what: format!("the page can't listen: {error}"),
        })?;
        Ok(format!(
            "http://{}/in/{ticket}",
            self.settings().host_header()
        ))
    }

    /// Waits until all requests in flight have their responses.
    pub async fn wait_for_requests(&self) {
        drop(self.server().requests_in_flight.write().await);
    }

    /// Stops listening.
    pub async fn close(&self) {
        self.server().listener_tasks.lock().await.shutdown().await;
    }

    pub(crate) fn home(&self) -> &Path {
        &self.server().home
    }

    pub fn auth(&self) -> &Auth {
        &self.server().auth
    }

    pub fn first_visit(&self) -> &FirstVisit {
        &self.server().first_visit
    }

    pub(crate) fn settings(&self) -> MutexGuard<'_, PageSettings> {
        self.server().settings()
    }

    /// Whether the keyring opens this home.
    #[must_use]
    pub fn uses_keyring(&self) -> bool {
        self.settings().keyring
    }

    /// Stores the passphrase in the keyring, or removes it if given `None`. Returns whether that
    /// succeeded. After a failure the keyring is not used. A demo leaves the keyring alone.
    pub async fn set_keyring(&self, passphrase: Option<Zeroizing<String>>) -> bool {
        if self.host().is_demo() {
            return false;
        }

        let home = self.home().to_owned();
        let is_storing = passphrase.is_some();
        let update = move || keyring::set(&home, passphrase.as_deref().map(String::as_str));
        let succeeded = spawn_blocking(update).await.unwrap_or(false);

        self.settings().keyring = is_storing && succeeded;
        self.save_settings();
        succeeded
    }

    /// Unlocks the node with the keyring's passphrase, if the person chose that. Returns whether it
    /// succeeded.
    pub(crate) async fn unlock_with_keyring(&self) -> bool {
        if !self.uses_keyring() {
            return false;
        }

        let home = self.home().to_owned();
        let Ok(Some(passphrase)) = spawn_blocking(move || keyring::get(&home)).await else {
            return false;
        };

        self.client()
            .call(Unlock::new().passphrase(Secret::new(&passphrase)))
            .await
            .is_ok()
    }

    /// Makes Allod start at login. If that fails, it still starts when it is opened.
    pub(crate) async fn enable_autostart(&self) {
        let home = self.home().to_owned();
        let _ =
            spawn_blocking(move || Autostart::on_desktop(&home).map(|entry| entry.install(None)))
                .await;
    }

    fn server(&self) -> &Server {
        <dyn Any>::downcast_ref(self.host())
            .expect("`Page::for_home` makes every page that is served on a computer")
    }

    /// Starts listening on the saved port, or on a free one if that is taken. Does nothing if the
    /// page listens already.
    async fn listen(&self) -> io::Result<()> {
        let mut tasks = self.server().listener_tasks.lock().await;
        if !tasks.is_empty() {
            return Ok(());
        }

        let saved_port = self.settings().port;
        let listeners = match bind_loopback(saved_port).await {
            Err(_) if saved_port != 0 => bind_loopback(0).await?,
            result => result?,
        };

        let port = listeners[0].local_addr()?.port();
        let has_moved = port != saved_port;
        self.settings().port = port;
        if has_moved && saved_port != 0 {
            // Whoever has the old port learns the old name from a bookmark, and could use it to get
            // the next cookie.
            self.settings().name = random_host_label();
        }
        if has_moved && !self.first_visit().is_in_progress() {
            self.save_settings();
        }

        tasks.spawn(serve_loopback(listeners, router(self.clone())));
        Ok(())
    }
}

/// Binds both addresses of `localhost` on one port. A browser may try either first, and whoever had
/// the other one would get our cookie.
pub async fn bind_loopback(port: u16) -> io::Result<Vec<TcpListener>> {
    // The system picks a port that is free for IPv4, which may be taken for IPv6.
    const FREE_PORT_ATTEMPTS: usize = 16;
    let attempts = if port == 0 { FREE_PORT_ATTEMPTS } else { 1 };

    let mut last_error = io::ErrorKind::AddrInUse.into();
    for _ in 0..attempts {
        let ipv4 = TcpListener::bind(SocketAddr::from((Ipv4Addr::LOCALHOST, port))).await?;
        let port = ipv4.local_addr()?.port();
        match TcpListener::bind(SocketAddr::from((Ipv6Addr::LOCALHOST, port))).await {
            Ok(ipv6) => return Ok(vec![ipv4, ipv6]),
            Err(error) if is_port_taken(&error) => last_error = error,
            // This computer has no IPv6 loopback, so nobody else can bind it either.
            Err(_) => return Ok(vec![ipv4]),
        }
    }
    Err(last_error)
}

fn is_port_taken(error: &io::Error) -> bool {
    // Windows denies a port that another program holds exclusively.
    matches!(
        error.kind(),
        io::ErrorKind::AddrInUse | io::ErrorKind::PermissionDenied
    )
}

/// Serves the listeners of [`bind_loopback`] until it is dropped.
pub async fn serve_loopback(listeners: Vec<TcpListener>, router: Router) {
    let accept =
        |listener: TcpListener| stream::poll_fn(move |task| listener.poll_accept(task).map(Some));
    let incoming = stream::select_all(listeners.into_iter().map(accept));
    let serve = |(stream, _)| serve_owner(stream, router.clone());
    accept_connections(incoming, CONNECTIONS_MAX, pending::<()>(), serve).await;
}

/// Serves a connection of this computer's user, and refuses that of another.
async fn serve_owner(stream: TcpStream, router: Router) {
    if !allod_platform::caller::is_owner(&stream).await {
        return allod_platform::caller::refuse(stream);
    }

    let _ = stream.set_nodelay(true);
    let answer = |request| router.clone().oneshot(request).map(|Ok(response)| response);
    serve_connection(stream, HEADER_TIMEOUT, pending::<()>(), answer).await;
}

/// Builds the router of the local port: all screens and the sign-in link, behind access control.
fn router(page: Page) -> Router {
    page.router()
        .route(
            "/in/{ticket}",
            axum::routing::get(auth::sign_in_with_ticket).with_state(page.clone()),
        )
        .layer(middleware::from_fn_with_state(page.clone(), auth::guard))
        .layer(middleware::from_fn_with_state(page.clone(), track_request))
}

/// Counts a request as in flight until it has its response, and sets its locale.
async fn track_request(State(page): State<Page>, request: Request, next: Next) -> Response {
    let _in_flight = page.server().requests_in_flight.read().await;

    // Access control renders screens of its own, so it needs the locale too.
    page.locale().scope(next.run(request)).await
}
