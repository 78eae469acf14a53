//! Starts a node at login, through a systemd user unit, an XDG autostart entry, a launchd agent or
//! Windows' registry.
//!
//! Unless a file holds the passphrase, the node starts with `--locked`, since nobody can type it
//! then.

#[cfg_attr(unix, path = "autostart/unix.rs")]
#[cfg_attr(windows, path = "autostart/windows.rs")]
mod system;

use std::{
    io,
    path::{Path, PathBuf},
    process::Stdio,
};

use crate::file::display_path;

/// What starts programs at login.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Manager {
    Systemd,
    Launchd,
    Xdg,
    /// The key `Run` in the registry.
    Windows,
}

impl Manager {
    /// Whether it also starts and stops the node on demand.
    #[must_use]
    pub const fn supervises(self) -> bool {
        matches!(self, Self::Systemd | Self::Launchd)
    }
}

/// The autostart entry of one home.
pub struct Autostart {
    pub manager: Manager,
    pub name: String,
    /// Where it is: a file, or a value in the registry.
    pub file: PathBuf,
    /// Whether the node is started as a standby, which serves its shard only when no other node
    /// does.
    pub stands_by: bool,
    home: PathBuf,
}

impl Autostart {
    /// The entry that this home has, or would get. Homes other than the default one are
    /// distinguished by their `node` id.
    #[must_use]
    pub fn for_home(home: &Path, node: &str) -> Option<Self> {
        let name = if is_default_home(home) {
            "allod".to_owned()
        } else {
            format!("allod-{node}")
        };
        let (manager, file) = system::locate(&name)?;
        Some(Self {
            manager,
            file,
            name,
            stands_by: false,
            home: std::path::absolute(home).ok()?,
        })
    }

    /// The entry that the page installs unasked. There is one only for the default home on a
    /// desktop, if none exists yet.
    #[must_use]
    pub fn on_desktop(home: &Path) -> Option<Self> {
        if !is_default_home(home) || !super::has_display() {
            return None;
        }
        Self::for_home(home, "").filter(|entry| !entry.is_installed())
    }

    /// Whether the entry exists.
    #[must_use]
    pub fn is_installed(&self) -> bool {
        self.text().is_some()
    }

    /// What the entry says, if it exists. That includes the node's options.
    #[must_use]
    pub fn text(&self) -> Option<String> {
        system::read(self)
    }

    /// Makes the node start at each login.
    pub fn install(&self, passphrase_file: Option<&Path>) -> io::Result<()> {
        system::install(self, &self.command_line(passphrase_file)?)
    }

    /// Starts the node now, as a login would.
    pub fn start(&self, passphrase_file: Option<&Path>) -> io::Result<()> {
        #[cfg(unix)]
        if self.manager.supervises() {
            return system::start(self);
        }

        let arguments = self.command_line(passphrase_file)?;
        let mut command = crate::process::daemon_command(&arguments[0]);
        command
            .args(&arguments[1..])
            .stdin(Stdio::null())
            .stdout(Stdio::null())
            .stderr(Stdio::null());
        command.spawn().map(drop)
    }

    /// Removes the entry, even if its manager no longer knows it.
    pub fn remove(&self) -> io::Result<()> {
        system::remove(self)
    }

    /// The command line that starts the node, beginning with the program.
    fn command_line(&self, passphrase_file: Option<&Path>) -> io::Result<Vec<String>> {
        let mut arguments = vec![
            display_path(&crate::program::path()?),
            "--home".into(),
            display_path(&self.home),
            "run".into(),
        ];
        match passphrase_file {
            _ if self.stands_by => arguments.push("--standby".into()),
            Some(file) => arguments.extend(["--passphrase-file".into(), display_path(file)]),
            None => arguments.push("--locked".into()),
        }
        Ok(arguments)
    }
}

fn is_default_home(home: &Path) -> bool {
    crate::home::default_path().is_some_and(|usual| home == usual)
}
