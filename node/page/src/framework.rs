//! The server of the page, which is Allod's interface in a local browser, and the parts that screens are made of.
//!
//! The screens themselves are in the other modules. The page decides nothing. Like the command line, each screen
//! calls the control API and shows the answer. Screens are rendered on the server. One script adds the camera and live
//! updates, and everything else works with scripts off.
//!
//! Every web site and every program on this computer can reach a local port. So the page has an unguessable host name
//! and its own port, both kept in `page.toml`. A visitor needs a one-time link from `allod open`, and `auth` checks
//! each request first.

pub(crate) mod ask_form;
pub(crate) mod auth;
mod calls;
pub(crate) mod concerns;
pub(crate) mod document;
pub(crate) mod first_visit;
mod form;
mod form_data;
pub(crate) mod frame;
pub(crate) mod happened;
pub(crate) mod lent;
pub(crate) mod live;
pub(crate) mod news;
mod overview;
mod paging;
mod places;
mod records;
mod route;
pub(crate) mod shards;
mod upload;
pub(crate) mod usual;

use std::{
    io,
    net::{Ipv4Addr, Ipv6Addr, SocketAddr},
    path::{Path, PathBuf},
    sync::{
        Arc, Mutex, MutexGuard, OnceLock, PoisonError, Weak,
        atomic::{AtomicBool, Ordering},
    },
    time::Duration,
};

use allod_api::{Secret, Unlock};
use allod_client::Client;
use allod_core::{
    daemon::{self, keyring},
    failure::{Failure, NodeRefusal},
};
use allod_messages::Lang;
use allod_platform::{
    desktop::autostart::Autostart,
    home::{open_file, replace_file},
};
use axum::{
    Router,
    extract::{Request, State},
    http::Extensions,
    middleware::{self, Next},
    response::Response,
};
use hyper::server::conn::http1;
use hyper_util::{
    rt::{TokioIo, TokioTimer},
    service::TowerToHyperService,
};
use rand_core::Rng;
use serde::{Deserialize, Serialize};
use tokio::{
    net::{TcpListener, TcpStream},
    sync::{Mutex as AsyncMutex, RwLock, Semaphore},
    task::{JoinSet, spawn_blocking},
};
use zeroize::Zeroizing;

use self::auth::Auth;

pub use self::first_visit::FirstVisit;
pub(crate) use allod_messages::{
    locale::{Locale, bdi, late, marked, time},
    record_text::beside,
    things::texts,
};

pub(crate) use self::{
    auth::PageContext,
    form::{Choice, Field, search_form},
    form_data::{FormData, chosen},
    frame::{
        PageError, PageResult, Tab, back, charges_path, company, company_path, go, is_refusal, lent_row, nothing_there,
        tally,
    },
    happened::{mention, mention_own, mention_theirs},
    lent::{Holding, Lent, covers},
    news::{Item, NEAR, Rank, Reader},
    paging::LINES,
    places::{company_places, customer_path, data_places, record_path, take_back_path},
    records::{indexed, own_details},
    route::{get, get_post, post},
    shards::on_shard,
    upload::Upload,
};

const FILE: &str = "page.toml";
/// Simultaneous connections. A browser opens six.
const CONNECTIONS_MAX: usize = 64;
/// How long a caller may take for its headers.
const HEADERS_WITHIN: Duration = Duration::from_secs(10);

/// The page's address, language and saved state. The address is kept across restarts, so that bookmarks stay valid.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Place {
    /// The label before `.localhost`. A browser separates cookies by host name, but not by port.
    name: String,
    port: u16,
    lang: String,
    /// When an earlier version last saved a backup, in RFC 3339.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) copied: Option<String>,
    /// Whether the person chose to unlock Allod with the keyring.
    #[serde(default)]
    keyring: bool,
    /// When the weekly notification was last sent, RFC 3339.
    pub(crate) reminded: Option<String>,
    /// Checksums of the weekly notifications that must not be sent again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) told: Vec<u16>,
}

