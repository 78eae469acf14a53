//! Wakes the reads that wait for a box.

use std::{
    collections::HashMap,
    sync::{Arc, Mutex},
};

use allod_platform::locked;
use allod_protocol::model::market::BoxName;
use tokio::sync::Notify;

/// The reads that wait, by the boxes that they watch.
#[derive(Clone, Default)]
pub(crate) struct Watchers(Arc<Mutex<HashMap<BoxName, Vec<Arc<Notify>>>>>);

/// One waiting read. Dropping it ends the watching.
pub(crate) struct Watch {
    watchers: Watchers,
    names: Vec<BoxName>,
    pub(crate) woken: Arc<Notify>,
}

impl Watchers {
    /// Registers a read that waits for any of these boxes.
    pub(crate) fn watch(&self, names: Vec<BoxName>) -> Watch {
        let woken = Arc::<Notify>::default();
        let mut by_box = locked(&self.0);
        for name in &names {
            by_box.entry(*name).or_default().push(Arc::clone(&woken));
        }

        Watch {
            watchers: self.clone(),
            names,
            woken,
        }
    }

    /// Wakes the reads that wait for a box. This may come before the commit, since those reads run
    /// on the same thread afterwards.
    pub(super) fn wake(&self, name: BoxName) {
        let by_box = locked(&self.0);
        for woken in by_box.get(&name).into_iter().flatten() {
            woken.notify_one();
        }
    }
}

impl Drop for Watch {
    fn drop(&mut self) {
        let mut by_box = locked(&self.watchers.0);
        for name in &self.names {
            let Some(waiting) = by_box.get_mut(name) else {
                continue;
            };
            waiting.retain(|other| !Arc::ptr_eq(other, &self.woken));
            if waiting.is_empty() {
                by_box.remove(name);
            }
        }
    }
}
