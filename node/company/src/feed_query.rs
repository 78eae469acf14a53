//! The parameters of a read of the feed, for its handler and for the merge of all shards' feeds.

use std::time::Duration;

use allod_api::GatewayReadFeed;
use allod_app::server::{bad_parameter, parse_page};
use allod_core::failure::Failure;
use allod_protocol::sharing::feed::{PAGE_MAX, positions::Positions};

/// The longest wait for news. Proxies rarely allow more.
pub const WAIT_MAX_S: u64 = 60;

/// The parameters of `GET /v1/feed`.
pub struct FeedQuery {
    pub after: Option<Positions>,
    pub limit: usize,
    pub wait: Duration,
}

impl FeedQuery {
    pub fn read(request: GatewayReadFeed) -> Result<Self, Failure> {
        let after = request.after.map(|text| text.parse()).transpose()?;
        let limit = if request.limit.is_none() {
            PAGE_MAX
        } else {
            parse_page(request.limit, None)?.limit
        };
        Ok(Self {
            after,
            limit,
            wait: waiting_time(request.wait)?,
        })
    }
}

/// How long a call wants to wait for news.
pub fn waiting_time(seconds: Option<u64>) -> Result<Duration, Failure> {
    match seconds.unwrap_or(0) {
        seconds @ ..=WAIT_MAX_S => Ok(Duration::from_secs(seconds)),
        _ => Err(bad_parameter(
            "wait",
            &format!("is more than {WAIT_MAX_S} seconds"),
        )),
    }
}
