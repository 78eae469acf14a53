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
    pub(crate) fn watch(&self, names: Vec<BoxName>) -> Watch {
        let woken = Arc::<Notify>::default();
        let mut all = locked(&self.0);
        names
            .iter()
            .for_each(|name| all.entry(*name).or_default().push(Arc::clone(&woken)));
        Watch {
            watchers: self.clone(),
            names,
            woken,
        }
    }

    /// This may come before the commit, since the reads that it causes run on the same thread
    /// afterwards.
    pub(super) fn wake(&self, name: BoxName) {
        locked(&self.0)
            .get(&name)
            .into_iter()
            .flatten()
            .for_each(|woken| woken.notify_one());
    }
}

impl Drop for Watch {
    fn drop(&mut self) {
        let mut all = locked(&self.watchers.0);
        for name in &self.names {
            let Some(waiting) = all.get_mut(name) else {
                continue;
            };
            waiting.retain(|other| !Arc::ptr_eq(other, &self.woken));
            if waiting.is_empty() {
                all.remove(name);
            }
        }
    }
}
