//! Looks up the servers of an address.

use std::time::Duration;

use allod_mail::{
    provider,
    provider::{AUTOCONFIG_MAX_BYTES, Provider},
};
use allod_runtime::{computer::web, http_client::Reach};

/// How long each of the three autoconfig URLs may take to answer.
const FETCH_TIMEOUT: Duration = Duration::from_secs(6);

/// Finds the provider of an address. It asks the web only about a domain that the built-in table
/// lacks, and a third party only if the domain has no autoconfig file itself.
pub async fn discover_provider(address: &str) -> Option<Provider> {
    if let Some(listed) = provider::look_up(address) {
        return Some(listed);
    }

    let (_, domain) = address.split_once('@')?;
    for url in provider::autoconfig_urls(domain) {
        let response = web::get(&url, AUTOCONFIG_MAX_BYTES, FETCH_TIMEOUT, Reach::PublicOnly).await;
        if let Ok(file) = response
            && let Some(found) = provider::from_autoconfig(&file, address)
        {
            return Some(found);
        }
    }
    None
}
