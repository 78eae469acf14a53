//! Stores a home's passphrase in the desktop's keyring, under the id of its node.

use std::path::Path;

use allod_platform::desktop::keyring;
use zeroize::Zeroizing;

use crate::config::Settings;

/// Stores a passphrase, or removes it if given `None`. Returns whether that succeeded. It blocks.
#[must_use]
pub fn set(home: &Path, passphrase: Option<&str>) -> bool {
    Settings::load(home).is_ok_and(|settings| keyring::set(&settings.node, passphrase))
}

/// Returns the stored passphrase. It blocks.
#[must_use]
pub fn get(home: &Path) -> Option<Zeroizing<String>> {
    keyring::get(&Settings::load(home).ok()?.node)
}
