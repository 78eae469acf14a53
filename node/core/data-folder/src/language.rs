//! The language in which a computer's user wants to be spoken to.

use allod_text::lang::Lang;

/// The language of this process's environment, or else of the desktop.
#[must_use]
pub fn of_system() -> Lang {
    Lang::from_environment(|name| match std::env::var(name) {
        Ok(value) if !value.is_empty() => Some(value),
        _ if name == "LANG" => allod_platform::desktop::language(),
        _ => None,
    })
}
