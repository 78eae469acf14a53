//! The cases that the messages of some refusals tell apart.
//!
//! A refusal carries its case as a text, since facts are texts, numbers or times.

/// Why a text cannot be a passphrase.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PassphraseFault {
    Empty,
    TooLong,
    SeveralLines,
}

impl PassphraseFault {
    /// The word by which the catalogues select its message.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Empty => "empty",
            Self::TooLong => "long",
            Self::SeveralLines => "lines",
        }
    }
}

/// Why a file cannot be the secret of a database.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SecretFault {
    TooShort,
    TooLong,
}

impl SecretFault {
    /// The word by which the catalogues select its message.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::TooShort => "short",
            Self::TooLong => "long",
        }
    }
}

/// Why the files of a certificate and its key cannot be used.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TlsFault {
    NoCertificate,
    NoKey,
    /// The key does not match the certificate, or is of an unusable type.
    UnusableKey,
}

impl TlsFault {
    /// The word by which the catalogues select its message.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::NoCertificate => "certificate",
            Self::NoKey => "key",
            Self::UnusableKey => "other",
        }
    }
}

/// Why it is unknown whether a command has taken effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UnknownOutcomeCause {
    DiskFull,
    /// The node may no longer be the writer of its shard.
    ShardLost,
    Other,
}

impl UnknownOutcomeCause {
    /// The word by which the catalogues select its message.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::DiskFull => "full",
            Self::ShardLost => "shard",
            Self::Other => "other",
        }
    }
}
