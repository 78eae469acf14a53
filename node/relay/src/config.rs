//! What an operator decides when a relay starts.

use std::{net::SocketAddr, path::PathBuf, sync::Arc, time::Duration};

use allod_protocol::model::relay::{Area, Board, Category, RelayUrl};
use allod_runtime::computer::tls::Certificate;

use crate::push_service::PushService;

/// The settings of one relay.
#[derive(Clone, Debug)]
pub struct Config {
    /// Its directory, which is made if it is missing.
    pub home: PathBuf,
    /// The address at which people reach it. A home serves one address for good, since its quote
    /// requests name it.
    pub url: RelayUrl,
    pub listen: SocketAddr,
    pub tls: Tls,
    /// New quote requests and closings appear together, once in this time. It is cut to whole
    /// seconds, and to one at least.
    pub round: Duration,
    /// The size of the database at which the relay takes nothing more.
    pub size_max_bytes: u64,
    pub carried: BoardFilter,
    /// Where it serves `GET /metrics`, over plain HTTP and without a key.
    pub metrics: Option<SocketAddr>,
    /// The services through which it wakes phones. Without any, it sends no pushes.
    pub push_services: Vec<PushService>,
}

impl Config {
    /// The length of a round in whole seconds, at least 1.
    pub(crate) fn round_s(&self) -> u64 {
        self.round.as_secs().max(1)
    }
}

/// Where a relay's certificate comes from.
#[derive(Clone, Debug)]
pub enum Tls {
    /// It has none, and speaks plain HTTP to a proxy.
    Proxy,
    /// The operator provides it.
    Files(Arc<Certificate>),
    /// The relay orders and renews it, from the authority whose ACME directory is at this URL.
    Acme { directory: String },
}

/// The boards that a relay carries. An empty list means all.
#[derive(Clone, Debug, Default)]
pub struct BoardFilter {
    pub countries: Vec<Area>,
    pub categories: Vec<Category>,
}

impl BoardFilter {
    pub(crate) fn includes(&self, board: &Board) -> bool {
        let has_country = self.countries.is_empty() || self.countries.contains(&board.country);
        let has_category = self.categories.is_empty() || self.categories.contains(&board.category);
        has_country && has_category
    }
}
