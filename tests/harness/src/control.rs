//! HTTP requests to a node's control socket, as a third-party program would send them.

use std::{io::Read, os::unix::net::UnixStream, time::Duration};

use serde_json::Value;

use super::{Node, http::Client};

/// The headers of a single request with a JSON body.
pub const HEADERS: &str = "host: allod\nconnection: close\ncontent-type: application/json";
/// Longer than a node waits for a slow client.
pub const TIMEOUT: Duration = Duration::from_secs(40);

/// An answer at the control socket.
#[derive(Debug)]
pub struct Response {
    pub status: u16,
    pub head: String,
    pub body: String,
}

impl Response {
    /// Its body as JSON.
    ///
    /// # Panics
    /// When it is not.
    #[must_use]
    pub fn json(&self) -> Value {
        serde_json::from_str(&self.body).unwrap_or_else(|_| panic!("not JSON: {self:?}"))
    }
}

/// Asks, and reads the answer to its end.
///
/// # Panics
/// When there is no answer.
pub fn request(node: &Node, method: &str, path: &str, body: &str) -> Response {
    let client =
        Client::unix(&node.home.join("control.sock"), TIMEOUT).expect("the control socket is open");
    client
        .call(&format!("{method} {path}"), HEADERS, body)
        .expect(path)
}

/// A connection to its control socket, for a malformed, unfinished or slow request.
///
/// # Panics
/// When there is none.
#[must_use]
pub fn connect(node: &Node) -> UnixStream {
    let stream =
        UnixStream::connect(node.home.join("control.sock")).expect("the control socket is open");
    stream
        .set_read_timeout(Some(TIMEOUT))
        .expect("it can be set");
    stream
}

/// Reads the answer to a request that was written as raw bytes.
///
/// # Panics
/// When there is none.
pub fn read_response(stream: &mut impl Read) -> Response {
    let mut bytes = Vec::new();
    // A connection that is closed with a body unread ends in an error, after its answer.
    drop(stream.read_to_end(&mut bytes));
    let text = String::from_utf8_lossy(&bytes).into_owned();
    let (head, body) = text
        .split_once("\r\n\r\n")
        .unwrap_or_else(|| panic!("no answer: {text:?}"));
    let status = head
        .split(' ')
        .nth(1)
        .and_then(|status| status.parse().ok())
        .expect("a status");
    Response {
        status,
        head: head.to_owned(),
        body: body.to_owned(),
    }
}
