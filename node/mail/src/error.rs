//! Why a provider could not be read from or sent through.

use std::io;

use crate::limits::REASON_MAX_CHARS;

/// Why a mail server could not be used. After [`Error::Unreachable`] and [`Error::Misbehaved`] a
/// connection is of no more use.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    #[error("the account has no password")]
    NoPassword,
    #[error("the server refused the name or the password")]
    LoginRefused,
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
        let printable: String = reason
            .iter()
            .take(REASON_MAX_CHARS)
            .map(|&byte| {
                if byte.is_ascii_graphic() {
                    char::from(byte)
                } else {
                    ' '
                }
            })
            .collect();
        Self::Rejected(printable.trim().to_owned())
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
