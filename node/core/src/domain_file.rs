//! Fetches the file by which a domain names its keys, and compares it with a claim (`docs/PROTOCOL.md` §9.6).

use std::time::Duration;

use allod_protocol::{
    peer::domain::{Claim, Found},
    sharing::grant::hex,
};
use serde_json::Value;

use crate::http_client::{self, Reach, WebError};

const FILE_MAX_BYTES: u64 = 16 * 1_024;
const ANSWER_WITHIN: Duration = Duration::from_secs(10);

/// Formats a key as it appears in a domain's file.
#[must_use]
pub fn key_text(key: &[u8; 32]) -> String {
    format!("ed25519:{}", hex(key))
}

/// Where the file lies.
#[must_use]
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
