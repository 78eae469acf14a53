//! The frames that the node and a child exchange, and the node's reader for them.
//!
//! A frame is one byte for its kind, its length in four bytes (little-endian), and that many bytes.
//!
//! | kind | from the node | from the child |
//! |---|---|---|
//! | [`DATA`] | the parameters, or the requested part of the file | a piece of its result |
//! | [`WANT`] | | an offset of eight bytes and a length of four |
//! | [`END`] | the file cannot be read there | its result is complete |

use std::io::{self, Read, Seek, SeekFrom, Write};

use serde::de::DeserializeOwned;

use super::{Allowance, Stopped, limits::BLOCK_MAX_BYTES};

pub(super) const DATA: u8 = b'D';
pub(super) const WANT: u8 = b'W';
pub(super) const END: u8 = b'E';
const HEAD_BYTES: usize = 5;
/// The length of a [`WANT`] frame's content.
const WANT_BYTES: usize = 12;

pub(super) fn write_frame(
    to: &mut (impl Write + ?Sized),
    kind: u8,
    bytes: &[u8],
) -> io::Result<()> {
    let length = u32::try_from(bytes.len()).map_err(io::Error::other)?;
    let mut head = [kind; HEAD_BYTES];
    head[1..].copy_from_slice(&length.to_le_bytes());
    to.write_all(&head)?;
    to.write_all(bytes)
}

/// Reads a frame's kind and length.
pub(super) fn read_head(from: &mut (impl Read + ?Sized)) -> io::Result<(u8, usize)> {
    let mut head = [0; HEAD_BYTES];
    from.read_exact(&mut head)?;
    let [kind, length @ ..] = head;
    Ok((kind, u32::from_le_bytes(length) as usize))
}

/// The node's connection to a child.
pub(super) trait Channel: Read + Write + Send {
    /// Raises the limits to those for a file of this size.
    fn raise_limits(&mut self, _size_bytes: u64) {}

    /// Notes that the child's result is complete, so it may take another file.
    fn finish(&mut self) {}

    /// Ends the child after a failed read or write, and returns the cause.
    fn diagnose_failure(&mut self) -> Stopped {
        Stopped::Crashed
    }
}

/// Recorded bytes that stand in for a child.
pub(super) struct Recorded(pub(super) io::Cursor<Vec<u8>>);

impl Channel for Recorded {}

impl Read for Recorded {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.0.read(buffer)
    }
}

impl Write for Recorded {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// The frames that a child sends about one file. Reading them also serves the child's requests for
/// parts of the file.
///
/// Dropping it before its end kills the child.
pub struct Stream<F> {
    channel: Box<dyn Channel>,
    file: F,
    /// Where the next read of the file begins, unless the last one failed.
    position: Option<u64>,
    /// The size of the file, or as much of it as was read.
    size_bytes: u64,
    is_size_known: bool,
    budget: Allowance,
    received_bytes: u64,
}

impl<F: Read + Seek> Stream<F> {
    pub(super) fn new(
        channel: Box<dyn Channel>,
        budget: Allowance,
        file: F,
        size_bytes: Option<u64>,
    ) -> Self {
        let is_size_known = size_bytes.is_some();
        let size_bytes = size_bytes.unwrap_or_default();
        Self {
            channel,
            file,
            position: Some(0),
            size_bytes,
            is_size_known,
            budget,
            received_bytes: 0,
        }
    }

    /// Reads the next frame, or `None` at the end. A frame over `max_bytes` fails before anything
    /// is allocated.
    ///
    /// # Errors
    /// [`Stopped::Output`] for a frame over `max_bytes` or beyond the job's budget. Otherwise the
    /// reason why the child ended early.
    pub fn next_frame(&mut self, max_bytes: usize) -> Result<Option<Vec<u8>>, Stopped> {
        loop {
            match read_head(&mut self.channel).map_err(|_| self.channel.diagnose_failure())? {
                (WANT, WANT_BYTES) => self.serve_block_request()?,
                (END, 0) => {
                    self.channel.finish();
                    return Ok(None);
                }
                (DATA, length) => return self.read_data(length, max_bytes).map(Some),
                _ => return Err(Stopped::Crashed),
            }
        }
    }

    /// Reads the next frame, and fails if the result has ended.
    ///
    /// # Errors
    /// As [`Stream::next_frame`], and [`Stopped::Crashed`] if the result has ended.
    pub fn require_frame(&mut self, max_bytes: usize) -> Result<Vec<u8>, Stopped> {
        self.next_frame(max_bytes)?.ok_or(Stopped::Crashed)
    }

