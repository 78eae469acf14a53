//! Sends IMAP commands and cuts the server's stream into responses, within limits.
//!
//! Memory grows only with bytes that have arrived, never with a length that the server announces.

use tokio::{
    io::{AsyncBufReadExt, AsyncRead, AsyncWrite, AsyncWriteExt, BufReader},
    time::timeout,
};

use super::value::{after, number};
use crate::{
    Error,
    limits::{COMMAND_MAX_BYTES, COMMAND_WITHIN, RESPONSE_MAX_BYTES, SILENCE_MAX},
};

/// The end of a line that is long enough to announce a literal, as in `{4294967295}` with its CRLF.
const TAIL_BYTES: usize = 16;

pub struct Connection<S> {
    stream: BufReader<S>,
    tag: u32,
    command_max_bytes: usize,
    /// What the current command may still read.
    left_bytes: usize,
    has_skipped: bool,
    /// A command broke off or was cancelled, so the next bytes could be the middle of a mail.
    is_spent: bool,
    /// The server offers the command `ID`, and has not had it.
    pub may_identify: bool,
}

impl<S: AsyncRead + AsyncWrite + Unpin> Connection<S> {
    pub fn new(stream: S) -> Self {
        let stream = BufReader::with_capacity(64 << 10, stream);
        let most = RESPONSE_MAX_BYTES;
        Self {
            stream,
            tag: 0,
            command_max_bytes: most,
            left_bytes: most,
            has_skipped: false,
            is_spent: false,
            may_identify: false,
        }
    }

    pub fn allow_large_answers(&mut self) {
        self.command_max_bytes = COMMAND_MAX_BYTES;
    }

    /// Whether the last command brought a response that was too long.
    pub fn has_skipped(&self) -> bool {
        self.has_skipped
    }

    pub async fn greeting(&mut self) -> Result<(), Error> {
        match self.response(RESPONSE_MAX_BYTES).await? {
            Some(line) if after(&line, "* OK").is_some() => Ok(()),
            Some(line) if after(&line, "* BYE").is_some() => Err(Error::Unreachable),
            _ => Err(Error::Misbehaved),
        }
    }

    /// Returns the stream, ready for the handshake.
    pub async fn start_tls(mut self) -> Result<S, Error> {
        self.greeting().await?;
        match self.ask("STARTTLS", RESPONSE_MAX_BYTES, |_| {}).await {
            // What is still buffered came in the clear, and is dropped.
            Ok(()) => Ok(self.stream.into_inner()),
            Err(Error::Rejected(_)) => Err(Error::NoTls),
            Err(other) => Err(other),
        }
    }

    /// Runs a command, and shows `note` each untagged response of up to `max_bytes`, without its
    /// `* `.
    pub async fn ask(
        &mut self,
        command: &str,
        max_bytes: usize,
        note: impl FnMut(&[u8]),
    ) -> Result<(), Error> {
        timeout(COMMAND_WITHIN, self.run(command, None, max_bytes, note)).await?
    }

    /// Runs a command whose last argument is sent once the server asks for it.
    pub async fn hand_over(&mut self, command: &str, argument: &[u8]) -> Result<(), Error> {
        timeout(
            COMMAND_WITHIN,
            self.run(command, Some(argument), RESPONSE_MAX_BYTES, |_| {}),
        )
        .await?
    }

    async fn run(
        &mut self,
        command: &str,
        mut argument: Option<&[u8]>,
        max_bytes: usize,
        mut note: impl FnMut(&[u8]),
    ) -> Result<(), Error> {
        // Every command passes here, so no name can end its line and begin another.
        if command.contains(['\r', '\n', '\0']) {
            return Err(Error::rejected(b"bad name"));
        }
        if std::mem::replace(&mut self.is_spent, true) {
            return Err(Error::Unreachable);
        }

        self.tag = self.tag.wrapping_add(1);
        self.left_bytes = self.command_max_bytes;
        self.has_skipped = false;
        let tag = format!("a{} ", self.tag);
        self.write(format!("{tag}{command}\r\n").as_bytes()).await?;
        loop {
            let Some(line) = self.response(max_bytes).await? else {
                self.has_skipped = true;
                continue;
            };
            if let Some(untagged) = after(&line, "* ") {
                note(untagged);
            } else if let Some(status) = after(&line, &tag) {
                self.is_spent = false;
                let said = status
                    .splitn(2, |byte| *byte == b' ')
                    .nth(1)
                    .unwrap_or_default();
                return after(status, "OK")
                    .map(drop)
                    .ok_or_else(|| Error::rejected(said));
            } else if line.starts_with(b"+") {
                self.write(argument.take().ok_or(Error::Misbehaved)?)
                    .await?;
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

    /// One response with its literals, without the last line end. `None` if it was longer than
    /// `max_bytes`.
    async fn response(&mut self, max_bytes: usize) -> Result<Option<Vec<u8>>, Error> {
        let mut kept = Some(Vec::new());
        let mut tail = Vec::new();
        let mut literal_bytes = 0;
        loop {
            let arrived = timeout(SILENCE_MAX, self.stream.fill_buf()).await??;
            let line_bytes = || {
                arrived
                    .iter()
                    .position(|byte| *byte == b'\n')
                    .map_or(arrived.len(), |at| at + 1)
            };
            let count = if literal_bytes > 0 {
                arrived.len().min(literal_bytes)
            } else {
                line_bytes()
            };
            if count == 0 {
                return Err(Error::Unreachable);
            }

            self.left_bytes = self
                .left_bytes
                .checked_sub(count)
                .ok_or(Error::Misbehaved)?;
            kept.take_if(|kept| kept.len() + count > max_bytes);
            kept.iter_mut()
                .for_each(|kept| kept.extend_from_slice(&arrived[..count]));
            if literal_bytes > 0 {
                literal_bytes -= count;
            } else {
                tail.extend_from_slice(&arrived[count.saturating_sub(TAIL_BYTES)..count]);
                tail.drain(..tail.len().saturating_sub(TAIL_BYTES));
            }

            self.stream.consume(count);
            if tail.ends_with(b"\n") {
                let Some(announced) = literal(&std::mem::take(&mut tail)) else {
                    kept.iter_mut()
                        .for_each(|kept| kept.truncate(kept.trim_ascii_end().len()));
                    return Ok(kept);
                };
                literal_bytes = Some(announced)
                    .filter(|bytes| *bytes <= self.left_bytes)
                    .ok_or(Error::Misbehaved)?;
            }
        }
    }
}

/// The length that a line announces at its end.
fn literal(tail: &[u8]) -> Option<usize> {
    let tail = tail.strip_suffix(b"}\r\n")?;
    Some(number(&tail[tail.iter().rposition(|byte| *byte == b'{')? + 1..])? as usize)
}
