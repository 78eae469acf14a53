//! Serves the page to a browser on the same computer.
//!
//! Every web site and every program on this computer can reach a local port. So the page has an
//! unguessable host name and its own port, both kept in `page.toml`. A visitor needs a one-time
//! link from `allod open`, and `auth` checks each request first. A company may also serve it to its
//! employees, whose requests `staff` checks.

pub(crate) mod auth;
pub(crate) mod first_visit;
mod notices;
mod shards;
mod staff;
mod upload;

use std::{
    any::Any,
    io,
    net::{Ipv4Addr, Ipv6Addr, SocketAddr},
    path::{Path, PathBuf},
    sync::{Arc, Mutex, MutexGuard, OnceLock},
    time::Duration,
};

use allod_api::{Secret, Unlock};
use allod_client::{Client, Direct};
use allod_core::{
    computer::COMPUTER,
    failure::{Failure, NodeRefusal},
    gate::Gate,
    lease::Lease,
};
use allod_crypto::ProtectionKind;
use allod_formats::qr;
use allod_home::{keyring, vault_file::VaultFile};
use allod_messages::Lang;
use allod_platform::{
    desktop::autostart::Autostart,
    home::{open_file, replace_file},
    sandbox::Stopped,
};
use axum::{
    Router,
    body::Bytes,
    extract::{Request, State},
    http::HeaderMap,
    middleware::{self, Next},
    response::Response,
};
use futures::future::BoxFuture;
use hyper::server::conn::http1;
use hyper_util::{
    rt::{TokioIo, TokioTimer},
    service::TowerToHyperService,
};
use maud::Markup;
use serde::{Deserialize, Serialize};
use tokio::{
    net::{TcpListener, TcpStream},
    sync::{Mutex as AsyncMutex, RwLock, Semaphore},
    task::{JoinSet, spawn_blocking},
};
use zeroize::Zeroizing;

use self::auth::Auth;
pub(crate) use self::upload::Upload;
pub use self::{first_visit::FirstVisit, shards::Shards};
use crate::framework::{Features, Host, Page, Visit, letters, locked};

const FILE: &str = "page.toml";
/// Simultaneous connections. A browser opens six.
const CONNECTIONS_MAX: usize = 64;
/// How long a caller may take for its headers.
const HEADERS_WITHIN: Duration = Duration::from_secs(10);

/// The page's address, language and saved state. The address is kept across restarts, so that
/// bookmarks stay valid.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Place {
    /// The label before `.localhost`. A browser separates cookies by host name, but not by port.
    name: String,
    port: u16,
    lang: String,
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
        Self {
            name: letters()[..20].to_owned(),
            lang: lang.as_str().to_owned(),
            ..Self::default()
        }
    }

    fn write(&self, home: &Path) -> io::Result<()> {
        replace_file(
            &home.join(FILE),
            toml::to_string(self).unwrap_or_default().as_bytes(),
        )
    }

    /// The value of a browser's `Host` header.
    fn host(&self) -> String {
        format!("{}.localhost:{}", self.name, self.port)
    }
}

/// The host of a page on a computer.
struct Server {
    home: PathBuf,
    auth: Auth,
    place: Mutex<Place>,
    /// The listener tasks. There are none until the page is opened for the first time.
    listening: AsyncMutex<JoinSet<()>>,
    /// Each request holds this for reading until it has its answer.
    answering: RwLock<()>,
    first: FirstVisit,
    /// Set on PostgreSQL.
    shards: OnceLock<Box<dyn Shards>>,
}

impl Server {
    fn place(&self) -> MutexGuard<'_, Place> {
        locked(&self.place)
    }

    fn settle(&self) {
        let place = self.place().clone();
        if let Err(error) = place.write(&self.home) {
            tracing::warn!(why = %error, "where the page is could not be written down");
        }
    }
}

impl Host for Server {
    fn lang(&self) -> Lang {
        if self.place().lang == Lang::French.as_str() {
            Lang::French
        } else {
            Lang::English
        }
    }

    fn speak(&self, lang: Lang) {
        self.place().lang = lang.as_str().to_owned();
        if self.home.join(FILE).exists() {
            self.settle();
        }
    }

    fn visit(&self, headers: &HeaderMap, is_refresh: bool) -> Option<Visit> {
        self.auth.visit(headers, is_refresh, &self.first)
    }

    fn is_known(&self, headers: &HeaderMap) -> bool {
        self.auth.is_known(headers)
    }