    /// The next frame as JSON, or `None` at the end. In memory it may take thirty times
    /// `max_bytes`.
    ///
    /// # Errors
    /// As [`Stream::next_frame`], and [`Stopped::Crashed`] if the frame is not the JSON of a `T`.
    pub fn next_json<T: DeserializeOwned>(
        &mut self,
        max_bytes: usize,
    ) -> Result<Option<T>, Stopped> {
        let Some(bytes) = self.next_frame(max_bytes)? else {
            return Ok(None);
        };
        serde_json::from_slice(&bytes)
            .map(Some)
            .map_err(|_| Stopped::Crashed)
    }

    /// Reads the next frame as JSON, and fails if the result has ended.
    ///
    /// # Errors
    /// As [`Stream::next_json`], and [`Stopped::Crashed`] if the result has ended.
    pub fn require_json<T: DeserializeOwned>(&mut self, max_bytes: usize) -> Result<T, Stopped> {
        self.next_json(max_bytes)?.ok_or(Stopped::Crashed)
    }

    /// Fails unless the result ends here.
    ///
    /// # Errors
    /// A [`Stopped`] if another frame follows, or the child ends early.
    pub fn require_end(&mut self) -> Result<(), Stopped> {
        match self.next_frame(0)? {
            None => Ok(()),
            Some(_) => Err(Stopped::Crashed),
        }
    }

    pub(super) fn send_frame(&mut self, kind: u8, bytes: &[u8]) -> Result<(), Stopped> {
        write_frame(&mut self.channel, kind, bytes).map_err(|_| self.channel.diagnose_failure())
    }

    /// Reads the content of a data frame, if it is within the limits.
    fn read_data(&mut self, length: usize, max_bytes: usize) -> Result<Vec<u8>, Stopped> {
        let frame_bytes = length as u64 + HEAD_BYTES as u64;
        self.received_bytes = self.received_bytes.saturating_add(frame_bytes);
        if length > max_bytes || self.received_bytes > self.budget.for_size(self.size_bytes) {
            return Err(Stopped::Output);
        }

        let mut bytes = Vec::new();
        bytes
            .try_reserve_exact(length)
            .map_err(|_| Stopped::Memory)?;
        let read = (&mut self.channel)
            .take(length as u64)
            .read_to_end(&mut bytes);
        if read.ok() != Some(length) {
            return Err(self.channel.diagnose_failure());
        }
        Ok(bytes)
    }

    /// Reads a child's request for a part of the file, and answers it.
    fn serve_block_request(&mut self) -> Result<(), Stopped> {
        let mut want = [0; WANT_BYTES];
        self.channel
            .read_exact(&mut want)
            .map_err(|_| self.channel.diagnose_failure())?;
        let [offset @ .., a, b, c, d] = want;
        let offset = u64::from_le_bytes(offset);
        let length = u32::from_le_bytes([a, b, c, d]);
        if !(1..=BLOCK_MAX_BYTES).contains(&length) {
            return Err(Stopped::Crashed);
        }

        match self.read_block(offset, length.into()) {
            Ok(block) => self.send_frame(DATA, &block),
            Err(_) => self.send_frame(END, &[]),
        }
    }

    /// Reads a part of the file. If its size is unknown, the limits grow with what was read.
    fn read_block(&mut self, offset: u64, mut length: u64) -> io::Result<Vec<u8>> {
        if self.is_size_known {
            length = length.min(self.size_bytes.saturating_sub(offset));
        }
        if self.position.take() != Some(offset) {
            self.file.seek(SeekFrom::Start(offset))?;
        }

        let mut block = Vec::with_capacity(length as usize);
        let read = (&mut self.file).take(length).read_to_end(&mut block)? as u64;
        self.position = offset.checked_add(read);
        if !self.is_size_known {
            self.size_bytes += read;
            self.channel.raise_limits(self.size_bytes);
        }
        Ok(block)
    }
}

/// A file that can only be read from front to back, such as an upload.
pub struct ForwardOnly<R>(pub R);

impl<R: Read> Read for ForwardOnly<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.0.read(buffer)
    }
}

impl<R> Seek for ForwardOnly<R> {
    fn seek(&mut self, _: SeekFrom) -> io::Result<u64> {
        Err(io::ErrorKind::NotSeekable.into())
    }
}

/// Returns the bytes of a child that sends these frames and ends. Tests pass them to
/// [`super::Job::replay`].
#[doc(hidden)]
#[must_use]
pub fn encode_frames(frames: &[&[u8]]) -> Vec<u8> {
    let mut bytes = Vec::new();
    for frame in frames {
        write_frame(&mut bytes, DATA, frame).expect("writing to memory does not fail");
    }
    write_frame(&mut bytes, END, &[]).expect("writing to memory does not fail");
    bytes
}
