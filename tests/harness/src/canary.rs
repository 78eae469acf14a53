//! Looks for bytes in all files below a directory.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    io::ErrorKind,
    path::{Path, PathBuf},
};

/// Each file below the directory with what it holds; one that its node removes meanwhile, as a
/// store does with its former files, is left out.
///
/// # Panics
/// When a file that stays cannot be read.
#[must_use]
pub fn files(directory: &Path) -> Vec<(PathBuf, Vec<u8>)> {
    let mut files = Vec::new();
    let entries = match fs::read_dir(directory) {
        Err(error) if error.kind() == ErrorKind::NotFound => return files,
        entries => entries.expect("it is a directory"),
    };
    for entry in entries {
        let path = entry.expect("it lists").path();
        let Ok(kind) = fs::symlink_metadata(&path).map(|metadata| metadata.file_type()) else {
            continue;
        };

        if kind.is_dir() {
            files.extend(self::files(&path));
        } else if kind.is_file() {
            match fs::read(&path) {
                Err(error) if error.kind() == ErrorKind::NotFound => {}
                bytes => files.push((path, bytes.expect("it reads"))),
            }
        }
    }
    files
}

/// Which of these stand in some file below the directory, each with the file.
///
/// # Panics
/// When there is no such file at all, or one cannot be read.
#[must_use]
pub fn find_canaries(directory: &Path, canaries: &[String]) -> Vec<String> {
    let files = files(directory);
    assert!(!files.is_empty(), "{} holds no file", directory.display());
    let needles = Vec::from_iter(canaries.iter().flat_map(|canary| encodings(canary)));
    let search = Search::new(&needles);
    let mut found = Vec::new();
    for (path, bytes) in files {
        let name = path.to_string_lossy();
        let mut here = BTreeSet::from_iter(
            search
                .matches(&bytes)
                .into_iter()
                .map(|(needle, _)| &canaries[needle / 2]),
        );
        here.extend(
            canaries
                .iter()
                .filter(|canary| name.contains(canary.as_str())),
        );
        found.extend(here.into_iter().map(|canary| format!("{canary} in {name}")));
    }
    found
}

/// Whether these bytes hold the text, as it is or as UTF-16.
#[must_use]
pub fn contains_text(bytes: &[u8], text: &str) -> bool {
    !Search::new(&encodings(text)).matches(bytes).is_empty()
}

fn encodings(text: &str) -> [Vec<u8>; 2] {
    [
        text.into(),
        text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
    ]
}

/// No needle begins with this many zeros, so pages of zeros can be skipped.
const ZEROS_MAX: usize = 8;

/// Finds many byte strings in one pass, quickly even without optimisation.
pub struct Search<'a> {
    needles: &'a [Vec<u8>],
    /// For each pair of bytes, whether a needle begins with it. This rules out most positions.
    begins: Vec<bool>,
    /// The indexes of the needles, by their first two bytes.
    candidates: BTreeMap<[u8; 2], Vec<usize>>,
}

impl<'a> Search<'a> {
    /// # Panics
    /// If a needle has fewer than two bytes, or only zeros among its first eight.
    #[must_use]
    pub fn new(needles: &'a [Vec<u8>]) -> Self {
        assert!(
            needles
                .iter()
                .all(|needle| needle.iter().take(ZEROS_MAX).any(|byte| *byte != 0))
        );

        let mut begins = vec![false; 1 << 16];
        let mut candidates = BTreeMap::<_, Vec<_>>::new();
        for (index, needle) in needles.iter().enumerate() {
            begins[usize::from(needle[0]) << 8 | usize::from(needle[1])] = true;
            candidates
                .entry([needle[0], needle[1]])
                .or_default()
                .push(index);
        }

        Self {
            needles,
            begins,
            candidates,
        }
    }

    /// Every occurrence, as the index of its needle and its offset.
    #[must_use]
    pub fn matches(&self, bytes: &[u8]) -> Vec<(usize, usize)> {
        const PAGE: usize = 4_096;
        let begins = self.begins.as_slice();
        let mut found = Vec::new();
        let mut offset = 0;

        // An unoptimised iterator would make several calls for each byte.
        while offset + 1 < bytes.len() {
            // Most of a process's memory, and much of a store's files, is zeros.
            if offset & (PAGE - 1) == 0 && bytes[offset..].starts_with(&[0; PAGE + ZEROS_MAX]) {
                offset += PAGE;
                continue;
            }

            if begins[(bytes[offset] as usize) << 8 | bytes[offset + 1] as usize] {
                let candidates = self.candidates[&[bytes[offset], bytes[offset + 1]]].iter();
                let here =
                    candidates.filter(|index| bytes[offset..].starts_with(&self.needles[**index]));
                found.extend(here.map(|index| (*index, offset)));
            }
            offset += 1;
        }
        found
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_needle_is_found_at_both_ends_and_across_the_end_of_a_page_of_zeros() {
        let needles = [vec![9, 9], vec![0, 0, 0, 7]];
        for offset in (4_090..4_110).chain([0, 16_380]) {
            let mut bytes = vec![0; 16_384];
            bytes[offset + 3] = 7;
            assert_eq!(Search::new(&needles).matches(&bytes), [(1, offset)]);
        }
    }
}
