//! Key-committing authenticated encryption ("sealing"), used at rest and in transit
//! (`docs/protocol/core.md` §3.1).
//!
//! ChaCha20-Poly1305 alone does not commit to its key, so it is easy to make a ciphertext that
//! opens under two keys. Each sealed value therefore carries `com`, a hash that binds key, nonce,
//! domain, suite and AAD, which [`open`] checks before it decrypts.
//!
//! The nonce is a hash of both fresh randomness and the plaintext. A stuck generator, or a virtual
//! machine that is resumed twice from one snapshot, repeats a nonce only for the same message.
//!
//! ```text
//! sealed = version:1 ‖ suite:2 ‖ nonce:24 ‖ com:32 ‖ ciphertext
//! ```
//!
//! A padded plaintext above 64 KiB is split into chunks that share key and commitment. Each chunk's
//! AAD holds its index and whether it is the last, so dropped, swapped or repeated chunks are
//! detected.
//!
//! The AAD says what is sealed and where it belongs. The opener builds it with [`Aad`] from what it
//! asked for, and never reads it from the message. This keeps a cell from being moved to another
//! field.

use chacha20poly1305::{AeadInOut, ChaCha20Poly1305, KeyInit, Nonce, Tag};
use rand_core::CryptoRng;
use zeroize::Zeroizing;

use crate::{
    key::{SecretKey, ct_eq, hkdf, hmac32, sha256},
    limits::{MESSAGE_SIZES_BYTES, PADDED_MIN_BYTES, SEAL_CHUNK_BYTES},
};

const VERSION: u8 = 1;
const NONCE_BYTES: usize = 24;
const COMMITMENT_BYTES: usize = 32;
const TAG_BYTES: usize = 16;
const HEADER_BYTES: usize = 1 + 2 + NONCE_BYTES + COMMITMENT_BYTES;
const LENGTH_BYTES: usize = 4;

/// How much longer an unchunked sealed value is than its padded plaintext.
pub const SEAL_OVERHEAD_BYTES: usize = HEADER_BYTES + TAG_BYTES;

/// The purpose of a seal. A ciphertext from one domain never opens in another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Domain {
    /// The vault key, under the key that is derived from the passphrase or the phrase.
    VaultSlot,
    /// The vault's content, under the vault key.
    VaultContent,
    /// A data key at rest, under the key of its bucket. Nothing but the test vectors uses this
    /// domain.
    BucketKeys,
    /// One stored row under the key of its bucket, or a part of a stored file under that file's
    /// key.
    Row,
    /// An entry's body, which is kept, under its body key.
    EntryBody,
    /// An entry's payload, which is only delivered, under its payload key.
    EntryPayload,
    /// One field's value, under its field key or, for a `*` selector, under the key of its record.
    Cell,
    /// Requests and answers of one session, under the key of one direction.
    SessionMessage,
    /// The last two messages of a pairing and the profiles sent with them, each under a key of its
    /// own.
    PairingMessage,
    /// A part of a backup file.
    Backup,
    /// A quote or a choice, under a secret that was encapsulated for its reader.
    RelayMessage,
    /// A relayed message for a peer, under a key from the forward key.
    RelayedMessage,
}

impl Domain {
    /// All domains, for tests and documents.
    pub const ALL: [Domain; 12] = [
        Domain::VaultSlot,
        Domain::VaultContent,
        Domain::BucketKeys,
        Domain::Row,
        Domain::EntryBody,
        Domain::EntryPayload,
        Domain::Cell,
        Domain::SessionMessage,
        Domain::PairingMessage,
        Domain::Backup,
        Domain::RelayMessage,
        Domain::RelayedMessage,
    ];

    /// The domain's label in key derivation. Changing one would make existing ciphertexts
    /// unreadable.
    pub const fn as_str(self) -> &'static str {
        match self {
            Domain::VaultSlot => "allod/vault-slot/1",
            Domain::VaultContent => "allod/vault-content/1",
            Domain::BucketKeys => "allod/bucket-keys/1",
            Domain::Row => "allod/row/1",
            Domain::EntryBody => "allod/entry-body/1",
            Domain::EntryPayload => "allod/entry-payload/1",
            Domain::Cell => "allod/cell/1",
            Domain::SessionMessage => "allod/session-message/1",
            Domain::PairingMessage => "allod/pairing-message/1",
            Domain::Backup => "allod/backup/1",
            Domain::RelayMessage => "allod/market-message/1",
            Domain::RelayedMessage => "allod/kept/1",
        }
    }
}

