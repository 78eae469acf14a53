//! Encodes and parses invitations, which are shown as a QR code or as text (`docs/protocol/core.md`
//! §5).
//!
//! ```text
//! text    = "ALLOD:" ‖ Base32(raw), upper case, no padding
//! raw     = 2:u8 ‖ secret:32 ‖ bundle hash:32 ‖ expires:u64 ‖ count:u8 ‖ way × count ‖ SHA256(all before)[..4]
//! way     = kind:u8 ‖ length:u16 ‖ body    kind 1 is an address, 2 a mailbox, 4 a card
//! mailbox = name:16 ‖ the relay's URL in ASCII
//! address = host ‖ transport:u8 (1 TCP, 2 QUIC) ‖ port:u16
//! host    = 4 ‖ IPv4:4  |  6 ‖ IPv6:16  |  1 ‖ length:u8 ‖ name
//! ```
//!
//! A "way" is one way to reach the inviter. Base32 fits the alphanumeric mode of QR codes and
//! survives shells and messengers. Parsing ignores case and white space. There is no URL scheme, so
//! camera apps don't open it. The checksum is not a defence. It only detects a truncated or
//! mistyped text.
//!
//! The secret serves one attempt. Its holder can try to pair, which the inviter sees, but cannot
//! decrypt anything with it.

use std::net::{Ipv4Addr, Ipv6Addr};

use data_encoding::BASE32_NOPAD;
use rand_core::CryptoRng;
use zeroize::Zeroizing;

use crate::{
    key::{SecretKey, sha256},
    limits::{HOST_NAME_MAX_BYTES, INVITATION_TEXT_MAX_BYTES, INVITATION_WAYS_MAX},
    reader::Reader,
};

mod counter;
mod find;

pub use counter::{CodeIdentity, CounterCode, code_name, fingerprint};

const PREFIX: &str = "ALLOD:";
const VERSION: u8 = 2;
const WAY_ADDRESS: u8 = 1;
const WAY_MAILBOX: u8 = 2;
const WAY_CARD: u8 = 4;
const RAW_MAX_BYTES: usize = (INVITATION_TEXT_MAX_BYTES - PREFIX.len()) * 5 / 8;
const CHECKSUM_BYTES: usize = 4;
/// How much of an invalid text is quoted in the error.
const QUOTED_CHARACTERS: usize = 12;

/// Why a text is not a usable invitation.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InvitationError {
    /// The text lacks the prefix of an invitation.
    #[error("this is not an invitation: it begins with \"{begins}\"")]
    NotAnInvitation {
        /// The start of the text, so that the user can recognise it.
        begins: String,
    },
    /// The text is truncated.
    #[error("the end of this invitation is missing")]
    Truncated,
    /// A character, the checksum or a part is invalid.
    #[error("this invitation has wrong characters in it")]
    Damaged,
    /// Its version is unknown, or all of its ways are.
    #[error("this invitation of version {version} was made by a newer program")]
    Newer {
        /// The version that the invitation claims.
        version: u8,
    },
    /// The text exceeds the limit for parsing or searching.
    #[error("this is longer than any invitation")]
    TooLong,
}

/// Why an address is not allowed in an invitation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AddressError {
    /// There are more than [`INVITATION_WAYS_MAX`] ways, or they make the text too long.
    #[error(
        "an invitation holds at most {INVITATION_WAYS_MAX} addresses, \
         in {INVITATION_TEXT_MAX_BYTES} characters"
    )]
    TooMany,
    /// The port is 0.
    #[error("port 0 can't be dialled")]
    NoPort,
    /// The host name is not a valid DNS name in lower case.
    #[error("a host name has letters, digits, hyphens and dots, and at most 253 of them")]
    HostName,
    /// A relay's URL is empty, longer than 255 bytes, or not printable ASCII.
    #[error("a relay's address has 1 to 255 printable ASCII characters")]
    Relay,
}

/// All the ways to reach a node that a text names.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ways {
    /// The addresses at which the node can be dialled directly.
    pub addresses: Vec<DialAddress>,
    /// Its mailboxes at relays.
    pub mailboxes: Vec<RelayMailbox>,
    /// Whether they lead to a card, as those of a company's invitation do.
    pub has_card: bool,
}

