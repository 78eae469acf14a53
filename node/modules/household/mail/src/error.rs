//! Why a provider could not be read from or sent through.

use std::io;

use data_encoding::BASE64;
use zeroize::Zeroizing;

use crate::{Password, limits::REASON_MAX_CHARS};

/// This many bytes in a row that a password has too are hidden in a server's reason. A part is enough,
/// since the reason may be cut off.
const REPEATED_MIN_BYTES: usize = 4;

/// What a server's code says about a login that it refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LoginRefusal {
    /// The name or the password is not valid.
    Credentials,
    /// The server can't take any login now.
    Busy,
    /// It may be either. Gmail has no code for too many connections, and other servers have none for a
    /// wrong password.
    Unclear,
}

/// Why a mail server could not be used. After [`Error::Unreachable`] and [`Error::Misbehaved`] a
/// connection is of no more use.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    #[error("the account has no password")]
    NoPassword,
    /// It holds the server's reason, as one short line of ASCII without the password.
    #[error("the server refused the login")]
    LoginRefused(LoginRefusal, String),
    #[error("the server takes no password, only OAuth")]
    NeedsOauth,
    #[error("the server's certificate is not valid")]
    Untrusted,
    #[error("the server offers no TLS")]
    NoTls,
    /// There is no connection, it broke, time ran out, or the server says to come back later.
    #[error("the server can't be reached")]
    Unreachable,
    #[error("the server broke the protocol or a limit")]
    Misbehaved,
    /// It holds the server's reason, as one short line of ASCII.
    #[error("the server refused the command")]
    Rejected(String),
    /// A mail was transmitted, and no answer came. After any other error the mail was certainly not
    /// sent.
    #[error("the server may have taken the mail")]
    OutcomeUnknown,
}

impl Error {
    /// A rejection with this reason, made safe to show.
    pub(crate) fn rejected(reason: &[u8]) -> Self {
        let line: String = reason
            .iter()
            .take(REASON_MAX_CHARS)
            .map(|byte| char::from(printable(*byte)))
            .collect();
        Self::Rejected(line.trim().to_owned())
    }

    /// A refused login. `reason` is that of a [`Self::Rejected`], and may repeat the password as it was
    /// typed or as it was sent.
    pub(crate) fn login_refused(
        refusal: LoginRefusal,
        reason: &str,
        user: &str,
        password: &Password,
    ) -> Self {
        let secrets = [
            Zeroizing::new(password.0.clone()),
            Zeroizing::new(BASE64.encode(password.0.as_bytes())),
            password.to_sasl_plain(user),
        ];

        let mut masked = reason.as_bytes().to_vec();
        for secret in &secrets {
            let secret = Zeroizing::new(Vec::from_iter(secret.bytes().map(printable)));
            let length = secret.len().min(REPEATED_MIN_BYTES);
            for (start, run) in reason.as_bytes().windows(length).enumerate() {
                if secret.windows(length).any(|part| part == run) {
                    masked[start..start + length].fill(b'*');
                }
            }
        }
        Self::LoginRefused(refusal, String::from_utf8_lossy(&masked).into_owned())
    }

    /// The error that a failed TLS handshake means.
    pub(crate) fn from_handshake(error: &io::Error) -> Self {
        match error.get_ref().and_then(|inner| inner.downcast_ref()) {
            Some(rustls::Error::InvalidMessage(_) | rustls::Error::PeerIncompatible(_)) => {
                Self::NoTls
            }
            Some(rustls::Error::AlertReceived(_)) | None => Self::Unreachable,
            Some(_) => Self::Untrusted,
        }
    }
}

impl From<io::Error> for Error {
    fn from(_: io::Error) -> Self {
        Self::Unreachable
    }
}

impl From<tokio::time::error::Elapsed> for Error {
    fn from(_: tokio::time::error::Elapsed) -> Self {
        Self::Unreachable
    }
}

const fn printable(byte: u8) -> u8 {
    if byte.is_ascii_graphic() { byte } else { b' ' }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_reason_for_a_refused_login_never_repeats_the_password() {
        for (password, said, expected) in [
            ("zibeline", "too many connections", "too many connections"),
            ("zibeline", "bad: zibeline", "bad: ********"),
            ("zibeline", "bad: zibel", "bad: *****"),
            ("zibeline", "bad: emliZWxpbmU=", "bad: ************"),
            (
                "zibeline",
                "bad: AGFuYQB6aWJlbGluZQ==",
                "bad: ********************",
            ),
            ("mûre noire", "bad: mûre noire", "bad: ***********"),
            ("xy", "bad: xy", "bad: **"),
        ] {
            let Error::Rejected(reason) = Error::rejected(said.as_bytes()) else {
                panic!("it is a rejection")
            };
            let password = Password::new(password).unwrap();
            assert_eq!(
                Error::login_refused(LoginRefusal::Unclear, &reason, "ana", &password),
                Error::LoginRefused(LoginRefusal::Unclear, expected.to_owned())
            );
        }
    }
}