/// How the length of a plaintext is hidden. The choice is not in the message, so sealer and opener
/// must use the same.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Padding {
    /// Pads to the next Padmé size, and to at least 256 bytes. Padmé leaks O(log log n) bits of the
    /// length and adds at most 12 %.
    Padme,
    /// Pads to one of a few sizes, and as Padmé above them. It is for messages, whose size shows on
    /// the network. Opening accepts any number of zeros, so that a later version may choose other
    /// sizes.
    Steps,
    /// No padding, for keys and for content that is already padded.
    None,
}

/// Decryption failed. The cause is left out, since it would help a forger.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("this does not open with this key in this place")]
pub struct OpenError;

/// Builds associated data (AAD) from a kind and parts that each have a fixed width or a length
/// prefix.
///
/// Integers are little-endian. Two kinds must never share a name, and one kind must always have the
/// same parts in the same order.
#[derive(Clone, Debug)]
pub struct Aad(Vec<u8>);

impl Aad {
    /// Starts the AAD of this kind.
    ///
    /// # Panics
    /// If the kind is longer than 255 bytes.
    pub fn new(kind: &[u8]) -> Aad {
        let length = u8::try_from(kind.len()).expect("kinds are short words in the source");
        let mut bytes = Vec::with_capacity(192);
        bytes.push(length);
        bytes.extend_from_slice(kind);
        Aad(bytes)
    }

    /// Appends one byte.
    pub fn u8(mut self, value: u8) -> Aad {
        self.0.push(value);
        self
    }

    /// Appends two bytes.
    pub fn u16(mut self, value: u16) -> Aad {
        self.0.extend_from_slice(&value.to_le_bytes());
        self
    }

    /// Appends four bytes.
    pub fn u32(mut self, value: u32) -> Aad {
        self.0.extend_from_slice(&value.to_le_bytes());
        self
    }

    /// Appends eight bytes.
    pub fn u64(mut self, value: u64) -> Aad {
        self.0.extend_from_slice(&value.to_le_bytes());
        self
    }

    /// Appends an id, without a length prefix.
    pub fn id(mut self, id: &[u8; 16]) -> Aad {
        self.0.extend_from_slice(id);
        self
    }

    /// Appends a hash, without a length prefix.
    pub fn hash(mut self, hash: &[u8; 32]) -> Aad {
        self.0.extend_from_slice(hash);
        self
    }

    /// Appends a part of variable length, with a `u32` length prefix.
    ///
    /// # Panics
    /// If the part is 4 GiB or longer.
    pub fn bytes(self, part: &[u8]) -> Aad {
        self.joined(&[part])
    }

    /// Appends the concatenation of these pieces as one part.
    ///
    /// # Panics
    /// As [`Aad::bytes`].
    pub fn joined(mut self, pieces: &[&[u8]]) -> Aad {
        let length = pieces.iter().map(|piece| piece.len()).sum::<usize>();
        let length = u32::try_from(length).expect("no named part reaches 4 GiB");
        self.0.extend_from_slice(&length.to_le_bytes());
        for piece in pieces {
            self.0.extend_from_slice(piece);
        }
        self
    }

    /// The associated data, for [`seal`] or [`open`].
    pub fn finish(self) -> Vec<u8> {
        self.0
    }
}

/// Seals `plaintext` so that it opens only with this key, domain and AAD.
///
/// # Panics
/// If the plaintext is 4 GiB or longer. The largest thing that is ever sealed is a message of 1
/// MiB.
pub fn seal(
    key: &SecretKey,
    domain: Domain,
    aad: &[u8],
    plaintext: &[u8],
    padding: Padding,
    rng: &mut dyn CryptoRng,
) -> Vec<u8> {
    seal_with_prefix(&[], key, domain, aad, plaintext, padding, rng)
}

