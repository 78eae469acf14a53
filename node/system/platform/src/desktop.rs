//! Desktop integration: browser, language, autostart, keyring and notifications.

pub mod autostart;
pub mod keyring;
pub mod notification;
#[cfg_attr(target_os = "linux", path = "desktop/linux.rs")]
#[cfg_attr(target_os = "macos", path = "desktop/macos.rs")]
#[cfg_attr(windows, path = "desktop/windows.rs")]
mod system;

/// Whether the session may have a keyring and notifications.
pub use self::system::has_services;
#[cfg(windows)]
pub use self::system::show_failure;

/// Whether this process can show windows.
#[must_use]
pub fn has_display() -> bool {
    let is_set = |name| std::env::var_os(name).is_some_and(|value| !value.is_empty());
    if cfg!(target_os = "linux") {
        is_set("DISPLAY") || is_set("WAYLAND_DISPLAY")
    } else {
        !is_set("SSH_CONNECTION")
    }
}

/// The language that the person chose for the desktop, such as `fr-CA`. On Linux only the
/// environment tells it.
#[must_use]
pub fn language() -> Option<String> {
    #[cfg(not(target_os = "linux"))]
    return sys_locale::get_locale();
    #[cfg(target_os = "linux")]
    None
}

/// Opens a one-time link in a browser. Returns whether one was started.
#[must_use]
pub fn browse(link: &str) -> bool {
    system::browse(&strip_secret_name(link))
}

/// Removes the page's secret name from a one-time link, since other users can read a browser's
/// command line. A redirect restores it.
fn strip_secret_name(link: &str) -> String {
    match link.split_once('.') {
        Some((_, rest)) => format!("http://{rest}"),
        None => link.to_owned(),
    }
}

/// Escapes a text for XML.
#[cfg(unix)]
fn escaped(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('>', "&gt;")
        .replace('"', "&quot;")
}

/// The script that shows a notification. A company chose part of these texts, so they must not end
/// their literals.
#[cfg(any(target_os = "macos", test))]
fn apple_script(title: &str, line: &str) -> String {
    let literal = |text: &str| {
        text.replace(['"', '“', '”', '„', '\\'], "'")
            .replace(char::is_control, " ")
    };
    format!(
        "display notification \"{}\" with title \"Allod\" subtitle \"{}\"\n",
        literal(line),
        literal(title)
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_companys_name_adds_nothing_to_a_script() {
        let script = apple_script("a\\\" & (do shell script “x”) & \"\nbeep", "b\\");
        let literals = r#""b'" with title "Allod" subtitle "a'' & (do shell script 'x') & ' beep""#;
        assert_eq!(script, format!("display notification {literals}\n"));
    }

    /// On Linux `tests/tests/processes` starts a keyring of its own, and a Mac's would ask the
    /// person who tests.
    #[test]
    #[cfg(windows)]
    fn a_passphrase_is_kept_until_it_is_removed() {
        let node = format!("test-{}", std::process::id());
        assert!(keyring::set(&node, Some("déjà vu")));
        assert_eq!(keyring::get(&node).unwrap().as_str(), "déjà vu");
        assert!(keyring::set(&node, None) && keyring::set(&node, None));
        assert!(keyring::get(&node).is_none());
    }
}
