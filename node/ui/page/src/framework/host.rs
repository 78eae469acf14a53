//! What the page needs of the program that serves it.

use std::{any::Any, io::Cursor};

use allod_messages::Lang;
use allod_platform::sandbox::Stopped;
use allod_protocol::{
    model::time::Timestamp,
    operations::relocation::{MoveCode, MoveKey},
};
use allod_runtime::{
    failure::Failure, relay::client_pool::Collection, relocation::Confirmation,
    restore::UnlockedBackup,
};
use axum::{body::Bytes, http::HeaderMap};
use futures::future::BoxFuture;
use maud::Html;
use serde::Deserialize;
use zeroize::Zeroizing;

/// The program that serves the page. It stores the language and the sessions, which it finds by a
/// request's headers.
pub trait Host: Any + Send + Sync {
    /// The language that the person chose.
    fn lang(&self) -> Lang;

    /// Changes the language, and saves it.
    fn set_lang(&self, lang: Lang);

    /// Finds a request's session. Unless it is a refresh, the request counts as a click and takes
    /// the status message.
    fn record_visit(&self, headers: &HeaderMap, is_refresh: bool) -> Option<Visit>;

    /// Whether these headers carry a session that needs no passphrase now. This does not count as a
    /// click.
    fn has_unlocked_session(&self, headers: &HeaderMap) -> bool;

    /// Stores a status message for the session's next screen.
    fn set_flash(&self, headers: &HeaderMap, message: Html);

    /// Unlocks the session after the passphrase was accepted.
    fn unlock_session(&self, headers: &HeaderMap);

    /// Drops the pending status messages, and forgets which sessions gave the passphrase.
    fn clear_session_state(&self);

    /// Whether there is no home yet.
    fn is_first_visit(&self) -> bool;

    /// Whether the home has a passphrase. This only chooses what a form shows: the node checks what
    /// is sent.
    fn has_passphrase(&self) -> bool;

    /// Whether an assistant is connected, so that each session must give the passphrase.
    fn is_assistant_connected(&self) -> bool;

    /// Whether the node is a shard. Its vault is then in PostgreSQL, has no passphrase and can't be
    /// locked.
    fn is_shard(&self) -> bool;

    /// Reads the QR code in a picture, which a stranger may have made. The result is `None` if it
    /// has none, and an error if the reader had to be stopped.
    fn scan_qr_code(&self, picture: Bytes) -> BoxFuture<'static, Result<Option<String>, Stopped>>;

    /// Whether the node is a demo's, which contacts nobody and whose home is removed at its end.
    fn is_demo(&self) -> bool {
        false
    }

    /// What only a phone's app does, if this is one.
    fn phone(&self) -> Option<&dyn PhoneHost> {
        None
    }
}

/// What only a phone's app provides to the page: it creates and restores its home, which on a
/// computer is a folder.
pub trait PhoneHost: Sync {
    /// The time of the last backup that was saved as a file or restored.
    fn last_backup_at(&self) -> Option<Timestamp>;

    /// Whether the messages that wait at relays have been fetched.
    fn collection(&self) -> Collection;

    /// What the browser reports about the app.
    fn browser(&self) -> BrowserInfo;

    /// Whether the person is notified while the app is closed.
    fn notifications(&self) -> Notifications;

    /// The hosts of the relays that will not notify her although she has asked for it.
    fn silent_relays(&self) -> Vec<String>;

    /// Stores her choice about notifications, and tells the relays. A yes counts only if she also
    /// gives it to her browser.
    fn set_notifications(&self, is_wanted: bool) -> BoxFuture<'_, Result<(), Failure>>;

    /// Makes a home without a passphrase, and starts its node.
    fn create_home(&self, name: String) -> BoxFuture<'_, Result<(), Failure>>;

    /// Works like [`Self::create_home`], but stores nothing until the person sends a form. So a
    /// phone on which she has only looked at a code can still take a backup or a move.
    fn create_home_for_look(&self, name: String) -> BoxFuture<'_, Result<(), Failure>>;

    /// Whether the home was made for a look, and is not stored yet.
    fn is_only_looking(&self) -> bool;

    /// Makes a home from a backup, and starts its node.
    fn restore_home(
        &self,
        backup: UnlockedBackup<Cursor<Bytes>>,
    ) -> BoxFuture<'_, Result<(), Failure>>;

    /// Takes a home from another device, and starts its node. After a failure it may be staged.
    fn move_in(&self, source: MoveSource) -> BoxFuture<'_, Result<(), Failure>>;

    /// The key to which the file of a move to this phone is sealed. The first call makes it.
    fn move_key(&self) -> BoxFuture<'_, Result<MoveKey, Failure>>;

    /// Whether a home has moved here, and does not run since its relay has not confirmed that.
    fn has_staged_home(&self) -> bool;

    /// Finishes the move of the staged home, and starts its node.
    fn start_staged_home(&self, confirmation: Confirmation) -> BoxFuture<'_, Result<(), Failure>>;

    /// Removes the home from the browser, and starts the app again at the screen `then`. Backups at
    /// relays stay, and no company is told.
    fn erase_home(&self, then: &str) -> BoxFuture<'_, Result<(), Failure>>;

    /// The home's 24 words, separated by spaces.
    fn words(&self) -> BoxFuture<'_, Result<Zeroizing<String>, Failure>>;

    /// Whether the person has said that she has her recovery sheet, or has restored with it.
    fn has_sheet(&self) -> bool;

    /// Records that the person has her recovery sheet.
    fn confirm_sheet(&self) -> BoxFuture<'_, Result<(), Failure>>;
}

/// Where a home that moves here comes from.
pub enum MoveSource {
    /// It waits at the relay of this code.
    Code(MoveCode),
    /// It is this file, which is sealed to the device's key.
    File(Bytes),
}

/// What a phone's browser says about the app.
#[derive(Default, Deserialize)]
pub struct BrowserInfo {
    /// The host that provides the app's files.
    pub host: String,
    /// The region in the browser's language, such as `FR`. It may be empty, or no country.
    pub region: String,
    /// Whether it has promised not to clear the app's storage by itself.
    pub is_lasting: bool,
    /// Whether a code has led to this tab. Its maker then chose the host.
    pub is_opened_by_code: bool,
    /// Whether this is a tab on an iPhone, whose storage is cleared after seven days without a
    /// visit.
    pub is_iphone_tab: bool,
    /// Whether this is the app on an iPhone's Home Screen, which shares no storage with its tabs.
    pub is_iphone_app: bool,
    /// Whether the app was opened from its icon, or has just been installed.
    pub is_installed: bool,
    /// Whether the browser lets the page offer to install it.
    pub can_install: bool,
    /// Whether the browser lets the app notify.
    pub permission: Permission,
}

/// A browser's permission to notify.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Permission {
    /// The browser has no Web Push, as in an iPhone's tab.
    #[default]
    Unsupported,
    /// The person has not been asked, or has not answered.
    Default,
    Granted,
    Denied,
}

/// Whether a phone notifies its person.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Notifications {
    /// Its browser can't.
    Unsupported,
    /// She has told her browser not to.
    Blocked,
    Off,
    On,
}

/// What one request learns from its session.
pub struct Visit {
    /// The token that each form must carry.
    pub token: String,
    /// The status message that the previous action left.
    pub flash: Option<Html>,
    /// The session needs the passphrase before it sees anything.
    pub needs_passphrase: bool,
}