/// Like [`seal`], but the result begins with the unsealed `prefix`, which saves the caller a copy.
///
/// # Panics
/// As [`seal`].
pub fn seal_with_prefix(
    prefix: &[u8],
    key: &SecretKey,
    domain: Domain,
    aad: &[u8],
    plaintext: &[u8],
    padding: Padding,
    rng: &mut dyn CryptoRng,
) -> Vec<u8> {
    let aad_hash = sha256(&[aad]);
    let nonce = hedged_nonce(key, &aad_hash, plaintext, rng);
    let body_bytes = padded_length(plaintext.len(), padding);
    let suite = Suite::for_body(body_bytes);
    let (cipher, commitment) = committed_cipher(key, domain, suite, &nonce, &aad_hash);

    // The buffer never grows, since reallocating would leave plaintext behind.
    let mut sealed = Vec::with_capacity(
        prefix.len() + HEADER_BYTES + body_bytes + suite.chunk_count(body_bytes) * TAG_BYTES,
    );
    sealed.extend_from_slice(prefix);
    sealed.push(VERSION);
    sealed.extend_from_slice(&suite.number().to_le_bytes());
    sealed.extend_from_slice(&nonce);
    sealed.extend_from_slice(&commitment);

    match suite {
        Suite::Whole => {
            let start = sealed.len();
            push_padded(&mut sealed, plaintext, padding, body_bytes);
            // The cipher's nonce is zero, since its key is derived for this one value.
            let tag = encrypt(&cipher, &Nonce::default(), &aad_hash, &mut sealed[start..]);
            sealed.extend_from_slice(&tag);
        }
        Suite::Chunked => {
            let mut body = Zeroizing::new(Vec::with_capacity(body_bytes));
            push_padded(&mut body, plaintext, padding, body_bytes);
            let last = suite.chunk_count(body_bytes) - 1;
            for (index, chunk) in body.chunks(SEAL_CHUNK_BYTES).enumerate() {
                let start = sealed.len();
                sealed.extend_from_slice(chunk);
                let position = ChunkPosition::new(index, index == last);
                let tag = encrypt(
                    &cipher,
                    &position.nonce(),
                    &position.aad(&aad_hash),
                    &mut sealed[start..],
                );
                sealed.extend_from_slice(&tag);
            }
        }
    }
    sealed
}

/// Opens what [`seal`] made with the same key, domain, AAD and padding.
///
/// # Errors
/// [`OpenError`] if the key, domain or AAD differs, the padding is invalid, or the ciphertext was
/// modified.
pub fn open(
    key: &SecretKey,
    domain: Domain,
    aad: &[u8],
    sealed: &[u8],
    padding: Padding,
) -> Result<Zeroizing<Vec<u8>>, OpenError> {
    SealedKey::derive(key, domain, aad, sealed)?.open(sealed, padding)
}

/// The derived key of one ciphertext. Caching it halves the cost of opening that ciphertext again,
/// and keeps no plaintext.
pub struct SealedKey {
    /// The ciphertext's header, with nonce and commitment, so that this key opens no other.
    header: [u8; HEADER_BYTES],
    suite: Suite,
    aad_hash: [u8; 32],
    cipher: ChaCha20Poly1305,
}

impl SealedKey {
    /// Derives the key and checks the commitment, which fails if key, domain or AAD differ from the
    /// sealer's.
    pub fn derive(
        key: &SecretKey,
        domain: Domain,
        aad: &[u8],
        sealed: &[u8],
    ) -> Result<SealedKey, OpenError> {
        let header = *sealed.first_chunk::<HEADER_BYTES>().ok_or(OpenError)?;
        let [version, suite_low, suite_high, rest @ ..] = &header;
        let (nonce, commitment) = rest.split_at(NONCE_BYTES);
        if *version != VERSION {
            return Err(OpenError);
        }

        let suite = Suite::from_number(u16::from_le_bytes([*suite_low, *suite_high]))?;
        let aad_hash = sha256(&[aad]);
        let (cipher, expected) = committed_cipher(key, domain, suite, nonce, &aad_hash);
        if !ct_eq(&expected, commitment) {
            return Err(OpenError);
        }

        Ok(SealedKey {
            header,
            suite,
            aad_hash,
            cipher,
        })
    }

    /// Opens the ciphertext for which this key was derived. Fails for any other bytes.
    pub fn open(&self, sealed: &[u8], padding: Padding) -> Result<Zeroizing<Vec<u8>>, OpenError> {
        let ciphertext = sealed.strip_prefix(&self.header).ok_or(OpenError)?;
        let body = match self.suite {
            Suite::Whole => open_whole(&self.cipher, &self.aad_hash, ciphertext)?,
            Suite::Chunked => open_chunks(&self.cipher, &self.aad_hash, ciphertext)?,
        };
        match padding {
            Padding::None => Ok(body),
            Padding::Padme | Padding::Steps => strip_padding(body, padding),
        }
    }
}

opaque_debug!(SealedKey);

/// The padded length of a plaintext of this length.
pub fn padded_length(plaintext_bytes: usize, padding: Padding) -> usize {
    match padding {
        Padding::None => plaintext_bytes,
        Padding::Padme => padme(LENGTH_BYTES + plaintext_bytes).max(PADDED_MIN_BYTES),
        Padding::Steps => {
            let needed = LENGTH_BYTES + plaintext_bytes;
            MESSAGE_SIZES_BYTES
                .into_iter()
                .find(|size| needed <= *size)
                .unwrap_or_else(|| padme(needed))
        }
    }
}

