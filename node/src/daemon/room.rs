//! Free disk space. The last part is reserved for the owner. Otherwise a peer could fill the disk, and the node could no longer revoke
//! anything.

use std::path::Path;

use super::limits::{ROOM_KEPT_MAX_BYTES, ROOM_KEPT_MIN_BYTES, ROOM_KEPT_SHARE};

/// The disk under a home.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Space {
    /// The space that is available to this process.
    pub free_bytes: u64,
    pub whole_bytes: u64,
}

impl Space {
    /// The space under this directory; `None` if the system does not tell.
    #[must_use]
    pub fn under(dir: &Path) -> Option<Self> {
        rustix::fs::statvfs(dir).ok().map(Self::told)
    }

    fn told(told: rustix::fs::StatVfs) -> Self {
        let bytes = |blocks: u64| blocks.saturating_mul(told.f_frsize);
        // Not `f_bfree`: some file systems keep a twentieth for root.
        Self { free_bytes: bytes(told.f_bavail), whole_bytes: bytes(told.f_blocks) }
    }

    /// The owner's reserve, or 0 if the file system reports no size.
    #[must_use]
    pub fn kept_bytes(self) -> u64 {
        let share = self.whole_bytes / ROOM_KEPT_SHARE;
        if share == 0 { 0 } else { share.clamp(ROOM_KEPT_MIN_BYTES, ROOM_KEPT_MAX_BYTES) }
    }

    /// Whether less than the reserve is free.
    #[must_use]
    pub fn is_short(self) -> bool {
        self.free_bytes < self.kept_bytes()
    }
}

/// Tracks whether the engine knows that the disk is nearly full.
pub struct DiskWatch {
    look: Box<dyn Fn() -> Option<Space> + Send>,
    /// The state that was last reported to the engine.
    is_short: bool,
}

impl DiskWatch {
    /// Measures the disk with `look`. Unknown space counts as enough.
    #[must_use]
    pub fn new(look: impl Fn() -> Option<Space> + Send + 'static) -> Self {
        Self { look: Box::new(look), is_short: false }
    }

    /// Resets the state for a new engine, which assumes that there is enough space.
    pub fn begin(&mut self) {
        self.is_short = false;
    }

    /// Whether a shortage was reported. The disk must then be polled even while the node is idle.
    #[must_use]
    pub fn is_short(&self) -> bool {
        self.is_short
    }

    /// Measures the disk, and returns whether space is short if that has changed.
    pub fn news(&mut self) -> Option<bool> {
        let space = (self.look)();
        let is_short = space.is_some_and(Space::is_short);
        if is_short == self.is_short {
            return None;
        }
        self.is_short = is_short;
        let free_bytes = space.map_or(0, |space| space.free_bytes);
        if is_short {
            tracing::warn!(free_bytes, "the disk is nearly full: each peer is held to a small quota");
        } else {
            tracing::info!(free_bytes, "the disk has room again");
        }
        Some(is_short)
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
        let space = |free_bytes, whole_bytes| Space { free_bytes, whole_bytes };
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
        let look = move || Some(Space { free_bytes: seen.load(Relaxed), whole_bytes: 1 << 40 });
        let mut room = DiskWatch::new(look);
        assert_eq!(room.news(), None);
        free.store(1, Relaxed);
        assert_eq!((room.news(), room.news()), (Some(true), None));
        room.begin();
        assert_eq!(room.news(), Some(true));
        free.store(1 << 39, Relaxed);
        assert_eq!((room.news(), room.is_short()), (Some(false), false));
    }

    #[test]
    fn the_space_under_a_directory_is_told() {
        let outside = tempfile::tempdir().unwrap();
        let space = Space::under(outside.path()).unwrap();
        assert!(space.whole_bytes > space.free_bytes && space.free_bytes > 0);
        assert_eq!(Space::under(&outside.path().join("nowhere")), None);
        let mut told = rustix::fs::statvfs(outside.path()).unwrap();
        (told.f_frsize, told.f_blocks, told.f_bfree, told.f_bavail) = (512, 100, 7, 2);
        assert_eq!(Space::told(told), Space { free_bytes: 1_024, whole_bytes: 51_200 }, "what is root's is not free");
    }
}
