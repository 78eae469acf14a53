//! The trace of a run: a digest of all events, and optionally a readable log.

use allod_crypto::sha256;

/// The record of one run.
#[derive(Default)]
pub struct Trace {
    digest: [u8; 32],
    /// The digest is switched off.
    is_unasked: bool,
    lines: Option<Vec<String>>,
    shown: bool,
}

impl Trace {
    /// From here on, keeps lines as well.
    pub fn keep_lines(&mut self) {
        self.lines.get_or_insert_with(Vec::new);
    }

    /// From here on, prints each line at once.
    pub fn show_lines(&mut self) {
        self.shown = true;
        self.keep_lines();
    }

    /// Stops hashing, for runs whose digest nobody reads.
    pub fn drop_digest(&mut self) {
        self.is_unasked = true;
    }

    /// Whether the digest is on. Callers check this before building costly input.
    #[must_use]
    pub fn is_hashed(&self) -> bool {
        !self.is_unasked
    }

    /// Whether lines are kept. Callers check this before building costly text.
    #[must_use]
    pub fn is_read(&self) -> bool {
        self.lines.is_some()
    }

    /// Adds an event's bytes to the digest.
    pub fn note(&mut self, at_us: u64, parts: &[&[u8]]) {
        if self.is_unasked {
            return;
        }
        let at = at_us.to_le_bytes();
        let mut all: Vec<&[u8]> = vec![&self.digest, &at];
        all.extend(parts);
        self.digest = sha256(&all);
    }

    /// Adds a line to the readable log.
    pub fn log(&mut self, at_us: u64, words: impl FnOnce() -> String) {
        if let Some(lines) = &mut self.lines {
            let line = format!("{} {}", clock(at_us), words());
            if self.shown {
                println!("{line}");
            }
            lines.push(line);
        }
    }

    /// A hash over all that was noted.
    #[must_use]
    pub fn digest(&self) -> [u8; 32] {
        self.digest
    }

    /// All lines so far.
    #[must_use]
    pub fn lines(&self) -> &[String] {
        self.lines.as_deref().unwrap_or_default()
    }
}

/// `1d 02:03:04.005678`
#[must_use]
pub fn clock(at_us: u64) -> String {
    let seconds = at_us / 1_000_000;
    let days = seconds / 86_400;
    let hours = seconds / 3_600 % 24;
    let minutes = seconds / 60 % 60;
    format!(
        "{days}d {hours:02}:{minutes:02}:{:02}.{:06}",
        seconds % 60,
        at_us % 1_000_000
    )
}
