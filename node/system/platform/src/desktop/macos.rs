//! The desktop on macOS.

use std::{
    io::Write,
    process::{Command, Stdio},
    time::Duration,
};

pub use security_framework::base::Error as KeyringError;
use security_framework::passwords;

/// The first macOS whose Safari finds names under `.localhost` (WebKit's bug 160504).
const SAFARI_FROM: u32 = 26;
/// Before that, one of these opens the page.
const BROWSERS: [&str; 5] = [
    "Firefox",
    "Google Chrome",
    "Microsoft Edge",
    "Brave Browser",
    "Chromium",
];
/// The name of our items in the Keychain.
const SERVICE: &str = "Allod";
/// `errSecItemNotFound`.
const NOT_FOUND: i32 = -25_300;

pub fn has_services() -> bool {
    super::has_display()
}

/// Opens a link in a browser that finds names under `.localhost`, and returns whether one was
/// started.
pub fn browse(link: &str) -> bool {
    let may_be_safari = system_version().is_some_and(|major| major >= SAFARI_FROM);
    if may_be_safari && open::that(link).is_ok() {
        return true;
    }
    BROWSERS
        .iter()
        .any(|browser| open::with(link, *browser).is_ok())
}

/// The major version of macOS.
fn system_version() -> Option<u32> {
    let output = Command::new("/usr/bin/sw_vers")
        .arg("-productVersion")
        .output()
        .ok()?;
    let version = String::from_utf8(output.stdout).ok()?;
    version.trim().split('.').next()?.parse().ok()
}

pub fn store_secret(node: &str, secret: &[u8]) -> Result<(), KeyringError> {
    passwords::set_generic_password(SERVICE, node, secret)
}

pub fn delete_secret(node: &str) -> Result<(), KeyringError> {
    match passwords::delete_generic_password(SERVICE, node) {
        Err(error) if error.code() == NOT_FOUND => Ok(()),
        result => result,
    }
}

pub fn load_secret(node: &str) -> Result<Vec<u8>, KeyringError> {
    passwords::get_generic_password(SERVICE, node)
}

/// A notification that AppleScript has shown. Only a signed application bundle may show its own,
/// and hear of a click.
pub struct Popup;

impl Popup {
    pub fn new(title: &str, line: &str, _action: Option<&str>) -> Option<Self> {
        let mut command = Command::new("/usr/bin/osascript");
        let mut child = command
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .ok()?;

        let script = super::apple_script(title, line);
        let written = child
            .stdin
            .take()
            .is_some_and(|mut input| input.write_all(script.as_bytes()).is_ok());
        let has_succeeded = child.wait().is_ok_and(|status| status.success());
        (has_succeeded && written).then_some(Self)
    }

    pub fn is_clicked(&self, _within: Duration) -> bool {
        false
    }
}
