//! Sends IMAP commands and cuts the server's stream into responses, within limits.
//!
//! Memory grows only with bytes that have arrived, never with a length that the server announces.

use tokio::{
    io::{AsyncBufReadExt, AsyncRead, AsyncWrite, AsyncWriteExt, BufReader},
    time::timeout,
};

use super::value::{parse_number, strip_prefix_ignore_case};
use crate::{
    Error,
    limits::{COMMAND_MAX_BYTES, COMMAND_TIMEOUT, RESPONSE_MAX_BYTES, SILENCE_MAX},
};

/// The end of a line that is long enough to announce a literal, as in `{4294967295}` with its CRLF.
const TAIL_BYTES: usize = 16;

/// An IMAP connection on which one command runs at a time.
pub struct Connection<S> {
    stream: BufReader<S>,
    tag: u32,
    command_max_bytes: usize,
    /// What the current command may still read.
    remaining_bytes: usize,
    has_skipped: bool,
    /// A command broke off or was cancelled, so the next bytes could be the middle of a mail.
    is_poisoned: bool,
    /// The server offers the command `ID`, and has not had it.
    pub may_identify: bool,
    /// The server has accepted `ENABLE UIDONLY` (RFC 9586).
    pub is_uid_only: bool,
    /// The most mails that the server handles in one command (RFC 9738). It is at least 1.
    pub message_limit: usize,
}

impl<S: AsyncRead + AsyncWrite + Unpin> Connection<S> {
    pub fn new(stream: S) -> Self {
        Self {
            stream: BufReader::with_capacity(64 << 10, stream),
            tag: 0,
            command_max_bytes: RESPONSE_MAX_BYTES,
            remaining_bytes: RESPONSE_MAX_BYTES,
            has_skipped: false,
            is_poisoned: false,
            may_identify: false,
            is_uid_only: false,
            message_limit: usize::MAX,
        }
    }

    /// Raises the limit of what one command may read, which is low before the login.
    pub fn allow_large_answers(&mut self) {
        self.command_max_bytes = COMMAND_MAX_BYTES;
    }

    /// Whether the last command skipped a response because it was too long.
    pub fn has_skipped(&self) -> bool {
        self.has_skipped
    }

    /// Reads the server's first line, which must be `* OK`. A `* BYE` means that the server takes
    /// no connection now.
    pub async fn read_greeting(&mut self) -> Result<(), Error> {
        match self.read_response(RESPONSE_MAX_BYTES).await? {
            Some(line) if strip_prefix_ignore_case(&line, "* OK").is_some() => Ok(()),
            Some(line) if strip_prefix_ignore_case(&line, "* BYE").is_some() => {
                Err(Error::Unreachable)
            }
            _ => Err(Error::Misbehaved),
        }
    }

    /// Reads the greeting and sends `STARTTLS`. Returns the stream, ready for the TLS handshake.
    pub async fn start_tls(mut self) -> Result<S, Error> {
        self.read_greeting().await?;
        match self.execute("STARTTLS", RESPONSE_MAX_BYTES, |_| {}).await {
            // What is still buffered came in the clear, and is dropped.
            Ok(()) => Ok(self.stream.into_inner()),
            Err(Error::Rejected(_)) => Err(Error::NoTls),
            Err(other) => Err(other),
        }
    }

    /// Runs a command, and passes each untagged response of up to `max_bytes` to `on_response`,
    /// without its `* `.
    pub async fn execute(
        &mut self,
        command: &str,
        max_bytes: usize,
        on_response: impl FnMut(&[u8]),
    ) -> Result<(), Error> {
        timeout(
            COMMAND_TIMEOUT,
            self.run(command, None, max_bytes, on_response),
        )
        .await?
    }

    /// Runs a command whose last argument is sent once the server asks for it.
    pub async fn execute_with_continuation(
        &mut self,
        command: &str,
        argument: &[u8],
    ) -> Result<(), Error> {
        let running = self.run(command, Some(argument), RESPONSE_MAX_BYTES, |_| {});
        timeout(COMMAND_TIMEOUT, running).await?
    }

