//! Runs [`read`](allod_qr::read()) in the sandbox, since anybody may have made the picture.

use std::io::{self, Cursor};

use allod_platform::sandbox::{Allowance, Job, Limits, MIB, Parent, Stopped};

use crate::ReadError;

/// The largest code holds 7,089 digits, and JSON may write six bytes for one character.
const ANSWER_MAX_BYTES: usize = 64 * 1024;

/// A small file can hold the largest picture, so these don't grow with it. That picture takes about
/// 800 MiB.
const LIMITS: Limits = Limits {
    memory_bytes: Allowance::fixed(2_048 * MIB),
    processor_seconds: Allowance::fixed(120),
    output_bytes: Allowance::fixed(MIB),
    children: 2,
};

/// The sandbox job that reads a QR code from a picture.
pub static PICTURE_JOB: Job = Job::new("picture", LIMITS, run_in_child);

/// Returns the text of the QR code in a picture file. This blocks.
///
/// # Errors
/// [`Stopped`] if the child fails. The inner error says why the picture gave no text.
pub fn scan(file: &[u8]) -> Result<Result<String, ReadError>, Stopped> {
    PICTURE_JOB
        .run(&(), Cursor::new(file), Some(file.len() as u64))?
        .require_json(ANSWER_MAX_BYTES)
}

fn run_in_child(parent: &Parent) -> io::Result<()> {
    let text = crate::read(&parent.read_whole_file()?);
    parent.send_json(&text.map(|text| text.to_string()))
}
