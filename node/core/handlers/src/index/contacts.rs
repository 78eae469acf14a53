//! A company's index of its contacts, as its handlers use it.

use allod_search::contacts::{Contact, ContactIndex, RecordKey, load_contacts};
use tokio::sync::{Mutex, OwnedMutexGuard};

use crate::server::{Api, Reply};

/// Even a screen waits until this many customers or records are read, so that a small company never
/// sees a partial answer.
pub const SCREEN_WAITS_FOR: usize = 1_000;
/// The records that are read in one step.
const RECORDS_PER_STEP: usize = 250;

/// How long a request waits while a large company is being read.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Wait {
    /// Until all is read.
    ForAll,
    /// Briefly, so that the answer may be partial.
    ForScreen,
}

impl Wait {
    /// The choice that a request makes with its parameter `so_far`.
    #[must_use]
    pub const fn from_so_far(so_far: bool) -> Self {
        if so_far {
            Self::ForScreen
        } else {
            Self::ForAll
        }
    }

    /// Whether it is over for an index that is being filled, and has read this much so far.
    #[must_use]
    pub fn is_over(self, so_far: Option<usize>) -> bool {
        self == Self::ForScreen && so_far >= Some(SCREEN_WAITS_FOR)
    }
}

/// Brings the index up to date, and locks it. The lock is released after each step, so that others
/// get their turn.
///
/// # Errors
/// If the node is locked.
pub async fn lock(api: &Api, wait: Wait) -> Reply<OwnedMutexGuard<ContactIndex>> {
    let changes = &api.host.event_buffer.changes;
    loop {
        let mut index = api.state::<Mutex<ContactIndex>>().lock_owned().await;
        if wait.is_over(index.filled_so_far()) || index.advance(&**api.system(), changes).await? {
            return Ok(index);
        }
    }
}

/// Finds records in the complete index, on a thread that may block, and reads them.
///
/// # Errors
/// If the node is locked.
pub async fn find(
    api: &Api,
    search: impl FnOnce(&ContactIndex) -> Vec<RecordKey> + Send + 'static,
) -> Reply<Vec<Contact>> {
    let index = lock(api, Wait::ForAll).await?;
    let keys = api.system().run_blocking(move || Ok(search(&index)));
    load(api, &keys.await?).await
}

/// Reads the records that the index has found.
///
/// # Errors
/// If the node is locked.
pub async fn load(api: &Api, keys: &[RecordKey]) -> Reply<Vec<Contact>> {
    let mut contacts = Vec::new();
    for keys in keys.chunks(RECORDS_PER_STEP) {
        let keys = keys.to_vec();
        contacts.extend(api.step(move |tx| Ok(load_contacts(tx, &keys)?)).await?);
    }
    Ok(contacts)
}

/// Drops the index. The engine must be locked already, or it could be filled again.
pub async fn wipe(api: &Api) {
    *api.state::<Mutex<ContactIndex>>().lock().await = ContactIndex::default();
}
