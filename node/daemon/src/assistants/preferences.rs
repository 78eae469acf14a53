//! What the person chose on the page, as far as assistants depend on it.

use std::sync::{Arc, OnceLock};

use allod_app::server::Api;
use allod_messages::locale::Locale;

/// The person's choices as they are at the time of the call.
pub trait Preferences: Send + Sync {
    /// The language in which summaries are written.
    fn locale(&self) -> Locale;

    /// Whether the keyring opens this home.
    fn uses_keyring(&self) -> bool;
}

type Supplied = OnceLock<Arc<dyn Preferences>>;

/// Sets where the choices are read. Call it before any route or task runs.
pub fn supply(api: &Api, preferences: Arc<dyn Preferences>) {
    api.kept::<Supplied>().get_or_init(|| preferences);
}

pub fn of(api: &Api) -> Arc<dyn Preferences> {
    api.kept::<Supplied>().get().cloned().expect("`control::router` supplies them before any route runs")
}
