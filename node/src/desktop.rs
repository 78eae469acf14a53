//! What Allod asks of the person's desktop.

pub mod autostart;

use crate::page::without_name;

/// Safari does not find names under `.localhost`, so on macOS one of these opens the page.
const BROWSERS: [&str; 5] = ["Firefox", "Google Chrome", "Microsoft Edge", "Brave Browser", "Chromium"];

/// Whether this process can show windows.
#[must_use]
pub fn is_there() -> bool {
    let is_set = |name| std::env::var_os(name).is_some_and(|value| !value.is_empty());
    cfg!(target_os = "macos") || is_set("DISPLAY") || is_set("WAYLAND_DISPLAY")
}

/// Sends a browser to a one-time link. Returns whether one was started.
#[must_use]
pub fn browse(link: &str) -> bool {
    let link = without_name(link);
    if cfg!(target_os = "macos") {
        return BROWSERS.iter().any(|browser| open::with(&link, *browser).is_ok());
    }
    is_there() && open::that_detached(&link).is_ok()
}
