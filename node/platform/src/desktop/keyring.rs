//! Stores a home's passphrase in the Secret Service, the Keychain or the Credential Manager.
//!
//! Every call blocks, and may show the keyring's own dialog.

use zeroize::Zeroizing;

use super::system;

fn with<T>(work: impl FnOnce() -> Result<T, system::KeyringError>) -> Option<T> {
    let done = super::has_services().then(work)?;
    done.inspect_err(|error| tracing::warn!(why = %error, "the keyring can't be used"))
        .ok()
}

/// Stores a passphrase, or removes it if given `None`. Returns whether that succeeded.
#[must_use]
pub fn set(node: &str, passphrase: Option<&str>) -> bool {
    with(|| {
        passphrase.map_or_else(
            || system::forget(node),
            |text| system::remember(node, text.as_bytes()),
        )
    })
    .is_some()
}

/// Returns the stored passphrase, or `None` if there is none or the keyring can't be used.
#[must_use]
pub fn get(node: &str) -> Option<Zeroizing<String>> {
    String::from_utf8(with(|| system::recall(node))?)
        .ok()
        .map(Zeroizing::new)
}
