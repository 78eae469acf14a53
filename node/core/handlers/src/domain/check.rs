//! Checks the domains that peers claim, on demand and whenever the engine says that a check is due.
//!
//! The same file can confirm a company's restore, so it is also read for that.

use std::time::Duration;

use allod_protocol::{
    peer::{
        domain::{DomainCheck, NextCheck, RecordCheck},
        restore_key::{self, KeyCheck, RecordKeyCheck},
    },
    step::command::EventKind,
};
use allod_runtime::domain_file::{PublishedFile, fetch};

use crate::server::{Api, Reply};

/// The wait after the start, when the network may not be up, and while the node is locked.
const RETRY_DELAY: Duration = Duration::from_secs(60);
/// The wait after the start before a restore's key is checked. A phone's app may be open for less
/// than a minute.
const FIRST_RESTORE_CHECK_DELAY: Duration = Duration::from_secs(5);
/// Timers pause while the computer sleeps, so no wait is longer than this.
const WAIT_MAX: Duration = Duration::from_secs(3_600);

/// Fetches the file of the domain that a peer claims, and stores whether it names the peer's key,
/// and which addresses it lists.
pub async fn check_claim(api: &Api, check: DomainCheck) -> Reply<()> {
    let (found, listed) = fetch(api.system().environment(), &check.claim).await;
    api.run(RecordCheck(check, found, listed)).await.map(drop)
}

/// Runs the checks that are due, one at a time, until the node stops.
pub async fn check_domains_forever(api: Api) {
    let both = async {
        tokio::join!(check_claims_forever(&api), check_restore_keys_forever(&api));
    };
    api.until_stopped(both).await;
}

/// Checks the domains that peers claim, one at a time, whenever the engine says that one is due. It
/// also looks again when a peer names a domain or can't be reached.
async fn check_claims_forever(api: &Api) {
    let event_buffer = api.event_buffer();
    let mut last_event = 0;
    let mut wait = RETRY_DELAY;
    loop {
        tokio::select! {
            _ = event_buffer.wait_for(EventKind::DomainNamed, last_event) => {}
            _ = event_buffer.wait_for(EventKind::PeerUnreached, last_event) => {}
            () = api.system().sleep(wait) => {}
        }
        last_event = event_buffer.newest_number();

        wait = match api.output(NextCheck(None)).await {
            Ok(Some(check)) if check.wait.is_zero() => match check_claim(api, check).await {
                Ok(()) => Duration::ZERO,
                Err(_) => RETRY_DELAY,
            },
            Ok(Some(check)) => check.wait.min(WAIT_MAX),
            Ok(None) => WAIT_MAX,
            Err(_) => RETRY_DELAY,
        };
    }
}

/// Fetches the restore keys that a company publishes at its domain, and passes them to the engine.
/// A published key confirms the company's restore from a backup.
async fn check_restore_key(api: &Api, look: KeyCheck) -> Reply<()> {
    let file = PublishedFile::fetch(api.system().environment(), &look.domain).await;
    api.run(RecordKeyCheck {
        check: look,
        published_keys: file.restores(),
    })
    .await
    .map(drop)
}

/// Runs [`check_restore_key`] for each check when it is due, one at a time. It also looks again
/// when a peer presents a signed restore.
async fn check_restore_keys_forever(api: &Api) {
    let event_buffer = api.event_buffer();
    let mut last_event = 0;
    let mut wait = FIRST_RESTORE_CHECK_DELAY;
    loop {
        tokio::select! {
            _ = event_buffer.wait_for(EventKind::RestoreSigned, last_event) => {}
            () = api.system().sleep(wait) => {}
        }
        last_event = event_buffer.newest_number();

        wait = match api.output(restore_key::NextKeyCheck).await {
            Ok(Some(look)) if look.wait.is_zero() => match check_restore_key(api, look).await {
                Ok(()) => Duration::ZERO,
                Err(_) => RETRY_DELAY,
            },
            Ok(Some(look)) => look.wait,
            Ok(None) => WAIT_MAX,
            Err(_) => RETRY_DELAY,
        };
    }
}
