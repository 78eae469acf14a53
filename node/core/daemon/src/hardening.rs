//! Hardens the process before it touches a secret.
//!
//! This disables core dumps and tracing, locks memory if permitted, sets a private umask, raises
//! the limit of open files, and hides panic messages.

use std::{env, panic, process};

use allod_data_folder::clock;
use allod_platform::process::{allow_files, lock_memory, map_large_buffers, protect_memory};
use allod_runtime::{
    failure::{Failure, NodeRefusal},
    limits::{FILES_MIN, FILES_WANTED},
};

/// TLS libraries write the secrets of every connection to the file that this variable names.
const KEY_LOG: &str = "SSLKEYLOGFILE";

/// Hardens the process, and must be called first.
///
/// # Errors
/// `NodeRefusal::SecretsWouldBeLogged` if TLS key logging is on, and `NodeRefusal::TooFewFiles` if
/// too few files may be opened. It also fails if the system won't protect the process's memory.
pub fn harden() -> Result<(), Failure> {
    refuse_key_log(env::var_os(KEY_LOG).is_some())?;
    protect_memory().map_err(|what| NodeRefusal::Internal {
        what: what.to_owned(),
    })?;
    lock_memory();
    map_large_buffers();

    // A node without file descriptors is unreachable.
    if let Some(allowed) = allow_files(FILES_WANTED).filter(|allowed| *allowed < FILES_MIN) {
        return Err(NodeRefusal::TooFewFiles {
            allowed,
            least: FILES_MIN,
        }
        .into());
    }

    panic::set_hook(Box::new(log_panic));
    Ok(())
}

/// The panic hook, which logs where the panic happened. If the clock is before 1970, it ends the
/// process instead.
fn log_panic(panic: &panic::PanicHookInfo<'_>) {
    if let Err(failure) = clock::require_after_1970() {
        // TLS and other libraries panic before the daemon notices such a clock. Acknowledged
        // writes are already durable.
        tracing::error!(
            id = failure.id,
            "the clock shows a time before 1970, and the node ends at once"
        );
        process::exit(1);
    }

    // Only the location is logged, since the message may contain a value.
    let location = match panic.location() {
        Some(location) => format!("{}:{}", location.file(), location.line()),
        None => "?".to_owned(),
    };
    tracing::error!(place = location.as_str(), "a step of this program failed");
}

/// Refuses to run if the variable `SSLKEYLOGFILE` is set, since TLS secrets would be written to a
/// file.
fn refuse_key_log(is_set: bool) -> Result<(), Failure> {
    if is_set {
        Err(NodeRefusal::SecretsWouldBeLogged {}.into())
    } else {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use allod_platform::isolation::{is_alone, passes_alone};

    use super::*;

    #[test]
    fn a_key_log_is_refused() {
        assert_eq!(
            refuse_key_log(true).unwrap_err().id,
            "node-secrets-would-be-logged"
        );
        assert!(refuse_key_log(false).is_ok());
    }

    #[test]
    fn a_panic_is_logged_with_its_place_and_without_its_words() {
        if is_alone() {
            allod_data_folder::logging::start();
            harden().unwrap();
            let _ = panic::catch_unwind(|| panic!("the value is {}", "canary"));
            return;
        }

        let child = passes_alone(
            ":",
            "hardening::tests::a_panic_is_logged_with_its_place_and_without_its_words",
        );
        let log = String::from_utf8_lossy(&child.stderr).into_owned()
            + &String::from_utf8_lossy(&child.stdout);
        assert!(
            log.contains("a step of this program failed") && log.contains("hardening.rs:"),
            "{log}"
        );
        assert!(!log.contains("canary"), "{log}");
    }
}
