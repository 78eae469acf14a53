//! What passes between a running node and the service manager that started it. Only systemd asks
//! for it.

use std::path::PathBuf;

/// Tells the manager that the node takes commands.
pub fn report_ready() {
    #[cfg(target_os = "linux")]
    let _ = sd_notify::notify(&[sd_notify::NotifyState::Ready]);
}

/// Tells the manager that the node is shutting down.
pub fn report_stopping() {
    #[cfg(target_os = "linux")]
    let _ = sd_notify::notify(&[sd_notify::NotifyState::Stopping]);
}

/// The folder in which the manager hands over credentials, one in each file.
#[must_use]
pub fn credentials_directory() -> Option<PathBuf> {
    std::env::var_os("CREDENTIALS_DIRECTORY").map(PathBuf::from)
}
