//! The environment variables that a node in the background keeps.
//!
//! A shell's other variables often hold tokens and passwords, which would stay in the node's memory
//! for months, and pass to the browser that it opens.

use std::ffi::OsStr;

use wildmatch::WildMatch;

/// Patterns of names in capitals, separated by spaces.
const NEEDED: [&str; 9] = [
    "ALLOD_LOG",
    // The user, her folders, her language and her time zone.
    "HOME USER LOGNAME PATH TMPDIR LANG LANGUAGE LC_* TZ TZDIR",
    // The desktop, with its keyring, its notifications and its browser.
    "XDG_* DBUS_SESSION_BUS_ADDRESS DISPLAY WAYLAND_DISPLAY XAUTHORITY SSH_CONNECTION",
    "BROWSER DESKTOP_SESSION KDE_FULL_SESSION KDE_SESSION_VERSION WSL_*",
    // The way to other computers, and whom it trusts there.
    "HTTPS_PROXY HTTP_PROXY ALL_PROXY NO_PROXY SSL_CERT_FILE SSL_CERT_DIR RES_OPTIONS LOCALDOMAIN",
    // What loads or wraps the program. Without its settings, a proxy for privacy would be bypassed.
    "LD_* DYLD_* TORSOCKS_* PROXYCHAINS_* FAKETIME* QEMU_* WINE*",
    // The same on Windows.
    "SYSTEMROOT SYSTEMDRIVE WINDIR COMSPEC PATHEXT PROGRAMDATA PROGRAMFILES* COMPUTERNAME",
    "USERNAME USERDOMAIN USERPROFILE HOMEDRIVE HOMEPATH",
    "APPDATA LOCALAPPDATA TEMP TMP",
];

/// Whether a node needs the variable of this name, in whichever case it is written.
pub(super) fn is_needed(name: &OsStr) -> bool {
    let name = name.to_string_lossy().to_ascii_uppercase();
    NEEDED
        .iter()
        .flat_map(|group| group.split(' '))
        .any(|pattern| WildMatch::new(pattern).matches(&name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_keeps_its_proxies_in_both_cases_and_no_token() {
        for proxy in ["HTTPS_PROXY", "HTTP_PROXY", "ALL_PROXY", "NO_PROXY"] {
            assert!(is_needed(proxy.as_ref()), "{proxy}");
            assert!(is_needed(proxy.to_lowercase().as_ref()), "{proxy}");
        }
        for name in ["LC_ALL", "LD_PRELOAD", "FAKETIME", "SystemRoot"] {
            assert!(is_needed(name.as_ref()), "{name}");
        }
        for name in ["ALLOD_KEY", "HOMEBREW_TOKEN", "NOTIFY_SOCKET", "PWD"] {
            assert!(!is_needed(name.as_ref()), "{name}");
        }
    }
}
