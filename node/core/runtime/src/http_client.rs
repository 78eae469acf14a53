//! What the node's HTTP requests may reach, and how they fail. The system sends them.
//!
//! A request has a limit on size and time. It carries no cookies and nothing about the user, and it
//! never follows a redirect to another host that the caller did not name. It uses HTTPS, or with
//! [`Reach::Any`] also HTTP to this machine.

use std::time::Duration;

pub use allod_connect::{Reach, Route};
pub use allod_protocol::model::address::is_public;
use futures::future::BoxFuture;
use http::{Request, Uri};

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

/// What a website answers to a web app of another origin.
pub struct CrossOriginAnswer {
    pub body: Vec<u8>,
    /// Whether its CORS header lets that app read the body.
    pub is_readable: bool,
}

/// One request of a [`Connection`].
pub struct HttpCall {
    pub request: Request<Option<Vec<u8>>>,
    pub timeout: Duration,
    /// A longer answer is cut off.
    pub answer_max_bytes: u64,
}

/// Calls to one server, which reuse their sockets and follow no redirect.
pub trait Connection: Send + Sync {
    /// Returns the answer's status, whatever it is, and its body. Dropping the call ends the wait
    /// at the server too.
    fn send(&self, call: HttpCall) -> BoxFuture<'_, Result<(u16, Vec<u8>), WebError>>;

    /// Closes the sockets.
    fn shut_down(&self);
}

/// The host and the port that an HTTP or HTTPS request goes to.
#[must_use]
pub fn host_and_port(uri: &Uri) -> Option<(String, u16)> {
    let default_port = match uri.scheme_str()? {
        "http" => 80,
        "https" => 443,
        _ => return None,
    };
    let port = uri.port_u16().unwrap_or(default_port);
    Some((uri.host()?.to_owned(), port))
}

/// The host that a request for `url` goes to.
#[must_use]
pub fn host_of(url: &str) -> Option<String> {
    Some(url.parse::<Uri>().ok()?.host()?.to_lowercase())
}
