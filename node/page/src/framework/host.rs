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

/// The program that serves the page. It keeps the language and the sessions, which it finds by a
/// request's headers.
pub trait Host: Any + Send + Sync {
    fn lang(&self) -> Lang;

    /// Changes the language, and saves it.
    fn speak(&self, lang: Lang);

    /// Finds a request's session. Unless it is a refresh, the request counts as a click and takes
    /// the status message.
    fn visit(&self, headers: &HeaderMap, is_refresh: bool) -> Option<Visit>;

    /// Whether these headers carry a session that needs no passphrase now. This does not count as a
    /// click.
    fn is_known(&self, headers: &HeaderMap) -> bool;

    /// Stores a status message for the session's next screen.
    fn say_next(&self, headers: &HeaderMap, said: Markup);

    /// Unlocks the session after the passphrase was accepted.
    fn wake(&self, headers: &HeaderMap);

    /// Drops the pending status messages, and forgets which sessions gave the passphrase.
    fn forget(&self);

    /// Whether there is no home yet.
    fn is_first_visit(&self) -> bool;

    /// Whether the home has a passphrase. This only chooses what a form shows: the node checks what
    /// is sent.
    fn is_protected(&self) -> bool;

    /// Whether each session must give the passphrase, because an assistant is connected.
    fn is_guarded(&self) -> bool;

    /// Whether the vault is in PostgreSQL, where it has no passphrase and can't be locked.
    fn is_of_shard(&self) -> bool;

    /// The number of this node's shard and of all shards, unless it is known to be the only one.
    fn several_shards(&self) -> Option<(u8, Vec<u8>)>;

    /// Reads the QR code in a picture, which a stranger may have made.
    fn scan(&self, picture: Bytes) -> BoxFuture<'static, Result<Option<String>, Stopped>>;

    /// Whether the node is a demo's, which contacts nobody and whose home is removed at its end.
    fn is_demo(&self) -> bool {
        false
    }

    /// What only a phone's app does, if this is one.
    fn phone(&self) -> Option<&dyn PhoneHost> {
        None
    }
}

/// The part of a phone's app that makes its home, which on a computer is done in a folder.
pub trait PhoneHost: Sync {
    /// The time of the last backup that was saved as a file or restored.
    fn last_copy(&self) -> Option<Timestamp>;

    fn browser(&self) -> Browser;

    /// Makes a home without a passphrase, and starts its node.
    fn create(&self, name: String) -> BoxFuture<'_, Result<(), Failure>>;

    /// Makes a home from a backup, and starts its node.
    fn restore(&self, backup: UnlockedBackup<Cursor<Bytes>>) -> BoxFuture<'_, Result<(), Failure>>;

    /// The 24 words, until the person has shown that she has written them down.
    fn unconfirmed_words(&self) -> BoxFuture<'_, Result<Option<Zeroizing<String>>, Failure>>;

    fn confirm_words(&self) -> BoxFuture<'_, Result<(), Failure>>;
}

/// What a phone's browser says about the app.
#[derive(Default, Deserialize)]
pub struct Browser {
    /// The host that provides the app's files.
    pub host: String,
    /// Whether it has promised not to clear the app's storage by itself.
    pub is_lasting: bool,
    /// Whether this is a tab on an iPhone, whose storage is cleared after seven days without a
    /// visit.
    pub is_iphone_tab: bool,
}

/// What a request's session knows.
pub struct Visit {
    /// The token that each form must carry.
    pub token: String,
    pub said: Option<Markup>,
    /// The session needs the passphrase before it sees anything.
    pub is_asleep: bool,
}
