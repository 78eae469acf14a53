//! All that a market asks of the world, apart from its own ports and disk.

use allod_core::{
    domain_file,
    market::{client::Client, json::About},
};
use allod_protocol::{
    model::{market::MarketAccess, time::Timestamp},
    peer::domain::{Claim, Found},
};
use futures::future::BoxFuture;

/// The clock and the web.
pub trait Outside: Send + Sync {
    fn now(&self) -> Timestamp;

    /// Whether the domain's file names the key.
    fn domain(&self, claim: Claim) -> BoxFuture<'static, Found>;

    /// What another market says about itself, if it answers.
    fn about(&self, market: MarketAccess) -> BoxFuture<'static, Option<About>>;
}

/// The wall clock, and HTTPS.
pub struct Internet;

impl Outside for Internet {
    fn now(&self) -> Timestamp {
        allod_formats::time_text::now()
    }

    fn domain(&self, claim: Claim) -> BoxFuture<'static, Found> {
        Box::pin(async move { domain_file::fetch(&claim).await.0 })
    }

    fn about(&self, market: MarketAccess) -> BoxFuture<'static, Option<About>> {
        Box::pin(async move { Client::new(&market).about().await.ok() })
    }
}
