//! Caches what screens compute from all payments, for as long as the books last.

use std::{
    any::Any,
    sync::{Arc, Mutex},
};

use allod_platform::locked;

use crate::Books;

/// At most one value of each type.
#[derive(Default)]
pub(super) struct DerivedCache(Mutex<Vec<Arc<dyn Any + Send + Sync>>>);

impl Books {
    /// Returns the value of this type that was derived from these books, and calls `derive` if
    /// there is none yet.
    pub fn get_or_derive<T: Any + Send + Sync>(&self, derive: impl FnOnce(&Self) -> T) -> Arc<T> {
        let cached = locked(&self.derived_cache.0)
            .iter()
            .find_map(|value| Arc::clone(value).downcast().ok());
        if let Some(value) = cached {
            return value;
        }

        // The lock is free meanwhile, so that one value can be derived from another.
        let value = Arc::new(derive(self));
        let mut cache = locked(&self.derived_cache.0);
        cache.retain(|other| !other.is::<T>());
        cache.push(value.clone());
        value
    }
}
