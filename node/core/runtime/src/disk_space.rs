//! Measures free disk space, and notifies the engine when it runs low.
//!
//! The last part of the disk is reserved for the owner. Otherwise a peer could fill it, and the
//! node could no longer revoke anything. On a phone, the disk is what the browser lets the app
//! store.

#[cfg(not(target_arch = "wasm32"))]
use std::path::Path;

#[cfg(not(target_arch = "wasm32"))]
use allod_platform::disk;
use allod_protocol::step::event::Event;

use crate::limits::{
    FULL_BELOW_BYTES, OWNER_RESERVE_DIVISOR, OWNER_RESERVE_MAX_BYTES, OWNER_RESERVE_MIN_BYTES,
    RESERVE_MAX_BYTES,
};

/// The size and free space of the disk that holds a home.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DiskSpace {
    /// The space that is available to this process.
    pub free_bytes: u64,
    pub total_bytes: u64,
}

impl DiskSpace {
    /// Measures the disk that holds this directory. Returns `None` if the system call fails.
    #[cfg(not(target_arch = "wasm32"))]
    #[must_use]
    pub fn measure(dir: &Path) -> Option<Self> {
        disk::free_and_whole_bytes(dir).map(|(free_bytes, whole_bytes)| Self {
            free_bytes,
            total_bytes: whole_bytes,
        })
    }

    /// Whether a file of `size_bytes` fits into `directory`. On the disk of `home` the owner's
    /// reserve must stay free too, because a node stops when its disk is full. A file system that
    /// reports no size, as many network ones do, counts as having room.
    #[cfg(not(target_arch = "wasm32"))]
    #[must_use]
    pub fn has_room_for(directory: &Path, size_bytes: u64, home: &Path) -> bool {
        let Some(space) = Self::measure(directory).filter(|space| space.total_bytes > 0) else {
            return true;
        };

        let reserved_bytes = if disk::is_same_disk(directory, home) {
            space.owner_reserve_bytes()
        } else {
            0
        };
        size_bytes.saturating_add(reserved_bytes) <= space.free_bytes
    }

    /// The free space that peers must leave to the owner, or 0 if the file system reports no size.
    #[must_use]
    pub fn owner_reserve_bytes(self) -> u64 {
        let share = self.total_bytes / OWNER_RESERVE_DIVISOR;
        if share == 0 {
            0
        } else {
            share.clamp(OWNER_RESERVE_MIN_BYTES, OWNER_RESERVE_MAX_BYTES)
        }
    }

    /// Whether less than [`Self::owner_reserve_bytes`] is free.
    #[must_use]
    pub fn is_low(self) -> bool {
        self.free_bytes < self.owner_reserve_bytes()
    }

    /// Whether so little is free that nothing new is saved.
    #[must_use]
    pub fn is_full(self) -> bool {
        self.free_bytes < FULL_BELOW_BYTES.min(self.total_bytes / 8)
    }

    /// The full size of the reserve file, which holds space so that the owner can still revoke on a
    /// full disk. It takes at most a quarter of a small disk.
    #[must_use]
    pub fn reserve_file_bytes(self) -> u64 {
        RESERVE_MAX_BYTES.min(self.total_bytes / 4)
    }
}

/// Tracks whether the engine knows that the disk is nearly full, or full.
pub struct DiskWatch {
    measure: Box<dyn Fn() -> Option<DiskSpace> + Send>,
    /// The state that was last reported to the engine.
    is_low: bool,
    is_full: bool,
}

impl DiskWatch {
    /// Measures the disk with `measure`. Unknown space counts as enough.
    #[must_use]
    pub fn new(measure: impl Fn() -> Option<DiskSpace> + Send + 'static) -> Self {
        Self {
            measure: Box::new(measure),
            is_low: false,
            is_full: false,
        }
    }

    /// Resets the state for a new engine, which assumes that there is enough space.
    pub fn reset(&mut self) {
        self.is_low = false;
        self.is_full = false;
    }