    fn say_next(&self, headers: &HeaderMap, said: Markup) {
        self.auth.say_next(headers, said);
    }

    fn wake(&self, headers: &HeaderMap) {
        self.auth.wake(headers);
    }

    fn forget(&self) {
        self.auth.forget_said();
        self.auth.forget_proofs();
    }

    fn is_first_visit(&self) -> bool {
        self.first.is_under_way()
    }

    fn is_protected(&self) -> bool {
        let vault = VaultFile::for_home(&self.home).read();
        !self.is_of_shard() && !vault.is_ok_and(|vault| vault.protection() == ProtectionKind::None)
    }

    fn is_guarded(&self) -> bool {
        self.auth.is_guarded()
    }

    fn is_of_shard(&self) -> bool {
        self.auth.lease.get().is_some_and(Lease::is_on_shard)
    }

    fn is_demo(&self) -> bool {
        self.auth.demo_ticket().is_some()
    }

    fn several_shards(&self) -> Option<(u8, Vec<u8>)> {
        self.shards
            .get()?
            .numbers()
            .filter(|(_, all)| all.len() != 1)
    }

    fn scan(&self, picture: Bytes) -> BoxFuture<'static, Result<Option<String>, Stopped>> {
        let scanned = spawn_blocking(move || qr::scan(&picture));
        Box::pin(async {
            scanned
                .await
                .unwrap_or(Err(Stopped::Crashed))
                .map(Result::ok)
        })
    }
}

/// These methods are for a page that [`Page::select`] made, and panic on any other.
impl Page {
    /// Creates the page of this home. It does not listen yet.
    #[must_use]
    pub fn of(home: &Path, first: FirstVisit, features: &'static dyn Features) -> Self {
        let place = Place::load(home).unwrap_or_else(|| Place::new(Lang::from_system()));
        Self::served(home, place, Auth::default(), first, features)
    }

    /// Creates the page of a demo's new home. Each screen says that it is a demo, and it has a
    /// [`Self::demo_link`].
    #[must_use]
    pub fn of_demo(home: &Path, lang: Lang, features: &'static dyn Features) -> Self {
        Self::served(
            home,
            Place::new(lang),
            Auth::of_demo(),
            FirstVisit::default(),
            features,
        )
    }

    fn served(
        home: &Path,
        place: Place,
        auth: Auth,
        first: FirstVisit,
        features: &'static dyn Features,
    ) -> Self {
        let server = Server {
            home: home.to_owned(),
            auth,
            place: Mutex::new(place),
            listening: AsyncMutex::new(JoinSet::new()),
            answering: RwLock::default(),
            first,
            shards: OnceLock::new(),
        };
        Self::new(Client::detached(COMPUTER), Box::new(server), features)
    }

    /// Connects the page with its node, once that has started.
    pub fn attach(&self, direct: Direct, gate: Arc<Gate>, lease: Lease) {
        self.auth().gate.get_or_init(|| gate);
        self.auth().lease.get_or_init(|| lease);
        self.client().attach(direct);
    }

    /// Tells the page that its node is one of a company's shards.
    pub fn belongs_to(&self, shards: impl Shards + 'static) {
        self.server().shards.get_or_init(|| Box::new(shards));
    }

    /// Saves `page.toml`. The home must exist.
    pub fn settle(&self) {
        self.server().settle();
    }

    /// Listens on its former port, if the page was ever opened. The node runs even if that fails.
    pub async fn resume(&self) {
        if self.home().join(FILE).exists()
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
        self.link_with(&self.auth().ticket()).await
    }

    /// Like [`Self::link`], but the link works any number of times while the process runs.
    ///
    /// # Panics
    /// Unless [`Self::of_demo`] made the page.
    pub async fn demo_link(&self) -> Result<String, Failure> {
        self.link_with(
            self.auth()
                .demo_ticket()
                .expect("only a demo asks for this link"),
        )
        .await
    }

    async fn link_with(&self, ticket: &str) -> Result<String, Failure> {
        if matches!(
            spawn_blocking(allod_platform::caller::can_identify_callers).await,
            Ok(Ok(false))
        ) {
            return Err(NodeRefusal::CallerUnknown {}.into());
        }
        self.listen().await.map_err(|error| NodeRefusal::Internal {
            what: format!("the page can't listen: {error}"),
        })?;
        Ok(format!("http://{}/in/{ticket}", self.place().host()))
    }

    /// Returns when the requests that are under way have their answers.
    pub async fn answered(&self) {
        drop(self.server().answering.write().await);
    }

