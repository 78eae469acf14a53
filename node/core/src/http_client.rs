//! What the node's HTTP requests may reach, and how they fail. The system sends them.
//!
//! A request has a limit on size and time. It carries no cookies and nothing about the user, and it
//! never follows a redirect to another host that the caller did not name.

use std::time::Duration;

pub use allod_protocol::model::address::is_public;
use futures::future::BoxFuture;
use http::{Request, Uri};

/// Where a request may go.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reach {
    /// HTTPS to any host, or HTTP to this machine. Use it for an address that the person chose.
    Any,
    /// HTTPS only, and never to this machine or its local network. Use it for an address that
    /// somebody else chose.
    PublicOnly,
}

/// Why nothing was fetched.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WebError {
    /// The address is malformed, or outside the [`Reach`].
    NotAllowed,
    /// There was no connection, no valid certificate, or no whole answer in time.
    Unreachable,
    Status(u16),
    /// The server redirects to another host, or too often.
    Redirected,
    TooLarge,
}

impl WebError {
    /// The name by which a message selects its sentence.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::NotAllowed => "not-allowed",
            Self::Unreachable => "unreachable",
            Self::Status(_) => "status",
            Self::Redirected => "redirected",
            Self::TooLarge => "too-large",
        }
    }
}

/// How a [`Connection`] gets to its server.
pub enum Route {
    /// Without any proxy.
    Direct(Reach),
    /// To any host, through the system's proxy if there is one.
    Default,
    /// Through the proxy at this URL, which also resolves the names.
    Proxy(String),
}

/// One request of a [`Connection`].
pub struct HttpCall {
    pub request: Request<Option<Vec<u8>>>,
    pub timeout: Duration,
    /// A longer answer is cut off.
    pub answer_max_bytes: u64,
    /// Whether the server holds its answer back. Dropping the call must then end the wait at the
    /// server too.
    pub is_long_poll: bool,
}

/// Calls to one server, which reuse their sockets and follow no redirect.
pub trait Connection: Send + Sync {
    /// Returns the answer's status, whatever it is, and its body.
    fn send(&self, call: HttpCall) -> BoxFuture<'_, Result<(u16, Vec<u8>), WebError>>;

    /// Closes the sockets.
    fn shut_down(&self);
}

/// The host that a request for `url` goes to.
#[must_use]
pub fn host_of(url: &str) -> Option<String> {
    Some(url.parse::<Uri>().ok()?.host()?.to_lowercase())
}