    /// Whether a shortage was reported. The disk must then be polled even while the node is idle.
    #[must_use]
    pub fn is_low(&self) -> bool {
        self.is_low
    }

    /// Measures the disk, and returns an event for each state that has changed.
    pub fn poll(&mut self) -> Vec<Event> {
        let space = (self.measure)();
        let is_short = space.is_some_and(DiskSpace::is_low);
        let is_full = space.is_some_and(DiskSpace::is_full);
        let free_bytes = space.map_or(0, |space| space.free_bytes);

        let mut events = Vec::new();
        if is_short != std::mem::replace(&mut self.is_low, is_short) {
            if is_short {
                tracing::warn!(
                    free_bytes,
                    "the disk is nearly full: each peer is held to a small quota"
                );
            } else {
                tracing::info!(free_bytes, "the disk has room again");
            }
            events.push(Event::DiskLow { is_low: is_short });
        }

        if is_full != std::mem::replace(&mut self.is_full, is_full) {
            if is_full {
                tracing::warn!(
                    free_bytes,
                    "the disk is full: nothing new is saved, and the reserve is for taking back"
                );
            }
            events.push(Event::DiskFull { is_full });
        }
        events
    }
}

#[cfg(test)]
mod tests {
    use std::sync::{
        Arc,
        atomic::{AtomicU64, Ordering::Relaxed},
    };

    use super::*;

    #[test]
    fn a_twentieth_of_the_disk_is_kept_within_bounds() {
        let space = |free_bytes, whole_bytes| DiskSpace {
            free_bytes,
            total_bytes: whole_bytes,
        };
        assert_eq!(
            space(0, 4 << 20).owner_reserve_bytes(),
            OWNER_RESERVE_MIN_BYTES
        );
        assert_eq!(space(0, 2 << 30).owner_reserve_bytes(), (2 << 30) / 20);
        assert_eq!(
            space(0, 1 << 40).owner_reserve_bytes(),
            OWNER_RESERVE_MAX_BYTES
        );
        assert!(!space(OWNER_RESERVE_MAX_BYTES, 1 << 40).is_low());
        assert!(space(OWNER_RESERVE_MAX_BYTES - 1, 1 << 40).is_low());
        assert!(!space(0, 0).is_low(), "a file system that tells no size");
    }

    #[test]
    fn each_engine_is_told_once() {
        let free = Arc::new(AtomicU64::new(1 << 39));
        let seen = Arc::clone(&free);
        let look = move || {
            Some(DiskSpace {
                free_bytes: seen.load(Relaxed),
                total_bytes: 1 << 40,
            })
        };
        let mut room = DiskWatch::new(look);
        let told = |room: &mut DiskWatch, free_bytes| {
            free.store(free_bytes, Relaxed);
            format!("{:?}", room.poll())
        };
        assert_eq!(told(&mut room, 1 << 39), "[]");
        assert_eq!(
            told(&mut room, FULL_BELOW_BYTES),
            "[DiskLow { is_low: true }]"
        );
        assert_eq!(
            told(&mut room, FULL_BELOW_BYTES - 1),
            "[DiskFull { is_full: true }]"
        );
        assert_eq!(told(&mut room, 1), "[]");

        room.reset();
        assert_eq!(
            told(&mut room, 1),
            "[DiskLow { is_low: true }, DiskFull { is_full: true }]"
        );
        assert_eq!(
            told(&mut room, 1 << 39),
            "[DiskLow { is_low: false }, DiskFull { is_full: false }]"
        );
        assert!(!room.is_low());
    }

    #[test]
    fn the_space_under_a_directory_is_told() {
        let outside = std::env::temp_dir();
        let space = DiskSpace::measure(&outside).unwrap();
        assert!(space.total_bytes > space.free_bytes && space.free_bytes > 0);
        assert_eq!(DiskSpace::measure(&outside.join("allod-nowhere")), None);
    }
}