impl Place {
    fn load(home: &Path) -> Option<Self> {
        let file = open_file(&home.join(FILE)).ok()?;
        toml::from_str(&io::read_to_string(io::Read::take(file, 4_096)).ok()?).ok()
    }

    fn new(lang: Lang) -> Self {
        Self { name: letters()[..20].to_owned(), lang: lang.as_str().to_owned(), ..Self::default() }
    }

    fn write(&self, home: &Path) -> io::Result<()> {
        replace_file(&home.join(FILE), toml::to_string(self).unwrap_or_default().as_bytes())
    }

    /// The value of a browser's `Host` header.
    fn host(&self) -> String {
        format!("{}.localhost:{}", self.name, self.port)
    }
}

/// The page of one home.
#[derive(Clone)]
pub struct Page(Arc<Inner>);

struct Inner {
    home: PathBuf,
    client: Client,
    auth: Auth,
    place: Mutex<Place>,
    /// The listener tasks. There are none until the page is opened for the first time.
    listening: AsyncMutex<JoinSet<()>>,
    /// Each request holds this for reading until it has its answer.
    answering: RwLock<()>,
    first: FirstVisit,
    is_company: AtomicBool,
    screens: fn() -> Router<Page>,
    kept: Mutex<Extensions>,
    overview: overview::Cache,
    /// Set on PostgreSQL. The page outlives its node, and must not keep the shard alive.
    shards: OnceLock<Weak<allod_gateway::shards::Shards>>,
}

impl Page {
    /// Creates the page of this home. It does not listen yet.
    #[must_use]
    pub fn of(home: &Path, first: FirstVisit, screens: fn() -> Router<Self>) -> Self {
        let lang = Lang::of_system();
        let place = Place::load(home).unwrap_or_else(|| Place::new(lang));
        Self(Arc::new(Inner {
            home: home.to_owned(),
            client: Client::inside(),
            auth: Auth::default(),
            place: Mutex::new(place),
            listening: AsyncMutex::new(JoinSet::new()),
            answering: RwLock::default(),
            first,
            is_company: AtomicBool::default(),
            screens,
            kept: Mutex::default(),
            overview: overview::Cache::default(),
            shards: OnceLock::new(),
        }))
    }

    /// Connects the page with its node, once that has started.
    pub fn attach(&self, callers: tokio::sync::mpsc::Sender<tokio::io::DuplexStream>, node: &daemon::Node) {
        self.0.auth.gate.get_or_init(|| Arc::clone(&node.gate));
        self.0.auth.lease.get_or_init(|| node.lease.clone());
        self.0.client.attach(callers);
    }

    /// Listens on its former port, if the page was ever opened. The node runs even if that fails.
    pub async fn resume(&self) {
        if self.0.home.join(FILE).exists()
            && let Err(error) = self.listen().await
        {
            tracing::warn!(why = %error, "the page can't be opened");
        }
    }

    /// Starts listening, and returns a link that works once within a minute.
    ///
    /// # Errors
    /// No port is free, or the system does not name the page's callers.
    pub async fn link(&self) -> Result<String, Failure> {
        if matches!(spawn_blocking(allod_platform::caller::can_be_named).await, Ok(Ok(false))) {
            return Err(NodeRefusal::CallerUnknown {}.into());
        }
        self.listen()
            .await
            .map_err(|error| NodeRefusal::Internal { what: format!("the page can't listen: {error}") })?;
        Ok(format!("http://{}/in/{}", self.place().host(), self.0.auth.ticket()))
    }

    /// Saves `page.toml`. The home must exist.
    pub fn settle(&self) {
        let place = self.place().clone();
        if let Err(error) = place.write(&self.0.home) {
            tracing::warn!(why = %error, "where the page is could not be written down");
        }
    }

    /// Drops all personal data that the page keeps in memory. The node calls it when it is locked.
    pub async fn forget(&self) {
        locked(&self.0.kept).clear();
        self.0.auth.forget_said();
        self.0.auth.forget_proofs();
        *self.0.overview.lock().await = None;
    }

