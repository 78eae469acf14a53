//! Seals and opens backup files (`docs/protocol/files.md` §21).
//!
//! ```text
//! header = "ALLODBAK" ‖ version:u16 ‖ id:16 ‖ sealed empty plaintext:75 ‖ SHA256(all before):32
//! part   = length:u32 ‖ sealed
//! ```
//!
//! Everything is sealed under the backup key, which comes from the recovery phrase. The header's
//! hash needs no key and its seal authenticates only the id, which distinguishes a wrong phrase
//! from a modified file. Each part is bound to the id, its index, and whether it is the last. So
//! parts can't be dropped, reordered, repeated or taken from another backup. The caller defines
//! their content and does all I/O.

use rand_core::CryptoRng;
use zeroize::Zeroizing;

use crate::{
    key::{SecretKey, ct_eq, sha256},
    limits::{BACKUP_PART_MAX_BYTES, SEAL_CHUNK_BYTES},
    phrase::Phrase,
    seal::{Aad, Domain, OpenError, Padding, SEAL_OVERHEAD_BYTES, open, seal, seal_with_prefix},
};

const MAGIC: &[u8; 8] = b"ALLODBAK";
const VERSION: u16 = 1;
const HASH_BYTES: usize = 32;
const UNHASHED_BYTES: usize = 8 + 2 + 16 + SEAL_OVERHEAD_BYTES;

/// The length of the header. Later versions keep its layout, so that an old program can recognise a
/// newer file.
pub const BACKUP_HEADER_BYTES: usize = UNHASHED_BYTES + HASH_BYTES;
/// The maximum length of a sealed part. It includes the seal's overhead and one tag for each chunk
/// after the first.
pub const BACKUP_SEALED_MAX_BYTES: usize = BACKUP_PART_MAX_BYTES
    + SEAL_OVERHEAD_BYTES
    + (BACKUP_PART_MAX_BYTES / SEAL_CHUNK_BYTES - 1) * 16;

/// Whether a part is the last of its backup.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PartPosition {
    /// More parts follow.
    Inner,
    /// No part follows.
    Last,
}

/// Why a file cannot be read as a backup.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BackupError {
    /// The file does not start with the magic bytes of a backup.
    #[error("this is no backup")]
    NotABackup,
    /// The header is truncated, or does not match its hash.
    #[error("the backup is damaged")]
    Damaged,
    /// A newer program wrote the file.
    #[error("the backup has version {version}, which is newer than this program")]
    Newer {
        /// The version in the file's header.
        version: u16,
    },
}

/// A backup that is being written.
pub struct BackupSealer {
    key: SecretKey,
    id: [u8; 16],
    next_index: u64,
}

impl BackupSealer {
    /// Starts a backup, and returns its header.
    pub fn begin(key: SecretKey, rng: &mut dyn CryptoRng) -> (BackupSealer, Vec<u8>) {
        let mut id = [0; 16];
        rng.fill_bytes(&mut id);
        let sealed = seal(
            &key,
            Domain::Backup,
            &header_aad(&id),
            &[],
            Padding::None,
            rng,
        );

        let mut header = [MAGIC.as_slice(), &VERSION.to_le_bytes(), &id, &sealed].concat();
        let hash = sha256(&[&header]);
        header.extend_from_slice(&hash);
        (
            BackupSealer {
                key,
                id,
                next_index: 0,
            },
            header,
        )
    }

    /// Seals the next part, and prefixes it with its length as a little-endian `u32`.
    ///
    /// # Panics
    /// If the plaintext is longer than [`BACKUP_PART_MAX_BYTES`].
    pub fn seal_part(
        &mut self,
        plaintext: &[u8],
        position: PartPosition,
        rng: &mut dyn CryptoRng,
    ) -> Vec<u8> {
        assert!(
            plaintext.len() <= BACKUP_PART_MAX_BYTES,
            "a part of {} bytes",
            plaintext.len()
        );

        let aad = part_aad(&self.id, self.next_index, position);
        self.next_index += 1;
        // Four bytes are reserved for the length, which is filled in below.
        let mut part = seal_with_prefix(
            &[0; 4],
            &self.key,
            Domain::Backup,
            &aad,
            plaintext,
            Padding::None,
            rng,
        );
        let length = u32::try_from(part.len() - 4).expect("a part is far shorter than 4 GiB");
        part[..4].copy_from_slice(&length.to_le_bytes());
        part
    }
}

