//! Measures another process's memory, and searches it as a thief with access to it could.

use std::{
    fs,
    io::{Read, Seek, SeekFrom},
};

use super::canary::Search;

/// The resident pages of the shipped program's own files, as they were measured on a node at rest.
const SHIPPED_FILES_BYTES: u64 = 42 << 20;

/// The resident memory of a process, as if it ran the shipped program. It is 0 if the process is
/// gone.
///
/// An unoptimised program has three times as many pages of its own, which say nothing about what it
/// holds.
#[must_use]
pub fn resident_bytes(process: u32) -> u64 {
    as_if_shipped(process, "VmRSS:").unwrap_or_default()
}

/// The most that [`resident_bytes`] has been.
///
/// # Panics
/// If the process is gone.
#[must_use]
pub fn peak_bytes(process: u32) -> u64 {
    as_if_shipped(process, "VmHWM:").expect("the process runs")
}

fn as_if_shipped(process: u32, key: &str) -> Option<u64> {
    let status = fs::read_to_string(format!("/proc/{process}/status")).ok()?;
    let bytes = |key: &str| {
        Some(
            status
                .split_once(key)?
                .1
                .split_whitespace()
                .next()?
                .parse::<u64>()
                .ok()?
                * 1024,
        )
    };
    Some(bytes(key)?.saturating_sub(bytes("RssFile:")?.saturating_sub(SHIPPED_FILES_BYTES)))
}

/// All that a process can write to, as it was at one moment.
pub struct Memory(Vec<(String, u64, Vec<u8>)>);

impl Memory {
    /// `None` if we may not look.
    #[must_use]
    pub fn capture(process: u32) -> Option<Self> {
        let maps = fs::read_to_string(format!("/proc/{process}/maps")).ok()?;
        let mut memory = fs::File::open(format!("/proc/{process}/mem")).ok()?;
        let mut parts = Vec::new();
        for line in maps.lines() {
            let (range, rest) = line.split_once(' ')?;
            let (from, to) = range.split_once('-')?;
            let from = u64::from_str_radix(from, 16).ok()?;
            let to = u64::from_str_radix(to, 16).ok()?;
            if !rest.starts_with("rw") {
                continue;
            }

            let mut bytes = vec![0; usize::try_from(to - from).ok()?];
            // Memory that is reserved but was never touched cannot be read.
            if memory.seek(SeekFrom::Start(from)).is_ok() && memory.read_exact(&mut bytes).is_ok() {
                parts.push((line.to_owned(), from, bytes));
            }
        }
        (!parts.is_empty()).then_some(Self(parts))
    }

    /// Where each of these byte strings occurs.
    ///
    /// # Panics
    /// If one is shorter than eight bytes, since it could occur by chance.
    #[must_use]
    pub fn find_all(&self, needles: &[Vec<u8>]) -> Vec<Vec<String>> {
        assert!(
            needles.iter().all(|needle| needle.len() >= 8),
            "it is there by chance"
        );

        let search = Search::new(needles);
        let mut found = vec![Vec::new(); needles.len()];
        for (line, from, bytes) in &self.0 {
            for (needle, offset) in search.matches(bytes) {
                found[needle].push(format!("{:#x} in {line}", from + offset as u64));
            }
        }
        found
    }
}
