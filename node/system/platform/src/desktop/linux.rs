//! The desktop on Linux, whose keyring and notifications are on the session's message bus.
//!
//! The `keyring` crate would bring a second D-Bus stack, or wait a year for a dialog. `notify-rust`
//! would accept a click from any sender on the bus, and wait for it without a limit. So neither is
//! used.

use std::{
    collections::HashMap,
    time::{Duration, Instant},
};

use dbus::{arg::PropMap, blocking::Connection};
pub use dbus_secret_service::Error as KeyringError;
use dbus_secret_service::{EncryptionType, SecretService};

const DIALOG_SECONDS: u64 = 60;
const SERVICE: &str = "org.freedesktop.Notifications";
const ANSWER_WITHIN: Duration = Duration::from_secs(10);

/// Whether the session has a message bus. Without this check the D-Bus library would try to start
/// one.
pub fn has_services() -> bool {
    std::env::var_os("DBUS_SESSION_BUS_ADDRESS").is_some()
        || std::env::var_os("XDG_RUNTIME_DIR")
            .is_some_and(|folder| std::path::Path::new(&folder).join("bus").exists())
}

/// Opens a link in a browser, and returns whether one was started.
pub fn browse(link: &str) -> bool {
    if std::env::var_os("NOTIFY_SOCKET").is_some() {
        // A child of the service would inherit its hardening, under which no browser runs.
        let arguments = [
            "--user",
            "--quiet",
            "--collect",
            "--property=KillMode=process",
            "xdg-open",
            link,
        ];
        let status = std::process::Command::new("systemd-run")
            .args(arguments)
            .status();
        if status.is_ok_and(|status| status.success()) {
            return true;
        }
    }
    super::has_display() && open::that_detached(link).is_ok()
}

fn connect_keyring() -> Result<SecretService, KeyringError> {
    // Only the person's own programs can listen on this bus, and they could ask the keyring
    // themselves.
    SecretService::connect_with_max_prompt_timeout(EncryptionType::Plain, DIALOG_SECONDS)
}

fn attributes(node: &str) -> HashMap<&str, &str> {
    HashMap::from([("application", "allod"), ("node", node)])
}

pub fn store_secret(node: &str, secret: &[u8]) -> Result<(), KeyringError> {
    let keyring = connect_keyring()?;
    let collection = keyring.get_default_collection()?;
    collection.ensure_unlocked()?;
    collection
        .create_item("Allod", attributes(node), secret, true, "text/plain")
        .map(drop)
}

pub fn delete_secret(node: &str) -> Result<(), KeyringError> {
    let keyring = connect_keyring()?;
    let found = keyring.search_items(attributes(node))?;
    for item in found.unlocked.iter().chain(&found.locked) {
        item.ensure_unlocked()?;
        item.delete()?;
    }
    Ok(())
}

pub fn load_secret(node: &str) -> Result<Vec<u8>, KeyringError> {
    let keyring = connect_keyring()?;
    let found = keyring.search_items(attributes(node))?;
    let item = found
        .unlocked
        .first()
        .or(found.locked.first())
        .ok_or(KeyringError::NoResult)?;
    item.ensure_unlocked()?;
    item.get_secret()
}

/// A notification that is shown, with the connection on which its click arrives.
pub struct Popup {
    bus: Connection,
    id: u32,
}

impl Popup {
    /// Shows a notification, which can be clicked if it has an `action`.
    pub fn new(title: &str, line: &str, action: Option<&str>) -> Option<Self> {
        let bus = Connection::new_session().ok()?;
        bus.add_match_no_cb(&format!(
            "type='signal',sender='{SERVICE}',interface='{SERVICE}'"
        ))
        .ok()?;

        // The title is plain text, and the line is markup.
        let line = super::escaped(line);
        let actions = match action {
            Some(label) => vec!["default", label],
            None => Vec::new(),
        };
        let arguments = (
            "Allod",
            0_u32,
            "allod",
            title,
            line,
            actions,
            PropMap::new(),
            -1_i32,
        );

        let (id,) = bus
            .with_proxy(SERVICE, "/org/freedesktop/Notifications", ANSWER_WITHIN)
            .method_call(SERVICE, "Notify", arguments)
            .ok()?;
        Some(Self { bus, id })
    }

    /// Blocks until the notification is clicked or closed, or the time is up.
    pub fn is_clicked(&self, within: Duration) -> bool {
        let began = Instant::now();
        let channel = self.bus.channel();
        while let Some(remaining) = within.checked_sub(began.elapsed())
            && let Ok(signal) = channel.blocking_pop_message(remaining)
        {
            let own_signal = signal
                .as_ref()
                .filter(|signal| signal.get1() == Some(self.id));
            let member = own_signal.and_then(dbus::Message::member);
            match member.as_deref() {
                Some("ActionInvoked") => return true,
                Some("NotificationClosed") => break,
                _ => {}
            }
        }
        false
    }
}
