//! Looks up the servers of an address.

use std::time::Duration;

use allod_core::{computer::web, http_client::Reach};
use allod_mail::{
    provider,
    provider::{AUTOCONFIG_MAX_BYTES, Provider},
};

/// For each of the three places.
const WITHIN: Duration = Duration::from_secs(6);

/// Asks the web only about a domain that the table lacks, and a third party only if the domain has
/// no file itself.
pub async fn discover(address: &str) -> Option<Provider> {
    if let Some(listed) = provider::look_up(address) {
        return Some(listed);
    }

    for url in provider::autoconfig_urls(address.split_once('@')?.1) {
        let file = web::get(&url, AUTOCONFIG_MAX_BYTES, WITHIN, Reach::PublicOnly).await;
        if let Some(found) = file
            .ok()
            .and_then(|file| provider::from_autoconfig(&file, address))
        {
            return Some(found);
        }
    }
    None
}
