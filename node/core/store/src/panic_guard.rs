//! Catches panics of the store engines, and keeps a failed engine from being used again.
//!
//! The engines assert on their files, so damage shows as a panic on our thread or one of theirs.
//! [`PanicGuard`] turns it into a [`StoreFault`] and returns the first fault for all later calls,
//! since the engine's memory may no longer match the disk. Panic messages may quote rows, so the
//! fault names only the source location.

use std::{
    cell::{Cell, OnceCell, RefCell},
    panic::{self, AssertUnwindSafe},
    sync::Once,
    thread,
};

use allod_protocol::step::store::StoreFault;

thread_local! {
    /// Whether this thread is in a call to an engine.
    static IS_IN_ENGINE: Cell<bool> = const { Cell::new(false) };
    /// The file and line of the engine's last panic on this thread.
    static PANIC_LOCATION: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// The prefix of sled's thread names.
const SLED_THREAD_PREFIX: &str = "sled-";

/// An engine's first fault, if any. All calls into the engine go through this.
#[derive(Debug, Default)]
pub(super) struct PanicGuard {
    fault: OnceCell<StoreFault>,
}

impl PanicGuard {
    /// Runs `call` unless an earlier one failed.
    pub(super) fn run<T>(
        &self,
        call: impl FnOnce() -> Result<T, StoreFault>,
    ) -> Result<T, StoreFault> {
        if let Some(fault) = self.fault.get() {
            return Err(fault.clone());
        }
        catch_panic(call).inspect_err(|fault| {
            let _ = self.fault.set(fault.clone());
        })
    }

    pub(super) fn has_failed(&self) -> bool {
        self.fault.get().is_some()
    }
}

/// Runs `call`, and reports a panic as damage without printing it.
pub(super) fn catch_panic<T>(
    call: impl FnOnce() -> Result<T, StoreFault>,
) -> Result<T, StoreFault> {
    install_panic_hook();
    let was_in_engine = IS_IN_ENGINE.replace(true);
    PANIC_LOCATION.take();
    let result = panic::catch_unwind(AssertUnwindSafe(call));
    IS_IN_ENGINE.set(was_in_engine);

    result.unwrap_or_else(|_| {
        let location = PANIC_LOCATION
            .take()
            .unwrap_or_else(|| "an unknown place".to_owned());
        Err(StoreFault::Damaged {
            detail: format!("the engine gave up at {location}"),
        })
    })
}

/// Installs a panic hook, once, that silences the engines and passes other panics on.
fn install_panic_hook() {
    static INSTALLED: Once = Once::new();
    INSTALLED.call_once(|| {
        let previous_hook = panic::take_hook();
        panic::set_hook(Box::new(move |info| {
            let is_engine_thread = thread::current()
                .name()
                .is_some_and(|name| name.starts_with(SLED_THREAD_PREFIX));
            if !is_engine_thread && !IS_IN_ENGINE.get() {
                return previous_hook(info);
            }

            PANIC_LOCATION.replace(info.location().map(|location| {
                let file = location
                    .file()
                    .rsplit(['/', '\\'])
                    .next()
                    .unwrap_or_default();
                format!("{file}:{}", location.line())
            }));
        }));
    });
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_panic_becomes_damage_that_names_the_place_and_not_the_words() {
        let fault = catch_panic::<()>(|| panic!("a secret word")).unwrap_err();
        let StoreFault::Damaged { detail } = fault else {
            panic!("{fault:?}")
        };
        assert!(detail.contains("panic_guard.rs:"), "{detail}");
        assert!(!detail.contains("secret"), "{detail}");
    }

    #[test]
    fn after_one_fault_nothing_else_is_answered() {
        let health = PanicGuard::default();
        assert_eq!(health.run(|| Ok(1)), Ok(1));
        assert_eq!(
            health.run::<u8>(|| Err(StoreFault::Full)),
            Err(StoreFault::Full)
        );
        assert!(health.has_failed());
        assert_eq!(health.run(|| Ok(1)), Err(StoreFault::Full));
    }
}
