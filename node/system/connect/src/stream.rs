//! An open connection, whichever path it took.

use std::{
    fmt, io,
    net::SocketAddr,
    pin::Pin,
    sync::Mutex,
    task::{Context, Poll, ready},
};

use futures::{FutureExt, future::BoxFuture};
use hyper_util::client::legacy::connect::{Connected, Connection};
use tokio::{
    io::{AsyncRead, AsyncWrite, ReadBuf},
    net::TcpStream,
};
use tokio_rustls::client::TlsStream;

trait Socket: AsyncRead + AsyncWrite + Send + Sync + Unpin {
    fn peer_addr(&self) -> io::Result<SocketAddr>;
}

impl Socket for TcpStream {
    fn peer_addr(&self) -> io::Result<SocketAddr> {
        Self::peer_addr(self)
    }
}

impl Socket for TlsStream<Stream> {
    fn peer_addr(&self) -> io::Result<SocketAddr> {
        let (inner, _) = self.get_ref();
        inner.peer_addr()
    }
}

/// An open connection. It has the I/O traits of tokio, and for libp2p those of `futures`.
pub struct Stream {
    socket: Box<dyn Socket>,
    end: End,
}

/// When a stream fails although its socket works.
enum End {
    Never,
    /// The mutex is never locked, and only makes the stream `Sync`.
    When(Mutex<BoxFuture<'static, ()>>),
    Reached,
}

impl Stream {
    fn new(socket: impl Socket + 'static) -> Self {
        Self {
            socket: Box::new(socket),
            end: End::Never,
        }
    }

    /// Makes all reads and writes fail once `end` has resolved, also those that wait.
    pub(crate) fn ending_with(self, end: BoxFuture<'static, ()>) -> Self {
        Self {
            end: End::When(Mutex::new(end)),
            ..self
        }
    }

    /// The socket, unless the stream has ended.
    fn open_socket(&mut self, context: &mut Context<'_>) -> io::Result<Pin<&mut Box<dyn Socket>>> {
        let has_ended = match &mut self.end {
            End::Never => false,
            End::When(end) => match end.get_mut() {
                Ok(end) => end.poll_unpin(context).is_ready(),
                Err(_) => true,
            },
            End::Reached => true,
        };
        if has_ended {
            self.end = End::Reached;
            return Err(io::ErrorKind::ConnectionAborted.into());
        }
        Ok(Pin::new(&mut self.socket))
    }

    /// The address of the socket's other end, which may be a proxy.
    ///
    /// # Errors
    /// If the connection has ended.
    pub fn peer_addr(&self) -> io::Result<SocketAddr> {
        self.socket.peer_addr()
    }
}

impl From<TcpStream> for Stream {
    fn from(stream: TcpStream) -> Self {
        Self::new(stream)
    }
}

impl From<TlsStream<Self>> for Stream {
    fn from(stream: TlsStream<Self>) -> Self {
        Self::new(stream)
    }
}

impl Connection for Stream {
    fn connected(&self) -> Connected {
        Connected::new()
    }
}

impl fmt::Debug for Stream {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Stream(..)")
    }
}

impl AsyncRead for Stream {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        self.open_socket(context)?.poll_read(context, buffer)
    }
}

impl AsyncWrite for Stream {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        self.open_socket(context)?.poll_write(context, bytes)
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        self.open_socket(context)?.poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        self.open_socket(context)?.poll_shutdown(context)
    }
}

impl futures::AsyncRead for Stream {
    fn poll_read(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &mut [u8],
    ) -> Poll<io::Result<usize>> {
        let mut buffer = ReadBuf::new(bytes);
        ready!(AsyncRead::poll_read(self, context, &mut buffer))?;
        Poll::Ready(Ok(buffer.filled().len()))
    }
}

impl futures::AsyncWrite for Stream {
    fn poll_write(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        AsyncWrite::poll_write(self, context, bytes)
    }

    fn poll_flush(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        AsyncWrite::poll_flush(self, context)
    }

    fn poll_close(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        AsyncWrite::poll_shutdown(self, context)
    }
}