/// A mailbox at a relay, at which a node can be called.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RelayMailbox {
    /// The relay's URL. Whoever contacts it checks that it is one.
    pub relay: String,
    /// The name of the mailbox at that relay.
    pub name: [u8; 16],
}

/// Where a node can be dialled.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DialAddress {
    /// The IP address or host name.
    pub host: Host,
    /// The transport that listens there.
    pub transport: Transport,
    /// The TCP or UDP port, which must not be 0.
    pub port: u16,
}

/// The host of a [`DialAddress`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Host {
    /// An IPv4 address.
    Ip4(Ipv4Addr),
    /// An IPv6 address.
    Ip6(Ipv6Addr),
    /// A host name in lower case, without a trailing dot.
    Dns(String),
}

/// The transport of a [`DialAddress`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Transport {
    /// TCP.
    Tcp,
    /// QUIC, over UDP.
    Quic,
}

/// An invitation, which is valid for one attempt until it expires.
pub struct Invitation {
    /// The original bytes, including unknown ways, because the handshake binds all of them.
    raw: Zeroizing<Vec<u8>>,
    secret: SecretKey,
    bundle_hash: [u8; 32],
    ways: Ways,
    expires_unix_s: u64,
}

impl Invitation {
    /// Creates an invitation with a fresh secret.
    ///
    /// # Errors
    /// [`AddressError`] if an address is invalid, or there are too many.
    pub fn new(
        bundle_hash: [u8; 32],
        ways: impl Into<Ways>,
        expires_unix_s: u64,
        rng: &mut dyn CryptoRng,
    ) -> Result<Invitation, AddressError> {
        let secret = SecretKey::random(rng);
        let ways = ways.into();
        let encoded = ways.encode()?;
        // These are the version, the secret, the bundle's hash, the expiry, the ways and the
        // checksum.
        let size_bytes = 1 + 32 + 32 + 8 + encoded.len() + CHECKSUM_BYTES;
        if size_bytes > RAW_MAX_BYTES {
            return Err(AddressError::TooMany);
        }

        // The buffer never grows, since reallocating would leave the secret behind.
        let mut raw = Zeroizing::new(Vec::with_capacity(size_bytes));
        raw.push(VERSION);
        raw.extend_from_slice(secret.expose());
        raw.extend_from_slice(&bundle_hash);
        raw.extend_from_slice(&expires_unix_s.to_le_bytes());
        raw.extend_from_slice(&encoded);
        let checksum = checksum(&raw);
        raw.extend_from_slice(&checksum);
        Ok(Invitation {
            raw,
            secret,
            bundle_hash,
            ways,
            expires_unix_s,
        })
    }

    /// Parses a text that contains only an invitation. The caller checks whether it has expired.
    ///
    /// # Errors
    /// [`InvitationError`] says whether the text is something else, truncated, damaged or too new.
    pub fn parse(text: &str) -> Result<Invitation, InvitationError> {
        parse_text(text, Invitation::from_bytes)
    }

    /// Parses the raw bytes from [`Invitation::to_bytes`].
    pub fn from_bytes(raw: &[u8]) -> Result<Invitation, InvitationError> {
        if raw.len() > RAW_MAX_BYTES {
            return Err(InvitationError::TooLong);
        }

        match raw.first() {
            None => return Err(InvitationError::Truncated),
            Some(&VERSION) => {}
            // Every version ends with the checksum, which distinguishes a newer version from a
            // typing mistake.
            Some(&version) if version > VERSION && has_valid_checksum(raw) => {
                return Err(InvitationError::Newer { version });
            }
            Some(_) => return Err(InvitationError::Damaged),
        }

        let mut reader = Reader {
            rest: &raw[1..],
            error: InvitationError::Truncated,
        };
        let secret = SecretKey::from_bytes(reader.array()?);
        let bundle_hash = reader.array()?;
        let expires_unix_s = u64::from_le_bytes(reader.array()?);
        let ways = reader.read_ways_and_checksum(raw, VERSION)?;
        Ok(Invitation {
            raw: Zeroizing::new(raw.to_vec()),
            secret,
            bundle_hash,
            ways,
            expires_unix_s,
        })
    }

    /// The raw bytes, to be sealed while the invitation is open.
    pub fn to_bytes(&self) -> Zeroizing<Vec<u8>> {
        self.raw.clone()
    }