    /// Stops listening.
    pub async fn close(&self) {
        self.server().listening.lock().await.shutdown().await;
    }

    pub(crate) fn home(&self) -> &Path {
        &self.server().home
    }

    pub(crate) fn auth(&self) -> &Auth {
        &self.server().auth
    }

    pub(crate) fn first(&self) -> &FirstVisit {
        &self.server().first
    }

    pub(crate) fn place(&self) -> MutexGuard<'_, Place> {
        self.server().place()
    }

    /// Whether the keyring opens this home.
    #[must_use]
    pub fn uses_keyring(&self) -> bool {
        self.place().keyring
    }

    /// Stores the passphrase in the keyring, or removes it if given `None`. Returns whether that
    /// succeeded. After a failure the keyring is not used. A demo leaves the keyring alone.
    pub async fn set_keyring(&self, passphrase: Option<Zeroizing<String>>) -> bool {
        if self.host().is_demo() {
            return false;
        }

        let home = self.home().to_owned();
        let wanted = passphrase.is_some();
        let done =
            spawn_blocking(move || keyring::set(&home, passphrase.as_deref().map(String::as_str)))
                .await
                .unwrap_or(false);
        self.place().keyring = wanted && done;
        self.settle();
        done
    }

    /// Unlocks the node with the keyring's passphrase, if the person chose that. Returns whether it
    /// succeeded.
    pub(crate) async fn open_by_keyring(&self) -> bool {
        let home = self.home().to_owned();
        let chosen = self.uses_keyring();
        let Ok(Some(passphrase)) =
            spawn_blocking(move || chosen.then(|| keyring::get(&home))?).await
        else {
            return false;
        };

        self.client()
            .call(Unlock::new().passphrase(Secret::new(&passphrase)))
            .await
            .is_ok()
    }

    /// Makes Allod start at login. If that fails, it still starts when it is opened.
    pub(crate) async fn start_at_login(&self) {
        let home = self.home().to_owned();
        let _ =
            spawn_blocking(move || Autostart::on_desktop(&home).map(|entry| entry.install(None)))
                .await;
    }

    fn server(&self) -> &Server {
        <dyn Any>::downcast_ref(self.host())
            .expect("`Page::of` makes every page that is served on a computer")
    }

    async fn listen(&self) -> io::Result<()> {
        let mut listening = self.server().listening.lock().await;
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
            // Whoever has the old port learns the old name from a bookmark, and could use it to get
            // the next cookie.
            self.place().name = Place::new(Lang::English).name;
        }
        if moved && !self.first().is_under_way() {
            self.settle();
        }

        let room = Arc::new(Semaphore::new(CONNECTIONS_MAX));
        for listener in listeners {
            listening.spawn(serve(listener, router(self.clone()), Arc::clone(&room)));
        }
        Ok(())
    }
}

/// Binds both addresses of `localhost` on one port. A browser may try either first, and whoever had
/// the other one would get our cookie.
async fn bind(port: u16) -> io::Result<Vec<TcpListener>> {
    const TRIES: usize = 16;
    let mut taken = io::ErrorKind::AddrInUse.into();
    for _ in 0..if port == 0 { TRIES } else { 1 } {
        let four = TcpListener::bind(SocketAddr::from((Ipv4Addr::LOCALHOST, port))).await?;
        let port = four.local_addr()?.port();
        match TcpListener::bind(SocketAddr::from((Ipv6Addr::LOCALHOST, port))).await {
            Ok(six) => return Ok(vec![four, six]),
            // Windows denies a port that another program holds exclusively.
            Err(error)
                if matches!(
                    error.kind(),
                    io::ErrorKind::AddrInUse | io::ErrorKind::PermissionDenied
                ) =>
            {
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
        let Ok(seat) = Arc::clone(&room).acquire_owned().await else {
            return;
        };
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
    let screens = page
        .router()
        .route(
            "/in/{ticket}",
            axum::routing::get(auth::enter).with_state(page.clone()),
        )
        .layer(middleware::from_fn_with_state(page.clone(), auth::guard))
        .layer(middleware::from_fn_with_state(page.clone(), under_way));
    if page.server().shards.get().is_some() {
        shards::around(screens, page)
    } else {
        screens
    }
}

async fn under_way(State(page): State<Page>, request: Request, next: Next) -> Response {
    let _answering = page.server().answering.read().await;
    // The guard has screens of its own.
    page.locale().scope(next.run(request)).await
}
