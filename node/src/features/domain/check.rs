//! Fetches a domain's file and compares it with a claim, on demand and whenever the engine says that a check is due.

use std::time::Duration;

use allod_core::{
    failure::Failure,
    http_client::{self, Reach, WebError},
};
use allod_protocol::peer::domain::{Check, Checked, Claim, Due, Found};
use serde_json::Value;
use tokio::time::sleep;

use crate::{api::Api, features::peers::domain::key_text};

const FILE_MAX_BYTES: u64 = 16 * 1_024;
const ANSWER_WITHIN: Duration = Duration::from_secs(10);
/// The wait after the start, when the network may not be up, and while the node is locked.
const LATER: Duration = Duration::from_secs(60);
/// Timers pause while the computer sleeps, so no wait is longer than this.
const WAIT_MAX: Duration = Duration::from_secs(3_600);

pub fn url(claim: &Claim) -> String {
    format!("https://{}/.well-known/allod.json", claim.domain)
}

/// Fetches the domain's file. Returns whether it names the key, and the addresses that it lists.
pub async fn fetch(claim: &Claim) -> (Found, Vec<String>) {
    // These names are never public, and should not reach a name server (RFC 6761).
    if claim.domain.ends_with(".localhost") {
        return (Found::NoAnswer, Vec::new());
    }
    match http_client::get(&url(claim), FILE_MAX_BYTES, ANSWER_WITHIN, Reach::PublicOnly).await {
        Ok(bytes) => {
            let (file, key): (Value, _) = (serde_json::from_slice(&bytes).unwrap_or_default(), key_text(&claim.key));
            let is_named = file["keys"].as_array().is_some_and(|keys| keys.iter().any(|named| *named == key));
            let listed = file["addresses"].as_array().into_iter().flatten().filter_map(Value::as_str);
            let found = if is_named && file["format"] == 1 { Found::Named } else { Found::NotNamed };
            (found, listed.map(str::to_owned).collect())
        }
        Err(WebError::Status(404 | 410) | WebError::Redirected | WebError::TooLarge) => (Found::NotNamed, Vec::new()),
        _ => (Found::NoAnswer, Vec::new()),
    }
}

/// Checks one claim and stores the result.
pub async fn run(api: &Api, check: Check) -> Result<(), Failure> {
    let (found, listed) = fetch(&check.claim).await;
    api.run(Checked(check, found, listed)).await.map(drop)
}

/// Runs the checks that are due, one at a time, until the node stops.
pub async fn keep_checking(api: Api) {
    let (event_buffer, mut stopping) = (api.event_buffer(), api.stopping());
    let checking = async {
        let (mut seen, mut wait) = (0, LATER);
        loop {
            tokio::select! {
                _ = event_buffer.next_of("domain_named", seen) => {}
                _ = event_buffer.next_of("peer_unreached", seen) => {}
                () = sleep(wait) => {}
            }
            seen = event_buffer.newest();
            wait = match api.run(Due(None)).await {
                Ok((Some(check), _)) if check.wait.is_zero() => {
                    run(&api, check).await.map_or(LATER, |()| Duration::ZERO)
                }
                Ok((check, _)) => check.map_or(WAIT_MAX, |check| check.wait.min(WAIT_MAX)),
                Err(_) => LATER,
            };
        }
    };
    tokio::select! {
        () = checking => {}
        _ = stopping.wait_for(|stopping| *stopping) => {}
    }
}
