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

pub fn browse(link: &str) -> bool {
    let version = Command::new("/usr/bin/sw_vers")
        .arg("-productVersion")
        .output()
        .ok();
    let major = version.and_then(|told| {
        String::from_utf8(told.stdout)
            .ok()?
            .trim()
            .split('.')
            .next()?
            .parse()
            .ok()
    });
    let may_be_safari = major.is_some_and(|major: u32| major >= SAFARI_FROM);
    may_be_safari && open::that(link).is_ok()
        || BROWSERS
            .iter()
            .any(|browser| open::with(link, *browser).is_ok())
}

pub fn remember(node: &str, secret: &[u8]) -> Result<(), KeyringError> {
    passwords::set_generic_password(SERVICE, node, secret)
}

pub fn forget(node: &str) -> Result<(), KeyringError> {
    let removed = passwords::delete_generic_password(SERVICE, node);
    removed.or_else(|error| {
        if error.code() == NOT_FOUND {
            Ok(())
        } else {
            Err(error)
        }
    })
}

pub fn recall(node: &str) -> Result<Vec<u8>, KeyringError> {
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
        (child.wait().is_ok_and(|status| status.success()) && written).then_some(Self)
    }

    pub fn is_clicked(&self, _within: Duration) -> bool {
        false
    }
}
