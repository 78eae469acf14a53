//! Opens the TLS connection on which lettre speaks SMTP. lettre's own TLS takes no verifier, and
//! IMAP's must apply.

use std::{
    io,
    net::SocketAddr,
    pin::Pin,
    task::{Context, Poll},
};

use lettre::transport::smtp::client::AsyncTokioStream;
use tokio::{
    io::{
        AsyncBufReadExt, AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, BufReader, Chain,
        ReadBuf,
    },
    net::TcpStream,
};
use tokio_rustls::client::TlsStream;

use super::HELLO;
use crate::{Error, Security, Server, limits::RESPONSE_MAX_BYTES, tls};

/// An encrypted connection. It begins with a greeting even after STARTTLS, since lettre waits for
/// one.
#[derive(Debug)]
pub struct Transport(Chain<&'static [u8], TlsStream<TcpStream>>);

pub async fn open(server: &Server, ca: Option<&str>) -> Result<Transport, Error> {
    let mut stream = TcpStream::connect((&*server.host, server.port)).await?;
    let mut greeting = &b""[..];
    if server.security == Security::StartTls {
        start_tls(&mut stream).await?;
        greeting = b"220 ready\r\n";
    }
    Ok(Transport(
        greeting.chain(tls::handshake(stream, &server.host, ca).await?),
    ))
}

/// Asks for TLS (RFC 3207). Whatever else came in the clear is dropped with the buffer.
async fn start_tls(stream: &mut TcpStream) -> Result<(), Error> {
    let (reading, mut writing) = stream.split();
    let mut lines = BufReader::new(reading.take(RESPONSE_MAX_BYTES as u64)).split(b'\n');
    let hello = format!("EHLO {HELLO}\r\n");
    for (command, refusal) in [
        ("", Error::Unreachable),
        (&hello, Error::NoTls),
        ("STARTTLS\r\n", Error::NoTls),
    ] {
        writing.write_all(command.as_bytes()).await?;
        let mut offers_tls = false;
        loop {
            let line = lines.next_segment().await?.ok_or(Error::Unreachable)?;
            offers_tls |= line
                .get(4..)
                .is_some_and(|offer| offer.trim_ascii().eq_ignore_ascii_case(b"STARTTLS"));
            match line[..] {
                [b'2', _, _, b'-', ..] => {}
                [b'2', _, _, ..] if command != hello || offers_tls => break,
                [b'2' | b'4' | b'5', _, _, ..] => return Err(refusal),
                _ => return Err(Error::Misbehaved),
            }
        }
    }
    Ok(())
}

impl Transport {
    fn stream(self: Pin<&mut Self>) -> Pin<&mut TlsStream<TcpStream>> {
        Pin::new(self.get_mut().0.get_mut().1)
    }
}

impl AsyncTokioStream for Transport {
    fn peer_addr(&self) -> io::Result<SocketAddr> {
        self.0.get_ref().1.get_ref().0.peer_addr()
    }
}

impl AsyncRead for Transport {
    fn poll_read(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
        into: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.get_mut().0).poll_read(context, into)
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
