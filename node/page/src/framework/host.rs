//! What the page needs of the program that serves it.

use std::{any::Any, io::Cursor};

use allod_core::{failure::Failure, restore::UnlockedBackup};
use allod_messages::Lang;
use allod_platform::sandbox::Stopped;
use allod_protocol::model::time::Timestamp;
use axum::{body::Bytes, http::HeaderMap};
use futures::future::BoxFuture;
use maud::Markup;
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
    fn set_flash(&self, headers: &HeaderMap, message: Markup);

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

    /// The number of this node's shard and of all shards, unless it is known to be the only one.
    fn shard_numbers_if_several(&self) -> Option<(u8, Vec<u8>)>;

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

    /// What the browser reports about the app.
    fn browser(&self) -> BrowserInfo;

    /// Makes a home without a passphrase, and starts its node.
    fn create_home(&self, name: String) -> BoxFuture<'_, Result<(), Failure>>;

    /// Makes a home from a backup, and starts its node.
    fn restore_home(
        &self,
        backup: UnlockedBackup<Cursor<Bytes>>,
    ) -> BoxFuture<'_, Result<(), Failure>>;

    /// The 24 words, until the person has shown that she has written them down.
    fn unconfirmed_words(&self) -> BoxFuture<'_, Result<Option<Zeroizing<String>>, Failure>>;

    /// Records that the person has written the 24 words down.
    fn confirm_words(&self) -> BoxFuture<'_, Result<(), Failure>>;
}

/// What a phone's browser says about the app.
#[derive(Default, Deserialize)]
pub struct BrowserInfo {
    /// The host that provides the app's files.
    pub host: String,
    /// Whether it has promised not to clear the app's storage by itself.
    pub is_lasting: bool,
    /// Whether this is a tab on an iPhone, whose storage is cleared after seven days without a
    /// visit.
    pub is_iphone_tab: bool,
}

/// What one request learns from its session.
pub struct Visit {
    /// The token that each form must carry.
    pub token: String,
    /// The status message that the previous action left.
    pub flash: Option<Markup>,
    /// The session needs the passphrase before it sees anything.
    pub needs_passphrase: bool,
}