    /// The text form, which is also the content of the QR code. It contains the secret.
    pub fn to_text(&self) -> Zeroizing<String> {
        let raw = self.to_bytes();
        let mut text = Zeroizing::new(String::with_capacity(
            PREFIX.len() + BASE32_NOPAD.encode_len(raw.len()),
        ));
        text.push_str(PREFIX);
        BASE32_NOPAD.encode_append(&raw, &mut text);
        text
    }

    /// SHA-256 of the raw bytes. Both sides bind it into the handshake, so they must have the same
    /// invitation.
    pub fn hash(&self) -> [u8; 32] {
        sha256(&[&self.raw])
    }

    /// The name by which its inviter looks it up. The name reveals nothing about the invitation.
    pub fn name(&self) -> [u8; 16] {
        truncate_hash(&sha256(&[b"allod/pair/name/1", &self.raw]))
    }

    /// SHA-256 of the inviter's bundle. Only that bundle's owner can answer.
    pub fn bundle_hash(&self) -> &[u8; 32] {
        &self.bundle_hash
    }

    /// The addresses at which the inviter can be dialled.
    pub fn addresses(&self) -> &[DialAddress] {
        &self.ways.addresses
    }

    /// The inviter's mailboxes at relays.
    pub fn mailboxes(&self) -> &[RelayMailbox] {
        &self.ways.mailboxes
    }

    /// Whether its maker is a company, which publishes a card for it.
    pub fn has_card(&self) -> bool {
        self.ways.has_card
    }

    /// Derives a key for the purpose `info`, which only those have who have seen the invitation.
    pub fn derive(&self, info: &[u8]) -> SecretKey {
        self.secret.derive_parts(&[info, &self.hash()])
    }

    /// When it expires, in seconds since the Unix epoch.
    pub fn expires_unix_s(&self) -> u64 {
        self.expires_unix_s
    }

    /// The pre-shared key of the pairing's Noise handshake, which is derived from the invitation's
    /// secret.
    pub(super) fn psk(&self) -> SecretKey {
        self.secret.derive(b"allod/pair/psk/1")
    }
}

opaque_debug!(Invitation);

impl DialAddress {
    /// Checks that the address is allowed in an invitation.
    pub fn check(&self) -> Result<(), AddressError> {
        if self.port == 0 {
            return Err(AddressError::NoPort);
        }
        match &self.host {
            Host::Ip4(_) | Host::Ip6(_) => Ok(()),
            Host::Dns(name) if is_host_name(name) => Ok(()),
            Host::Dns(_) => Err(AddressError::HostName),
        }
    }

    /// Appends the address as `host ‖ transport ‖ port`. The host starts with its type: 4 for IPv4,
    /// 6 for IPv6, or 1 for a name. The address must have passed [`Self::check`].
    fn encode_into(&self, raw: &mut Vec<u8>) {
        match &self.host {
            Host::Ip4(ip) => {
                raw.push(4);
                raw.extend_from_slice(&ip.octets());
            }
            Host::Ip6(ip) => {
                raw.push(6);
                raw.extend_from_slice(&ip.octets());
            }
            Host::Dns(name) => {
                raw.push(1);
                raw.push(
                    u8::try_from(name.len())
                        .expect("a host name that was checked has 253 bytes at most"),
                );
                raw.extend_from_slice(name.as_bytes());
            }
        }

        raw.push(match self.transport {
            Transport::Tcp => 1,
            Transport::Quic => 2,
        });
        raw.extend_from_slice(&self.port.to_le_bytes());
    }
}

/// Whether a name consists of DNS labels: lower-case letters, digits and inner hyphens.
fn is_host_name(name: &str) -> bool {
    let is_label = |label: &str| {
        (1..=63).contains(&label.len())
            && label
                .bytes()
                .all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'))
            && !label.starts_with('-')
            && !label.ends_with('-')
    };
    name.len() <= HOST_NAME_MAX_BYTES && name.split('.').all(is_label)
}

/// Whether a relay's URL fits in an invitation: 1 to 255 printable ASCII characters. Its syntax is
/// not checked.
fn is_relay_url(url: &[u8]) -> bool {
    (1..=255).contains(&url.len()) && url.iter().all(u8::is_ascii_graphic)
}