    /// Returns when the requests that are under way have their answers.
    pub async fn answered(&self) {
        drop(self.0.answering.write().await);
    }

    /// Stops listening.
    pub async fn close(&self) {
        self.0.listening.lock().await.shutdown().await;
    }

    pub(crate) fn home(&self) -> &Path {
        &self.0.home
    }

    pub(crate) fn client(&self) -> &Client {
        &self.0.client
    }

    pub(crate) fn auth(&self) -> &Auth {
        &self.0.auth
    }

    pub(crate) fn first(&self) -> &FirstVisit {
        &self.0.first
    }

    /// Returns a screen's in-memory state, which is looked up by its type and lasts until the node is locked.
    pub(crate) fn kept<T: Default + Send + Sync + 'static>(&self) -> Arc<T> {
        Arc::clone(locked(&self.0.kept).get_or_insert_default::<Arc<T>>())
    }

    pub(crate) fn place(&self) -> MutexGuard<'_, Place> {
        locked(&self.0.place)
    }

    /// The language that the person chose.
    #[must_use]
    pub fn lang(&self) -> Lang {
        if self.place().lang == Lang::French.as_str() { Lang::French } else { Lang::English }
    }

    /// Whether the home is a company's. During the first visit, this is what was answered so far.
    pub(crate) fn is_company(&self) -> bool {
        self.0.is_company.load(Ordering::Relaxed)
    }

    /// Whether the vault is in PostgreSQL, where it has no passphrase and can't be locked.
    pub(crate) fn is_of_shard(&self) -> bool {
        self.0.auth.lease.get().is_some_and(allod_core::lease::Lease::is_of_shard)
    }

    pub fn set_company(&self, is_company: bool) {
        self.0.is_company.store(is_company, Ordering::Relaxed);
    }

    /// The language that was chosen, with a company's wording where the home is a company's.
    pub fn locale(&self) -> Locale {
        let mut locale = Locale::new(self.lang());
        locale.for_company = self.is_company();
        locale
    }

    pub(crate) fn speak(&self, lang: Lang) {
        self.place().lang = lang.as_str().to_owned();
        if self.0.home.join(FILE).exists() {
            self.settle();
        }
    }

    /// Whether the keyring opens this home.
    #[must_use]
    pub fn uses_keyring(&self) -> bool {
        self.place().keyring
    }

    /// Stores the passphrase in the keyring, or removes it if given `None`. Returns whether that succeeded. After a
    /// failure the keyring is not used.
    pub async fn set_keyring(&self, passphrase: Option<Zeroizing<String>>) -> bool {
        let (home, wanted) = (self.0.home.clone(), passphrase.is_some());
        let done = spawn_blocking(move || keyring::set(&home, passphrase.as_deref().map(String::as_str)))
            .await
            .unwrap_or(false);
        self.place().keyring = wanted && done;
        self.settle();
        done
    }

    /// Unlocks the node with the keyring's passphrase, if the person chose that. Returns whether it succeeded.
    pub(crate) async fn open_by_keyring(&self) -> bool {
        let (home, chosen) = (self.0.home.clone(), self.uses_keyring());
        let Ok(Some(passphrase)) = spawn_blocking(move || chosen.then(|| keyring::get(&home))?).await else {
            return false;
        };
        self.0.client.call(Unlock::new().passphrase(Secret::new(&passphrase))).await.is_ok()
    }

    /// Makes Allod start at login. If that fails, it still starts when it is opened.
    pub(crate) async fn start_at_login(&self) {
        let home = self.0.home.clone();
        let _ = spawn_blocking(move || Autostart::on_desktop(&home).map(|entry| entry.install(None))).await;
    }

    async fn listen(&self) -> io::Result<()> {
        let mut listening = self.0.listening.lock().await;
        if !listening.is_empty() {
            return Ok(());
        }
        let wanted = self.place().port;
        let listeners = match bind(wanted).await {
            Err(_) if wanted != 0 => bind(0).await?,
            bound => bound?,
        };
        let port = listeners[0].local_addr()?.port();
        let moved = port != wanted;
        self.place().port = port;
        if moved && wanted != 0 {
            // Whoever has the old port learns the old name from a bookmark, and could use it to get the next cookie.
            self.place().name = Place::new(Lang::English).name;
        }
        if moved && !self.0.first.is_under_way() {
            self.settle();
        }
        let room = Arc::new(Semaphore::new(CONNECTIONS_MAX));
        for listener in listeners {
            listening.spawn(serve(listener, router(self.clone()), Arc::clone(&room)));
        }
        Ok(())
    }
}

