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
    FULL_BELOW_BYTES, RESERVE_MAX_BYTES, ROOM_KEPT_MAX_BYTES, ROOM_KEPT_MIN_BYTES, ROOM_KEPT_SHARE,
};

/// The size and free space of the disk that holds a home.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Space {
    /// The space that is available to this process.
    pub free_bytes: u64,
    pub whole_bytes: u64,
}

impl Space {
    /// Measures the disk that holds this directory. Returns `None` if the system call fails.
    #[cfg(not(target_arch = "wasm32"))]
    #[must_use]
    pub fn under(dir: &Path) -> Option<Self> {
        disk::free_and_whole_bytes(dir).map(|(free_bytes, whole_bytes)| Self {
            free_bytes,
            whole_bytes,
        })
    }

    /// Whether a file fits into a directory. On the home's own disk the reserve must stay free,
    /// because a node stops when its disk is full. Many network file systems report no size, and
    /// there only the write can fail.
    #[cfg(not(target_arch = "wasm32"))]
    #[must_use]
    pub fn fits(directory: &Path, size_bytes: u64, home: &Path) -> bool {
        let Some(space) = Self::under(directory).filter(|space| space.whole_bytes > 0) else {
            return true;
        };

        let reserved_bytes = if disk::is_same(directory, home) {
            space.kept_bytes()
        } else {
            0
        };
        size_bytes.saturating_add(reserved_bytes) <= space.free_bytes
    }

    /// The free space that peers must leave to the owner, or 0 if the file system reports no size.
    #[must_use]
    pub fn kept_bytes(self) -> u64 {
        let share = self.whole_bytes / ROOM_KEPT_SHARE;
        if share == 0 {
            0
        } else {
            share.clamp(ROOM_KEPT_MIN_BYTES, ROOM_KEPT_MAX_BYTES)
        }
    }

    /// Whether less than [`Self::kept_bytes`] is free.
    #[must_use]
    pub fn is_short(self) -> bool {
        self.free_bytes < self.kept_bytes()
    }

    /// Whether so little is free that nothing new is saved.
    #[must_use]
    pub fn is_full(self) -> bool {
        self.free_bytes < FULL_BELOW_BYTES.min(self.whole_bytes / 8)
    }

    /// The size of a complete reserve file on this disk.
    #[must_use]
    pub fn reserve_bytes(self) -> u64 {
        RESERVE_MAX_BYTES.min(self.whole_bytes / 4)
    }
}

/// Tracks whether the engine knows that the disk is nearly full, or full.
pub struct DiskWatch {
    look: Box<dyn Fn() -> Option<Space> + Send>,
    /// The state that was last reported to the engine.
    is_short: bool,
    is_full: bool,
}

impl DiskWatch {
    /// Measures the disk with `measure`. Unknown space counts as enough.
    #[must_use]
    pub fn new(measure: impl Fn() -> Option<Space> + Send + 'static) -> Self {
        Self {
            look: Box::new(measure),
            is_short: false,
            is_full: false,
        }
    }

    /// Resets the state for a new engine, which assumes that there is enough space.
    pub fn begin(&mut self) {
        self.is_short = false;
        self.is_full = false;
    }

    /// Whether a shortage was reported. The disk must then be polled even while the node is idle.
    #[must_use]
    pub fn is_short(&self) -> bool {
        self.is_short
    }

    /// Measures the disk, and returns an event for each state that has changed.
    pub fn news(&mut self) -> Vec<Event> {
        let space = (self.look)();
        let is_short = space.is_some_and(Space::is_short);
        let is_full = space.is_some_and(Space::is_full);
        let free_bytes = space.map_or(0, |space| space.free_bytes);

        let mut events = Vec::new();
        if is_short != std::mem::replace(&mut self.is_short, is_short) {
            if is_short {
                tracing::warn!(
                    free_bytes,
                    "the disk is nearly full: each peer is held to a small quota"
                );
            } else {
                tracing::info!(free_bytes, "the disk has room again");
            }
            events.push(Event::Room { is_short });
        }

        if is_full != std::mem::replace(&mut self.is_full, is_full) {
            if is_full {
                tracing::warn!(
                    free_bytes,
                    "the disk is full: nothing new is saved, and the reserve is for taking back"
                );
            }
            events.push(Event::Full { is_full });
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
        let space = |free_bytes, whole_bytes| Space {
            free_bytes,
            whole_bytes,
        };
        assert_eq!(space(0, 4 << 20).kept_bytes(), ROOM_KEPT_MIN_BYTES);
        assert_eq!(space(0, 2 << 30).kept_bytes(), (2 << 30) / 20);
        assert_eq!(space(0, 1 << 40).kept_bytes(), ROOM_KEPT_MAX_BYTES);
        assert!(!space(ROOM_KEPT_MAX_BYTES, 1 << 40).is_short());
        assert!(space(ROOM_KEPT_MAX_BYTES - 1, 1 << 40).is_short());
        assert!(!space(0, 0).is_short(), "a file system that tells no size");
    }

    #[test]
    fn each_engine_is_told_once() {
        let free = Arc::new(AtomicU64::new(1 << 39));
        let seen = Arc::clone(&free);
        let look = move || {
            Some(Space {
                free_bytes: seen.load(Relaxed),
                whole_bytes: 1 << 40,
            })
        };
        let mut room = DiskWatch::new(look);
        let told = |room: &mut DiskWatch, free_bytes| {
            free.store(free_bytes, Relaxed);
            format!("{:?}", room.news())
        };
        assert_eq!(told(&mut room, 1 << 39), "[]");
        assert_eq!(
            told(&mut room, FULL_BELOW_BYTES),
            "[Room { is_short: true }]"
        );
        assert_eq!(
            told(&mut room, FULL_BELOW_BYTES - 1),
            "[Full { is_full: true }]"
        );
        assert_eq!(told(&mut room, 1), "[]");

        room.begin();
        assert_eq!(
            told(&mut room, 1),
            "[Room { is_short: true }, Full { is_full: true }]"
        );
        assert_eq!(
            told(&mut room, 1 << 39),
            "[Room { is_short: false }, Full { is_full: false }]"
        );
        assert!(!room.is_short());
    }

    #[test]
    fn the_space_under_a_directory_is_told() {
        let outside = std::env::temp_dir();
        let space = Space::under(&outside).unwrap();
        assert!(space.whole_bytes > space.free_bytes && space.free_bytes > 0);
        assert_eq!(Space::under(&outside.join("allod-nowhere")), None);
    }
}