    /// Sends a tagged command, and reads responses until the one with its tag. Untagged ones go to
    /// `on_response`, those over `max_bytes` are skipped, and `argument` is sent when the server
    /// asks for more with `+`.
    async fn run(
        &mut self,
        command: &str,
        mut argument: Option<&[u8]>,
        max_bytes: usize,
        mut on_response: impl FnMut(&[u8]),
    ) -> Result<(), Error> {
        // Every command passes here, so no name can end its line and begin another.
        if command.contains(['\r', '\n', '\0']) {
            return Err(Error::rejected(b"bad name"));
        }
        // The flag stays set unless this command runs to its end, so a connection on which one
        // failed or was cancelled is never used again.
        if std::mem::replace(&mut self.is_poisoned, true) {
            return Err(Error::Unreachable);
        }

        self.tag = self.tag.wrapping_add(1);
        self.remaining_bytes = self.command_max_bytes;
        self.has_skipped = false;
        let tag = format!("a{} ", self.tag);
        self.write(format!("{tag}{command}\r\n").as_bytes()).await?;

        loop {
            let Some(line) = self.read_response(max_bytes).await? else {
                self.has_skipped = true;
                continue;
            };
            if let Some(untagged) = strip_prefix_ignore_case(&line, "* ") {
                on_response(untagged);
            } else if let Some(status) = strip_prefix_ignore_case(&line, &tag) {
                self.is_poisoned = false;
                return parse_completion(status);
            } else if line.starts_with(b"+") {
                let argument = argument.take().ok_or(Error::Misbehaved)?;
                self.write(argument).await?;
                self.write(b"\r\n").await?;
            } else if !line.is_empty() {
                return Err(Error::Misbehaved);
            }
        }
    }

    async fn write(&mut self, bytes: &[u8]) -> Result<(), Error> {
        self.stream.write_all(bytes).await?;
        Ok(self.stream.flush().await?)
    }

    /// Reads one response with its literals, without the last line ending. `None` if it was longer
    /// than `max_bytes`.
    async fn read_response(&mut self, max_bytes: usize) -> Result<Option<Vec<u8>>, Error> {
        // It becomes `None` when it is too long. The rest is then read and dropped.
        let mut response = Some(Vec::new());
        let mut line_tail = Vec::new();
        let mut literal_remaining = 0;
        loop {
            let arrived = timeout(SILENCE_MAX, self.stream.fill_buf()).await??;
            let chunk = next_chunk(arrived, literal_remaining);
            let count = chunk.len();
            if count == 0 {
                return Err(Error::Unreachable);
            }
            self.remaining_bytes = self
                .remaining_bytes
                .checked_sub(count)
                .ok_or(Error::Misbehaved)?;

            match &mut response {
                Some(bytes) if bytes.len() + count <= max_bytes => bytes.extend_from_slice(chunk),
                _ => response = None,
            }
            if literal_remaining > 0 {
                literal_remaining -= count;
            } else {
                line_tail.extend_from_slice(&chunk[count.saturating_sub(TAIL_BYTES)..]);
                line_tail.drain(..line_tail.len().saturating_sub(TAIL_BYTES));
            }
            self.stream.consume(count);

            if line_tail.ends_with(b"\n") {
                match announced_literal_length(&line_tail) {
                    Some(length) if length <= self.remaining_bytes => literal_remaining = length,
                    Some(_) => return Err(Error::Misbehaved),
                    None => break,
                }
                line_tail.clear();
            }
        }

        if let Some(bytes) = &mut response {
            bytes.truncate(bytes.trim_ascii_end().len());
        }
        Ok(response)
    }
}

/// The bytes that belong to the current literal, or else to the current line.
fn next_chunk(arrived: &[u8], literal_remaining: usize) -> &[u8] {
    if literal_remaining > 0 {
        return &arrived[..arrived.len().min(literal_remaining)];
    }
    match arrived.iter().position(|byte| *byte == b'\n') {
        Some(line_feed) => &arrived[..=line_feed],
        None => arrived,
    }
}

/// Reads what follows the tag in a command's last response, such as `OK done` or `NO reason`.
fn parse_completion(status: &[u8]) -> Result<(), Error> {
    if strip_prefix_ignore_case(status, "OK").is_some() {
        return Ok(());
    }
    let reason = status.splitn(2, |byte| *byte == b' ').nth(1);
    Err(Error::rejected(reason.unwrap_or_default()))
}

/// The length of the literal that a line announces at its end.
fn announced_literal_length(tail: &[u8]) -> Option<usize> {
    let tail = tail.strip_suffix(b"}\r\n")?;
    let brace = tail.iter().rposition(|byte| *byte == b'{')?;
    Some(parse_number(&tail[brace + 1..])? as usize)
}
