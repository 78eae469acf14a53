//! The parameters of a read of the feed.

use std::time::Duration;

use allod_api::GatewayReadFeed;
use allod_handlers::server::{Reply, bad_parameter, parse_page};
use allod_protocol::back_office::feed::PAGE_MAX;

/// The longest wait for changes, in seconds. Proxies rarely allow more.
pub const WAIT_MAX_S: u64 = 60;

/// The parameters of `GET /v1/feed`.
pub struct FeedQuery {
    pub after: Option<String>,
    pub limit: usize,
    pub wait: Duration,
}

impl FeedQuery {
    /// Checks the request's parameters, and fills in their defaults.
    pub fn parse(request: GatewayReadFeed) -> Reply<Self> {
        let limit = if request.limit.is_none() {
            PAGE_MAX
        } else {
            parse_page(request.limit, None)?.limit
        };
        Ok(Self {
            after: request.after,
            limit,
            wait: parse_wait(request.wait)?,
        })
    }
}

/// Parses the parameter `wait`, which may be at most [`WAIT_MAX_S`].
pub fn parse_wait(seconds: Option<u64>) -> Reply<Duration> {
    match seconds.unwrap_or(0) {
        seconds @ ..=WAIT_MAX_S => Ok(Duration::from_secs(seconds)),
        _ => Err(bad_parameter(
            "wait",
            &format!("is more than {WAIT_MAX_S} seconds"),
        )),
    }
}