/// The parsed header of a backup that is not opened yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BackupHeader {
    id: [u8; 16],
    sealed: [u8; SEAL_OVERHEAD_BYTES],
}

impl BackupHeader {
    /// Parses the first [`BACKUP_HEADER_BYTES`] of a file, or all of a shorter one.
    ///
    /// # Errors
    /// [`BackupError`] if the file is not a backup, is damaged, or has a newer version.
    pub fn parse(bytes: &[u8]) -> Result<BackupHeader, BackupError> {
        if !bytes.starts_with(MAGIC) {
            return Err(BackupError::NotABackup);
        }

        let bytes = bytes
            .first_chunk::<BACKUP_HEADER_BYTES>()
            .ok_or(BackupError::Damaged)?;
        let (content, hash) = bytes.split_at(UNHASHED_BYTES);
        if !ct_eq(&sha256(&[content]), hash) {
            return Err(BackupError::Damaged);
        }

        let version = u16::from_le_bytes([content[8], content[9]]);
        if version > VERSION {
            return Err(BackupError::Newer { version });
        }

        // The magic (8 bytes) and the version (2) are followed by the id (16) and the seal.
        let sealed = content[26..].first_chunk().ok_or(BackupError::Damaged)?;
        let id = content[10..].first_chunk().ok_or(BackupError::Damaged)?;
        Ok(BackupHeader {
            id: *id,
            sealed: *sealed,
        })
    }

    /// Opens the backup with its recovery phrase.
    ///
    /// # Errors
    /// [`OpenError`] if the phrase belongs to another home.
    pub fn open(&self, phrase: &Phrase) -> Result<BackupOpener, OpenError> {
        self.open_with_key(phrase.backup_key())
    }

    /// Opens what [`BackupSealer::begin`] has sealed under this key.
    ///
    /// # Errors
    /// [`OpenError`] if it was sealed under another.
    pub fn open_with_key(&self, key: SecretKey) -> Result<BackupOpener, OpenError> {
        open(
            &key,
            Domain::Backup,
            &header_aad(&self.id),
            &self.sealed,
            Padding::None,
        )?;
        Ok(BackupOpener {
            key,
            id: self.id,
            next_index: 0,
        })
    }
}

/// A backup that is being read.
pub struct BackupOpener {
    key: SecretKey,
    id: [u8; 16],
    next_index: u64,
}

impl BackupOpener {
    /// Opens the next part. `sealed` excludes the length prefix.
    ///
    /// # Errors
    /// [`OpenError`] if the part was modified or is out of order.
    pub fn open_part(
        &mut self,
        sealed: &[u8],
        position: PartPosition,
    ) -> Result<Zeroizing<Vec<u8>>, OpenError> {
        let plaintext = open(
            &self.key,
            Domain::Backup,
            &part_aad(&self.id, self.next_index, position),
            sealed,
            Padding::None,
        )?;
        self.next_index += 1;
        Ok(plaintext)
    }
}

opaque_debug!(BackupSealer, BackupOpener);

fn header_aad(id: &[u8; 16]) -> Vec<u8> {
    Aad::new(b"backup-header").id(id).finish()
}