/// Binds both addresses of `localhost` on one port. A browser may try either first, and whoever had the other one would
/// get our cookie.
async fn bind(port: u16) -> io::Result<Vec<TcpListener>> {
    const TRIES: usize = 16;
    let mut taken = io::ErrorKind::AddrInUse.into();
    for _ in 0..if port == 0 { TRIES } else { 1 } {
        let four = TcpListener::bind(SocketAddr::from((Ipv4Addr::LOCALHOST, port))).await?;
        let port = four.local_addr()?.port();
        match TcpListener::bind(SocketAddr::from((Ipv6Addr::LOCALHOST, port))).await {
            Ok(six) => return Ok(vec![four, six]),
            // Windows denies a port that another program holds exclusively.
            Err(error) if matches!(error.kind(), io::ErrorKind::AddrInUse | io::ErrorKind::PermissionDenied) => {
                taken = error
            }
            // This computer has no IPv6 loopback, so nobody else can bind it either.
            Err(_) => return Ok(vec![four]),
        }
    }
    Err(taken)
}

async fn serve(listener: TcpListener, router: Router, room: Arc<Semaphore>) {
    let mut connections = JoinSet::new();
    loop {
        let Ok(seat) = Arc::clone(&room).acquire_owned().await else { return };
        let Ok((stream, _)) = listener.accept().await else {
            tokio::time::sleep(Duration::from_millis(50)).await;
            continue;
        };
        let router = router.clone();
        connections.spawn(async move {
            if allod_platform::caller::is_owner(&stream).await {
                answer(stream, router).await;
            } else {
                allod_platform::caller::refuse(stream);
            }
            drop(seat);
        });
        while connections.try_join_next().is_some() {}
    }
}

async fn answer(stream: TcpStream, router: Router) {
    let _ = stream.set_nodelay(true);
    let served = http1::Builder::new()
        .timer(TokioTimer::new())
        .header_read_timeout(HEADERS_WITHIN)
        .serve_connection(TokioIo::new(stream), TowerToHyperService::new(router));
    // A browser may close the connection at any time.
    let _ = served.await;
}

fn router(page: Page) -> Router {
    let screens = (page.0.screens)()
        .route("/in/{ticket}", axum::routing::get(auth::enter))
        .fallback(frame::nothing_there)
        .layer(middleware::from_fn_with_state(page.clone(), auth::guard))
        .layer(middleware::from_fn_with_state(page.clone(), under_way))
        .with_state(page.clone());
    if page.0.shards.get().is_some() { shards::around(screens, page) } else { screens }
}

async fn under_way(State(page): State<Page>, request: Request, next: Next) -> Response {
    let _answering = page.0.answering.read().await;
    next.run(request).await
}

/// Locks state that stays valid even if a screen panicked while holding it.
pub(crate) fn locked<T>(state: &Mutex<T>) -> MutexGuard<'_, T> {
    Mutex::lock(state).unwrap_or_else(PoisonError::into_inner)
}

/// Returns 160 random bits in lowercase Base32.
pub(crate) fn letters() -> String {
    let mut bytes = [0; 20];
    allod_platform::rng().fill_bytes(&mut bytes);
    data_encoding::BASE32_NOPAD.encode(&bytes).to_ascii_lowercase()
}
