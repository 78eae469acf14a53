//! Opens the TLS connection on which lettre speaks SMTP. lettre's own TLS takes no verifier, and
//! IMAP's must apply.

use std::{
    io,
    net::SocketAddr,
    pin::Pin,
    task::{Context, Poll},
};

use allod_connect::Stream;
use lettre::transport::smtp::client::AsyncTokioStream;
use tokio::io::{
    AsyncBufRead, AsyncBufReadExt, AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, BufReader,
    Chain, ReadBuf, Split,
};
use tokio_rustls::client::TlsStream;

use super::CLIENT_ID;
use crate::{Error, Security, Server, limits::RESPONSE_MAX_BYTES, tls};

/// An encrypted connection. It begins with a greeting even after STARTTLS, since lettre waits for
/// one.
#[derive(Debug)]
pub struct Transport(Chain<&'static [u8], TlsStream<Stream>>);

/// Connects to a server, and makes the TLS handshake.
pub async fn open(server: &Server, ca: Option<&str>) -> Result<Transport, Error> {
    let mut stream = tls::connect(server).await?;
    let mut greeting = &b""[..];
    if server.security == Security::StartTls {
        start_tls(&mut stream).await?;
        greeting = b"220 ready\r\n";
    }

    let encrypted = tls::handshake(stream, &server.host, ca).await?;
    Ok(Transport(greeting.chain(encrypted)))
}

/// Asks for TLS (RFC 3207). Whatever else came in the clear is dropped with the buffer.
async fn start_tls(stream: &mut Stream) -> Result<(), Error> {
    let (reading, mut writing) = tokio::io::split(stream);
    let mut lines = BufReader::new(reading.take(RESPONSE_MAX_BYTES as u64)).split(b'\n');

    read_reply(&mut lines, Error::Unreachable).await?;

    writing
        .write_all(format!("EHLO {CLIENT_ID}\r\n").as_bytes())
        .await?;
    let offers_tls = read_reply(&mut lines, Error::NoTls).await?;
    if !offers_tls {
        return Err(Error::NoTls);
    }

    writing.write_all(b"STARTTLS\r\n").await?;
    read_reply(&mut lines, Error::NoTls).await?;
    Ok(())
}

/// Reads all lines of a positive reply, and returns whether one of them offers STARTTLS. A negative
/// reply gives `refusal`.
async fn read_reply(
    lines: &mut Split<impl AsyncBufRead + Unpin>,
    refusal: Error,
) -> Result<bool, Error> {
    let mut offers_tls = false;
    loop {
        let line = lines.next_segment().await?.ok_or(Error::Unreachable)?;
        offers_tls |= line
            .get(4..)
            .is_some_and(|offer| offer.trim_ascii().eq_ignore_ascii_case(b"STARTTLS"));
        // A line begins with a code of three digits. A dash after it means that more lines follow.
        match line[..] {
            [b'2', _, _, b'-', ..] => {}
            [b'2', _, _, ..] => return Ok(offers_tls),
            [b'4' | b'5', _, _, ..] => return Err(refusal),
            _ => return Err(Error::Misbehaved),
        }
    }
}

impl Transport {
    fn stream(self: Pin<&mut Self>) -> Pin<&mut TlsStream<Stream>> {
        Pin::new(self.get_mut().0.get_mut().1)
    }
}

impl AsyncTokioStream for Transport {
    fn peer_addr(&self) -> io::Result<SocketAddr> {
        let (_, tls) = self.0.get_ref();
        let (tcp, _) = tls.get_ref();
        tcp.peer_addr()
    }
}

impl AsyncRead for Transport {
    fn poll_read(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.get_mut().0).poll_read(context, buffer)
    }
}

impl AsyncWrite for Transport {
    fn poll_write(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        self.stream().poll_write(context, bytes)
    }

    fn poll_flush(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        self.stream().poll_flush(context)
    }

    fn poll_shutdown(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        self.stream().poll_shutdown(context)
    }
}
