//! The state of the page, and the parts that screens are made of.
//!
//! The screens themselves are in the other modules. The page decides nothing. Like the command
//! line, each screen calls the control API and shows the answer. Screens are rendered on the
//! server. One script adds the camera and live updates, and everything else works with scripts off.

pub mod address;
pub mod agenda;
pub mod ask_form;
#[cfg(not(target_arch = "wasm32"))]
pub mod assets;
pub mod calls;
pub mod concerns;
pub mod context;
pub mod customer_names;
pub mod document;
pub mod employee;
pub mod field_writing;
mod form;
mod form_data;
pub mod frame;
pub mod help;
pub mod history;
mod host;
pub mod lapse;
pub mod live_updates;
pub mod module;
mod navigation;
pub mod news;
pub mod open_grants;
pub mod overview;
mod own_records;
mod page_error;
mod paging;
pub mod parts;
mod route;

use std::sync::{
    Arc, Mutex,
    atomic::{AtomicBool, Ordering},
};

use allod_client::Client;
use allod_messages::Lang;
pub use allod_messages::{
    fields::as_strs,
    locale::{Locale, bdi, marked, timestamp_of, warning_span},
    record_text::record_summary,
};
pub use allod_runtime::{relocation::Confirmation, system::locked};
use allod_runtime::{
    request_span::{RequestSpan, Server},
    system::Environment,
};
use axum::{
    Router,
    extract::{MatchedPath, Request, State},
    http::Extensions,
    middleware::{Next, from_fn, from_fn_with_state},
    response::Response,
};
use rand_core::Rng;
use tokio::sync::watch;

pub use self::{
    context::PageContext,
    form::{Choice, Field, Select, TextArea, labelled_control},
    form_data::{FormData, parse_choice},
    frame::{
        Tab, back_to_company, company_page_link, is_refusal, not_found_screen, peer_mention,
        redirect, say_about_peers,
    },
    help::Topic,
    history::{list_held_details, list_own_details, list_peer_details},
    host::{BrowserInfo, Host, MoveSource, Notifications, Permission, PhoneHost, Visit},
    module::{ReplaceableScreen, Screens, Section},
    navigation::{
        RELOCATION_PATH, company_path, customer_path, payee_company_path, record_path,
        removal_path, revoke_path,
    },
    news::{NEAR_DEADLINE, NewsContext, NewsItem, Rank},
    open_grants::{Holding, OpenGrants, selector_covers},
    own_records::{
        call_with_index, load_own_details, load_versions, own_detail, set_own_detail_request,
    },
    page_error::{PageError, PageResult},
    paging::LINES_PER_PAGE,
    route::{Routes, get},
};

/// The page of one home: its client for the node, its host, its screens and its caches. Clones
/// share the same state.
#[derive(Clone)]
pub struct Page(Arc<PageState>);

struct PageState {
    environment: &'static dyn Environment,
    client: Client,
    host: Box<dyn Host>,
    modules: Vec<&'static dyn Screens>,
    is_company: AtomicBool,
    /// What screens hold in memory between requests, by type.
    screen_state: Mutex<Extensions>,
    overview: overview::Cache,
    /// Wakes the open screens when the node is locked.
    refresh_signal: watch::Sender<()>,
}

impl Page {
    /// Creates a page with the screens that [`crate::on_device`] lists. Its requests fail as not
    /// running until a node is attached to its client.
    #[must_use]
    pub fn new(
        environment: &'static dyn Environment,
        host: Box<dyn Host>,
        modules: Vec<&'static dyn Screens>,
    ) -> Self {
        Self(Arc::new(PageState {
            environment,
            client: Client::detached(environment),
            host,
            modules,
            is_company: AtomicBool::default(),
            screen_state: Mutex::default(),
            overview: overview::Cache::default(),
            refresh_signal: watch::Sender::default(),
        }))
    }

    /// The timers, tasks and HTTP of the computer or phone that shows the page.
    pub(crate) fn environment(&self) -> &'static dyn Environment {
        self.0.environment
    }

    /// Routes all screens. Whoever serves them must refuse requests from other sites, and add the
    /// security headers.
    pub fn router(&self) -> Router {
        self.build_router(self.routes().router)
    }

    /// Completes these routes with the "not found" screen, the page's state, and the request's
    /// span and locale.
    pub fn build_router(&self, screens: Router<Self>) -> Router {
        let screens: Router = screens
            .fallback(not_found_screen)
            .layer(from_fn(trace_request))
            .with_state(self.clone());

        // As one service, the screens share this layer. The span needs their routes, so it can't.
        Router::new()
            .fallback_service(screens)
            .layer(from_fn_with_state(self.clone(), refresh_after_form))
            .layer(from_fn_with_state(self.clone(), with_page_locale))
    }

    /// Drops all personal data that the page keeps in memory, and has open screens refresh. The
    /// node calls it when it is locked.
    pub async fn clear_personal_data(&self) {
        locked(&self.0.screen_state).clear();
        self.host().clear_session_state();
        *self.0.overview.lock().await = None;
        self.0.refresh_signal.send_replace(());
    }

    /// The program that serves this page.
    pub fn host(&self) -> &dyn Host {
        &*self.0.host
    }

    /// The language that the person chose.
    #[must_use]
    pub fn lang(&self) -> Lang {
        self.host().lang()
    }

    /// The client that calls the node. A screen uses that of its [`PageContext`] instead.
    pub fn client(&self) -> &Client {
        &self.0.client
    }

    /// Returns a screen's in-memory state, which is looked up by its type and lasts until the node
    /// is locked.
    pub fn screen_state<T: Default + Send + Sync + 'static>(&self) -> Arc<T> {
        Arc::clone(locked(&self.0.screen_state).get_or_insert_default::<Arc<T>>())
    }

    /// Whether the home is a company's. During the first visit, this is what was answered so far.
    pub fn is_company(&self) -> bool {
        self.0.is_company.load(Ordering::Relaxed)
    }

    pub fn set_is_company(&self, is_company: bool) {
        self.0.is_company.store(is_company, Ordering::Relaxed);
    }

    /// The language that was chosen, with a company's wording where the home is a company's.
    pub fn locale(&self) -> Locale {
        let mut locale = Locale::new(self.lang());
        locale.for_company = self.is_company();
        locale.in_demo = self.host().is_demo();
        locale
    }
}

/// Answers a request inside its span.
async fn trace_request(request: Request, next: Next) -> Response {
    let route = request.extensions().get().map(MatchedPath::as_str);
    let span = RequestSpan::new(Server::Page, request.method(), route);
    span.answer(next.run(request)).await
}

/// Has all open screens refresh after a form, since not every change makes an event of the node.
async fn refresh_after_form(State(page): State<Page>, request: Request, next: Next) -> Response {
    let is_form = !request.method().is_safe()
        && !request.headers().contains_key(context::AUTO_REFRESH_HEADER);
    let response = next.run(request).await;
    if is_form {
        page.0.refresh_signal.send_replace(());
    }
    response
}

async fn with_page_locale(State(page): State<Page>, request: Request, next: Next) -> Response {
    page.locale().scope(next.run(request)).await
}

/// Returns 160 random bits in lowercase Base32.
pub fn random_token() -> String {
    let mut bytes = [0; 20];
    allod_platform::rng().fill_bytes(&mut bytes);
    data_encoding::BASE32_NOPAD
        .encode(&bytes)
        .to_ascii_lowercase()
}
