//! Stores a home's passphrase in the Secret Service, the Keychain or the Credential Manager.
//!
//! Every call blocks, and may show the keyring's own dialog.

use zeroize::Zeroizing;

use super::system;

/// Runs work if the session has a keyring. A failure is logged.
fn with_keyring<T>(work: impl FnOnce() -> Result<T, system::KeyringError>) -> Option<T> {
    if !super::has_services() {
        return None;
    }
    work()
        .inspect_err(|error| tracing::warn!(why = %error, "the keyring can't be used"))
        .ok()
}

/// Stores a passphrase, or removes it if given `None`. Returns whether that succeeded.
#[must_use]
pub fn set(node: &str, passphrase: Option<&str>) -> bool {
    let outcome = with_keyring(|| match passphrase {
        Some(passphrase) => system::store_secret(node, passphrase.as_bytes()),
        None => system::delete_secret(node),
    });
    outcome.is_some()
}

/// Returns the stored passphrase, or `None` if there is none or the keyring can't be used.
#[must_use]
pub fn get(node: &str) -> Option<Zeroizing<String>> {
    let bytes = with_keyring(|| system::load_secret(node))?;
    String::from_utf8(bytes).ok().map(Zeroizing::new)
}
