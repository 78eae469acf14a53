//! Caches what a module derives from the records, and drops it only for a change that it would show.

use std::{any::Any, sync::Arc};

use super::{Index, encoding::EncodedRecord};

/// Something that is costly to derive from the records. The index holds it, so that both leave
/// memory together.
pub trait Derived: Any + Send + Sync {
    /// Whether it would differ if the record `old` of this kind were replaced by `new`. `None`
    /// stands for no record.
    fn is_affected_by(
        &self,
        kind: &str,
        old: Option<EncodedRecord<'_>>,
        new: Option<EncodedRecord<'_>>,
    ) -> bool;
}

pub(super) struct Cached {
    value: Arc<dyn Derived>,
    pub is_stale: bool,
}

impl Cached {
    pub fn note_change(
        &mut self,
        kind: &str,
        old: Option<EncodedRecord<'_>>,
        new: Option<EncodedRecord<'_>>,
    ) {
        self.is_stale = self.is_stale || self.value.is_affected_by(kind, old, new);
    }

    fn downcast<T: Derived>(&self) -> Option<Arc<T>> {
        let value: Arc<dyn Any + Send + Sync> = self.value.clone();
        value.downcast().ok()
    }
}

impl Index {
    /// The cached value of this type, unless a change has affected it.
    #[must_use]
    pub fn derived<T: Derived>(&self) -> Option<Arc<T>> {
        let mut current = self.derived.iter().filter(|cached| !cached.is_stale);
        current.find_map(Cached::downcast)
    }

    /// Caches a value in place of the last one of its type.
    pub fn cache<T: Derived>(&mut self, value: Arc<T>) {
        self.derived
            .retain(|cached| cached.downcast::<T>().is_none());
        self.derived.push(Cached {
            value,
            is_stale: false,
        });
    }
}
