//! Encodes and parses counter codes, which a company prints once for all its customers
//! (`docs/protocol/counter-codes.md` §5.1).
//!
//! ```text
//! text = "ALLOD:" ‖ Base32(raw)
//! raw  = 3:u8 ‖ card key:32 ‖ company:16 ‖ id:16 ‖ length:u8 ‖ domain ‖ count:u8 ‖ way × count
//!        ‖ SHA256(all before)[..4]
//! ```
//!
//! A code is public. Its first byte tells it from an invitation.

use data_encoding::BASE32_NOPAD;

use super::{
    AddressError, CHECKSUM_BYTES, DialAddress, InvitationError, PREFIX, RAW_MAX_BYTES,
    RelayMailbox, Ways, checksum, find, is_host_name, parse_text, truncate_hash,
};
use crate::{identity::VerifyKey, key::sha256, reader::Reader};

const VERSION: u8 = 3;

/// What a counter code says about whose it is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CodeIdentity {
    /// The key that signs the company's cards, unless its domain names another.
    pub card_key: VerifyKey,
    /// The [`fingerprint`] of the company's lasting key, which signs its cards too.
    pub company: [u8; 16],
    /// Tells this code from the company's others. Only those know it who have seen the code.
    pub id: [u8; 16],
    /// The company's domain, if it had one when the code was printed.
    pub domain: Option<String>,
}

/// Who a company is, and the ways by which its card is fetched.
#[derive(Clone, PartialEq, Eq)]
pub struct CounterCode {
    /// The original bytes, including unknown ways.
    raw: Vec<u8>,
    identity: CodeIdentity,
    ways: Ways,
}

impl CounterCode {
    /// Creates a counter code that names these addresses and mailboxes.
    ///
    /// # Errors
    /// [`AddressError`] if an address or the domain is invalid, or there are too many.
    pub fn new(identity: CodeIdentity, ways: impl Into<Ways>) -> Result<CounterCode, AddressError> {
        let ways = ways.into();
        if !identity.domain.as_deref().is_none_or(is_host_name) {
            return Err(AddressError::HostName);
        }

        let domain = identity.domain.as_deref().unwrap_or_default().as_bytes();
        let length = u8::try_from(domain.len()).expect("a host name has 253 bytes at most");
        let mut raw = [
            &[VERSION][..],
            identity.card_key.as_bytes(),
            &identity.company,
            &identity.id,
            &[length],
            domain,
            &ways.encode()?,
        ]
        .concat();
        if raw.len() + CHECKSUM_BYTES > RAW_MAX_BYTES {
            return Err(AddressError::TooMany);
        }

        raw.extend(checksum(&raw));
        Ok(CounterCode {
            raw,
            identity,
            ways,
        })
    }

    /// Returns the first complete code in a text, by the rules of [`super::Invitation::find`].
    pub fn find(text: &str) -> Result<CounterCode, InvitationError> {
        find::find(text, |piece| parse_text(piece, CounterCode::from_bytes))
    }

    /// Parses the raw bytes. Any other version, a key that can't be used, and a domain that is no
    /// host name are [`InvitationError::Damaged`].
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

        let identity = CodeIdentity {
            card_key: VerifyKey::from_bytes(reader.array()?),
            company: reader.array()?,
            id: reader.array()?,
            domain: Some(reader.read_host_name()?).filter(|name| !name.is_empty()),
        };
        let ways = reader.read_ways_and_checksum(raw, VERSION)?;
        if !identity.card_key.is_usable() || !identity.domain.as_deref().is_none_or(is_host_name) {
            return Err(InvitationError::Damaged);
        }

        Ok(CounterCode {
            raw: raw.to_vec(),
            identity,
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

    /// The name under which its card is filed.
    pub fn name(&self) -> [u8; 16] {
        code_name(&self.identity.id)
    }

    /// Whose it is.
    pub fn identity(&self) -> &CodeIdentity {
        &self.identity
    }

    /// The addresses at which the company can be dialled.
    pub fn addresses(&self) -> &[DialAddress] {
        &self.ways.addresses
    }

    /// The mailboxes of the company's counter. Their relays have its card.
    pub fn mailboxes(&self) -> &[RelayMailbox] {
        &self.ways.mailboxes
    }
}

/// The name of the code with this id. It does not reveal the id, and stays when the company's keys
/// change.
pub fn code_name(id: &[u8; 16]) -> [u8; 16] {
    truncate_hash(&sha256(&[b"allod/code/name/2", id]))
}

/// The short form in which a code names a company's lasting key.
pub fn fingerprint(company_key: &[u8; 32]) -> [u8; 16] {
    truncate_hash(&sha256(&[b"allod/code/company/1", company_key]))
}

opaque_debug!(CounterCode);
