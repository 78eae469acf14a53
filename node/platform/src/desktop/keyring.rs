//! Stores a home's passphrase in the desktop's keyring, through the Secret Service.
//!
//! Every call blocks, and may show the keyring's own dialog.

use std::collections::HashMap;

use dbus_secret_service::{EncryptionType, Error, SecretService};
use zeroize::Zeroizing;

const DIALOG_SECONDS: u64 = 60;

fn with<T>(node: &str, work: impl FnOnce(&SecretService, HashMap<&str, &str>) -> Result<T, Error>) -> Option<T> {
    super::has_bus().then_some(())?;
    // Only the person's own programs can listen on this bus, and they could ask the keyring themselves.
    let service = SecretService::connect_with_max_prompt_timeout(EncryptionType::Plain, DIALOG_SECONDS);
    let done = service.and_then(|service| work(&service, HashMap::from([("application", "allod"), ("node", node)])));
    done.inspect_err(|error| tracing::warn!(why = %error, "the keyring can't be used")).ok()
}

/// Stores a passphrase, or removes it if given `None`. Returns whether that succeeded.
#[must_use]
pub fn set(node: &str, passphrase: Option<&str>) -> bool {
    let done = with(node, |service, attributes| {
        let Some(passphrase) = passphrase else {
            let found = service.search_items(attributes)?;
            return found
                .unlocked
                .iter()
                .chain(&found.locked)
                .try_for_each(|item| item.ensure_unlocked().and_then(|()| item.delete()));
        };
        let collection = service.get_default_collection()?;
        collection.ensure_unlocked()?;
        collection.create_item("Allod", attributes, passphrase.as_bytes(), true, "text/plain").map(drop)
    });
    done.is_some()
}

/// Returns the stored passphrase, or `None` if there is none or the keyring can't be used.
#[must_use]
pub fn get(node: &str) -> Option<Zeroizing<String>> {
    let secret = with(node, |service, attributes| {
        let found = service.search_items(attributes)?;
        let item = found.unlocked.first().or(found.locked.first()).ok_or(Error::NoResult)?;
        item.ensure_unlocked()?;
        item.get_secret()
    });
    String::from_utf8(secret?).ok().map(Zeroizing::new)
}