/// The cipher suite. Both suites use HKDF-SHA256 with ChaCha20-Poly1305, and differ only in how the
/// body is split.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Suite {
    /// A body of at most 64 KiB, in one piece.
    Whole,
    /// A larger one, in pieces of 64 KiB.
    Chunked,
}

impl Suite {
    fn for_body(body_bytes: usize) -> Suite {
        if body_bytes <= SEAL_CHUNK_BYTES {
            Suite::Whole
        } else {
            Suite::Chunked
        }
    }

    /// The number that identifies the suite in a sealed value's header.
    fn number(self) -> u16 {
        match self {
            Suite::Whole => 2,
            Suite::Chunked => 3,
        }
    }

    fn from_number(number: u16) -> Result<Suite, OpenError> {
        match number {
            2 => Ok(Suite::Whole),
            3 => Ok(Suite::Chunked),
            _ => Err(OpenError),
        }
    }

    fn chunk_count(self, body_bytes: usize) -> usize {
        match self {
            Suite::Whole => 1,
            Suite::Chunked => body_bytes.div_ceil(SEAL_CHUNK_BYTES),
        }
    }
}

/// Where a chunk stands in its body. Its nonce and AAD bind it there.
struct ChunkPosition {
    index: u32,
    is_last: bool,
}

impl ChunkPosition {
    fn new(index: usize, is_last: bool) -> ChunkPosition {
        let index = u32::try_from(index)
            .expect("a body is shorter than 4 GiB, so it has fewer than 2^16 chunks");
        ChunkPosition { index, is_last }
    }

    /// The cipher's nonce for this chunk, which holds its index. All chunks of one body are
    /// encrypted with one key, so their nonces must differ.
    fn nonce(&self) -> Nonce {
        let mut nonce = Nonce::default();
        nonce[..4].copy_from_slice(&self.index.to_le_bytes());
        nonce
    }

    /// The AAD of this chunk: the hash of the caller's AAD, the chunk's index, and whether it is
    /// the last. So chunks can't be reordered or cut off unnoticed.
    fn aad(&self, aad_hash: &[u8; 32]) -> [u8; 37] {
        let mut aad = [0; 37];
        aad[..32].copy_from_slice(aad_hash);
        aad[32..36].copy_from_slice(&self.index.to_le_bytes());
        aad[36] = u8::from(self.is_last);
        aad
    }
}

/// Derives a nonce from fresh randomness and the message, so that it stays unique if the generator
/// fails.
fn hedged_nonce(
    key: &SecretKey,
    aad_hash: &[u8; 32],
    plaintext: &[u8],
    rng: &mut dyn CryptoRng,
) -> [u8; NONCE_BYTES] {
    let hedge_key = key.derive(b"allod/hedge/1");
    let mut fresh = Zeroizing::new([0; 32]);
    rng.fill_bytes(fresh.as_mut_slice());
    let plaintext_hash = Zeroizing::new(sha256(&[plaintext]));
    let mac = hmac32(
        &hedge_key,
        &[fresh.as_slice(), aad_hash, plaintext_hash.as_slice()],
    );
    let mut nonce = [0; NONCE_BYTES];
    nonce.copy_from_slice(&mac[..NONCE_BYTES]);
    nonce
}

/// Derives the cipher of one sealed value, and the commitment to everything that went into its key.
fn committed_cipher(
    key: &SecretKey,
    domain: Domain,
    suite: Suite,
    nonce: &[u8],
    aad_hash: &[u8; 32],
) -> (ChaCha20Poly1305, [u8; COMMITMENT_BYTES]) {
    let name = domain.as_str().as_bytes();
    let length = u8::try_from(name.len()).expect("domain names are short words in this file");
    let mut okm = Zeroizing::new([0; 64]);
    hkdf(
        nonce,
        &[key.expose()],
        &[
            &[length],
            name,
            &[VERSION],
            &suite.number().to_le_bytes(),
            aad_hash,
        ],
        okm.as_mut_slice(),
    );

    let cipher = ChaCha20Poly1305::new_from_slice(&okm[..32]).expect("the key is 32 bytes");
    let mut commitment = [0; COMMITMENT_BYTES];
    commitment.copy_from_slice(&okm[32..]);
    (cipher, commitment)
}

/// Encrypts `buffer` in place, and returns the authentication tag.
fn encrypt(cipher: &ChaCha20Poly1305, nonce: &Nonce, aad: &[u8], buffer: &mut [u8]) -> Tag {
    cipher
        .encrypt_inout_detached(nonce, aad, buffer.into())
        .expect("ChaCha20 takes up to 256 GiB, and a body is shorter than 4 GiB")
}

