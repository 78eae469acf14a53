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
    url_of(&claim.domain)
}

fn url_of(domain: &str) -> String {
    format!("https://{domain}/.well-known/allod.json")
}

/// Fetches the domain's file. Returns whether it names the key, and the addresses that it lists.
pub async fn fetch(claim: &Claim) -> (Found, Vec<String>) {
    let file = read(&claim.domain).await;
    let keys = file.as_ref().map(keys_in);
    (found(keys.as_deref(), &claim.key), file.map(|file| texts(&file["addresses"])).unwrap_or_default())
}

/// Fetches the keys that a domain names, in the form of [`key_text`]. `None` if it did not answer.
pub async fn keys(domain: &str) -> Option<Vec<String>> {
    read(domain).await.as_ref().map(keys_in)
}

/// What a result of [`keys`] says about one key.
#[must_use]
pub fn found(keys: Option<&[String]>, key: &[u8; 32]) -> Found {
    keys.map_or(Found::NoAnswer, |keys| if keys.contains(&key_text(key)) { Found::Named } else { Found::NotNamed })
}

/// The file, which is null if the domain answers that it has none.
async fn read(domain: &str) -> Option<Value> {
    // These names are never public, and should not reach a name server (RFC 6761).
    if domain.ends_with(".localhost") {
        return None;
    }
    match http_client::get(&url_of(domain), FILE_MAX_BYTES, ANSWER_WITHIN, Reach::PublicOnly).await {
        Ok(bytes) => Some(serde_json::from_slice(&bytes).unwrap_or_default()),
        Err(WebError::Status(404 | 410) | WebError::Redirected | WebError::TooLarge) => Some(Value::Null),
        _ => None,
    }
}

fn keys_in(file: &Value) -> Vec<String> {
    if file["format"] == 1 { texts(&file["keys"]) } else { Vec::new() }
}

fn texts(list: &Value) -> Vec<String> {
    list.as_array().into_iter().flatten().filter_map(Value::as_str).map(str::to_owned).collect()
}
