//! Encodes and parses counter codes, which a company prints once for all its customers
//! (`docs/protocol/counter-codes.md` §5.1).
//!
//! ```text
//! text = "ALLOD:" ‖ Base32(raw)
//! raw  = 3:u8 ‖ verify key:32 ‖ count:u8 ‖ way × count ‖ SHA256(all before)[..4]
//! ```
//!
//! A code holds no secret. Its first byte tells it from an invitation.

use data_encoding::BASE32_NOPAD;

use super::{
    AddressError, CHECKSUM_BYTES, DialAddress, InvitationError, PREFIX, RAW_MAX_BYTES,
    RelayMailbox, Ways, checksum, find, parse_text, truncate_hash,
};
use crate::{identity::VerifyKey, key::sha256, reader::Reader};

const VERSION: u8 = 3;

/// The ways to a company, and the key that signs the invitations that are fetched from there.
#[derive(Clone, PartialEq, Eq)]
pub struct CounterCode {
    /// The original bytes, including unknown ways, because its name binds all of them.
    raw: Vec<u8>,
    key: VerifyKey,
    ways: Ways,
}

impl CounterCode {
    /// Creates a counter code from the key that verifies its invitations, and the addresses and
    /// mailboxes at which the company is reached.
    ///
    /// # Errors
    /// [`AddressError`] if an address is invalid, or there are too many.
    pub fn new(key: VerifyKey, ways: impl Into<Ways>) -> Result<CounterCode, AddressError> {
        let ways = ways.into();
        let mut raw = [&[VERSION][..], key.as_bytes(), &ways.encode()?].concat();
        if raw.len() + CHECKSUM_BYTES > RAW_MAX_BYTES {
            return Err(AddressError::TooMany);
        }
        raw.extend(checksum(&raw));
        Ok(CounterCode { raw, key, ways })
    }

    /// Returns the first complete code in a text, by the rules of [`super::Invitation::find`].
    pub fn find(text: &str) -> Result<CounterCode, InvitationError> {
        find::find(text, |piece| parse_text(piece, CounterCode::from_bytes))
    }

    /// Parses the raw bytes. Any other version, and a key that can't be used, are
    /// [`InvitationError::Damaged`].
    pub fn from_bytes(raw: &[u8]) -> Result<CounterCode, InvitationError> {
        if raw.len() > RAW_MAX_BYTES {
            return Err(InvitationError::TooLong);
        }

        let mut reader = Reader {
            rest: raw,
            error: InvitationError::Truncated,
        };
        if reader.u8()? != VERSION {
            return Err(InvitationError::Damaged);
        }

        let key = VerifyKey::from_bytes(reader.array()?);
        let ways = reader.read_ways_and_checksum(raw, VERSION)?;
        if !key.is_usable() {
            return Err(InvitationError::Damaged);
        }

        Ok(CounterCode {
            raw: raw.to_vec(),
            key,
            ways,
        })
    }

    /// The raw bytes.
    pub fn as_bytes(&self) -> &[u8] {
        &self.raw
    }

    /// The text form, which is also the content of the QR code.
    pub fn to_text(&self) -> String {
        format!("{PREFIX}{}", BASE32_NOPAD.encode(&self.raw))
    }

    /// The name by which its company looks it up. A code with the same key and other addresses has
    /// another name.
    pub fn name(&self) -> [u8; 16] {
        truncate_hash(&sha256(&[b"allod/code/name/1", &self.raw]))
    }

    /// The key that verifies the invitations that are fetched with this code.
    pub fn key(&self) -> &VerifyKey {
        &self.key
    }

    /// The addresses at which the company can be dialled.
    pub fn addresses(&self) -> &[DialAddress] {
        &self.ways.addresses
    }

    /// The company's mailboxes at relays.
    pub fn mailboxes(&self) -> &[RelayMailbox] {
        &self.ways.mailboxes
    }
}

opaque_debug!(CounterCode);
