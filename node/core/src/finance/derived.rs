//! Caches what screens compute from all payments, for as long as the books last.

use std::{
    any::Any,
    sync::{Arc, Mutex},
};

use super::Books;
use crate::system::locked;

/// At most one value of each type.
#[derive(Default)]
pub(super) struct Derived(Mutex<Vec<Arc<dyn Any + Send + Sync>>>);

impl Books {
    /// Returns the value of this type that was derived from these books, and calls `derive` if
    /// there is none yet.
    pub fn derived<T: Any + Send + Sync>(&self, derive: impl FnOnce(&Self) -> T) -> Arc<T> {
        let all = || locked(&self.derived.0);
        let known = all()
            .iter()
            .find_map(|value| Arc::clone(value).downcast().ok());
        known.unwrap_or_else(|| {
            // The lock is free meanwhile, so that one value can be derived from another.
            let value = Arc::new(derive(self));
            let mut all = all();
            all.retain(|other| !other.is::<T>());
            all.push(value.clone());
            value
        })
    }
}
