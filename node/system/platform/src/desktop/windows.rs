//! The desktop on Windows.

use std::{collections::HashMap, sync::mpsc, time::Duration};

pub use keyring_core::Error as KeyringError;
use keyring_core::{Entry, api::CredentialStoreApi};
use tauri_winrt_notification::{Toast, ToastDismissalReason};
use windows_sys::Win32::UI::WindowsAndMessaging::{MB_ICONERROR, MessageBoxW};

use crate::win32::wide;

/// The name of our credentials, and the Application User Model ID of our notifications.
const NAME: &str = "Allod";

pub fn has_services() -> bool {
    super::has_display()
}

/// Opens a link in the default browser, and returns whether one was started.
pub fn browse(link: &str) -> bool {
    super::has_display() && open::that_detached(link).is_ok()
}

/// Shows a text in a dialog, and waits until it is closed.
#[expect(unsafe_code, reason = "the standard library shows no dialog")]
pub fn show_failure(text: &str) {
    // SAFETY: both texts have a final zero, and outlive the call.
    unsafe {
        MessageBoxW(
            std::ptr::null_mut(),
            wide(text).as_ptr(),
            wide(NAME).as_ptr(),
            MB_ICONERROR,
        )
    };
}

/// The credential of a node. It is local, since by default it is copied to the user's other
/// computers, which the home is not.
fn entry(node: &str) -> Result<Entry, KeyringError> {
    let modifiers = HashMap::from([("persistence", "Local")]);
    windows_native_keyring_store::Store::new()?.build(NAME, node, Some(&modifiers))
}

pub fn store_secret(node: &str, secret: &[u8]) -> Result<(), KeyringError> {
    entry(node)?.set_secret(secret)
}

pub fn delete_secret(node: &str) -> Result<(), KeyringError> {
    match entry(node)?.delete_credential() {
        Err(KeyringError::NoEntry) => Ok(()),
        removed => removed,
    }
}

pub fn load_secret(node: &str) -> Result<Vec<u8>, KeyringError> {
    entry(node)?.get_secret()
}

/// A toast, and whether it was clicked or closed.
pub struct Popup(mpsc::Receiver<bool>);

impl Popup {
    /// Shows a toast, which can always be clicked.
    pub fn new(title: &str, line: &str, _action: Option<&str>) -> Option<Self> {
        // Windows drops the toasts of a program that has not told it a name.
        let key = windows_registry::CURRENT_USER
            .create(format!(r"Software\Classes\AppUserModelId\{NAME}"))
            .ok()?;
        key.set_string("DisplayName", NAME).ok()?;

        let (clicked, outcome) = mpsc::channel();
        let closed = clicked.clone();
        let toast = Toast::new(NAME)
            .title(title)
            .text1(line)
            .on_activated(move |_| {
                let _ = clicked.send(true);
                Ok(())
            });

        let toast = toast.on_dismissed(move |why| {
            // One that only timed out can still be clicked in the notification centre.
            if why != Some(ToastDismissalReason::TimedOut) {
                let _ = closed.send(false);
            }
            Ok(())
        });
        toast.show().ok().map(|()| Self(outcome))
    }

    /// Blocks until the toast is clicked or dismissed, or the time is up.
    pub fn is_clicked(&self, within: Duration) -> bool {
        self.0.recv_timeout(within).unwrap_or(false)
    }
}