/// Verifies `tag`, and decrypts `buffer` in place.
fn decrypt(
    cipher: &ChaCha20Poly1305,
    nonce: &Nonce,
    aad: &[u8],
    buffer: &mut [u8],
    tag: &[u8],
) -> Result<(), OpenError> {
    let tag = Tag::try_from(tag).map_err(|_| OpenError)?;
    cipher
        .decrypt_inout_detached(nonce, aad, buffer.into(), &tag)
        .map_err(|_| OpenError)
}

/// Decrypts a body that was sealed in one piece, and leaves its padding on. A body above the size
/// of one chunk is refused, since it would have been split.
fn open_whole(
    cipher: &ChaCha20Poly1305,
    aad_hash: &[u8; 32],
    ciphertext: &[u8],
) -> Result<Zeroizing<Vec<u8>>, OpenError> {
    let body_bytes = ciphertext.len().checked_sub(TAG_BYTES).ok_or(OpenError)?;
    if body_bytes > SEAL_CHUNK_BYTES {
        return Err(OpenError);
    }
    let (encrypted, tag) = ciphertext.split_at(body_bytes);
    let mut body = Zeroizing::new(encrypted.to_vec());
    decrypt(cipher, &Nonce::default(), aad_hash, &mut body, tag)?;
    Ok(body)
}

/// Decrypts a body that was sealed in chunks, each with its own tag, and leaves its padding on.
fn open_chunks(
    cipher: &ChaCha20Poly1305,
    aad_hash: &[u8; 32],
    ciphertext: &[u8],
) -> Result<Zeroizing<Vec<u8>>, OpenError> {
    let mut chunks = ciphertext
        .chunks(SEAL_CHUNK_BYTES + TAG_BYTES)
        .enumerate()
        .peekable();
    let mut body = Zeroizing::new(Vec::with_capacity(ciphertext.len()));
    while let Some((index, chunk)) = chunks.next() {
        let is_last = chunks.peek().is_none();
        let position = ChunkPosition::new(index, is_last);
        let (encrypted, tag) = chunk
            .split_at_checked(chunk.len().wrapping_sub(TAG_BYTES))
            .ok_or(OpenError)?;
        if encrypted.is_empty() {
            return Err(OpenError);
        }

        let start = body.len();
        body.extend_from_slice(encrypted);
        decrypt(
            cipher,
            &position.nonce(),
            &position.aad(aad_hash),
            &mut body[start..],
            tag,
        )?;
    }

    // The encoding is canonical: a body that fits one chunk is never split.
    if body.len() <= SEAL_CHUNK_BYTES {
        return Err(OpenError);
    }
    Ok(body)
}

/// Appends the plaintext, with its length prefix and padding if it has any. That takes `body_bytes`
/// in all.
fn push_padded(out: &mut Vec<u8>, plaintext: &[u8], padding: Padding, body_bytes: usize) {
    let end = out.len() + body_bytes;
    if padding != Padding::None {
        let length = u32::try_from(plaintext.len())
            .expect("the largest thing sealed is one message of 1 MiB");
        out.extend_from_slice(&length.to_le_bytes());
    }
    out.extend_from_slice(plaintext);
    out.resize(end, 0);
}

/// Returns the plaintext inside `length ‖ plaintext ‖ zeros`. Padding that is not all zeros is
/// refused, and so is Padmé padding of the wrong size.
fn strip_padding(
    mut body: Zeroizing<Vec<u8>>,
    padding: Padding,
) -> Result<Zeroizing<Vec<u8>>, OpenError> {
    let (length, rest) = body.split_first_chunk::<LENGTH_BYTES>().ok_or(OpenError)?;
    let length = usize::try_from(u32::from_le_bytes(*length)).map_err(|_| OpenError)?;
    if length > rest.len() {
        return Err(OpenError);
    }
    if padding == Padding::Padme && padded_length(length, padding) != body.len() {
        return Err(OpenError);
    }
    if rest[length..].iter().any(|byte| *byte != 0) {
        return Err(OpenError);
    }

    body.copy_within(LENGTH_BYTES..LENGTH_BYTES + length, 0);
    body.truncate(length);
    Ok(body)
}

/// The Padmé size: the length rounded up so that only its highest log2(log2(length)) + 1 bits can
/// be set.
fn padme(length: usize) -> usize {
    if length < 2 {
        return length;
    }
    let exponent = length.ilog2();
    let significant_bits = exponent.ilog2() + 1;
    let mask = (1_usize << (exponent - significant_bits.min(exponent))) - 1;
    (length + mask) & !mask
}

#[cfg(test)]
mod tests;
