//! The state of the page, and the parts that screens are made of.
//!
//! The screens themselves are in the other modules. The page decides nothing. Like the command
//! line, each screen calls the control API and shows the answer. Screens are rendered on the
//! server. One script adds the camera and live updates, and everything else works with scripts off.

pub mod agenda;
pub mod ask_form;
mod calls;
pub mod concerns;
pub mod context;
pub mod document;
pub mod employee;
pub mod features;
mod form;
mod form_data;
pub mod frame;
pub mod happened;
mod host;
pub mod lent;
pub mod live;
pub mod news;
pub mod overview;
mod paging;
pub mod parts;
mod places;
mod records;
mod route;
mod shard_notes;
pub mod shards;
pub mod writing;

use std::sync::{
    Arc, Mutex,
    atomic::{AtomicBool, Ordering},
};

use allod_client::Client;
pub use allod_core::system::locked;
use allod_messages::Lang;
pub use allod_messages::{
    fields::as_strs,
    locale::{Locale, bdi, marked, timestamp_of, warning_span},
    record_text::record_summary,
};
use axum::{
    Router,
    extract::{Request, State},
    http::Extensions,
    middleware::{Next, from_fn_with_state},
    response::Response,
};
use rand_core::Rng;
use tokio::sync::watch;

pub use self::{
    context::PageContext,
    features::{Features, Handover, Section},
    form::{Choice, Field, Select, TextArea, search_form},
    form_data::{FormData, chosen},
    frame::{
        PageError, PageResult, Tab, about_peers, back_to_company, company, go, is_refusal,
        lent_row, mentioned, nothing_there, tally,
    },
    happened::{mention, mention_own, mention_theirs},
    host::{Browser, Host, PhoneHost, Visit},
    lent::{Holding, Lent, covers},
    news::{Item, NEAR, Rank, Reader},
    paging::LINES,
    places::{
        company_path, company_places, customer_path, local, payee_page, record_path, take_back_path,
    },
    records::{indexed, own_detail, own_details, set_own_detail},
    route::{Routes, get},
    shards::on_shard,
};

/// The page of one home.
#[derive(Clone)]
pub struct Page(Arc<Inner>);

struct Inner {
    client: Client,
    host: Box<dyn Host>,
    features: &'static dyn Features,
    is_company: AtomicBool,
    kept: Mutex<Extensions>,
    overview: overview::Cache,
    /// Wakes the open screens when the node is locked.
    locks: watch::Sender<()>,
}

impl Page {
    /// Creates the page of the node that this client calls.
    #[must_use]
    pub fn new(client: Client, host: Box<dyn Host>, features: &'static dyn Features) -> Self {
        Self(Arc::new(Inner {
            client,
            host,
            features,
            is_company: AtomicBool::default(),
            kept: Mutex::default(),
            overview: overview::Cache::default(),
            locks: watch::Sender::default(),
        }))
    }

    /// Routes all screens. Whoever serves them must refuse requests from other sites, and add the
    /// security headers.
    pub fn router(&self) -> Router {
        self.router_of(self.features().routes().router)
    }

    pub(crate) fn router_of(&self, screens: Router<Self>) -> Router {
        let screens: Router = screens.fallback(nothing_there).with_state(self.clone());
        // As one service, the screens share a single layer.
        Router::new()
            .fallback_service(screens)
            .layer(from_fn_with_state(self.clone(), localised))
    }

    /// Drops all personal data that the page keeps in memory, and has open screens refresh. The
    /// node calls it when it is locked.
    pub async fn forget(&self) {
        locked(&self.0.kept).clear();
        self.host().forget();
        *self.0.overview.lock().await = None;
        self.0.locks.send_replace(());
    }

    pub fn host(&self) -> &dyn Host {
        &*self.0.host
    }

    pub fn features(&self) -> &'static dyn Features {
        self.0.features
    }

    /// The language that the person chose.
    #[must_use]
    pub fn lang(&self) -> Lang {
        self.host().lang()
    }

    pub fn client(&self) -> &Client {
        &self.0.client
    }

    /// Returns a screen's in-memory state, which is looked up by its type and lasts until the node
    /// is locked.
    pub fn kept<T: Default + Send + Sync + 'static>(&self) -> Arc<T> {
        Arc::clone(locked(&self.0.kept).get_or_insert_default::<Arc<T>>())
    }

    /// Whether the home is a company's. During the first visit, this is what was answered so far.
    pub fn is_company(&self) -> bool {
        self.0.is_company.load(Ordering::Relaxed)
    }

    pub fn set_company(&self, is_company: bool) {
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

async fn localised(State(page): State<Page>, request: Request, next: Next) -> Response {
    page.locale().scope(next.run(request)).await
}

/// Returns 160 random bits in lowercase Base32.
pub fn letters() -> String {
    let mut bytes = [0; 20];
    allod_platform::rng().fill_bytes(&mut bytes);
    data_encoding::BASE32_NOPAD
        .encode(&bytes)
        .to_ascii_lowercase()
}
