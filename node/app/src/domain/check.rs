//! Checks the domains that peers claim, on demand and whenever the engine says that a check is due.
//!
//! The same file can end the pause after a company's restore, so it is also read for that.

use std::time::Duration;

use allod_core::domain_file::{fetch, fetch_restores};
use allod_protocol::peer::{
    domain::{Check, Checked, Due},
    restore_key::{self, Look, Looked},
};

use crate::server::{Api, Reply};

/// The wait after the start, when the network may not be up, and while the node is locked.
const LATER: Duration = Duration::from_secs(60);
/// The wait after the start before a restore's key is checked. A phone's app may be open for less
/// than a minute.
const SOON: Duration = Duration::from_secs(5);
/// Timers pause while the computer sleeps, so no wait is longer than this.
const WAIT_MAX: Duration = Duration::from_secs(3_600);

/// Checks one claim and stores the result.
pub async fn run(api: &Api, check: Check) -> Reply<()> {
    let (found, listed) = fetch(api.system().environment(), &check.claim).await;
    api.run(Checked(check, found, listed)).await.map(drop)
}

/// Runs the checks that are due, one at a time, until the node stops.
pub async fn keep_checking(api: Api) {
    let both = async {
        tokio::join!(check_claims_forever(&api), keep_looking(&api));
    };
    api.until_stopped(both).await;
}

/// Checks the claims of domains when they are due, one at a time.
async fn check_claims_forever(api: &Api) {
    let event_buffer = api.event_buffer();
    let mut last_event = 0;
    let mut wait = LATER;
    loop {
        tokio::select! {
            _ = event_buffer.next_of("domain_named", last_event) => {}
            _ = event_buffer.next_of("peer_unreached", last_event) => {}
            () = api.system().sleep(wait) => {}
        }
        last_event = event_buffer.newest();

        wait = match api.output(Due(None)).await {
            Ok(Some(check)) if check.wait.is_zero() => match run(api, check).await {
                Ok(()) => Duration::ZERO,
                Err(_) => LATER,
            },
            Ok(Some(check)) => check.wait.min(WAIT_MAX),
            Ok(None) => WAIT_MAX,
            Err(_) => LATER,
        };
    }
}

/// Fetches the keys of restores that a domain names, and stores the result.
async fn look_for(api: &Api, look: Look) -> Reply<()> {
    let named = fetch_restores(api.system().environment(), &look.domain).await;
    api.run(Looked { look, named }).await.map(drop)
}

/// Looks for the keys of restores when they are due, one at a time.
async fn keep_looking(api: &Api) {
    let event_buffer = api.event_buffer();
    let mut last_event = 0;
    let mut wait = SOON;
    loop {
        tokio::select! {
            _ = event_buffer.next_of("restore_signed", last_event) => {}
            () = api.system().sleep(wait) => {}
        }
        last_event = event_buffer.newest();

        wait = match api.output(restore_key::Due).await {
            Ok(Some(look)) if look.wait.is_zero() => match look_for(api, look).await {
                Ok(()) => Duration::ZERO,
                Err(_) => LATER,
            },
            Ok(Some(look)) => look.wait,
            Ok(None) => WAIT_MAX,
            Err(_) => LATER,
        };
    }
}
