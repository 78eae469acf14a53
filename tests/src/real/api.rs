//! A control socket client with a timeout on every wait.
//!
//! It shares only hyper with the node's own client, so that a bug there cannot hide.

use std::{
    fmt::Write as _,
    path::{Path, PathBuf},
    time::Duration,
};

use allod_harness::{
    control::{HEADERS, Response},
    http::Client,
};
use serde_json::Value;

/// Longer than any honest answer takes, the largest removal included.
const ANSWER_DEADLINE: Duration = Duration::from_secs(60);

/// Why there was no answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fault {
    /// Nobody listens, or the connection ended before the answer was whole: it is not known whether
    /// the request was done.
    Gone(String),
    /// The node listens but did not answer in time, which is always a fault.
    Hung,
    /// The node refused.
    Refused {
        status: u16,
        code: String,
        id: String,
        message: String,
    },
}

impl Fault {
    /// Whether this is a refusal with that code.
    #[must_use]
    pub fn is(&self, wanted: &str) -> bool {
        matches!(self, Self::Refused { code, .. } if code == wanted)
    }
}

/// The control socket of a home.
#[derive(Clone, Debug)]
pub struct Api {
    socket: PathBuf,
    deadline: Duration,
}

impl Api {
    /// Of that home.
    #[must_use]
    pub fn of(home: &Path) -> Self {
        Self {
            socket: home.join("control.sock"),
            deadline: ANSWER_DEADLINE,
        }
    }

    /// A copy with another timeout.
    #[must_use]
    pub fn within(&self, deadline: Duration) -> Self {
        Self {
            deadline,
            ..self.clone()
        }
    }

    /// The socket's path.
    #[must_use]
    pub fn socket(&self) -> &Path {
        &self.socket
    }

    /// `GET`.
    pub fn get(&self, path: &str, query: &[(&str, &str)]) -> Result<Value, Fault> {
        let mut target = path.to_owned();
        for (number, (name, value)) in query.iter().enumerate() {
            let mark = if number == 0 { '?' } else { '&' };
            let _ = write!(target, "{mark}{name}={}", escaped(value));
        }
        self.call("GET", &target, "")
    }

    /// `POST`.
    pub fn post(&self, path: &str, body: &Value) -> Result<Value, Fault> {
        self.call("POST", path, &body.to_string())
    }

    fn call(&self, method: &str, target: &str, body: &str) -> Result<Value, Fault> {
        let gone = |error: std::io::Error| match error.kind() {
            std::io::ErrorKind::WouldBlock | std::io::ErrorKind::TimedOut => Fault::Hung,
            _ => Fault::Gone(error.to_string()),
        };
        let client = Client::unix(&self.socket, self.deadline).map_err(gone)?;
        judge(
            &client
                .call(&format!("{method} {target}"), HEADERS, body)
                .map_err(gone)?,
        )
    }
}

/// What an answer says, if it is whole.
fn judge(answer: &Response) -> Result<Value, Fault> {
    let status = answer.status;
    let value: Value = serde_json::from_str(&answer.body)
        .map_err(|_| Fault::Gone("the answer was cut".to_owned()))?;
    if status == 200 {
        return Ok(value);
    }

    let text = |name: &str| value["error"][name].as_str().unwrap_or_default().to_owned();
    Err(Fault::Refused {
        status,
        code: text("code"),
        id: text("id"),
        message: text("message"),
    })
}

fn escaped(text: &str) -> String {
    text.bytes().fold(String::new(), |mut escaped, byte| {
        match byte {
            b'A'..=b'Z' | b'a'..=b'z' | b'0'..=b'9' | b'-' | b'.' | b'_' | b'~' | b'/' => {
                escaped.push(byte as char)
            }
            _ => drop(write!(escaped, "%{byte:02X}")),
        }
        escaped
    })
}

/// The items of a listing.
#[must_use]
pub fn items(listing: &Value) -> &[Value] {
    listing["items"].as_array().map_or(&[], Vec::as_slice)
}

#[cfg(test)]
mod tests {
    use std::{
        io::{Read, Write},
        os::unix::net::UnixListener,
        process::Command,
        thread,
    };

    use super::*;

    #[test]
    fn an_answer_is_waited_for_though_this_process_was_stopped_meanwhile() {
        let home = tempfile::tempdir().unwrap();
        let api = Api::of(home.path());
        let listener = UnixListener::bind(api.socket()).unwrap();
        let node = thread::spawn(move || {
            let (mut stream, _) = listener.accept().unwrap();
            // Leaving the request unread would reset the connection.
            assert_ne!(stream.read(&mut [0; 1024]).unwrap(), 0);
            let us = std::process::id();
            let stopped = format!("sleep 0.2; kill -STOP {us}; sleep 0.1; kill -CONT {us}");
            assert!(
                Command::new("sh")
                    .args(["-c", &stopped])
                    .status()
                    .unwrap()
                    .success()
            );

            stream
                .write_all(b"HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}")
                .unwrap();
        });
        assert_eq!(api.get("/v1/status", &[]), Ok(serde_json::json!({})));
        node.join().unwrap();
    }

    #[test]
    fn an_answer_that_was_cut_is_no_answer() {
        let whole = b"HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}";
        assert_eq!(answered(whole), Ok(serde_json::json!({})));
        for end in 0..whole.len() {
            assert!(
                matches!(answered(&whole[..end]), Err(Fault::Gone(_))),
                "{end}"
            );
        }
    }

    #[test]
    fn a_refusal_keeps_its_code() {
        let refusal =
            b"HTTP/1.1 403 Forbidden\r\n\r\n{\"error\":{\"code\":\"revoked\",\"id\":\"x\",\"message\":\"m\"}}";
        assert!(answered(refusal).unwrap_err().is("revoked"));
    }

    /// Calls a node that answers with these bytes and hangs up.
    fn answered(bytes: &[u8]) -> Result<Value, Fault> {
        let home = tempfile::tempdir().unwrap();
        let api = Api::of(home.path());
        let listener = UnixListener::bind(api.socket()).unwrap();
        thread::scope(|scope| {
            scope.spawn(|| {
                let (mut stream, _) = listener.accept().unwrap();
                assert_ne!(stream.read(&mut [0; 1024]).unwrap(), 0);
                stream.write_all(bytes).unwrap();
            });
            api.get("/v1/status", &[])
        })
    }
}
