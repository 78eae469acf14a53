//! All that a market asks of the world, apart from its own ports and disk.

use allod_core::{
    computer::COMPUTER,
    domain_file,
    market::{client::MarketClient, json::MarketInfo},
};
use allod_protocol::model::{
    market::{MarketAccess, MarketUrl},
    time::Timestamp,
};
use futures::future::BoxFuture;

/// The clock and the web.
pub trait Outside: Send + Sync {
    /// The wall clock's time.
    fn now(&self) -> Timestamp;

    /// The keys that a domain's file names, as [`domain_file::fetch_keys`] gives them.
    fn fetch_domain_keys(&self, domain: String) -> BoxFuture<'static, Option<Vec<String>>>;

    /// Whether another market is on this machine, and so may be dialled at an address that is not
    /// public.
    fn is_local(&self, market: &MarketUrl) -> bool;

    /// What another market says about itself, if it answers.
    fn fetch_about(&self, market: MarketAccess) -> BoxFuture<'static, Option<MarketInfo>>;
}

/// The wall clock, and HTTPS.
pub struct Internet;

impl Outside for Internet {
    fn now(&self) -> Timestamp {
        allod_formats::time_text::now()
    }

    fn fetch_domain_keys(&self, domain: String) -> BoxFuture<'static, Option<Vec<String>>> {
        Box::pin(async move { domain_file::fetch_keys(COMPUTER, &domain).await })
    }

    fn is_local(&self, market: &MarketUrl) -> bool {
        matches!(market.host(), "localhost" | "127.0.0.1")
    }

    fn fetch_about(&self, market: MarketAccess) -> BoxFuture<'static, Option<MarketInfo>> {
        Box::pin(async move { MarketClient::new(COMPUTER, &market).fetch_info().await.ok() })
    }
}
