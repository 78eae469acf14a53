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

/// Without this check the D-Bus library would try to start a bus.
pub fn has_services() -> bool {
    std::env::var_os("DBUS_SESSION_BUS_ADDRESS").is_some()
        || std::env::var_os("XDG_RUNTIME_DIR")
            .is_some_and(|folder| std::path::Path::new(&folder).join("bus").exists())
}

pub fn browse(link: &str) -> bool {
    if std::env::var_os("NOTIFY_SOCKET").is_some() {
        // A child of the service would inherit its hardening, under which no browser runs.
        let order = [
            "--user",
            "--quiet",
            "--collect",
            "--property=KillMode=process",
            "xdg-open",
            link,
        ];
        if std::process::Command::new("systemd-run")
            .args(order)
            .status()
            .is_ok_and(|status| status.success())
        {
            return true;
        }
    }
    super::has_display() && open::that_detached(link).is_ok()
}

fn keyring() -> Result<SecretService, KeyringError> {
    // Only the person's own programs can listen on this bus, and they could ask the keyring
    // themselves.
    SecretService::connect_with_max_prompt_timeout(EncryptionType::Plain, DIALOG_SECONDS)
}

fn attributes(node: &str) -> HashMap<&str, &str> {
    HashMap::from([("application", "allod"), ("node", node)])
}

pub fn remember(node: &str, secret: &[u8]) -> Result<(), KeyringError> {
    let keyring = keyring()?;
    let collection = keyring.get_default_collection()?;
    collection.ensure_unlocked()?;
    collection
        .create_item("Allod", attributes(node), secret, true, "text/plain")
        .map(drop)
}

pub fn forget(node: &str) -> Result<(), KeyringError> {
    let keyring = keyring()?;
    let found = keyring.search_items(attributes(node))?;
    found
        .unlocked
        .iter()
        .chain(&found.locked)
        .try_for_each(|item| item.ensure_unlocked().and_then(|()| item.delete()))
}

pub fn recall(node: &str) -> Result<Vec<u8>, KeyringError> {
    let keyring = keyring()?;
    let found = keyring.search_items(attributes(node))?;
    let item = found
        .unlocked
        .first()
        .or(found.locked.first())
        .ok_or(KeyringError::NoResult)?;
    item.ensure_unlocked()?;
    item.get_secret()
}

pub struct Popup {
    bus: Connection,
    id: u32,
}

impl Popup {
    pub fn new(title: &str, line: &str, action: Option<&str>) -> Option<Self> {
        let bus = Connection::new_session().ok()?;
        bus.add_match_no_cb(&format!(
            "type='signal',sender='{SERVICE}',interface='{SERVICE}'"
        ))
        .ok()?;

        // The title is plain text, and the line is markup.
        let line = super::escaped(line);
        let actions: Vec<&str> = action
            .into_iter()
            .flat_map(|label| ["default", label])
            .collect();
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

    pub fn is_clicked(&self, within: Duration) -> bool {
        let shown = Instant::now();
        let channel = self.bus.channel();
        while let Some(left) = within.checked_sub(shown.elapsed())
            && let Ok(signal) = channel.blocking_pop_message(left)
        {
            match signal
                .as_ref()
                .filter(|signal| signal.get1() == Some(self.id))
                .and_then(dbus::Message::member)
                .as_deref()
            {
                Some("ActionInvoked") => return true,
                Some("NotificationClosed") => break,
                _ => {}
            }
        }
        false
    }
}