impl From<Vec<DialAddress>> for Ways {
    fn from(addresses: Vec<DialAddress>) -> Ways {
        Ways {
            addresses,
            ..Ways::default()
        }
    }
}

impl Ways {
    /// Whether there is neither an address nor a mailbox.
    pub fn is_empty(&self) -> bool {
        self.addresses.is_empty() && self.mailboxes.is_empty()
    }

    fn check(&self) -> Result<(), AddressError> {
        self.addresses.iter().try_for_each(DialAddress::check)?;
        for relay_mailbox in &self.mailboxes {
            if !is_relay_url(relay_mailbox.relay.as_bytes()) {
                return Err(AddressError::Relay);
            }
        }
        Ok(())
    }

    /// Validates the ways, and encodes them after their count.
    fn encode(&self) -> Result<Vec<u8>, AddressError> {
        self.check()?;
        let count = self.addresses.len() + self.mailboxes.len() + usize::from(self.has_card);
        if count > INVITATION_WAYS_MAX {
            return Err(AddressError::TooMany);
        }

        let mut encoded = vec![u8::try_from(count).expect("there are sixteen at most")];
        for address in &self.addresses {
            let mut body = Vec::new();
            address.encode_into(&mut body);
            push_way(&mut encoded, WAY_ADDRESS, &body);
        }
        for relay_mailbox in &self.mailboxes {
            let body = [&relay_mailbox.name[..], relay_mailbox.relay.as_bytes()].concat();
            push_way(&mut encoded, WAY_MAILBOX, &body);
        }
        if self.has_card {
            push_way(&mut encoded, WAY_CARD, &[]);
        }
        Ok(encoded)
    }
}

/// Appends one way to reach the inviter, which is an address or a mailbox, as
/// `kind ‖ length ‖ body`.
fn push_way(encoded: &mut Vec<u8>, kind: u8, body: &[u8]) {
    let length = u16::try_from(body.len()).expect("a checked way has 271 bytes at most");
    encoded.push(kind);
    encoded.extend(length.to_le_bytes());
    encoded.extend_from_slice(body);
}

/// Decodes a text that holds only a prefix and Base32, and passes its bytes to `from_bytes`.
fn parse_text<T>(
    text: &str,
    from_bytes: fn(&[u8]) -> Result<T, InvitationError>,
) -> Result<T, InvitationError> {
    let text = text.trim();
    if text.len() > INVITATION_TEXT_MAX_BYTES {
        return Err(InvitationError::TooLong);
    }

    let is_prefixed = text
        .get(..PREFIX.len())
        .is_some_and(|start| start.eq_ignore_ascii_case(PREFIX));
    if !is_prefixed {
        return Err(not_an_invitation(text));
    }

    let (raw, tail) = decode_base32(&text[PREFIX.len()..])?;
    let parsed = from_bytes(&raw)?;
    // Leftover bits are refused, so that each invitation has only one encoding.
    if tail == Tail::LeftOver {
        Err(InvitationError::Damaged)
    } else {
        Ok(parsed)
    }
}

fn truncate_hash<const N: usize>(hash: &[u8; 32]) -> [u8; N] {
    *hash
        .first_chunk()
        .expect("no caller takes more than half of a hash")
}

fn checksum(bytes: &[u8]) -> [u8; CHECKSUM_BYTES] {
    truncate_hash(&sha256(&[bytes]))
}

fn has_valid_checksum(raw: &[u8]) -> bool {
    raw.split_last_chunk::<CHECKSUM_BYTES>()
        .is_some_and(|(bytes, last)| checksum(bytes) == *last)
}

/// The error for a text without an invitation's prefix. It quotes the start of the text, with
/// control characters replaced.
fn not_an_invitation(text: &str) -> InvitationError {
    let begins = text
        .chars()
        .take(QUOTED_CHARACTERS)
        .map(|c| if c.is_control() { ' ' } else { c })
        .collect();
    InvitationError::NotAnInvitation { begins }
}

/// The bits after the last whole byte of a Base32 text.
#[derive(PartialEq, Eq)]
enum Tail {
    /// There are only the zero bits that pad the last character.
    Clean,
    /// There are set bits or an extra character, so the text was cut inside a byte or is damaged.
    LeftOver,
}

