//! What passes between Allod and the system's service manager. Only systemd is supported.

use std::{
    io,
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

/// The relay of Debian's package, as `node/package/allod-relay.service` defines it.
pub const RELAY: SystemService = SystemService {
    unit: "allod-relay.service",
    options_file: "/etc/default/allod-relay",
    home: "/var/lib/allod-relay",
};

/// A service of the whole system.
pub struct SystemService {
    unit: &'static str,
    /// The file that sets its program's options.
    pub options_file: &'static str,
    /// Its data folder.
    pub home: &'static str,
}

impl SystemService {
    /// Whether systemd runs, and knows this unit.
    #[must_use]
    pub fn is_installed(&self) -> bool {
        Path::new("/run/systemd/system").is_dir() && self.systemctl(&["cat"]).is_ok()
    }

    /// Starts the service anew, now and at each boot. It returns when the service is ready.
    ///
    /// # Errors
    /// If the service does not start.
    pub fn enable_and_restart(&self) -> io::Result<()> {
        self.systemctl(&["enable"])?;
        self.systemctl(&["restart"])
    }

    /// Stops the service, and no longer starts it at boot.
    ///
    /// # Errors
    /// If systemd refuses that.
    pub fn disable_and_stop(&self) -> io::Result<()> {
        self.systemctl(&["disable", "--now"])
    }

    /// The last two lines that the service's program wrote, as one line.
    #[must_use]
    pub fn last_error_lines(&self) -> String {
        let log = Command::new("journalctl")
            .args(["--lines=2", "--output=cat", "--quiet"])
            .arg(format!("_SYSTEMD_UNIT={}", self.unit))
            .output();
        let text = log.map(|output| output.stdout).unwrap_or_default();
        String::from_utf8_lossy(&text).trim().replace('\n', " ")
    }

    fn systemctl(&self, words: &[&str]) -> io::Result<()> {
        let status = Command::new("systemctl")
            .args(words)
            .arg(self.unit)
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .status()?;
        if status.success() {
            Ok(())
        } else {
            Err(io::Error::other("systemctl failed"))
        }
    }
}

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