/// The AAD that binds a part to its backup, its index and whether it is the last, so that no part
/// can be moved or dropped unnoticed.
fn part_aad(id: &[u8; 16], index: u64, position: PartPosition) -> Vec<u8> {
    Aad::new(b"backup-part")
        .id(id)
        .u64(index)
        .u8(u8::from(position == PartPosition::Last))
        .finish()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rng::SeededRng;

    fn phrase(seed: u64) -> Phrase {
        Phrase::random(&mut SeededRng::new(seed))
    }

    /// A header, and its parts without their lengths.
    fn made(seed: u64, parts: &[&[u8]]) -> (Vec<u8>, Vec<Vec<u8>>) {
        let mut rng = SeededRng::new(seed);
        let (mut sealer, header) = BackupSealer::begin(phrase(1).backup_key(), &mut rng);
        let last = parts.len() - 1;
        let parts = parts.iter().enumerate().map(|(index, plaintext)| {
            let part = sealer.seal_part(plaintext, place(index, last), &mut rng);
            let (length, sealed) = part.split_first_chunk::<4>().unwrap();
            assert_eq!(u32::from_le_bytes(*length) as usize, sealed.len());
            sealed.to_vec()
        });
        (header, parts.collect())
    }

    fn place(index: usize, last: usize) -> PartPosition {
        if index == last {
            PartPosition::Last
        } else {
            PartPosition::Inner
        }
    }

    fn opened(header: &[u8], parts: &[Vec<u8>]) -> Result<Vec<Vec<u8>>, OpenError> {
        let mut opener = BackupHeader::parse(header).unwrap().open(&phrase(1))?;
        let last = parts.len() - 1;
        parts
            .iter()
            .enumerate()
            .map(|(at, part)| Ok(opener.open_part(part, place(at, last))?.to_vec()))
            .collect()
    }

    #[test]
    fn parts_open_in_their_order_and_no_other() {
        let (header, parts) = made(2, &[b"one", b"two", b"three"]);
        assert_eq!(
            opened(&header, &parts).unwrap(),
            [&b"one"[..], b"two", b"three"]
        );

        let picked = |places: &[usize]| {
            places
                .iter()
                .map(|place| parts[*place].clone())
                .collect::<Vec<_>>()
        };
        for places in [
            &[0, 1][..],
            &[0, 2, 1],
            &[1, 0, 2],
            &[0, 0, 1, 2],
            &[0, 1, 2, 2],
            &[1, 2],
            &[0, 2],
        ] {
            assert_eq!(
                opened(&header, &picked(places)),
                Err(OpenError),
                "{places:?}"
            );
        }

        let (other_header, others) = made(3, &[b"one", b"two", b"three"]);
        assert_eq!(opened(&other_header, &parts), Err(OpenError));
        assert_eq!(
            opened(
                &header,
                &[parts[0].clone(), others[1].clone(), parts[2].clone()]
            ),
            Err(OpenError)
        );
    }

    #[test]
    fn a_header_that_was_changed_is_told_from_the_words_of_another_home() {
        let (header, _) = made(4, &[b""]);
        assert_eq!(header.len(), BACKUP_HEADER_BYTES);
        for at in 0..header.len() {
            let mut changed = header.clone();
            changed[at] ^= 1;
            let expected = if at < MAGIC.len() {
                BackupError::NotABackup
            } else {
                BackupError::Damaged
            };
            assert_eq!(BackupHeader::parse(&changed), Err(expected), "byte {at}");
        }
        assert_eq!(
            BackupHeader::parse(&header[..BACKUP_HEADER_BYTES - 1]),
            Err(BackupError::Damaged)
        );
        assert_eq!(BackupHeader::parse(b""), Err(BackupError::NotABackup));
        assert!(
            BackupHeader::parse(&header)
                .unwrap()
                .open(&phrase(2))
                .is_err()
        );
        assert!(
            BackupHeader::parse(&header)
                .unwrap()
                .open(&phrase(1))
                .is_ok()
        );
    }

    #[test]
    fn a_newer_backup_is_named() {
        let (mut header, _) = made(5, &[b""]);
        header[8] = 9;
        let hash = sha256(&[&header[..UNHASHED_BYTES]]);
        header[UNHASHED_BYTES..].copy_from_slice(&hash);
        assert_eq!(
            BackupHeader::parse(&header),
            Err(BackupError::Newer { version: 9 })
        );
    }

    #[test]
    fn the_longest_part_has_the_length_that_readers_make_room_for() {
        let (header, parts) = made(6, &[&[7; BACKUP_PART_MAX_BYTES], b"rest"]);
        assert_eq!(parts[0].len(), BACKUP_SEALED_MAX_BYTES);
        assert_eq!(
            opened(&header, &parts).unwrap()[0].len(),
            BACKUP_PART_MAX_BYTES
        );
    }

    #[test]
    #[should_panic(expected = "a part of")]
    fn a_longer_part_is_a_fault_of_the_program() {
        made(7, &[&[7; BACKUP_PART_MAX_BYTES + 1]]);
    }
}