/// Decodes all whole bytes of a Base32 text, ignoring case and white space, and reports whether
/// bits are left over. A strict decoder could not tell a truncated text from a damaged one.
fn decode_base32(text: &str) -> Result<(Zeroizing<Vec<u8>>, Tail), InvitationError> {
    let mut raw = Zeroizing::new(Vec::with_capacity(INVITATION_TEXT_MAX_BYTES));
    let mut pending = 0_u16;
    let mut pending_bits = 0_u32;
    for byte in text.bytes().filter(|byte| !byte.is_ascii_whitespace()) {
        let value = match byte.to_ascii_uppercase() {
            letter @ b'A'..=b'Z' => letter - b'A',
            digit @ b'2'..=b'7' => digit - b'2' + 26,
            _ => return Err(InvitationError::Damaged),
        };
        pending = (pending << 5) | u16::from(value);
        pending_bits += 5;
        if pending_bits >= 8 {
            pending_bits -= 8;
            raw.push((pending >> pending_bits).to_le_bytes()[0]);
            pending &= (1 << pending_bits) - 1;
        }
    }

    let tail = if pending == 0 && pending_bits < 5 {
        Tail::Clean
    } else {
        Tail::LeftOver
    };
    Ok((raw, tail))
}

impl Reader<'_, InvitationError> {
    /// Reads the end of an invitation or a counter code: the count of its ways (addresses and
    /// mailboxes), the ways, and the checksum. `raw` is the whole encoding, which the checksum
    /// covers.
    fn read_ways_and_checksum(mut self, raw: &[u8], version: u8) -> Result<Ways, InvitationError> {
        let count = usize::from(self.u8()?);
        if count > INVITATION_WAYS_MAX {
            return Err(InvitationError::Damaged);
        }

        let mut ways = Ways::default();
        for _ in 0..count {
            self.read_way_into(&mut ways)?;
        }

        self.array::<CHECKSUM_BYTES>()?;
        if !self.rest.is_empty() || !has_valid_checksum(raw) {
            return Err(InvitationError::Damaged);
        }
        if ways.check().is_err() {
            return Err(InvitationError::Damaged);
        }
        // All ways were skipped as unknown, so only a newer program can use them.
        if count > 0 && ways.is_empty() {
            return Err(InvitationError::Newer { version });
        }
        Ok(ways)
    }

    /// Reads one way to reach the inviter, and adds the address or mailbox to `ways`. A way of an
    /// unknown kind or form is skipped.
    fn read_way_into(&mut self, ways: &mut Ways) -> Result<(), InvitationError> {
        let kind = self.u8()?;
        let length = usize::from(u16::from_le_bytes(self.array()?));
        let body = self
            .rest
            .split_off(..length)
            .ok_or(InvitationError::Truncated)?;
        let mut body = Reader {
            rest: body,
            error: InvitationError::Damaged,
        };

        if kind == WAY_CARD {
            ways.has_card = true;
        } else if kind == WAY_MAILBOX {
            if let Some((name, url)) = body.rest.split_first_chunk()
                && is_relay_url(url)
            {
                ways.mailboxes.push(RelayMailbox {
                    relay: String::from_utf8_lossy(url).into(),
                    name: *name,
                });
            }
        } else if kind == WAY_ADDRESS
            && let Some(address) = body.read_address()?
        {
            body.expect_end()?;
            ways.addresses.push(address);
        }
        Ok(())
    }

    /// Reads an address. `None` if its kind of host or its transport is unknown.
    fn read_address(&mut self) -> Result<Option<DialAddress>, InvitationError> {
        let host = match self.u8()? {
            4 => Host::Ip4(Ipv4Addr::from(self.array::<4>()?)),
            6 => Host::Ip6(Ipv6Addr::from(self.array::<16>()?)),
            1 => Host::Dns(self.read_host_name()?),
            _ => return Ok(None),
        };
        let transport = match self.u8()? {
            1 => Transport::Tcp,
            2 => Transport::Quic,
            _ => return Ok(None),
        };
        Ok(Some(DialAddress {
            host,
            transport,
            port: u16::from_le_bytes(self.array()?),
        }))
    }

    fn read_host_name(&mut self) -> Result<String, InvitationError> {
        let length = usize::from(self.u8()?);
        String::from_utf8(self.bytes(length)?).map_err(|_| InvitationError::Damaged)
    }
}

#[cfg(test)]
mod tests;
