//! What the person chose on the page, as far as assistants depend on it.

use std::sync::Arc;

use allod_handlers::server::Api;
use allod_messages::locale::Locale;

/// The person's settings on the page, read anew at each call.
pub trait Preferences: Send + Sync {
    /// The language in which summaries are written.
    fn locale(&self) -> Locale;

    /// Whether the system's keyring holds the passphrase of this home.
    fn uses_keyring(&self) -> bool;
}

/// The preferences that the program has put among the API's extensions.
pub fn from_api(api: &Api) -> &Arc<dyn Preferences> {
    api.extension()
        .expect("`control::build_router` makes the API with them")
}
