//! Encoding and decoding of entry bodies, which consist of a version, the fields and the extras.

use crate::{
    model::codec::{self, DecodeError},
    wire::extras::{Extras, WithinLimits},
};

/// A type of body that has a kind number. The table in [`crate::dispatch::kinds`] implements it.
pub trait EntryKind: WithinLimits {
    /// The number of its kind.
    const KIND: u16;

    /// Reads a body and its extras.
    ///
    /// # Errors
    /// [`DecodeError`] if the body is newer than this program, not canonical, or over a limit.
    fn decode_body(bytes: &[u8]) -> Result<(Self, Extras), DecodeError> {
        let (version, mut rest) = bytes.split_first_chunk().ok_or(DecodeError::Malformed)?;
        let version = match u16::from_le_bytes(*version) {
            0 => return Err(DecodeError::Malformed),
            version if version > Self::newest_version() => return Err(DecodeError::Newer(version)),
            version => version,
        };
        let body: Self = codec::decode_prefix(&mut rest)?;
        let extras = Extras::decode(Self::KIND, rest)?;
        if body.version() == version && body.is_within_limits() {
            Ok((body, extras))
        } else {
            Err(DecodeError::Malformed)
        }
    }
}

/// An encoded body, ready to be appended to a log.
pub struct Draft {
    /// The number of its kind.
    pub kind: u16,
    /// The version of the body. `None` for bytes that this program cannot read itself.
    pub version: Option<u16>,
    /// Whether a reader would accept the body.
    pub is_within_limits: bool,
    /// The version and the fields, without extras.
    pub bytes: Vec<u8>,
}

impl<T: EntryKind> From<&T> for Draft {
    fn from(body: &T) -> Self {
        let mut bytes = body.version().to_le_bytes().to_vec();
        codec::encode_into(body, &mut bytes);
        Self {
            kind: T::KIND,
            version: Some(body.version()),
            is_within_limits: body.is_within_limits(),
            bytes,
        }
    }
}
