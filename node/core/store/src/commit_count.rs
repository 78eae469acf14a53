//! A lower bound on the number of commits, kept outside the engine's files.
//!
//! After an unclean shutdown an engine takes the first unreadable record for the end of its log.
//! Damage then looks like an earlier state, which may lack a revocation. So each durable commit is
//! also counted here, in place and without a sync. After a power cut the count may be behind the
//! engine, but never ahead. An engine that opens with fewer commits is damaged.
//!
//! Writes alternate between two slots, so a torn write leaves one intact. An inconsistent slot is
//! ignored.

use std::{
    fs::{self, File},
    io,
    path::Path,
};

use allod_platform::file::{self, Positioned};

const FILE: &str = "commits";
/// A slot holds the count and its bitwise complement.
const SLOT_BYTES: usize = 16;

/// The open file of the commit count.
#[derive(Debug)]
pub(super) struct CommitCount {
    file: File,
    lower_bound: u64,
}

impl CommitCount {
    /// Opens or creates the count in `dir`. The caller syncs the directory.
    pub(super) fn open(dir: &Path) -> io::Result<Self> {
        let path = dir.join(FILE);
        let content = read_file(dir)?;
        let at_least = highest_count(&content);
        let file = file::private().open(&path)?;
        if content.len() != 2 * SLOT_BYTES {
            // The space is allocated now, since the disk may be full later.
            file.set_len(0)?;
            file.write_all_at(&[encode_slot(at_least), encode_slot(at_least)].concat(), 0)?;
            file.sync_all()?;
        }
        Ok(Self {
            file,
            lower_bound: at_least,
        })
    }

    /// A lower bound on the number of commits at the time of opening.
    pub(super) fn lower_bound(&self) -> u64 {
        self.lower_bound
    }

    /// Records the number of commits. The last of them must be durable.
    pub(super) fn record(&self, commits: u64) -> io::Result<()> {
        self.file
            .write_all_at(&encode_slot(commits), (commits % 2) * SLOT_BYTES as u64)
    }
}

/// Whether it is certain that no commit was ever counted in `dir`. A damaged count does not prove
/// that.
pub(super) fn is_certainly_zero(dir: &Path) -> io::Result<bool> {
    // After a crash the file may be short, or have its length but only zeros.
    let is_unwritten =
        |piece: &[u8]| encode_slot(0).starts_with(piece) || piece.iter().all(|byte| *byte == 0);
    Ok(read_file(dir)?.chunks(SLOT_BYTES).all(is_unwritten))
}

/// How many commits were counted in `dir`, or 0 if the count is missing or damaged.
pub(super) fn read_lower_bound(dir: &Path) -> io::Result<u64> {
    Ok(highest_count(&read_file(dir)?))
}

/// The higher of the valid counts in the file's two slots, or 0 if neither is valid.
fn highest_count(content: &[u8]) -> u64 {
    content
        .chunks(SLOT_BYTES)
        .take(2)
        .filter_map(decode_slot)
        .max()
        .unwrap_or(0)
}

/// The content of the commit count's file, which is empty if the file is missing.
fn read_file(dir: &Path) -> io::Result<Vec<u8>> {
    Ok(allod_platform::home::if_found(fs::read(dir.join(FILE)))?.unwrap_or_default())
}

/// Encodes a count followed by its bitwise complement, by which a torn write is recognised.
fn encode_slot(commits: u64) -> [u8; SLOT_BYTES] {
    let mut slot = [0; SLOT_BYTES];
    slot[..8].copy_from_slice(&commits.to_be_bytes());
    slot[8..].copy_from_slice(&(!commits).to_be_bytes());
    slot
}

/// Decodes a commit count. `None` if the slot is short, or its second half is not the complement of
/// the first.
fn decode_slot(slot: &[u8]) -> Option<u64> {
    let (count, complement) = slot.split_at_checked(8)?;
    let count = u64::from_be_bytes(count.try_into().ok()?);
    let complement = u64::from_be_bytes(complement.try_into().ok()?);
    if complement == !count {
        Some(count)
    } else {
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_highest_count_is_found_again() {
        let dir = tempfile::tempdir().unwrap();
        assert_eq!(CommitCount::open(dir.path()).unwrap().lower_bound(), 0);
        for commits in 1..20 {
            CommitCount::open(dir.path())
                .unwrap()
                .record(commits)
                .unwrap();
            assert_eq!(
                CommitCount::open(dir.path()).unwrap().lower_bound(),
                commits
            );
        }
    }

    #[test]
    fn only_a_count_that_was_never_used_counts_nothing() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join(FILE);
        assert!(is_certainly_zero(dir.path()).unwrap());

        let commit_count = CommitCount::open(dir.path()).unwrap();
        let begun = fs::read(&path).unwrap();
        for written in (0..=begun.len())
            .map(|length| begun[..length].to_vec())
            .chain([vec![0; begun.len()]])
        {
            fs::write(&path, &written).unwrap();
            assert!(is_certainly_zero(dir.path()).unwrap(), "{written:?}");
        }

        fs::write(&path, &begun).unwrap();
        commit_count.record(1).unwrap();
        assert!(!is_certainly_zero(dir.path()).unwrap());

        // Damage to both slots does not prove that the store was always empty.
        fs::write(&path, vec![7; begun.len()]).unwrap();
        assert!(!is_certainly_zero(dir.path()).unwrap());
    }

    #[test]
    fn a_torn_slot_leaves_the_one_before() {
        let dir = tempfile::tempdir().unwrap();
        let commit_count = CommitCount::open(dir.path()).unwrap();
        commit_count.record(6).unwrap();
        commit_count.record(7).unwrap();
        let path = dir.path().join(FILE);
        let whole = fs::read(&path).unwrap();
        for byte in SLOT_BYTES..2 * SLOT_BYTES {
            let mut torn = whole.clone();
            torn[byte] ^= 0x10;
            fs::write(&path, torn).unwrap();
            assert_eq!(
                CommitCount::open(dir.path()).unwrap().lower_bound(),
                6,
                "{byte}"
            );
        }
    }

    #[test]
    fn a_count_of_another_length_is_begun_again_with_what_it_says() {
        let dir = tempfile::tempdir().unwrap();
        CommitCount::open(dir.path()).unwrap().record(8).unwrap();
        let path = dir.path().join(FILE);
        let whole = fs::read(&path).unwrap();
        for length in 0..whole.len() {
            fs::write(&path, &whole[..length]).unwrap();
            let expected = if length >= SLOT_BYTES { 8 } else { 0 };
            assert_eq!(
                CommitCount::open(dir.path()).unwrap().lower_bound(),
                expected,
                "{length}"
            );
            assert_eq!(fs::metadata(&path).unwrap().len(), 2 * SLOT_BYTES as u64);
        }
    }
}
