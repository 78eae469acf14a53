//! Checks the domains that peers claim, on demand and whenever the engine says that a check is due.

use std::time::Duration;

use allod_core::domain_file::fetch;
use allod_protocol::peer::domain::{Check, Checked, Due};

use crate::server::{Api, Reply};

/// The wait after the start, when the network may not be up, and while the node is locked.
const LATER: Duration = Duration::from_secs(60);
/// Timers pause while the computer sleeps, so no wait is longer than this.
const WAIT_MAX: Duration = Duration::from_secs(3_600);

/// Checks one claim and stores the result.
pub async fn run(api: &Api, check: Check) -> Reply<()> {
    let (found, listed) = fetch(api.system().environment(), &check.claim).await;
    api.run(Checked(check, found, listed)).await.map(drop)
}

/// Runs the checks that are due, one at a time, until the node stops.
pub async fn keep_checking(api: Api) {
    let event_buffer = api.event_buffer();
    let checking = async {
        let (mut seen, mut wait) = (0, LATER);
        loop {
            tokio::select! {
                _ = event_buffer.next_of("domain_named", seen) => {}
                _ = event_buffer.next_of("peer_unreached", seen) => {}
                () = api.system().sleep(wait) => {}
            }
            seen = event_buffer.newest();
            wait = match api.output(Due(None)).await {
                Ok(Some(check)) if check.wait.is_zero() => run(&api, check).await.map_or(LATER, |()| Duration::ZERO),
                Ok(check) => check.map_or(WAIT_MAX, |check| check.wait.min(WAIT_MAX)),
                Err(_) => LATER,
            };
        }
    };
    api.until_stopped(checking).await;
}
