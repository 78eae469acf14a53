//! What passes between a running node and the service manager that started it. Without a manager nothing does.

use std::path::PathBuf;

use sd_notify::NotifyState;

/// Tells the manager that the node takes commands.
pub fn report_ready() {
    let _ = sd_notify::notify(&[NotifyState::Ready]);
}

/// Tells the manager that the node is shutting down.
pub fn report_stopping() {
    let _ = sd_notify::notify(&[NotifyState::Stopping]);
}

/// The folder in which the manager hands over credentials, one in each file.
#[must_use]
pub fn credentials() -> Option<PathBuf> {
    std::env::var_os("CREDENTIALS_DIRECTORY").map(PathBuf::from)
}
