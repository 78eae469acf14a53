//! Why a database could not be read or written to.
//!
//! A fault keeps nothing of the server's own message, which can quote a lent value or a part of the
//! URL.

use std::{error::Error as _, io};

/// Why a database, the store's or the mirror's, could not be read or written to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fault {
    /// No connection could be made, or it broke.
    Lost,
    /// It did not answer in time.
    Silent,
    /// It offers no TLS.
    Unencrypted,
    /// Its certificate is not signed by a trusted root, has run out, or is for another host.
    Certificate,
    /// The root certificates could not be read.
    Roots,
    /// Its encoding is not UTF-8, so it can't hold every value.
    Encoding,
    /// The login failed on our side, for example because the URL has no password.
    Login,
    /// The fence is not where this connection left it.
    Fenced,
    /// Another copy of this home has taken over.
    Replaced,
    /// A commit ended before the synchronous replica had it.
    Unreplicated,
    /// More people have locked rows than a system may leave out.
    Locks,
    /// It refused a statement with this SQLSTATE.
    Refused(String),
}

impl Fault {
    /// The name by which a message selects its sentence.
    #[must_use]
    pub fn kind(&self) -> &'static str {
        match self {
            Self::Lost => "lost",
            Self::Silent => "silent",
            Self::Unencrypted => "unencrypted",
            Self::Certificate => "certificate",
            Self::Roots => "roots",
            Self::Encoding => "encoding",
            Self::Login => "login",
            Self::Fenced => "fenced",
            Self::Replaced => "replaced",
            Self::Unreplicated => "unreplicated",
            Self::Locks => "locks",
            Self::Refused(sqlstate) => match sqlstate.as_str() {
                // The authorization or the password is invalid.
                "28000" | "28P01" => "login",
                // The database does not exist.
                "3D000" => "unknown",
                // The schema or the table does not exist.
                "3F000" | "42P01" => "fenced",
                "42501" => "rights",
                "25006" => "readonly",
                "55P03" => "locks",
                "57014" => "silent",
                // The server is shutting down, has crashed, or is still starting.
                "57P01" | "57P02" | "57P03" => "lost",
                _ => "refused",
            },
        }
    }

    /// The server's five-letter error code, or an empty text.
    #[must_use]
    pub fn sqlstate(&self) -> &str {
        if let Self::Refused(sqlstate) = self {
            sqlstate
        } else {
            ""
        }
    }

    /// Whether somebody else's transaction was in the way, so that the same statement may work
    /// later.
    #[must_use]
    pub fn is_contention(&self) -> bool {
        // These are `lock_not_available`, `deadlock_detected` and `serialization_failure`.
        matches!(self.sqlstate(), "55P03" | "40P01" | "40001")
    }

    /// Whether it is about certain rows: their values, a limit, or a company's own constraint or
    /// trigger.
    #[must_use]
    pub fn is_about_rows(&self) -> bool {
        // These SQLSTATE classes are: triggered action, cardinality, data, integrity constraint,
        // triggered data change, three of routines, program limit, and PL/pgSQL.
        ["09", "21", "22", "23", "27", "2F", "38", "39", "54", "P0"]
            .iter()
            .any(|class| self.sqlstate().starts_with(class))
    }
}

impl From<tokio_postgres::Error> for Fault {
    fn from(error: tokio_postgres::Error) -> Self {
        if let Some(code) = error.code() {
            let sqlstate = code.code().chars().filter(char::is_ascii_alphanumeric);
            return Self::Refused(sqlstate.take(5).collect());
        }

        let io_error = error
            .source()
            .and_then(|source| source.downcast_ref::<io::Error>());
        let tls_error = io_error
            .and_then(io::Error::get_ref)
            .and_then(|inner| inner.downcast_ref::<rustls::Error>());
        match tls_error {
            Some(rustls::Error::InvalidCertificate(_)) => return Self::Certificate,
            Some(_) => return Self::Unencrypted,
            None => {}
        }

        // The client tells its kinds of error apart only by their text.
        match (io_error.map(io::Error::kind), error.to_string().as_str()) {
            (Some(io::ErrorKind::TimedOut), _) => Self::Silent,
            (None, "error performing TLS handshake") => Self::Unencrypted,
            (_, "authentication error" | "invalid configuration") => Self::Login,
            _ => Self::Lost,
        }
    }
}
