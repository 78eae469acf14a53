//! Desktop integration: browser, autostart, keyring and notifications.

pub mod autostart;
pub mod keyring;
pub mod notification;

/// Safari does not find names under `.localhost`, so on macOS one of these opens the page.
const BROWSERS: [&str; 5] = ["Firefox", "Google Chrome", "Microsoft Edge", "Brave Browser", "Chromium"];

/// Whether this process can show windows.
#[must_use]
pub fn has_display() -> bool {
    let is_set = |name| std::env::var_os(name).is_some_and(|value| !value.is_empty());
    cfg!(target_os = "macos") || is_set("DISPLAY") || is_set("WAYLAND_DISPLAY")
}

/// Whether the session has a message bus. Without this check the D-Bus library would try to start one.
#[must_use]
pub fn has_bus() -> bool {
    std::env::var_os("DBUS_SESSION_BUS_ADDRESS").is_some()
        || std::env::var_os("XDG_RUNTIME_DIR").is_some_and(|folder| std::path::Path::new(&folder).join("bus").exists())
}

/// Opens a one-time link in a browser. Returns whether one was started.
#[must_use]
pub fn browse(link: &str) -> bool {
    let link = without_name(link);
    if cfg!(target_os = "macos") {
        return BROWSERS.iter().any(|browser| open::with(&link, *browser).is_ok());
    }
    if std::env::var_os("NOTIFY_SOCKET").is_some() {
        // A child of the service would inherit its hardening, under which no browser runs.
        let order = ["--user", "--quiet", "--collect", "--property=KillMode=process", "xdg-open", &link];
        if std::process::Command::new("systemd-run").args(order).status().is_ok_and(|status| status.success()) {
            return true;
        }
    }
    has_display() && open::that_detached(&link).is_ok()
}

/// Removes the page's secret name from a one-time link, since other users can read a browser's command line. A redirect
/// restores it.
fn without_name(link: &str) -> String {
    link.split_once('.').map_or_else(|| link.to_owned(), |(_, rest)| format!("http://{rest}"))
}

/// Escapes a text for XML.
fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}
